// Gets a session's reading as a PDF, whether it is a paper or a web article.
import { areUnrelatedTitles } from "../../../reading/papers/unrelated-titles";
import { isArticle } from "../../../reading/session/reading-kind";
import type { Reading } from "../../../reading/session/session";
import type { Article } from "../../../wire/article";
import { downloadArticle, type Typesetter } from "./articles";
import { downloadPaper, type PaperDownloadOptions } from "./download";
import { DownloadError } from "./fetch-file";

/** A shorter page with a paper's title only describes the paper. */
const wholePaperWordsMin = 1000;

export async function downloadReading(
  { kind, title }: Pick<Reading, "kind" | "title">,
  urls: readonly string[],
  options: PaperDownloadOptions & { readonly typesetter: Typesetter },
): Promise<Uint8Array> {
  try {
    return await (isArticle(kind) ? downloadArticle(urls, { ...options, title }) : downloadPaper(urls, options));
  } catch (error) {
    if (isArticle(kind)) options.onFailure?.(error);
    if (!(error instanceof DownloadError && error.problem === "web page")) throw error;
    // A schedule often lists a blog post as a paper.
    const isReading = (article: Article): boolean =>
      article.words >= wholePaperWordsMin && !areUnrelatedTitles(article.title, title);
    return downloadArticle([error.url], { ...options, isReading }).catch(() => Promise.reject(error));
  }
}
