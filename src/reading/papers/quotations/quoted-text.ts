// Writes a passage on one line without changing its meaning. Simple scripts stay text. A displayed formula, or one with
// stacked parts, is replaced by a mark. A passage with any mathematics is kept as a picture too, because a misread
// symbol cannot be detected.
import { memoize } from "#base/maps";
import { collapseWhitespace } from "#base/text";
import type { TextSpan } from "../../anchors/searchable-text";
import { quotationMarks } from "../../model/note";
import { attachAccents } from "../text/accents";
import { type Atom, atomsOf } from "../formulas/atoms";
import { findEquations, trailingLabel } from "../structure/equations";
import { linesInFloats } from "../structure/floats";
import { correctedText, type Formulas } from "../formulas/formulas";
import type { PaperLine } from "../text/lines";
import { hasDoubtfulLetter } from "../text/lost-glyphs";
import { isScanned } from "../layout/page-layout";
import type { PaperText } from "../text/paper-text";
import type { PassageFinder } from "./passages";
import type { PrintedArea } from "../formulas/printed-area";
import { withStrayFormulas } from "../formulas/stray-formulas";
import { unknownSymbol } from "../formulas/tex-glyphs";
import { columnFinder } from "../layout/text-columns";
import { hasWords, type Level, levelsOf, type Script } from "../formulas/text-levels";

interface Quotation {
  readonly text: string;
  /** The passage's printed lines if it has mathematics or its text may be wrong, and otherwise none. */
  readonly areas: readonly PrintedArea[];
}

/** Consecutive atoms on one level. */
interface Run {
  readonly level: Level;
  readonly atoms: Atom[];
}

