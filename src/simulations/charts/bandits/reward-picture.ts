// The reader sets two weights of the learner's reward, and sees its calls and three meters against the fixed rule.
import * as kit from "../chart-kit";
import { type BenchSettings, changesIn, contenderHues, trialOf, TYPICAL_SEED, weightRanges } from "./bench";
import { benchLayout, benchMap, callsBetween, conditionsAt, toolHints } from "./bench-map";
import type { Conditions } from "./conditions";
import type { RewardWeights } from "./contenders";
import type { Link } from "./race";
import { labelSize } from "./region-map";
import { formatLag } from "./scoreboard";
import { END_MS, type Trial } from "./trial";

type Readings = Pick<Trial, "lag" | "bill" | "worstLag" | "worstRegion">;

interface RewardBench {
  readonly weights: RewardWeights;
  readonly writers: string;
  readonly conditions: Conditions;
  readonly calls: readonly Link[];
  readonly learner: Readings;
  /** The percentage by which the reader is asked to beat the fixed rule, if there is a goal. */
  readonly margin: number | undefined;
  /** Missing until it has been computed. */
  readonly fixed?: Readings;
}

const TRAIL_MS = 60_000;

const terms = [
  { id: "speed", title: "Speed", wordings: ["a fine per 100 ms on a call", "fine per 100 ms"] },
  { id: "news", title: "News", wordings: ["pay per write delivered", "pay per write"] },
  { id: "money", title: "Money", wordings: ["a fine per ocean crossing", "fine per crossing"] },
] as const;

const meters = [
  { id: "lag", title: () => "Replication lag", format: formatLag },
  { id: "bill", title: () => "Bill", format: (perSecond: number) => `${Math.round(perSecond)} crossings/s` },
  {
    id: "worstLag",
    title: ({ worstRegion }: Readings) => `Worst: ${kit.cloudRegions[worstRegion]?.name}`,
    format: formatLag,
  },
] as const;
type Meter = (typeof meters)[number];

const readingsOf = ({ lag, bill, worstLag, worstRegion }: Trial): Readings => ({ lag, bill, worstLag, worstRegion });

/** Returns the learner's reading against the fixed rule's, in whole per cent. Negative is better. */
const excessOf = ({ id }: Meter, learner: Readings, fixed: Readings): number =>
  Math.round(100 * (learner[id] / fixed[id] - 1));

function weightRow(
  box: kit.Box,
  term: (typeof terms)[number],
  value: number,
  isHeld: boolean,
  size: number,
): kit.Marks {
  const { id, title, wordings } = term;
  const { max, step } = weightRanges[id];
  const xOf = kit.linearScale(0, max, box.x + 10, box.x + box.width - 40);
  const stops = Array.from({ length: max / step + 1 }, (_, nth) => nth * step).map((weight) => ({
    value: weight,
    x: xOf(weight),
    text: String(weight),
  }));
  const indent = 3.7 * size;
  const y = box.y + size / 2 + 1;
  const track = y + 19;
  return [
    kit.text({ x: box.x, y }, title, { size, bold: true }),
    kit.text({ x: box.x + indent, y }, kit.firstFitting(wordings, box.width - indent, { size }), {
      size,
      colour: "muted",
    }),
    kit.text({ x: box.x + box.width - 26, y: track }, String(value), { size, bold: true }),
    isHeld
      ? kit.text({ x: box.x + box.width - 34, y: track }, "fixed at", { size, colour: "muted", align: "end" })
      : kit.slider(
          { x: box.x, y: track - 13, width: box.width - 28, height: 28 },
          { label: `${title}: ${wordings[0]}`, parameter: id, stops, value, track },
        ),
  ];
}

const isWin = (excess: number, margin = 1): boolean => excess <= -margin;

function comparison(excess: number, margin?: number): kit.RichText {
  if (excess === 0) return "same as the fixed rule";
  const amount = kit.styled(`${Math.abs(excess)} % ${excess < 0 ? "below" : "above"}`, {
    colour: isWin(excess, margin) ? "green" : excess < 0 ? "ink" : "red",
    bold: true,
  });
  return kit.rich`${amount} the fixed rule`;
}

