// The families of histories on which the checker is compared with the oracle.
import { asEdn, faultyHistory } from "./generate";
import { truthOf } from "./oracle";
import type { Family } from "./store";

export const families: readonly Family[] = [
  ...[false, true].flatMap((repeats): Family[] => [
    ...(["register", "cas", "list", "string", "queue", "set"] as const).map((type) => ({ type, repeats })),
    { type: "register", transactions: true, repeats },
    { type: "list", transactions: true, repeats },
  ]),
  { type: "register", declared: 0 },
  { type: "register", transactions: true, declared: 0 },
  { type: "queue", declared: [50] },
  { type: "register", long: true },
  { type: "lock" },
  { type: "counter", declared: 0 },
  { type: "counter", declared: 5 },
  { type: "bank" },
  { type: "bank", declared: { a: 1, b: 2, c: 3 } },
];

/** Returns a file and the true verdicts. Odd seeds give EDN, where it can express the history. */
export function caseOf(family: Family, seed: number) {
  const history = faultyHistory(family, seed);
  const isEdn = seed % 2 === 1 && family.declared === undefined && !/cas|bank/.test(family.type);
  const text = isEdn ? asEdn(history) : JSON.stringify({ initial: family.declared, operations: history });
  return { text, truth: truthOf(family, history) };
}
