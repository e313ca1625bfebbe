import { expect, it } from "vitest";
import { bands, columns } from "#simulator/views/draw/bands";

const area = { x: 10, y: 20, width: 210, height: 110 };

it("shares out the height that the gaps leave", () => {
  expect(bands(area, { head: 1, body: 3 }, 10)).toEqual({
    head: { x: 10, y: 20, width: 210, height: 25 },
    body: { x: 10, y: 55, width: 210, height: 75 },
  });
});

it("shares out the width in the same way", () => {
  expect(columns(area, { names: 1, logs: 3 }, 10).logs).toEqual({ x: 70, y: 20, width: 150, height: 110 });
});
