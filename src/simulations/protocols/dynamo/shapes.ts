// The outlines and panels that Dynamo's pictures share.
import {
  draw,
  type IllustrationHue,
  type IllustrationPart,
  type IllustrationPath,
  type MarkList,
  type Pin,
  type PlotMark,
  type Stroke,
} from "../lab-kit";

export type Parts = MarkList<IllustrationPart>;
export type Corner = readonly [x: number, y: number];
type Bounds = readonly [x: number, y: number, width: number, height: number];

export const WIDTH = 600;

/** Returns the path of a polygon with rounded corners. */
export function outline(all: readonly Corner[], radius: number): string {
  const corners = all.filter((one, at) => one.join() !== all.at(at - 1)?.join());
  const towards = ([x, y]: Corner, [a, b]: Corner = [x, y]): string => {
    const share = Math.min(radius / Math.hypot(a - x, b - y), 0.5);
    return `${x + (a - x) * share} ${y + (b - y) * share}`;
  };
  const turns = corners.map(
    (one, at) =>
      `${towards(one, corners.at(at - 1))}Q${one.join(" ")} ${towards(one, corners[(at + 1) % corners.length])}`,
  );
  return `M${turns.join("L")}z`;
}

/** A shape with a rim, filled with a share of its hue. */
export const panel = (key: string, d: string, hue: IllustrationHue, share = 0): readonly IllustrationPath[] => [
  { key, d, hue, share },
  { key: `${key} rim`, d, hue, ...(hue === "grey" ? { share: 0.6, weight: 1.2 } : { weight: 2 }) },
];

export const smallWords = { size: 14, light: true, hue: "muted" } as const;

/** Pins a drawing whose parts are measured from its own top left corner, before it is magnified by `zoom`. */
export const sheet = (id: string, [x, y, across, down]: Bounds, parts: Parts, description = "", zoom = 1): Pin =>
  draw.box(x, y, across * zoom, down * zoom, draw.illustration(id, { across, down, parts, description }));

/** Returns a whole picture: the pins, in front of a backdrop. */
export function canvas(height: number, parts: Parts, pins: MarkList<Pin | Stroke>): PlotMark {
  const backdrop = draw.illustration("backdrop", {
    across: WIDTH,
    down: height,
    parts,
    backdrop: true,
    description: "",
  });
  const frame = { x: [0, WIDTH], y: [0, height], width: WIDTH, height, keepsShape: true } as const;
  return draw.plot("household", [draw.box(0, 0, WIDTH, height, backdrop), ...pins], frame);
}
