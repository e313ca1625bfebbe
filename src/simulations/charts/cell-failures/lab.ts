// How many disks, hosts or racks in one cell can fail before BLOBs become unavailable, and the load on the survivors.
// After f4 (Muralidhar et al., OSDI 2014), §6.3, §6.4 and Figure 14.
import { choiceOptions, defineStudy, formatCount, orange, parseGuide, rich } from "../chart-kit";
import { cellFailuresCsvHeaders } from "../csv-headers";
import { dataBlocks, parityBlocks } from "../stripe-parameters";

/** §6.4: 30 disks per host, 15 hosts per rack and 14 racks. */
const componentCounts = { disks: 30 * 15 * 14, hosts: 15 * 14, racks: 14 } as const;
/** Returns the number of components in a cell, which has one rack per block of a stripe. */
const componentCount = ({ what, data, parity }: Pick<Settings, "what" | "data" | "parity">): number =>
  (componentCounts[what] / componentCounts.racks) * (data + parity);
const titles = { disks: "Disks", hosts: "Hosts", racks: "Racks" } as const;
type Settings = {
  readonly what: keyof typeof componentCounts;
  readonly failed: number;
  readonly luck: "worst" | "chance" | "best";
  readonly data: number;
  readonly parity: number;
  readonly load: number;
};

/** The binomial tail: P(at least `minFailures` blocks are missing), each independently with probability `share`. */
function binomialTail(minFailures: number, blocks: number, share: number): number {
  let sum = 0;
  let probability = (1 - share) ** blocks;
  for (let failures = 0; failures < minFailures; failures++) {
    sum += probability;
    probability *= ((blocks - failures) * share) / ((failures + 1) * (1 - share));
  }
  return 1 - sum;
}

/**
 * Returns the fraction of BLOBs that are unavailable, because their block is missing and the stripe cannot be decoded.
 * Each failed rack removes exactly one block of every stripe. As in the paper, the worst case concentrates failures on
 * the fewest stripes, data blocks first; the best case fails rack by rack, parity blocks first.
 */
function unavailableFraction({ what, failed, luck, data, parity }: Settings): number {
  const racks = data + parity;
  const share = failed / componentCount({ what, data, parity });
  if (failed <= parity) return 0;
  switch (luck) {
    case "worst":
      return Math.min(1, (share * racks) / data);
    case "best":
      return Math.max(0, (share * racks - parity) / data);
    case "chance":
      return what === "racks" || share === 1 ? share : share * binomialTail(parity, racks - 1, share);
  }
}

/** Returns the reads per second on each surviving disk. Reading a lost block reads every other block of its stripe. */
const readsPerSurvivingDisk = ({ what, failed, data, parity, load: perTerabyte }: Settings): number => {
  const share = failed / componentCount({ what, data, parity });
  return perTerabyte * 4 * (1 + share * (data + parity - 1));
};

const evenlySpaced = (max: number, steps: number): readonly number[] =>
  Array.from({ length: steps + 1 }, (_, step) => Math.round((max * step) / steps));
const published: Readonly<Record<Settings["what"], Readonly<Record<number, number>>>> = {
  disks: { 450: 0, 3200: 0.5 },
  hosts: { 32: 0 },
  racks: { 7: 0.5 },
};

const y = { title: "Unavailable data" };

