// The five surprises: each on the map in one live run, and a table of every contender's stored results.
import * as kit from "../chart-kit";
import {
  type BenchSettings,
  type ContenderId,
  contenderHues,
  contenderNames,
  trafficToPeak,
  TYPICAL_SEED,
} from "./bench";
import { benchLayout, benchMap, callsBetween, conditionsAt } from "./bench-map";
import type { Link } from "./race";
import { labelSize } from "./region-map";
import { colouredName, formatLag } from "./scoreboard";
import { meanLag, ranked, savingOnSurprises, SEEDS, surpriseIds, winnersOf } from "./stored-results";
import { type SurpriseId, surprises } from "./surprises";

interface Incident {
  readonly surprise: SurpriseId;
  readonly shown: ContenderId;
  readonly calls: readonly Link[];
}

const TRAIL_MS = 20_000;
const BUTTONS_PER_ROW = 3;
const STORY_HEIGHT = 50;

function incidentButtons(panel: kit.Box, current: SurpriseId, view: kit.ChartView): kit.Marks {
  const width = panel.width / BUTTONS_PER_ROW;
  const pitch = Math.min(panel.height / 2, 48);
  return surpriseIds.map((surprise, nth) => {
    const { title } = surprises[surprise];
    const row = Math.floor(nth / BUTTONS_PER_ROW);
    const x = ((nth % BUTTONS_PER_ROW) + row / 2) * width;
    const box = { x: x + 3, y: panel.y + row * pitch + 4, width: width - 6, height: pitch - 8 };
    const isShown = surprise === current;
    const centre = kit.centreOf(box);
    return [
      kit.rect(box, {
        fill: isShown ? kit.pale("red", 0.1) : "paper",
        stroke: isShown || view.pointed === surprise ? "red" : "faint",
        weight: isShown ? 2 : 1,
        radius: 6,
      }),
      kit.text(centre, title, { size: labelSize(view), bold: isShown, align: "middle" }),
      kit.settingTarget(surprise, box, `Show “${title}”`, { surprise }),
    ];
  });
}

function drawIncident({ surprise, shown, calls }: Incident, view: kit.ChartView): kit.Marks {
  const { map, panel } = benchLayout(view, STORY_HEIGHT + 76);
  const { phases, peak, story } = surprises[surprise];
  const conditions = conditionsAt(phases, peak - 1);
  const scene = { contender: shown, calls, since: peak - TRAIL_MS, conditions, tracesFaults: true } as const;
  const buttons = { ...panel, y: panel.y + STORY_HEIGHT, height: panel.height - STORY_HEIGHT };
  return [
    benchMap(map, scene, view.progress, "Click a surprise"),
    // A guide withholds the caption while its question is open, and the question depends on this sentence.
    kit.paragraph({ x: 4, y: panel.y + 8 }, story, panel.width - 8, { size: labelSize(view) + 1 }).marks,
    incidentButtons(buttons, surprise, view),
  ];
}

/** Shows the surprises without their results. */
export const incidentsPicture = kit.definePicture<BenchSettings, Incident>({
  seed: TYPICAL_SEED,
  isFluid: true,
  ignoresSettings: true,
  motion: { opening: 3000, change: 3000 },
  compute: ({ surprise: chosen, contender: shown }, seed) => {
    const surprise = chosen === "none" ? "cable" : chosen;
    const traffic = trafficToPeak(surprise, shown, seed);
    const { peak } = surprises[surprise];
    return { surprise, shown, calls: callsBetween(traffic, peak - TRAIL_MS, peak) };
  },
  draw: drawIncident,
  headline: ({ surprise }) => kit.rich`The map shows the calls at the height of “${surprises[surprise].title}”.`,
  describe: ({ surprise }) =>
    `A world map shows the surprise “${surprises[surprise].title}”. ${surprises[surprise].story}`,
  table: () => ({
    columns: ["Surprise", "What happens"],
    rows: surpriseIds.map((surprise) => [surprises[surprise].title, surprises[surprise].story]),
  }),
});

