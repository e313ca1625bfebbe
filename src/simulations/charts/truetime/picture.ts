// The margin of error around a clock's reading over four polls, and the masters' answers to one of them.
import * as kit from "../chart-kit";
import { epsilonAt } from "./error-bound";
import { formatMs, pollCard, pollSummary } from "./poll-card";
import { type PollingRound, pollingRounds, roundCount, type Settings } from "./polls";

interface ClockRun {
  readonly settings: Settings;
  readonly rounds: readonly PollingRound[];
}

const marginsOf = (settings: Settings) => ({ least: epsilonAt(settings, 0), most: epsilonAt(settings, settings.poll) });

function headline({ settings, rounds }: ClockRun): kit.Headline {
  const { least, most } = marginsOf(settings);
  const misses = rounds.map(({ errorAfter }) => Math.abs(errorAfter)).filter((error) => error > least);
  if (misses.length === 0) {
    const growth =
      formatMs(least) === formatMs(most)
        ? `hardly grows beyond ${formatMs(least)}`
        : `grows from ${formatMs(least)} to ${formatMs(most)}`;
    const every = settings.poll === 1 ? "second" : kit.formatCount(settings.poll, "second");
    return kit.rich`A clock’s ${kit.blue("margin of error")} ${growth}. Every ${every}, a poll of the time masters resets it.`;
  }
  const cause =
    settings.believe === "mean"
      ? "Averaging lets the faulty answers in"
      : `${settings.liars} of ${kit.formatCount(settings.masters, "master")} ${settings.liars === 1 ? "reports" : "report"} a wrong time`;
  return kit.rich`${cause}. After a poll, the clock claims a ${kit.blue(`margin of ${formatMs(least)}`)}, but is ${kit.red(`${formatMs(kit.mean(misses))} off`)}.`;
}

/** A moment of the run: the last poll, and the seconds since. */
interface Moment {
  readonly round: number;
  readonly since: number;
}

/** Returns the times that the user can select: up to seven in each round, and the one that the settings name. */
function momentsOf({ poll, since }: Settings): readonly Moment[] {
  const steps = Array.from({ length: 7 }, (_, step) => Math.round((poll * step) / 6));
  const seconds = [...new Set([...steps, Math.min(since, poll)])].sort((one, other) => one - other);
  return Array.from({ length: roundCount }, (_, round) => seconds.map((at) => ({ round, since: at }))).flat();
}
const keyOf = ({ round, since }: Moment): string => `${round}+${since}`;

interface Plot extends kit.Box {
  readonly xOf: (moment: Moment) => number;
  readonly yOf: (ms: number) => number;
}

function sawtooth({ xOf, yOf }: Plot, { settings, rounds }: ClockRun): kit.Marks {
  const { least, most } = marginsOf(settings);
  const at = (round: number, since: number, ms: number): kit.Point => ({ x: xOf({ round, since }), y: yOf(ms) });
  const edge = (sign: number): readonly kit.Point[] =>
    rounds.flatMap((_, round) => [at(round, 0, sign * least), at(round, settings.poll, sign * most)]);
  return [
    kit.polygon([...edge(1), ...edge(-1).toReversed()], { fill: kit.pale("blue", 0.22), stroke: "blue", weight: 2 }),
    kit.line(at(0, 0, 0), at(roundCount, 0, 0), { stroke: "muted", dash: [4, 4] }),
    rounds.map(({ errorAfter, errorBeforeNext }, round) => [
      kit.line(at(round, 0, rounds[round - 1]?.errorBeforeNext ?? errorAfter), at(round, 0, errorAfter), {
        stroke: "ink",
        dash: [2, 3],
      }),
      kit.line(at(round, 0, errorAfter), at(round, settings.poll, errorBeforeNext), { stroke: "ink", weight: 3 }),
    ]),
  ];
}

/** Draws the error margin at the selected time as a bar, and labels it and the true time. */
function annotations(plot: Plot, { settings, rounds }: ClockRun, moment: Moment, view: kit.ChartView): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const margin = epsilonAt(settings, moment.since);
  const x = plot.xOf(moment);
  const top = plot.yOf(margin);
  const bottom = plot.yOf(-margin);
  const wording = kit.rich`${kit.strong(`±${formatMs(margin)}`)} after ${String(moment.since)} s`;
  const reach = kit.measureText(wording, { size: large }) / 2;
  const reading = { x: kit.clamp(x, plot.x + reach, view.width - reach), y: large / 2 + 1 };
  const trueTime = [3, 2, 0]
    .filter((round) => round !== moment.round)
    .flatMap((round) => {
      const { errorAfter = 0, errorBeforeNext = 0 } = rounds[round] ?? {};
      const end = plot.xOf({ round, since: settings.poll });
      const start = 1 - (4.6 * small * roundCount) / plot.width;
      const ys = [plot.yOf(kit.lerp(errorAfter, errorBeforeNext, Math.max(start, 0))), plot.yOf(errorBeforeNext)];
      const sides = [Math.min(...ys) - small / 2 - 3, Math.max(...ys) + small / 2 + 3];
      return sides.map((y) => kit.text({ x: end - 5, y }, "true time", { size: small, bold: true, align: "end" }));
    });
  const stroke = { stroke: "bright", weight: 2 } as const;
  return [
    kit.line({ x, y: top }, { x, y: bottom }, stroke),
    [top, bottom].map((y) => kit.line({ x: x - 5, y }, { x: x + 5, y }, stroke)),
    kit.line({ x, y: large + 3 }, { x, y: top }, { stroke: "muted", dash: [2, 3] }),
    kit.text(reading, wording, { size: large, align: "middle" }),
    kit.onPlates(kit.labelsThatFit([trueTime], plot)),
  ];
}

