// How often users see results that a stronger consistency model would forbid. After Lu et al., “Existential
// Consistency”, SOSP 2015, and the TAO paper.
import { choiceOptions, defineStudy, memoizeRun, orange, parseGuide, rich, seededChoose } from "../chart-kit";
import { existentialCsvHeaders } from "../csv-headers";
import { type ConsistencyGuarantee, findAnomalies } from "./checker";
import { measuredPicture, trace } from "./measured-picture";
import { readsPerVisit, sampleStaleVisit, staleWindowSeconds, type StoreSettings } from "./store";

const guarantees: Readonly<Record<ConsistencyGuarantee, string>> = {
  linearizable: "Linearizability",
  region: "Read-after-write within a region",
  cluster: "Read-after-write within a cluster",
  sequential: "Sequential consistency",
};
type Settings = {
  readonly guarantee: ConsistencyGuarantee;
  readonly lag: number;
  readonly writes: number;
  readonly sticky: number;
  readonly slack: number;
  readonly skew: number;
};

/** From a talk on the paper: 3 billion requests to 7 million objects in 12 days. */
const requestsADay = 3e9 / 7e6 / 12;
const secondsPerDay = 86_400;
const visits = 1000;

/**
 * Counts the anomalies under every consistency model for one seed, so that a chart's lines share one simulation. The
 * `false` field counts false positives caused by clock skew.
 */
const countsOf = memoizeRun(({ slack, ...world }: StoreSettings & { readonly slack: number }, seed: number) => {
  const choose = seededChoose(seed);
  const counts = (Object.keys(guarantees) as ConsistencyGuarantee[]).map((guarantee) => ({
    guarantee,
    all: 0,
    false: 0,
  }));
  for (let turn = 0; turn < visits; turn++) {
    const traces = sampleStaleVisit(world, choose);
    if (!traces) continue;
    for (const count of counts) {
      const check = { guarantee: count.guarantee, merge: true, slack };
      const anomalyCount = findAnomalies(traces.recorded, check).length;
      count.all += anomalyCount;
      if (anomalyCount > 0)
        count.false += Math.max(0, anomalyCount - findAnomalies(traces.truth, { ...check, slack: 0 }).length);
    }
  }
  return counts;
});

/** Returns anomalies per million reads. Only the time just after a write is simulated, so counts are scaled down. */
function anomalyRate(
  { guarantee, slack, writes, lag, sticky, skew }: Settings,
  seed: number,
  kind: "all" | "false",
): number {
  const counts = countsOf({ lag, sticky, skew: skew / 1000, slack: slack / 1000 }, seed);
  const found = counts.find((count) => count.guarantee === guarantee)?.[kind] ?? 0;
  const share = (((requestsADay * writes) / 100) * staleWindowSeconds({ lag })) / secondsPerDay;
  return (1e6 * share * found) / (visits * readsPerVisit);
}

/** The trace's share of writes in per cent, rounded as the setting is. */
const tracedWrites = Math.round(1000 / trace.requestsPerWrite) / 10;
const measuredRate = (1e6 * trace.anomalies) / trace.reads;

const lags = [0, 0.25, 0.5, 1, 2, 3, 4];
const y = { title: "Stale results" };

