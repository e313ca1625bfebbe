// Compares the words of a drafted simulation and its remarks with the paper. `proofs/check-draft.ts` checks its runs.
import { lettersAndDigits } from "#base/text";
import type { TextSpan } from "../anchors/searchable-text";
import { readLinks } from "../markdown/inline-model";
import type { CheckedRule, DraftedLabFacts, DraftedLabFinding } from "../model/drafted-lab-report";
import { literalCode } from "../model/inert-text";
import type { PassageFinder } from "../papers/quotations/passages";
import { SentenceFinder } from "../papers/quotations/sentence-finder";
import { locatePassage, occurrencesOf } from "../remarks/locate-remarks";
import type { ParsedRemarks } from "../remarks/parse-remarks";
import { evidenceScheme, type Remark } from "../remarks/remark";
import { checkPassage } from "./claims";
import { passagesOf } from "./guide-prose";
import type { SourcePaper } from "./source-paper";

/** A file of remarks. */
export interface RemarksText extends Pick<ParsedRemarks, "remarks" | "lines"> {
  readonly source: string;
}

/** Returns the words that a rule's switch strikes through, a line at a time. Empty if the paper lacks them. */
const markedSpans = ({ mark }: CheckedRule, passages: PassageFinder): readonly TextSpan[] =>
  (mark && new SentenceFinder(passages).find(mark.phrase, mark)?.spans) ?? [];

/** Returns those words as text. */
export function markedWords(rule: CheckedRule, passages: PassageFinder): string {
  const spans = markedSpans(rule, passages);
  return spans[0] ? passages.plainText({ start: spans[0].start, end: spans.at(-1)?.end ?? 0 }) : "";
}

/** A finding's `scene` is the index of its remark. `lab` is the simulation's id. */
export function draftSourceFindings(
  lab: string,
  { rules, scenes }: DraftedLabFacts,
  text: RemarksText,
  paper: SourcePaper,
): readonly DraftedLabFinding[] {
  const shown = lettersAndDigits(JSON.stringify(scenes));
  const lines = text.source.split("\n");
  const inRemarks = text.remarks.flatMap((remark, scene) => {
    const { cue } = remark.scene;
    if (cue.kind !== "run" || cue.target.lab !== lab) return [];
    const { quotation = 0, end = 0 } = text.lines.get(remark.id) ?? {};
    const prose = lines.slice(quotation, end).filter((line) => !line.startsWith(">"));
    const misplaced = rules.flatMap((rule) => misplacedMark(rule, remark, paper.passages) ?? []);
    return [...misplaced, ...proseFindings(prose.join("\n"), shown, paper)].map((finding) => ({ ...finding, scene }));
  });
  return [...rules.flatMap((rule) => missingMark(rule, paper.passages) ?? []), ...inRemarks];
}

function missingMark({ id, mark }: CheckedRule, passages: PassageFinder): DraftedLabFinding | undefined {
  if (!mark) return undefined;
  const { phrase, restated } = mark;
  const finder = new SentenceFinder(passages);
  const refuse = (field: string, words: string | undefined, fault: string): DraftedLabFinding => ({
    message: `In the “inPaper” of the rule “${id}”, the ${field} “${words}” ${fault}. Copy plain words exactly.`,
  });
  if (!finder.find(phrase)) return refuse("phrase", phrase, "is not in the paper exactly once");
  if (!finder.find(phrase, { clause: mark.clause }))
    return refuse("clause", mark.clause, "is not in the phrase's sentence");
  if (!finder.find(phrase, mark)) return refuse("bound", mark.after ?? mark.before, "is not near the phrase");
  if (restated !== undefined && !finder.findWords(restated))
    return refuse("restatement", restated, "is not in the paper exactly once");
  return undefined;
}

const overlaps = (one: TextSpan, other: TextSpan): boolean => one.start < other.end && other.start < one.end;

/** Words that are missing altogether are reported elsewhere. */
function misplacedMark(
  rule: CheckedRule,
  { scene, fragments }: Remark,
  passages: PassageFinder,
): DraftedLabFinding | undefined {
  const { sentence } = scene.switches.find(({ id }) => id === rule.id) ?? {};
  const passage = sentence === undefined ? undefined : locatePassage(fragments, passages)?.span;
  const marked = passage ? markedSpans(rule, passages) : [];
  if (sentence === undefined || !passage || marked.length === 0) return undefined;
  const switched = sentence
    .split("…")
    .flatMap((words) => occurrencesOf([{ words }], passages))
    .filter((span) => overlaps(span, passage));
  if (switched.length === 0 || switched.some((span) => marked.some((each) => overlaps(span, each)))) return undefined;
  const words = markedWords(rule, passages);
  return {
    message: `The switch of “${rule.id}” is on “${sentence}”, but the rule's “inPaper” marks “${words}”. Put both on the words that state the rule.`,
  };
}

/** A quotation or a number that the paper lacks may come from the runs, whose letters and digits are in `shown`. */
function proseFindings(markdown: string, shown: string, paper: SourcePaper): readonly DraftedLabFinding[] {
  const reading = "paper";
  const claims = passagesOf(markdown, reading).flatMap((passage) => {
    // `checkPassage` takes a link that it does not know for a citation of another work.
    const links = passage.links.filter(({ href }) => !href.startsWith(evidenceScheme));
    return checkPassage({ ...passage, links }, new Map([[reading, paper]])).flatMap(
      ({ problem, start, end }): DraftedLabFinding | [] => {
        if (!problem) return [];
        const { message, severity, isAbsent } = problem;
        if (isAbsent && shown.includes(lettersAndDigits(passage.text.slice(start, end)))) return [];
        return isAbsent || severity === "error" ? { message } : { message, isCosmetic: true };
      },
    );
  });
  const unfounded = readLinks(markdown)
    .filter(({ href }) => href.startsWith(evidenceScheme))
    .map(({ title = "" }) => literalCode(title))
    .filter((words) => occurrencesOf([{ words }], paper.passages).length === 0)
    .map((words) => ({ message: `The evidence “${words}” is not in the paper.` }));
  return [...claims, ...unfounded];
}
