// The parts of pdf.js that ship: its library, some of its styles, and the resources that it loads.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";

export const pdfLibrary = "pdfjs-dist/legacy/build/pdf.mjs";

/** The viewer, the other pages and the terminal load pdf.js from one file, instead of bundling a copy each. */
export const sharedPdfLibraryPlugin = {
  name: "shared pdf.js",
  setup({ onResolve }) {
    onResolve({ filter: /\/build\/pdf\.mjs$/ }, () => ({ path: "./pdf-library.js", external: true }));
  },
};

/** The classes and ids of the pages and their text and annotation layers. */
const pageParts = /\.(pdfViewer|textLayer|annotationLayer)|^\[data-main-rotation/;
const editorParts = /Editor|editToolbar|CommentButton|PresentationMode/;

/**
 * Leaves out the nine tenths of pdf.js's style sheet that belong to its editors, dialogs, sidebars and XFA forms. They
 * would slow down every restyling.
 */
export const pageStylesOnlyPlugin = {
  name: "pdf.js's page styles",
  setup({ onLoad }) {
    onLoad({ filter: /pdf_viewer\.css$/ }, ({ path }) => ({
      contents: pageRules(readFileSync(path, "utf8").replaceAll(/\/\*[^]*?\*\//g, "")),
      loader: "css",
    }));
  },
};

function pageRules(css) {
  const kept = [];
  let depth = 0;
  let start = 0;
  let open = 0;
  for (const { 0: brace, index } of css.matchAll(/[{}]/g)) {
    if (brace === "{" && depth++ === 0) open = index;
    if (brace === "{" || --depth > 0) continue;
    const head = css.slice(start, open).trim();
    const body = css.slice(open + 1, index);
    const isUsed = head === ":root" ? body.includes("--page-margin") : pageParts.test(head) && !editorParts.test(head);
    const inner = head.startsWith("@") ? pageRules(body) : isUsed && body;
    if (inner) kept.push(`${head}{${inner}}`);
    start = index + 1;
  }
  return kept.join("\n");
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
  for (const folder of ["cmaps", "standard_fonts", "wasm"]) {
    cpSync(`node_modules/pdfjs-dist/${folder}`, `dist/pdf/${folder}`, {
      recursive: true,
      filter: (path) =>
        !/\.js$|qcms|quickjs|liberation|Foxit(Fixed|Serif)|UTF(8|32)/i.test(path) &&
        !unlistedCharacterMap.test(basename(path)),
    });
  }
}
