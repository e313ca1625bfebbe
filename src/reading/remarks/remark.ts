// A remark is a scene whose passage is in the paper instead of in a guide. It is plain data, ready to be rendered.
import { foldText } from "#base/text";
import type { Casts, Scene } from "../model/scene";
import type { Drafted } from "../model/drafted";

/** A few of the paper's words, by which a passage is found in the reader's copy. */
export interface Fragment {
  readonly words: string;
  /** Set if no ellipsis separates these words from the previous fragment's, so that the two are looked up as one. */
  readonly isJoined?: true;
  /** The index in `scene.phrases` of the phrase that these words are. */
  readonly phrase?: number;
  /** The name of the picture's value that is shown in the margin beside these words. */
  readonly watch?: string;
}

/** In plain text. */
export interface PaperSymbol {
  readonly term: string;
  readonly meaning: string;
}

/** A row of a remark's key. */
export interface KeyRow extends PaperSymbol {
  /** The same cells as inline HTML. */
  readonly html: PaperSymbol;
}

export interface WalkthroughStep {
  /** As inline HTML. */
  readonly html: string;
  /** The index in `scene.phrases` of the phrase at which the picture stands. Absent if the picture is at rest. */
  readonly phrase?: number | undefined;
}

/** What was checked of a simulation that a model has drafted. Its texts are inline HTML. */
export interface SimulationReport {
  readonly lab: string;
  /** One line. */
  readonly summary: string;
  readonly details: readonly string[];
}

export interface Remark extends Drafted {
  /** Derived from the passage's first words, so it is stable when other remarks are added or the text is reworded. */
  readonly id: string;
  /** The id of the plan's step. */
  readonly step: string;
  /** Its cue is a "title" if the remark has no picture. The quotation's phrases come before those of the text. */
  readonly scene: Scene;
  /** In reading order. Never empty. */
  readonly fragments: readonly Fragment[];
  /** The page on which the passage starts, as its author gave it, for a reader without the PDF. */
  readonly page?: string;
  /**
   * As inline HTML. Each `.step-phrase` has its index in `scene.phrases` as `data-phrase`, and each
   * `.evidence` has the paper's words as `data-words`.
   */
  readonly paragraphs: readonly string[];
  /** Shown on request, one step at a time. */
  readonly walkthrough: readonly WalkthroughStep[];
  /** The paragraphs and the walkthrough, in plain text. */
  readonly text: string;
  /** The symbols that this remark defines. */
  readonly symbols: readonly KeyRow[];
  /** Set if the picture is a drafted simulation. */
  readonly simulation?: SimulationReport;
  /** For a run that 0.14.0 showed as part of the remark above it, that remark's id, by which stored data names both. */
  readonly joinedTo?: string;
  /** Set on its author's page if the remark is withheld. */
  readonly isPrivate?: boolean;
  /** Set if the headline is only the name of the plan's step, and so asks nothing. */
  readonly isUntitled?: boolean;
}

/** Whether a walkthrough moves its picture. If not, it is shown whole, as a list. */
export const movesPicture = ({ walkthrough }: Remark): boolean =>
  walkthrough.some(({ phrase }) => phrase !== undefined);

/** The paper in brief, which opens its commentary. */
export interface Brief extends Drafted {
  /** As inline HTML. */
  readonly paragraphs: readonly string[];
  /** Set on its author's page if any of it is withheld. */
  readonly isPrivate?: boolean;
}

/** The heading of the brief in a remarks file. */
export const briefHeading = "In brief";

export const briefTitle = "The paper in brief";

/** Opens the brief's paragraph on the paper's weak points. */
export const doubtLabel = "What to doubt";

/** Heads a simulation's report in a remarks file, followed by the simulation's id. */
export const simulationHeading = "About the simulation";

/** Returns the ids of the drafted simulations on which a remarks file reports. */
export const simulationsIn = (text: string): readonly string[] =>
  [...text.matchAll(new RegExp(String.raw`^## ${simulationHeading} ([\w-]+)[ \t\r]*$`, "gm"))].flatMap(
    ([, id]) => id ?? [],
  );

/** Starts the destination of a link from a claim to its evidence. The page follows, and the title has the words. */
export const evidenceScheme = "evidence:";

/** The id by which a drafted commentary names its paper. */
export const commentaryReading = "paper";

/** A remark as it is to be added to a file. Both fields are Markdown. */
export interface WrittenRemark {
  /** Names the step of the plan. Empty if the paper has no sections. */
  readonly heading: string;
  readonly markdown: string;
}

/** The remarks on one reading, in the paper's order. */
export interface Remarks {
  readonly remarks: readonly Remark[];
  readonly brief?: Brief;
  readonly casts: Casts;
  /** The casts that may appear on a shared screen. Set only if the session has private text. */
  readonly publicCasts?: Casts;
}

export const noRemarks: Remarks = { remarks: [], casts: {} };

const idWordsMax = 8;

/** Returns an id that is not yet `used`, given the first words of a remark's passage. */
export function remarkId(words: string, used: Pick<ReadonlySet<string>, "has">): string {
  const base = (foldText(words).match(/[\p{L}\p{N}]+/gu) ?? []).slice(0, idWordsMax).join("-");
  let id = base;
  for (let count = 2; used.has(id); count++) id = `${base}-${count}`;
  return id;
}

/** Groups the fragments between one ellipsis and the next. */
export function joinedFragments(fragments: readonly Fragment[]): readonly (readonly Fragment[])[] {
  const groups: Fragment[][] = [];
  for (const fragment of fragments) {
    const last = groups.at(-1);
    if (last && fragment.isJoined) last.push(fragment);
    else groups.push([fragment]);
  }
  return groups;
}

export const quotationOf = (fragments: readonly Fragment[]): string =>
  fragments.map(({ words, isJoined }, at) => (isJoined || at === 0 ? words : `… ${words}`)).join(" ");

/** Returns the quotation up to its first ellipsis. */
export const openingWords = (fragments: readonly Fragment[]): string =>
  (joinedFragments(fragments)[0] ?? []).map(({ words }) => words).join(" ");
