// Records what each bundle in dist/ was built from, so that a quick build can skip the bundles that are up to date.
// esbuild's own cache lasts only as long as its process, so it serves `--watch`, but not a script that builds once.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { root } from "../project.mjs";
import { hashOf } from "./cache.mjs";

const recordFile = join(root, "out/bundles.json");

const fileHashes = new Map();
function hashOfFile(path) {
  if (!fileHashes.has(path)) fileHashes.set(path, existsSync(path) ? hashOf(readFileSync(path)) : "");
  return fileHashes.get(path);
}

const filesIn = (folder) => readdirSync(join(root, folder)).map((name) => join(root, folder, name));

/** A change to the build itself may change any bundle, and so may a new version of a package. */
const toolFiles = [
  ...filesIn("scripts/build"),
  // protocol-source.ts reads these, so esbuild does not list them as inputs.
  join(root, "src/lab-kit/compiler/rule-code.ts"),
  join(root, "src/lab-kit/compiler/tokens.ts"),
  ...filesIn("media/examples/simulations").filter((path) => basename(path).startsWith("short-")),
  join(root, "package-lock.json"),
];

const nameOf = ({ outfile, entryPoints }) => outfile ?? JSON.stringify(entryPoints);
const keyOf = (options) => hashOf(JSON.stringify([options, toolFiles.map(hashOfFile)]));

const hashOfInputs = (inputs) => hashOf(inputs.map(hashOfFile).join());

/** Call this when dist/ is emptied. */
export const forgetBundles = () => rmSync(recordFile, { force: true });

/** Calls `build` for each bundle, or with `onlyChanged` for those whose options or inputs differ from last time. */
export async function buildBundles(bundles, build, onlyChanged) {
  const records = existsSync(recordFile) ? JSON.parse(readFileSync(recordFile, "utf8")) : {};
  const isCurrent = (options) => {
    const record = records[nameOf(options)];
    return record?.key === keyOf(options) && record.hash === hashOfInputs(record.inputs);
  };
  const rebuild = async (options) => {
    delete records[nameOf(options)];
    const metafile = await build(options);
    const inputs = Object.keys(metafile.inputs).filter((path) => !path.includes("node_modules"));
    records[nameOf(options)] = { key: keyOf(options), inputs, hash: hashOfInputs(inputs) };
    return metafile;
  };
  try {
    return await Promise.all(bundles.filter((options) => !(onlyChanged && isCurrent(options))).map(rebuild));
  } finally {
    mkdirSync(dirname(recordFile), { recursive: true });
    writeFileSync(recordFile, JSON.stringify(records));
  }
}
