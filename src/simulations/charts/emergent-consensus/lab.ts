// Compares consensus by repeated sampling with consensus by a leader and a majority. Team Rocket, “Snowflake to
// Avalanche: A Novel Metastable Consensus Protocol Family for Cryptocurrencies”, 2018, §2.
import { atMostParameter, choiceOptions, defineStudy, memoizeRun, parseGuide, seededChoose } from "../chart-kit";
import { emergentConsensusCsvHeaders } from "../csv-headers";
import { runProtocol, type Settings } from "./run-protocol";
import { findings } from "./findings";
import { protocolDescriptions, protocolTitles, snowVersions } from "./trial";
import { convergenceFactor, pairingOptions } from "./pairing";

const percentParameter = (title: string, help: string, initial = 0, max = 50) =>
  ({ kind: "integer", title, help, unit: "%", min: 0, max, initial }) as const;

const cachedRun = memoizeRun((settings: Settings, seed: number) => {
  const { rounds, sent, decided, off = 0 } = runProtocol(settings, seededChoose(seed));
  const answers = new Set(decided);
  const undecided = answers.delete(undefined);
  return {
    rounds,
    off,
    all: sent.reduce((sum, messages) => sum + messages, 0),
    busiest: Math.max(...sent),
    undecided,
    split: answers.size > 1,
  };
});
/** The energy per message does not affect a run, so it is left out of the cache key. */
const runResult = (settings: Settings, seed: number): ReturnType<typeof cachedRun> =>
  cachedRun({ ...settings, energy: 0 }, seed);

export default defineStudy<Settings>({
  id: "emergent-consensus",
  featured: ["tipping", "logarithm", "cost", "beta", "liars"],
  csvHeaders: emergentConsensusCsvHeaders,
  title: "Emergent consensus",
  session: "s1",
  paper:
    "Team Rocket, “Snowflake to Avalanche: A Novel Metastable Consensus Protocol Family for Cryptocurrencies”, 2018",
  summary:
    "Many nodes start out split between two values. Compare agreeing through a leader with agreeing by repeatedly sampling a few peers.",
  simplifications: [
    "All nodes act in rounds, and nodes that have decided still answer.",
    "Signature checks take no time here, although they dominate in real systems.",
    "The energy per message is your assumption. We found no published measurement.",
  ],
  parameters: {
    method: {
      kind: "choice",
      title: "Protocol",
      help: "How the nodes reach a decision.",
      initial: "snowball",
      options: choiceOptions(protocolTitles, protocolDescriptions),
    },
    nodes: { kind: "integer", title: "Nodes", help: "Number of nodes.", min: 10, max: 2000, initial: 100 },
    split: percentParameter("Nodes that start orange", "Share of all nodes.", 60, 100),
    k: {
      kind: "integer",
      title: "Sample size k",
      help: "The number of peers that Slush, Snowflake and Snowball query in each round.",
      min: 1,
      max: 40,
      most: atMostParameter("nodes"),
      initial: 20,
    },
    alpha: {
      kind: "integer",
      title: "Quorum α",
      help: "The number of matching answers that makes a round successful.",
      min: 1,
      max: 40,
      most: atMostParameter("k"),
      initial: 14,
    },
    beta: {
      kind: "integer",
      title: "Decision threshold β",
      help: "The number of consecutive successful rounds that a node needs to decide.",
      min: 1,
      max: 40,
      initial: 20,
    },
    version: {
      kind: "choice",
      title: "Version of Snowflake and Snowball",
      help: "Determines when the counter of successful rounds is reset.",
      initial: "2018",
      options: choiceOptions(snowVersions),
    },
    liars: percentParameter("Byzantine nodes", "They always give the most harmful answer."),
    away: percentParameter("Crashed nodes", "They never answer."),
    lost: percentParameter("Lost messages", "Every message is equally likely to be lost."),
    conserves: {
      kind: "switch",
      title: "Both nodes adopt the average",
      help: "When off, only the caller updates its value.",
      initial: true,
    },
    pairing: {
      kind: "choice",
      title: "Pairing for averaging",
      help: "Affects only the variance left after one cycle.",
      initial: "each",
      options: choiceOptions(pairingOptions),
    },
    energy: {
      kind: "number",
      title: "Energy per message",
      help: "An assumption for you to set.",
      unit: "mJ",
      min: 0,
      max: 100,
      step: 0.1,
      initial: 1,
    },
  },
  measures: {
    messages: {
      title: "Messages",
      unit: "per node",
      scale: "log",
      of: (settings, _, seed) => runResult(settings, seed).all / settings.nodes,
    },
    busiest: {
      title: "Load on the busiest node",
      unit: "messages",
      scale: "log",
      of: (settings, _, seed) => runResult(settings, seed).busiest,
    },
    rounds: {
      title: "Time until all nodes have decided",
      unit: "round trips",
      of: (settings, _, seed) => runResult(settings, seed).rounds,
    },
    split: {
      title: "Runs that end in disagreement",
      unit: "%",
      yes: 100,
      of: (settings, _, seed) => (runResult(settings, seed).split ? 100 : 0),
    },
    undecided: {
      title: "Runs in which some nodes never decide",
      unit: "%",
      yes: 100,
      of: (settings, _, seed) => (runResult(settings, seed).undecided ? 100 : 0),
    },
    energy: {
      title: "Energy per decision",
      unit: "J",
      scale: "log",
      of: (settings, _, seed) => (runResult(settings, seed).all * settings.energy) / 1000,
    },
    off: {
      title: "Error in the agreed mean",
      unit: "of 1",
      // Discards floating-point noise.
      of: (settings, _, seed) => Number(runResult(settings, seed).off.toFixed(9)),
    },
    contraction: {
      title: "Fraction of variance left after one cycle",
      unit: "",
      of: ({ pairing, nodes }, choose) => convergenceFactor(pairing, nodes, choose),
    },
  },
  findings,
  guide: parseGuide(`
# Agreement without a leader
When nodes follow random samples of their peers, [an even split tips over](tipping).

# With or without a leader
Paxos needs three messages per node, and [every other protocol here needs more](cost). But the leader sends most of
them, so its load [grows with the cluster](leader). Protocols that repeatedly sample a few peers need no leader, and
take [hardly any more rounds](logarithm) when the cluster doubles.

# Probabilistic safety
Paxos guarantees agreement, whereas sampling only makes it highly probable. [Requiring more rounds](beta) raises that
probability, provided that the quorum [is a majority of the sample](majority).

# Byzantine nodes
Byzantine nodes stall Snowball [long before they make it disagree](liars). How badly depends on [when its counter is
reset](versions), a detail on which the published descriptions differ. Paxos was not designed for such faults, and [one
Byzantine leader breaks it](lying-leader).

# Averaging and copying
Nodes can also converge by averaging their values in pairs. [Both must adopt the average](mass), or they converge on the
wrong value, and the speed depends on [how they are paired](pairing). Simply copying a random peer also leads to
agreement, but [slowly](voter).
`),
});
