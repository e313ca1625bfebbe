// Charts the downtime after a leader crash against the randomisation of election timeouts.
import { type Choose, defineStudy, parseGuide, rich } from "../chart-kit";
import { electionsCsvHeaders } from "../csv-headers";
import { alwaysOverlap, majoritiesPicture, majoritySize } from "./majorities-picture";
import { sampleDowntime, type Settings, timeLimitMs } from "./simulation";

const trials = 200;
/**
 * Returns the downtime at this rank among the sorted trials. Stops early once enough have timed out to determine the
 * result.
 */
function downtimeAtRank(rank: number, settings: Settings, choose: Choose): number {
  const times: number[] = [];
  let undecided = 0;
  while (times.length < trials && undecided < trials - rank) {
    const time = sampleDowntime(settings, choose);
    times.push(time);
    if (time === timeLimitMs) undecided++;
  }
  return undecided < trials - rank ? (times.toSorted((a, b) => a - b)[rank] ?? NaN) : timeLimitMs;
}

const spreads = [0, 1, 2, 3, 5, 7, 10, 15, 25, 35, 50, 75, 100];

export default defineStudy<Settings>({
  id: "elections",
  csvHeaders: electionsCsvHeaders,
  title: "Leader election time",
  session: "s2",
  paper: "Ongaro, “Consensus: Bridging Theory and Practice”, Stanford 2014",
  summary:
    "The leader has crashed, and the other servers must elect a new one. A few milliseconds of randomness in their timeouts determine how long that takes.",
  simplifications: [
    "Every remaining server can win. In the dissertation, some had shorter logs and could not.",
    "The dissertation gives a broadcast time of 15 ms but no one-way delay. A delay of 2.4 ms reproduces its figures.",
    `An election that is still undecided after ${timeLimitMs / 1000} s counts as ${timeLimitMs / 1000} s.`,
  ],
  parameters: {
    spread: {
      kind: "integer",
      title: "Timeout randomisation",
      unit: "ms",
      help: "Each election timeout is extended by a random amount, up to this limit.",
      min: 0,
      max: 300,
      initial: 5,
    },
    least: {
      kind: "integer",
      title: "Minimum election timeout",
      unit: "ms",
      help: "The shortest time that a follower waits for a heartbeat.",
      min: 10,
      max: 1000,
      initial: 150,
    },
    round: {
      kind: "integer",
      title: "Broadcast time",
      unit: "ms",
      help: "The time from requesting votes to receiving the replies.",
      min: 1,
      max: 100,
      initial: 15,
    },
    way: {
      kind: "number",
      title: "One-way delay of a vote request",
      unit: "ms",
      help: "Until the request arrives, other servers may time out too and split the vote.",
      min: 0.1,
      max: 50,
      most: ({ round }) => Number(round) / 2,
      step: 0.1,
      initial: 2.4,
    },
    servers: { kind: "integer", title: "Servers", help: "Including the crashed leader.", min: 3, max: 15, initial: 5 },
  },
  seeds: 5,
  measures: {
    median: {
      title: "Median election time",
      unit: "ms",
      scale: "log",
      of: (settings, choose) => downtimeAtRank(trials / 2, settings, choose),
      paper: {
        figure: "287 ms",
        source: "Ongaro, §9.3",
        differs: "The one-way delay was fitted to this figure.",
        value: ({ least, spread, round, servers }) =>
          least === 150 && spread === 5 && round === 15 && servers === 5 ? 287 : undefined,
      },
    },
    longest: {
      title: `Longest of ${trials} elections`,
      unit: "ms",
      scale: "log",
      of: (settings, choose) => downtimeAtRank(trials - 1, settings, choose),
    },
  },
  findings: {
    chance: {
      title: "Five milliseconds of randomness",
      question: "How much randomness does an election need?",
      claim:
        "With identical timeouts, every server stands at once and the vote keeps splitting. A few milliseconds of randomness are enough to elect a leader.",
      over: { parameter: "spread", measure: "median", values: [0, 1, 2, 3, 4, 5, 7, 10, 15, 20, 25] },
      chart: { y: { title: `Median time to elect a leader, up to ${timeLimitMs / 1000} s` } },
      controls: ["servers"],
      headline: ({ value, print, setting }) =>
        value({ spread: 0 }) === timeLimitMs &&
        value() < timeLimitMs &&
        rich`With identical timeouts, there is still no leader after ${print({ spread: 0 })}. With ${setting("spread")} of randomness, one is elected in ${print()}.`,
      holds: (of) => of("median", { spread: 0 }) === timeLimitMs && of("median") < 400,
    },
    worst: {
      title: "More randomness shortens the tail",
      claim:
        "With 5 ms of randomness, the slowest of 200 elections takes more than a second. With 50 ms, it takes less than half a second.",
      at: { spread: 50 },
      over: { parameter: "spread", measure: "longest", values: spreads },
      controls: ["servers"],
      headline: ({ value, print, setting }) =>
        value() < value({ spread: 5 }) &&
        rich`Raising the randomness from ${setting("spread", 5)} to ${setting("spread")} cuts the slowest election from ${print({ spread: 5 })} to ${print()}.`,
      holds: (of) => of("longest") < 500 && of("longest", { spread: 5 }) > 1000,
    },
    hasty: {
      title: "Shorter timeouts",
      claim:
        "With timeouts of 12 to 24 ms, a new leader is elected in about 35 ms. The timeout cannot fall much further, because it must leave time to collect the votes.",
      at: { least: 12, spread: 12 },
      over: { parameter: "least", measure: "median", values: [10, 12, 15, 20, 30, 50, 75, 100, 150] },
      chart: { x: { scale: "linear" }, y: { scale: "linear" } },
      controls: ["round"],
      headline: ({ value, print, setting }) =>
        value() < value({ least: 150 }) &&
        rich`Cutting the timeout from ${setting("least", 150)} to ${setting("least")} elects a new leader in ${print()} instead of ${print({ least: 150 })}.`,
      holds: (of) => of("median") > 25 && of("median") < 45 && of("median", { least: 150 }) > 3 * of("median"),
    },
    majorities: {
      title: "Two majorities always meet",
      premise: "One loop holds the servers that voted, and the other those that a new leader asks.",
      claim: "Any two groups of three servers out of five share a member. Two groups of two need not.",
      picture: majoritiesPicture,
      holds: () => alwaysOverlap(majoritySize) && !alwaysOverlap(majoritySize - 1),
    },
  },
  guide: parseGuide(`
# Split votes
A follower that hears no heartbeat before its election timeout expires stands for election. It wins if its vote requests arrive before the other servers
time out too. Otherwise the vote may split, and everyone waits for another timeout.
# Randomised timeouts
Raft therefore picks each timeout at random. [A few milliseconds of randomness](chance) make a winner likely, and [a wider range](worst) makes long elections rare.
# Shorter timeouts
[Shorter timeouts](hasty) detect a crash sooner. Below the broadcast time, however, candidates abandon elections that they were about to win.

# Why there is only one winner
A leader needs the votes of a majority, and [two majorities always meet](majorities).
`),
});
