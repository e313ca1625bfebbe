// The printed text of a PDF, as a page or the terminal's thread reads it from pdf.js.
import * as z from "zod/mini";
import type { PaperContent } from "#reading/guide-check/source-paper";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { codeGapOf, headingDepthOf, listingLanguageOf } from "#reading/articles/marks";
import { ignoring } from "./failures";

interface PdfTextItem {
  readonly str: string;
  readonly hasEOL: boolean;
  readonly width: number;
  readonly height: number;
  readonly fontName: string;
  readonly transform: readonly unknown[];
}

/** The viewer's own options: with any others the pieces would differ from those in its text layer. */
const textOptions = { includeMarkedContent: true, disableNormalization: true };

/** The part of pdf.js's `PDFDocumentProxy` that yields text. It gives no access to annotations. */
interface PdfDocument {
  readonly numPages: number;
  getPageLabels(): Promise<readonly string[] | null>;
  getPage(number: number): Promise<{
    getTextContent(
      options: typeof textOptions,
    ): Promise<{ readonly items: readonly (PdfTextItem | { readonly type: string; readonly tag?: string | null })[] }>;
  }>;
}

export async function readPageText(document: PdfDocument, number: number): Promise<readonly TextPiece[]> {
  const { items } = await (await document.getPage(number)).getTextContent(textOptions);
  let heading: number | undefined;
  let gap: string | undefined;
  let isGapStated = false;
  let listing: string | undefined;
  return items.flatMap((item): readonly TextPiece[] => {
    if (!("str" in item)) {
      heading = headingDepthOf(item.tag);
      gap = codeGapOf(item.tag);
      listing ??= listingLanguageOf(item.tag);
      isGapStated = true;
      return [];
    }
    const { str: text, hasEOL: endsLine, width, height, fontName: font } = item;
    const [run = 0, rise = 0, , , x = 0, y = 0] = item.transform.map(Number);
    const rotated = Math.abs(rise) > Math.abs(run) / 4;
    const piece = { text, endsLine, x, y, width, height, font, rotated, angle: Math.atan2(rise, run) };
    if (gap === undefined) return [heading ? { ...piece, heading } : piece];
    if (!isGapStated && text.startsWith(" ")) gap = " ";
    if (text.trim() === "") return [piece];
    const code = { codeGap: gap, ...(listing !== undefined && { language: listing }) };
    listing = undefined;
    gap = text.endsWith(" ") ? " " : "";
    isGapStated = false;
    return [{ ...piece, ...code }];
  });
}

/** A damaged page counts as empty. Rejects with a message for the user if text is needed and there is none. */
export async function readPaperContent(document: PdfDocument, needsText = true): Promise<PaperContent> {
  const pages: (readonly TextPiece[])[] = [];
  for (let number = 1; number <= document.numPages; number++)
    pages.push(await readPageText(document, number).catch(ignoring("an unreadable page counts as blank", [])));
  if (needsText && !pages.some((pieces) => pieces.some(({ text }) => text.trim() !== "")))
    throw new Error("No text could be read from this PDF. It may be a scan.");
  return { pages, labels: (await document.getPageLabels()) ?? [] };
}

const pieceSchema = z.object({
  text: z.string(),
  endsLine: z.boolean(),
  x: z.number(),
  y: z.number(),
  width: z.number(),
  height: z.number(),
  font: z.string(),
  rotated: z.exactOptional(z.boolean()),
  angle: z.exactOptional(z.number()),
  codeGap: z.exactOptional(z.string()),
  language: z.exactOptional(z.string()),
  heading: z.exactOptional(z.number()),
});

export const paperContentSchema = z.object({
  pages: z.readonly(z.array(z.readonly(z.array(pieceSchema)))),
  labels: z.readonly(z.array(z.string())),
}) satisfies z.ZodMiniType<PaperContent>;
