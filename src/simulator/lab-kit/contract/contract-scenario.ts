import type { Subjects } from "#simulator/views/diagram/board/contract";
import type { ClientEvent, Envelope, NodeId, RequestOf, RuleOf, Types, Values, World } from "./contract-node";
import type { Sentence } from "./contract-text";

/** One step of a run. As a `World`, it describes the state after the step. */
export interface Step<T extends Types> extends World<T> {
  /** The number of steps before this one. */
  readonly index: number;
  readonly kind:
    | "deliver"
    | "timer"
    | "request"
    | "crash"
    | "restart"
    | "pause"
    | "resume"
    | "suspect"
    | "drop"
    | "duplicate"
    | "delay"
    | "cut"
    | "heal"
    | "clock";
  /** The true time, in milliseconds. */
  readonly at: number;
  /** The node that took the step, if any. */
  readonly node: NodeId | undefined;
  /** The reading of that node's clock. */
  readonly clock: number | undefined;
  /** The reading of every node's clock. Available to pictures, measures and `shows`, and empty elsewhere. */
  readonly clocks: Readonly<Record<NodeId, number>>;
  /** The step's vector clock, with an entry for each node. Empty if no node took the step. */
  readonly vector: readonly number[];
  /** The message that was delivered, if any. */
  readonly message: T["message"] | undefined;
  /** The message that was delivered, dropped, duplicated or delayed, with its sender and receiver. */
  readonly envelope: Envelope<T> | undefined;
  readonly request: RequestOf<T> | undefined;
  /** The name of the timer that expired, if any. */
  readonly timer: string | undefined;
  readonly sent: readonly Envelope<T>[];
  /** The rules that the node cited with `here.explain`. */
  readonly cited: readonly RuleOf<T>[];
  /** What the node said with `here.explain`, in order. */
  readonly reasons: readonly { readonly sentence: Sentence; readonly section: string }[];
  /** The states before the step, keyed by node name. */
  readonly before: Readonly<Record<NodeId, T["state"]>>;
  /** The network and the clients' history before the step. */
  readonly previous: World<T>;
  /** The step's calls to `invoke` and `respond`. */
  readonly recorded: readonly ClientEvent[];
}

/** The steps of a run. As a `World`, it describes the state at the end. */
export interface Trace<T extends Types> extends World<T> {
  readonly initial: World<T>;
  readonly steps: readonly Step<T>[];
}

/** A run without a rule, up to the violation. */
export interface Counterexample<T extends Types> extends Trace<T> {
  /** The steps that went differently because the rule was off. */
  readonly missed: readonly Step<T>[];
}

/** One line of a script. It selects the next step, and the protocol determines the step's effects. */
export interface Cue {
  readonly matches: unknown;
}

/** Builds the lines of a script. A cue for a message selects the oldest one in flight of that type on that channel. */
export declare const cue: {
  /** Fields that `request` omits match any value. */
  request(node: NodeId, request: object): Cue;
  deliver(type: string, from: NodeId, to: NodeId): Cue;
  /** Delivers the newest such message, and leaves older ones in flight. */
  deliverLatest(type: string, from: NodeId, to: NodeId): Cue;
  drop(type: string, from: NodeId, to: NodeId): Cue;
  duplicate(type: string, from: NodeId, to: NodeId): Cue;
  /** Lets the named timer expire, or any of the node's timers. */
  timer(node: NodeId, timer?: string): Cue;
  crash(node: NodeId): Cue;
  restart(node: NodeId): Cue;
  pause(node: NodeId): Cue;
  resume(node: NodeId): Cue;
  cutLink(a: NodeId, b: NodeId): Cue;
  cutOneWay(from: NodeId, to: NodeId): Cue;
  healLink(a: NodeId, b: NodeId): Cue;
  /** Selects the cue for a setting's value, so that a handle on that setting can change the story. */
  bySetting(setting: string, cues: Readonly<Record<string, Cue>>): Cue;
};

/** Matches a step that delivers a message of this type, optionally to one node. */
export declare function receives(type: string, node?: NodeId): (step: Step<Types>) => boolean;
/** Matches a step that sends a message of this type. */
export declare function sends(type: string): (step: Step<Types>) => boolean;
/** Matches the step in which this node calls `respond`. */
export declare function responds(node: NodeId): (step: Step<Types>) => boolean;

/** A request or a fault that happens at a given time, or as soon afterwards as it can. */
export interface Planned<Request> {
  readonly at: number;
  readonly action: { readonly type: string; readonly input?: Request };
}

/** A question that the user answers before a step is shown. The run itself decides which answer is right. */
export interface Prediction<T extends Types> {
  readonly ask: string;
  /** The question is asked just before the first step for which this is true. */
  when(step: Step<T>): boolean;
  /** Exactly one answer should hold for that step. */
  readonly answers: readonly {
    readonly text: string;
    /** Why this answer is right, in one or two sentences. */
    readonly reason?: string;
    /** One answer may omit this, and is then right whenever no other is. */
    holds?(step: Step<T>): boolean;
  }[];
}

