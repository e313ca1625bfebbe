// How much lag the adaptive rules save as congestion moves faster. The curve is stored, and the map is one live run.
import * as kit from "../chart-kit";
import {
  type BenchSettings,
  calmWorld,
  changesIn,
  type ContenderId,
  contenderHues,
  contenderNames,
  type Period,
  periods,
  TYPICAL_SEED,
} from "./bench";
import type { Conditions } from "./conditions";
import { SLIDER_HEIGHT } from "./map-parts";
import { labelSize, regionMap, route, wholeWorld } from "./region-map";
import { colouredName } from "./scoreboard";
import { savingOf } from "./stored-results";
import { CHANGE_MS } from "./trial";

interface Rate {
  readonly period: Period;
}

interface Churn extends Rate {
  /** The first few sets of congested links. */
  readonly changes: readonly Conditions[];
}

/** The maps form a square with this many on a side. */
const MAPS_ACROSS = 2;
const MAP_GAP = 6;
/** The least height of the plot below the maps. */
const PLOT_HEIGHT = 164;

const slowPeriods = periods.slice(0, periods.indexOf("30") + 1);

const adaptive = ["stopwatch", "learner"] as const;

const periodNames: Readonly<Record<Period, string>> = {
  never: "never",
  "120": "once",
  "30": "30 s",
  "10": "10 s",
  "3": "3 s",
  "1": "1 s",
  "0.3": "0.3 s",
};

function describePeriod(period: Period): string {
  if (period === "never") return "With no change";
  return period === "120" ? "With one change" : `With a change every ${periodNames[period]}`;
}

const savingAt = (period: Period, contender: ContenderId): number => Math.round(savingOf({ period }, contender).mean);
const signed = (percent: number): string => `${percent < 0 ? "−" : ""}${Math.abs(percent)} %`;

function lessOrMore(percent: number): string {
  return percent === 0 ? "the same" : `${Math.abs(percent)} % ${percent > 0 ? "less" : "more"}`;
}

/** Names the savings just above `point`. They go to its right, where the curve is lower, if they fit there. */
function savingLabels(period: Period, point: kit.Point, right: number, size: number): kit.Marks {
  const fitsRight = point.x + 9 * size < right;
  return adaptive.map((contender, nth) =>
    kit.text(
      { x: point.x + (fitsRight ? 10 : -10), y: point.y - (1.3 + 1.3 * nth) * size },
      `${contenderNames[contender]}: ${signed(savingAt(period, contender))}`,
      { size, bold: true, align: fitsRight ? "start" : "end", halo: true, colour: contenderHues[contender] },
    ),
  );
}

function savingPlot(box: kit.Box, current: Period, revealed: readonly Period[], size: number): kit.Marks {
  const left = box.x + 3.6 * size;
  const right = box.x + box.width - 12;
  const top = box.y + size + 12;
  const bottom = box.y + box.height - size - SLIDER_HEIGHT + 2;
  const xOf = (period: Period): number => kit.lerp(left, right, periods.indexOf(period) / (periods.length - 1));
  const yOf = kit.linearScale(-10, 46, bottom, top);
  const curves = adaptive.map((contender) => {
    const hue = contenderHues[contender];
    const at = (period: Period, end: "mean" | "low" | "high") => ({
      x: xOf(period),
      y: yOf(savingOf({ period }, contender)[end]),
    });
    const band = [...revealed.map((each) => at(each, "low")), ...revealed.toReversed().map((each) => at(each, "high"))];
    const means = revealed.map((period) => at(period, "mean"));
    return [
      kit.polygon(band, { fill: hue, opacity: 0.2 }),
      kit.polyline(means, { stroke: hue, weight: 2.5 }),
      revealed.includes(current) && kit.circle(at(current, "mean"), 4.5, { fill: hue, stroke: "paper" }),
    ];
  });
  const loss = { x: left, y: yOf(0), width: right - left, height: bottom - yOf(0) };
  const ticks = periods.map((period) => ({ at: xOf(period), text: periodNames[period], bold: period === current }));
  const stops = revealed.map((period) => ({ value: period, x: xOf(period), text: describePeriod(period) }));
  const titles = ["Lag saved against the fixed rule", "Saved against fixed rule"];
  const highest = Math.max(0, ...adaptive.map((contender) => savingAt(current, contender)));
  const labelled = { x: xOf(current), y: Math.max(yOf(highest), top + 2.9 * size) };
  const track = bottom + SLIDER_HEIGHT / 2 - 2;
  return [
    kit.text({ x: box.x, y: box.y + size / 2 + 1 }, kit.firstFitting(titles, box.width, { size, bold: true }), {
      size,
      bold: true,
    }),
    kit.rect(loss, { fill: kit.pale("red", 0.09) }),
    kit.drawAxis({
      side: "left",
      edge: left,
      ticks: kit.ticksAt([0, 20, 40], yOf, signed),
      size,
      rules: { to: right, stroke: kit.pale("ink", 0.13) },
    }),
    kit.line(loss, { x: right, y: loss.y }, { stroke: contenderHues.fixed, weight: 1.5 }),
    kit.line({ x: xOf(current), y: top }, { x: xOf(current), y: track }, { stroke: "ink", dash: [3, 3] }),
    curves,
    savingLabels(current, labelled, right, size),
    kit.text({ x: right - 6, y: top + 2 }, "faster change →", { size, colour: "muted", align: "end", halo: true }),
    revealed.length < periods.length &&
      kit.text({ x: xOf("0.3"), y: yOf(20) }, "?", { size: 22, bold: true, align: "middle", halo: true }),
    kit.drawAxis({
      side: "bottom",
      edge: track + 4,
      ticks: ticks.toSorted((one, other) => Number(other.bold) - Number(one.bold)),
      size,
      within: [box.x, box.x + box.width + 6],
    }),
    kit.slider(
      { x: left - 12, y: top, width: right - left + 24, height: box.y + box.height - top },
      { label: "Time between changes", parameter: "period", stops, value: current, track },
    ),
  ];
}

