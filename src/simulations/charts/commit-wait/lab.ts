// The cost and benefit of commit wait, by clock uncertainty, distance and number of participants.
import {
  blue,
  choiceOptions,
  type Choose,
  defineStudy,
  type Exhibit,
  orange,
  parseGuide,
  rich,
  seededChoose,
} from "../chart-kit";
import { commitWaitCsvHeaders } from "../csv-headers";
import { billPicture, hotRowPicture, isLimitedByClock } from "./bill-pictures";
import { intervalOf, intervalPicture } from "./interval-picture";
import { twoWaitsPicture } from "./picture";
import {
  commitWaitOptions,
  deployments,
  sampleTransactions,
  type Settings,
  type TransactionSample,
} from "./simulation";
import { sweepPicture, timestampsAfter } from "./sweep-picture";

const sampleCount = 500;
const uncertainties = [1, 4, 7, 10, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90, 100];
const mean = (all: readonly TransactionSample[], of: (one: TransactionSample) => number): number =>
  all.reduce((sum, one) => sum + of(one), 0) / all.length;
const meanOf =
  (of: (one: TransactionSample) => number) =>
  (settings: Settings, choose: Choose): number =>
    mean(sampleTransactions(settings, sampleCount, choose), of);

/** Table 4: mean latency of two-phase commit in ms, by number of participants. */
export const publishedLatencies: Readonly<Record<number, number>> = {
  1: 17,
  2: 24.5,
  5: 31.5,
  10: 30,
  25: 35.5,
  50: 42.7,
  100: 71.4,
  200: 150.5,
};
/** Chosen so that 2ε equals the 5 ms commit wait of the paper's microbenchmark (§5.1). */
export const benchmarkSettings = { epsilon: 2.5, where: "near", overlap: false } as const;

const isBenchmark = (settings: Settings): boolean =>
  Object.entries(benchmarkSettings).every(([id, value]) => settings[id] === value) && settings.wait === "yes";

function latencyTable(settings: Settings, seed: number): Exhibit {
  const average = (where: Settings["where"], wait: Settings["wait"]): number =>
    mean(sampleTransactions({ ...settings, where, wait }, sampleCount, seededChoose(seed)), ({ latency }) => latency);
  return {
    kind: "table",
    title: "Average write latency",
    columns: ["Replica locations", "Without commit wait", "With commit wait"],
    says: `ε = ${settings.epsilon} ms, ${sampleCount} transactions each.`,
    rows: (Object.keys(deployments) as readonly Settings["where"][]).map((where) => [
      deployments[where].title,
      ...(["no", "yes"] as const).map((wait) => `${average(where, wait).toFixed(1)} ms`),
    ]),
  };
}

