// What a Chubby lock guarantees (§2.4, §2.8), and the history that it is judged on.
import { type Definition, type HistoryVariables, type Snapshot, trackLease } from "../lab-kit";
import { type ChubbyTypes, hasLock, type Tenure } from "./state";

export const historyVariables: HistoryVariables<ChubbyTypes> = {
  leased: (past, { before, after, time }) =>
    trackLease(past, time, after.phase === "holding" ? after.until : hasLock(before) ? "released" : undefined),
  grants: (past, { sent: [reply] }) => {
    if (reply?.message.type !== "Granted") return past;
    const { to: client } = reply;
    const { session, generation } = reply.message;
    const last = past.at(-1);
    const isRepeat = last?.client === client && last.session === session && last.generation === generation;
    return isRepeat ? past : [...past, { client, session, generation }];
  },
  // The file server applies every write that it does not reject.
  applied: (past, { message, from: client = "", cited }) =>
    message?.type === "Write" && !cited.includes("sequencer")
      ? [...past, { client, generation: message.sequencer }]
      : past,
};

/** Finds a write that was applied straight after that of a client to which the master granted the lock later. */
export function findLateWrite({ stateOf }: Snapshot<ChubbyTypes>): Tenure | undefined {
  const { grants } = stateOf("Master");
  const { applied } = stateOf("Files");
  const turns = applied.map(({ client, generation }) =>
    grants.findIndex((grant) => grant.client === client && grant.generation === generation),
  );
  return applied.find((_, at) => (turns[at] ?? 0) < (turns[at - 1] ?? -1));
}

export const assumptions: Required<Definition<ChubbyTypes>>["assumptions"] = {
  clocks: {
    that: "clocks advance at nearly the same rate",
    section: "§2.8",
    excludes: ["clock"],
    invariants: ["exclusive"],
  },
};
