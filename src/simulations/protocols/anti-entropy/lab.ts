// Bilateral anti-entropy, message by message. The “bandits” chart measures the effect of learning on 45 replicas.
import { protocol, regionalLatency } from "../lab-kit";
import { ending } from "./ending";
import { strategies, strategyDescriptions } from "./bandit";
import { antiEntropyExhibits, inspect, label, narration, status } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { findUnsharedEntry, hasAllValuesOf, historyVariables, unguardedPeer } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { antiEntropyScenarios } from "./scenarios";
import { type AntiEntropyTypes, linksOf, regionOf, replicaNames, type Settings, topologies } from "./state";
import { describeStaleReplica, describeStuckSession, describeVersionRegression } from "./violations";

const { regions: _regions, ...topologyOptions } = topologies;
const strategyOption = (id: Settings["strategy"]) => ({ title: strategies[id], says: strategyDescriptions[id] });

export default protocol<AntiEntropyTypes>({
  title: "Anti-Entropy",
  session: "s5",
  paper:
    "Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, PODC 1987; as implemented for “Anti-Entropy Bandits”, 2018",
  summary: "Copies of a database each accept writes, and gossip in pairs until they agree.",
  simplifications: [
    "A replica that crashes keeps its values.",
    "A replica's Precedence ID is its position in the list. The authors assigned theirs in a different order.",
    "A lost message makes the session time out. A real connection would retransmit it.",
  ],
  nodes: { title: "Replicas (up to three in each of 15 regions)", names: replicaNames, initial: 3 },
  settings: {
    topology: {
      title: "Topology",
      help: "Which replicas are connected. A line or ring follows the order of the list.",
      initial: "all",
      options: topologyOptions,
    },
    pause: {
      title: "Pause between sessions (ms)",
      min: 0,
      max: 5000,
      initial: 0,
      help: "At 0, you start every session yourself.",
    },
    strategy: {
      title: "Peer selection",
      help: "How a replica chooses the peer for its next session.",
      initial: "uniform",
      options: {
        uniform: strategyOption("uniform"),
        "epsilon-1": strategyOption("epsilon-1"),
        "epsilon-2": strategyOption("epsilon-2"),
        "epsilon-5": strategyOption("epsilon-5"),
        annealing: strategyOption("annealing"),
        ucb: strategyOption("ucb"),
      },
    },
    own: {
      title: "Separate keys",
      help: "Each replica writes its own key. When off, all replicas write the same key, and their writes conflict.",
      initial: false,
    },
    writes: { title: "Writes per replica", min: 1, max: 999, initial: 99 },
    meetings: { title: "Manual sessions per replica", min: 1, max: 9999, initial: 99 },
  },
  assumptions: {},
  faults: { drops: 2, cuts: 2, crashes: 1 },
  copies: "unlimited",
  smallest: { nodes: 2, writes: 1, meetings: 1, own: false },
  readsClocks: true,
  rules,
  ...handlers,

  historyVariables,
  invariants: {
    shared: {
      title: "Convergence: a completed session leaves neither replica behind on the keys compared",
      violated: (_, world) => describeStaleReplica(world),
      holds: (all, run) => !findUnsharedEntry(run.states, run) && all.every(({ skipped }) => skipped === null),
    },
    forward: {
      title: "No replica goes back to an earlier version",
      violated: (_, world) => describeVersionRegression(world),
      holds: (all) => !all.some(({ regressed }) => regressed),
    },
    patient: {
      title: "No replica is left waiting for a reply without a timeout",
      violated: (_, world) => describeStuckSession(world),
      whenQuiet: true,
      holds: (all) => all.every((replica) => unguardedPeer(replica) === undefined),
    },
  },
  reachable: {
    everywhere: {
      title: "All replicas have the same values",
      holds: ([first, ...others]) =>
        first !== undefined &&
        Object.keys(first.entries).length > 0 &&
        others.every((other) => hasAllValuesOf(first, other) && hasAllValuesOf(other, first)),
    },
  },
  latency: regionalLatency(Object.fromEntries(replicaNames.map((replica) => [replica, regionOf(replica)]))),
  picture,
  situation,
  ending,
  play,
  featured: ["two-meet", "who-wins", "forty-five", "line"],
  tints: ["Canada 1", "Tokyo 1", "Seoul 1"],
  exhibits: antiEntropyExhibits,
  links: linksOf,
  status,
  inspect,
  narration,
  label,
  ...antiEntropyScenarios,
});
