import type { Face } from "#simulator/views/diagram/board/contract";
import type {
  Envelope,
  NodeId,
  PerRun,
  RequestOf,
  RuleOf,
  Run,
  SettingsOf,
  Types,
  Values,
  World,
} from "./contract-node";
import type { Step, Trace } from "./contract-scenario";

/** Something that the user can do with one click. */
export type Move<Request = object> =
  | { readonly kind: "request"; readonly node: NodeId; readonly request: Request }
  | { readonly kind: "crash" | "restart" | "isolate" | "reconnect" | "pause" | "resume"; readonly node: NodeId }
  /** With `oneWay`, a cut blocks only the messages from the first node of each pair to the second. */
  | { readonly kind: "cut" | "heal"; readonly links: readonly (readonly [NodeId, NodeId])[]; readonly oneWay?: true }
  /** `id` identifies one of the messages in `inFlight`. A held message waits until it is delivered or dropped. */
  | { readonly kind: "deliver" | "hold" | "drop" | "duplicate"; readonly id: number }
  | { readonly kind: "delay"; readonly id: number; readonly by: number }
  /** Lets a timer expire. */
  | { readonly kind: "timer"; readonly node: NodeId; readonly timer: string }
  /** Sets a clock forward by `by` milliseconds, or back if `by` is negative. */
  | { readonly kind: "clock"; readonly node: NodeId; readonly by: number }
  /** Sets a clock's speed, where 1 is exact. */
  | { readonly kind: "drift"; readonly node: NodeId; readonly rate: number };

/** A fault that free play can offer. Repairs are always offered. */
export type PlayFault = "crash" | "isolate" | "pause" | "cut" | "drop" | "delay" | "duplicate";

/** The run so far. As a `World`, it describes the current state. */
export interface PlayView<T extends Types> extends Run<T>, Trace<T> {
  /** The true time, in milliseconds. */
  readonly now: number;
  /** The reading of every node's clock. */
  readonly clocks: Readonly<Record<NodeId, number>>;
  /** The ids of the messages in `inFlight` that are being held. */
  readonly held: readonly number[];
  /** The messages in `inFlight` that will arrive unless the user steps in. A message outlives its sender. */
  readonly arriving: Trace<T>["inFlight"];
  /** The steps since the user took over, including those of a challenge's `opening`. */
  readonly played: readonly Step<T>[];
  /** The latest request, fault or repair of a node or link, which may be the scenario's, and every step since. */
  readonly recent: readonly Step<T>[];
  /** The ids of the invariants that were first violated after the user took over. */
  readonly violated: readonly string[];
  /** Assume that nothing more will happen without the user, apart from retries and heartbeats. */
  readonly isAtRest: boolean;
}

/** What somebody has been told, or is left holding. */
export interface Observation {
  /** A person or a node. */
  readonly who: string;
  /** Only people have one. */
  readonly face?: Face | undefined;
  /** Follows the name, in at most about 40 characters: "sees an empty cart". */
  readonly text: string;
  /** It contradicts the first observation. This counts only once an invariant has been violated. */
  readonly isWrong?: boolean | undefined;
  readonly isWaiting?: boolean | undefined;
  /** A switch comes to rest as soon as this is observed, because later steps would only cover up the evidence. */
  readonly isFinal?: boolean | undefined;
}

/** A state of a node that is worth naming, such as "locked". */
export interface NodePhase {
  /** A word or two. */
  readonly name: string;
  /** Defaults to "good". Only a violated invariant makes an outcome red. */
  readonly tone?: "good" | "plain" | "waiting" | undefined;
}

/** A run's outcome under a scene's handle. Neighbouring runs with the same name and tone form one zone. */
export interface HandleOutcome extends NodePhase {
  /** The caption, which should give the cause. */
  readonly sentence: string;
}

