// Compares rebuild orders after a mass disk failure, while more disks keep failing. In f4 (Muralidhar et al., OSDI
// 2014), coordinator nodes schedule rebuilds to minimise the likelihood of data loss (§5.3). The rates come from the
// paper's drill and its bad batch of disks.
import { blue, choiceOptions, defineStudy, formatNumber, orange, parseGuide, rich } from "../chart-kit";
import { rebuildOrderCsvHeaders } from "../csv-headers";

type Settings = {
  readonly gone: number;
  readonly speed: number;
  readonly life: number;
  readonly order: "turn" | "urgent";
};
const blocks = 14;
const parity = 4;
const daysMax = 1000;
/**
 * The integration step, in days. It starts small because, with priorities, the first hours matter most. Halving it
 * changes the results by less than 5%.
 */
const stepAfter = (days: number): number => 0.0005 + 0.002 * days;

/** Returns the distribution of stripes by number of missing blocks. The last entry is data loss. */
function initialDamage(share: number): number[] {
  const stripes = [(1 - share) ** blocks];
  for (let missing = 1; missing <= parity; missing++) {
    stripes.push(((stripes[missing - 1] ?? 0) * (blocks - missing + 1) * share) / (missing * (1 - share)));
  }
  return [...stripes, 1 - stripes.reduce((sum, one) => sum + one, 0)];
}

const missingIn = (stripes: readonly number[]): number =>
  stripes.slice(0, -1).reduce((sum, share, missing) => sum + share * missing, 0);

/** Rebuilds `budget` blocks per stripe, on average. */
function rebuild(stripes: number[], budget: number, order: Settings["order"]): void {
  const share = Math.min(1, budget / Math.max(missingIn(stripes), 1e-12));
  let left = budget;
  // Without priorities, every missing block is equally likely to be rebuilt.
  const moves = stripes.slice(0, -1).map((stripeShare, missing) => stripeShare * missing * share);
  for (let missing = parity; missing > 0; missing--) {
    const moved = order === "urgent" ? Math.min(stripes[missing] ?? 0, left) : (moves[missing] ?? 0);
    left -= moved;
    stripes[missing] = (stripes[missing] ?? 0) - moved;
    stripes[missing - 1] = (stripes[missing - 1] ?? 0) + moved;
  }
}

/** Returns the share of stripes lost during the repair, and the days until the repair is nearly complete. */
function recovery({ gone, speed, life, order }: Settings): { readonly lost: number; readonly days: number } {
  const stripes = initialDamage(gone / 100);
  const initialLoss = stripes.at(-1) ?? 0;
  let days = 0;
  while (days < daysMax && missingIn(stripes) > 1e-3 * blocks) {
    const step = stepAfter(days);
    days += step;
    for (let missing = parity; missing >= 0; missing--) {
      const fails = ((stripes[missing] ?? 0) * (blocks - missing) * step) / life;
      stripes[missing] = (stripes[missing] ?? 0) - fails;
      stripes[missing + 1] = (stripes[missing + 1] ?? 0) + fails;
    }
    rebuild(stripes, (blocks * speed * step) / 100, order);
  }
  return { lost: (stripes.at(-1) ?? 0) - initialLoss, days };
}

const prioritised = { order: "urgent" } as const;
const inTurn = { order: "turn" } as const;

export default defineStudy<Settings>({
  id: "rebuild-order",
  partOf: "cell-years",
  csvHeaders: rebuildOrderCsvHeaders,
  title: "Rebuild order",
  session: "s3",
  paper: "Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014, §5.3, §6.4 and §7",
  summary: "Many disks have failed at once, and more fail during the repair. Which blocks should be rebuilt first?",
  simplifications: [
    "Stripes have ten data blocks and four parity blocks. The model tracks fractions of all stripes rather than individual ones.",
    "Failures are detected immediately, and the rebuilders have no other work.",
    "The paper says that coordinator nodes schedule rebuilds, but not how.",
  ],
  parameters: {
    gone: {
      kind: "number",
      title: "Initially failed disks",
      unit: "% of all disks",
      help: "They are spread over all racks.",
      min: 1,
      max: 20,
      step: 1,
      initial: 5,
    },
    speed: {
      kind: "number",
      title: "Rebuild speed",
      unit: "% of the cell per day",
      help: "About 0.3 in the paper's drill: two of 210 hosts in three days.",
      min: 0.1,
      max: 5,
      step: 0.1,
      initial: 0.3,
    },
    life: {
      kind: "integer",
      title: "Average disk lifetime during the repair",
      unit: "days",
      help: "608 days corresponds to an annual failure rate of 60 %, as in the paper's bad batch.",
      min: 100,
      max: 40_000,
      initial: 608,
    },
    order: {
      kind: "choice",
      title: "Rebuild order",
      help: "Which missing blocks are rebuilt first.",
      initial: "urgent",
      options: choiceOptions({ turn: "No priority", urgent: "Most damaged stripes first" }),
    },
  },
  measures: {
    lost: {
      title: "Stripes lost during the repair",
      unit: "share of all",
      scale: "log",
      exact: true,
      of: (settings) => recovery(settings).lost,
    },
    days: { title: "Repair time", unit: "days", exact: true, of: (settings) => recovery(settings).days },
  },
  findings: {
    urgent: {
      title: "Most damaged stripes first",
      question: "Which stripes should be rebuilt first?",
      claim:
        "Rebuilding the most damaged stripes first cuts losses more than a hundredfold for the same amount of work.",
      over: { parameter: "gone", measure: "lost", by: "order" },
      controls: ["speed"],
      headline: ({ value, times }) =>
        value(inTurn) > 1.2 * value(prioritised) &&
        rich`Rebuilding ${blue("in any order", { series: "turn" })} loses ${times(inTurn, prioritised)} as much data as rebuilding ${orange("the most damaged stripes first", { series: "urgent" })}.`,
      holds: (of) =>
        of("lost", { order: "turn" }) > 100 * of("lost") &&
        Math.abs(of("days", { order: "turn" }) - of("days")) < 0.1 * of("days"),
    },
    faster: {
      title: "Priority or speed?",
      claim:
        "A repair without priorities loses more stripes than a prioritised one, even if it runs sixteen times as fast.",
      over: { parameter: "speed", measure: "lost", by: "order", values: [0.1, 0.2, 0.3, 0.5, 0.7, 1, 1.5, 2, 3, 4, 5] },
      chart: { x: { scale: "log" } },
      controls: ["gone"],
      headline: ({ value, times, settings }) => {
        const fastest = { ...inTurn, speed: 5 };
        return (
          settings.speed < 5 &&
          value(fastest) > 1.1 * value(prioritised) &&
          rich`Even at ${formatNumber(Number((5 / settings.speed).toPrecision(2)))} times the speed, a repair ${blue("without priorities", { series: "turn" })} loses ${times(fastest, prioritised)} as much as ${orange("one with them", { series: "urgent" })}.`
        );
      },
      holds: (of) => of("lost", { order: "turn", speed: 5 }) > of("lost"),
    },
  },
  guide: parseGuide(`
# Priority
A stripe that is missing one block can wait, but one that is missing four is a single failure away from data loss.
[Rebuilding the most damaged stripes first](urgent) saves far more data for the same work.

# Speed
[Faster repair](faster) helps too, but it competes with users' reads for disk bandwidth.
`),
});
