// `npm run model -- FILE [NUMBER…]`: model-checks a user's TypeScript or JavaScript model.
//
// The file's only or default export is called with the numbers, and returns `init`, `enabled`, `next` and up to 30
// `properties`. Each property has an `id`, a `title`, a `kind` ("always" or "reachable") and `holds`. States are plain
// data that `next` must not mutate, and `enabled` must bound the search. A `PartsModel` (`kernel/parts.ts`, with
// examples in `test/simulations/oracles/`) is searched several times faster. Its fairness applies per rule, not per action.
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { importTypeScript } from "./import-typescript.mjs";
import { root } from "./project.mjs";

const options = {
  states: { type: "string" },
  memory: { type: "string" },
  json: { type: "boolean" },
  progress: { type: "boolean" },
};

try {
  const {
    values,
    positionals: [file, ...constants],
  } = parseArgs({ allowPositionals: true, options });
  if (file === undefined)
    throw new Error("npm run model -- FILE [NUMBER…] [--states N] [--memory MEGABYTES] [--progress] [--json]");
  const { checkModel } = await importTypeScript("scripts/model/check-model.ts");
  const { build } = await import("esbuild");
  const outfile = resolve(root, "out/model/given.mjs");
  await build({
    entryPoints: [resolve(file)],
    outfile,
    bundle: true,
    platform: "node",
    format: "esm",
    logLevel: "error",
  });
  const { said, code } = checkModel(await import(pathToFileURL(outfile).href), constants, values);
  console.log(said);
  process.exitCode = code;
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 2;
}