/** How a run turns out for those who rely on the system. A guide shows it for both sides of a switch. */
export interface Ending<T extends Types> {
  /**
   * Returns what the run has told people so far. The first observation is shown, beside the first wrong one or else the
   * last. Entries that are false or undefined are ignored. `telling` is as for a picture.
   */
  observe(view: PlayView<T> & { readonly telling: string | undefined }): readonly (Observation | false | undefined)[];
  /**
   * Returns a request that would show somebody how things stand, such as a read, or undefined if none is needed. It is
   * made if a run ends before anybody has a wrong answer, and is asked for again once its messages have arrived, up to
   * three times. Another move, such as a cut, may prepare the request.
   */
  followUp?(view: PlayView<T>): Move<RequestOf<T>> | undefined;
  /** Names a run's outcome on the strip under a scene's handle. By default it is “safe”, “waits” or “goes wrong”. */
  outcome?(view: PlayView<T>): HandleOutcome | undefined;
  /** Labels a node's lane, above a handle that drags an event. */
  phase?(state: T["state"], self: NodeId): NodePhase | undefined;
}

export interface Outlook<Request = object> {
  /** One short sentence. Each change adds a line to the history, so omit numbers that keep rising. */
  readonly headline: string;
  /** The reason, in a sentence or two. It may change without adding to the history. */
  readonly detail?: string;
  readonly tone?: "good" | "warning" | "bad";
  /** The obvious next move. It is shown as a button if it is possible. */
  readonly offer?: Move<Request> | undefined;
  /** Nothing is left to do, so the user is offered a fresh start. */
  readonly isOver?: boolean;
  /**
   * Marks work that the protocol has yet to finish. Whether it can is found by running on. Where only a simplification
   * stops it, `detail` should say how the real protocol goes on.
   */
  readonly isUnfinished?: boolean | undefined;
  /** The section of the paper to cite if the work stays unfinished. */
  readonly section?: string | undefined;
  /** Settings under which a blocked run would go on. */
  readonly settings?: Readonly<Record<string, number | string | boolean>> | undefined;
}

/** Returns the move to make now, or undefined to let the system run. */
export type Strategy<T extends Types> = (view: PlayView<T>, isAtRest: boolean) => Move<RequestOf<T>> | undefined;

/**
 * A strategy for any state, or a list of moves. In a list, each plain move after the first waits until the run is at
 * rest, and a function moves as soon as it returns a possible move, so `() => move` means “at once”.
 */
export type Moves<T extends Types> = Strategy<T> | readonly (Move<RequestOf<T>> | Strategy<T>)[];

/** What a win came to, in the names and values of its own run. */
export interface WinReport {
  /** A few words, for a callout in the picture. */
  readonly title: string;
  /** What happened, in a sentence or two. A missing rule's `cause` follows, unless this quotes the rule's title. */
  readonly text: string;
  /** The ids of the marks that the callout is about. Defaults to whatever the winning step changed. */
  readonly on?: readonly string[] | undefined;
  /** What people are left holding. Defaults to the definition's `ending`, if that shows a wrong answer. */
  readonly told?: readonly Observation[] | undefined;
}

export interface Challenge<T extends Types> {
  /** The goal, as a command in plain words: “Lose a saved write”. */
  readonly title: string;
  readonly hint: string;
  /** Where it starts. Defaults to `FreePlay.from`. Challenges with the same start can be won in passing. */
  readonly from?: string;
  readonly settings?: Values<T>;
  /** The rules that are off, in place of the scenario's. */
  readonly without?: readonly RuleOf<T>[];
  /**
   * In place of `without`: the rules that make the goal impossible. The challenge starts with them on, so that the user
   * runs into one, and `showMe` plays without the first.
   */
  readonly guards?: readonly RuleOf<T>[];
  /**
   * Moves that set the goal up. They are made at once when it is chosen, and end at rest or where `pausesAt` holds. A
   * "hold" freezes a race.
   */
  readonly opening?: Moves<T>;
  /**
   * Returns whether a chance to reach the goal is about to pass. The clock stops when this becomes true. Test the
   * state, not the moves that led to it, so that the pause comes on any route.
   */
  pausesAt?(view: PlayView<T>): boolean;
  /** Sets the scene in the lesson's own terms. Beside a guide, it stays above the status throughout the attempt. */
  readonly premise?: string;
  /**
   * Says how the attempt stands, in place of the situation: the story before the first move, the chance for which the
   * clock has stopped, or what a near miss lacked. It is shown only while the run is paused or at rest.
   */
  status?(view: PlayView<T>): string | false | undefined;
  /** Explains a state that looks like a win, but that the protocol allows. No rule is then said to have foiled it. */
  allowed?(view: PlayView<T>): string | false | undefined;
  /** Returns false if the settings select a design that the challenge is not about, so it is not won in passing. */
  applies?(settings: SettingsOf<T>): boolean;
  /** Leaves the goal off the list, so that it opens only from a link. */
  readonly unlisted?: boolean;
  /** The user takes every step and may inject any tolerated fault, so the run stays paused after a move. */
  readonly manual?: boolean;
  /** The ids of the assumptions that a manual challenge offers the faults to break. */
  readonly waives?: readonly string[];
  /**
   * Tested after every step. If the goal is a violation, look in `view.violated`, so that the challenge agrees with the
   * verdict. Look for events in `view.played`, so that the scenario's own do not count.
   */
  reached(view: PlayView<T>): boolean;
  /**
   * Describes the win, in the state in which `reached` first holds. By default, the violation or the situation does.
   */
  won?(view: PlayView<T>): WinReport | undefined;
  /** The solution, from the end of the opening. */
  readonly showMe: Moves<T>;
}

