// Finds the edges of a figure, table or algorithm, for everything that shows or moves one. It checks the estimate from
// floats.ts against the page's ink. A cut table misleads, so a doubtful edge moves outwards and the crop says so.
import type { PaperFloat } from "../structure/floats";
import type { PdfBox } from "../../model/pdf-box";
import {
  boundsOf,
  centreOf,
  fromPdf,
  gapBetween,
  grow,
  heightOf,
  holds,
  overlaps,
  type PageBox,
  widthOf,
} from "./page-box";

export interface Crop {
  /** Includes the printed caption. */
  readonly box: PageBox;
  /** Set for a table that is narrower than its caption: the table alone. */
  readonly body?: PageBox;
  /** False if the box takes in more of the page, because an edge was not found. */
  readonly isSure: boolean;
  /** Whether the box holds other floats too. */
  readonly isShared: boolean;
}

/** A float's page, in the coordinates of its ink. */
interface Page extends Readonly<Record<keyof PaperFloat["around"], readonly PageBox[]>> {
  readonly ink: readonly PageBox[];
  readonly caption: PageBox;
  /** The float's own longer lines. */
  readonly sentences: readonly PageBox[];
}

type Direction = "above" | "below";

const border = 2;
/** How much more of the page a doubtful crop shows, above and below. */
const context = 30;
/** Taller ink is a drawing or a frame. */
const letterHeightMax = 24;
/** The blank paper that sets a float apart from a paragraph, and from anything less certain. */
const clearance = { text: 4, other: 9 };
/** Less than this beside a caption is not the float. */
const contentMin = 10;
/** The narrowest blank strip between two floats in a row. */
const stripMin = 4;
/** More text than this ends a float, whatever follows. */
const interruptionMax = 90;

const liesIn = (areas: readonly PageBox[], box: PageBox): boolean => areas.some((area) => holds(area, box));
const across = (box: PageBox): PageBox => ({ ...box, left: -Infinity, right: Infinity });
const beyond = (box: PageBox, direction: Direction): PageBox =>
  direction === "above" ? { ...box, top: -Infinity, bottom: box.top } : { ...box, top: box.bottom, bottom: Infinity };
const isRuleOf = (box: PageBox, ink: PageBox): boolean => heightOf(ink) <= 4 && widthOf(ink) > 0.6 * widthOf(box);
const hasSameEnds = (one: PageBox, other: PageBox): boolean =>
  Math.abs(one.left - other.left) + Math.abs(one.right - other.right) < 3;
const nearestFirst = (box: PageBox, others: readonly PageBox[]): readonly PageBox[] =>
  others.toSorted((one, other) => gapBetween(box, one) - gapBetween(box, other));
/** The shadow of a scanned page's edge. */
const isStreak = (box: PageBox): boolean => heightOf(box) > 300 && widthOf(box) < letterHeightMax;

/** In a scan, a few lines of text may run together into one patch. */
const isDrawing = (box: PageBox, { sentences }: Page): boolean =>
  widthOf(box) > letterHeightMax &&
  heightOf(box) > (sentences.some((line) => overlaps(box, line)) ? 3 : 1) * letterHeightMax;

