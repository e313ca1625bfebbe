// Converts a diagram's shapes to marks, which resolves each paint and tint to colours.
import { type Colour, type Hue, mix, pale, tintHues } from "../draw/colours";
import { arcPath, arrow, curvePath } from "../draw/curves";
import { group, type Mark, type Marks, type MarkStyle, path, rect, text } from "../draw/marks";
import type { Palette } from "../tint";
import type { Frame, FramePart } from "./frame";
import type { Paint, Shape, TextColour } from "./shapes";

const PAINTS: Readonly<Record<Paint, (tint: Hue) => MarkStyle>> = {
  solid: (tint) => ({ fill: tint }),
  soft: (tint) => ({ fill: pale(tint, 0.18), stroke: tint }),
  dashed: (tint) => ({ fill: pale(tint, 0.18), stroke: tint, dash: [4, 4] }),
  wash: (tint) => ({ fill: tint, translucent: true }),
  hollow: (tint) => ({ fill: "paper", stroke: tint }),
  plain: () => ({ fill: pale("ink", 0.12), stroke: "grey" }),
  absent: () => ({ fill: pale("ink", 0.04), stroke: mix("ink", 0.1, "faint") }),
  card: () => ({ fill: pale("ink", 0.08), stroke: pale("ink", 0.45) }),
  slot: () => ({ fill: "paper", stroke: pale("ink", 0.26) }),
  bright: () => ({ fill: "bright" }),
  alarm: () => ({ fill: "red" }),
  assent: () => ({ fill: "green" }),
  wrong: () => ({ fill: pale("red", 0.14), stroke: "red" }),
  inverse: () => ({ stroke: "paper" }),
  paper: () => ({ fill: "paper" }),
  line: (tint) => ({ stroke: tint }),
  faint: () => ({ stroke: "faint" }),
  strong: () => ({ stroke: "bright" }),
  decision: () => ({ stroke: "yellow" }),
  success: () => ({ stroke: "green" }),
  failed: () => ({ stroke: "red" }),
  broken: () => ({ stroke: "grey", dash: [5, 5] }),
};

const INKS: Readonly<Record<TextColour, (tint: Hue) => Colour>> = {
  ink: () => "ink",
  muted: () => "muted",
  bright: () => "bright",
  tinted: (tint) => mix(tint, 0.85, "bright"),
  inverse: () => "paper",
  good: () => mix("green", 0.85, "bright"),
  bad: () => "red",
};

export const hueOf = ({ tint }: Pick<Shape, "tint">, tints: Palette): Hue =>
  tintHues[tints.of(tint)?.slot ?? -1] ?? "grey";

/** Invisible shapes are skipped before `hueOf`, so that they do not use up a tint. */
export const isVisible = ({ opacity = 1 }: FramePart): boolean => opacity >= 0.01;

export const shapeMarks = (frame: Frame, tints: Palette): Marks =>
  frame.filter(isVisible).map((part) => partMark(part, tints));

export const partMark = (part: FramePart, tints: Palette): Mark =>
  part.kind === "group"
    ? group(shapeMarks(part.shapes, tints), { opacity: part.opacity })
    : shapeMark(part, hueOf(part, tints));

function shapeMark(shape: Shape, tint: Hue): Mark {
  const { opacity } = shape;
  if (shape.kind === "text") {
    const { ink, size, bold, align = "middle" } = shape;
    return text(shape, shape.text, { colour: shape.colour ?? INKS[ink](tint), size, bold, align, opacity });
  }
  const paint = shape.style ?? PAINTS[shape.paint](tint);
  const style: MarkStyle = { weight: shape.weight, opacity, roundDashes: true, ...paint };
  switch (shape.kind) {
    case "box": {
      const { x, y, width, height, radius, share } = shape;
      const perimeter = 2 * (width + height) - (8 - 2 * Math.PI) * radius;
      const dash = share === undefined ? undefined : ([perimeter * share, perimeter] as const);
      return rect({ x: x - width / 2, y: y - height / 2, width, height }, { radius, dash, ...style });
    }
    case "path": {
      const { d, x, y, scale, dotted } = shape;
      return path(d, { x, y, scale, dash: dotted ? [2, 6] : undefined, ...style });
    }
    case "image": {
      const { x, y, width, height, url } = shape;
      return { kind: "image", x: x - width / 2, y: y - height / 2, width, height, url, opacity };
    }
    case "arc":
      return path(arcPath(shape, shape.radius, shape.start, shape.sweep), style);
    case "curve":
      return shape.head ? arrow(shape, style) : path(curvePath(shape), style);
  }
}
