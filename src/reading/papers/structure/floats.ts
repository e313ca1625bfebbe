// Estimates the area of each figure, table, algorithm and listing (a "float") from the text around it: a float fills
// the gap between its caption and the nearest running text. Drawings are not examined, so floats whose estimates
// overlap cannot be told apart. Each of them gets the whole row, with all its captions. Whatever
// shows a float gets its edges from crop.ts.
import type { PdfBox } from "../../model/pdf-box";
import { memoize } from "#base/maps";
import { sum } from "#base/numbers";
import { type Caption, findCaptions, withoutLabel } from "./captions";
import { findHeadings } from "./headings";
import { isNextLine, linesByPage, type PaperLine } from "../text/lines";
import {
  bottomOf,
  hasBodySize,
  isDense,
  isScanned,
  layoutOf,
  type PageLayout,
  runningText,
} from "../layout/page-layout";
import { floatName } from "../references/reference";
import { layoutOnPage } from "../layout/text-columns";

interface CaptionBlock extends Caption {
  /** "Figure 8", "Table 2", "Algorithm 1". */
  readonly name: string;
  readonly captionLines: readonly PaperLine[];
  readonly captionBox: PdfBox;
}

export interface PaperFloat extends CaptionBlock {
  /** The lines in the box that are neither captions nor running text. */
  readonly content: readonly PaperLine[];
  /** The lines in the box that are smaller than the running text, captions excepted. */
  readonly labels: readonly PaperLine[];
  /** Includes the caption. */
  readonly box: PdfBox;
  readonly side: Side;
  /** Set if the running text leaves no gap for the float, so that its height is a guess. */
  readonly isGuessed: boolean;
  readonly around: Surroundings;
  /** Whether the box holds other floats too. */
  readonly sharesRow: boolean;
}

/** What else is on a float's page. */
interface Surroundings {
  /** Lines of paragraphs that fill their column, and running heads. */
  readonly text: readonly PdfBox[];
  /** Lines of narrower paragraphs, which may be the steps of an algorithm. */
  readonly indented: readonly PdfBox[];
  readonly headings: readonly PdfBox[];
  /** Other lines of prose, such as footnotes and references. */
  readonly smallPrint: readonly PdfBox[];
  /** Wide, sparse lines, such as the rows of a table. */
  readonly cells: readonly PdfBox[];
  /** The estimates of the floats in other rows. */
  readonly floats: readonly PdfBox[];
  readonly captions: readonly PdfBox[];
}

/** A caption with the free space above and below it. */
interface Slot extends CaptionBlock {
  readonly space: PdfBox;
}

/** Where a float lies, seen from its caption. */
type Side = "above" | "below" | "around";

interface Estimate extends Slot {
  readonly side: Side;
  readonly box: PdfBox;
  readonly isGuessed: boolean;
}

interface Page {
  readonly lines: readonly PaperLine[];
  readonly layout: PageLayout;
  /** Running text, headings and running heads, which cannot be part of a float. */
  readonly obstacles: readonly PdfBox[];
  /** The remaining lines, captions excepted. */
  readonly loose: readonly PaperLine[];
  readonly captions: readonly CaptionBlock[];
  readonly prose: Omit<Surroundings, "floats" | "captions">;
}

const padding = 6;
/** The minimum height of a gap that can hold a float. */
const heightMin = 30;
const heightUnknown = 220;
/** The maximum gap between the rows of a table or an algorithm. */
const rowGapMax = 12;

const boxOf = (line: PaperLine): PdfBox => ({
  left: line.left,
  right: line.right,
  top: line.top,
  bottom: bottomOf(line),
});
const union = (one: PdfBox, other: PdfBox): PdfBox => ({
  left: Math.min(one.left, other.left),
  right: Math.max(one.right, other.right),
  top: Math.max(one.top, other.top),
  bottom: Math.min(one.bottom, other.bottom),
});

type Span = Pick<PdfBox, "left" | "right">;
const centreOf = ({ left, right }: Span): number => (left + right) / 2;
const overlapsAcross = (one: Span, other: Span): boolean =>
  one.left < other.right - padding && one.right > other.left + padding;
/** Negative if the boxes are apart. */
const sharedHeight = (one: PdfBox, other: PdfBox): number =>
  Math.min(one.top, other.top) - Math.max(one.bottom, other.bottom);
