// The illustrations of the guide's story: islanders and their cups, the pot, the boat and the falling statue. Whatever
// stands for a drink takes that drink's tint.
import { draw, ellipse, type IllustrationMark, type IllustrationPart, type Mood } from "../lab-kit";

type Parts = readonly IllustrationPart[];

const dark = "#2a2233";
const white = "#fbf8f0";
const outline = "#8d8778";
const marble = "#dcd9d2";

const edged = (d: string, colour: `#${string}`): Parts => [
  { d, colour },
  { d, colour: outline, weight: 1.2 },
];

/** Moves parts that were drawn around the origin. */
const placed = (parts: Parts, x: number, y: number, scale = 1): Parts =>
  parts.map((part) =>
    "text" in part ? { ...part, x: x + part.x * scale, y: y + part.y * scale } : { ...part, x, y, scale },
  );

const skins = ["#f6c9a0", "#c98b5e", "#e2a878"] as const;
const hairs: readonly Parts[] = [
  [{ d: "M-16 4q0 24 16 25q16-1 16-25q-4 9-9 6q-7-4-14 0q-5 3-9-6z", colour: "#e4e1dc" }],
  [{ d: "M-17 2q-3-21 17-21t17 21q-3-9-7-11h-20q-4 2-7 11z", colour: "#3a2c28" }],
  [{ d: "M-20 20v-20q0-19 20-19t20 19v20h-6q3-16-2-28h-24q-5 12-2 28z", colour: "#7a3b1d" }],
  [
    {
      d: `${ellipse(-16, -3, 6)}${ellipse(-11, -12, 8)}${ellipse(0, -15, 8)}${ellipse(11, -12, 8)}${ellipse(16, -3, 6)}`,
      colour: dark,
    },
  ],
  [{ d: "M-19 10v-10q0-19 19-19t19 19v10h-4q1-12-3-17h-24q-4 5-3 17z", colour: "#d9a93c" }],
];
const expressions: Readonly<Record<Mood, Parts>> = {
  calm: [{ d: "M-4 11q4 1 8 0", colour: dark, weight: 1.8 }],
  glad: [{ d: "M-6 9q6 9 12 0z", colour: "#8c1d2f" }],
  sad: [{ d: "M-5 14q5-6 10 0M-10-3l5-2M10-3l-5-2", colour: dark, weight: 1.8 }],
  shocked: [
    { d: ellipse(0, 13, 4.2), colour: "#8c1d2f" },
    { d: "M-10-4q3-3 7-2M10-4q-3-3-7-2", colour: dark, weight: 1.7 },
  ],
};
const robe = "M-27 52q0-34 27-34t27 34z";

/** An islander's head and shoulders, around the middle of the face. It reaches 22 up, 52 down and 27 to each side. */
export const islander = (nth: number, mood: Mood): Parts => [
  ...edged(robe, white),
  { d: "M-17 24q12 18 42 20M-24 35q9 12 27 17", colour: "#c8442f", weight: 2.4 },
  { d: ellipse(0, 1, 17), colour: skins[nth % skins.length] },
  ...(hairs[nth % hairs.length] ?? []),
  { d: "M-18-6l3-5M-13-12l5-3M-4-16h3M18-6l-3-5M13-12l-5-3M4-16h-1", colour: "#3f9b4f", weight: 6 },
  { d: `${ellipse(-6, 2, 2)}${ellipse(6, 2, 2)}`, colour: dark },
  ...expressions[mood],
];

const emptySeat: Parts = [{ d: `M-27 52q0-30 19-33M27 52q0-30-19-33${ellipse(0, 1, 17)}`, weight: 1.6, dotted: true }];

/** A marble figure that has toppled from the right, and the stars of the islander beneath it. */
const fallingStatue: Parts = [
  ...edged("M58 52v-12h30v12z", marble),
  ...edged("M25-17q8-5 14 2l43 36-17 17-42-40q-4-8 2-15z", marble),
  { d: "M33-9l40 39M29-3l37 36", colour: outline, weight: 1 },
  ...edged("M34-14l14-9 4 4-11 11z", marble),
  ...edged(ellipse(17, -15, 9), marble),
  { d: "M-22-20l2 5 5 1-4 3 1 5-4-3-5 3 2-5-4-3 5-1zM-29 0l1 4 4 1-3 2v4l-3-2-4 2 2-4-3-2 4-1z", colour: "#f2b705" },
];

const bandage: Parts = edged("M-17-8l30-9 4 7-33 10z", white);

const saucer = "M-19 16h38";
const cupBody = "M-15-12h30q0 25-15 25t-15-25z";
const handle = "M14-7q11-1 9 7t-12 7";

