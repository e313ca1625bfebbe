// Divides a paper into the parts that one request each can cover. A part ends with a section where it can.
import { sum } from "#base/numbers";
import { attachAccents } from "../papers/text/accents";
import type { TextSpan } from "../anchors/searchable-text";
import { isBibliographyTitle } from "../papers/structure/headings";
import type { PageLabels } from "../papers/structure/page-labels";
import { type PaperText, pagesRead } from "../papers/text/paper-text";
import { findSections } from "../papers/plans/plan-anchors";

/** A stretch of the text that lies within one page and one section. */
export interface Stretch extends TextSpan {
  /** Counts the PDF's pages from 1. */
  readonly page: number;
  readonly opensSection: boolean;
}

export const lengthOf = (stretches: readonly TextSpan[]): number => sum(stretches.map(({ start, end }) => end - start));

/** Returns the paper without its references. A stretch also starts at the offset `cut`. */
export function stretchesOf(paper: PaperText, cut: number): readonly Stretch[] {
  const { lines, pages, text } = paper;
  const sections = findSections(lines).map(({ start, title }) => {
    const line = lines[start];
    return { title, start: line ? paper.offsetOf({ page: line.page, piece: line.pieces[0], offset: 0 }) : 0 };
  });
  const isReference = ({ start }: TextSpan): boolean =>
    // A table of contents may name the references too.
    start > text.length / 3 && isBibliographyTitle(sections.findLast((each) => each.start <= start)?.title ?? "");
  const starts = new Set(sections.map(({ start }) => start));
  return pagesRead(paper).flatMap((page) => {
    const [first = 0, last = text.length] = [pages[page - 1], pages[page]];
    const inner = [...new Set([...starts, cut])].filter((at) => at > first && at < last).toSorted((a, b) => a - b);
    return [first, ...inner]
      .map((start, at) => ({ start, end: inner[at] ?? last, page, opensSection: starts.has(start) }))
      .filter((stretch) => stretch.end > stretch.start && !isReference(stretch));
  });
}

/** Returns parts of similar size, of at most `lengthMax` characters each unless a single stretch is longer. */
export function divide(stretches: readonly Stretch[], lengthMax: number): readonly (readonly Stretch[])[] {
  const total = lengthOf(stretches);
  if (total <= lengthMax || stretches.length === 1) return stretches.length > 0 ? [stretches] : [];
  const wanted = total / Math.ceil(total / lengthMax);
  let length = 0;
  const cuts = stretches.slice(1).flatMap(({ opensSection }, at) => {
    length += lengthOf(stretches.slice(at, at + 1));
    const cost = Math.abs(length - wanted) + (opensSection ? 0 : wanted / 3);
    return length <= lengthMax ? { count: at + 1, cost } : [];
  });
  const { count = 1 } = cuts.toSorted((one, other) => one.cost - other.cost)[0] ?? {};
  return [stretches.slice(0, count), ...divide(stretches.slice(count), lengthMax)];
}

/** Labels each page, and marks each gap. */
export const textOf = (stretches: readonly Stretch[], paper: PaperText, labels: Pick<PageLabels, "labelOf">): string =>
  stretches
    .map(({ start, end, page }, at) => {
      const before = stretches[at - 1];
      const gap = before && before.end < start ? "\n[…]\n" : "";
      const label = before?.page === page ? "" : `[p. ${labels.labelOf(page)}]\n`;
      return gap + label + attachAccents(paper.text.slice(start, end));
    })
    .join("");
