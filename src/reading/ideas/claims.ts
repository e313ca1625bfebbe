// Picks the sentences in which a paper says what it presents, how that works and what it achieves. Nothing is reworded.
import { memoize } from "#base/maps";
import { foldedWords } from "#base/text";
import { abstractPagesMax } from "../papers/structure/abstract";
import { readBody } from "../papers/structure/body";
import { firstLook, framingSections } from "../papers/plans/first-look";
import type { PaperText } from "../papers/text/paper-text";
import { isInRange } from "../papers/plans/plan-anchors";
import { joinParagraph, lineAt, listMarker, sentencesOf } from "../papers/text/prose";
import { isProse, readSentences } from "./sentences";

export interface Claim {
  readonly text: string;
  /** The index of the line on which it starts. */
  readonly line: number;
  /** "Abstract", or a section's label. */
  readonly place: string;
}

type Source = "abstract" | "conclusion" | "introduction";

interface Candidate extends Claim {
  readonly source: Source;
}

type Cues = readonly (readonly [pattern: RegExp, weight: number])[];

const thesis: Cues = [
  [
    /\b(?:we|(?:this|the|our) (?:paper|article|work|report|thesis),?)(?: \w+){0,2} (?:present|propos|introduc|describ|discuss|show|argu|consider|report|buil|design|develop)\w* (?!how\b)/i,
    3,
  ],
  [
    /\b(?:present|propos|introduc|describ|discuss|buil)\w* (?:[\w-]+ ){0,2}\p{Lu}[\w-]*(?: \([^)]*\))?[,:] (?:an?|the) /u,
    2,
  ],
  [/^(?!(?:It|Th\w+|One|Our|There)\b)\p{Lu}[\w-]*(?: [\w-]+)?(?: \([^)]*\))? is (?:an?|\p{Lu}\w+['’]s) /u, 4],
  [/\bthis (?:paper|article|work)\b/i, 0.75],
  [/\b(?:new|novel)\b/, 0.5],
];
const method: Cues = [
  [/\b(?:key|main|central|basic|core) (?:idea|insight|observation|technique|contribution)/i, 4],
  [/\b(?:is|are) based on\b|\bby (?!\w*thing)\w+ing\b|\b(?:relies|rely) on\b/i, 3],
  [/\b(?:uses|combines|separates|splits|decouples|leverages|exploits|adopts|avoids|replaces|allows us to)\b/, 2.5],
  [/\b(?:achieves|provides?|guarantees|supports?)\b/, 1.5],
];
const result: Cues = [
  [/\d(?:%| ?[×xX](?!\p{L})| times\b)|\borders? of magnitude\b|\bfactor of\b/u, 3.5],
  [/\b(?:outperform|faster than|speedup|(?:higher|lower|better|less) (?:\w+ )?than)/i, 2.5],
  [
    /\b(?:experiments?|evaluation|results|measurements|we) (?:\w+ )?(?:shows?|finds?|demonstrates?|proves?|conclude)/i,
    2,
  ],
  [/\bthe first (?:\w+ ){1,2}to\b/, 3],
  [/\b(?:millions|billions|petabytes) of\b|\bnear-linear/i, 2],
];
/** Signposts, other people's work, and sentences that lean on the one before. */
const weaknesses: Cues = [
  [/^(?:Finally|Next|Then|First|Second|Third|Besides)\b|\b(?:we|it|paper) (?:also|then|conclude by)\b/i, 3],
  [/\b(?:Section|Figure|Table) \d|\b(?:rest|remainder) of (?:this|the) paper|\bfuture\b|:$/i, 3],
  [/^(?:\w+,? ){0,3}(?:traditional|existing|previous|prior|conventional|current|many|most|today['’]s|other)\b/i, 3],
  [/^(?:However|But|Although|Unfortunately|For (?:example|instance)|Thus|Hence|Therefore|So|As a result)\b/, 2],
  [/^(?:Th(?:is|ese|at|ey)|Such|Its?|Each|Both) (?!paper|article|work|report|thesis)/, 1.5],
  [/\[\d/, 1],
];
/** An introduction also describes other systems, so its sentences need stronger cues. */
const sourceWeights: Readonly<Record<Source, number>> = { abstract: 1.5, conclusion: 0, introduction: -1 };
const scoreMin = 3;
const lengthMax = 420;
/** Two sentences say the same if they share this much of the shorter one's words. */
const overlapMax = 0.6;

/** Returns up to three claims, in the paper's order. A paper that states none gives none. */
export const findClaims = memoize((paper: PaperText): readonly Claim[] => {
  const candidates = candidatesIn(paper);
  const chosen: Candidate[] = [];
  for (const cues of [thesis, result, method]) {
    // The sentences before the thesis set the scene.
    const from = chosen[0]?.source === "abstract" ? chosen[0].line : 0;
    const [best] = candidates
      .filter((each) => each.line >= from && !chosen.some(({ text }) => repeats(text, each.text)))
      .map((each) => ({ each, score: scoreOf(each, cues) }))
      .toSorted((one, other) => other.score - one.score);
    if (best && best.score >= scoreMin) chosen.push(best.each);
  }
  return chosen.toSorted((one, other) => one.line - other.line);
});

const weightOf = (text: string, cues: Cues): number =>
  cues.reduce((total, [pattern, weight]) => total + (pattern.test(text) ? weight : 0), 0);

function scoreOf({ text, source }: Candidate, cues: Cues): number {
  const weight = weightOf(text, cues);
  return weight === 0 ? 0 : Math.min(weight, 5) + sourceWeights[source] - weightOf(text, weaknesses);
}

function repeats(one: string, other: string): boolean {
  const wordsOf = (text: string): ReadonlySet<string> => new Set(foldedWords(text).filter(({ length }) => length > 3));
  const [own, others] = [wordsOf(one), wordsOf(other)];
  return [...own].filter((word) => others.has(word)).length >= overlapMax * Math.min(own.size, others.size);
}

function candidatesIn(paper: PaperText): readonly Candidate[] {
  const body = readBody(paper);
  const { abstract } = firstLook(paper);
  const { introduction, conclusion } = framingSections(paper);
  // Outside the abstract, a sentence must be about the authors or the system that the title names.
  const title = new Set(foldedWords(paper.lines[0]?.text ?? "").filter(({ length }) => length > 3));
  const sourceAt = (line: number): Source | undefined =>
    conclusion && isInRange(line, conclusion)
      ? "conclusion"
      : introduction && isInRange(line, introduction)
        ? "introduction"
        : undefined;
  const inBody = readSentences(paper).flatMap(({ text: written, paragraph, offset, zone }): readonly Candidate[] => {
    const line = body.indexAt(paragraph, offset);
    const source = zone === "abstract" ? (abstract === "" ? zone : undefined) : sourceAt(line);
    const text = written.replace(listMarker, "").replace(/^abstract\W+/i, "");
    const isOwn = /\b(?:we|our|this (?:paper|article|work))\b/i.test(text) || title.has(foldedWords(text)[0] ?? "");
    const place = zone === "abstract" ? "Abstract" : (body.sectionAt(line)?.label ?? "");
    return source && (isOwn || source === "abstract") ? [{ text, line, source, place }] : [];
  });
  return [...abstractCandidates(paper, abstract), ...inBody].filter(
    ({ text }) => isProse(text) && text.length <= lengthMax && /^\p{Lu}|^\p{Ll}+\d/u.test(text),
  );
}

/** An abstract may be in small print, which the running text omits. */
function abstractCandidates({ lines, isCompound }: PaperText, abstract: string): readonly Candidate[] {
  const front = joinParagraph(
    lines.filter(({ page }) => page <= abstractPagesMax),
    isCompound,
  );
  return abstract
    .split("\n")
    .flatMap(sentencesOf)
    .flatMap((text) => {
      const offset = front.text.indexOf(text.slice(0, 40));
      const line = offset < 0 ? undefined : lineAt(front, offset);
      return line ? [{ text, line: lines.indexOf(line), source: "abstract", place: "Abstract" } as const] : [];
    });
}
