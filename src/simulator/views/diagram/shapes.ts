// Shapes are the parts of a diagram that can be animated. Each is drawn as one mark. Animation matches shapes by key,
// so a key must name the thing drawn ("S2 cell 3") and stay the same from step to step.
import { type Curve, type Point, type Rect, straightCurve } from "../draw/geometry";
import { type Bitmap, bitmapUrl } from "../draw/bitmap";
import type { Colour } from "../draw/colours";
import type { MarkStyle } from "../draw/marks";
import { measureText } from "../draw/text-metrics";

/** A combination of fill and stroke. shape-marks.ts gives each its colours. */
export type Paint =
  | "solid" // filled with the tint: final
  | "soft" // light fill, tinted outline
  | "dashed" // light fill, dashed outline: pending
  | "wash" // translucent fill: a highlight
  | "hollow" // tinted outline on the background colour
  | "plain" // neutral fill and outline
  | "absent" // dimmed: down, or not a member
  | "card" // the body of a node on a board
  | "slot" // an empty cell
  | "bright" // filled at the highest contrast: a callout
  | "alarm" // filled with red: a violation's callout
  | "assent" // filled with green: a test that passed
  | "wrong" // light red fill, red outline
  | "inverse" // a stroke in the background colour
  | "paper" // the background colour, to mask what lies beneath
  | "line" // tinted stroke
  | "faint" // guide lines and empty slots
  | "strong" // highest contrast: the leader's rim
  | "decision" // yellow stroke: where two runs part
  | "success" // green stroke
  | "failed" // red stroke
  | "broken"; // dashed grey stroke: a cut link
export type TextColour = "ink" | "muted" | "bright" | "tinted" | "inverse" | "good" | "bad";

interface Common {
  readonly key: string;
  readonly tint?: string | undefined;
  readonly opacity?: number | undefined;
  /** Whether it belongs to a badge on a mark's edge, which a halo must pass beneath. */
  readonly isOnEdge?: boolean;
}

interface Stroked extends Common {
  readonly paint: Paint;
  /** Stroke width in pixels. */
  readonly weight?: number;
  /** Replaces the paint, for a prop that has colours of its own. */
  readonly style?: Omit<MarkStyle, "opacity">;
}

/** A rectangle, a pill or a disc. */
export interface BoxShape extends Stroked, Rect {
  readonly kind: "box";
  readonly radius: number;
  /** The fraction of the outline to draw, clockwise from the top. */
  readonly share?: number;
}

interface CurveShape extends Stroked, Curve {
  readonly kind: "curve";
  readonly head?: boolean;
}

/** `start` and `sweep` are in turns, clockwise from the top. */
export interface ArcShape extends Stroked, Point {
  readonly kind: "arc";
  readonly radius: number;
  readonly start: number;
  readonly sweep: number;
}

export interface TextShape extends Common, Point {
  readonly kind: "text";
  readonly text: string;
  readonly ink: TextColour;
  /** Replaces the ink, for the words on a prop. */
  readonly colour?: Colour;
  readonly size: number;
  readonly bold?: boolean | undefined;
  readonly align?: "start" | "middle" | "end";
  readonly role?: "legend" | "summary" | "callout" | undefined;
}

/** SVG path data, scaled and then moved to (`x`, `y`). The stroke is scaled too. */
export interface PathShape extends Stroked, Point {
  readonly kind: "path";
  readonly d: string;
  readonly scale: number;
  readonly dotted?: boolean;
  /** The points of a line, and the radius of its corners, from which `d` was made. */
  readonly route?: readonly Point[];
  readonly corner?: number;
}

interface ImageShape extends Stroked, Rect {
  readonly kind: "image";
  readonly url: string;
}

export type Shape = BoxShape | CurveShape | ArcShape | TextShape | PathShape | ImageShape;

type Look = Omit<Stroked, "key">;
type TextLook = Partial<Omit<TextShape, "kind" | "key" | "x" | "y" | "text">>;

export const box = (key: string, { x, y, width, height }: Rect, radius: number, style: Look): BoxShape => ({
  kind: "box",
  key,
  x,
  y,
  width,
  height,
  radius,
  ...style,
});

export const imageShape = (key: string, { x, y, width, height }: Rect, bitmap: Bitmap): Shape => ({
  kind: "image",
  key,
  x,
  y,
  width,
  height,
  paint: "paper",
  url: bitmapUrl(bitmap),
});

export const pill = (key: string, rect: Rect, style: Look): BoxShape => box(key, rect, rect.height / 2, style);

export const disc = (key: string, { x, y }: Point, radius: number, style: Look): BoxShape =>
  pill(key, { x, y, width: 2 * radius, height: 2 * radius }, style);

export const curve = (key: string, path: Curve, style: Look): CurveShape => ({ kind: "curve", key, ...path, ...style });

export const arrow = (key: string, path: Curve, style: Look): CurveShape => ({
  ...curve(key, path, style),
  head: true,
});

export const line = (key: string, from: Point, to: Point, style: Look): CurveShape =>
  curve(key, straightCurve(from, to), style);

export const text = (key: string, { x, y }: Point, label: string, style: TextLook = {}): TextShape => ({
  kind: "text",
  key,
  x,
  y,
  text: label,
  ink: "ink",
  size: 13,
  ...style,
});

/** A ×, which marks a fault or, if it is painted red, a harm. `reach` is half its width. */
export const crossMark = (key: string, { x, y }: Point, reach: number, paint: Paint = "strong"): readonly Shape[] =>
  [reach, -reach].map((side, at) =>
    line(`${key} ${at}`, { x: x - reach, y: y - side }, { x: x + reach, y: y + side }, { paint, weight: 2.5 }),
  );

/** Two upright bars, which mark a paused node. `reach` is half their height. */
export const pauseMark = (key: string, { x, y }: Point, reach: number): readonly Shape[] =>
  [reach, -reach].map((side, at) =>
    line(
      `${key} ${at}`,
      { x: x + side * 0.6, y: y - reach },
      { x: x + side * 0.6, y: y + reach },
      { paint: "strong", weight: 2.5 },
    ),
  );

/** A green ✓, which marks success. `reach` is half its width. */
export function checkMark(key: string, { x, y }: Point, reach: number): readonly Shape[] {
  const corner = { x: x - reach * 0.3, y: y + reach * 0.75 };
  const style = { paint: "success", weight: 2.5 } as const;
  return [
    line(`${key} 0`, { x: x - reach, y }, corner, style),
    line(`${key} 1`, corner, { x: x + reach, y: y - reach * 0.75 }, style),
  ];
}

export function textBounds({ x, y, text: label, size, bold, align = "middle" }: TextShape): Rect {
  const width = measureText(label, { size, bold });
  return { x: x + (width * { start: 1, middle: 0, end: -1 }[align]) / 2, y, width, height: size };
}

/** Returns the bounds of the letters of every visible text. */
export const lettersIn = (shapes: readonly Shape[]): readonly Rect[] =>
  shapes.flatMap((shape) =>
    shape.kind === "text" && shape.text !== "" && shape.opacity !== 0
      ? { ...textBounds(shape), height: shape.size * 0.8 }
      : [],
  );
