// The ABD register as a user would write it: one write, and one client that reads a given number of times.

/** `options` is spliced into the definition. */
export const abdRegister = (replicas: number, reads: number, options: string): string => `
import { majority, protocol } from "./lab-kit";
const replicas = ["R1", "R2", "R3", "R4"].slice(0, ${replicas});
const newer = (a, b) => (b.time > a.time ? b : a);
const toAll = (here, message) => replicas.forEach((replica) => here.send(replica, message));
const finish = (s, here) => {
  here.respond(here.self === "W" ? null : s.held.value);
  return { ...s, op: s.op + 1, phase: "idle", acks: [] };
};
const update = (s, here) => {
  toAll(here, { type: "Update", op: s.op, held: s.held });
  return { ...s, phase: "update", acks: [] };
};
export default protocol({
  title: "ABD", nodes: ["W", "C", ...replicas], ${options}
  rules: { writeBack: { title: "Write back", statement: "A reader stores what it read.", protects: "atomic" } },
  init: () => ({ held: { time: 0, value: null }, op: 0, phase: "idle", acks: [] }),
  requests: ({ phase, op }, self) =>
    phase !== "idle" ? [] : self === "W" && op < 1 ? [{ type: "write" }] : self === "C" && op < ${reads} ? [{ type: "read" }] : [],
  onRequest: (s, { type }, here) => {
    here.invoke(type, type === "write" ? "x" : null);
    if (type === "write") return update({ ...s, held: { time: 1, value: "x" } }, here);
    toAll(here, { type: "Query", op: s.op });
    return { ...s, held: { time: 0, value: null }, phase: "query" };
  },
  onMessage: {
    Query: (s, { op }, from, here) => here.send(from, { type: "Value", op, held: s.held }),
    Update: (s, { op, held }, from, here) => {
      here.send(from, { type: "Ack", op });
      return { ...s, held: newer(s.held, held) };
    },
    Value: (s, { op, held }, from, here) => {
      if (s.phase !== "query" || op !== s.op) return;
      const next = { ...s, held: newer(s.held, held), acks: [...s.acks, from].sort() };
      if (next.acks.length < majority(replicas)) return next;
      return here.rules.writeBack ? update(next, here) : finish(next, here);
    },
    Ack: (s, { op }, from, here) => {
      if (s.phase !== "update" || op !== s.op) return;
      const acks = [...s.acks, from].sort();
      return acks.length < majority(replicas) ? { ...s, acks } : finish(s, here);
    },
  },
  invariants: { atomic: { title: "Linearizable", history: "linearizable" } },
});`;
