import type { ClientEvent, NodeId, Projected, Run } from "./contract-node";
import type { ConsistencyModel, SettingsOf, Snapshot, Types } from "./contract-node";
import type { Operation } from "./contract-node";
import type { Step, Trace } from "./contract-scenario";
import type { Sentence } from "./contract-text";

export interface Goal<T extends Types> {
  readonly title: string;
  /** Evaluated in every state. `states` follows the order of `run.nodes`, and `run.states` is keyed by name. */
  holds(states: readonly Projected<T>["state"][], run: Run<T> & Snapshot<Projected<T>>): boolean;
  /** The goal is only evaluated while no message is in flight, so one that is held back can leave it unchecked. */
  readonly whenQuiet?: true;
}
/** A goal for the operations that nodes report with `invoke` and `respond`. */
export interface HistoryGoal {
  readonly title: string;
  history(events: readonly ClientEvent[]): boolean;
}
export interface LivenessGoal<T extends Types> extends Omit<Goal<T>, "whenQuiet"> {
  /** `up` omits the nodes that are down, so its positions shift. Use `run.states` to refer to a particular node. */
  holds(up: readonly Projected<T>["state"][], run: Run<T> & Snapshot<Projected<T>>): boolean;
  /** Requires the goal to hold again and again, or from some point on. By default, holding once is enough. */
  readonly recurrence?: "infinitely often" | "eventually always";
}

/** The run up to a state that violates an invariant. */
export interface Violation<T extends Types> extends Run<T>, Trace<T> {
  /** The step that led to this state. */
  readonly step: Step<T> | undefined;
  /** False in the later states, for which only the callout is needed. */
  readonly isFirst: boolean;
  /** The true time, in milliseconds. */
  readonly now: number;
  /** The reading of each node's clock. */
  readonly clocks: Readonly<Record<NodeId, number>>;
}
/**
 * What went wrong, in words and in the picture. The sentence is taken from the first state that violates the invariant.
 * The callout is requested again in each later state that does, so return a plain sentence once its marks have gone.
 */
export interface ViolationReport {
  readonly sentence: Sentence;
  /** The red callout. Defaults to the invariant's title. */
  readonly callout?: { readonly title: string; readonly text?: string | undefined };
  /** The ids of the marks to ring in red. The callout points at the first. */
  readonly on: readonly string[];
  /** Joins the first two marks with a ≠. */
  readonly conflict?: boolean | undefined;
}
/** What every kind of invariant can tell the user. */
export interface InvariantReport<T extends Types> {
  /**
   * The invariant is a step in the protocol's proof, not a promise to its users. When a plain check finds it violated,
   * it goes on to look for a run that violates another invariant.
   */
  readonly lemma?: true;
  /** A violation means that work can never finish, not that a result is wrong. A proposal then “gets stuck”. */
  readonly stall?: true;
  /** Returns false for settings under which the invariant holds vacuously. It is then reported as "not checked". */
  exercised?(settings: SettingsOf<T>, run: Run<T>): boolean;
  /** If the invariant holds only because of these settings, says why. Verdicts show it as a warning. */
  caveat?(settings: SettingsOf<T>, run: Run<T>): string | undefined;
  /**
   * Returns false in a state that the invariant makes no claim about, such as one with more failures than the design
   * tolerates. The verdict becomes "no longer checked after step N". `holds` is skipped there; `history` is not.
   * The verdict is the same once a handler throws, or a node is stopped before an `onStart` that chooses at random.
   */
  applies?(states: readonly Projected<T>["state"][], run: Run<T> & Snapshot<Projected<T>>): boolean;
  /** The reason that such a verdict gives. */
  readonly exemption?: string;
}
export interface Invariant<T extends Types> extends Goal<T>, InvariantReport<T> {
  /** Says what went wrong: “A commits what B aborts.” */
  violated?(states: readonly T["state"][], world: Violation<T>): Sentence | ViolationReport | undefined;
}
/** An invariant of the operations that nodes report with `invoke` and `respond`. */
export interface HistoryInvariant<T extends Types = Types> extends InvariantReport<T> {
  readonly title: string;
  /** Says what went wrong. Without a sentence, the anomaly is described in general terms. */
  readonly violated?:
    | string
    | ((states: readonly T["state"][], world: Violation<T>) => Sentence | ViolationReport | undefined);
  /** A consistency model, or a predicate that stays false once it is false. */
  readonly history: ConsistencyModel | ((events: readonly ClientEvent[]) => boolean);
  /** A further condition, for what a consistency model cannot know. It too must stay false once it is false. */
  also?(operations: readonly Operation[]): boolean;
}

/** A fault that the protocol is not designed to tolerate. Readers can still inject it in free play. */
export interface Assumption<T extends Types> {
  /** Completes “Step 8 broke the assumption that …”, without a full stop: "no message is lost". */
  readonly that: string;
  readonly section?: string;
  /** The kinds of step that break the assumption. Without a `when`, challenges and the checker omit them. */
  readonly excludes: readonly Step<T>["kind"][];
  /** Narrows `excludes` to the steps for which this is true, such as a second crash. `run` ends with the step. */
  when?(step: Step<T>, run: Run<T> & Trace<T>): boolean;
  /** The invariants that depend on the assumption. Defaults to all; give [] if only progress does. */
  readonly invariants?: readonly string[];
}
