// The small drawings in a tablet's picture: web pages and tombstones.
import { ellipse, type IllustrationHue, type IllustrationPart, type IllustrationPath, roundedRect } from "../lab-kit";

/** A gravestone about its middle, 14 wide and 18 high. */
export const gravestone = "M-6 7V-3a6 6 0 0 1 12 0V7h2v2H-8V7z";

const DARK = "#33302e";
const HONEY = "#f5b81c";

/** Each site's emblem, about its middle, by the page's nickname. */
const emblems: Readonly<Record<string, readonly IllustrationPath[]>> = {
  ant: [
    { d: "M-2 0l-6 9M0 0v10M2 0l6 9M11-5l3-6M13-4l6-4", hue: "blue", weight: 1.4 },
    { d: ellipse(-11, 0, 7, 5) + ellipse(0, -1, 4.5, 3.2) + ellipse(9, -2, 4.5), hue: "blue" },
  ],
  shop: [
    { d: "M-7-6h14q5 3 5 9t-6 8H-6q-6-2-6-8t5-9z", colour: HONEY },
    { d: roundedRect(-9, -11, 18, 5, 2), hue: "teal" },
    { d: roundedRect(-6, 0, 12, 6, 1), colour: "#fff8e6" },
  ],
  bee: [
    { d: ellipse(-4, -7, 4, 5.5) + ellipse(3, -7, 4, 5.5), colour: "#a9d3f2" },
    { d: `${ellipse(0, 3, 13, 8)}M-12 1l-6 2 6 2z`, colour: HONEY },
    { d: `M-7-3.7l4-1.1v15.6l-4-1.1zM0-5l4 .4v15.2l-4 .4z${ellipse(8.5, 1.5, 1.3)}`, colour: DARK },
  ],
  cat: [
    { d: `${ellipse(0, 2, 12, 9.5)}M-11-1v-11l8 5zM11-1v-11l-8 5z`, hue: "purple" },
    { d: `${ellipse(-4.5, 0.5, 1.8)}${ellipse(4.5, 0.5, 1.8)}M-2 4h4l-2 3z`, hue: "paper" },
    { d: "M-11 4h-8M-10 7l-7 3M11 4h8M10 7l7 3", hue: "purple", weight: 1 },
  ],
};

export const pageHues: Readonly<Record<string, IllustrationHue>> = {
  ant: "blue",
  shop: "teal",
  bee: "orange",
  cat: "purple",
};

/** The width and height of a page. */
export const WINDOW = [85, 64] as const;

/** Draws a page in a browser's window. Its row key runs from the address bar to the line below. */
export function browserWindow(key: string, nickname: string, isGone: boolean): readonly IllustrationPart[] {
  const [width, height] = WINDOW;
  const frame = roundedRect(0, 1, width, height - 1);
  const hue = isGone ? "grey" : (pageHues[nickname] ?? "grey");
  const lastDot = key.lastIndexOf(".");
  const look = { x: width / 2, y: 50, opacity: isGone ? 0.2 : 1 };
  return [
    { d: frame, hue: "paper" },
    { d: roundedRect(0, 1, width, 35), hue, share: 0.2 },
    { d: frame, hue, weight: 1.4, dotted: isGone },
    { text: key.slice(0, lastDot), x: width / 2, y: 11, size: 15 },
    { text: key.slice(lastDot), x: width / 2, y: 27, size: 15 },
    ...(emblems[nickname] ?? []).map((part) => ({ ...part, ...look })),
  ];
}
