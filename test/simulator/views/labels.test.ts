// Label placement, the gaps that lines leave for text, and the segment-box test against dense sampling.
import { describe, expect, it } from "vitest";
import { keyedRandom, uniformIndex, randomPurpose } from "#simulator/kernel/random";
import { type Box, straightCurve } from "#simulator/views/draw/geometry";
import { placeLabel, spaceAmong } from "#simulator/views/draw/labels";
import { type Segment, segmentCrossesBox } from "#simulator/views/draw/segments";
import { breakLines } from "#simulator/views/diagram/board/line-gaps";
import { arrow, box, line, text } from "#simulator/views/diagram/shapes";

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

describe("placeLabel", () => {
  const spotAt = (x: number, cost = 0) => ({ x, y: 0, width: 20, height: 10, cost });

  it("gives each label the cheapest free spot, and leaves out the one for which none is left", () => {
    const space = spaceAmong([]);
    const spots = [spotAt(50, 1), spotAt(0), spotAt(10)];
    expect([1, 2, 3].map(() => placeLabel(spots, space)?.x)).toEqual([0, 50, undefined]);
  });

  it("covers something that is not text only if it has to, and never leaves its bounds", () => {
    const space = { occupied: [{ rect: spotAt(0), cost: 0.5 }], bounds: { x: 0, y: 0, width: 120, height: 20 } };
    const spots = [spotAt(90), spotAt(0), spotAt(40, 1)];
    expect([1, 2, 3].map(() => placeLabel(spots, space)?.x)).toEqual([40, 0, undefined]);
  });
});

describe("breakLines", () => {
  const word = text("word", { x: 50, y: 50 }, "commit", { size: 10 });
  const look = { paint: "line", weight: 1 } as const;

  it("leaves a gap for a text, and keeps the arrow's head", () => {
    const [shaft, head] = breakLines([arrow("a", straightCurve({ x: 50, y: 0 }, { x: 50, y: 90 }), look), word]);
    expect(shaft).toMatchObject({ key: "a", d: "M50 0L50 15L50 30L50 43M50 57L50 60L50 75L50 90" });
    expect(head).toMatchObject({ head: true, to: { x: 50, y: 90 } });
  });

  it("opens a ring that runs through a text, but not one around it", () => {
    const rings = [70, 50].map((y) => box("ring", { x: 50, y, width: 80, height: 40 }, 4, look));
    expect(breakLines([...rings, word]).map(({ kind }) => kind)).toEqual(["path", "box", "text"]);
  });

  it("keeps a line that strikes a text out", () => {
    const shapes = [line("strike", { x: 32, y: 50 }, { x: 68, y: 50 }, look), word];
    expect(breakLines(shapes)).toEqual(shapes);
  });
});
