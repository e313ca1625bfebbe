// Reads the widths of a page's glyphs from the operations with which pdf.js has drawn it. Its invisible text is set in
// another font, so the middle of a line may be a letter or two away from the print.
import { OPS, type PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { getOrInsert } from "#base/maps";
import type { GlyphWidths } from "#reading/papers/text/letter-places";
import type { PaintedPage } from "./painter/messages";

type Operations = Awaited<ReturnType<PDFPageProxy["getOperatorList"]>>;
/** A number adjusts the spacing. */
type Glyph = number | { readonly unicode: string; readonly width: number };

/** The part of a loaded font that gives the unit of its glyphs' widths. */
interface Font {
  readonly isType3Font?: boolean;
  readonly fontMatrix?: readonly number[];
  readonly bbox?: readonly number[];
}

const usualUnit = 0.001;

/** Returns the unit of a font's widths, as a share of the height that pdf.js reports for its text at this size. */
function unitOf({ isType3Font, fontMatrix = [], bbox = [] }: Font, size: number): number {
  const [across = usualUnit, , , up = usualUnit] = fontMatrix;
  const [, bottom = 0, , top = 0] = bbox;
  // TeX's bitmap fonts may be set at a nominal size, for which pdf.js reports the height of their glyphs instead.
  const isNominal = isType3Font === true && size <= 1 && across !== usualUnit && top > bottom;
  return Math.abs(isNominal ? across / ((top - bottom) * up) : across);
}

/** By font. Undefined unless the page has been rendered, and pdf.js still has its operations. */
export function glyphWidthsOn(page: PDFPageProxy): ReadonlyMap<string, GlyphWidths> | undefined {
  const { paintedWidths } = page as PaintedPage;
  if (paintedWidths) return paintedWidths;
  // `getOperatorList` would parse the page, and transfer it from the worker, again.
  const states: Iterable<{ readonly operatorList?: Operations & { readonly lastChunk: boolean } }> =
    page["_intentStates"].values();
  const complete = [...states].find(({ operatorList }) => operatorList?.lastChunk)?.operatorList;
  return complete && getOrInsert(known, complete, () => widthsIn(complete, page));
}

const known = new WeakMap<Operations, ReadonlyMap<string, GlyphWidths>>();

function widthsIn({ fnArray, argsArray }: Operations, { commonObjs }: PDFPageProxy): ReadonlyMap<string, GlyphWidths> {
  const fonts = new Map<string, Map<string, number>>();
  const saved: (typeof font)[] = [];
  let font = { name: "", unit: usualUnit };
  fnArray.forEach((operation, at) => {
    if (operation === OPS.save || operation === OPS.paintFormXObjectBegin) saved.push(font);
    else if (operation === OPS.restore || operation === OPS.paintFormXObjectEnd) font = saved.pop() ?? font;
    else if (operation === OPS.setFont) {
      const [name, size] = argsArray[at] as [string, number];
      font = { name, unit: commonObjs.has(name) ? unitOf(commonObjs.get(name) as Font, size) : usualUnit };
    } else if (operation === OPS.showText) {
      const widths = getOrInsert(fonts, font.name, () => new Map());
      const [glyphs] = argsArray[at] as [readonly Glyph[]];
      for (const glyph of glyphs) if (typeof glyph === "object") widths.set(glyph.unicode, glyph.width * font.unit);
    }
  });
  return fonts;
}
