// Locates a reading's chapter in the book that is open.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Chapter, NumberRange } from "../../reading/papers/chapter";
import {
  findChapterBookmarks,
  findLabelledPages,
  findPrintedChapter,
  opensWithChapter,
} from "../../reading/papers/find-chapter";
import { type OutlineNode, readOutline } from "./bookmarks";
import { extractPaperText } from "./extract-text";
import { LocationResolver } from "./location-resolver";

export interface OpenChapter {
  readonly pages: NumberRange;
  readonly bookmarks: readonly OutlineNode[];
}

/** Returns undefined if the file lacks the chapter. Reads the whole book only if it has no bookmark for the chapter. */
export async function locateChapter(pdf: PDFDocumentProxy, chapter: Chapter): Promise<OpenChapter | undefined> {
  const { numPages } = pdf;
  const outline = await readOutline(pdf);
  const { own = [], next } = findChapterBookmarks(outline, chapter) ?? {};
  const resolver = new LocationResolver(pdf, []);
  const pageOf = async (node: OutlineNode | undefined) => node && (await resolver.destination(node.target))?.page;
  const search = async (): Promise<NumberRange | undefined> => {
    if (chapter.pages) return findLabelledPages(chapter.pages, (await pdf.getPageLabels()) ?? undefined, numPages);
    const [first, end = numPages + 1] = await Promise.all([own[0], next].map(pageOf));
    if (first !== undefined) return { first, last: Math.max(first, end - 1) };
    const { lines } = await extractPaperText(pdf);
    const whole = opensWithChapter(lines, chapter) ? { first: 1, last: numPages } : undefined;
    return findPrintedChapter(lines, chapter, numPages) ?? whole;
  };
  const pages = await search();
  return pages && { pages, bookmarks: own };
}
