// Compares peer-selection strategies, following the published code and configuration of Bengfort et al., “Anti-Entropy
// Bandits for Geo-Replicated Consistency” (ICDCS 2018). The “anti-entropy” simulation shows the protocol itself.
import { defineStudy, memoizeRun, parseGuide, type StudyMeasure } from "../chart-kit";
import { banditsCsvHeaders } from "../csv-headers";
import { exhibits } from "./exhibits";
import { findings } from "./findings";
import { guide } from "./guide";
import { computeMetrics, type RunMetrics, visibilityByRegion } from "./measures";
import { hostRegions } from "../../protocols/anti-entropy/state";
import { parameters, regionIndex, type Settings, toExperiment } from "./settings";
import { BanditSimulation } from "./simulation";
import { lessonFindings } from "./tokyo-lesson";
import { tokyoFindings } from "./tokyo-pictures";

interface Results extends RunMetrics {
  /** The visibility latency of each region's writes, in seconds, keyed by index into `regions`. */
  readonly from: ReadonlyMap<number, number | undefined>;
}

const run = memoizeRun((settings: Settings, seed: number): Results => {
  const experiment = toExperiment(settings);
  const done = new BanditSimulation(experiment, seed).run();
  const from = new Map(
    visibilityByRegion(experiment, done).map((seconds, key) => [experiment.order[key] ?? -1, seconds]),
  );
  return { ...computeMetrics(experiment, done), from };
});
/** When all regions take part, `whose` does not affect the run, so it is omitted from the cache key. */
const resultsFor = (settings: Settings, seed: number): Results =>
  run({ ...settings, whose: settings.regions < hostRegions.length ? settings.whose : "" }, seed);

const measure = (of: keyof RunMetrics, title: string, unit: string): StudyMeasure<Settings> => ({
  title,
  unit,
  of: (settings, _, seed) => resultsFor(settings, seed)[of],
});

/** The authors' mean visibility latencies, in seconds (honu, fixtures/aerl/notebook/visibility.ipynb). */
export const publishedLatencies: Readonly<Partial<Record<Settings["strategy"], number>>> = {
  uniform: 2.358,
  "epsilon-1": 1.943,
  "epsilon-2": 1.905,
  "epsilon-5": 1.873,
  annealing: 1.885,
};

export default defineStudy<Settings>({
  id: "bandits",
  featured: ["neighbours", "be-tokyo", "slow-link", "strategies", "bench"],
  csvHeaders: banditsCsvHeaders,
  title: "Anti-Entropy Bandits",
  session: "s5",
  paper: "Bengfort et al., “Anti-Entropy Bandits for Geo-Replicated Consistency”, ICDCS 2018",
  summary: "45 replicas in 15 regions each learn which peers to talk to. How soon does a write reach all of them?",
  simplifications: [
    "Every message takes the mean time measured between its regions. Processing takes no time.",
    "The connection setup time is an assumption: with 1.2 round trips, random peers come close to the published figure.",
    "The lesson follows one of six replicas, each with a busy client. The moving average is not in the authors' code.",
  ],
  parameters,
  findings: { ...findings, ...tokyoFindings, ...lessonFindings },
  acts: { lesson: "lesson", goal: "first-impression" },
  seeds: 3,
  chartSeeds: 7,
  exhibits,
  guide: parseGuide(guide),
  measures: {
    visibility: {
      ...measure("visibility", "Time until all replicas have a write", "s"),
      paper: {
        figure: "1.87 to 2.36 s",
        source: "the authors' notebook visibility.ipynb, Table of mean latency by strategy",
        differs:
          "The authors measured for eight minutes, this simulation for one, and its connection setup time is an assumption.",
        value: (settings) => {
          const others = Object.entries(parameters).every(
            ([id, { initial }]) => id === "strategy" || settings[id as keyof Settings] === initial,
          );
          return others ? publishedLatencies[settings.strategy] : undefined;
        },
      },
    },
    there: {
      title: "Time until all replicas have a write from the region",
      unit: "s",
      of: (settings, _, seed) => resultsFor(settings, seed).from.get(regionIndex(settings.whose)) ?? NaN,
    },
    tail: measure("tail", "Time until all replicas have a write, 99th percentile", "s"),
    reached: measure("reached", "Replicas that received a write", "%"),
    stale: measure("stale", "Stale reads", "%"),
    gap: measure("gap", "Time between the arrivals of two objects edited together", "s"),
    local: measure("local", "Sessions within a region", "%"),
    crossing: measure("crossing", "Sessions between continents", "%"),
    popular: measure("popular", "Sessions with the most popular replica", "× the average"),
    calls: measure("calls", "Sessions of other regions with the affected region, one minute later", "× before"),
    attention: measure("attention", "Share of other regions' calls that go to the affected region", "%"),
    reward: measure("reward", "Total reward of all replicas", "per round of sessions"),
  },
});
