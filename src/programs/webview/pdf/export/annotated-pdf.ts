// Writes standard annotations (ISO 32000-1, 12.5) into a copy of a PDF. Loaded on demand, because it contains pdf-lib.
import { PDFDict, PDFDocument, PDFHexString, PDFName, type PDFPage, PDFString } from "pdf-lib";
import type { HighlightColour } from "#reading/model/note";
import type { PdfAnnotation, Quadrilateral } from "./annotations";
import { parseRecords, positionOf, recordsKey } from "./note-records";

const colours: Readonly<Record<HighlightColour, readonly number[]>> = {
  yellow: [1, 0.9, 0.35],
  green: [0.6, 0.92, 0.55],
  blue: [0.55, 0.8, 1],
  pink: [1, 0.65, 0.8],
};
const iconSize = 20;
const borderWidth = 2;
/** The annotation flag that includes it in printouts. */
const printFlag = 4;

/** Returns a copy of the PDF with the annotations added. Rejects with a message for the user. */
export async function annotatedPdf(original: Uint8Array, annotations: readonly PdfAnnotation[]): Promise<Uint8Array> {
  const pdf = await PDFDocument.load(original, { updateMetadata: false, ignoreEncryption: true }).catch(
    (error: unknown) => {
      throw new Error("This PDF is damaged or protected, so notes cannot be added to it.", { cause: error });
    },
  );
  if (pdf.isEncrypted) throw new Error("This PDF is encrypted, so notes cannot be added to it.");
  const pages = pdf.getPages();
  const stickyNotes = new Map<PDFPage, number>();
  const records = annotations.flatMap((annotation) => {
    const page = pages[annotation.page - 1] ?? pages[0];
    if (!page) return [];
    const row = stickyNotes.get(page) ?? 0;
    if (annotation.shapes.length === 0) stickyNotes.set(page, row + 1);
    const [left = 0, , , top = 0] = annotate(
      page,
      annotation,
      annotation.shapes.length > 0 ? annotation.shapes : [iconShape(page, row)],
    );
    return [{ ...annotation.record, position: positionOf(pages.indexOf(page) + 1, left, top) }];
  });
  const { context } = pdf;
  const info = context.lookupMaybe(context.trailerInfo.Info, PDFDict) ?? context.obj({});
  const stored = info.lookup(PDFName.of(recordsKey));
  const earlier =
    stored instanceof PDFHexString || stored instanceof PDFString ? parseRecords(stored.decodeText()) : [];
  info.set(PDFName.of(recordsKey), PDFHexString.fromText(JSON.stringify([...earlier, ...records])));
  context.trailerInfo.Info ??= context.register(info);
  return pdf.save();
}

/** Sticky notes are stacked down the left margin. */
function iconShape(page: PDFPage, row: number): Quadrilateral {
  const { x, y, height } = page.getCropBox();
  const top = Math.max(y + iconSize, y + height - iconSize * (1 + 1.2 * row));
  const left = x + iconSize / 2;
  const right = x + 1.5 * iconSize;
  const bottom = top - iconSize;
  return [left, top, right, top, left, bottom, right, bottom];
}

/** A note without a date gets that of the export. */
const pdfDate = (time: string): PDFString =>
  PDFString.fromDate(Number.isNaN(Date.parse(time)) ? new Date() : new Date(time));

/** Adds one annotation and returns its rectangle. */
function annotate(page: PDFPage, annotation: PdfAnnotation, shapes: readonly Quadrilateral[]): readonly number[] {
  const { id, subject, author, modified, subtype, comment, record } = annotation;
  const { context } = page.doc;
  const colour = [...colours[record.colour ?? "yellow"]];
  const [xs = [], ys = []] = [0, 1].map((axis) => shapes.flat().filter((_, index) => index % 2 === axis));
  // Use whole numbers, so that the position survives rounding when another program saves the file.
  const bounds = [
    ...[xs, ys].map((values) => Math.floor(Math.min(...values) - borderWidth)),
    ...[xs, ys].map((values) => Math.ceil(Math.max(...values) + borderWidth)),
  ];
  const path = shapes
    .map((shape) => shape.map((n) => n.toFixed(2)))
    .map(([x1, y1, x2, y2, x3, y3, x4, y4]) => `${x1} ${y1} m ${x2} ${y2} l ${x4} ${y4} l ${x3} ${y3} l h`)
    .join(" ");
  // Not every viewer draws an annotation that has no appearance stream.
  const appearance = context.stream(
    `/Blend gs ${colour.join(" ")} ${subtype === "Square" ? `RG ${borderWidth} w ${path} S` : `rg ${path} f`}`,
    { Type: "XObject", Subtype: "Form", BBox: bounds, Resources: { ExtGState: { Blend: { BM: "Multiply" } } } },
  );
  const dictionary = context.obj({
    Type: "Annot",
    Subtype: subtype,
    Rect: bounds,
    C: colour,
    F: printFlag,
    NM: PDFHexString.fromText(id),
    Subj: PDFHexString.fromText(subject),
    T: PDFHexString.fromText(author),
    CreationDate: pdfDate(record.created),
    M: pdfDate(modified),
    ...(comment === "" ? {} : { Contents: PDFHexString.fromText(comment) }),
    ...(subtype === "Highlight" ? { QuadPoints: shapes.flat() } : {}),
    ...(subtype === "Text" ? { Name: "Comment" } : { AP: { N: context.register(appearance) } }),
  });
  page.node.addAnnot(context.register(dictionary));
  return bounds;
}
