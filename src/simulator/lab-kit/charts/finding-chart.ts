// Builds the chart and the headline for a *finding*, one result of a numerical simulation (`study.ts`), from its
// samples. The chart colours and labels the values that the headline mentions. The *cursor* is the vertical line at the
// current value of the x-axis setting.
import type { ParameterValue } from "#simulator/kernel/model";
import type { Hue } from "#simulator/views/draw/colours";
import { group, type Marks } from "#simulator/views/draw/marks";
import { type ChartSubject, type Citation, type Headline } from "#simulator/views/draw/rich-text";
import { layOutBarChart } from "#simulator/views/exhibits/bar-chart";
import type { ChartLine, ExhibitOf } from "#simulator/views/exhibits/exhibit";
import { describeExhibit, exhibitAsTable, type TableData } from "#simulator/views/exhibits/exhibit-table";
import { layOutLineChart } from "#simulator/views/exhibits/line-chart";
import { valueFormat } from "#simulator/views/exhibits/value-format";
import type { Size } from "#simulator/views/draw/geometry";
import { type DrawnChart, writeHeadline } from "./chart-reader";
import { requireStudyParameter } from "./evaluate-study";
import { formatParameterValue, measureChart, type MeasuredPoint } from "./measure-chart";
import { neutralHeadline } from "./neutral-headline";
import type { Finding, Study, StudySettings } from "./study";
import { type CurveRequest, type CurveSamples, measuredCurves } from "./study-curves";

export interface FindingChart {
  /** Empty until there is a result. */
  readonly headline: Headline;
  /** Whether the headline only states values, because these results do not support the finding's own. */
  readonly isNeutral: boolean;
  readonly exhibit: ExhibitOf<"curves" | "bars">;
  /** Draws the chart. The x-axis of a line chart is a slider that snaps to the plotted x values. */
  draw(size: Size): Marks;
  readonly description: string;
  readonly table: TableData;
}

/**
 * Builds the chart. `current` positions the cursor, and may differ from the samples' settings in the plotted
 * parameters. A provisional chart, whose means are still being averaged, is faint and states no cause or verdict.
 */
export function readChart(
  study: Study,
  finding: Finding<StudySettings>,
  samples: CurveSamples,
  current: StudySettings = samples.question.settings,
  isProvisional = false,
): FindingChart {
  const { over, by } = samples.question;
  const settings = settingsAtCursor(samples.question, current);
  const isOwn = samples.question.measure === finding.over?.measure && over.parameter === finding.over.parameter;
  const options = isOwn ? finding.chart : undefined;
  const measured = measuredCurves(study, samples);
  const measure = { ...measured.measure, ...options?.y };
  const isBars = measured.over.kind === "choice" || measured.over.kind === "switch";
  const nameOf = (value: ParameterValue | undefined): string | undefined =>
    value === undefined ? undefined : options?.name?.(value, settings);
  const drawn: DrawnChart = {
    settings,
    over: over.parameter,
    by: by?.parameter,
    points: measured.lines.flatMap(({ points }, line) => {
      const series = by?.values[line];
      return points.map((point) => ({ ...point, x: point.value, ...(series !== undefined && { series }) }));
    }),
    format: valueFormat(isBars ? { ...measure, scale: "linear" } : measure),
    setting: (id, value = settings[id]) =>
      formatParameterValue(requireStudyParameter(study, id), value).replace(/(?<=\d) (?=%|m?s$)/, "\u00A0"),
  };
  const written = isOwn && finding.headline && !isProvisional ? writeHeadline(finding.headline, drawn) : undefined;
  const own = written?.tie ? undefined : written?.headline;
  const axis = { isBars, title: options?.x?.title ?? measured.over.title, nameOf };
  const sentence = own ?? neutralHeadline(drawn, axis, written?.tie, isProvisional);
  const headline = colourValues(sentence, isBars, options?.colours);
  const lines = measured.lines.map(({ title, points }, line) => {
    const series = by?.values[line];
    const colour = by ? colourOf(headline, { series }) : (colourOf(headline, {}) ?? "orange");
    return {
      title: nameOf(series) ?? title,
      colour: isBars ? undefined : colour,
      points: points.map((point) => ({
        ...point,
        ...(isBars && { name: nameOf(point.value), colour: colourOf(headline, { series, x: point.value }) }),
        ...marksAt(headline, series, point.value),
      })),
    };
  });
  const plain = measureChart({ measure, over: measured.over, current: settings[over.parameter], lines });
  const assumption = options?.assumption?.(settings);
  const gap = gapOf(headline, by?.values ?? [], plain.kind === "curves" ? plain.lines : []);
  const exhibit =
    plain.kind === "bars"
      ? plain
      : {
          ...plain,
          x: { ...plain.x, ...options?.x, values: over.values.map(Number) },
          ...(options?.yMax !== undefined && { y: { ...plain.y, max: options.yMax } }),
          ...(assumption !== undefined && { assumption }),
          ...(gap && { gap }),
        };
  return {
    headline,
    isNeutral: !own,
    exhibit,
    draw(size) {
      const { marks } =
        exhibit.kind === "bars"
          ? layOutBarChart(exhibit, size)
          : layOutLineChart(withFewerDiamonds(exhibit, headline), size, over.parameter);
      return isProvisional ? group(marks, { opacity: 0.6 }) : marks;
    },
    description: describeExhibit(exhibit),
    table: exhibitAsTable(exhibit),
  };
}

