// One region's busiest links as ranked bars, which shows in close-up what a contender has learned.
import * as kit from "../chart-kit";
import { contenderHues } from "./bench";
import { isFaulty, type MapScene } from "./bench-map";
import { regionIndex } from "./settings";

const FOLLOWED = "Virginia";
const ROWS_MIN = 3;
const ROWS_MAX = 7;
/** The share of all calls at which a bar is full. */
const FULL_SHARE = 0.025;

/** Draws nothing if `box` is too low. */
export function partnerBars(box: kit.Box, { contender, calls, conditions }: MapScene, size: number): kit.Marks {
  const pitch = size + 3;
  const count = Math.min(Math.floor(box.height / pitch) - 1, ROWS_MAX);
  if (count < ROWS_MIN) return undefined;
  const home = regionIndex(FOLLOWED);
  const links = calls
    .filter(({ from, to }) => (from === home) !== (to === home))
    .toSorted((one, other) => other.share - one.share)
    .slice(0, count);
  const indent = 5.4 * size;
  const rows = links.map((link, nth) => {
    const y = box.y + (nth + 1.5) * pitch;
    const isSlow = isFaulty(conditions, link);
    const name = kit.cloudRegions[link.from + link.to - home]?.name ?? "";
    const width = (box.width - indent) * Math.min(link.share / FULL_SHARE, 1);
    return [
      kit.text({ x: box.x, y }, name, { size, colour: isSlow ? "red" : "ink" }),
      kit.rect(
        { x: box.x + indent, y: y - 4, width, height: 8 },
        { fill: isSlow ? "red" : contenderHues[contender], radius: 2 },
      ),
    ];
  });
  return [kit.text({ x: box.x, y: box.y + pitch / 2 }, `${FOLLOWED} talks most to`, { size, colour: "muted" }), rows];
}
