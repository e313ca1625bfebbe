import durabilityStudy from "#simulations/charts/durability/lab";
import { percentMissingAtLeast, type Settings as Durability } from "#simulations/charts/durability/model";
import cellFailuresStudy from "#simulations/charts/cell-failures/lab";
import { f4 as f4Lab } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import type { StudySettings } from "#simulator/lab-kit/charts/study";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import { evaluateStudy } from "#test/support/evaluate-study";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

/** The fraction of BLOBs that are unavailable for a given number of failed disks, hosts or racks. */
const gone: readonly (readonly [what: string, failed: number, published: number])[] = [
  ["disks", 450, 0],
  ["disks", 1000, 0.022],
  ["disks", 1800, 0.152],
  ["disks", 3200, 0.486],
  ["hosts", 109, 0.5],
  ["racks", 5, 0.36],
  ["racks", 7, 0.5],
];

const ofSchemes = (measure: string, settings: StudySettings): number =>
  evaluateStudy(durabilityStudy, measure, resolveStudySettings(durabilityStudy, settings));

/** The percentage of degraded stripes that are missing one block, two, or three or more. */
const damaged: readonly (readonly [
  what: string,
  published: number,
  within: number,
  of: (settings: Durability) => number,
])[] = [
  ["one block", 98.08, 0.2, (settings) => 100 - percentMissingAtLeast(settings, 2)],
  ["two", 1.87, 0.15, (settings) => percentMissingAtLeast(settings, 2) - percentMissingAtLeast(settings, 3)],
  ["three or more", 0.05, 0.01, (settings) => percentMissingAtLeast(settings, 3)],
];
const cluster = { life: 360, rebuild: 1, repair: "all", batch: 5 } as const;

function blocksWithFourFailures(): number {
  const lab = f4Lab as Lab;
  const scenario = scenarioOf(lab, "four-failures");
  const measure = lab.measures.find(({ id }) => id === "blocks");
  if (!measure) throw new Error("The lab f4 has no measure blocks.");
  return evaluateMeasure(measure, scenarioRun(lab, scenario), setupFor(lab, scenario)) ?? NaN;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const f4: readonly Figure[] = [
  ...gone.map(([what, failed, published]): Figure => ({
    what: `Share of BLOBs that cannot be read, ${failed} ${what} of a cell gone`,
    source: "f4, §6.4, Figure 14, read off the drawing",
    published,
    ours: () =>
      evaluateStudy(cellFailuresStudy, "unavailable", resolveStudySettings(cellFailuresStudy, { what, failed })),
    within: { amount: 0.01 },
    differs: "The paper's curve is drawn from samples, ours is exact. Its text rounds: half are gone with 3200 disks.",
  })),
  ...(
    [
      ["haystack", 3.6],
      ["double", 2.8],
      ["xor", 2.1],
    ] as const
  ).map(([scheme, published]): Figure => ({
    what: `Bytes kept for each byte, ${scheme}`,
    source: "f4, §5.4",
    published,
    ours: () => ofSchemes("overhead", { scheme }),
    within: { amount: 1e-9 },
    differs: "Ours is the same.",
  })),
  ...(
    [
      ["double", 39],
      ["xor", 87],
    ] as const
  ).map(([scheme, published]): Figure => ({
    what: `Saved against Haystack, of 65 PB, ${scheme}, PB`,
    source: "f4, §6.5",
    published,
    ours: () => ofSchemes("saved", { scheme }),
    within: { amount: 1 },
    differs:
      "The paper rounds 1 / (1 − 0.068) to 1.07. Its line with the formula says 30 and 68, its text 39 and 87; the formula gives the text's.",
  })),
  {
    what: "Blocks read for one BLOB with four failures at once",
    source: "f4, §5.5: two stripes, n = 10 of each",
    published: 20,
    ours: blocksWithFourFailures,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  ...damaged.map(([what, published, within, of]): Figure => ({
    what: `Of damaged stripes those that miss ${what}, one failure in a hundred takes 5 % of the disks along, %`,
    source: "Rashmi et al., HotStorage 2013, §2.2",
    published,
    ours: () => of(resolveStudySettings(durabilityStudy, { ...cluster, shared: 1 }) as Durability),
    within: { amount: within },
    differs:
      "How often failures come together was chosen so that the last of the three figures fits; the first two follow.",
  })),
  {
    what: "The same, three or more, if all disks fail one by one, %",
    source: "Rashmi et al., HotStorage 2013, §2.2",
    published: 0.05,
    ours: () =>
      percentMissingAtLeast(resolveStudySettings(durabilityStudy, { ...cluster, shared: 0 }) as Durability, 3),
    within: { amount: 0.035 },
    differs: "It is less than half: chance alone does not explain the published figure.",
  },
];
