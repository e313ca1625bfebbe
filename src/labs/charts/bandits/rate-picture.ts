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
  trialOf,
  TYPICAL_SEED,
} from "./bench";
import { benchLayout, benchMap, callsBetween, conditionsAt } from "./bench-map";
import type { Conditions } from "./conditions";
import { frozenWeights } from "./contenders";
import { SLIDER_HEIGHT } from "./map-parts";
import type { Link } from "./race";
import { labelSize } from "./region-map";
import { colouredName, scoreboard, splitPanel } from "./scoreboard";
import { racingTheChange, savingOf, SEEDS } from "./stored-results";
import { END_MS } from "./trial";

interface Rate {
  readonly period: Period;
}

interface Churn extends Rate {
  readonly shown: ContenderId;
  readonly calls: readonly Link[];
  /** The congestion of the run's last `CLIP_MS`. */
  readonly changes: readonly Conditions[];
}

/** The map plays the end of the run in real time. */
const CLIP_MS = 4000;
const TRAIL_MS = 20_000;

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

/** Draws the curve at full size, with the savings at the chosen rate. */
function drawCurve({ period }: Rate, view: kit.ChartView, revealed: readonly Period[]): kit.Marks {
  const size = kit.fontSizes(view).large;
  const scores = adaptive
    .toReversed()
    .map((contender, nth) =>
      kit.text(
        { x: view.width - 16, y: (4.4 + 1.5 * nth) * size },
        `${contenderNames[contender]}: ${signed(savingAt(period, contender))}`,
        { size, bold: true, align: "end", halo: true, colour: contenderHues[contender] },
      ),
    );
  return [savingPlot({ x: 0, y: 0, width: view.width - 8, height: view.height }, period, revealed, size), scores];
}

function drawWithMap(churn: Churn, view: kit.ChartView, revealed: readonly Period[]): kit.Marks {
  const { period, shown, calls, changes } = churn;
  const { map, panel } = benchLayout(view, 164);
  const { plot, board } = splitPanel(panel);
  const conditions = conditionsAt(changes, END_MS - CLIP_MS * (1 - view.progress));
  const scene = { contender: shown, calls, since: END_MS - TRAIL_MS, conditions, tracesFaults: true } as const;
  const rows = racingTheChange.map((contender) => ({ contender, score: signed(savingAt(period, contender)) }));
  return [
    benchMap(map, scene, view.progress, "One run, in real time"),
    savingPlot(plot, period, revealed, labelSize(view)),
    scoreboard(board, { title: `Saved, mean of ${SEEDS} runs`, rows, shown }, view),
  ];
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
  motion: { opening: CLIP_MS, change: CLIP_MS },
  compute: ({ period, contender: shown }, seed) => {
    const settings = { ...calmWorld, ...frozenWeights, period, contender: shown };
    const all = changesIn(settings, seed);
    const changes = all.slice(all.findLastIndex(({ from }) => from <= END_MS - CLIP_MS));
    const calls = callsBetween(trialOf(settings, seed).traffic, END_MS - TRAIL_MS, END_MS);
    return { period, shown, calls, changes };
  },
  draw: (churn, view) => drawWithMap(churn, view, slowPeriods),
  headline,
  describe: (churn) => `A world map shows the congested links. ${describe(churn)}`,
  table: () => tableOf(slowPeriods),
});

/** The whole curve, from the stored means alone. */
export const ratePicture = kit.definePicture<BenchSettings, Rate>({
  isFluid: true,
  ignoresSettings: true,
  compute: ({ period }) => ({ period }),
  draw: (rate, view) => drawCurve(rate, view, periods),
  headline,
  describe,
  table: () => tableOf(periods),
});
