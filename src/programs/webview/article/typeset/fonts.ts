// The PDF's fonts. None is shipped: Western text uses the standard fonts, and the browser draws every other character,
// and every formula, as a glyph of a Type 3 font. Those can be selected and found like any other text.
import { PDFName, type PDFContext, type PDFRef } from "pdf-lib";
import { getOrInsert } from "#base/maps";
import { blankCanvas } from "./canvas";

/** The characters of the standard fonts' encoding, by code. */
const winAnsi = [...new TextDecoder("windows-1252").decode(Uint8Array.from({ length: 256 }, (_, code) => code))];
const winAnsiCodes = new Map(winAnsi.map((character, code) => [character, hex(code, 2)]));
/** The content of a character class that matches the visible ones. */
export const standardCharacters = `!-~${winAnsi.filter((each) => each > "\xa0").join("")}`;

const faces = {
  serif: ["Times-Roman", "Times-Bold", "Times-Italic", "Times-BoldItalic"],
  sans: ["Helvetica", "Helvetica-Bold", "Helvetica-Oblique", "Helvetica-BoldOblique"],
  mono: ["Courier", "Courier-Bold", "Courier-Oblique", "Courier-BoldOblique"],
} as const;

export interface TextStyle {
  /** The standard font that stands in for the browser's. */
  readonly face: string;
  /** Returns the CSS font at a size. */
  readonly font: (size: number) => string;
  readonly size: number;
  /** The distance from the top of the text's box to its baseline. */
  readonly ascent: number;
}

const ruler = blankCanvas(1, 1);
const measure = (font: string, text: string): TextMetrics => Object.assign(ruler, { font }).measureText(text);
const styles = new Map<string, TextStyle>();

export function textStyleOf(element: Element): TextStyle {
  const { fontFamily, fontWeight, fontStyle, fontSize } = getComputedStyle(element);
  const font = (size: number): string => `${fontStyle} ${fontWeight} ${size}px ${fontFamily}`;
  const size = parseFloat(fontSize);
  return getOrInsert(styles, font(size), () => {
    const family = fontFamily.includes("Courier")
      ? faces.mono
      : fontFamily.includes("Arial")
        ? faces.sans
        : faces.serif;
    const face = family[Number(Number(fontWeight) > 500) + 2 * Number(fontStyle !== "normal")] ?? family[0];
    return { face, font, size, ascent: measure(font(size), "x").fontBoundingBoxAscent };
  });
}

/** Some text as a font of the PDF encodes it. */
export interface Encoded {
  readonly font: { readonly name: PDFName; readonly ref: PDFRef };
  /** In hexadecimal. */
  readonly codes: string;
}

/** Something to be drawn as one glyph. Lengths are in CSS pixels. */
export interface Drawing {
  /** What the glyph is copied and found as. */
  readonly text: string;
  readonly size: number;
  readonly width: number;
  readonly height: number;
  readonly ascent: number;
  /** Draws with the origin at the top left corner. */
  readonly draw: (pen: CanvasRenderingContext2D) => void | Promise<void>;
}

interface Glyph {
  readonly text: string;
  /** In thousandths of the font's size. */
  readonly width: number;
  readonly bounds: readonly number[];
  readonly procedure: PDFRef;
}

interface DrawnFont {
  readonly font: Encoded["font"];
  readonly glyphs: Glyph[];
}

/** Code 32 is avoided, because it counts as a space. */
const firstCode = 33;
const glyphsMax = 256 - firstCode;
/** Bitmap pixels to a CSS pixel. */
const zoom = 4;
/** The margin for ink outside a glyph's box. */
const bleed = 4;
/** A larger formula is clipped. */
const glyphSizeMax = 2000;

export class PdfFonts {
  readonly #context: PDFContext;
  readonly #standard = new Map<string, Encoded["font"]>();
  readonly #drawn: DrawnFont[] = [];
  readonly #encoded = new Map<string, Encoded>();

  constructor(context: PDFContext) {
    this.#context = context;
  }

