// Resolves a reference such as "§2.3" in one PDF: through its embedded outline if possible, otherwise through its
// printed headings, captions and page numbers.
import { lettersAndDigits } from "#base/text";
import { findCaptions } from "../structure/captions";
import { headingCandidates, findHeadings, possibleSectionNumbers, sectionsSkipped } from "../structure/headings";
import { isNextLine, type PaperLine } from "../text/lines";
import { inferPageLabels } from "../structure/page-labels";
import type { PaperText } from "../text/paper-text";
import type { PaperLocation } from "./location";

interface OutlineEntry<Target> {
  readonly title: string;
  readonly target: Target;
}

interface PaperFacts<Target> {
  /** The embedded outline, flattened in document order. */
  readonly outline: readonly OutlineEntry<Target>[];
  /** The embedded page labels, if any. */
  readonly labels: readonly string[] | undefined;
  readonly text: Pick<PaperText, "lines" | "pages">;
}

interface Position {
  readonly kind: "height";
  /** 1-based. */
  readonly page: number;
  /** Undefined for a whole page. */
  readonly top: number | undefined;
  readonly left?: number;
  /** Set for a caption, whose figure is usually above it. */
  readonly caption?: true;
}

type FoundInPaper<Target> = { readonly kind: "target"; readonly target: Target } | Position;

/** Returns undefined if the file has no such place. */
export function findPaperLocation<Target>(
  location: PaperLocation,
  { outline, labels, text }: PaperFacts<Target>,
): FoundInPaper<Target> | undefined {
  switch (location.kind) {
    case "section": {
      const entry = outlineSection(outline, location.number);
      return entry ? { kind: "target", target: entry.target } : positionOf(printedSection(text.lines, location.number));
    }
    // The part after a comma may name a rule within the section: "§ Logical Clocks, IR1".
    case "heading":
      return byTitle(location.title, outline, text) ?? byTitle(location.title.replace(/,[^,]*$/u, ""), outline, text);
    case "caption": {
      const caption = findCaptions(text.lines).find(
        ({ of, number }) => of === location.of && number === location.number,
      );
      const position = positionOf(caption?.line);
      return position && { ...position, caption: true };
    }
    case "page": {
      const page = inferPageLabels(text, labels).pageOf(location.page);
      return page === undefined ? undefined : { kind: "height", page, top: undefined };
    }
  }
}

const positionOf = (line: PaperLine | undefined): Position | undefined =>
  line && { kind: "height", page: line.page, top: line.top, left: line.left };

/** Matches a title that starts with this very number, as appendices do: "A.1 Proofs", "Appendix B". */
const startsWithNumber = (title: string, number: string): boolean =>
  /^(?:(?:§|Section|Chapter|Appendix)\s*)?(\w{1,2}(?:\.\d{1,2})*)\.?(?:[\s:]|$)/i.exec(title.trim())?.[1] === number;

function outlineSection<Entry extends { readonly title: string }>(
  outline: readonly Entry[],
  target: string,
): Entry | undefined {
  let last: readonly number[] = [];
  for (const entry of outline) {
    const gap = (number: readonly number[]): number => Math.min(sectionsSkipped(last, number), Number.MAX_VALUE);
    const [number] = possibleSectionNumbers(entry.title.trim(), last).toSorted((one, other) => gap(one) - gap(other));
    if (number?.join(".") === target || startsWithNumber(entry.title, target)) return entry;
    last = number ?? last;
  }
  return undefined;
}

/** Falls back on the most heading-like line with that number, for appendices and for excerpts of a paper. */
function printedSection(lines: readonly PaperLine[], target: string): PaperLine | undefined {
  const isRunIn = ({ text }: PaperLine): boolean =>
    /^\d+(?:\.\d+)+\.? \p{Lu}\p{Ll}/u.test(text) && startsWithNumber(text, target);
  return (
    (
      findHeadings(lines).find(({ number }) => number === target) ??
      headingCandidates(lines)
        .filter(({ line, score }) => score > 0 && startsWithNumber(line.text, target))
        .toSorted((one, other) => other.score - one.score)[0]
    )?.line ?? lines.find((line, at) => isRunIn(line) && !isNextLine(lines[at - 1], line))
  );
}

function byTitle<Target>(
  title: string,
  outline: readonly OutlineEntry<Target>[],
  { lines }: PaperFacts<Target>["text"],
): FoundInPaper<Target> | undefined {
  const target = lettersAndDigits(title);
  const entry = outline.find((each) => lettersAndDigits(each.title) === target);
  if (entry) return { kind: "target", target: entry.target };
  return positionOf(lines.find(({ text }) => lettersAndDigits(text.replace(/^[\d.]+\s/, "")) === target));
}
