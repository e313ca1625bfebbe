// Decides which file holds each module that a page imports with `import()`.
//
// The editor relays each request through a service worker, the workbench and the file service, which costs about as
// much as another 100 kB of script. Pages therefore load a few large files rather than many small ones.
import { writeFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { withImports } from "./merge-chunks.mjs";

const inWebview = (modules) =>
  Object.fromEntries(Object.entries(modules).map(([name, path]) => [name, `src/programs/webview/${path}`]));

/**
 * The session's and the website's pages, and their larger parts, which are built together and share chunks. Any other
 * module that they import lazily gets a chunk too. It needs a name here only to be preloaded, or used by another page.
 */
export const sessionScripts = inWebview({
  reader: "pages/session/main.tsx",
  "site-lab": "pages/simulation/main.tsx",
  site: "site/main.ts",
  players: "figures/players.tsx",
  stage: "stage/stage-view.tsx",
  "read-it": "session/paper/read-it.tsx",
  discussion: "session/later-screens.ts",
  ask: "session/ask/ask.ts",
  drafting: "session/ask/prepare-simulation.ts",
  meeting: "meeting/meeting-view.tsx",
  "run-view": "pages/session/run-view.tsx",
  paper: "pdf/paper-controller.tsx",
});

/** The modules that share no state with a page, so that any page can load one without the session's chunks. */
export const toolScripts = inWebview({
  drawings: "stage/drawings.ts",
  highlighter: "ui/code/highlighter.ts",
  tokenizer: "chart/tokenizer.ts",
  "privacy-filter": "platform/privacy-filter.ts",
  "site-related": "site/related.ts",
  "pdf-worker-source": "pdf/pdf-worker-source.ts",
  "pdf-tools": "pdf/pdf-tools.ts",
  "annotated-pdf": "pdf/export/annotated-pdf.ts",
  article: "article/article.ts",
  "site-notes": "site/note-renderer.ts",
});

/** Names the chunk for the modules that these scripts share. */
export function sessionChunkFor(scripts) {
  const users = scripts.filter((name) => name in sessionScripts);
  const has = (name) => users.includes(name);
  if (has("site") || (has("reader") && has("site-lab"))) return "every page";
  if (has("reader")) return "session";
  if (users.length < 2 && !has("site-lab")) return undefined;
  // A guide's stage must not wait for the rest of the simulation's page.
  if (has("site-lab")) return users.every((name) => ["site-lab", "run-view"].includes(name)) ? "run" : "player";
  // These hold the YAML and Markdown parsers, for which no other part must wait.
  if (users.every((name) => ["ask", "drafting", "meeting"].includes(name))) return has("meeting") ? "markdown" : "ask";
  // A run must not wait for the code that only a paper or a discussion needs.
  return has("stage") || has("run-view") || has("players") ? "stage" : "parts";
}

const scriptNames = new Map(
  Object.entries({ ...sessionScripts, ...toolScripts }).map(([name, path]) => [resolve(path), name]),
);

/** Leaves an `import()` of one of the scripts above to load that file, unless this bundle builds it. */
export const otherScriptsPlugin = {
  name: "other scripts",
  setup({ initialOptions: { entryPoints = {} }, onResolve, resolve: resolveImport }) {
    onResolve({ filter: /^[.#]/ }, async ({ path, kind, resolveDir }) => {
      if (kind !== "dynamic-import") return undefined;
      const name = scriptNames.get((await resolveImport(path, { kind: "import-statement", resolveDir })).path);
      return name === undefined || name in entryPoints ? undefined : { path: `./${name}.js`, external: true };
    });
  },
};

/** Writes the files that each script imports statically, so that a page can request them all at once. */
export const manifestPlugin = {
  name: "manifest",
  setup({ onEnd }) {
    onEnd(({ metafile }) => {
      if (!metafile) return;
      const importsOf = (script) =>
        withImports(`dist/webview/${script}`, metafile.outputs)
          .slice(1)
          .map((file) => basename(file));
      const scripts = Object.keys(sessionScripts).map((name) => `${name}.js`);
      writeFileSync(
        "dist/page-imports.json",
        JSON.stringify(Object.fromEntries(scripts.map((script) => [script, importsOf(script)]))),
      );
      metafile.outputs["dist/page-imports.json"] = { inputs: {}, imports: [] };
    });
  },
};
