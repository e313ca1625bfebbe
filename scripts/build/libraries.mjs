// Keeps large dependencies from shipping more than once, or at all if they are never used.
import { descriptionsFile } from "./descriptions.mjs";

/** The modules that several bundles of the host and the terminal need, keyed by their name in dist/libraries. */
export const libraries = {
  "decode-text": "./src/reading/decode-text.ts",
  descriptions: descriptionsFile,
  htmlparser2: "htmlparser2",
  ical: "ical.js",
  "markdown-it": "markdown-it",
  yaml: "yaml",
};

const parserOnDemand = `export default function Markdown(options) {
  return new (require("markdown-it").default)(options);
}`;

/**
 * Makes a bundle `require` the libraries that it uses. In a web extension host, lazy.web.ts supplies them. markdown-it
 * is required only when a parser is created, because quick tests spare most notes a parse.
 */
export const librariesPlugin = {
  name: "libraries",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^markdown-it$/ }, ({ path, namespace }) =>
      namespace === "parser" ? undefined : { path, namespace: "parser", sideEffects: false },
    );
    onLoad({ filter: /.*/, namespace: "parser" }, () => ({ contents: parserOnDemand }));
    const filter = new RegExp(`^([.#].*/)?(${Object.keys(libraries).join("|")})(\\.js)?$`);
    onResolve({ filter }, ({ path }) => ({
      path: `./libraries/${filter.exec(path)[2]}.js`,
      external: true,
      sideEffects: false,
    }));
  },
};

/**
 * Makes a bundle import the editor's API once. esbuild has no option to merge the imports of an external module, and
 * copies all of the API's members for each file that imports it.
 */
export const singleEditorImportPlugin = {
  name: "single import of vscode",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^vscode$/ }, ({ path, namespace }) =>
      namespace === "editor" ? { path, external: true } : { path, namespace: "editor" },
    );
    onLoad({ filter: /.*/, namespace: "editor" }, () => ({ contents: 'export * from "vscode";' }));
  },
};

/**
 * pdf-lib includes the metrics of fourteen fonts, for setting text, and has no build without them. An exported PDF
 * gains only annotations, and the browser measures an article's text, so they are left empty.
 */
export const withoutFontMetricsPlugin = {
  name: "without font metrics",
  setup({ onLoad, onEnd }) {
    let hasMatched = false;
    onLoad({ filter: /standard-fonts.*[\\/][A-Z][\w-]+\.compressed\.json$/ }, () => {
      hasMatched = true;
      return { contents: '""', loader: "json" };
    });
    onEnd(() => {
      if (!hasMatched) throw new Error("pdf-lib has moved its font metrics. Update withoutFontMetricsPlugin.");
    });
  },
};
