// Helpers for tests that inspect dist/. They fail, rather than skip, if the project has not been built.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";

const script: string = "../../../scripts/build/lazy.mjs";
const { lazyModules, lazyInNode } = await import(script);

export const projectRoot = join(import.meta.dirname, "../../..");

/** Returns the gzipped size of a built file, in bytes. */
export function gzippedSize(name: string): number {
  const path = join(projectRoot, name);
  if (!existsSync(path)) throw new Error(`${name} is not there. Run "npm run build" first.`);
  return gzipSync(readFileSync(path)).length;
}

/** Returns a page's script and the shared modules that it imports statically, directly or indirectly. */
export function withImports(script: string): readonly string[] {
  const imports =
    readFileSync(join(projectRoot, script), "utf8").match(
      /(?<=(?:from|import)"\.\/)(?:(?:pdf-)?shared-\w+|pdf-library)\.js(?=")/g,
    ) ?? [];
  return [...new Set([script, ...imports.flatMap((name) => withImports(`dist/webview/${name}`))])];
}

/** Returns the bundles of the host's lazily imported modules, such as "dist/finding.js", their loader and libraries. */
export function lazyFiles(): readonly string[] {
  const bundles = ["lazy.ts", ...lazyModules, ...lazyInNode].map((path) => `dist/${basename(path, ".ts")}.js`);
  return [...bundles, ...readdirSync(join(projectRoot, "dist/libraries")).map((name) => `dist/libraries/${name}`)];
}
