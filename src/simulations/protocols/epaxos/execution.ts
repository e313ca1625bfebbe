// The execution algorithm (§4.3.2): dependencies first, and by sequence number within a cycle.
import type { Entry, Replica } from "./state";

type Known = Pick<Replica, "log" | "done">;

/** Returns the executed commands, followed by those that can be executed now. */
export const executionOrder = (replica: Known): readonly string[] => [
  ...replica.done,
  ...executableComponents(replica)
    .flat()
    .map(({ name }) => name),
];

/** Returns the strongly connected components that can be executed now, in execution order. */
export function executableComponents({ log, done }: Known): readonly (readonly Entry[])[] {
  const order: (readonly Entry[])[] = [];
  const isDone = new Set(done);
  /** Executed commands are left out, so the cost depends on the pending commands rather than on the log's length. */
  const open = log.flatMap((entry) =>
    isDone.has(entry.name) ? [] : [{ ...entry, after: entry.after.filter((name) => !isDone.has(name)) }],
  );
  const entries = new Map(open.map((entry) => [entry.name, entry]));
  const reach = new Map(open.map(({ name }) => [name, transitiveDependencies(name, entries)]));
  const ready = open.filter(
    ({ name, status }) =>
      status === "committed" &&
      [...(reach.get(name) ?? [])].every((other) => entries.get(other)?.status === "committed"),
  );
  for (;;) {
    /** A component whose external dependencies have all been executed. */
    const next = ready
      .map((entry) => componentContaining(entry, ready, reach))
      .find(
        (group) =>
          group.length > 0 &&
          group.every(
            ({ name, after }) =>
              !isDone.has(name) && after.every((other) => isDone.has(other) || group.some((one) => one.name === other)),
          ),
      );
    if (!next) return order;
    order.push(next.toSorted((a, b) => a.seq - b.seq || (a.name < b.name ? -1 : 1)));
    for (const { name } of next) isDone.add(name);
  }
}

type Reach = ReadonlyMap<string, ReadonlySet<string>>;

/** Returns a command's transitive dependencies. */
function transitiveDependencies(name: string, entries: ReadonlyMap<string, Entry>): ReadonlySet<string> {
  const found = new Set<string>();
  const open = [...(entries.get(name)?.after ?? [])];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (found.has(next)) continue;
    found.add(next);
    open.push(...(entries.get(next)?.after ?? []));
  }
  return found;
}

/** Returns the strongly connected component that contains a command. */
const componentContaining = (
  { name }: Pick<Entry, "name">,
  candidates: readonly Entry[],
  reach: Reach,
): readonly Entry[] =>
  candidates.filter(
    (other) =>
      other.name === name || (reach.get(name)?.has(other.name) === true && reach.get(other.name)?.has(name) === true),
  );
