// Fetches one file, with redirects, cookies, progress, a size limit and an idle timeout.
import { withoutFragment } from "#base/text";
import { decodeWebPage } from "#reading/decode-text";
import { parseHtmlPage, parseRefresh, refreshUrl } from "#reading/papers/identity/landing-page";
import type { ArticleDoubt, ArticleRefusal } from "#programs/wire/article";
import { isPdf, maxPaperBytes } from "#programs/wire/paper-file";
import type { Party } from "../../node/network/guarded-fetch";
import type { GuardedResponse, Visit } from "./visit";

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
  /** Asks the user whether a link to the host `from` may lead to a private `host`. Without it, none may. */
  readonly confirmHost?: ((host: string, from: string) => Promise<boolean>) | undefined;
  /** Set if the user has seen none of the addresses, so that even the first needs consent to be a private one. */
  readonly isUnseen?: boolean;
  /** Set if the user has answered a `DoubtfulPageError` by asking for the page. */
  readonly acceptsPage?: boolean | undefined;
  /** Whether the global `fetch` takes the same proxy as other requests. */
  readonly fetchUsesProxy?: boolean;
  /** Set for a batch of downloads, to space out its requests. It may reject without calling `send`. */
  readonly pace?: (<T>(url: string, link: string, send: () => Promise<T>) => Promise<T>) | undefined;
}

export interface FetchedFile {
  readonly bytes: Uint8Array;
  /** The address after any redirects. */
  readonly url: string;
  /** Without a declared length, a transfer that is cut short looks complete. */
  readonly hasLength: boolean;
  readonly contentType: string;
  /** The `Refresh` header. */
  readonly refresh?: string | undefined;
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
  | "declined"
  | "proxy"
  | "web page"
  | "several files"
  | ArticleDoubt
  | ArticleRefusal;

export class DownloadError extends Error {
  /** The refusal by another of the reading's addresses, which may serve a browser. */
  otherRefusal?: DownloadError | undefined;

  constructor(
    readonly problem: DownloadProblem,
    readonly url: string,
    readonly status?: number,
    /** Set if a proxy relayed the request, and may have caused the problem. */
    readonly mayBeProxy = false,
  ) {
    super([url, problem, status].filter(Boolean).join(": "));
  }
}

/** A page that has text, but may not be the reading. Only the user can tell. */
export class DoubtfulPageError extends DownloadError {}

const redirectsMax = 20;
const headBytesMax = 32_000;

/** Follows redirects itself in Node, to keep cookies and to check each address. A browser allows neither. */
export async function fetchFile(link: string, visit: Visit, options: DownloadOptions): Promise<FetchedFile> {
  let url = webUrl(link);
  for (let redirects = 0; redirects <= redirectsMax; redirects++) {
    const send = (): ReturnType<typeof fetchOnce> => fetchOnce(url, link, visit, options);
    const result = await (options.pace?.(url, link, send) ?? send());
    if (result === "needs consent") {
      const { host } = new URL(url);
      if (!options.confirmHost) throw new DownloadError("private address", url);
      if (!(await options.confirmHost(host, new URL(link).host))) throw new DownloadError("declined", url);
      visit.allowedHosts.add(host);
    } else if ("location" in result) url = webUrl(result.location, url);
    else {
      const next = refreshTarget(result);
      if (next === undefined) return result;
      url = next;
    }
  }
  throw new DownloadError("redirect loop", link);
}

function webUrl(link: string, base?: string): string {
  const url = URL.canParse(link, base) ? new URL(link, base).href : "";
  if (!/^https?:/.test(url)) throw new DownloadError("not a URL", link);
  return url;
}

function refreshTarget({ bytes, url, contentType, refresh = "" }: FetchedFile): string | undefined {
  if (isPdf(bytes)) return undefined;
  const start = decodeWebPage(bytes.subarray(0, headBytesMax), contentType);
  const link = parseRefresh(refresh) ?? (/^\s*</.test(start) ? refreshUrl(parseHtmlPage(start)) : undefined);
  const target = link === undefined ? url : webUrl(link, url);
  return withoutFragment(target) === withoutFragment(url) ? undefined : target;
}

/** Makes one request. A failure names `link`, where the redirects began, because a browser has to start there too. */
async function fetchOnce(
  url: string,
  link: string,
  visit: Visit,
  options: DownloadOptions,
): Promise<FetchedFile | { readonly location: string } | "needs consent"> {
  const { signal, progress, idleMs = 15_000, bytesMax = maxPaperBytes, textBytesMax = bytesMax } = options;
  const idle = new IdleTimer(idleMs);
  const failure = (problem: DownloadProblem, status?: number): DownloadError =>
    idle.party === "proxy" || status === 407
      ? new DownloadError("proxy", link, status)
      : new DownloadError(problem, link, status, idle.party === "server or proxy" && problem !== "gone");
  let hasResponse = false;
  try {
    const response = await request(url, visit, { ...options, signal: AbortSignal.any([signal, idle.signal]) }, idle);
    if (response === "needs consent") return response;
    if (response === "forbidden") throw new DownloadError("private address", url);
    // A proxy that refuses a tunnel cannot speak for the server, whatever its status.
    if (idle.party === "proxy") throw failure("proxy", response.status);
    hasResponse = true;
    if (visit.cookies)
      for (const cookie of response.headers.getSetCookie())
        visit.cookies.setCookieSync(cookie, url, { ignoreError: true });
    const location = locationOf(response);
    if (location !== undefined) return { location };
    if (!response.ok) throw failure(problemOfStatus(response.status), response.status);
    const totalBytes = lengthOf(response);
    idle.waitFor("server");
    const bytes = await receive(response, (receivedBytes, firstChunk) => {
      idle.waitFor("server");
      const size = Math.max(receivedBytes, totalBytes ?? 0);
      if (size > textBytesMax && size <= bytesMax && !isPdf(firstChunk)) throw failure("too complex");
      if (size > bytesMax) throw failure("too large");
      progress(receivedBytes, totalBytes);
    });
    const contentType = response.headers.get("content-type") ?? "";
    return {
      bytes,
      url: response.url,
      hasLength: totalBytes !== undefined,
      contentType,
      refresh: response.headers.get("refresh") ?? undefined,
    };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof DownloadError) throw error;
    const isSilent = idle.signal.aborted && idle.party !== "resolver";
    const problem = isSilent ? "timeout" : hasResponse ? "interrupted" : problemOfConnection(error);
    throw Object.assign(failure(problem), { cause: error });
  } finally {
    idle.end();
  }
}

