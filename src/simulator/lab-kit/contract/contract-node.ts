// The types for writing a simulation. IDSRG Reader generates this file and replaces it when it has a newer version.
// The command “IDSRG: How to Write a Simulation” explains it with an example.

import type { Sentence } from "./contract-text";

export type NodeId = string;
/** Any JSON value. */
export type Value = null | boolean | number | string | readonly Value[] | { readonly [key: string]: Value };

/** The types of your protocol. Only the first two are required. */
export interface Types {
  /** One node's state: plain data that is never mutated. */
  readonly state: object;
  /** The messages that nodes exchange, as a union discriminated by `type`. */
  readonly message: { readonly type: string };
  /** What clients can ask a node to do. */
  readonly request?: object;
  /** The names of the rules that can be switched off. */
  readonly rule?: string;
  /** The values that the user can change: numbers, booleans, or unions of strings. */
  readonly settings?: object;
  /** The return type of `project`, if the definition has that function. */
  readonly projection?: object;
  /** The name of the setting for the number of nodes, if `nodes.setting` changes it. */
  readonly nodeSetting?: string;
}
export type RequestOf<T> = T extends { readonly request: infer R extends object } ? R : never;
export type RuleOf<T> = T extends { readonly rule: infer R extends string } ? R : never;
export type SettingsOf<T> = T extends { readonly settings: infer S extends object } ? S : {};
export type NodeSettingOf<T> = T extends { readonly nodeSetting: infer N extends string } ? N : never;
/** The types as properties see them: a node's state is its projection, if there is one. */
export interface Projected<T extends Types> extends Types {
  readonly state: T extends { readonly projection: infer P extends object } ? P : T["state"];
}

/** The kinds of fault. `skews` are clock jumps, and `drifts` are changes in a clock's speed. */
export type Fault = "crashes" | "drops" | "duplicates" | "cuts" | "oneWayCuts" | "skews" | "drifts";
/** Values for any of the settings, the number of nodes, and the number of faults of each kind. */
export type Values<T> = {
  readonly [K in keyof SettingsOf<T> | Fault | "nodes"]?: K extends keyof SettingsOf<T>
    ? SettingsOf<T>[K] extends string | boolean
      ? SettingsOf<T>[K]
      : number
    : number;
} & { readonly [K in NodeSettingOf<T>]?: number };

/** The configuration of a run, which is the same for every node. */
export interface Run<T extends Types> {
  readonly nodes: readonly NodeId[];
  readonly settings: SettingsOf<T>;
  /** Whether each rule is on. */
  readonly rules: { readonly [K in RuleOf<T>]: boolean };
}

/** A value, or a function that derives it from the run's configuration. */
export type PerRun<T extends Types, V> = V | ((run: Run<T>) => V);

/** The node that is handling an event: what it knows, and what it can do. */
export interface Context<T extends Types> extends Run<T> {
  readonly self: NodeId;
  /** Every other node. */
  readonly peers: readonly NodeId[];
  /** The reading of this node's own clock, in milliseconds. In a search it is 0 unless you give `times`. */
  readonly now: number;
  /** Returns one of the options at random, in proportion to any `weights`. The checker tries them all. */
  choose<C>(from: readonly C[], weights?: readonly number[]): C;
  send(to: NodeId, message: T["message"]): void;
  /** Sends unless an identical message is still in flight, which keeps retries finite. Needs `copies: "resend"`. */
  resend(to: NodeId, message: T["message"]): void;
  /** Sends to every other node. */
  broadcast(message: T["message"]): void;
  /**
   * Calls `onTimer` after `least` milliseconds, or after a random time between `least` and `most`, replacing any timer
   * of the same name. Unless you give `timerDrift`, the checker ignores durations and lets timers expire in any order.
   */
  setTimer(name: string, least: number, most?: number): void;
  clearTimer(name: string): void;
  /**
   * Tells the user why the node acts as it does. A function is called only when the sentence is shown. The section
   * defaults to the rule's.
   */
  explain(
    sentence: Sentence | (() => Sentence),
    about?: { readonly section?: string; readonly rule?: RuleOf<T> },
  ): void;
  /** Records that this step applies a rule, without adding a sentence. Does nothing if the rule is off. */
  cite(rule: RuleOf<T>): void;
  /**
   * Begins a client operation. `input` is the value to write or append, or [from, to] for a compare-and-set. `client`
   * defaults to this node; name one if the node serves several clients at a time.
   */
  invoke(kind: "read" | "write" | "cas" | "append", input?: Value, object?: string, client?: string): void;
  /** Completes the client operation. `output` is the value read, or false if a compare-and-set failed. */
  respond(output?: Value, client?: string): void;
}

