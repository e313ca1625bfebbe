// `npm run lint`: checks the style and formatting of the files that have changed since they last passed, in the project
// in the current folder. Neither tool has a cache of its own. `npm run lint:project` has the rules that span files.
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { readJson, writeJson } from "./build/cache.mjs";
import { hashOfFiles } from "./build/changed.mjs";
import { packageLists, root } from "./project.mjs";

const folders = ["src", "test", "scripts"];
const recordFile = "node_modules/.cache/lint/passed.json";
/** More paths than this may not fit on a command line. */
const pathsMax = 200;

const files = folders
  .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => join(parentPath, name));
const hashes = Object.fromEntries(files.map((path) => [path, hashOfFiles([path])]));
const tools = hashOfFiles([...packageLists, ".oxlintrc.json", ".oxfmtrc.json", ".gitignore", "scripts/lint.mjs"]);

const last = readJson(recordFile);
const changed = files.filter((path) => last?.tools !== tools || last.hashes[path] !== hashes[path]);

function passes(tool, flag) {
  const paths = changed.length > pathsMax ? folders : changed;
  const args = [join(root, "node_modules", tool, "bin", tool), flag, "--no-error-on-unmatched-pattern", ...paths];
  return spawnSync(process.execPath, args, { stdio: "inherit" }).status === 0;
}

if (changed.length > 0) {
  if ([passes("oxlint", "--deny-warnings"), passes("oxfmt", "--check")].includes(false)) process.exitCode = 1;
  else writeJson(recordFile, { tools, hashes });
}
