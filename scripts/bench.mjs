// `npm run bench [name…]`: runs the named benchmarks of test/tools/bench, or all of them. Each prints its measurements next
// to their targets.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { importTypeScript } from "./import-typescript.mjs";
import { root } from "./project.mjs";

// The host runs on a stand-in for the editor, which has only the parts that it needs. Splitting keeps the host's lazy
// imports lazy, since Node cannot load all of them unbundled.
const options = {
  alias: { vscode: "./test/support/stand-in/vscode.ts" },
  logOverride: { "import-is-undefined": "silent" },
  splitting: true,
};

const all = readdirSync(join(root, "test/tools/bench")).flatMap((file) => /^(.*)\.ts$/.exec(file)?.[1] ?? []);
const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !all.includes(name));
if (unknown.length > 0) {
  console.error(`There is no bench ${unknown.join(", ")}; there is ${all.join(", ")}.`);
  process.exitCode = 2;
} else {
  for (const name of asked.length > 0 ? asked : all) await importTypeScript(`test/tools/bench/${name}.ts`, options);
}