/** A handler's result: the node's new state, or nothing to leave it unchanged. */
export type Next<State> = State | void;

/** One step at one node, as a history variable sees it. */
export interface LocalStep<T extends Types> extends Run<T> {
  readonly self: NodeId;
  /** "clock" is a jump of the node's clock, or a change in its speed. */
  readonly kind: "start" | "request" | "deliver" | "timer" | "crash" | "restart" | "clock";
  /** The node's state before and after the step. In both, the history variables have their former values. */
  readonly before: T["state"];
  readonly after: T["state"];
  readonly request?: RequestOf<T>;
  /** The message that was delivered, and its sender. */
  readonly message?: T["message"];
  readonly from?: NodeId;
  readonly timer?: string;
  readonly sent: readonly { readonly to: NodeId; readonly message: T["message"] }[];
  /** The step's calls to `setTimer` and `clearTimer`, in order. */
  readonly timerCalls: readonly { readonly type: "setTimer" | "clearTimer"; readonly timer: string }[];
  /** The step's calls to `invoke` and `respond`. */
  readonly recorded: readonly ClientEvent[];
  /** The rules that the handler named in `here.explain` or `here.cite`. */
  readonly cited: readonly string[];
  /** Absent for a crash. In a search, the time is 0 unless you give `times`. */
  readonly time?: StepTime;
}

export interface StepTime {
  /** The true time, in milliseconds, whatever the node's clock reads. */
  readonly at: number;
  /** What the node's clock reads, which is the handler's `here.now`. */
  readonly clock: number;
  /** Returns the true time at which the node's clock shows this reading, if it keeps its present speed. */
  readonly whenClockReads: (reading: number) => number;
}

/** The period for which a node holds a lease, in true time. */
export interface LeasePeriod {
  readonly from: number;
  readonly until: number;
}
/**
 * Updates a history variable that holds a node's latest lease. `expiry` is the reading of the node's own clock at which
 * the lease ends, or "released" if it ends now. If it is undefined, or the node crashes, the lease runs on unchanged.
 */
export declare function trackLease(
  past: LeasePeriod | null,
  time: StepTime | undefined,
  expiry: number | "released" | undefined,
): LeasePeriod | null;
export declare function leasesOverlap(a: LeasePeriod | null | undefined, b: LeasePeriod | null | undefined): boolean;

type FieldOf<State> = State extends unknown ? keyof State & string : never;
type FieldType<State, K extends string> = State extends unknown ? (K extends keyof State ? State[K] : never) : never;
/** For each history variable, the function that returns its value after a step. */
export type HistoryVariables<T extends Types> = {
  readonly [K in FieldOf<T["state"]>]?: (
    past: FieldType<T["state"], K>,
    step: LocalStep<T>,
  ) => FieldType<T["state"], K>;
};

/** The state of every node at one point in a run. */
export interface Snapshot<T extends Types> {
  /** Keyed by node name. A node that is down has the state that survived its crash. */
  readonly states: Readonly<Record<NodeId, T["state"]>>;
  /** The nodes that have crashed and not yet restarted. */
  readonly down: readonly NodeId[];
  /** Returns a node's state. Throws if the run has no such node. */
  readonly stateOf: (node: NodeId) => T["state"];
}

/** The nodes, the network and the clients' history at one point in a run. */
export interface World<T extends Types> extends Snapshot<T> {
  readonly paused: readonly NodeId[];
  /** In the order in which they were sent. */
  readonly inFlight: readonly Envelope<T>[];
  /** The timers that are set. */
  readonly timers: readonly { readonly node: NodeId; readonly timer: string }[];
  /** Whether both nodes are running and the link between them is intact in both directions. */
  readonly connected: (a: NodeId, b: NodeId) => boolean;
  /** Whether both nodes are running and messages get from one to the other, even if no reply can come back. */
  readonly reaches: (from: NodeId, to: NodeId) => boolean;
  /** The operations reported with `invoke` and `respond`, in order of invocation. */
  readonly operations: readonly Operation[];
}

