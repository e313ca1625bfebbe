// Shows what the replicas have learned as a matrix, and their reward over time.
import { cloudRegions, type Exhibit } from "../chart-kit";
import { type Settings, toExperiment } from "./settings";
import { BanditSimulation } from "./simulation";

/** Returns sessions between regions as a percentage of the initiating region's, indexed `[from][to]` in host order. */
function sessionShares(
  { regions, tally: { chosen } }: BanditSimulation,
  order: readonly number[],
): readonly (readonly number[])[] {
  const size = regions.length;
  const sums = order.map(() => order.map(() => 0));
  chosen.forEach((times, index) => {
    const row = sums[order.indexOf(regions[Math.floor(index / size)] ?? 0)];
    const column = order.indexOf(regions[index % size] ?? 0);
    if (row) row[column] = (row[column] ?? 0) + times;
  });
  return sums.map((row) => {
    const all = row.reduce((sum, times) => sum + times, 0);
    return row.map((times) => Math.round((1000 * times) / Math.max(1, all)) / 10);
  });
}

/** Returns the moving average over 20 values, as in the authors' reward plots. */
function movingAverage(values: readonly number[]): readonly (readonly [number, number])[] {
  let sum = 0;
  return values.flatMap((value, index) => {
    sum += value - (values[index - 20] ?? 0);
    return index < 20 || index % 10 > 0 ? [] : [[index, sum / 20] as const];
  });
}

export function exhibits(settings: Settings, seed: number): readonly Exhibit[] {
  const experiment = toExperiment(settings);
  const run = new BanditSimulation(experiment, seed).run();
  const { order } = experiment;
  const names = order.map((regionIndex) => cloudRegions[regionIndex]?.name ?? "");
  const chosen = sessionShares(run, order);
  return [
    {
      kind: "matrix",
      title: "Sessions of each region (%)",
      rows: names,
      columns: names,
      unit: "%",
      cells: chosen,
      says: "Each row shows the partners of one region, in per cent of its sessions. The diagonal is the region itself.",
    },
    {
      kind: "curves",
      title: "Total reward of all replicas",
      says: "Mean over 20 sessions. It falls when there are fewer new writes.",
      x: { title: "Session", unit: "" },
      y: { title: "Reward", unit: "" },
      lines: [{ title: "All replicas", points: movingAverage(run.tally.earned.slice(0, -20)) }],
    },
  ];
}
