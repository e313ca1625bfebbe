// Chooses the mutants for `npm run mutation`, and counts its verdicts. Paths start at the project's root.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { parseAst } from "vitest/node";

const AREAS = {
  notes: /^src\/programs\/host\/notes\//,
  library: /^src\/programs\/host\/library\/(progress|paper-progress|reading-state|papers\/)/,
  privacy:
    /^src\/(reading\/(notes\/private-notes|publishing\/)|programs\/site\/(attachments|check|read|write)\/(disclosure|image-metadata|members-only|minutes|note-pictures|priva|public-season|published-note-files|record-audience))/,
  "notes-page": /^src\/programs\/webview\/notes\//,
};
type Area = keyof typeof AREAS;

interface Position {
  readonly line: number;
  readonly column: number;
}

/** Lines and columns count from 0. */
interface Mutant {
  readonly fileName: string;
  readonly location: { readonly start: Position; readonly end: Position };
  readonly replacement: string;
  readonly status?: string;
}

interface Source {
  readonly name: string;
  readonly content: string;
  readonly mutate: true;
}

const allAreas = Object.keys(AREAS) as readonly Area[];
const areaOf = (path: string): Area | undefined => allAreas.find((area) => AREAS[area].test(path));
const isIn = (areas: readonly Area[], path: string): boolean => areas.some((area) => AREAS[area].test(path));

/** Without names, returns every area. */
export function areasNamed(names: readonly string[]): readonly Area[] {
  if (names.some((name) => !(name in AREAS))) throw new Error(`The areas are: ${allAreas.join(", ")}.`);
  return allAreas.filter((area) => names.length === 0 || names.includes(area));
}

export const sourcesOf = (area: Area): readonly Source[] =>
  readdirSync("src", { recursive: true, encoding: "utf8" })
    .map((name) => `src/${name.replaceAll("\\", "/")}`)
    .filter((path) => /\.tsx?$/.test(path) && areaOf(path) === area)
    .map((name) => ({ name, content: readFileSync(name, "utf8"), mutate: true }));

function functionsIn(node: unknown): readonly { readonly start: number; readonly end: number }[] {
  if (typeof node !== "object" || node === null) return [];
  const { type = "", start = 0, end = 0 } = node as { type?: string; start?: number; end?: number };
  return /Function|PropertyDefinition/.test(type) ? [{ start, end }] : Object.values(node).flatMap(functionsIn);
}

/** Leaves out the mutants in a module's constants, each of which would need a run of every test. */
export function withinFunctions(mutants: readonly Mutant[], sources: readonly Source[]): readonly Mutant[] {
  return sources.flatMap(({ name, content }) => {
    const functions = functionsIn(parseAst(content, { lang: name.endsWith("x") ? "tsx" : "ts" }));
    const lineStarts = [0, ...[...content.matchAll(/\n/g)].map(({ index }) => index + 1)];
    const offsetOf = ({ line, column }: Position): number => lineStarts[line]! + column;
    return mutants.filter(
      ({ fileName, location, status }) =>
        fileName === name &&
        status !== "Ignored" &&
        functions.some(({ start, end }) => start < offsetOf(location.start) && offsetOf(location.end) <= end),
    );
  });
}

/** Returns the mutant's place in the syntax of Stryker's `mutate` option. */
export const rangeOf = ({ fileName, location: { start, end } }: Mutant): string =>
  `${fileName}:${start.line + 1}:${start.column}-${end.line + 1}:${end.column}`;

/** A mutant's rank depends only on the seed and the mutant, so that the same sample can be drawn again. */
export function drawSample(mutants: readonly Mutant[], size: number, seed: string): readonly Mutant[] {
  const rankOf = (mutant: Mutant): string =>
    createHash("sha256")
      .update(`${seed} ${rangeOf(mutant)} ${mutant.replacement}`)
      .digest("hex");
  return mutants
    .map((mutant) => ({ mutant, rank: rankOf(mutant) }))
    .toSorted((one, other) => one.rank.localeCompare(other.rank))
    .slice(0, size)
    .map(({ mutant }) => mutant);
}

export const survivorsIn = (verdicts: readonly Mutant[], areas: readonly Area[]): readonly Mutant[] =>
  verdicts.filter(({ fileName, status }) => isIn(areas, fileName) && status !== "Killed" && status !== "Timeout");

/** Counts the mutants by area and status. */
export function countVerdicts(verdicts: readonly Mutant[]): Record<string, Record<string, number>> {
  const counts: Record<string, Record<string, number>> = {};
  for (const { fileName, status = "" } of verdicts) {
    const row = (counts[areaOf(fileName) ?? ""] ??= {});
    row[status] = (row[status] ?? 0) + 1;
  }
  return counts;
}
