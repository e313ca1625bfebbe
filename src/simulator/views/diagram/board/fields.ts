// Draws the background of a plot, a ring or a set of lanes: axes, the ring's circle, and the author's lines
// (*strokes*).
import { clamp, roundToHundredth } from "#base/numbers";
import { type Axis, tickLabels } from "../../draw/axis";
import { type Box, lerp, type Point, type Rect, straightCurve } from "../../draw/geometry";
import { textBox } from "../../draw/marks";
import { arrow, line, pill, type Shape, text } from "../shapes";
import { arrowShapes, occupyRoute, routeShape } from "./arrows";
import { type Canvas, type LineStyle, reserve, type Surroundings } from "./canvas";
import type { LanesMark, PlotMark, Stroke, Tick } from "./contract";
import { smoothRoute } from "./curves";
import type { Projection } from "./field-layout";
import type { Placed } from "./placed";
import { bottom, fromEdges, left, overlap, right, top } from "../../draw/rects";
import type { FieldMark } from "./tree";
import { isClear } from "../../draw/labels";

const STROKES: Readonly<Record<NonNullable<Stroke["style"]> | "plain", LineStyle>> = {
  plain: { paint: "line", weight: 1.6 },
  faint: { paint: "faint", weight: 0.8 },
  thin: { paint: "line", weight: 0.9 },
  thick: { paint: "line", weight: 4.5 },
  strong: { paint: "strong", weight: 2 },
  dashed: { paint: "line", weight: 1.3, dotted: true },
  wrong: { paint: "failed", weight: 2 },
  area: { paint: "wash", weight: 0, opacity: 0.75 },
};

export function drawField(placed: Placed<FieldMark>, canvas: Canvas, outer: Surroundings): Surroundings {
  const { mark, rect, projection } = placed;
  if (!projection) return outer;
  const around: Surroundings =
    mark.kind === "ring" ? { ...outer, routing: "bow", orbit: projection.area } : { ...outer, routing: "straight" };
  const isDial = mark.kind === "ring" && mark.track === true;
  canvas.subjects.set(mark.id, { rect: isDial ? projection.area : rect, node: rect, isOpen: true, isRound: isDial });
  if (isDial)
    canvas.ground.push(pill(`${mark.id} track`, projection.area, { paint: "faint", weight: canvas.m.stroke * 1.4 }));
  if (mark.kind === "plot") drawAxes(mark, projection, canvas);
  if (mark.kind === "lanes") drawLanes(mark, placed.children, projection, canvas);
  for (const item of mark.items) if (item.kind === "stroke") drawStroke(item, mark, projection, canvas, around);
  return around;
}

/** Labels an axis wherever no other text is in the way. `scale` converts the ticks' coordinates to pixels. */
function labelAxis(key: string, axis: Axis, scale: (value: number) => number, canvas: Canvas): void {
  const size = canvas.m.small;
  const ticks = axis.ticks.map((tick) => ({ text: tick.text, at: scale(tick.at) }));
  const padded = ({ x, y, width, height }: Box): Rect => fromEdges(x - 2, y, x + width + 2, y + height);
  // A pinned cell hides more than its own text.
  const cells = canvas.bodies.flatMap((shape) => (shape.kind === "box" && shape.height < 3 * size ? shape : []));
  const isFree = (box: Box): boolean =>
    isClear(padded(box), canvas) && cells.every((cell) => overlap(cell, padded(box)) === 0);
  for (const label of tickLabels({ ...axis, ticks, size, within: [4, canvas.stage.width - 4] }, isFree)) {
    const rect = padded(textBox(label));
    canvas.bodies.push(text(`${key} ${label.text}`, rect, label.text, { ink: "muted", size }));
    reserve(rect, canvas);
  }
}

function drawAxes({ id, xTicks, yTicks = [] }: PlotMark, { area, at }: Projection, canvas: Canvas): void {
  const rule = (key: string, y: number): Shape =>
    line(`${id} ${key}`, { x: left(area), y }, { x: right(area), y }, { paint: "faint" });
  if (xTicks) {
    canvas.ground.push(rule("axis", bottom(area)));
    labelAxis(`${id} x`, { side: "bottom", edge: bottom(area), ticks: xTicks }, (x) => at(x, 0).x, canvas);
  }
  for (const tick of yTicks) canvas.ground.push({ ...rule(`rule ${tick.at}`, at(0, tick.at).y), opacity: 0.5 });
  labelAxis(`${id} y`, { side: "left", edge: left(area), ticks: yTicks, gap: 5 }, (y) => at(0, y).y, canvas);
}

const pointRect = ({ x, y }: Point): Rect => ({ x, y, width: 2, height: 2 });

