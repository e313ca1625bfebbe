// Describes a formula or a statement by where its text is printed, and finds its edges in the page's ink.
import type { PdfBox } from "../../model/pdf-box";
import { boundsOf, fromPdf, grow, heightOf, intersection, overlaps, type PageBox } from "../layout/page-box";
import type { TextPiece } from "../text/text-piece";

/** Some text in one column of one page. */
export interface PrintedArea {
  readonly page: number;
  /** There is at least one. */
  readonly pieces: readonly Pick<TextPiece, "x" | "y" | "width" | "height">[];
}

/** How far ink may reach beyond the text's baselines and ends, as a tall bracket does, in PDF units. */
const reach = { down: 26, across: 10 };
/** Taller ink than this is more than a letter. */
const letterHeightMax = 13;
const border = 2;

/** A large symbol hangs from its baseline, so only a strip along the baseline is sure to touch a piece's own ink. */
const stripOf = ({ x, y, width, height }: PrintedArea["pieces"][number]): PdfBox => ({
  left: x + 0.5,
  right: x + Math.max(width - 0.5, 1),
  top: y + 0.3 * height,
  bottom: y - 1,
});

/** Returns a box that cuts through none of the area's symbols. `viewBox` and `ink` are those of an upright page. */
export function cropArea({ pieces }: PrintedArea, viewBox: readonly number[], ink: readonly PageBox[]): PageBox {
  const strips = pieces.map((piece) => fromPdf(viewBox, stripOf(piece)));
  const text = boundsOf(strips);
  const limit = { ...grow(text, reach.down), left: text.left - reach.across, right: text.right + reach.across };
  const isFrame = (box: PageBox): boolean =>
    box.left < limit.left && box.right > limit.right && heightOf(box) > 2 * reach.down;
  const near = ink.filter((box) => overlaps(limit, box) && !isFrame(box));
  // A patch of ink may run on into the next word.
  const touched = boundsOf([text, ...near.filter((box) => strips.some((strip) => overlaps(strip, box)))]);
  const own = { ...touched, left: text.left - 1, right: text.right + 1 };
  // Accents, and the brackets that are extracted as white space, have no piece of their own.
  const brackets = near.filter(
    (box) => heightOf(box) > letterHeightMax && overlaps({ ...text, left: limit.left, right: limit.right }, box),
  );
  const accents = near.filter((box) => heightOf(box) <= 5 && overlaps({ ...own, top: own.top - 2 }, box));
  const whole = boundsOf([own, ...brackets, ...accents.map((box) => ({ ...box, left: own.left, right: own.right }))]);
  return grow(intersection(whole, limit), border);
}
