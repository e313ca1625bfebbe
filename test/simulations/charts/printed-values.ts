// Reads a line or bar chart as a person would, from its texts and geometry alone, and compares it with the samples.
import { mean } from "#base/numbers";
import type { FindingChart } from "#simulator/lab-kit/charts/finding-chart";
import type { CurveSamples } from "#simulator/lab-kit/charts/study-curves";
import { type Mark, flattenMarks, type Marks, type TextMark } from "#simulator/views/draw/marks";
import { type ChartSubject, plainText } from "#simulator/views/draw/rich-text";
import { measureText } from "#simulator/views/draw/text-metrics";
import type { ExhibitOf } from "#simulator/views/exhibits/exhibit";

interface Reading {
  readonly value: number;
  /** The most by which rounding can have changed it. */
  readonly error: number;
}

const multipliers: Readonly<Record<string, number>> = { million: 1e6, billion: 1e9, trillion: 1e12 };

/** Parses "89 ms", "17 %", "1 in 12 million", "2.5 × 10⁻⁶" or "twice". */
function read(text: string, unit = ""): Reading | undefined {
  const plain = text.replace("twice", "2").replace(/(?: × )?10([⁻⁰¹²³⁴-⁹]+)/, (all, power: string) => {
    return `${all.startsWith(" ") ? "" : "1"}e${power.normalize("NFKD").replace("−", "-")}`;
  });
  const [, odds, digits, word = "", symbol] =
    /^(1 in )?(-?[\d,.]+(?:e-?\d+)?)(?: ([a-z]+illion))?(\u00A0\S+|×| times)?$/.exec(plain) ?? [];
  if (digits === undefined) return undefined;
  const number = Number(digits.replaceAll(",", "")) * (multipliers[word] ?? 1);
  if (odds) return { value: 1 / number, error: 0.051 / number };
  const size = Math.abs(number);
  const error = size < 10 || size >= 1e6 || symbol === " times" ? 0.051 * size : Math.max(0.5, 0.0051 * size);
  const scale = unit === "probability" || unit === "share of all" ? 0.01 : 1;
  return { value: number * scale, error: error * scale };
}

const agrees = (reading: Reading | undefined, value: number, slack = 0): boolean =>
  reading !== undefined && Math.abs(reading.value - value) <= reading.error + slack + 1e-12 * Math.abs(value);

function meanAt({ question: { over, by }, numbers }: CurveSamples, { series, x = "" }: ChartSubject): number {
  const samples = numbers[by && series !== undefined ? by.values.indexOf(series) : 0]?.[over.values.indexOf(x)] ?? [];
  return samples.length === 0 ? NaN : mean(samples);
}

const textsOf = (marks: readonly Mark[]): readonly TextMark[] => marks.filter((mark) => mark.kind === "text");

/** Checks that each value is nearest to a dot which both the axis and the samples put at that value. */
function checkCurves({ y, lines }: ExhibitOf<"curves">, marks: readonly Mark[], samples: CurveSamples): string[] {
  const texts = textsOf(marks);
  const isLog = texts.some(({ text, x }) => x === 0 && plainText(text).endsWith("scale"));
  const ticks = texts
    .filter(({ align }) => align === "end")
    .map((tick) => ({ y: tick.y, value: read(plainText(tick.text), y.unit)?.value ?? NaN }))
    .filter(({ value }) => !isLog || value > 0);
  const first = ticks[0];
  const last = ticks.at(-1);
  const valueAt = (at: number): number => {
    if (!first || !last || first === last) return NaN;
    const share = (at - first.y) / (last.y - first.y);
    return isLog ? first.value * (last.value / first.value) ** share : first.value + (last.value - first.value) * share;
  };
  const stops = marks.flatMap((mark) => (mark.kind === "slider" ? mark.stops : []));
  const dots = marks.filter((mark) => mark.kind === "circle");
  return texts.flatMap((label) => {
    const printed = plainText(label.text);
    const reading = label.halo && label.bold && label.colour !== "bright" ? read(printed, y.unit) : undefined;
    // A line's name may be a number too.
    if (!reading || lines.some(({ title }) => title === printed)) return [];
    const away = (dot: { x: number; y: number }): number =>
      Math.hypot(
        Math.max(Math.abs(dot.x - label.x) - measureText(printed, label) / 2, 0),
        Math.max(Math.abs(dot.y - label.y) - (label.size ?? 0) / 2, 0),
      );
    const least = Math.min(...dots.map(away));
    const isOwn = (dot: { x: number; y: number }): boolean => {
      const x = stops.find((stop) => Math.abs(stop.x - dot.x) < 0.1)?.value ?? "";
      const series = samples.question.by?.values ?? [""];
      const onAxis =
        (isLog && reading.value === 0) ||
        agrees(reading, valueAt(dot.y), Math.abs(valueAt(dot.y + 0.2) - valueAt(dot.y)));
      return onAxis && series.some((one) => agrees(reading, meanAt(samples, { series: one, x })));
    };
    return least < 34 && dots.some((dot) => away(dot) <= least + 0.2 && isOwn(dot))
      ? []
      : [`“${printed}” is not the value of the dot beside it`];
  });
}

