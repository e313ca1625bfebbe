// How often the other regions call one region, before and after an incident there.
import {
  blue,
  type ChartView,
  definePicture,
  drawAxis,
  firstFitting,
  fontSizes,
  formatNumber,
  type Headline,
  labelsThatFit,
  line,
  linearScale,
  type Marks,
  mean,
  niceTicks,
  orange,
  pale,
  rect,
  rich,
  strong,
  text,
  ticksAt,
} from "../chart-kit";
import { type Incident, incidentTime } from "./experiment";
import { affectedRegionShares, comparedWindows, type WindowRange } from "./measures";
import { type Settings, toExperiment } from "./settings";
import { BanditSimulation, windowMs } from "./simulation";

interface CallsOverTime {
  readonly incident: Incident;
  readonly where: string;
  /** The percentage of other regions' sessions that go to the affected region, in each window. */
  readonly shares: readonly number[];
  /** The time of the incident, in windows. */
  readonly start: number;
  readonly before: WindowRange;
  readonly after: WindowRange;
}

function compute(settings: Settings, seed: number): CallsOverTime {
  const { incident, where } = settings;
  // With no incident, the region is included in the run only if it is the one being observed.
  const experiment = toExperiment({ ...settings, whose: where });
  const run = new BanditSimulation(experiment, seed).run();
  const shares = affectedRegionShares(experiment, run).slice(0, Math.floor(run.until / windowMs));
  const start = incidentTime(experiment) / windowMs;
  const { before, after } = comparedWindows(experiment, run);
  // A partition starts only when the measurement does, so it is compared over later windows than other incidents.
  return {
    incident,
    where,
    shares,
    start,
    before,
    after: incident === "cut" ? [Math.ceil(start), shares.length] : after,
  };
}

const meanIn = ({ shares }: CallsOverTime, range: WindowRange): number => mean(shares.slice(...range));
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

function headline(data: CallsOverTime): Headline {
  const before = meanIn(data, data.before);
  const after = meanIn(data, data.after);
  const verb = after < 0.8 * before ? "falls" : after > 1.25 * before ? "rises" : "only drifts";
  return rich`${incidentClauses[data.incident](data.where)}. Its share of the other regions’ calls ${verb} from ${blue(formatShare(before))} to ${orange(formatShare(after))}.`;
}

function draw(data: CallsOverTime, view: ChartView): Marks {
  const { shares, start, where } = data;
  const { width, height, progress } = view;
  const { small, large } = fontSizes(view);
  const levels = niceTicks(0, 1.1 * Math.max(1, ...shares), 7);
  const left = 3.6 * small;
  const top = 2 * small + 24;
  const bottom = height - small - 10;
  const xOf = linearScale(0, shares.length, left, width);
  const yOf = linearScale(0, levels.at(-1) ?? 1, bottom, top);
  const muted = { size: small, colour: "muted" } as const;
  const periods = [
    { range: data.before, hue: "blue" },
    { range: data.after, hue: "orange" },
  ] as const;
  const columns = shares.slice(0, Math.ceil(progress * shares.length)).map((share, at) => {
    const fill = periods.findLast(({ range: [from, to] }) => from <= at && at < to)?.hue ?? pale("ink", 0.25);
    return rect({ x: xOf(at + 0.08), y: yOf(share), width: xOf(0.84) - left, height: bottom - yOf(share) }, { fill });
  });
  const means = periods.map(({ range, hue }) => {
    const at = { x: xOf(mean(range)), y: yOf(Math.max(...shares.slice(...range))) - large };
    const style = { size: large, bold: true, colour: hue, align: "middle", halo: true } as const;
    return [0, large + 2].map((lift) =>
      text({ x: Math.min(at.x, width - 2 * large), y: at.y - lift }, formatShare(meanIn(data, range)), style),
    );
  });
  const minutes = niceTicks(0, (shares.length * windowMs) / 60_000, 5).filter(Number.isInteger);
  const titles = [
    `Share of other regions’ calls that go to ${where}, every ten seconds`,
    `Share of other regions’ calls to ${where}`,
  ];
  const incident = { x: xOf(start), y: top - 12 };
  return [
    text({ x: 0, y: small / 2 + 1 }, firstFitting(titles, width, muted), muted),
    drawAxis({
      side: "left",
      edge: left,
      ticks: ticksAt(levels, yOf, (level) => `${formatNumber(level)} %`),
      size: small,
      rules: { to: width, stroke: pale("ink", 0.16) },
    }),
    drawAxis({
      side: "bottom",
      edge: bottom,
      ticks: minutes
        .map((minute) => ({ at: xOf((minute * 60_000) / windowMs), text: `${minute} min` }))
        .filter(({ at }) => at <= width),
      size: small,
      gap: 9,
      within: [0, width],
    }),
    columns,
    hasStart(data) &&
      line({ ...incident, y: top - 3 }, { ...incident, y: bottom }, { stroke: "bright", weight: 1.5, dash: [5, 4] }),
    labelsThatFit(
      [
        ...(progress === 1 ? means : []),
        hasStart(data)
          ? (["middle", "end"] as const).map((align) =>
              text(incident, strong(incidentClauses[data.incident](where)), { size: small, align }),
            )
          : [],
      ],
      { x: 0, y: small + 4, width, height: height - small - 4 },
      [{ x: 0, y: top - small / 2, width: left - 6, height }],
    ),
  ];
}

export const incidentPicture = definePicture<Settings, CallsOverTime>({
  motion: { opening: 2000 },
  compute,
  headline,
  draw,
  describe: (data) =>
    `Columns show the share of other regions’ calls that go to ${data.where}, every ten seconds. It averages ${formatShare(meanIn(data, data.before))} in the earlier highlighted period, and ${formatShare(meanIn(data, data.after))} in the later one.`,
  table: ({ shares, where }) => ({
    columns: ["Time (s)", `Share of other regions’ calls that go to ${where}`],
    rows: shares.map((share, at) => [(at * windowMs) / 1000, formatShare(share)]),
  }),
});
