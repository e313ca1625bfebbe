// Decides each model from its definition, by trying every order. Shares no code with the checker.
import type { History, JsonValue, Operation } from "#simulator/histories/history";
import type { HistoryModel } from "#simulator/histories/verdict";
import { hasViews } from "../brute-force";
import { isAllowed } from "../brute-force-transactions";
import { guarantees, keepsGuarantee } from "./session-oracle";
import { execute, type Family, same, type Step, type Store, valueAt } from "./store";

/** A model is undefined where the oracle cannot tell. */
type Truth = Partial<Record<HistoryModel, boolean | undefined>>;

const inRealTime = (a: Operation, b: Operation) => a.status === "ok" && a.returned! < b.invoked;
const inSession = (a: Operation, b: Operation) => a.process === b.process && inRealTime(a, b);

function hasOrder(family: Family, history: History, precedes: typeof inRealTime): boolean {
  const visited = new Set<string>();
  const search = (rest: History, store: Store): boolean => {
    if (rest.every(({ status }) => status !== "ok")) return true;
    const key = JSON.stringify([rest.map(({ invoked }) => invoked), store]);
    if (visited.has(key)) return false;
    visited.add(key);
    return rest.some((next, at) => {
      const result = !rest.some((other) => precedes(other, next)) && execute(family, store, next);
      return (
        result &&
        (next.status !== "ok" || same(result.output, next.output)) &&
        search(rest.toSpliced(at, 1), result.store)
      );
    });
  };
  return search(history, {});
}

function collectionTruth(family: Family, history: History): Truth {
  const reads = history.filter(({ kind, status }) => kind === "read" && status === "ok");
  const initial = valueAt(family, {}, "");
  if (family.type === "bank") {
    const states = [family.declared, ...reads.map(({ output }) => output)].filter((state) => state !== undefined);
    const balances = states.map((state) => Object.values(state as Record<string, number>));
    const isConserved = new Set(balances.map((all) => all.reduce((a, b) => a + b))).size <= 1;
    return { "overdraft-bank": isConserved, bank: isConserved && Math.min(...balances.flat()) >= 0 };
  }
  /** Returns every selection of additions that a read may reflect. */
  const selections = (read: Operation, mayBeStale: boolean) =>
    history
      .filter((add) => add.kind === "add" && !inRealTime(read, add))
      .reduce<JsonValue[][]>(
        (all, add) => [
          ...all.map((some) => [...some, add.input]),
          ...(inRealTime(add, read) && !mayBeStale ? [] : all),
        ],
        [[]],
      );
  if (family.type === "set") {
    const sorted = (elements: unknown) => [...new Set(elements as number[])].sort();
    const isExplained = (read: Operation) =>
      selections(read, read !== reads.at(-1)).some((some) => same(sorted(some), sorted(read.output)));
    return { set: reads.every(isExplained) };
  }
  const isInBounds = (read: Operation) => {
    const totals = selections(read, false).map((some) => [initial, ...some].map(Number).reduce((a, b) => a + b));
    return Math.min(...totals) <= Number(read.output) && Number(read.output) <= Math.max(...totals);
  };
  return { counter: reads.every(isInBounds) };
}

export function truthOf(family: Family, recorded: History): Truth {
  const history = recorded.filter(({ status }) => status !== "fail");
  if (/bank|set|counter/.test(family.type)) return collectionTruth(family, history);
  if (family.long) return Object.fromEntries(guarantees.map((model) => [model, keepsGuarantee(history, model)]));
  const linearizable = hasOrder(family, history, inRealTime);
  // The oracles for the weaker models start from null.
  const blank = (value: JsonValue) => (value === family.declared ? null : value);
  const fromNull = history.map((one): Operation => {
    if (one.output === undefined) return one;
    if (one.kind !== "txn") return { ...one, output: blank(one.output) };
    return { ...one, output: (one.output as readonly Step[]).map(([kind, key, value]) => [kind, key, blank(value)]) };
  });
  if (family.transactions) {
    const committed = linearizable || isAllowed(fromNull, "read-committed");
    return {
      "strict-serializable": linearizable,
      serializable: hasOrder(family, history, () => false),
      "snapshot-isolation": linearizable || (committed && isAllowed(fromNull, "snapshot-isolation")),
      "read-committed": committed,
      "read-uncommitted": committed || undefined,
    };
  }
  if (family.type === "queue")
    return { linearizable, queue: linearizable || undefined, "at-least-once-queue": linearizable || undefined };
  const sequential = hasOrder(family, history, inSession);
  const truth: Truth = { linearizable, sequential };
  const isExact = family.type === "register" && !family.repeats;
  for (const model of ["causal", "pram"] as const)
    truth[model] = sequential || (isExact ? hasViews(fromNull, model) : undefined);
  for (const model of guarantees) truth[model] = isExact ? keepsGuarantee(fromNull, model) : sequential || undefined;
  return truth;
}
