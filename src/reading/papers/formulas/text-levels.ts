// Tells a passage's baseline and simple scripts from whatever one line of text cannot represent. A PDF stores scripts,
// limits and fractions as ordinary text at other heights, so anything that is not plainly a script counts as stacked.
import type { Atom } from "./atoms";
import type { Bar, Formulas } from "./formulas";

export type Script = "super" | "sub";
export type Level = Script | "base" | "stacked";

const functionName = /\b(?:log|exp|max|min|lim|sup|inf|sin|cos|tan|mod|det|Var)\b/g;
const word =
  /[A-Za-z][a-z]{2}|[A-Z]{4}|[^\P{L}\p{sc=Latin}\p{sc=Greek}\p{sc=Common}]|(?:^| )(?:[Ii][sfnt]|[Oo][frn]|[Tt]o|[Bb][ey]|[Ww]e|[Aa][stn]|[SsNn]o)(?: |$)/u;

/** Whether a text has a word that is unlikely to be part of a formula. */
export const hasWords = (text: string): boolean => word.test(text.replaceAll(functionName, ""));

/** What OCR makes of a formula cannot be trusted. */
const operator = /[=<>+≤≥~^_|\\{}]/;

/** Large operators, the parts of tall brackets, a vector's arrow, and an accent that is not in a word. */
const stackingSymbol = /[∑∏∐∫∮⋃⋂⋀⋁⎛-⎳︷︸]|\u20d7|(?<!\p{L}{2} ?)(?:[ˆ˜¯˙¨ˇ˘]|[\u0302-\u0307])(?! ?\p{L}{2})/u;

/** A step up by more than this leads to the next column, in PDF units. */
const columnStepMin = 60;

const gapBefore = (atom: Atom, previous: Atom): number => atom.x - previous.x - previous.width;

function startsLine(atom: Atom, previous: Atom, base: Atom): boolean {
  const drop = base.y - atom.y;
  if (atom.page !== base.page || -drop > columnStepMin) return true;
  return drop > 0.9 * Math.min(base.height, atom.height) && (gapBefore(atom, previous) < 0 || drop > 2.5 * base.height);
}

/** `base` is the last atom on the baseline, and `last` is the level of `previous`. */
function levelOnLine(atom: Atom, previous: Atom, last: Level, base: Atom, isScan: boolean): Level {
  const size = atom.height / base.height;
  const rise = (atom.y - base.y) / base.height;
  const gap = gapBefore(atom, previous) / base.height;
  // What looked like a script was a mark above this atom.
  if (last !== "base" && last !== "stacked" && gap < -0.25) return "stacked";
  // The baselines of a scan's words differ slightly.
  if (Math.abs(rise) < (isScan ? 0.35 : 0.06)) return "base";
  // A script on a tall bracket or an operator is part of a stacked formula.
  if (last === "stacked" || size < 0.45 || size > 0.9 || gap < -0.2 || gap > 0.4) return "stacked";
  if (last !== "base")
    return Math.abs(atom.y - previous.y) < 0.3 && Math.abs(atom.height / previous.height - 1) < 0.1 ? last : "stacked";
  return rise > 0.2 && rise < 0.6 ? "super" : rise < 0 && rise > -0.4 ? "sub" : "stacked";
}

/** Returns a bar's height above an atom's baseline, in ems. NaN if it is elsewhere, or as long as a table's rule. */
function riseOf({ left, right, y }: Bar, atom: Atom): number {
  const shared = Math.min(right, atom.x + atom.width) - Math.max(left, atom.x);
  return shared < 1 || right - left > 18 * atom.height ? NaN : (y - atom.y) / atom.height;
}

/** Returns the atoms that are in a fraction, or under a root or an overline. */
function atomsAtBars(atoms: readonly Atom[], formulas: Formulas): ReadonlySet<Atom> {
  const atBar = (bar: Bar, page: number): readonly Atom[] => {
    const between = (low: number, high: number): readonly Atom[] =>
      atoms.filter((atom) => atom.page === page && riseOf(bar, atom) > low && riseOf(bar, atom) < high);
    // An underline is nearer to its words than a bar is to its numerator, and further from the line below.
    const above = between(-0.65, -0.25).filter(({ x, width }) => x > bar.left - 1.5 && x + width < bar.right + 1.5);
    const isFraction = between(0.3, 1.3).length > 0 || !above.some(({ text }) => hasWords(text));
    if (above.length > 0 && isFraction) return between(-1.3, 1.3);
    return [
      ...between(0.4, 0.85),
      ...between(-0.25, 1).filter(({ text }) => /^\p{L}$/u.test(text) && bar.right - bar.left < 12),
    ];
  };
  return new Set([...formulas].flatMap(([page, { bars }]) => bars.flatMap((bar) => atBar(bar, page))));
}

export function levelsOf(atoms: readonly Atom[], formulas: Formulas, isScan: boolean): readonly Level[] {
  const levels: Level[] = [];
  const barred = atomsAtBars(atoms, formulas);
  let base: Atom | undefined;
  for (const [at, atom] of atoms.entries()) {
    const previous = atoms[at - 1];
    let level: Level = "base";
    // OCR may put any word at another height.
    if (base && previous && !atom.rotated && !(isScan && hasWords(atom.text))) {
      const isWords = hasWords(atom.text);
      if (!startsLine(atom, previous, base)) level = levelOnLine(atom, previous, levels.at(-1) ?? "base", base, isScan);
      // A limit under "max" is smaller than the line that it seems to start.
      else if (!isWords && atom.height < 0.85 * base.height && base.y - atom.y < 1.3 * base.height) level = "stacked";
      // Words restore the baseline after a formula or a footnote's mark that began the line.
      if (
        level === "stacked" &&
        isWords &&
        !hasWords(base.text) &&
        atom.height > (atom.followsSpace ? 0.95 : 1.1) * base.height
      )
        level = "base";
    }
    const isDoubtful = atom.isUneven || stackingSymbol.test(atom.text) || (isScan && operator.test(atom.text));
    if (isDoubtful || barred.has(atom)) level = "stacked";
    if (level === "base") base = atom;
    levels.push(level);
  }
  return levels;
}
