// Locates a reading's chapter in the book that is open: by its bookmarks, else by its printed headings, else by the
// reader's choice from that outline.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import {
  type BookEntry,
  bookmarkedOutline,
  opensBackMatter,
  printedOutline,
  withPrintedNumbers,
} from "#reading/papers/books/book-outline";
import type { Chapter, NumberRange } from "#reading/papers/books/chapter";
import {
  type ChapterExtent,
  headingLine,
  onHeadingPage,
  pagesIn,
  type PlacedEntry,
  startsMidPage,
} from "#reading/papers/books/chapter-extent";
import {
  type EntryIndexes,
  findLabelledPages,
  matchEntries,
  opensWithChapter,
  type OutlineSpan,
  skipsHeading,
  spansBetween,
} from "#reading/papers/books/find-chapter";
import { groupIntoLines, type PaperLine } from "#reading/papers/text/lines";
import { printedPageOffset } from "#reading/papers/structure/page-labels";
import { isSection, rangeEnds } from "#reading/papers/books/section-ranges";
import { type BookMemory, bookMemory } from "./book-memory";
import { type OutlineNode, readOutline } from "./bookmarks";
import { extractPageText, extractPaperText } from "./extract-text";
import { LocationResolver } from "./location-resolver";

/** What the reader needs in order to say where a chapter is. */
export interface ChapterQuestion {
  readonly outline: readonly BookEntry[];
  /** The entries that were found, if some were. */
  readonly found: EntryIndexes;
  readonly choice: BookMemory["choice"];
}

interface OpenChapter {
  /** Undefined until the reader has answered the question. */
  readonly extent: ChapterExtent | undefined;
  readonly bookmarks: readonly OutlineNode[];
  /** Set if the chapter was not found. It stays once answered, so that the answer can be changed. */
  readonly question?: ChapterQuestion;
}

/** A shorter file is more likely a paper or one chapter. */
const bookPagesMin = 60;

const linesOn = async (pdf: PDFDocumentProxy, page: number): Promise<readonly PaperLine[]> =>
  groupIntoLines(await extractPageText(pdf, page), page);

const extentOfPages = (range: NumberRange): ChapterExtent => ({
  ...range,
  pages: pagesIn(range),
  headings: [],
  stops: [],
});

/** Reads the whole book only if it has no bookmark for the chapter, and then only once. */
export async function locateChapter(pdf: PDFDocumentProxy, chapter: Chapter): Promise<OpenChapter> {
  const { numPages } = pdf;
  const given = chapter.pages && findLabelledPages(chapter.pages, (await pdf.getPageLabels()) ?? undefined, numPages);
  const listed = chapter.listedPages && (await findPrintedPages(pdf, chapter.listedPages));
  const [bookmarks, opening, memory] = await Promise.all([readOutline(pdf), linesOn(pdf, 1), bookMemory(pdf, chapter)]);
  const whole = { extent: extentOfPages({ first: 1, last: numPages }), bookmarks };
  // A saved article is the chapter's own page of an online book.
  if (opening.some(({ heading }) => heading)) return whole;
  const numbers = rangeEnds(chapter.ranges);
  // A whole book may open with its first chapter, and its title may end in a chapter's name.
  const isExcerpt =
    numPages < bookPagesMin
      ? opensWithChapter(opening, chapter)
      : numbers[0] !== "1" && opensWithChapter(opening, { ...chapter, name: "" });
  const match = (outline: readonly BookEntry[]): EntryIndexes =>
    matchEntries(outline, chapter, numPages >= bookPagesMin && !isExcerpt);
  const search = (outline: readonly BookEntry[]) => spansBetween(outline, chapter, match(outline));
  const open = (extent: ChapterExtent, spans: readonly OutlineSpan[] = []): OpenChapter => ({
    extent,
    bookmarks: bookmarksIn(bookmarks, spans),
  });

  let outline = bookmarkedOutline(bookmarks);
  let spans = search(outline);
  if (given) return open(extentOfPages(given), spans);
  if (!spans) {
    const printed = memory.outline.get() ?? (await readPrintedOutline(pdf, memory));
    const inPrint = search(printed);
    outline = outline.length > 2 ? withPrintedNumbers(outline, printed) : printed;
    spans = (outline === printed ? undefined : search(outline)) ?? (inPrint?.some(skipsHeading) ? undefined : inPrint);
  }
  const found = await extentOfSpans(pdf, spans);
  if (found && !(listed && isPartOf(listed, found))) return open(found, spans);
  if (listed) return open(extentOfPages(listed), spans);
  if (isExcerpt && numbers.length === 1 && !numbers.some(isSection)) return whole;

  const question = { outline, found: match(outline), choice: memory.choice };
  const choice = memory.choice.get();
  if (choice === "all") return { ...whole, question };
  const chosen = choice && spansBetween(outline, chapter, choice);
  const extent = await extentOfSpans(pdf, chosen);
  return { ...(extent ? open(extent, chosen) : { extent, bookmarks }), question };
}

