// Handles keys to which the same value is written twice, so that a read does not identify its writer. Each way to
// assign writers to the reads gives a history with unique values, and a level holds if it holds for one of them.
import { addToGroup } from "#base/maps";
import { type History, type JsonValue, keyName, microOperationsOf, type Operation } from "../history";
import { valueKey } from "../specification";
import { asList, type KeyAccesses } from "./keys";

/** A write or append, which serves as its own unique value. */
type Write = { readonly value: JsonValue; readonly writer: number; readonly step: number };

/** The source of each read of a register, and of each position in a list. Initial and unwritten values have none. */
type Assignment = ReadonlyMap<string, Write | undefined>;

const valueId = (name: string, value: JsonValue): string => `${valueKey(name)} ${valueKey(value)}`;
/** Identifies a value that needs a source. `where` is the reader of a register, or the position in a list. */
const slotId = (where: number, name: string, value: JsonValue): string => `${where} ${valueId(name, value)}`;

/** Returns the histories with unique values, or undefined if there are more than `countMax`. */
export function disambiguate(
  history: History,
  keys: readonly KeyAccesses[],
  countMax: number,
): readonly History[] | undefined {
  if (countMax === 0) return undefined;
  const ambiguous = new Map(keys.filter(({ isAmbiguous }) => isAmbiguous).map((key) => [key.name, key]));
  const writes = new Map<string, Write[]>();
  for (const [writer, operation] of history.entries()) {
    for (const [step, { kind, key, value }] of microOperationsOf(operation).entries()) {
      const id = valueId(keyName(key), value);
      if (kind === "append") addToGroup(writes, id, { value, writer, step });
      // A transaction's writes of one value to a register are interchangeable.
      else if (kind === "w" && writes.get(id)?.at(-1)?.writer !== writer)
        addToGroup(writes, id, { value, writer, step: 0 });
    }
  }
  let assignments: readonly Assignment[] = [new Map()];
  for (const { name, isList, reads, order, initial } of ambiguous.values()) {
    for (const { index, value } of isList ? order.map((element, at) => ({ index: at, value: element })) : reads) {
      const slot = slotId(index, name, value);
      if (assignments[0]?.has(slot)) continue;
      const all = writes.get(valueId(name, value)) ?? [];
      assignments = assignments.flatMap((rest) => {
        const sources = isList
          ? listSources(all, rest)
          : registerSources(history, all, index, valueKey(value) === valueKey(initial));
        return sources.map((source) => new Map(rest).set(slot, source));
      });
      if (assignments.length > countMax) return undefined;
    }
  }
  return assignments.map((sources) => history.map((one, index) => withUniqueValues(one, index, ambiguous, sources)));
}

function registerSources(
  history: History,
  writes: readonly Write[],
  reader: number,
  isInitial: boolean,
): readonly (Write | undefined)[] {
  const plausible = writes.filter(({ writer }) => writer !== reader && history[writer]?.status !== "fail");
  return isInitial ? [undefined, ...plausible] : plausible.length > 0 ? plausible : [writes[0]];
}

/** Returns each transaction's first append of a value that is not in the list yet. */
function listSources(appends: readonly Write[], assigned: Assignment): readonly (Write | undefined)[] {
  const used = new Set(assigned.values());
  const unused = appends.filter((append) => !used.has(append));
  return unused.length === 0 ? [undefined] : unused.filter(({ writer }, at) => unused[at - 1]?.writer !== writer);
}

function withUniqueValues(
  transaction: Operation,
  writer: number,
  ambiguous: ReadonlyMap<string, KeyAccesses>,
  sources: Assignment,
): Operation {
  const ownWrites = new Set<string>();
  const ownAppends = new Map<string, Write[]>();
  const steps = microOperationsOf(transaction).map(({ kind, key, value }, step): JsonValue => {
    const name = keyName(key);
    const sourceOf = (read: JsonValue, where: number): JsonValue => sources.get(slotId(where, name, read)) ?? read;
    if (!ambiguous.has(name)) return [kind, key, value];
    if (kind === "append") {
      addToGroup(ownAppends, name, { value, writer, step });
      return [kind, key, { value, writer, step }];
    }
    if (ambiguous.get(name)?.isList) {
      // A list ends with the reader's own appends, whichever writers the other reads suggest.
      const elements = asList(value).map((element, at, { length }) => {
        const own = ownAppends.get(name)?.at(at - length);
        return own && valueKey(own.value) === valueKey(element) ? own : sourceOf(element, at);
      });
      return [kind, key, Array.isArray(value) ? elements : value];
    }
    if (kind === "w") ownWrites.add(valueId(name, value));
    return [kind, key, ownWrites.has(valueId(name, value)) ? { value, writer, step: 0 } : sourceOf(value, writer)];
  });
  return { ...transaction, input: steps, output: steps };
}