/** `viewBox` and `ink` are those of the float's page, which must be upright. */
export function cropFloat(float: PaperFloat, viewBox: readonly number[], ink: readonly PageBox[]): Crop {
  const page = pageOf(float, viewBox, ink);
  const { caption } = page;
  const estimate = fromPdf(viewBox, float.box);
  const area = float.isGuessed ? { ...estimate, top: caption.top, bottom: caption.bottom } : estimate;
  const own = page.ink.filter((box) => holds(area, box) || overlaps(grow(area, -clearance.other), box));
  let box = withCrossingInk(boundsOf([caption, ...own]), page);
  let isSure = true;
  let isRuled = false;
  for (const direction of float.side === "around" ? (["above", "below"] as const) : [float.side]) {
    const rule = float.of === "algorithm" && !float.sharesRow ? closingRule(direction, page) : undefined;
    isRuled ||= rule !== undefined;
    if (rule) box = direction === "below" ? { ...box, bottom: rule.bottom } : { ...box, top: rule.top };
    const further = rule
      ? []
      : doubtfulInk({ ...box, left: estimate.left, right: estimate.right }, box, direction, page);
    // A frame around all of it removes the doubt.
    isSure &&= further.length <= 1 && further.every((each) => isDrawing(each, page));
    const strays = rule ? [] : partsBeyondText(float, box, direction, page);
    isSure &&= strays.length === 0;
    box = withCrossingInk(boundsOf([box, ...further, ...strays, ...(rule ? [rule] : [])]), page);
  }
  const beside = unclaimedBeside(box, page);
  const isBesideCaption = float.side === "around" && widthOf(box) >= 1.5 * widthOf(caption);
  if (heightOf(box) < heightOf(caption) + contentMin && !isBesideCaption)
    return { box: grow(boundsOf([caption, ...page.ink]), border), isSure: false, isShared: page.captions.length > 0 };
  box = withCrossingInk(boundsOf([box, ...beside]), page);
  const isFramed = (line: PageBox): boolean => page.ink.some((each) => isDrawing(each, page) && holds(each, line));
  const hasProse = !isRuled && page.text.filter((line) => holds(box, line) && !isFramed(line)).length > 1;
  if (!isSure || hasProse || beside.length > 0 || cutsNeighbour(float, box, page)) {
    const { top, bottom } = boundsOf([box, ...page.ink]);
    const withLines = boundsOf([box, ...page.text.filter((line) => holds(box, line))]);
    const more = {
      ...withLines,
      top: Math.max(box.top - context, top),
      bottom: Math.min(box.bottom + context, bottom),
    };
    return { box: grow(more, border), isSure: false, isShared: page.captions.some((other) => holds(more, other)) };
  }
  const alone = withoutNeighbours(box, page);
  const isShared = page.captions.some((other) => holds(alone, other)) || (float.sharesRow && alone === box);
  const body = float.of === "table" && !isShared ? bodyOf(alone, page) : undefined;
  return { box: grow(alone, border), isSure, isShared, ...(body && { body: grow(body, border) }) };
}

/** Returns what a crop holds besides its caption, if that is clearly narrower. */
function bodyOf(box: PageBox, { ink, caption }: Page): PageBox | undefined {
  const own = ink.filter((each) => holds(box, each) && !holds(across(caption), each));
  return own.length > 0 && widthOf(boundsOf(own)) < 0.88 * widthOf(box) ? boundsOf(own) : undefined;
}

function pageOf(
  { around, captionBox, content }: PaperFloat,
  viewBox: readonly number[],
  ink: readonly PageBox[],
): Page {
  const convert = (boxes: readonly PdfBox[]): readonly PageBox[] => boxes.map((box) => fromPdf(viewBox, box));
  return {
    text: convert(around.text),
    indented: convert(around.indented),
    headings: convert(around.headings),
    smallPrint: convert(around.smallPrint),
    cells: convert(around.cells),
    floats: convert(around.floats),
    captions: convert(around.captions),
    sentences: convert(
      content.flatMap((line) => (line.text.length > 25 ? { ...line, bottom: line.top - line.height } : [])),
    ),
    caption: fromPdf(viewBox, captionBox),
    ink: ink.filter((box) => !isStreak(box)),
  };
}

/** Grows a box until its edges cross no drawing and no word, other than the running text that may touch it. */
function withCrossingInk(box: PageBox, page: Page): PageBox {
  const isText = (each: PageBox): boolean => heightOf(each) < letterHeightMax && liesIn(page.text, each);
  const grown = boundsOf([box, ...page.ink.filter((each) => overlaps(grow(box, -1), each) && !isText(each))]);
  return widthOf(grown) > widthOf(box) || heightOf(grown) > heightOf(box) ? withCrossingInk(grown, page) : box;
}

