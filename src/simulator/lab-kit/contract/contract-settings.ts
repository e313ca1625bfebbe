import type { NodeId, RuleOf } from "./contract-node";
import type { NodeSettingOf, SettingsOf, Types, Values } from "./contract-node";
import type { Counterexample, Cue, Scenario } from "./contract-scenario";
import type { Sentence } from "./contract-text";

/** The values that one change of the defaults replaced. */
export interface FormerDefaults<T extends Types> {
  /** The former initial values. For a new setting, give the value that keeps the former behaviour. */
  readonly settings?: Values<T>;
  /** The former fields of each scenario that changed. A field replaces today's as a whole. */
  readonly scenarios?: Readonly<
    Record<string, Pick<Scenario<T>, "settings" | "without" | "seed" | "schedule" | "script" | "steps">>
  >;
}

/**
 * Identifies the words in which a paper states a rule. Without them, the paper must describe what the simulation does
 * with the rule off.
 */
export interface RuleSentence {
  /** About six consecutive words of the sentence, which occur nowhere else in the paper. Punctuation is ignored. */
  readonly phrase: string;
  /** The first words of the clause that states the rule, if the rest of the sentence holds without it. */
  readonly clause?: string;
  /** Starts the mark just after these words, for a rule that opens with symbols, which copies extract differently. */
  readonly after?: string;
  /** Ends the mark just before these words, which may be in a later sentence. */
  readonly before?: string;
  /** The exact words in which the paper repeats the rule, as in a summary figure. They are struck through with it. */
  readonly restated?: string;
  /**
   * Set unless the sentence states the rule: it only implies the rule, it differs from the rule's `statement`, or it
   * describes the protocol with the rule switched off.
   */
  readonly fit?: "implied" | "differs" | "opposite";
  /** A sentence or two on how the simulation departs from the marked words. It is shown with the switch's run. */
  readonly caveat?: string;
  /** The rule's name in this paper's terms. */
  readonly title?: string;
  /** The id of the vocabulary that the simulation uses beside this paper. */
  readonly vocabulary?: string;
}

/** A rule of the protocol that the user can switch off. Handlers test `here.rules.NAME`. */
export interface Rule<T extends Types> {
  readonly title: string;
  /** What the rule requires. */
  readonly statement: string;
  /** What the protocol does instead: a clause to follow “Off:” or “Without that rule,”, as in "one yes is enough." */
  readonly withoutIt?: string;
  readonly section?: string;
  /**
   * Gives the rule's sentence a switch in the PDF of the simulation's `paper`. It is read without running the file, so
   * write it, `rules` and `paper` as literals within `protocol({ … })`.
   */
  readonly inPaper?: RuleSentence;
  /** The same for other papers that state the rule, by title. */
  readonly inOtherPapers?: Readonly<Record<string, RuleSentence>>;
  /** The paper's own design lacks the rule, so a run without it is not labelled “Rule off”. */
  readonly notInPaper?: boolean;
  /** The invariant, or the `eventually` goal, that fails without the rule. */
  readonly protects: string;
  /** Values under which it fails, if `smallest` is too small. */
  readonly settings?: Values<T>;
  /** Returns false if the settings select a design that does not have the rule, which hides it. */
  applies?(settings: SettingsOf<T>): boolean;
  /** For a rule that is a condition on settings, such as R + W > N. Its switch then agrees with a scene's handles. */
  isMetBy?(settings: SettingsOf<T>): boolean;
  /** The settings that are ignored while the rule is off. The player then hides them. */
  readonly overrides?: readonly string[];
  /** Explains a counterexample in two or three sentences of cause and effect, or returns "" if it cannot. */
  cause?(run: Counterexample<T>): Sentence;
  /** Lists the rule under “Would this work?” instead of “Rules”. Switching the rule off adopts the proposal. */
  readonly proposal?: Proposal<T>;
}

/**
 * A plausible alternative to a rule. `idsrg check --proposals` fails unless the checker confirms the verdict. While it
 * is adopted, pictures omit their own callouts, and a violation's callout shows only its title.
 */
