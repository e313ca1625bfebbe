// Several contenders meet the same change. A plot follows their lag, with a map of one's calls or bars for the means.
import * as kit from "../chart-kit";
import {
  type BenchSettings,
  changesIn,
  type ContenderId,
  contenderHues,
  contenderNames,
  trialOf,
  TYPICAL_SEED,
  type World,
  worldOf,
} from "./bench";
import {
  benchLayout,
  benchMap,
  callsBetween,
  conditionsAt,
  type MapExtent,
  type RegionTool,
  toolHints,
} from "./bench-map";
import type { Conditions } from "./conditions";
import { labelSize } from "./region-map";
import { colouredName, formatLag, lagBars, scoreboard, splitPanel } from "./scoreboard";
import { surprises } from "./surprises";
import { CHANGE_MS, END_MS, SAMPLE_MS, type Trial } from "./trial";

interface Contest {
  readonly world: World;
  readonly changes: readonly Conditions[];
  readonly shown: ContenderId;
  readonly traffic: Trial["traffic"];
  /** The fixed rule's traffic, once it has been computed. */
  readonly baseline?: Trial["traffic"] | undefined;
  /** A contender's run is missing until it has been computed. */
  readonly runs: readonly { readonly contender: ContenderId; readonly run?: Pick<Trial, "lag" | "history"> }[];
}

/** The map shows the calls of this many milliseconds. */
const TRAIL_MS = 40_000;

/** Describes what happens after the first minute, or returns undefined if nothing does. */
function eventIn({ slow, writers, period, surprise }: World): string | undefined {
  if (surprise !== "none") return surprises[surprise].title;
  const events = [
    slow === "Atlantic" && "the Atlantic clogs",
    slow !== "Atlantic" && slow !== "nothing" && `${slow} slows down`,
    writers !== "everywhere" && `writers move to ${writers}`,
    period !== "never" && "links congest",
  ].filter((event) => event !== false);
  return events.length === 0 ? undefined : kit.upperFirst(kit.joinList(events));
}

/** The plot omits the first writes, which are slow because no replica has heard of their keys yet. */
const START_MS = 8000;

/** Averages each sample with its neighbours on the same side of the change. */
function smoothed(history: readonly number[]): readonly { readonly at: number; readonly lag: number }[] {
  const samples = history.map((lag, nth) => ({ at: (nth + 0.5) * SAMPLE_MS, lag })).filter(({ at }) => at > START_MS);
  return samples.map(({ at }) => {
    const near = samples.filter(
      (other) => Math.abs(other.at - at) <= SAMPLE_MS && other.at < CHANGE_MS === at < CHANGE_MS,
    );
    return { at, lag: kit.mean(near.map(({ lag }) => lag)) };
  });
}

function lagPlot(box: kit.Box, { world, runs, shown }: Contest, now: number, size: number): kit.Marks {
  const curves = runs.map(({ contender, run }) => ({ contender, samples: smoothed(run?.history ?? []) }));
  const lags = curves.flatMap(({ samples }) => samples.map(({ lag }) => lag));
  const lowest = Math.min(0.5, ...lags) - 0.15;
  const highest = Math.max(1, ...lags) * 1.04;
  const levels = kit.niceTicks(0, highest, 4).filter((level) => lowest <= level && level <= highest);
  const left = box.x + 3 * size;
  const right = box.x + box.width;
  const top = box.y + size + 12;
  const bottom = box.y + box.height - size - 6;
  const xOf = kit.linearScale(0, END_MS, left, right);
  const yOf = kit.linearScale(lowest, highest, bottom, top);
  // The fixed rule is dashed and on top, because another rule may follow it exactly.
  const lines = curves
    .toSorted((one, other) => Number(one.contender === "fixed") - Number(other.contender === "fixed"))
    .map(({ contender, samples }) => {
      const points = samples.map(({ at, lag }) => ({ x: xOf(at), y: yOf(lag) }));
      return kit.polyline(points, {
        stroke: contenderHues[contender],
        weight: contender === shown ? 3 : 1.75,
        dash: contender === "fixed" ? [4, 4] : undefined,
      });
    });
  const event = eventIn(world);
  const change = xOf(CHANGE_MS);
  const label = kit.firstFitting([event ?? "", "The change"], right - change - 5, { size });
  return [
    kit.text({ x: box.x, y: box.y + size / 2 + 1 }, "Replication lag", { size, bold: true }),
    kit.rect({ x: change, y: top, width: right - change, height: bottom - top }, { fill: kit.pale("ink", 0.04) }),
    kit.drawAxis({
      side: "left",
      edge: left,
      ticks: kit.ticksAt(levels, yOf, (level) => `${level} s`),
      size,
      rules: { to: right, stroke: kit.pale("ink", 0.13) },
    }),
    kit.drawAxis({
      side: "bottom",
      edge: bottom,
      ticks: [0, 1, 2, 3].map((minute) => ({ at: xOf(60_000 * minute), text: `${minute} min` })),
      size,
      gap: 5,
      within: [box.x, right],
    }),
    kit.group(lines, { clip: { ...box, width: xOf(now) - box.x } }),
    event !== undefined && [
      kit.line({ x: change, y: top }, { x: change, y: bottom }, { stroke: "ink", dash: [3, 3] }),
      kit.text({ x: change + 5, y: bottom - size / 2 - 3 }, label, { size, halo: true }),
    ],
  ];
}

