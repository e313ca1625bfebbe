// Locates a reading's chapter in the book that is open.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Chapter, NumberRange } from "../../reading/papers/chapter";
import {
  findChapterBookmarks,
  findLabelledPages,
  findPrintedChapter,
  opensWithChapter,
} from "../../reading/papers/find-chapter";
import { buildPaperText } from "../../reading/papers/paper-text";
import { type OutlineNode, readOutline } from "./bookmarks";
import { extractPageText, extractPaperText } from "./extract-text";
import { LocationResolver } from "./location-resolver";

export interface OpenChapter {
  readonly pages: NumberRange;
  readonly bookmarks: readonly OutlineNode[];
}

/** A shorter file is more likely a paper or one chapter. */
const bookPagesMin = 60;

/** A book's own title may end in a chapter's name, so only the number counts. */
async function isWholeBook(pdf: PDFDocumentProxy, chapter: Chapter): Promise<boolean> {
  if (pdf.numPages < bookPagesMin) return false;
  const { lines } = buildPaperText([await extractPageText(pdf, 1)]);
  return !opensWithChapter(lines, { ...chapter, name: "" });
}

/** Returns undefined if the file lacks the chapter. Reads the whole book only if it has no bookmark for the chapter. */
export async function locateChapter(pdf: PDFDocumentProxy, chapter: Chapter): Promise<OpenChapter | undefined> {
  const { numPages } = pdf;
  const [outline, isBook] = await Promise.all([readOutline(pdf), isWholeBook(pdf, chapter)]);
  const { own = [], next } = findChapterBookmarks(outline, chapter, isBook) ?? {};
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
