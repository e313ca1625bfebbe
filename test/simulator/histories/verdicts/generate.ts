// Records small histories from a faulty store, which serves stale, mixed, reordered and invented values.
import type { History, JsonValue, Operation } from "#simulator/histories/history";
import { dice } from "../generate-history";
import { execute, type Family, type Step, type Store, valueAt } from "./store";

type Draft = { -readonly [Field in keyof Operation]: Operation[Field] };

const kinds = {
  register: ["read", "write"],
  cas: ["read", "write", "cas"],
  list: ["read", "append"],
  string: ["read", "read", "append", "append", "write"],
  queue: ["enqueue", "dequeue"],
  lock: ["acquire", "release"],
  set: ["read", "add"],
  counter: ["read", "add"],
  bank: ["read", "transfer"],
} as const;

function randomness(seed: number) {
  const roll = dice(seed);
  const below = (limit: number) => Math.floor(roll() * limit);
  return { roll, below, pick: <T>(items: readonly T[]) => items[below(items.length)]! };
}
type Random = ReturnType<typeof randomness>;

function requests({ type, transactions, repeats, long }: Family, keys: readonly string[], { below, pick }: Random) {
  let fresh = 0;
  const value = () => (repeats ? 1 + below(3) : ++fresh);
  const step = (): Step =>
    below(2) ? ["r", pick(keys), null] : [type === "list" ? "append" : "w", pick(keys), value()];
  const argument = (kind: Operation["kind"]): JsonValue => {
    if (kind === "cas") return [1 + below(repeats ? 3 : fresh + 1), value()];
    if (kind === "transfer")
      return Object.entries({ from: pick(["a", "b"]), to: pick(["b", "c"]), amount: 1 + below(2) });
    if (!/write|append|enqueue|add/.test(kind)) return null;
    if (type === "string") return repeats ? pick(["a", "b", "ab"]) : String.fromCodePoint(96 + value());
    return type === "counter" ? pick([1, 2, 3, -1]) : value();
  };
  return (): Pick<Operation, "kind" | "object" | "input"> => {
    if (transactions) return { kind: "txn", object: "", input: Array.from({ length: 1 + below(4) }, step) };
    const kind = long && below(3) === 0 ? "read" : pick(kinds[type]);
    return { kind, object: pick(keys), input: argument(kind) };
  };
}

/** Returns overlapping calls without results. As in Jepsen, a client takes a new name after a timeout. */
function calls(family: Family, keys: readonly string[], random: Random): Draft[] {
  const { below, pick } = random;
  const request = requests(family, keys, random);
  const count = family.transactions ? 2 + below(4) : family.long ? 16 : 3 + below(7);
  const names = Array.from({ length: 2 + below(3) }, (_, client) => client);
  const open = new Map<number, Draft>();
  const history: Draft[] = [];
  for (let time = 1; history.length < count || open.size > 0; time++) {
    const client = below(names.length);
    const pending = open.get(client);
    if (pending) {
      pending.returned = time;
      open.delete(client);
      if (pending.status === "info") names[client]! += names.length;
    } else if (history.length < count) {
      const status = pick(["ok", "ok", "ok", "ok", "ok", "ok", "info", "fail"] as const);
      history.push({ process: `${names[client]}`, invoked: time, status, ...request() });
      open.set(client, history.at(-1)!);
    }
  }
  return history;
}

/** Replaces the result of one read with a selection of the values written, or with one that was never written. */
function corrupt(family: Family, history: readonly Draft[], { roll, pick }: Random) {
  const operation = pick(history);
  const { kind, output } = operation;
  if (output === undefined) return;
  const garble = (written: JsonValue[]) => {
    const values = family.declared === undefined ? written : [...written, 99];
    if (family.type === "list" || family.type === "set")
      return values.filter(() => roll() < 0.6).sort(() => roll() - 0.5);
    return pick([valueAt(family, {}, ""), ...values]);
  };
  if (kind === "txn") {
    const steps = output as readonly Step[];
    const read = pick(steps);
    const writesKey = ([step, key]: Step) => step !== "r" && key === read[1];
    // Definitions of read committed disagree on whether a transaction must see its own writes.
    if (read[0] !== "r" || steps.slice(0, steps.indexOf(read)).some(writesKey)) return;
    const writes = history.flatMap(({ input }) => (input as readonly Step[]).filter(writesKey));
    operation.output = steps.with(steps.indexOf(read), ["r", read[1], garble(writes.map((step) => step[2]))]);
  } else if (family.type === "bank") operation.output = { ...(output as Store), a: pick([0, 1, 2]) };
  else if (kind === "read") {
    const updates = history.filter((one) => one.object === operation.object && /write|append|add/.test(one.kind));
    operation.output = garble(updates.map(({ input }) => input));
  }
}

export function faultyHistory(family: Family, seed: number): History {
  const random = randomness(seed);
  const { roll, below, pick } = random;
  const keyCount = family.transactions ? 1 + below(3) : /register|cas|list|string/.test(family.type) ? 1 + below(2) : 1;
  const keys = ["x", "y", "z"].slice(0, keyCount);
  const history = calls(family, keys, random);
  const faultRate = pick([0, 0.3, 0.6, 0.9]);
  const instant = ({ invoked, returned, status }: Draft) =>
    invoked +
    roll() * (returned! - invoked + (status === "info" ? 6 : 0)) +
    (roll() < faultRate / 4 ? below(12) - 6 : 0);
  const stores: Store[] = [{}];
  for (const { operation } of history
    .map((one) => ({ operation: one, at: instant(one) }))
    .sort((a, b) => a.at - b.at)) {
    const next = execute(family, stores.at(-1)!, operation);
    if (next === undefined) {
      if (operation.status === "ok" && roll() > faultRate / 2) operation.status = "fail";
      continue;
    }
    const mixed = Object.fromEntries(keys.map((key) => [key, valueAt(family, pick(stores), key)]));
    const view = roll() < faultRate / 3 ? mixed : roll() < faultRate ? pick(stores.slice(-4)) : stores.at(-1)!;
    const output = execute(family, view, operation)?.output;
    if (operation.status === "ok" && output !== undefined) operation.output = output;
    if (roll() < { ok: 1, info: 0.6, fail: faultRate / 5 }[operation.status]) stores.push(next.store);
  }
  for (let attempt = 0; attempt < 2; attempt++) if (roll() < faultRate) corrupt(family, history, random);
  return history;
}

function edn(value: JsonValue = null): string {
  if (Array.isArray(value)) return `[${value.map(edn).join(" ")}]`;
  if (typeof value === "string" && /^(r|w|append)$/.test(value)) return `:${value}`;
  return value === null ? "nil" : JSON.stringify(value);
}

/** Writes a history as Jepsen would. */
export function asEdn(history: History): string {
  const events = history.flatMap(({ process, kind, object, input, output, status, invoked, returned }) => {
    const line = (type: string, value: JsonValue) =>
      `{:process ${process} :type :${type} :f :${kind} :key ${edn(object || null)} :value ${edn(value)}}`;
    return [
      { time: invoked, line: line("invoke", input) },
      { time: returned!, line: line(status, output ?? input) },
    ];
  });
  return events
    .sort((a, b) => a.time - b.time)
    .map(({ line }) => line)
    .join("\n");
}
