// Bundles the session's page, its parts that load later, and the website's pages, which share most of their code.
//
// The editor relays each request through a service worker, the workbench and the file service, which costs about as
// much as another 100 kB of script. esbuild makes a chunk for every set of entry points that share a module, and cannot
// merge them, so Rolldown builds these pages.
import { relative, resolve } from "node:path";
import { build, watch } from "rolldown";
import { root } from "../project.mjs";
import { descriptionsFilter, resolveDescriptions } from "./descriptions.mjs";
import { sharedPdfLibrary } from "./pdfjs.mjs";

/** The scripts with which a page starts. */
const pages = {
  reader: "src/programs/webview/pages/session/main.tsx",
  "site-lab": "src/programs/webview/pages/simulation/main.tsx",
  site: "src/programs/webview/site/main.ts",
};

/** What the session's page imports later. */
const parts = {
  players: "src/programs/webview/figures/players.tsx",
  stage: "src/programs/webview/stage/stage-view.tsx",
  "read-it": "src/programs/webview/session/paper/read-it.tsx",
  discussion: "src/programs/webview/session/lazy-discussion.ts",
  ask: "src/programs/webview/session/ask/lazy-ask.ts",
  drafting: "src/programs/webview/session/ask/prepare-simulation.ts",
  meeting: "src/programs/webview/meeting/meeting-view.tsx",
  "run-view": "src/programs/webview/pages/session/run-view.tsx",
  paper: "src/programs/webview/pdf/paper-controller.tsx",
};

export const sessionPages = { entryPoints: { ...pages, ...parts }, outdir: "dist/webview" };

/** The editor's copy of the simulation's page is one file, which needs only one request. */
export const simulationTab = { entryPoints: { lab: pages["site-lab"] }, outdir: "dist/webview" };

export const isSessionPages = ({ entryPoints }) =>
  [sessionPages, simulationTab].some((bundle) => bundle.entryPoints === entryPoints);

/** Returns the modules that an entry point imports statically, directly or not. */
function modulesOf(entryPoint, graph) {
  const modules = new Set([resolve(root, entryPoint)]);
  for (const id of modules) for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) modules.add(imported);
  return modules;
}

/**
 * Names the chunk for a module that these entry points need. A module's imports have at least the same users, so the
 * chunks cannot import each other in a cycle.
 */
function chunkFor(users) {
  const pagesUsing = Object.keys(pages).filter((page) => users.includes(page));
  // The little that the website's script shares with the parts is not worth a request.
  if (pagesUsing.join() === "site") return "reader_site";
  // A guide's stage must not wait for the rest of the simulation's page.
  if (users.join() === "site-lab,run-view") return "run";
  if (pagesUsing.length > 0) return pagesUsing.join("_").replace("site-lab", "lab");
  // These hold the YAML and Markdown parsers, for which no other part must wait.
  if (users.join() === "ask,drafting") return "asking";
  if (users.every((user) => ["ask", "drafting", "meeting"].includes(user))) return "markdown";
  if (users.includes("players")) return "players";
  // A run must not wait for the code that only a paper or a discussion needs.
  return users.includes("stage") || users.includes("run-view") ? "stage" : "parts";
}

/**
 * Returns a group for Rolldown's `codeSplitting`, and a plugin that makes it read the imports again at each rebuild. A
 * module with only one user stays in that entry point's file.
 */
function sharedGroup() {
  let entries;
  const name = (id, graph) => {
    entries ??= Object.entries(sessionPages.entryPoints).map(([entry, file]) => ({
      entry,
      modules: modulesOf(file, graph),
    }));
    const users = entries.filter(({ modules }) => modules.has(id)).map(({ entry }) => entry);
    return users.length > 1 ? chunkFor(users) : null;
  };
  return {
    group: { name, debugName: "shared" },
    plugin: { name: "shared chunks", buildStart: () => void (entries = undefined) },
  };
}

const rolldownPlugins = [
  { name: "descriptions", resolveId: { filter: { id: descriptionsFilter }, handler: resolveDescriptions } },
  {
    name: "shared pdf.js",
    resolveId: {
      filter: { id: sharedPdfLibrary.filter },
      handler: () => ({ id: sharedPdfLibrary.path, external: true }),
    },
  },
];

/** Translates esbuild's options. */
function rolldownOptions({ entryPoints, outdir, minify, sourcemap, target, mainFields }, plugins = []) {
  const shared = sharedGroup();
  const isSplit = entryPoints === sessionPages.entryPoints;
  return {
    cwd: root,
    input: entryPoints,
    platform: "browser",
    resolve: { mainFields },
    transform: { target },
    preserveEntrySignatures: "allow-extension",
    plugins: [...rolldownPlugins, shared.plugin, ...plugins],
    checks: { pluginTimings: false },
    output: {
      dir: outdir,
      // Shared chunks have fixed names, so that the host can preload them (host/panels/session/page-modules.ts).
      chunkFileNames: ({ isDynamicEntry }) => (isDynamicEntry ? "shared-[hash].js" : "shared-[name].js"),
      hashCharacters: "base36",
      codeSplitting: isSplit && { includeDependenciesRecursively: false, groups: [shared.group] },
      minify,
      sourcemap: Boolean(sourcemap),
      comments: false,
    },
  };
}

/** Rebuilds on every change. Errors are printed in esbuild's format, which the editor's watch task reads. */
export function watchSessionPages(options, { onStart, onEnd }) {
  watch(rolldownOptions(options)).on("event", async ({ code, error, result }) => {
    if (code === "START") onStart();
    if (code === "ERROR") console.error(`✘ [ERROR] ${error.message}`);
    if (code === "END") onEnd();
    await result?.close();
  });
}

/** Returns as much of esbuild's metafile as the rest of the build reads. */
export async function buildSessionPages(options) {
  const loaded = new Set();
  const listInputs = { name: "inputs", moduleParsed: ({ id }) => void loaded.add(id) };
  const { output } = await build(rolldownOptions(options, [listInputs]));
  const pathOf = (id) => relative(root, id).replaceAll("\\", "/");
  const inputsOf = ({ modules = {} }) =>
    Object.fromEntries(
      Object.entries(modules).map(([id, module]) => [pathOf(id), { bytesInOutput: module.renderedLength }]),
    );
  return {
    inputs: Object.fromEntries([...loaded].map((id) => [pathOf(id), {}])),
    outputs: Object.fromEntries(
      output.map((chunk) => [`${options.outdir}/${chunk.fileName}`, { inputs: inputsOf(chunk) }]),
    ),
  };
}
