// Generates every step of a state, without reductions. As in the safety search (`search/cached-expander.ts`), a rule's
// outcomes are cached by the few fields that it reads.
import type { PackedModel } from "../encoding/packed";
import { TupleMemo, cacheMiss } from "../encoding/tuple-memo";
import type { TransitionRule } from "../encoding/transition-rule";
import type { RuleOutcome } from "../search/outcome-pool";

/** The approximate size of a cached outcome, in bytes. */
const outcomeBytes = 256;

export class CachedRules {
  readonly #rules: readonly {
    readonly rule: TransitionRule;
    readonly fields: Int32Array;
    readonly memo: TupleMemo;
  }[];
  readonly #outcomes: (readonly RuleOutcome[])[] = [];
  /** Caches the result of appending an item to a field. */
  readonly #appendMemo = new TupleMemo(3);
  readonly #appendKey = new Int32Array(3);
  readonly #next: Int32Array;

  constructor(readonly packed: Pick<PackedModel<unknown, unknown>, "init" | "rules" | "append">) {
    this.#rules = packed.rules.map((rule) => ({
      rule,
      fields: Int32Array.from(rule.fields),
      memo: new TupleMemo(rule.fields.length),
    }));
    this.#next = new Int32Array(packed.init.length);
  }

  get bytes(): number {
    return this.#rules.reduce(
      (sum, { memo }) => sum + memo.bytes,
      this.#appendMemo.bytes + this.#outcomes.length * outcomeBytes,
    );
  }

  /** Calls `visit` with the action code and the ids of each successor. The ids are valid only during the call. */
  successors(ids: Int32Array, visit: (action: number, next: Int32Array) => void): void {
    const next = this.#next;
    next.set(ids);
    for (const cachedRule of this.#rules)
      for (const { action, changes, sends } of this.#outcomesOf(cachedRule, ids)) {
        for (const change of changes) next[change[0]] = change[1];
        for (const send of sends) next[send[0]] = this.#append(send[0], next[send[0]] as number, send[1]);
        visit(action, next);
        for (const change of changes) next[change[0]] = ids[change[0]] as number;
        for (const send of sends) next[send[0]] = ids[send[0]] as number;
      }
  }

  #outcomesOf(
    { rule, fields, memo }: { readonly rule: TransitionRule; readonly fields: Int32Array; readonly memo: TupleMemo },
    ids: Int32Array,
  ): readonly RuleOutcome[] {
    const cached = memo.get(ids, fields);
    const at = cached === cacheMiss ? memo.set(ids, fields, this.#outcomes.push(rule.outcomes(ids)) - 1) : cached;
    return this.#outcomes[at] as readonly RuleOutcome[];
  }

  #append(field: number, id: number, item: number): number {
    const key = this.#appendKey;
    key[0] = field;
    key[1] = id;
    key[2] = item;
    const cached = this.#appendMemo.get(key, appendKeyIndices);
    return cached === cacheMiss
      ? this.#appendMemo.set(key, appendKeyIndices, this.packed.append(field, id, item))
      : cached;
  }
}

const appendKeyIndices = Int32Array.of(0, 1, 2);
