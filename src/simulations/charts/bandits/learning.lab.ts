// The experiment of the season's closing article: fixed and adaptive rules for choosing a peer meet the same changes.
// It runs the same model as the “bandits” chart.
import { defineStudy, type Finding, parseGuide, type StudyMeasure } from "../chart-kit";
import { benchParameters, type BenchSettings, trialOf } from "./bench";
import { contestPicture } from "./contest-picture";
import { churnPicture, ratePicture } from "./rate-picture";
import { rewardPicture } from "./reward-picture";
import { savingOf, surpriseIds, winnersOf } from "./stored-results";
import { incidentsPicture, resultsPicture } from "./surprise-picture";

const measure = (of: "lag" | "worstLag" | "bill", title: string, unit: string): StudyMeasure<BenchSettings> => ({
  title,
  unit,
  of: (settings, _, seed) => trialOf(settings, seed)[of],
});

const fixed = { contender: "fixed" } as const;
const stopwatch = { contender: "stopwatch" } as const;
const learner = { contender: "learner" } as const;
const atlantic = { slow: "Atlantic" } as const;
const mumbai = { writers: "Mumbai" } as const;
const slowTool = { parameter: "slow", undo: "Atlantic" } as const;
const writersTool = { parameter: "writers", undo: "everywhere" } as const;

/** The lead over the fixed rule, in per cent, that neither fine achieves alone on all three meters. */
const GOAL_MARGIN = 12;

const findings: Readonly<Record<string, Finding<BenchSettings>>> = {
  "dead-heat": {
    title: "A fixed rule against a learner",
    question: "Can a learner beat a table of round trips?",
    claim: "In a world that never changes, a learner is within a few per cent of a table of round trips.",
    picture: contestPicture(["random", "fixed", "learner"], { extent: "world" }),
    controls: [],
    holds: (of) => Math.abs(of("lag") / of("lag", fixed) - 1) < 0.03,
  },
  "stale-table": {
    title: "The Atlantic clogs",
    question: "What does a fixed rule do when links slow down?",
    claim: "When the Atlantic links slow down, the fixed rule keeps using them, and its lag rises by more than half.",
    at: { ...atlantic, ...fixed },
    picture: contestPicture(["fixed"], { extent: "atlantic" }),
    controls: [],
    holds: (of) => of("lag") > 1.5 * of("lag", { slow: "nothing" }),
  },
  atlantic: {
    title: "The learner avoids slow links",
    question: "Which rule copes with slow links?",
    claim: "When the Atlantic links slow down, the learner has about a fifth less lag than the fixed rule.",
    at: atlantic,
    picture: contestPicture(["fixed", "learner"], { extent: "atlantic", tool: slowTool }),
    controls: [],
    holds: (of) => Math.abs(of("lag") / of("lag", fixed) - 0.8) < 0.05,
  },
  stopwatch: {
    title: "A stopwatch gets most of the gain",
    question: "How much does timing the calls gain?",
    claim: "A moving average of round trips gets most of the learner's gain when the Atlantic links slow down.",
    at: { ...atlantic, ...stopwatch },
    picture: contestPicture(["fixed", "stopwatch", "learner"]),
    controls: [],
    holds: (of) => of("lag", fixed) - of("lag") > 0.7 * (of("lag", fixed) - of("lag", learner)),
  },
  mumbai: {
    title: "The writers move",
    question: "Which rule notices when the writers move?",
    claim: "When every writer moves to Mumbai, the learner adapts, and the stopwatch notices nothing.",
    at: mumbai,
    picture: contestPicture(["fixed", "stopwatch", "learner"], { extent: "world", tool: writersTool }),
    controls: [],
    holds: (of) => of("lag") < 0.85 * of("lag", fixed) && of("lag", stopwatch) === of("lag", fixed),
  },
  patched: {
    title: "A patch beats the learner",
    question: "Can a patch keep up with the learner?",
    claim: "A hand-written patch that follows the writers has less lag than the learner.",
    at: { ...mumbai, contender: "patched" },
    picture: contestPicture(["fixed", "stopwatch", "patched", "learner"]),
    controls: [],
    holds: (of) => of("lag") < 0.9 * of("lag", learner),
  },
  churn: {
    title: "Congestion that keeps moving",
    question: "Can any rule keep up with moving congestion?",
    claim: "When congestion moves every 30 seconds, the learner has over a quarter less lag than the fixed rule.",
    at: { period: "30" },
    picture: churnPicture,
    holds: () => savingOf({ period: "30" }, "learner").low > 25,
  },
  rate: {
    title: "How fast the world may change",
    question: "How fast may the world change?",
    claim: "Adapting pays less the faster congestion moves. At three changes a second, the fixed rule wins.",
    at: { period: "0.3" },
    picture: ratePicture,
    holds: () => (["stopwatch", "learner"] as const).every((rival) => savingOf({ period: "0.3" }, rival).high < 0),
  },
  "super-spreader": {
    title: "A reward that creates a hub",
    question: "When does a reward create a hub?",
    claim: "If news pays well and the writers are in one region, the learner makes a hub of it, at a much higher bill.",
    at: { ...mumbai, news: 5 },
    picture: rewardPicture("speed"),
    controls: [],
    holds: (of) => of("lag") < 0.85 * of("lag", fixed) && of("bill") > 1.4 * of("bill", fixed),
  },
  "no-hub": {
    title: "The same reward, with balanced writers",
    question: "When does a reward create a hub?",
    claim: "With writers in every region, a high reward for news raises both the bill and the lag.",
    at: { news: 5 },
    picture: rewardPicture("speed"),
    controls: [],
    holds: (of) => of("lag") > of("lag", fixed) && of("bill") > 1.4 * of("bill", fixed),
  },
  "own-reward": {
    title: "Design your own reward",
    question: "Which reward beats the fixed rule?",
    claim: "A reward for news alone is worse than the fixed rule on lag, on the bill and for the worst region.",
    at: { ...mumbai, speed: 0 },
    picture: rewardPicture("news", GOAL_MARGIN),
    controls: [],
    holds: (of) => ["lag", "bill", "worstLag"].every((meter) => of(meter) > of(meter, fixed)),
  },
  "both-fines": {
    title: "A reward that meets the goal",
    question: "Which reward beats the fixed rule?",
    claim: "With small fines for both time and money, the learner is well ahead of the fixed rule on all three meters.",
    at: { ...mumbai, speed: 0.5, money: 2 },
    picture: rewardPicture("news", GOAL_MARGIN),
    controls: [],
    holds: (of) => ["lag", "bill", "worstLag"].every((meter) => of(meter) < (1 - GOAL_MARGIN / 100) * of(meter, fixed)),
  },
  thrift: {
    title: "A fine for crossing an ocean",
    question: "What does a fine for crossing an ocean achieve?",
    claim: "With a fine for calls between continents, the learner beats the fixed rule on both the bill and the lag.",
    at: { ...mumbai, money: 4 },
    picture: rewardPicture("news"),
    controls: [],
    holds: (of) => ["lag", "bill", "worstLag"].every((meter) => of(meter) < of(meter, fixed)),
  },
  "five-surprises": {
    title: "Five surprises",
    question: "What happens in each surprise?",
    claim: "Five incidents were invented after the rules had been fixed, without knowledge of them.",
    at: { surprise: "cable", ...fixed },
    picture: incidentsPicture,
    holds: () => surpriseIds.length === 5,
  },
  surprises: {
    title: "Who survives a surprise",
    claim: "The learner is best or tied for best in four of five surprises. The stopwatch beats it in the fifth.",
    picture: resultsPicture,
    holds: () => surpriseIds.filter((surprise) => winnersOf({ surprise }).includes("learner")).length === 4,
  },
  bench: {
    title: "Wreck the world yourself",
    question: "Which rule copes best with your trouble?",
    premise: "Three hand-written rules and a learner face the same trouble. The less the replicas lag, the better.",
    claim: "With Virginia slow and the writers in Tokyo, every adaptive rule beats the fixed one.",
    at: { slow: "Virginia", writers: "Tokyo" },
    picture: contestPicture(["fixed", "stopwatch", "patched", "learner"], {
      extent: "world",
      tool: { parameter: "slow", undo: "nothing" },
    }),
    controls: ["slow", "writers"],
    holds: (of) =>
      (["stopwatch", "patched", "learner"] as const).every((contender) => of("lag", { contender }) < of("lag", fixed)),
  },
};

