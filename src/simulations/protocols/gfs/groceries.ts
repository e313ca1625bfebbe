// The shopping list's illustrations.
import { draw, type IllustrationMark, type IllustrationPath } from "../lab-kit";

/** Each fills a square of 24 units. */
const groceries: Readonly<Record<string, readonly IllustrationPath[]>> = {
  apples: [
    { d: "M12 7C7 3 2 7 2 13c0 6 4 11 7 10q3-1 6 0c3 1 7-4 7-10 0-6-5-10-10-6z", colour: "#d9443a" },
    { d: "M12 7q0-4-2-6", colour: "#7a4a24", weight: 1.5 },
    { d: "M13 5q1-5 7-4-1 5-7 4z", colour: "#56a14a" },
    { d: "M5.5 13q0-3 2.5-4", colour: "#f6b3ab", weight: 1.5 },
  ],
  bread: [
    { d: "M1 15C1 8 6 5 12 5s11 3 11 10v3q0 2-2 2H3q-2 0-2-2z", colour: "#c98a3f" },
    { d: "M1 16h22v2q0 2-2 2H3q-2 0-2-2z", colour: "#e8bd7c" },
    { d: "M6 13l2-4M11 12.5l2-4.5M16 13l2-4", colour: "#f7e3bb", weight: 1.6 },
  ],
};

export const groceryAt = (name: string, x: number, y: number, size: number): readonly IllustrationPath[] =>
  (groceries[name] ?? []).map((part) => ({ ...part, x, y, scale: size / 24 }));

/** Returns a record's illustration, if it has one. The cell beside it has its words. */
export function grocery(id: string, name: string): IllustrationMark | undefined {
  const parts = groceries[name];
  return parts && draw.illustration(id, { across: 24, down: 24, parts, description: "" });
}

const teeth = "l5 5 5-5".repeat(10);

/** The lower edge of a piece of till roll. It is so flat that only the width of its place limits its size. */
export const tornEdge = (id: string): IllustrationMark =>
  draw.illustration(id, {
    across: 100,
    down: 10,
    parts: [
      { d: `M0 0v6${teeth}V0z`, hue: "paper" },
      { d: `M0 0v6${teeth}V0`, hue: "faint", weight: 1 },
    ],
    description: "",
  });
