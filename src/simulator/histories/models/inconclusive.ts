// Detects histories that the per-process models cannot decide: a value has several writers, or an operation's meaning
// depends on the view. Call this only after finding no violation.
import { formatOperation, type History } from "../history";
import type { ReadSource } from "./sources";
import type { ConsistencyModel, Verdict } from "../verdict";

export function inconclusiveVerdict(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  model: ConsistencyModel,
): Verdict | undefined {
  const append = history.find(({ kind, status }) => kind === "append" && status !== "fail");
  if (append) {
    return {
      type: "undecided",
      model,
      because: "unsupported",
      says: `Cannot be decided: the result of ${formatOperation(append)} depends on the order that each client sees.`,
    };
  }
  for (const [read, source] of sources) {
    const operation = history[read];
    if (source.type !== "ambiguous" || operation === undefined) continue;
    const count = source.writes.length + (source.initial ? 1 : 0);
    return {
      type: "undecided",
      model,
      because: "ambiguous",
      says: `Cannot be decided: the value of ${formatOperation(operation)} was written ${count} times. Use unique values.`,
    };
  }
  const unsuccessful = history.find(({ output, kind }) => output === false && kind === "cas");
  if (unsuccessful) {
    return {
      type: "undecided",
      model,
      because: "unsupported",
      says: `Cannot be decided: ${formatOperation(unsuccessful)} only shows which value was not there.`,
    };
  }
  return undefined;
}