/** A steaming cup around the origin, about 40 across, above the name of its drink. */
export const cup = (drink: string): Parts => [
  { d: cupBody, tint: drink },
  { d: `${cupBody}${handle}${saucer}`, tint: drink, weight: 2.4 },
  { d: "M-5-18q-5-5 0-9t0-9M5-18q-5-5 0-9t0-9", tint: drink, weight: 2 },
  { text: drink, tint: drink, x: 0, y: 28 },
];

interface Seat {
  readonly nth: number;
  readonly mood: Mood;
  readonly condition: "present" | "away" | "struck" | "bandaged";
  /** The result that the islander has been told, if any. */
  readonly drink: string | undefined;
  readonly description: string;
}

/** Draws an islander, who is served a cup once it has been told the result. */
export function seat(id: string, { nth, mood, condition, drink, description }: Seat): IllustrationMark {
  const bodies = {
    present: islander(nth, mood),
    away: emptySeat,
    struck: [...islander(nth, "sad"), ...fallingStatue],
    bandaged: [...islander(nth, mood), ...bandage],
  };
  const served = drink === undefined || condition === "struck" ? [] : placed(cup(drink), 98, 40);
  const isAlone = served.length === 0 && condition !== "struck";
  const parts = [...placed(bodies[condition], isAlone ? 66 : 36, 25), ...served];
  const concealed = placed(condition === "away" ? emptySeat : islander(nth, "calm"), 66, 25);
  return draw.illustration(id, { across: 132, down: 78, parts, concealed, description, width: 132 });
}

const pot = (drink: string | undefined): Parts => {
  const look = drink === undefined ? { opacity: 0.25 } : { tint: drink };
  return [
    { d: "M-13 15q-9-22 6-25h14q15 3 6 25zM-14 6q-9-2-11-15h5q2 7 7 6zM-6-12q6-8 12 0z", ...look },
    { d: "M16-5q10-1 8 8t-8 7", weight: 3, ...look },
  ];
};

const onePot = (drink: string | undefined, text: string): Parts => [
  ...placed(pot(drink), 60, 28, 1.55),
  { text, x: 60, y: 68, tint: drink },
];

function pots([first, second]: readonly string[]): Parts {
  if (first === undefined) return onePot(undefined, "no order");
  if (second === undefined) return onePot(first, first);
  const both = [...placed(pot(first), 30, 32, 1.15), ...placed(pot(second), 90, 32, 1.15)];
  return [...both, { text: "two pots!", x: 60, y: 68, tone: "bad" }];
}

/** Draws a pot for each drink that has been chosen. */
export const order = (id: string, drinks: readonly string[]): IllustrationMark =>
  draw.illustration(id, {
    across: 120,
    down: 78,
    width: 130,
    parts: pots(drinks),
    concealed: onePot(undefined, "?"),
    description: drinks.length === 0 ? "" : `The island has ordered ${drinks.join(" and ")}.`,
  });

const sea: Parts = [
  { d: "M0 35q7-5 14 0t14 0t14 0t14 0t14 0v13h-70z", colour: "#4f9fdc" },
  { d: "M8 43q4-3 8 0t8 0M44 43q4-3 8 0t8 0", colour: "#d6ecff", weight: 1.4 },
];

/** A boat whose sail is a letter. */
const afloat = (drink: string): Parts => [
  { d: "M35 20v8", colour: "#6b4226", weight: 2 },
  { d: "M21 1h28v20h-28z", tint: drink },
  { d: "M22 2l13 10 13-10", colour: white, weight: 1.6 },
  { d: "M11 26h48q-5 14-24 14t-24-14z", colour: "#b5622b" },
];

const sinking = (drink: string): Parts => [
  { d: "M38 20l21 9-6 15-21-9z", tint: drink },
  { d: "M38 21l7 11 13-3", colour: white, weight: 1.4 },
  { d: "M16 8l22 36h-19q-9-16-3-36z", colour: "#b5622b" },
  { d: `${ellipse(50, 14, 2.4)}${ellipse(56, 7, 1.7)}`, colour: "#4f9fdc", weight: 1.2 },
];

export type Voyage = "at sea" | "sunk";

/** Draws a request to vote for a drink as the boat that carries it. */
export function boat(id: string, drink: string, voyage: Voyage): IllustrationMark {
  const caption = { text: voyage, x: 104, y: 24 };
  const parts = [...(voyage === "sunk" ? sinking : afloat)(drink), ...sea, caption];
  const description = `The request to vote for ${drink} is ${voyage}.`;
  return draw.illustration(id, { across: 136, down: 48, parts, description });
}
