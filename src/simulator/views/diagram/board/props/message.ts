// Draws a message that somebody has received, alone or on a phone's screen.
import { pale } from "#simulator/views/draw/colours";
import type { Box } from "#simulator/views/draw/geometry";
import type { MarkStyle } from "#simulator/views/draw/marks";
import type { MessageMark, Notice } from "../contract";
import { LEGIBLE_SIZE } from "../metrics";
import { drawFace, drawSign, hasSign } from "./art";
import type { Pen } from "./pen";

const LINE_HEIGHT = 1.2;

/**
 * Draws a bubble that fills `box`. The text shrinks to fit, on one line if it can, and then loses its detail and its
 * last lines.
 */
export function drawBubble(pen: Pen, key: string, notice: Notice, box: Box, usual: MarkStyle | "soft" = "soft"): void {
  const { text, detail = "", wrong } = notice;
  const style = wrong ? ({ fill: pale("red", 0.14), stroke: "red", weight: 2 } as const) : usual;
  pen.box(`${key} bubble`, box, Math.min(10, box.height / 2.5), style);
  const padding = box.width < 130 ? 4 : 8;
  const sign = hasSign(notice) ? Math.min(pen.size * 1.45, box.height - 6, box.width * 0.17) : 0;
  const x = box.x + padding + (sign > 0 ? sign + padding * 0.7 : 0);
  const within = box.x + box.width - 3 - x;
  const middle = box.y + box.height / 2;
  drawSign(pen, key, notice, { x: box.x + padding + sign / 2, y: middle }, sign);

  const detailHeight = LEGIBLE_SIZE * LINE_HEIGHT;
  const details = pen.wrap(detail, within, LEGIBLE_SIZE);
  const heightAt = (size: number): number => pen.wrap(text, within, size, true).length * size * LINE_HEIGHT;
  const room = box.height - 2;
  const sizes = [pen.size * 1.1, pen.size, LEGIBLE_SIZE].filter(
    (one) => heightAt(one) + details.length * detailHeight <= room,
  );
  const size = sizes.find((one) => pen.wrap(text, within, one, true).length === 1) ?? sizes[0] ?? LEGIBLE_SIZE;
  const pitch = size * LINE_HEIGHT;
  const all = pen.wrap(text, within, size, true);
  const last = Math.max(Math.floor(room / pitch), 1) - 1;
  const rows = [...all.slice(0, last), all.slice(last).join(" ")].filter(Boolean);
  const extra = rows.length * pitch + details.length * detailHeight <= room ? details : [];
  const top = middle - (rows.length * pitch + extra.length * detailHeight) / 2;
  const font = { size, bold: true, colour: wrong ? "red" : "bright", align: "start", within, isWrapped: true } as const;
  for (const [nth, row] of rows.entries())
    pen.text(`${key} text ${nth}`, { x, y: top + (nth + 0.5) * pitch }, row, font);
  for (const [nth, row] of extra.entries()) {
    const at = { x, y: top + rows.length * pitch + (nth + 0.5) * detailHeight };
    pen.text(`${key} detail ${nth}`, at, row, { size: LEGIBLE_SIZE, align: "start", within, isWrapped: true });
  }
}

export function drawMessage(pen: Pen, mark: MessageMark, area: Box): Box {
  const { id, name = "", face, mood = "calm" } = mark;
  const height = Math.min(area.height, pen.size * 4.6);
  const room = { ...area, y: area.y + (area.height - height) / 2, height };
  const font = { size: pen.size * 0.9, bold: true, colour: "tint", within: room.width * 0.3 } as const;
  const nameHeight = name === "" ? 0 : pen.size;
  const faceSize = face ? Math.max(Math.min(height - nameHeight - 2, 42), 16) : 0;
  const column = Math.max(faceSize, pen.width(name, font));
  const x = room.x + column / 2;
  const top = room.y + (height - faceSize - nameHeight) / 2;
  if (face) drawFace(pen, `${id} face`, face, mood, { x, y: top + faceSize / 2 }, faceSize);
  pen.text(`${id} owner`, { x, y: top + faceSize + nameHeight * 0.55 }, name, font);
  const indent = column > 0 ? column + 8 : 0;
  const bubble = { ...room, x: room.x + indent, width: room.width - indent };
  // A grey bubble with an outline would look like a button.
  const fill = mark.sign === "success" ? pale("green", 0.14) : pale("ink", 0.08);
  const isCrowded = pen.width(mark.text, { size: LEGIBLE_SIZE, bold: true }) > bubble.width * 0.8 - 10;
  const text = isCrowded ? (mark.short ?? mark.text) : mark.text;
  drawBubble(pen, id, { ...mark, text }, bubble, mark.tint === undefined ? { fill } : "soft");
  return bubble;
}
