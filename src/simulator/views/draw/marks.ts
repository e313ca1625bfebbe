// The drawing primitives (*marks*) of boards, charts and figures. They are plain data in pixels, so one drawing serves
// the page and SVG files. A box is placed by its top left corner, and a line of text by its vertical centre.
//
// Marks name their colours, which a page takes from the theme and a file from print-colours.ts.
import { roundToTenth } from "#base/numbers";
import type { Box, Point } from "./geometry";
import type { Colour } from "./colours";
import type { RichText, SettingValue } from "./rich-text";
import { defaultFontSize, type Font, measureText, wrapText } from "./text-metrics";

export interface MarkStyle {
  readonly fill?: Colour | undefined;
  /** Lets what lies beneath show through the fill. */
  readonly translucent?: boolean | undefined;
  readonly stroke?: Colour | undefined;
  /** The stroke width. Defaults to 1. */
  readonly weight?: number | undefined;
  /** The lengths of a dash and a gap. */
  readonly dash?: readonly [number, number] | undefined;
  readonly roundDashes?: boolean | undefined;
  readonly opacity?: number | undefined;
}

export interface TextStyle extends Font {
  /** Defaults to `ink`. */
  readonly colour?: Colour | undefined;
  /** Defaults to `start`. */
  readonly align?: "start" | "middle" | "end" | undefined;
  readonly opacity?: number | undefined;
  /** Outlines the letters in the background colour, for text that lies on lines. */
  readonly halo?: boolean | undefined;
  /** Forces the text to this width, for scripts whose width is only estimated. */
  readonly length?: number | undefined;
  /** A font family to try first, for a script that the usual faces lack. */
  readonly family?: string | undefined;
}

export interface TextMark extends Point, TextStyle {
  readonly kind: "text";
  readonly text: RichText;
}

/** Scales a mark, including its strokes, then rotates it and moves it to (`x`, `y`). */
export interface Transform extends Partial<Point> {
  readonly scale?: number | undefined;
  /** In degrees, clockwise. */
  readonly rotation?: number | undefined;
}

interface GroupOptions extends Transform {
  readonly opacity?: number | undefined;
  /** In the coordinates of the group's own marks. */
  readonly clip?: Box | undefined;
}

/** An area that can be pointed at and selected, with the pointer or the keyboard. It draws nothing. */
export interface TargetMark extends Box {
  readonly kind: "target";
  readonly id: string;
  /** The name for screen readers. */
  readonly label: string;
  /** Makes the target a button that appends this to the picture's input (`StudyPicture.next`). */
  readonly move?: string | undefined;
  /** Makes that button one of a radio group, which has this name. */
  readonly choice?: { readonly group: string; readonly isChosen: boolean } | undefined;
  /** Makes the target a button that changes these settings. */
  readonly sets?: Readonly<Record<string, SettingValue>> | undefined;
}

/** An area in which dragging or the arrow keys choose one of `stops`. */
export interface SliderMark extends Box {
  readonly kind: "slider";
  readonly label: string;
  /** The setting to change. Without it, the slider moves `ChartView.cursor`. */
  readonly parameter?: string | undefined;
  /** From left to right. `text` is the value as it is read aloud. Choosing a stop with a `move` plays that move. */
  readonly stops: readonly {
    readonly value: SettingValue;
    readonly x: number;
    readonly text: string;
    readonly move?: string;
  }[];
  readonly value: SettingValue;
  /** The y at which the page draws a track and a handle. Without it, the page draws neither. */
  readonly track?: number | undefined;
  /** Words for the handle, which then needs no track of its own. */
  readonly grip?: string | undefined;
  /** Makes it slide down instead of across. A stop's `x` is then its y, and the picture draws its own handle. */
  readonly isUpright?: true | undefined;
}

export type Mark =
  | (Box & MarkStyle & { readonly kind: "rect"; readonly radius?: number | undefined })
  | (Point & MarkStyle & { readonly kind: "circle"; readonly radius: number })
  | (MarkStyle & Transform & { readonly kind: "path"; readonly d: string })
  | (Box & { readonly kind: "image"; readonly url: string; readonly opacity?: number | undefined })
  | (GroupOptions & { readonly kind: "group"; readonly marks: Marks })
  | TextMark
  | TargetMark
  | SliderMark;

