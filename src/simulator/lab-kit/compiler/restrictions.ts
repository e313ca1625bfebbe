// Rejects valid TypeScript that a simulation cannot run, with a message that names the restriction.
import { SourceError } from "../source-error";
import { bracketDepthChange } from "./counters";
import { mayBacktrackExponentially } from "./regular-expressions";
import { slipAt } from "./slips";
import { lineAt, type TokenizedSource, type Token } from "./tokens";

/** The globals that lead to shared state, to a clock, to randomness or to the computer. */
const forbiddenGlobals = `globalThis global window self process require eval Function performance crypto fetch
  Promise setTimeout setInterval setImmediate queueMicrotask`.split(/\s+/);

export function checkRestrictions(path: string, source: TokenizedSource): void {
  const { text, tokens } = source;
  const declared = new Set(tokens.filter(({ role }) => role && role !== "use").map((token) => token.text));
  for (const [index, token] of tokens.entries()) {
    const problem =
      token.role === "use" && forbiddenGlobals.includes(token.text) && !declared.has(token.text)
        ? `A simulation cannot use the global “${token.text}”. A node has only its state, and what “here” provides.`
        : (problemAt(token, index, tokens) ?? slipAt(source, index));
    if (problem !== undefined) throw new SourceError(problem, { path, line: lineAt(text, token.start) });
  }
}

function problemAt({ kind, text, isType }: Token, index: number, tokens: readonly Token[]): string | undefined {
  const previous = tokens[index - 1]?.text ?? "";
  const next = tokens[index + 1]?.text ?? "";
  if (kind === "regexp" && mayBacktrackExponentially(text))
    return "This regular expression could search for hours. A repeated group must not itself repeat or offer a choice.";
  if (kind === "key" || previous === "." || previous === "?.") return undefined;
  // Sucrase treats a namespace as a type and drops it, along with any values in it.
  if (["namespace", "module"].includes(text) && isType && previous !== "declare" && declaresValues(tokens, index))
    return "Namespaces are not supported. Use an object, or move the contents to a file of their own.";
  if (isType) return undefined;
  if (text === "import" && ["(", "."].includes(next))
    return "Dynamic imports are not supported. Import at the top of the file: import { … } from “./name”.";
  const isAsync =
    text === "async" && (["(", "function"].includes(next) || /name|key/.test(tokens[index + 1]?.kind ?? ""));
  if (isAsync) return "Handlers return immediately, so they cannot wait for anything. Remove “async”.";
  if (text === "await" && ![":", "?", "=", ";", ",", "}"].includes(next))
    return "Handlers return immediately, so they cannot wait for anything.";
  return undefined;
}

/** Returns whether the token at `keyword` begins a namespace that declares anything besides types. */
function declaresValues(tokens: readonly Token[], keyword: number): boolean {
  let index = keyword + 2;
  while (tokens[index]?.text === ".") index += 2;
  if (tokens[keyword + 1]?.kind !== "name" || tokens[index]?.text !== "{") return false;
  for (let depth = 1; depth > 0 && ++index < tokens.length;) {
    const { text } = tokens[index] as Token;
    if (["const", "let", "var", "function", "class", "enum"].includes(text) && tokens[index + 1]?.text !== ":")
      return true;
    depth += bracketDepthChange(text);
  }
  return false;
}
