import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Note } from "#reading/model/note";
import type { PassageFinder } from "#reading/papers/quotations/passages";
import type { Public } from "#reading/publishing/privacy";
import type { LocatedNote } from "../../notes/note-location";
import { importWithRetry } from "../../platform/import-with-retry";
import { notesToAnnotations } from "./annotations";
import { anonymousAuthor } from "./note-records";

/** Returns a copy of the paper with the notes as annotations. Rejects with a message for the user. */
export async function exportPdf(
  pdf: PDFDocumentProxy,
  passages: PassageFinder,
  notes: readonly (LocatedNote & { readonly note: Public<Note> })[],
  user: string,
): Promise<Uint8Array> {
  const [{ annotatedPdf }, { toPlainText }, original] = await Promise.all([
    importWithRetry(() => import("./annotated-pdf")),
    importWithRetry(() => import("../../platform/privacy-filter")),
    pdf.getData(),
  ]);
  // Character positions within a piece are estimated with a serif font, as they are in the viewer's text layer.
  const context = document.createElement("canvas").getContext("2d");
  if (context) context.font = "100px serif";
  const measure = (text: string): number => context?.measureText(text).width ?? text.length;
  return annotatedPdf(original, notesToAnnotations(notes, passages, { measure, toPlainText }, user || anonymousAuthor));
}