function settingsAtCursor({ over, by, settings }: CurveRequest, current: StudySettings): StudySettings {
  const plotted = [over, ...(by ? [by] : [])].flatMap(({ parameter, values }) =>
    values.filter((value) => value === current[parameter]).map((value) => [parameter, value] as const),
  );
  return { ...settings, ...Object.fromEntries(plotted) };
}

/** Returns whether the headline cites a data point's simulated value, and whether it cites its published value. */
function marksAt(
  headline: Headline,
  series: ParameterValue | undefined,
  x: ParameterValue,
): Pick<MeasuredPoint, "isMarked" | "isPaperMarked"> {
  const kinds = headline.flatMap(({ cites }) =>
    cites?.points.some((point) => point.series === series && point.x === x) ? [cites.kind] : [],
  );
  return { isMarked: kinds.some((kind) => kind !== "paper"), isPaperMarked: kinds.includes("paper") };
}

/**
 * Hides published values (drawn as diamonds) unless the headline cites one. The value at the cursor is kept if it
 * differs from the simulated result.
 */
function withFewerDiamonds(exhibit: ExhibitOf<"curves">, headline: Headline): ExhibitOf<"curves"> {
  if (headline.some(({ cites }) => cites?.kind === "paper")) return exhibit;
  const { value } = valueFormat(exhibit.y);
  const simulated = exhibit.lines.filter(({ from }) => from !== "paper");
  const atCursor = ({ points }: ChartLine) => points.filter(([x]) => x === exhibit.here);
  const printed = simulated.flatMap(atCursor).map(([, y]) => value(y));
  const published = exhibit.lines.find(
    (line) => line.from === "paper" && atCursor(line).some(([, y]) => !printed.includes(value(y))),
  );
  const lines = exhibit.lines.map((line): ChartLine => {
    if (line.from !== "paper") return simulated.length === 1 ? { ...line, title: "" } : line;
    const points = line === published ? atCursor(line) : [];
    return { ...line, points, marked: points.map(([x]) => x) };
  });
  return { ...exhibit, lines };
}

type Target = { readonly [K in keyof ChartSubject]?: ChartSubject[K] | undefined };

/** Returns the colour of the first span that names the line or bar. */
const colourOf = (headline: Headline, { series, x }: Target): Hue | undefined =>
  headline.find(
    ({ colour, subject }) =>
      colour &&
      subject &&
      (subject.series === undefined || subject.series === series) &&
      (subject.x === undefined || x === undefined || subject.x === x),
  )?.colour;

/** Gives each value in the headline the colour of its line or bar. An uncoloured line or bar gets an unused colour. */
function colourValues(headline: Headline, isBars: boolean, fixed: Readonly<Record<string, Hue>> = {}): Headline {
  const spans = [...headline];
  for (const [at, span] of headline.entries()) {
    const point = span.cites?.kind === "value" ? span.cites.points[0] : undefined;
    if (!point) continue;
    const subject = isBars ? point : { ...(point.series !== undefined && { series: point.series }) };
    const free = (["orange", "blue", "purple", "teal"] as const).find((hue) =>
      spans.every(({ colour }) => colour !== hue),
    );
    const own = fixed[String(point.series ?? point.x)];
    spans[at] = { subject, ...span, colour: span.colour ?? colourOf(spans, subject) ?? own ?? free ?? "pink" };
  }
  return spans;
}

/** Finds the headline's comparison of two lines at one x value. */
function gapOf(
  headline: Headline,
  series: readonly ParameterValue[],
  lines: readonly ChartLine[],
): ExhibitOf<"curves">["gap"] {
  const simulated = lines.flatMap(({ from }, index) => (from === "paper" ? [] : [index]));
  const indexOf = ({ series: value = "" }: ChartSubject): number => simulated[series.indexOf(value)] ?? -1;
  const isVertical = ({ points: [a, b] }: Citation): boolean => b !== undefined && a?.x === b.x;
  const span = headline.find(({ cites }) => cites && isVertical(cites));
  const [a, b] = span?.cites?.points ?? [];
  return (
    span &&
    a &&
    b && {
      lines: [indexOf(a), indexOf(b)],
      at: Number(a.x),
      text: span.text.replace("twice", "2 times").replace(" times", "×"),
    }
  );
}
