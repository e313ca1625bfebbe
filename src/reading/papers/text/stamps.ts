// Finds the headers and page numbers that a publisher has stamped on finished pages. They come last in the page's
// content, wherever they are printed, and run on from its text, so `findMarginPieces` cannot tell them apart.
import { addToGroup, memoize } from "#base/maps";
import { linesByPage, type PaperLine } from "./lines";

/** How many lines at the top and the bottom of a page may be stamps, and on how many pages one must recur. */
const edgeLines = 2;
const pagesMin = 3;

export const findStamps = memoize((lines: readonly PaperLine[]): ReadonlySet<PaperLine> => {
  const alike = new Map<string, PaperLine[]>();
  for (const page of linesByPage(lines).values()) {
    const fromTop = page.toSorted((one, other) => other.top - one.top);
    for (const line of new Set([...fromTop.slice(0, edgeLines), ...fromTop.slice(-edgeLines)]))
      addToGroup(alike, `${Math.round(line.top / 4)} ${line.text.replace(/^\d+$/, "0")}`, line);
  }
  return new Set([...alike.values()].filter(({ length }) => length >= pagesMin).flat());
});
