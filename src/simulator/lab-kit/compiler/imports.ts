// Finds a file's imports, and the paths to which each could refer.
import { SourceError, type SourcePosition } from "../source-error";
import { lineAt, type TokenizedSource } from "./tokens";

export interface Import {
  /** The specifier as written. */
  readonly name: string;
  /** Paths relative to the simulation's folder, in the order in which to try them. */
  readonly candidates: readonly string[];
  readonly position: SourcePosition;
}

export const importsOf = (path: string, { text, tokens }: TokenizedSource): readonly Import[] =>
  tokens.flatMap(({ kind, text: literal, start }, index) => {
    if (kind !== "string" || !["from", "import"].includes(tokens[index - 1]?.text ?? "")) return [];
    // Errors quote the name, perhaps to a terminal.
    const name = literal.slice(1, -1).replaceAll(/\p{Cc}/gu, " ");
    const position = { path, line: lineAt(text, start) };
    return [{ name, candidates: candidatesFor(name, position), position }];
  });

function candidatesFor(name: string, position: SourcePosition): readonly string[] {
  if (!name.startsWith("."))
    throw new SourceError(
      `A simulation can import “./lab-kit” and the files in its folder, but not the package “${name}”.`,
      position,
    );
  const outside = (): SourceError => new SourceError(`“${name}” is outside the folder of the simulation.`, position);
  // Windows would take a backslash for a separator, and follow a ".." beside it.
  if (name.includes("\\")) throw outside();
  const parts = position.path.split("/").slice(0, -1);
  for (const part of name.replace(/\.[jt]s$/, "").split("/")) {
    if (part === "..") {
      if (parts.pop() === undefined) throw outside();
    } else if (part !== "." && part !== "") parts.push(part);
  }
  const base = parts.join("/");
  const index = [...parts, "index.ts"].join("/");
  if (base === "") return [index];
  return name.endsWith(".json") ? [base] : [`${base}.ts`, `${base}.d.ts`, index];
}
