// esbuild makes a chunk for every set of entry points that share a module, and has no option to merge chunks. To merge
// a group's modules, this plugin makes every entry point that uses one of them import them all. It finds the modules
// with a trial build.
import { readFile } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { build } from "esbuild";

const namespace = "group";
const importsOf = (paths) => [...paths].map((path) => `import ${JSON.stringify(path)};`).join("");

/** Returns a file of a metafile's `outputs`, and the chunks that it imports statically, directly or not. */
export function withImports(file, outputs) {
  const files = new Set([file]);
  for (const each of files)
    for (const { path, kind } of outputs[each]?.imports ?? []) if (kind === "import-statement") files.add(path);
  return [...files];
}

/** Returns the specifiers that each group must import, and those that each entry point must. */
function planImports({ inputs, outputs }, groupFor) {
  const entries = Object.keys(outputs).filter((file) => outputs[file].entryPoint);
  const filesOf = new Map(entries.map((entry) => [entry, withImports(entry, outputs)]));
  const groupOf = new Map();
  const ofEntries = new Map(entries.map((entry) => [resolve(outputs[entry].entryPoint), new Set()]));
  for (const [file, chunk] of Object.entries(outputs)) {
    const users = entries.filter((entry) => filesOf.get(entry).includes(file));
    const name = users.length > 1 && groupFor(users.map((entry) => basename(entry, ".js")));
    if (!name) continue;
    for (const module of Object.keys(chunk.inputs)) groupOf.set(module, `${namespace}:${name}`);
    for (const entry of users) ofEntries.get(resolve(outputs[entry].entryPoint)).add(`${namespace}:${name}`);
  }
  const ofGroups = new Map([...groupOf.values()].map((group) => [group, new Set()]));
  for (const [module, group] of groupOf) {
    ofGroups.get(group).add(resolve(module));
    for (const { path, kind } of inputs[module].imports)
      if (kind !== "dynamic-import" && groupOf.has(path)) ofGroups.get(group).add(groupOf.get(path));
  }
  return { ofGroups, ofEntries };
}

/** `groupFor` receives the names of the entry points that share a chunk. It names a group, or leaves the chunk alone. */
export function mergeChunksPlugin(groupFor) {
  const plugin = {
    name: "merge chunks",
    setup({ initialOptions, onStart, onResolve, onLoad }) {
      const plugins = initialOptions.plugins.slice(0, initialOptions.plugins.indexOf(plugin));
      const trial = { ...initialOptions, plugins, write: false, minify: false, sourcemap: false, logLevel: "silent" };
      initialOptions.logOverride = { "ignored-bare-import": "silent" };
      let plan;
      onStart(async () => {
        // The real build reports any error.
        const { metafile } = await build(trial).catch(() => ({ metafile: { outputs: {} } }));
        plan = planImports(metafile, groupFor);
      });
      onResolve({ filter: /^group:/ }, ({ path }) => ({ path, namespace }));
      onLoad({ filter: /./, namespace }, ({ path }) => ({
        contents: importsOf(plan.ofGroups.get(path)),
        resolveDir: ".",
      }));
      onLoad({ filter: /\.tsx?$/ }, async ({ path }) => {
        if (!plan.ofEntries.has(path)) return undefined;
        return {
          contents: `${await readFile(path, "utf8")}\n${importsOf(plan.ofEntries.get(path))}`,
          loader: "default",
        };
      });
    },
  };
  return plugin;
}