async function readPrintedOutline(pdf: PDFDocumentProxy, memory: BookMemory): Promise<readonly BookEntry[]> {
  const outline = printedOutline((await extractPaperText(pdf)).lines);
  // A file that was closed meanwhile has yielded only some of its pages.
  if (!pdf.loadingTask.destroyed) memory.outline.set(outline);
  return outline;
}

/** A schedule's pages may be another edition's, so they count only if they select clearly less than the chapter. */
const isPartOf = ({ first, last }: NumberRange, chapter: NumberRange): boolean =>
  first >= chapter.first && last <= chapter.last && last - first < 0.8 * (chapter.last - chapter.first);

/** This many pages from the middle of a book show how its pages are numbered. */
const sampledPages = 6;

async function findPrintedPages(pdf: PDFDocumentProxy, range: NumberRange): Promise<NumberRange | undefined> {
  const { numPages } = pdf;
  const middle = Math.ceil(numPages / 2);
  const sample = pagesIn({ first: middle, last: Math.min(numPages, middle + sampledPages - 1) });
  const offset = printedPageOffset((await Promise.all(sample.map((page) => linesOn(pdf, page)))).flat(), sample.length);
  if (offset === undefined) return findLabelledPages(range, (await pdf.getPageLabels()) ?? undefined, numPages);
  const first = range.first - offset;
  return first < 1 || first > numPages ? undefined : { first, last: Math.min(range.last - offset, numPages) };
}

const bookmarksIn = (nodes: readonly OutlineNode[], spans: readonly OutlineSpan[]): readonly OutlineNode[] =>
  nodes.flatMap((node) =>
    spans.some(({ own }) => own.some(({ target }) => target === node.target))
      ? node
      : bookmarksIn(node.children, spans),
  );

/** A bibliography or an index often has no bookmark, so the pages after the last one are searched for it. */
async function lastPageOfText(pdf: PDFDocumentProxy, page: number): Promise<number> {
  return page >= pdf.numPages || opensBackMatter(await linesOn(pdf, page + 1)) ? page : lastPageOfText(pdf, page + 1);
}

/** Returns undefined if there are no spans, or if a bookmark at either end leads nowhere or backwards. */
async function extentOfSpans(
  pdf: PDFDocumentProxy,
  spans: readonly OutlineSpan[] = [],
): Promise<ChapterExtent | undefined> {
  const resolver = new LocationResolver(pdf, []);
  const pages = new Set<number>();
  const headings: PlacedEntry[] = [];
  const stops: PlacedEntry[] = [];
  for (const { own, next } of spans) {
    const levelOf = ({ number, depth }: BookEntry): number => {
      const parent = own.find((each) => each.number !== undefined && each.depth <= depth) ?? own[0];
      return (
        number?.split(".").length ??
        Math.max(1, (parent?.number ?? "").split(".").length + depth - (parent?.depth ?? 0))
      );
    };
    const place = async (entry: BookEntry | undefined): Promise<PlacedEntry | undefined> => {
      const location = entry && (await resolver.destination(entry.target));
      return location && { ...entry, ...location, depth: levelOf(entry) };
    };
    const [after, opening, ...inner] = await Promise.all([next, ...own].map(place));
    const [start, stop] = await Promise.all(
      [opening, after].map(
        async (entry) =>
          entry && onHeadingPage(entry, await linesOn(pdf, entry.page), await linesOn(pdf, entry.page + 1)),
      ),
    );
    if (!start || (next && (!stop || stop.page < start.page))) return undefined;
    const end = stop
      ? stop.page - Number(!startsMidPage(stop, await linesOn(pdf, stop.page)))
      : await lastPageOfText(pdf, Math.max(start.page, inner.at(-1)?.page ?? 0));
    for (const page of pagesIn({ first: start.page, last: Math.max(start.page, end) })) pages.add(page);
    const lines = await linesOn(pdf, start.page);
    const { top, left = 0 } = (startsMidPage(start, lines) && headingLine(start, lines)) || {};
    headings.push({ ...start, top, left }, ...inner.filter((entry) => entry !== undefined));
    if (stop) stops.push(stop);
  }
  if (pages.size === 0) return undefined;
  return {
    first: Math.min(...pages),
    last: Math.max(...pages),
    pages: [...pages].toSorted((a, b) => a - b),
    headings,
    stops,
  };
}
