// Draws the first rows of a table with the charts' primitives, for SVG exports of results that have no chart.
import { sum } from "#base/numbers";
import { cellText, type TableData } from "../exhibits/exhibit-table";
import type { Size } from "../draw/geometry";
import { pale } from "../draw/colours";
import { line, type Marks, text } from "../draw/marks";
import { measureText, truncateText } from "../draw/text-metrics";

const rowHeight = 28;
const gap = 14;

export function drawTable({ columns, rows }: TableData, { width, height }: Size): Marks {
  const room = Math.max(Math.floor(height / rowHeight) - 1, 2);
  const shown = [columns, ...rows.slice(0, rows.length > room ? room - 1 : room)];
  const natural = columns.map((_, at) => {
    const widths = shown.map((cells) => measureText(cellText(cells[at] ?? ""), { bold: true }));
    return Math.min(Math.max(...widths), width / 2) + gap;
  });
  const widths = natural.map((each) => (each * width) / sum(natural));
  const omitted = rows.length + 1 - shown.length;
  return [
    shown.map((cells, row) => {
      const y = (row + 1) * rowHeight;
      const style = { bold: row === 0, colour: row === 0 ? "blue" : "ink" } as const;
      return [
        line({ x: 0, y }, { x: width, y }, { stroke: pale("ink", 0.16) }),
        widths.map((columnWidth, at) => {
          const content = truncateText(cellText(cells[at] ?? ""), columnWidth - gap / 2, style);
          return text({ x: sum(widths.slice(0, at)), y: y - rowHeight / 2 }, content, style);
        }),
      ];
    }),
    omitted > 0 && text({ x: 0, y: (shown.length + 0.5) * rowHeight }, `and ${omitted} more rows`, { colour: "muted" }),
  ];
}