/** Only characters that common fonts have. */
const notations = {
  super: { plain: "0123456789+-−=()ni", raised: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿⁱ", mark: "^" },
  sub: { plain: "0123456789+-−=()", raised: "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎", mark: "_" },
};

/** Marks that are raised in any case, and the endings of ordinals. */
const needsNoNotation = /^(?:[′″'’*∗†‡§¶®©™°◦]+|st|nd|rd|th|TM)$/;

/** Operators and relations, mathematical letters and brackets, primes, scripts, and Greek letters outside a word. */
const mathematicalSign =
  /(?!(?<=\b[Cc]\+?)\+)\p{Sm}|[\u{1D400}-\u{1D7FF}ℂℓℕℙℚℝℤ←-⇿⌈-⌋⟦-⟩′″^²³¹⁰-₎]|(?<!\p{sc=Greek})\p{sc=Greek}{1,2}(?!\p{sc=Greek})/u;

const italicGap = /(?<=\bf) (?=\p{L})|(?<=\p{L}) (?=f\b)/gu;

/** Returns "¹⁴" if Unicode has the characters, and otherwise "^k" or "^(|C|)". `next` is the text that follows. */
function formatScript(text: string, script: Script, next: string): string {
  const compact = text.replaceAll(/\s/g, "");
  if (needsNoNotation.test(compact)) return compact;
  // A word processor's multiplication sign may be a raised full stop.
  if (script === "super" && compact.endsWith(".") && !compact.endsWith(".."))
    return `${formatScript(compact.slice(0, -1), script, "·")}·`;
  const { plain, raised, mark } = notations[script];
  const characters = compact.split("").map((character) => raised[plain.indexOf(character)]);
  if (characters.every(Boolean)) return characters.join("");
  const isClear = /^.$/u.test(compact) && !/^[\p{L}\p{N}]/u.test(next);
  // TeX leaves so much room around a mathematical "f" that it is extracted as a word: "un f iltered".
  return isClear ? mark + compact : `${mark}(${collapseWhitespace(text).replaceAll(italicGap, "")})`;
}

/** A symbol that is extracted as a space, such as a minus sign, is trimmed from a selection that it starts or ends. */
function withEdgeSymbols(text: string, span: TextSpan, formulas: Formulas): TextSpan {
  const isLost = (at: number): boolean =>
    text[at] === " " && /^\S+$/.test(correctedText(text, { start: at, end: at + 1 }, formulas));
  let { start, end } = span;
  while (isLost(start - 1)) start--;
  while (isLost(end)) end++;
  if (text[end] === "\n" && correctedText(text, { start: end, end: end + 1 }, formulas) !== "\n") end++;
  return { start, end };
}

/** Whether a line is set off from the text as a formula would be. */
function isSetOff(line: PaperLine, { lines }: PaperText): boolean {
  const { left, right } = columnFinder(lines)(line);
  const indent = line.left - left;
  if (indent < 2 * line.height || linesInFloats(lines).has(line) || line.isInArticle) return false;
  // The first line of a paragraph may be divided at a fraction, and so seem centred.
  const isCentred =
    Math.abs(right - line.right - indent) < line.height && line.text.split(" ").filter(hasWords).length < 5;
  const startsRow = Math.abs((lines[lines.indexOf(line) - 1]?.top ?? 0) - line.top) > line.height;
  return isCentred || (startsRow && (trailingLabel.test(line.text) || !hasWords(line.text)));
}

/** Marks each displayed formula as stacked, and extends whatever is stacked to the words on either side. */
function withWholeFormulas(
  atoms: readonly Atom[],
  levels: readonly Level[],
  paper: PaperText,
  isScan: boolean,
): readonly Level[] {
  const isDisplayed = memoize(
    (line: PaperLine) => isSetOff(line, paper) && atoms.some((atom) => atom.line === line && /\p{Sm}/u.test(atom.text)),
  );
  const isNumber = ({ text, followsSpace }: Atom): boolean => followsSpace && trailingLabel.exec(text)?.index === 0;
  /** Whether the atom at `next` is in the same formula as its neighbour at `at`. */
  const continues = (at: number, next: number): boolean => {
    const one = atoms[Math.min(at, next)];
    const other = atoms[Math.max(at, next)];
    const added = atoms[next];
    if (!one || !other || !added) return false;
    if (isScan && hasWords(added.text)) return false;
    if (!other.followsSpace || levels[Math.max(at, next)] === "sub" || levels[next] !== "base") return true;
    const isLineBreak =
      Math.abs(other.x - one.x) > 8 * one.height && hasWords((one.line?.text ?? "") + (other.line?.text ?? ""));
    return !isLineBreak && !hasWords(added.text) && !isNumber(added);
  };
  const result = [...levels];
  for (const [at, atom] of atoms.entries()) {
    if (levels[at] !== "stacked" && (isNumber(atom) || !atom.line || !isDisplayed(atom.line))) continue;
    result[at] = "stacked";
    for (const step of [-1, 1])
      for (let next = at + step; result[next] !== "stacked" && continues(next - step, next); next += step)
        result[next] = "stacked";
  }
  return result;
}

const textOf = (atoms: readonly Atom[]): string =>
  atoms.map(({ followsSpace, text }) => (followsSpace ? ` ${text}` : text)).join("");

/** In PDF units. */
const areaGapMax = 32;

/** Returns the atoms' whole lines. A new area starts wherever they go on in another column or after a wide gap. */
function areasOf(atoms: readonly Atom[]): readonly PrintedArea[] {
  const areas: { readonly page: number; readonly pieces: PrintedArea["pieces"][number][] }[] = [];
  for (const [at, atom] of atoms.entries()) {
    const { page, line } = atom;
    const pieces =
      line && line !== atoms[at - 1]?.line
        ? [{ x: line.left, y: line.top - line.height, width: line.right - line.left, height: line.height }, atom]
        : [atom];
    const area = areas.at(-1);
    const isNear = area?.page === page && Math.abs((atoms[at - 1]?.y ?? 0) - atom.y) < areaGapMax;
    if (isNear) area.pieces.push(...pieces);
    else areas.push({ page, pieces });
  }
  return areas;
}

/** A selection easily stops within a numbered equation, a part of which would be misleading. */
function withWholeEquations({ page, pieces }: PrintedArea, paper: PaperText): PrintedArea {
  const isQuoted = ({ x, y, width }: PrintedArea["pieces"][number]): boolean =>
    pieces.some((own) => Math.abs(own.y - y) < 1 && own.x < x + width && x < own.x + own.width);
  const touched = findEquations(paper)
    .flatMap(({ areas }) => areas)
    .filter((area) => area.page === page && area.pieces.some(isQuoted));
  return { page, pieces: [...pieces, ...touched.flatMap((area) => area.pieces)] };
}

export function quotationOf(
  passages: PassageFinder,
  span: TextSpan,
  formulas: Formulas = passages.formulas,
): Quotation {
  const { paper } = passages;
  const whole = withEdgeSymbols(paper.text, span, formulas);
  const inText = passages.parts(whole).flatMap((part) => atomsOf(paper, part, formulas));
  const atoms = withStrayFormulas(inText, whole, paper);
  // A typeset paper's sizes may vary as a scan's do, if it has a page of small print.
  const isScan = isScanned(paper.lines) && atoms.some(({ page }) => formulas.get(page)?.isImage !== false);
  const levelByAtom = new Map(levelsOf(inText, formulas, isScan).map((level, at) => [inText[at], level]));
  const levels = withWholeFormulas(
    atoms,
    atoms.map((atom) => levelByAtom.get(atom) ?? "stacked"),
    paper,
    isScan,
  );
  const runs: Run[] = [];
  for (const [at, atom] of atoms.entries()) {
    const level = levels[at] ?? "base";
    if (level === levels[at - 1]) runs.at(-1)?.atoms.push(atom);
    else runs.push({ level, atoms: [atom] });
  }
  const texts = runs.map(({ level, atoms: own }, at) => {
    if (level === "base") return textOf(own);
    if (level === "stacked") return `${own[0]?.followsSpace ? " " : ""}${quotationMarks.formula}`;
    return formatScript(textOf(own), level, textOf(runs[at + 1]?.atoms ?? []));
  });
  const text = paper.repair(attachAccents(collapseWhitespace(texts.join(""))));
  const hasScripts = runs.some(
    ({ level, atoms: own }) => level !== "base" && !needsNoNotation.test(textOf(own).trim()),
  );
  // An article is typeset from its own text, so its signs are certain.
  const hasMathematics = !paper.lines[0]?.isInArticle && (hasScripts || mathematicalSign.test(text));
  const needsPicture =
    isScan ||
    hasMathematics ||
    levels.includes("stacked") ||
    text.includes(unknownSymbol) ||
    hasDoubtfulLetter(text, paper.text);
  return {
    text: text.replaceAll(new RegExp(`${unknownSymbol}+`, "g"), quotationMarks.symbol),
    areas: needsPicture ? areasOf(atoms).map((area) => withWholeEquations(area, paper)) : [],
  };
}
