// What reads, writes and sync guarantee (§2.3, §4.4).
import type { ClientEvent, Definition } from "../lab-kit";
import { bensServer, clientOf, type DataTypes, isClosed, isMixture, leader } from "./state";

/** Ann makes one write at a time, so a fresh read returns the last one completed before it began, or a later one. */
function areSyncedReadsFresh(events: readonly ClientEvent[]): boolean {
  const written: unknown[] = [null];
  const open = new Map<string, { readonly write?: number; readonly oldest?: number }>();
  let completed = 0;
  for (const event of events) {
    if (event.type === "answer") {
      const { write = completed, oldest } = open.get(event.client) ?? {};
      if (oldest !== undefined && !written.includes(event.output, oldest)) return false;
      completed = write;
    } else if (event.kind === "write") open.set(event.client, { write: written.push(event.input) - 1 });
    else open.set(event.client, event.input === "after sync" ? { oldest: completed } : {});
  }
  return true;
}

export const invariants: Definition<DataTypes>["invariants"] = {
  sequential: {
    title: "Linearizable writes and FIFO client order: all clients see one sequence",
    history: "sequential",
  },
  fresh: {
    title: "A read after sync sees every write completed before the sync began",
    history: areSyncedReadsFresh,
    violated: (_, { step }) => {
      const client = clientOf(step?.node ?? bensServer);
      return {
        sentence: `${client} called sync, and still missed a completed write.`,
        callout: { title: "A stale read, even after sync" },
        on: [client],
      };
    },
  },
  final: {
    title: "No write is accepted from a session that has expired",
    holds: (_, { stateOf }) =>
      stateOf(leader).log.every(({ op, isError }, at, log) => op !== "write" || isError || !isClosed(log.slice(0, at))),
    violated: (_, { stateOf }) => ({
      sentence: "The leader accepted a write from Ann after her session had expired.",
      callout: { title: "An expired session has written" },
      on: [`zxid ${stateOf(leader).log.findLastIndex(({ op }) => op === "write") + 1}`],
    }),
  },
  unmixed: {
    title: "No client uses a mixture of old and new settings",
    exercised: ({ znodes }) => znodes === "ready",
    holds: (_, { stateOf }) => !isMixture(stateOf(bensServer).reading),
    violated: () => ({
      sentence: "Ben uses the old a with the new b.",
      callout: { title: "A mixture of old and new" },
      on: ["Ben"],
    }),
  },
};

/** Servers talk over TCP. */
export const assumptions: Required<Definition<DataTypes>>["assumptions"] = {
  tcp: { that: "no message is lost or duplicated", excludes: ["drop", "duplicate"] },
};
