// Reads a reference manager's export as papers for My papers, with their tags and the paths of their PDFs.
import { parseBibliography, referenceToReading } from "./formats/bibliography";
import { type PaperDetails, parseCitekey } from "#reading/notes/paper-index";

export interface ExportedPaper {
  readonly details: PaperDetails;
  readonly tags: readonly string[];
  /** Absolute paths, paths relative to the export, or file URIs, in the export's order. */
  readonly pdfs: readonly string[];
}

/** Returns undefined unless the text is BibTeX, RIS, CSL JSON or Zotero's CSV. May throw LimitError. */
export function readLibraryExport(text: string): readonly ExportedPaper[] | undefined {
  return parseBibliography(text.replace(/^\uFEFF/, "").split(/\r\n?|\n/))?.map((reference) => {
    const { title, authors = [], year, venue, link } = referenceToReading(reference);
    return {
      details: { title, authors, year, venue, link, citekey: parseCitekey(reference.key), confirmed: true },
      tags: reference.tags ?? [],
      pdfs: (reference.files ?? []).map((file) => file.trim()).filter((file) => /\.pdf$/i.test(file)),
    };
  });
}
