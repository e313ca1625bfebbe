// Makes a PDF of a web article, from its address or from a saved file. A page finds the article and typesets it, and
// this file fetches what that needs.
//
// As a PDF, an article needs no viewer of its own. The host never parses the article, and the page never fetches.
import * as vscode from "vscode";
import type { JoinedReading } from "#reading/articles/article-urls";
import { pageOf, pictureAt } from "#reading/articles/match-pages";
import { decodeWebPage } from "#reading/decode-text";
import { type Article, articleLimits, type articlePageContract, type ArticleSet } from "#programs/wire/article";
import type { RpcCall } from "#programs/wire/rpc";
import { isPdf, type textPageContract } from "#programs/wire/paper-file";
import { ignoring } from "#programs/wire/failures";
import { isGateUrl } from "./gate-url";
import { requireWholePdf } from "./download";
import { DoubtfulPageError, DownloadError, type DownloadOptions, type FetchedFile, fetchFile } from "./fetch-file";
import { startVisit } from "./visit";
import { randomId } from "../../platform/random-id";

/** Calls a page that can find and typeset articles, and read a PDF's title. */
export type Typesetter = RpcCall<typeof articlePageContract & Pick<typeof textPageContract, "identify">>;

/** Resolves to undefined, or rejects, if the picture cannot be had. */
type PictureLoader = (url: string, signal: AbortSignal) => Promise<Uint8Array | undefined>;

interface FoundArticle {
  readonly article: Article;
  readonly loadPicture: PictureLoader;
}

interface ArticleDownload extends DownloadOptions {
  /** The reading's title, if it has several pages. */
  readonly title?: string;
  /** The address that the user saw, if it is not the first page's. */
  readonly requested?: string | undefined;
  readonly typesetter: Typesetter;
  /** Returns false if only the user can tell whether an article is the reading. */
  readonly isReading?: (article: Article) => boolean;
}

/**
 * Joins the pages into one PDF. If the only address leads to a PDF, returns that. A part that is a PDF, or a later page
 * that cannot be had, is named in the result, so that it does not cost the reader the others.
 */
export async function downloadArticle(urls: readonly string[], options: ArticleDownload): Promise<Uint8Array> {
  const [first = ""] = urls;
  const found: FoundArticle[] = [];
  const lostPages = urls.slice(articleLimits.pages);
  let receivedBytes = 0;
  for (const url of urls.slice(0, articleLimits.pages)) {
    const visit = await startVisit(options.isUnseen ? null : (options.requested ?? first));
    const fetchPart = async (address: string, more: Partial<DownloadOptions>) => {
      let counted = 0;
      const progress = (got: number): void => {
        options.progress((receivedBytes += got - counted), undefined);
        counted = got;
      };
      return fetchFile(address, visit, { ...options, progress, ...more });
    };
    try {
      const file = await fetchPart(url, { accept: "text/html,*/*;q=0.8", textBytesMax: articleLimits.pageBytes });
      if (isPdf(file.bytes)) {
        if (urls.length === 1) return requireWholePdf(file);
        lostPages.push(url);
        continue;
      }
      if (isGateUrl(file.url) && !isGateUrl(url)) throw new DownloadError("login", url);
      const article = await findArticle(file, url, options.typesetter);
      const doubt = article.doubt ?? (options.isReading?.(article) === false ? "web page" : undefined);
      if (doubt && !options.acceptsPage) throw new DoubtfulPageError(doubt, url);
      // A browser would follow a picture's redirect to any address. A picture is not worth a question or a pause.
      const loadPicture: PictureLoader = async (picture, signal) =>
        visit.guardedFetch &&
        (
          await fetchPart(picture, {
            signal,
            confirmHost: undefined,
            pace: undefined,
            accept: "image/*",
            bytesMax: articleLimits.pictureBytes,
          })
        ).bytes;
      found.push({ article, loadPicture });
    } catch (error) {
      const isPermanent =
        error instanceof DownloadError &&
        ["gone", "empty", "brief", "abstract", "login", "private address", "declined"].includes(error.problem);
      if (url === first || !isPermanent) throw error;
      lostPages.push(url);
    }
  }
  if (found.length === 0) throw new DownloadError("several files", first);
  return typeset(found, { title: options.title, lostPages }, options);
}

interface NamedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface SavedPage extends NamedFile {
  /** Undefined for an upload, which brings its `pictures` instead. */
  readonly folder?: vscode.Uri | undefined;
  readonly pictures?: readonly NamedFile[] | undefined;
}

