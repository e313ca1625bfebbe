// Draws the disks of an f4 storage cell at two points in time, above a timeline of how many disks are down.
import {
  blue,
  type Box,
  type ChartView,
  circle,
  clamp,
  dots,
  drawAxis,
  firstFitting,
  fontSizes,
  formatAmount,
  formatCount,
  formatNumber,
  isNarrow,
  linearScale,
  type Marks,
  measureText,
  niceTicks,
  pale,
  path,
  pathThrough,
  type Point,
  rect,
  red,
  rich,
  slider,
  strong,
  text,
  ticksAt,
  upperFirst,
  wholePercent,
} from "../chart-kit";
import { diskCount, disksPerRack, rackCount, type Settings } from "./cell";

export interface Moment {
  readonly day: number;
  /** The disks that are down. */
  readonly disks: readonly number[];
  /** Whether these include disks lost in a power cut. */
  readonly followsCut: boolean;
  /** The probability that some stripe has lost too many blocks. */
  readonly risk: number;
}

export interface CellLife {
  readonly settings: Settings;
  /** The cell's life is divided into equal periods. This holds the worst moment of each. */
  readonly moments: readonly Moment[];
  readonly cuts: number;
  readonly singleFailures: number;
  /** The probability of losing data over the whole life, in this run and in one without power cuts. */
  readonly risk: number;
  readonly riskWithoutCuts: number;
}

export function formatChance(chance: number): string {
  if (chance < 1e-6) return "under 1 in a million";
  if (chance < 0.01) return formatAmount(chance, "probability");
  return chance > 0.99 ? "over 99 %" : wholePercent(100 * chance);
}

const byDisksDown = (moments: readonly Moment[]): readonly Moment[] =>
  moments.toSorted((one, other) => one.disks.length - other.disks.length);

/** Returns a bad day and a typical power cut. Without power cuts, returns a bad day and the worst one. */
export function featuredMoments({ moments, settings }: CellLife): readonly [Moment | undefined, Moment | undefined] {
  const calm = byDisksDown(moments.filter(({ followsCut }) => !followsCut));
  const cuts = byDisksDown(moments.filter(({ followsCut }) => followsCut));
  /**
   * Among the moments at this quantile of disks down, picks the one closest to `near`, so that it lies below its card.
   */
  const pick = (sorted: readonly Moment[], quantile: number, near: number): Moment | undefined => {
    const down = sorted[Math.round(quantile * (sorted.length - 1))]?.disks.length;
    const distance = ({ day }: Moment): number => Math.abs(day / (365 * settings.years) - near);
    return sorted.filter(({ disks }) => disks.length === down).sort((one, other) => distance(one) - distance(other))[0];
  };
  return cuts.length > 0 ? [pick(calm, 0.98, 0.38), pick(cuts, 0.5, 0.7)] : [pick(calm, 0.8, 0.38), pick(calm, 1, 0.7)];
}

const hueOf = ({ followsCut }: Moment): "red" | "blue" => (followsCut ? "red" : "blue");

/** Each rack is drawn as a block of this many columns of disks. */
const rackColumns = 9;
const rackRows = disksPerRack / rackColumns;

function diskGrid(box: Box, moment: Moment): Marks {
  const pitchX = box.width / (rackCount * (rackColumns + 1.5) - 1.5);
  const pitchY = box.height / rackRows;
  const centreOf = (disk: number): Point => {
    const rack = Math.floor(disk / disksPerRack);
    const slot = disk % disksPerRack;
    return {
      x: box.x + (rack * (rackColumns + 1.5) + Math.floor(slot / rackRows) + 0.5) * pitchX,
      y: box.y + ((slot % rackRows) + 0.5) * pitchY,
    };
  };
  // Each column is one dashed line with a dash for every disk, which is far cheaper to animate than 6,300 marks.
  const columns = Array.from({ length: diskCount / rackRows }, (_, column) => {
    const { x } = centreOf(column * rackRows);
    return `M${x.toFixed(2)} ${box.y}v${box.height}`;
  });
  const down = moment.disks.map(centreOf);
  const radius = clamp(2 * pitchX, 2.2, 5) * (down.length > 200 ? 0.6 : 1);
  return [
    path(columns.join(""), { stroke: pale("ink", 0.32), weight: 0.7 * pitchX, dash: [0.6 * pitchY, 0.4 * pitchY] }),
    dots(down, radius + 1, "paper"),
    dots(down, radius, hueOf(moment)),
  ];
}

