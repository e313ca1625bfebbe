// Finds the area of a page (a *spot*) that shows a figure, a quotation, a section or the abstract.
import { measureText } from "#simulator/views/draw/text-metrics";
import { headingAbove } from "../articles/heading-places";
import type { TextSpan } from "../anchors/searchable-text";
import { readBody } from "../papers/structure/body";
import { findPaperLocation } from "../papers/references/find-location";
import { findText } from "../papers/quotations/find-text";
import { firstLook, type PaperFigure } from "../papers/plans/first-look";
import { findFloats } from "../papers/structure/floats";
import type { PdfBox } from "../model/pdf-box";
import type { PaperLine } from "../papers/text/lines";
import { parsePaperLocation } from "../papers/references/location";
import type { PageLabels } from "../papers/structure/page-labels";
import type { PassageFinder } from "../papers/quotations/passages";
import { isInRange, type LineRange } from "../papers/plans/plan-anchors";
import { findQuotations } from "../papers/quotations/quotations";
import { canonicalFloatName } from "../papers/references/reference";
import { listingAround } from "./listings";

export interface ReadPaper {
  readonly passages: PassageFinder;
  readonly labels: PageLabels;
}

export interface Spot {
  /** 1-based. */
  readonly page: number;
  /** The index of a line that is there, by which spots are put in the paper's order. */
  readonly line: number;
  /** For example, "§4, page 2" or, in an article, "§ Deadlines". */
  readonly where: string;
  /** The words that are there, for screen readers. */
  readonly text: string;
  /** The area to light. Absent for a whole page. */
  readonly box?: PdfBox;
  /** The part of `box` that must be in view, if not all of it. */
  readonly focus?: PdfBox;
  readonly marks?: readonly PdfBox[];
  readonly figure?: PaperFigure;
  /** Set if the marked words continue in another column. */
  readonly isPartial?: boolean;
}

const boundsOf = (boxes: readonly PdfBox[]): PdfBox => ({
  left: Math.min(...boxes.map(({ left }) => left)),
  right: Math.max(...boxes.map(({ right }) => right)),
  top: Math.max(...boxes.map(({ top }) => top)),
  bottom: Math.min(...boxes.map(({ bottom }) => bottom)),
});

/** Letters reach this share of their size below the baseline. */
const descent = 0.27;
const boxOf = ({ left, right, top, height }: Pick<PaperLine, "left" | "right" | "top" | "height">): PdfBox => ({
  left,
  right,
  top: top - 0.1 * height,
  bottom: top - (1 + descent) * height,
});

function placed({ passages, labels }: ReadPaper, page: number, line: number) {
  const heading = headingAbove(passages.paper.lines, line);
  if (heading !== undefined) return { page, line, where: `§ ${heading}` };
  const section = readBody(passages.paper).sectionAt(line)?.label;
  return {
    page,
    line,
    where: [section?.startsWith("§") && section, `page ${labels.labelOf(page)}`].filter(Boolean).join(", "),
  };
}

export function figureSpot(paper: ReadPaper, figure: PaperFigure): Spot {
  const { line, box, name, caption, mentions } = figure;
  const { lines } = paper.passages.paper;
  const home = mentions.find((at) => Math.abs((lines[at]?.page ?? 0) - line.page) <= 1) ?? lines.indexOf(line);
  return {
    ...placed(paper, line.page, home),
    line: lines.indexOf(line),
    text: `${name}. ${caption}`,
    box,
    figure,
  };
}

/** In PDF units. The small print of a figure that is taller than `whole` cannot be read on a shared screen. */
const figureHeightMax = { whole: 240, closeUp: 170 };
const closeUpOverlap = 20;

/** Returns overlapping bands of a tall figure, from the top down. */
export function closeUpsOf(spot: Spot): readonly Spot[] {
  const { box, figure } = spot;
  if (!box || !figure || box.top - box.bottom <= figureHeightMax.whole) return [];
  const length = Math.ceil((box.top - box.bottom - closeUpOverlap) / figureHeightMax.closeUp);
  const stride = (box.top - box.bottom - closeUpOverlap) / length;
  return Array.from({ length }, (_, at) => ({
    ...spot,
    focus: { ...box, top: box.top - at * stride, bottom: box.top - (at + 1) * stride - closeUpOverlap },
  }));
}

export function pageSpot({ passages, labels }: ReadPaper, page: number): Spot {
  const label = labels.labelOf(page);
  const where = `page ${label}${label === String(page) ? "" : ` (${page} in the PDF)`}`;
  const line = passages.paper.lines.findIndex((each) => each.page >= page);
  const heading = headingAbove(passages.paper.lines, line);
  return { page, line, where: heading === undefined ? where : `§ ${heading}`, text: heading ?? where };
}

const openingLines = 11;
/** More lines than this would be too small for a room, so the rest are left to scrolling. */
const legibleLines = 14;

/** Lights the lines from `start` down, as far as the end of their column. */
export function linesSpot(paper: ReadPaper, start: number, count = openingLines): Spot | undefined {
  const { lines } = paper.passages.paper;
  const first = lines[start];
  if (!first) return undefined;
  const inFloats = new Set(findFloats(lines).flatMap(({ captionLines, content }) => [...captionLines, ...content]));
  const following = lines.slice(start, start + count);
  const end = following.findIndex((line, at) => {
    const drop = (following[at - 1]?.top ?? 0) - line.top;
    const isApart = line.page !== first.page || drop < -line.height || drop > 5 * first.height;
    return at > 0 && (isApart || line.isInMargin === true || inFloats.has(line));
  });
  const shown = end < 0 ? following : following.slice(0, end);
  const text = shown.map((line) => line.text).join(" ");
  const box = boundsOf(shown.map(boxOf));
  return {
    ...placed(paper, first.page, start),
    text,
    box,
    focus: { ...box, bottom: boundsOf(shown.slice(0, legibleLines).map(boxOf)).bottom },
  };
}