/** Joins the files in the order of the reading's pages, and names the pages that they lack. Uses no network. */
export async function typesetSavedPages(
  files: readonly SavedPage[],
  typesetter: Typesetter,
  reading?: JoinedReading,
): Promise<Uint8Array> {
  const { title, pages = [] } = reading ?? {};
  const found: (FoundArticle & { readonly page: string | undefined })[] = [];
  for (const file of files) {
    const { article, loadPicture } = await readSavedPage(file, typesetter);
    const page = pageOf({ fileName: file.name, title: article.title, url: article.url }, pages);
    found.push({ article: { ...article, url: article.url ?? page }, loadPicture, page });
  }
  const unknown = found.filter(({ page }) => page === undefined);
  const ordered = [...pages.flatMap((url) => found.filter(({ page }) => page === url)), ...unknown];
  const missing = pages.filter((url) => !found.some(({ page }) => page === url));
  const lostPages = missing.length > unknown.length ? missing : [];
  return typeset(ordered, { title, lostPages }, { typesetter, signal: new AbortController().signal });
}

/** Takes pictures only from the file's own folder and those below it, where a browser saves them. */
async function readSavedPage(page: SavedPage, typesetter: Typesetter): Promise<FoundArticle> {
  const { name, bytes, folder, pictures = [] } = page;
  if (bytes.length > articleLimits.pageBytes) throw new DownloadError("too complex", name);
  // The name is random, so that no path can leave the folder and enter it again.
  const root = `file:///${randomId(16)}/`;
  const article = await findArticle({ bytes, url: root + encodeURIComponent(name), contentType: "" }, name, typesetter);
  // The user has seen the file, so it may be as short as it likes.
  if (article.doubt && article.doubt !== "brief") throw new DownloadError(article.doubt, name);
  const loadPicture: PictureLoader = async (url) => {
    if (!folder) return pictureAt(url, pictures)?.bytes;
    if (!url.startsWith(root)) return undefined;
    const names = url
      .slice(root.length)
      .replace(/[?#].*/s, "")
      .split("/")
      .map(decodeURIComponent);
    if (names.some((each) => /^\.\.$|[\\/:]/.test(each))) return undefined;
    const picture = vscode.Uri.joinPath(folder, ...names);
    const { type, size } = await vscode.workspace.fs.stat(picture);
    if (type !== vscode.FileType.File || size > articleLimits.pictureBytes) return undefined;
    return new Uint8Array(await vscode.workspace.fs.readFile(picture));
  };
  return { article, loadPicture };
}

async function findArticle(
  { bytes, url, contentType }: Pick<FetchedFile, "bytes" | "url" | "contentType">,
  name: string,
  typesetter: Typesetter,
): Promise<Article> {
  const found = await typesetter("findArticle", { text: decodeWebPage(bytes, contentType), url, contentType });
  if ("refusal" in found) throw new DownloadError(found.refusal, name);
  return found;
}

async function typeset(
  found: readonly FoundArticle[],
  set: Pick<ArticleSet, "title" | "lostPages">,
  { typesetter, signal }: Pick<ArticleDownload, "typesetter" | "signal">,
): Promise<Uint8Array> {
  const pictures = await loadPictures(found, signal);
  signal.throwIfAborted();
  const date = new Date().toLocaleDateString("en-GB", { day: "numeric", month: "long", year: "numeric" });
  const { bytes } = await typesetter("typesetArticles", {
    ...set,
    date,
    articles: found.map(({ article }) => article),
    pictures,
  });
  signal.throwIfAborted();
  return bytes;
}

const parallelPictures = 6;
/** The article is saved without the pictures that have not arrived by then. */
const picturesTimeMaxMs = 60_000;

/** Skips a picture that fails or exceeds a limit. The PDF says so in its place. */
async function loadPictures(found: readonly FoundArticle[], cancelled: AbortSignal): Promise<ArticleSet["pictures"]> {
  const wanted = new Map(
    found.flatMap(({ article, loadPicture }) => article.pictures.map((url) => [url, loadPicture] as const)),
  );
  const queue = [...wanted].slice(0, articleLimits.pictures).values();
  const signal = AbortSignal.any([cancelled, AbortSignal.timeout(picturesTimeMaxMs)]);
  const pictures: ArticleSet["pictures"] = [];
  let totalBytes = 0;
  const work = async (): Promise<void> => {
    for (const [url, load] of queue) {
      if (signal.aborted || totalBytes > articleLimits.allPicturesBytes) return;
      const bytes = await load(url, signal).catch(ignoring("the article is saved without that picture"));
      totalBytes += bytes?.length ?? 0;
      if (bytes && totalBytes <= articleLimits.allPicturesBytes) pictures.push({ url, bytes });
    }
  };
  await Promise.all(Array.from({ length: parallelPictures }, work));
  return pictures;
}
