// The axis routine that boards, charts and figures share.
import { expect, it } from "vitest";
import { type Axis, drawAxis, tickLabels, ticksAt } from "#simulator/views/draw/axis";
import { flattenMarks, textBox } from "#simulator/views/draw/marks";

const axisAt = (...positions: readonly number[]): Axis => ({
  side: "bottom",
  edge: 100,
  ticks: ticksAt(positions, (at) => at),
});
const labelsOf = (...options: Parameters<typeof tickLabels>): readonly string[] =>
  tickLabels(...options).map(({ text }) => text);

it("omits a label that would touch an earlier one, but keeps its rule", () => {
  const axis: Axis = { ...axisAt(50, 30, 90), rules: { to: 0, stroke: "faint" } };
  expect(labelsOf(axis)).toEqual(["50", "90"]);
  const rules = flattenMarks(drawAxis(axis)).flatMap((mark) => (mark.kind === "path" ? mark.d : []));
  expect(rules).toEqual(["M50 100L50 0", "M30 100L30 0", "M90 100L90 0"]);
});

it("lets a label appear where its neighbour was ruled out", () => {
  expect(labelsOf(axisAt(50, 30), ({ x }) => x < 40)).toEqual(["30"]);
});

it("shifts the outer labels into the range", () => {
  const [first, last] = tickLabels({ ...axisAt(0, 200), within: [0, 200] }).map(textBox);
  expect(first!.x).toBeCloseTo(0);
  expect(last!.x + last!.width).toBeCloseTo(200);
});

it("omits repeated labels only on request", () => {
  const axis = {
    ...axisAt(),
    ticks: ticksAt(
      [0, 50],
      (at) => at,
      () => "1 s",
    ),
  };
  expect([labelsOf(axis), labelsOf({ ...axis, distinct: true })]).toEqual([["1 s", "1 s"], ["1 s"]]);
});

it.each([
  ["left", { x: 94, y: 40, align: "end" }],
  ["top", { x: 40, y: 88, align: "middle" }],
  ["bottom", { x: 40, y: 112, align: "middle" }],
] as const)("puts labels outside the %s edge", (side, place) => {
  expect(tickLabels({ ...axisAt(40), side, size: 12 })).toMatchObject([place]);
});
