// `run FILE.labrun.json`: reads a saved run, and finds the simulation that it belongs to.
import { type Dirent, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { errorMessage } from "#base/errors";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { findLab } from "#simulations/index";
import { decodeText } from "#reading/decode-text";
import { ignoring } from "#programs/wire/failures";
import { readRunFile } from "#programs/wire/run-text";
import { UsageError } from "./arguments";
import { isLabFilePath, loadedUserFile } from "./user-lab";

interface OpenedRun {
  readonly run: SavedRun;
  /** The id of a built-in simulation, or the path of a user's. */
  readonly simulation: string;
}

/** Returns the saved run among the arguments of `run`, if there is one. A simulation's file may precede it. */
export function openSavedRun(positionals: readonly string[]): OpenedRun | undefined {
  const isolated = loadedUserFile();
  if (isolated) return isolated.savedRun && { run: isolated.savedRun, simulation: isolated.path };
  const path = positionals.find((word) => word.endsWith(".json"));
  if (path === undefined) return undefined;
  const run = readRun(path);
  const named = positionals.find((word) => word !== path);
  if (named !== undefined && named !== run.lab && !isLabFilePath(named))
    throw new UsageError(`run cannot use "${named}": ${path} names its own simulation and scenario.`);
  return { run, simulation: named ?? findLab(run.lab)?.id ?? findLabFile(`${run.lab}.lab.ts`, path) };
}

function readRun(path: string): SavedRun {
  let text: string;
  try {
    text = decodeText(readFileSync(path));
  } catch (error) {
    throw new UsageError(`${path} cannot be read: ${errorMessage(error)}`);
  }
  const result = readRunFile(text);
  if (result.kind === "refused") throw new UsageError(`${path}: ${result.sentence}`);
  return result.run;
}

const SEARCH_DEPTH = 3;

/** Looks in and below the run's folder, and then the working directory. A run records only the file's name. */
function findLabFile(name: string, runPath: string): string {
  const near = nearestFiles(name, [dirname(runPath)], SEARCH_DEPTH);
  const [path, another] = near.length > 0 ? near : nearestFiles(name, ["."], SEARCH_DEPTH);
  if (path !== undefined && another === undefined) return path;
  const problem = path === undefined ? "was not found" : `could be ${path} or ${another}`;
  throw new UsageError(`This run belongs to ${name}, which ${problem}. Name the file: run PATH/${name} ${runPath}`);
}

function nearestFiles(name: string, folders: readonly string[], depth: number): readonly string[] {
  const entries = folders.flatMap((folder) => entriesOf(folder).map((entry) => ({ folder, entry })));
  const paths = (matches: (entry: Dirent) => boolean): readonly string[] =>
    entries.filter(({ entry }) => matches(entry)).map(({ folder, entry }) => join(folder, entry.name));
  const found = paths((entry) => entry.name === name);
  const below = paths((entry) => entry.isDirectory() && !/^(\.|node_modules$)/.test(entry.name));
  return found.length > 0 || depth === 0 ? found : nearestFiles(name, below, depth - 1);
}

function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    return ignoring("a folder that cannot be read counts as empty", [])(error);
  }
}
