// How often the other regions call one region over time, with an incident there and without it.
import * as kit from "../chart-kit";
import { type Incident, incidentTime } from "./experiment";
import { affectedRegionShares } from "./measures";
import { type Settings, toExperiment } from "./settings";
import { BanditSimulation, windowMs } from "./simulation";

/** For each run, the percentage of other regions' sessions that go to the affected region in each window. */
type Runs = readonly (readonly number[])[];

interface CallsOverTime {
  readonly incident: Incident;
  readonly where: string;
  /** The time of the incident, in windows. */
  readonly start: number;
  readonly affected: Runs;
  /** The same seeds without the incident. */
  readonly control: Runs;
}

const RUNS = 7;
const CONTROL = "No incident";

const sharesIn = kit.memoizeRun((settings: Settings, seed: number): readonly number[] => {
  // With no incident, the region is included in the run only if it is the one being observed.
  const experiment = toExperiment({ ...settings, whose: settings.where });
  return affectedRegionShares(experiment, new BanditSimulation(experiment, seed).run());
});

function compute(settings: Settings, seed: number, count = 1): CallsOverTime {
  const runs = (incident: Incident): Runs =>
    Array.from({ length: count }, (_, nth) => sharesIn({ ...settings, incident }, seed + nth));
  const { incident, where } = settings;
  const start = incidentTime(toExperiment(settings)) / windowMs;
  return { incident, where, start, affected: runs(incident), control: runs("none") };
}

const meanOverRuns = (runs: Runs): readonly number[] =>
  (runs[0] ?? []).map((_, at) => kit.mean(runs.map((shares) => shares[at] ?? 0)));

/** Estimates the mean share over all the whole windows that follow the incident. */
function shareAfter(runs: Runs, start: number) {
  const { mean = 0, band } = kit.meanWithInterval(runs.map((shares) => kit.mean(shares.slice(Math.floor(start) + 1))));
  return { text: formatShare(mean), band };
}

const formatShare = (percent: number): string => `${percent.toFixed(1)} %`;

const incidentClauses: Readonly<Record<Incident, (region: string) => string>> = {
  none: (region) => `Nothing happens to ${region}`,
  cut: (region) => `${region} is disconnected`,
  far: (region) => `Latency to ${region} rises fivefold`,
  busy: (region) => `${region} has the only busy client`,
  moving: (region) => `The busy client moves to ${region}`,
  eager: (region) => `${region} pauses a quarter as long`,
};
const hasStart = ({ incident }: CallsOverTime): boolean => ["cut", "far", "moving"].includes(incident);

function headline({ incident, where, start, affected, control }: CallsOverTime): kit.Headline {
  const withIt = shareAfter(affected, start);
  const without = shareAfter(control, start);
  const isFinal = affected.length === RUNS;
  const verdict = isFinal ? kit.tieClause(!kit.intervalsOverlap(withIt.band, without.band)) : "";
  const opening = isFinal ? `${incidentClauses[incident](where)}. ${where} then` : `Still averaging. So far, ${where}`;
  return kit.rich`${opening} gets ${kit.orange(withIt.text)} of the calls, against ${kit.blue(without.text)} with no incident${verdict}.`;
}

function draw(data: CallsOverTime, view: kit.ChartView): kit.Marks {
  const { where, incident } = data;
  const { width, height, progress } = view;
  const { small } = kit.fontSizes(view);
  const series = [
    { name: CONTROL, colour: "blue", shares: meanOverRuns(data.control), dash: [6, 4] },
    { name: incidentClauses[incident](where), colour: "orange", shares: meanOverRuns(data.affected), dash: undefined },
  ] as const;
  const { length } = series[0].shares;
  const levels = kit.niceTicks(0, 1.05 * Math.max(1, ...series.flatMap(({ shares }) => shares)), 5);
  const left = 3.6 * small;
  const pitch = small + 6;
  const top = 4 * pitch + 4;
  const bottom = height - small - 10;
  const xOf = kit.linearScale(0, length, left, width - 2);
  const yOf = kit.linearScale(0, levels.at(-1) ?? 1, bottom, top);
  const muted = { size: small, colour: "muted" } as const;
  const lines = series.map(({ name, colour, shares, dash }, row) => {
    const style = { stroke: colour, weight: 2.5, ...(dash && { dash }) };
    const points = shares.map((share, at) => ({ x: xOf(at + 1), y: yOf(share) }));
    const y = (row + 1.5) * pitch;
    return [
      kit.line({ x: 0, y }, { x: 26, y }, style),
      kit.text({ x: 32, y }, name, { size: small, bold: true, colour }),
      kit.polyline(points.slice(0, Math.max(Math.ceil(progress * length), 2)), style),
    ];
  });
  const minutes = kit.niceTicks(0, (length * windowMs) / 60_000, 5).filter(Number.isInteger);
  const titles = [
    `Share of other regions’ calls that go to ${where}, mean of ${kit.formatCount(data.control.length, "run")}`,
    `Share of other regions’ calls to ${where}`,
  ];
  const x = xOf(data.start);
  return [
    kit.text({ x: 0, y: small / 2 + 1 }, kit.firstFitting(titles, width, muted), muted),
    kit.drawAxis({
      side: "left",
      edge: left,
      ticks: kit.ticksAt(levels, yOf, (level) => `${kit.formatNumber(level)} %`),
      size: small,
      rules: { to: width, stroke: kit.pale("ink", 0.16) },
    }),
    kit.drawAxis({
      side: "bottom",
      edge: bottom,
      ticks: minutes
        .map((minute) => ({ at: xOf((minute * 60_000) / windowMs), text: `${minute} min` }))
        .filter(({ at }) => at <= width),
      size: small,
      gap: 9,
      within: [0, width],
    }),
    hasStart(data) && [
      kit.line({ x, y: top - 2 }, { x, y: bottom }, { stroke: "bright", weight: 1 }),
      kit.text({ x: Math.min(x, width - 2.5 * small), y: top - pitch / 2 - 2 }, "Incident", {
        size: small,
        align: "middle",
      }),
    ],
    lines,
  ];
}

export const incidentPicture = kit.definePicture<Settings, CallsOverTime>({
  motion: { opening: 2000 },
  compute: (settings, seed) => compute(settings, seed),
  *refine(_, settings, seed) {
    for (let count = 2; count <= RUNS; count++) yield { data: compute(settings, seed, count), share: count / RUNS };
  },
  headline,
  draw,
  describe: (data) =>
    `Two lines show ${data.where}’s share of calls, with and without the incident. ${kit.plainText(headline(data))}`,
  table({ affected, control }) {
    const without = meanOverRuns(control);
    return {
      columns: ["Time (s)", "With the incident", CONTROL],
      rows: meanOverRuns(affected).map((share, at) => [
        (at * windowMs) / 1000,
        formatShare(share),
        formatShare(without[at] ?? 0),
      ]),
    };
  },
});