/** Choosing another contender for the map does not replay the run. */
const isReplayed = (world: World, previous: Contest | undefined): boolean =>
  JSON.stringify(previous?.world) !== JSON.stringify(world);

/** Returns the simulated time to draw. */
function timeOf({ world }: Contest, { progress, previous }: kit.PictureView<Contest>): number {
  if (progress >= 1 || !isReplayed(world, previous)) return END_MS;
  return kit.lerp(eventIn(world) === undefined ? 0 : CHANGE_MS - 15_000, END_MS, progress);
}

/** The part of the world on the map, and what a click on it does. */
interface MapOptions {
  readonly extent: MapExtent;
  readonly tool?: RegionTool;
}

const MEANS_TITLE = "Mean of the last 2 min";

function drawWithMap(contest: Contest, view: kit.PictureView<Contest>, { extent, tool }: MapOptions): kit.Marks {
  const { world, changes, shown, traffic, runs } = contest;
  const { map, panel } = benchLayout(view, 150, extent);
  const { plot, board } = splitPanel(panel);
  const now = timeOf(contest, view);
  const since = now - TRAIL_MS;
  const calls = callsBetween(traffic, since, now);
  const baseline = contest.baseline && callsBetween(contest.baseline, since, now);
  const scene = { contender: shown, calls, baseline, since, conditions: conditionsAt(changes, now) };
  const rows = runs.map(({ contender, run }) => ({
    contender,
    score: run && now === END_MS ? formatLag(run.lag) : "…",
  }));
  const key = world.slow === "nothing" ? "Thicker means more calls" : "Red links are slow";
  return [
    benchMap(
      map,
      scene,
      view.progress,
      tool ? toolHints[tool.parameter] : key,
      tool && { tool, current: world[tool.parameter], pointed: view.pointed },
    ),
    lagPlot(plot, contest, now, labelSize(view)),
    scoreboard(board, { title: MEANS_TITLE, rows, shown }, view),
  ];
}

function drawWithBars(contest: Contest, view: kit.PictureView<Contest>): kit.Marks {
  const { width, height } = view;
  const size = kit.fontSizes(view).large;
  const now = timeOf(contest, view);
  const rows = contest.runs.map(({ contender, run }) => ({ contender, lag: now === END_MS ? run?.lag : undefined }));
  const barsHeight = Math.min((rows.length + 1) * 2.2 * size, height / 2);
  return [
    lagPlot({ x: 0, y: 0, width, height: height - barsHeight - 14 }, contest, now, size),
    lagBars({ x: 0, y: height - barsHeight, width, height: barsHeight }, MEANS_TITLE, rows, size),
  ];
}

/** Lags that differ by less than this fraction are within one run's noise. */
const TIE = 0.025;

