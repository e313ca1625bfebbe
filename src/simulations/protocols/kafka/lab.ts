// The Kafka simulation: its settings.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { inspect, messageLabel, narration, status } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { hasNewLeaderCommitted, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { controller, type KafkaTypes } from "./state";
import { storyScenarios } from "./story-scenarios";
import { invariants } from "./violations";

const boundHelp = "A bound that keeps the search finite.";

export default protocol<KafkaTypes>({
  title: "Kafka",
  summary: "Kafka carries messages from producers to consumers, and replicates them in case a broker fails.",
  paper: "Wang et al., “Building a Replicated Logging System with Apache Kafka”, PVLDB 8(12), 2015",
  session: "kafka",
  simplifications: [
    "There is one partition, and the controller and ZooKeeper are a single node.",
    "Producers and consumers are not nodes, and a producer does not retry.",
    "By default, logs survive a crash. Kafka flushes them asynchronously, which you can switch on: a crash then loses the whole log.",
    "The eligible leader replicas that KIP-966 proposes are not modelled, only the problem that they solve.",
    "A broker that restarts with its log before its session expires stays in the ISR, and stays leader if it was.",
    "Until the controller confirms a change to the ISR, the leader waits for both the old and the new members. Brokers ignore requests from another epoch.",
  ],
  nodes: { title: "Nodes", names: [controller, "A", "B", "C"], initial: 4, min: 3 },
  settings: {
    acks: {
      title: "Producer's acks",
      options: { all: "all: wait for the ISR", leader: "1: wait for the leader" },
      initial: "all",
    },
    minIsr: {
      title: "min.insync.replicas",
      min: 1,
      max: 3,
      initial: 1,
      help: "With acks=all, the leader refuses messages while the ISR is smaller.",
    },
    pageCache: {
      title: "A crash loses unflushed messages",
      help: "Kafka does not wait for the disk, so a power failure loses whatever is still in the page cache.",
      initial: false,
    },
    messages: { title: "Length of the log", min: 1, max: 5, initial: 5 },
    expiries: { title: "Sessions that may expire", min: 0, max: 99, initial: 99, help: boundHelp },
    lags: { title: "Times that a leader may shrink the ISR", min: 0, max: 99, initial: 99, help: boundHelp },
    heartbeats: { title: "Heartbeats per broker", min: 0, max: 99_999, initial: 999, help: boundHelp },
  },
  assumptions: {},
  faults: { crashes: 2, drops: 2, cuts: 2 },
  latency: [25, 35],
  assumes: ({ acks, pageCache }) => acks === "all" && !pageCache,
  smallest: { nodes: 3, crashes: 1, messages: 1, expiries: 1, lags: 1, heartbeats: 0 },
  bounds: ["expiries", "lags", "heartbeats"],
  rules,
  ...handlers,

  historyVariables,
  invariants,
  reachable: {
    failOver: {
      title: "A new leader commits a message that no earlier leader had committed",
      holds: (_, run) => hasNewLeaderCommitted(run),
    },
    rejoins: {
      title: "A replica returns to the ISR",
      holds: (_, { stateOf }) => stateOf(controller).hasIsrGrown,
    },
  },

  status,
  inspect,
  legend: { colour: "leader epoch" },
  tints: ["epoch 0", "epoch 1", "epoch 2"],
  picture,
  label: messageLabel,
  narration,
  situation,
  ending,
  play,
  scenarios: { ...scenarios, ...storyScenarios },
  featured: ["slow-follower", "replicate", "kip-101", "last-replica"],
});
