// Rectangles on a page as it is displayed: in PDF units, measured from its upper left corner.

export interface PageBox {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export const widthOf = ({ left, right }: PageBox): number => right - left;
export const heightOf = ({ top, bottom }: PageBox): number => bottom - top;

export const grow = ({ left, top, right, bottom }: PageBox, by: number): PageBox => ({
  left: left - by,
  top: top - by,
  right: right + by,
  bottom: bottom + by,
});

export const overlaps = (a: PageBox, b: PageBox): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

const union = (a: PageBox, b: PageBox): PageBox => ({
  left: Math.min(a.left, b.left),
  top: Math.min(a.top, b.top),
  right: Math.max(a.right, b.right),
  bottom: Math.max(a.bottom, b.bottom),
});

/** The boxes must overlap. */
export const intersection = (a: PageBox, b: PageBox): PageBox => ({
  left: Math.max(a.left, b.left),
  top: Math.max(a.top, b.top),
  right: Math.min(a.right, b.right),
  bottom: Math.min(a.bottom, b.bottom),
});

/** There must be at least one box. */
export const boundsOf = (boxes: readonly PageBox[]): PageBox => boxes.reduce(union);

export const pointBox = (x: number, y: number): PageBox => ({ left: x, top: y, right: x, bottom: y });
export const centreOf = ({ left, top, right, bottom }: PageBox): PageBox =>
  pointBox((left + right) / 2, (top + bottom) / 2);

/** Returns the width of the gap between two boxes, along the axis on which it is wider; 0 if they touch. */
export const gapBetween = (a: PageBox, b: PageBox): number =>
  Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom, 0);

/** Whether `outer` contains the centre of `inner`. */
export const holds = (outer: PageBox, inner: PageBox): boolean => gapBetween(outer, centreOf(inner)) === 0;

/** Converts a box in PDF coordinates. `viewBox` is an upright page's visible area: left, bottom, right and top. */
export const fromPdf = ([x = 0, , , y = 0]: readonly number[], { left, top, right, bottom }: PageBox): PageBox => ({
  left: left - x,
  top: y - top,
  right: right - x,
  bottom: y - bottom,
});
