// Reads what “In code” shows for a built-in protocol, with the same function that compiles a user's file.
import { existsSync, readFileSync } from "node:fs";
import { findRuleCode } from "#simulator/lab-kit/compiler/rule-code";
import { tokenizeSource } from "#simulator/lab-kit/compiler/tokens";
import type { CodeLine } from "#simulator/lab-kit/lab";
import type { ProtocolSource } from "#simulator/lab-kit/public/rule-source";

/** Returns the handlers of a one-file version, which lie between its first heading and “The simulation”. */
function handlersIn(path: string): readonly CodeLine[] {
  const text = readFileSync(path, "utf8");
  const end = text.indexOf("// ————— The simulation");
  if (end < 0) throw new Error(`${path} needs the heading “The simulation” after its handlers.`);
  const handlers = text.slice(text.indexOf("// —————"), end).trimEnd();
  return handlers.split("\n").map((line) => ({ text: line }));
}

/** Returns the file with a protocol's handlers, and the place for its one-file version, which few protocols have. */
export const sourceFilesOf = (id: string): { readonly path: string; readonly oneFile: string } => ({
  path: `src/simulations/protocols/${id}/protocol.ts`,
  oneFile: `media/examples/simulations/short-${id}.lab.ts`,
});

export function protocolSource(id: string): ProtocolSource {
  const { path, oneFile } = sourceFilesOf(id);
  const rules = findRuleCode(new Map([[path, tokenizeSource(path, readFileSync(path, "utf8"))]]));
  return existsSync(oneFile) ? { rules, wholeAlgorithm: handlersIn(oneFile) } : { rules };
}
