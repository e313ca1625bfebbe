// The Chandy-Lamport simulation: processes keep computing while their global state is recorded.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { presenter, snapshotTable } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { isSnapshotComplete, type SnapshotTypes } from "./state";
import { invariants } from "./violations";

export default protocol<SnapshotTypes>({
  ...handlers,
  ...presenter,
  title: "Distributed snapshots",
  session: "snapshots",
  paper: "Chandy and Lamport, “Distributed Snapshots”, ACM TOCS, 1985",
  summary:
    "A snapshot backs up a running system, messages in flight included, without pausing it. Start a snapshot at any moment, and compare it with what really happened.",
  simplifications: [
    "Every process has a channel to every other, and a new snapshot can start only when the last is complete. The checker takes a single snapshot.",
    "As in the paper, channels never lose messages (§2). The paper also has no crashes: a crashed process stalls the snapshot until it restarts.",
    "The recorded states are shown side by side rather than collected by a process (§3.3).",
    "A message that has no transition from the receiver's current state is consumed without effect.",
  ],
  nodes: { title: "Processes", names: ["P", "Q", "R"], initial: 2 },
  settings: {
    system: {
      title: "System",
      help: "The underlying computation that the snapshot records.",
      initial: "token",
      options: {
        token: "A single token (Example 2.1)",
        letters: "Four states and two messages (Example 2.2)",
        task: "A task that eventually finishes",
      },
    },
    starters: {
      title: "Initiators",
      min: 1,
      max: 3,
      initial: 2,
      help: "The number of processes that may start the snapshot spontaneously.",
    },
    sends: {
      title: "Messages per process",
      min: 0,
      max: 99,
      initial: 9,
      help: "The most messages that each process can send, excluding markers.",
    },
  },
  faults: { crashes: 0 },
  smallest: { nodes: 2, system: "token", starters: 1, sends: 2 },
  rules: { ...rules, ...proposals },
  historyVariables,
  assumptions,
  invariants,
  reachable: { complete: { title: "The snapshot is complete", holds: isSnapshotComplete } },
  eventually: {
    completes: {
      title: "The snapshot completes (§3.3)",
      // A process that is down still has to record its channels.
      holds: (_, { states }) => isSnapshotComplete(Object.values(states)),
    },
  },
  exhibits: (world) => [snapshotTable(world)],
  picture,
  situation,
  ending,
  play,
  scenarios,
  featured: ["one-token", "three-processes", "out-of-order", "late-marker"],
});
