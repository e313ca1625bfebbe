// A paper's sections and appendices, by which the contents, the toolbar and the notes all name a place.
import { memoize, uniqueBy } from "#base/maps";
import { findAppendices } from "./headings";
import type { PaperLine } from "../text/lines";
import { findSections, type Section } from "../plans/plan-anchors";

/** In document order. Each entry includes those under it. */
export const findOutline = memoize((lines: readonly PaperLine[]): readonly Section[] => {
  const appendices = findAppendices(lines).map((heading) => ({
    heading,
    title: heading.title,
    printedNumber: heading.number,
    start: lines.indexOf(heading.line),
  }));
  return uniqueBy([...appendices, ...findSections(lines)], ({ start }) => start)
    .toSorted((one, other) => one.start - other.start)
    .map((entry, at, all) => ({
      ...entry,
      end: all.slice(at + 1).find(({ heading }) => heading.depth <= entry.heading.depth)?.start ?? lines.length,
    }));
});

/** Returns the innermost entry that holds the line with this index. */
export const outlineEntryAt = (lines: readonly PaperLine[], line: number): Section | undefined =>
  findOutline(lines).findLast(({ start }) => start <= line);
