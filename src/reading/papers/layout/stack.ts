// Arranges the parts of a page for display, and maps between the page and that arrangement. Lengths are in PDF units.
import { clamp } from "#base/numbers";
import type { Size } from "#simulator/views/draw/geometry";
import { centreOf, gapBetween, heightOf, intersection, overlaps, type PageBox, pointBox, widthOf } from "./page-box";
import type { Slice } from "./slices";

/** The heights on the page at which a slice's pixels and its text are divided. They differ most in a scan. */
export interface Cut {
  readonly at: number;
  readonly textAt: number;
}

/** Room for a note. Its height is in the stack. */
export interface Gap extends Cut {
  readonly id: string;
  readonly height: number;
}

/** A slice, the position of its upper left corner in the stack, and the factor by which it is shrunk to fit. */
export interface StackPart {
  readonly slice: Slice;
  readonly x: number;
  readonly y: number;
  readonly scale: number;
  /** From top to bottom. */
  readonly gaps?: readonly Gap[];
}

export interface Stack extends Size {
  /** False if the page is shown in one piece, at most shifted and shrunk. */
  readonly isCut: boolean;
  /** From top to bottom. There is at least one. */
  readonly parts: readonly [StackPart, ...StackPart[]];
}

/** The space above and below each kind of slice. A column's sentences run straight on into the next. */
const spaces: Readonly<Record<Slice["kind"], number>> = {
  left: 0,
  right: 0,
  page: 0,
  footnotes: 3,
  float: 9,
  wide: 9,
  stamp: 9,
};
/** A slice that is shown smaller than this is offered at full size, by a button in the space above it. */
export const legibleScale = 0.85;
const buttonSpace = 18;
/** The least margin beside a slice. Anything too wide uses up the rest of the margin before it shrinks. */
export const marginMin = 4;
/** The share of the width that a stamp may take, once it is laid on its side. */
const stampShare = 0.6;
/** A link's destination is the upper left corner of its text, and often lies this far outside it. */
const destinationSlack = 4;

/** Shows the page between `left` and `right` at `width`, shrinking it if necessary. */
export function cropPage(page: Size, left = 0, right = page.width, width = right - left): Stack {
  const scale = Math.min(1, width / (right - left));
  const slice: Slice = { kind: "page", left, right, top: 0, bottom: page.height };
  const part = { slice, scale, x: (width - scale * (right - left)) / 2, y: 0 };
  return { isCut: false, width, height: scale * page.height, parts: [part] };
}

/** Stacks slices in a column of the given width. Returns undefined if there are none. */
export function stackSlices(slices: readonly Slice[], width: number): Stack | undefined {
  let height = 0;
  const [first, ...rest] = slices.map((slice): StackPart => {
    const isStamp = slice.kind === "stamp";
    const [across, down] = isStamp ? [heightOf(slice), widthOf(slice)] : [widthOf(slice), heightOf(slice)];
    const scale = Math.min(1, (isStamp ? stampShare * width : width - 2 * marginMin) / across);
    const space = spaces[slice.kind];
    const y = height + (scale < legibleScale ? buttonSpace : space);
    height = y + scale * down + space;
    return { slice, scale, y, x: (width - scale * across) / 2 };
  });
  return first && { isCut: true, width, height, parts: [first, ...rest] };
}

const totalHeight = (gaps: readonly Gap[]): number => gaps.reduce((sum, { height }) => sum + height, 0);

/** Opens gaps in a stack that has none, and moves everything below them down. */
export function withGaps(stack: Stack, gapsIn: (part: StackPart) => readonly Gap[]): Stack {
  let added = 0;
  const open = (part: StackPart): StackPart => {
    const gaps = gapsIn(part).toSorted((one, other) => one.at - other.at);
    const y = part.y + added;
    added += totalHeight(gaps);
    return { ...part, y, gaps };
  };
  const [first, ...rest] = stack.parts;
  const parts = [open(first), ...rest.map(open)] as const;
  return { ...stack, parts, height: stack.height + added };
}

/** Returns where each of a part's gaps begins in the stack. */
export const placedGaps = ({ slice, y, scale, gaps = [] }: StackPart): readonly (Gap & { readonly y: number })[] =>
  gaps.map((gap, at) => ({ ...gap, y: y + scale * (gap.at - slice.top) + totalHeight(gaps.slice(0, at)) }));

