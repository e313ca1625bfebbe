// Maps changed files to the simulations that they belong to. This file does not load the simulations, so that the test
// configuration can import it.
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { projectRoot } from "../../editor/paths.ts";

/** Stands in a list of simulations for the code that all of them run on. */
export const ENGINE = "engine";
const ENGINE_FILES = /^src\/(checker|histories|kernel|lab-kit|views)\/|^src\/simulations\/protocols\/lab-kit\.ts$/;

/** A file outside a simulation's folder that is named after it, such as its referee or its proposals' results. */
const NAMED_FILE = /^(?:test\/simulations\/(?:protocols|charts)|src\/simulations\/proposal-results)\/([^./]+)[./]/;

interface Folder {
  /** Relative to the project, with a trailing slash. */
  readonly path: string;
  readonly ids: readonly string[];
  /** The paths that its files import, without extensions. */
  readonly imports: readonly string[];
}

function readFolder(parent: string, name: string): Folder {
  const path = `${parent}/${name}/`;
  const files = readdirSync(join(projectRoot, path)).filter((file) => file.endsWith(".ts"));
  const source = files.map((file) => readFileSync(join(projectRoot, path, file), "utf8")).join("");
  return {
    path,
    ids: files.flatMap((file) => (file === "lab.ts" ? name : (/^(.+)\.lab\.ts$/.exec(file)?.[1] ?? []))),
    imports: [...source.matchAll(/(?<=from ")\.\.\/[^"]+/g)].map(([specifier]) => posix.join(path, specifier)),
  };
}

const readFolders = (): readonly Folder[] =>
  ["src/simulations/protocols", "src/simulations/charts"].flatMap((parent) =>
    readdirSync(join(projectRoot, parent), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => readFolder(parent, name)),
  );

/** Returns the simulations that own one of the files, and the charts that import from their folders, in order. */
export function changedLabs(paths: readonly string[]): readonly string[] {
  const folders = readFolders();
  const changed = new Set(folders.filter((folder) => paths.some((path) => path.startsWith(folder.path))));
  // The loop also visits the folders that it adds.
  for (const { path } of changed)
    for (const folder of folders) if (folder.imports.some((each) => each.startsWith(path))) changed.add(folder);
  // A test file is no input to the sweeps.
  const names = new Set(paths.filter((path) => !path.endsWith(".test.ts")).map((path) => NAMED_FILE.exec(path)?.[1]));
  const ids = folders.flatMap((folder) => folder.ids.filter((id) => changed.has(folder) || names.has(id)));
  return [...(paths.some((path) => ENGINE_FILES.test(path)) ? [ENGINE] : []), ...ids.toSorted()];
}
