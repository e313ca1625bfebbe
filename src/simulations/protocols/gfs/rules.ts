// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import { findMissingRecord } from "./properties";
import { type GfsTypes, type Proposals, recordsOf } from "./state";

const proposals: Readonly<Record<Proposals, Rule<GfsTypes>>> = {
  primaryFirst: {
    title: "Data goes to the primary first",
    statement: "In this simulation, a client pushes its data along a chain that starts at the primary.",
    section: "§3.1",
    protects: "defined",
    proposal: {
      text: "Could a client push its data to the secondaries first, before the primary has even seen it or given it a place?",
      instead: "The data reaches the primary last, and the client then sends its write request.",
      verdict: "works",
      reason:
        "Pushed data only waits in a buffer. The primary's serial numbers alone decide the order of mutations, which is why §3.1 allows any order, and §3.2 routes the data by network distance.",
      changes: "serialOrder",
      unlike: ["serialOrder", "allReplicas"],
    },
  },
  lastReplica: {
    title: "Wait for the slowest replica",
    statement: "The primary reports success once every secondary has applied the mutation.",
    section: "§3.1",
    protects: "defined",
    settings: { nodes: 6, attempts: 1, crashes: 0 },
    proposal: {
      text: "One slow replica holds up every append. Why not report success once a majority has applied it, as Paxos would?",
      instead:
        "The primary reports success once two of the three replicas have applied the mutation. Reads are unchanged.",
      verdict: "breaks",
      reason:
        "A reader consults one replica, not a quorum. The third has the current version number, so the master still lists it although it lacks the record.",
      changes: "allReplicas",
    },
  },
  replicasFirst: {
    title: "Replicas record the version first",
    statement: "The master adopts a new version number only after replicas have recorded it.",
    section: "§4.5, our addition",
    protects: "located",
    proposal: {
      text: "A database writes its log before it acts. Shouldn't the master log a new version number first, and tell the replicas afterwards?",
      instead:
        "The master persists the new version number, and then sends it to the replicas. As before, it treats any replica that reports a lower one as stale.",
      verdict: "stuck",
      reason:
        "If the master crashes in between, every replica reports an older version and is treated as stale. The data is intact, but no replica is left that can take a lease or serve a reader.",
      changes: "staleDetection",
    },
  },
  rememberLease: {
    title: "A lease outlives the master",
    statement: "The master grants a new lease only after the old one has expired, even across a restart.",
    section: "§3.1, our addition",
    protects: "onePrimary",
    proposal: {
      text: "The master rebuilds chunk locations after a restart instead of logging them. Could it treat leases the same way, and start afresh?",
      instead: "A restarted master assumes that no lease is outstanding, and grants one as soon as a client asks.",
      verdict: "breaks",
      reason:
        "The old primary's lease does not end when the master crashes. If that primary has not reported yet, it misses the new version number, and two leases overlap. The master must log the expiry or wait out a whole lease.",
      changes: "leaseExpiry",
    },
  },
};

export const rules: Readonly<Record<GfsTypes["rule"], Rule<GfsTypes>>> = {
  serialOrder: {
    title: "Apply in serial number order",
    statement: "Secondaries follow the primary's order.",
    withoutIt: "they apply mutations as they arrive.",
    section: "§3.1",
    inPaper: { phrase: "Each secondary replica applies mutations", clause: "in the same serial" },
    protects: "consistent",
    settings: { nodes: 5, mutation: "write", attempts: 1, crashes: 0 },
    cause: ({ stateOf }) =>
      `The primary applied “${recordsOf(stateOf("S1"))}” last, but its two messages reached S2 in the opposite order. S2 applied them as they arrived and ended up with “${recordsOf(stateOf("S2"))}”.`,
  },
  allReplicas: {
    title: "Success needs every replica",
    statement: "The primary waits for all secondaries.",
    withoutIt: "it replies as soon as it has applied the mutation.",
    section: "§3.3",
    protects: "defined",
    cause: (run) =>
      `The primary reported success without waiting for ${findMissingRecord(run)?.replica ?? "its secondaries"}, which has not applied the mutation.`,
  },
  staleDetection: {
    title: "Detect stale replicas",
    statement: "The master ignores a replica with an old version number.",
    withoutIt: "it lists every replica that reports, and they all serve reads.",
    section: "§4.5",
    protects: "defined",
    cause: (run) => {
      const { replica } = findMissingRecord(run) ?? {};
      return replica
        ? `${replica} still has version ${run.stateOf(replica).version}, and took no part in the append under version ${run.stateOf("Master").version}. When it reported to the master, the master listed it without comparing the two.`
        : "";
    },
  },
  leaseExpiry: {
    title: "Wait for the old lease",
    statement: "The master grants a lease only after the old one expires.",
    withoutIt: "it does so when a client retries.",
    section: "§3.1",
    inPaper: { phrase: "after the old lease expires", clause: "after the old" },
    protects: "onePrimary",
    settings: { crashes: 0 },
    cause: ({ stateOf }) =>
      `A client timed out, and the master granted ${stateOf("Master").primary} a new lease before the old one had expired. The old primary has heard nothing of this and still considers its lease valid.`,
  },
  ...proposals,
};
