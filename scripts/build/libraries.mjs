// Keeps large dependencies from shipping more than once, or at all if they are never used, and speeds one up.
import { readFileSync } from "node:fs";

/** The modules that several bundles of the host and the terminal need, keyed by their name in dist/libraries. */
export const libraries = {
  descriptions: "./src/labs/descriptions.ts",
  htmlparser2: "htmlparser2",
  ical: "ical.js",
  "markdown-it": "markdown-it",
  yaml: "yaml",
};

/** Makes a bundle `require` the libraries that it uses. In a web extension host, lazy.web.ts supplies them. */
export const librariesPlugin = {
  name: "libraries",
  setup({ onResolve }) {
    const filter = new RegExp(`^(\\..*/)?(${Object.keys(libraries).join("|")})(\\.js)?$`);
    onResolve({ filter }, ({ path }) => ({
      path: `./libraries/${filter.exec(path)[2]}.js`,
      external: true,
      sideEffects: false,
    }));
  },
};

/** Makes a bundle import the editor's API once. Otherwise esbuild copies all its members for every module. */
export const singleEditorImportPlugin = {
  name: "single import of vscode",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^vscode$/ }, ({ path, namespace }) =>
      namespace === "editor" ? { path, external: true } : { path, namespace: "editor" },
    );
    onLoad({ filter: /.*/, namespace: "editor" }, () => ({ contents: 'export * from "vscode";' }));
  },
};

/** pdf-lib includes the metrics of fourteen fonts, for setting text. An exported PDF gains only annotations. */
export const withoutFontMetricsPlugin = {
  name: "without font metrics",
  setup({ onLoad }) {
    onLoad({ filter: /standard-fonts.*[\\/][A-Z][\w-]+\.compressed\.json$/ }, () => ({
      contents: '""',
      loader: "json",
    }));
  },
};

/** The start of a call that initialises a class field, up to its value. */
const fieldDefinition = /_defineProperty\(\s*this,\s*(?:\/\*[^]*?\*\/\s*)?"(\w+)",/g;

/**
 * markdown-it's release initialises every field of every token through one helper, which V8 cannot optimise. None of
 * its classes has a setter, so a plain assignment is equivalent.
 */
export const plainFieldsPlugin = {
  name: "markdown-it's fields",
  setup({ onLoad }) {
    onLoad({ filter: /markdown-it\.mjs$/ }, ({ path }) => {
      const source = readFileSync(path, "utf8");
      const contents = source.replaceAll(fieldDefinition, "(this.$1 =");
      if (contents === source) throw new Error("markdown-it has changed. Update or remove plainFieldsPlugin.");
      return { contents };
    });
  },
};
