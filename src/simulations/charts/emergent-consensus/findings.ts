// The chart's findings. A test checks each claim against the numbers.
import { blue, type Finding, formatNumber, type HeadlineWriter, orange, rich } from "../chart-kit";
import type { Settings } from "./run-protocol";
import { tippingPicture } from "./tipping-picture";

const evenSplit = { split: 50 } as const;
const smallSample = { k: 5, alpha: 3, ...evenSplit } as const;

/** Compares the time to decide with that in a cluster of `nodes` nodes. */
const growthWithNodes =
  (nodes: number): HeadlineWriter<Settings> =>
  ({ value, print, setting, settings }) => {
    const size = settings.nodes / nodes;
    const time = value() / value({ nodes });
    const stress = time < Math.sqrt(size) ? "only " : "";
    return (
      size > 1 &&
      time > 1.1 &&
      rich`With ${formatNumber(size)} times as many nodes, ${settings.method === "voter" ? "copying a random peer" : setting("method")} takes ${stress}${print()} round trips instead of ${print({ nodes })}.`
    );
  };

export const findings: Readonly<Record<string, Finding<Settings>>> = {
  tipping: {
    title: "An even split tips over",
    question: "Can nodes agree without a leader?",
    premise:
      "The nodes start out split between two colours. Each keeps asking a few others at random, and may change its mind.",
    claim: "Random sampling amplifies a chance imbalance, so 400 evenly divided nodes agree in about 11 rounds.",
    at: { method: "slush", k: 10, alpha: 8, nodes: 400, ...evenSplit },
    picture: tippingPicture,
    controls: ["split", "nodes"],
    holds: (of) => Math.abs(of("rounds") - 11) < 2 && of("split") === 0,
  },
  cost: {
    title: "Message cost of seven protocols",
    claim:
      "To reach one decision among 100 nodes, Paxos with a stable leader needs 3 messages per node and Snowball about 900.",
    over: { parameter: "method", measure: "messages" },
    chart: { y: { title: "Messages per node for one decision" } },
    controls: ["nodes", "k"],
    headline: ({ value, times }) =>
      value({ method: "snowball" }) > 1.5 * value({ method: "paxos" }) &&
      rich`${orange("Snowball", { x: "snowball" })} needs no leader and tolerates some nodes that lie. The price is ${times({ method: "snowball" }, { method: "paxos" })} as many messages as ${blue("Paxos", { x: "paxos" })}.`,
    holds: (of) =>
      Math.abs(of("messages", { method: "paxos" }) - 3) < 0.1 &&
      of("messages", { method: "gossip" }) < 15 &&
      of("messages", { method: "averaging" }) < 25 &&
      of("messages") > 800 &&
      of("messages") < 1000,
  },
  leader: {
    title: "Load on the leader",
    question: "Which protocol has the busiest node?",
    claim:
      "With 100 nodes, the Paxos leader sends fewer messages than the busiest Snowball node. With 1,000 nodes, it sends more.",
    at: { method: "paxos", nodes: 1000 },
    over: {
      parameter: "nodes",
      measure: "busiest",
      values: [50, 100, 200, 500, 1000],
      by: "method",
      among: ["paxos", "snowball"],
    },
    chart: { x: { scale: "linear" }, y: { title: "Messages sent by the busiest node", scale: "linear" } },
    controls: ["k"],
    headline: ({ print, setting }) =>
      rich`Among ${setting("nodes")} nodes, the ${blue("Paxos leader", { series: "paxos" })} sends ${print({ method: "paxos" })} messages, and the busiest ${orange("Snowball node", { series: "snowball" })} sends ${print({ method: "snowball" })}.`,
    holds: (of) =>
      of("busiest") > of("busiest", { method: "snowball" }) &&
      of("busiest", { nodes: 100 }) < of("busiest", { nodes: 100, method: "snowball" }),
  },
  logarithm: {
    title: "Twice the nodes, one more round",
    claim: "Doubling the number of nodes costs Slush at most about one extra round.",
    at: { method: "slush", k: 10, alpha: 8, nodes: 1600, ...evenSplit },
    over: { parameter: "nodes", measure: "rounds", values: [50, 100, 200, 400, 800, 1600] },
    chart: { x: { scale: "linear" } },
    controls: ["method"],
    headline: growthWithNodes(50),
    holds: (of) =>
      of("rounds", { nodes: 800 }) - of("rounds", { nodes: 100 }) < 3 &&
      of("rounds", { nodes: 800 }) > of("rounds", { nodes: 100 }),
  },
  beta: {
    title: "More rounds, more certainty",
    claim:
      "If nodes decide after three consecutive successful rounds, most runs end in disagreement. With ten rounds, hardly any do.",
    at: { ...smallSample, beta: 3 },
    over: { parameter: "beta", measure: "split", values: [1, 3, 5, 7, 10, 20] },
    controls: ["k"],
    headline: ({ value, print, setting, settings }) =>
      value() > value({ beta: 10 }) &&
      rich`If nodes decide after ${setting("beta")} successful ${settings.beta === 1 ? "round" : "rounds"}, ${print()} of runs end in disagreement. After 10 rounds, ${print({ beta: 10 })} do.`,
    holds: (of) => of("split") > 50 && of("split", { beta: 10 }) <= 5,
  },
  majority: {
    title: "The quorum must be a majority",
    claim: "With a quorum of five out of ten, many runs end in disagreement. With eight out of ten, hardly any do.",
    at: { k: 10, alpha: 5, beta: 5, ...evenSplit },
    over: { parameter: "alpha", measure: "split", values: [3, 4, 5, 6, 7, 8] },
    controls: ["beta"],
    headline: ({ value, print, setting }) =>
      value() > value({ alpha: 8 }) &&
      rich`With a quorum of ${setting("alpha")} out of ${setting("k")}, ${print()} of runs end in disagreement. With a quorum of 8, ${print({ alpha: 8 })} do.`,
    holds: (of) => of("split") > 20 && of("split", { alpha: 8 }) <= 5,
  },
  liars: {
    title: "Liveness is lost before safety",
    claim: "With 30 % Byzantine nodes, no run terminates, but none ends in disagreement either.",
    at: { version: "later", liars: 30, ...evenSplit },
    over: { parameter: "liars", measure: "undecided", values: [0, 10, 20, 30] },
    controls: ["version"],
    headline: ({ value, print, setting }) =>
      value() > 0 && rich`With ${setting("liars")} of the nodes lying, ${print()} of runs never reach a decision.`,
    holds: (of) => of("undecided") === 100 && of("split") === 0 && of("undecided", { liars: 10 }) === 0,
  },
  versions: {
    title: "When the counter is reset",
    claim:
      "In the 2018 paper, a node keeps its counter after a round without a quorum. Later descriptions reset it, " +
      "which takes about ten times as many rounds when 20 % of nodes are Byzantine.",
    at: { liars: 20, ...evenSplit },
    over: { parameter: "version", measure: "rounds" },
    controls: ["liars"],
    headline: ({ value, times, setting }) =>
      value({ version: "later" }) > 1.2 * value({ version: "2018" }) &&
      rich`With ${setting("liars")} of the nodes lying, ${orange("the later version", { x: "later" })} takes ${times({ version: "later" }, { version: "2018" })} as long to decide as ${blue("the 2018 one", { x: "2018" })}.`,
    holds: (of) => Math.abs(of("rounds", { version: "later" }) / of("rounds") - 10) < 2,
  },
  "lying-leader": {
    title: "A Byzantine leader",
    claim:
      "Paxos does not tolerate Byzantine faults: a Byzantine leader can make the other nodes decide different values.",
    at: { method: "paxos", liars: 20 },
    over: { parameter: "liars", measure: "split", values: [0, 10, 20, 30] },
    controls: [],
    headline: ({ value, print, setting, settings }) =>
      settings.method === "paxos" &&
      value() > 0 &&
      rich`Paxos trusts its leader: with ${setting("liars")} of the nodes lying, ${print()} of runs end in disagreement.`,
    holds: (of) => of("split") > 0 && of("split", { liars: 0 }) === 0,
  },
  mass: {
    title: "Averaging must preserve the sum",
    claim:
      "If only the caller adopts the average, each exchange changes the sum, and the nodes converge on the wrong mean.",
    at: { method: "averaging", conserves: false },
    over: { parameter: "conserves", measure: "off" },
    chart: {
      y: { title: "Error in the agreed mean, on a scale from 0 to 1", unit: "" },
      name: (both) => (both ? "Both nodes adopt the average" : "Only the caller adopts it"),
    },
    controls: ["nodes"],
    headline: ({ value, print }) =>
      value({ conserves: true }) === 0 &&
      value({ conserves: false }) > 0 &&
      rich`If ${orange("only the caller", { x: false })} adopts the average, the nodes agree on a mean that is off by ${print({ conserves: false })}. If ${blue("both", { x: true })} do, it is exact.`,
    holds: (of) => of("off") > 0.01 && of("off", { conserves: true }) < 1e-9,
  },
  pairing: {
    title: "Effect of the pairing",
    claim:
      "Pairing every node twice per cycle leaves a quarter of the variance. Random pairs miss some nodes, so they converge more slowly.",
    at: { nodes: 1000 },
    over: { parameter: "pairing", measure: "contraction" },
    chart: { y: { title: "Variance left after one cycle", unit: "share of all" } },
    controls: ["nodes"],
    headline: ({ print }) =>
      rich`A cycle of averaging leaves ${print({ pairing: "edges" })} of the variance with ${orange("random pairs", { x: "edges" })}, and ${print({ pairing: "matchings" })} if ${blue("every node pairs twice", { x: "matchings" })}.`,
    holds: (of) =>
      of("contraction", { pairing: "matchings" }) < of("contraction") &&
      of("contraction") < of("contraction", { pairing: "edges" }),
  },
  voter: {
    title: "The voter model",
    claim:
      "If each node simply copies a random peer, all nodes eventually agree, but the time grows with the size of the cluster.",
    at: { method: "voter", nodes: 200, ...evenSplit },
    over: { parameter: "nodes", measure: "rounds", values: [25, 50, 100, 200] },
    chart: { x: { scale: "linear" } },
    controls: ["split"],
    headline: growthWithNodes(25),
    holds: (of) => of("rounds", { nodes: 200 }) > 2.5 * of("rounds", { nodes: 50 }) && of("split") === 0,
  },
};
