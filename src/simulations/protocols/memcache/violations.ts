// The invariants, and what each of them says and marks when it is violated.
import type { Definition, Trace } from "../lab-kit";
import { areReadsCurrent, findMissedWrite, hasOrphanedDelete, invalidators, isStale } from "./properties";
import { isWriter, type MemcacheTypes, recordsHistory, valueAt, valueName } from "./state";

const staleCopies = ({ stateOf, states }: Trace<MemcacheTypes>): readonly string[] =>
  Object.keys(states)
    .filter((id) => ![null, stateOf("DB").value].includes(stateOf(id).value))
    .map((id) => `${id} value`);

export const invariants: Definition<MemcacheTypes>["invariants"] = {
  fresh: {
    title: "Eventual consistency: once every invalidation has arrived, Cache holds no stale value",
    // A lost invalidation is outstanding only if it will be sent again, and a web server sends its own just once.
    applies: (_, run) => {
      if (!isStale(run)) return true;
      const senders = invalidators(run);
      return senders.length === 0
        ? !hasOrphanedDelete(run)
        : senders.some(({ phase, retries }) => phase !== "delete" && retries < run.settings.retries);
    },
    exemption: "Cache was stale and relied on an invalidation that would not be resent if lost.",
    holds: (_, run) => !isStale(run) || invalidators(run).length > 0,
    violated: (_, { rules, inFlight }) => ({
      ...(inFlight.some(({ to, message }) => to === "Cache" && message.type === "Delete")
        ? {
            sentence: "Cache still holds the old value, and nobody is waiting for the delete that is on its way.",
            callout: { title: "The cache still has the old value", text: "The delayed delete will not be retried." },
          }
        : {
            sentence: "Cache will keep serving the old value, because no delete is left to remove it.",
            callout: {
              title: "The cache keeps the old value",
              text: rules.leases
                ? "No delete is left to remove it."
                : "It took a late copy without checking the lease.",
            },
          }),
      on: ["Cache value"],
    }),
  },
  noHerd: {
    title: "No thundering herd: only the lease holder queries the database",
    exercised: ({ writerReads }) => writerReads,
    holds: (_, { stateOf }) => !stateOf("Ann").queried?.some((token) => stateOf("Bob").queried?.includes(token)),
    violated: () => ({
      sentence: "Both web servers query the database to refill the same key.",
      callout: { title: "A thundering herd", text: "Every reader that misses queries the database." },
      on: ["DB"],
    }),
  },
  ownWrite: {
    title: "Read-after-write: a writer sees its own completed write",
    exercised: ({ writerReads }, run) => writerReads || isWriter("Bob", run),
    holds: (_, run) => !findMissedWrite(run),
    violated: (_, run) => {
      const { writer = "Ann", wrote, read = "old" } = findMissedWrite(run) ?? {};
      const isAnn = writer === "Ann";
      const subject = isAnn ? "She" : "He";
      const possessive = isAnn ? "her" : "his";
      const text = `${subject} wrote “${valueName(valueAt(wrote))}”, and then read “${valueName(read)}”.`;
      return {
        sentence: `${writer} completed ${possessive} write and then read the old value.`,
        callout: { title: `${writer} misses ${possessive} own write`, text },
        on: [writer, ...staleCopies(run)],
      };
    },
  },
  current: {
    title: "No stale read: within a region, a read sees every completed write",
    exercised: (_, run) => recordsHistory(run),
    history: areReadsCurrent,
    violated: (_, run) => {
      const { step } = run;
      const reader = step?.node ?? "Bob";
      return {
        sentence: `${reader} read “${valueName(step?.stateOf(reader).seen ?? "old")}” after a newer write had completed.`,
        callout: { title: "A stale read" },
        on: [reader, ...staleCopies(run)],
      };
    },
  },
};
