// Fetches one file, with redirects, cookies, progress, a size limit and an idle timeout.
import { maxPaperBytes } from "../../../wire/paper-file";
import type { CookieJar } from "./cookie-jar";

export interface DownloadOptions {
  readonly signal: AbortSignal;
  /** In bytes. The total is known only if the server reports it. */
  readonly progress: (receivedBytes: number, totalBytes: number | undefined) => void;
  /** How long a server may send nothing. Some bot filters accept a connection and then hang. */
  readonly idleMs?: number;
}

export interface FetchedFile {
  readonly bytes: Uint8Array;
  /** The address after any redirects. */
  readonly url: string;
  /** Without a declared length, a transfer that is cut short looks complete. */
  readonly hasLength: boolean;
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
  | "web page";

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

export async function fetchFile(url: string, cookies: CookieJar, options: DownloadOptions): Promise<FetchedFile> {
  const { signal, progress, idleMs = 15_000 } = options;
  const idle = new AbortController();
  let timer: number | undefined;
  const restartTimer = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => idle.abort(), idleMs);
  };
  let response: FetchResponse | undefined;
  try {
    response = await request(url, cookies, AbortSignal.any([signal, idle.signal]), restartTimer);
    if (!response.ok) throw new DownloadError(problemOfStatus(response.status), url, response.status);
    const totalBytes = lengthOf(response);
    const bytes = await receive(response, (receivedBytes) => {
      restartTimer();
      if (Math.max(receivedBytes, totalBytes ?? 0) > maxPaperBytes) throw new DownloadError("too large", url);
      progress(receivedBytes, totalBytes);
    });
    return { bytes, url: response.url, hasLength: totalBytes !== undefined };
  } catch (error) {
    if (signal.aborted || error instanceof DownloadError) throw error;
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

/** Lists an error and its causes, with their codes. Node's `fetch` itself reports only "fetch failed". */
export function describeCauses(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const own = "code" in error ? `${error.message} (${String(error.code)})` : error.message;
  return error.cause === undefined ? own : `${own}: ${describeCauses(error.cause)}`;
}

/** Follows redirects itself in Node, whose `fetch` drops cookies. A browser allows neither that nor a user agent. */
async function request(
  link: string,
  cookies: CookieJar,
  signal: AbortSignal,
  onRequest: () => void,
): Promise<FetchResponse> {
  const isNode = typeof process !== "undefined";
  let url = link;
  for (let redirects = 0; redirects <= redirectsMax; redirects++) {
    if (!/^https?:\/\/\S+$/i.test(url) || !URL.canParse(url)) throw new DownloadError("not a URL", url);
    const { hostname } = new URL(url);
    // doi.org returns metadata to clients that do not prefer HTML.
    const accept = /(^|\.)doi\.org$/.test(hostname)
      ? "text/html,*/*;q=0.8"
      : "application/pdf,text/html;q=0.9,*/*;q=0.8";
    const headers = { accept, ...(isNode && { "user-agent": "IDSRG-Reader", ...cookies.headersFor(hostname) }) };
    onRequest();
    const response = await fetch(url, { signal, redirect: isNode ? "manual" : "follow", headers });
    if (!isNode) return response;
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

async function receive({ body }: FetchResponse, onData: (receivedBytes: number) => void): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let receivedBytes = 0;
  const reader = body?.getReader();
  for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
    receivedBytes += chunk.value.length;
    onData(receivedBytes);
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
