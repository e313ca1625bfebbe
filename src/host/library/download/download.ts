// Downloads a paper at the user's request, from the first of its addresses that supplies a whole PDF.
import { citationPdfUrl, needsBrowser, onlyPdfLink } from "../../../reading/papers/pdf-url";
import { isPdf } from "../../../wire/paper-file";
import { DownloadError, type DownloadOptions, type FetchedFile, fetchFile } from "./fetch-file";
import { startVisit } from "./visit";

const landingPageBytesMax = 1_000_000;
/** Some programs write other data after a PDF's end-of-file marker. */
const trailerBytesMax = 4096;

export interface PaperDownloadOptions extends DownloadOptions {
  readonly onFailure?: (error: unknown) => void;
}

/**
 * Leaves the hosts that refuse programs until last. If every address fails, rejects with the error that the user is
 * most likely to get past.
 */
export async function downloadPaper(urls: readonly string[], options: PaperDownloadOptions): Promise<Uint8Array> {
  const errors: unknown[] = [];
  for (const url of urls.toSorted((one, other) => Number(needsBrowser(one)) - Number(needsBrowser(other)))) {
    try {
      return await downloadPdf(url, options);
    } catch (error) {
      if (options.signal.aborted) throw error;
      options.onFailure?.(error);
      errors.push(error);
    }
  }
  throw errors.toSorted((one, other) => severityOf(one) - severityOf(other))[0];
}

/** A refusal shows that the file is there for a browser, an outage may end, and the rest is permanent. */
function severityOf(error: unknown): number {
  if (!(error instanceof DownloadError)) return 2;
  if (["refused", "redirect loop", "web page"].includes(error.problem)) return 0;
  return ["gone", "too large", "not a URL"].includes(error.problem) ? 2 : 1;
}

/** Follows a landing page to the PDF that it names, but no further. */
async function downloadPdf(url: string, options: DownloadOptions): Promise<Uint8Array> {
  const visit = await startVisit(url);
  const first = await fetchFile(url, visit, options);
  const linked = isPdf(first.bytes) ? undefined : linkedPdfUrl(first);
  const file = linked === undefined ? first : await fetchFile(linked, visit, options);
  if (!isPdf(file.bytes)) throw new DownloadError("web page", url);
  return requireWholePdf(file);
}

export function requireWholePdf({ bytes, hasLength, url }: FetchedFile): Uint8Array {
  if (!hasLength && !hasEndMarker(bytes)) throw new DownloadError("interrupted", url);
  return bytes;
}

function linkedPdfUrl({ bytes, url }: FetchedFile): string | undefined {
  const html = new TextDecoder().decode(bytes.subarray(0, landingPageBytesMax));
  const linked = citationPdfUrl(html) ?? onlyPdfLink(html);
  return linked !== undefined && URL.canParse(linked, url) ? new URL(linked, url).href : undefined;
}

const hasEndMarker = (bytes: Uint8Array): boolean =>
  String.fromCharCode(...bytes.subarray(-trailerBytesMax)).includes("%%EOF");
