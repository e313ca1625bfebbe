// Draws a diagram's highlights: dividers, the callout, and the rings and ≠ sign that mark a violation. A callout's
// *plate* is its box, its *subject* is what it points at, and its *room* is the area reserved for it.
import { clamp } from "#base/numbers";
import { measureText } from "../../draw/text-metrics";
import { type Callout, calloutShapes, nearestPoint, type Pointer } from "../callout";
import { distance, inflateRect, type Point, type Rect, type Size } from "../../draw/geometry";
import { box, lettersIn, line, pill, type Shape, text } from "../shapes";
import type { Focus } from "../staging";
import { styleKey } from "../tween";
import { findBerth, occupyRoute, routeBetween, routeShape } from "./arrows";
import { type Canvas, reserve, TEXT_COST } from "./canvas";
import { signShapes } from "./comparisons";
import type { BoardDivider } from "./contract";
import type { ShownFocus } from "./shown-focus";
import { bottom, boundsOf, fromEdges, keepWithin, left, overlap, right, top } from "../../draw/rects";
import { findRoute, lengthOf } from "./router";
import { heightOf, paragraph, widestOf } from "./text";
import { chooseSpot, type Spot } from "../../draw/labels";
import type { Metrics } from "./metrics";

export function drawDivider({ id, cells, side, text: words, minor }: BoardDivider, canvas: Canvas): void {
  const { m, stage } = canvas;
  const subjects = cells.flatMap((cell) => canvas.subjects.get(cell) ?? []);
  if (subjects.length === 0) return;
  const column = boundsOf(subjects.map(({ rect }) => rect));
  const nodes = boundsOf(subjects.map(({ node }) => node));
  const offset = Math.min(m.cellGap / 2, m.padding * 0.8);
  const x = side === "before" ? left(column) - offset : right(column) + offset;
  const key = `divider ${id}`;
  const name = canvas.say(words);
  const size = {
    width: measureText(name, { size: m.small, bold: !minor }) + m.pill * 0.6,
    height: m.pill * (minor ? 0.72 : 0.9),
  };
  const label = {
    x: clamp(x, size.width / 2, stage.width - size.width / 2),
    y: minor ? bottom(nodes) + size.height * 0.2 : top(nodes) - m.band - size.height * 0.45,
    ...size,
  };
  const [y0, y1] = minor ? [top(nodes) + m.padding * 0.6, label.y] : [label.y, bottom(nodes) + m.padding * 0.5];
  const stem = fromEdges(x - 1, y0, x + 1, y1);
  canvas.bodies.push(
    line(key, { x, y: y0 }, { x, y: y1 }, { paint: minor ? "line" : "strong", weight: m.stroke * (minor ? 1.5 : 2) }),
    pill(`${key} pill`, label, { paint: minor ? "hollow" : "bright" }),
    text(`${key} text`, label, name, { ink: minor ? "muted" : "inverse", size: m.small, bold: !minor }),
  );
  canvas.obstacles.push({ rect: stem, cost: 3 });
  canvas.occupied.push({ rect: stem, cost: 0.5 });
  reserve(label, canvas);
}

/**
 * Chooses the single callout to show. The one that the simulation declares takes precedence, unless there is a
 * violation that it does not mention.
 */
export function chooseFocus(
  own: ShownFocus | undefined,
  focus: Focus | undefined,
  canvas: Canvas,
): ShownFocus | undefined {
  if (!focus || (own && (own.violation || focus.tone === "key"))) return own;
  if (focus.tone === "key" && focus.shapes?.length === 0 && focus.callout === "") return undefined;
  const named = (focus.shapes ?? []).filter((id) => canvas.subjects.has(id));
  const actor = focus.actor === undefined ? [] : [focus.actor];
  const choices =
    focus.tone === "key"
      ? [named, changedCells(focus.before.bodies, focus.actor, canvas), actor, focus.nodes]
      : [named, focus.nodes, actor];
  const on = choices.find(({ length }) => length > 0) ?? [];
  return { on, title: focus.callout, violation: focus.tone === "violation" ? "fault" : undefined };
}

/** Returns the shapes that are new or look different. */
function changedSince(before: readonly Shape[], now: readonly Shape[]): readonly Shape[] {
  const looks = new Map(before.map((shape) => [shape.key, styleKey(shape)]));
  return now.filter((shape) => looks.get(shape.key) !== styleKey(shape));
}

/**
 * Returns the ids of the cells that the step has filled or changed, in reverse order. Prefers the acting node's cells.
 */
function changedCells(before: readonly Shape[], node: string | undefined, canvas: Canvas): readonly string[] {
  const card = canvas.subjects.get(node ?? "")?.node;
  const changed = changedSince(before, canvas.bodies).filter(({ tint }) => tint !== undefined);
  const cells = [...canvas.subjects].filter(
    ([id, { isValue }]) => isValue && changed.some(({ key }) => key.startsWith(`${id} `)),
  );
  const own = cells.filter(([, cell]) => cell.node === card);
  // The cells of a grid, a ring or lanes belong to no node.
  const loose = cells.filter(([, cell]) => cell.node === cell.rect);
  return (own.length > 0 ? own : loose).map(([id]) => id).toReversed();
}

