// What Ann can rely on, judged from the messages that she received.
import type { Assumption, HistoryVariables, NodeId, Snapshot, Trace } from "../lab-kit";
import { type BackupTypes, lacking, type List, servers } from "./state";

export const historyVariables: HistoryVariables<BackupTypes> = {
  /** The items that Ann has been told are saved. */
  told: (past, { message }) => (message?.type === "Saved" ? [...past, ...lacking(past, [message.item])] : past),
  /** For each reload, the value of `told` when it began. */
  expected: (past, { request, before }) => (request?.type === "reload" ? [...past, before.told] : past),
  /** The expected items that the latest result lacked. */
  missed: (past, { message, before }) =>
    message?.type === "Result" ? lacking(message.list, before.expected[message.nth] ?? []) : past,
};

/** Returns the acknowledged items that a server lacks although it carries on alone. */
export const lostAt = (server: string, { stateOf }: Snapshot<BackupTypes>): List =>
  stateOf(server).role === "alone" ? lacking(stateOf(server).list, stateOf("Ann").told) : [];

/** Returns whether a server has crashed at any time, or has been declared dead. */
const hasFailed = (server: NodeId, { states, steps }: Trace<BackupTypes>): boolean =>
  Object.values(states).some(({ dead }) => dead.includes(server)) ||
  steps.some(({ kind, node }) => kind === "crash" && node === server);

export const assumptions: Readonly<Record<string, Assumption<BackupTypes>>> = {
  reliable: { that: "links neither lose nor duplicate messages", excludes: ["drop", "duplicate"] },
  clocks: { that: "all clocks agree", excludes: ["clock"], invariants: ["fresh"] },
  arbiter: {
    that: "the arbiter never fails",
    excludes: ["crash"],
    when: ({ node }) => node === "Arbiter",
    invariants: [],
  },
  survivor: {
    that: "at most one server crashes or is declared dead",
    excludes: ["crash", "timer"],
    when: (_, run) => servers.every((server) => hasFailed(server, run)),
    invariants: [],
  },
};
