import type { Board } from "#simulator/views/diagram/board/contract";
import type { Field, Layer, MessageLook, Narration, Status, Table, View, Vocabulary } from "./contract-display";
import type { Invention } from "./contract-invention";
import type { Latency, Measure } from "./contract-measure";
import type { Context, Fault, Next, NodeId, Projected, RequestOf, RuleOf, Run } from "./contract-node";
import type { SettingsOf, Types, Values, World } from "./contract-node";
import type { HistoryVariables, PerRun } from "./contract-node";
import type { Ending, FreePlay, Outlook, PlayView } from "./contract-play";
import type { Assumption, Goal, HistoryGoal, HistoryInvariant, Invariant, LivenessGoal } from "./contract-properties";
import type { Scenario } from "./contract-scenario";
import type { FormerDefaults, NodeChoice, Rule, Setting } from "./contract-settings";

export * from "./contract-display";
export * from "./contract-invention";
export * from "./contract-measure";
export * from "./contract-node";
export * from "./contract-play";
export * from "./contract-properties";
export * from "./contract-scenario";
export * from "./contract-settings";
export * from "./contract-text";

/** Renames the nodes in a state or a message, and returns it in the form that the protocol itself would produce. */
export interface Renaming<T extends Types> {
  state(state: T["state"], rename: (node: NodeId) => NodeId, run: Run<T>): T["state"];
  message?(message: T["message"], rename: (node: NodeId) => NodeId, run: Run<T>): T["message"];
}

export interface Definition<T extends Types> {
  readonly title: string;
  readonly summary?: string;
  readonly paper?: string;
  /** The id of the reading session that the simulation belongs to. */
  readonly session?: string;
  /** Where the simulation departs from the paper. */
  readonly simplifications?: readonly string[];
  readonly nodes: readonly NodeId[] | NodeChoice<T>;
  /** What sentences and menus call a node, if not by its id. Saved runs record ids, so rename a node here. */
  readonly displayNames?: Readonly<Record<NodeId, string>>;
  readonly settings?: { readonly [K in keyof SettingsOf<T>]: Setting<SettingsOf<T>[K], T> };
  readonly rules?: { readonly [K in RuleOf<T>]: Rule<T> };

  /**
   * The limits of the failure model; every other fault must be tolerated. A violation that follows a broken assumption
   * says so, wins no challenge, and does not fail a plain check. An entry is false if it does not apply to the run.
   */
  readonly assumptions?: PerRun<T, Readonly<Record<string, Assumption<T> | false>>>;
  /** How many faults of each kind a run may inject by itself. The checker uses `smallest`; the user has no limit. */
  readonly faults?: { readonly [K in Fault]?: number };
  /** Overrides `faults` for one run, for example if a rule assumes that some kind of fault never happens. */
  budget?(run: Run<T>): { readonly [K in Fault]?: number };
  /** The probability, at each step, of injecting a fault of each kind, or of repairing one. Defaults to 0. */
  faultRates?(run: Run<T>): { readonly [K in Exclude<Fault, "oneWayCuts"> | "restarts" | "heals"]?: number };
  /** The only nodes that scenarios and the checker may crash. Defaults to all of them. */
  readonly crashable?: readonly NodeId[];
  /** The fields that a crash resets to their initial values. All other fields are persistent. */
  readonly volatile?: PerRun<T, readonly (keyof T["state"] & string)[]>;
  /** Returns the messages that a perfect failure detector sends when a node in this state crashes. */
  onCrash?(
    state: T["state"],
    self: NodeId,
    run: Run<T>,
  ): readonly { readonly to: NodeId; readonly message: T["message"] }[];
  /**
   * - "any" (the default): messages may be reordered, and wait for a node that is down.
   * - "fifo": messages from one node to another arrive in order.
   * - "connections": like TCP. Messages arrive in order, and a crash loses everything in flight to or from the node,
   *   along with whatever is sent to it before it restarts.
   */
  readonly channels?: PerRun<T, "any" | "fifo" | "connections">;
  /** A cut link loses its messages and need never heal. By default it only delays them, and must heal. */
  readonly lastingCuts?: boolean;
  /**
   * Bounds retries and heartbeats. A step that leaves its node's state unchanged does not send a message if this many
   * identical ones are already in flight. From 1 to 15; defaults to 2 with `onTimer`, and to "unlimited" without it.
   * With "resend", only `here.resend` is limited.
   */
  readonly copies?: number | "resend" | "unlimited";
  /** The delays of messages in a run, in milliseconds. Defaults to [10, 60]. */
  readonly latency?: PerRun<T, Latency>;
  /** The largest initial offset of a clock, in milliseconds, and the largest error of its speed, as a fraction. */
  clockErrors?(run: Run<T>): { readonly skew: number; readonly drift: number };

