// Replaces simulations/index.ts in the built terminal program. It loads the pages' bundles, so that each simulation
// ships once, and only when one is needed, because loading them all would double the time that most commands take.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { getOrInsert } from "#base/maps";
import { decodeUnicode } from "#base/unicode";
import type { Study } from "#simulator/lab-kit/charts/study";
import { withParts } from "#simulator/lab-kit/charts/study-parts";
import type { Lab } from "#simulator/lab-kit/lab";
import { type LabBundle, runBundle, type StudyBundle } from "#simulations/bundle";
import { labDescriptions, studyIds, studyParts } from "#simulations/descriptions";

const exportPrefix = "export default ";

/**
 * A bundle is an ES module that exports one function. `import()` would make every look-up asynchronous, so the
 * function is evaluated as a script.
 */
function readBundle<B extends LabBundle | StudyBundle>(id: string): B {
  const filename = join(__dirname, "webview/labs", `${id}.js`);
  const source = decodeUnicode(readFileSync(filename));
  if (!source.startsWith(exportPrefix)) throw new Error(`${filename} is not a simulation's bundle.`);
  return runInThisContext(`"use strict"; ${source.slice(exportPrefix.length)}`, { filename }) as B;
}

const loadedLabs = new Map<string, Lab>();
const loadLab = (id: string): Lab => getOrInsert(loadedLabs, id, () => runBundle(readBundle<LabBundle>(id)));

const loadedStudies = new Map<string, Study>();
const loadStudy = (id: string): Study =>
  getOrInsert(loadedStudies, id, () =>
    withParts(readBundle<StudyBundle>(id)().default, (studyParts[id] ?? []).map(loadStudy)),
  );

/** Returns an array that loads each element when it is read. */
function lazyArray<T>(ids: readonly string[], load: (id: string) => T): readonly T[] {
  const array: T[] = [];
  for (const [index, id] of ids.entries())
    Object.defineProperty(array, index, { enumerable: true, get: () => load(id) });
  return array;
}

const labIds = labDescriptions.filter(({ kind }) => kind === "lab").map(({ id }) => id);

export const labs = lazyArray(labIds, loadLab);
export const studies = lazyArray(studyIds, loadStudy);
export const findLab = (id: string): Lab | undefined => (labIds.includes(id) ? loadLab(id) : undefined);
