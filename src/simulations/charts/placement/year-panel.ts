// One policy's year: the volume's reads, the tier that holds it, and the weeks in which that tier is overloaded.
import {
  type Box,
  type ChartView,
  drawAxis,
  firstFitting,
  fontSizes,
  formatCount,
  formatNumber,
  group,
  isNarrow,
  labelledBar,
  labelsThatFit,
  line,
  linearScale,
  type Marks,
  measureText,
  pale,
  type Point,
  polygon,
  polyline,
  rich,
  strong,
  text,
  type TextMark,
  ticksAt,
} from "../chart-kit";
import { limitOf, ordinaryPhotoLoads, overloadedWeeks, type Placement, weeksFollowed } from "./one-volume";

export interface PolicyYear extends Placement {
  readonly name: string;
  /** What the policy does with the volume, as a verb phrase. */
  readonly action: string;
}

interface Subject {
  readonly name: string;
  readonly loads: readonly number[];
  readonly comparesOrdinary: boolean;
  /** The loads that the next move will try, which are drawn as a dashed curve. */
  readonly whatIf?: { readonly name: string; readonly loads: readonly number[] } | undefined;
}

const tierLooks = {
  hot: { hue: "orange", names: ["Hot storage: expensive, but serves any load", "Hot storage", "Hot"] },
  warm: {
    hue: "blue",
    names: [`Warm storage: cheap, but its limit is ${limitOf("warm")}`, "Warm storage: cheap", "Warm"],
  },
  cold: { hue: "purple", names: ["Cold storage: cheapest", "Cold storage", "Cold"] },
} as const;

/** The weeks at which the labels under the curves start. The verdict moves right to clear the ordinary photos' peak. */
const labelWeeks = { verdict: 6, verdictOverOrdinary: 16, ordinary: 13 } as const;
/** Those labels end by this week, so they stay below the curve's height there. */
const labelsEndWeek = 32;

/** The loads at the bottom of the log scale, which goes lower to show the limit of cold storage. */
const leastLoad = { withCold: 0.5, withoutCold: 3 } as const;
/** The top of the scale, as a multiple of the highest load. */
const headroom = 1.15;
/** Above this load, the axis leaves room for a tick at 10,000. */
const wideTicksLoad = 8000;

/** The weeks from `from` up to `to`, which share `value`. */
interface Period<T> {
  readonly value: T;
  readonly from: number;
  readonly to: number;
}

const periodsOf = <T>(weeks: readonly T[]): readonly Period<T>[] =>
  weeks.flatMap((value, from) => {
    if (from > 0 && weeks[from - 1] === value) return [];
    const next = weeks.findIndex((other, week) => week > from && other !== value);
    return [{ value, from, to: next < 0 ? weeks.length : next }];
  });

interface Plot extends Box {
  readonly xOf: (week: number) => number;
  readonly yOf: (load: number) => number;
}

const curveOf = ({ xOf, yOf }: Plot, loads: readonly number[], from = 0, to = weeksFollowed): readonly Point[] =>
  Array.from({ length: to - from + 1 }, (_, at) => ({
    x: xOf(from + at),
    y: yOf(loads[Math.min(from + at, loads.length - 1)] ?? 1),
  }));

/** Returns the periods of overload, each with the limit that is exceeded. */
const overloadsOf = (loads: readonly number[], { tiers }: Placement): readonly Period<number>[] =>
  periodsOf(loads.map((load, age) => (load > limitOf(tiers[age]) ? limitOf(tiers[age]) : 0))).filter(
    ({ value }) => value > 0,
  );