/** Gives each party that a request waits for its own time to answer, and aborts `signal` when that runs out. */
class IdleTimer {
  readonly #controller = new AbortController();
  readonly signal = this.#controller.signal;
  party: Party = "server";
  #timer: number | undefined;

  constructor(readonly ms: number) {}

  readonly waitFor = (party: Party): void => {
    if (this.signal.aborted) return;
    this.party = party;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.end(), this.ms);
  };

  /** Also releases a connection whose body was not read. */
  end(): void {
    clearTimeout(this.#timer);
    this.#controller.abort();
  }
}

/** A header arrives with one character for each byte. Escaping those bytes preserves raw UTF-8. */
function locationOf({ status, headers }: FetchResponse): string | undefined {
  const location = status >= 300 && status < 400 ? headers.get("location") : null;
  return location?.replaceAll(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`);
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

async function request(
  url: string,
  { cookies, allowedHosts, guardedFetch }: Visit,
  { signal, accept: wanted, fetchUsesProxy }: DownloadOptions,
  idle: IdleTimer,
): Promise<GuardedResponse> {
  const { host, hostname } = new URL(url);
  // doi.org returns metadata to clients that do not prefer HTML.
  const accept = /(^|\.)doi\.org$/.test(hostname)
    ? "text/html,*/*;q=0.8"
    : (wanted ?? "application/pdf,text/html;q=0.9,*/*;q=0.8");
  if (!guardedFetch) {
    idle.waitFor("server");
    return fetch(url, { signal, redirect: "follow", headers: { accept } });
  }
  const cookie = cookies?.getCookieStringSync(url) ?? "";
  const headers = { accept, "user-agent": "IDSRG-Reader", ...(cookie !== "" && { cookie }) };
  const response = await guardedFetch(url, {
    signal,
    headers,
    hasConsent: allowedHosts.has(host),
    onWait: idle.waitFor,
  });
  const needsSignIn = typeof response !== "string" && response.status === 407 && idle.party === "server or proxy";
  if (!needsSignIn || !fetchUsesProxy) return response;
  // The editor signs in to a proxy only for a tunnel, and only its `fetch` tunnels plain HTTP. The guard loses nothing,
  // because the proxy resolves the name either way.
  idle.waitFor("server or proxy");
  return fetch(url, { signal, redirect: "manual", headers }).catch((error: unknown) => {
    if (/\b407\b/.test(describeCauses(error))) return response;
    throw error;
  });
}

/** The length of a compressed response says nothing about the size of the file. */
function lengthOf({ headers }: FetchResponse): number | undefined {
  const length = Number(headers.get("content-length") ?? "");
  const isCompressed = /gzip|deflate|br|zstd/i.test(headers.get("content-encoding") ?? "");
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