/** A call to `invoke` or `respond`. */
export type ClientEvent =
  | {
      readonly type: "call";
      readonly client: NodeId;
      readonly object: string;
      readonly kind: "read" | "write" | "cas" | "append";
      readonly input: Value;
    }
  | { readonly type: "answer"; readonly client: NodeId; readonly output: Value };

/** A client's operation. `invoked` and `returned` are positions in the sequence of client events. */
export interface Operation {
  readonly process: NodeId;
  readonly object: string;
  readonly kind: string;
  readonly input: Value;
  readonly output?: Value;
  readonly invoked: number;
  /** Absent while the operation is pending. */
  readonly returned?: number;
}

export type ConsistencyModel =
  | ("linearizable" | "sequential" | "causal" | "pram")
  | ("read-your-writes" | "monotonic-reads" | "monotonic-writes" | "writes-follow-reads");

/** A message with its sender and receiver. */
export interface Envelope<T extends Types> {
  /** Unique within a run. */
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: T["message"];
}

/**
 * Returns whether every rule is on and no proposal is adopted, apart from the `harmless` ones. Guard each sentence that
 * promises safety with it, so that a rule added later withholds the promise too.
 */
export declare function allRulesOn<Rule extends string>(
  rules: Readonly<Record<Rule, boolean>>,
  harmless?: readonly NoInfer<Rule>[],
): boolean;

/** How many of these nodes make a majority. */
export declare function majority(nodes: readonly unknown[]): number;
/** Returns the value that an operation read or wrote, if any. */
export declare function operationValue(operation: Operation): Value | undefined;
/**
 * Finds a stale read, and `newer`: an operation that wrote or read a later value before that read began. `matches`
 * restricts the pairs.
 */
export declare function findStaleRead(
  operations: readonly Operation[],
  matches?: (read: Operation, newer: Operation) => boolean,
): { readonly read: Operation; readonly newer: Operation } | undefined;
/** Returns a minimal set of a world's operations that violates the model, or none if the model holds. */
export declare function findAnomaly(operations: readonly Operation[], model: ConsistencyModel): readonly Operation[];
/** Returns the nodes that are neither down nor paused, each with its state. */
export declare function runningNodes<T extends Types>(world: World<T>): readonly (readonly [NodeId, T["state"]])[];
/** Returns those of `nodes` that `node` can exchange messages with, including itself. */
export declare function reachableFrom(world: World<Types>, node: NodeId, nodes: readonly NodeId[]): readonly NodeId[];
/**
 * Describes which of `nodes` are unreachable from `node`, with a leading space: “ B is down, and C is cut off from A.”
 */
export declare function describeObstacles(world: World<Types>, node: NodeId, nodes: readonly NodeId[]): string;
/** Caches a value that depends only on the run's configuration. */
export declare function oncePerRun<R extends { readonly rules: object }, V>(compute: (run: R) => V): (run: R) => V;
/** Caches a pure function's recent results, which must not be mutated. Arguments are compared with `===`. */
export declare function memoize<A extends readonly unknown[], V>(compute: (...args: A) => V): (...args: A) => V;
export declare function sum(values: readonly number[]): number;
/** The natural logarithm. Unlike `Math.log`, it is the same in every engine, so a seed always gives the same run. */
export declare function ln(x: number): number;
export declare function clamp(value: number, min: number, max: number): number;
/** Returns the path of an ellipse centred on (x, y), for `draw.illustration`. With one radius, it is a circle. */
export declare function ellipse(x: number, y: number, radiusX: number, radiusY?: number): string;
/**
 * Returns the path of a rectangle with round corners, for `draw.illustration`. (x, y) is its top left corner. The
 * radius defaults to 5, and is at most half of the shorter side.
 */
export declare function roundedRect(x: number, y: number, width: number, height: number, radius?: number): string;
/** Marks code that has not been written yet. */
export declare function todo(what?: string): never;
