// One epidemic: a grid of sites coloured by the cycle in which they heard the update, above its course over time.
import {
  blue,
  type Box,
  type ChartView,
  type Colour,
  definePicture,
  drawAxis,
  firstFitting,
  fontSizes,
  formatCount,
  type Headline,
  labelsThatFit,
  linearScale,
  type Marks,
  niceTicks,
  orange,
  pale,
  type Point,
  polyline,
  rect,
  red,
  rich,
  seededChoose,
  slider,
  squares,
  strong,
  text,
  ticksAt,
} from "../chart-kit";
import { type Settings, spreadRumour } from "./epidemic";

interface Epidemic {
  readonly tires: Settings["tires"];
  /** For each site, the cycles in which it heard the update and stopped spreading it, or −1 if it never did. */
  readonly infectedAt: readonly number[];
  readonly removedAt: readonly number[];
  /** The cycle in which the last site stopped. */
  readonly end: number;
}

function compute(settings: Settings, seed: number): Epidemic {
  const { infectedAt, removedAt } = spreadRumour(settings, seededChoose(seed));
  return { tires: settings.tires, infectedAt: [...infectedAt], removedAt: [...removedAt], end: Math.max(...removedAt) };
}

/** Counts the sites at the end of a cycle. Those that are spreading are among those that have heard. */
function census({ infectedAt, removedAt }: Epidemic, cycle: number) {
  const countBy = (cycles: readonly number[]): number => cycles.filter((at) => at >= 0 && at <= cycle).length;
  const heard = countBy(infectedAt);
  return { heard, spreading: heard - countBy(removedAt), missing: infectedAt.length - heard };
}

const cyclesOf = ({ end }: Epidemic): readonly number[] => Array.from({ length: end + 1 }, (_, cycle) => cycle);
const formatSites = (count: number): string => count.toLocaleString("en");

function headline(epidemic: Epidemic): Headline {
  const { missing } = census(epidemic, epidemic.end);
  const sites = formatSites(epidemic.infectedAt.length);
  const cause = `Sites stop passing a rumour on ${epidemic.tires === "coin" ? "at random" : "once it seems to be old news"}`;
  return missing === 0
    ? rich`${cause}, yet in this run ${blue(`all ${sites} hear it`)}.`
    : rich`${cause}, so ${red(`${formatSites(missing)} of ${sites} never ${missing === 1 ? "hears" : "hear"} it`)}.`;
}

/** Sites that heard earlier are a stronger blue. */
const shadeOf = ({ infectedAt }: Epidemic): ((cycle: number) => Colour) => {
  const last = Math.max(1, ...infectedAt);
  return (cycle) => pale("blue", 1 - 0.72 * Math.min(cycle / last, 1));
};

function siteGrid(box: Box, epidemic: Epidemic, cycle: number): Marks {
  const { infectedAt, removedAt, end } = epidemic;
  const columns = Math.ceil(Math.sqrt((infectedAt.length * box.width) / box.height));
  const rows = Math.ceil(infectedAt.length / columns);
  const pitch = Math.min(box.width / columns, box.height / rows);
  const left = box.x + (box.width - (columns - 0.16) * pitch) / 2;
  const draw = (fill: Colour, includes: (heardAt: number, site: number) => boolean): Marks => {
    const corners = infectedAt.flatMap((heardAt, site): readonly Point[] =>
      includes(heardAt, site)
        ? [{ x: left + (site % columns) * pitch, y: box.y + Math.floor(site / columns) * pitch }]
        : [],
    );
    return squares(corners, 0.84 * pitch, { fill });
  };
  const hasHeard = (heardAt: number): boolean => heardAt >= 0 && heardAt <= cycle;
  const hasStopped = (site: number): boolean => (removedAt[site] ?? 0) <= cycle;
  const shade = shadeOf(epidemic);
  return [
    draw(cycle === end ? "red" : pale("ink", 0.12), (heardAt) => !hasHeard(heardAt)),
    draw("orange", (heardAt, site) => hasHeard(heardAt) && !hasStopped(site)),
    cyclesOf(epidemic).map(
      (at) => at <= cycle && draw(shade(at), (heardAt, site) => heardAt === at && hasStopped(site)),
    ),
  ];
}