/** The fixed rule's reading is always at the middle of the bar, and a goal is a green zone to its left. */
function meterMarks(box: kit.Box, meter: Meter, { learner, fixed, margin }: RewardBench, size: number): kit.Marks {
  const y = box.y + size / 2 + 1;
  const bar = { x: box.x, y: y + 10, width: box.width, height: 9 };
  const middle = box.x + box.width / 2;
  const value = learner[meter.id];
  return [
    kit.text({ x: box.x, y }, meter.title(learner), { size, bold: true }),
    kit.text({ x: box.x + box.width, y }, meter.format(value), { size, bold: true, align: "end", colour: "bright" }),
    margin !== undefined &&
      kit.rect(
        { x: bar.x, y: bar.y - 3, width: (bar.width / 2) * (1 - margin / 100), height: bar.height + 6 },
        { fill: kit.pale("green", 0.35), radius: 3 },
      ),
    kit.rect(bar, { fill: kit.pale("ink", 0.1), radius: 3 }),
    fixed && [
      kit.rect(
        { ...bar, width: box.width * Math.min(value / fixed[meter.id] / 2, 1) },
        { fill: contenderHues.learner, radius: 3 },
      ),
      kit.line({ x: middle, y: bar.y - 3 }, { x: middle, y: bar.y + bar.height + 3 }, { stroke: "bright", weight: 2 }),
      kit.text(
        { x: middle, y: bar.y + bar.height + size / 2 + 4 },
        comparison(excessOf(meter, learner, fixed), margin),
        {
          size,
          colour: "muted",
          align: "middle",
        },
      ),
    ],
  ];
}

function draw(bench: RewardBench, view: kit.ChartView, held: keyof RewardWeights): kit.Marks {
  const { weights, writers, conditions, calls } = bench;
  const { map, panel } = benchLayout(view, 156);
  const size = labelSize(view);
  const width = (panel.width - (kit.isNarrow(view) ? 14 : 32)) / 2;
  const height = panel.height / terms.length;
  const cell = (x: number, row: number): kit.Box => ({ x, y: panel.y + row * height, width, height });
  return [
    benchMap(
      map,
      { contender: "learner", calls, since: END_MS - TRAIL_MS, conditions },
      view.progress,
      toolHints.writers,
      { tool: { parameter: "writers", undo: "everywhere" }, current: writers, pointed: view.pointed },
    ),
    terms.map((term, row) => weightRow(cell(0, row), term, weights[term.id], term.id === held, size)),
    meters.map((meter, row) => meterMarks(cell(panel.width - width, row), meter, bench, size)),
  ];
}

function headline({ learner, fixed, margin }: RewardBench): kit.Headline {
  if (!fixed) return kit.rich`Running the fixed rule…`;
  const wins = meters.filter((meter) => isWin(excessOf(meter, learner, fixed), margin)).length;
  const by = margin === undefined ? "" : ` by ${kit.wholePercent(margin)}`;
  if (wins === meters.length)
    return kit.rich`In this run, the reward beats the fixed rule${by} on ${kit.blue("all three meters")}.`;
  const count = wins === 0 ? "none" : kit.spellNumber(wins);
  return kit.rich`In this run, the reward beats the fixed rule${by} on ${count} of the three meters.`;
}

function describeMeter(meter: Meter, { learner, fixed }: RewardBench): string {
  const against = fixed ? `, ${kit.plainText(comparison(excessOf(meter, learner, fixed)))}` : "";
  return `${meter.title(learner)} ${meter.format(learner[meter.id])}${against}.`;
}

const describe = (bench: RewardBench): string =>
  `A world map shows whom the learner calls. ${meters.map((meter) => describeMeter(meter, bench)).join(" ")}`;

/** Scaling a reward changes no ranking, so one weight is `held` and the other two have sliders. */
export const rewardPicture = (held: keyof RewardWeights, margin?: number) =>
  kit.definePicture<BenchSettings, RewardBench>({
    seed: TYPICAL_SEED,
    isFluid: true,
    motion: { opening: 3000 },
    compute: (settings, seed) => {
      const { speed, news, money, writers } = settings;
      const trial = trialOf({ ...settings, contender: "learner" }, seed);
      return {
        weights: { speed, news, money },
        writers,
        margin,
        conditions: conditionsAt(changesIn(settings, seed), END_MS),
        calls: callsBetween(trial.traffic, END_MS - TRAIL_MS, END_MS),
        learner: readingsOf(trial),
      };
    },
    *refine(first, settings, seed) {
      yield { data: { ...first, fixed: readingsOf(trialOf({ ...settings, contender: "fixed" }, seed)) }, share: 1 };
    },
    draw: (bench, view) => draw(bench, view, held),
    headline,
    describe,
    table: ({ learner, fixed }) => ({
      columns: ["Meter", "Learner", "Fixed rule"],
      rows: meters.map((meter) => [
        meter.title(learner),
        meter.format(learner[meter.id]),
        fixed ? meter.format(fixed[meter.id]) : "",
      ]),
    }),
  });
