// Writes the boxes of one page into the PDF.
import { type PDFDocument, type PDFPage } from "pdf-lib";
import { headingTag } from "../../../reading/articles/marks";
import { blankCanvas } from "./canvas";
import type { Encoded, PdfFonts } from "./fonts";
import { loadImage } from "./load-images";
import type { Page } from "./paginate";
import type { Box, Context } from "./read-boxes";
import { textWidth } from "./styles";

/** In CSS pixels. */
const margins = { side: 56, top: 24, bottom: 20 };

/** A block of code, a quotation or a table's row, each of which gets a background or a rule. */
export interface Decoration {
  readonly name: string;
  readonly rect: DOMRect;
}

export interface Writing {
  readonly pdf: PDFDocument;
  readonly fonts: PdfFonts;
  readonly decorations: readonly Decoration[];
  readonly depths: ReadonlyMap<Element, number>;
}

const units = (pixels: number): number => Math.round(50 * pixels) / 100;
export const pdfX = (x: number): number => units(x + margins.side);
export const pdfY = (y: number, { bottom }: Page): number => units(bottom + margins.bottom - y);

export async function writePage(page: Page, writing: Writing): Promise<PDFPage> {
  const { pdf, decorations, depths } = writing;
  const sheet = pdf.addPage([pdfX(textWidth + margins.side), pdfY(page.top - margins.top, page)]);
  const operators = decorations
    .filter(({ rect }) => rect.bottom > page.top && rect.top < page.bottom)
    .map((decoration) => decorate(decoration, page));
  const used = new Set<Encoded["font"]>();
  let heading: Element | null = null;
  let baseline = 0;
  for (const box of page.boxes) {
    const { rect, context } = box;
    if (context.heading !== heading) {
      if (heading) operators.push("EMC");
      heading = context.heading;
      if (heading) operators.push(`/${headingTag(depths.get(heading) ?? 1)} BMC`);
    }
    if (box.kind === "picture") {
      const name = sheet.node.newXObject("Picture", (await pdf.embedJpg(await jpegOf(box.element, rect))).ref);
      operators.push(
        `q ${units(rect.width)} 0 0 ${units(rect.height)} ${pdfX(rect.left)} ${pdfY(rect.bottom, page)} cm ${name.asString()} Do Q`,
      );
      continue;
    }
    // A formula reports no baseline, so it takes that of the words before it.
    const isOnLine = baseline > rect.top && baseline < rect.bottom + 4;
    const ascent = box.kind === "text" ? box.style.ascent : isOnLine ? baseline - rect.top : 0.8 * rect.height;
    const size = box.kind === "text" ? box.style.size : parseFloat(getComputedStyle(box.element).fontSize);
    const { font, codes } =
      box.kind === "text" && box.isStandard
        ? writing.fonts.encodeStandard(box.text, box.style)
        : await encodeDrawn(box, size, ascent, writing.fonts);
    baseline = rect.top + ascent;
    used.add(font);
    operators.push(
      `${colourOf(context)} BT ${font.name.asString()} ${units(size)} Tf ${pdfX(rect.left)} ${pdfY(baseline, page)} Td <${codes}> Tj ET`,
    );
    if (context.isStruck)
      operators.push(`${pdfX(rect.left)} ${pdfY(baseline - size / 4, page)} ${units(rect.width)} 0.6 re f`);
  }
  if (heading) operators.push("EMC");
  for (const { name, ref } of used) sheet.node.setFontDictionary(name, ref);
  sheet.node.addContentStream(pdf.context.register(pdf.context.flateStream(operators.join("\n"))));
  return sheet;
}

const colourOf = ({ link, heading, isCaption }: Context): string =>
  link !== undefined && !heading ? "0.1 0.33 0.65 rg" : isCaption ? "0.35 g" : "0.08 g";

function decorate({ name, rect }: Decoration, page: Page): string {
  const width = name === "blockquote" ? 1.5 : units(rect.width);
  const height = name === "tr" ? 0.4 : units(rect.height);
  return `${name === "pre" ? 0.955 : 0.8} g ${pdfX(rect.left)} ${pdfY(rect.bottom, page)} ${width} ${height} re f`;
}

async function jpegOf(image: HTMLImageElement, { width, height }: DOMRect): Promise<string> {
  const pen = blankCanvas(2 * width, 2 * height);
  pen.imageSmoothingQuality = "high";
  const loaded = await loadImage(image.src);
  if (loaded) pen.drawImage(loaded, 0, 0, pen.canvas.width, pen.canvas.height);
  return pen.canvas.toDataURL("image/jpeg", 0.85);
}

function encodeDrawn(
  box: Exclude<Box, { kind: "picture" }>,
  size: number,
  ascent: number,
  fonts: PdfFonts,
): Promise<Encoded> {
  const { width, height } = box.rect;
  const shape = { size, width, height, ascent };
  if (box.kind === "text") {
    const font = box.style.font(size);
    // A PDF holds its text from left to right, and a viewer restores the order.
    const text = /^[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}]/u.test(box.text)
      ? [...box.text].toReversed().join("")
      : box.text;
    const draw = (pen: CanvasRenderingContext2D): void => Object.assign(pen, { font }).fillText(box.text, 0, ascent);
    return fonts.encodeDrawn(`${font} ${box.text}`, { ...shape, text, draw });
  }
  const mathMl = new XMLSerializer().serializeToString(box.element);
  const text = box.element.textContent.normalize("NFKC").replaceAll(/[\s\p{Cf}]/gu, "") || "?";
  const draw = async (pen: CanvasRenderingContext2D): Promise<void> => {
    const svg =
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width + 8}" height="${height + 8}">` +
      `<foreignObject x="4" y="4" width="${width + 1}" height="100%" overflow="visible" font-size="${size}">` +
      `<div xmlns="http://www.w3.org/1999/xhtml" style="display:grid">${mathMl}</div></foreignObject></svg>`;
    const image = await loadImage(`data:image/svg+xml,${encodeURIComponent(svg)}`);
    if (image) pen.drawImage(image, -4, -4);
  };
  return fonts.encodeDrawn(`${size} ${Math.round(ascent)} ${mathMl}`, { ...shape, text, draw });
}
