// Helpers for tests that inspect dist/. They fail, rather than skip, if the project has not been built.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join, posix } from "node:path";
import { gzipSync } from "node:zlib";
import type { Metafile } from "esbuild";

const script: string = "../../../scripts/build/lazy.mjs";
const { lazyModules, lazyInNode } = await import(script);

export const projectRoot = join(import.meta.dirname, "../../..");

/** Returns the gzipped size of a built file, in bytes. */
export function gzippedSize(name: string): number {
  const path = join(projectRoot, name);
  if (!existsSync(path)) throw new Error(`${name} is not there. Run "npm run build" first.`);
  return gzipSync(readFileSync(path)).length;
}

/** Returns what esbuild reported about each file of the last build, by its path. */
export function builtFiles(): Metafile["outputs"] {
  const steps: Record<string, { files?: object }> = JSON.parse(
    readFileSync(join(projectRoot, "out/build.json"), "utf8"),
  );
  return Object.assign({}, ...Object.values(steps).map(({ files }) => files));
}

/** Returns pages' scripts and the modules that they import statically, directly or indirectly. */
export function withImports(...scripts: readonly string[]): readonly string[] {
  const built = builtFiles();
  const files = new Set(scripts);
  for (const file of files)
    for (const { path, kind, external } of built[file]?.imports ?? [])
      if (kind === "import-statement") files.add(external ? posix.join(file, "..", path) : path);
  return [...files];
}

/** Returns the bundles of the host's lazily imported modules, such as "dist/finding.js", their loader and libraries. */
export function lazyFiles(): readonly string[] {
  const bundles = ["lazy.ts", ...lazyModules, ...lazyInNode].map((path) => `dist/${basename(path, ".ts")}.js`);
  return [...bundles, ...readdirSync(join(projectRoot, "dist/libraries")).map((name) => `dist/libraries/${name}`)];
}
