// Pages with text and ink but no PDF. Each piece of text prints as a bar from its ascenders to its baseline.
import { inkBoxes, inkRows } from "#reading/papers/layout/ink";
import { fromPdf, type PageBox } from "#reading/papers/layout/page-box";
import type { TextPiece } from "#reading/papers/text/text-piece";

export const viewBox = [0, 0, 612, 792] as const;

export const printOf = ({ x, y, width, height }: TextPiece): PageBox => drawing(x, y, width, 0.7 * height);

/** Takes the lower left corner in PDF coordinates. */
export const drawing = (x: number, y: number, width: number, height: number): PageBox =>
  fromPdf(viewBox, {
    left: Math.round(x),
    right: Math.round(x + width),
    bottom: Math.round(y),
    top: Math.round(y + height),
  });

export function inkOn(pieces: readonly TextPiece[], drawings: readonly PageBox[] = []) {
  const [, , width, height] = viewBox;
  const levels = new Uint8ClampedArray(width * height);
  for (const { left, top, right, bottom } of [...pieces.map(printOf), ...drawings])
    for (let y = top; y < bottom; y++) levels.fill(255, width * y + left, width * y + right);
  return { boxes: inkBoxes({ levels, width, height }), rows: inkRows({ levels, width, height }) };
}

export const contains = (outer: PageBox, { left, top, right, bottom }: PageBox): boolean =>
  outer.left <= left && outer.top <= top && outer.right >= right && outer.bottom >= bottom;
