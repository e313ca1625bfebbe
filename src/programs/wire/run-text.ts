// Writes and parses a shared run as a file or as a fenced block in Markdown. Both have the same fields and the same
// validator, which returns an error message for invalid input.
import { parseJson } from "#base/json";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import type { LabReference } from "#reading/model/session";
import { fileWithoutBranches, runsSavedTogether } from "./compat/branched-runs";
import { type LabTarget, labTarget } from "./run";
import { runStepsMax } from "#simulator/lab-kit/runs/run";

export const runFileExtension = "labrun.json";

const format = "idsrg-run";
const version = 1;

/** The size limit for a run file, far above the longest run that we write. */
export const runFileCharactersMax = 30_000_000;
/** The size limit for a fenced block. A longer one would overwhelm the surrounding text. */
export const runFenceCharactersMax = 20_000;

export type RunParseResult =
  | { readonly kind: "run"; readonly run: LabTarget }
  | { readonly kind: "refused"; readonly sentence: string };

const refusal = (sentence: string): RunParseResult => ({ kind: "refused", sentence });

const expectations: Readonly<Record<string, string>> = {
  lab: "the ID of a simulation",
  scenario: "the ID of a scenario",
  parameters: "a set of values",
  off: "a list of rules",
  seed: "a whole number",
  defaults: "the number that was saved with the run",
  step: "a whole number",
  moment: "the ID of a moment",
  turn: "the value that was saved with the run",
  check: "the value that was saved with the run",
};

/** Validates an untrusted value as a run. */
export function parseRun(value: unknown): RunParseResult {
  const parsed = labTarget.safeParse(value);
  if (parsed.success) return { kind: "run", run: parsed.data };
  const [field, index] = parsed.error.issues[0]?.path ?? [];
  if (field === undefined) return refusal("This is not a saved run.");
  if (field === "steps") {
    return refusal(
      typeof index === "number"
        ? `Step ${index + 1} of this run cannot be read.`
        : `“steps” must be a list of at most ${runStepsMax.toLocaleString("en-GB")} steps.`,
    );
  }
  return refusal(
    `“${String(field)}” ${expectations[String(field)] === undefined ? "is not valid" : `must be ${expectations[String(field)]}`}.`,
  );
}

interface ListedRun {
  readonly title: string;
  readonly read: () => RunParseResult;
}

/** Lists the runs of a file or a tab that holds several, given the one that it opens with. */
export const listRuns = ({ more }: Pick<SavedRun, "more">): readonly ListedRun[] =>
  runsSavedTogether(more).map(({ title, fields }) => ({
    title,
    read: () => {
      const run = fields();
      return run ? parseRun(run) : refusal("This run cannot be opened, because the run that it continues is missing.");
    },
  }));

/** Returns the run that a fenced block refers to. */
export const runOfReference = ({ run, ...target }: LabReference): RunParseResult => parseRun({ ...run, ...target });

/** Writes one field or step per line, so that files diff well. `by` is the extension's version. */
export function writeRunFile({ more, ...run }: SavedRun, by: string): string {
  const { steps, ...rest } = run;
  const fields = [...fieldLines({ format, version, savedBy: by, ...rest, ...more }), ...stepLines(steps)];
  return `${block(fields)}\n`;
}

const fieldLines = (fields: Readonly<Record<string, unknown>>): readonly string[] =>
  Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`);

const stepLines = (steps: SavedRun["steps"]): readonly string[] =>
  steps === undefined ? [] : [`"steps": [\n${steps.map((step) => indent(JSON.stringify(step))).join(",\n")}\n]`];

const block = (fields: readonly string[]): string => `{\n${fields.map(indent).join(",\n")}\n}`;
const indent = (text: string): string => text.replaceAll(/^/gm, "  ");

const knownKeys: ReadonlySet<string> = new Set(["format", "version", "savedBy", ...Object.keys(labTarget.shape)]);

/** Moves unknown fields into `more`, where they are preserved but not interpreted. */
function setUnknownAside(value: object): Readonly<Record<string, unknown>> {
  const entries = Object.entries(value).filter(([name]) => name !== "more");
  const unknownFields = entries.filter(([name]) => !knownKeys.has(name));
  return {
    ...Object.fromEntries(entries.filter(([name]) => knownKeys.has(name))),
    ...(unknownFields.length > 0 && { more: Object.fromEntries(unknownFields) }),
  };
}

export function readRunFile(text: string): RunParseResult {
  if (text.length > runFileCharactersMax) return refusal("This file is too large for a saved run.");
  const value = parseJson(text.replace(/^\uFEFF/, ""));
  if (value === undefined)
    return refusal(text.trim() === "" ? "This file is empty." : "This file is not a saved run: it is not JSON.");
  if (typeof value !== "object" || value === null || !("format" in value) || value.format !== format) {
    return refusal(`This file is not a saved run: it does not say "format": "${format}".`);
  }
  const { version: fileVersion } = value as { readonly version?: unknown };
  if (fileVersion === version) {
    const plain = fileWithoutBranches({ ...value });
    return plain ? parseRun(setUnknownAside(plain)) : refusal("“branches” must be a list of branches.");
  }
  return refusal(
    Number(fileVersion) > version
      ? `This run was saved by a newer version of IDSRG Reader (format ${String(fileVersion)}). Update the extension to open it.`
      : `The format version is missing in this file. Expected version ${version}.`,
  );
}

/** Writes YAML: plain scalars where that is safe, for editing by hand, and otherwise JSON, which YAML includes. */
export function writeRunFence(run: SavedRun, caption: string): string {
  const { step, moment, ...rest } = run;
  const at = moment ?? step;
  const fields = Object.entries({ ...rest, at, caption }).filter(([, value]) => value !== undefined);
  return ["```lab", ...fields.map(([name, value]) => `${name}: ${yamlValue(value)}`), "```", ""].join("\n");
}

function yamlValue(value: unknown): string {
  // Leave a string unquoted only if it starts with a letter and YAML cannot read it as another type.
  if (typeof value === "string" && /^[A-Za-z][\w-]*$/.test(value) && !/^(true|false|null)$/i.test(value)) return value;
  return JSON.stringify(value);
}
