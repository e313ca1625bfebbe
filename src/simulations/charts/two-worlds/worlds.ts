// The two executions in the proof of Theorem 1 (§3.1). A world is the number of goals that Ann has written.
import { type Call, impossibleReads } from "../../protocols/one-copy/state";

export const worlds = [0, 1] as const;

/** What Sydney may tell Ben. A null score leaves him waiting. */
export const replies = {
  old: { title: "Say 0–0", goals: 0 },
  guess: { title: "Say 1–0", goals: 1 },
  wait: { title: "Wait", goals: null },
} as const;
export type Reply = keyof typeof replies;
export type WorldSettings = { readonly reply: Reply };

export function verdictOf(world: number, reply: Reply): "correct" | "not consistent" | "not available" {
  const value = replies[reply].goals;
  if (value === null) return "not available";
  const writes: readonly Call[] = world > 0 ? [{ who: "Ann", value: world, from: 0, to: 1 }] : [];
  const wrong = impossibleReads([...writes, { who: "Ben", value, from: 2, to: 3 }], "linearizable");
  return wrong.length > 0 ? "not consistent" : "correct";
}
