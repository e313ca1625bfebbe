// Figures for erasure coding in f4: points on a line, and stripes across three datacentres.
import { circle, line, type Marks, path, polyline, rect } from "#simulator/views/draw/marks";
import { dashed, figureWidth, inclusiveRange, label, outline, pen, solid, type StaticFigure, tile } from "./figure";
import { drawAxes, drawCurve, type Plot, plotScale } from "./plot";

const plot: Plot = {
  height: 236,
  x: { from: 0, to: 5, ticks: 1, title: "position" },
  y: { from: 0, to: 12, ticks: 3, title: "height" },
};
/** The line through the two data values: 3 at position 1 and 5 at position 2. */
export const codeValueAt = (position: number): number => 3 + (5 - 3) * (position - 1);

export const erasureCodeFigure: StaticFigure = {
  height: plot.height,
  altText:
    `A line on which four points are marked: the data ${codeValueAt(1)} at position 1 and ${codeValueAt(2)} at position 2, and the parity values ` +
    `${codeValueAt(3)} at position 3 and ${codeValueAt(4)} at position 4. Any two of the four fix the line.`,
  draw() {
    const at = plotScale(plot);
    const labelled = inclusiveRange(1, 4, 1).map((position) => {
      const { x, y } = at(position, codeValueAt(position));
      const value = label({ x: x - 9, y: y - 11 }, codeValueAt(position), { bold: true, align: "end" });
      return position < 3
        ? [rect({ x: x - 5, y: y - 5, width: 10, height: 10 }, solid("blue")), value]
        : [circle({ x, y }, 5, { ...pen("orange", 2), fill: "paper" }), value];
    });
    return [
      drawAxes(plot),
      drawCurve(plot, codeValueAt, 5, pen("blue")),
      labelled,
      label(at(1.72, 2.5), "data"),
      label(at(3.72, 6.5), "parity"),
    ];
  },
};

const data = 10;
const parity = 4;
const left = 108;
const pitch = 26;
const size = 22;
const lost = { row: 0, block: 3 };
const rows = ["photos A", "photos B", "A ⊕ B"];
const rowPitch = 62;
const top = 40;
const x = (block: number): number => left + block * pitch + (block < data ? 0 : 8);
const y = (row: number): number => top + row * rowPitch;

function drawBlock(row: number, index: number): Marks {
  const box = { x: x(index), y: y(row), width: size, height: size };
  if (row !== lost.row || index !== lost.block)
    return rect(box, tile(row === 2 ? "purple" : index < data ? "blue" : "orange"));
  return [
    rect(box, outline),
    path("M-6-6 6 6M-6 6 6-6", { ...pen("red", 2), x: box.x + size / 2, y: box.y + size / 2 }),
  ];
}

export const stripesFigure: StaticFigure = {
  height: y(2) + size + 34,
  altText:
    `Three rows of ${data + parity} blocks, one row in each datacentre. The first is a stripe of the photos A with ${data} data blocks and ${parity} ` +
    "parity blocks, the second one of the photos B, and the third holds the XOR of the two, block by block. One block of the first row is lost. It can " +
    `be computed from any ${data} of the others in its row, or from the two blocks that stand below it. ` +
    `In all ${3 * (data + parity)} blocks keep ${2 * data} of data, which is ${(3 * (data + parity)) / (2 * data)} for each.`,
  draw() {
    const column = x(lost.block) + size / 2;
    const end = x(data + parity - 1) + size;
    return [
      label({ x: x(0), y: 10 }, `${data} data blocks`, { colour: "muted" }),
      label({ x: end, y: 10 }, `${parity} parity`, { colour: "muted", align: "end" }),
      rows.map((name, row) => [
        label({ x: 4, y: y(row) + 6 }, `datacentre ${row + 1}`, { colour: "muted" }),
        label({ x: 4, y: y(row) + 21 }, name, { bold: true }),
        inclusiveRange(0, data + parity - 1, 1).map((index) => drawBlock(row, index)),
      ]),
      polyline(
        [
          { x: x(0), y: y(0) - 6 },
          { x: x(0), y: y(0) - 11 },
          { x: end, y: y(0) - 11 },
          { x: end, y: y(0) - 6 },
        ],
        pen(),
      ),
      label(
        { x: (x(0) + end) / 2 + 26, y: y(0) + size + 18 },
        `any ${data} of the other ${data + parity - 1} in its row …`,
        { align: "middle" },
      ),
      [1, 2].map((row) => line({ x: column, y: y(row - 1) + size + 3 }, { x: column, y: y(row) - 3 }, dashed(pen()))),
      label({ x: (x(0) + end) / 2 + 26, y: y(1) + size + 18 }, "… or the two blocks below it", { align: "middle" }),
      label(
        { x: figureWidth - 12, y: y(2) + size + 20 },
        `${3 * (data + parity)} blocks for ${2 * data} of data: ${(3 * (data + parity)) / (2 * data)}`,
        { colour: "muted", align: "end" },
      ),
    ];
  },
};
