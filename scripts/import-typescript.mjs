// Bundles a TypeScript module and imports the result.
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { root } from "./project.mjs";

/** Returns the module's exports. `entry` is relative to the project root, and `options` are esbuild's. */
export async function importTypeScript(entry, options = {}) {
  await import("./install.mjs");
  const { build } = await import("esbuild"); // Not installed before this point in a fresh clone.
  const outfile = join(root, "out", entry.replace(/^test\//, "").replace(/\.ts$/, ".mjs"));
  // Minify the syntax as the product build does, so that benchmarks measure the same code.
  await build({
    absWorkingDir: root,
    entryPoints: [entry],
    outdir: dirname(outfile),
    outExtension: { ".js": ".mjs" },
    bundle: true,
    platform: "node",
    format: "esm",
    target: "node26",
    packages: "external",
    minifySyntax: true,
    sourcemap: "inline",
    logLevel: "warning",
    ...options,
  });
  return import(pathToFileURL(outfile).href);
}

/** Like `importTypeScript`, but returns `{ exports, inputs }`, where `inputs` lists the files that were bundled. */
export async function importWithInputs(entry, options = {}) {
  let inputs;
  const listInputs = {
    name: "inputs",
    setup: ({ onEnd }) => onEnd(({ metafile }) => void (inputs = Object.keys(metafile?.inputs ?? {}))),
  };
  const exports = await importTypeScript(entry, {
    ...options,
    sourcemap: false,
    metafile: true,
    plugins: [listInputs],
  });
  return { exports, inputs };
}
