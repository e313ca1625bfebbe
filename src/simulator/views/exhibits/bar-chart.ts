// Lays out a bar chart: horizontal bars from zero on a linear scale, longest first, with their names above.
import { addToGroup } from "#base/maps";
import { clamp, sum } from "#base/numbers";
import { isNarrow } from "../chart/chart-view";
import { type Hue, pale } from "../draw/colours";
import { type Marks, path, rect, text, type TextStyle } from "../draw/marks";
import { measureText, truncateText, wrapText } from "../draw/text-metrics";
import type { Size } from "../draw/geometry";
import type { ChartBar, ExhibitOf } from "./exhibit";
import { chartHeading, diamond, seriesColours } from "./series-style";
import { type ValueFormat, valueFormat } from "./value-format";

type ColouredBar = Omit<ChartBar, "colour"> & { readonly colour: Hue | undefined };

/** A name and its bars: one, or one for each series. */
interface BarGroup {
  readonly name: string;
  readonly bars: readonly ColouredBar[];
}

interface BarScale {
  readonly at: (value: number) => number;
  readonly right: number;
  /** The largest value. */
  readonly longest: number;
  readonly format: ValueFormat;
}

const seriesGap = 3;
const thinnest = 15;
/** A confidence interval is drawn only if it is at least this fraction of the longest bar. */
const visibleInterval = 0.04;

/** Lays out the chart. The resulting height exceeds the requested one only if the bars do not fit. */
export function layOutBarChart(
  { title, unit, bars: all }: ExhibitOf<"bars">,
  { width, height }: Size,
): { readonly marks: Marks; readonly height: number } {
  const format = valueFormat({ title, unit });
  const groups = sortedGroups(all);
  const bars = groups.flatMap((group) => group.bars);
  const heading = chartHeading(format.title, width);
  const top = heading.height + 10;
  const perBar = (height - top) / Math.max(bars.length, 1);
  const nameSize = perBar < 50 ? 13 : isNarrow({ width }) ? 14 : perBar < 100 ? 15 : 17;
  const nameFont = { size: nameSize, bold: true };
  // Names go beside the bars only if there is not enough height to put them above.
  const isBeside = (height - top - 24 * groups.length) / bars.length < thinnest;
  const left = isBeside
    ? Math.min(Math.max(...groups.map(({ name }) => measureText(name, nameFont))) + 8, width * 0.6)
    : 0;
  const nameRows = groups.map(({ name }) => (isBeside ? [] : wrapText(name, width, nameFont)));
  const namesHeight = sum(nameRows.map((rows) => rows.length * (nameSize + 4) + (isBeside ? 0 : 3)));
  const free = height - top - namesHeight - seriesGap * (bars.length - groups.length);
  const spacing = clamp((free / groups.length) * 0.22, 3, 60);
  const thickness = clamp((free - spacing * (groups.length - 1)) / bars.length, thinnest, Math.min(190, width / 2.6));
  const longest = Math.max(...bars.map(({ value }) => value));
  const whiskers = bars.flatMap(({ interval: [from, to] = [0, 0] }) =>
    (to - from) / longest > visibleInterval ? [to] : [],
  );
  const reach = [...bars.flatMap(({ value, paper = 0 }) => [value, paper]), ...whiskers];
  const low = Math.min(0, ...reach);
  const high = Math.max(0, ...reach);
  const published = bars.filter(({ paper }) => paper !== undefined);
  // Leave space for a value after a long error bar, or for a published value's diamond at the end of the longest bar.
  const right = width - (whiskers.some((to) => to > 0.8 * high) ? 90 : published.length > 0 ? 8 : 0);
  const scale = {
    at: (value: number) => left + ((right - left) * (value - low)) / (high - low || 1),
    right: width,
    longest,
    format,
  };
  const labelled = published.find(({ colour }) => colour) ?? published[0];
  const marks: Marks[] = [heading.marks];
  let y = top;
  for (const [at, group] of groups.entries()) {
    const style = { ...nameStyle(group), size: nameSize };
    if (isBeside) marks.push(text({ x: 0, y: y + thickness / 2 }, truncateText(group.name, left - 6, style), style));
    for (const row of nameRows[at] ?? []) {
      marks.push(text({ x: 0, y: y + nameSize / 2 + 1 }, row, style));
      y += nameSize + 4;
    }
    y += isBeside ? 0 : 3;
    for (const bar of group.bars) {
      marks.push(barMarks(bar, { y: y + thickness / 2, thickness, namesPaper: bar === labelled }, scale));
      y += thickness + seriesGap;
    }
    y += spacing - seriesGap;
  }
  return { marks, height: Math.max(height, Math.round(y - spacing)) };
}

