// How a lower sampling temperature amplifies the likelier of two words.
import { circle } from "#simulator/views/draw/marks";
import { dashed, label, pen, solid, type StaticFigure } from "./figure";
import { drawAxes, drawCurve, type Plot, plotScale } from "./plot";

/**
 * Returns the probability at `temperature` of one of two words, given its share `p` in the text. This form avoids
 * overflow.
 */
export function probabilityAtTemperature(p: number, temperature: number): number {
  return 1 / (1 + ((1 - p) / p) ** (1 / temperature));
}

const plot: Plot = {
  height: 250,
  x: { from: 0, to: 1, ticks: 0.2, digits: 1, title: "temperature" },
  y: { from: 0.5, to: 1, ticks: 0.1, digits: 1, title: "share of the likelier word" },
};
const marked = [1, 0.5, 0.3];

export const temperatureFigure: StaticFigure = {
  height: plot.height,
  altText:
    "Two curves of the share that the likelier of two words has in generated text, against temperature. A word with a share of 0.7 in the " +
    `text has ${marked.map((at) => `${probabilityAtTemperature(0.7, at).toFixed(2)} at temperature ${at}`).join(", ")}, and nearly 1 close to 0. ` +
    "A word with a share of 0.55 stays near that for longer, and ends at 1 as well.",
  draw() {
    const at = plotScale(plot);
    return [
      drawAxes(plot),
      drawCurve(plot, (x) => probabilityAtTemperature(0.55, Math.max(x, 0.01)), 0.01, dashed(pen("orange", 2))),
      drawCurve(plot, (x) => probabilityAtTemperature(0.7, Math.max(x, 0.01)), 0.01, pen("blue", 2)),
      marked.map((temperature) => {
        const share = probabilityAtTemperature(0.7, temperature);
        const { x, y } = at(temperature, share);
        return [
          circle({ x, y }, 3.5, solid("blue")),
          temperature === 1
            ? label({ x: x - 4, y: y - 12 }, share.toFixed(2), { align: "end" })
            : label({ x: x + 6, y: y - 12 }, share.toFixed(2)),
        ];
      }),
      label(at(0.85, 0.673), "0.7 in the text", { align: "middle" }),
      label(at(0.8, 0.533), "0.55 in the text", { align: "middle" }),
    ];
  },
};
