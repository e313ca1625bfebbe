// The people and the scoreboards.
import { draw, ellipse, type Face, type IllustrationMark, type Mood } from "../lab-kit";
import { score, type Who } from "./state";

export const faces: Readonly<Record<Who, Face>> = { Ann: "long hair", Ben: "short hair", Cat: "curls" };

/** Draws the head of a client's lane. */
export const portrait = (name: string, face: Face, mood: Mood): IllustrationMark =>
  draw.illustration(`${name} heading`, {
    across: 84,
    down: 46,
    description: `${name}.`,
    parts: [
      { face, mood, x: 20, y: 23, size: 38 },
      { text: name, x: 45, y: 23, size: 18, align: "start" },
    ],
  });

const BALL = ellipse(0, 0, 9);
const PATCHES = "M0-4l3.8 2.8-1.4 4.4h-4.8l-1.4-4.4zM-3-8.5h6l-3 2zM8.8-1.5l-1.8 6-1-3.5zM-8.8-1.5l1.8 6 1-3.5z";

/** Draws a replica as a stadium's scoreboard. */
export function scoreboard(city: string, goals: number): IllustrationMark {
  const plate = (digit: number, x: number) =>
    [
      { d: `M${x - 19} 27h38v35h-38z`, tint: score(goals) },
      { text: String(digit), x, y: 45, size: 30, hue: "paper" },
    ] as const;
  return draw.illustration(city, {
    across: 150,
    down: 78,
    description: `${score(goals)} in ${city}.`,
    parts: [
      { d: "M32 66h7v12h-7zM111 66h7v12h-7z", hue: "grey" },
      { d: "M7 0h136q7 0 7 7v55q0 7-7 7H7q-7 0-7-7V7q0-7 7-7z", hue: "grey", share: 0.3 },
      { text: city, x: 75, y: 14, size: 18 },
      ...plate(goals, 40),
      ...plate(0, 110),
      { d: BALL, x: 75, y: 45, scale: 1.15, colour: "#ffffff" },
      { d: PATCHES, x: 75, y: 45, scale: 1.15, colour: "#33302e" },
    ],
  });
}
