// Draws the values in a diagram: cells, and the intervals (*spans*) of a time bar.
import { clamp, sum } from "#base/numbers";
import { inflateRect, type Rect } from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import { box, imageShape, line, type Paint, type Shape, text, type TextColour } from "../shapes";
import {
  badgePoint,
  type Canvas,
  CELL_COST,
  cylinderShapes,
  drawCondition,
  failureBadge,
  FAINT_OPACITY,
  numberBadge,
  onEdge,
  reserve,
  successBadge,
  type Surroundings,
  TEXT_COST,
} from "./canvas";
import { drawReplaced } from "./comparisons";
import type { CellMark, CellState, TimeBarMark } from "./contract";
import { iconShapes, iconWidth, isPicture, shieldShapes } from "./icons";
import type { Placed } from "./placed";
import { laneHeights } from "./measure";
import { rackShapes } from "./rack";
import { bottom, fromEdges, left, overlap, right, top } from "../../draw/rects";
import { heightOf, paragraph, type Paragraph, textBlock, widestOf } from "./text";
import { isClear } from "../../draw/labels";

const cellLooks: Readonly<Record<CellState, readonly [Paint | undefined, TextColour]>> = {
  final: ["solid", "inverse"],
  pending: ["dashed", "tinted"],
  context: ["soft", "tinted"],
  empty: ["slot", "muted"],
  discarded: ["slot", "tinted"],
  wrong: ["wrong", "bad"],
  selected: ["bright", "inverse"],
  unused: [undefined, "muted"],
};

export const cellPaint = (state: CellState): Paint | undefined => cellLooks[state][0];

type Value = Omit<CellMark, "kind">;

/**
 * Returns a value's style. A value involved in a violation turns red if it is absent, and otherwise gets a red ring.
 */
function stateOf({ id, state = "final" }: Value, opacity: number, { faulty }: Canvas): CellState {
  if (faulty.includes(id) && (state === "empty" || state === "unused" || state === "discarded")) return "wrong";
  // Dark text on a dimmed fill would be hard to read.
  return state === "final" && opacity < 1 ? "context" : state;
}

/** Draws a cell or a span of time. A span's text is left out if it does not fit, since spans can be any width. */
export function drawValue(value: Value, area: Rect, canvas: Canvas, around: Surroundings, isSpan = false): void {
  const { m } = canvas;
  const { id, tint, icon, shape = "box" } = value;
  const opacity = value.faint || canvas.isDown(id) ? FAINT_OPACITY : around.opacity;
  const state = stateOf(value, opacity, canvas);
  const isPhoto = isPicture(icon) && value.text === undefined;
  const side = Math.min(area.height, area.width / (isPhoto ? 1.45 : 1));
  const rect = isPhoto || shape === "disc" ? { ...area, width: side * (isPhoto ? 1.45 : 1), height: side } : area;
  const isRound = shape === "disc" || shape === "pill";
  const corner = Math.min(
    isRound ? Infinity : Math.min(m.corner * 0.7, rect.height / 3),
    rect.height / 2,
    rect.width / 2,
  );
  const [paint] = cellLooks[state];
  const node = around.owner ?? rect;
  canvas.subjects.set(id, {
    rect,
    node,
    icon: rect,
    isValue: true,
    isOpen: !paint,
    isRound: shape === "disc",
    ...around,
  });
  if (icon && isPhoto) {
    canvas.bodies.push(...iconShapes(`${id} picture`, icon, rect, side, { ink: "tinted", tint, opacity }));
    canvas.occupied.push({ rect, cost: 1 });
    return;
  }
  if (shape === "rack") {
    canvas.bodies.push(...rackShapes(value, rect, m));
    canvas.occupied.push({ rect, cost: 0.5 });
    return;
  }
  if (value.pixels) {
    const badgeAt = { x: left(rect) + 5, y: top(rect) + 3 };
    canvas.bodies.push(
      box(`${id} box`, rect, 2, { paint: "solid", tint }),
      imageShape(`${id} pixels`, inflateRect(rect, -1.5), value.pixels),
      ...(value.badge === undefined ? [] : numberBadge(`${id} badge`, badgeAt, value.badge, m)),
    );
    canvas.occupied.push({ rect, cost: 1 });
    return;
  }
  const weight = m.stroke * (state === "wrong" ? 1.8 : state === "pending" ? 1.3 : 0.8);
  if (paint) {
    const look = { paint, tint, weight, opacity };
    const lid = Math.min(rect.width * 0.35, rect.height * (value.detail === undefined ? 0.25 : 0.14));
    if (shape !== "cylinder") canvas.bodies.push(box(`${id} box`, rect, corner, look));
    else canvas.bodies.push(...cylinderShapes(id, rect, lid, look, paint === "solid" ? "soft" : paint));
    canvas.occupied.push({ rect, cost: CELL_COST });
  }
  // A button will take this cell's place.
  if (!paint && value.click?.prompt !== undefined) canvas.occupied.push({ rect, cost: 1 });
  if (canvas.faulty.includes(id) && state !== "wrong")
    canvas.bodies.push(
      box(`${id} ring`, inflateRect(rect, 4), corner + 4, { paint: "failed", weight: m.stroke * 1.8 }),
    );
  drawContent(value, state, rect, canvas, { opacity, isSpan });
  canvas.bodies.push(...signShapes(value, rect, canvas));
  drawCondition(id, id, { x: right(rect) - 2, y: top(rect) + 2 }, canvas);
}

