// Reads the fixed set of bugs. Each is a patch in this folder, whose header names the test that catches it.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { projectRoot } from "#test/editor/paths";

export type Suite = "unit" | "pages" | "host";

export interface Bug {
  readonly name: string;
  readonly patch: string;
  /** The source files that the patch changes. */
  readonly sources: readonly string[];
  readonly suite: Suite;
  readonly testFile: string;
  /** The title of the test or of one of its steps, as its file spells it, with any placeholders such as `%s`. */
  readonly title: string;
  /** Text in the title of the one case to run, if the test has a table of cases. */
  readonly testCase: string | undefined;
}

export function parseBug(name: string, patch: string): Bug {
  const optional = (field: string): string | undefined => new RegExp(`^${field}: (.+)$`, "m").exec(patch)?.[1];
  const required = (field: string): string => {
    const value = optional(field);
    if (value === undefined) throw new Error(`${name}.patch has no line “${field}: …”.`);
    return value;
  };
  required("Harm");
  const testFile = required("File");
  const suite =
    (["pages", "host"] as const).find((each) => new RegExp(`^test/(editor/)?${each}/`).test(testFile)) ?? "unit";
  const sources = patch.match(/(?<=^\+\+\+ b\/).+$/gm) ?? [];
  return { name, patch, sources, suite, testFile, title: required("Test"), testCase: optional("Case") };
}

export function readBugs(): readonly Bug[] {
  const folder = join(projectRoot, "test/tools/bugs");
  return readdirSync(folder)
    .filter((file) => file.endsWith(".patch"))
    .map((file) => parseBug(basename(file, ".patch"), readFileSync(join(folder, file), "utf8")));
}

const escapeRegExp = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");

/** Returns the title of the test that holds the step of this name, or the name itself if it is not a step's. */
export function testOfStep(source: string, name: string): string {
  const stepAt = source.search(new RegExp(`\\bstep\\(\\s*"${escapeRegExp(name)}"`));
  if (stepAt < 0) return name;
  const statement = source
    .slice(0, stepAt)
    .split(/^(?=test\b|(?:async )?function |const )/m)
    .at(-1);
  // Any test of the file may call a step that is in a helper.
  return /^test(?:\.each[^]*?\))?\(\s*"(.+?)",/.exec(statement ?? "")?.[1] ?? "%s";
}

/** Returns a pattern for the full name of the bug's test, which starts with the names of its groups. */
export function testPattern({ title, testFile, testCase = "" }: Bug): string {
  const path = join(projectRoot, testFile);
  const parts = testOfStep(existsSync(path) ? readFileSync(path, "utf8") : "", title)
    .split(/%[sdifjo]|\$\w+/)
    .map(escapeRegExp);
  return `^(?=.*${escapeRegExp(testCase)}).*${parts.join(".*")}$`;
}

const areRelated = (one: Bug, other: Bug): boolean =>
  one.testFile === other.testFile || one.sources.some((path) => other.sources.map(dirname).includes(dirname(path)));

/**
 * Groups bugs into rounds, each of which is built and run once. Bugs in the same folder, or with the same test file,
 * never share a round, because one might fail the other's test.
 */
export function planRounds(bugs: readonly Bug[]): readonly (readonly Bug[])[] {
  const rounds: Bug[][] = [];
  for (const bug of bugs) {
    const round = rounds.find((others) => !others.some((other) => areRelated(bug, other)));
    if (round) round.push(bug);
    else rounds.push([bug]);
  }
  return rounds;
}
