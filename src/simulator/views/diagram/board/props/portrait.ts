// Draws a person's face with a sign on its corner, as a picture of its own.
import type { Marks } from "#simulator/views/draw/marks";
import { Palette } from "#simulator/views/tint";
import { shapeMarks } from "../../shape-marks";
import type { Face, Mood, Sign } from "../contract";
import { drawFace, drawSign } from "./art";
import { Pen } from "./pen";

export const PORTRAIT_SIZE = { width: 34, height: 32 };

/** Without a face, the sign stands alone. */
export function drawPortrait(face: Face | undefined, mood: Mood, sign: Sign | undefined): Marks {
  const pen = new Pen({ size: 12, tint: undefined, spin: 0, say: (words) => words });
  if (face) {
    drawFace(pen, "face", face, mood, { x: 15, y: 17 }, 26);
    drawSign(pen, "sign", { sign }, { x: 27, y: 25 }, 14);
  } else drawSign(pen, "sign", { sign }, { x: 17, y: 16 }, 24);
  return shapeMarks(pen.shapes, new Palette(new Map()));
}
