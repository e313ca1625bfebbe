// Draws a phone under its owner's face and name, and whatever is on its screen.
import { clamp } from "#base/numbers";
import { pale } from "#simulator/views/draw/colours";
import type { Box } from "#simulator/views/draw/geometry";
import type { Folder, Notice, PhoneMark, Photo, Screen } from "../contract";
import { LEGIBLE_SIZE } from "../metrics";
import { drawFace, drawFolder, drawPhoto, drawSign, hasSign, PHOTO_RATIO } from "./art";
import { drawBubble } from "./message";
import { grow, type Pen } from "./pen";

/** Returns the height of the name above a phone or a statement. */
export const headOf = ({ height }: Box): number => clamp(height * 0.15, 24, 42);

/** A low phone is drawn squat rather than narrower than this, so that its words still fit. */
const WIDTH_MIN = 114;
/** The most that the height, with the owner's name, exceeds the width. */
const ASPECT_MAX = 2.1;
const TITLED_HEIGHT_MIN = 150;

/** A notice drops its detail rather than leave less than this height for its sign. */
const SIGN_ROOM = { usual: 36, compact: 14 };

export function drawPhone(pen: Pen, mark: PhoneMark, area: Box, isCompact: boolean): Box {
  const tallest = Math.min(area.height, area.width * ASPECT_MAX);
  const room = { ...area, y: area.y + (area.height - tallest) / 2, height: tallest };
  const { id, title = "", screen, status, button, click } = mark;
  const head = mark.name === undefined && mark.face === undefined ? 0 : headOf(room);
  const height = room.height - head;
  const width = Math.min(room.width - 3, Math.max(height * 0.64, WIDTH_MIN));
  const middle = room.x + room.width / 2;
  const body = { x: middle - width / 2, y: room.y + head, width, height };
  drawOwner(pen, mark, { ...room, height: head });
  const glass = mark.page ? drawPage(pen, mark, body) : drawCase(pen, mark, body);

  const inner = grow(glass, -Math.max(width * 0.04, 3));
  const isTitled = title !== "" && height >= TITLED_HEIGHT_MIN;
  const top = glass.y + 8 + (isTitled ? pen.size * 1.7 : 0);
  const font = { bold: true, colour: "bright", within: inner.width } as const;
  if (isTitled) pen.text(`${id} title`, { x: middle, y: top - pen.size * 0.9 }, title, font);
  const foot = (status ?? button ?? click) === undefined ? 0 : pen.size * 1.8;
  const bar = { ...inner, y: inner.y + inner.height - foot, height: foot };
  drawScreen(pen, id, screen, { ...inner, y: top, height: Math.max(bar.y - 2 - top, 1) }, isCompact);
  pen.part(`${id} status`, bar);
  if (button !== undefined) {
    pen.box(`${id} button`, bar, foot / 2, "solid");
    pen.text(`${id} status`, { x: middle, y: bar.y + foot / 2 }, button, { ...font, colour: "paper" });
  } else if (status) drawStatus(pen, `${id} status`, status, bar);
  return body;
}

function drawOwner(pen: Pen, { id, name = "", face, mood = "calm" }: PhoneMark, room: Box): void {
  const size = face ? room.height * 0.84 : 0;
  const indent = face ? size + 5 : 0;
  const within = room.width - indent;
  const font = { size: pen.size * 1.12, bold: true, colour: "tint", align: "start", within } as const;
  const start = room.x + (room.width - indent - pen.width(name, font)) / 2;
  if (face) drawFace(pen, `${id} face`, face, mood, { x: start + size / 2, y: room.y + room.height * 0.48 }, size);
  pen.text(`${id} owner`, { x: start + indent, y: room.y + room.height / 2 }, name, font);
}

/** Draws a phone's case, and returns its glass. */
function drawCase(pen: Pen, { id, wrong }: PhoneMark, body: Box): Box {
  const corner = Math.min(body.width, body.height) * 0.12;
  const bezel = Math.max(body.width * 0.035, 3.5);
  const glass = grow(body, -bezel);
  const shell = wrong ? ({ fill: "red" } as const) : ({ fill: "#3a404c", stroke: "grey" } as const);
  const side = { x: body.x + body.width - 1, y: body.y + body.height * 0.24, width: 3, height: body.height * 0.13 };
  const notch = { x: body.x + body.width * 0.35, y: glass.y - 3, width: body.width * 0.3, height: 3 + bezel * 1.1 };
  pen.box(`${id} side`, side, 1.5, shell, pen.ground);
  pen.box(`${id} body`, body, corner, shell, pen.ground);
  pen.box(`${id} glass`, glass, corner - bezel, { fill: wrong ? pale("red", 0.07) : "paper" }, pen.ground);
  pen.box(`${id} notch`, notch, bezel, { fill: shell.fill }, pen.ground);
  return glass;
}

/** Draws a page with a spiral binding, and returns the part of it that can be written on. */
function drawPage(pen: Pen, { id, wrong }: PhoneMark, body: Box): Box {
  const sheet = { ...body, y: body.y + 4, height: body.height - 5 };
  const plain = { fill: pale("ink", 0.05), stroke: "grey", weight: 1.5 } as const;
  pen.box(`${id} sheet`, sheet, 5, wrong ? { fill: pale("red", 0.1), stroke: "red", weight: 4 } : plain, pen.ground);
  const rings = Array.from({ length: 7 }, (_, nth) => `M${(body.width * (nth + 1)) / 8} 1v7`).join("");
  pen.art(`${id} binding`, [[rings, wrong ? "red" : "grey", 3]], body, 1, pen.ground);
  return grow(sheet, -3);
}

