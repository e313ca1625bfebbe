// Finds the parts of a diagram where a button or a message's label covers nothing that has to be read or clicked.
import { distance, inflateRect, type Point, type Rect, type Size } from "../../draw/geometry";
import { fromEdges } from "../../draw/rects";
import type { Diagram } from "../diagram";
import { type Shape, textBounds } from "../shapes";
import { isClear, type LabelSpace } from "../../draw/labels";

/** Text, callouts, signs and small nodes are never covered. Cells and large nodes are, if there is no other room. */
export type Space = Required<LabelSpace>;

/** The margin above a diagram that its labels may use. The player's style sheet leaves it free. */
const HEADROOM = 12;
/** A node up to this area is all label, and a box beyond the second is a background. */
const SMALL_NODE_AREA = 5000;
const CELL_AREA_MAX = 16_000;
const SCAN_STEP = 10;
const ICON_REACH = 12;
const BLANK_COST = 0.5;

const areaOf = ({ width, height }: Size): number => width * height;
const isSmall = (size: Size): boolean => areaOf(size) < SMALL_NODE_AREA;

/** Returns whether a shape is the box of a callout, or of another prominent label. */
export const isPlate = (shape: Shape): shape is Shape & Rect =>
  shape.kind === "box" && (shape.paint === "bright" || shape.paint === "alarm");

function legiblePart(shape: Shape): Rect | [] {
  if (shape.opacity === 0) return [];
  if (shape.kind === "text") return shape.text === "" ? [] : inflateRect(textBounds(shape), 2);
  if (shape.kind === "image") return shape;
  // Only icons are scaled paths.
  if (shape.kind === "path")
    return shape.scale === 1 ? [] : inflateRect({ ...shape, width: 0, height: 0 }, ICON_REACH * shape.scale);
  const isSign = shape.kind === "box" && ["wrong", "plain"].includes(shape.paint) && shape.width === shape.height;
  return shape.kind === "box" && (isSign || isPlate(shape)) ? shape : [];
}

export const shapesIn = ({ ground, bodies, label = [] }: Diagram): readonly Shape[] => [...ground, ...bodies, ...label];

export function spaceIn(diagram: Diagram): Space {
  const { size, nodes, icons, targets, subjects } = diagram;
  const drawings = [...subjects.values()].flatMap(({ isDrawing, rect }) => (isDrawing ? rect : []));
  const shapes = shapesIn(diagram);
  const hitTargets = [...nodes.map(({ anchor }) => anchor), ...targets.map(({ rect }) => rect)];
  const cells = shapes.flatMap((shape) => (shape.kind === "box" && areaOf(shape) < CELL_AREA_MAX ? shape : []));
  return {
    bounds: fromEdges(0, -HEADROOM, size.width, size.height),
    occupied: [
      ...shapes.flatMap(legiblePart).map((rect) => ({ rect, cost: 1 })),
      ...[...icons.values(), ...drawings].filter(isSmall).map((rect) => ({ rect, cost: 1 })),
      ...hitTargets.map((rect) => ({ rect, cost: isSmall(rect) ? 1 : BLANK_COST })),
      ...cells.map((rect) => ({ rect, cost: BLANK_COST })),
    ],
  };
}

/** Keeps all later labels off these rectangles. */
export const occupy = ({ occupied }: Space, rects: readonly Rect[]): void =>
  void occupied.push(...rects.map((rect) => ({ rect, cost: 1 })));

/** Searches outwards from a point, in square rings, for the nearest free rectangle of a size. */
export function nearestFree(size: Size, point: Point, space: Space): Rect | undefined {
  const rings = Math.max(space.bounds.width, space.bounds.height) / SCAN_STEP;
  for (let ring = 0; ring <= rings; ring++) {
    const free: Rect[] = [];
    for (let across = -ring; across <= ring; across++)
      for (let down = -ring; down <= ring; down += Math.abs(across) === ring ? 1 : 2 * ring) {
        const rect = { ...size, x: point.x + across * SCAN_STEP, y: point.y + down * SCAN_STEP };
        if (isClear(rect, space)) free.push(rect);
      }
    const [nearest] = free.toSorted((a, b) => distance(a, point) - distance(b, point));
    if (nearest) return nearest;
  }
  return undefined;
}
