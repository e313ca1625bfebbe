// `npm run typecheck`: checks the types of whatever has changed, in the project in the current folder.
//
// `tsc -b` looks only for sources that are newer than its last run. It overlooks a changed package, a file that is
// replaced by an older one, and a deleted file that another project imports, so those clear its cache.
import { spawnSync } from "node:child_process";
import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { readJson, writeJson } from "./build/cache.mjs";
import { hashOfFiles } from "./build/changed.mjs";
import { packageLists, root } from "./project.mjs";

/** The `outDir` of tsconfig.base.json. */
const cache = "node_modules/.cache/types";
const recordFile = join(cache, "sources.json");

const sources = ["src", "test", "scripts", "sessions"]
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name)))
  .concat(readdirSync("."))
  .filter((path) => /\.(tsx?|json)$/.test(path));
const times = Object.fromEntries(sources.map((path) => [path, statSync(path).mtimeMs]));
const packages = hashOfFiles(packageLists);

const last = readJson(recordFile);
const isSameOrNewer = ([path, time]) => times[path] === time || times[path] > last.endedAt;
if (last?.packages !== packages || !Object.entries(last.times).every(isSameOrNewer))
  rmSync(cache, { recursive: true, force: true });

const tsc = [join(root, "node_modules/typescript/bin/tsc"), "-b", "--checkers", "1", ...process.argv.slice(2)];
process.exitCode = spawnSync(process.execPath, tsc, { stdio: "inherit" }).status ?? 1;
writeJson(recordFile, { packages, times, endedAt: Date.now() });
