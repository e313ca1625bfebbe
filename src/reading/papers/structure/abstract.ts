// Finds a paper's abstract: the text under that label, or else the block of prose between the byline and §1.
import { isProse } from "../identity/byline";
import { findFloats } from "./floats";
import { findHeadings } from "./headings";
import { isNextLine, type PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";
import { endsSentence, leadingSentences, paragraphsOf } from "../text/prose";

/** A thesis or a report has several pages before its abstract. */
export const abstractPagesMax = 6;
const lengthMin = 150;
const lengthMax = 3000;
const label = /^(?:A ?(?:bstract|B ?S ?T ?R ?A ?C ?T)|S(?:ummary|UMMARY)(?=$|\.))(?:$|\s*[.:—–-]+\s*|\s+(?=\p{Lu}))/u;
const afterAbstract =
  /^(?:(?:CR)?Categories(?:and|&|:)|GeneralTerms|(?:Additional|Author)?Key-?words|IndexTerms|CCSConcepts|\w{3,5}(?:Reference|Artifact)(?:Format|Avail)|\d{0,4}(?:ACM|AMS)SubjectClass|[1I]?\.?Introduction$|(?:Tableof)?Contents$)/i;
const notice =
  /^(?:[∗*†‡⋆©]|Permission to|Copyright|This (?:work|research|article|paper) (?:is|was) (?:licensed|published|included|(?:\w+ )?supported)|Authors?['’]s? address)/;

/** Returns the paragraphs, separated by line breaks, or an empty string if there is no recognisable abstract. */
export function findAbstract({ lines, isCompound }: PaperText): string {
  const inFloats = new Set(findFloats(lines).flatMap(({ captionLines, labels }) => [...captionLines, ...labels]));
  const front = lines.filter((line) => line.page <= abstractPagesMax && !line.isInMargin && !inFloats.has(line));
  const headings = new Set(findHeadings(lines).map(({ line }) => line));
  const isEnd = (line: PaperLine): boolean =>
    headings.has(line) || (!/^\p{Ll}/u.test(line.text) && afterAbstract.test(line.text.replaceAll(" ", "")));
  const labelled = labelledLines(front, isEnd);
  const text = paragraphsOf(inOneStyle(labelled ?? unlabelledLines(front, isEnd)), isCompound)
    .map((paragraph) => paragraph.text)
    .join("\n");
  if (labelled) return leadingSentences(text, lengthMax);
  return text.length >= lengthMin && text.length <= lengthMax ? text : "";
}

type LineTest = (line: PaperLine) => boolean;

function labelledLines(front: readonly PaperLine[], isEnd: LineTest): readonly PaperLine[] | undefined {
  const start = front.findIndex(
    (line) =>
      label.test(line.text) &&
      (line.page === 1 || line.text.startsWith("A")) &&
      // A title may start with the word too.
      (!/^\w+ \p{Lu}\p{Ll}/u.test(line.text) || isProse(line)),
  );
  const first = front[start];
  if (!first) return undefined;
  const following = front.slice(start + 1).filter(({ page }) => page <= first.page + 1);
  const end = following.findIndex(isEnd);
  const text = first.text.replace(label, "");
  return [...(text === "" ? [] : [{ ...first, text }]), ...following.slice(0, end < 0 ? undefined : end)];
}

function unlabelledLines(front: readonly PaperLine[], isEnd: LineTest): readonly PaperLine[] {
  const end = front.findIndex(isEnd);
  const before = front.slice(0, Math.max(end, 0)).filter(({ page }) => page === front[end]?.page);
  const start = before.findIndex((line, index) => {
    const next = before[index + 1];
    return next !== undefined && isProse(line) && isProse(next) && isNextLine(line, next);
  });
  return /^\p{Lu}/u.test(before[start]?.text ?? "") ? before.slice(start) : [];
}

/** Drops the footnotes and notices that interrupt or follow the text, and stops at a heading that the outline lacks. */
function inOneStyle(lines: readonly PaperLine[]): readonly PaperLine[] {
  const size = (lines.filter(isProse)[1] ?? lines[0])?.height ?? 0;
  const kept: PaperLine[] = [];
  let isAside = false;
  for (const [index, line] of lines.entries()) {
    if (!isNextLine(lines[index - 1], line) && Math.abs(line.top - (lines[index - 1]?.top ?? 0)) > size / 2) {
      const isFragment = !isProse(line) && !endsSentence(line.text) && line.text.length < 35;
      if (isFragment && line.height > 1.1 * size && endsSentence(kept.at(-1)?.text ?? "")) break;
      isAside = notice.test(line.text) || (index > 0 && (isFragment || Math.abs(line.height - size) > 0.08 * size));
    }
    if (!isAside) kept.push(line);
  }
  return kept;
}
