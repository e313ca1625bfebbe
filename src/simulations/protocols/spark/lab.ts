// Zaharia et al., “Resilient Distributed Datasets” (NSDI 2012), §2.1, §3.2.2, §4, §5.1 and §5.4.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { isLogMining } from "./lineage";
import { messageLabel, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, contentsOf, hasReturned, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import type { SparkTypes } from "./state";
import { invariants } from "./violations";

const cluster = ["Driver", ...Array.from({ length: 12 }, (_, nth) => `W${nth + 1}`)];

export default protocol<SparkTypes>({
  ...handlers,
  title: "Spark",
  summary: "Spark keeps data in its workers' memory for fast queries, with no replicas to fall back on.",
  paper:
    "Zaharia et al., “Resilient Distributed Datasets: A Fault-Tolerant Abstraction for In-Memory Cluster Computing”, NSDI 2012",
  session: "spark",
  simplifications: [
    "Records are numbers, every action is a collect, and a join only brings records with the same hash together.",
    "HDFS never fails and takes no time, so the picture counts its reads and writes instead. Memory never runs out.",
    "PageRank has the lineage of Figure 3 with one RDD per iteration, but does not compute real ranks. A checkpoint replaces the shuffle output.",
    "In the paper's Figure 5, one partition of E is also in memory. Here only B is.",
    "A driver that crashes loses its job. The paper's implementation does not tolerate that either.",
    "A worker runs one task at a time, and a task waits for the worker that has its input in memory.",
    "The paper does not say how failures are detected. Here tasks and fetches time out.",
  ],
  nodes: {
    title: "Nodes",
    names: cluster.slice(0, 4),
    initial: 4,
    min: 3,
    select: { max: 4, nodes: (count, { program }) => (program === "cluster" ? cluster : cluster.slice(0, count)) },
  },
  settings: {
    program: {
      title: "Program",
      options: {
        logs: "Log mining (Figure 1)",
        cluster: "Log mining on twelve workers",
        stages: "Three stages (Figure 5)",
        shuffle: "One shuffle",
        pagerank: "PageRank (Figure 3)",
      },
      initial: "logs",
    },
    storage: {
      title: "Between iterations of PageRank",
      options: {
        memory: "Keep everything on the workers",
        checkpoint: "Checkpoint the second iteration",
        hdfs: "Go through HDFS, as MapReduce does",
      },
      initial: "memory",
    },
    actions: { title: "Actions", min: 1, max: 8, initial: 8, help: "A bound that keeps the search finite." },
    losses: {
      title: "Times that the driver may give up on a worker",
      min: 0,
      max: 999,
      initial: 5,
      help: "A bound that keeps the search finite.",
    },
  },
  faults: { crashes: 1, drops: 1 },
  crashable: ["W1", "W2", "W3"],
  latency: [15, 40],
  smallest: { nodes: 3, program: "shuffle", actions: 1, losses: 1, crashes: 1 },
  bounds: ["actions", "losses"],
  rules,

  historyVariables,
  assumptions,
  invariants,
  reachable: {
    done: {
      title: "An action returns",
      holds: (_, { stateOf }) => hasReturned(stateOf("Driver")),
    },
  },

  status: ({ job, target, stored }, self) => {
    if (self !== "Driver") return Object.keys(stored).sort().join(" ");
    return job === "running" ? `collecting ${target}` : job;
  },
  inspect: ({ job, results, where, lost, stored, task }, self) =>
    self === "Driver"
      ? {
          job,
          results: contentsOf(results),
          where: Object.entries(where)
            .map(([name, at]) => `${name} on ${at}`)
            .join(", "),
          lost: lost.join(", "),
        }
      : { stored: contentsOf(stored), task: task?.partition ?? "none" },
  tints: ["W1", "W2", "W3"],
  picture,
  label: messageLabel,
  narration,
  // Only a shuffle makes workers talk to each other.
  links: (run) =>
    isLogMining(run) ? run.nodes.flatMap((id) => (id === "Driver" ? [] : [["Driver", id] as const])) : undefined,
  situation,
  ending,
  play,
  scenarios,
  featured: ["narrow", "figure-1", "wide", "same-sample"],
});
