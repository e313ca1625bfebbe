/** A rectangle in PDF units. `top` is greater than `bottom`. */
export interface PdfBox {
  readonly left: number;
  readonly bottom: number;
  readonly right: number;
  readonly top: number;
}

export const areaOf = ({ left, right, top, bottom }: PdfBox): number =>
  Math.max(right - left, 0) * Math.max(top - bottom, 0);

export const sharedArea = (one: PdfBox, other: PdfBox): number =>
  areaOf({
    left: Math.max(one.left, other.left),
    right: Math.min(one.right, other.right),
    top: Math.min(one.top, other.top),
    bottom: Math.max(one.bottom, other.bottom),
  });
