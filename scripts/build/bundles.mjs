// Lists every bundle, as options for esbuild.
import { createRequire } from "node:module";
import { basename, resolve } from "node:path";
import { build } from "esbuild";
import { descriptionsPlugin } from "./descriptions.mjs";
import { usedEncodingModelsPlugin } from "./encoding-models.mjs";
import { guideParser } from "./guides.mjs";
import { bundledLabsPlugin, draftCheckBundle, labBundles } from "./labs.mjs";
import {
  lazyInSharedPlugin,
  lazyInWebPlugin,
  lazyModules,
  lazyPlugin,
  loadedBeside,
  sharedWithTerminal,
} from "./lazy.mjs";
import { libraries, librariesPlugin, singleEditorImportPlugin, withoutFontMetricsPlugin } from "./libraries.mjs";
import { pageStylesOnlyPlugin, pdfLibrary, sharedPdfLibraryPlugin } from "./pdfjs.mjs";
import { sessionPages, simulationTab } from "./session-pages.mjs";
import { themesPlugin } from "./themes.mjs";

const dev = process.argv.includes("--watch") || process.argv.includes("--dev");

/** The options of every bundle, unless it overrides them. */
export const defaults = {
  bundle: true,
  minify: !dev,
  sourcemap: dev ? "linked" : false,
  target: "es2022",
  // Licences are collected in one file instead (see build/notices.mjs).
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
  jsx: "automatic",
  jsxImportSource: "preact",
  mainFields: ["module", "main"],
};
/** In Node, the decoder's entry for browsers brings the tables of every East Asian encoding. */
const smallDecoder = { "@exodus/bytes/encoding-browser.js": "@exodus/bytes/encoding-lite.js" };
/** The editor runs the host, and the terminal program as an MCP server, on its own Node. This is the oldest editor's. */
const node = { platform: "node", format: "cjs", external: ["vscode"], target: "node22", alias: smallDecoder };
const page = { platform: "browser", format: "iife" };
const withFonts = { loader: { ".woff2": "file" }, assetNames: "[name]" };
const script = {
  platform: "node",
  format: "esm",
  target: "node26",
  packages: "external",
  minify: false,
  sourcemap: "inline",
};

const hostInNode = { ...node, plugins: [lazyPlugin, descriptionsPlugin], supported: { "dynamic-import": false } };
const hostInWeb = { ...page, format: "cjs", external: ["vscode"], plugins: [lazyInWebPlugin, descriptionsPlugin] };

/** Inlines a worker's bundle as a string, because a webview can only start a worker from a blob. */
const bundled = {
  name: "bundled",
  setup({ onResolve, onLoad, onEnd }) {
    // A worker's sources count as the bundle's own, for the licence notices and for deciding when to rebuild.
    const workers = [];
    onEnd(({ metafile }) => {
      for (const { inputs, outputs } of workers.splice(0)) {
        if (!metafile) continue;
        Object.assign(metafile.inputs, inputs);
        Object.assign(Object.values(metafile.outputs)[0].inputs, Object.values(outputs)[0].inputs);
      }
    });
    onResolve({ filter: /^bundled:/ }, ({ path, resolveDir }) => ({
      path: resolve(resolveDir, `${path.slice(8)}.ts`),
      namespace: "bundled",
    }));
    onLoad({ filter: /.*/, namespace: "bundled" }, async ({ path }) => {
      const {
        outputFiles: [script],
        metafile,
      } = await build({
        ...defaults,
        ...page,
        entryPoints: [path],
        write: false,
        sourcemap: dev && "inline",
      });
      workers.push(metafile);
      return {
        contents: script.text,
        loader: "text",
        watchFiles: Object.keys(metafile.inputs).map((file) => resolve(file)),
      };
    });
  },
};

/** papaparse needs Node's `stream` only when it is given a stream, so that module stays external. */
const lazyEntry = (module) => ({
  entryPoints: [module],
  outfile: `dist/${basename(module, ".ts")}.js`,
  ...page,
  format: "cjs",
  external: ["vscode", "stream"],
  plugins: [lazyPlugin, lazyInSharedPlugin, librariesPlugin, singleEditorImportPlugin],
  supported: { "dynamic-import": false },
});