/** A key step: playback pauses there and highlights it, and text can link to it. */
export interface Moment<T extends Types> {
  readonly title: string;
  /** The key step is the first step for which this is true. */
  when(step: Step<T>): boolean;
  /** The nodes or shapes to highlight. Defaults to the cell that the step fills, or else to the node that acts. */
  readonly subjects?: Subjects;
  /** A summary of the routine steps since the previous key step. They are fast-forwarded under this caption. */
  readonly meanwhile?: string;
}

export interface Scenario<T extends Types> {
  readonly title: string;
  /**
   * The question that the scenario answers, shown on its preview image (its poster). Defaults to the first prediction's
   * question, or else to a sentence of `watch`.
   */
  readonly question?: string;
  /** The situation that the poster shows, in a sentence or two for someone who has not read the paper. */
  readonly premise?: string;
  /** A callout on the poster that says what is at stake. `on` is the id of the mark that it points at. */
  readonly spotlight?: { readonly on: string; readonly text: string };
  /** Marks the scenario that the simulation opens on. Defaults to the first. */
  readonly opens?: boolean;
  /**
   * The moment that the poster shows, by id or as a number of steps. Defaults to the most colourful one. A poster never
   * goes beyond the first prediction, whose answer it would give away.
   */
  readonly poster?: string | number;
  /** What to watch for, in one sentence. */
  readonly watch?: string;
  readonly settings?: Values<T>;
  /** The rules that are off. */
  readonly without?: readonly RuleOf<T>[];
  /** Determines message delays and random choices. */
  readonly seed?: number;
  /** The fault budget grows to cover the faults planned here, unless `settings` fixes it. */
  readonly schedule?: readonly Planned<RequestOf<T>>[];
  /** Dictates the first steps, one cue each. The seeded scheduler chooses the rest. */
  readonly script?: readonly Cue[];
  /** For a run that loops for ever, the number of steps after which the loop begins. */
  readonly repeatsFrom?: number;
  /** The ids of the `layers` that are shown at first. */
  readonly layers?: readonly string[];
  /** The maximum number of steps shown when the scenario opens. Defaults to 40. */
  readonly steps?: number;
  readonly moments?: Readonly<Record<string, Moment<T>>>;
  readonly predictions?: Readonly<Record<string, Prediction<T>>>;
  /**
   * A manual challenge to violate an invariant, or to reach one of the `reachable` goals. Unlike those in
   * `play.challenges`, it opens with its scenario, the checker solves it, and a session's `solve` step can name it.
   */
  readonly goal?: {
    readonly title: string;
    readonly hint: string;
    readonly property: string;
    /** The ids of the assumptions that the goal invites the user to break. */
    readonly waives?: readonly string[];
  };
  /** The conclusion, in one or two sentences. It appears at the end of the run, provided that `shows` confirms it. */
  readonly claim?: string;
  /** Returns whether the run bears out `claim`. */
  shows?(run: Trace<T>): boolean;
  /** The button below the conclusion. Defaults to the next scenario. */
  readonly tryNext?: { readonly text: string } & ({ readonly scenario: string } | { readonly breakRule: RuleOf<T> });
}

/** Plans a client's request. All times are in milliseconds. */
export declare function request<R>(at: number, node: NodeId, input: R): Planned<R>;
export declare function crash(at: number, node: NodeId): Planned<never>;
export declare function restart(at: number, node: NodeId): Planned<never>;
/**
 * Stops a node as a long garbage collection would. It keeps its state and its clock runs on, but its messages and
 * timers wait until it resumes, which it does by itself once nothing else can happen.
 */
export declare function pause(at: number, node: NodeId): Planned<never>;
export declare function resume(at: number, node: NodeId): Planned<never>;
/** Sets a node's clock forward by `by` milliseconds, or back if `by` is negative. */
export declare function clockJump(at: number, node: NodeId, by: number): Planned<never>;
export declare function cutLink(at: number, a: NodeId, b: NodeId): Planned<never>;
/** Blocks the messages from one node to another, but not those in the opposite direction, until `healLink`. */
export declare function cutOneWay(at: number, from: NodeId, to: NodeId): Planned<never>;
export declare function healLink(at: number, a: NodeId, b: NodeId): Planned<never>;
/** Cuts every link between two groups of nodes. Spread the result into the schedule. */
export declare function partition(at: number, a: readonly NodeId[], b: readonly NodeId[]): readonly Planned<never>[];
/** Heals every link between two groups of nodes. Spread the result into the schedule. */
export declare function heal(at: number, a: readonly NodeId[], b: readonly NodeId[]): readonly Planned<never>[];
/** Loses the first message from one node to another, of this type if given, that is in flight at or after `at`. */
export declare function drop(at: number, from: NodeId, to: NodeId, type?: string): Planned<never>;
/** Duplicates the first such message. */
export declare function duplicate(at: number, from: NodeId, to: NodeId, type?: string): Planned<never>;
/** Delays the first such message by `by` milliseconds. */
export declare function delay(at: number, by: number, from: NodeId, to: NodeId, type?: string): Planned<never>;
