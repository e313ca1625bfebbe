// Checks the segment-box intersection test used for arrow labels against dense sampling of the segment.
import { describe, expect, it } from "vitest";
import { keyedRandom, uniformIndex, randomPurpose } from "../../../src/kernel/random";
import type { Box } from "../../../src/views/draw/geometry";
import { type Segment, segmentCrossesBox } from "../../../src/views/draw/labels";

const POINTS = 4000;

const some = (seed: number, place: number, below: number): number =>
  uniformIndex(keyedRandom(seed, randomPurpose.pick, place), below);

/** Returns whether any sampled point of the segment lies in the box. */
function seen({ x1, y1, x2, y2 }: Segment, { x, y, width, height }: Box): boolean {
  return Array.from({ length: POINTS + 1 }, (_, at) => at / POINTS).some((share) => {
    const px = x1 + (x2 - x1) * share;
    const py = y1 + (y2 - y1) * share;
    return px >= x && px <= x + width && py >= y && py <= y + height;
  });
}

describe("crosses", () => {
  it("agrees with point sampling on whether a segment intersects a box", () => {
    const verdicts = Array.from({ length: 300 }, (_, seed) => {
      const line = { x1: some(seed, 0, 21), y1: some(seed, 1, 21), x2: some(seed, 2, 21), y2: some(seed, 3, 21) };
      const box = {
        x: some(seed, 4, 21),
        y: some(seed, 5, 21),
        width: 1 + some(seed, 6, 8),
        height: 1 + some(seed, 7, 8),
      };
      const inner = { x: box.x + 0.05, y: box.y + 0.05, width: box.width - 0.1, height: box.height - 0.1 };
      if (seen(line, inner)) expect(segmentCrossesBox(line, box), `seed ${seed}`).toBe(true);
      if (!seen(line, box)) expect(segmentCrossesBox(line, inner), `seed ${seed}`).toBe(false);
      return segmentCrossesBox(line, box);
    });
    expect(verdicts.filter(Boolean).length).toBeGreaterThan(50);
    expect(verdicts.filter((verdict) => !verdict).length).toBeGreaterThan(50);
  });
});
