// The illustrations on the ring: the arcs that nodes own, and the person who is looking for a song.
import { draw, ellipse, type IllustrationHue, type IllustrationPart, type Pin } from "../lab-kit";

/** An arc between two places on the ring, in turns. */
export interface Band {
  readonly id: string;
  readonly from: number;
  readonly to: number;
  readonly hue: IllustrationHue;
  /** Marks the arc on which the key lies. */
  readonly hasKey: boolean;
  /** The inner and outer edges, as shares of the ring's radius. */
  readonly radii: readonly [number, number];
}

/** The backdrop is a square around the ring, whose sides are this many radii from the centre. */
const REACH = 1.3;
const RADIUS = 100;

/** Returns a place as shares of the ring's width and height. */
export const placeOnRing = (turn: number, radius: number): readonly [number, number] => [
  0.5 + (radius * Math.sin(2 * Math.PI * turn)) / 2,
  0.5 - (radius * Math.cos(2 * Math.PI * turn)) / 2,
];

const SIDE = 2 * REACH * RADIUS;
const point = (turn: number, radius: number): string =>
  placeOnRing(turn, radius / REACH)
    .map((share) => (share * SIDE).toFixed(1))
    .join(" ");

function bandPath({ from, to, radii: [inner, outer] }: Band): string {
  const end = to > from ? to : to + 1;
  // Each edge is drawn in two halves, because one SVG arc cannot make a full turn.
  const edge = (radius: number, sweep: 0 | 1, last: number): string =>
    [(from + end) / 2, last]
      .map((turn) => `A${radius * RADIUS} ${radius * RADIUS} 0 0 ${sweep} ${point(turn, radius)}`)
      .join("");
  return `M${point(from, outer)}${edge(outer, 1, end)}L${point(end, inner)}${edge(inner, 0, from)}z`;
}

/** Each band ends in a round head, on which its owner stands. A needle marks the key's place. */
export function bandsPin(bands: readonly Band[], keyTurn: number | undefined, description: string): Pin {
  const look = ({ hue, hasKey }: Band) => ({ hue, share: hasKey ? 0.5 : 0.24 });
  const heads = bands.map((band): IllustrationPart => {
    const [across, down] = placeOnRing(band.to, 1 / REACH);
    return { key: `${band.id} head`, d: ellipse(0, 0, 18), x: across * SIDE, y: down * SIDE, ...look(band) };
  });
  const needle = keyTurn !== undefined && {
    key: "needle",
    d: `M${point(keyTurn, 0.86)}L${point(keyTurn, 1.3)}`,
    tint: "key",
    weight: 2.2,
  };
  const parts = [...bands.map((band) => ({ key: band.id, d: bandPath(band), ...look(band) })), ...heads, needle];
  const corner = REACH * Math.SQRT2;
  const art = draw.illustration("arcs", { across: SIDE, down: SIDE, parts, description, backdrop: true });
  return draw.pin([7 / 8, 3 / 8], [corner, corner], art);
}

/** Draws a listener beside the record that she wants. It has a question mark unless she is glad to have it. */
export function listener(mood: "calm" | "glad" | "sad", description: string) {
  const hasSong = mood === "glad";
  const record = { x: 62, y: 21 };
  const note = "M1.5 3.5v-8l4 1.5M1.5 3.5a2 1.6 0 1 0 0 .01";
  const parts: readonly IllustrationPart[] = [
    { face: "long hair", mood, x: 20, y: 21, size: 38 },
    { ...record, d: ellipse(0, 0, 19), colour: "#33343a" },
    {
      ...record,
      d: `${ellipse(0, 0, 19)}${ellipse(0, 0, 15.5)}${ellipse(0, 0, 12.5)}`,
      colour: "#85868f",
      weight: 0.7,
    },
    { ...record, d: ellipse(0, 0, 9.5), tint: "key" },
    hasSong ? { ...record, d: note, hue: "paper", weight: 1.7 } : { ...record, text: "?", hue: "paper", size: 15 },
  ];
  return draw.illustration("listener", { across: 82, down: 42, width: 104, height: 53, parts, description });
}
