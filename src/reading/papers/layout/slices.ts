// Cuts a page into rectangles that are read from top to bottom, one after another. Cuts are made only through blank
// paper, and nothing is left out except running heads and page numbers. In case of doubt, the page stays whole.
import { boundsOf, gapBetween, grow, heightOf, holds, overlaps, type PageBox, widthOf } from "./page-box";

export interface PageContent {
  readonly height: number;
  /** The bounds of everything that is drawn, text included. See `inkBoxes`. */
  readonly ink: readonly PageBox[];
  /** Every piece of horizontal text, in file order. A cut must not slip through the space between two words. */
  readonly text: readonly PageBox[];
  /** The lines of running text, in the order of the file. They decide where to cut, but never what to keep. */
  readonly prose: readonly PageBox[];
  /** Figures and tables. One that spans both columns stays in one piece, even if its halves look like text. */
  readonly floats: readonly PageBox[];
  /** The text of running heads and page numbers. */
  readonly heads: readonly PageBox[];
  /** Text that runs up or down the page. */
  readonly sideways: readonly PageBox[];
  /** The approximate centre line between two columns; undefined in a paper with one. */
  readonly middle: number | undefined;
}

export interface Slice extends PageBox {
  /** `wide` spans both columns, `page` is a page that stays whole, and `stamp` is a sideways line in the margin. */
  readonly kind: "left" | "right" | "wide" | "page" | "stamp" | "footnotes" | "float";
}

/** How far from `middle` the gutter may lie. */
const gutterReach = 30;
/** The blank paper that a cut needs on either side: down the gutter, and across the page. */
const clearance = { down: 2, across: 1 };
/** Lines of one paragraph are closer together than this. */
const blockGapMin = 6;
/** A stretch of the page is read in columns only if one of them has this many lines of running text. */
const proseLinesMin = 3;
/** Running heads lie within this share of the page's height from its edge. */
const headZone = 0.2;
const stamp = { lengthMin: 100, gapMin: 8 };
const emblemReach = 40;
/** A figure that takes more of the page's height is easier to read in its columns than at half its size. */
const wideFloatShareMax = 0.6;
/** A table's rule is at least this long, and with the letters that it touches at most this tall. */
const overhang = { ruleMin: 100, heightMax: 24 };
export const slicePadding = 3;

const crosses = ({ left, right }: PageBox, x: number): boolean =>
  left < x + clearance.down && right > x - clearance.down;

/** Returns the page's slices in reading order; none for a blank page. */
export function slicePage(page: PageContent): readonly Slice[] {
  const stamps = findStamps(page);
  const ink = page.ink.filter((box) => !stamps.some((each) => overlaps(each, box)));
  const rows = withoutHeads(rowsOf(ink), page);
  const whole: readonly Slice[] = rows.length === 0 ? [] : [{ ...boundsOf(rows), kind: "page" }];
  const shrunkLines = (slices: readonly Slice[]): number =>
    page.prose.filter((line) => slices.some((slice) => slice.kind === "wide" && holds(slice, line))).length;
  const usual = inColumns(rows, page);
  const other = !usual || shrunkLines(usual) > 0 ? besideOverhang(rows, page) : undefined;
  const body =
    (other && usual && shrunkLines(usual) - shrunkLines(other) < proseLinesMin ? usual : other) ?? usual ?? whole;
  const isTangled = stamps.some((each) => body.some((part) => overlaps(each, part)));
  return isTangled ? slicePage({ ...page, sideways: [] }) : padded([...stamps, ...body]);
}

/** Ink between two blank strips that run right across the page. */
interface Row extends PageBox {
  readonly ink: readonly PageBox[];
}

export function rowsOf(ink: readonly PageBox[]): readonly Row[] {
  const groups: PageBox[][] = [];
  let bottom = -Infinity;
  for (const box of ink.toSorted((a, b) => a.top - b.top)) {
    if (box.top >= bottom + 2 * clearance.across) groups.push([]);
    groups.at(-1)?.push(box);
    bottom = Math.max(bottom, box.bottom);
  }
  return groups.map((group) => ({ ...boundsOf(group), ink: group }));
}

/** A long sideways line beside everything else, such as an archive's number, would block every cut across the page. */
function findStamps({ ink, prose, sideways }: PageContent): readonly Slice[] {
  return sideways.flatMap((text): readonly Slice[] => {
    const own = ink.filter((box) => overlaps(grow(text, slicePadding), box));
    if (heightOf(text) < stamp.lengthMin || own.length === 0 || own.length === ink.length) return [];
    const bounds = boundsOf(own);
    const level = ink.filter((box) => !own.includes(box) && box.bottom > bounds.top && box.top < bounds.bottom);
    const beside = [...level, ...prose];
    const isApart =
      beside.every(({ left }) => left > bounds.right + stamp.gapMin) ||
      beside.every(({ right }) => right < bounds.left - stamp.gapMin);
    return isApart && widthOf(bounds) < 2 * widthOf(text) ? [{ ...bounds, kind: "stamp" }] : [];
  });
}

