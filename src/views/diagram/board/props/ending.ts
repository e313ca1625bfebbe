// Draws how a run has turned out for people, as one or two messages.
import type { Size } from "../../../draw/geometry";
import type { Marks } from "../../../draw/marks";
import { Palette } from "../../../tint";
import { shapeMarks } from "../../shape-marks";
import type { Face, Mood, Sign } from "../contract";
import { drawBubble } from "./message";
import { drawFace } from "./art";
import { Pen } from "./pen";

/** The part of an observation (`lab-kit/public/contract-play.ts`) that is drawn. */
interface Line {
  readonly who: string;
  readonly face?: Face | undefined;
  readonly text: string;
  readonly isWrong?: boolean | undefined;
  readonly isWaiting?: boolean | undefined;
}

interface DrawnEnding {
  readonly marks: Marks;
  readonly size: Size;
}

/** Just enough for two lines of text. */
const ROW_HEIGHT = 31;
const GAP = 2;
const FACE_SIZE = 26;
/** From this width on, two messages stand side by side. */
const TWO_COLUMNS_WIDTH = 420;

const rowsFor = (count: number, width: number): number => (width >= TWO_COLUMNS_WIDTH ? 1 : count);

/** Returns the height that this many messages take. */
export const endingHeight = (count: number, width: number): number => rowsFor(count, width) * (ROW_HEIGHT + GAP);

/** Only the last line is a verdict. The one before it is what that line should agree with. */
function lookOf({ isWrong, isWaiting }: Line, isLast: boolean): { readonly sign?: Sign; readonly mood: Mood } {
  if (isWrong) return { sign: "failure", mood: "shocked" };
  if (isWaiting) return { sign: "waiting", mood: "calm" };
  return isLast ? { sign: "success", mood: "glad" } : { mood: "calm" };
}

const sentenceOf = ({ who, text }: Line): string => `${who} ${text}`.trim();

/** Returns the text alternative. */
export const describeEnding = (lines: readonly Line[]): string =>
  lines.map((line) => `${sentenceOf(line).replace(/\.$/, "")}${line.isWrong ? " (wrong)" : ""}.`).join(" ");

export function drawEnding(lines: readonly Line[], width: number): DrawnEnding {
  const pen = new Pen({ size: 12, tint: undefined, spin: 0, say: (words) => words });
  const isStacked = rowsFor(lines.length, width) === lines.length;
  const pitch = isStacked ? width : (width + GAP) / lines.length;
  for (const [nth, line] of lines.entries()) {
    const { sign, mood } = lookOf(line, nth === lines.length - 1);
    const x = isStacked ? 0 : nth * pitch;
    const y = GAP / 2 + (isStacked ? nth * (ROW_HEIGHT + GAP) : 0);
    const indent = line.face ? FACE_SIZE + 2 * GAP : 0;
    const bubble = { x: x + indent + 1, y, width: pitch - indent - (isStacked ? 2 : GAP + 2), height: ROW_HEIGHT };
    const centre = { x: x + FACE_SIZE / 2 + 1, y: y + ROW_HEIGHT / 2 + 1 };
    if (line.face) drawFace(pen, `face ${nth}`, line.face, mood, centre, FACE_SIZE);
    drawBubble(pen, `line ${nth}`, { text: sentenceOf(line), sign, wrong: line.isWrong }, bubble);
  }
  return {
    marks: shapeMarks([...pen.ground, ...pen.shapes], new Palette(new Map())),
    size: { width, height: endingHeight(lines.length, width) },
  };
}
