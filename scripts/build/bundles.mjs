// Lists every bundle, as options for esbuild.
import { createRequire } from "node:module";
import { basename, resolve } from "node:path";
import { build } from "esbuild";
import { descriptionsPlugin } from "./descriptions.mjs";
import { usedEncodingModelsPlugin } from "./encoding-models.mjs";
import { guideParser } from "./guides.mjs";
import { bundledLabsPlugin, labBundles } from "./labs.mjs";
import {
  lazyInSharedPlugin,
  lazyInWebPlugin,
  lazyModules,
  lazyPlugin,
  loadedBeside,
  sharedWithTerminal,
} from "./lazy.mjs";
import { libraries, librariesPlugin, singleEditorImportPlugin, withoutFontMetricsPlugin } from "./libraries.mjs";
import { mergeChunksPlugin } from "./merge-chunks.mjs";
import { manifestPlugin, otherScriptsPlugin, sessionChunkFor, sessionScripts, toolScripts } from "./page-scripts.mjs";
import { pageStylesOnlyPlugin, pdfLibrary, sharedPdfLibraryPlugin } from "./pdfjs.mjs";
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
const lazyBundles = (modules) => ({
  entryPoints: modules,
  outdir: "dist",
  entryNames: "[name]",
  ...page,
  format: "cjs",
  external: ["vscode", "stream"],
  plugins: [lazyPlugin, lazyInSharedPlugin, librariesPlugin, singleEditorImportPlugin],
  supported: { "dynamic-import": false },
});

/** Returns the options for some of the pages' modules. `entryPoints` maps each file's name to its source. */
const pageScripts = (entryPoints, { plugins = [], ...options } = {}) => ({
  entryPoints,
  outdir: "dist/webview",
  chunkNames: "shared-[hash]",
  ...page,
  format: "esm",
  plugins: [descriptionsPlugin, otherScriptsPlugin, sharedPdfLibraryPlugin, ...plugins],
  ...options,
});
const tools = (...names) => Object.fromEntries(names.map((name) => [name, toolScripts[name]]));

const pageStyles = (sheets, options) => ({
  entryPoints: Object.fromEntries(sheets.map((path) => [basename(path, ".css"), `src/programs/webview/${path}`])),
  outdir: "dist/webview",
  ...withFonts,
  ...options,
});

/** The pages that both the editor's panels and a published website load. */
const pages = [
  pageScripts(sessionScripts, { splitting: true, plugins: [mergeChunksPlugin(sessionChunkFor), manifestPlugin] }),
  pageScripts({
    ...tools("drawings", "highlighter", "privacy-filter", "site-related"),
    "site-search": "src/programs/webview/site/search.ts",
    start: "src/programs/webview/pages/start/main.ts",
  }),
  pageScripts(tools("tokenizer"), { charset: "utf8" }),
  pageScripts(tools("pdf-worker-source"), { plugins: [bundled] }),
  { entryPoints: { "pdf-library": pdfLibrary }, outdir: "dist/webview", ...page, format: "esm" },
  // These read a PDF without showing it. The terminal runs the second in Node.
  pageScripts(
    { ...tools("pdf-tools"), "pdf-thread": "src/programs/cli/papers/pdf-thread.ts" },
    { splitting: true, chunkNames: "pdf-shared-[hash]", external: ["node:*"] },
  ),
  // An article shares pdf-lib with the first, and the renderers of Markdown and formulas with the last.
  pageScripts(tools("annotated-pdf", "article", "site-notes"), {
    splitting: true,
    plugins: [withoutFontMetricsPlugin],
  }),
  ...labBundles,
  pageStyles([
    "pages/session/reader.css",
    "pages/simulation/lab.css",
    "session/ask/ask.css",
    "session/ask/ask-tab.css",
  ]),
  pageStyles(["site/site.css"], { plugins: [themesPlugin] }),
  // We use none of the images in pdf.js's style sheet.
  {
    entryPoints: { paper: "src/programs/webview/session/paper/read-paper.css" },
    outdir: "dist/webview",
    loader: { ".svg": "empty", ".gif": "empty" },
    plugins: [pageStylesOnlyPlugin],
  },
];

/** The build runs this bundle, and does not ship it. */
export const guideParserBundle = { ...guideParser, ...node, plugins: [descriptionsPlugin] };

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
  lazyBundles(sharedWithTerminal),
  { entryPoints: libraries, outdir: "dist/libraries", ...page, format: "cjs", plugins: [usedEncodingModelsPlugin] },
  {
    entryPoints: ["src/programs/site/publishing.ts"],
    outfile: "dist/publishing.js",
    ...node,
    plugins: [loadedBeside("compiler/compiling", "reading/typesetting"), librariesPlugin, withoutFontMetricsPlugin],
    supported: { "dynamic-import": false },
  },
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
  lazyBundles(lazyModules.filter((module) => !sharedWithTerminal.includes(module))),
  {
    entryPoints: ["src/programs/host/node/real-programs/start-program.ts"],
    outfile: "dist/start-program.js",
    ...node,
    // grpc-js needs proto-loader only for .proto files, which we do not use. Node's own streams replace hpack.js's
    // polyfill.
    external: ["@grpc/proto-loader"],
    alias: { "readable-stream": "node:stream" },
  },
  {
    entryPoints: [
      "src/programs/writer/node/node-disk.ts",
      "src/programs/host/node/watching/watch-subfolders.ts",
      "src/programs/site/members-only-folder.ts",
      "src/programs/host/node/network/guarded-fetch.ts",
    ],
    outdir: "dist",
    entryNames: "[name]",
    ...node,
    plugins: [librariesPlugin],
  },
  // Each of these is one file, and so one request. The first two copy code that the session's chunks have too.
  pageScripts(
    {
      lab: sessionScripts["site-lab"],
      "first-page": "src/programs/webview/pages/session/first-page.tsx",
      history: "src/programs/webview/pages/history/main.tsx",
      identify: "src/programs/webview/pages/identify/main.ts",
      library: "src/programs/webview/pages/library/main.tsx",
    },
    { external: ["stream"] },
  ),
  // An organiser's pages share the Markdown parser and the privacy gate.
  pageScripts(
    {
      planner: "src/programs/webview/pages/planner/main.tsx",
      questions: "src/programs/webview/pages/questions/main.tsx",
    },
    { splitting: true, chunkNames: "organiser-[hash]", external: ["stream"] },
  ),
  pageStyles(["start", "history", "library", "planner", "questions"].map((name) => `pages/${name}/${name}.css`)),
  pageStyles(
    ["export", "picture", "brief"].map((name) => `pages/session/export/${name}.css`),
    { loader: { ".woff2": "empty" } },
  ),
  { entryPoints: ["src/programs/webview/ui/base.css"], outfile: "dist/webview/identify.css" },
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
