// Generates serial list-append histories from a seed, retiring each key after a number of appends, as Elle's tests do.
// This does not model any real store.
import type { Operation, JsonValue } from "#simulator/histories/history";
import { dice } from "./generate-history";

export interface Transactions {
  readonly count: number;
  readonly steps: number;
  readonly clients: number;
  /** The number of appends to a key before a new key replaces it. */
  readonly appends: number;
}

export function generateTransactions(
  { count, steps, clients, appends }: Transactions,
  seed: number,
): readonly Operation[] {
  const random = dice(seed);
  const lists = Array.from({ length: 10 }, (_, key) => ({ key, list: [] as readonly number[] }));
  let next = lists.length;
  return Array.from({ length: count }, (_, index): Operation => {
    const output = Array.from({ length: steps }, (): JsonValue => {
      const at = Math.floor(random() * lists.length);
      const { key, list } = lists[at] as (typeof lists)[number];
      if (random() < 0.5) return ["r", key, list];
      lists[at] = list.length === appends ? { key: next++, list: [] } : { key, list: [...list, list.length + 1] };
      return list.length === appends ? ["r", key, list] : ["append", key, list.length + 1];
    });
    // Each transaction overlaps its neighbours and takes effect at its midpoint.
    const invoked = 2 * index;
    return {
      process: `${index % clients}`,
      object: "",
      kind: "txn",
      input: output,
      output,
      invoked,
      returned: invoked + 2 * clients - 1,
      status: "ok",
    };
  });
}
