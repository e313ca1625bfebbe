// The parts of a Bayou Write, and the cost of keeping Writes tentative.
import type { Hue } from "#simulator/views/draw/colours";
import { type Marks, rect, text } from "#simulator/views/draw/marks";
import { card, label, type StaticFigure, step, tile } from "./figure";

export const bayouWriteFigure: StaticFigure = {
  height: 330,
  altText:
    "A Write has three parts. Its dependency check asks whether 1:30 is free. If so, its update books 1:30. If not, its merge procedure tries 3:00 and then the next day, and otherwise logs an error for a person.",
  draw: () => [
    card({ x: 240, y: 40 }, 400, ["Dependency check", "Does no meeting overlap 1:30 to 2:30?"], "yellow"),
    step({ x: 120, y: 66 }, { x: 120, y: 134 }, "it passes"),
    step({ x: 350, y: 66 }, { x: 350, y: 134 }, "it fails"),
    card({ x: 120, y: 160 }, 180, ["Update", "Book 1:30"], "teal"),
    card({ x: 350, y: 169 }, 220, ["Merge procedure", "Book 3:00 if it is free,", "or else 9:30 the next day"], "teal"),
    step({ x: 350, y: 204 }, { x: 350, y: 264 }, "both are taken"),
    card({ x: 350, y: 290 }, 220, ["Error log", "A person sorts it out"]),
  ],
};

/** Tables 1 and 2, for a server on a Sun workstation. */
const measurements = [
  { tentative: 0, kilobytes: 405, redoMs: 0 },
  { tentative: 50, kilobytes: 513, redoMs: 237 },
  { tentative: 500, kilobytes: 1571, redoMs: 2796 },
  { tentative: 1550, kilobytes: 4029, redoMs: 7838 },
] as const;

function bars(top: number, title: string, unit: string, hue: Hue, values: readonly number[]): Marks {
  return [
    label({ x: 4, y: top }, title, { bold: true, size: 16 }),
    values.map((value, at) => {
      const y = top + 32 * (at + 1);
      const width = (270 * value) / Math.max(...values);
      return [
        text({ x: 112, y }, `${measurements[at]?.tentative} tentative`, { align: "end", size: 14 }),
        value > 0 && rect({ x: 122, y: y - 11, width, height: 22 }, tile(hue)),
        text({ x: 128 + width, y }, `${value} ${unit}`, { size: 14 }),
      ];
    }),
  ];
}

export const tentativeCostFigure: StaticFigure = {
  height: 350,
  altText: measurements
    .map(
      ({ tentative, kilobytes, redoMs }) => `${tentative} tentative Writes: ${kilobytes} KB, redone in ${redoMs} ms.`,
    )
    .join(" "),
  draw: () => [
    bars(
      16,
      "Storage for the same 1550 entries",
      "KB",
      "blue",
      measurements.map(({ kilobytes }) => kilobytes),
    ),
    bars(
      200,
      "Time to redo the tentative Writes",
      "ms",
      "teal",
      measurements.map(({ redoMs }) => redoMs),
    ),
  ],
};