  encodeStandard(text: string, { face, font }: TextStyle): Encoded {
    const register = (): Encoded["font"] => {
      const Widths = winAnsi.map((character) => Math.round(measure(font(1000), character).width));
      const entries = { Subtype: "Type1", BaseFont: face, Encoding: "WinAnsiEncoding", FirstChar: 0, LastChar: 255 };
      return {
        name: PDFName.of(face),
        ref: this.#context.register(this.#context.obj({ Type: "Font", ...entries, Widths })),
      };
    };
    let codes = "";
    for (const character of text) codes += winAnsiCodes.get(character) ?? "";
    return { font: getOrInsert(this.#standard, face, register), codes };
  }

  /** Drawings with the same key share a glyph. */
  async encodeDrawn(key: string, drawing: Drawing): Promise<Encoded> {
    const known = this.#encoded.get(key);
    if (known) return known;
    let last = this.#drawn.at(-1);
    if (!last || last.glyphs.length === glyphsMax) {
      last = { font: { name: PDFName.of(`Drawn${this.#drawn.length}`), ref: this.#context.nextRef() }, glyphs: [] };
      this.#drawn.push(last);
    }
    const encoded = { font: last.font, codes: hex(firstCode + last.glyphs.length, 2) };
    last.glyphs.push(await this.#drawGlyph(drawing));
    this.#encoded.set(key, encoded);
    return encoded;
  }

  /** Writes the drawn fonts. Call it once all text has been encoded. */
  finish(): void {
    for (const { font, glyphs } of this.#drawn) {
      const names = glyphs.map((_, index) => `g${index}`);
      const extreme = (side: number): number =>
        (side < 2 ? Math.min : Math.max)(...glyphs.map(({ bounds }) => bounds[side] ?? 0));
      const mappings = glyphs.map(
        ({ text }, index) => `1 beginbfchar <${hex(firstCode + index, 2)}> <${utf16(text)}> endbfchar`,
      );
      const dictionary = this.#context.obj({
        Type: "Font",
        Subtype: "Type3",
        FontBBox: [0, 1, 2, 3].map(extreme),
        FontMatrix: [0.001, 0, 0, 0.001, 0, 0],
        FirstChar: firstCode,
        LastChar: firstCode + glyphs.length - 1,
        Widths: glyphs.map(({ width }) => width),
        Encoding: { Differences: [firstCode, ...names] },
        CharProcs: Object.fromEntries(glyphs.map(({ procedure }, index) => [names[index], procedure])),
        ToUnicode: this.#stream(
          `begincmap 1 begincodespacerange <00> <ff> endcodespacerange ${mappings.join(" ")} endcmap`,
        ),
      });
      this.#context.assign(font.ref, dictionary);
    }
  }

  async #drawGlyph({ text, size, width, height, ascent, draw }: Drawing): Promise<Glyph> {
    const extent = (length: number): number => zoom * (Math.min(length, glyphSizeMax) + 2 * bleed);
    const pen = blankCanvas(extent(width), extent(height));
    pen.setTransform(zoom, 0, 0, zoom, zoom * bleed, zoom * bleed);
    await draw(pen);
    const image = pen.getImageData(0, 0, pen.canvas.width, pen.canvas.height);
    const units = (pixels: number): number => Math.round((1000 * pixels) / size);
    const [left, top] = [units(-bleed), units(ascent + bleed)];
    const [across, down] = [units(image.width / zoom), units(image.height / zoom)];
    const bounds = [left, top - down, left + across, top];
    const procedure = this.#stream(
      `${units(width)} 0 ${bounds.join(" ")} d1 q ${across} 0 0 ${down} ${left} ${top - down} cm ` +
        `BI /IM true /W ${image.width} /H ${image.height} /BPC 1 /F /AHx ID ${maskOf(image)}> EI Q`,
    );
    return { text, width: units(width), bounds, procedure };
  }

  #stream(content: string): PDFRef {
    return this.#context.register(this.#context.flateStream(content));
  }
}

/** Returns a bit for each pixel, which is 0 for ink, in hexadecimal. */
function maskOf({ data, width, height }: ImageData): string {
  const rowBytes = Math.ceil(width / 8);
  let mask = "";
  for (let y = 0; y < height; y++)
    for (let byte = 0; byte < rowBytes; byte++) {
      let bits = 0;
      for (let x = 8 * byte; x < 8 * byte + 8; x++)
        bits = (bits << 1) | Number(x >= width || (data[4 * (y * width + x) + 1] ?? 255) > 145);
      mask += hex(bits, 2);
    }
  return mask;
}

/** A character map's entries are limited to 512 bytes. */
const utf16 = (text: string): string =>
  Array.from({ length: Math.min(text.length, 250) }, (_, index) => hex(text.charCodeAt(index), 4)).join("");

function hex(number: number, digits: number): string {
  return number.toString(16).padStart(digits, "0");
}