function course(box: Box, epidemic: Epidemic, cycle: number, view: ChartView): Marks {
  const { small } = fontSizes(view);
  const { end, infectedAt } = epidemic;
  const counts = cyclesOf(epidemic).map((at) => census(epidemic, at));
  const plot = { ...box, x: box.x + 3.2 * small, width: box.width - 3.2 * small, height: box.height - small - 6 };
  const bottom = plot.y + plot.height;
  const pitch = plot.width / counts.length;
  const xOf = (at: number): number => plot.x + (at + 0.5) * pitch;
  const yOf = linearScale(0, infectedAt.length, bottom, plot.y);
  const shade = shadeOf(epidemic);
  const played = counts.slice(0, view.progress < 1 ? cycle + 1 : undefined);
  const columns = played.map(({ heard }, at) => {
    const column = { x: xOf(at) - 0.43 * pitch, width: 0.86 * pitch };
    return [
      rect({ ...column, y: plot.y, height: yOf(heard) - plot.y }, { fill: at === end ? "red" : pale("ink", 0.08) }),
      rect({ ...column, y: yOf(heard), height: bottom - yOf(heard) }, { fill: shade(at) }),
      at === cycle &&
        at < end &&
        rect({ ...column, y: plot.y, height: plot.height }, { stroke: "bright", weight: 1.5 }),
    ];
  });
  const note = (row: number, wording: Headline) =>
    plot.height > 70
      ? [
          text({ x: plot.x + 6, y: plot.y + (row + 0.8) * (small + 4) }, wording, {
            size: small,
            bold: true,
            halo: true,
          }),
        ]
      : [];
  const labels = [note(0, blue("Sites that have heard")), note(1, orange("Sites still spreading"))];
  const right = box.x + box.width;
  const cycles = niceTicks(0, end, Math.min(6, end)).filter((at) => at < end);
  const ticks = [{ at: right, text: formatCount(end, "cycle") }, ...ticksAt(cycles, xOf)];
  const stops = counts.map(({ heard }, at) => ({ value: at, x: xOf(at), text: `Cycle ${at}: ${heard} have heard` }));
  return [
    columns,
    polyline(
      played.map(({ spreading }, at) => ({ x: xOf(at), y: yOf(spreading) })),
      { stroke: "orange", weight: 2.5 },
    ),
    drawAxis({ side: "left", edge: plot.x, ticks: ticksAt([0, infectedAt.length], yOf, formatSites), size: small }),
    drawAxis({ side: "bottom", edge: bottom, ticks, size: small, gap: 5, within: [box.x, right] }),
    labelsThatFit(labels, { ...box, y: box.y - small / 2, height: box.height + small / 2 }),
    slider(plot, { label: "Cycle", stops, value: cycle }),
  ];
}

function draw(epidemic: Epidemic, view: ChartView): Marks {
  const { width, height, progress, cursor } = view;
  const { small, large } = fontSizes(view);
  const chosen = typeof cursor === "number" ? Math.min(cursor, epidemic.end) : epidemic.end;
  const cycle = progress < 1 ? Math.floor(progress * epidemic.end) : chosen;
  const { heard, spreading, missing } = census(epidemic, cycle);
  const told = blue(`${formatSites(heard)} heard it`);
  const status =
    cycle === epidemic.end
      ? rich`${told}, ${red(`${formatSites(missing)} never did`)}`
      : rich`Cycle ${String(cycle)}: ${told}, ${orange(`${formatSites(spreading)} spreading`)}`;
  const muted = { size: small, colour: "muted" } as const;
  const keys = ["Each square is a site. Stronger blue: heard earlier.", "Each square is a site."];
  const top = large + small + 16;
  const courseY = Math.round(0.74 * height);
  return [
    text({ x: 0, y: large / 2 + 1 }, strong(status), { size: large }),
    text({ x: 0, y: large + small / 2 + 7 }, firstFitting(keys, width, muted), muted),
    siteGrid({ x: 0, y: top, width, height: courseY - top - small }, epidemic, cycle),
    course({ x: 0, y: courseY, width, height: height - courseY }, epidemic, cycle, view),
  ];
}

export const epidemicPicture = definePicture<Settings, Epidemic>({
  motion: { opening: 4000 },
  compute,
  headline,
  draw,
  describe: (epidemic) => {
    const { heard, missing } = census(epidemic, epidemic.end);
    const peak = Math.max(...cyclesOf(epidemic).map((cycle) => census(epidemic, cycle).spreading));
    return `A grid of ${formatCount(heard + missing, "site")}. One starts a rumour, and up to ${formatSites(peak)} spread it at once. After ${formatCount(epidemic.end, "cycle")} all have lost interest: ${formatSites(heard)} heard it, and ${formatSites(missing)} never did.`;
  },
  table: (epidemic) => ({
    columns: ["Cycle", "Sites that have heard", "Sites still spreading", "Sites that have not heard"],
    rows: cyclesOf(epidemic).map((cycle) => {
      const { heard, spreading, missing } = census(epidemic, cycle);
      return [cycle, heard, spreading, missing];
    }),
  }),
});
