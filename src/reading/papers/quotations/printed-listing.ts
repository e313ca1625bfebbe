// Reads code from a PDF that does not mark it, by its letters of equal width.
import type { TextSpan } from "../../anchors/searchable-text";
import type { PassageFinder } from "./passages";
import type { TextPiece } from "../text/text-piece";

interface Part extends TextPiece {
  /** The selected characters. */
  readonly from: number;
  readonly to: number;
}

const pitchOf = ({ width, text }: TextPiece): number => width / text.length;
const leftOf = (parts: readonly Part[]): number => parts.reduce((least, { x }) => Math.min(least, x), Infinity);
const columnsMax = 200;

function selectedRows(passages: PassageFinder, spans: readonly TextSpan[]): readonly (readonly Part[])[] {
  const rows: Part[][] = [];
  for (const { from, to, ...position } of spans.flatMap((span) => passages.piecesOf(span, [span]))) {
    const piece = passages.paper.pieceOf(position);
    if (!piece?.text.slice(from, to).trim()) continue;
    if (Math.abs((rows.at(-1)?.[0]?.y ?? Infinity) - piece.y) > piece.height / 2) rows.push([]);
    rows.at(-1)?.push({ ...piece, from, to });
  }
  return rows;
}

/** Line numbers count the rows, to the left of all code. The paper's text may lack some of them already. */
function withoutLineNumbers(rows: readonly (readonly Part[])[]): readonly (readonly Part[])[] {
  const numbers = rows.flatMap(([part], at) => (part && /^\s*\d+:?\s*$/.test(part.text) ? { part, at } : []));
  const code = rows.map((row) => row.filter((each) => !numbers.some(({ part }) => part === each)));
  const left = leftOf(code.flat());
  const starts = new Set(numbers.map(({ part, at }) => Number.parseInt(part.text, 10) - at));
  return starts.size === 1 && numbers.every(({ part }) => part.x + part.width < left) ? code : rows;
}

/** Returns undefined unless the whole passage is several lines of code, which a page's end may interrupt. */
export const printedListing = (passages: PassageFinder, span: TextSpan): string | undefined =>
  listingIn(passages, [span]) ?? listingIn(passages, passages.parts(span));

function listingIn(passages: PassageFinder, spans: readonly TextSpan[]): string | undefined {
  const rows = withoutLineNumbers(selectedRows(passages, spans));
  const parts = rows.flat();
  const [first] = parts;
  if (!first || rows.length < 2 || !parts.some(({ text }) => /[a-z]/i.test(text))) return undefined;
  const pitch = pitchOf(first);
  const hasPitch = (piece: TextPiece | undefined): boolean =>
    piece !== undefined && Math.abs(pitchOf(piece) / pitch - 1) < 0.002;
  // Justified lines of one length have the same pitch in any font.
  if (!parts.every(hasPitch) || parts.every(({ text }) => text.length === first.text.length)) return undefined;
  const { paper } = passages;
  const typed = paper.lines.filter(({ page, pieces: [, piece] }) => hasPitch(paper.pieceOf({ page, piece })));
  const isTypewritten = typed.length * 2 > paper.lines.length;
  if (isTypewritten || pitch < first.height * 0.49) return undefined;
  const left = leftOf(parts);
  const append = (line: string, { x, text, from, to }: Part): string =>
    line.padEnd(Math.min(Math.round((x - left) / pitch) + from, columnsMax)) + text.slice(from, to);
  return rows.map((row) => row.reduce(append, "").trimEnd()).join("\n");
}