const isWithin = ({ left, right, top, bottom }: PdfBox, line: PaperLine): boolean =>
  line.left >= left && line.right <= right && line.top <= top && line.top - line.height >= bottom;

export const findFloats = memoize((lines: readonly PaperLine[]): readonly PaperFloat[] => {
  const pages = pagesWithFloats(lines).map((page) => ({
    page,
    slots: page.captions.map((each) => slotOf(each, page)),
  }));
  const allSlots = pages.flatMap(({ slots }) => slots);
  return pages.flatMap(({ page, slots }) => {
    const estimates = slots
      .map((slot) => estimate(slot, sideOf(slot, allSlots, page), page))
      .map((own, _, all) => ({
        ...own,
        box: all.reduce((box, other) => withoutStacked({ ...own, box }, other, page), own.box),
      }));
    return estimates.map((own) => {
      const { of, number, name, line, captionLines, captionBox, side, isGuessed } = own;
      const row = rowOf([own], estimates);
      const box = row.map((each) => each.box).reduce(union);
      const content = page.loose.filter((each) => isWithin(box, each));
      const labels = content.filter(({ height }) => height < 0.97 * page.layout.lineHeight);
      // A neighbour's caption may not have been recognised.
      const sharesRow = row.length > 1 || content.some(({ text }) => /^(?:Fig\.|Figure|Table) ?\d+[:.] /.test(text));
      const others = estimates.filter((each) => each !== own);
      const around = {
        ...page.prose,
        floats: others.filter((each) => !row.includes(each)).map((each) => each.box),
        captions: others.map((each) => each.captionBox),
      };
      const caption = { of, number, name, line, captionLines, captionBox };
      return { ...caption, box, side, isGuessed, around, content, labels, sharesRow };
    });
  });
});

export const linesInFloats = memoize(
  (lines: readonly PaperLine[]): ReadonlySet<PaperLine | undefined> =>
    new Set(findFloats(lines).flatMap(({ captionLines, content }) => [...captionLines, ...content])),
);

const isCode = ({ of }: Caption): boolean => of === "algorithm" || of === "listing";

function pagesWithFloats(lines: readonly PaperLine[]): readonly Page[] {
  const all = findCaptions(lines).flatMap((caption) => {
    const name = floatName(caption);
    return name === undefined ? [] : [{ ...caption, name }];
  });
  const layout = all.length === 0 ? undefined : layoutOf(lines);
  if (!layout) return [];
  const headings = findHeadings(lines).map(({ line }) => line);
  const outside = lines.filter((line) => bottomOf(line) > layout.top || line.top < layout.bottom);
  const recurs = ({ text, page }: PaperLine): boolean =>
    text.length > 12 && outside.some((other) => other.isInMargin && other.text === text && other.page !== page);
  const runningHeads = new Set(outside.filter((line) => line.isInMargin || recurs(line)));
  return [...linesByPage(lines)].flatMap(([number, page]) => {
    const captions = all
      .filter(({ line }) => line.page === number)
      .map((caption, _, others) => {
        const captionLines = captionLinesOf(caption, [...headings, ...others.map(({ line }) => line)], page);
        return { ...caption, captionLines, captionBox: captionLines.map(boxOf).reduce(union) };
      });
    if (captions.length === 0) return [];
    const rest = page.filter((line) => !captions.some(({ captionLines }) => captionLines.includes(line)));
    const titleBlock = rest
      .slice(
        0,
        Math.max(
          rest.findIndex((line) => line === headings[0]),
          0,
        ),
      )
      .filter(({ height }) => height >= layout.lineHeight);
    const running = runningText(rest, isScanned(lines) ? withOwnSize(layout, rest) : layout);
    const titles = [...titleBlock, ...rest.filter((line) => headings.includes(line))];
    const heads = rest.filter((line) => runningHeads.has(line));
    const fixed = new Set([...running, ...titles, ...heads]);
    const loose = rest.filter((line) => !fixed.has(line));
    const indented = indentedLines(running, layout);
    const headBoxes = heads.map((line) => ({
      ...boxOf(line),
      left: layout.left,
      right: layout.right,
      bottom: bottomOf(line) - padding,
    }));
    const prose = {
      text: [...running.filter((line) => !indented.includes(line)).map(boxOf), ...headBoxes],
      indented: indented.map(boxOf),
      headings: titles.map(boxOf),
      cells: loose.filter((line) => !isDense(line) && line.right - line.left > layout.columnWidth / 2).map(boxOf),
      smallPrint: loose.filter((line) => fillsColumn(line, layout)).map(boxOf),
    };
    const obstacles = [...prose.text, ...prose.indented, ...prose.headings];
    return [{ lines: page, layout: layoutOnPage(lines, layout, number), captions, obstacles, loose, prose }];
  });
}