/** The pages that both the editor's panels and a published website load. */
const pages = [
  sessionPages,
  {
    entryPoints: {
      drawings: "src/programs/webview/stage/drawings.ts",
      "site-search": "src/programs/webview/site/search.ts",
      "site-related": "src/programs/webview/site/related.ts",
      "pdf-library": pdfLibrary,
    },
    outdir: "dist/webview",
    ...page,
    format: "esm",
  },
  // Loaded when the user first types a sentence to tokenise.
  {
    entryPoints: ["src/programs/webview/chart/tokenizer.ts"],
    outfile: "dist/webview/tokenizer.js",
    ...page,
    format: "esm",
    charset: "utf8",
  },
  ...labBundles,
  { entryPoints: ["src/programs/webview/pages/session/reader.css"], outfile: "dist/webview/reader.css", ...withFonts },
  { entryPoints: ["src/programs/webview/pages/simulation/lab.css"], outfile: "dist/webview/lab.css", ...withFonts },
  { entryPoints: ["src/programs/webview/session/ask/ask.css"], outfile: "dist/webview/ask.css" },
  { entryPoints: ["src/programs/webview/session/ask/ask-tab.css"], outfile: "dist/webview/ask-tab.css" },
  { entryPoints: ["src/programs/webview/site/site.css"], outfile: "dist/webview/site.css", plugins: [themesPlugin] },
  // These read a PDF without showing it.
  {
    entryPoints: {
      "pdf-tools": "src/programs/webview/pdf/pdf-tools.ts",
      // The terminal runs this one in Node.
      "pdf-thread": "src/programs/cli/papers/pdf-thread.ts",
    },
    external: ["node:*"],
    outdir: "dist/webview",
    chunkNames: "pdf-shared-[hash]",
    splitting: true,
    ...page,
    format: "esm",
    plugins: [descriptionsPlugin, sharedPdfLibraryPlugin],
  },
  // Imported on demand by the pages that open a PDF.
  {
    entryPoints: ["src/programs/webview/pdf/pdf-worker-source.ts"],
    outdir: "dist/webview",
    ...page,
    format: "esm",
    plugins: [bundled],
  },
  // Imported to export a PDF, to get an article and to draw a note on a website. The article shares pdf-lib with the
  // first, and the renderers of Markdown and formulas with the last.
  {
    entryPoints: {
      "annotated-pdf": "src/programs/webview/pdf/export/annotated-pdf.ts",
      article: "src/programs/webview/article/article.ts",
      "site-notes": "src/programs/webview/site/note-renderer.ts",
    },
    outdir: "dist/webview",
    chunkNames: "shared-[hash]",
    splitting: true,
    ...page,
    format: "esm",
    plugins: [descriptionsPlugin, withoutFontMetricsPlugin],
  },
  // Loads the stage into "Start here" and a website's home page.
  {
    entryPoints: { start: "src/programs/webview/pages/start/main.ts" },
    outdir: "dist/webview",
    ...page,
    format: "esm",
  },
  // Imported when a page first sends text out.
  { entryPoints: ["src/programs/webview/platform/privacy-filter.ts"], outdir: "dist/webview", ...page, format: "esm" },
  // Imported when a page first shows or typesets code.
  { entryPoints: ["src/programs/webview/ui/code/highlighter.ts"], outdir: "dist/webview", ...page, format: "esm" },
  // We use none of the images in pdf.js's style sheet.
  {
    entryPoints: { paper: "src/programs/webview/session/paper/read-paper.css" },
    outdir: "dist/webview",
    loader: { ".svg": "empty", ".gif": "empty" },
    plugins: [pageStylesOnlyPlugin],
  },
];

/** The npm package's bundles. */
export const terminal = [
  {
    entryPoints: ["src/programs/cli/main.ts"],
    outfile: "dist/cli.js",
    ...node,
    plugins: [loadedBeside("compiler/compiling", "site/publishing"), bundledLabsPlugin, librariesPlugin],
    supported: { "dynamic-import": false },
    alias: {
      ...smallDecoder,
      // The CLI prints formulas as source text, so it needs no renderer.
      temml: resolve("src/programs/cli/mcp/no-formulas.ts"),
      // Its ES module depends on `import.meta.url`, which a CommonJS bundle lacks.
      tinyglobby: createRequire(import.meta.url).resolve("tinyglobby"),
    },
    banner: { js: "#!/usr/bin/env node" },
  },
  ...sharedWithTerminal.map(lazyEntry),
  { entryPoints: libraries, outdir: "dist/libraries", ...page, format: "cjs", plugins: [usedEncodingModelsPlugin] },
  {
    entryPoints: ["src/programs/site/publishing.ts"],
    outfile: "dist/publishing.js",
    ...node,
    plugins: [loadedBeside("compiler/compiling", "reading/typesetting"), librariesPlugin, withoutFontMetricsPlugin],
    supported: { "dynamic-import": false },
  },
  { ...guideParser, ...node, plugins: [descriptionsPlugin] },
  ...pages,
];