function areas(plot: Plot, { loads, comparesOrdinary, whatIf }: Subject, year: Placement): Marks {
  const { xOf, yOf } = plot;
  const above = ({ from, to }: Period<unknown>, floor: number): readonly Point[] => [
    ...curveOf(plot, loads, from, to).map(({ x, y }) => ({ x, y: Math.min(y, floor) })),
    { x: xOf(to), y: floor },
    { x: xOf(from), y: floor },
  ];
  const stays = periodsOf(year.tiers);
  return [
    stays.map((stay) => polygon(above(stay, plot.y + plot.height), { fill: pale(tierLooks[stay.value].hue, 0.2) })),
    overloadsOf(loads, year).map((period) => polygon(above(period, yOf(period.value)), { fill: "red" })),
    stays.map(({ value, from, to }) => {
      const y = yOf(limitOf(value));
      const style = { stroke: tierLooks[value].hue, dash: [4, 3], weight: 1.5 } as const;
      return value !== "hot" && line({ x: xOf(from), y }, { x: xOf(to), y }, style);
    }),
    comparesOrdinary && polyline(curveOf(plot, ordinaryPhotoLoads), { stroke: "muted", weight: 1.5 }),
    whatIf && polyline(curveOf(plot, whatIf.loads), { stroke: "red", weight: 2.5, dash: [7, 5] }),
    polyline(curveOf(plot, loads), { stroke: "bright", weight: 2.5 }),
  ];
}

/**
 * Returns the label that states how long the tier was overloaded. It goes inside the red area if it fits, or else below
 * the curve.
 */
function verdict(plot: Plot, subject: Subject, year: Placement, size: number): readonly TextMark[] {
  const { loads, comparesOrdinary, whatIf } = subject;
  const weeks = overloadedWeeks(loads, year);
  // With two curves, the label could be read as a verdict on either.
  if (whatIf && weeks === 0) return [];
  const wording = weeks === 0 ? "Never overloaded" : `Overloaded for ${formatCount(weeks, "week")}`;
  const font = { size, bold: true };
  const inside = overloadsOf(loads, year).flatMap(({ value, from, to }) => {
    const x = plot.xOf(from) + 8;
    const floor = plot.yOf(value);
    const end = x + measureText(wording, font);
    const ceiling = Math.max(...curveOf(plot, loads, from, to).map((point) => (point.x <= end ? point.y : 0)));
    const fits = end < plot.xOf(to) && floor - ceiling >= size;
    return fits ? [text({ x, y: (floor + ceiling) / 2 + 1 }, wording, { ...font, colour: "paper" })] : [];
  });
  const lowest = Math.max(...curveOf(plot, loads, 0, labelsEndWeek).map(({ y }) => y));
  const bottom = plot.y + plot.height;
  const week = comparesOrdinary ? labelWeeks.verdictOverOrdinary : labelWeeks.verdict;
  const floor = comparesOrdinary ? plot.yOf(ordinaryPhotoLoads[week] ?? 1) : bottom;
  const below = { x: plot.xOf(week), y: Math.min((lowest + floor) / 2, bottom - size / 2 - 1) };
  return [...inside, text(below, wording, { ...font, colour: weeks === 0 ? "bright" : "red" })];
}

/** Covers a curve with small boxes, from which labels can be kept away. */
const boxesAlong = (points: readonly Point[]): readonly Box[] =>
  points.map(({ x, y }) => ({ x: x - 1, y: y - 1, width: 2, height: 2 }));