/** An algorithm that is ruled off from its caption ends with a rule of that length, even if it reads like prose. */
function closingRule(direction: Direction, { ink, caption, captions, floats }: Page): PageBox | undefined {
  const ahead = (box: PageBox): boolean => overlaps(beyond(grow(caption, -3), direction), box);
  const [first, ...rest] = nearestFirst(
    caption,
    ink.filter((box) => isRuleOf(caption, box) && ahead(box)),
  );
  if (!first || gapBetween(first, caption) > clearance.other) return undefined;
  const reach = Math.min(...captions.filter(ahead).map((box) => gapBetween(caption, box) - clearance.other));
  return rest.findLast(
    (rule) => hasSameEnds(rule, first) && gapBetween(caption, rule) < reach && !liesIn(floats, rule),
  );
}

/** Returns the ink beyond one edge that may still belong to the float. `column` is `box` at its columns' width. */
function doubtfulInk(column: PageBox, box: PageBox, direction: Direction, page: Page): readonly PageBox[] {
  const ahead = nearestFirst(
    column,
    page.ink.filter((each) => holds(beyond(column, direction), each) && widthOf(each) > 3),
  );
  const [next] = ahead;
  if (!next) return [];
  const isOnLine = (lines: readonly PageBox[], each: PageBox): boolean =>
    lines.some((line) => holds(grow(line, 2), each));
  const isOtherFloat = (each: PageBox): boolean => liesIn(page.floats, each) || isOnLine(page.captions, each);
  const isText = (each: PageBox): boolean => isOnLine(page.text, each);
  const until = (stops: (each: PageBox) => boolean): readonly PageBox[] => {
    const stop = ahead.find(stops);
    return stop
      ? ahead.filter((each) => !overlaps(across(stop), each) && gapBetween(column, each) < gapBetween(column, stop))
      : ahead;
  };
  const gap = gapBetween(column, next);
  if (heightOf(box) < heightOf(page.caption) + contentMin) {
    if (heightOf(next) > 2 * letterHeightMax && widthOf(next) > 0.6 * widthOf(column)) return [next];
    return until(isOtherFloat);
  }
  const edge = beyond(box, direction);
  const isDrawn = page.ink.some(
    (each) =>
      holds(box, each) &&
      (isDrawing(each, page)
        ? gapBetween(each, edge) < 2 * letterHeightMax
        : isRuleOf(box, each) && gapBetween(each, edge) < clearance.text && gap > clearance.text),
  );
  if (isOtherFloat(next)) return [];
  if (isText(next)) return isDrawn || gap >= clearance.text ? [] : until(isOtherFloat);
  const isSetOff = isOnLine(page.indented, next)
    ? isDrawn
    : gap >= clearance.other || (isDrawn && isOnLine(page.headings, next));
  return isSetOff ? [] : until((each) => isText(each) || isOtherFloat(each));
}

/** A few sentences may lie within a float. Returns the drawings, rules and rows past them that no other float has. */
function partsBeyondText({ of }: PaperFloat, box: PageBox, direction: Direction, page: Page): readonly PageBox[] {
  const isAhead = (each: PageBox): boolean => holds(beyond(box, direction), each);
  const stops = [...page.floats, ...page.captions, ...page.headings].filter((each) =>
    overlaps(beyond(grow(box, -2), direction), each),
  );
  const reach = Math.min(...stops.map((each) => gapBetween(box, each) - clearance.other));
  const rules = of === "table" ? page.ink.filter((each) => holds(box, each) && isRuleOf(box, each)) : [];
  const isPart = (each: PageBox): boolean =>
    isDrawing(each, page)
      ? widthOf(each) > widthOf(box) / 3 &&
        ![...page.text, ...page.indented, ...page.smallPrint].some((line) => holds(each, line))
      : isRuleOf(box, each) && rules.some((rule) => hasSameEnds(rule, each));
  const isClosed = page.ink.some(
    (each) =>
      holds(box, each) &&
      widthOf(each) > 0.6 * widthOf(box) &&
      (isRuleOf(box, each) || isDrawing(each, page)) &&
      gapBetween(each, beyond(box, direction)) < clearance.text,
  );
  const parts = [
    ...page.ink.filter((each) => isAhead(each) && isPart(each)),
    ...(of === "table" && !isClosed ? page.cells.filter(isAhead) : []),
  ].filter((each) => gapBetween(box, each) < reach);
  return parts.some((each) => gapBetween(box, each) < interruptionMax) ? parts : [];
}

