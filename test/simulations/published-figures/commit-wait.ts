import study, { benchmarkSettings, publishedLatencies } from "#simulations/charts/commit-wait/lab";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { evaluateStudy } from "#test/support/evaluate-study";
import type { Figure } from "./figure";

const latency = (at: Readonly<Record<string, number | string>>): number =>
  evaluateStudy(study, "latency", resolveStudySettings(study, { ...benchmarkSettings, ...at }));

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const commitWait: readonly Figure[] = [
  {
    what: "A write without commit wait, one replica, in ms",
    source: "Spanner, Table 3, row 1D",
    published: 9.4,
    ours: () => latency({ wait: "no" }),
    within: { share: 0.02 },
    differs: "It does not: how long agreement takes was read off this row.",
  },
  {
    what: "The same with commit wait, in ms",
    source: "Spanner, Table 3, row 1",
    published: 14.4,
    ours: () => latency({}),
    within: { share: 0.02 },
    differs: "ε is not published for this measurement; 2.5 ms fits the 5 ms of waiting that §5.1 names.",
  },
  ...Object.entries(publishedLatencies).map(([participants, published]): Figure => ({
    what: `Two-phase commit, ${participants} participants, mean in ms`,
    source: "Spanner, Table 4",
    published,
    ours: () => latency({ participants: Number(participants) }),
    within: { share: 0.26 },
    differs:
      "One constant, what a participant costs the coordinator, was fitted to this table; beyond 100 the paper's grows faster.",
  })),
];