  /** The configuration that is searched in full. Omitted settings take their initial values; omitted faults are 0. */
  readonly smallest?: Values<T>;
  /**
   * Returns false for settings under which a property fails by design, such as a weaker read mode. Verdicts say so,
   * and a plain `check` or `hunt` skips them. The settings include the nodes and the fault budgets.
   */
  assumes?(settings: SettingsOf<T> & Readonly<Record<string, unknown>>): boolean;
  /** The settings that exist only to keep the search finite. Reaching one is never reported as blocking. */
  readonly bounds?: readonly (keyof SettingsOf<T> & string)[];
  /** The times, ascending and in milliseconds, at which the checker lets things happen. It stops at the last one. */
  readonly times?: PerRun<T, readonly number[]>;
  /** Lets the user skew clocks even without `times`. */
  readonly readsClocks?: boolean;
  /**
   * With `times`, makes the checker honour the durations of timers, on clocks whose speed is off by at most this
   * fraction: 0 for perfect clocks, 0.1 for 10%. Expiry times are rounded outwards to the nearest of the `times`.
   */
  readonly timerDrift?: number;
  /**
   * Interchangeable nodes. The checker visits only one of the states that differ by a permutation of their names.
   * Treating them differently is reported as an error, except in steps that call `here.choose`, which cannot be tested.
   */
  readonly symmetric?: PerRun<T, readonly NodeId[]>;
  /** Replaces the default renaming for `symmetric`, which changes every string that equals a node's name. */
  readonly rename?: Renaming<T>;
  /** Fields of states and messages, at any depth, that hold lists whose order is irrelevant. They are kept sorted. */
  readonly sets?: readonly string[];

  /** Returns a node's initial state. */
  init(self: NodeId, run: Run<T>): T["state"];
  /** Returns the requests that clients may make of this node now. */
  requests?(state: T["state"], self: NodeId, run: Run<T>): readonly RequestOf<T>[];
  /** Called at the start of the run, and after each restart. */
  onStart?(state: T["state"], here: Context<T>, restarted: boolean): Next<T["state"]>;
  onRequest?(state: T["state"], request: RequestOf<T>, here: Context<T>): Next<T["state"]>;
  readonly onMessage: {
    readonly [K in T["message"]["type"]]: (
      state: T["state"],
      message: T["message"] & { readonly type: K },
      from: NodeId,
      here: Context<T>,
    ) => Next<T["state"]>;
  };
  onTimer?(state: T["state"], timer: string, here: Context<T>): Next<T["state"]>;

  /**
   * Fields that record what has happened at a node, for invariants to judge. Each is updated by its function after
   * every step of a node whose initial state has the field. Neither a handler nor a crash can change it, and handlers
   * and `eventually` goals must not read it. Record no more than the invariants need: every distinction adds states.
   */
  readonly historyVariables?: HistoryVariables<T>;
  /** Returns the part of a state that properties read. The smaller it is, the less often the checker evaluates them. */
  project?(state: T["state"], self: NodeId): Projected<T>["state"];
  /** What must hold in every state. List the guarantee that clients rely on first. */
  readonly invariants: Readonly<Record<string, Invariant<T> | HistoryInvariant<T>>>;
  /** What must hold in some state, so that a protocol that does nothing is not judged correct. */
  readonly reachable?: Readonly<Record<string, Goal<T> | HistoryGoal>>;
  /** What every fair run must reach. `--progress` shows every kind of run that does not. */
  readonly eventually?: Readonly<Record<string, LivenessGoal<T>>>;
  /** Options for checking `eventually`. */
  readonly liveness?: {
    /** The values that differ from `smallest`. */
    readonly settings?: Values<T>;
    /**
     * Fields that hold ballots which nodes only compare. States that differ only in how high the ballots have risen
     * then count as one. 0 means “none”, and ballots that differ by a multiple of the number of nodes share an owner.
     */
    readonly compared?: readonly string[];
    /** The `compared` numbers have no owner and advance in steps of one, like Raft's terms. */
    readonly consecutive?: true;
    /** For a protocol that runs in rounds, returns a message's round. Earlier rounds are delivered first. */
    round?(message: T["message"]): number;
    /** Fields that only invariants or `bounds` read. The search resets them, so that states can recur. */
    readonly ignored?: readonly (keyof T["state"] & string)[];
  };
  readonly scenarios?: Readonly<Record<string, Scenario<T>>>;
  /** The ids of the few scenarios to list first, beginning with the opening one. The others are folded away. */
  readonly featured?: readonly string[];
  /** Append an entry when you change a scenario, or a default that saved runs omit, so that they replay unchanged. */
  readonly formerDefaults?: readonly FormerDefaults<T>[];
  /**
   * Says what matters in a state: in free play, at the end of a run that has no conclusion, and in the terminal. An
   * invariant that has just been violated is reported instead, unless the tone is "bad".
   */
  situation?(view: PlayView<T>): Outlook<RequestOf<T>>;
  /** Says who ends up with which answer. Without it, a switch ends with an invariant and its violation. */
  readonly ending?: Ending<T>;

