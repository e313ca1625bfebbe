import type { Draw } from "#simulator/views/diagram/board/contract-draw";
import type { Envelope, NodeId, RequestOf, Run, Types } from "./contract-node";
import type { Step, Trace } from "./contract-scenario";
import type { Sentence } from "./contract-text";

/** One node's step, as narration sees it. */
export interface NodeStep<T extends Types> {
  readonly self: NodeId;
  readonly before: T["state"];
  readonly after: T["state"];
  readonly sent: readonly Envelope<T>[];
}

/** An action as a menu command, “Submit the job”, and as an event, “The user submits the job.” */
export interface ActionText {
  readonly command: Sentence;
  readonly event: Sentence;
}

/** Says what the delivery of a message changed. */
export type DeliveryNarration<T extends Types, M = T["message"]> = (
  message: M,
  from: NodeId,
  step: NodeStep<T>,
) => Sentence;

/** Sentences in the paper's terms. Each names the actor and says what changed: “S3 grants its vote to S1.” */
export interface Narration<T extends Types> {
  /**
   * One function, or one for each type of message. The sentence should cover any reply to the sender, which is not
   * narrated separately.
   */
  readonly delivered?:
    | DeliveryNarration<T>
    | { readonly [K in T["message"]["type"]]: DeliveryNarration<T, T["message"] & { readonly type: K }> };
  /** Describes any other message that a step sends, or returns "" to omit it. Defaults to “S1 sends Vote to S2.” */
  sending?(message: T["message"], from: NodeId, to: readonly NodeId[]): Sentence;
  request?(request: RequestOf<T>, self: NodeId): ActionText;
  /** Replaces the request's `event` with a sentence that depends on the state. */
  requested?(request: RequestOf<T>, step: NodeStep<T>): Sentence;
  /** Names a timer with a noun: “election timeout”. */
  timer?(timer: string): string;
  /** Replaces “Let S1's election timeout expire” and its event. */
  timeout?(timer: string, self: NodeId): ActionText;
  /** Replaces the timeout's `event` with a sentence that depends on the state. */
  expired?(timer: string, step: NodeStep<T>): Sentence;
  /** Formats a time or a duration. Defaults to whole milliseconds. */
  time?(amount: number): string;
  /** Sums up a step in place of all its sentences, or returns undefined to keep them. */
  summary?(step: Step<T>, run: Run<T>): StepSummary | undefined;
}

export interface StepSummary {
  readonly sentence: Sentence;
  /** The step's purpose, in one or two short sentences. */
  readonly reason?: Sentence;
  readonly section?: string;
  /** Marks a routine outcome. If the step is one of the scenario's `moments`, its title then appears as a callout. */
  readonly usual?: true;
}

/** Other names for the paper's terms, which the user can switch to. */
export interface Vocabulary {
  readonly title: string;
  /** Replacements for message types and for `termRef`. */
  readonly words: Readonly<Record<string, string>>;
  /** Replacements in sentences and titles. “decree” also replaces “decrees” and “Decree”. */
  readonly prose?: Readonly<Record<string, string>>;
}

/** How a message is drawn. */
export interface MessageLook {
  /** The paper's name for the message. Defaults to its type. */
  readonly name?: string | undefined;
  /** Its contents in a few characters. */
  readonly detail?: string | undefined;
  /** Its meaning in two or three plain words, shown next to its dot: “vote for S1?”. */
  readonly says?: string | undefined;
  readonly tint?: string | undefined;
}

/** A few words next to a node, with their colour. */
export interface Status {
  readonly text: string;
  readonly tint?: string | undefined;
  /** The node is up, but a component such as its disk has failed. */
  readonly damaged?: boolean | undefined;
}

/** One row of a node's state table. */
export interface Field {
  readonly label: string;
  readonly value: string | number;
  readonly tint?: string | undefined;
  /** Lists the row among the state that a crash erases. */
  readonly volatile?: boolean | undefined;
}

/** A table that the panel shows under “Tables and charts”. */
export interface Table {
  readonly title: string;
  /** A one-sentence caption. */
  readonly says?: string;
  /** An empty heading is merged with the previous one. */
  readonly columns: readonly string[];
  readonly rows: readonly (readonly TableCell[])[];
  /** Shown if there are no rows. */
  readonly none?: string;
}
export type TableCell =
  | string
  | number
  | {
      readonly text: string;
      readonly tint?: string;
      readonly mark?: "boxed" | "faint" | "good" | "bad";
      /** The meaning of the mark, for the legend and screen readers. */
      readonly says?: string;
    };

/** A relation between steps, such as happened-before, that can be laid over the space-time diagram. */
export interface Layer<T extends Types> {
  readonly title: string;
  /** The paper's symbol for the relation. */
  readonly sign: string;
  /** One sentence that explains the lines. */
  readonly help: string;
  readonly line: "thin" | "dashed" | "thick";
  /** Returns the indices of the related steps. */
  pairs(trace: Trace<T>, run: Run<T>): readonly (readonly [first: number, second: number])[];
}

/** What `picture` receives. As a `Trace`, it holds the steps so far, for drawing what no node remembers. */
export interface View<T extends Types> extends Run<T>, Trace<T> {
  /** The step that led to this state. Undefined at the start. */
  readonly step: Step<T> | undefined;
  /** The true time, in milliseconds. */
  readonly now: number;
  /** The reading of each node's clock. */
  readonly clocks: Readonly<Record<NodeId, number>>;
  /** Returns when the message with this id is due, in a timed run. For a held one, that is very far off. */
  readonly dueAt?: (id: number) => number | undefined;
  /** The node that the user is pointing at, or the mark that they have selected, if any. */
  readonly focus: NodeId | undefined;
  /** True in free play, where the picture should omit the arrows and callouts that only illustrate its story. */
  readonly live: boolean;
  /**
   * The name that a guide's cast gives after `pictures:`, as in "pictures: memcache = no-spare". It asks for a picture
   * of that guide's story in place of the usual one. Undefined outside a guide.
   */
  readonly telling: string | undefined;
  /** The rule that a switch compares, whether it is on or off. Use it to draw the same cast on both sides. */
  readonly switched?: T["rule"] | undefined;
  /**
   * Set on the frame on which each side of a switch comes to rest, which should show the cause and the harm and no
   * other traffic. `decision` is the step at which the sides part, unless they differ from the start.
   */
  readonly resting?: { readonly decision: Step<T> | undefined } | undefined;
  /** The violation whose callout replaces the picture's own, so that the picture can arrange the evidence. */
  readonly violation: { readonly invariant: string; readonly on: readonly string[] } | undefined;
  /**
   * Returns the largest value of `size` over the whole run, later steps included. Use it only to reserve room. The
   * result is cached for each function, so define `size` outside `picture`.
   */
  readonly peak: (size: (states: Readonly<Record<NodeId, T["state"]>>) => number) => number;
  /**
   * The whole run, later steps included. Use it to reserve room, as for a whole time axis, but never show a later
   * result. A turn's run has no later steps, so choose between drawings by a setting instead.
   */
  readonly whole: Trace<T>;
}

/** Builds a picture without coordinates, out of rows, columns, nodes and cells. */
export declare const draw: Draw;
