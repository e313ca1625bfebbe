// Compiles a simulation and the files that it imports into one script, stripping types and instrumenting loops and
// calls. Nothing is run here. Line numbers are preserved, so that errors can be mapped back to the source.
import { transform } from "sucrase";
import { hasDraftMark } from "../draft-mark";
import type { ProtocolSource } from "../public/rule-source";
import { SourceError, type SourceFile } from "../source-error";
import { counters, withInsertions } from "./counters";
import { type Import, importsOf } from "./imports";
import { variableRegistrations } from "./outer-variables";
import { checkRestrictions } from "./restrictions";
import { findRuleCode } from "./rule-code";
import { Vocabulary } from "./spelling";
import { type TokenizedSource, tokenizeSource } from "./tokens";

export interface CompiledSimulation {
  /**
   * An expression of type `CompiledScript` (`lab-kit/public/kit.ts`). For errors to be located, it must start on the
   * first line of a script whose name is `compiledScriptName`.
   */
  readonly code: string;
  /** The source files. */
  readonly paths: readonly string[];
  /** Whether any of them is marked as a model's draft. */
  readonly isDraft: boolean;
}

const lengthMax = 500_000;
const filesMax = 60;

interface CompiledFile {
  readonly path: string;
  readonly code: string;
  /** Maps each import specifier to the path that it resolves to. */
  readonly imports: Record<string, string>;
}

/** The path of the module that the engine supplies. */
const labKitPath = "lab-kit.ts";

/**
 * Yields the path of each file that it needs, relative to the simulation's folder, and expects the file's text in
 * return, or undefined if there is no such file. Throws a `SourceError`.
 */
export function* compileSimulation(entry: string): Generator<string, CompiledSimulation, string | undefined> {
  const files = new Map<string, CompiledFile>();
  const sources = new Map<string, TokenizedSource>();
  let length = 0;
  function* load(
    candidates: readonly string[],
    position?: Import["position"],
  ): Generator<string, string, string | undefined> {
    for (const path of candidates) {
      if (files.has(path) || path === labKitPath) return path;
      const text = yield path;
      if (text === undefined) continue;
      length += text.length;
      if (length > lengthMax || files.size === filesMax)
        throw new SourceError(
          `A simulation has at most ${filesMax} files and ${lengthMax / 1000} kB of text.`,
          position,
        );
      const { code, imports, source } = parseFile(path, text);
      if (source) sources.set(path, source);
      const file: CompiledFile = { path, code, imports: {} };
      files.set(path, file);
      for (const each of imports) file.imports[each.name] = yield* load(each.candidates, each.position);
      return path;
    }
    throw new SourceError(`There is no file “${candidates[0]}” in the folder of the simulation.`, position);
  }
  yield* load([entry]);
  const vocabulary = new Vocabulary(sources, [...files.values()].map(({ code }) => code).join());
  const compiled = [...files.values()].map((file, index) => {
    const source = sources.get(file.path);
    return source ? { ...file, code: transpile(file.path, index, source, vocabulary) } : file;
  });
  return {
    code: linkModules(entry, compiled, { rules: findRuleCode(sources), spelling: vocabulary.spelling() }),
    paths: [...files.keys()],
    isDraft: [...sources.values()].some(({ text }) => hasDraftMark(text)),
  };
}

/** Compiles a simulation that is one file, and may import only the kit. Throws a `SourceError`. */
export function compileText(path: string, text: string): string {
  const compiling = compileSimulation(path);
  let step = compiling.next();
  while (!step.done) step = compiling.next(step.value === path ? text : undefined);
  return step.value.code;
}

interface ParsedFile {
  /** Empty until a TypeScript file is transpiled, which needs the vocabulary of all files. */
  readonly code: string;
  readonly imports: readonly Import[];
  /** Undefined for a file without code. */
  readonly source?: TokenizedSource;
}

function parseFile(path: string, text: string): ParsedFile {
  if (path.endsWith(".d.ts")) return { code: "", imports: [] };
  if (path.endsWith(".json")) return { code: jsonModule(path, text), imports: [] };
  const source = tokenizeSource(path, text);
  checkRestrictions(path, source);
  return { code: "", imports: importsOf(path, source), source };
}

function transpile(path: string, index: number, source: TokenizedSource, vocabulary: Vocabulary): string {
  // From the innermost to the outermost.
  const insertions = [
    ...vocabulary.readGuards(source, index),
    ...variableRegistrations(source, index),
    ...counters(source, index),
  ];
  return transform(withInsertions(source.text, insertions), {
    transforms: ["typescript", "imports"],
    disableESTransforms: true,
    filePath: path,
  }).code;
}

/** The data is the default export, and an object's fields are also named exports. */
function jsonModule(path: string, text: string): string {
  try {
    const data = JSON.stringify(JSON.parse(text.replace(/^\uFEFF/, "")));
    return `const data = ${data}; Object.assign(exports, data, { __esModule: true, default: data });`;
  } catch (error) {
    const reason = (error as Error).message.replaceAll(/\p{Cc}/gu, " ");
    throw new SourceError(`This is not valid JSON: ${reason}`, { path, line: 1 });
  }
}

/** Joins the files into one expression. Its first line has the module loader, and leaves two braces open. */
function linkModules(entry: string, files: readonly CompiledFile[], source: ProtocolSource): string {
  let from = 2;
  const table = files.map(({ path, code }): SourceFile => {
    const lines = code.split("\n").length;
    from += lines + 1;
    return { path, from: from - lines - 1, lines };
  });
  return [
    `(surround) => { const { kit, $loop, $each, $call, $outer, $owner, $defined, Math, Date, RegExp } = surround(${JSON.stringify(table)}, ${JSON.stringify(source)}), loaded = {}; ` +
      `const load = (path) => { if (path === "${labKitPath}") return kit; if (!loaded[path]) { ` +
      "const [imports, run] = files[path]; run(loaded[path] = {}, (name) => load(imports[name])); } return loaded[path]; }; " +
      "const files = {",
    ...files.map(
      ({ path, code, imports }) =>
        `${JSON.stringify(path)}: [${JSON.stringify(imports)}, (exports, require) => {${code}\n}],`,
    ),
    `}; return $outer.load(() => (load(${JSON.stringify(entry)}), loaded))[${JSON.stringify(entry)}].default; }`,
  ].join("\n");
}
