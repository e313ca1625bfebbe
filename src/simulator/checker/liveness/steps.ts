// The steps of a state, classified by the timing assumption under which liveness is checked (partial synchrony): a run
// may begin with any steps, but from some point on it takes only timely ones.
import type { PackedModel } from "../encoding/packed";
import type { CachedRules } from "./cached-rules";
import { noFairnessClass, type StepKind, stepKinds } from "./state-graph";

/**
 * Receives one step. `next` is valid only during the call. A simultaneous step consists of the timeouts in `preceding`
 * followed by `action`.
 */
type StepVisitor<A> = (
  kind: StepKind,
  fairnessClass: number,
  next: Int32Array,
  action: A,
  preceding: readonly A[],
) => void;

interface Step<A> {
  readonly fairnessClass: number;
  readonly action: A;
  readonly next: Int32Array;
}

const noActions: readonly never[] = [];

export class StepEnumerator<A> {
  /** The fairness classes of requests from outside the system. */
  readonly requests = new Set<number>();
  readonly #classesByName = new Map<string, number>();
  readonly #classesByCode: number[] = [];
  readonly #classesByTimeout = new Map<A, number>();

  constructor(
    readonly packed: PackedModel<unknown, A>,
    readonly rules: CachedRules,
  ) {}

  /** Calls `visit` for every step of a state, in an order that depends only on the state. */
  forEachStep(ids: Int32Array, visit: StepVisitor<A>): void {
    const { packed } = this;
    const dueTimeouts: Step<A>[] = [];
    this.#successors(ids, (fairnessClass, next, action) => {
      const timing = packed.timing?.(ids, action) ?? "timely";
      if (timing === "excluded") return;
      if (timing === "fixed timeout") dueTimeouts.push({ fairnessClass, action, next: next.slice() });
      visit(timing === "premature" ? stepKinds.premature : stepKinds.timely, fairnessClass, next, action, noActions);
      if (timing !== "premature") this.#visitPostponing({ fairnessClass, next, action }, noActions, visit);
    });
    if (dueTimeouts.length < 2) return;
    const classes = [...new Set(dueTimeouts.map(({ fairnessClass }) => fairnessClass))];
    const verdicts = packed.verdicts(ids);
    // Timeouts of different nodes commute, so one order of each subset is enough.
    const extend = ({ fairnessClass, action, next }: Step<A>, earlier: readonly A[]): void => {
      const remaining = classes.slice(classes.indexOf(fairnessClass) + 1);
      // A simultaneous step must not hide an intermediate state in which a goal changes.
      if (remaining.length === 0 || packed.verdicts(next) !== verdicts) return;
      const preceding = [...earlier, action];
      for (const timeout of this.#stepsInClasses(next, remaining)) {
        if (packed.timing?.(next, timeout.action) === "premature") {
          visit(stepKinds.simultaneous, timeout.fairnessClass, timeout.next, timeout.action, preceding);
          this.#visitPostponing(timeout, preceding, visit);
        }
        extend(timeout, preceding);
      }
    };
    for (const timeout of dueTimeouts) extend(timeout, noActions);
  }

  #visitPostponing({ fairnessClass, next, action }: Step<A>, preceding: readonly A[], visit: StepVisitor<A>): void {
    for (const performed of [...preceding, action])
      for (const timeout of this.packed.postponed?.(performed) ?? noActions) {
        const postponed = this.#classesByTimeout.get(timeout) ?? this.#classOf(timeout);
        this.#classesByTimeout.set(timeout, postponed);
        if (postponed !== fairnessClass) visit(stepKinds.postponing, postponed, next, action, preceding);
      }
  }

  #stepsInClasses(ids: Int32Array, classes: readonly number[]): readonly Step<A>[] {
    const found: Step<A>[] = [];
    this.#successors(ids, (fairnessClass, next, action) => {
      if (classes.includes(fairnessClass)) found.push({ fairnessClass, action, next: next.slice() });
    });
    return found;
  }

  #successors(ids: Int32Array, visit: (fairnessClass: number, next: Int32Array, action: A) => void): void {
    const { packed } = this;
    if (packed.successors) packed.successors(ids, (_, next, action) => visit(this.#classOf(action), next, action));
    else
      this.rules.successors(ids, (code, next) => {
        const action = packed.action(code);
        visit((this.#classesByCode[code] ??= this.#classOf(action)), next, action);
      });
  }

  #classOf(action: A): number {
    const name = this.packed.fairnessKey(action);
    if (name === undefined) return noFairnessClass;
    const fairnessClass = this.#classesByName.get(name) ?? this.#classesByName.size + 1;
    this.#classesByName.set(name, fairnessClass);
    if (this.packed.isRequest?.(action) === true) this.requests.add(fairnessClass);
    return fairnessClass;
  }
}
