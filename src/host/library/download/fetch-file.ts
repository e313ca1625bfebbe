// Fetches one file, with redirects, cookies, progress, a size limit and an idle timeout.
import type { ArticleRefusal } from "../../../wire/article";
import { isPdf, maxPaperBytes } from "../../../wire/paper-file";
import type { Visit } from "./visit";

export interface DownloadOptions {
  readonly signal: AbortSignal;
  /** In bytes. The total is known only if the server reports it. */
  readonly progress: (receivedBytes: number, totalBytes: number | undefined) => void;
  /** How long a server may send nothing. Some bot filters accept a connection and then hang. */
  readonly idleMs?: number;
  /** The `Accept` header. By default it prefers a PDF. */
  readonly accept?: string;
  readonly bytesMax?: number;
  /** A lower limit for a file that is no PDF. */
  readonly textBytesMax?: number;
}

export interface FetchedFile {
  readonly bytes: Uint8Array;
  /** The address after any redirects. */
  readonly url: string;
  /** Without a declared length, a transfer that is cut short looks complete. */
  readonly hasLength: boolean;
  readonly contentType: string;
}

type DownloadProblem =
  | "not a URL"
  | "unreachable"
  | "timeout"
  | "redirect loop"
  | "certificate"
  | "refused"
  | "gone"
  | "busy"
  | "server error"
  | "interrupted"
  | "too large"
  | "private address"
  | "web page"
  | "several files"
  | ArticleRefusal;

export class DownloadError extends Error {
  constructor(
    readonly problem: DownloadProblem,
    readonly url: string,
    readonly status?: number,
  ) {
    super([url, problem, status].filter(Boolean).join(": "));
  }
}

const redirectsMax = 20;

export async function fetchFile(url: string, visit: Visit, options: DownloadOptions): Promise<FetchedFile> {
  const { signal, progress, idleMs = 15_000, accept, bytesMax = maxPaperBytes, textBytesMax = bytesMax } = options;
  const idle = new AbortController();
  let timer: number | undefined;
  const restartTimer = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => idle.abort(), idleMs);
  };
  let response: FetchResponse | undefined;
  try {
    response = await request(url, visit, { accept, signal: AbortSignal.any([signal, idle.signal]) }, restartTimer);
    if (!response.ok) throw new DownloadError(problemOfStatus(response.status), url, response.status);
    const totalBytes = lengthOf(response);
    const bytes = await receive(response, (receivedBytes, firstChunk) => {
      restartTimer();
      const size = Math.max(receivedBytes, totalBytes ?? 0);
      if (size > textBytesMax && size <= bytesMax && !isPdf(firstChunk)) throw new DownloadError("too complex", url);
      if (size > bytesMax) throw new DownloadError("too large", url);
      progress(receivedBytes, totalBytes);
    });
    const contentType = response.headers.get("content-type") ?? "";
    return { bytes, url: response.url, hasLength: totalBytes !== undefined, contentType };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof DownloadError) throw error;
    const problem = idle.signal.aborted ? "timeout" : response ? "interrupted" : problemOfConnection(error);
    throw Object.assign(new DownloadError(problem, url), { cause: error });
  } finally {
    clearTimeout(timer);
    // Releases the connections whose bodies were not read.
    idle.abort();
  }
}

function problemOfStatus(status: number): DownloadProblem {
  if (status === 404 || status === 410) return "gone";
  if (status === 429 || status === 503) return "busy";
  return status >= 500 ? "server error" : "refused";
}

const problemOfConnection = (error: unknown): DownloadProblem =>
  /\(\w*(?:CERT|UNABLE_TO_VERIFY)\w*\)/.test(describeCauses(error)) ? "certificate" : "unreachable";

/** Lists an error and its causes, with their codes. */
export function describeCauses(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const own = "code" in error ? `${error.message} (${String(error.code)})` : error.message;
  return error.cause === undefined ? own : `${own}: ${describeCauses(error.cause)}`;
}

/** Follows redirects itself in Node, to keep cookies and to check each address. A browser allows neither. */
async function request(
  link: string,
  { cookies, guardedFetch }: Visit,
  { signal, accept: wanted }: { readonly signal: AbortSignal; readonly accept: string | undefined },
  onRequest: () => void,
): Promise<FetchResponse> {
  let url = link;
  for (let redirects = 0; redirects <= redirectsMax; redirects++) {
    if (!/^https?:\/\/\S+$/i.test(url) || !URL.canParse(url)) throw new DownloadError("not a URL", url);
    const { hostname } = new URL(url);
    // doi.org returns metadata to clients that do not prefer HTML.
    const accept = /(^|\.)doi\.org$/.test(hostname)
      ? "text/html,*/*;q=0.8"
      : (wanted ?? "application/pdf,text/html;q=0.9,*/*;q=0.8");
    onRequest();
    if (!guardedFetch) return fetch(url, { signal, redirect: "follow", headers: { accept } });
    const headers = { accept, "user-agent": "IDSRG-Reader", ...cookies.headersFor(hostname) };
    const response = await guardedFetch(url, { signal, headers });
    if (!response) throw new DownloadError("private address", link);
    cookies.store(hostname, response.headers.getSetCookie());
    const location = response.status >= 300 && response.status < 400 ? response.headers.get("location") : null;
    if (location === null) return response;
    url = new URL(location, url).href;
  }
  throw new DownloadError("redirect loop", link);
}

/** The length of a compressed response says nothing about the size of the file. */
function lengthOf({ headers }: FetchResponse): number | undefined {
  const length = Number(headers.get("content-length") ?? "");
  const isCompressed = /gzip|deflate|br|zstd/.test(headers.get("content-encoding") ?? "");
  return !isCompressed && Number.isSafeInteger(length) && length > 0 ? length : undefined;
}

async function receive(
  { body }: FetchResponse,
  onData: (receivedBytes: number, firstChunk: Uint8Array) => void,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let receivedBytes = 0;
  const reader = body?.getReader();
  for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
    receivedBytes += chunk.value.length;
    onData(receivedBytes, chunks[0] ?? chunk.value);
    chunks.push(chunk.value);
  }
  const bytes = new Uint8Array(receivedBytes);
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}
