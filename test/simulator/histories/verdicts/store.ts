// The sequential behaviour of each kind of object, for both the generator and the oracle.
import type { JsonValue, Operation } from "#simulator/histories/history";

export interface Family {
  readonly type: "register" | "cas" | "list" | "string" | "queue" | "lock" | "set" | "counter" | "bank";
  readonly transactions?: boolean;
  /** Whether the same value is written more than once. */
  readonly repeats?: boolean;
  /** Long enough for chains of reads and writes, and so compared only on the session guarantees. */
  readonly long?: boolean;
  /** An initial value, which the history then declares. */
  readonly declared?: JsonValue;
}

export type Store = Readonly<Record<string, JsonValue>>;
export type Step = readonly [kind: "r" | "w" | "append", key: string, value: JsonValue];

const defaults = {
  register: null,
  cas: null,
  list: [],
  string: "",
  queue: [],
  lock: null,
  set: [],
  counter: 0,
  bank: { a: 2, b: 2, c: 2 },
};

export const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
export const valueAt = (family: Family, store: Store, key: string): JsonValue =>
  key in store ? store[key]! : (family.declared ?? defaults[family.type]);

/** Returns the next store and the result, or undefined if the operation would block. */
export function execute(
  family: Family,
  store: Store,
  { kind, object, input }: Operation,
): { store: Store; output: JsonValue | undefined } | undefined {
  const value = valueAt(family, store, object);
  const list = value as JsonValue[];
  const set = (next: JsonValue, output?: JsonValue) => ({ store: { ...store, [object]: next }, output });
  switch (kind) {
    case "read":
      return { store, output: value };
    case "write":
      return set(input);
    case "cas": {
      const [from, to] = input as JsonValue[];
      return value === from ? set(to!, true) : { store, output: false };
    }
    case "append":
    case "enqueue":
      return set(typeof value === "string" ? value + String(input) : [...list, input]);
    case "dequeue":
      return set(list.slice(1), list[0] ?? null);
    case "add":
      return set(typeof value === "number" ? value + Number(input) : [...new Set([...list, input])].sort());
    case "acquire":
      return value ? undefined : set(true);
    case "release":
      return value ? set(null) : undefined;
    case "transfer": {
      const { from, to, amount } = Object.fromEntries(input as [string, string][]);
      const balances = { ...(value as Record<string, number>) };
      balances[from!]! -= Number(amount);
      balances[to!]! += Number(amount);
      return set(balances);
    }
    default: {
      const next = { ...store };
      const output = (input as readonly Step[]).map(([step, key, argument]): Step => {
        if (step === "r") return [step, key, valueAt(family, next, key)];
        next[key] = step === "w" ? argument : [...(valueAt(family, next, key) as JsonValue[]), argument];
        return [step, key, argument];
      });
      return { store: next, output };
    }
  }
}
