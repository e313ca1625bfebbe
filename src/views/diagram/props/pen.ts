// Collects the keyed shapes of a *tableau* (see `TableauMark`), and the places of its named parts.
import type { Colour } from "../../draw/colours";
import type { Box, Point, Rect } from "../../draw/geometry";
import type { MarkStyle } from "../../draw/marks";
import { measureText } from "../../draw/text-metrics";
import { straightCurve } from "../../draw/geometry";
import type { Shape } from "../shapes";

export interface Lettering {
  readonly size?: number;
  readonly bold?: boolean;
  readonly colour?: Colour;
  readonly align?: "start" | "middle" | "end";
  readonly opacity?: number;
}

/** One path of an illustration: its outline, its colour and, for a line instead of a fill, its width. */
export type Layer = readonly [d: string, colour: Colour, weight?: number];

export const centreOf = ({ x, y, width, height }: Box): Rect => ({
  x: x + width / 2,
  y: y + height / 2,
  width,
  height,
});

export const grow = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** Returns the largest box with this ratio of width to height that fits in the middle of `room`. */
export function fit(room: Box, ratio: number): Box {
  const width = Math.max(Math.min(room.width, room.height * ratio), 1);
  const height = width / ratio;
  return { x: room.x + (room.width - width) / 2, y: room.y + (room.height - height) / 2, width, height };
}

/** Returns the path data of a circle. */
export const round = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`;

export class Pen {
  /** Bodies and backgrounds. They are kept apart so that whatever fades out does so in front of them. */
  readonly ground: Shape[] = [];
  readonly shapes: Shape[] = [];
  readonly parts = new Map<string, Rect>();
  /** The size of ordinary text. Nothing is written smaller than 12 px. */
  readonly size: number;
  readonly say: (words: string) => string;

  constructor(size: number, say: (words: string) => string = (words) => words) {
    this.size = size;
    this.say = say;
  }

  part(id: string | undefined, box: Box): void {
    if (id !== undefined) this.parts.set(id, centreOf(box));
  }

  box(key: string, box: Box, radius: number, style: MarkStyle, layer = this.shapes): void {
    layer.push({ kind: "box", key, ...centreOf(box), radius, ...look(style) });
  }

  dot(key: string, { x, y }: Point, radius: number, style: MarkStyle): void {
    this.box(key, grow({ x, y, width: 0, height: 0 }, radius), radius, style);
  }

  line(key: string, from: Point, to: Point, style: MarkStyle, head = false, layer = this.shapes): void {
    layer.push({ kind: "curve", key, ...straightCurve(from, to), head, ...look(style) });
  }

  arc(key: string, { x, y }: Point, radius: number, start: number, sweep: number, style: MarkStyle): void {
    this.shapes.push({ kind: "arc", key, x, y, radius, start, sweep, ...look(style) });
  }

  art(key: string, layers: readonly Layer[], { x, y }: Point, scale: number, opacity = 1, layer = this.shapes): void {
    for (const [nth, [d, colour, weight]] of layers.entries()) {
      const style = weight === undefined ? { fill: colour, opacity } : { stroke: colour, weight, opacity };
      layer.push({ kind: "path", key: `${key} ${nth}`, d, x, y, scale, ...look(style) });
    }
  }

  width(words: string, { size = this.size, bold = false }: Lettering = {}): number {
    return measureText(this.say(words), { size: Math.max(size, 12), bold });
  }

  text(key: string, { x, y }: Point, words: string, lettering: Lettering = {}): void {
    const { size = this.size, colour = "ink", align = "middle", ...rest } = lettering;
    const text = this.say(words);
    if (text !== "")
      this.shapes.push({ kind: "text", key, x, y, text, ink: "ink", colour, size: Math.max(size, 12), align, ...rest });
  }

  /** Returns the size, at most `size`, at which the words fit in `room`. */
  sizeToFit(words: string, room: number, size: number): number {
    return Math.max(Math.min(size, (size * room) / Math.max(this.width(words, { size, bold: true }), 1)), 12);
  }
}

const look = ({ opacity, ...style }: MarkStyle) => ({ paint: "line", style, opacity }) as const;
