// Draws the evidence for a decision: two values that were compared, or a value that has been overwritten.
import { distanceToRect, inflateRect, type Point, type Rect, type Size } from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import { box, disc, lettersIn, line, pill, type Shape, text } from "../shapes";
import { findBerth, occupyRoute, routeBetween, routeShape } from "./arrows";
import { type Canvas, TEXT_COST } from "./canvas";
import type { BoardComparison, CellMark } from "./contract";
import { shieldShapes } from "./icons";
import { bottom, boundsOf, left, overlap, right, top } from "../../draw/rects";
import { lengthOf, type Route, segmentsOf } from "./router";
import { paragraph, textBlock } from "./text";
import { isClear, placeLabel, spaceAmong } from "../../draw/labels";

type Relation = Exclude<BoardComparison["sign"], "outranked">;

/** Each sign's strokes, for a disc of radius 10. */
const SIGNS: Readonly<Record<Relation, string>> = {
  agrees: "M-4.5-2.2h9M-4.5 2.2h9",
  disagrees: "M-5-2h10M-5 2.5h10M2.5-5.5l-5 11.5",
  success: "M-4.5 0l3.3 3.5 5.5-7",
  failure: "M-3.5-3.5l7 7m0-7l-7 7",
};
/** The pixels between a compared mark and its outline. */
const OUTLINE_GAP = 2.5;

const isPassed = (sign: BoardComparison["sign"]): boolean => sign !== "disagrees" && sign !== "failure";

export const signShapes = (key: string, sign: Relation, at: Point, radius: number): readonly Shape[] => [
  disc(`${key} disc`, at, radius, { paint: isPassed(sign) ? "assent" : "alarm" }),
  { kind: "path", key: `${key} sign`, d: SIGNS[sign], ...at, scale: radius / 10, paint: "inverse", weight: 1.7 },
];

/** Returns a straight line between two marks, unless they are far apart and it would cross text. */
function joint([first, second]: BoardComparison["between"], ends: readonly Rect[], canvas: Canvas): Route | undefined {
  const straight = routeBetween(first, second, canvas, { style: "straight" });
  if (!straight || lengthOf(straight) < canvas.m.pill * 2) return straight;
  const swept = segmentsOf(straight).map((points) => boundsOf(points.map((at) => ({ ...at, width: 2, height: 2 }))));
  const crossesText = canvas.occupied.some(
    ({ rect, cost }) =>
      cost >= 1 && ends.every((end) => overlap(end, rect) === 0) && swept.some((one) => overlap(one, rect) > 0),
  );
  return crossesText ? routeBetween(first, second, canvas, { style: "around" }) : straight;
}

/** Returns the places that touch a rectangle on each of its sides. */
const placesAround = (rect: Rect, { width, height }: Size, gap: number): readonly Rect[] =>
  [
    { x: right(rect) + gap + width / 2, y: rect.y },
    { x: left(rect) - gap - width / 2, y: rect.y },
    { x: rect.x, y: bottom(rect) + gap + height / 2 },
    { x: rect.x, y: top(rect) - gap - height / 2 },
  ].map((at) => ({ ...at, width, height }));

