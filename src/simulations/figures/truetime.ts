// Figures for TrueTime: the growth of its error bound between polls, and the effect of commit wait.
import { ticksAt } from "#simulator/views/draw/axis";
import { arrow } from "#simulator/views/draw/curves";
import { straightCurve } from "#simulator/views/draw/geometry";
import { circle, line, type Marks, polyline } from "#simulator/views/draw/marks";
import { linearScale } from "#simulator/views/draw/scales";
import { dashed, inclusiveRange, label, pen, solid, type StaticFigure } from "./figure";
import { drawAxes, drawTimeLine, type Plot, plotScale } from "./plot";

const pollSeconds = 30;
const driftMsPerSecond = 0.2;
const networkDelay = 1;
const sawtoothPlot: Plot = {
  height: 190,
  x: { from: 0, to: 90, ticks: 30, title: "seconds" },
  y: { from: 0, to: 8, ticks: 2, title: "ε in milliseconds" },
};

export const errorBoundFigure: StaticFigure = {
  height: sawtoothPlot.height,
  altText:
    `The error bound ε against time: it rises from ${networkDelay} to ${networkDelay + pollSeconds * driftMsPerSecond} milliseconds in ${pollSeconds} seconds, and falls back ` +
    "at every poll.",
  draw() {
    const at = plotScale(sawtoothPlot);
    const teeth = inclusiveRange(0, 60, pollSeconds).flatMap((from) => [
      at(from, networkDelay),
      at(from + pollSeconds, networkDelay + pollSeconds * driftMsPerSecond),
    ]);
    return [
      drawAxes(sawtoothPlot),
      polyline([...teeth, at(90, networkDelay)], pen("blue", 2)),
      label(at(31, 6.9), "a poll"),
    ];
  },
};

const epsilon = 4;

interface ClockSample {
  /** The true time, and how far the local clock is ahead of it. */
  readonly at: number;
  readonly offset: number;
}

const interval = ({ at, offset }: ClockSample): readonly [number, number] => [
  at + offset - epsilon,
  at + offset + epsilon,
];
/** Returns the true time at which commit wait ends: when TT.now().earliest reaches the timestamp. */
export const commitWaitEnd = ({ at, offset }: ClockSample): number => {
  const [earliest, latest] = interval({ at, offset });
  return at + latest - earliest;
};

interface CommitWaitCase {
  readonly title: string;
  readonly first: ClockSample;
  readonly visibleAt: number;
  readonly second: ClockSample;
}

const first: ClockSample = { at: 100, offset: 4 };
export const commitWaitCases: readonly CommitWaitCase[] = [
  { title: "With commit wait", first, visibleAt: commitWaitEnd(first), second: { at: 109, offset: -4 } },
  { title: "Without commit wait", first, visibleAt: first.at, second: { at: 104, offset: -4 } },
];
export const commitTimestamp = (now: ClockSample): number => interval(now)[1];

const x = linearScale(95, 118, 60, 462);

function drawInterval(name: string, now: ClockSample, y: number): Marks {
  const [earliest, latest] = interval(now);
  return [
    label({ x: 4, y }, name),
    line({ x: x(earliest), y }, { x: x(latest), y }, pen("blue", 2)),
    [earliest, latest].map((end) => line({ x: x(end), y: y - 5 }, { x: x(end), y: y + 5 }, pen("blue", 2))),
    circle({ x: x(now.at), y }, 3.5, solid("ink")),
    label({ x: x(latest) + 8, y }, latest, { bold: true }),
  ];
}

function drawCase({ title, first: one, visibleAt, second }: CommitWaitCase, top: number): Marks {
  const upper = top + 40;
  const lower = top + 92;
  return [
    label({ x: 4, y: top + 6 }, title, { bold: true }),
    drawInterval("Ann", one, upper),
    drawInterval("Ben", second, lower),
    visibleAt > one.at && line({ x: x(one.at), y: upper + 18 }, { x: x(visibleAt), y: upper + 18 }, pen("orange", 2)),
    label({ x: x(visibleAt) + 6, y: upper + 18 }, "visible"),
    arrow(straightCurve({ x: x(visibleAt), y: upper + 21 }, { x: x(second.at), y: lower - 7 }), dashed(pen())),
  ];
}

export const commitWaitFigure: StaticFigure = {
  height: 290,
  altText: commitWaitCases
    .map(
      ({ title, first: one, visibleAt, second }) =>
        `${title}: at true time ${one.at} TrueTime says ${interval(one).join(" to ")}, so the timestamp is ` +
        `${commitTimestamp(one)}. Ann sees the result at ${visibleAt}. Ben begins at ${second.at}, TrueTime says ${interval(second).join(" to ")}, and the timestamp is ` +
        `${commitTimestamp(second)}, which is ${commitTimestamp(second) > commitTimestamp(one) ? "later" : "earlier"}.`,
    )
    .join(" "),
  draw: () => [
    commitWaitCases.map((each, index) => drawCase(each, 6 + index * 128)),
    drawTimeLine({ x: x(95), y: 262 }, ticksAt(inclusiveRange(100, 115, 5), x), "true time, ms"),
  ],
};