const guide = `
# Four rules
Each replica ranks the regions, and calls the first few most often. A fixed rule and a learner [are level](dead-heat)
until [the Atlantic clogs](atlantic), and then [a stopwatch](stopwatch) gets most of the learner's gain. When [the
writers move](mumbai), only the learner notices, but [a patch](patched) beats it.

Adapting stops paying when [the world changes too fast](rate). The rules also met [five surprises](surprises) that they
were not designed for.

# The reward
Paying for news [creates a hub](super-spreader), unless [the writers are spread out](no-hub). A fine [cuts the
bill](thrift). [Design your own reward](own-reward), see [one that works](both-fines), or [change the world](bench).
`;

export default defineStudy<BenchSettings>({
  id: "learning",
  partOf: "bandits",
  title: "Rule or learner",
  session: "closing",
  paper: "Our own experiment, on the network of Bengfort et al., “Anti-Entropy Bandits”, ICDCS 2018",
  summary: "A fixed rule, a moving average and a learner choose peers in a changing world. Which has the least lag?",
  simplifications: [
    "Every message takes the mean time measured between its regions. The faults and workloads are invented.",
    "A replica can answer any number of calls at once, which flatters hubs.",
    "A write that has not arrived five seconds after the end of the run counts as arriving then.",
    "A line on the map is as thick as its share of the calls, except that a bad link is drawn twice as thick.",
  ],
  parameters: benchParameters,
  findings,
  seeds: 2,
  chartSeeds: 10,
  guide: parseGuide(guide),
  measures: {
    lag: measure("lag", "Replication lag", "s"),
    worstLag: measure("worstLag", "Replication lag in the worst region", "s"),
    bill: measure("bill", "Calls between continents", "per second"),
  },
});
