// Downloads a paper at the user's request, from the first of its addresses that supplies a whole PDF.
import { decodeWebPage } from "#reading/decode-text";
import { citationPdfUrl, framedPdfUrl, onlyPaperLink, parseHtmlPage } from "#reading/papers/identity/landing-page";
import { mayNeedSubscription, needsBrowser } from "#reading/papers/identity/pdf-url";
import { isPdf } from "#programs/wire/paper-file";
import { DownloadError, type DownloadOptions, type FetchedFile, fetchFile } from "./fetch-file";
import { startVisit, type Visit } from "./visit";

const landingPageBytesMax = 1_000_000;
/** Some programs write other data after a PDF's end-of-file marker. */
const trailerBytesMax = 4096;

export interface PaperDownloadOptions extends DownloadOptions {
  /** The reading's title, which a link to its PDF may bear. */
  readonly title?: string;
  /** Returns true if the only PDF to which a page links is another work, which the page merely cites. */
  readonly isMerelyCited?: (pdf: Uint8Array, page: FetchedFile) => Promise<boolean>;
  readonly onFailure?: (error: unknown) => void;
}

/** Resolves to a file, or to a further attempt that waits until the others have failed. */
type Attempt = () => Promise<Uint8Array | Attempt>;

/** Leaves the hosts that refuse programs until last. The user saw only the first address. */
export function downloadPaper(urls: readonly string[], options: PaperDownloadOptions): Promise<Uint8Array> {
  const [requested = ""] = urls;
  const ordered = urls.toSorted((one, other) => Number(needsBrowser(one)) - Number(needsBrowser(other)));
  return tryInTurn(
    ordered.map((url) => async () => downloadPdf(url, await startVisit(options.isUnseen ? null : requested), options)),
    options,
  );
}

/** If every attempt fails, rejects with the error that the user is most likely to get past. */
export async function tryInTurn(attempts: readonly Attempt[], options: PaperDownloadOptions): Promise<Uint8Array> {
  const queue = [...attempts];
  const errors: unknown[] = [];
  for (const attempt of queue) {
    try {
      const result = await attempt();
      if (typeof result !== "function") return result;
      queue.push(result);
    } catch (error) {
      if (options.signal.aborted) throw error;
      options.onFailure?.(error);
      errors.push(error);
    }
  }
  const [error, ...others] = errors.toSorted((one, other) => severityOf(one) - severityOf(other));
  if (error instanceof DownloadError)
    error.otherRefusal = others.filter(isRefusal).find(({ url }) => url !== error.url);
  throw error;
}

/** A refusal shows that the file is there for a browser. */
const isRefusal = (error: unknown): error is DownloadError =>
  error instanceof DownloadError && ["refused", "redirect loop", "web page"].includes(error.problem);

/** An outage may end, so the first free copy outranks any later address, and any publisher, unless it is gone. */
function severityOf(error: unknown): number {
  if (!(error instanceof DownloadError) || ["gone", "too large", "not a URL"].includes(error.problem)) return 3;
  return mayNeedSubscription(error.url) ? 2 : error.problem === "unreachable" ? 1 : 0;
}

/** Follows a landing page to the PDF that it names, but no further. Its only link to a PDF is a last resort. */
async function downloadPdf(url: string, visit: Visit, options: PaperDownloadOptions): Promise<Uint8Array | Attempt> {
  const first = await fetchFile(url, visit, options);
  if (isPdf(first.bytes)) return requireWholePdf(first);
  const follow = async (link: string | undefined): Promise<Uint8Array> => {
    const linked = link !== undefined && URL.canParse(link, first.url) && new URL(link, first.url);
    const file = linked && (await fetchFile(linked.href, visit, options));
    if (!file || !isPdf(file.bytes)) throw new DownloadError("web page", url);
    return requireWholePdf(file);
  };
  const page = parseHtmlPage(decodeWebPage(first.bytes.subarray(0, landingPageBytesMax), first.contentType));
  const cited = citationPdfUrl(page) ?? framedPdfUrl(page);
  const guessed = cited === undefined ? onlyPaperLink(page, options.title) : undefined;
  if (guessed === undefined) return follow(cited);
  return async () => {
    const pdf = await follow(guessed).catch((error: unknown) => {
      if (!(error instanceof DownloadError) || error.problem !== "gone") throw error;
    });
    if (!pdf || (await options.isMerelyCited?.(pdf, first))) throw new DownloadError("web page", url);
    return pdf;
  };
}

export function requireWholePdf({ bytes, hasLength, url }: FetchedFile): Uint8Array {
  if (!hasLength && !hasEndMarker(bytes)) throw new DownloadError("interrupted", url);
  return bytes;
}

const hasEndMarker = (bytes: Uint8Array): boolean =>
  String.fromCharCode(...bytes.subarray(-trailerBytesMax)).includes("%%EOF");
