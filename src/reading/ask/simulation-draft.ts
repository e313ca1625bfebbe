// What a model is asked to simulate, and what comes of it.
import type { TextSpan } from "../anchors/searchable-text";
import type { departureLabels } from "../model/departures";
import type { DraftedLabFacts } from "../model/drafted-lab-report";
import type { WrittenRemark } from "../remarks/remark";
import type { CommentarySetting } from "./commentary-reply";

export interface SimulationSubject extends CommentarySetting {
  readonly title: string;
  /** The id that the simulation will have. The remarks' links use it. */
  readonly lab: string;
  /** The editor's language, by its English name. Absent for English. */
  readonly language?: string | undefined;
  /** The passage that the reader wants to see run. Without it, the model chooses the paper's central story. */
  readonly passage?: TextSpan | undefined;
  /** The paper's other simulations, each as its title and its scope. */
  readonly simulated: readonly string[];
}

/** A way in which a simulation is not the paper's protocol. */
export interface Departure {
  readonly kind: keyof typeof departureLabels;
  /** In plain text, with its label, the checker's verdict if it has one, and the model's opinion. */
  readonly text: string;
}

/** The blocks of a remark, as Markdown in which the model's words are inert. */
export interface SimulatedBlocks {
  /** The title, as a link to the run. */
  readonly cue: string;
  /** The passage, with the rule's switch. */
  readonly quotation: string;
  /** The answer, with its evidence links. */
  readonly paragraphs: readonly string[];
  /** One paragraph for each departure that the remark must admit, and one for its question, if it has one. */
  readonly caveats: readonly string[];
  /** The walkthrough, as a numbered list. */
  readonly steps: string;
}

/** Its `markdown` is all of its blocks, in order. */
export interface SimulatedRemark extends WrittenRemark {
  /** Its number in the model's reply. The first shows the normal case. */
  readonly number: number;
  /** Its passage in the paper's text. */
  readonly span: TextSpan;
  /** The id of the rule that it has a switch for. */
  readonly rule: string | undefined;
  readonly blocks: SimulatedBlocks;
}

/** Raised when the protocol, as the model reads the paper, fails the checker. Its texts are plain. */
export interface OpenQuestion {
  /** The id of the rule that the simulation adds. With it off, the steps are the paper's. */
  readonly rule: string;
  readonly question: string;
  /** The shortest run that fails, one sentence for each step, and then its harm. */
  readonly run: readonly string[];
}

/** A simulation that has passed its checks. Its texts are plain and untrusted, apart from the remarks. */
export interface DraftedSimulation {
  /** The text of its `*.lab.ts`. */
  readonly source: string;
  readonly title: string;
  /** What it covers, as a short noun phrase: "one write and two reads on a chain of three nodes". */
  readonly scope: string;
  /** What it leaves out, as a short list: "crashes and membership changes". */
  readonly omissions: string;
  readonly departures: readonly Departure[];
  /** In the paper's order. */
  readonly remarks: readonly SimulatedRemark[];
  readonly checked: Pick<DraftedLabFacts, "promise" | "states" | "injected" | "assumed" | "variations" | "rules">;
  readonly questions: readonly OpenQuestion[];
}

export type SimulationOutcome =
  | { readonly kind: "simulated"; readonly simulation: DraftedSimulation }
  /** `reason` is the model's, in one line of plain text. */
  | { readonly kind: "no protocol"; readonly reason: string }
  /** `message` is for the reader, and blames the draft. `findings` are the last ones, in plain text. */
  | { readonly kind: "failed"; readonly message: string; readonly findings: readonly string[] };
