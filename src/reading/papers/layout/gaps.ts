// Decides where a column is opened to make room for a note. Lengths are in PDF units.
import { memoize } from "#base/maps";
import { clamp } from "#base/numbers";
import type { TextSpan } from "../../anchors/searchable-text";
import { readBody } from "../structure/body";
import type { PaperFloat } from "../structure/floats";
import type { PdfBox } from "../../model/pdf-box";
import type { InkRows } from "./ink";
import { linesByPage, type PaperLine } from "../text/lines";
import { heightOf, type PageBox } from "./page-box";
import type { PaperText } from "../text/paper-text";
import { endsSentence, type Paragraph } from "../text/prose";
import type { Cut } from "./stack";

/** The line of text, down to its baseline, under which a note goes. The foot of a figure is a line without height. */
export interface LineAbove {
  readonly page: number;
  /** Undefined for a note on the whole page, which goes above its first line. */
  readonly box: PdfBox | undefined;
  /** For a figure, its caption, which decides the slice. The foot is an estimate, which may lie in another slice. */
  readonly caption?: PdfBox;
  /** The index of the text piece after which the note is read aloud. */
  readonly piece: number;
}

/** If more lines follow, the paragraph's end was probably missed, and any line that ends a sentence will do. */
const followingLinesMax = 40;
/** The most blank paper that is left above a gap. */
const blankMax = 3;

const cachedPages = memoize(linesByPage);
const isBelow = (above: PaperLine, line: PaperLine): boolean =>
  line.page === above.page && Math.abs(above.top - line.top) < 4 * above.height;

const paragraphsByLine = memoize((paper: PaperText) => {
  const { paragraphs, asides } = readBody(paper);
  const byLine = (all: readonly Paragraph[], isAside: boolean) =>
    all.flatMap(({ lines }) => lines.map((line) => [line, { lines, isAside }] as const));
  return new Map([...byLine(paragraphs, false), ...byLine(asides, true)]);
});

/** Running text is followed into the next column or page. Small print is not, since what is there may be unrelated. */
function paragraphEnd(paper: PaperText, own: PaperLine): PaperLine {
  const { lines, isAside } = paragraphsByLine(paper).get(own) ?? { lines: [own], isAside: true };
  const rest = lines.slice(lines.indexOf(own));
  const isLast = (line: PaperLine, at: number): boolean => {
    const next = rest[at + 1];
    if (!next || (isAside && !isBelow(line, next))) return true;
    return rest.length > followingLinesMax + 1 && endsSentence(line.text) && /^\p{Lu}/u.test(next.text);
  };
  return rest.find(isLast) ?? own;
}

/** Returns the line under which a passage's note goes, which is the last of the paragraph in which it ends. */
export function lineAboveNote(paper: PaperText, floats: readonly PaperFloat[], span: TextSpan): LineAbove | undefined {
  const end = paper.characterAt(span.end - 1);
  const lines = (end && cachedPages(paper.lines).get(end.page)) ?? [];
  const own = end && lines.find(({ pieces: [first, last] }) => first <= end.piece && end.piece <= last);
  if (!own) return undefined;
  const float = floats.find(({ content, captionLines }) => content.includes(own) || captionLines.includes(own));
  if (float) return { ...footOf(own.page, float.box, own.pieces[1]), caption: float.captionBox };
  const { page, left, right, top, height, pieces } = paragraphEnd(paper, own);
  return { page, box: { left, right, top, bottom: top - height }, piece: pieces[1] };
}

/** A note on part of a figure goes under the whole figure and its caption. */
export function lineAboveAreaNote(
  paper: PaperText,
  floats: readonly PaperFloat[],
  page: number,
  area: PdfBox,
): LineAbove {
  const x = (area.left + area.right) / 2;
  const y = (area.top + area.bottom) / 2;
  const float = floats.find(
    ({ line, box }) => line.page === page && box.left < x && x < box.right && box.bottom < y && y < box.top,
  );
  const bottom = Math.min(area.bottom, float?.box.bottom ?? Infinity);
  const last = cachedPages(paper.lines)
    .get(page)
    ?.findLast(({ top, left, right }) => top > bottom && left < area.right && right > area.left);
  return { ...footOf(page, { ...area, bottom }, last?.pieces[1] ?? 0), ...(float && { caption: float.captionBox }) };
}

const footOf = (page: number, { left, right, bottom }: PdfBox, piece: number): LineAbove => ({
  page,
  box: { left, right, top: bottom, bottom },
  piece,
});

/** How far a line's ink usually reaches below its baseline. */
const usualDescent = 3;
/** In tight type, descenders reach the next line's ascenders, so a cut may have to cross this many dark pixels. */
const crossingsMax = 6;
/** Rounding to pixels may put the printed baseline this far below the true one. */
const baselineSlack = 1.5;

/** Returns where a slice can be cut under a line without touching ink. Without `rows`, this is an estimate. */
export function cutUnder(line: PageBox, slice: PageBox, rows: InkRows | undefined): Cut {
  const usual = clamp(line.bottom + usualDescent, slice.top, slice.bottom);
  if (!rows) return { at: usual, textAt: usual };
  const size = heightOf(line);
  const lineFrom = (top: number): readonly number[] => Array.from({ length: Math.ceil(size) }, (_, at) => top + at);
  // The hidden text of a scan may sit too high, so look for the bodies of the printed letters first.
  const start = Math.floor(Math.max(line.bottom - 0.2 * size, slice.top));
  const densest = Math.max(...lineFrom(start).map((y) => rows(y, line)));
  const body = lineFrom(start).find((y) => rows(y, line) >= 0.3 * densest) ?? start;
  const lightest = Math.min(...lineFrom(body).map((y) => rows(y, slice)));
  const allowed = lightest <= crossingsMax ? lightest : 0;
  let top = body;
  while (top < slice.bottom && rows(top, slice) > allowed) top++;
  // The box of a line that opens with a raised mark, as a footnote does, ends above the printed baseline.
  const printed = lineFrom(body).find((y) => rows(y, line) < 0.3 * densest) ?? line.bottom;
  const baseline = printed - line.bottom > baselineSlack ? printed : line.bottom;
  // A lone descender is too faint to count.
  const underDescenders = Math.ceil(baseline + 0.22 * size);
  const highest = rows(underDescenders, slice) <= allowed ? underDescenders : top;
  let bottom = top;
  while (bottom < top + 2 * blankMax && rows(bottom, slice) <= allowed) bottom++;
  const at = Math.min(Math.max((top + bottom) / 2, highest), slice.bottom);
  return { at, textAt: at - line.bottom < 1.2 * size ? Math.min(at, usual) : at };
}
