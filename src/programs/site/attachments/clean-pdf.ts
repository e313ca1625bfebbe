// Removes from a PDF what its pages do not print: comments, form data, attached files, metadata and earlier revisions.
import { PDFDict, type PDFDocument, type PDFObject, PDFRawStream } from "pdf-lib";
import { originalKey } from "#reading/articles/marks";
import { withoutMetadata } from "./image-metadata";
import { name, objectsReachedFrom } from "./pdf-objects";

/** Any object may have these. */
const hiddenKeys = ["Metadata", "PieceInfo", "AF", "Thumb", "AA", "PTEX.FileName", "PTEX.InfoDict"].map(name);
const catalogueKeys = [
  "Type",
  "Pages",
  "Outlines",
  "Dests",
  "Names",
  "PageLabels",
  "OCProperties",
  "Lang",
  "StructTreeRoot",
  "MarkInfo",
];
const linkKeys = ["Type", "Subtype", "Rect", "Border", "Dest", "A"];

function keepOnly(dictionary: PDFObject | undefined, keys: readonly string[]): void {
  if (!(dictionary instanceof PDFDict)) return;
  for (const key of dictionary.keys()) if (!keys.includes(key.decodeText())) dictionary.delete(key);
}

/** Links, bookmarks and the structure for screen readers stay. */
export async function cleanPdf(pdf: PDFDocument): Promise<Uint8Array> {
  const { context, catalog } = pdf;
  keepOnly(catalog, catalogueKeys);
  keepOnly(catalog.lookup(name("Names")), ["Dests"]);
  // A saved web article is recognised by its address, its title and its author.
  const information = context.lookup(context.trailerInfo.Info);
  const isArticle = information instanceof PDFDict && information.has(name(originalKey));
  keepOnly(information, isArticle ? [originalKey, "Title", "Author", "CreationDate"] : []);
  for (const { node } of pdf.getPages()) {
    const links = (node.Annots()?.asArray() ?? []).filter((entry) => {
      const annotation = context.lookup(entry);
      const isLink = annotation instanceof PDFDict && annotation.lookup(name("Subtype")) === name("Link");
      // The structure tree may still refer to a comment, so the comment is emptied too.
      keepOnly(annotation, isLink ? linkKeys : []);
      return isLink;
    });
    node.set(name("Annots"), context.obj(links));
  }
  const reached = objectsReachedFrom(context, [context.trailerInfo.Root, context.trailerInfo.Info], (dictionary) => {
    for (const key of hiddenKeys) dictionary.delete(key);
    return dictionary.values();
  });
  for (const [reference, object] of context.enumerateIndirectObjects()) {
    if (!reached.has(reference)) context.delete(reference);
    // A photo is embedded as its JPEG file, which may record where it was taken.
    else if (object instanceof PDFRawStream && object.dict.lookup(name("Filter")) === name("DCTDecode"))
      context.assign(
        reference,
        PDFRawStream.of(object.dict, withoutMetadata(Buffer.from(object.contents)) ?? object.contents),
      );
  }
  return Buffer.from(
    await pdf.save({ addDefaultPage: false, updateFieldAppearances: false, objectsPerTick: Infinity }),
  );
}
