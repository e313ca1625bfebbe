// Divides a session's progress among its papers. Sessions give one paper different reading ids, so a paper's record
// holds its entries with the reading id left out.
import type { ProgressChange } from "./progress-changes";
import { checkSuffixOf } from "./standard-checks";
import { paperStopPrefix } from "./talk";

/** How the ids of a session's steps refer to one of its papers. */
export interface StepNaming {
  /** The paper's reading id. */
  readonly reading: string;
  /** The suffix of the standard questions on it. */
  readonly checkSuffix: string;
}

/** A paper's PDF (see `pdfKeyOf`) and its place in its season. */
export const aliasKinds = ["pdf", "place"] as const;
export type Aliases = { readonly [Kind in (typeof aliasKinds)[number]]?: string | undefined };

export interface PaperOnPath extends StepNaming {
  readonly id: string;
  readonly title: string;
  /** The ids of the scenes and questions on this paper. Those that no paper lists are on all of them. */
  readonly steps: readonly string[];
  /** Papers that have an alias in common show each other's progress. One that is absent keeps its stored value. */
  readonly aliases?: Aliases | undefined;
}

export interface ProgressScope {
  /** Identifies the session among all that the reader opens. */
  readonly session: string;
  /** Never empty: a session without readings counts as its own paper. */
  readonly papers: readonly PaperOnPath[];
}

/** Returns a paper's id without the part that only a chapter's has. See `paperIdOf`. */
export const titleIdOf = (id: string): string => id.replace(/^(title:\S*) .*/s, "$1");

const readPrefix = (reading: string): string => `read:${reading}/`;

/** Whether a change is stored with a paper. Removing the current step concerns all papers. */
export function concernsPaper({ papers }: ProgressScope, paper: PaperOnPath, change: ProgressChange): boolean {
  const ownersOf = (step: string): readonly PaperOnPath[] =>
    papers.filter(({ reading, steps }) => step.startsWith(readPrefix(reading)) || steps.includes(step));
  switch (change.field) {
    case "isOpen":
    case "chosen":
    case "worked":
      return false;
    case "workedAt":
      return papers.length === 1;
    case "vocabulary":
    case "abstract":
    case "talkMinutes":
      return paper === papers[0];
    case "at":
      return change.value === undefined || papers.length === 1 || paper === ownersOf(change.value)[0];
    case "done":
    case "choices":
    case "runs":
    case "notes":
      return ownersOf(change.key).length === 0 || ownersOf(change.key).includes(paper);
    case "plans":
    case "readAt":
      return paper.reading === change.key;
    case "talk":
      return change.key.startsWith(paperStopPrefix(paper.reading)) || !/^paper[./]/.test(change.key);
  }
}

/** Whether a step may concern this paper. Only sections and standard questions say which paper they are on. */
export const mayBeOnPaper = (step: string, { reading, checkSuffix }: StepNaming): boolean =>
  step.startsWith("read:")
    ? step.startsWith(readPrefix(reading))
    : (checkSuffixOf(step) ?? checkSuffix) === checkSuffix;

/** Translates a step's id from one naming of its paper to another. */
export function stepInReading(step: string, from: StepNaming, to: StepNaming): string {
  const prefix = readPrefix(from.reading);
  if (step.startsWith(prefix)) return readPrefix(to.reading) + step.slice(prefix.length);
  return checkSuffixOf(step) === from.checkSuffix ? step.replace(/@.*/s, "") + to.checkSuffix : step;
}

/** Translates a change from one naming of its paper to another. */
export function changeInReading(change: ProgressChange, from: StepNaming, to: StepNaming): ProgressChange {
  if (change.field === "at") return { ...change, value: change.value && stepInReading(change.value, from, to) };
  if (change.field === "plans" || change.field === "readAt") return { ...change, key: to.reading };
  if (change.field === "talk") {
    const prefix = paperStopPrefix(from.reading);
    const { key } = change;
    return key.startsWith(prefix) ? { ...change, key: paperStopPrefix(to.reading) + key.slice(prefix.length) } : change;
  }
  return change.key === undefined ? change : { ...change, key: stepInReading(change.key, from, to) };
}
