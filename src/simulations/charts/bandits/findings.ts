// The findings that guides link to. A test checks each one's `holds` against the simulation.
import type { Finding } from "../chart-kit";
import { headlines, listHeads, strategyHues } from "./headlines";
import { incidentPicture } from "./incident-picture";
import { practicePicture } from "./practice-picture";
import { baselinePicture, heldRacePicture, racePicture } from "./race-picture";
import type { Settings } from "./settings";
import { spreadPicture } from "./spread-picture";
import { costPicture, hubPicture } from "./two-maps-picture";

const uniform = { strategy: "uniform" } as const;

/** Says what the learning strategies do, for a reader who has not met their names. */
const plainNames: Readonly<Record<string, string>> = {
  "epsilon-1": "Best peer, 10% random (ε-greedy)",
  "epsilon-2": "Best peer, 20% random",
  "epsilon-5": "Best peer, 50% random",
  annealing: "Ever less random (annealing)",
};

/** Names the two workloads that a chart compares, and the strategies that meet them. */
const workloadChart = {
  name: (value: unknown, { where }: Settings) =>
    ({
      ...plainNames,
      none: "Equally busy regions",
      busy: `Only ${where} is busy during learning`,
      moving: `After a busy client moved to ${where}`,
    })[String(value)],
} as const;

const steadyLoad = { incident: "none" } as const;
const curious = { strategy: "epsilon-5" } as const;

