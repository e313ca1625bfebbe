// Finds the edges of the column in which a line stands. Facing pages may have different margins.
import { memoize } from "#base/maps";
import { linesByPage, type PaperLine } from "../text/lines";
import { hasBodySize, layoutOf, type PageLayout } from "./page-layout";

export type Column = Pick<PaperLine, "left" | "right">;

/** A page with fewer full lines than this takes its columns from the pages on the same side. */
const fullLinesMin = 3;

/** A paper's type area is wider than a page's by at least this much if its margins vary. */
const shiftMin = 12;

const fullLines = (lines: readonly PaperLine[], layout: PageLayout): readonly PaperLine[] =>
  lines.filter(
    (line) => hasBodySize(line, layout) && Math.abs(line.right - line.left - layout.columnWidth) < 0.5 * line.height,
  );

/** Narrows the type area of a paper in two columns, which covers all of its pages, to that of one page. */
export function layoutOnPage(lines: readonly PaperLine[], layout: PageLayout, page: number): PageLayout {
  if (layout.columns !== 2) return layout;
  const sameSide = fullLines(lines, layout).filter((line) => (line.page - page) % 2 === 0);
  const area = [sameSide.filter((line) => line.page === page), sameSide]
    .map((sample) => ({
      left: sample.map(({ left }) => left).toSorted((a, b) => a - b)[fullLinesMin - 1] ?? 0,
      right: sample.map(({ right }) => right).toSorted((a, b) => b - a)[fullLinesMin - 1] ?? 0,
    }))
    .find(({ left, right }) => right - left > 2 * layout.columnWidth);
  return area && area.right - area.left < layout.right - layout.left - shiftMin ? { ...layout, ...area } : layout;
}

/** The result is the line's own extent if the paper has no running text. */
export const columnFinder = memoize((lines: readonly PaperLine[]): ((line: PaperLine) => Column) => {
  const layout = layoutOf(lines);
  if (!layout) return (line) => line;
  const full = fullLines(lines, layout);
  const pages = linesByPage(full);
  return (line) => {
    const middle = (line.left + line.right) / 2;
    const holdsLine = ({ left, right }: Column): boolean => left - 4 <= middle && middle <= right + 4;
    const own = pages.get(line.page)?.filter(holdsLine) ?? [];
    const sample =
      own.length >= fullLinesMin ? own : full.filter((each) => (each.page - line.page) % 2 === 0 && holdsLine(each));
    return sample.toSorted((one, other) => one.left - other.left)[sample.length >> 1] ?? layout;
  };
});
