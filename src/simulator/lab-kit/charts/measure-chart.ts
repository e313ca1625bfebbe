// Charts a measure against a parameter: curves for a numeric parameter and bars for a choice, with confidence intervals
// and published values. The *cursor* marks the parameter's current value.
import { inflectUnit } from "#base/format-number";
import type { ParameterValue } from "#simulator/kernel/model";
import type { Hue } from "#simulator/views/draw/colours";
import type { ChartBar, ChartLine, ExhibitOf } from "#simulator/views/exhibits/exhibit";
import type { Parameter } from "../lab";

export interface MeasuredPoint {
  readonly value: ParameterValue;
  /** Undefined if there are no samples. */
  readonly mean: number | undefined;
  readonly band?: readonly [low: number, high: number] | undefined;
  /** The published value at this point. */
  readonly paper?: number | undefined;
  /** A bar's own name and colour. */
  readonly name?: string | undefined;
  readonly colour?: Hue | undefined;
  /** Whether a line chart prints this value, or the published one, even away from the cursor. */
  readonly isMarked?: boolean;
  readonly isPaperMarked?: boolean;
}

interface MeasuredLine {
  /** Empty if this is the only line. */
  readonly title: string;
  readonly colour?: Hue | undefined;
  readonly points: readonly MeasuredPoint[];
}

export interface MeasuredCurves {
  readonly measure: { readonly title: string; readonly unit: string; readonly scale?: "linear" | "log" };
  readonly over: Parameter;
  readonly lines: readonly MeasuredLine[];
  /** The parameter's current value. */
  readonly current?: ParameterValue | undefined;
}

export function measureChart({ measure, over, lines, current }: MeasuredCurves): ExhibitOf<"curves" | "bars"> {
  const { unit, scale = "linear" } = measure;
  // The bars' names continue the parameter's title, as in “Who wins: the larger number”.
  if (over.kind === "choice" || over.kind === "switch") {
    return {
      kind: "bars",
      title: measure.title,
      says: `${over.title}:`,
      unit,
      bars: lines.flatMap((line) => barsOf(over, line)),
    };
  }
  const title = `${measure.title} vs. ${over.title}`;
  const x = {
    title: over.title,
    unit: over.unit ?? "",
    scale: needsLogAxis(over) ? ("log" as const) : ("linear" as const),
  };
  return {
    kind: "curves",
    title,
    x,
    y: { title: measure.title, unit, scale },
    lines: labelOnePaperPoint(lines.flatMap(curvesOf), current),
    ...(typeof current === "number" && { here: current }),
  };
}

const joinNonEmpty = (...parts: readonly string[]): string => parts.filter((part) => part !== "").join(", ");

const barsOf = (over: Parameter, { title, points }: MeasuredLine): readonly ChartBar[] =>
  points.flatMap(({ value, mean, band, paper, name, colour }): readonly ChartBar[] =>
    mean === undefined
      ? []
      : [
          {
            name: joinNonEmpty(formatParameterValue(over, value), title),
            label: name ?? `${over.kind === "switch" ? `${over.title}: ` : ""}${formatParameterValue(over, value)}`,
            ...(title !== "" && { series: title }),
            ...(colour && { colour }),
            value: mean,
            tint: title,
            ...(band && { interval: band }),
            ...(paper !== undefined && { paper }),
          },
        ],
  );

function curvesOf({ title, colour, points: places }: MeasuredLine): readonly ChartLine[] {
  const points = places.flatMap(({ value, mean, band }) =>
    mean === undefined ? [] : [{ at: Number(value), mean, band }],
  );
  const paper = places.flatMap((point) =>
    point.paper === undefined ? [] : [[Number(point.value), point.paper] as const],
  );
  const valuesOf = (some: readonly MeasuredPoint[]): readonly number[] => some.map(({ value }) => Number(value));
  const simulated: ChartLine = {
    title: title || (paper.length > 0 ? "Simulation" : ""),
    points: points.map(({ at, mean }) => [at, mean] as const),
    ...(points.some(({ band }) => band) && { intervals: points.map(({ band }) => band) }),
    marked: valuesOf(places.filter(({ isMarked }) => isMarked)),
    ...(colour && { colour }),
  };
  if (paper.length === 0) return [simulated];
  const marked = valuesOf(places.filter(({ isPaperMarked }) => isPaperMarked));
  return [
    simulated,
    { title: title === "" ? "Paper" : `Paper: ${title}`, from: "paper", points: paper, apart: true, marked },
  ];
}

/** Labels the published point nearest to the cursor, unless one is labelled already. */
function labelOnePaperPoint(lines: readonly ChartLine[], current: ParameterValue | undefined): readonly ChartLine[] {
  const published = lines.filter(({ from }) => from === "paper");
  if (published.some(({ marked = [] }) => marked.length > 0)) return lines;
  // Avoid the point at the cursor, which already has a label.
  const offset = (x: number): number => (x === current ? Number.MAX_VALUE : Math.abs(x - Number(current ?? 0)));
  const [nearest] = published
    .flatMap((line) => line.points.map(([x]) => ({ line, x })))
    .toSorted((a, b) => offset(a.x) - offset(b.x));
  return lines.map((line) => (line === nearest?.line ? { ...line, marked: [nearest.x] } : line));
}

/** Whether the range spans at least two orders of magnitude, and so gets a logarithmic axis. */
export const needsLogAxis = (parameter: Parameter): boolean =>
  (parameter.kind === "integer" || parameter.kind === "number") &&
  parameter.min > 0 &&
  parameter.max / parameter.min >= 100;

/** Formats a parameter's value: a choice's title, "on" or "off", or a number with its unit. */
export function formatParameterValue(parameter: Parameter, value: ParameterValue | undefined): string {
  if (parameter.kind === "choice")
    return parameter.options.find((option) => option.value === value)?.title ?? String(value);
  if (parameter.kind === "switch") return value === true ? "on" : "off";
  const unit = parameter.unit === undefined ? "" : ` ${inflectUnit(value, parameter.unit)}`;
  return `${typeof value === "number" ? value.toLocaleString("en") : String(value)}${unit}`;
}
