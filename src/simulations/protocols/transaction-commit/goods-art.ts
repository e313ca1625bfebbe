// An order slip, a banknote and a parcel. A yes vote chains each of them up, and other customers then queue behind it.
import {
  draw,
  ellipse,
  type IllustrationHue,
  type IllustrationPart,
  type IllustrationPath,
  type Mark,
  type NodeId,
} from "../lab-kit";
import type { Stake } from "./stakes";

type Art = readonly IllustrationPath[];

const slip = `M-35-42h70v86${"l-5-5-5 5".repeat(7)}z`;
const note = "M-60-32h120v64h-120z";
const ticket = "M-54-28h108v18a10 10 0 0 0 0 20v18h-108v-18a10 10 0 0 0 0-20z";

/** Each is centred on the origin. `reach` is half its width. */
const goodsArt: Readonly<
  Record<Stake["name"], { readonly reach: number; readonly outline: string; readonly art: Art }>
> = {
  order: {
    reach: 35,
    outline: slip,
    art: [
      { d: slip, colour: "#fffdf6" },
      { d: slip, colour: "#a39d8c", weight: 1.3 },
      { d: "M-35.6-42.6h71.2v23h-71.2z", colour: "#2f5d8f" },
      { d: "M-11-37h4l3 9h11l2.5-7h-15.5M-2-24v.1M6-24v.1", colour: "#ffffff", weight: 2 },
      { d: "M-25-10h28M15-10h10M-25-1h20M15-1h10M-25 8h25M15 8h10", colour: "#b9b3a3", weight: 3 },
      { d: "M-26 17h52", colour: "#59554a", weight: 1 },
      { d: "M-25 27h15M10 27h15", colour: "#59554a", weight: 4 },
    ],
  },
  money: {
    reach: 60,
    outline: note,
    art: [
      { d: "M-62-27l116-13 7 63-116 13z", colour: "#7fb58c" },
      { d: note, colour: "#bfe3c4" },
      {
        d: `${note}M-45-25h90a8 8 0 0 0 8 8v34a8 8 0 0 0-8 8h-90a8 8 0 0 0-8-8v-34a8 8 0 0 0 8-8z`,
        colour: "#3f8556",
        weight: 1.3,
      },
      { d: `${ellipse(0, 0, 20)}${ellipse(-37, 0, 4)}${ellipse(37, 0, 4)}`, colour: "#3f8556" },
      { d: "M8-8a9.5 11 0 1 0 0 16M-12-2.8h14M-12 2.8h12", colour: "#f1faf2", weight: 2.8 },
    ],
  },
  parcel: {
    reach: 48,
    outline: "M-48-20l22-20h74v62l-22 20h-74zh74l22-20M26-20v62",
    art: [
      { d: "M-48-20h74v62h-74z", colour: "#d9a566" },
      { d: "M26-20l22-20v62l-22 20z", colour: "#b37f43" },
      { d: "M-48-20l22-20h74l-22 20z", colour: "#ebc48f" },
      { d: "M-19-20l22-20h16l-22 20v20l-4-3-4 3-4-3-4 3z", colour: "#faebcf" },
      { d: "M-41 17h28v18h-28z", colour: "#fffdf6" },
      { d: "M-37 23h20M-37 29h12M10 34v-12m-3 3l3-3 3 3M19 34v-12m-3 3l3-3 3 3", colour: "#6b4a22", weight: 1.5 },
    ],
  },
  voucher: {
    reach: 54,
    outline: ticket,
    art: [
      { d: ticket, colour: "#e58aa8" },
      { d: `${ellipse(-10, -9, 4)}${ellipse(10, 9, 4)}M11-14l-22 28M30-22v44`, colour: "#fff4f8", weight: 2.4 },
    ],
  },
};

