// Finds room beside a node, for its countdown and its power switch.
import { clamp } from "#base/numbers";
import { inflateRect, type Rect, rectContains } from "../../draw/geometry";
import { bottom, overlap } from "../../draw/rects";
import type { Diagram } from "../diagram";
import type { DiagramNode } from "../nodes";
import { textBounds } from "../shapes";
import { isPlate, nearestFree, shapesIn, type Space } from "./free-space";
import { isClear, placeLabel, spaceAmong } from "../../draw/labels";

const HEIGHT = 24;
const SWITCH = { width: 18, height: 18 };

/** Returns the column that a node heads, if it has one. */
export const columnOf = (anchor: Rect, { ground }: Diagram): Rect | undefined =>
  ground
    .flatMap((shape) => (shape.kind === "box" ? shape : []))
    .find(
      (one) =>
        rectContains(one, anchor) &&
        one.height > Math.max(3 * anchor.height, 0.7 * one.width) &&
        one.width < 1.3 * anchor.width + 12,
    );

const inside = (rect: Rect, { size }: Diagram): Rect => ({
  ...rect,
  x: clamp(rect.x, rect.width / 2, size.width - rect.width / 2),
});

/** Returns a free rectangle for a label, around `anchor` or at the foot of its column. */
export function findLabelBerth(anchor: Rect, labelWidth: number, diagram: Diagram, space: Space): Rect | undefined {
  const size = { width: labelWidth, height: HEIGHT };
  const { x, y, width, height } = inflateRect(anchor, 10);
  const column = columnOf(anchor, diagram);
  // The traffic is in the middle of a picture, so the label faces outwards.
  const outwards = y > diagram.size.height * 0.55 ? 1 : -1;
  const sideways = x < diagram.size.width / 2 ? -1 : 1;
  const sides = [
    [0, outwards],
    [sideways, 0],
    [0, -outwards],
    [-sideways, 0],
  ] as const;
  const places = [
    ...(column ? [HEIGHT, 0, -HEIGHT].map((by) => ({ ...size, x, y: bottom(column) + (by - HEIGHT) / 2 + 8 })) : []),
    ...sides.flatMap(([across, down]) =>
      [0, 8, 22, -6].map((gap) => ({
        ...size,
        x: x + across * ((width + size.width) / 2 + gap),
        y: y + down * ((height + size.height) / 2 + gap),
      })),
    ),
    { ...size, x, y: Math.min(bottom(anchor), diagram.size.height - HEIGHT / 2) },
  ].map((rect, rank) => ({ ...inside(rect, diagram), cost: rank / 20 }));
  // On another node, the label would seem to belong to that one.
  const others = diagram.nodes.map((node) => node.anchor).filter((other) => overlap(other, anchor) === 0);
  const offOthers = { ...space, occupied: [...space.occupied, ...others.map((rect) => ({ rect, cost: 1 }))] };
  return (
    placeLabel(places, space, (spot) => (others.some((other) => overlap(other, spot) > 0) ? Infinity : 0)) ??
    nearestFree(size, anchor, offOthers) ??
    nearestFree(size, anchor, space)
  );
}

/**
 * Returns a corner of the node where the switch covers no text and no other switch. A card prefers its top right
 * corner. A disc prefers the outside of the picture, away from the traffic.
 */
export function findSwitchBerth(
  { anchor, corner, figure }: DiagramNode,
  diagram: Diagram,
  others: readonly Rect[],
): Rect | undefined {
  const { x, y, width, height } = figure ?? anchor;
  const share = corner ? 0.5 : 0.42;
  const gap = corner ? 4 : 0;
  const texts = shapesIn(diagram).flatMap((shape) =>
    shape.kind === "text" ? textBounds(shape) : isPlate(shape) ? shape : [],
  );
  const [sideways, upwards] = corner
    ? [1, -1]
    : [x < diagram.size.width * 0.45 ? -1 : 1, y > diagram.size.height * 0.55 ? 1 : -1];
  const spots = [sideways, -sideways].flatMap((across) =>
    [upwards, -upwards].flatMap((down) =>
      [gap, gap + 3, 10].map((margin) =>
        inside(
          { x: x + across * (width * share + margin), y: y + down * (height * share + margin), ...SWITCH },
          diagram,
        ),
      ),
    ),
  );
  const space = spaceAmong([...texts, ...others]);
  return spots.find((spot) => isClear(spot, space));
}
