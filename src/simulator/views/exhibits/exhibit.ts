// Exhibits are the tables and charts that a simulation shows for one state or choice of settings. They are plain
// data, which the shared views render and describe.
import type { Hue } from "../draw/colours";

/** A table cell: plain text, a number, or text with styling. */
export type TableCell =
  | string
  | number
  | {
      readonly text: string;
      /** A colour key shared with other views, such as one ballot's. */
      readonly tint?: string;
      readonly mark?: "boxed" | "faint" | "good" | "bad";
      /** The meaning of the mark, for the legend and screen readers. */
      readonly says?: string;
    };

export interface ChartLine {
  readonly title: string;
  /** Sorted by x. A y of NaN breaks the line. */
  readonly points: readonly (readonly [x: number, y: number])[];
  /** The confidence interval of each estimated point. */
  readonly intervals?: readonly (readonly [low: number, high: number] | undefined)[];
  /** A colour key. Lines with the same key share a colour. */
  readonly tint?: string;
  /** Highlights the line in this colour. Lines without a colour then turn grey. */
  readonly colour?: Hue;
  /** "paper" marks published data. */
  readonly from?: "paper" | "ours";
  /** Draws the points without a line, because nothing was measured between them. */
  readonly apart?: true;
  /** The x values, besides the current setting, at which the line's value is printed. */
  readonly marked?: readonly number[];
}

export interface ChartBar {
  /** The bar's full name, for tables and descriptions. */
  readonly name: string;
  /** The text above the bar, if not its name. Bars with the same label form a group. */
  readonly label?: string;
  /** Tells the bars of a group apart. */
  readonly series?: string;
  readonly value: number;
  readonly interval?: readonly [low: number, high: number];
  /** A colour key. Bars with the same key share a colour. */
  readonly tint?: string;
  /** Highlights the bar in this colour. Bars without a colour then turn grey. */
  readonly colour?: Hue;
  /** The published value. */
  readonly paper?: number;
}

export interface ChartAxis {
  readonly title: string;
  readonly unit: string;
  readonly scale?: "linear" | "log";
}

export type ExhibitKind = Exhibit["kind"];
export type ExhibitOf<K extends ExhibitKind> = Extract<Exhibit, { readonly kind: K }>;

export type Exhibit = {
  readonly title: string;
  /** A one-sentence caption. */
  readonly says?: string;
} &
  /** An empty column heading is merged with the previous one. */
  (
    | {
        readonly kind: "table";
        readonly columns: readonly string[];
        readonly rows: readonly (readonly TableCell[])[];
        readonly none?: string;
      }
    /** A heat map, indexed `cells[row][column]`, with null for no data. */
    | {
        readonly kind: "matrix";
        readonly rows: readonly string[];
        readonly columns: readonly string[];
        readonly unit: string;
        readonly cells: readonly (readonly (number | null)[])[];
      }
    | {
        readonly kind: "bars";
        readonly unit: string;
        readonly bars: readonly ChartBar[];
      }
    /** `here` is the x value to mark, usually the current setting. */
    | {
        readonly kind: "curves";
        readonly x: ChartAxis & {
          /** The x values to make room for, including those that are still being computed. */
          readonly values?: readonly number[];
          /** Words to show in place of the numbered ticks, by x value. */
          readonly ticks?: Readonly<Record<number, string>>;
        };
        /** With `max`, a linear axis runs from zero to that value, whatever is plotted. */
        readonly y: ChartAxis & { readonly max?: number };
        readonly lines: readonly ChartLine[];
        readonly here?: number;
        /** An assumption that the values depend on, shown above them. */
        readonly assumption?: string;
        /** Labels the gap between two lines, given by index, at an x value where both are marked. */
        readonly gap?: { readonly lines: readonly [number, number]; readonly at: number; readonly text: string };
      }
  );
