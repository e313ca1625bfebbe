// Gets a session's reading as a PDF, whether it is a paper or a web article.
import { lettersAndDigits } from "#base/text";
import { decodeWebPage } from "#reading/decode-text";
import { chapterOf } from "#reading/papers/books/chapter";
import { areUnrelatedTitles } from "#reading/papers/identity/unrelated-titles";
import { isArticle } from "#reading/model/reading-kind";
import type { Reading, Session } from "#reading/model/session";
import type { Article } from "#programs/wire/article";
import { ignoring } from "#programs/wire/failures";
import { downloadArticle, type Typesetter } from "./articles";
import { downloadPaper, type PaperDownloadOptions, tryInTurn } from "./download";
import { DoubtfulPageError, DownloadError, type FetchedFile } from "./fetch-file";
import { articleSourcesIn } from "#reading/articles/article-urls";
import { pdfUrlsIn } from "#reading/papers/identity/pdf-url";

/** A shorter page with a paper's title may only describe the paper. */
const wholePaperWordsMin = 1000;
/** A shorter page is there to offer its PDF, whose title may have been misread. */
const citingWordsMin = 300;

/** Returns the sources for `downloadReading`, in the order in which to try them. */
export const sourcesOf = (session: Session, reading: Reading): readonly (readonly string[])[] =>
  isArticle(reading.kind) ? articleSourcesIn(session, reading) : pdfUrlsIn(session, reading).map((url) => [url]);

/** Each source is the whole reading: one address, or an article's pages. The user saw only the first address. */
export async function downloadReading(
  { kind, title, book }: Pick<Reading, "kind" | "title" | "book">,
  sources: readonly (readonly string[])[],
  given: PaperDownloadOptions & { readonly typesetter: Typesetter },
): Promise<Uint8Array> {
  const options = { ...given, title, requested: sources[0]?.[0] };
  if (isArticle(kind)) {
    const attempts = sources.map((pages) => () => downloadArticle(pages, options));
    return tryInTurn(attempts, options);
  }
  try {
    const isMerelyCited = (pdf: Uint8Array, page: FetchedFile): Promise<boolean> =>
      isOtherWork(pdf, page, title, given.typesetter).catch(ignoring("the PDF is taken for the paper", false));
    return await downloadPaper(sources.flat(), { ...options, isMerelyCited });
  } catch (error) {
    const page =
      error instanceof DownloadError && [error, error.otherRefusal].find((each) => each?.problem === "web page");
    if (!page) throw error;
    // The address of the whole book leads to a shop or a table of contents.
    if (book?.link) throw error;
    // A schedule often lists a blog post as a paper, and an online book has a page for each chapter.
    const isReading = (article: Article): boolean =>
      article.words >= wholePaperWordsMin && !article.hasPaywall && fitsTitle(article.title, title);
    return downloadArticle([page.url], { ...options, isReading }).catch((articleError: unknown) => {
      options.signal.throwIfAborted();
      options.onFailure?.(articleError);
      if (page !== error || !(articleError instanceof DoubtfulPageError)) throw error;
      throw Object.assign(articleError, { otherRefusal: page.otherRefusal });
    });
  }
}

/** Whether a PDF's title is neither the reading's nor that of the article that links to it. */
async function isOtherWork(
  pdf: Uint8Array,
  { bytes, url, contentType }: FetchedFile,
  title: string,
  typesetter: Typesetter,
): Promise<boolean> {
  const article = await typesetter("findArticle", { text: decodeWebPage(bytes, contentType), url, contentType });
  if ("refusal" in article || article.doubt || article.words < citingWordsMin) return false;
  const printed = await typesetter("identify", { bytes: pdf });
  return [title, article.title].every((each) => areUnrelatedTitles(printed.title, each));
}

/** A chapter's page has a title of its own. One that bears only the book's title presents or sells the book. */
function fitsTitle(pageTitle: string, title: string): boolean {
  const book = chapterOf({ title })?.book;
  if (book === undefined) return !areUnrelatedTitles(pageTitle, title);
  return (
    book === "" || /\bchapter \d/i.test(pageTitle) || !lettersAndDigits(pageTitle).startsWith(lettersAndDigits(book))
  );
}