export default defineStudy<Settings>({
  id: "existential",
  featured: ["rare", "merged", "sticky", "whole"],
  csvHeaders: existentialCsvHeaders,
  title: "Consistency anomalies",
  session: "s3",
  paper: "Lu et al., “Existential Consistency: Measuring and Understanding Consistency at Facebook”, SOSP 2015",
  summary:
    "Users read from caches in three regions. A checker counts the reads that a stronger consistency model would not allow.",
  simplifications: [
    "The first chart shows the paper's own counts (Table 3). The others come from a model with the trace's share of writes (§3.3) and the lag in the TAO paper (§8).",
    "There are three regions with three cache clusters each. One reader in ten is the writer, and each reads three times within a few seconds.",
    "All objects are equally popular, and a write does not attract extra reads as it would for news. The model finds about a thirtieth of the measured anomalies, so rely on its trends and not on its rates.",
  ],
  seeds: 10,
  parameters: {
    guarantee: {
      kind: "choice",
      title: "Consistency model",
      help: "A read that violates this model is an anomaly.",
      initial: "linearizable",
      options: choiceOptions(guarantees),
    },
    lag: {
      kind: "number",
      title: "Replication lag",
      unit: "× TAO's lag",
      help: "TAO's lag is below one second 85 % of the time.",
      min: 0,
      max: 10,
      step: 0.25,
      initial: 1,
    },
    writes: {
      kind: "number",
      title: "Share of writes",
      unit: "% of requests",
      help: "The paper's trace has one write in 450 requests.",
      min: 0.1,
      max: 10,
      step: 0.1,
      initial: tracedWrites,
    },
    sticky: {
      kind: "integer",
      title: "Reads from the user's usual cluster",
      unit: "%",
      help: "The remaining reads go to a random cluster.",
      min: 0,
      max: 100,
      initial: 99,
    },
    slack: {
      kind: "integer",
      title: "Checker's skew tolerance",
      unit: "ms",
      help: "The checker orders two operations only if they are at least this far apart.",
      min: 0,
      max: 500,
      initial: 35,
    },
    skew: {
      kind: "integer",
      title: "Maximum clock skew",
      unit: "ms",
      help: "The largest difference between two servers' clocks.",
      min: 0,
      max: 200,
      initial: 35,
    },
  },
  measures: {
    anomalies: {
      title: "Anomalies",
      unit: "per million reads",
      of: (settings, _, seed) => anomalyRate(settings, seed, "all"),
      paper: {
        figure: "0.0004 % of reads",
        source: "abstract, p. 1; for vertices, against a linearizable store",
        differs: "In the model, reads do not cluster around writes.",
        value: ({ guarantee, lag, writes, sticky }) =>
          guarantee === "linearizable" && lag === 1 && writes === tracedWrites && sticky === 99 ? 4 : undefined,
      },
    },
    false: {
      title: "False anomalies",
      unit: "per million reads",
      of: (settings, _, seed) => anomalyRate(settings, seed, "false"),
    },
  },
  findings: {
    rare: {
      title: "A few anomalies per million reads",
      question: "How often does a cache give a stale answer?",
      premise:
        "A read is stale if it misses a write that has already finished. The red bars count anomalies in a sample of Facebook's reads.",
      claim:
        "Facebook found about four anomalies per million reads, a lower bound. That is far more than replication lag would cause if reads were spread evenly.",
      picture: measuredPicture,
      over: { parameter: "lag", measure: "anomalies", values: lags },
      chart: { y },
      controls: [],
      holds: (of) => of("anomalies") > measuredRate / 45 && of("anomalies") < measuredRate / 20,
    },
    writes: {
      title: "More writes",
      claim: "Twice as many writes cause twice as many anomalies.",
      over: { parameter: "writes", measure: "anomalies", values: [0.1, 0.2, 0.4, 0.6, 0.8, 1] },
      chart: { y, x: { scale: "linear" } },
      controls: ["guarantee"],
      headline: ({ value, print, settings }) =>
        value({ writes: 2 * settings.writes }) > value() &&
        rich`In the model, doubling the share of writes raises the anomalies from ${print()} to ${print({ writes: 2 * settings.writes })} per million reads.`,
      holds: (of) => Math.abs(of("anomalies", { writes: 2 * tracedWrites }) / of("anomalies") - 2) < 0.01,
    },
    sticky: {
      title: "Users who stay with one cluster",
      claim:
        "Users who always read from the same cluster never see data go back in time, but users who switch clusters do.",
      at: { guarantee: "sequential", sticky: 50 },
      over: {
        parameter: "sticky",
        measure: "anomalies",
        by: "guarantee",
        among: ["linearizable", "sequential"],
        values: [0, 25, 50, 75, 90, 100],
      },
      chart: { y, name: (guarantee) => (guarantee === "sequential" ? "Data goes back in time" : "Any stale read") },
      controls: ["lag"],
      headline: ({ value, print }) => {
        const sequential = { guarantee: "sequential" } as const;
        return (
          value(sequential) > 0 &&
          rich`Users who switch clusters see ${orange("data go back in time", { series: "sequential" })} in ${print(sequential)} reads per million. For those who stay with one, it is ${print({ ...sequential, sticky: 100 })}.`
        );
      },
      holds: (of) =>
        of("anomalies") > 0 &&
        of("anomalies", { sticky: 100 }) === 0 &&
        of("anomalies", { guarantee: "linearizable", sticky: 100 }) > 0,
    },
    slack: {
      title: "False anomalies from clock skew",
      claim:
        "This store has no lag, so every read is correct. A checker that makes no allowance for clock skew still reports anomalies.",
      at: { lag: 0, slack: 0 },
      over: { parameter: "slack", measure: "anomalies", values: [0, 5, 10, 20, 35, 50, 100] },
      chart: { y: { title: "Anomalies reported" } },
      controls: ["skew"],
      headline: ({ value, print, setting, settings }) =>
        settings.lag === 0 &&
        value() > 0 &&
        rich`Every read here is correct, yet a checker that allows ${settings.slack === 0 ? "nothing" : `only ${setting("slack")}`} for clock skew reports ${print()} anomalies per million.`,
      holds: (of) => of("anomalies") > 0 && of("anomalies") === of("false") && of("anomalies", { slack: 35 }) === 0,
    },
  },
  guide: parseGuide(`
# What counts as an anomaly
A read is anomalous if no order of the operations that the consistency model allows can explain it. Facebook found
[a few anomalies per million reads](rare). The authors attribute that low rate to [rare writes](writes) and to locality
(§3.3), and suspect that sensitive applications avoid the weakly consistent store (§5.1).

# Weaker models
Weaker guarantees are violated less often. Users who [stick to one cluster](sticky) see their own operations in order at
no extra cost.

# Clock skew
The trace is timestamped by servers whose clocks disagree. The checker must [allow for that skew](slack), so it misses
anomalies that fall within its tolerance, and the published figure is a lower bound.
`),
});
