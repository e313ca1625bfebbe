// How long a peer that has become slow stays preferred, comparing a sample average with a constant learning rate.
import { circle, line } from "#simulator/views/draw/marks";
import { dashed, dotted, label, pen, solid, type StaticFigure } from "./figure";
import { drawAxes, drawCurve, type Plot, plotScale } from "./plot";

const before = { sessions: 100, value: 0.8 };
const after = 0.2;
const rival = 0.6;
const step = 0.1;

export const sampleAverageAfter = (n: number): number =>
  (before.sessions * before.value + after * n) / (before.sessions + n);
export const movingAverageAfter = (n: number): number => after + (before.value - after) * (1 - step) ** n;

/** Returns the first session after which the estimate is below the other peer's. */
export function sessionsUntilOvertaken(value: (n: number) => number): number {
  let n = 0;
  while (value(n) >= rival) n++;
  return n;
}

const plot: Plot = {
  height: 250,
  x: { from: 0, to: 60, ticks: 10, title: "Sessions since the cable was cut" },
  y: { from: 0.2, to: 0.8, ticks: 0.2, digits: 1, title: "Estimated reward" },
};

export const learningRateFigure: StaticFigure = {
  height: plot.height,
  altText:
    "Two curves that fall from 0.8 towards 0.2 as sessions go by. The average of all sessions is below the other peer's 0.6 " +
    `after ${sessionsUntilOvertaken(sampleAverageAfter)} sessions; with a learning rate of 0.1 the estimate is below it after ${sessionsUntilOvertaken(movingAverageAfter)}.`,
  draw() {
    const at = plotScale(plot);
    const other = at(6.5, rival);
    return [
      drawAxes(plot),
      line(at(0, rival), at(60, rival), dotted(pen())),
      label({ x: other.x, y: other.y - 10 }, "The other peer: 0.6", { colour: "muted" }),
      drawCurve(plot, movingAverageAfter, 1, dashed(pen("orange", 2))),
      drawCurve(plot, sampleAverageAfter, 1, pen("blue", 2)),
      [sampleAverageAfter, movingAverageAfter].map((value, index) => {
        const { x, y } = at(sessionsUntilOvertaken(value), value(sessionsUntilOvertaken(value)));
        return [
          circle({ x, y }, 3.5, solid(index === 0 ? "blue" : "orange")),
          label({ x: x + 2, y: y + 14 }, sessionsUntilOvertaken(value), { bold: true }),
        ];
      }),
      label(at(17, 0.765), "Average of all sessions"),
      label(at(13, 0.4), "Learning rate 0.1"),
    ];
  },
};