function headline({ runs, shown }: Contest): kit.Headline {
  const done = runs.flatMap(({ contender, run }) => (run ? [{ contender, lag: run.lag }] : []));
  if (done.length < runs.length) return kit.rich`Running the other rules…`;
  const [best, ...others] = done.toSorted((one, other) => one.lag - other.lag);
  if (!best) return [];
  const the = (contender: ContenderId) => colouredName(contender, contenderNames[contender].toLowerCase());
  if (others.length === 0) return kit.rich`In this run, the ${the(best.contender)} averages ${formatLag(best.lag)}.`;
  const level = others.filter(({ lag }) => lag < (1 + TIE) * best.lag).map(({ contender }) => contender);
  const [rival] = level;
  if (level.length > 1) return kit.rich`In this run, ${kit.spellNumber(level.length + 1)} rules are too close to call.`;
  if (rival) return kit.rich`In this run, the ${the(best.contender)} and the ${the(rival)} are too close to call.`;
  const fixed = done.find(({ contender }) => contender === "fixed");
  if (!fixed || fixed === best) return kit.rich`In this run, the ${the(best.contender)} has the least lag.`;
  const runnerUp = others.find(({ contender }) => contender === shown && contender !== "fixed");
  if (runnerUp && runnerUp.lag < fixed.lag) {
    const share = kit.wholePercent((100 * (fixed.lag - runnerUp.lag)) / (fixed.lag - best.lag));
    return kit.rich`In this run, the ${the(shown)} gets ${share} of the ${the(best.contender)}’s lead over the fixed rule.`;
  }
  const saving = kit.wholePercent(100 * (1 - best.lag / fixed.lag));
  return kit.rich`In this run, the ${the(best.contender)} wins, with ${saving} less lag than the fixed rule.`;
}

function describe({ world, shown, runs }: Contest, hasMap: boolean): string {
  const map = hasMap ? ` A map shows whom the ${contenderNames[shown].toLowerCase()} calls.` : "";
  const lags = runs.flatMap(({ contender, run }) => (run ? `${contenderNames[contender]} ${formatLag(run.lag)}` : []));
  return `${eventIn(world) ?? "Nothing changes"} after one minute.${map} Mean replication lag in the next two minutes: ${lags.join(", ")}.`;
}

/** Only the contender on the map is run at first, so that a click is answered after one run. */
export const contestPicture = (rivals: readonly ContenderId[], map?: MapOptions) =>
  kit.definePicture<BenchSettings, Contest>({
    seed: TYPICAL_SEED,
    isFluid: true,
    motion: { opening: 6000, change: 4000 },
    compute: (settings, seed) => {
      const shown = settings.contender;
      const { lag, history, traffic } = trialOf(settings, seed);
      const runs = [...new Set([...rivals, shown])].map((contender) =>
        contender === shown ? { contender, run: { lag, history } } : { contender },
      );
      return { world: worldOf(settings), changes: changesIn(settings, seed), shown, traffic, runs };
    },
    *refine(first, settings, seed) {
      const runs = first.runs.map(({ contender }) => {
        const { lag, history } = trialOf({ ...settings, contender }, seed);
        return { contender, run: { lag, history } };
      });
      const isCompared = first.shown !== "fixed" && rivals.includes("fixed");
      const baseline = isCompared ? trialOf({ ...settings, contender: "fixed" }, seed).traffic : undefined;
      yield { data: { ...first, runs, baseline }, share: 1 };
    },
    draw: (contest, view) => (map ? drawWithMap(contest, view, map) : drawWithBars(contest, view)),
    interim: ({ world }, previous) =>
      isReplayed(world, previous)
        ? `${eventIn(world) ?? "Nothing changes"} after one minute. Watch the lag.`
        : undefined,
    headline,
    describe: (contest) => describe(contest, map !== undefined),
    table: ({ runs }) => ({
      columns: ["Time (s)", ...runs.map(({ contender }) => `${contenderNames[contender]}, lag (s)`)],
      rows: Array.from({ length: END_MS / SAMPLE_MS }, (_, nth) => [
        (nth * SAMPLE_MS) / 1000,
        ...runs.map(({ run }) => run?.history[nth]?.toFixed(2) ?? ""),
      ]),
    }),
  });
