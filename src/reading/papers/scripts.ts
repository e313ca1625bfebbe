// Recognises superscripts and subscripts, which a PDF stores as ordinary text that is smaller and off the baseline.
// Without them, a quotation would turn n¹⁴ into "n14".
import { collapseWhitespace } from "../../base/text";
import { dominantTextStyle } from "./lines";
import type { PassageFinder } from "./passages";
import type { CharacterPosition, PaperText } from "./paper-text";
import type { TextSpan } from "../notes/searchable-text";

type Script = "super" | "sub";

/** Only characters that common fonts have. */
const notations = {
  super: { plain: "0123456789+-−=()ni", raised: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿⁱ", mark: "^" },
  sub: { plain: "0123456789+-−=()", raised: "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎", mark: "_" },
};

/** Marks that are raised in any case, and the endings of ordinals. */
const needsNoNotation = /^(?:[′″'’*∗†‡§¶®©™°◦]+|st|nd|rd|th|TM)$/;

/** The most pieces that may lie between a script's last piece and the text that it belongs to. */
const piecesMax = 12;

/** Returns whether a piece is a script of the larger text that directly precedes it. */
function scriptAt(paper: PaperText, { page, piece }: Omit<CharacterPosition, "offset">): Script | undefined {
  const own = paper.pieceOf({ page, piece });
  if (!own || own.rotated || own.height > 0.9 * dominantTextStyle(paper.lines).height) return undefined;
  let next = own;
  for (let at = piece - 1; at >= piece - piecesMax; at--) {
    const before = paper.pieceOf({ page, piece: at });
    if (!before) return undefined;
    if (before.text.trim() === "") continue;
    const gap = next.x - before.x - before.width;
    // A subscript and a superscript may be stacked.
    if (gap > 0.35 * before.height || next.x < before.x - before.height) return undefined;
    const size = own.height / before.height;
    const rise = (own.y - before.y) / before.height;
    const isBase = size < 0.87 && scriptAt(paper, { page, piece: at }) === undefined;
    if (isBase && size < 0.45) return undefined;
    if (isBase && rise > 0.2 && rise < 0.8) return "super";
    if (isBase) return rise < -0.08 && rise > -0.5 ? "sub" : undefined;
    next = before;
  }
  return undefined;
}

/** Returns "¹⁴" if Unicode has the characters, and otherwise "^k" or "^(|C|)". */
function formatScript(text: string, script: Script): string {
  if (needsNoNotation.test(text)) return text;
  const { plain, raised, mark } = notations[script];
  const compact = text.replaceAll(/\s/g, "");
  const characters = compact.split("").map((character) => raised[plain.indexOf(character)]);
  if (characters.every(Boolean)) return characters.join("");
  return /^(?:.|\([^()]*\))$/u.test(compact) ? mark + compact : `${mark}(${collapseWhitespace(text)})`;
}

/** Returns a passage's text on one line, with its superscripts and subscripts. */
export function textWithScripts(passages: PassageFinder, span: TextSpan): string {
  const { paper } = passages;
  const runs: { start: number; end: number; readonly script: Script }[] = [];
  let current: Script | undefined;
  for (const { page, piece, from, to } of passages.piecesOf(span)) {
    if (paper.pieceOf({ page, piece })?.text.trim() === "") continue;
    const script = scriptAt(paper, { page, piece });
    const start = paper.offsetOf({ page, piece, offset: from });
    const end = paper.offsetOf({ page, piece, offset: to });
    const last = runs.at(-1);
    if (last && script && script === current) last.end = end;
    else if (script) runs.push({ start, end, script });
    current = script;
  }
  const text = passages.parts(span).length === 1 ? paper.text : passages.bodyText;
  const parts = runs.map(({ start, end, script }, at) => {
    const words = text.slice(start, end);
    const before = text.slice(runs[at - 1]?.end ?? span.start, start).trimEnd();
    return before + formatScript(words.trim(), script) + words.slice(words.trimEnd().length);
  });
  return collapseWhitespace(parts.join("") + text.slice(runs.at(-1)?.end ?? span.start, span.end));
}
