// Emoji from a colour font. A glyph of the PDF has one colour, so each is a small picture over a blank glyph.
import type { PDFDocument, PDFRef } from "pdf-lib";
import { getOrInsert } from "#base/maps";
import { blankCanvas } from "./canvas";
import type { TextBox } from "./read-boxes";

/** Bitmap pixels to a CSS pixel. */
const zoom = 4;
/** In CSS pixels, the margin for ink outside the glyph's box. */
export const glyphBleed = 3;

export class ColourGlyphs {
  readonly #pictures = new Map<string, Promise<PDFRef | undefined>>();

  constructor(readonly pdf: PDFDocument) {}

  /** Resolves to undefined if the text has no colours of its own. */
  async pictureOf(box: TextBox): Promise<PDFRef | undefined> {
    if (!/\p{Emoji}/u.test(box.text)) return undefined;
    return getOrInsert(this.#pictures, `${box.style.font(box.style.size)} ${box.text}`, () => this.#draw(box));
  }

  async #draw({ text, rect, style }: TextBox): Promise<PDFRef | undefined> {
    const pen = blankCanvas(zoom * (rect.width + 2 * glyphBleed), zoom * (rect.height + 2 * glyphBleed));
    const { width, height } = pen.canvas;
    const write = (): void => pen.fillText(text, zoom * glyphBleed, zoom * (glyphBleed + style.ascent));
    // Only a colour font leaves a mark when it writes white on white.
    Object.assign(pen, { font: style.font(zoom * style.size), fillStyle: "white" });
    write();
    if (pen.getImageData(0, 0, width, height).data.every((value) => value > 245)) return undefined;
    pen.clearRect(0, 0, width, height);
    write();
    return (await this.pdf.embedPng(pen.canvas.toDataURL())).ref;
  }
}