/** Returns a chain that sags from one edge of the goods to the other. */
function chain(reach: number): Art {
  const count = Math.round(reach / 6.5);
  const links = Array.from({ length: count }, (_, at) => {
    const x = ((2 * at + 1) / count - 1) * (reach + 1);
    const y = 8 - 14 * (x / reach) ** 2;
    const slope = Math.atan((-28 * x) / reach ** 2);
    const dx = 4.6 * Math.cos(slope);
    const dy = 4.6 * Math.sin(slope);
    const half = (side: number): string =>
      `l${2 * side * dx} ${2 * side * dy}a3.7 3.7 0 0 1 ${-1.6 * side * dy} ${1.6 * side * dx}`;
    return `M${x - dx + 0.8 * dy} ${y - dy - 0.8 * dx}${half(1)}${half(-1)}`;
  });
  return [
    { d: links.join(""), colour: "#e8ebef", weight: 4 },
    { d: links.join(""), colour: "#4f5763", weight: 2.3 },
  ];
}

const shackle = "M-10 24v-8a10 10 0 0 1 20 0v9";
const lockBody = "M-14 21h28q4 0 4 4v21q0 4-4 4h-28q-4 0-4-4v-21q0-4 4-4z";
const padlock: Art = [
  { d: shackle, colour: "#e8ebef", weight: 7 },
  { d: shackle, colour: "#3a414b", weight: 4.6 },
  { d: lockBody, colour: "#f0ab00" },
  { d: lockBody, colour: "#8a6100", weight: 1.2 },
  { d: `${ellipse(0, 32, 4)}M-1.5 33l-1 10h5l-1-10z`, colour: "#4a3400" },
];

const stamp = (hue: IllustrationHue, sign: string): Art => [
  { d: ellipse(40, 28, 20), hue: "paper" },
  { d: ellipse(40, 28, 17.5), hue },
  { d: sign, hue: "paper", weight: 3.6 },
];

function overlayOf({ name, state, isSplit }: Stake): Art {
  switch (state) {
    case "working":
      return [];
    case "prepared":
      return [...chain(goodsArt[name].reach), ...padlock];
    case "committed":
      return isSplit ? stamp("red", "M40 20v10m0 6v.1") : stamp("green", "M32 28.5l6 6 10-12");
    case "aborted":
      return stamp("muted", "M32 24h11a6 6 0 0 1 0 12h-7M36 19l-5 5 5 5");
    case "refused":
      return stamp("muted", "M34 22l12 12m0-12l-12 12");
  }
}

const shortCaptions = { working: "", prepared: "locked", committed: "done", aborted: "undone", refused: "refused" };

const ACROSS = 150;
const DOWN = 150;

const queue: readonly IllustrationPart[] = (["glasses", "bun", "short hair"] as const).map((face, at) => ({
  key: face,
  face,
  mood: "sad",
  x: 127 - 23 * at,
  y: 15 + at,
  size: 24 + 3 * at,
}));

/** `width` is its preferred width. */
export function goodsMark(node: NodeId, stake: Stake, width: number): Mark {
  const { name, state, caption, hasQueue, isSplit } = stake;
  const { art, outline } = goodsArt[name];
  const centre = { x: ACROSS / 2, y: hasQueue ? 74 : 66 };
  const body: Art = state === "refused" ? [{ d: outline, hue: "muted", weight: 2, dotted: true }] : art;
  const ink = state === "committed" ? "green" : "ink";
  const parts: readonly IllustrationPart[] = [
    ...(hasQueue ? [...queue, { key: "queue", text: "queue", short: "", x: 36, y: 17, size: 14, light: true }] : []),
    ...body.map((path, at) => ({ ...path, ...centre, key: `goods ${at}`, opacity: state === "aborted" ? 0.35 : 1 })),
    ...overlayOf(stake).map((path, at) => ({ ...path, ...centre, key: `${state} ${at}` })),
    {
      key: "caption",
      text: caption,
      short: shortCaptions[state],
      x: ACROSS / 2,
      y: 140,
      size: 14,
      hue: isSplit ? "red" : ink,
    },
  ];
  const size = { across: ACROSS, down: DOWN, width, height: (width * DOWN) / ACROSS };
  const description = `${node}: ${caption}${hasQueue ? ", with other customers queuing" : ""}.`;
  return draw.illustration(`${node} state`, { ...size, parts, description });
}