/** Returns the callout and the signs of a violation. An optional callout is left out rather than hide any text. */
export function focusShapes(
  focus: ShownFocus,
  room: Rect | undefined,
  canvas: Canvas,
  isOptional = false,
): readonly Shape[] {
  const { m } = canvas;
  const subjects = focus.on.flatMap((id) => {
    const subject = canvas.subjects.get(id);
    return subject ? [{ ...subject, id, rect: subject.outline ?? subject.rect }] : [];
  });
  const conflict = focus.violation === "conflict" ? conflictShapes(focus.on, canvas) : [];
  const layOut = (words: ShownFocus) => layOutCallout(words, subjects[0]?.rect, room, canvas);
  const full = focus.title === "" ? undefined : layOut(focus);
  // On a board without room for a callout, a violation's title may fit where its text does not.
  const isTooLarge = full?.hidesText && !room && focus.violation;
  const best = isTooLarge ? layOut({ ...focus, text: undefined }) : full;
  const callout = isOptional && best?.hidesText ? undefined : best?.callout;
  if (callout) canvas.occupied.push({ rect: callout.plate, cost: 3 });
  if (callout?.pointer) occupyRoute(callout.pointer.points, canvas);
  // Cells in a violation that the simulation declares draw their own rings. Also ring a subject that has no pointer.
  const ringed = focus.violation
    ? subjects.filter(({ id, isValue }) => !(isValue && canvas.faulty.includes(id)))
    : subjects.slice(0, callout?.pointer ? 0 : 1);
  // Avoid a white ring, which would look like the outline that marks a leader.
  const ring = focus.violation
    ? ({ paint: "failed", weight: m.stroke * 1.6 } as const)
    : ({ paint: "strong", weight: 8, opacity: 0.28 } as const);
  return [
    ...ringed.map(({ id, rect, isValue, isRound }) =>
      box(`${id} focus`, inflateRect(rect, isValue ? 6 : 5), isRound ? rect.height / 2 + 6 : m.corner + 2, ring),
    ),
    ...conflict,
    ...(callout ? calloutShapes(callout) : []),
  ];
}

/** Wraps the words of a callout to a plate of at most this width. */
function wrapCallout(focus: ShownFocus, widest: number, { m, say }: Canvas): Size & Pick<Callout, "lines"> {
  const room = widest - 2 * m.padding;
  // Text that needs many lines is set smaller, so that the callout stays compact.
  const wrap = (title: number, body: number) => [
    paragraph(say(focus.title), { size: title, bold: true }, room, 8),
    paragraph(say(focus.text), { size: body }, room, 8),
  ];
  const large = wrap(m.title * 0.95, m.body * 0.95);
  const words = heightOf(large) + m.padding * 1.4 <= m.calloutHeight * 1.15 ? large : wrap(m.body * 0.97, m.small);
  const lines = words.flatMap(([fitted, { bold = false }]) =>
    fitted.lines.map((row) => ({ text: row, size: fitted.size, height: fitted.height / fitted.lines.length, bold })),
  );
  return { lines, width: widestOf(words) + 2 * m.padding, height: heightOf(words) + m.padding * 1.4 };
}

/** Covering less than this share of a callout counts as covering nothing. */
const COVERS_MAX = 0.002;

/** Puts the callout in its room, unless it would cover something there or could not point at its subject. */
function layOutCallout(focus: ShownFocus, subject: Rect | undefined, room: Rect | undefined, canvas: Canvas) {
  const { m, stage } = canvas;
  const target = subject ?? room ?? { x: stage.width / 2, y: stage.height, width: 0, height: 0 };
  const occupied = [
    ...canvas.occupied.filter(({ rect }) => rect !== room),
    ...(target === room ? [] : [{ rect: target, cost: 0.9 }]),
  ];
  const attempt = (widest: number, within: Rect | undefined) => {
    const { lines, width, height } = wrapCallout(focus, Math.min(widest, stage.width - 8), canvas);
    const points = within ? pointsIn(within, { width, height }, target) : gridPoints(stage);
    const plates = points.map(({ x, y }) => spotFor(keepWithin({ x, y, width, height }, stage, 2), target, m));
    const best = chooseSpot(plates, { occupied }) ?? { spot: target, covers: 1, hidesText: true };
    const pointer = subject && pointerTo(subject, best.spot, canvas);
    const tone = focus.violation ? "violation" : "key";
    const callout: Callout = { tone, plate: best.spot, lines, pointer };
    const reach = !subject || pointer?.isWedge ? 0 : pointer ? 1 : 2;
    const excess = Math.max(best.covers - COVERS_MAX, 0);
    return { callout, hidesText: best.hidesText, cost: (best.hidesText ? 10_000 : 0) + excess + reach * COVERS_MAX };
  };
  const wide = m.calloutWidth * 1.35;
  const narrow = m.calloutWidth * 0.85;
  const inRoom = room
    ? [clamp(room.width, m.calloutWidth * 0.7, m.calloutWidth * 2), Math.min(narrow, room.width)]
    : [];
  const choices = [
    ...inRoom.filter((width) => width >= m.calloutWidth * 0.7).map((width) => [width, room] as const),
    [narrow, undefined] as const,
  ];
  let best = room ? undefined : attempt(wide, undefined);
  for (const [width, within] of choices) {
    if (best?.cost === 0) break;
    const next = attempt(width, within);
    if (!best || next.cost < best.cost) best = next;
  }
  return best ?? attempt(wide, undefined);
}

