// Chubby's cache invalidation (Burrows, §2.7), and the calls that a cell receives (§4.1).
import { rect } from "#simulator/views/draw/marks";
import { card, inclusiveRange, label, outline, solid, type StaticFigure, step, tile } from "./figure";

const lanes = { writer: 44, master: 176, alive: 308, crashed: 432 } as const;
const message = (from: keyof typeof lanes, to: keyof typeof lanes, y: number, words: string) =>
  step({ x: lanes[from], y }, { x: lanes[to], y }, words);

export const cacheInvalidationFigure: StaticFigure = {
  height: 380,
  altText:
    "B asks the master to change a file that two readers have cached. The master tells both to drop their copies. One " +
    "acknowledges. The other has crashed, so the write is blocked until that reader's lease expires, and only then " +
    "does the master tell B that it is done.",
  draw: () => [
    Object.values(lanes).map((x) => rect({ x: x - 0.5, y: 52, width: 1, height: 320 }, solid("ink"))),
    card({ x: lanes.writer, y: 26 }, 84, ["B", "the writer"], "orange"),
    card({ x: lanes.master, y: 26 }, 84, ["Master", "has the file"]),
    card({ x: lanes.alive, y: 26 }, 84, ["Reader", "has a copy"], "blue"),
    card({ x: lanes.crashed, y: 26 }, 92, ["Reader", "has crashed"]),
    rect({ x: lanes.master - 6, y: 92, width: 12, height: 252 }, tile("orange")),
    message("writer", "master", 92, "new address"),
    message("master", "alive", 130, "drop your copy"),
    step({ x: lanes.master, y: 166 }, { x: lanes.crashed, y: 166 }),
    label({ x: 370, y: 154 }, "drop your copy", { align: "middle" }),
    message("alive", "master", 206, "dropped"),
    label({ x: 110, y: 230 }, "the write waits", { align: "middle", bold: true }),
    label({ x: 426, y: 250 }, "no answer", { align: "end", colour: "muted" }),
    label({ x: 426, y: 316 }, "lease expires", { align: "end", bold: true }),
    message("master", "writer", 344, "done"),
  ],
};

const keepAlivePercent = 93;
const squares = { left: 4, top: 34, pitch: 31, size: 27, perRow: 10 };
const keyAt = (row: number) => ({
  x: squares.left + squares.perRow * squares.pitch + 8,
  y: squares.top + row * squares.pitch + squares.size / 2,
});

export const chubbyCallsFigure: StaticFigure = {
  height: 380,
  altText:
    `A hundred squares stand for the calls to a typical cell, and ${keepAlivePercent} of them are KeepAlives. ` +
    "Only 31 calls in a million acquire a lock, which is too few to draw.",
  draw: () => [
    label({ x: squares.left, y: 12 }, "Of every 100 calls to a typical cell", { bold: true, size: 16 }),
    inclusiveRange(0, 99, 1).map((call) => {
      const { left, top, pitch, size, perRow } = squares;
      const corner = { x: left + (call % perRow) * pitch, y: top + Math.floor(call / perRow) * pitch };
      const look = call < keepAlivePercent ? solid("blue") : outline;
      return rect({ ...corner, width: size, height: size }, { ...look, radius: 4 });
    }),
    label(keyAt(4), `${keepAlivePercent} are KeepAlives`, { bold: true, size: 16, colour: "blue" }),
    label(keyAt(9), `${100 - keepAlivePercent} do everything else`, { size: 15 }),
    label({ x: squares.left, y: 364 }, "Acquiring a lock would fill about 1/300 of one square.", { size: 15 }),
  ],
};
