// Bundles the source as native Node modules. Vitest's own modules look up every import on an object at each use, which
// makes the tests 25% slower.
import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { build } from "esbuild";
import type { Plugin } from "vitest/config";
import { renameWithRetry } from "../../../scripts/build/rename.mjs";
import { cachePath, projectRoot } from "../../editor/paths.ts";

const source = join(projectRoot, "src");

/** The layers that need neither an editor nor a browser. */
const FOLDERS = ["base", "simulator", "simulations", "reading", "programs/migrations", "programs/wire"];

async function bundle(entryPoints: string[], outdir: string): Promise<void> {
  await build({
    absWorkingDir: projectRoot,
    entryPoints,
    outbase: source,
    outdir,
    outExtension: { ".js": ".mjs" },
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    target: "node26",
    mainFields: ["module", "main"],
    jsx: "automatic",
    jsxImportSource: "preact",
    sourcemap: "inline",
    logLevel: "warning",
    plugins: [
      {
        name: "packages",
        setup: ({ onResolve }) =>
          // The modules of sucrase and the tables of citation-js need a bundler.
          onResolve({ filter: /^[^./#]/ }, ({ path, kind }) =>
            kind === "entry-point" || /^(sucrase|@citation-js)/.test(path) ? undefined : { path, external: true },
          ),
      },
    ],
  });
}

/** No bundled layer may import these. */
const FRONT_ENDS = /^programs[/\\](cli|host|site|webview)([/\\]|$)/;

/** Returns a name that changes whenever a package, this file or any source that the bundles can import does. */
function versionOfSource(): string {
  const inputs = readdirSync(source, { recursive: true, encoding: "utf8" })
    .filter((name) => !FRONT_ENDS.test(name))
    .map((name) => join("src", name));
  const hash = createHash("sha256");
  for (const name of [
    ...inputs.toSorted(),
    "package-lock.json",
    "node_modules/.package-lock.json",
    "test/tools/stages/built-source.ts",
  ])
    hash.update(`${name} ${statSync(join(projectRoot, name)).ctimeMs}\n`);
  return hash.digest("hex").slice(0, 16);
}

/** Returns the folder of the bundles, which the stages share for as long as the source is unchanged. */
async function snapshot(entryPoints: string[]): Promise<string> {
  const built = cachePath("source", versionOfSource());
  if (existsSync(built)) return built;
  for (const name of readdirSync(dirname(built)))
    if (name !== basename(built)) rmSync(join(dirname(built), name), { recursive: true, force: true });
  const draft = mkdtempSync(cachePath("source-drafts", "draft-"));
  await bundle(entryPoints, draft);
  // Two stages start at the same time, so the other may have finished first.
  try {
    renameWithRetry(draft, built);
  } catch (error) {
    if (!existsSync(built)) throw error;
    rmSync(draft, { recursive: true });
  }
  return built;
}

export async function builtSource(): Promise<Plugin> {
  const entryPoints = FOLDERS.flatMap((folder) =>
    readdirSync(join(source, folder), { recursive: true, encoding: "utf8" })
      .filter((name) => /\.tsx?$/.test(name) && !name.endsWith(".d.ts"))
      .map((name) => join(source, folder, name)),
  );
  const built = await snapshot(entryPoints);
  const known = new Set(entryPoints.map((path) => path.replace(/\.tsx?$/, "")));
  return {
    name: "built source",
    enforce: "pre",
    config: () => ({ test: { server: { deps: { external: [/\/\.cache\/source\//] } } } }),
    resolveId(id, importer) {
      if (!/^[.#]/.test(id) || importer === undefined) return undefined;
      const path = (id.startsWith("#") ? join(source, id.slice(1)) : join(importer, "..", id)).replace(/\.tsx?$/, "");
      const name = known.has(path) ? path : join(path, "index");
      return known.has(name) ? { id: `${join(built, name.slice(source.length))}.mjs`, external: true } : undefined;
    },
  };
}
