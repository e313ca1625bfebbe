// The props that stand in a row at the top of a tableau: a phone, a bank statement, folders and servers.
import { type Colour, pale } from "../../draw/colours";
import type { Box } from "../../draw/geometry";
import { wrapText } from "../../draw/text-metrics";
import { plainText } from "../../draw/rich-text";
import type { FoldersProp, PhoneProp, Screen, ServersProp, StatementProp, Thing } from "../board/contract";
import { drawFace, drawFolder, drawPhoto, drawSign } from "./art";
import { fit, grow, type Pen } from "./pen";

/** The height of the names above the props. */
const headOf = ({ height }: Box): number => Math.min(Math.max(height * 0.15, 24), 42);

/** Returns the width that a prop would like at this height. */
export function widthOf(thing: Thing, height: number): number {
  const phone = Math.max(height * 0.53, 108);
  return { phone, statement: phone * 1.62, folders: phone * 2.1, servers: phone * 2.5, sign: 44 }[thing.kind];
}

export function drawThing(pen: Pen, thing: Thing, room: Box): void {
  switch (thing.kind) {
    case "phone":
      return drawPhone(pen, thing, room);
    case "statement":
      return drawStatement(pen, thing, room);
    case "folders":
      return drawFolders(pen, thing, room);
    case "servers":
      return drawServers(pen, thing, room);
    case "sign": {
      const at = { x: room.x + room.width / 2, y: room.y + (room.height + headOf(room)) / 2 };
      if (thing.sign) drawSign(pen, thing.id, thing.sign, at, Math.min(room.width * 0.8, 44), thing.hue ?? "ink");
    }
  }
}

function drawPhone(pen: Pen, { id, owner, hue, title, screen, status, isWrong, turn }: PhoneProp, room: Box): void {
  const head = headOf(room);
  const middle = room.x + room.width / 2;
  const name = { size: pen.size * 1.12, bold: true, colour: hue === "grey" ? "bright" : hue, align: "start" } as const;
  const face = head * 0.84;
  const start = middle - (face + 6 + pen.width(owner.name, name)) / 2;
  drawFace(pen, `${id} face`, owner, { x: start + face / 2, y: room.y + head * 0.46 }, face);
  pen.text(`${id} owner`, { x: start + face + 6, y: room.y + head * 0.5 }, owner.name, name);

  const body = { ...room, y: room.y + head, height: room.height - head };
  const corner = body.width * 0.15;
  const bezel = Math.max(body.width * 0.035, 3.5);
  const glass = grow(body, -bezel);
  const button = { x: body.x + body.width - 1, y: body.y + body.height * 0.24, width: 3, height: body.height * 0.13 };
  const shell = isWrong ? ({ fill: "red" } as const) : ({ fill: "#23262d", stroke: pale("ink", 0.55) } as const);
  pen.box(`${id} side`, button, 1.5, shell, pen.ground);
  pen.box(`${id} body`, body, corner, shell, pen.ground);
  pen.box(`${id} glass`, glass, corner - bezel, { fill: isWrong ? pale("red", 0.07) : "paper" }, pen.ground);
  const notch = { x: middle - body.width * 0.15, y: glass.y - 3, width: body.width * 0.3, height: 3 + bezel * 1.3 };
  pen.box(`${id} notch`, notch, bezel, { fill: shell.fill }, pen.ground);
  pen.part(id, body);

  const pad = Math.max(body.width * 0.055, 4);
  const inner = grow(glass, -pad);
  const isShort = body.height < 150;
  const top = glass.y + bezel * 1.3 + (isShort ? 3 : pen.size * 2);
  const titleSize = pen.sizeToFit(title, inner.width, pen.size);
  if (!isShort)
    pen.text(`${id} title`, { x: middle, y: top - pen.size }, title, { size: titleSize, bold: true, colour: "bright" });
  const bar = { ...inner, y: inner.y + inner.height - pen.size * 1.9, height: pen.size * 1.9 };
  const bottom = status ? bar.y - pad * 0.8 : inner.y + inner.height;
  drawScreen(pen, id, screen, { ...inner, y: top, height: bottom - top }, hue, turn);
  if (!status) return;

  const { text, look } = status;
  const colour = ({ button: "paper", busy: "ink", done: "green", wrong: "red", plain: "muted" } as const)[look];
  const sign = look === "busy" ? "spinner" : look === "done" ? "tick" : undefined;
  const indent = sign ? pen.size * 1.45 : 0;
  const font = { size: pen.sizeToFit(text, bar.width - 6 - indent, pen.size), bold: look !== "plain", colour };
  const x = middle + indent / 2;
  const y = bar.y + bar.height / 2;
  if (look === "button") pen.box(`${id} button`, bar, bar.height / 2, { fill: hue });
  const signAt = { x: x - pen.width(text, font) / 2 - indent * 0.6, y };
  if (sign) drawSign(pen, `${id} status`, sign, signAt, pen.size * 1.25, look === "done" ? "green" : hue, turn);
  pen.text(`${id} status`, { x, y }, text, font);
  pen.part(`${id} status`, bar);
}

