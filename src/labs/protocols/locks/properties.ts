// What a Chubby lock guarantees (§2.4, §2.8), and the history that it is judged on.
import { type HistoryVariables, type Invariant, leasesOverlap, type Snapshot, trackLease } from "../lab-kit";
import { lateReply } from "./picture";
import { type ChubbyTypes, clients, hasLock } from "./session";

export const historyVariables: HistoryVariables<ChubbyTypes> = {
  leased: (past, { before, after, time }) =>
    trackLease(past, time, after.phase === "holding" ? after.until : hasLock(before) ? "released" : undefined),
  grants: (past, { sent: [reply] }) => {
    if (reply?.message.type !== "Granted") return past;
    const [{ to: client }, { session, generation }, last] = [reply, reply.message, past.at(-1)];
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
function findLateWrite({ stateOf }: Snapshot<ChubbyTypes>) {
  const [{ grants }, { applied }] = [stateOf("Master"), stateOf("Files")];
  const turns = applied.map(({ client, generation }) =>
    grants.findIndex((grant) => grant.client === client && grant.generation === generation),
  );
  return applied.find((_, at) => (turns[at] ?? 0) < (turns[at - 1] ?? -1));
}

export const invariants: Readonly<Record<string, Invariant<ChubbyTypes>>> = {
  exclusive: {
    title: "Two clients' local leases on the lock never overlap",
    holds: (_, { stateOf }) => !leasesOverlap(stateOf("A").leased, stateOf("B").leased),
    violated: (_, run) => {
      const late = lateReply(run);
      const text = late
        ? `The reply took ${late.delay}, but ${late.to} started its local lease only when it arrived.`
        : "The master ended a lease on which its holder still relies.";
      return {
        sentence: "A and B both rely on holding the lock at the same time.",
        callout: { title: "Two holders at once", text },
        on: clients,
      };
    },
  },
  ordered: {
    title: "An earlier holder's write is never applied after a later holder's",
    exercised: ({ writes }) => writes,
    holds: (_, run) => !findLateWrite(run),
    violated: (_, run) => ({
      sentence: "The previous holder's delayed write overwrote the new holder's data.",
      callout: {
        title: "The late write wins",
        text: `The file server accepted the outdated sequencer ${findLateWrite(run)?.generation}.`,
      },
      on: ["file"],
    }),
  },
};