interface Result {
  readonly title: string;
  /** In the order of `ranked`. */
  readonly lags: readonly string[];
  readonly winners: readonly ContenderId[];
}

const savingText = (contender: ContenderId): string => `${kit.wholePercent(savingOnSurprises(contender))} less`;

function drawResults(results: readonly Result[], view: kit.ChartView): kit.Marks {
  const size = kit.isNarrow(view) ? labelSize(view) : Math.min(kit.fontSizes(view).large, view.width / 32);
  const titleWidth = Math.max(0.24 * view.width, 7.6 * size);
  const width = (view.width - titleWidth) / ranked.length;
  const pitch = Math.min(view.height / (results.length + 3), 58);
  const top = (view.height - pitch * (results.length + 3)) / 2;
  const yOf = (row: number): number => top + (row + 0.5) * pitch;
  const centreOf = (column: number, row: number): kit.Point => ({
    x: titleWidth + (column + 0.5) * width,
    y: yOf(row),
  });
  const rule = (row: number) =>
    kit.line({ x: 0, y: top + row * pitch }, { x: view.width, y: top + row * pitch }, { stroke: "faint" });
  const bold = { size, bold: true, align: "middle" } as const;
  const last = results.length + 1;
  const columns = ranked.map((contender, column) => {
    const name = contenderNames[contender];
    const colour = contenderHues[contender];
    const heading = kit.firstFitting([name, name.replace(" rule", ""), "Watch"], width - 2, bold);
    const cells = results.map(({ lags, winners }, nth) => {
      const centre = centreOf(column, nth + 1);
      const lag = lags[column] ?? "";
      if (!winners.includes(contender)) return kit.text(centre, lag, { size, align: "middle" });
      const box = { x: centre.x - width / 2 + 1, y: centre.y - pitch / 2 + 4, width: width - 2, height: pitch - 8 };
      return [kit.rect(box, { fill: kit.pale(colour, 0.2), radius: 5 }), kit.text(centre, `★ ${lag}`, bold)];
    });
    return [
      kit.text(centreOf(column, 0), heading, { ...bold, colour }),
      cells,
      kit.text(centreOf(column, last), contender === "fixed" ? "baseline" : savingText(contender), { ...bold, colour }),
    ];
  });
  const note = `Mean lag in ${SEEDS} runs. ★ best, or tied for best.`;
  return [
    results.map(({ title }, nth) => kit.text({ x: 0, y: yOf(nth + 1) }, title, { size })),
    kit.text({ x: 0, y: yOf(last) }, "Average lag", { size, bold: true }),
    [rule(1), rule(last)],
    columns,
    kit.text({ x: 0, y: yOf(last + 1) }, note, { size: labelSize(view), colour: "muted" }),
  ];
}

function describeResult({ title, lags, winners }: Result): string {
  const scores = ranked.map((contender, column) => `${contenderNames[contender]} ${lags[column]}`);
  return `${title}: ${scores.join(", ")}; best: ${kit.joinList(winners.map((winner) => contenderNames[winner]))}.`;
}

/** The stored means allow no change of settings. */
export const resultsPicture = kit.definePicture<BenchSettings, readonly Result[]>({
  isFluid: true,
  ignoresSettings: true,
  compute: () =>
    surpriseIds.map((surprise) => ({
      title: surprises[surprise].title,
      lags: ranked.map((contender) => formatLag(meanLag({ surprise }, contender))),
      winners: winnersOf({ surprise }),
    })),
  draw: drawResults,
  headline: () =>
    kit.rich`On average, the learner has ${colouredName("learner", savingText("learner"))} lag than the fixed rule, and the patched rule ${colouredName("patched", savingText("patched"))}.`,
  describe: (results) => results.map(describeResult).join(" "),
  table: (results) => ({
    columns: ["Surprise", ...ranked.map((contender) => contenderNames[contender])],
    rows: results.map(({ title, lags }) => [title, ...lags]),
  }),
});