function drawScreen(pen: Pen, id: string, screen: Screen, room: Box, hue: Colour, turn = 0): void {
  const middle = room.x + room.width / 2;
  if (screen.kind === "photos") {
    // The first photo is large, and the others go below it if there is room.
    const [first, ...others] = screen.photos;
    const large = room.width / 1.22;
    const small = (room.width / 2 - 2) / 1.22;
    const shown = room.height >= large + small ? others.slice(0, 2) : [];
    const height = shown.length > 0 ? large + 5 + small : Math.min(large, room.height);
    const y = room.y + (room.height - height) / 2;
    if (first) drawPhoto(pen, `${id} ${first.of}`, first, { ...room, y, height: Math.min(large, height) });
    for (const [nth, photo] of shown.entries()) {
      const x = room.x + nth * (room.width / 2 + 2);
      drawPhoto(pen, `${id} ${photo.of}`, photo, { x, y: y + large + 5, width: room.width / 2 - 2, height: small });
    }
  } else if (screen.kind === "folders") {
    const count = screen.folders.length;
    const isStacked = room.height > room.width * 0.95;
    const isCopied = screen.folders.filter(({ photo }) => photo).length > 1;
    for (const [nth, folder] of screen.folders.entries()) {
      const place = isStacked
        ? { ...room, y: room.y + (room.height * nth) / count, height: room.height / count }
        : { ...room, x: room.x - 2 + ((room.width + 4) * nth) / count, width: (room.width + 4) / count };
      // A single photo keeps its key, so that it is seen to move from one folder to the other.
      drawFolder(pen, `${id} folder ${nth}`, folder, grow(place, -2), `${id} photo ${isCopied ? nth : ""}`);
    }
  } else {
    const wrap = (size: number) => wrapText(pen.say(screen.text), room.width + 2, { size, bold: true }).map(plainText);
    const size = [1.22, 1.1, 1].map((by) => pen.size * by).find((one) => wrap(one).length <= 2) ?? 12;
    const rows = wrap(size);
    const details = screen.detail ? wrapText(pen.say(screen.detail), room.width, { size: 12 }).map(plainText) : [];
    const pitch = size * 1.22;
    const extra = room.height - rows.length * pitch - details.length * 16 > 44 ? details : [];
    const words = rows.length * pitch + extra.length * 16 + (extra.length > 0 ? 4 : 0);
    const sign = Math.max(Math.min(room.width * 0.52, room.height - words - 10), 14);
    const gap = Math.min(sign * 0.22, room.height - words - sign);
    const top = room.y + (room.height - sign - gap - words) / 2;
    drawSign(pen, `${id} notice`, screen.sign, { x: middle, y: top + sign / 2 }, sign, screen.hue ?? hue, turn);
    const below = top + sign + gap;
    for (const [nth, row] of rows.entries()) {
      const at = { x: middle, y: below + (nth + 0.5) * pitch };
      pen.text(`${id} notice ${nth}`, at, row, { size, bold: true, colour: "bright" });
    }
    for (const [nth, row] of extra.entries()) {
      const at = { x: middle, y: below + rows.length * pitch + 4 + (nth + 0.5) * 16 };
      pen.text(`${id} detail ${nth}`, at, row, { size: Math.min(pen.size, 13), colour: "muted" });
    }
  }
}