/** Whether the half of a crop that its caption leaves empty runs on past the caption, as an unrecognised table may. */
function cutsNeighbour({ side }: PaperFloat, box: PageBox, page: Page): boolean {
  const middle = (box.left + box.right) / 2;
  const { caption } = page;
  if (side === "around" || (caption.left < middle && caption.right > middle)) return false;
  const half = caption.right <= middle ? { ...box, left: middle } : { ...box, right: middle };
  const past = beyond(half, side === "above" ? "below" : "above");
  const claimed = [...page.text, ...page.indented, ...page.headings, ...page.floats, ...page.captions];
  const isNearEdge = (each: PageBox): boolean => gapBetween(each, past) < letterHeightMax && widthOf(each) > 3;
  const near = page.ink.filter((each) => isNearEdge(each) && !claimed.some((area) => holds(grow(area, 2), each)));
  const levelWithCaption = { ...half, top: caption.top - clearance.text, bottom: caption.bottom + clearance.text };
  return (
    near.some((each) => overlaps(levelWithCaption, each)) &&
    near.some((each) => holds(past, each) && gapBetween(half, each) < letterHeightMax)
  );
}

/** Returns the ink beside a float, on each side that has neither prose nor another float at that height. */
function unclaimedBeside(box: PageBox, page: Page): readonly PageBox[] {
  const claimed = [...page.text, ...page.indented, ...page.headings, ...page.smallPrint, ...page.floats];
  return [
    { ...box, left: -Infinity, right: box.left },
    { ...box, left: box.right, right: Infinity },
  ].flatMap((side) => {
    const ink = page.ink.filter((each) => holds(side, each) && widthOf(each) > 3);
    const isClaimed = claimed.some((each) => overlaps(side, { ...centreOf(each), top: each.top, bottom: each.bottom }));
    return isClaimed || ink.length === 0 || widthOf(boundsOf(ink)) < 2 * letterHeightMax ? [] : ink;
  });
}

/** Takes a float out of its row, if one clear blank strip runs down between its caption and each neighbour's. */
function withoutNeighbours(row: PageBox, { ink, caption, captions }: Page): PageBox {
  const others = nearestFirst(
    caption,
    captions.filter((other) => holds(row, other)),
  );
  if (others.length === 0 || others.some(({ left, right }) => left < caption.right && right > caption.left)) return row;
  const inside = [caption, ...others, ...ink.filter((box) => holds(row, box))].toSorted((a, b) => a.left - b.left);
  const stripBetween = (from: number, to: number): number | undefined => {
    let edge = from;
    const strips = inside.flatMap(({ left, right }) => {
      const width = left - edge;
      edge = Math.max(edge, right);
      return left <= to && width >= stripMin ? [{ middle: left - width / 2, width }] : [];
    });
    const [widest, second] = strips.toSorted((one, other) => other.width - one.width);
    return widest && widest.width > 1.5 * (second?.width ?? 0) ? widest.middle : undefined;
  };
  const before = others.find(({ right }) => right <= caption.left);
  const after = others.find(({ left }) => left >= caption.right);
  const left = before ? stripBetween(before.right, caption.left) : row.left;
  const right = after ? stripBetween(caption.right, after.left) : row.right;
  if (left === undefined || right === undefined) return row;
  return boundsOf(inside.filter((box) => holds({ ...row, left, right }, box)));
}