function sortedGroups(bars: readonly ChartBar[]): readonly BarGroup[] {
  const colours = seriesColours(bars, ({ tint = "" }) => tint);
  const groups = new Map<string, ColouredBar[]>();
  for (const [index, bar] of bars.entries())
    if (Number.isFinite(bar.value)) addToGroup(groups, bar.label ?? bar.name, { ...bar, colour: colours[index] });
  const longest = (group: BarGroup): number => Math.max(...group.bars.map(({ value }) => value));
  return [...groups].map(([name, members]) => ({ name, bars: members })).toSorted((a, b) => longest(b) - longest(a));
}

function nameStyle({ bars }: BarGroup): TextStyle {
  const colour = bars[0]?.colour;
  if (bars.every((bar) => !bar.colour)) return { colour: "ink" };
  return { colour: bars.every((bar) => bar.colour === colour) ? colour : "bright", bold: true };
}

interface BarRow {
  /** The bar's centre line. */
  readonly y: number;
  readonly thickness: number;
  readonly namesPaper: boolean;
}

/** Draws a bar with its value at its end, inside if there is no room outside, and its series' name where it fits. */
function barMarks(
  bar: ColouredBar,
  { y, thickness, namesPaper }: BarRow,
  { at, right, longest, format }: BarScale,
): Marks {
  const { value, colour, paper, series, interval = [value, value] } = bar;
  const start = at(Math.min(value, 0));
  const end = Math.max(at(Math.max(value, 0)), at(0) + 2);
  const low = clamp(at(interval[0]), start, right - 1);
  const high = clamp(at(interval[1]), start, right - 1);
  const hasWhisker = (interval[1] - interval[0]) / longest > visibleInterval;
  const taken = [
    end,
    ...(hasWhisker ? [low, high] : []),
    ...(paper === undefined ? [] : [at(paper) - 7, at(paper) + 7]),
  ];
  const before = Math.min(...taken) - 10;
  const after = Math.max(...taken) + 9;
  const font = {
    size: clamp(Math.round(thickness * 0.55), 13, colour ? (thickness > 70 ? 28 : 22) : 16),
    bold: !!colour,
  };
  const noteFont = { size: thickness > 30 && right > 480 ? 15 : 13 };
  const label = format.value(value);
  const note = [series, namesPaper && paper !== undefined && `◆ Authors: ${format.value(paper)}`]
    .filter(Boolean)
    .join("   ");
  const labelWidth = measureText(label, font) + 10;
  const noteWidth = measureText(note, noteFont);
  // A value that followed the diamond would read as the published one.
  const isInside = after + labelWidth - 10 > right || (paper !== undefined && before - start > labelWidth);
  const roomInside = before - start - 10 - (isInside ? labelWidth : 0);
  const noteStart = after + labelWidth;
  const isNoteInside = isInside || roomInside >= Math.min(noteWidth, right - noteStart);
  const ink = (inside: boolean): Hue => (inside ? (colour ? "paper" : "bright") : (colour ?? "ink"));
  return [
    rect(
      { x: start, y: y - thickness / 2, width: end - start, height: thickness },
      { fill: colour ?? pale("ink", 0.3), radius: 2 },
    ),
    hasWhisker && path(`M${low} ${y - 5}v10m0 -5H${high}m0 -5v10`, { stroke: "bright", weight: 1.5 }),
    paper !== undefined && diamond({ x: at(paper), y }, 6),
    text({ x: isInside ? before : after, y }, label, {
      ...font,
      colour: ink(isInside),
      align: isInside ? "end" : "start",
    }),
    note !== "" &&
      text(
        { x: isNoteInside ? start + 10 : noteStart, y },
        truncateText(note, isNoteInside ? roomInside : right - noteStart, noteFont),
        { ...noteFont, colour: ink(isNoteInside) },
      ),
  ];
}