function momentCard(box: Box, title: string, moment: Moment, { parity }: Settings, view: ChartView): Marks {
  const { small, large } = fontSizes(view);
  const padding = isNarrow(view) ? 7 : 12;
  const inner = box.width - 2 * padding;
  const down = moment.disks.length;
  const bold = { size: large, bold: true };
  const titleY = box.y + padding + large / 2;
  const room = inner - measureText(title, bold) - 6;
  const count = firstFitting([`${formatCount(down, "disk")} down`, `${down} down`, String(down)], room, bold);
  const chance = formatChance(moment.risk);
  const verdicts =
    moment.risk === 0
      ? ["No data can be lost"]
      : [
          moment.risk < 0.01 ? `Risk of data loss: ${chance}` : `${upperFirst(chance)} chance of losing data`,
          `${upperFirst(chance)} risk of data loss`,
          `Risk: ${chance}`,
          chance,
        ];
  const reasons =
    moment.risk > 0
      ? [`${parity + 1} may hold parts of the same data`, `${parity + 1} may share a stripe`]
      : down > parity
        ? ["Too few racks are affected"]
        : [`The cell survives any ${formatCount(parity, "failure")}`, `It survives any ${parity}`];
  const verdictFont = { size: box.width < 200 ? small : large - 1, bold: true };
  const verdictY = box.y + box.height - padding - verdictFont.size / 2;
  const reasonY = verdictY - large - 5;
  const top = titleY + large / 2 + 0.7 * padding;
  const bottom = reasonY - small / 2 - 0.7 * padding;
  const x = box.x + box.width / 2;
  return [
    rect(box, { fill: pale("ink", 0.06), stroke: pale("ink", 0.2), radius: 6 }),
    text({ x: box.x + padding, y: titleY }, strong(title), bold),
    text({ x: box.x + box.width - padding, y: titleY }, count, { ...bold, colour: hueOf(moment), align: "end" }),
    diskGrid({ x: box.x + padding, y: top, width: inner, height: bottom - top }, moment),
    text({ x, y: reasonY }, firstFitting(reasons, inner, { size: small }), { size: small, align: "middle" }),
    text({ x, y: verdictY }, firstFitting(verdicts, inner, verdictFont), {
      ...verdictFont,
      colour: moment.risk < 0.01 ? "bright" : "red",
      align: "middle",
    }),
  ];
}

const dateOf = ({ day }: Moment): string => `Year ${Math.floor(day / 365) + 1}`;

/**
 * Returns the moments shown on the two cards. The one that is selected or being played replaces the card of the same
 * kind.
 */
function cardsOf(life: CellLife, { cursor, progress }: ChartView) {
  const [left, right] = featuredMoments(life);
  const titles = ["A bad day", right?.followsCut ? "A power cut" : "The worst day"];
  const cards = [left, right].map((moment, at) => ({ moment, title: titles[at] ?? "" }));
  const played = life.moments.slice(0, Math.floor(progress * (life.moments.length - 1)) + 1);
  const current =
    progress < 1
      ? [
          played.findLast(({ followsCut }) => !followsCut),
          right?.followsCut ? played.findLast((one) => one.followsCut) : byDisksDown(played).at(-1),
        ]
      : [false, true].map((isCut) => life.moments.find((one, at) => at === cursor && one.followsCut === isCut));
  return {
    played,
    cards: cards.map((card, at) => {
      const moment = current[at] ?? (progress < 1 ? played[0] : undefined);
      return moment ? { moment, title: dateOf(moment) } : card;
    }),
  };
}