export default defineStudy<Settings>({
  id: "commit-wait",
  featured: ["two-waits", "sweep", "window", "hot-row", "distance"],
  csvHeaders: commitWaitCsvHeaders,
  title: "Cost of commit wait",
  session: "s4",
  paper: "Corbett et al., “Spanner: Google’s Globally-Distributed Database”, OSDI 2012",
  summary:
    "A write waits for a majority of its group and for its timestamp to pass. Which of the two determines the latency?",
  simplifications: [
    "Transactions delay each other only if they write the same row.",
    "Each region has one replica, and leaders and clients can be in any region. Latencies are averages measured " +
      "between one cloud provider's regions in March 2018.",
    "Paxos latency is taken from Table 3. The coordinator's cost per participant, 0.4 ms, is fitted to Table 4.",
  ],
  parameters: {
    epsilon: {
      kind: "number",
      title: "Clock uncertainty ε",
      unit: "ms",
      help: "The bound on each clock's error.",
      min: 0.1,
      max: 250,
      step: 0.1,
      initial: 4,
    },
    where: {
      kind: "choice",
      title: "Replica locations",
      help: "Determines how long replication to a majority takes.",
      initial: "near",
      options: Object.entries(deployments).map(([value, { title }]) => ({ value, title })),
    },
    participants: {
      kind: "integer",
      title: "Paxos groups per transaction",
      help: "How many leaders take part in two-phase commit.",
      min: 1,
      max: 200,
      initial: 1,
    },
    wait: {
      kind: "choice",
      title: "Commit wait",
      help: "With commit wait, the client gets its answer only when the timestamp has certainly passed.",
      initial: "yes",
      options: choiceOptions(commitWaitOptions),
    },
    overlap: {
      kind: "switch",
      title: "Overlap commit wait with replication",
      initial: true,
      help: "When off, commit wait starts after the group has agreed, as Table 3 suggests.",
    },
    call: {
      kind: "integer",
      title: "Telephone call duration",
      unit: "ms",
      help: "The time from the first client's reply to the friend's write.",
      min: 0,
      max: 1000,
      initial: 0,
    },
  },
  seeds: 5,
  measures: {
    latency: {
      title: "Average write latency",
      unit: "ms",
      of: meanOf(({ latency }) => latency),
      paper: {
        figure: "17.0 to 150.5 ms",
        source: "Spanner, Table 4",
        value: (settings) => (isBenchmark(settings) ? publishedLatencies[settings.participants] : undefined),
        differs: "One constant was fitted to this table.",
      },
    },
    row: {
      title: "Writes to one hot row",
      unit: "per second",
      scale: "log",
      of: (settings, choose) => 1000 / meanOf(({ locked }) => locked)(settings, choose),
    },
    turned: {
      title: "Calls followed by a misordered timestamp",
      unit: "%",
      of: meanOf(({ turned }) => (turned ? 100 : 0)),
    },
  },
  exhibits: (settings, seed) => [latencyTable(settings, seed)],
  findings: {
    "two-waits": {
      title: "Two waits in parallel",
      question: "What does commit wait add to a write?",
      claim: "Commit wait overlaps with replication, so it costs nothing until it becomes the longer of the two.",
      at: { where: "america", epsilon: 7 },
      picture: twoWaitsPicture,
      controls: ["epsilon", "where"],
      holds: (of) =>
        of("latency") === of("latency", { wait: "no" }) && of("latency") < 200 && of("latency", { epsilon: 100 }) > 200,
    },
    interval: {
      title: "A reading with its error bound",
      question: "Does the interval contain the true time?",
      claim: "A clock that is up to ε out gives the wrong time, but TrueTime's interval still contains the true one.",
      picture: intervalPicture,
      controls: [],
      holds: () => [-4, 4].map(intervalOf).every(([from, to]) => from <= 100 && 100 <= to && to - from === 8),
    },
    sweep: {
      title: "How long must a commit wait?",
      claim: "With the worst clocks that ε allows, the next write is stamped later only after a wait of more than 2ε.",
      picture: sweepPicture,
      controls: [],
      holds: () => [0, 8, 9].map(timestampsAfter).every(([ann, ben], nth) => Math.sign(ben - ann) === nth - 1),
    },
    window: {
      title: "Less accurate clocks",
      question: "When does the wait start to show?",
      claim:
        "Across North America, raising the clock uncertainty ε from 1 ms to 20 ms hardly slows a write. Beyond about " +
        "50 ms, commit wait dominates the latency.",
      at: { where: "america", epsilon: 20 },
      over: { parameter: "epsilon", measure: "latency", by: "where", values: uncertainties },
      chart: { x: { scale: "linear" } },
      picture: billPicture,
      controls: [],
      headline: ({ value, difference, setting, settings: { where, epsilon } }) => {
        const added = value() - value({ epsilon: 1 });
        const base = { epsilon: 1 };
        const places = {
          near: "Between neighbouring datacentres",
          america: "Across North America",
          world: "Worldwide",
        };
        const uncertainty = rich`${orange(places[where], { series: where })}, an uncertainty of ${setting("epsilon")}`;
        const cost = added < 1 ? "nothing" : orange(difference({}, base));
        if (added >= 0.1 * value())
          return rich`A write must wait out the clock uncertainty, and replication hides only part of the wait. ${uncertainty} adds ${cost}.`;
        return (
          epsilon > 1 &&
          rich`A write must wait out the clock uncertainty, but slow replication hides the wait. ${uncertainty} adds ${added < 1 ? "" : "only "}${cost}.`
        );
      },
      holds: (of) =>
        Math.abs(of("latency") - of("latency", { epsilon: 1 })) < 5 &&
        of("latency") < 200 &&
        of("latency", { epsilon: 250 }) > 500,
    },
    "hot-row": {
      title: "A hot row",
      question: "How often can one row be written?",
      claim:
        "With ε = 100 ms, a row can be written only five times per second, compared with about a hundred times at 4 ms.",
      at: { epsilon: 100 },
      over: { parameter: "epsilon", measure: "row", values: [1, 2, 4, 7, 10, 15, 20, 30, 50, 70, 100, 150, 200] },
      picture: hotRowPicture,
      controls: ["where"],
      headline: ({ value, print, setting }) =>
        isLimitedByClock(value(), value({ epsilon: 4 })) &&
        rich`A clock uncertainty of ${setting("epsilon")} limits a row to ${print()} writes per second, down from ${print({ epsilon: 4 })} at ${setting("epsilon", 4)}.`,
      holds: (of) => Math.abs(of("row") - 5) < 0.1 && Math.abs(of("row", { epsilon: 4 }) - 100) < 10,
    },
    distance: {
      title: "Fifteen regions worldwide",
      question: "What does commit wait add to a worldwide write?",
      claim: "With replicas this far apart, a write takes more than 250 ms, and commit wait adds nothing.",
      at: { where: "world" },
      over: { parameter: "where", measure: "latency", by: "wait" },
      controls: ["epsilon"],
      headline: ({ value, print, difference }) => {
        const waiting = { where: "world", wait: "yes" } as const;
        const eager = { where: "world", wait: "no" } as const;
        const isHidden = value(waiting) - value(eager) < 1;
        return rich`Worldwide, a write takes ${blue(print(eager), { series: "no" })} to replicate, ${isHidden ? "so" : "and"} ${orange("commit wait", { series: "yes" })} adds ${isHidden ? "nothing" : difference(waiting, eager)}.`;
      },
      holds: (of) =>
        of("latency") > 250 &&
        of("latency") < 400 &&
        Math.abs(of("latency") - of("latency", { wait: "no" })) < 1 &&
        of("latency", { epsilon: 250 }) > of("latency", { epsilon: 250, wait: "no" }) + 100,
    },
    replication: {
      title: "What distance costs",
      claim: "Replication alone takes about 9 ms between neighbouring datacentres, and more than 250 ms worldwide.",
      at: { wait: "no" },
      over: { parameter: "where", measure: "latency" },
      chart: { y: { title: "Time to replicate a write" } },
      controls: [],
      headline: ({ print, settings }) =>
        settings.wait === "no" &&
        rich`Replicating a write takes ${print({ where: "near" })} between neighbouring datacentres, and ${print({ where: "world" })} worldwide.`,
      holds: (of) => Math.abs(of("latency", { where: "near" }) - 9.4) < 0.2 && of("latency", { where: "world" }) > 250,
    },
    "next-door": {
      title: "The paper's microbenchmark",
      claim: "With neighbouring replicas and no overlap, commit wait adds 5 ms to a 9.4 ms write, as in Table 3.",
      at: benchmarkSettings,
      over: { parameter: "participants", measure: "latency", values: [1, 2, 5, 10, 25, 50, 100, 200] },
      controls: [],
      headline: ({ print, paper, settings }) =>
        isBenchmark(settings) &&
        rich`A write to ${settings.participants === 1 ? "one Paxos group" : `${settings.participants} Paxos groups`} takes ${print()} with commit wait. The paper measured ${paper()}.`,
      holds: (of) => Math.abs(of("latency") - of("latency", { wait: "no" }) - 5) < 0.2,
    },
    calls: {
      title: "What commit wait protects",
      claim:
        "Without commit wait and with ε = 100 ms, a friend's later write can get an earlier timestamp, but only if the call takes less than 2ε.",
      at: { wait: "no", epsilon: 100, call: 20 },
      over: {
        parameter: "call",
        measure: "turned",
        values: [0, 20, 40, 60, 80, 100, 120, 140, 160, 180, 200, 250, 300],
        by: "wait",
      },
      chart: { x: { title: "Time between the two writes" }, y: { title: "Later writes with the earlier timestamp" } },
      controls: ["epsilon"],
      headline: ({ value, print, setting }) =>
        value({ wait: "no" }) > 0 &&
        value({ wait: "yes" }) === 0 &&
        rich`${orange("Without commit wait", { series: "no" })}, a write made ${setting("call")} after another seems to come first ${print({ wait: "no" })} of the time. ${blue("With it", { series: "yes" })}, that never happens.`,
      holds: (of) => of("turned") > 10 && of("turned", { call: 200 }) === 0 && of("turned", { wait: "yes" }) === 0,
    },
  },
  guide: parseGuide(`
# Two waits in parallel
A write waits for a majority to replicate it, and for its timestamp to pass, which takes [2ε](interval). When the two overlap, only
[the longer one](two-waits) matters, so with distant replicas, less accurate clocks [cost nothing at first](window).

# Contention
The row stays locked throughout commit wait, so ε directly limits the throughput of [a hot row](hot-row).

# Distance
[Replication](replication) slows with distance. Across [fifteen regions worldwide](distance), network latency hides commit wait completely. In the paper's
[microbenchmark](next-door), the replicas are close together and commit wait adds 5 ms.

# What the wait buys
Without commit wait, a transaction prompted by [a quick telephone call](calls) can get an earlier timestamp than the one
that prompted it. [Drag the wait](sweep) to find out how long it has to be.
`),
});
