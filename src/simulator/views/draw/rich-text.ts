// Text with styled spans, for headlines and labels.
import type { Hue } from "./colours";

export type SettingValue = number | string | boolean;

/** The part of a line or bar chart that a span of its headline is about. */
export interface ChartSubject {
  /** The value of the chart's `by` parameter that identifies a line. */
  readonly series?: SettingValue;
  /** A position on the x-axis, or a bar. */
  readonly x?: SettingValue;
}

/** The points of a line or bar chart from which a number in its headline is computed. */
export interface Citation {
  readonly kind: "value" | "paper" | "ratio" | "difference";
  readonly points: readonly ChartSubject[];
}

export interface Span {
  readonly text: string;
  readonly colour?: Hue;
  readonly bold?: boolean;
  /** The chart draws the subject in the span's colour. */
  readonly subject?: ChartSubject;
  /** The chart prints the values of these points. */
  readonly cites?: Citation;
}

export type RichText = string | readonly Span[];

/** A chart's conclusion in one or two short sentences, computed from the plotted data. */
export type Headline = readonly Span[];

export const spansOf = (text: RichText): readonly Span[] => (typeof text === "string" ? [{ text }] : text);

export const plainText = (text: RichText): string =>
  spansOf(text)
    .map((span) => span.text)
    .join("");

/** Builds rich text from a template: rich`Mumbai loses ${red("every write")}.` Numbers must be formatted first. */
export const rich = (strings: TemplateStringsArray, ...parts: readonly RichText[]): readonly Span[] =>
  strings.flatMap((text, at) => [{ text }, ...spansOf(parts[at] ?? [])]).filter(({ text }) => text !== "");

export const styled = (text: RichText, style: Omit<Span, "text">): readonly Span[] =>
  spansOf(text).map((span) => ({ ...span, ...style }));

const inColour =
  (colour: Hue) =>
  (text: RichText, subject?: ChartSubject): readonly Span[] =>
    styled(text, { colour, ...(subject && { subject }) });

export const blue = inColour("blue");
export const orange = inColour("orange");
export const red = inColour("red");
export const strong = (text: RichText): readonly Span[] =>
  spansOf(text).map((span) => ({ colour: "bright", ...span, bold: true }));