/** Draws a slip of paper with a torn edge. If the entries do not fit, the oldest are left out. */
function drawStatement(pen: Pen, { id, title, entries, total }: StatementProp, room: Box): void {
  const head = headOf(room);
  const name = { size: pen.size * 1.12, bold: true, colour: "bright" } as const;
  pen.text(`${id} title`, { x: room.x + room.width / 2, y: room.y + head * 0.5 }, title, name);
  const slip = { ...room, y: room.y + head, height: room.height - head };
  const tooth = slip.width / Math.round(slip.width / 14) / 2;
  const teeth = `l${-tooth} 5l${-tooth} -5`.repeat(Math.round(slip.width / tooth / 2));
  const outline = `M0 0h${slip.width}v${slip.height - 5}${teeth}z`;
  const paper = [[outline, pale("ink", 0.035)] as const, [outline, pale("ink", 0.4), 1] as const];
  pen.art(`${id} paper`, paper, slip, 1, 1, pen.ground);
  pen.part(id, slip);

  const band = Math.min(slip.height * 0.17, 42);
  pen.box(`${id} band`, { ...slip, height: band }, 0, { fill: "#27496d" }, pen.ground);
  const left = slip.x + pen.size * 0.8;
  const right = slip.x + slip.width - pen.size * 0.8;
  const bank = "M0-11l12 6v2h-24v-2zM-9-1h3.5v8H-9zM-1.75-1h3.5v8h-3.5zM5.5-1H9v8H5.5zM-12 9h24v2.5h-24z";
  pen.art(`${id} bank`, [[bank, "#ffffff"]], { x: left + band * 0.3, y: slip.y + band / 2 }, band / 40);
  pen.text(`${id} card`, { x: right, y: slip.y + band / 2 }, "•••• 1815", { colour: "#dce8f5", align: "end" });

  const foot = Math.min(slip.height * 0.19, pen.size * 2.9);
  const space = slip.height - band - foot - 12;
  const count = Math.min(Math.max(Math.floor(space / (pen.size * 1.9)), 3), 5);
  const pitch = space / count;
  // Keep two lines free for new entries, so that the old ones stand still.
  const old = entries.filter(({ look }) => look === "old");
  const shown = [...old.slice(old.length - Math.max(count - 2, 0)), ...entries.filter(({ look }) => look !== "old")];
  for (const [nth, { id: key, text, amount, look }] of shown.slice(-count).entries()) {
    const row = { x: slip.x + 5, y: slip.y + band + 5 + nth * pitch + 1.5, width: slip.width - 10, height: pitch - 3 };
    const y = row.y + row.height / 2;
    const hue = ({ old: "grey", new: "blue", right: "green", wrong: "red", unknown: "grey" } as const)[look];
    const isOld = look === "old";
    const fill = { fill: pale(hue, look === "unknown" ? 0.05 : 0.15), stroke: hue, weight: 1.5 };
    if (!isOld) pen.box(`${key} row`, row, 5, { ...fill, ...(look === "unknown" && { dash: [4, 4] }) });
    const size = isOld ? pen.size : Math.min(pen.size * 1.25, row.height * 0.75);
    const font = { size, bold: !isOld, colour: isOld ? "grey" : look === "wrong" ? "red" : "bright" } as const;
    pen.text(`${key} text`, { x: left, y }, text, { ...font, align: "start" });
    pen.text(`${key} amount`, { x: right, y }, amount, { ...font, align: "end" });
    pen.part(key, row);
  }
  const rule = slip.y + slip.height - 5 - foot;
  pen.line(`${id} rule`, { x: left, y: rule }, { x: right, y: rule }, { stroke: pale("ink", 0.4) });
  const y = rule + foot / 2;
  pen.text(`${id} total name`, { x: left, y }, total.text, { align: "start" });
  pen.text(`${id} total`, { x: right, y }, total.amount, { bold: true, colour: "bright", align: "end" });
}

