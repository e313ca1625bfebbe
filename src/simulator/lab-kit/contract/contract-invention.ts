import type { RequestOf, RuleOf, Types, Values } from "./contract-node";
import type { Move, Moves, PlayView } from "./contract-play";

/** A repair that the reader may choose. Word the paper's rule and its rivals alike, so that none stands out. */
export interface RepairCard {
  /** A command of a few words: "Ask a majority". */
  readonly title: string;
  /** One sentence of at most about 80 characters. Every card of a flaw names a cost, or none does. */
  readonly text: string;
}

/** A rule that the naive design lacks, and the repairs that compete to fill the gap. */
export interface DesignFlaw<T extends Types> {
  /** Heads the cards: "How many servers must agree?" */
  readonly question: string;
  /** Introduces an attack that does not start from an empty system: "The logs are left over from earlier terms." */
  readonly premise?: string;
  /** A scenario that serves as the attack, in place of a search, against each design that it defeats. */
  readonly scenario?: string;
  /** The rule itself and at least one proposal that `changes` it, by id, in the order in which they are shown. */
  readonly cards: { readonly [K in RuleOf<T>]?: RepairCard };
}

/** An answer to an outage. Whether it helps is found by playing the outage with it. */
export interface Remedy<T extends Types> extends RepairCard {
  /** Why it fails, or what it costs. */
  readonly reason: string;
  /** The rules that it gives up. */
  readonly without?: readonly RuleOf<T>[];
  readonly settings?: Values<T>;
  /** Returns the move to make once the outage has done its harm, such as a retry. */
  followUp?(view: PlayView<T>): Move<RequestOf<T>> | undefined;
}

/** How an outage has turned out, in a sentence. */
export interface OutageVerdict {
  readonly text: string;
  readonly isHarmful: boolean;
}

/** The last round: faults that violate no invariant, but leave somebody without an answer. */
export interface Outage<T extends Types> {
  /** Says what is about to happen. */
  readonly premise: string;
  /** Replace those of free play, from whose starting point the moves are made. */
  readonly settings?: Values<T>;
  readonly moves: Moves<T>;
  /** Tested after every step. The run ends with the first verdict. */
  verdict(view: PlayView<T>): OutageVerdict | false | undefined;
  /** Heads the remedies or, if there are none, the lesson. */
  readonly title: string;
  /** Omit them if the paper's protocol has to live with the harm. */
  readonly remedies?: Readonly<Record<string, Remedy<T>>>;
  /** What the outage shows about the finished design. */
  readonly lesson: string;
}

/** The act “Invent it”: the checker attacks a naive design, and the reader repairs it until no attack is left. */
export interface Invention<T extends Types> {
  /** Completes “You have invented …”. */
  readonly name: string;
  /** Describes the design that lacks all of these rules, in two or three sentences. */
  readonly naive: string;
  /** Keyed by the id of the missing rule. The checker tries each rule's `settings` in this order. */
  readonly flaws: { readonly [K in RuleOf<T>]?: DesignFlaw<T> };
  /** For each card, a sentence that says how it stops an attack, whichever attack that is. Defaults to its `text`. */
  readonly effects?: { readonly [K in RuleOf<T>]?: string };
  /** Apply to every round, such as a setting that chooses the drawing. A flaw's scenario overrides them. */
  readonly settings?: Values<T>;
  /** Played against the design once every flaw has a sound repair. */
  readonly outage?: Outage<T>;
}