/** Returns the unbroken strips of a part, which lie between its gaps. */
export function stripsOf(part: StackPart): readonly StackPart[] {
  const { slice, x, scale } = part;
  const starts = [{ at: slice.top, y: part.y, height: 0 }, ...placedGaps(part)];
  return starts.flatMap(({ at: top, y, height }, index) => {
    const bottom = starts[index + 1]?.at ?? slice.bottom;
    return bottom > top ? [{ slice: { ...slice, top, bottom }, x, y: y + height, scale }] : [];
  });
}

/** Returns the part that holds the centre of a box, or else the nearest one. */
export function partAt({ parts }: Stack, box: PageBox): StackPart {
  const centre = centreOf(box);
  const inside = pointBox(centre.left + destinationSlack, centre.top + destinationSlack);
  const distance = ({ slice }: StackPart): number =>
    slice.kind === "stamp" ? Infinity : gapBetween(slice, centre) === 0 ? -1 : gapBetween(slice, inside);
  return parts.reduce((best, part) => (distance(part) < distance(best) ? part : best));
}

/** Converts a box on the page to the stack, as if all of it lay in one part. */
export function placeIn({ slice, x, y, scale, gaps = [] }: StackPart, { left, top, right, bottom }: PageBox): PageBox {
  const drop = (level: number): number =>
    gaps.reduce((sum, { textAt, height }) => (textAt < level ? sum + height : sum), 0);
  // A line's box is taller than its ink, and may reach across the cut above or below it.
  const inside = top + destinationSlack;
  return {
    left: x + scale * (left - slice.left),
    top: y + scale * (top - slice.top) + drop(inside),
    right: x + scale * (right - slice.left),
    bottom: y + scale * (bottom - slice.top) + drop(Math.max(inside, bottom - destinationSlack)),
  };
}

/** Converts a box on the page to the stack. In a cut page, it is clipped to the part that holds its centre. */
export function toStack(stack: Stack, box: PageBox): PageBox {
  const part = partAt(stack, box);
  return placeIn(part, stack.isCut ? clampTo(part.slice, box) : box);
}

/** Returns the pieces into which the stack cuts a box. */
export const piecesInStack = ({ parts }: Stack, box: PageBox): readonly PageBox[] =>
  parts
    .flatMap(stripsOf)
    .filter(({ slice }) => slice.kind !== "stamp" && overlaps(slice, box))
    .map((part) => placeIn(part, intersection(part.slice, box)));

/** Converts a box in the stack to the page. In a cut page, it is clipped to the part at or below its centre. */
export function fromStack({ parts, isCut }: Stack, box: PageBox): PageBox {
  const upright = parts.filter(({ slice }) => slice.kind !== "stamp");
  const endOf = ({ slice, y, scale, gaps = [] }: StackPart): number => y + scale * heightOf(slice) + totalHeight(gaps);
  const part = upright.find((each) => endOf(each) > centreOf(box).top) ?? upright.at(-1) ?? parts[0];
  const { slice, x, scale } = part;
  const onPage = {
    left: slice.left + (box.left - x) / scale,
    top: levelOnPage(part, box.top),
    right: slice.left + (box.right - x) / scale,
    bottom: levelOnPage(part, box.bottom),
  };
  return isCut ? clampTo(slice, onPage) : onPage;
}

/** A height in a gap belongs to the line above it, which therefore stays in place while the gap grows. */
function levelOnPage(part: StackPart, y: number): number {
  const passed = placedGaps(part).filter((gap) => gap.y + gap.height <= y);
  const limit = (part.gaps?.[passed.length]?.textAt ?? Infinity) - destinationSlack - 0.1;
  return Math.min(part.slice.top + (y - part.y - totalHeight(passed)) / part.scale, limit);
}

export const clampTo = (limit: PageBox, { left, top, right, bottom }: PageBox): PageBox => ({
  left: clamp(left, limit.left, limit.right),
  top: clamp(top, limit.top, limit.bottom),
  right: clamp(right, limit.left, limit.right),
  bottom: clamp(bottom, limit.top, limit.bottom),
});
