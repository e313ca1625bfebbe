// What is known about a simulation that a language model has drafted, once it has been run. It is plain data.
import type { Scene } from "./scene";

/** The most states that one search of a draft visits. */
export const draftStatesMax = 3_000_000;

/** A drafted simulation, with the scenes of its remarks. */
export interface DraftedLabJob {
  /** The id by which the scenes name the simulation. */
  readonly lab: string;
  /** The text of its `*.lab.ts`. */
  readonly source: string;
  readonly scenes: readonly Scene[];
}

export interface DraftedLabFinding {
  /** Says what is wrong and how to mend it. */
  readonly message: string;
  /** The index of the scene that it concerns, if any. */
  readonly scene?: number | undefined;
  /** A cosmetic finding is worth mending, but never fails a draft. */
  readonly isCosmetic?: true;
}

export const variationNames = ["reordering", "duplicates", "loss", "crashes", "amnesia"] as const;

/** A behaviour that a draft may rule out, and that the checker then allows to see whether its property still holds. */
export type Variation = (typeof variationNames)[number];

/** A search with every rule on, and one variation allowed. */
export interface VariedSearch {
  readonly variation: Variation;
  /** What was allowed, as a clause that follows "if". */
  readonly condition: string;
  /** "undecided" means that the search was too large or too slow, or that the code threw. */
  readonly verdict: "holds" | "fails" | "undecided";
  /** The shortest run that fails, if there is one: a sentence for each step, and then its harm. */
  readonly counterexample: readonly string[];
}

export interface DraftedLabProgress {
  readonly stage: "loading" | "safety" | "rules" | "pictures" | Variation;
  /** The number of states that the current search has visited, or 0 if there is none. */
  readonly states: number;
  /** The report to give if the check gets no further. Set once only the variations remain to be searched. */
  readonly fallback?: DraftedLabReport;
}

/** The words by which a rule is marked in the paper. `RuleSentence` describes each field. */
export interface RuleMark {
  readonly phrase: string;
  readonly clause?: string | undefined;
  readonly after?: string | undefined;
  readonly before?: string | undefined;
  readonly restated?: string | undefined;
}

export interface CheckedRule {
  readonly id: string;
  readonly title: string;
  readonly mark: RuleMark | undefined;
  /** Whether the simulation adds the rule, so that switching it off gives the paper's protocol. */
  readonly isAdded: boolean;
  /** The shortest run that fails without the rule, one sentence for each step, and then its harm. */
  readonly counterexample: readonly string[];
}

/** A picture that the reader is left looking at. */
export interface ShownFrame {
  /** The number of steps that lead to it. */
  readonly step: number;
  readonly labels: readonly string[];
  /** The people whose phones show a spinner. */
  readonly waiting: readonly string[];
  readonly caption: string;
}

/** A remark's run, one sentence for each step. */
export interface NarratedScene {
  readonly steps: readonly string[];
  /** The picture on which it rests. Absent if the run cannot be shown. */
  readonly frame?: ShownFrame;
  /** The same run with each of its switches off, and its last picture. */
  readonly switches: readonly {
    readonly rule: string;
    readonly steps: readonly string[];
    readonly frame?: ShownFrame;
  }[];
}

export interface DraftedLabFacts {
  readonly title: string;
  readonly simplifications: readonly string[];
  /** The title of the first invariant. */
  readonly promise: string;
  /** The number of states that were searched with every rule on. */
  readonly states: number;
  /** The checker's own account of the faults in those searches, and of their assumptions. */
  readonly injected: readonly string[];
  readonly assumed: readonly string[];
  /** Empty unless the draft has passed its other checks. */
  readonly variations: readonly VariedSearch[];
  readonly rules: readonly CheckedRule[];
  /** One for each of the job's scenes. */
  readonly scenes: readonly NarratedScene[];
}

export interface DraftedLabReport {
  readonly findings: readonly DraftedLabFinding[];
  /** Undefined if the simulation could not be run. */
  readonly facts: DraftedLabFacts | undefined;
}

/** The report on a simulation that does not load, or that had to be stopped. */
export const unrunnable = (message: string): DraftedLabReport => ({ findings: [{ message }], facts: undefined });
