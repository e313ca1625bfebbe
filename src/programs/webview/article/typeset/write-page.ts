// Writes the boxes of one page into the PDF.
import { type PDFDocument, type PDFPage, type PDFRef } from "pdf-lib";
import { articlePage } from "#reading/papers/layout/article-page";
import { codeTag, headingTag, listingTag } from "#reading/articles/marks";
import { blankCanvas } from "./canvas";
import { type ColourGlyphs, glyphBleed } from "./colour-glyphs";
import type { Encoded, PdfFonts } from "./fonts";
import { loadImage } from "./load-images";
import type { Page } from "./paginate";
import type { Box, Context, TextBox } from "./read-boxes";

const { textWidth, margins } = articlePage;

/** A block of code, a quotation or a table's row, each of which gets a background or a rule. */
export interface Decoration {
  readonly name: string;
  readonly rect: DOMRect;
}

export interface Writing {
  readonly pdf: PDFDocument;
  readonly fonts: PdfFonts;
  readonly colourGlyphs: ColourGlyphs;
  readonly decorations: readonly Decoration[];
  readonly depths: ReadonlyMap<Element, number>;
  readonly languages: ReadonlyMap<Element, string>;
}

const units = (pixels: number): number => Math.round(50 * pixels) / 100;
export const pdfX = (x: number): number => units(x + margins.side);
export const pdfY = (y: number, { bottom }: Page): number => units(bottom + margins.bottom - y);

export async function writePage(page: Page, writing: Writing): Promise<PDFPage> {
  const { pdf, decorations, depths } = writing;
  const sheet = pdf.addPage([pdfX(textWidth + margins.side), pdfY(page.top - margins.top, page)]);
  const operators = decorations
    .filter(({ rect }) => rect.bottom > page.top - margins.top && rect.top < page.bottom + margins.bottom)
    .map((decoration) => decorate(decoration, page));
  const used = new Set<Encoded["font"]>();
  const drawPicture = (ref: PDFRef, { left, bottom, width, height }: DOMRect, bleed = 0): void => {
    const size = `${units(width + 2 * bleed)} 0 0 ${units(height + 2 * bleed)}`;
    const name = sheet.node.newXObject("Picture", ref).asString();
    operators.push(`q ${size} ${pdfX(left - bleed)} ${pdfY(bottom + bleed, page)} cm ${name} Do Q`);
  };
  let tag: string | undefined;
  let baseline = 0;
  for (const [index, box] of page.boxes.entries()) {
    const { rect, context } = box;
    if (!continuesMark(page.boxes[index - 1], box)) {
      if (tag) operators.push("EMC");
      const language = codeOf(box)?.isFirst && context.listing && writing.languages.get(context.listing);
      if (language) operators.push(`/${listingTag(language)} BMC EMC`);
      tag = tagOf(box, depths);
      if (tag) operators.push(`/${tag} BMC`);
    }
    if (box.kind === "picture") {
      drawPicture((await pdf.embedJpg(await jpegOf(box.element, rect))).ref, rect);
      continue;
    }
    if (codeOf(box)?.isWrapped) operators.push(wrapSign(rect, page));
    const emoji = box.kind === "text" && !box.isStandard ? await writing.colourGlyphs.pictureOf(box) : undefined;
    if (emoji) drawPicture(emoji, rect, glyphBleed);
    // A formula reports no baseline, so it takes that of the words before it.
    const isOnLine = baseline > rect.top && baseline < rect.bottom + 4;
    const ascent = box.kind === "text" ? box.style.ascent : isOnLine ? baseline - rect.top : 0.8 * rect.height;
    const size = box.kind === "text" ? box.style.size : parseFloat(getComputedStyle(box.element).fontSize);
    const { font, codes } =
      box.kind === "text" && box.isStandard
        ? writing.fonts.encodeStandard(box.text, box.style)
        : await encodeDrawn(box, { size, ascent, isBlank: emoji !== undefined }, writing.fonts);
    baseline = rect.top + ascent;
    used.add(font);
    operators.push(
      `${colourOf(context)} BT ${font.name.asString()} ${units(size)} Tf ${pdfX(rect.left)} ${pdfY(baseline, page)} Td <${codes}> Tj ET`,
    );
    if (context.isStruck)
      operators.push(`${pdfX(rect.left)} ${pdfY(baseline - size / 4, page)} ${units(rect.width)} 0.6 re f`);
  }
  if (tag) operators.push("EMC");
  for (const { name, ref } of used) sheet.node.setFontDictionary(name, ref);
  sheet.node.addContentStream(pdf.context.register(pdf.context.flateStream(operators.join("\n"))));
  return sheet;
}

const codeOf = (box: Box): TextBox["code"] => (box.kind === "text" ? box.code : undefined);

function tagOf(box: Box, depths: Writing["depths"]): string | undefined {
  const { heading } = box.context;
  const code = codeOf(box);
  return heading ? headingTag(depths.get(heading) ?? 1) : code && codeTag(code.gap);
}

/** Code needs a new mark for any white space but a single space within a line, which a viewer infers by itself. */
function continuesMark(previous: Box | undefined, box: Box): boolean {
  if (previous?.context.heading !== box.context.heading) return false;
  const code = codeOf(box);
  if (!code || !codeOf(previous)) return code === codeOf(previous);
  return !code.isWrapped && /^ ?$/.test(code.gap);
}

/** A hooked arrow before the rest of a broken line of code. It is drawn, so that it is not copied. */
const wrapSign = ({ left, bottom }: DOMRect, page: Page): string =>
  `q 1 0 0 1 ${pdfX(left - 13)} ${pdfY(bottom - 6, page)} cm 0.4 G 0.5 w 0 3 m 0 0 l 3.5 0 l 2.2 1.3 m 3.5 0 l 2.2 -1.3 l S Q`;

function colourOf({ link, heading, isCaption, colour }: Context): string {
  if (link !== undefined && !heading) return "0.1 0.33 0.65 rg";
  const channels = colour?.match(/\d+/g)?.map((channel) => (Number(channel) / 255).toFixed(2));
  return channels ? `${channels.join(" ")} rg` : isCaption ? "0.35 g" : "0.08 g";
}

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
  { size, ascent, isBlank }: { readonly size: number; readonly ascent: number; readonly isBlank: boolean },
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
    const draw = (pen: CanvasRenderingContext2D): void =>
      Object.assign(pen, { font }).fillText(isBlank ? "" : box.text, 0, ascent);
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
