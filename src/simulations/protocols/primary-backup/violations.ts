// The invariants, and what each of them says and marks when it is violated.
import { type Definition, joinList } from "../lab-kit";
import { lostAt } from "./properties";
import { type BackupTypes, lacking, servers, servesReads } from "./state";

export const invariants: Definition<BackupTypes>["invariants"] = {
  fresh: {
    title: "Linearizability: a reload shows every write that Ann has saved or seen",
    exercised: ({ design }) => servesReads(design),
    history: "linearizable",
    violated: (_, { stateOf }) => {
      const { list, missed } = stateOf("Ann");
      if (missed.length === 0) return undefined;
      const sentence = `Ann's list comes back without the ${joinList(missed)} that she has just saved.`;
      const isDrawn = lacking(list, missed).length > 0;
      return isDrawn ? { sentence, callout: { title: "Stale read" }, on: [`Ann ${list.length}`] } : sentence;
    },
  },
  single: {
    title: "Single takeover: the two servers never both carry on alone",
    exercised: ({ design }) => design !== "replica",
    holds: (nodes) => nodes.filter(({ role }) => role === "alone").length < 2,
    violated: () => ({
      sentence: "Both servers act as the primary, and each believes that the other is dead.",
      callout: { title: "Split brain" },
      on: servers,
    }),
  },
  durable: {
    title: "Durability: a failover loses no acknowledged write",
    exercised: ({ design }) => design !== "replica",
    holds: (_, run) => servers.every((server) => lostAt(server, run).length === 0),
    violated: (_, run) => {
      const server = servers.findLast((one) => lostAt(one, run).length > 0) ?? "B";
      return {
        sentence: `${server} carries on without the ${joinList(lostAt(server, run))} that Ann was told she had saved.`,
        callout: { title: "Saved, then lost" },
        on: [`${server} ${run.stateOf(server).list.length}`],
      };
    },
  },
};
