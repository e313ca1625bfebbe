// What the pictures with a map have below it: a time slider, and a bar that says how far the calls go.
import * as kit from "../chart-kit";
import type { Link } from "./race";

export const formatSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

export const SLIDER_HEIGHT = 24;

/** Returns the stop that a slider is at: the animation's while that runs, and then the reader's or `rest`. */
export function stopAt({ progress, cursor }: kit.ChartView, rest: number): number {
  if (progress < 1) return progress * rest;
  return typeof cursor === "number" ? cursor : rest;
}

/** Draws a slider with one stop for each text, spread evenly between `left` and `right`. */
export function timeSlider(
  label: string,
  texts: readonly string[],
  value: number,
  { left, right, top }: { readonly left: number; readonly right: number; readonly top: number },
): kit.Mark {
  const xOf = kit.linearScale(0, texts.length - 1, left, right);
  const stops = texts.map((text, stop) => ({ value: stop, x: xOf(stop), text }));
  const box = { x: left - 12, y: top, width: right - left + 24, height: SLIDER_HEIGHT };
  return kit.slider(box, { label, stops, value: Math.round(value), track: top + SLIDER_HEIGHT / 2 });
}

/** The percentages of calls that stay in their region, stay on their continent, and leave it. */
export function reachOf(links: readonly Link[]): { local: number; near: number; crossing: number } {
  const percent = (some: readonly Link[]): number => 100 * kit.sum(some.map(({ share }) => share));
  const local = percent(links.filter(({ from, to }) => from === to));
  const crossing = percent(links.filter(({ from, to }) => kit.crossesContinents(from, to)));
  return { local, near: 100 - local - crossing, crossing };
}

export const leavingText = (links: readonly Link[]): string =>
  `${kit.wholePercent(reachOf(links).crossing)} of calls leave their continent`;

/** Divides a bar between the calls that stay on their continent and those that leave. It is also the map's key. */
export function reachBar(box: kit.Box, links: readonly Link[], size: number): kit.Marks {
  const { crossing } = reachOf(links);
  const staying = kit.wholePercent(100 - crossing);
  const leaving = kit.wholePercent(crossing);
  const split = (box.width * (100 - crossing)) / 100;
  const rest = { ...box, x: box.x + split, width: box.width - split };
  return [
    kit.labelledBar(
      { ...box, width: split },
      "blue",
      [`${staying} stay on their continent`, `${staying} stay`, staying],
      size,
    ),
    kit.labelledBar(rest, "orange", [leavingText(links), `${leaving} leave it`, leaving], size),
  ];
}
