// Removes from an excerpt's reads whatever transactions outside the excerpt wrote. That only removes constraints, so an
// anomaly in the rest is real, whereas the absence of one proves little.
import { addToGroup } from "#base/maps";
import { type History, type JsonValue, keyName, microOperationsOf, parseMicroOperation, stepsOf } from "../history";
import { valueKey } from "../specification";

interface Trimmed {
  readonly history: History;
  /** What was removed: nothing, only elements with which every read of their list begins, or more. */
  readonly removed: "nothing" | "prefixes" | "more";
}

const idOf = (key: JsonValue, value: JsonValue): string => `${keyName(key)}@${valueKey(value)}`;

/** Keeps every operation at its index. With `alsoRegisters`, drops the reads of registers that nothing explains. */
export function withoutOutsideWrites(history: History, alsoRegisters: boolean): Trimmed {
  const updates = history.flatMap(microOperationsOf).filter(({ kind }) => kind !== "r");
  const written = new Set(updates.map(({ key, value }) => idOf(key, value)));
  const registers = new Set(updates.filter(({ kind }) => kind === "w").map(({ key }) => keyName(key)));
  /** For each key, what each of its reads lost, or undefined for a loss that is not the start of a list. */
  const losses = new Map<string, (string | undefined)[]>();
  const trim = (step: readonly JsonValue[]): readonly JsonValue[] => {
    const read = parseMicroOperation(step);
    if (read?.kind !== "r") return [step];
    const { key, value } = read;
    if (value !== null && (!Array.isArray(value) || registers.has(keyName(key)))) {
      if (!alsoRegisters || written.has(idOf(key, value))) return [step];
      addToGroup(losses, keyName(key), undefined);
      return [];
    }
    const list = (value ?? []) as readonly JsonValue[];
    const isOwn = (element: JsonValue): boolean => written.has(idOf(key, element));
    const lost = list.filter((element) => !isOwn(element));
    addToGroup(losses, keyName(key), list.slice(0, lost.length).some(isOwn) ? undefined : valueKey(lost));
    return [lost.length === 0 ? step : [step[0] ?? null, key, list.filter(isOwn)]];
  };
  const trimmed = history.map((operation) =>
    operation.status === "ok" ? { ...operation, output: stepsOf(operation).flatMap(trim) } : operation,
  );
  const groups = [...losses.values()];
  if (groups.flat().every((loss) => loss === valueKey([]))) return { history, removed: "nothing" };
  const arePrefixes = groups.every((group) => group.every((loss) => loss !== undefined && loss === group[0]));
  return { history: trimmed, removed: arePrefixes ? "prefixes" : "more" };
}
