// Brute-force transaction checkers, which try every order against the operational definition of each isolation level.
import type { History, Operation } from "#simulator/histories/history";
import type { IsolationLevel } from "#simulator/histories/verdict";

export type Step = readonly ["r" | "append" | "w", string, unknown];
type Store = Readonly<Record<string, unknown>>;

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a ?? null) === JSON.stringify(b ?? null);
const steps = ({ output, input }: Operation): readonly Step[] => (output ?? input) as unknown as readonly Step[];
const put = (store: Store, [kind, key, value]: Step): Store => ({
  ...store,
  [key]: kind === "w" ? value : [...((store[key] ?? []) as readonly unknown[]), value],
});

/** Returns the store after running the transaction on `store`, or undefined if its reads do not match. */
function run(one: Operation, store: Store): Store | undefined {
  let now = store;
  for (const step of steps(one)) {
    if (step[0] !== "r") now = put(now, step);
    else if (
      one.status === "ok" &&
      !same(now[step[1]] ?? null, (step[2] as readonly unknown[] | null)?.length === 0 ? null : step[2])
    )
      return undefined;
  }
  return now;
}

export function* orders(items: readonly number[]): Generator<readonly number[]> {
  if (items.length === 0) yield [];
  for (const item of items) for (const rest of orders(items.filter((one) => one !== item))) yield [item, ...rest];
}

/**
 * Yields every set of transactions that may have committed. With `isDirty`, failed transactions may be included too.
 */
function* committed(history: History, isDirty = false): Generator<readonly number[]> {
  const unsure = [...history.keys()].filter(
    (index) => history[index]?.status === "info" || (isDirty && history[index]?.status === "fail"),
  );
  const sure = [...history.keys()].filter((index) => history[index]?.status === "ok");
  for (let mask = 0; mask < 2 ** unsure.length; mask++) yield [...sure, ...unsure.filter((_, at) => (mask >> at) & 1)];
}

const precedes = (history: History, a: number, b: number): boolean =>
  history[a]?.status === "ok" && (history[a].returned ?? Infinity) < (history[b] as Operation).invoked;

function serial(history: History, inTime: boolean): boolean {
  for (const members of committed(history)) {
    for (const order of orders(members)) {
      if (inTime && order.some((b, at) => order.slice(at + 1).some((a) => precedes(history, a, b)))) continue;
      let store: Store | undefined = {};
      for (const index of order) store = store && run(history[index] as Operation, store);
      if (store) return true;
    }
  }
  return false;
}

const writes = (one: Operation): readonly string[] =>
  steps(one)
    .filter(([kind]) => kind !== "r")
    .map(([, key]) => key);

/**
 * Snapshot isolation: tries every interleaving of begins and commits. Each transaction reads its start snapshot, and
 * concurrent transactions must write disjoint keys.
 */
function snapshots(history: History): boolean {
  const go = (
    left: readonly number[],
    open: ReadonlyMap<number, Store>,
    dirty: ReadonlyMap<number, ReadonlySet<string>>,
    store: Store,
  ): boolean => {
    if (left.length === 0 && open.size === 0) return true;
    for (const index of left) {
      const one = history[index] as Operation;
      if (run(one, store) === undefined) continue;
      if (
        go(
          left.filter((other) => other !== index),
          new Map(open).set(index, store),
          new Map(dirty).set(index, new Set()),
          store,
        )
      )
        return true;
    }
    for (const index of open.keys()) {
      const one = history[index] as Operation;
      const mine = writes(one);
      if (mine.some((key) => dirty.get(index)?.has(key))) continue;
      const after = steps(one)
        .filter(([kind]) => kind !== "r")
        .reduce(put, store);
      const rest = new Map([...open].filter(([other]) => other !== index));
      const marked = new Map([...dirty].map(([other, keys]) => [other, new Set([...keys, ...mine])]));
      if (go(left, rest, marked, after)) return true;
    }
    return false;
  };
  for (const members of committed(history)) if (go(members, new Map(), new Map(), {})) return true;
  return false;
}

/**
 * Read committed: looks for a commit order in which every read sees a state left by an earlier commit. With `isDirty`
 * (read uncommitted), a read may see any prefix of the final list.
 */
function commits(history: History, isDirty: boolean): boolean {
  for (const members of committed(history, isDirty)) {
    for (const order of orders(members)) {
      const states: Store[] = [{}];
      for (const index of order)
        states.push(
          steps(history[index] as Operation)
            .filter(([kind]) => kind !== "r")
            .reduce(put, states.at(-1) as Store),
        );
      const last = states.at(-1) as Store;
      const isRight = order.every((index, at) => {
        const own: Step[] = [];
        return steps(history[index] as Operation).every((step) => {
          const [kind, key, value] = step;
          if (kind !== "r") return own.push(step) > 0;
          if (history[index]?.status !== "ok") return true;
          const list = (value ?? []) as readonly unknown[];
          if (isDirty) return same(((last[key] ?? []) as readonly unknown[]).slice(0, list.length), list);
          const mine = own.filter((one) => one[1] === key);
          if (mine.length > 0) return same(mine.reduce(put, states[at] as Store)[key], value);
          return states
            .slice(0, at + 1)
            .some((state) => same(state[key], (value as readonly unknown[] | null)?.length === 0 ? null : value));
        });
      });
      if (isRight) return true;
    }
  }
  return false;
}

export function isAllowed(history: History, level: IsolationLevel): boolean {
  switch (level) {
    case "read-uncommitted":
      return commits(history, true);
    case "read-committed":
      return commits(history, false);
    case "snapshot-isolation":
      return snapshots(history);
    case "serializable":
      return serial(history, false);
    case "strict-serializable":
      return serial(history, true);
  }
}
