// Gives a chart's headline, the sentence above it, access to the plotted values. A headline has no other source of
// results, so it cannot disagree with the chart.
import type { ParameterValue } from "#simulator/kernel/model";
import type { Citation, ChartSubject, Headline, Span } from "#simulator/views/draw/rich-text";
import { type ValueFormat, writeNumber } from "#simulator/views/exhibits/value-format";
import { intervalsOverlap } from "../sweeps/estimate";
import type { MeasuredPoint } from "./measure-chart";

/**
 * Each function finds a data point by the settings that differ from the current ones, which must be those of the
 * chart's x-axis or series: `print({ epsilon: 1 })`. Without an argument, it uses the current settings. Reading a data
 * point that is not plotted makes the chart fall back to a neutral headline.
 */
export interface ChartReader<P> {
  readonly settings: P;
  /** Returns a data point's value, so that the headline can test whether its claim holds. */
  readonly value: (at?: Partial<P>) => number;
  /**
   * Returns whether the confidence intervals of two data points are disjoint. A headline that asks must say what it
   * found. Otherwise it gives way to “No measurable difference” if it compares two points whose intervals overlap.
   */
  readonly differs: (at: Partial<P>, base: Partial<P>) => boolean;
  /** Formats a data point's value as the chart does: "89 ms". A unit that is a word, not a symbol, is omitted. */
  readonly print: (at?: Partial<P>) => readonly Span[];
  /** Prints the published value at a point. */
  readonly paper: (at?: Partial<P>) => readonly Span[];
  /** Prints one value divided by another, to two digits: "300 times". */
  readonly times: (at: Partial<P>, base: Partial<P>) => readonly Span[];
  /** Prints one printed value minus another: "4 ms". */
  readonly difference: (at: Partial<P>, base: Partial<P>) => readonly Span[];
  /** Prints a numeric setting with its unit, or a choice's title: "20 ms". */
  readonly setting: (id: keyof P & string, value?: ParameterValue) => string;
}

/**
 * Writes a headline, or returns false or undefined if its claim does not hold for these results. It is declared as a
 * method so that the type of the settings can be erased.
 */
export type HeadlineWriter<P> = { write(chart: ChartReader<P>): Headline | false | undefined }["write"];

type Settings = Readonly<Record<string, ParameterValue>>;

export interface DrawnPoint extends ChartSubject, Pick<MeasuredPoint, "mean" | "band" | "paper"> {}

export type PointPair = readonly [DrawnPoint, DrawnPoint];

interface WrittenHeadline {
  readonly headline: Headline;
  /** Two points that the headline compares, although it has not allowed for their overlapping intervals. */
  readonly tie: PointPair | undefined;
}

export interface DrawnChart {
  readonly settings: Settings;
  /** The ids of the settings along the x-axis and across the series. */
  readonly over: string;
  readonly by: string | undefined;
  readonly points: readonly DrawnPoint[];
  readonly format: ValueFormat;
  readonly setting: ChartReader<Settings>["setting"];
}

class MissingPoint extends Error {}

/** Returns text that records which data points it was computed from, so that the chart can label them. */
export const citing = (text: string, kind: Citation["kind"], ...points: readonly ChartSubject[]): readonly Span[] => [
  {
    text,
    cites: {
      kind,
      points: points.map(({ series, x }) => ({
        ...(series !== undefined && { series }),
        ...(x !== undefined && { x }),
      })),
    },
  },
];

/** Returns the end of a sentence that has compared two values, which is empty if they differ measurably. */
export const tieClause = (differs: boolean): string => (differs ? "" : ", which is no measurable difference");

function formatRatio(ratio: number): string {
  const rounded = Number(ratio.toPrecision(2));
  return rounded === 2 ? "twice" : `${writeNumber(rounded)} times`;
}

/** Returns the pairs that a headline compares: those of its ratios and differences, and any two printed values. */
function comparedPairs(headline: Headline, points: readonly DrawnPoint[]): readonly PointPair[] {
  const pointsOf = (subjects: readonly ChartSubject[]): readonly DrawnPoint[] =>
    points.filter((point) => subjects.some(({ x, series }) => x === point.x && series === point.series));
  const citations = headline.flatMap(({ cites }) => cites ?? []);
  const printed = citations.flatMap((citation) => (citation.kind === "value" ? citation.points : []));
  return [printed, ...citations.map((citation) => citation.points)]
    .map(pointsOf)
    .flatMap((group) => group.flatMap((one, at) => group.slice(at + 1).map((other) => [one, other] as const)));
}

/** Returns the writer's headline, or undefined if the writer returns none or reads a data point that is not plotted. */
export function writeHeadline(write: HeadlineWriter<Settings>, chart: DrawnChart): WrittenHeadline | undefined {
  const { settings, over, by, points, format, setting } = chart;
  const known = (value: number | undefined): number => {
    if (value === undefined || !Number.isFinite(value)) throw new MissingPoint();
    return value;
  };
  const find = (at: Partial<Settings> = {}): DrawnPoint => {
    const stray = Object.keys(at).find((id) => id !== over && id !== by);
    if (stray !== undefined) throw new Error(`A headline cannot vary “${stray}”, which its chart does not plot.`);
    const wanted = { ...settings, ...at };
    const point = points.find(({ x, series }) => x === wanted[over] && (by === undefined || series === wanted[by]));
    if (!point) throw new MissingPoint();
    return point;
  };
  const value = (at?: Partial<Settings>): number => known(find(at).mean);
  const tested: PointPair[] = [];
  const isUntestedTie = ([one, other]: PointPair): boolean =>
    intervalsOverlap(one.band, other.band) && !tested.some((pair) => pair.includes(one) && pair.includes(other));
  try {
    const headline = write({
      settings,
      setting,
      value,
      differs(at, base) {
        tested.push([find(at), find(base)]);
        return value(at) !== value(base) && !intervalsOverlap(find(at).band, find(base).band);
      },
      print: (at) => citing(format.value(value(at)), "value", find(at)),
      paper: (at) => citing(format.value(known(find(at).paper)), "paper", find(at)),
      times: (at, base) => citing(formatRatio(known(value(at) / value(base))), "ratio", find(at), find(base)),
      difference: (at, base) =>
        citing(format.value(format.round(value(at)) - format.round(value(base))), "difference", find(at), find(base)),
    });
    return headline ? { headline, tie: comparedPairs(headline, points).find(isUntestedTie) } : undefined;
  } catch (error) {
    if (error instanceof MissingPoint) return undefined;
    throw error;
  }
}
