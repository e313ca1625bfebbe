// Runs a search in the terminal, with a progress line and a one-line summary.
import { formatCount } from "#base/text";
import type { ExplorationResult, SearchProgress } from "#simulator/checker/search/exploration";
import { StatusLine } from "./status-line";

type ProgressListener = (progress: SearchProgress) => void;

/** Runs a search while showing progress, and returns its result and duration in seconds. */
export async function runTimedSearch<T>(
  search: (onProgress: ProgressListener) => T | Promise<T>,
): Promise<readonly [T, number]> {
  const started = performance.now();
  const line = new StatusLine();
  const result = await search(({ states, depth, runs }) =>
    line.update(
      () => `${states.toLocaleString("en")} states, ${runs ? formatCount(runs, "random run") : `depth ${depth}`}`,
    ),
  );
  line.end();
  return [result, (performance.now() - started) / 1000];
}

type SearchSummary = Pick<ExplorationResult<never>, "states" | "depth" | "complete" | "end" | "bytes"> &
  Partial<Pick<ExplorationResult<never>, "alike">> & {
    readonly prematureMax?: number;
    readonly undecided?: readonly string[];
  };

export function formatSearchSummary(
  { states, depth, complete, end, bytes, alike = [], prematureMax, undecided }: SearchSummary,
  seconds: number,
): string {
  const coverage =
    complete || (undecided && end === "complete")
      ? prematureMax === undefined
        ? "all of them"
        : "all under the assumptions below"
      : end === "found"
        ? "up to the first violation"
        : `not all: stopped at the bound on ${boundNames[end]}`;
  const symmetryNote = alike.length > 0 ? `, those that differ only in the names ${alike.join(", ")} counted once` : "";
  return `${formatCount(states, "state")} (${coverage}${symmetryNote}), depth ${depth}, ${seconds.toFixed(2)} s, ${Math.ceil(bytes / 2 ** 20)} MB`;
}

const boundNames = { complete: "", states: "states", bytes: "memory" } as const;
