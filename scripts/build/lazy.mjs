// Splits the host and the terminal program into bundles that are loaded on first use.
import { basename, relative, resolve } from "node:path";
import { root } from "../project.mjs";

/** The modules that src/programs/host/platform/lazy.ts loads. Each is a separate bundle, shared by the Node and web hosts. */
export const lazyModules = [
  "src/programs/host/activation/create-services.ts",
  "src/reading/typesetting.ts",
  "src/reading/finding.ts",
  "src/simulator/lab-kit/compiler/compiling.ts",
  "src/programs/host/commands/authoring/authoring.ts",
  "src/programs/host/commands/authoring/written-session.ts",
  "src/programs/host/commands/export-session.ts",
];
export const sharedWithTerminal = ["src/simulator/lab-kit/compiler/compiling.ts", "src/reading/typesetting.ts"];
/** Lazy modules that need Node. */
export const lazyInNode = [
  "src/programs/host/node/real-programs/start-program.ts",
  "src/programs/site/publishing.ts",
  "src/programs/site/members-only-folder.ts",
  "src/programs/writer/node/node-disk.ts",
  "src/programs/host/node/watching/watch-subfolders.ts",
  "src/programs/host/node/network/guarded-fetch.ts",
];

/** Leaves each `import()` in the host to load a bundle of its own. */
export const lazyPlugin = {
  name: "lazy",
  setup({ onResolve }) {
    onResolve({ filter: /^[.#]/ }, ({ kind, path, resolveDir }) => {
      if (kind !== "dynamic-import") return undefined;
      const file = path.startsWith("#") ? resolve(root, "src", path.slice(1)) : resolve(resolveDir, path);
      const module = `${relative(root, file).replaceAll("\\", "/")}.ts`;
      if (![...lazyModules, ...lazyInNode].includes(module))
        throw new Error(`${module} is imported lazily, but is not in the list of lazy modules.`);
      return { path: `./${basename(path)}.js`, external: true };
    });
  },
};

export const lazyInWebPlugin = {
  name: "lazy in the web",
  setup({ onResolve }) {
    onResolve({ filter: /\/lazy$/ }, () => ({ path: resolve("src/programs/host/platform/lazy.web.ts") }));
  },
};

/** Makes the shared bundles import each other through the running host's own lazy.js. */
export const lazyInSharedPlugin = {
  name: "lazy in shared files",
  setup({ onResolve }) {
    onResolve({ filter: /\/lazy$/ }, () => ({ path: "./lazy.js", external: true }));
  },
};

/** The terminal, the website publisher and the extension load these from one file each, instead of bundling a copy. */
export const loadedBeside = (...modules) => ({
  name: "loaded beside",
  setup({ onResolve }) {
    const filter = new RegExp(`[#/](${modules.join("|")})$`);
    onResolve({ filter }, ({ path }) => ({ path: `./${basename(path)}.js`, external: true }));
  },
});
