// Extracts a PDF's text, in the same pieces and order as the viewer's text layer.
import { whenIdle } from "../platform/idle";
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { errorMessage } from "#base/errors";
import { isObject, stringOrEmpty } from "#base/json";
import { getOrInsert, memoize } from "#base/maps";
import { collapseWhitespace } from "#base/text";
import { attachAccents } from "#reading/papers/text/accents";
import type { ChapterExtent } from "#reading/papers/books/chapter-extent";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { identifyPaper, identityPages } from "#reading/papers/identity/identity";
import { type PaperText, buildPaperText, type PdfLink } from "#reading/papers/text/paper-text";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { ignoring } from "#programs/wire/failures";
import { readPageText } from "#programs/wire/paper-content";
import type { PaperIdentityMessage, PaperPages } from "#programs/wire/paper-file";
import { headingStarts } from "#reading/articles/heading-places";
import { savedArticleIdentity } from "#reading/articles/marks";

/** How long after the last scroll event background work resumes. */
const restMs = 200;
/** This many pages are read without pausing, because the crop, the outline and the notes all wait for the text. */
const eagerPages = 30;

/** Waits until the user has stopped scrolling and the page is idle. One worker both extracts and renders. */
export const waitUntilIdle = ((): (() => Promise<void>) => {
  let lastScroll = -Infinity;
  const scrolled = (): void => {
    lastScroll = performance.now();
  };
  globalThis.addEventListener?.("scroll", scrolled, { capture: true, passive: true });
  return async () => {
    for (let rest = 0; rest < restMs; rest = performance.now() - lastScroll) {
      await new Promise<void>((resume) => {
        if (performance.now() - lastScroll < restMs) setTimeout(resume, restMs);
        else whenIdle(() => resume(), restMs);
      });
    }
  };
})();

const pagesOf = memoize((_: PDFDocumentProxy) => new Map<number, Promise<readonly TextPiece[]>>());

/** Reads each page once, although the first few are wanted for the layout, for the title and for the whole text. */
const pageText = (document: PDFDocumentProxy, number: number): Promise<readonly TextPiece[]> =>
  getOrInsert(pagesOf(document), number, () => readPageText(document, number));

export interface ExtractedText extends PaperText {
  /** Tells the user why there is no text at all. */
  readonly problem: string | undefined;
}

/** Pages outside `chapter` count as empty, so whatever is derived from the text is the chapter's. */
export async function extractPaperText(document: PDFDocumentProxy, chapter?: ChapterExtent): Promise<ExtractedText> {
  const { first = 1, last = document.numPages } = chapter ?? {};
  const pages = Array.from({ length: document.numPages }, (): readonly TextPiece[] => []);
  const links: PdfLink[] = [];
  let problem = "This PDF is a scan without text.";
  for (let number = first; number <= last; number++) {
    if (chapter && !chapter.pages.includes(number)) continue;
    if (number === first || number >= first + eagerPages) await waitUntilIdle();
    try {
      const pieces = await pageText(document, number);
      pages[number - 1] = pieces;
      if (/http|www\.|\bdoi\b/i.test(pieces.map(({ text }) => text).join("")))
        links.push(...(await readLinks(document, number)));
    } catch (error) {
      problem = `Could not read this PDF’s text: ${errorMessage(error)}`;
    }
  }
  const paper = buildPaperText(pages, links, chapter);
  return Object.assign(paper, { problem: paper.text.trim() === "" ? problem : undefined });
}

/** Enough to show a paper's columns and its running heads, even if one of them is a title page. */
const samplePages = 3;

