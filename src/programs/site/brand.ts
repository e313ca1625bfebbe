// Derives a site's colours from the group's accent. They go into a style sheet, since the pages forbid inline styles.
import { clamp } from "#base/numbers";
import { escapeHtml } from "#reading/markdown/escape";

export const libraryAccent = "#c8470f";
export const groupAccent = "#0b7a6b";

const channelsOf = (colour: string): readonly number[] =>
  [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = channelsOf(colour)
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** The WCAG contrast ratio of two "#rrggbb" colours. */
export function contrast(one: string, other: string): number {
  const first = luminance(one) + 0.05;
  const second = luminance(other) + 0.05;
  return Math.max(first / second, second / first);
}

/** Darkens or lightens `colour` until it has the given contrast with the opposite extreme. */
function shade(colour: string, towards: "black" | "white", ratio: number): string {
  // Scaling the channels keeps a colour vivid. The added white is for those that cannot get bright enough that way.
  const shift = (value: number, amount: number): number =>
    towards === "black" ? value * (1 - amount) : value * (1 + amount) + 255 * amount * 0.4;
  for (let amount = 0; ; amount += 0.02) {
    const channels = channelsOf(colour).map((value) => clamp(Math.round(shift(value, amount)), 0, 255));
    const shaded = `#${channels.map((value) => value.toString(16).padStart(2, "0")).join("")}`;
    if (contrast(shaded, towards === "black" ? "#ffffff" : "#000000") >= ratio) return shaded;
  }
}

/** Accents for text in each theme, with a margin for tinted backgrounds, and a background for white text. */
export const brandColours = (accent: string): Readonly<Record<"light" | "dark" | "deep", string>> => ({
  light: shade(accent, "black", 6.2),
  dark: shade(accent, "white", 10),
  deep: shade(accent, "black", 11.5),
});

export const brandStyleSheet = (accent: string): string =>
  `:root{${Object.entries(brandColours(accent))
    .map(([name, colour]) => `--brand-${name}:${colour}`)
    .join(";")}}\n`;

/** Returns a logo for a group that has none: the initial of its name. */
export function monogramSvg(name: string, accent: string): string {
  const initial = /[\p{L}\p{N}]/u.exec(name.replace(/^the\s/i, ""))?.[0].toUpperCase() ?? "";
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64"><rect width="64" height="64" rx="14" fill="${brandColours(accent).light}"/>` +
    `<text x="32" y="46" text-anchor="middle" font-family="Charter, Georgia, serif" font-size="40" font-weight="700" fill="#fff">${escapeHtml(initial)}</text></svg>\n`
  );
}
