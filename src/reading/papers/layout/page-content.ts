// Gathers what `slicePage` and `placeInserts` need to know about a page from the paper's text.
import { memoize } from "#base/maps";
import type { PageFlow } from "./flow";
import { findFooterLines } from "../structure/footnotes";
import { linesByPage, type PaperLine } from "../text/lines";
import { boundsOf, grow, type PageBox } from "./page-box";
import { pageFlow } from "./page-flow";
import type { PaperGeometry } from "./page-geometry";
import type { PageLabels } from "../structure/page-labels";
import { isScanned, layoutOf } from "./page-layout";
import type { PaperText } from "../text/paper-text";
import { trimmedToInk, unreadPageNumber, withoutDirt } from "./scanned-page";
import type { PageContent } from "./slices";
import type { TextPiece } from "../text/text-piece";

export interface MeasuredPaper {
  readonly text: PaperText;
  readonly geometry: PaperGeometry;
  readonly labels: PageLabels;
}

/** How far a scan's hidden text may lie from its ink. */
const scanOffset = 3;

const cachedLayout = memoize(layoutOf);
const cachedPages = memoize(linesByPage);
const placeAndWords = ({ top, text }: PaperLine): string => `${Math.round(top)} ${text}`;
const runningLines = memoize(
  (lines: readonly PaperLine[]) => new Set(lines.filter(({ isInMargin }) => isInMargin).map(placeAndWords)),
);

/** Describes an upright page. `viewBox` is its visible area in PDF coordinates: left, bottom, right and top. */
export function pageContent(
  { text: paper, geometry, labels }: MeasuredPaper,
  page: number,
  viewBox: readonly number[],
  ink: readonly PageBox[],
): PageContent & PageFlow {
  const [x0 = 0, y0 = 0, , y1 = 0] = viewBox;
  const boxOf = ({ x, y, width, height, angle = 0 }: TextPiece): PageBox => {
    const cos = Math.cos(angle);
    const sin = Math.sin(angle);
    const corners = [0, width].flatMap((along) => [-0.25 * height, height].map((up) => ({ along, up })));
    const xs = corners.map(({ along, up }) => x - x0 + along * cos - up * sin);
    const ys = corners.map(({ along, up }) => y1 - y - along * sin - up * cos);
    return { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) };
  };
  const columnWidth = cachedLayout(paper.lines)?.columnWidth ?? 0;
  const lineBox = ({ left, right, top, height }: PaperLine): PageBox => ({
    left: left - x0,
    right: right - x0,
    top: y1 - top,
    bottom: y1 - top + height,
  });
  const lines = cachedPages(paper.lines).get(page) ?? [];
  // A figure's hidden labels may lie further out than the running head, which then goes unnoticed on that page.
  const repeats = lines.filter((line) => !line.isInMargin && runningLines(paper.lines).has(placeAndWords(line)));
  const footer = lines.filter((line) => findFooterLines(paper.lines).has(line)).map(lineBox);
  const prose = lines
    .filter(({ left, right, text, height, isInMargin }) => {
      // A row of labels or cells is wide too, but has few characters for its width.
      const isDense = text.length * height > 1.6 * (right - left) && /\p{L}{3}/u.test(text);
      return !isInMargin && isDense && right - left > 0.75 * columnWidth && right - left < 1.15 * columnWidth;
    })
    .map(lineBox);
  const pieces = piecesOn(paper, page)
    .filter(
      ({ rotated }, at) => rotated === true || lines.some(({ pieces: [first, last] }) => first <= at && at <= last),
    )
    .filter((piece) => isInMargin(piece) || piece.text.trim() !== "");
  const middle = geometry.columnWidth === undefined ? undefined : geometry.middles[page - 1];
  const isScan = isScanned(paper.lines);
  const words = pieces.filter(({ rotated }) => !rotated).map(boxOf);
  const margin = (geometry.middles[page - 1] ?? 0) - x0 - geometry.width / 2;
  const typeArea = { left: margin, right: margin + geometry.width, top: 0, bottom: y1 - y0 };
  const print = isScan ? withoutDirt(ink, pieces.map(boxOf), typeArea) : ink;
  return {
    height: y1 - y0,
    ink: print,
    text: isScan ? words.map((word) => trimmedToInk(word, print)) : words,
    prose,
    ...pageFlow(paper, lines, viewBox, ink),
    heads: [
      ...pieces.filter((piece) => isInMargin(piece) || piece.text.trim() === labels.labelOf(page)).map(boxOf),
      ...repeats.map((line) => grow(lineBox(line), scanOffset)),
      ...(footer.length > 0 ? [grow(boundsOf(footer), scanOffset)] : []),
      ...(isScan ? unreadPageNumber(footer, print, words) : []),
    ],
    sideways: pieces.filter(({ rotated }) => rotated).map(boxOf),
    middle: middle === undefined ? undefined : middle - x0,
  };
}

/** The paper's text keeps the size of running heads and page numbers, but not their words. */
const isInMargin = ({ text, width, height }: TextPiece): boolean => text === "" && width > 0 && height > 0;

function piecesOn(paper: PaperText, page: number): readonly TextPiece[] {
  const pieces: TextPiece[] = [];
  for (let next = paper.pieceOf({ page, piece: 0 }); next; next = paper.pieceOf({ page, piece: pieces.length }))
    pieces.push(next);
  return pieces;
}