/** Reads only a few pages from `first` on, which give the layout long before the whole text is known. */
export async function extractSample(
  document: PDFDocumentProxy,
  first: number,
  last = document.numPages,
): Promise<PaperText> {
  const numbers = Array.from({ length: Math.min(samplePages, last - first + 1) }, (_, at) => first + at);
  const read = await Promise.all(numbers.map((number) => extractPageText(document, number)));
  const pages = Array.from({ length: document.numPages }, (_, at) => read[at + 1 - first] ?? []);
  return buildPaperText(pages, [], {
    first,
    last: first + numbers.length - 1,
    pages: numbers,
    headings: [],
    stops: [],
  });
}

/** Returns a page's links to the web, or none if its annotations are damaged. */
async function readLinks(document: PDFDocumentProxy, page: number): Promise<readonly PdfLink[]> {
  const annotations: readonly { readonly url?: string; readonly rect: readonly number[] }[] = await document
    .getPage(page)
    .then((proxy) => proxy.getAnnotations())
    .catch(ignoring("a page with damaged annotations has no links", []));
  return annotations.flatMap(({ url = "", rect: [left = 0, bottom = 0, right = 0, top = 0] }) =>
    /^https?:/.test(url) ? [{ page, url, left, bottom, right, top }] : [],
  );
}

/** Returns no pieces for a damaged or missing page, so that the others stay readable. */
export const extractPageText = (document: PDFDocumentProxy, number: number): Promise<readonly TextPiece[]> =>
  pageText(document, number).catch(ignoring("an unreadable page counts as blank", []));

export async function extractPaperIdentity(document: PDFDocumentProxy): Promise<PaperIdentityMessage> {
  const metadata = await document.getMetadata().catch(ignoring("a PDF needs no metadata"));
  const information = (metadata?.info ?? {}) as Readonly<Record<string, unknown>>;
  const article = savedArticleIdentity(information);
  if (article) return { ...article, authors: [...article.authors] };
  const pages = await Promise.all(
    Array.from({ length: identityPages }, (_, index) => extractPageText(document, index + 1)),
  );
  const { Title, Author } = information;
  const identity = identifyPaper(pages, { title: stringOrEmpty(Title), author: stringOrEmpty(Author) });
  return { ...identity, authors: [...identity.authors] };
}

/** Returns the running text of each page, for the search index. An article's pages are split at its headings. */
export async function extractSearchablePages(
  document: PDFDocumentProxy,
  extraction = extractPaperText(document),
): Promise<PaperPages> {
  const paper = await extraction;
  const labels = inferPageLabels(paper, (await document.getPageLabels()) ?? undefined);
  const headings = headingStarts(paper);
  return {
    pages: paper.pages.flatMap((start, index) => {
      const end = paper.pages[index + 1] ?? paper.text.length;
      const cuts = [start, ...headings.map(({ offset }) => offset).filter((at) => start < at && at < end)];
      return cuts.map((from, at) => ({
        label: labels.labelOf(index + 1),
        heading: headings.findLast(({ offset }) => offset <= from)?.heading,
        text: paper.repair(attachAccents(collapseWhitespace(paper.text.slice(from, cuts[at + 1] ?? end)))),
      }));
    }),
  };
}

/**
 * Like `extractSearchablePages`, from the text that a viewer reads anyway. Returns undefined for an encrypted file,
 * because the index is not protected, and as soon as the file is closed, because pdf.js then never answers.
 */
export async function shownSearchablePages(
  document: PDFDocumentProxy,
  text: () => Promise<ExtractedText>,
  closed: AbortSignal,
): Promise<PaperPages | undefined> {
  if (closed.aborted) return undefined;
  const read = async (): Promise<PaperPages | undefined> => {
    const { info } = await document.getMetadata();
    return isObject(info) && info["EncryptFilterName"] ? undefined : extractSearchablePages(document, text());
  };
  const finished = new AbortController();
  const abandoned = new Promise<undefined>((resolve) =>
    closed.addEventListener("abort", () => resolve(undefined), { signal: finished.signal }),
  );
  return Promise.race([abandoned, read().catch(ignoring("the paper opens without its text"))]).finally(() =>
    finished.abort(),
  );
}