/** An answer that is played out, or replied to, in its own way. */
export interface PromptOption<Request = object> {
  readonly label: string;
  /** Defaults to the prompt's move. */
  readonly move?: Move<Request> | undefined;
  /**
   * The ids of rules to switch off, so that the user can watch what the answer would do. The steps so far are repeated
   * without them, and must still be possible. Only prompts with `isAstray` can follow.
   */
  readonly without?: readonly string[] | undefined;
  /** What would have followed from this prediction, in a sentence. It is shown if the run does not bear it out. */
  readonly reply?: string | undefined;
}

/** What “Make it work” says about a state, and the move that it suggests there. */
export interface Prompt<Request = object> {
  /** One line of at most about 50 characters. */
  readonly title: string;
  /** A blank line separates its paragraphs. It may have *italics* and **bold**. */
  readonly text: string;
  /** The closing prompt has none, and states the paper's idea. */
  readonly move?: Move<Request> | undefined;
  /** Replaces the move's own name on the button. */
  readonly label?: string | undefined;
  /**
   * Two or three answers, of a few words each, to a question that `text` asks about the move. They replace the move's
   * button: the user picks one, and the prompt's move or the option's own is then made.
   */
  readonly options?: readonly (string | PromptOption<Request>)[] | undefined;
  /** The option of the previous step that the run has borne out. Derive it from the state. */
  readonly answer?: string | undefined;
  /**
   * Marks a prompt about a run that an option has led astray. No other prompt is shown after a violation. It has no
   * options. Without a move it is a *dead end*, whose button returns to the question. The text keeps the attempt.
   */
  readonly isAstray?: boolean | undefined;
  /** The id of one of the play's `sliders`, which is offered below the text. */
  readonly slider?: string | undefined;
}

/** Lets the user vary a numeric setting in a lesson. The picture shows a replay, and the lesson's own run is kept. */
export interface LessonSlider<T extends Types> {
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly step?: number;
  /** Other settings that the replay needs. */
  readonly settings?: Partial<T["settings"]>;
  /** Each is made once the run is at rest. Defaults to the user's own moves. */
  readonly moves?: readonly Move<RequestOf<T>>[];
  /** Says in a sentence how the replay has ended. */
  tell(view: PlayView<T>): string;
}

/**
 * Each step returns a prompt if its words are true of the state, however the user got there. `tried` has the labels of
 * the options that have led from this state to a dead end. They are not offered again.
 */
export type FirstMoves<T extends Types> = readonly ((
  view: PlayView<T>,
  tried: readonly string[],
) => Prompt<RequestOf<T>> | false | undefined)[];

