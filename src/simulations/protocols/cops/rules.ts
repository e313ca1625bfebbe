// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import { findInconsistentRead, findPrematureWrite } from "./properties";
import { type CopsTypes, formatVersion, isInWestDatacentre, primaryFor, visibleEntry } from "./state";

export const rules: Readonly<Record<CopsTypes["rule"], Rule<CopsTypes>>> = {
  depCheck: {
    title: "Commit dependencies first",
    statement: "A node commits a remote write only after the writes that it depends on.",
    withoutIt: "it commits the write on arrival.",
    section: "§4.4",
    inPaper: { phrase: "commit an update only after its", clause: "only after its" },
    protects: "causal",
    settings: { workload: "photo" },
    cause: (run) => {
      const early = findPrematureWrite(run);
      return early
        ? `The two writes are replicated by different nodes, and ${formatVersion(early.entry)} arrived first. ${early.node} committed it without checking for ${formatVersion(early.missing)}.`
        : "";
    },
  },
  exactVersion: {
    title: "Wait for the exact version",
    statement: "A dependency check (dep_check) blocks until the very version that it names has been written.",
    withoutIt: "any higher version of the key will do.",
    section: "§4.4",
    protects: "causal",
    settings: { workload: "chain" },
    cause: (run) => {
      const early = findPrematureWrite(run);
      const need = early?.entry.nearest[0];
      if (!early || !need) return "";
      const substitute = visibleEntry(run.stateOf(primaryFor(need.key, isInWestDatacentre(early.node))), need.key);
      return `${early.node} checked only the nearest dependency, ${formatVersion(need)}, and ${formatVersion(substitute)} passed for it. That version is higher but concurrent, so it does not imply ${formatVersion(early.missing)}.`;
    },
  },
  lastWriter: {
    title: "The last writer wins",
    statement: "The highest version of a key is the visible one.",
    withoutIt: "the version that was committed last is visible.",
    section: "§4.4",
    protects: "convergent",
    settings: { workload: "conflict" },
    cause: () =>
      "Each datacentre committed its own write first, and then overwrote it with the other's. The writes are concurrent, so no dependency put them in order.",
  },
  secondRound: {
    title: "Give a get transaction a second round",
    statement: "The client fetches the versions that its first results depend on.",
    withoutIt: "it returns the first results.",
    section: "§4.6",
    inPaper: { phrase: "library issues a second round" },
    protects: "snapshot",
    settings: { workload: "acl" },
    cause: (run) => {
      const read = findInconsistentRead(run);
      return read
        ? `One of ${read.client}'s reads was answered before ${formatVersion(read.missed)} was committed, and the other after a write that depends on it. Each answer was correct at the time, but the pair is not.`
        : "";
    },
  },
};
