// The published result of the anti-entropy experiment with 45 replicas: the time for a write to reach all of them, by
// peer-selection strategy.
import { drawAxis, ticksAt } from "#simulator/views/draw/axis";
import { line, rect, text } from "#simulator/views/draw/marks";
import { linearScale } from "#simulator/views/draw/scales";
import { dashed, figureWidth, inclusiveRange, label, pen, type StaticFigure, tile } from "./figure";

/** In seconds, from the authors' published results. */
export const publishedLatencies = [
  ["Uniform (random)", 2.36],
  ["Epsilon-greedy, ε = 0.1", 1.94],
  ["Epsilon-greedy, ε = 0.2", 1.9],
  ["Annealing", 1.89],
  ["Epsilon-greedy, ε = 0.5", 1.87],
] as const;

const left = 162;
const top = 8;
const rowPitch = 30;
const barHeight = 20;
const x = linearScale(0, 2.5, left, figureWidth - 30);
const axisY = top + rowPitch * publishedLatencies.length;

export const visibilityLatencyFigure: StaticFigure = {
  height: axisY + 40,
  altText: `Average visibility latency. ${publishedLatencies.map(([name, seconds]) => `${name}: ${seconds.toFixed(2)} seconds.`).join(" ")}`,
  draw: () => [
    publishedLatencies.map(([name, seconds], at) => {
      const y = top + rowPitch * at;
      return [
        label({ x: 4, y: y + 11 }, name),
        rect({ x: left, y, width: x(seconds) - left, height: barHeight }, tile(at === 0 ? "ink" : "blue")),
        text({ x: x(seconds) - 6, y: y + 10 }, seconds.toFixed(2), { bold: true, align: "end" }),
      ];
    }),
    line({ x: x(publishedLatencies[0][1]), y: top }, { x: x(publishedLatencies[0][1]), y: axisY }, dashed(pen())),
    line({ x: left, y: axisY }, { x: x(2.5), y: axisY }, pen()),
    drawAxis({ side: "bottom", edge: axisY, ticks: ticksAt(inclusiveRange(0, 2.5, 0.5), x) }),
    label({ x: x(2.5), y: axisY + 30 }, "seconds for a write to reach all 45 replicas", {
      colour: "muted",
      align: "end",
    }),
  ],
};
