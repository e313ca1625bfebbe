// Draws a diagram's free-standing text labels.
import { clamp } from "#base/numbers";
import { inflateRect, type Rect } from "../../draw/geometry";
import type { TextColour } from "../shapes";
import { type Canvas, numberBadge, reserve, type Surroundings } from "./canvas";
import type { LabelMark } from "./contract";
import { iconShapes } from "./icons";
import type { Placed } from "./placed";
import { left, overlap, right, top } from "../../draw/rects";
import { heightOf, type Paragraph, paragraph, textBlock, widestOf } from "./text";
import { isWithin, placeLabel } from "../../draw/labels";

const TONES = { strong: ["bright", ""], good: ["good", "✓ "], bad: ["bad", "× "] } as const;
/** The offsets to try for a label with coordinates of its own, in multiples of the label's size. */
const NUDGES = [
  [0, 0],
  [0, -0.2],
  [0, 0.2],
  [0, -0.6],
  [0, 0.6],
  [0, -1.1],
  [0, 1.1],
  [0.4, 0],
  [-0.4, 0],
] as const;
/** Such a label moves only to keep off text or, unless it is a heading, the edge of a cell or a card. */
const NUDGE_COST = 20;
const STRADDLE_COST = NUDGES.length * NUDGE_COST;

function straddlesCell(spot: Rect, { subjects }: Canvas): boolean {
  const letters = inflateRect(spot, -2);
  return [...subjects.values()].some(
    ({ isValue, isOpen, rect }) => isValue && !isOpen && overlap(rect, letters) > 0 && !isWithin(letters, rect),
  );
}

/** Returns whether a label touches the frame of a card or an enclosure, whose stroke lies astride its edge. */
const touchesFrame = (spot: Rect, { ground }: Canvas): boolean =>
  ground.some(
    (shape) =>
      shape.kind === "box" &&
      /( card| leads)$|^enclosure /.test(shape.key) &&
      overlap(inflateRect(shape, (shape.weight ?? 0) / 2), spot) > 0 &&
      !isWithin(spot, shape),
  );

function wordsOf(mark: LabelMark, { width, height }: Rect, { m, say }: Canvas, opacity: number): readonly Paragraph[] {
  const { tint, tone } = mark;
  const isHeading = mark.detail !== undefined;
  const [toneInk, prefix] = tone ? TONES[tone] : [undefined, ""];
  const ink: TextColour = toneInk ?? (tint ? "tinted" : "muted");
  const style = isHeading
    ? ({ size: m.body, bold: true, ink: toneInk ?? "bright", opacity } as const)
    : ({ size: m.small, bold: ink !== "muted", ink, tint, opacity } as const);
  const linesIn = (room: number): number => Math.max(Math.floor(room / (m.small * 1.2)), 1);
  const fit = (text: string | undefined): Paragraph =>
    paragraph(
      text && (mark.icon ? "" : prefix) + say(text),
      style,
      width,
      linesIn(height - (mark.detail ? m.body : 0)),
    );
  const full = fit(mark.text);
  const main = full[0].isWhole || mark.short === undefined ? full : fit(mark.short);
  const second = { size: m.small, bold: tint !== undefined, ink: tint ? "tinted" : "muted", tint, opacity } as const;
  const detail = paragraph(say(mark.detail), second, width, linesIn(height - main[0].height));
  return detail[0].isWhole ? [main, detail] : [main];
}

export function drawLabel(placed: Placed<LabelMark>, canvas: Canvas, around: Surroundings): void {
  if (placed.use === "pin" || placed.use === "span") canvas.deferred.push(() => drawWords(placed, canvas, around));
  else drawWords(placed, canvas, around);
}

function drawWords({ mark, rect, use }: Placed<LabelMark>, canvas: Canvas, around: Surroundings): void {
  const { m, stage } = canvas;
  const { id, icon, badge, tint, align = use === "row head" ? "start" : "middle" } = mark;
  const isPinned = use === "pin" || use === "span";
  const room = isPinned
    ? {
        ...rect,
        width: rect.width || Math.min(m.nameWidth * 1.7 * (mark.width ?? 1), stage.width - 8),
        height: m.small * 5,
      }
    : // The head of a row may reach into the gaps above and below it.
      { ...rect, height: rect.height + (use === "row head" ? m.small * 0.6 : 0) };
  const wordsAfter = (space: number) => wordsOf(mark, { ...room, width: room.width - space }, canvas, around.opacity);
  // Drop the icon if the text would not fit beside it.
  const hasIcon = (icon ?? badge) !== undefined && wordsAfter(m.small * 1.8).every(([{ isWhole }]) => isWhole);
  const indent = hasIcon ? m.small * 1.8 : 0;
  const words = wordsAfter(indent);
  const size = { width: widestOf(words) + indent, height: Math.max(heightOf(words), indent * 0.8) };
  const x = { start: left(rect) + size.width / 2, middle: rect.x, end: right(rect) - size.width / 2 }[align];
  const wanted = { x: clamp(x, size.width / 2 + 3, stage.width - size.width / 2 - 3), y: rect.y, ...size };
  const spots = NUDGES.map(([dx, dy], rank) => ({
    ...size,
    x: wanted.x + dx * size.width,
    y: wanted.y + dy * size.height,
    cost: rank * NUDGE_COST,
  }));
  const bounds = !isPinned
    ? wanted
    : words.every(([{ isWhole }]) => isWhole)
      ? placeLabel(spots, canvas, (spot) =>
          mark.detail === undefined && (straddlesCell(spot, canvas) || touchesFrame(spot, canvas)) ? STRADDLE_COST : 0,
        )
      : undefined;
  canvas.subjects.set(id, { rect: bounds ?? wanted, node: around.owner ?? wanted, isOpen: true, ...around });
  if (!bounds || size.width === 0) return;
  const anchor = { start: left(bounds) + indent, middle: bounds.x + indent / 2, end: right(bounds) }[align];
  const aligned = words.map(([fitted, style]): Paragraph => [fitted, { ...style, align }]);
  const iconAt = { x: left(bounds) + m.small * 0.75, y: top(bounds) + m.small * 0.7 };
  const iconStyle = { ink: tint ? "tinted" : "bright", tint, badge, opacity: around.opacity } as const;
  canvas.bodies.push(
    ...(hasIcon && icon ? iconShapes(`${id} icon`, icon, iconAt, m.small * 1.4, iconStyle) : []),
    ...(hasIcon && !icon && badge !== undefined ? numberBadge(`${id} badge`, iconAt, badge, m) : []),
    ...textBlock(`${id} text`, { x: anchor, y: bounds.y }, aligned),
  );
  reserve(bounds, canvas);
}
