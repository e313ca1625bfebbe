// Lays out a line chart, on linear or logarithmic axes.
import { drawAxis } from "../draw/axis";
import type { Scale } from "../draw/scales";
import { clamp, roundToTenth } from "#base/numbers";
import { type Hue, pale } from "../draw/colours";
import { dots, line, type Marks, paragraph, path, polygon, slider } from "../draw/marks";
import { measureText } from "../draw/text-metrics";
import type { Point, Rect, Size } from "../draw/geometry";
import type { ChartLine, ExhibitOf } from "./exhibit";
import { formatX, horizontalScale, verticalScale } from "./line-chart-scales";
import { type Band, labelCurves, type ValueDot } from "./line-chart-labels";
import { chartHeading, diamond, seriesColours } from "./series-style";
import { valueFormat } from "./value-format";

type Curves = ExhibitOf<"curves">;
type Place = (point: readonly [x: number, y: number]) => Point;

export interface LineChart {
  readonly marks: Marks;
  readonly across: Scale;
  readonly up: Scale;
  /** The plot's edges. */
  readonly top: number;
  readonly bottom: number;
}

/** The minimum heights, in pixels, at which a gap between lines is labelled and a confidence interval is drawn. */
const labelledGap = 40;
const visibleInterval = 8;

const isKnown = ([, value]: readonly [number, number]): boolean => Number.isFinite(value);
const isPublishedPoints = ({ apart, from }: ChartLine): boolean => apart === true && from === "paper";
const joinNotes = (...notes: readonly (string | false | undefined)[]): string => notes.filter(Boolean).join(" · ");

/** With `parameter`, the x-axis is a slider that changes that setting. */
export function layOutLineChart(exhibit: Curves, { width, height }: Size, parameter?: string): LineChart {
  const { x, y, lines, here, gap } = exhibit;
  const heading = chartHeading(
    joinNotes(valueFormat(y).title, exhibit.assumption, y.scale === "log" && "log scale"),
    width,
  );
  const xTitle = joinNotes(valueFormat({ ...x, scale: "linear" }).title, x.scale === "log" && "log scale");
  const footerAt = (at: Point) => paragraph(at, xTitle, width - 60, { colour: "muted" });
  const footerHeight = footerAt({ x: 0, y: 0 }).height;
  const top = heading.height + 16;
  const bottom = height - footerHeight - (parameter === undefined ? 28 : 56);
  const up = verticalScale(exhibit, top, bottom);
  const left = Math.max(16, ...up.ticks.map((tick) => measureText(tick.text))) + 9;
  const right = width - 10;
  const across = horizontalScale(exhibit, left + 2, right);
  const place: Place = ([at, value]) => ({
    x: roundToTenth(across.at(at)),
    y: roundToTenth(clamp(up.at(value), top - 4, bottom)),
  });
  const colours = seriesColours(lines, ({ tint, title }) => tint ?? title);
  const cursorX = here === undefined ? undefined : roundToTenth(across.at(here));
  const [from, to] = (gap?.lines ?? []).flatMap(
    (index) => lines[index]?.points.filter(([at]) => at === gap?.at).map(place) ?? [],
  );
  const weight = lines.filter((each) => !isPublishedPoints(each)).length <= 4 && bottom - top > 100 ? 3.5 : 2;
  const curves = lines.map((each, index) => curveMarks(each, colours[index], place, weight));
  const setting = here === undefined ? [] : [{ at: across.at(here), text: formatX(exhibit, here), bold: true }];
  const labels = labelCurves({
    curves: lines.flatMap((each, index) =>
      isPublishedPoints(each)
        ? []
        : [
            {
              title: each.title,
              colour: colours[index],
              path: each.points.filter(isKnown).map(place),
              band: bandOf(each, colours[index], place),
            },
          ],
    ),
    dots: lines.flatMap((each, index) => valueDots(exhibit, each, colours[index], place)),
    gap: gap && from && to && Math.abs(from.y - to.y) >= labelledGap ? { from, to, text: gap.text } : undefined,
    bounds: { x: (left + width) / 2, y: (top + bottom) / 2 - 3, width: width - left, height: bottom - top + 22 },
    axis: [
      { x: left, y: bottom },
      { x: right, y: bottom },
    ],
    cursorX,
  });
  const marks = [
    heading.marks,
    drawAxis({ side: "left", edge: left, ticks: up.ticks, gap: 8, rules: { to: right, stroke: pale("ink", 0.1) } }),
    line({ x: left, y: bottom }, { x: right, y: bottom }, { stroke: pale("ink", 0.4) }),
    drawAxis({ side: "bottom", edge: bottom, ticks: [...setting, ...across.ticks], gap: 10.5, within: [0, width] }),
    footerAt({ x: Math.min(left, 60), y: height - footerHeight + 8 }).marks,
    cursorX !== undefined && cursorLine(cursorX, top - 6, bottom, labels.rects),
    curves.filter((_, index) => !colours[index]),
    curves.filter((_, index) => colours[index]),
    labels.marks,
    parameter !== undefined &&
      here !== undefined &&
      slider(
        { x: left - 8, y: top, width: width - left + 8, height: bottom + 52 - top },
        {
          label: x.title,
          parameter,
          value: here,
          stops: (x.values ?? []).map((value) => ({ value, x: across.at(value), text: formatX(exhibit, value) })),
          track: bottom + 41,
        },
      ),
  ];
  return { marks, across, up, top, bottom };
}