export const findings: Readonly<Record<string, Finding<Settings>>> = {
  neighbours: {
    title: "Replicas discover their neighbours",
    question: "Can a replica find its neighbours without a map?",
    claim:
      "No replica has a map, yet half of all sessions end up within a region, and two thirds stay on their continent. With random peers, three quarters leave it.",
    picture: racePicture,
    controls: [],
    holds: (of) =>
      Math.abs(of("local") - 50) < 6 &&
      of("local", uniform) < 6 &&
      Math.abs(of("crossing") - 33) < 4 &&
      Math.abs(of("crossing", uniform) - 75) < 3,
  },
  "random-calls": {
    title: "Where random calls go",
    question: "Where do random calls go?",
    claim: "With random peers, three calls in four leave their continent.",
    picture: baselinePicture,
    controls: [],
    holds: (of) => Math.abs(of("crossing", uniform) - 75) < 3,
  },
  "one-write": {
    title: "One write spreads by gossip",
    question: "How does one write reach 45 replicas?",
    claim: "With random peers, a write takes more than two seconds to reach all 45 replicas.",
    at: { ...uniform, learning: 1 },
    picture: spreadPicture,
    controls: [],
    holds: (of) => of("visibility") > 2 && of("visibility") < 3,
  },
  practice: {
    title: "The links that pay grow thick",
    question: "Whom do the replicas learn to call?",
    claim: "As the replicas practise, more and more of their calls stay within a region.",
    picture: practicePicture,
    controls: [],
    holds: (of) => of("local") > 4 * of("local", uniform),
  },
  "no-speed": {
    title: "A reward that ignores speed",
    question: "What if speed earns nothing?",
    premise: "One world picks peers at random. In the other, replicas learn from a reward that has no bonus for speed.",
    claim:
      "Without the bonus for speed, replicas learn to call distant peers, and writes are slower than with random ones.",
    at: { reward: "any-speed" },
    picture: heldRacePicture,
    controls: [],
    holds: (of) => of("visibility") > of("visibility", uniform) && of("crossing") > of("crossing", uniform),
  },
  "by-distance": {
    title: "Peers chosen by distance",
    question: "Can a fixed rule beat learning?",
    claim: "A fixed rule that prefers nearby peers is faster than learning, but it must be told every distance.",
    at: { strategy: "distance" },
    picture: racePicture,
    controls: [],
    holds: (of) => of("visibility") < of("visibility", { strategy: "annealing" }),
  },
  strategies: {
    title: "Learned peer selection",
    question: "Which way of choosing peers is fastest?",
    claim:
      "With learned peer selection, a write reaches all replicas a fifth sooner than with random peers. Distance-based selection (1987) is faster still.",
    over: { parameter: "strategy", measure: "visibility" },
    controls: [],
    chart: { name: (strategy) => plainNames[String(strategy)], colours: strategyHues },
    headline: headlines.strategies,
    holds: (of) =>
      Math.abs(of("visibility") / of("visibility", uniform) - 0.8) < 0.04 &&
      of("visibility", { strategy: "distance" }) < of("visibility"),
  },
  "reward-terms": {
    title: "The terms of the reward",
    question: "Which term of the reward matters most?",
    claim:
      "The speed term matters most. Without it, learning is slower than choosing at random, which takes 2.3 seconds.",
    over: { parameter: "reward", measure: "visibility", values: ["authors", "any-speed", "speed-only", "any-number"] },
    controls: [],
    headline: headlines.rewardTerms,
    holds: (of) =>
      of("visibility", { reward: "any-speed" }) > of("visibility", uniform) &&
      Math.abs(of("visibility", uniform) - 2.3) < 0.1 &&
      (["speed-only", "any-number"] as const).every(
        (reward) => of("visibility", { reward }) < of("visibility", uniform),
      ),
  },
  goals: {
    title: "Different rewards create different networks",
    question: "How does the reward shape the network?",
    claim: "If only speed is rewarded, regions keep to themselves. If every item is rewarded, sessions span the world.",
    at: { reward: "speed-only" },
    over: { parameter: "reward", measure: "local" },
    controls: [],
    headline: headlines.goals,
    holds: (of) => of("local") > 4 * of("local", { reward: "items" }),
  },
  hubs: {
    title: "Super-spreaders",
    question: "Can a reward create a hub?",
    claim:
      "The most popular replica is called two to three times as often as the average one, and more often still if every item is rewarded.",
    over: { parameter: "reward", measure: "popular", values: ["authors", "items"] },
    controls: [],
    headline: headlines.hubs,
    holds: (of) => Math.abs(of("popular") - 2.5) < 0.5 && of("popular", { reward: "items" }) > 1.3 * of("popular"),
  },
  "busy-hub": {
    title: "A hub around a busy region",
    question: "Does a busy region become a hub?",
    claim: "When only Virginia is busy, the other regions call it about four times as often as when all are.",
    at: { incident: "busy", where: "Virginia" },
    picture: hubPicture,
    controls: [],
    holds: (of) => of("attention") > 3.5 * of("attention", steadyLoad) && of("popular") > 2 * of("popular", steadyLoad),
  },
  "regions-apart": {
    title: "Differences between regions",
    question: "Which regions are really slower?",
    claim:
      "Writes from Sydney clearly take longer than writes from Virginia. Virginia and Ohio differ by less than a tenth of a second.",
    at: { whose: "Virginia" },
    over: { parameter: "whose", measure: "there", values: ["Virginia", "Ohio", "Canada", "São Paulo", "Sydney"] },
    controls: [],
    headline: headlines.regionsApart,
    holds: (of) =>
      of("there", { whose: "Sydney" }) > of("there") + 0.2 &&
      Math.abs(of("there", { whose: "Ohio" }) - of("there")) < 0.1,
  },
  "first-in-list": {
    title: "Canada and the host list",
    question: "Does the order of the host list matter?",
    claim:
      "Writes from Canada seem a little slower if Canada is first in every replica's host list, but the effect is at the edge of the noise.",
    at: { whose: "Canada" },
    over: { parameter: "first", measure: "there", values: listHeads },
    controls: [],
    chart: { name: (region) => `${String(region)} is first` },
    headline: headlines.firstInList,
    holds: (of) =>
      of("there") > 1.05 * of("there", { first: "Sydney" }) && of("there") > 1.05 * of("there", { first: "Virginia" }),
  },
  "idle-start": {
    title: "An idle start",
    question: "Does an idle start slow Canada down?",
    claim:
      "Writes from Canada are slower after an idle start than without one. That its place in the host list is to blame remains a conjecture.",
    over: {
      parameter: "idle",
      measure: "there",
      values: [0, 5, 15, 30, 60],
      by: "whose",
      among: ["Canada", "Virginia"],
    },
    controls: [],
    headline: headlines.idleStart,
    holds: (of) =>
      of("there", { idle: 0 }) < 0.93 * of("there") &&
      of("there") > 1.05 * of("there", { whose: "Virginia" }) &&
      of("there", { idle: 0 }) < 1.05 * of("there", { idle: 0, whose: "Virginia" }),
  },
  "random-ties": {
    title: "Ties broken at random",
    question: "Does it help to break ties at random?",
    claim:
      "If replicas choose at random among equally good peers, Canada's writes seem a little faster, but the intervals overlap.",
    at: { whose: "Canada" },
    over: { parameter: "ties", measure: "there" },
    controls: [],
    headline: headlines.randomTies,
    holds: (of) => of("there", { ties: "random" }) < 0.96 * of("there"),
  },
  "one-replica": {
    title: "One replica per region",
    question: "How much does learning owe to neighbours?",
    claim: "With one replica per region there is less to learn. Learning gains about half as much as with three.",
    over: { parameter: "replicas", measure: "visibility", by: "strategy", among: ["uniform", "annealing"] },
    controls: [],
    chart: { colours: strategyHues },
    headline: headlines.oneReplica,
    holds: (of) => {
      const gain = (replicas: number): number =>
        1 - of("visibility", { replicas }) / of("visibility", { replicas, ...uniform });
      return Math.abs(gain(1) / gain(3) - 0.5) < 0.15;
    },
  },
  "uneven-load": {
    title: "An uneven workload",
    question: "Do habits outlast the workload that taught them?",
    claim:
      "Replicas that learn while only one region is busy do no better than random choice once all regions write alike.",
    at: { incident: "busy", where: "Virginia" },
    over: {
      parameter: "incident",
      measure: "visibility",
      values: ["none", "busy"],
      by: "strategy",
      among: ["uniform", "annealing"],
    },
    controls: ["where"],
    chart: {
      name: (value, at) => (value === "annealing" ? "Learned peers" : workloadChart.name(value, at)),
      colours: strategyHues,
    },
    headline: headlines.unevenLoad,
    holds: (of) =>
      of("visibility") > 0.98 * of("visibility", uniform) &&
      of("visibility", steadyLoad) < 0.85 * of("visibility", { ...steadyLoad, ...uniform }),
  },
  "busy-client": {
    title: "One heavy user",
    question: "Can exploring curb the pull of a heavy user?",
    claim:
      "When only Virginia is busy, replicas that seldom explore call it far more often. Replicas that make half their calls at random hardly do.",
    at: { incident: "busy", where: "Virginia" },
    over: {
      parameter: "strategy",
      measure: "attention",
      values: ["annealing", "epsilon-5"],
      by: "incident",
      among: ["none", "busy"],
    },
    controls: [],
    chart: workloadChart,
    headline: headlines.busyClient,
    holds: (of) =>
      of("attention") > 3.5 * of("attention", steadyLoad) &&
      of("attention", curious) < 1.5 * of("attention", { ...curious, ...steadyLoad }),
  },
  "keeping-up": {
    title: "More exploration on a shifting workload",
    question: "What helps when the workload shifts?",
    claim:
      "After a spell with one busy client, which moves from Canada to Virginia, replicas that make half their calls at random spread writes sooner than those that explore ever less.",
    at: { incident: "moving", where: "Virginia" },
    over: {
      parameter: "strategy",
      measure: "visibility",
      values: ["annealing", "epsilon-5"],
      by: "incident",
      among: ["none", "moving"],
    },
    controls: [],
    chart: workloadChart,
    headline: headlines.keepingUp,
    holds: (of) =>
      of("visibility", curious) < 0.85 * of("visibility") &&
      of("visibility", { ...curious, ...steadyLoad }) > 0.95 * of("visibility", steadyLoad),
  },
  "moving-client": {
    title: "The busy client moves",
    question: "Do the replicas follow a busy client?",
    claim:
      "When the busy client moves from Canada to Virginia, other regions soon call Virginia about twice as often. When it moves to distant Sydney, hardly any of them adapt.",
    at: { incident: "moving", where: "Virginia" },
    over: { parameter: "where", measure: "calls", values: ["Virginia", "Sydney"] },
    controls: [],
    chart: {
      name: (region) => `The client moves to ${String(region)}`,
      y: { title: "Calls to that region, a minute later" },
    },
    headline: headlines.movingClient,
    holds: (of) => Math.abs(of("calls") - 2) < 0.5 && Math.abs(of("calls", { where: "Sydney" }) - 1) < 0.25,
  },
  "world-changes": {
    title: "Higher latency to one region",
    question: "Do the replicas learn to avoid a slow region?",
    claim:
      "Latency to Virginia increases fivefold. The other regions then call it about half as often as they would have.",
    at: { incident: "far", where: "Virginia" },
    picture: incidentPicture,
    controls: ["where"],
    holds: (of) => Math.abs(of("attention") / of("attention", steadyLoad) - 0.55) < 0.1,
  },
  forgetting: {
    title: "Learning with a moving average",
    question: "What does a short memory cost?",
    claim:
      "Replicas that weight recent sessions more are slower. When there are few new writes, they forget which peers were good.",
    over: { parameter: "memory", measure: "visibility" },
    controls: [],
    headline: headlines.forgetting,
    holds: (of) => of("visibility", { memory: "steady" }) > 1.1 * of("visibility"),
  },
  money: {
    title: "Fewer intercontinental sessions",
    question: "Can a reward cut calls between continents?",
    claim:
      "If intercontinental sessions earn a lower reward, there are less than half as many of them, and writes spread about as fast as before.",
    at: { reward: "money" },
    over: { parameter: "reward", measure: "crossing", values: ["authors", "money"] },
    controls: [],
    headline: headlines.money,
    holds: (of) =>
      of("crossing") < 0.5 * of("crossing", { reward: "authors" }) &&
      Math.abs(of("visibility") / of("visibility", { reward: "authors" }) - 1) < 0.07,
  },
  "cheap-network": {
    title: "The network that saves money",
    question: "What does a thrifty network look like?",
    claim:
      "If intercontinental sessions earn a lower reward, the replicas form continental clusters with few links between them.",
    at: { reward: "money" },
    picture: costPicture,
    controls: [],
    holds: (of) => of("crossing") < 0.5 * of("crossing", { reward: "authors" }),
  },
  "stale-reads": {
    title: "A reward for recent writes",
    question: "Can a reward reduce stale reads?",
    claim: "If recent writes earn a higher reward, fewer reads are stale.",
    at: { reward: "fresh" },
    over: { parameter: "reward", measure: "stale", values: ["authors", "fresh"] },
    controls: [],
    headline: headlines.staleReads,
    holds: (of) => of("stale") < 0.97 * of("stale", { reward: "authors" }),
  },
  together: {
    title: "Objects edited together",
    question: "Can a reward keep related objects together?",
    claim:
      "A reward for receiving both objects of a pair makes no measurable difference to the gap between them. It only makes a few replicas popular.",
    at: { reward: "pairs" },
    over: { parameter: "reward", measure: "gap", values: ["authors", "pairs"] },
    controls: [],
    headline: headlines.together,
    holds: (of) =>
      Math.abs(of("gap") / of("gap", { reward: "authors" }) - 1) < 0.1 &&
      of("popular") > 2 * of("popular", { reward: "authors" }),
  },
  shapes: {
    title: "Network topologies",
    question: "Which topology spreads a write fastest?",
    claim:
      "A star is the fastest topology. The minimum spanning tree hardly uses any intercontinental links, but it is slow.",
    at: uniform,
    over: { parameter: "topology", measure: "visibility" },
    controls: [],
    headline: headlines.shapes,
    holds: (of) =>
      of("visibility", { topology: "star" }) < 0.6 * of("visibility") && of("crossing", { topology: "tree" }) < 5,
  },
  "hub-lost": {
    title: "Loss of the hub",
    question: "What if the hub is cut off?",
    claim:
      "If Canada, the hub of the star, is disconnected, hardly any replica receives a write. In a full mesh, nearly all still do.",
    at: { incident: "cut", ...uniform },
    over: { parameter: "topology", measure: "reached" },
    controls: [],
    headline: headlines.hubLost,
    holds: (of) => of("reached", { topology: "star" }) < 10 && of("reached") > 90,
  },
  "lost-sessions": {
    title: "Lost sessions",
    question: "Does learning still pay when sessions fail?",
    claim: "When 30 % of sessions are lost, every strategy is slower, but learning still beats random peers.",
    at: { lost: 30 },
    over: {
      parameter: "lost",
      measure: "visibility",
      values: [0, 10, 20, 30, 40],
      by: "strategy",
      among: ["uniform", "annealing"],
    },
    controls: [],
    chart: { colours: strategyHues },
    headline: headlines.lostSessions,
    holds: (of) =>
      of("visibility") > 1.2 * of("visibility", { lost: 0 }) && of("visibility") < of("visibility", uniform),
  },
  "cut-off": {
    title: "A disconnected region",
    question: "What if a whole region is cut off?",
    claim:
      "All regions suffer, because a replica that calls the disconnected region waits ten seconds for a connection. Learning replicas call it less often.",
    at: { incident: "cut" },
    over: { parameter: "strategy", measure: "visibility" },
    controls: [],
    chart: { colours: strategyHues },
    headline: headlines.cutOff,
    holds: (of) =>
      of("visibility") > 2 * of("visibility", { incident: "none" }) && of("visibility") < of("visibility", uniform),
  },
  eager: {
    title: "Shorter pauses in one region",
    question: "Does a region gain by gossiping more often?",
    claim: "If only Sydney's replicas pause a quarter as long, its writes spread only a little faster.",
    at: { where: "Sydney", whose: "Sydney", incident: "eager" },
    over: { parameter: "incident", measure: "there", values: ["none", "eager"] },
    controls: [],
    chart: { name: (incident) => (incident === "none" ? "The usual pause" : undefined) },
    headline: headlines.eager,
    holds: (of) => of("there") < of("there", steadyLoad) && of("there") > 0.9 * of("there", steadyLoad),
  },
  connection: {
    title: "The cost of opening connections",
    question: "What does it cost to open a connection?",
    claim: "Without the connection setup, random peers would take 1.7 s. The authors measured 2.36 s.",
    at: uniform,
    over: { parameter: "dial", measure: "visibility", values: [0, 0.6, 1.2, 1.8] },
    controls: [],
    headline: headlines.connection,
    holds: (of) => Math.abs(of("visibility") / 2.358 - 1) < 0.05 && of("visibility", { dial: 0 }) < 0.8 * 2.358,
  },
};
