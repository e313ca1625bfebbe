// Draws a bank statement: a slip of paper with a torn edge.
import { clamp } from "#base/numbers";
import { pale } from "#simulator/views/draw/colours";
import type { Box } from "#simulator/views/draw/geometry";
import type { StatementEntry, StatementMark } from "../contract";
import type { Pen } from "./pen";
import { headOf } from "./phone";

const bank = "M0-11l12 6v2h-24v-2zM-9-1h3.5v8H-9zM-1.75-1h3.5v8h-3.5zM5.5-1H9v8H5.5zM-12 9h24v2.5h-24z";
const hues = { new: "ink", right: "green", wrong: "red", unknown: "grey" } as const;
const MARGIN = 10;

export function drawStatement(pen: Pen, { id, title, entries, balance }: StatementMark, room: Box): Box {
  const head = headOf(room);
  const width = Math.min(room.width, Math.max(room.height, 170));
  const slip = { x: room.x + (room.width - width) / 2, y: room.y + head, width, height: room.height - head };
  const heading = { size: pen.size * 1.12, bold: true, colour: "bright", within: room.width } as const;
  pen.text(`${id} title`, { x: room.x + room.width / 2, y: room.y + head / 2 }, title, heading);
  const teeth = Math.max(Math.round(width / 14), 1);
  const tooth = width / teeth / 2;
  const outline = `M0 0h${width}v${slip.height - 5}${`l${-tooth} 5l${-tooth} -5`.repeat(teeth)}z`;
  const paper = [[outline, pale("ink", 0.035)] as const, [outline, "grey", 1] as const];
  pen.art(`${id} paper`, paper, slip, 1, pen.ground);

  const band = Math.min(slip.height * 0.15, 40);
  const left = slip.x + MARGIN;
  const right = slip.x + width - MARGIN;
  pen.box(`${id} band`, { ...slip, height: band }, 0, { fill: "#27496d" }, pen.ground);
  pen.art(`${id} bank`, [[bank, "#ffffff"]], { x: left + band * 0.3, y: slip.y + band / 2 }, band / 36);

  const foot = clamp(slip.height * 0.17, 20, pen.size * 2.7);
  const rule = slip.y + slip.height - 5 - foot;
  drawEntries(pen, entries, { ...slip, y: slip.y + band + 3, height: rule - slip.y - band - 6 });
  pen.line(`${id} rule`, { x: left, y: rule }, { x: right, y: rule }, { stroke: "grey" });
  const y = rule + foot / 2;
  pen.text(`${id} balance name`, { x: left, y }, "Balance", { align: "start" });
  pen.text(`${id} balance`, { x: right, y }, balance, {
    bold: true,
    colour: "bright",
    align: "end",
    within: width / 2,
  });
  return slip;
}

function drawEntries(pen: Pen, entries: readonly StatementEntry[], room: Box): void {
  const count = clamp(Math.floor(room.height / (pen.size * 1.75)), 2, 5);
  const pitch = room.height / count;
  // Two lines are kept free for new entries, so that the old ones stand still.
  const old = entries.filter(({ state }) => state === "old");
  const recent = entries.filter(({ state }) => state !== "old");
  const shown = [...old.slice(Math.max(old.length - count + 2, 0)), ...recent].slice(-count);
  // An entry that has scrolled away can still be pointed at.
  for (const { id } of entries) pen.part(id, { ...room, height: pitch });
  for (const [nth, { id, text, amount, state = "new" }] of shown.entries()) {
    const row = { x: room.x + 4, y: room.y + nth * pitch + 1.5, width: room.width - 8, height: pitch - 3 };
    const y = row.y + row.height / 2;
    const emphasis = { size: Math.min(pen.size * 1.2, row.height * 0.75), bold: true };
    const recentFont = { ...emphasis, colour: state === "wrong" ? "red" : "bright" } as const;
    const font = state === "old" ? ({ colour: "grey" } as const) : recentFont;
    if (state !== "old") {
      const dash = state === "unknown" ? ([4, 4] as const) : undefined;
      pen.box(`${id} row`, row, 5, { fill: pale(hues[state], 0.13), stroke: hues[state], weight: 1.5, dash });
    }
    const within = room.width - 2 * MARGIN - pen.width(amount, font) - 4;
    pen.text(`${id} text`, { x: room.x + MARGIN, y }, text, { ...font, align: "start", within });
    pen.text(`${id} amount`, { x: room.x + room.width - MARGIN, y }, amount, { ...font, align: "end" });
    pen.part(id, row);
  }
}