function timeline(box: Box, life: CellLife, view: ChartView, cardBoxes: readonly Box[]): Marks {
  const { moments, settings } = life;
  const { small } = fontSizes(view);
  const { played, cards } = cardsOf(life, view);
  const muted = { size: small, colour: "muted" } as const;
  const most = Math.max(2, ...moments.map(({ disks }) => disks.length));
  const top = box.y + small + 22;
  const bottom = box.y + box.height - 2 * small - 12;
  const plot = { x: box.x + 3 * small, y: top, width: box.width - 3 * small - 5, height: bottom - top };
  const xOf = linearScale(0, 365 * settings.years, plot.x, plot.x + plot.width);
  const yOf = linearScale(0, most, bottom, top);
  const peakOf = ({ day, disks }: Moment): Point => ({ x: xOf(day), y: yOf(disks.length) });
  const bars = (hue: "red" | "blue"): Marks => {
    const peaks = played.filter((moment) => hueOf(moment) === hue).map(peakOf);
    const weight = hue === "red" ? 2.5 : Math.min(2.5, (0.8 * plot.width) / moments.length);
    return path(peaks.map((peak) => pathThrough([{ ...peak, y: bottom }, peak])).join(""), { stroke: hue, weight });
  };
  const levels = niceTicks(0, most, Math.min(4, most)).filter((level) => level <= most);
  const years = niceTicks(0, settings.years, Math.min(5, settings.years)).filter((year) => year < settings.years);
  const ticks = [
    { at: box.width, text: formatCount(settings.years, "year") },
    ...ticksAt(years, (year) => xOf(365 * year)),
  ];
  const axisY = bottom + small / 2 + 5;
  const titleY = box.y + small + 4;
  const singles = blue(formatCount(life.singleFailures, "single failure"));
  const cuts = life.cuts > 0 ? rich` and ${red(formatCount(life.cuts, "power cut"))}` : "";
  const totals = [
    rich`${singles}${cuts} among the ${diskCount.toLocaleString("en")} disks drawn above`,
    rich`${singles}${cuts}`,
  ];
  const stops = moments.map((moment, at) => ({
    value: at,
    x: xOf(moment.day),
    text: `${dateOf(moment)}: ${formatCount(moment.disks.length, "disk")} down`,
  }));
  const [first] = featuredMoments(life);
  return [
    drawAxis({
      side: "left",
      edge: plot.x,
      ticks: ticksAt(levels, yOf, formatNumber),
      size: small,
      gap: 7,
      rules: { to: box.width, stroke: pale("ink", 0.15) },
    }),
    cards.map(({ moment }, at) => {
      if (!moment || view.progress < 1) return undefined;
      const { x, width } = cardBoxes[at] ?? box;
      const to = peakOf(moment);
      const from = clamp(to.x, x + 8, x + width - 8);
      const elbow = box.y + 3 + 3 * at;
      const leader = [{ x: from, y: box.y }, { x: from, y: elbow }, { x: to.x, y: elbow }, to];
      return path(pathThrough(leader), { stroke: hueOf(moment), dash: [2, 3] });
    }),
    bars("blue"),
    bars("red"),
    cards.map(({ moment }) => moment && circle(peakOf(moment), 4.5, { fill: hueOf(moment), stroke: "paper" })),
    text({ x: box.x, y: titleY }, strong("Disks down at once"), { size: small, halo: true }),
    text({ x: plot.x + plot.width / 2, y: axisY + small + 5 }, firstFitting(totals, plot.width, muted), {
      ...muted,
      align: "middle",
    }),
    drawAxis({ side: "bottom", edge: bottom, ticks, size: small, gap: 5, within: [box.x, box.width] }),
    slider(plot, { label: "Time", stops, value: view.cursor ?? (first ? moments.indexOf(first) : 0) }),
  ];
}

function lifetimeRisk(y: number, { settings, cuts, risk, riskWithoutCuts }: CellLife, view: ChartView): Marks {
  const { small } = fontSizes(view);
  const without = strong((riskWithoutCuts < 0.01 ? blue : red)(upperFirst(formatChance(riskWithoutCuts))));
  const withCuts = strong(red(formatChance(risk)));
  const wordings =
    cuts === 0
      ? [without]
      : [rich`${without} without power cuts, ${withCuts} with them`, rich`${without}; with power cuts, ${withCuts}`];
  return [
    text({ x: 0, y: y + small / 2 }, `Chance of losing data in this run of ${formatCount(settings.years, "year")}`, {
      size: small,
      colour: "muted",
    }),
    text({ x: 0, y: y + 1.5 * small + 5 }, firstFitting(wordings, view.width, { size: small + 1 }), {
      size: small + 1,
    }),
  ];
}

export function drawCellLife(life: CellLife, view: ChartView): Marks {
  const { width, height } = view;
  const { small } = fontSizes(view);
  const gap = isNarrow(view) ? 8 : 20;
  const footerY = height - 2 * small - 7;
  const cardSize = { width: (width - gap - 2) / 2, height: Math.round(0.56 * footerY) };
  const boxes = [0, 1].map((at) => ({ ...cardSize, x: 1 + at * (cardSize.width + gap), y: 1 }));
  const { cards } = cardsOf(life, view);
  const below = { x: 0, y: cardSize.height + 1, width, height: footerY - cardSize.height - 14 };
  return [
    boxes.map((box, at) => {
      const { moment, title = "" } = cards[at] ?? {};
      return moment && momentCard(box, title, moment, life.settings, view);
    }),
    timeline(below, life, view, boxes),
    lifetimeRisk(footerY, life, view),
  ];
}
