// Both replicas' hashes on one tree, above the carts. Clicking a cart makes C's copy stale, or repairs it.
import * as kit from "../chart-kit";
import type { Settings } from "./gossip";
import { annsCart, buildTrees, countComparisons, differs, findStale, type HashPair, owners } from "./merkle";

const levels = Math.log2(owners.length) + 1;
const shownDigits = 3;

/** A move is the index of a cart. */
const toggle = (stale: readonly number[], cart: number): readonly number[] =>
  stale.includes(cart) ? stale.filter((other) => other !== cart) : [...stale, cart];

function boxOf({ first, count }: HashPair, area: kit.Box, size: number): kit.Box {
  const column = area.width / owners.length;
  const width = Math.min(column * count - 4, size * 4.6);
  const height = size * 3.2;
  const y = area.y + (area.height - height) * (1 - Math.log2(count) / (levels - 1));
  return { x: area.x + (first + count / 2) * column - width / 2, y, width, height };
}

function drawTree(pair: HashPair, isCompared: boolean, area: kit.Box, size: number): kit.Marks {
  const box = boxOf(pair, area, size);
  const x = box.x + box.width / 2;
  const hue = differs(pair) ? "orange" : "blue";
  const style = { size, align: "middle", bold: differs(pair), colour: isCompared ? "ink" : "muted" } as const;
  return [
    pair.children.map((child) => {
      const below = boxOf(child, area, size);
      return [
        kit.line(
          { x, y: box.y + box.height },
          { x: below.x + below.width / 2, y: below.y },
          differs(child) ? { stroke: "orange", weight: 3 } : { stroke: differs(pair) ? "blue" : "faint" },
        ),
        drawTree(child, differs(pair), area, size),
      ];
    }),
    kit.rect(
      box,
      isCompared ? { fill: kit.pale(hue, 0.2), stroke: hue, radius: 5 } : { stroke: "grey", dash: [3, 3], radius: 5 },
    ),
    Object.entries({ A: pair.atA, C: pair.atC }).map(([replica, hash], row) => {
      const digits = hash.slice(0, shownDigits);
      const words = box.width > size * 4 ? `${replica}: ${digits}` : digits;
      return kit.text({ x, y: box.y + size * (1 + 1.25 * row) }, words, style);
    }),
    isCompared &&
      pair.count > 1 &&
      kit.text({ x: box.x + box.width + 2, y: box.y + box.height / 2 }, differs(pair) ? "≠" : "=", {
        size: size + 2,
        bold: true,
        colour: hue,
      }),
  ];
}

function drawCarts(stale: readonly number[], area: kit.Box, size: number): kit.Marks {
  const column = area.width / owners.length;
  return owners.map((owner, cart) => {
    const box = { ...area, x: area.x + cart * column + 2, width: column - 4 };
    const x = box.x + box.width / 2;
    const y = box.y + box.height / 2;
    const isStale = stale.includes(cart);
    const colour = isStale ? "paper" : "ink";
    return [
      kit.rect(box, { fill: isStale ? "orange" : "paper", stroke: "orange", weight: 1.5, radius: 10 }),
      kit.path("M-12-18h4l4 12h12l3-9h-18M-3-2h1M6-2h1", { x, y, stroke: colour, weight: 2 }),
      kit.text({ x, y: y + 12 }, owner, { size, colour, bold: true, align: "middle" }),
      kit.target(owner, box, isStale ? `Repair ${owner}'s cart at C` : `Make ${owner}'s cart stale at C`, `${cart}`),
    ];
  });
}

function describe(root: HashPair): string {
  if (!differs(root)) return "The roots match, so one comparison clears every cart.";
  const stale = findStale(root).map((cart) => `${owners[cart]}'s`);
  const carts = stale.length === 1 ? `only ${stale.join()} cart` : `${stale.length} carts`;
  return `A and C compare ${countComparisons(root)} pairs of hashes, and A sends ${carts}.`;
}

export const merklePicture = kit.definePicture<Settings, HashPair>({
  isFluid: true,
  ignoresSettings: true,
  compute: (_settings, _seed, { text }) => buildTrees(text.split("").map(Number).reduce(toggle, [annsCart])),
  headline: (root) => kit.rich`${describe(root)}`,
  draw(root, view) {
    const size = kit.fontSizes(view).small;
    const page = { x: 0, y: 2, width: view.width, height: Math.min(view.height - 2, 500) };
    const { tree, carts, legend } = kit.board.bands(page, { tree: 10, carts: 2, legend: 1 }, 8);
    return [
      drawTree(root, true, tree, size),
      drawCarts(findStale(root), carts, size),
      kit.text({ x: legend.width / 2, y: legend.y + legend.height / 2 }, "Dashed hashes are never compared.", {
        size,
        colour: "muted",
        align: "middle",
      }),
    ];
  },
  describe: (root) => `Replicas A and C each keep a tree of hashes over ${owners.length} carts. ${describe(root)}`,
  table: (root) => ({
    columns: ["Cart", "Copy at C"],
    rows: owners.map((owner, cart) => [owner, findStale(root).includes(cart) ? "stale" : "current"]),
  }),
});