const lineOfPiece = (
  { paper }: PassageFinder,
  at: { readonly page: number; readonly piece: number } | undefined,
): number => paper.lines.findIndex(({ page, pieces }) => page === at?.page && at.piece <= pieces[1]);

/** Marks a span of the text, and lights its paragraph or listing. */
export function spanSpot(paper: ReadPaper, span: TextSpan): Spot | undefined {
  const { passages } = paper;
  const parts = passages.piecesOf(span).flatMap((part) => {
    const piece = passages.paper.pieceOf(part);
    if (!piece || piece.text.slice(part.from, part.to).trim() === "") return [];
    // A PDF gives the width of a whole piece only.
    const widthTo = (offset?: number): number => measureText(piece.text.slice(0, offset), { face: "serif" });
    const xAt = (offset: number): number => piece.x + (piece.width * widthTo(offset)) / (widthTo() || 1);
    const box = boxOf({ left: xAt(part.from), right: xAt(part.to), top: piece.y + piece.height, height: piece.height });
    return { line: passages.paper.lines[lineOfPiece(passages, part)], box };
  });
  const first = parts[0]?.line;
  if (!first) return undefined;
  const isInColumn = (line: PaperLine | undefined): line is PaperLine =>
    line?.page === first.page && line.left < first.right && line.right > first.left;
  const marked = [...new Set(parts.map(({ line }) => line))].filter(isInColumn);
  const paragraph = readBody(passages.paper).paragraphs.find(({ lines }) => lines.includes(first))?.lines ?? [];
  const index = passages.paper.lines.indexOf(first);
  const listing = listingAround(passages.paper, index)?.filter(({ page }) => page === first.page);
  const box = boundsOf([...marked, ...(listing ?? paragraph.filter(isInColumn))].map(boxOf));
  return {
    ...placed(paper, first.page, index),
    text: passages.plainText(span),
    box,
    focus: { ...boundsOf(marked.map(boxOf)), left: box.left, right: box.right },
    marks: marked.map((line) => boundsOf(parts.flatMap((part) => (part.line === line ? part.box : [])))),
    isPartial: parts.some(({ line }) => !isInColumn(line)),
  };
}

/** Fewer words may match by chance, and more make too large a pattern. */
const looseWords = { min: 4, max: 200 };

/** Finds a quotation's words, whatever punctuation and footnote markers lie between them. */
function findWords({ bodyText }: PassageFinder, quotation: string): readonly TextSpan[] {
  const words = quotation.match(/[\p{L}\p{N}]+/gu) ?? [];
  if (words.length < looseWords.min || words.length > looseWords.max) return [];
  const gap = String.raw`(?:[^\p{L}\p{N}\s]{0,2}\d{1,3})?[^\p{L}\p{N}]+`;
  const matches = [...bodyText.matchAll(new RegExp(words.join(gap), "giu"))];
  return matches.map(({ 0: { length }, index }) => ({ start: index, end: index + length }));
}

/** Returns undefined unless the paper has the quotation exactly once. */
export function quotationSpot(paper: ReadPaper, exact: string): Spot | undefined {
  const unique = paper.passages.findAnywhere({ exact, prefix: "", suffix: "", start: 0 });
  const found = unique ? [unique] : findText(paper.passages, exact);
  const [span, another] = found.length > 0 ? found : findWords(paper.passages, exact);
  return span && !another ? spanSpot(paper, span) : undefined;
}

/** Returns the spots of the passages that a question has in quotation marks. */
export const spotsQuotedIn = (paper: ReadPaper, question: string): readonly Spot[] =>
  findQuotations(question).flatMap(({ start, end }) => quotationSpot(paper, question.slice(start, end)) ?? []);

/** Successive versions of a listing repeat their lines, so this returns the first match, within `section` if given. */
export const codeSpot = (paper: ReadPaper, code: string, section: LineRange | undefined): Spot | undefined =>
  quotationSpot(paper, code) ??
  findText(paper.passages, code)
    .flatMap((span) => spanSpot(paper, span) ?? [])
    .find(({ line }) => listingAround(paper.passages.paper, line) && (!section || isInRange(line, section)));

export function abstractSpot(paper: ReadPaper): Spot | undefined {
  const { passages } = paper;
  const words = firstLook(passages.paper).abstract.split(/\s/);
  const [opening] = findText(passages, words.slice(0, 5).join(" "));
  if (!opening) return undefined;
  const closing = findText(passages, words.slice(-3).join(" ")).find(({ end }) => end > opening.end);
  const lineAt = (offset: number): number => lineOfPiece(passages, passages.paper.characterAt(offset));
  return linesSpot(paper, lineAt(opening.start), closing && lineAt(closing.end - 1) - lineAt(opening.start) + 1);
}

/** `place` is a location such as "Figure 3", "§4" or "p. 7". */
export function placeSpot(paper: ReadPaper, place: string): Spot | undefined {
  const location = parsePaperLocation(place);
  const text = paper.passages.paper;
  if (location?.kind === "page") {
    const page = paper.labels.pageOf(location.page);
    return page === undefined ? undefined : pageSpot(paper, page);
  }
  const figure = firstLook(text).figures.find(({ name }) => name === canonicalFloatName(place));
  if (figure) return figureSpot(paper, figure);
  const found = location && findPaperLocation(location, { outline: [], labels: undefined, text });
  if (found?.kind !== "height") return undefined;
  const start = text.lines.findIndex(
    ({ page, top, left }) => page === found.page && top === found.top && left === found.left,
  );
  return linesSpot(paper, start);
}
