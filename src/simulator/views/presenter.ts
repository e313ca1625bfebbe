// A *presenter* describes how to display a protocol's states, messages and steps. The shared views know a protocol only
// through its presenter.
import { upperFirst } from "#base/text";
import { type Phrase, phraseToText } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Recording } from "#simulator/kernel/recording";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { Packet, World } from "#simulator/kernel/world";
import type { ShownFocus } from "./diagram/board/shown-focus";
import type { Palette } from "./tint";

/** One row of a node's state table. `tint` groups related values, such as all mentions of one ballot. */
export interface StateField {
  readonly label: string;
  readonly value: string;
  readonly tint?: string;
  /** "disk" survives a crash; "memory" does not. */
  readonly kept: "disk" | "memory";
}

export interface NodeSummary {
  /** A few words on what the node is doing. May be empty. */
  readonly status: string;
  /** Shows no text beside the node when the status is empty, instead of falling back to the first field. */
  readonly quiet?: true;
  /** The node is up, but a component such as a disk has failed. */
  readonly damaged?: boolean;
  readonly tint?: string;
  readonly lines: readonly StateField[];
}

export interface MessageAppearance {
  /** The paper's name for the message, which a vocabulary may translate. */
  readonly term: string;
  /** The contents in a few characters, for a label on an arrow. */
  readonly detail: string;
  /** The meaning in two or three words, used as the message's label in the diagram: "vote for α?". */
  readonly says?: string;
  readonly tint?: string;
}

/** The two wordings of an action: as a narrated event and as a menu command. */
export interface ActionText {
  /** A full sentence: "A citizen asks A to pass α." */
  readonly event: Phrase;
  /** An imperative without a full stop: "Ask A to pass α". */
  readonly command: Phrase;
}

/** One step of a node, as a presenter sees it when it narrates the step. */
interface NodeStep<S, M> {
  readonly self: NodeId;
  /** The node's state before and after the step. */
  readonly before: S;
  readonly after: S;
  readonly sent: readonly Packet<M>[];
}

/** A step in which `self` receives a message. */
export interface DeliveryStep<S, M> extends NodeStep<S, M> {
  readonly message: M;
  readonly from: NodeId;
}

/** A run without a rule, up to the first state that violates the property that the rule protects. */
export interface Counterexample<S = unknown, M = unknown, I = unknown> {
  readonly events: readonly TraceEvent<M, I>[];
  /** Event `i` leads from world `i` to world `i + 1`. */
  readonly worlds: readonly World<S, M>[];
  /** The state that violates the property. */
  readonly last: World<S, M>;
  /** The steps that went differently because the rule was off. Empty if no handler consults the rule. */
  readonly missed: readonly TraceEvent<M, I>[];
}

export type ViolatingRun<S = unknown, M = unknown, I = unknown> = Pick<
  Recording<S, M, I>,
  "model" | "events" | "worlds" | "schedules"
>;

/** Returns the name in a property's or a rule's title of the form “Name: promise”, or else the whole title. */
export const shortTitle = (title: string): string => title.split(":")[0] ?? title;

/** The default callout of a violation. A title of the form “Name: promise” is shortened to the name. */
export function violationTitle(title: string): string {
  const [name = "", promise] = title.split(": ");
  return promise === undefined ? `Violated: “${name}”` : `Violated: ${name}`;
}

/** Names a rule within a sentence: by the paper's label if it has one (“rule B3”), otherwise by its quoted title. */
export function ruleName(id: string, { rule }: { readonly rule: (id: string) => string }): string {
  const head = shortTitle(rule(id));
  if (head === id) return `rule ${id}`;
  return head.startsWith("Rule ") ? `rule ${head.slice(5)}` : `“${head}”`;
}

/** Whether the fragment at this index starts a sentence. */
export function beginsSentence(fragments: Phrase, at: number): boolean {
  const before = fragments.slice(Math.max(0, at - 2), at).map((part) => (part.kind === "text" ? part.text : "…"));
  return at === 0 || /[.?!] $/.test(before.join(""));
}

export const applyVocabulary = (text: string, presenter: Pick<Presenter, "prose">): string =>
  presenter.prose?.(text) ?? text;