/** Drops the outermost rows if they hold nothing but a running head and its rule, and stand clear of the rest. */
function withoutHeads(rows: readonly Row[], { heads, height }: PageContent): readonly Row[] {
  const isText = (box: PageBox): boolean =>
    heads.some((head) => heightOf(box) < Math.max(16, heightOf(head)) && holds(grow(head, 2), box));
  const isRule = (box: PageBox): boolean => heightOf(box) <= 3 && widthOf(box) > 200;
  // A logo or an emoji in the head is drawn, not typeset, and a scan may have misread the page number.
  const isEmblem = (box: PageBox): boolean =>
    heightOf(box) < 16 && widthOf(box) < 24 && heads.some((head) => gapBetween(head, box) < emblemReach);
  const isHead = ({ top, bottom, ink }: Row): boolean =>
    (bottom < headZone * height || top > (1 - headZone) * height) &&
    ink.some(isText) &&
    ink.every((box) => isText(box) || isRule(box) || isEmblem(box));
  const count = (inwards: readonly Row[]): number => {
    const first = inwards.findIndex((row) => !isHead(row));
    const head = inwards[first - 1];
    const next = inwards[first];
    const further = inwards[first + 1];
    if (!head || !next) return 0;
    // A table's rule is close to its cells.
    const isOwnRule = isRule(next) && gapBetween(head, next) < 20 && further && gapBetween(next, further) > blockGapMin;
    return isOwnRule ? first + 1 : gapBetween(head, next) >= blockGapMin ? first : 0;
  };
  return rows.slice(count(rows), rows.length - count(rows.toReversed()));
}

/** Returns the position near `middle` that the least ink crosses; the centre of the range if there are several. */
function findGutter(ink: readonly PageBox[], middle: number): number {
  const places = Array.from({ length: 2 * gutterReach + 1 }, (_, at) => Math.round(middle) - gutterReach + at);
  const costs = places.map((x) =>
    rowsOf(ink.filter((box) => crosses(box, x))).reduce((sum, row) => sum + heightOf(row), 0),
  );
  const least = Math.min(...costs);
  const best = places.filter((_, at) => costs[at] === least);
  return best[best.length >> 1] ?? middle;
}

/** A table or a line that is too wide for the left column may fill the gutter. Cuts along the right column instead. */
function besideOverhang(rows: readonly Row[], page: PageContent): readonly Slice[] | undefined {
  const { middle = Infinity, prose, text } = page;
  const right = prose.filter(({ left }) => left > middle - gutterReach);
  const edge = Math.floor(Math.min(...right.map(({ left }) => left))) - 1;
  const isCut = (box: PageBox): boolean => box.left < edge && box.right > edge;
  const isLevel = (one: PageBox, other: PageBox): boolean => one.top < other.bottom && other.top < one.bottom;
  // The end of a rule may reach under the other column's text, but a word or a drawing must stay whole.
  const isRule = (box: PageBox): boolean =>
    box.left < edge - overhang.ruleMin &&
    heightOf(box) <= overhang.heightMax &&
    right.some((line) => isLevel(grow(line, blockGapMin), box)) &&
    !text.some((word) => isCut(word) && isLevel(word, box));
  const parted = (box: PageBox): readonly PageBox[] =>
    isCut(box) && isRule(box)
      ? [
          { ...box, right: edge },
          { ...box, left: edge },
        ]
      : [box];
  return right.length < proseLinesMin
    ? undefined
    : splitAt(
        edge,
        isCut,
        rows.map((row) => ({ ...row, ink: row.ink.flatMap(parted) })),
        page,
      );
}

const solidsIn = (rows: readonly Row[], text: readonly PageBox[]): readonly PageBox[] => [
  ...rows.flatMap(({ ink }) => ink),
  ...text.filter((box) => rows.some((row) => holds(row, box))),
];

function inColumns(rows: readonly Row[], page: PageContent): readonly Slice[] | undefined {
  if (page.middle === undefined) return undefined;
  const gutter = findGutter(solidsIn(rows, page.text), page.middle);
  return splitAt(gutter, (box) => crosses(box, gutter), rows, page);
}

