// A log between two consumers, each with a bookmark to drag and a copy of every message that it has read.
import * as kit from "../chart-kit";
import { clicks, type Consumer, countRepeated, moveTo, openingConsumers } from "./log";

const { bands } = kit.board;

type Data = readonly Consumer[];

const offsets = [...clicks.keys(), clicks.length];
const bookmarkWidth = 28;
const tallest = 480;

// A drag is one character of the input.
const firstMoveCode = "a".charCodeAt(0);
const moveOf = (nth: number, offset: number): string =>
  String.fromCharCode(firstMoveCode + nth * offsets.length + offset);

function afterMove(consumers: Data, move: string): Data {
  const code = move.charCodeAt(0) - firstMoveCode;
  return consumers.map((one, nth) =>
    nth === Math.floor(code / offsets.length) ? moveTo(one, code % offsets.length) : one,
  );
}

const xOf = (offset: number, row: kit.Box): number => row.x + (offset * row.width) / clicks.length;
const slotOf = (offset: number, row: kit.Box): kit.Box => ({
  ...row,
  x: xOf(offset, row) + 2,
  width: row.width / clicks.length - 4,
});

function drawLog(area: kit.Box, size: number): kit.Marks {
  const { title, messages, numbers } = bands(area, { title: 1, messages: 1.6, numbers: 1 });
  return [
    kit.rect(area, { fill: kit.pale("grey", 0.2), stroke: "grey", radius: 4 }),
    kit.text(kit.centreOf(title), "The broker's log of clicks", { size, bold: true, align: "middle" }),
    clicks.map((page, offset) => [
      kit.rect(slotOf(offset, messages), { fill: "paper", stroke: "muted", radius: 3 }),
      kit.text(kit.centreOf(slotOf(offset, messages)), page, { size, align: "middle" }),
      kit.text(kit.centreOf(slotOf(offset, numbers)), `${offset}`, { size, align: "middle", colour: "muted" }),
    ]),
  ];
}

function drawConsumer({ name, offset, reads }: Consumer, nth: number, area: kit.Box, size: number): kit.Marks {
  const isAbove = nth === 0;
  const hue = isAbove ? "blue" : "purple";
  const shares = isAbove ? { title: 1, again: 1, once: 1, ribbon: 2 } : { ribbon: 2, once: 1, again: 1, title: 1 };
  const { title, again, once, ribbon } = bands(area, shares, 4);
  const x = xOf(offset, area);
  const { y } = kit.centreOf(ribbon);
  const half = bookmarkWidth / 2;
  const outline = `M0 -10l${half} 10v${ribbon.height}l${-half} -10l${-half} 10V0z`;
  const stops = offsets.map((value) => ({
    value,
    x: xOf(value, area),
    text: `offset ${value}`,
    move: moveOf(nth, value),
  }));
  return [
    kit.text({ x: title.x, y: kit.centreOf(title).y }, `What the ${name.toLowerCase()} has read`, {
      size,
      bold: true,
      colour: hue,
    }),
    reads.map((count, at) => [
      kit.rect(
        slotOf(at, once),
        count > 0 ? { fill: kit.pale(hue, 0.2), stroke: hue, radius: 3 } : { stroke: "faint", radius: 3 },
      ),
      count > 0 && kit.text(kit.centreOf(slotOf(at, once)), clicks[at] ?? "", { size, align: "middle" }),
      count > 1 && kit.labelledBar(slotOf(at, again), hue, [...(count === 2 ? ["twice"] : []), `×${count}`], size),
    ]),
    kit.path(outline, { x, y: isAbove ? ribbon.y + ribbon.height : ribbon.y, rotation: isAbove ? 180 : 0, fill: hue }),
    kit.path(`M${half + 3} -5l6 5-6 5zM${-half - 3} -5l-6 5 6 5z`, { x, y, fill: hue }),
    kit.text({ x, y }, `${offset}`, { size: size + 3, bold: true, colour: "paper", align: "middle" }),
    kit.slider(
      { ...ribbon, x: x - half - 9, width: bookmarkWidth + 18 },
      { label: `${name}'s bookmark`, stops, value: offset },
    ),
  ];
}

function describe(consumer: Consumer): string {
  const repeated = countRepeated(consumer);
  const again = repeated > 0 ? `, and has reread ${kit.formatCount(repeated, "message")}` : "";
  return `The ${consumer.name.toLowerCase()} is at offset ${consumer.offset}${again}.`;
}

export const bookmarksPicture = kit.definePicture<{ readonly rewind: number }, Data>({
  isFluid: true,
  compute: ({ rewind }, _seed, { text }) => text.split("").reduce(afterMove, openingConsumers(rewind)),
  headline: (consumers) => kit.rich`${consumers.map(describe).join(" ")}`,
  draw(consumers, view) {
    const size = kit.fontSizes(view).small;
    const margin = bookmarkWidth - 4;
    const page = { x: margin, y: 0, width: view.width - 2 * margin, height: Math.min(view.height, tallest) };
    const { above, log, below } = bands(page, { above: 4, log: 3, below: 4 }, 6);
    return [drawLog(log, size), consumers.map((one, nth) => drawConsumer(one, nth, nth === 0 ? above : below, size))];
  },
  describe: (consumers) => `The broker's log holds ${clicks.length} clicks. ${consumers.map(describe).join(" ")}`,
  table: (consumers) => ({
    columns: ["Offset", "Page", ...consumers.map(({ name }) => `${name}: times read`)],
    rows: clicks.map((page, at) => [at, page, ...consumers.map(({ reads }) => reads[at] ?? 0)]),
  }),
});