function congestionMap({ from, faults = [] }: Conditions, box: kit.Box, size: number): kit.Marks {
  const map = regionMap(box, wholeWorld);
  const pairs = faults.flatMap(({ between, and }) =>
    between.regions.flatMap((near) => (and?.regions ?? []).map((far) => [near, far] as const)),
  );
  const time = from === CHANGE_MS ? "At first" : `After ${(from - CHANGE_MS) / 1000} s`;
  const links = pairs.length === 0 ? "no congestion" : `${pairs.length} congested links`;
  const words = kit.firstFitting([kit.rich`${kit.strong(time)}: ${kit.red(links)}`, kit.strong(time)], box.width - 12, {
    size,
  });
  const label = [kit.text({ x: box.x + 6, y: box.y + box.height - size / 2 - 4 }, words, { size })];
  return [
    map.marks,
    kit.group(
      pairs.map(([near, far]) => route(map, near, far, { stroke: "red", weight: 1.3, opacity: 0.75 })),
      { clip: box },
    ),
    kit.cloudRegions.map((_, region) => kit.circle(map.centreOf(region), 2.5, { fill: "ink" })),
    kit.onPlates(label),
  ];
}

/** Draws a map for each set of congested links, one after the other, above the curve. */
function drawChurn(churn: Churn, view: kit.ChartView): kit.Marks {
  const { changes } = churn;
  const size = labelSize(view);
  const across = Math.min(changes.length, MAPS_ACROSS);
  const height = Math.min(view.height - PLOT_HEIGHT, kit.mapHeight(view.width, wholeWorld) + 4 * size);
  const pitch = { x: (view.width + MAP_GAP) / across, y: height / across };
  const maps = changes.map((conditions, nth) => {
    const corner = { x: (nth % across) * pitch.x, y: Math.floor(nth / across) * pitch.y };
    const box = { ...corner, width: pitch.x - MAP_GAP, height: pitch.y - MAP_GAP };
    return nth <= view.progress * changes.length && congestionMap(conditions, box, size);
  });
  const plot = { x: 0, y: height + 2, width: view.width - 8, height: view.height - height - 2 };
  return [maps, savingPlot(plot, churn.period, slowPeriods, size)];
}

function headline({ period }: Rate): kit.Headline {
  const learner = colouredName("learner", lessOrMore(savingAt(period, "learner")));
  const stopwatch = colouredName("stopwatch", lessOrMore(savingAt(period, "stopwatch")));
  return kit.rich`${describePeriod(period)}, the learner has ${learner} lag than the fixed rule, and the stopwatch ${stopwatch}.`;
}

const describe = (rate: Rate): string =>
  `A curve shows the lag saved against the fixed rule as the congestion moves more often. ${kit.plainText(headline(rate))}`;

const tableOf = (revealed: readonly Period[]) => ({
  columns: ["Time between changes", "Lag saved by the stopwatch (%)", "Lag saved by the learner (%)"],
  rows: revealed.map((period) => [periodNames[period], ...adaptive.map((each) => savingAt(period, each))]),
});

/** The curve stops early, so that a question can withhold the rest. The stored means allow no other change. */
export const churnPicture = kit.definePicture<BenchSettings, Churn>({
  seed: TYPICAL_SEED,
  isFluid: true,
  ignoresSettings: true,
  motion: { opening: 2000 },
  compute: ({ period }, seed) => ({
    period,
    changes: changesIn({ ...calmWorld, period }, seed).slice(0, MAPS_ACROSS ** 2),
  }),
  draw: drawChurn,
  headline,
  describe: (churn) => `World maps show each set of congested links. ${describe(churn)}`,
  table: () => tableOf(slowPeriods),
});

/** The whole curve, from the stored means alone. */
export const ratePicture = kit.definePicture<BenchSettings, Rate>({
  isFluid: true,
  ignoresSettings: true,
  compute: ({ period }) => ({ period }),
  draw: (rate, view) =>
    savingPlot(
      { x: 0, y: 0, width: view.width - 8, height: view.height },
      rate.period,
      periods,
      kit.fontSizes(view).large,
    ),
  headline,
  describe,
  table: () => tableOf(periods),
});