/** Checks that each bar's value is that of the name above it, and that its length is in proportion. */
function checkBars({ bars, unit }: ExhibitOf<"bars">, marks: readonly Mark[], samples: CurveSamples): string[] {
  const texts = textsOf(marks);
  const means = samples.numbers.flat().flatMap((one) => (one.length === 0 ? [] : [mean(one)]));
  const rects = marks.filter((mark) => mark.kind === "rect");
  const perPixel = Math.max(...means.map(Math.abs)) / Math.max(...rects.map(({ width }) => width));
  return rects.flatMap(({ y, width, height }) => {
    const label = texts.find((one) => one.x > 0 && Math.abs(one.y - y - height / 2) < 0.1);
    const printed = plainText(label?.text ?? "");
    const name = plainText(texts.findLast((one) => one.x === 0 && one.y <= y + height / 2)?.text ?? "").replace(
      "…",
      "",
    );
    const reading = read(printed, unit);
    const isNamed = bars.some((bar, at) => bar.label?.includes(name) && agrees(reading, means[at] ?? NaN));
    const length = reading && { ...reading, value: Math.abs(reading.value) };
    return isNamed && agrees(length, width * perPixel, 2 * perPixel)
      ? []
      : [`“${printed}” is not the value of “${name}”`];
  });
}

/** Checks that each number in the headline follows from its points, and that the chart prints those points. */
function checkHeadline({ headline, exhibit }: FindingChart, marks: readonly Mark[], samples: CurveSamples): string[] {
  const unit = exhibit.kind === "bars" ? exhibit.unit : exhibit.y.unit;
  const texts = textsOf(marks)
    .filter(({ colour }) => colour !== "muted")
    .map(({ text }) => plainText(text));
  return headline.flatMap(({ text, cites }) => {
    if (!cites) return [];
    if (cites.kind === "paper")
      return texts.some((one) => one.endsWith(`Authors: ${text}`)) ? [] : [`The paper's “${text}” is not marked`];
    const means = cites.points.map((point) => meanAt(samples, point));
    const shown = means.map((value) => texts.map((one) => read(one, unit)).find((one) => agrees(one, value)));
    const [a = NaN, b = NaN] = means;
    const isRight = {
      value: agrees(read(text, unit), a),
      ratio: agrees(read(text), a / b),
      difference: agrees(read(text, unit), a - b, (shown[0]?.error ?? 0) + (shown[1]?.error ?? 0)),
    }[cites.kind];
    return [
      ...(isRight ? [] : [`The headline's “${text}” does not follow from ${means.join(" and ")}`]),
      ...(shown.includes(undefined) ? [`The chart does not print the value behind “${text}”`] : []),
    ];
  });
}

/** Lists the numbers, on the chart or in its headline, that disagree with the point that they are attached to. */
export function findMisprints(chart: FindingChart, drawn: Marks, samples: CurveSamples): readonly string[] {
  const { exhibit } = chart;
  const marks = flattenMarks(drawn);
  return [
    ...(exhibit.kind === "bars" ? checkBars(exhibit, marks, samples) : checkCurves(exhibit, marks, samples)),
    ...checkHeadline(chart, marks, samples),
  ];
}