function signShapes({ id, sign }: Value, rect: Rect, canvas: Canvas): readonly Shape[] {
  if (sign === undefined) return [];
  const { m } = canvas;
  const corner = badgePoint({ x: right(rect) - 2, y: top(rect) + 1 }, canvas);
  switch (sign) {
    case "success":
      return onEdge(successBadge(`${id} success`, corner, m));
    case "failure":
      return onEdge(failureBadge(`${id} failure`, corner, m, true));
    case "refusal":
      return onEdge(shieldShapes(id, corner, m.pill));
  }
}

interface ContentOptions {
  readonly opacity: number;
  readonly isSpan: boolean;
}

function wordsOf(
  value: Value,
  state: CellState,
  room: Rect,
  { m, say }: Canvas,
  options: ContentOptions,
): readonly Paragraph[] {
  const { opacity, isSpan } = options;
  const isLow = room.height < m.title * 1.7;
  const isPlain = state === "empty" || state === "unused";
  const isSymbol = (value.text ?? "").length <= 2 && room.height > m.title * 1.7 + m.small * 1.25 && !value.icon;
  const size = isLow || isPlain ? m.small : isSpan ? m.body : m.title * (isSymbol ? 1.25 : 1);
  // Use the ordinary text colour for a cell without a tint, whose text would otherwise be grey on grey.
  const ink = value.tint === undefined && (state === "context" || state === "pending") ? "ink" : cellLooks[state][1];
  const style = { ink, tint: value.tint, opacity, bold: !isPlain, size };
  const isMissing = state === "wrong" && value.state !== "wrong";
  const label =
    say(value.text) ||
    (!isMissing ? "" : measureText("missing", { size: m.small, bold: true }) < room.width ? "missing" : "?");
  const oneLine = paragraph(label, style, room.width);
  const lines = Math.floor(room.height / (m.small * 1.2));
  const full =
    oneLine[0].isWhole || lines < 2 ? oneLine : paragraph(label, { ...style, size: m.small }, room.width, lines);
  const main = full[0].isWhole || value.short === undefined ? full : paragraph(say(value.short), style, room.width);
  if (isSpan && (!main[0].isWhole || lines === 0)) return [];
  const detail = paragraph(say(value.detail), { ...style, bold: false, size: m.small }, room.width);
  const smaller = m.favoursMessages ? [paragraph(label, { ...style, size: m.small }, room.width)] : [];
  const mains = [main, ...smaller.filter(([{ isWhole }]) => isWhole)];
  const above = mains.find((one) => heightOf([one, detail]) <= room.height);
  return above && detail[0].isWhole && detail[0].height > 0 ? [above, detail] : [main];
}

function drawContent(value: Value, state: CellState, rect: Rect, canvas: Canvas, options: ContentOptions): void {
  const { m } = canvas;
  const { id, tint, icon, badge } = value;
  const { opacity, isSpan } = options;
  const iconHeight = Math.min(rect.height * (value.shape === "disc" ? 0.6 : 0.8), m.title * (value.text ? 1.5 : 2));
  const wanted = icon ? iconWidth(icon, iconHeight) : badge === undefined ? 0 : m.small * 1.5;
  const padding = rect.width < 60 ? 2 : 6;
  // Drop the icon if the text would not fit beside it.
  const isCrowded =
    wanted + (value.text ? measureText(value.text, { size: 12, bold: true }) + 4 + padding : 2) > rect.width;
  const indent = wanted === 0 || isCrowded ? 0 : wanted + (value.text ? 4 : 0);
  const room = { ...rect, width: rect.width - indent - padding };
  const words = wordsOf(value, state, room, canvas, options);
  const width = widestOf(words);
  const start = rect.x - (indent + width) / 2;
  const at = { x: start + indent + width / 2, y: rect.y + (value.shape === "cylinder" ? rect.height * 0.08 : 0) };
  const bounds = {
    x: at.x - indent / 2,
    y: at.y,
    width: indent + width,
    height: Math.max(heightOf(words), indent && iconHeight),
  };
  // Spans may overlap, so skip text that would cover other text.
  if (isSpan && !isClear(inflateRect(bounds, -1), canvas)) return;
  const iconAt = { ...at, x: start + wanted / 2 };
  if (indent > 0 && icon) {
    const ink = cellLooks[state][1] === "inverse" ? "inverse" : tint === undefined ? "bright" : "tinted";
    canvas.bodies.push(...iconShapes(`${id} icon`, icon, iconAt, iconHeight, { ink, tint, badge, opacity }));
  } else if (indent > 0) canvas.bodies.push(...numberBadge(`${id} badge`, iconAt, badge ?? "", m, opacity));
  canvas.bodies.push(...textBlock(`${id} text`, at, words));
  const [main] = words;
  if (value.state === "discarded" && main) {
    const y = at.y - heightOf(words) / 2 + main[0].height / 2 + 1;
    const reach = main[0].width / 2 + 3;
    const look = { paint: state === "wrong" ? "failed" : "line", tint, weight: m.stroke * 0.5, opacity } as const;
    canvas.bodies.push(line(`${id} strike`, { x: at.x - reach, y }, { x: at.x + reach, y }, look));
  }
  if (bounds.width > 0) canvas.occupied.push({ rect: bounds, cost: 1 });
}

