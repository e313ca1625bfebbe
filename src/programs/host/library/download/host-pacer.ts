// Rate-limits a batch of downloads per host, and stops calling a host that is busy or silent.
import { DownloadError, type DownloadOptions } from "./fetch-file";

/** arXiv asks programs for three seconds between requests. */
const pauseMsFor = (host: string): number => (/(?:^|\.)arxiv\.org$/.test(host) ? 3000 : 1000);

const hostProblems: readonly DownloadError["problem"][] = ["busy", "timeout", "unreachable", "proxy"];
const addressProblems: readonly DownloadError["problem"][] = ["refused", "gone"];

/** Requests must be made one at a time. */
export class HostPacer {
  /** By host: when its last request ended. */
  readonly #lastRequests = new Map<string, number>();
  readonly #failedHosts = new Map<string, DownloadError>();
  readonly #failedUrls = new Map<string, DownloadError>();

  readonly #signal: AbortSignal;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** The hosts that are being skipped, each with its failure. */
  get failedHosts(): ReadonlyMap<string, DownloadError> {
    return this.#failedHosts;
  }

  /** Calls `send` after the host's pause, or repeats an earlier failure without calling it. The error names `link`. */
  readonly pace: DownloadOptions["pace"] = async (url, link, send) => {
    const { host } = new URL(url);
    const earlier = this.#failedHosts.get(host) ?? this.#failedUrls.get(url);
    if (earlier) throw new DownloadError(earlier.problem, link, earlier.status, earlier.mayBeProxy);
    await pause((this.#lastRequests.get(host) ?? -Infinity) + pauseMsFor(host) - Date.now(), this.#signal);
    try {
      return await send();
    } catch (error) {
      if (error instanceof DownloadError && hostProblems.includes(error.problem)) this.#failedHosts.set(host, error);
      if (error instanceof DownloadError && addressProblems.includes(error.problem)) this.#failedUrls.set(url, error);
      throw error;
    } finally {
      this.#lastRequests.set(host, Date.now());
    }
  };
}

/** Rejects as soon as `signal` is aborted. */
async function pause(ms: number, signal: AbortSignal): Promise<void> {
  if (ms > 0 && !signal.aborted)
    await new Promise<void>((resolve) => {
      const end = (): void => {
        clearTimeout(timer);
        signal.removeEventListener("abort", end);
        resolve();
      };
      const timer = setTimeout(end, ms);
      signal.addEventListener("abort", end);
    });
  signal.throwIfAborted();
}
