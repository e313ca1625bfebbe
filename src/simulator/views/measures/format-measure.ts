// Formats measured values as text and as CSV.
import { formatWith } from "#base/format-number";
import { formatCsv } from "#base/csv";
import type { MeasureSeries } from "./series";

export const formatMeasure = (value: number | undefined, unit: string): string =>
  value === undefined ? "not yet" : `${formatWith(value, { maximumFractionDigits: 1 })} ${unit}`;

interface Column {
  readonly heading: string;
  readonly series: MeasureSeries;
}

/** Writes one row per state: its step, its time and the value of each measure. */
export function measuresCsv(columns: readonly Column[], times: readonly number[]): string {
  const heading = ["step", "time", ...columns.map((column) => column.heading)];
  const rows = times.map((time, state) => [state, time, ...columns.map(({ series }) => series.at(state) ?? "")]);
  return formatCsv([heading, ...rows]);
}
