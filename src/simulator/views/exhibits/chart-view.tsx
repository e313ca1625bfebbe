// Renders a line or bar chart in a simulation's list of tables and charts.
import type { JSX } from "preact";
import { clamp } from "#base/numbers";
import { MarksView } from "../draw/marks-view";
import { layOutBarChart } from "./bar-chart";
import type { SvgExhibitProps } from "./exhibit-props";
import { layOutLineChart } from "./line-chart";

export function ChartView({ exhibit, width, height: offered, label }: SvgExhibitProps<"curves" | "bars">): JSX.Element {
  const natural = exhibit.kind === "bars" ? 30 + 52 * exhibit.bars.length : clamp(width * 0.62, 260, 400);
  const size = { width, height: offered ?? natural };
  const { marks, height } =
    exhibit.kind === "bars" ? layOutBarChart(exhibit, size) : { ...size, ...layOutLineChart(exhibit, size) };
  return <MarksView marks={marks} size={{ width, height }} label={label} />;
}
