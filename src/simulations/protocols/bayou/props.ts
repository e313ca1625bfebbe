// The things in the picture: computers, day planners, bookings and log entries.
import {
  type Area,
  type Face,
  type IllustrationHue,
  type IllustrationPart,
  type MarkList,
  roundedRect,
} from "../lab-kit";
import { primary } from "./state";

const faces: Readonly<Record<string, Face>> = { Ann: "long hair", Ben: "short hair" };
const hues: Readonly<Record<string, IllustrationHue>> = { Ann: "blue", Ben: "orange" };
export const faceOf = (server: string): Face => faces[server] ?? "curls";
export const hueOf = (server: string): IllustrationHue => hues[server] ?? "purple";

/** The height of a computer's foot, below its screen. */
export const FOOT = 14;

/** Draws a laptop, or the office's monitor on its stand. */
export function computer(server: string, { width, height }: Area): MarkList<IllustrationPart> {
  const screen = roundedRect(3, 0, width - 6, height - FOOT, 9);
  const top = height - FOOT;
  const middle = width / 2;
  const foot =
    server === primary
      ? `M${middle - 13} ${top}h26l3 8h22v6h-76v-6h22z`
      : `M0 ${top + 2}h${middle - 16}l3 4h26l3-4H${width}v5q0 6-8 6H8q-8 0-8-6z`;
  return [
    { d: foot, hue: "grey", share: 0.75 },
    { d: screen, hue: "grey", share: 0.22 },
    { d: screen, hue: "grey", weight: 1.5 },
  ];
}

/** Draws a card in pencil, or in ink once it is committed. */
export function card(server: string, { width, height }: Area, isInked: boolean): MarkList<IllustrationPart> {
  const d = roundedRect(1, 1, width - 2, height - 2, 5);
  const hue = hueOf(server);
  return [
    { key: "fill", d, hue, share: isInked ? 1 : 0.13 },
    { key: "rim", d, hue, weight: 1.6, dotted: !isInked },
  ];
}
