// The results format: one JSON line per test event, written immediately so that finished tests are still reported if
// the stage crashes or is killed. This file has no imports, because it also runs in the web extension host.

export type Entry =
  | { readonly is: "started" | "passed" | "skipped"; readonly title: string }
  | { readonly is: "failed"; readonly title: string; readonly message: string }
  /** A file has finished. Counts as neither a pass nor a failure. */
  | { readonly is: "over"; readonly title: string }
  /** Follows a file's last test, and repeats its counts. */
  | ({ readonly is: "file" } & FileResults)
  /** The last line of a stage that ran to completion. */
  | { readonly is: "ended" };

export interface Failure {
  readonly title: string;
  readonly message: string;
}

export interface Counts {
  readonly passed: number;
  readonly skipped: number;
  readonly failures: readonly Failure[];
}

export interface FileResults extends Counts {
  readonly path: string;
  /** CPU time on Linux, and elapsed time elsewhere. */
  readonly seconds: number;
}

export interface Results extends Counts {
  readonly files: readonly FileResults[];
  /** The tests that had started but not finished when the last line was written. */
  readonly running: readonly string[];
  readonly ended: boolean;
}

export const lineOf = (entry: Entry): string => `${JSON.stringify(entry)}\n`;

/** Parses a stage's results so far, ignoring a last line that was truncated by a kill. */
export function readResults(text: string): Results {
  const entries = text
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Entry);
  const running = new Set<string>();
  const failures: Failure[] = [];
  const files: FileResults[] = [];
  let passed = 0;
  let skipped = 0;
  let ended = false;
  for (const entry of entries) {
    if (entry.is === "ended") {
      ended = true;
      continue;
    }
    if (entry.is === "file") {
      files.push(entry);
      continue;
    }
    if (entry.is === "started") running.add(entry.title);
    else running.delete(entry.title);
    if (entry.is === "passed") passed += 1;
    if (entry.is === "skipped") skipped += 1;
    if (entry.is === "failed") failures.push({ title: entry.title, message: entry.message });
  }
  return { passed, skipped, failures, files, running: [...running], ended };
}