function drawLanes(mark: LanesMark, children: readonly Placed[], { area, at }: Projection, canvas: Canvas): void {
  const { m } = canvas;
  const { id, time, down, now } = mark;
  for (const [lane, { mark: head, rect }] of children.slice(0, mark.heads.length).entries()) {
    const start = down ? { x: rect.x, y: bottom(rect) } : { x: right(rect), y: rect.y };
    const isCard = mark.cards && head.kind !== "person" && head.kind !== "label";
    if (!mark.bare && !isCard && head.kind !== "space")
      canvas.ground.push(
        line(`${id} lane ${lane}`, start, at(time[1], lane), { paint: "faint", weight: m.stroke * 1.2 }),
      );
    if (now === undefined || !("id" in head)) continue;
    const point = pointRect(at(now, lane));
    canvas.subjects.set(`${head.id} now`, { rect: point, node: point, isOpen: true, routing: "straight" });
  }
  const ticks = mark.ticks?.filter(({ at: when }) => when >= time[0] && when <= time[1]) ?? [];
  const axis: Axis = down
    ? { side: "left", edge: left(area), ticks, gap: 4 }
    : { side: "top", edge: top(area), ticks, gap: m.small * 0.4 };
  if (!down && ticks.length > 0) canvas.ground.push(...rulerShapes(mark, ticks, { area, at }));
  // The ticks give way to any cell that is pinned among them.
  canvas.deferred.push(() => labelAxis(`${id} tick`, axis, (when) => at(when, 0)[down ? "y" : "x"], canvas));
}

/** Draws the time axis along the top of level lanes. */
function rulerShapes(
  { id }: LanesMark,
  ticks: readonly Tick[],
  { area, at }: Omit<Projection, "visible">,
): readonly Shape[] {
  const y = top(area) - 1;
  const look = { paint: "faint", weight: 1.2 } as const;
  const notches = ticks.map(({ at: when }) => {
    const { x } = at(when, 0);
    return line(`${id} notch ${when}`, { x, y: y - 3 }, { x, y: y + 3 }, look);
  });
  return [line(`${id} ruler`, { x: left(area), y }, { x: right(area), y }, look), ...notches];
}

/** Returns the points of a stroke in pixels. A smooth stroke in a ring is interpolated before it is projected. */
function pointsOf({ points, smooth }: Stroke, field: FieldMark, { at }: Projection): readonly Point[] {
  if (!smooth || field.kind !== "ring") {
    const route = points.map(([x, y]) => at(x, y));
    return smooth ? smoothRoute(route) : route;
  }
  return points.flatMap(([x, y], index) => {
    const [x0, y0] = points[index - 1] ?? [x, y];
    const steps = clamp(Math.ceil(Math.abs(x - x0) * 64), 1, 128);
    return Array.from({ length: steps }, (_, step) =>
      at(lerp(x0, x, (step + 1) / steps), lerp(y0, y, (step + 1) / steps)),
    );
  });
}

/** Draws a stroke. Lines and circular arcs move smoothly from step to step, and other paths cross-fade. */
function strokeShapes(
  stroke: Stroke,
  route: readonly Point[],
  look: LineStyle,
  orbit: Rect | undefined,
): readonly Shape[] {
  const { id, points, style } = stroke;
  const key = `${id} stroke`;
  const [from, to] = route;
  const [first, last] = points;
  if (!from || !to || !first || !last) return [];
  if (style === "area") {
    const d = `M${route.map(({ x, y }) => `${roundToHundredth(x)} ${roundToHundredth(y)}`).join("L")}z`;
    return [{ kind: "path", key, d, x: 0, y: 0, scale: 1, ...look }];
  }
  if (route.length === 2 && !look.dotted)
    return [stroke.arrow ? arrow(key, straightCurve(from, to), look) : line(key, from, to, look)];
  if (stroke.arrow) return arrowShapes(key, route, look);
  const isArc = orbit && orbit.width === orbit.height && points.length === 2 && first[1] === last[1] && !look.dotted;
  if (!isArc) return [routeShape(key, route, look, 0)];
  const turns = { start: Math.min(first[0], last[0]), sweep: Math.abs(last[0] - first[0]) };
  return [{ kind: "arc", key, x: orbit.x, y: orbit.y, radius: (orbit.width / 2) * first[1], ...turns, ...look }];
}

function drawStroke(
  stroke: Stroke,
  field: FieldMark,
  projection: Projection,
  canvas: Canvas,
  around: Surroundings,
): void {
  const route = pointsOf(stroke, field, projection);
  const style = STROKES[stroke.style ?? "plain"];
  const look = {
    ...style,
    tint: stroke.tint,
    weight: style.weight * canvas.m.stroke,
    opacity: (style.opacity ?? 1) * around.opacity,
  };
  // The lanes' cards are drawn later, and would hide a stroke in the background layer.
  const layer = field.kind === "lanes" && field.cards ? canvas.bodies : canvas.ground;
  const shapes = strokeShapes(stroke, route, look, field.kind === "ring" ? projection.area : undefined);
  if (stroke.over) canvas.deferred.push(() => canvas.bodies.push(...shapes));
  else layer.push(...shapes);
  const a = route[Math.floor((route.length - 1) / 2)];
  const b = route[Math.floor(route.length / 2)];
  if (!a || !b) return;
  const middle = pointRect({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
  canvas.subjects.set(stroke.id, { rect: middle, node: middle, isOpen: true, ...around });
  if (route.length > 1 && stroke.style !== "area" && stroke.style !== "faint")
    occupyRoute(route, canvas, stroke.arrow === true);
  if (route.length > 1 && stroke.style === "dashed") canvas.dashedLines.push(route);
}
