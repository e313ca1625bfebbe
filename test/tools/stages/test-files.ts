// The test files that run in Node, with what each costs and needs.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../editor/paths.ts";
import type { FileResults } from "./results.ts";

const COSTS_FILE = join(projectRoot, "test/costs.json");
/** A cheaper file is not listed, so that the list seldom changes. */
const LISTED_SECONDS = 0.3;

/** The tests that need the posters or first paints, which a quick build leaves out. */
const NEED_PICTURES = [
  "test/programs/cli/npm-package.slow.test.ts",
  "test/programs/cli/shared-papers.slow.test.ts",
  "test/programs/host/cancel.slow.test.ts",
  "test/programs/host/package.slow.test.ts",
  "test/programs/host/panels.slow.test.ts",
  "test/programs/site/borrowed-guides.slow.test.ts",
  "test/programs/site/guide-folders.slow.test.ts",
  "test/programs/site/pages.slow.test.ts",
  "test/programs/site/publish.slow.test.ts",
  "test/programs/site/used-library.slow.test.ts",
];

export const needsPictures = (path: string): boolean => NEED_PICTURES.includes(path);

export interface TestFile {
  readonly path: string;
  /** CPU time, as last recorded. A new file counts as free. */
  readonly seconds: number;
}

/** Null marks a long file that has yet to be measured. */
const readCosts = (): Readonly<Record<string, number | null>> => JSON.parse(readFileSync(COSTS_FILE, "utf8"));

/** A sweep of every simulation may take minutes. */
const assumedSeconds = (path: string): number => (/^test\/(unit|labs\/charts)\//.test(path) ? 10 : Infinity);

export function listTestFiles(): readonly TestFile[] {
  const costs = readCosts();
  return readdirSync(join(projectRoot, "test"), { recursive: true, encoding: "utf8" })
    .map((name) => `test/${name.replaceAll("\\", "/")}`)
    .filter((path) => /^test\/(?!pages|e2e|editor).*\.test\.tsx?$/.test(path))
    .toSorted()
    .map((path) => ({ path, seconds: costs[path] === null ? assumedSeconds(path) : (costs[path] ?? 0) }));
}

/** Updates the costs of the files that passed. If a file ran twice, its last result counts. */
export function recordCosts(results: readonly FileResults[]): void {
  const passed = results.filter(({ failures }) => failures.length === 0);
  const measured = new Map(passed.map(({ path, seconds }) => [path, Number(seconds.toFixed(1))]));
  const earlier = readCosts();
  const costs = listTestFiles()
    .map(({ path }) => [path, measured.get(path) ?? earlier[path]] as const)
    .filter(([, seconds = 0]) => seconds === null || seconds >= LISTED_SECONDS);
  writeFileSync(COSTS_FILE, `${JSON.stringify(Object.fromEntries(costs), null, 2)}\n`);
}
