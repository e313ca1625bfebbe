// Draws a network partition as one line between its two sides, in place of a cross on every cut link.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Point, Rect } from "../draw/geometry";
import type { Diagram } from "./diagram";
import { line, type Shape } from "./shapes";

type Side = readonly NodeId[];

/** The directions in which a gap between the sides is sought. */
const directions: readonly Point[] = Array.from({ length: 72 }, (_, at) => ({
  x: Math.cos((at * Math.PI) / 36),
  y: Math.sin((at * Math.PI) / 36),
}));

/** Returns the lowest and highest coordinates that the rectangles cover along a unit vector. */
function extentAlong(rects: readonly Rect[], axis: Point): readonly [number, number] {
  const ends = rects.flatMap(({ x, y, width, height }) => {
    const middle = x * axis.x + y * axis.y;
    const reach = Math.hypot(width * axis.x, height * axis.y) / 2;
    return [middle - reach, middle + reach];
  });
  return [Math.min(...ends), Math.max(...ends)];
}

const isOfCutLink = ({ key }: Shape): boolean => key.startsWith("link ");

/** Leaves the diagram as it is if no straight line passes between the sides. */
export function withDivide(diagram: Diagram, sides: readonly [Side, Side]): Diagram {
  const rectsOf = (side: Side): readonly Rect[] =>
    diagram.nodes.filter(({ node }) => side.includes(node)).map(({ anchor }) => anchor);
  const near = rectsOf(sides[0]);
  const far = rectsOf(sides[1]);
  const [widest] = directions
    .map((across) => ({ across, from: extentAlong(near, across)[1], to: extentAlong(far, across)[0] }))
    .filter(({ from, to }) => from < to && Number.isFinite(to - from))
    .toSorted((a, b) => b.to - b.from - (a.to - a.from));
  if (!widest) return diagram;
  const { across } = widest;
  const middle = (widest.from + widest.to) / 2;
  const along = { x: -across.y, y: across.x };
  const pointAt = (at: number): Point => ({ x: middle * across.x + at * along.x, y: middle * across.y + at * along.y });
  const [start, end] = extentAlong([...near, ...far], along);
  const divide = line("divide", pointAt(start), pointAt(end), { paint: "broken", weight: 3 });
  return {
    ...diagram,
    ground: [...diagram.ground.filter((shape) => !isOfCutLink(shape)), divide],
    bodies: diagram.bodies.filter((shape) => !isOfCutLink(shape)),
  };
}
