// The form in which the checker runs a model. A state is split into *fields*, such as one node or one channel. Each
// field's value is interned, so a state is a tuple of small integers (`ids`). Rules generate its successors, and
// actions are integer codes. Both states and actions can be decoded.
import type { Property } from "#simulator/kernel/model";
import type { InternerRegistry } from "./interner";
import type { Canonicalizer } from "./symmetry";
import type { AppendToField, TransitionRule } from "./transition-rule";

/** The maximum number of properties. Their truth values in a state, its *verdicts*, are the bits of one integer. */
export const propertiesMax = 30;

/** Calls `visit` for each successor with its action code, ids and action. The ids are valid only during the call. */
export type SuccessorFunction<A> = (
  ids: Int32Array,
  visit: (code: number, next: Int32Array, action: A) => void,
) => void;

/**
 * How a liveness check treats a step. A timely step obeys the timing assumption (`step-timing.ts`). A fixed timeout is
 * timely, and may also expire together with other fixed timeouts. A premature step may occur only finitely often in a
 * fair run. An excluded step is not searched.
 */
export type StepTiming = "timely" | "fixed timeout" | "premature" | "excluded";

/** S and A are the decoded types of states and actions. */
export interface PackedModel<S, A> {
  /** The initial state, with one id per field. */
  readonly init: Int32Array;
  /** The interners that assign the ids. */
  readonly interners: InternerRegistry;
  /** Returns the current number of ids in each field. */
  sizes(): readonly number[];
  readonly rules: readonly TransitionRule[];
  readonly append: AppendToField;
  /** Replaces `rules` for a model whose transitions read the whole state. */
  readonly successors?: SuccessorFunction<A>;
  readonly properties: readonly Omit<Property<never>, "holds">[];
  /** The fields that the properties read. */
  readonly propertyFields: Int32Array;
  /** Returns a mask in which bit `i` is set if the `i`-th property holds. */
  verdicts(ids: Int32Array): number;
  /** Whether verdicts may change when a field changes from `id` to `nextId`, which is omitted for an append. */
  affectsVerdicts(field: number, id: number, nextId?: number): boolean;
  /** Returns the memory use of the verdict caches. */
  bytes(): number;
  /** The names that symmetry reduction treats as interchangeable. */
  readonly alike: readonly string[];
  readonly canonicalize?: Canonicalizer;
  state(ids: Int32Array): S;
  /** Decodes an action code. */
  action(code: number): A;
  /**
   * Returns the name of an action's *fairness class*. Under weak fairness, a class that stays enabled is eventually
   * taken. Returns undefined for an action that need never happen, such as a fault.
   */
  fairnessKey(action: A): string | undefined;
  /** Whether the action is a request from outside the system. */
  isRequest?(action: A): boolean;
  /** Classifies a step for liveness checking. Without this function, every step is timely. */
  timing?(ids: Int32Array, action: A): StepTiming;
  /** Returns the timeouts that a step postpones by setting their timers. Fairness then does not require them. */
  postponed?(action: A): readonly A[] | undefined;
  /** Whether any step so far has recorded a client operation. Absent if no property inspects histories. */
  hasOperations?(): boolean;
  /**
   * Replaces a state with the representative of all states that differ only in their ballot numbers (`renumbering.ts`).
   */
  readonly renumber?: Canonicalizer;
}