export default defineStudy<Settings>({
  id: "cell-failures",
  partOf: "cell-years",
  csvHeaders: cellFailuresCsvHeaders,
  title: "Storage cell failures",
  session: "s3",
  paper: "Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014",
  summary:
    "How many disks, hosts or racks can fail at once before BLOBs become unavailable, and how much extra load do the survivors carry?",
  simplifications: [
    "The cell has one rack for each block of a stripe, and enough stripes for averages to apply.",
    "Copies in other datacentres are ignored.",
    "All BLOBs are read equally often.",
  ],
  parameters: {
    what: {
      kind: "choice",
      title: "Failed components",
      help: "A rack has 15 hosts, each with 30 disks.",
      initial: "disks",
      options: choiceOptions(titles),
    },
    failed: {
      kind: "integer",
      title: "Number of failures",
      help: "The number of components that are down at the same time.",
      min: 0,
      max: componentCount({ what: "disks", data: 20, parity: 10 }),
      initial: 1000,
      most: (others) => componentCount(others as Settings),
    },
    luck: {
      kind: "choice",
      title: "Distribution of failures",
      help: "Which stripes and blocks the failures hit.",
      initial: "chance",
      options: choiceOptions({ worst: "Worst case", chance: "Random", best: "Best case" }),
    },
    data: dataBlocks,
    parity: { ...parityBlocks, max: 10 },
    load: {
      kind: "number",
      title: "Read load",
      unit: "reads/s per TB",
      help: "The paper's busiest rack served 3.5, and its busiest disk 8.5 (§6.3).",
      min: 0.5,
      max: 20,
      step: 0.5,
      initial: 3.5,
    },
  },
  measures: {
    unavailable: {
      title: "Unavailable BLOBs",
      unit: "share of all",
      exact: true,
      of: unavailableFraction,
      paper: {
        figure: "the first after 450 disks or 32 hosts, half after 3,200 disks or 7 racks",
        source: "f4, §6.4, Figure 14",
        value: ({ what, failed, luck, data, parity }) =>
          luck === "chance" && data === 10 && parity === 4 ? published[what][failed] : undefined,
      },
    },
    load: { title: "Read load per surviving disk", unit: "reads/s", exact: true, of: readsPerSurvivingDisk },
  },
  findings: {
    disks: {
      title: "Disk failures",
      claim:
        "With 450 of the 6,300 disks failed at random, almost every BLOB is still available. Even with 3,200 failed disks, half are.",
      at: { failed: 3200 },
      over: {
        parameter: "failed",
        measure: "unavailable",
        by: "luck",
        values: [...evenlySpaced(componentCounts.disks, 14), 3200]
          .filter((failed) => failed !== 3150)
          .toSorted((a, b) => a - b),
      },
      chart: { x: { title: "Failed disks" }, y },
      controls: ["parity"],
      headline: ({ value, print, setting, settings }) => {
        const few = { failed: 450, luck: "chance" } as const;
        const random = { luck: "chance" } as const;
        return (
          settings.what === "disks" &&
          value(random) > value(few) &&
          rich`With 450 disks ${orange("failed at random", { series: "chance" })}, ${print(few)} of the data is unavailable. With ${setting("failed")}, it is ${print(random)}.`
        );
      },
      holds: (of) => of("unavailable", { failed: 450 }) < 0.001 && Math.abs(of("unavailable") - 0.5) < 0.02,
    },
    racks: {
      title: "Rack failures",
      claim:
        "Four racks can fail without harm. A fifth makes more than a third of all BLOBs unavailable, because every " +
        "stripe is then missing five blocks.",
      at: { what: "racks", failed: 5 },
      over: { parameter: "failed", measure: "unavailable", by: "luck" },
      chart: { x: { title: "Failed racks" }, y },
      controls: ["parity"],
      headline: ({ value, print, settings: { what, failed, parity } }) =>
        what === "racks" &&
        value({ luck: "chance" }) > 0 &&
        rich`Losing ${formatCount(parity, "rack")} makes ${print({ failed: parity, luck: "chance" })} of the data unavailable, but losing ${String(failed)} makes ${print({ luck: "chance" })} unavailable.`,
      holds: (of) => of("unavailable", { failed: 4 }) === 0 && of("unavailable") > 1 / 3,
    },
    parity: {
      title: "One more parity block",
      claim: "With 1,000 failed disks, a fifth parity block would cut the number of unavailable BLOBs by two thirds.",
      over: { parameter: "parity", measure: "unavailable" },
      chart: { y },
      controls: ["failed"],
      headline: ({ value, print, setting, settings: { what, parity } }) =>
        value({ parity: parity + 1 }) < value() &&
        rich`With ${setting("failed")} ${what} down, one more parity block cuts the unavailable data from ${print()} to ${print({ parity: parity + 1 })}.`,
      holds: (of) => Math.abs(of("unavailable") / of("unavailable", { parity: 5 }) - 3) < 0.5,
    },
    load: {
      title: "Load on the remaining disks",
      claim:
        "With a third of the disks down, each remaining disk serves five times its usual reads, close to its limit of 80 per second.",
      at: { failed: 2100 },
      over: { parameter: "failed", measure: "load", values: evenlySpaced(componentCounts.disks, 14) },
      chart: { x: { title: "Failed disks" } },
      controls: ["load"],
      headline: ({ print, setting, settings: { what, failed } }) =>
        failed > 0 &&
        rich`With ${setting("failed")} ${what} down, each remaining disk must serve ${print()} reads a second instead of ${print({ failed: 0 })}.`,
      holds: (of) => Math.abs(of("load") / of("load", { failed: 0 }) - 5) < 0.5 && of("load") > 70 && of("load") < 80,
    },
  },
  guide: parseGuide(`
# Random and worst-case failures
A BLOB is unavailable when its own block is missing and fewer than ten blocks of its stripe remain. If [disks](disks)
fail at random, it takes hundreds of failures to affect many BLOBs; in the worst case, five can make some unavailable.
[Rack failures](racks) show the code's limit directly: four do no harm, but a fifth leaves every stripe undecodable.

# The value of a parity block
[Each extra parity block](parity) improves availability, at a cost of 10% of the data size.

# Reconstruction load
Reading a lost block means reading the thirteen others in its stripe, so the surviving disks [take on more load](load)
just when there are fewer of them.
`),
});