/** “Your turn”: the scenario's plan stops, and the system keeps running and responds to the user. */
export interface FreePlay<T extends Types> {
  /**
   * Leads from the start of free play to the paper's idea, under the starting rules and settings. The last step that
   * applies is shown, and the clock stops when it first does. By default, the lesson walks through the scenario
   * in which free play starts.
   */
  readonly firstMoves?: FirstMoves<T>;
  /** The sliders that prompts may offer, by the id of the setting that each varies. */
  readonly sliders?: Readonly<Record<string, LessonSlider<T>>>;
  readonly challenges?: Readonly<Record<string, Challenge<T>>>;
  /**
   * Where free play starts: "scenario" for its end, "scenario#moment" for just after a key step, or "scenario#3" for
   * after three steps. Defaults to the end of the opening scenario.
   */
  readonly from?: string;
  /**
   * Settings that replace the scenario's, to lift the checker's bounds and let clients repeat their requests. When the
   * user takes over in mid-run, a value that would have changed the steps so far is left out.
   */
  readonly values?: PerRun<T, Values<T>>;
  /** The few settings that the Settings tab shows. The first two are also below the rules, as is a third count. */
  readonly settings?: readonly (keyof Values<T> & string)[];
  /** The faults on offer, overall or for each node. A link or a message needs the fault at both ends. */
  readonly faults?: readonly PlayFault[] | ((node: NodeId, run: Run<T>) => readonly PlayFault[]);
  /** Nodes whose links are never cut, even when the other end is isolated. */
  readonly alwaysConnected?: readonly NodeId[];
  /** Drops messages at a cut link or a crashed node. Omit it if the protocol assumes reliable channels. */
  readonly losesMessages?: PerRun<T, boolean>;
  /**
   * Makes the failure detector fallible: a node also receives the `onCrash` messages of any node that has been paused,
   * or cut off from it, for this many milliseconds.
   */
  readonly suspectsAfter?: PerRun<T, number>;
  /** Names the person who makes a node's requests. Their buttons then bear that name instead of the node's. */
  client?(node: NodeId): string | undefined;
  /** Returns the earliest time for the user's next request. By default, time stands still at rest. */
  requestTime?(view: PlayView<T>): number | undefined;
  /**
   * Puts a request's button under another node, such as its recipient. If a turn opens with such requests, the row has
   * only those, and the others are in their nodes' menus.
   */
  button?(request: RequestOf<T>): { readonly under: NodeId; readonly text: string } | undefined;
  /** Names a timer that the user is racing, such as "deadline". The picture then counts it down beside its node. */
  countdown?(timer: string, node: NodeId, view: PlayView<T>): string | undefined;
  /**
   * Marks messages such as handshakes. The account omits their delivery, unless it changes the situation or sends a
   * message that is not marked.
   */
  isMinor?(envelope: Envelope<T>): boolean;
  /**
   * Describes the fault that a request has injected, while it is in force: “Disk 5 has failed.” The sentence opens the
   * narration until the next move. Crashes, pauses, cuts, and held or lost messages are described for you.
   */
  describeFault?(request: RequestOf<T>, node: NodeId, view: PlayView<T>): string | undefined;
  /** A few words beside the steppers, on what they amount to: “R + W > N”. */
  remark?(run: Run<T>): string | undefined;
  /** What a click does to the picture's own marks, for the line below it: “Click *a disk* to *fail* it”. */
  readonly gesture?: { readonly thing: string; readonly verb: string };
  /** The user delivers the messages, so the run stays paused after a move. */
  readonly manual?: boolean;
  /**
   * Returns the requests to offer at a running node, or undefined for those of `Definition.requests`. They may exceed
   * the checker's bounds and depend on the whole run, as the next unused value does. Saved runs are validated against
   * this list, so keep offering what you once did.
   */
  requests?(node: NodeId, run: Run<T> & Trace<T>): readonly RequestOf<T>[] | undefined;
  /** Returns further moves to offer, such as cutting every link between two datacentres. */
  moves?(view: PlayView<T>): readonly Move<RequestOf<T>>[];
  /** Renames a move: “Take Ann offline”. */
  label?(move: Move<RequestOf<T>>): string | undefined;
}

/** Returns the move that makes a client's request of a node. */
export declare function requestMove<const Request>(node: NodeId, request: Request): Move<Request>;
/** Returns a move that restarts, resumes or reconnects a node, in that order, or undefined if nothing is broken. */
export declare function repairOf(world: World<Types>): Move<never> | undefined;
/** Like `repairOf`, but considers only these nodes and the links between them. */
export declare function repairAmong(world: World<Types>, nodes: readonly NodeId[]): Move<never> | undefined;