export function drawComparison({ id, between, sign, text: words }: BoardComparison, canvas: Canvas): void {
  const { m } = canvas;
  const subjects = between.flatMap((mark) => canvas.subjects.get(mark) ?? []);
  // A label's bounds have no padding of their own.
  const outlines = subjects.map(({ rect, outline = rect, isOpen, isValue }) =>
    inflateRect({ ...outline, width: outline.width + (isOpen && !isValue ? 4 : 0) }, OUTLINE_GAP),
  );
  const route = joint(between, outlines, canvas);
  if (!route) return;
  const look = { paint: isPassed(sign) ? "success" : "failed", weight: m.stroke * 1.5 } as const;
  const radius = m.pill * 0.4;
  const size = { width: 2 * radius, height: 2 * radius };
  const berth = findBerth(route, size, canvas, { staysOnRoute: true }).spot;
  // Between two small marks the sign would cover their text, so it moves to their side or is left out.
  const both = boundsOf(outlines);
  const letters = spaceAmong(lettersIn(canvas.bodies));
  const isCramped =
    !isClear(inflateRect(berth, -radius * 0.4), canvas) ||
    !isClear(inflateRect(berth, sign === "outranked" ? 2 : 0), letters);
  const sides = isCramped ? [right(both), left(both)].map((x) => ({ ...berth, x })) : [];
  const aside =
    sides.find((side) => isClear(inflateRect(side, -2), canvas)) ?? sides.find((side) => isClear(side, letters));
  const rect = aside ?? berth;
  const centre = { x: rect.x, y: rect.y };
  const mark = sign === "outranked" ? shieldShapes(id, centre, radius * 2) : signShapes(id, sign, centre, radius);
  const isLong = lengthOf(route) > m.pill;
  canvas.bodies.push(
    ...outlines.map((outline, at) => {
      const corner = subjects[at]?.isRound ? outline.height / 2 : Math.min(m.corner, outline.height / 3);
      const paint = sign === "outranked" && at === 0 ? "line" : look.paint;
      return box(`${id} outline ${at}`, outline, corner, { ...look, paint });
    }),
    ...(isLong || !aside ? [routeShape(`${id} joint`, route, look)] : []),
    ...(aside || !isCramped ? mark : []),
  );
  occupyRoute(route, canvas, false);
  canvas.occupied.push({ rect, cost: 2 });
  canvas.subjects.set(id, { rect, node: rect, isRound: true });

  const style = { size: m.small, bold: true, ink: isPassed(sign) ? "good" : "bad" } as const;
  const label = paragraph(canvas.say(words), style, m.calloutWidth, 2);
  const [{ width, height, isWhole }] = label;
  const spots = [rect, ...outlines, both]
    .flatMap((near) => placesAround(near, { width, height }, 5))
    .filter((one) => outlines.every((outline) => overlap(outline, one) === 0))
    .map((one) => ({ ...one, cost: distanceToRect(one, rect) / 100 }));
  const place = width > 0 && isWhole ? placeLabel(spots, canvas) : undefined;
  if (!place) return;
  canvas.bodies.push(
    pill(`${id} backing`, inflateRect(place, 2), { paint: "paper", opacity: 0.85 }),
    ...textBlock(`${id} text`, place, [label]),
  );
  canvas.obstacles.push({ rect: place, cost: TEXT_COST });
}

/** Returns a free place for a tag: against the cell's top or bottom edge, or else at its side. */
function placeTag(words: string, fontSize: number, cell: Rect, canvas: Canvas): Rect | undefined {
  const letters = { width: measureText(words, { size: fontSize, bold: true }), height: fontSize };
  const size = { width: letters.width + fontSize * (words.length > 1 ? 1.6 : 0.8), height: fontSize * 1.35 };
  const slack = Math.abs(cell.width - size.width) / 2;
  const edges = [0.4, 0.3].flatMap((out) => [top(cell) - size.height * out, bottom(cell) + size.height * out]);
  return [
    ...edges.flatMap((y) => [0, -slack, slack].map((dx) => ({ x: cell.x + dx, y, ...size }))),
    ...placesAround(cell, size, -2),
  ].find((one) => isClear({ ...one, ...letters }, canvas));
}

/** Draws the value that a cell has replaced, on the largest tag that fits at the cell's edge. */
export function drawReplaced({ id, replaced }: Pick<CellMark, "id" | "replaced">, cell: Rect, canvas: Canvas): void {
  if (replaced === undefined) return;
  const { m } = canvas;
  const { text: value, tint } = typeof replaced === "string" ? { text: replaced, tint: undefined } : replaced;
  const words = canvas.say(value);
  const [tag] = [m.title, m.body, m.small].flatMap((size) => {
    const place = placeTag(words, size, cell, canvas);
    return place && (size === m.small || place.width <= cell.width) ? { place, size } : [];
  });
  if (!tag) return;
  const { place, size } = tag;
  const key = `${id} replaced`;
  const dx = place.width / 2 - 3;
  const dy = place.height * 0.38;
  const strike = { paint: "line", weight: 1.4 } as const;
  canvas.bodies.push(
    box(`${key} box`, place, 4, { paint: "hollow", tint, weight: m.stroke * 0.7 }),
    line(`${key} strike`, { x: place.x - dx, y: place.y + dy }, { x: place.x + dx, y: place.y - dy }, strike),
    text(`${key} text`, place, words, { ink: tint ? "tinted" : "ink", tint, size, bold: true }),
  );
  canvas.subjects.set(key, { rect: place, node: cell, isValue: true });
  canvas.occupied.push({ rect: place, cost: 3 });
}