/** Draws a server as a low box with its name and two lights. */
function drawRack(pen: Pen, id: string, box: Box): void {
  pen.box(`${id} rack`, box, 5, { fill: pale("ink", 0.1), stroke: pale("ink", 0.5), weight: 1.2 }, pen.ground);
  const y = box.y + box.height / 2;
  pen.text(`${id} name`, { x: box.x + 8, y }, id, {
    size: pen.size * 1.1,
    bold: true,
    colour: "bright",
    align: "start",
  });
  for (const nth of [0, 1])
    pen.dot(`${id} light ${nth}`, { x: box.x + box.width - 10 - nth * 9, y }, 2.5, { fill: nth ? "grey" : "green" });
}

/** Draws each folder on its server. Messages travel above them, between the parts "ID port". */
function drawFolders(pen: Pen, { folders }: FoldersProp, room: Box): void {
  const pitch = room.width / folders.length;
  const rack = pen.size * 1.9;
  const note = pen.size * 1.7;
  const width = Math.min(pitch * 0.74, (room.height - rack - note - 44) * 1.15);
  const y = room.y + room.height - note - rack - Math.max(room.height - note - rack - width / 1.15 - 110, 0) / 2;
  for (const [nth, { id, note: words = "", isWrong, ...folder }] of folders.entries()) {
    const x = room.x + room.width / 2 + pitch * 0.92 * (nth - (folders.length - 1) / 2);
    const box = { x: x - width / 2, y: y - 3 - width / 1.15, width, height: width / 1.15 };
    drawFolder(pen, `${id} folder`, folder, box);
    const base = { x: box.x - 2, y, width: width + 4, height: rack };
    drawRack(pen, id, base);
    pen.text(`${id} note`, { x, y: y + rack + note * 0.6 }, words, { bold: true, colour: isWrong ? "red" : "ink" });
    pen.part(id, { ...base, y: box.y, height: box.height + 3 + rack });
    pen.part(`${id} port`, { x: x + (nth === 0 ? -1 : 1) * width * 0.2, y: box.y - 22, width: 2, height: 2 });
  }
}

/** Draws the first server on the left and the others on the right, each with the sign of what it holds. */
function drawServers(pen: Pen, { servers }: ServersProp, room: Box): void {
  const area = { ...room, y: room.y + 4, height: room.height - 4 };
  const width = Math.min(room.width * 0.27, 100);
  const rack = pen.size * 1.9;
  const height = Math.min(area.height / Math.max(servers.length - 1, 1) - 10, width * 1.05);
  for (const [nth, { id, holds, hue }] of servers.entries()) {
    const share = nth === 0 ? 0.5 : servers.length > 2 ? (nth - 1) / (servers.length - 2) : 0.5;
    const x = nth === 0 ? area.x : area.x + area.width - width;
    const box = { x, y: area.y + (area.height - height) * share, width, height };
    pen.box(`${id} case`, box, 6, { fill: pale("ink", 0.035), stroke: pale("ink", 0.5), weight: 1.2 }, pen.ground);
    drawRack(pen, id, { ...box, y: box.y + height - rack, height: rack });
    const place = fit(grow({ ...box, height: height - rack }, -7), 1);
    const at = { x: place.x + place.width / 2, y: place.y + place.height / 2 };
    drawSign(pen, `${id} holds`, holds, at, Math.min(place.width, 48), hue);
    pen.part(id, box);
  }
}
