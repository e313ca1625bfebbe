// The hues in the editor's default themes, for SVG files that are written without a browser. A page test checks that
// they match media/views/colours.css.
import { type ColourResolver, type Hue, isFixed } from "./colours";

export type PrintTheme = "light" | "dark";

export const printHues: Readonly<Record<PrintTheme, Readonly<Record<Hue, string>>>> = {
  light: {
    blue: "#0063d3",
    orange: "#d05402",
    purple: "#652d90",
    teal: "#008b8c",
    pink: "#a61d7c",
    yellow: "#a4880d",
    slate: "#264970",
    sand: "#6f4427",
    red: "#e51400",
    green: "#388a34",
    grey: "#858585",
    faint: "#d4d4d4",
    muted: "#3b3b3b",
    ink: "#3b3b3b",
    bright: "#202020",
    paper: "#ffffff",
  },
  dark: {
    blue: "#59a4f9",
    orange: "#dd7e22",
    purple: "#b180d7",
    teal: "#00cac7",
    pink: "#d766ae",
    yellow: "#bfaf1b",
    slate: "#a4bedc",
    sand: "#d2b191",
    red: "#f14c4c",
    green: "#89d185",
    grey: "#8a8a8a",
    faint: "#454545",
    muted: "#9d9d9d",
    ink: "#cccccc",
    bright: "#e3e3e3",
    paper: "#1f1f1f",
  },
};

/** Mixes two sRGB colours, like CSS `color-mix`. `share` is the weight of the first. */
function mixColours(first: string, share: number, second: string): string {
  const channel = (colour: string, offset: number): number => Number.parseInt(colour.slice(offset, offset + 2), 16);
  const channels = [1, 3, 5].map((at) => Math.round(channel(first, at) * share + channel(second, at) * (1 - share)));
  return `#${channels.map((value) => value.toString(16).padStart(2, "0")).join("")}`;
}

export function printColour(theme: PrintTheme): ColourResolver {
  const hues = printHues[theme];
  return (colour) =>
    isFixed(colour)
      ? colour
      : typeof colour === "string"
        ? hues[colour]
        : mixColours(hues[colour.hue], colour.share, hues[colour.base]);
}
