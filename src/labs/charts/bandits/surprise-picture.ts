// How each contender did in the five surprises. The table is stored, and the map is one live run of the chosen cell.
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
import { formatLag } from "./scoreboard";
import { meanLag, ranked, savingOnSurprises, SEEDS, surpriseIds, winnersOf } from "./stored-results";
import { type SurpriseId, surprises } from "./surprises";

interface Incident {
  readonly surprise: SurpriseId;
  readonly shown: ContenderId;
  readonly calls: readonly Link[];
}

const TRAIL_MS = 20_000;

const lagIn = (surprise: SurpriseId, contender: ContenderId): string => formatLag(meanLag({ surprise }, contender));

const averageOf = (contender: ContenderId): string =>
  contender === "fixed" ? "baseline" : `${kit.wholePercent(savingOnSurprises(contender))} less`;

function cellMarks(box: kit.Box, surprise: SurpriseId, contender: ContenderId, size: number): kit.Marks {
  const isWinner = winnersOf({ surprise }).includes(contender);
  const centre = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const lag = lagIn(surprise, contender);
  if (!isWinner) return kit.text(centre, lag, { size, align: "middle" });
  return [
    kit.rect(box, { fill: kit.pale(contenderHues[contender], 0.24), radius: 5 }),
    kit.text(centre, `★ ${lag}`, { size, bold: true, align: "middle", colour: "bright" }),
  ];
}

function resultsTable(panel: kit.Box, incident: Incident, view: kit.ChartView, isSealed: boolean): kit.Marks {
  const size = labelSize(view);
  const titleWidth = Math.max(0.24 * panel.width, 7.6 * size);
  const width = (panel.width - titleWidth) / ranked.length;
  const top = panel.y + size + 7;
  const pitch = (panel.y + panel.height - top) / (surpriseIds.length + 1);
  const heading = { size, bold: true, align: "middle" } as const;
  const headings = ranked.map((contender, column) => {
    const name = contenderNames[contender];
    const words = kit.firstFitting([name, name.replace(" rule", ""), "Watch"], width + 4, heading);
    const at = { x: titleWidth + (column + 0.5) * width, y: panel.y + size / 2 + 1 };
    return kit.text(at, words, { ...heading, colour: contenderHues[contender] });
  });
  const rows = surpriseIds.map((surprise, row) => {
    const { title } = surprises[surprise];
    const y = top + row * pitch;
    const isCurrent = surprise === incident.surprise;
    const cells = ranked.map((contender, column) => {
      const box = { x: titleWidth + column * width + 1, y: y + 2, width: width - 2, height: pitch - 4 };
      const centre = { x: box.x + box.width / 2, y: y + pitch / 2 };
      if (isSealed) return kit.text(centre, "?", { size, align: "middle", colour: "muted" });
      const id = `${surprise} ${contender}`;
      const isShown = isCurrent && contender === incident.shown;
      const label = `${title}, ${contenderNames[contender]}, ${lagIn(surprise, contender)}: show on the map`;
      return [
        cellMarks(box, surprise, contender, size),
        (isShown || view.pointed === id) && kit.rect(box, { stroke: "bright", weight: isShown ? 1.5 : 1, radius: 5 }),
        kit.settingTarget(id, box, label, { surprise, contender }),
      ];
    });
    const band = { x: 0, y, width: panel.width, height: pitch };
    const isLit = isCurrent || view.pointed === surprise;
    return [
      isLit && kit.rect(band, { fill: kit.pale("ink", 0.07), radius: 5 }),
      kit.text({ x: 4, y: y + pitch / 2 }, title, { size, bold: isCurrent }),
      kit.settingTarget(surprise, isSealed ? band : { ...band, width: titleWidth }, `Show “${title}”`, { surprise }),
      cells,
    ];
  });
  const foot = top + surpriseIds.length * pitch;
  const averages = ranked.map((contender, column) => {
    const at = { x: titleWidth + (column + 0.5) * width, y: foot + pitch / 2 + 1 };
    return kit.text(at, isSealed ? "?" : averageOf(contender), heading);
  });
  const summary = [
    kit.line({ x: 0, y: foot + 1 }, { x: panel.width, y: foot + 1 }, { stroke: "faint" }),
    kit.text({ x: 4, y: foot + pitch / 2 + 1 }, "Average lag", { size, bold: true }),
    averages,
  ];
  const corner = kit.firstFitting([`Mean of ${SEEDS} runs`, "Mean lag"], titleWidth, { size });
  return [kit.text({ x: 4, y: panel.y + size / 2 + 1 }, corner, { size, colour: "muted" }), headings, rows, summary];
}

function draw(incident: Incident, view: kit.ChartView, isSealed: boolean): kit.Marks {
  const { surprise, shown, calls } = incident;
  const { map, panel } = benchLayout(view, 160);
  const { phases, peak } = surprises[surprise];
  const scene = { contender: shown, calls, since: peak - TRAIL_MS, conditions: conditionsAt(phases, peak - 1) };
  return [
    benchMap(map, scene, view.progress, isSealed ? "Click a surprise to see it" : "★ best, or tied for best"),
    resultsTable(panel, incident, view, isSealed),
  ];
}

function describeResults(surprise: SurpriseId): string {
  const lags = ranked.map((contender) => `${contenderNames[contender]} ${lagIn(surprise, contender)}`);
  const winners = winnersOf({ surprise }).map((contender) => contenderNames[contender]);
  return `${surprises[surprise].title}: ${lags.join(", ")}; best: ${kit.joinList(winners)}.`;
}

/** A sealed picture shows the surprises but withholds the results. The stored means allow no other change. */
export const surprisePicture = ({ isSealed }: { readonly isSealed: boolean }) =>
  kit.definePicture<BenchSettings, Incident>({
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
    draw: (incident, view) => draw(incident, view, isSealed),
    headline: ({ surprise }) => kit.rich`${surprises[surprise].story}`,
    describe: ({ surprise }) => {
      const results = isSealed ? "The results are withheld." : surpriseIds.map(describeResults).join(" ");
      return `A world map shows the surprise “${surprises[surprise].title}”. ${results}`;
    },
    table: () => ({
      columns: ["Surprise", ...ranked.map((contender) => contenderNames[contender])],
      rows: surpriseIds.map((surprise) => [
        surprises[surprise].title,
        ...ranked.map((contender) => (isSealed ? "?" : lagIn(surprise, contender))),
      ]),
    }),
  });
