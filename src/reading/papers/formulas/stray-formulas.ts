// Some programs draw a page's formulas after all its prose. A passage's text then omits them without a trace, so they
// are found by where they are printed.
import type { TextSpan } from "../../anchors/searchable-text";
import type { Atom } from "./atoms";
import { piecesOfLine } from "../structure/excerpt";
import { linesInFloats } from "../structure/floats";
import type { PaperText } from "../text/paper-text";
import { columnFinder } from "../layout/text-columns";
import { hasWords } from "./text-levels";

/** In ems. Anything in a taller gap is more likely to be a figure. */
const gapMax = 6;

/** Returns the pieces of the wordless lines that are on some pages but outside a span. */
function atomsOutside(paper: PaperText, { start, end }: TextSpan, pages: ReadonlySet<number>): readonly Atom[] {
  return paper.lines
    .filter((line) => pages.has(line.page) && !hasWords(line.text) && !linesInFloats(paper.lines).has(line))
    .filter(
      ({ page, pieces: [first, last] }) =>
        paper.offsetOf({ page, piece: first, offset: 0 }) >= end ||
        paper.offsetOf({ page, piece: last, offset: Infinity }) <= start,
    )
    .flatMap((line) =>
      piecesOfLine(paper, line).map((piece) => ({
        ...piece,
        page: line.page,
        line,
        followsSpace: true,
        isUneven: false,
      })),
    );
}

/** Whether `later` comes after `earlier` for someone who reads one column. */
const follows = (earlier: Atom, later: Atom, em: number): boolean =>
  Math.abs(earlier.y - later.y) < em ? later.x > earlier.x + earlier.width - 1 : later.y < earlier.y;

/** Adds to a span's atoms whatever is printed between two of them, but is elsewhere in the text. */
export function withStrayFormulas(atoms: readonly Atom[], span: TextSpan, paper: PaperText): readonly Atom[] {
  const outside = atomsOutside(paper, span, new Set(atoms.map(({ page }) => page)));
  // The passage may be narrower than its column, as a table's cell is.
  const left = atoms.reduce((least, { x }) => Math.min(least, x), Infinity) - 1;
  const right = atoms.reduce((most, { x, width }) => Math.max(most, x + width), 0);
  const straysBetween = (one: Atom, next: Atom): readonly Atom[] => {
    const { page, line, height: em } = one;
    if (!line || next.page !== page || one.y - next.y > gapMax * em) return [];
    const between = outside.filter((each) => each.page === page && follows(one, each, em) && follows(each, next, em));
    if (between.length === 0) return [];
    const column = columnFinder(paper.lines)(line);
    return between.filter(({ x }) => x > Math.max(left, column.left - 1) && x < Math.min(right, column.right));
  };
  return atoms.flatMap((atom, at) => {
    const previous = atoms[at - 1];
    return previous ? [...straysBetween(previous, atom), atom] : [atom];
  });
}
