// Draws a *prop*: a thing that a story is about, such as a phone or a photo.
import { clamp } from "#base/numbers";
import { type Box, centreOf, inflateRect, type Point, type Rect } from "#simulator/views/draw/geometry";
import { box, type Shape, textBounds } from "../../shapes";
import { fadeShape } from "../../frame";
import { type Canvas, CARD_COST, drawCondition, FAINT_OPACITY, type Surroundings, TEXT_COST } from "../canvas";
import type { Face, Mood, PropMark } from "../contract";
import { boundsOf, fromEdges, left, right, top, toBox } from "#simulator/views/draw/rects";
import { drawFace, drawFolder, drawPhoto, drawSign } from "./art";
import { drawIllustration } from "./illustration";
import { drawMessage } from "./message";
import { fit, grow, Pen } from "./pen";
import { drawPhone } from "./phone";
import { drawStatement } from "./statement";

/** Draws a prop as large as fits in `room`, and returns its bounds. */
function paint(pen: Pen, mark: PropMark, room: Box, isCompact: boolean): Box {
  switch (mark.kind) {
    case "phone":
      return drawPhone(pen, mark, room, isCompact);
    case "message":
      return drawMessage(pen, mark, room);
    case "statement":
      return drawStatement(pen, mark, room);
    case "photo":
      return drawPhoto(pen, mark.id, mark, room);
    case "folder":
      return drawFolder(pen, mark.id, mark, room);
    case "illustration":
      return drawIllustration(pen, mark, room);
    case "sign": {
      const square = fit(room, 1);
      const bounds = grow(square, Math.min(44 - square.width, 0) / 2);
      drawSign(pen, mark.id, mark, centreOf(room), bounds.width);
      return bounds;
    }
  }
}

export function drawProp(mark: PropMark, area: Rect, canvas: Canvas, around: Surroundings): void {
  const { id, kind, tint } = mark;
  const spin = mark.kind === "phone" ? (mark.spin ?? 0) : 0;
  const pen = new Pen({ size: clamp(canvas.m.body, 12, 15), tint, spin, say: canvas.say });
  pen.part(id, paint(pen, mark, toBox(area), canvas.m.favoursMessages));
  if (mark.kind === "illustration" && mark.backdrop) return void canvas.ground.push(...pen.shapes);
  const isFaint = mark.kind === "phone" && mark.faint === true;
  const opacity = canvas.isDown(id) || isFaint ? FAINT_OPACITY : around.opacity;
  // The case would show through a faded glass, as if the phone were switched off.
  const staysOpaque = ({ key }: Shape): boolean => isFaint && key === `${id} glass`;
  canvas.ground.push(...pen.ground.map((shape) => (staysOpaque(shape) ? shape : fadeShape(shape, opacity))));
  canvas.bodies.push(...pen.shapes.map((shape) => fadeShape(shape, opacity)));
  const texts = pen.shapes.flatMap((shape) => (shape.kind === "text" ? textBounds(shape) : []));
  for (const rect of texts) canvas.occupied.push({ rect, cost: 1 });
  const bounds = pen.parts.get(id) ?? area;
  // Rings and arrows keep clear of the owner's face and name, which stand above the case.
  const outline = kind === "phone" && canvas.m.favoursMessages ? boundsOf([bounds, ...texts]) : undefined;
  if (outline && top(outline) < top(bounds) - 1)
    canvas.obstacles.push({
      rect: fromEdges(left(outline), top(outline), right(outline), top(bounds) - 6),
      cost: TEXT_COST,
    });
  for (const [part, rect] of pen.parts) {
    const icon = { ...rect, width: 24, height: 24 };
    canvas.subjects.set(part, {
      rect,
      node: around.owner ?? bounds,
      icon,
      isValue: true,
      isDrawing: kind === "illustration",
      ...(part === id && outline && { outline }),
      ...around,
    });
  }
  if (kind === "sign" && pen.shapes.length === 0) return;
  canvas.obstacles.push({ rect: bounds, cost: CARD_COST });
  canvas.occupied.push({ rect: bounds, cost: 1 });
  const isRed = "wrong" in mark ? mark.wrong : "state" in mark && mark.state === "wrong";
  if (canvas.faulty.includes(id) && !isRed) {
    const ring = { paint: "failed", weight: canvas.m.stroke * 1.8 } as const;
    canvas.bodies.push(box(`${id} fault`, inflateRect(bounds, 4), canvas.m.corner, ring));
  }
  drawCondition(id, id, { x: right(bounds), y: top(bounds) }, canvas);
}

/** Draws a face on its own, for a person. */
export function faceShapes(key: string, face: Face, mood: Mood | undefined, at: Point, size: number): readonly Shape[] {
  const pen = new Pen({ size, tint: undefined, spin: 0, say: (words) => words });
  drawFace(pen, key, face, mood ?? "calm", at, size);
  return pen.shapes;
}