/** Draws the line at the current setting, with a gap for each label that lies on it. */
function cursorLine(x: number, top: number, bottom: number, labels: readonly Rect[]): Marks {
  const gaps = labels.filter((each) => Math.abs(each.x - x) < each.width / 2 + 1).toSorted((a, b) => a.y - b.y);
  return [top, ...gaps.map(({ y, height }) => y + height / 2)].map((y, at) => {
    const next = gaps[at];
    const end = next ? next.y - next.height / 2 : bottom;
    return y < end && line({ x, y }, { x, y: end }, { stroke: pale("ink", 0.45) });
  });
}

/** Returns a curve's confidence band, if it is drawn: only a coloured line has one, and only if it is wide enough. */
function bandOf({ points, intervals = [], apart }: ChartLine, colour: Hue | undefined, place: Place): Band | undefined {
  const edges = points.flatMap(([at], point) => {
    const interval = intervals[point];
    return interval ? [{ low: place([at, interval[0]]), high: place([at, interval[1]]) }] : [];
  });
  if (!colour || apart || !edges.some(({ low, high }) => low.y - high.y >= visibleInterval)) return undefined;
  return { high: edges.map(({ high }) => high), low: edges.map(({ low }) => low) };
}

function curveMarks(curve: ChartLine, colour: Hue | undefined, place: Place, weight: number): Marks {
  const { points, from, apart } = curve;
  const known = points.filter(isKnown).map(place);
  if (isPublishedPoints(curve)) return known.map((at) => diamond(at, 4));
  if (apart || known.length === 1) return dots(known, 3.5, colour ?? "grey");
  const band = bandOf(curve, colour, place);
  // A point without a value breaks the line.
  const d = points.map((point, at) => {
    const { x, y } = place(point);
    const previous = points[at - 1];
    return isKnown(point) ? `${previous && isKnown(previous) ? "L" : "M"}${x} ${y}` : "";
  });
  return [
    colour && band && polygon([...band.high, ...band.low.toReversed()], { fill: colour, opacity: 0.18 }),
    path(d.join(""), {
      stroke: colour ?? pale("grey", 0.8),
      weight: colour && from !== "paper" && points.length < 100 ? weight : 2,
      dash: from === "paper" ? [5, 4] : undefined,
    }),
  ];
}

/** Lists the points of a line whose values are printed. */
function valueDots(
  { y, here }: Curves,
  { points, marked = [], from }: ChartLine,
  colour: Hue | undefined,
  place: Place,
): readonly ValueDot[] {
  const format = valueFormat(y);
  return points
    .filter((point) => isKnown(point) && (marked.includes(point[0]) || (point[0] === here && from !== "paper")))
    .map((point) =>
      from === "paper"
        ? { ...place(point), kind: "paper", text: `Authors: ${format.value(point[1])}`, colour: undefined }
        : { ...place(point), kind: point[0] === here ? "cursor" : "comparison", text: format.value(point[1]), colour },
    );
}