/** Renders a phrase as plain text, translating terms and naming rules. */
export const formatPhrase = (fragments: Phrase, presenter: Pick<Presenter, "rule" | "word" | "prose">): string =>
  phraseToText(
    fragments.map((part, at) => {
      if (part.kind === "text" || part.kind === "value")
        return { ...part, text: applyVocabulary(part.text, presenter) };
      if (part.kind !== "rule") return part;
      const name = ruleName(part.rule, presenter);
      return { kind: "text", text: beginsSentence(fragments, at) ? upperFirst(name) : name };
    }),
    (term) => presenter.word(term),
  );

/** Declared with methods, whose bivariance lets the views accept any protocol's presenter as `Presenter<unknown>`. */
export interface Presenter<S = unknown, M = unknown, I = unknown> {
  node(state: S, self: NodeId): NodeSummary;
  message(message: M): MessageAppearance;
  /**
   * Says what a delivery changed, in one sentence and the paper's terms: "S3 grants its vote to S1." The sentence
   * covers any reply to the sender. Without this method, narration is generic and quotes each message's contents.
   */
  delivered?(step: DeliveryStep<S, M>): Phrase;
  /** Says what a timeout changed, where that depends on the state. Defaults to the event text of `timeout`. */
  expired?(timer: string, step: NodeStep<S, M>): Phrase;
  /** Says what a request changed, where that depends on the state. Defaults to the event text of `request`. */
  requested?(request: I, step: NodeStep<S, M>): Phrase;
  /**
   * Describes a message sent to the nodes in `to`, or returns an empty phrase if the step's sentence covers it.
   * Defaults to "S1 sends RequestVote to S2 and S3."
   */
  sending?(message: M, from: NodeId, to: readonly NodeId[]): Phrase;
  /** A sentence to append to generic narration, such as a change of status. Empty if there is nothing to add. */
  outcome?(step: NodeStep<S, M>): Phrase;
  /** A sentence to append to a crash, which names what the node lost. Empty if there is nothing to add. */
  lost?(before: S, after: S): Phrase;
  /**
   * The colour keys that get the first colours (blue, orange, purple, …). Others are coloured in order of appearance.
   */
  readonly tints?: readonly string[];
  /** Shared by all runs, so that a value keeps its colour from one to the next. By default, each run has its own. */
  readonly palette?: Palette;
  /** What a colour and a dashed outline stand for, in the key below a picture. */
  readonly legend?: { readonly colour?: string; readonly dashed?: string };
  request(request: I, node: NodeId): ActionText;
  /** The timer's purpose, as a noun: "commit wait". */
  timer(timer: string): string;
  timeout(timer: string, node: NodeId): ActionText;
  /** The model is a single system rather than a network, so its requests are narrated as events in their own right. */
  readonly alone?: true;
  /** Formats a time or duration with its unit, such as "22 min". Empty if the model has no notion of time. */
  time(amount: number): string;
  /** Translates one of the paper's terms into the chosen vocabulary. */
  word(term: string): string;
  /** Translates a sentence or title into the chosen vocabulary. Defaults to leaving it unchanged. */
  prose?(text: string): string;
  /** Returns a rule's title. */
  rule(id: string): string;
  /** A short label, such as a clock value, shown next to each of the node's events in the space-time diagram. */
  stamp?(state: S, self: NodeId): string;
  /** The legend's name for `stamp`: "clock". */
  readonly stampTitle?: string;
  /**
   * Describes a violation as a user sees it, in one sentence with the run's values. `first` is the first state
   * that violates the property.
   */
  violation(property: string, run: ViolatingRun<S, M, I>, first: number): Phrase;
  /** Returns the callout for state `cursor`, which still violates the property, if the simulation supplies one. */
  callout?(property: string, run: ViolatingRun<S, M, I>, first: number, cursor: number): ShownFocus | undefined;
  /**
   * Explains in two or three sentences of cause and effect why a run without a rule violates a property. Empty if the
   * violation is not the kind that the rule prevents.
   */
  cause(rule: string, run: Counterexample<S, M, I>): Phrase;
}
