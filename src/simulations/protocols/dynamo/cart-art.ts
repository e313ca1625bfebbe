// A shopping cart with its items.
import { ellipse, type IllustrationHue, type IllustrationPath } from "../lab-kit";

type Art = readonly IllustrationPath[];

const cupArt = (colour: `#${string}`, inside: `#${string}`): Art => [
  { d: "M-15-38h23v31q0 7-7 7h-9q-7 0-7-7z", colour },
  { d: "M8-32c11-1 11 17 0 16", colour, weight: 3.6 },
  { d: "M-15-38q11.5-7 23 0q-11.5 7-23 0z", colour: inside },
  { d: "M-15-29h23v4h-23z", colour: "#fdf3ef" },
];

/** Each item stands on the origin, and is about 30 across. Its first path is its silhouette, and has no arcs. */
const itemArt: Readonly<Record<string, Art>> = {
  book: [
    { d: "M-15-3v-42q0-3 3-3h27v48h-27q-3 0-3-3z", colour: "#7a4fc0" },
    { d: "M-15-3v-42q0-3 3-3h3v48h-3q-3 0-3-3z", colour: "#54328f" },
    { d: "M-11-46h26v4h-26a2 2 0 0 1 0-4zM-4-36h15v11h-15z", colour: "#fbf4e4" },
    { d: "M-1-32.5h9M-1-28.5h6", colour: "#54328f", weight: 1.3 },
  ],
  lamp: [
    { d: "M-9-58h18l8 25h-14.5v6q11 14 5 27h-15q-6-13 5-27v-6h-14.5z", colour: "#14909c" },
    { d: "M-9.3-58.3h18.6l8.2 25.6h-35z", colour: "#ffc933" },
    { d: "M3-58.3h6.3l8.2 25.6h-11z", colour: "#f0a500" },
    { d: "M10-32v6", colour: "#b07a00", weight: 1.4 },
  ],
  pen: [
    { d: "M-5 0v-39l5-17 5 17v39z", colour: "#2b66c9" },
    { d: "M-3.5-38l-2-6 5.5-13 5.5 13-2 6z", colour: "#e0b040" },
    { d: "M-5-39h10v6h-10zM-.5-54h1v10h-1z", colour: "#1c2b4a" },
    { d: "M-2-29v24", colour: "#a9c7f7", weight: 1.4 },
  ],
  cup: cupArt("#e0568c", "#9c2c59"),
  mug: cupArt("#3f9d5c", "#22603a"),
  hat: [
    { d: "M-10-50h20v26h7v6h-34v-6h7z", colour: "#66707d" },
    { d: "M-10-31h20v6h-20z", colour: "#d8483c" },
  ],
  map: [
    { d: "M-15-46l10 4 10-4 10 4v42l-10-4-10 4-10-4z", colour: "#8fcf9a" },
    { d: "M-5-42l10-4v42l-10 4z", colour: "#63b0d8" },
    { d: "M-11-24q8-14 13-5t9-6", colour: "#d8483c", weight: 2 },
  ],
};
/** Any other item comes in a box. */
const boxArt: Art = [
  { d: "M-13-38h26v38h-26z", colour: "#d9a566" },
  { d: "M-3-38h6v14h-6z", colour: "#faebcf" },
];

interface CartLook {
  readonly x: number;
  readonly y: number;
  /** The width that the cart may fill. */
  readonly room: number;
  readonly scaleMax?: number;
  /** The items that it lacks, each of which leaves a dotted gap. */
  readonly missing?: readonly string[];
  readonly gapHue?: IllustrationHue;
  readonly opacity?: number;
}

const PITCH = 34;
const shelfOrder = Object.keys(itemArt);

function gapOf(item: string, hue: IllustrationHue, at: IllustrationPath & { readonly scale: number }): Art {
  const d = (itemArt[item] ?? boxArt)[0]?.d ?? "";
  // Dots have a fixed pitch, so the outline is drawn at twice its size and scaled down.
  const doubled = d.replaceAll(/\d*\.?\d+/g, (length) => `${Number(length) * 2}`);
  return [
    { ...at, d, hue, share: 0.1 },
    { ...at, d: doubled, scale: at.scale / 2, hue, weight: 3, dotted: true },
  ];
}

/** Draws a cart around a point. At full size, one with two items is about 104 across and 80 high. */
export function cart(key: string, items: readonly string[], look: CartLook): Art {
  const { room, scaleMax = 1, missing = [], gapHue = "grey", opacity } = look;
  const places = [...new Set([...items, ...missing])].toSorted((a, b) => shelfOrder.indexOf(a) - shelfOrder.indexOf(b));
  const count = Math.max(places.length, 2);
  const half = (count * PITCH) / 2 + 3;
  const scale = Math.min(room / (2 * half + 26), scaleMax);
  const at = { x: look.x + 5 * scale, y: look.y + 18 * scale, scale, opacity };
  const contents = places.flatMap((item, place): Art => {
    const spot = { ...at, d: "", x: at.x + (place - (count - 1) / 2) * PITCH * scale };
    const isThere = items.includes(item);
    const art = isThere ? (itemArt[item] ?? boxArt).map((path) => ({ ...spot, ...path })) : gapOf(item, gapHue, spot);
    return art.map((path, nth) => ({ ...path, key: `${key} ${item} ${isThere ? "part" : "gap"} ${nth}` }));
  });
  const wires = Array.from({ length: count * 3 - 1 }, (_, nth) => {
    const share = (2 * (nth + 1)) / (count * 3) - 1;
    return `M${share * (half + 5)} -17L${share * (half - 1)} 2`;
  });
  const frame = `M${-half - 16} -29h7l9 31H${half - 1}l6-19H${-half - 5}M${-half} 2q-6 8 2 9H${half - 3}`;
  return [
    ...contents,
    { ...at, key: `${key} wires`, d: `${wires.join("")}M${-half - 2} -7.5H${half + 2}`, colour: "#9aa3ad", weight: 1 },
    { ...at, key: `${key} frame`, d: frame, hue: "muted", weight: 2.6 },
    { ...at, key: `${key} wheels`, d: ellipse(9 - half, 18, 4.5) + ellipse(half - 11, 18, 4.5), hue: "ink" },
  ];
}