export function drawCell({ mark, rect, use }: Placed<CellMark>, canvas: Canvas, around: Surroundings): void {
  drawValue(mark, rect, canvas, around, use === "span");
  canvas.obstacles.push({ rect: canvas.subjects.get(mark.id)?.rect ?? rect, cost: TEXT_COST });
  drawHeading(mark, rect, canvas, around);
  // The tag goes before any pinned label, because the label can move further.
  const bounds = canvas.subjects.get(mark.id)?.rect ?? rect;
  if (mark.replaced !== undefined) canvas.deferred.unshift(() => drawReplaced(mark, bounds, canvas));
}

/** Draws a cell's heading. One that does not fit is reduced to its last word: “offset 3” becomes “3”. */
function drawHeading(
  { kind, id, heading }: CellMark | TimeBarMark,
  rect: Rect,
  canvas: Canvas,
  around: Surroundings,
): void {
  const { m } = canvas;
  if (heading === undefined) return;
  const whole = canvas.say(heading);
  const words = measureText(whole, { size: m.small }) < rect.width ? whole : (whole.split(" ").at(-1) ?? "");
  const width = measureText(words, { size: m.small });
  // Move the heading of a wide cell off centre, to leave the middle free for arrows.
  const start = left(rect) + width / 2;
  const end = right(rect) - width / 2;
  const isWide = words === whole && rect.width > 2 * width + 8;
  const label = (kind === "time bar" ? [start] : isWide ? [end] : [rect.x, end])
    .map((x) => ({ x, y: top(around.owner ?? rect) - m.band / 2, width, height: m.small }))
    .find((place) => canvas.occupied.every((other) => overlap(other.rect, place) === 0));
  if (!label) return;
  canvas.bodies.push(text(`${id} heading`, label, words, { ink: "muted", size: m.small }));
  reserve(label, canvas);
}

export function drawTimeBar(mark: TimeBarMark, rect: Rect, canvas: Canvas, around: Surroundings): void {
  const { m } = canvas;
  const xOf = (time: number): number =>
    left(rect) + clamp((time - mark.from) / (mark.to - mark.from), 0, 1) * rect.width;
  const [labelHeight = 0, ...heights] = laneHeights(mark, m);
  const stretch = (rect.height - labelHeight) / sum(heights);
  let y = top(rect) + labelHeight;
  for (const [index, spans] of mark.lanes.entries()) {
    const height = (heights[index] ?? 0) * stretch;
    const lane = fromEdges(left(rect), y + m.stackGap / 4, right(rect), y + height - m.stackGap / 4);
    y += height;
    const track = { paint: "slot", opacity: around.opacity * 0.6 } as const;
    if (mark.now !== undefined)
      canvas.ground.push(box(`${mark.id} lane ${index}`, lane, Math.min(m.corner * 0.7, lane.height / 3), track));
    for (const [nth, span] of spans.entries()) {
      // A span ends where the next one would cover it, so that its words stay in view.
      const next = spans[nth + 1];
      const end = next && next.from > span.from && next.to >= span.to ? Math.min(next.from, span.to) : span.to;
      const area = fromEdges(xOf(span.from), top(lane), xOf(end), bottom(lane));
      if (area.width >= 2) drawValue(span, area, canvas, around, true);
    }
  }
  canvas.subjects.set(mark.id, { rect, node: around.owner ?? rect, ...around });
  canvas.obstacles.push({ rect, cost: TEXT_COST });
  drawHeading(mark, rect, canvas, around);
  if (mark.now === undefined) return;
  const x = xOf(mark.now);
  const label = { x: clamp(x, left(rect) + m.small, right(rect) - m.small), y: top(rect) + labelHeight * 0.3 };
  const look = { paint: "strong", weight: m.stroke * 1.3, opacity: 0.85 } as const;
  canvas.bodies.push(
    line(`${mark.id} now`, { x, y: top(rect) + labelHeight - 1 }, { x, y: bottom(rect) + 2 }, look),
    text(`${mark.id} now label`, label, "now", { ink: "bright", size: m.small, bold: true }),
  );
  canvas.occupied.push({ rect: { ...label, width: m.small * 2.2, height: m.small }, cost: 3 });
}
