// The EPaxos simulation: metadata and properties.
import { protocol } from "../lab-kit";
import { measures } from "./measures";
import { inspect, label, narration, status } from "./narration";
import { commandTable, picture } from "./picture";
import { play, situation } from "./play";
import { findChangedCommand, historyVariables, onlyProposed, projectReplica, sameOrder } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { replicas, settings, siteLatencies } from "./settings";
import type { EPaxos } from "./state";
import { describeChangedDependencies, describeDifferentOrders } from "./violations";

export default protocol<EPaxos>({
  ...handlers,
  title: "EPaxos",
  session: "s2",
  paper: "Moraru, Andersen, Kaminsky, “There Is More Consensus in Egalitarian Parliaments”, SOSP 2013",
  summary:
    "Replicas on different continents apply writes in the same order, without a leader. Any replica can commit a command with its nearest neighbours, and only commands on the same key need to be ordered.",
  simplifications: [
    "A replica can recover another's command only if the fast quorum is all replicas but one. The extra recovery rules for the optimised quorum of §4.4 are not implemented.",
    "A lost Commit is not resent. The replica that missed it recovers the command only when another command depends on it.",
    "A command's dependencies list every earlier command on its key, rather than only the latest from each replica.",
    "Execution linearizability (§4.2) is not checked, because the clients are not simulated.",
    "Ballot numbers are integers, assigned to the replicas in rotation. All of a replica's state survives a crash.",
  ],
  nodes: { setting: "replicas", title: "Replicas", names: replicas, min: 3, initial: 3 },
  settings,
  faults: { crashes: 2, drops: 2 },
  copies: "unlimited",
  latency: siteLatencies,
  smallest: { replicas: 3, quorum: "large", things: 1, leaders: 2, commands: 1, ballotMax: 1, patient: false },
  bounds: ["ballotMax"],
  rules,
  historyVariables,
  project: projectReplica,
  assumptions: {},
  invariants: {
    order: {
      title: "Execution consistency: all replicas execute conflicting commands in the same order",
      holds: sameOrder,
      violated: describeDifferentOrders,
    },
    stays: {
      title: "Consistency: a committed command keeps its dependencies and sequence number",
      holds: (all) => findChangedCommand(all) === undefined,
      violated: describeChangedDependencies,
    },
    proposed: {
      title: "Nontriviality: a committed command was sent by a client, or is a no-op",
      holds: onlyProposed,
      violated: () => "A replica committed a write that no client had sent.",
    },
  },
  reachable: {
    done: {
      title: "A command is executed",
      holds: (all) => all.some(({ hasExecuted }) => hasExecuted),
    },
  },
  measures,
  exhibits: (world) => [commandTable(world)],
  picture,
  play,
  featured: ["no-leader", "same-thing", "second-round", "site-lost", "one-number"],
  tints: ["A1"],
  status,
  inspect,
  label,
  narration,
  situation,
  scenarios,
  formerDefaults: [{ settings: { widens: false } }],
});
