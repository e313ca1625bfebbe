// The parts of pdf.js that ship: its library, some of its styles, and the resources that it loads.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { parse } from "postcss";

export const pdfLibrary = "pdfjs-dist/legacy/build/pdf.mjs";

/** The viewer, the other pages and the terminal load pdf.js from one file, instead of bundling a copy each. */
export const sharedPdfLibraryPlugin = {
  name: "shared pdf.js",
  setup({ onResolve }) {
    onResolve({ filter: /\/build\/pdf\.mjs$/ }, () => ({ path: "./pdf-library.js", external: true }));
  },
};

/** The classes and ids of the pages and their text and annotation layers. */
const pageParts = [/\.pdfViewer/, /\.textLayer/, /\.annotationLayer/, /^\[data-main-rotation/];
const editorParts = /Editor|editToolbar|CommentButton|PresentationMode/;
/** pdf.js takes the background from a page that has a canvas, but ours may be wider than that, or have gaps. */
const drawnPage = /:has\(> \.canvasWrapper/;
/** pdf.js gives every word a style for its selection, which paper.css lets them inherit instead. */
const selectedText = /::(-moz-)?selection/;

/**
 * Leaves out the nine tenths of pdf.js's style sheet that belong to its editors, dialogs, sidebars and XFA forms. They
 * would slow down every restyling.
 */
export const pageStylesOnlyPlugin = {
  name: "pdf.js's page styles",
  setup({ onLoad }) {
    onLoad({ filter: /pdf_viewer\.css$/ }, ({ path }) => ({
      contents: pageRules(readFileSync(path, "utf8")),
      loader: "css",
    }));
  },
};

function isPageRule(rule) {
  if (rule.selector === ":root") return rule.some(({ prop }) => prop === "--page-margin");
  return pageParts.some((part) => part.test(rule.selector)) && !editorParts.test(rule.selector);
}

/** Removes all but the page rules from a style sheet or an at-rule. */
function prune(container) {
  container.each((node) => {
    if (node.type === "atrule") prune(node);
    const isKept = node.type === "rule" ? isPageRule(node) : node.nodes?.length > 0;
    if (!isKept) node.remove();
  });
}

function pageRules(css) {
  const sheet = parse(css);
  prune(sheet);
  for (const unwanted of [drawnPage, selectedText]) sheet.walkRules(unwanted, (rule) => void rule.remove());
  const missing = [/^:root$/, ...pageParts].find((part) => !sheet.some(({ selector = "" }) => part.test(selector)));
  if (missing) throw new Error(`pdf.js's style sheet no longer has a rule for ${missing}. Update pageParts.`);
  return sheet.toString();
}

/** The character maps for legacy encodings that ISO 32000-1 does not list. */
const unlistedCharacterMap =
  /^(78|90pv-RKSJ-V|(Add|B5|CNS[12]|Ext|GB|KSC|NWP|RKSJ)-[HV]\.|ETHK|GBT|HK(dl|gccs|m)|KSC-Johab)/;

/**
 * Copies the resources that pdf.js loads while rendering. Omits the decoders' JavaScript fallbacks, the engine for a
 * PDF's scripts, the ICC decoder (unused without `useWorkerFetch`), the text fonts (it uses the system's), and the
 * character maps that no PDF may name (ISO 32000-1, Table 118).
 */
export function copyPdfResources() {
  // Node must load the pages' copy of pdf.js as ES modules.
  mkdirSync("dist/webview", { recursive: true });
  writeFileSync("dist/webview/package.json", JSON.stringify({ type: "module" }));
  rmSync("dist/pdf", { recursive: true, force: true });
  for (const folder of ["cmaps", "standard_fonts", "wasm"]) {
    cpSync(`node_modules/pdfjs-dist/${folder}`, `dist/pdf/${folder}`, {
      recursive: true,
      filter: (path) =>
        !/\.js$|qcms|quickjs|liberation|Foxit(Fixed|Serif)|UTF(8|32)/i.test(path) &&
        !unlistedCharacterMap.test(basename(path)),
    });
  }
}