/** Marks from back to front. Lists may be nested, and `false` and `undefined` are skipped. */
export type Marks = Mark | false | undefined | readonly Marks[];

export const flattenMarks = (marks: Marks): readonly Mark[] =>
  !marks ? [] : "kind" in marks ? [marks] : marks.flatMap(flattenMarks);

const boxOf = ({ x, y, width, height }: Box): Box => ({ x, y, width, height });
const coordinates = ({ x, y }: Point): string => `${roundToTenth(x)} ${roundToTenth(y)}`;

export const rect = (box: Box, style: MarkStyle & { readonly radius?: number }): Mark => ({
  kind: "rect",
  ...boxOf(box),
  ...style,
});

export const circle = ({ x, y }: Point, radius: number, style: MarkStyle): Mark => ({
  kind: "circle",
  x,
  y,
  radius,
  ...style,
});

export const path = (d: string, style: MarkStyle & Transform): Mark => ({ kind: "path", d, ...style });

/** Returns the path data of straight lines through the points. */
export const pathThrough = (points: readonly Point[]): string =>
  points.length === 0 ? "" : `M${points.map(coordinates).join("L")}`;

export const polyline = (points: readonly Point[], style: MarkStyle): Mark => path(pathThrough(points), style);

export const polygon = (points: readonly Point[], style: MarkStyle): Mark =>
  path(points.length === 0 ? "" : `${pathThrough(points)}Z`, style);

export const line = (from: Point, to: Point, style: MarkStyle): Mark => polyline([from, to], style);

/** Draws any number of equal squares, given by their top left corners, as one path. */
export function squares(corners: readonly Point[], side: number, style: MarkStyle): Mark {
  const length = roundToTenth(side);
  return path(corners.map((corner) => `M${coordinates(corner)}h${length}v${length}h${-length}z`).join(""), style);
}

/** Draws any number of equal discs as one path. */
export const dots = (centres: readonly Point[], radius: number, fill: Colour): Mark =>
  path(centres.map((centre) => `M${coordinates(centre)}h.01`).join(""), { stroke: fill, weight: 2 * radius });

export const text = ({ x, y }: Point, content: RichText, style: TextStyle = {}): TextMark => ({
  kind: "text",
  x,
  y,
  text: content,
  ...style,
});

export function textBox(mark: TextMark): Box {
  const width = mark.length ?? measureText(mark.text, mark);
  const size = mark.size ?? defaultFontSize;
  const x = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.align ?? "start"];
  return { x, y: mark.y - size / 2, width, height: size };
}

/** Wraps text to `width`. `at` is the anchor of the first line, and `height` is that of all lines. */
export function paragraph(
  at: Point,
  content: RichText,
  width: number,
  style: TextStyle = {},
): { readonly marks: readonly TextMark[]; readonly height: number } {
  const pitch = Math.round((style.size ?? defaultFontSize) * 1.3);
  const marks = wrapText(content, width, style).map((row, index) =>
    text({ x: at.x, y: at.y + index * pitch }, row, style),
  );
  return { marks, height: marks.length * pitch };
}

export const group = (marks: Marks, options: GroupOptions): Mark => ({ kind: "group", marks, ...options });

export const target = (id: string, box: Box, label: string, move?: string): TargetMark => ({
  kind: "target",
  id,
  label,
  ...(move !== undefined && { move }),
  ...boxOf(box),
});

export const settingTarget = (id: string, box: Box, label: string, sets: NonNullable<TargetMark["sets"]>): Mark => ({
  kind: "target",
  id,
  label,
  sets,
  ...boxOf(box),
});

export const slider = (box: Box, options: Omit<SliderMark, "kind" | keyof Box>): Mark => ({
  kind: "slider",
  ...boxOf(box),
  ...options,
});

/** Returns the path data of a band that flows from the bottom edge of one box to the top edge of another. */
export function ribbon(from: Box, to: Box): string {
  const top = from.y + from.height;
  const bottom = to.y;
  const bend = (startX: number, endX: number, endY: number): string =>
    `C${[startX, endX].map((x) => coordinates({ x, y: (top + bottom) / 2 })).join(" ")} ${coordinates({ x: endX, y: endY })}`;
  const down = bend(from.x, to.x, bottom);
  const up = bend(to.x + to.width, from.x + from.width, top);
  return `M${coordinates({ x: from.x, y: top })}${down}h${roundToTenth(to.width)}${up}Z`;
}
