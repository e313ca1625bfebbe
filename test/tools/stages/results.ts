// The results format: one JSON line per test event, written immediately so that finished tests are still reported if
// the stage crashes or is killed. This file has no imports, because it also runs in the web extension host.

interface Subject {
  readonly title: string;
  /** The test's file. Only Vitest's results have it. */
  readonly file?: string;
}

export interface Failure extends Subject {
  readonly message: string;
}

export type Entry =
  | ({ readonly is: "started" | "passed" | "skipped" } & Subject)
  /** The end of a file, with the time that it took to load and run. It counts as neither a pass nor a failure. */
  | ({ readonly is: "over"; readonly seconds: number } & Subject)
  | ({ readonly is: "failed" } & Failure)
  /** The last line of a stage that ran to completion. */
  | { readonly is: "ended" };

export const lineOf = (entry: Entry): string => `${JSON.stringify(entry)}\n`;

/** Parses a stage's results so far, ignoring a last line that was truncated by a kill. */
export const parseResults = (text: string): readonly Entry[] =>
  text
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Entry);

export const countResults = (entries: readonly Entry[]) => ({
  passed: entries.filter(({ is }) => is === "passed").length,
  skipped: entries.filter(({ is }) => is === "skipped").length,
  failures: entries.filter((entry) => entry.is === "failed"),
  fileTimes: entries.flatMap((entry) => (entry.is === "over" ? { file: entry.title, seconds: entry.seconds } : [])),
  ended: entries.some(({ is }) => is === "ended"),
});

/** Returns the tests and files that have started but not finished. */
export function stillRunning(entries: readonly Entry[]): readonly string[] {
  const running = new Set<string>();
  for (const entry of entries) {
    if (entry.is === "started") running.add(entry.title);
    else if (entry.is !== "ended") running.delete(entry.title);
  }
  return [...running];
}