/** Returns the places along a room at which a plate fits, starting with the one nearest to its target. */
function pointsIn(room: Rect, plate: Size, target: Point): readonly Point[] {
  const slack = {
    ...room,
    width: Math.max(room.width - plate.width, 0),
    height: Math.max(room.height - plate.height, 0),
  };
  const nearest = nearestPoint(slack, target);
  return [
    nearest,
    ...Array.from({ length: 13 }, (_, at) => ({ x: left(slack) + (at / 12) * slack.width, y: nearest.y })),
  ];
}

const GRID_STEP = 14;

const gridPoints = ({ width, height }: Size): readonly Point[] =>
  Array.from({ length: Math.ceil(height / GRID_STEP) }, (_, row) =>
    Array.from({ length: Math.ceil(width / GRID_STEP / 1.5) }, (_, column) => ({
      x: column * GRID_STEP * 1.5,
      y: row * GRID_STEP,
    })),
  ).flat();

/** A plate is best a pointer's length from its subject, and in line with it. */
function spotFor(plate: Rect, subject: Rect, m: Metrics): Spot {
  const { x, y, width, height } = plate;
  const near = nearestPoint(plate, subject);
  const gap = distance(near, nearestPoint(subject, near));
  const offset = Math.min(Math.abs(x - subject.x), Math.abs(y - subject.y));
  // One pixel further away costs as much as covering three square pixels of a line.
  return { x, y, width, height, cost: ((Math.abs(gap - m.band * 0.8) + offset / 5) * 3) / (width * height) };
}

/**
 * Returns a wedge if nothing is in the way, and otherwise a line. Returns undefined if the line would be long or need
 * more than one bend.
 */
function pointerTo(subject: Rect, plate: Rect, canvas: Canvas): Pointer | undefined {
  const { m, stage } = canvas;
  const inside = (rect: Rect, margin: number): Rect =>
    inflateRect(rect, -Math.min(margin, rect.width / 2, rect.height / 2));
  const tip = nearestPoint(inside(subject, m.padding * 0.4), nearestPoint(inside(plate, m.band), subject));
  const base = nearestPoint(inside(plate, m.band * 0.7), tip);
  const sweep = inflateRect(fromEdges(tip.x, tip.y, base.x, base.y), 3);
  const others = canvas.obstacles.filter(({ rect }) => overlap(rect, subject) < 1 && overlap(rect, plate) < 1);
  const letters = lettersIn(canvas.bodies).filter((rect) => overlap(rect, subject) < 1);
  const isBlocked = [...others.filter(({ cost }) => cost >= TEXT_COST).map(({ rect }) => rect), ...letters].some(
    (rect) => overlap(rect, sweep) > 0,
  );
  const length = distance(base, tip);
  if (!isBlocked && length >= 1 && length <= m.calloutHeight * 1.7) return { points: [base, tip], isWedge: true };
  const clearance = m.clearance * 0.75;
  const points = findRoute({ from: plate, to: subject, obstacles: others, stage, clearance, shortest: 0 });
  return points.length > 3 || lengthOf(points) > m.calloutHeight * 3 ? undefined : { points };
}

/** Joins two marks that should agree with a red line and a ≠. */
function conflictShapes([first = "", second = ""]: readonly string[], canvas: Canvas): readonly Shape[] {
  const { m } = canvas;
  const isPinned = [first, second].every((id) => ["bow", "straight"].includes(canvas.subjects.get(id)?.routing ?? ""));
  const route = routeBetween(first, second, canvas, { style: isPinned ? "straight" : "around" });
  if (!route) return [];
  const radius = m.pill * 0.58;
  const { x, y } = findBerth(route, { width: 2 * radius, height: 2 * radius }, canvas, { staysOnRoute: true }).spot;
  const at = { x, y };
  occupyRoute(route, canvas, false);
  canvas.occupied.push({ rect: { ...at, width: 2 * radius, height: 2 * radius }, cost: 2 });
  return [
    routeShape("conflict", route, { paint: "failed", weight: m.stroke * 2 }),
    ...signShapes("conflict", "disagrees", at, radius),
  ];
}
