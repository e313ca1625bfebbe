// Why one liar needs four replicas: two groups of all but one must have an honest member in common.
import type { Marks } from "#simulator/views/draw/marks";
import { card, label, type StaticFigure } from "./figure";

const PITCH = 112;

/** Draws a row of replicas between two groups: one lacks the last replica, and the other the first. */
function groups(y: number, title: string, replicas: readonly string[]): Marks {
  const x = (index: number): number => 240 + PITCH * (index - (replicas.length - 1) / 2);
  const size = replicas.length - 1;
  const width = PITCH * size - 12;
  return [
    label({ x: 240, y: y - 76 }, title, { bold: true, align: "middle" }),
    card({ x: 240 - PITCH / 2, y: y - 43 }, width, [`${size} votes for “pay Ann”`], "blue"),
    replicas.map((id, index) =>
      id === "R0"
        ? card({ x: x(index), y }, PITCH - 12, [id, "lying"], "red")
        : card({ x: x(index), y }, PITCH - 12, [id, "honest"]),
    ),
    card({ x: 240 + PITCH / 2, y: y + 43 }, width, [`${size} votes for “pay Bob”`], "orange"),
  ];
}

export const honestOverlapFigure: StaticFigure = {
  height: 340,
  altText:
    "Among three replicas, two votes for “pay Ann” and two for “pay Bob” need share only the liar, R0. Among four, " +
    "three votes for each would have to share an honest replica too, here R2.",
  draw: () => [
    groups(90, "Of three, only the liar need vote for both", ["R1", "R0", "R2"]),
    groups(276, "Of four, an honest one would have to as well", ["R1", "R0", "R2", "R3"]),
  ],
};