export interface Proposal<T extends Types> {
  /** The change as a colleague would suggest it, with no hint of the verdict. */
  readonly text: string;
  /** The changed rule, stated exactly and neutrally. Readers see it below the paper's `statement`. */
  readonly instead?: string;
  /** "breaks" violates the invariant in `protects`. "stuck" is safe, but misses the goal or the `stall` named there. */
  readonly verdict: "works" | "breaks" | "stuck";
  /** Why, in two or three sentences. For "works", give an argument that holds at any size, and its source. */
  readonly reason: string;
  /** The ordinary rule whose sentence in the paper the proposal would change. */
  readonly changes?: RuleOf<T>;
  /**
   * Required for "works": similar rules that cannot be switched off safely. The proposal is searched in the
   * configuration of each, with its own `settings` on top, and the same search must catch that rule's failure.
   */
  readonly unlike?: readonly RuleOf<T>[];
  /** Values that free play needs for the change to have any effect. Readers see them before they answer. */
  readonly play?: Values<T>;
  /** For "breaks": a counterexample that is too deep to search for. It is replayed, and must violate `protects`. */
  readonly script?: readonly Cue[];
}

export interface SettingText<T extends Types> {
  readonly title: string;
  readonly help?: string;
  /** Returns false if the other settings leave this one without effect, which hides it. */
  applies?(settings: SettingsOf<T>): boolean;
}
export interface NumberSetting<T extends Types> extends SettingText<T> {
  readonly min: number;
  readonly max: number;
  readonly initial: number;
  /** Allows fractions. By default the setting is a whole number. */
  readonly step?: number;
  readonly unit?: string;
  /** Returns a maximum below `max` that depends on earlier settings, or on the number of nodes. */
  most?(settings: SettingsOf<T> & Readonly<Record<string, unknown>>): number;
}
/** Lets the user type a value for a choice, instead of picking one of its options. */
export interface TypedChoice {
  /** The entry after the options, such as "Your own logs". */
  readonly title: string;
  /** Describes the format. */
  readonly says: string;
  /** The text that the field starts with. */
  readonly example: string;
  /** Returns a sentence that says what is wrong with the text, or undefined if it is valid. */
  problem(text: string): string | undefined;
  /** Returns the other settings that change when the user types this text in free play. */
  implies?(text: string): Readonly<Record<string, number | string | boolean>>;
}
export interface ChoiceSetting<V extends string, T extends Types> extends SettingText<T> {
  /** The title of each option, keyed by its value, optionally with a short description. */
  readonly options: Readonly<Record<V, string | { readonly title: string; readonly says: string }>>;
  readonly initial: V;
  /** Marks a choice that only renames things. “Watch it fail” keeps the value that the reader's run has. */
  readonly cosmetic?: boolean;
  readonly typed?: TypedChoice;
}
export interface SwitchSetting<T extends Types> extends SettingText<T> {
  readonly initial: boolean;
  /** Only `formerDefaults` changes it, so that saved runs replay. It is offered to nobody. */
  readonly retired?: true;
}
/** A number, a switch or a choice, depending on the type of the setting. */
export type Setting<V, T extends Types = Types> =
  | ([V] extends [number] ? NumberSetting<T> : never)
  | ([V] extends [boolean] ? SwitchSetting<T> : never)
  | ([V] extends [string] ? ChoiceSetting<V, T> : never)
  /** An older way to write a whole number. */
  | readonly [title: string, least: number, initial: number, greatest: number, help?: string];

/** Nodes whose number the user chooses. */
export interface NodeChoice<T extends Types> {
  readonly title: string;
  /** A run uses a prefix of this list, from `min` (by default 2) to all. */
  readonly names: readonly NodeId[];
  readonly initial: number;
  readonly min?: number;
  /** The name of the setting in links and on the command line. Defaults to "nodes". */
  readonly setting?: NodeSettingOf<T>;
  /** Returns nodes, such as a client, that take part but are neither counted nor listed in `run.nodes`. */
  extra?(settings: SettingsOf<T>): readonly NodeId[];
  /** Selects the nodes for a number up to `max`, if they are not simply the first names. */
  readonly select?: { readonly max: number; nodes(count: number, settings: SettingsOf<T>): readonly NodeId[] };
}