/** The extension's bundles, which include the npm package's. */
export const product = [
  { entryPoints: ["src/programs/host/extension.ts"], outfile: "dist/extension.js", ...hostInNode },
  {
    entryPoints: ["src/programs/host/extension.ts"],
    outfile: "dist/extension.web.js",
    ...hostInWeb,
    plugins: [lazyPlugin, ...hostInWeb.plugins],
  },
  { entryPoints: ["src/programs/host/platform/lazy.ts"], outfile: "dist/lazy.js", ...hostInNode },
  ...lazyModules.filter((module) => !sharedWithTerminal.includes(module)).map(lazyEntry),
  {
    entryPoints: ["src/programs/host/node/real-programs/start-program.ts"],
    outfile: "dist/start-program.js",
    ...node,
    // grpc-js needs proto-loader only for .proto files, which we do not use. Node's own streams replace hpack.js's
    // polyfill.
    external: ["@grpc/proto-loader"],
    alias: { "readable-stream": "node:stream" },
  },
  { entryPoints: ["src/programs/host/node/disk/rename-over.ts"], outfile: "dist/rename-over.js", ...node },
  {
    entryPoints: ["src/programs/host/node/watching/watch-subfolders.ts"],
    outfile: "dist/watch-subfolders.js",
    ...node,
  },
  { entryPoints: ["src/programs/host/node/network/guarded-fetch.ts"], outfile: "dist/guarded-fetch.js", ...node },
  simulationTab,
  draftCheckBundle,
  // The workbench relays each request slowly, so this copies the viewer instead of sharing the session's chunks.
  {
    entryPoints: ["src/programs/webview/pages/session/first-page.tsx"],
    outdir: "dist/webview",
    ...page,
    format: "esm",
    plugins: [sharedPdfLibraryPlugin],
  },
  { entryPoints: ["src/programs/webview/pages/history/main.tsx"], outfile: "dist/webview/history.js", ...page },
  {
    entryPoints: ["src/programs/webview/pages/planner/main.tsx"],
    outfile: "dist/webview/planner.js",
    ...page,
    format: "esm",
    external: ["stream"],
  },
  { entryPoints: ["src/programs/webview/pages/identify/main.ts"], outfile: "dist/webview/identify.js", ...page },
  { entryPoints: ["src/programs/webview/ui/base.css"], outfile: "dist/webview/identify.css" },
  {
    entryPoints: ["src/programs/webview/pages/session/export/export.css"],
    outfile: "dist/webview/export.css",
    loader: { ".woff2": "empty" },
  },
  { entryPoints: ["src/programs/webview/pages/session/export/picture.css"], outfile: "dist/webview/picture.css" },
  { entryPoints: ["src/programs/webview/pages/session/export/brief.css"], outfile: "dist/webview/brief.css" },
  { entryPoints: ["src/programs/webview/pages/start/start.css"], outfile: "dist/webview/start.css", ...withFonts },
  { entryPoints: ["src/programs/webview/pages/history/history.css"], outfile: "dist/webview/history.css" },
  { entryPoints: ["src/programs/webview/pages/questions/main.tsx"], outfile: "dist/webview/questions.js", ...page },
  { entryPoints: ["src/programs/webview/pages/questions/questions.css"], outfile: "dist/webview/questions.css" },
  { entryPoints: ["src/programs/webview/pages/library/main.tsx"], outfile: "dist/webview/library.js", ...page },
  { entryPoints: ["src/programs/webview/pages/library/library.css"], outfile: "dist/webview/library.css" },
  { entryPoints: ["src/programs/webview/pages/planner/planner.css"], outfile: "dist/webview/planner.css" },
  ...terminal,
];

/** The programs that start an editor and test the extension in it. */
export const tests = [
  {
    entryPoints: ["test/editor/code.ts"],
    outfile: "out/editor/code.mjs",
    ...script,
    banner: { js: "#!/usr/bin/env node" },
  },
  { entryPoints: ["test/editor/install.ts"], outfile: "out/editor/install.mjs", ...script },
  { entryPoints: ["test/editor/run-host.ts"], outfile: "out/editor/run-host.mjs", ...script },
  {
    entryPoints: ["test/editor/host/index.ts"],
    outfile: "out/host/index.js",
    ...node,
    minify: false,
    external: ["vscode", "mocha"],
  },
  { entryPoints: ["test/editor/web/index.ts"], outfile: "out/web/index.js", ...hostInWeb, minify: false },
];
