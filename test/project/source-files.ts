// Reads the project's source files and their imports, for the architecture rules in `fence.test.ts`.
import { readdirSync, readFileSync } from "node:fs";
import { join, posix, relative } from "node:path";

const root = join(import.meta.dirname, "../..");

interface Source {
  readonly path: string;
  readonly text: string;
  readonly code: string;
  readonly imports: readonly string[];
}

export function walk(folder: string, ending = /\.tsx?$/): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? walk(path, ending) : ending.test(entry.name) ? [path] : [];
  });
}

/**
 * Strips comments and string contents but keeps the line breaks. Approximate, but sufficient for finding identifiers.
 */
const strip = (text: string): string =>
  text
    .replace(/\/\*[\s\S]*?\*\//g, (comment) => comment.replace(/[^\n]/g, " "))
    .replace(/(^|[^:])\/\/[^\n]*/g, "$1")
    .replace(/"(?:[^"\\\n]|\\.)*"/g, '""');

export const readSources = (folder: string): readonly Source[] =>
  walk(join(root, folder)).map((path) => {
    const text = readFileSync(path, "utf8");
    const name = relative(root, path).replaceAll("\\", "/");
    return {
      path: name,
      text,
      code: strip(text),
      imports: importsIn(text),
    };
  });

const importsIn = (text: string): readonly string[] =>
  [...text.matchAll(/^\s*(?:import|export)\b[^;]*?from\s+"([^"]+)"|^import\s+"([^"]+)"|import\("([^"]+)"\)/gms)]
    // A `bundled:` import loads a worker script, as text, from the importing file's folder.
    .map((match) => (match[1] ?? match[2] ?? match[3] ?? "").replace(/^bundled:/, "./"));

export const isLocal = (specifier: string): boolean => /^[.#]/.test(specifier);

/** Returns the path of an imported module, following the `imports` in package.json. */
export const target = (from: Source, to: string): string =>
  to.startsWith("#") ? to.replace(/^#(?!test\/)/, "src/").replace("#", "") : posix.join(posix.dirname(from.path), to);
