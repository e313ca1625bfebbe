// The invariants, and what each of them says and marks when it is violated.
import { type Definition, joinList } from "../lab-kit";
import { findDivergence, findInconsistentRead, findPrematureWrite, findStaleGet } from "./properties";
import { type CopsTypes, formatVersion, isInWestDatacentre, replica, slot } from "./state";

export const invariants: Definition<CopsTypes>["invariants"] = {
  observed: {
    title: "Causal+ consistency: a get returns nothing older than its client's causal past",
    holds: (_, run) => !findStaleGet(run),
    violated: (_, run) => {
      const stale = findStaleGet(run);
      if (!stale) return undefined;
      const { client, result, missed } = stale;
      return {
        sentence: `${client} read ${formatVersion(result)}, although ${formatVersion(missed)} is in ${client}'s causal past.`,
        callout: { title: "A stale read", text: `The ${result.key} is too old.` },
        on: [slot(client, result.key)],
      };
    },
  },
  causal: {
    title: "A datacentre makes a write visible only after its dependencies",
    holds: (_, run) => !findPrematureWrite(run),
    violated: (_, run) => {
      const early = findPrematureWrite(run);
      if (!early) return undefined;
      const { node, entry, missing } = early;
      return {
        sentence: `The ${isInWestDatacentre(node) ? "west" : "east"} has made the new ${entry.key} visible, but not the ${entry.key === missing.key ? "version" : missing.key} that it depends on.`,
        callout: { title: "A broken link", text: `The ${entry.key} became visible before the ${missing.key}.` },
        on: [slot(node, entry.key), replica(missing.key, node)],
      };
    },
  },
  convergent: {
    title: "Convergent conflict handling: both datacentres settle on the same version",
    holds: (_, run) => !findDivergence(run),
    violated: (_, run) => {
      const divergence = findDivergence(run);
      if (!divergence) return undefined;
      const { west, east } = divergence;
      return {
        sentence: `Replication has finished, but the ${west.key} is “${west.value}” in the west and “${east.value}” in the east.`,
        callout: { title: "They disagree for good", text: "Replication has finished, so nothing will repair this." },
        on: [replica(west.key, "E1"), replica(west.key, "W1")],
        conflict: true,
      };
    },
  },
  snapshot: {
    title: "A get transaction returns a causally consistent set of versions",
    exercised: ({ workload }) => workload === "acl" || workload === "free",
    holds: (_, run) => !findInconsistentRead(run),
    violated: (_, run) => {
      const read = findInconsistentRead(run);
      if (!read) return undefined;
      const { client, results, missed } = read;
      const isLeak = missed.key === "ACL" && results.some(({ value }) => value === "private");
      return {
        sentence: `${client} sees ${joinList(results.map(({ key, value }) => `the ${key} “${value}”`))}, which do not belong together.`,
        callout: {
          title: isLeak ? `${client} is shown the private album` : "These do not match",
          text: `The ${missed.key} is too old.`,
        },
        on: results.map(({ key }) => slot(client, key)),
      };
    },
  },
};
