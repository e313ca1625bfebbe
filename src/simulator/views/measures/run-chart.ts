// Lays out the chart of a measure, with steps on the x-axis.
import { clamp } from "#base/numbers";
import type { ChartLine } from "../exhibits/exhibit";
import { layOutLineChart, type LineChart } from "../exhibits/line-chart";
import type { Size } from "../draw/geometry";
import type { SeriesBucket } from "./series";

export interface RunChart extends LineChart {
  /** Returns the state nearest to an x position. */
  stateAt(x: number): number;
}

/** Returns how many columns fit beside the axis at 1.5 px each, the narrowest that are distinguishable. */
export const columnsForWidth = (width: number): number => Math.max(Math.floor((width - 70) / 1.5), 1);

interface RunChartInput {
  readonly columns: readonly SeriesBucket[];
  /** The run's length. */
  readonly steps: number;
  /** The paper's value. */
  readonly figure: number | undefined;
  readonly unit: string;
  readonly size: Size;
}

export function layOutRunChart({ columns, steps, figure, unit, size }: RunChartInput): RunChart {
  const last = Math.max(steps, 1);
  const published: readonly ChartLine[] =
    figure === undefined ? [] : [{ title: "Paper", from: "paper", points: [0, last].map((step) => [step, figure]) }];
  const chart = layOutLineChart(
    {
      kind: "curves",
      title: "",
      x: { title: "Step", unit: "", values: [0, last] },
      y: { title: unit, unit: "" },
      lines: [{ title: "", colour: "blue", points: stepPoints(columns) }, ...published],
    },
    size,
  );
  const left = chart.across.at(0);
  const right = chart.across.at(last);
  return {
    ...chart,
    stateAt: (x) => clamp(Math.round(((x - left) * last) / (right - left)), 0, steps),
  };
}

/** Returns the corners of a step function. A column that covers several steps spans their minimum and maximum. */
export const stepPoints = (columns: readonly SeriesBucket[]): ChartLine["points"] =>
  columns.flatMap(({ from, to, first, low, high, last }, index): ChartLine["points"] => {
    const isContinued = columns[index + 1]?.from === to;
    return [
      ...(low === high ? [first] : [first, high, low, last]).map((value) => [from, value] as const),
      [isContinued ? to : to - 1, last],
      ...(isContinued ? [] : [[to - 1, NaN] as const]),
    ];
  });
