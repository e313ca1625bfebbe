// Collects the keyed shapes of one prop. Unlike other marks, a prop may name its own colours.
import type { Colour } from "#simulator/views/draw/colours";
import { type Box, type Point, type Rect, straightCurve } from "#simulator/views/draw/geometry";
import type { MarkStyle } from "#simulator/views/draw/marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { measureText, truncateText, wrapText } from "#simulator/views/draw/text-metrics";
import { imageShape, type Shape } from "../../shapes";
import type { IconName, Pixels } from "../contract";
import { iconShapes } from "../icons";
import { LEGIBLE_SIZE } from "../metrics";
import { toRect } from "#simulator/views/draw/rects";

interface Lettering {
  readonly size?: number;
  readonly bold?: boolean;
  /** "tint" is the prop's own tint. */
  readonly colour?: Colour | "tint";
  readonly align?: "start" | "middle" | "end";
  /** The words come from `wrap`, and so are in the guide's vocabulary already. */
  readonly isWrapped?: boolean;
  /** Shrinks the text to this width or, failing that, cuts it short. */
  readonly within?: number;
}

/** One path of an illustration: its outline, its colour and, for a line instead of a fill, its width. */
export type Layer = readonly [d: string, colour: Colour, weight?: number];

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

interface PenOptions {
  /** The size of ordinary text. */
  readonly size: number;
  readonly tint: string | undefined;
  /** How far spinners have gone round, in turns. */
  readonly spin: number;
  say(words: string): string;
}

export class Pen {
  /** Bodies and backgrounds. They are kept apart so that whatever fades out does so in front of them. */
  readonly ground: Shape[] = [];
  readonly shapes: Shape[] = [];
  /** The parts that arrows, callouts and buttons may refer to, by id. */
  readonly parts = new Map<string, Rect>();
  readonly size: number;
  readonly #options: PenOptions;

  constructor(options: PenOptions) {
    this.size = options.size;
    this.#options = options;
  }

  /** Puts words into the guide's vocabulary. */
  say(words: string): string {
    return this.#options.say(words);
  }

  part(id: string, box: Box): void {
    this.parts.set(id, toRect(box));
  }

  /** Draws a box in a style of its own, or else in the prop's tint. */
  box(key: string, box: Box, radius: number, style: MarkStyle | "solid" | "soft", layer = this.shapes): void {
    const paint = typeof style === "string" ? { paint: style, tint: this.#options.tint, weight: 1.3 } : look(style);
    layer.push({ kind: "box", key, ...toRect(box), radius, ...paint });
  }

  pixels(key: string, box: Box, pixels: Pixels): void {
    this.shapes.push(imageShape(key, toRect(box), pixels));
  }

  line(key: string, from: Point, to: Point, style: MarkStyle): void {
    this.shapes.push({ kind: "curve", key, ...straightCurve(from, to), ...look(style) });
  }

  spinner(key: string, { x, y }: Point, size: number): void {
    const { tint, spin } = this.#options;
    const radius = size * 0.4;
    const weight = Math.max(size * 0.12, 2);
    this.box(`${key} track`, grow({ x, y, width: 0, height: 0 }, radius), radius, { stroke: "faint", weight });
    this.shapes.push({ kind: "arc", key, x, y, radius, start: spin, sweep: 0.32, paint: "line", tint, weight });
  }

  icon(key: string, name: IconName, at: Point, size: number): void {
    this.shapes.push(...iconShapes(key, name, at, size, { ink: "tinted", tint: this.#options.tint }));
  }

  art(key: string, layers: readonly Layer[], { x, y }: Point, scale: number, layer = this.shapes): void {
    for (const [nth, [d, colour, weight]] of layers.entries()) {
      const style = weight === undefined ? { fill: colour } : { stroke: colour, weight };
      layer.push({ kind: "path", key: `${key} ${nth}`, d, x, y, scale, ...look(style) });
    }
  }

  width(words: string, lettering: Lettering = {}): number {
    const { text, ...font } = this.#fitted(words, lettering);
    return measureText(text, font);
  }

  wrap(words: string, width: number, size: number, bold = false): readonly string[] {
    return words === "" ? [] : wrapText(this.#options.say(words), width, { size, bold }).map(plainText);
  }

  text(key: string, { x, y }: Point, words: string, lettering: Lettering = {}): void {
    const { colour = "ink", align = "middle" } = lettering;
    const { tint } = this.#options;
    const fitted = this.#fitted(words, lettering);
    const tinted = tint === undefined ? ({ ink: "bright" } as const) : ({ ink: "tinted", tint } as const);
    const ink = colour === "tint" ? tinted : ({ ink: "ink", colour } as const);
    if (fitted.text !== "") this.shapes.push({ kind: "text", key, x, y, align, ...fitted, ...ink });
  }

  #fitted(words: string, { size: wanted = this.size, bold = false, within = Infinity, isWrapped }: Lettering) {
    const whole = isWrapped ? words : this.#options.say(words);
    const fitting = (wanted * within) / Math.max(measureText(whole, { size: wanted, bold }), 1);
    const size = Math.max(Math.min(wanted, fitting), LEGIBLE_SIZE);
    const text = fitting >= LEGIBLE_SIZE ? whole : plainText(truncateText(whole, within, { size, bold }));
    return { text, size, bold };
  }
}

const look = ({ opacity, ...style }: MarkStyle) => ({ paint: "line", style, opacity }) as const;