function drawStatus(pen: Pen, key: string, status: NonNullable<PhoneMark["status"]>, bar: Box): void {
  const { short, sign, wrong } = status;
  const indent = hasSign(status) ? pen.size * 1.45 : 0;
  const usual = sign === "success" ? "green" : "ink";
  const font = {
    bold: wrong === true || indent > 0,
    colour: wrong ? "red" : usual,
    within: bar.width - indent,
  } as const;
  const isTooLong = pen.width(status.text, { bold: font.bold, size: LEGIBLE_SIZE }) > font.within;
  const text = short !== undefined && isTooLong ? short : status.text;
  const x = bar.x + (bar.width + indent) / 2;
  const y = bar.y + bar.height / 2;
  drawSign(pen, key, status, { x: x - pen.width(text, font) / 2 - indent * 0.6, y }, pen.size * 1.25);
  pen.text(key, { x, y }, text, font);
}

function drawScreen(pen: Pen, id: string, screen: Screen, room: Box, isCompact: boolean): void {
  if ("photos" in screen) drawPhotos(pen, id, screen.photos, room);
  else if ("folders" in screen) drawFolders(pen, id, screen.folders, room);
  else if ("messages" in screen) drawMessages(pen, id, screen.messages, room);
  else drawNotice(pen, `${id} notice`, screen, room, isCompact ? SIGN_ROOM.compact : SIGN_ROOM.usual);
}

/** The first photo is large, and two others go below it if there is room. */
function drawPhotos(pen: Pen, id: string, [first, ...others]: readonly Photo[], room: Box): void {
  const large = Math.min(room.width / PHOTO_RATIO, room.height);
  const small = { width: room.width / 2 - 2, height: (room.width / 2 - 2) / PHOTO_RATIO };
  const shown = room.height >= large + 4 + small.height ? others.slice(0, 2) : [];
  const y = room.y + (room.height - large - (shown.length > 0 ? 4 + small.height : 0)) / 2;
  if (first) drawPhoto(pen, `${id} ${first.of}`, first, { ...room, y, height: large });
  for (const [nth, photo] of shown.entries())
    drawPhoto(pen, `${id} small ${nth}`, photo, { x: room.x + nth * (small.width + 4), y: y + large + 4, ...small });
}

function drawFolders(pen: Pen, id: string, folders: readonly Folder[], room: Box): void {
  const count = folders.length;
  const isStacked = room.height > room.width * 0.95;
  const isCopied = folders.filter(({ photo }) => photo).length > 1;
  for (const [nth, folder] of folders.entries()) {
    const place = isStacked
      ? { ...room, y: room.y + (room.height * nth) / count, height: room.height / count }
      : { ...room, x: room.x - 2 + ((room.width + 4) * nth) / count, width: (room.width + 4) / count };
    // A single photo keeps its key, so that it is seen to move from one folder to the other.
    drawFolder(pen, `${id} folder ${nth}`, folder, grow(place, -2), `${id} photo ${isCopied ? nth : ""}`);
  }
}

/** Lists the latest messages that fit, from the top. */
function drawMessages(pen: Pen, id: string, messages: readonly Notice[], room: Box): void {
  const shown = [...messages.entries()].slice(-Math.max(Math.floor(room.height / 32), 1));
  const pitch = Math.min(room.height / shown.length, pen.size * 3.6);
  for (const [row, [nth, message]] of shown.entries())
    drawBubble(pen, `${id} message ${nth}`, message, { ...room, y: room.y + row * pitch + 1, height: pitch - 3 });
}

function drawNotice(pen: Pen, key: string, notice: Notice, room: Box, signRoom: number): void {
  const { text, detail = "", wrong } = notice;
  const within = room.width + 2;
  const rowsAt = (size: number) => pen.wrap(text, within, size, true);
  const size = [1.22, 1.1, 1].map((by) => pen.size * by).find((one) => rowsAt(one).length <= 2) ?? LEGIBLE_SIZE;
  const rows = rowsAt(size);
  const pitch = size * 1.2;
  const details = pen.wrap(detail, within, LEGIBLE_SIZE);
  const extra = room.height - rows.length * pitch - details.length * 16 > signRoom ? details : [];
  const words = rows.length * pitch + extra.length * 16;
  const sign = hasSign(notice) ? clamp(room.height - words - 8, 14, room.width * 0.5) : 0;
  const gap = clamp(room.height - words - sign, 0, sign * 0.2);
  const top = room.y + (room.height - sign - gap - words) / 2;
  const x = room.x + room.width / 2;
  drawSign(pen, key, notice, { x, y: top + sign / 2 }, sign);
  const below = top + sign + gap;
  const font = { size, bold: true, colour: wrong ? "red" : "bright", within, isWrapped: true } as const;
  for (const [nth, row] of rows.entries()) pen.text(`${key} ${nth}`, { x, y: below + (nth + 0.5) * pitch }, row, font);
  for (const [nth, row] of extra.entries()) {
    const at = { x, y: below + rows.length * pitch + (nth + 0.6) * 16 };
    pen.text(`${key} detail ${nth}`, at, row, { size: LEGIBLE_SIZE, colour: "muted", within, isWrapped: true });
  }
}