function axes(plot: Plot, { settings, rounds }: ClockRun, shown: number, view: kit.ChartView): kit.Marks {
  const { small } = kit.fontSizes(view);
  const { most } = marginsOf(settings);
  const style = { size: small, colour: "muted", align: "end" } as const;
  const label = (ms: number, wording: string, shift = 0) => [
    kit.text({ x: plot.x - 6, y: plot.yOf(ms) + shift }, wording, style),
  ];
  const signed = (ms: number) => label(ms, `${ms < 0 ? "−" : "+"}${formatMs(Math.abs(ms))}`);
  const firstError = rounds[0]?.errorAfter ?? 0;
  const bottom = plot.y + plot.height;
  return [
    [most, -most].map((ms) =>
      kit.line({ x: plot.x, y: plot.yOf(ms) }, { x: view.width, y: plot.yOf(ms) }, { stroke: kit.pale("ink", 0.15) }),
    ),
    kit.labelsThatFit(
      [
        label(0, "clock’s", -small / 2 - 0.5),
        label(0, "reading", small / 2 + 0.5),
        ...[most, -most, ...(Math.abs(firstError) > most ? [firstError] : [])].map(signed),
      ],
      { x: 0, y: 0, width: plot.x, height: bottom + small / 2 },
    ),
    rounds.map((_, round) => {
      const x = plot.xOf({ round, since: 0 });
      const colour = round === shown ? "bright" : "muted";
      const seconds = `${(round * settings.poll).toLocaleString("en")} s`;
      const corners = [0, 5, -5].map((side) => ({ x: x + side, y: bottom + (side === 0 ? 7 : 14) }));
      return [
        kit.polygon(corners, { fill: colour }),
        kit.text({ x, y: bottom + 17 + small / 2 }, kit.isNarrow(view) ? seconds : `poll at ${seconds}`, {
          size: small,
          colour,
          bold: round === shown,
          align: "middle",
        }),
      ];
    }),
  ];
}

function draw(data: ClockRun, view: kit.ChartView): kit.Marks {
  const { settings, rounds } = data;
  const { small, large } = kit.fontSizes(view);
  const cardHeight = Math.min(3 * small + 30 + 24 * settings.masters, 0.42 * view.height);
  const card = { x: 1, y: view.height - cardHeight, width: view.width - 2, height: cardHeight - 1 };
  const x = 4.6 * small;
  const y = large + 9;
  const bottom = card.y - small - 31;
  const { most } = marginsOf(settings);
  const values = [most, -most, ...rounds.flatMap(({ errorAfter, errorBeforeNext }) => [errorAfter, errorBeforeNext])];
  const toX = kit.linearScale(0, roundCount, x, view.width - 6);
  const plot: Plot = {
    x,
    y,
    width: view.width - x,
    height: bottom - y,
    xOf: ({ round, since }) => toX(round + since / settings.poll),
    yOf: kit.linearScale(Math.min(...values), Math.max(...values), bottom, y),
  };
  const moments = momentsOf(settings);
  const moment = moments.find((one) => keyOf(one) === view.cursor) ?? {
    round: 1,
    since: Math.min(settings.since, settings.poll),
  };
  const poll = rounds[moment.round];
  const stops = moments.map((one) => ({
    value: keyOf(one),
    // The instants just before and after a poll share an x coordinate, so nudge the earlier one to keep both
    // selectable.
    x: plot.xOf(one) - (one.since === settings.poll ? 1 : 0),
    text: `±${formatMs(epsilonAt(settings, one.since))}, ${one.since} s after poll ${one.round + 1}`,
  }));
  return [
    axes(plot, data, moment.round, view),
    kit.group(sawtooth(plot, data), { clip: { x: 0, y: 0, width: x + view.progress * plot.width, height: card.y } }),
    view.progress === 1 && annotations(plot, data, moment, view),
    poll && pollCard(card, plot.xOf({ ...moment, since: 0 }), poll, settings, view),
    kit.slider(plot, { label: "Time", stops, value: keyOf(moment) }),
  ];
}

export const sawtoothPicture = kit.definePicture<Settings, ClockRun>({
  seed: 6,
  motion: { opening: 3000 },
  compute: (settings, seed) => ({ settings, rounds: pollingRounds(settings, kit.seededChoose(seed)) }),
  headline,
  draw,
  describe: ({ settings, rounds }) => {
    const { least, most } = marginsOf(settings);
    const polls = rounds.map((poll, round) => `Poll ${round + 1}: ${pollSummary(poll, settings)[0]}`);
    return `A sawtooth: the margin of error grows from ${formatMs(least)} to ${formatMs(most)} after each poll. ${polls.join(" ")}`;
  },
  table: ({ settings, rounds }) => ({
    columns: ["Time (s)", "Moment", "Margin of error (ms)", "True time minus the clock’s reading (ms)"],
    rows: rounds.flatMap(({ errorAfter, errorBeforeNext }, round) => {
      const { least, most } = marginsOf(settings);
      return [
        [round * settings.poll, "after a poll", least, errorAfter],
        [(round + 1) * settings.poll, "before a poll", most, errorBeforeNext],
      ];
    }),
  }),
});