function annotations(plot: Plot, subject: Subject, year: Placement, view: ChartView): readonly TextMark[] {
  const { small, large } = fontSizes(view);
  const right = plot.x + plot.width - 4;
  const { whatIf } = subject;
  const name = strong(whatIf ? "Reads" : `Reads of ${subject.name}`);
  const titles = [rich`${name} per second per TB, log scale`, rich`${name} (log)`].map((wording) =>
    text({ x: right, y: plot.y + small / 2 }, wording, { size: small, colour: "muted", align: "end", halo: true }),
  );
  const limit = limitOf("warm");
  const limits = [`limit of warm storage: ${limit}`, `limit: ${limit}`].map((wording) => {
    const side = (subject.loads.at(-1) ?? 0) > limit ? 1 : -1;
    const at = { x: right, y: plot.yOf(limit) + side * (small / 2 + 3) };
    return text(at, wording, { size: small, colour: "blue", align: "end" });
  });
  // If the curve's tail leaves no room below it, its name goes under its peak.
  const ordinarySpots = [
    { x: plot.xOf(labelWeeks.ordinary), y: plot.yOf(ordinaryPhotoLoads[labelsEndWeek] ?? 1) + small / 2 + 3 },
    { x: plot.x + 4, y: plot.y + plot.height - small / 2 - 2 },
  ];
  const isSafe = whatIf && overloadedWeeks(subject.loads, year) === 0;
  const ordinaryName = isSafe ? "Ordinary photos: never overloaded" : "Ordinary photos";
  const above = whatIf && {
    x: plot.xOf(labelWeeks.ordinary),
    y: plot.yOf(whatIf.loads[labelWeeks.ordinary] ?? 1) - large,
  };
  return labelsThatFit(
    [
      above ? [text(above, whatIf.name, { size: large, bold: true, colour: "red" })] : [],
      verdict(plot, subject, year, large),
      titles,
      subject.comparesOrdinary || whatIf ? ordinarySpots.map((at) => text(at, ordinaryName, { size: small })) : [],
      year.tiers.at(-1) === "warm" ? limits : [],
    ],
    plot,
    subject.comparesOrdinary ? boxesAlong(curveOf(plot, ordinaryPhotoLoads)) : [],
  );
}

function heading(box: Box, year: PolicyYear, view: ChartView): Marks {
  const { small, large } = fontSizes(view);
  const y = box.y + large / 2 + 1;
  const x = box.x + measureText(year.name, { size: large, bold: true }) + small / 2;
  const style = { size: small, colour: "muted" } as const;
  return [
    text({ x: box.x, y }, strong(year.name), { size: large }),
    text({ x, y }, firstFitting([year.action], box.width - x, style), style),
  ];
}

export function yearPanel(box: Box, view: ChartView, subject: Subject, year: PolicyYear): Marks {
  const { small, large } = fontSizes(view);
  const { loads } = subject;
  const stripHeight = small + 10;
  const axisHeight = small + 8;
  const peak = Math.max(...loads, ...(subject.whatIf?.loads ?? []));
  const ticksWidth = (peak > wideTicksLoad ? 3.9 : 3.2) * small;
  const x = box.x + ticksWidth;
  const headingHeight = large + 12;
  const y = box.y + headingHeight;
  const bottom = box.y + box.height - axisHeight - stripHeight - 2;
  const least = year.tiers.includes("cold") ? leastLoad.withCold : leastLoad.withoutCold;
  const most = headroom * peak;
  const toY = linearScale(Math.log(least), Math.log(most), bottom, y);
  const xOf = linearScale(0, weeksFollowed, x, box.x + box.width - 1);
  const plot: Plot = { x, y, width: box.width - x, height: bottom - y, xOf, yOf: (load) => toY(Math.log(load)) };
  const levels = [10, 100, 1000, 10_000].filter((load) => load < most);
  const ticks = ticksAt(levels, plot.yOf, formatNumber).filter(
    (tick) => measureText(tick.text, { size: small }) < x - 6.5,
  );
  const strip = periodsOf(year.tiers).map(({ value, from, to }) => {
    const bar = { x: xOf(from), y: bottom + 2, width: xOf(to) - xOf(from) - 1, height: stripHeight };
    return labelledBar(bar, tierLooks[value].hue, tierLooks[value].names, small);
  });
  const ages = isNarrow(view)
    ? ["a week", "6 months", "a year old"]
    : ["a week old", "3 months", "6 months", "9 months", "a year old"];
  const played = { ...box, width: x + view.progress * plot.width };
  return [
    heading(box, year, view),
    drawAxis({ side: "left", edge: x, ticks, size: small, gap: 7, rules: { to: x - 4, stroke: "muted" } }),
    group([areas(plot, subject, year), strip, annotations(plot, subject, year, view)], { clip: played }),
    drawAxis({
      side: "bottom",
      edge: box.y + box.height - axisHeight,
      ticks: ages.map((age, at) => ({ at: xOf((weeksFollowed * at) / (ages.length - 1)), text: age })),
      size: small,
      gap: 7,
      within: [x, xOf(weeksFollowed)],
    }),
  ];
}
