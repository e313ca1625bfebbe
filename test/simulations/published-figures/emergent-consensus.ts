import study from "#simulations/charts/emergent-consensus/lab";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { evaluateStudy } from "#test/support/evaluate-study";
import type { Figure } from "./figure";

const contraction = (pairing: string): number =>
  evaluateStudy(study, "contraction", resolveStudySettings(study, { pairing, nodes: 2000 }), 5);
const rounds = (nodes: number): number =>
  evaluateStudy(
    study,
    "rounds",
    resolveStudySettings(study, { method: "slush", k: 10, alpha: 8, split: 50, nodes }),
    40,
  );

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const emergentConsensus: readonly Figure[] = [
  ...(
    [
      ["each", "each node calls one other", 0.303],
      ["edges", "pairs drawn by lot", 0.368],
      ["matchings", "all in pairs, twice", 0.25],
    ] as const
  ).map(([pairing, title, published]): Figure => ({
    what: `Variance that a cycle of averaging leaves, ${title}`,
    source: "Jelasity and others, 2005: 1/(2√e), 1/e, 1/4",
    published,
    ours: () => contraction(pairing),
    within: { share: 0.05 },
    differs: "It holds for endless crowds; ours has 2000 nodes.",
  })),
  {
    what: "Rounds of Slush with 1600 nodes, as a multiple of those with 100",
    source: "Team Rocket, 2018: logarithmic, so ln 1600 / ln 100",
    published: Math.log(1600) / Math.log(100),
    ours: () => rounds(1600) / rounds(100),
    within: { amount: 0.35 },
    differs: "Part of the rounds is the same for every crowd. In proportion it would be 16.",
  },
];
