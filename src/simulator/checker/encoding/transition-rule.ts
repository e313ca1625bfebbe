// A transition over a state's integer fields (`packed.ts`), with the dependencies that caching and sleep sets need.
import type { RuleOutcome } from "../search/outcome-pool";

export interface TransitionRule {
  /** The fields that the rule reads and may change. */
  readonly fields: readonly number[];
  /** The subset of `fields` that the rule can change. Defaults to all of them. */
  readonly changes?: readonly number[];
  /** Fields that the rule appends to without reading, where the append does not commute with other changes. */
  readonly orderedAppends?: readonly number[];
  /** Set if the rule commutes with no other rule, even one with disjoint fields. */
  readonly conflictsWithAll?: boolean;
  outcomes(ids: Int32Array): readonly RuleOutcome[];
}

/**
 * Returns a field's id after appending an item, such as a message to a channel. An append must commute with every step
 * that was enabled before it, and with other appends unless the rule lists the field in `orderedAppends`.
 */
export type AppendToField = (field: number, id: number, item: number) => number;
