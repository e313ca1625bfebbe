// Finds what became of a bug's test in the results of a run.
import type { Entry } from "../stages/results";
import { type Bug, testPattern } from "./bug";

export type Outcome =
  | { readonly kind: "passed" }
  | { readonly kind: "failed"; readonly message: string }
  /** The test does not exist, or its file or its suite failed before it started. */
  | { readonly kind: "not run" };

export function outcomeOf(bug: Bug, entries: readonly Entry[]): Outcome {
  const pattern = new RegExp(testPattern(bug));
  // Vitest's results name the file after the test, and Mocha's do not.
  const suffix = bug.suite === "host" ? "" : ` (${bug.testFile})`;
  const isOwn = (title: string): boolean =>
    title.endsWith(suffix) && pattern.test(title.slice(0, title.length - suffix.length));
  for (const entry of entries)
    if (entry.is === "failed" && isOwn(entry.title)) return { kind: "failed", message: entry.message };
  return { kind: entries.some((entry) => entry.is === "passed" && isOwn(entry.title)) ? "passed" : "not run" };
}