/** Returns undefined if the page has no columns, or if it is not clear where they begin and end. */
function splitAt(
  gutter: number,
  isBridge: (box: PageBox) => boolean,
  rows: readonly Row[],
  { text, prose, floats, height }: PageContent,
): readonly Slice[] | undefined {
  const bridges = solidsIn(rows, text).filter(isBridge);
  const wideFloats = floats.filter(
    (box) =>
      Math.min(gutter - box.left, box.right - gutter) > 2 * gutterReach && heightOf(box) < wideFloatShareMax * height,
  );
  const isInFloat = (box: PageBox): boolean => wideFloats.some((float) => holds(float, box));
  const lines = prose.filter((line) => !isBridge(line) && !isInFloat(line));
  const isWide = (row: Row): boolean => row.ink.every(isInFloat) || bridges.some((box) => holds(row, box));
  const linesIn = (row: Row): readonly PageBox[] => lines.filter((line) => holds(row, line));
  const hasText = (row: Row | undefined): boolean => row !== undefined && linesIn(row).length > 0;
  // One overlong line in the midst of the text must not be taken for a figure that divides the page.
  if (rows.some((row) => isWide(row) && hasParagraphs(linesIn(row), bridges))) return undefined;
  const gapAbove = (at: number): number => (rows[at]?.top ?? Infinity) - (rows[at - 1]?.bottom ?? -Infinity);
  /** Whether a row is the short last line of a caption that spans the page. */
  const endsCaption = (row: Row, at: number): boolean =>
    rows.slice(Math.max(at - 1, 0), at).some(isWide) &&
    row.right < gutter &&
    linesIn(row).length === 1 &&
    gapAbove(at) < blockGapMin &&
    gapAbove(at + 1) >= blockGapMin;
  /** Parts of a wide figure need not cross the gutter, so it reaches as far as the widest gap before the text. */
  const widestGap = (from: number, to: number): number =>
    Array.from({ length: to - from + 1 }, (_, at) => from + at).reduce((a, b) => (gapAbove(b) > gapAbove(a) ? b : a));
  const onSide = (boxes: readonly PageBox[], side: "left" | "right"): readonly PageBox[] =>
    boxes.filter(({ left }) => (side === "left" ? left < gutter : left >= gutter));

  /** Authors may stand side by side, clear of the gutter. Unlike a right column, they precede the left in the file. */
  const bylineRows = (opening: readonly Row[], firstLine: PageBox | undefined): number => {
    const bodyAt = text.findIndex((box) => firstLine && holds(firstLine, box));
    const early = onSide(text.slice(0, Math.max(bodyAt, 0)), "right");
    return opening.findLastIndex((row) => early.some((box) => holds(row, box))) + 1;
  };

  const result: Slice[] = [];
  const add = (kind: Slice["kind"], ink: readonly PageBox[]): void => {
    if (ink.length > 0) result.push({ ...boundsOf(ink), kind });
  };
  let done = 0;
  for (let start = 0, end = 0; start < rows.length; start = end + 1) {
    end = rows.findIndex((row, at) => at >= start && (isWide(row) || endsCaption(row, at)));
    if (end < 0) end = rows.length;
    const stretch = rows.slice(start, end);
    const own = stretch.flatMap(linesIn);
    if (Math.max(onSide(own, "left").length, onSide(own, "right").length) < proseLinesMin) continue;
    const opening = stretch.slice(0, stretch.findIndex(hasText));
    const byline = done === 0 && start > 0 ? bylineRows(opening, onSide(own, "left")[0]) : 0;
    const from = widestGap(start + byline, start + opening.length);
    const to = widestGap(start + stretch.findLastIndex(hasText) + 1, end);
    const cutsParagraph = (at: number, outer: number): boolean => gapAbove(at) < blockGapMin && hasText(rows[outer]);
    if (cutsParagraph(from, from - 1) || cutsParagraph(to, to)) return undefined;
    const ink = rows.slice(from, to).flatMap((row) => row.ink);
    add("wide", rows.slice(done, from));
    for (const side of ["left", "right"] as const) add(side, onSide(ink, side));
    done = to;
  }
  add("wide", rows.slice(done));
  return done > 0 ? inFlowOrder(result, lines) : undefined;
}

/** Whether a row that spans the page is mostly columns of text, which something has bridged. */
function hasParagraphs(lines: readonly PageBox[], bridges: readonly PageBox[]): boolean {
  const isClear = (line: PageBox): boolean =>
    !bridges.some(({ top, bottom }) => line.bottom > top && line.top < bottom);
  return lines.filter(isClear).length >= 2 * proseLinesMin;
}

/** Around a figure in mid-page, some papers finish the left column first. The file's own order tells which do. */
function inFlowOrder(parts: readonly Slice[], lines: readonly PageBox[]): readonly Slice[] {
  const [, lowerLeft] = parts.filter(({ kind }) => kind === "left");
  const upperRight = parts.find(({ kind }) => kind === "right");
  if (!lowerLeft || !upperRight || upperRight.top > lowerLeft.top) return parts;
  const placesIn = (part: Slice): readonly number[] => lines.flatMap((line, at) => (holds(part, line) ? [at] : []));
  const lower = placesIn(lowerLeft);
  const upper = placesIn(upperRight);
  if (!((lower[lower.length >> 1] ?? Infinity) < (upper[upper.length >> 1] ?? -1))) return parts;
  const isLater = (part: Slice): boolean => part.kind === "right" || (part.kind === "wide" && part === parts.at(-1));
  return [...parts.filter((part) => !isLater(part)), ...parts.filter(isLater)];
}

/** Adds a blank border to each slice, at most half of the way to its neighbours. */
function padded(parts: readonly Slice[]): readonly Slice[] {
  return parts.map((part) => {
    const room = parts.filter((other) => other !== part).map((other) => gapBetween(part, other) / 2);
    return { ...grow(part, Math.min(slicePadding, ...room)), kind: part.kind };
  });
}
