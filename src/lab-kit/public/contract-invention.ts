import type { RuleOf, Types } from "./contract-node";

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
  /** The rule itself and at least one proposal that `changes` it, by id, in the order in which they are shown. */
  readonly cards: { readonly [K in RuleOf<T>]?: RepairCard };
}

/** The act “Invent it”: the checker attacks a naive design, and the reader repairs it until no attack is left. */
export interface Invention<T extends Types> {
  /** Completes “You have invented …”. */
  readonly name: string;
  /** Describes the design that lacks all of these rules, in two or three sentences. */
  readonly naive: string;
  /** Keyed by the id of the missing rule. The checker tries each rule's `settings` in this order. */
  readonly flaws: { readonly [K in RuleOf<T>]?: DesignFlaw<T> };
}
