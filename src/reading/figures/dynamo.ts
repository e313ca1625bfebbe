// Dynamo's background work: Merkle trees (§4.7) and gossip (§4.8).
import { arrow } from "../../views/draw/curves";
import { type Point, straightCurve } from "../../views/draw/geometry";
import { circle, type Marks, path, text } from "../../views/draw/marks";
import { card, figureWidth, label, outline, pen, type StaticFigure, tile } from "./figure";

const CARTS = 8;
const STALE_CART = 5;
const LEVELS = 4;

/** Draws one pair of hashes. A pair is compared only if its parents differed. */
function hashPair(level: number, at: number): Marks {
  const placeOf = (depth: number, index: number): Point => ({
    x: (figureWidth * (index + 0.5)) / 2 ** depth,
    y: 62 + 76 * depth,
  });
  const differsAt = (depth: number, index: number): boolean => STALE_CART >> (LEVELS - 1 - depth) === index;
  const here = placeOf(level, at);
  const parent = placeOf(level - 1, at >> 1);
  const differs = differsAt(level, at);
  const isCompared = level === 0 || differsAt(level - 1, at >> 1);
  const hue = differs ? "orange" : isCompared ? "blue" : undefined;
  return [
    level > 0 && path(`M${parent.x} ${parent.y + 15}L${here.x} ${here.y - 15}`, differs ? pen("orange", 2.5) : outline),
    card(here, 54, [differs ? "differ" : isCompared ? "same" : ""], hue),
  ];
}

export const merkleTreeFigure: StaticFigure = {
  height: 380,
  altText:
    "A tree of hashes over eight carts. The root hashes of replicas A and C differ. At each level one child matches and is skipped, and the other leads down to Ann's cart.",
  draw: () => [
    label({ x: 240, y: 18 }, "A and C compare their hashes, from the top", { align: "middle", size: 15, bold: true }),
    Array.from({ length: LEVELS }, (_, level) => Array.from({ length: 2 ** level }, (__, at) => hashPair(level, at))),
    label({ x: (figureWidth * (STALE_CART + 0.5)) / CARTS, y: 322 }, "Ann's cart", {
      align: "middle",
      bold: true,
      size: 14,
    }),
    label({ x: 240, y: 362 }, "One leaf for each cart. Empty boxes are never compared.", { align: "middle", size: 14 }),
  ],
};

const members = ["A", "B", "C", "D", "E", "F"] as const;
/** The exchanges of each second that carry the news, as indices into `members`. */
const rounds: readonly (readonly (readonly [from: number, to: number])[])[] = [
  [],
  [[0, 3]],
  [
    [0, 1],
    [3, 5],
  ],
  [
    [1, 4],
    [0, 2],
  ],
];

function gossipRound(round: number): Marks {
  const centre = { x: 120 + 240 * (round % 2), y: 118 + 206 * Math.floor(round / 2) };
  const placeOf = (at: number): Point => ({
    x: centre.x + 68 * Math.sin((at * Math.PI) / 3),
    y: centre.y - 64 * Math.cos((at * Math.PI) / 3),
  });
  const towards = (from: Point, to: Point): Point => {
    const share = 19 / Math.hypot(to.x - from.x, to.y - from.y);
    return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
  };
  const informed = new Set([0, ...rounds.slice(0, round + 1).flat(2)]);
  const title = round === 0 ? "A is told that F is joining" : `After ${round} s, ${informed.size} nodes know`;
  return [
    label({ x: centre.x, y: centre.y - 98 }, title, { align: "middle", size: 15, bold: true }),
    members.map((name, at) => [
      circle(placeOf(at), 16, informed.has(at) ? tile("purple") : outline),
      text(placeOf(at), name, { align: "middle", size: 14, bold: informed.has(at) }),
    ]),
    rounds[round]?.map(([from, to]) =>
      arrow(straightCurve(towards(placeOf(from), placeOf(to)), towards(placeOf(to), placeOf(from))), pen("purple", 2)),
    ),
  ];
}

export const gossipFigure: StaticFigure = {
  height: 412,
  altText:
    "Six nodes gossip. At first only A knows that F is joining. Two nodes know after one second, four after two, and all six after three.",
  draw: () => rounds.map((_, round) => gossipRound(round)),
};
