// Turns a PDF into the file that a website gets, and reads its text for the gate and the review.
import { PDFDocument, PDFHexString, type PDFObject, PDFString } from "pdf-lib";
import { collapseWhitespace } from "#base/text";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { ignoring } from "#programs/wire/failures";
import { cleanPdf } from "./clean-pdf";
import { reasonNotToClean } from "./covered-pdf";
import { contentHash } from "../files";
import { readPdfContent } from "./pdf-content";
import { itemsOf, objectsReachedFrom, valueAt } from "./pdf-objects";

export interface CleanedPdf {
  readonly bytes: Uint8Array;
  /** Each page's lines, followed by its links. The first also has the bookmarks and the pictures' descriptions. */
  readonly pages: readonly (readonly string[])[];
}

/** Resolves to the file as it is published, or to the reason for leaving it out. */
export type PdfCleaner = (original: Uint8Array) => Promise<CleanedPdf | string>;

const unreadable = "it is encrypted or damaged, so it cannot be checked. Print it to a new PDF.";

const stringsIn = (objects: readonly (PDFObject | undefined)[]): readonly string[] =>
  objects.flatMap((each) => (each instanceof PDFString || each instanceof PDFHexString ? each.decodeText() : []));

const linesOf = (pieces: readonly TextPiece[]): readonly string[] =>
  pieces
    .map(({ text, endsLine }) => text + (endsLine ? "\n" : ""))
    .join("")
    .normalize("NFKC")
    .split("\n");

function labelsIn({ context, catalog }: PDFDocument): readonly string[] {
  const roots = [valueAt(catalog, "Outlines"), valueAt(catalog, "StructTreeRoot")];
  const entries = objectsReachedFrom(context, roots, (each) => ["First", "Next", "K"].map((key) => valueAt(each, key)));
  return stringsIn([...entries].flatMap((each) => [valueAt(each, "Title"), valueAt(each, "Alt")]));
}

/** The editor prepares a site again after each answer, and a paper takes about a second to read. */
const printedLines = new Map<string, CleanedPdf["pages"]>();

async function clean(installation: string, original: Uint8Array): Promise<CleanedPdf | string> {
  const pdf = await PDFDocument.load(original, { updateMetadata: false, throwOnInvalidObject: true });
  const reason = reasonNotToClean(pdf);
  if (reason !== undefined) return reason;
  const bytes = await cleanPdf(pdf);
  const key = contentHash([bytes]);
  const printed =
    printedLines.get(key) ?? (await readPdfContent(installation, { bytes, needsText: false })).pages.map(linesOf);
  printedLines.set(key, printed);
  const pages = pdf.getPages().map(({ node }, at) => {
    const links = stringsIn(itemsOf(node.Annots()).map((link) => valueAt(link, "A", "URI")));
    const lines = [...(printed[at] ?? []), ...links, ...(at === 0 ? labelsIn(pdf) : [])];
    return [...new Set(lines.map(collapseWhitespace))].filter(Boolean);
  });
  return { bytes, pages };
}

export const pdfCleaner =
  (installation: string): PdfCleaner =>
  (original) =>
    clean(installation, original).catch(ignoring("the caller leaves the file out, and says why", unreadable));
