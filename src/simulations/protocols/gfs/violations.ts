// The invariants, and what each of them says and marks when it is violated.
import { type Definition, joinList } from "../lab-kit";
import { leaseOf, markOf } from "./picture";
import {
  currentReplicas,
  findDifferentReplicas,
  findMissingRecord,
  findUnreadRecord,
  isEveryReplicaStale,
  rivalPrimaries,
} from "./properties";
import { type GfsTypes, recordName } from "./state";

export const invariants: Definition<GfsTypes>["invariants"] = {
  defined: {
    title: "Atomic record append: every current replica has the record at its offset",
    exercised: ({ mutation }) => mutation === "append",
    holds: (_, run) => run.settings.mutation === "write" || !findMissingRecord(run),
    violated: (_, run) => {
      const found = findMissingRecord(run);
      if (!found) return undefined;
      const { client, record, offset, replica } = found;
      return {
        sentence: `${client}'s append succeeded, but the master would send a reader to ${replica}, which lacks the record.`,
        callout: {
          title: `Readers of ${replica} miss the saved “${recordName(record)}”`,
          text: `${client} was told that it succeeded, but readers may go to ${replica}.`,
        },
        on: [markOf(replica, offset, run.states)],
      };
    },
  },
  consistent: {
    title: "Consistency: after a successful mutation, all current replicas agree on its region",
    holds: (_, run) => !findDifferentReplicas(run),
    violated: (_, run) => {
      const found = findDifferentReplicas(run);
      if (!found) return undefined;
      const { offset } = found;
      return {
        sentence: `The last mutation at offset ${offset} succeeded, but the replicas differ there.`,
        callout: {
          title: "Same writes, different results",
          text: `${found.other} and ${found.first} disagree about offset ${offset}.`,
        },
        on: [found.other, found.first].map((id) => markOf(id, offset, run.states)),
        conflict: true,
      };
    },
  },
  fresh: {
    title: "A read with fresh locations returns every append that had succeeded",
    exercised: ({ mutation, reads }) => mutation === "append" && reads > 0,
    history: (events) => findUnreadRecord(events) === undefined,
    violated:
      "A client got the replicas' locations from the master, and then read a chunk that lacks a successful append.",
  },
  located: {
    title: "The master never considers every replica stale",
    stall: true,
    applies: (_, run) => run.down.includes("Master") || currentReplicas(run).length > 0 || isEveryReplicaStale(run),
    exemption: "The master restarted with a later version than any replica had, but has not rejected them all.",
    holds: (_, run) => !isEveryReplicaStale(run),
    violated: (_, run) => ({
      sentence: `The master has version ${run.stateOf("Master").version}, so it considers every replica stale.`,
      callout: { title: "Every replica is stale", text: "No chunkserver can take a lease or serve a read." },
      on: ["Master"],
    }),
  },
  onePrimary: {
    title: "No two chunkservers hold the lease at the same time",
    holds: (_, run) => rivalPrimaries(run).length === 0,
    violated: (_, run) => ({
      sentence: `${joinList(rivalPrimaries(run))} hold the chunk's lease at the same time.`,
      callout: { title: "Two primaries at once", text: "The new lease began before the old one had expired." },
      on: rivalPrimaries(run).map(leaseOf),
    }),
  },
};