  /**
   * Describes what to draw for one state; layout and animation are automatic. Without it, each node is a card of
   * its fields or, if there is a `status`, a disc in a circle.
   * @example
   * picture: (_, { nodes }) =>
   *   draw.board(draw.row(nodes.map((node) => draw.server(node))), { description: "The servers, side by side." }),
   */
  picture?(states: Readonly<Record<NodeId, T["state"]>>, view: View<T>): Board<T["message"]>;
  /**
   * The colour keys (tints) that get the first colours: blue, orange, purple and so on. Others follow in order of
   * appearance.
   */
  readonly tints?: readonly string[];
  /**
   * Completes the key below a picture: “One colour for each term”, “Dashed: not yet committed”. Without `colour`, the
   * key does not mention colours.
   */
  readonly legend?: { readonly colour?: string; readonly dashed?: string };
  /** Returns the links that exist, if the network is not fully connected. Only these can be cut by hand. */
  links?(run: Run<T> & World<T>): readonly (readonly [NodeId, NodeId])[] | undefined;
  /** A few words next to a node. Defaults to the first field of its state. */
  status?(state: T["state"], self: NodeId): string | Status;
  /** Selects and formats the fields in a node's state table, by name or as a list. Defaults to all of them. */
  inspect?(state: T["state"], self: NodeId): { readonly [K in keyof T["state"]]?: string } | readonly Field[];
  /** Labels a node's events in the space-time diagram, for example with its logical clock. */
  readonly stamp?: { readonly title: string; text(state: T["state"], self: NodeId): string };
  readonly layers?: Readonly<Record<string, Layer<T>>>;
  /** Returns the tables that the panel shows for a state. */
  exhibits?(run: Run<T> & World<T>): readonly Table[];
  /** Defaults to the time until each `reachable` goal, and the number of messages sent. */
  readonly measures?: Readonly<Record<string, Measure<T>>>;
  /** Sets of names for the protocol's terms, between which the user can switch. The first is the paper's own. */
  readonly vocabularies?: Readonly<Record<string, Vocabulary>>;
  /** A message's contents in a few characters, or its whole appearance. */
  label?(message: T["message"]): string | MessageLook;
  readonly narration?: Narration<T>;
  readonly play?: FreePlay<T>;
  /** Adds the act “Invent it” to the player. */
  readonly invention?: Invention<T>;
  /** Replaces the list of scenarios in “About”. Sections begin with “# ”; `[text](scenario#moment)` links to a step. */
  readonly guide?: string;
  /** Makes the simulation an exercise. Its explanation appears once the checker finds nothing wrong. */
  readonly exercise?: { readonly task: string; readonly hints?: readonly string[]; readonly explanation?: string };
}

type OptionalHandler =
  | ("requests" | "onStart" | "onRequest" | "onTimer" | "onCrash")
  | ("volatile" | "channels" | "budget");
/** The part of a definition that says what nodes do, for a simulation that keeps it in a file of its own. */
export type Handlers<T extends Types> = Pick<Definition<T>, "init" | "onMessage" | OptionalHandler>;

/** The file's default export. */
export interface Simulation {
  readonly title: string;
}

/** Defines a simulation of nodes that exchange messages. */
export declare function protocol<T extends Types>(of: Definition<T>): Simulation;