const fillsColumn = (line: PaperLine, { columnWidth }: PageLayout): boolean =>
  isDense(line) && Math.abs(line.right - line.left - columnWidth) < 0.12 * columnWidth;

/** OCR may report another size for a whole page. */
function withOwnSize(layout: PageLayout, page: readonly PaperLine[]): PageLayout {
  const full = page.filter(({ left, right }) => Math.abs(right - left - layout.columnWidth) < padding);
  const middle = full.toSorted((one, other) => one.height - other.height)[full.length >> 1];
  return middle && full.length > 8 && !hasBodySize(middle, layout) ? { ...layout, lineHeight: middle.height } : layout;
}

/** Returns the blocks of running text in which no line has the column's width. */
function indentedLines(running: readonly PaperLine[], { columnWidth }: PageLayout): readonly PaperLine[] {
  const blocks: PaperLine[][] = [];
  running.forEach((line, at) => (isNextLine(running[at - 1], line) ? blocks.at(-1)?.push(line) : blocks.push([line])));
  return blocks.filter((block) => block.every(({ left, right }) => right - left < 0.95 * columnWidth)).flat();
}

function captionLinesOf(
  caption: Caption,
  stops: readonly PaperLine[],
  page: readonly PaperLine[],
): readonly PaperLine[] {
  const first = caption.line;
  const paragraph = [first];
  for (const line of page.slice(page.indexOf(first) + 1)) {
    const last = paragraph.at(-1) ?? first;
    const isSameRow =
      Math.abs(line.top - last.top) < first.height && Math.abs(line.left - last.right) < 2 * first.height;
    // A label may stand on a line of its own, further from its text than a line of a paragraph would be.
    const followsLabel = withoutLabel(last.text) === "" && isNextLine({ ...last, top: last.top - padding }, line);
    const above = { ...last, left: Math.min(first.left, last.left) };
    if (!(isNextLine(above, line) || isSameRow || followsLabel) || line.height > 1.25 * first.height) break;
    if (stops.includes(line)) break;
    // The text may resume in mid-sentence under a label that has no title.
    if (withoutLabel(last.text) === "" && /^\p{Ll}+ /u.test(line.text) && line.left < first.left - 3 * padding) break;
    // Larger type may be the running text. A sparse line may be a row of cells, and another font may be code.
    const signs = [
      last.text.endsWith("."),
      line.height > 1.06 * Math.max(first.height, last.height),
      caption.of === "table"
        ? !isDense(line) && /\p{Ll}/u.test(line.text)
        : isCode(caption) && /^\d|[;{(]/.test(line.text),
    ];
    if (signs.filter(Boolean).length > 1 && !isSameRow && withoutLabel(last.text) !== "") break;
    // The first row of a table or an algorithm may follow its caption at normal line spacing.
    const isContent =
      caption.of === "algorithm"
        ? !/^\p{Ll}/u.test(line.text) || line.height < 0.95 * first.height
        : line.right > first.right + 3 * first.height && line.left < first.left - padding;
    if (isContent && withoutLabel(first.text) !== "") break;
    paragraph.push(line);
  }
  return paragraph;
}

/** Returns the columns that a caption touches, with a share of the outer margins. */
function columnsOf(caption: Span, layout: PageLayout): Span {
  const middle = centreOf(layout);
  const left = Math.min(layout.left, caption.left) - 3 * padding;
  const right = Math.max(layout.right, caption.right) + 3 * padding;
  if (layout.columns !== 2 || (caption.left < middle - padding && caption.right > middle + padding))
    return { left, right };
  return caption.left < middle - padding ? { left, right: middle } : { left: middle, right };
}

const isCentred = (caption: Span, layout: PageLayout): boolean =>
  Math.abs(centreOf(caption) - centreOf(columnsOf(caption, layout))) < 3 * padding;

function slotOf(caption: CaptionBlock, { layout, obstacles, captions }: Page): Slot {
  const own = caption.captionBox;
  const columns = columnsOf(own, layout);
  // A caption beside this one says nothing about the height of this float.
  const stacked = captions
    .map(({ captionBox }) => captionBox)
    .filter(
      (box) =>
        overlapsAcross(box, own) ||
        (sharedHeight(box, own) < -heightMin && (isCentred(box, layout) || isCentred(own, layout))),
    );
  const limits = [...obstacles, ...stacked.map((box) => ({ ...box, bottom: box.bottom - padding / 2 }))].filter(
    (box) => overlapsAcross(box, layout.columns > 2 ? own : columns) && sharedHeight(box, own) < padding / 2,
  );
  const pageTop = Math.max(layout.top + 5 * padding, ...obstacles.map((box) => box.top + padding));
  const top = Math.min(pageTop, ...limits.filter((box) => box.top > own.top).map((box) => box.bottom));
  const bottom = Math.max(layout.bottom - padding, ...limits.filter((box) => box.top < own.top).map((box) => box.top));
  return { ...caption, space: { ...columns, top: Math.max(top, own.top), bottom: Math.min(bottom, own.bottom) } };
}

/** Returns 1 if there is room only above the caption, -1 if only below it, and otherwise 0. */
const leaning = ({ space, captionBox }: Slot, layout: PageLayout): number =>
  Number(Math.min(space.top, layout.top + padding) - captionBox.top >= heightMin) -
  Number(captionBox.bottom - space.bottom >= heightMin);

function sideOf(slot: Slot, all: readonly Slot[], { layout, loose, captions }: Page): Side {
  const { of, space, captionBox } = slot;
  const isAlone = captions.every(
    (other) => other.line === slot.line || sharedHeight(other.captionBox, captionBox) < -heightMin,
  );
  const isOffCentre = captionBox.left > centreOf(layout) || captionBox.right < centreOf(layout);
  // Some journals set a caption beside its drawing, but a saved article never does.
  if (layout.columns === 1 && isAlone && isOffCentre && of === "figure" && !slot.line.isInArticle) return "around";
  const inside = loose.filter((line) => isWithin(space, line)).map(boxOf);
  const distance = (boxes: readonly PdfBox[]): number =>
    Math.min(heightMin, ...boxes.map((box) => -sharedHeight(box, captionBox)));
  const nearness =
    distance(inside.filter(({ top }) => top < captionBox.top)) -
    distance(inside.filter(({ top }) => top > captionBox.top));
  const hasRowsAbove = of === "table" && inside.filter(({ top }) => top > captionBox.top).length > 2;
  const convention = sum(all.filter((other) => other.of === of).map((other) => leaning(other, layout)));
  // A figure without room above its caption is more likely to consist of text than to break the convention.
  const verdict =
    of === "figure"
      ? convention
      : leaning(slot, layout) || convention || Number(hasRowsAbove) || nearness || (isCode(slot) ? -1 : 1);
  return verdict < 0 ? "below" : "above";
}

function estimate(slot: Slot, side: Side, page: Page): Estimate {
  const { layout, obstacles, loose, captions, lines } = page;
  const { space, captionBox } = slot;
  const others = captions.map((other) => other.captionBox).filter((box) => box !== captionBox);
  let top = side === "below" ? captionBox.top + padding / 2 : space.top;
  let bottom = side === "above" ? captionBox.bottom - padding / 2 : space.bottom;
  if (side === "below" && isCode(slot)) bottom = Math.min(bottom, endOfCode(slot, lines) - padding);
  // A float that consists of sentences looks like running text, and leaves no gap.
  const hasRows = loose.filter((line) => isWithin({ ...space, top, bottom }, line)).length > 1;
  const isGuessed = !hasRows && top - captionBox.top < heightMin && captionBox.bottom - bottom < heightMin;
  if (isGuessed) {
    const open = slotOf(slot, { ...page, obstacles: [] }).space;
    if (side === "below") bottom = Math.max(open.bottom, captionBox.bottom - heightUnknown);
    else top = Math.min(open.top, captionBox.top + heightUnknown);
  }
  const box = { ...space, top, bottom };
  const isLevel = (other: PdfBox): boolean => sharedHeight(other, box) > 2;
  const level = loose.filter((line) => isLevel(boxOf(line)));
  const beside = level.filter((line) => !overlapsAcross(line, box));
  const crossesGutter = level.some(({ left, right }) => left < centreOf(layout) - 2 && right > centreOf(layout) + 2);
  // A caption that is out of line with its column belongs to a row that the gutter does not divide.
  const startsColumn = [layout.left, layout.right - layout.columnWidth].some(
    (left) => Math.abs(captionBox.left - left) < 2 * padding,
  );
  const hasNeighbour = others.some((other) => overlapsAcross(other, box) && sharedHeight(other, captionBox) > -padding);
  const isOffset = !startsColumn && !isCentred(captionBox, layout) && !hasNeighbour;
  // A wide float may have a short caption: then the other column has no text of its own at this height.
  const isWide =
    !obstacles.some((other) => isLevel(other) && !overlapsAcross(other, box)) &&
    !beside.some((line) => hasBodySize(line, layout) && line.text.length > 30) &&
    (crossesGutter || beside.filter((line) => fillsColumn(line, layout)).length < 3) &&
    (crossesGutter || isOffset || (beside.length > 0 && others.every((other) => overlapsAcross(other, box))));
  return { ...slot, side, isGuessed, box: isWide ? union(box, { ...box, ...columnsOf(layout, layout) }) : box };
}

/** An algorithm's comments look like running text, but its lines are indented and follow each other closely. */
function endOfCode({ captionLines, captionBox }: Slot, page: readonly PaperLine[]): number {
  let end = captionBox.bottom;
  for (const line of page.slice(page.findLastIndex((each) => captionLines.includes(each)) + 1)) {
    if (line.left < captionBox.left + 1 || line.top > captionBox.top || end - line.top > 1.5 * line.height) break;
    end = Math.min(end, bottomOf(line));
  }
  return end;
}

/** Divides the gap between a float that hangs below its caption and one that stands on its own, after the last row. */
function withoutStacked(own: Estimate, other: Estimate, { loose }: Page): PdfBox {
  const [upper, lower] = own.line.top > other.line.top ? [own, other] : [other, own];
  if (
    upper.side !== "below" ||
    lower.side === "below" ||
    !overlapsAcross(upper.box, lower.box) ||
    sharedHeight(upper.box, lower.box) <= 0
  )
    return own.box;
  const rows = loose.filter((line) => isWithin(upper.box, line)).toSorted((a, b) => b.top - a.top);
  const start = upper.captionBox.bottom - 2 * padding;
  const end = rows.reduce((edge, row) => (row.top > edge - rowGapMax ? Math.min(edge, bottomOf(row)) : edge), start);
  const border = end - padding;
  if (end === start || border - lower.captionBox.top < heightMin) return own.box;
  return own === upper
    ? { ...own.box, bottom: Math.max(own.box.bottom, border) }
    : { ...own.box, top: Math.min(own.box.top, border) };
}

/** Extends a row by the floats that overlap it, until it cuts through none. */
function rowOf(row: readonly Estimate[], all: readonly Estimate[]): readonly Estimate[] {
  const area = row.map(({ box }) => box).reduce(union);
  const more = all.filter(
    (each) => !row.includes(each) && overlapsAcross(each.box, area) && sharedHeight(each.box, area) > heightMin,
  );
  return more.length === 0 ? row : rowOf([...row, ...more], all);
}

/** Returns the float that a link leads to. LaTeX points at the caption, which is usually below the figure. */
export const floatWithCaptionAt = (
  floats: readonly PaperFloat[],
  { page, top, left }: { readonly page: number; readonly top: number | undefined; readonly left: number },
): PaperFloat | undefined =>
  floats.find(
    ({ line, box }) =>
      line.page === page &&
      Math.abs(line.top - (top ?? Infinity)) < 1.5 * line.height &&
      (left === 0 || (left >= box.left - 2 * line.height && left <= box.right)),
  );

/** Consecutive figures with level captions may have been set side by side to share a legend, so they stay together. */
export const areTwins = (one: Caption, other: Caption): boolean =>
  one.line.page === other.line.page &&
  one.of === "figure" &&
  other.of === "figure" &&
  Math.abs(Number(one.number) - Number(other.number)) === 1 &&
  Math.abs(one.line.top - other.line.top) < one.line.height / 2;
