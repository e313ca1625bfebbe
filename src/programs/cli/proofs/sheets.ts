// Lays proofs out on *sheets*: each row has the guide's words on the left, and what the reader sees on the right.
import { group, line, type Marks, paragraph, rect, type TextStyle } from "#simulator/views/draw/marks";
import { marksToFile } from "#simulator/views/draw/svg-file";
import { pictureSize } from "#programs/proofs/panels";
import type { Panel } from "#programs/proofs/proof";
import type { Proofs } from "./proofread";
import { titleOf } from "./subjects";

const margin = 16;
const textWidth = 440;
const columns = 2;
const columnWidth = pictureSize.width + margin;
const sheetWidth = textWidth + 2 * margin + columns * columnWidth;
/** Models scale a larger image down. A row that is taller than this gets a sheet of its own. */
const sheetHeightMax = 1200;

interface Part {
  readonly marks: Marks;
  readonly height: number;
}

function stack(parts: readonly Part[], gap: number): Part {
  let y = 0;
  const marks = parts.map((part) => {
    const placed = group(part.marks, { y });
    y += part.height + gap;
    return placed;
  });
  return { marks, height: Math.max(y - gap, 0) };
}

const words = (text: string, width: number, style: TextStyle): Part =>
  stack(
    text.split("\n").map((each) => paragraph({ x: 0, y: 9 }, each, width, { size: 14, ...style })),
    0,
  );

function panelPart({ label, marks, lines }: Panel): Part {
  const { width, height } = pictureSize;
  const picture = { marks: [rect({ x: 0, y: 0, width, height }, { stroke: "faint" }), marks], height };
  return stack([words(label || " ", width, { bold: true }), picture, words(lines.join("\n"), width, { size: 13 })], 4);
}

/** Returns one part for each line of panels, so that a long row can continue on the next sheet. */
function rowParts(row: Proofs["rows"][number]): readonly Part[] {
  const { text, panels, notes, faults } = row;
  const left = stack(
    [
      words(titleOf(row), textWidth, { bold: true, colour: "blue" }),
      ...text.map((each) => words(each, textWidth, {})),
      ...notes.map((note) => words(note, textWidth, { size: 13, colour: "teal" })),
      ...faults.map(({ severity, message }) => words(`${severity}: ${message}`, textWidth, { colour: "red" })),
    ],
    6,
  );
  const rule = line({ x: 0, y: -margin / 2 }, { x: sheetWidth - 2 * margin, y: -margin / 2 }, { stroke: "grey" });
  return Array.from({ length: Math.max(Math.ceil(panels.length / columns), 1) }, (_, at) => {
    const parts = panels.slice(at * columns, (at + 1) * columns).map(panelPart);
    const right = parts.map(({ marks }, column) => group(marks, { x: textWidth + margin + column * columnWidth }));
    const heights = parts.map(({ height }) => height);
    return at === 0
      ? { marks: [rule, left.marks, right], height: Math.max(left.height, ...heights) }
      : { marks: right, height: Math.max(...heights) };
  });
}

/** Returns one SVG document for each sheet. */
export function sheetsOf({ title, rows }: Proofs): readonly string[] {
  const sheets: Part[][] = [];
  for (const part of rows.flatMap(rowParts)) {
    const last = sheets.at(-1);
    if (last && stack([...last, part], margin).height + 2 * margin <= sheetHeightMax) last.push(part);
    else sheets.push([part]);
  }
  return sheets.map((parts, at) => {
    const { marks, height } = stack(parts, margin);
    const size = { width: sheetWidth, height: Math.ceil(height) + 2 * margin };
    const options = { size, theme: "light", title: `${title}: sheet ${at + 1} of ${sheets.length}` } as const;
    return marksToFile(group(marks, { x: margin, y: margin }), "", options);
  });
}
