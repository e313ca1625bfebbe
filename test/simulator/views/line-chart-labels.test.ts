// A line chart's labels stand by what they name.
import { expect, it } from "vitest";
import { flattenMarks, type Marks } from "#simulator/views/draw/marks";
import { labelCurves } from "#simulator/views/exhibits/line-chart-labels";

const plot = { bounds: { x: 200, y: 100, width: 400, height: 200 }, gap: undefined, axis: [], cursorX: undefined };
const level = (title: string, y: number) => ({ title, colour: undefined, path: [0, 400].map((x) => ({ x, y })) });
const heightOf = (marks: Marks, words: string) =>
  flattenMarks(marks).flatMap((mark) => (mark.kind === "text" && mark.text === words ? mark.y : []))[0];

it("keeps a value nearer to its own dot than to the authors' value just above it", () => {
  const { marks } = labelCurves({
    ...plot,
    curves: [],
    dots: [
      { x: 390, y: 100, kind: "cursor", text: "2.3 s", colour: "blue" },
      { x: 390, y: 88, kind: "paper", text: "Authors: 2.4 s", colour: undefined },
    ],
  });
  expect(heightOf(marks, "2.3 s")).toBeGreaterThan(94);
  expect(heightOf(marks, "Authors: 2.4 s")).toBeLessThan(94);
});

it("points from a name to its curve only if another curve lies between them", () => {
  const pointers = (learnerY: number) =>
    flattenMarks(labelCurves({ ...plot, dots: [], curves: [level("Oracle", 198), level("", learnerY)] }).marks).filter(
      ({ kind }) => kind !== "text",
    );
  expect(pointers(170)).toEqual([]);
  expect(pointers(186)).not.toEqual([]);
});

it("keeps a name off the axis", () => {
  const curves = [level("English", 160), level("", 145)];
  const heightAbove = (axis: readonly { x: number; y: number }[]) =>
    flattenMarks(labelCurves({ ...plot, axis, dots: [], curves }).marks).find((mark) => mark.kind === "text")!.y;
  const taken = heightAbove([]);
  expect(Math.abs(heightAbove(level("", taken).path) - taken)).toBeGreaterThan(7);
});

it("keeps a name off its confidence band", () => {
  const curve = { ...level("Canada", 100), band: { high: level("", 70).path, low: level("", 130).path } };
  const { marks } = labelCurves({ ...plot, dots: [], curves: [curve] });
  expect(Math.abs(flattenMarks(marks).find((mark) => mark.kind === "text")!.y - 100)).toBeGreaterThan(36);
});
