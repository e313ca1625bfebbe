// The frames between two lists of shapes.
import { expect, it } from "vitest";
import { crossFade } from "#simulator/views/diagram/animation";
import { fadeTogether, flattenFrame } from "#simulator/views/diagram/frame";
import { type ArcShape, disc, text } from "#simulator/views/diagram/shapes";
import { tween } from "#simulator/views/diagram/tween";

const at = (x: number) => ({ x, y: 0 });
const dot = (key: string, x = 0, opacity = 1) => disc(key, at(x), 5, { paint: "solid", opacity });

it("starts and ends on the lists themselves", () => {
  const [from, to] = [[dot("a")], [dot("b")]];
  expect(tween(from, to)(0)).toBe(from);
  expect(tween(from, to)(1)).toBe(to);
});

it("moves a shape that keeps its key, and leaves one that is unchanged alone", () => {
  const still = dot("still");
  const frames = tween([dot("a", 0, 0.2), dot("still")], [dot("a", 40, 0.6), still]);
  expect(frames(0.25)).toMatchObject([{ x: 10, opacity: expect.closeTo(0.3) }, still]);
  expect(frames(0.75)).toMatchObject([{ x: 30, opacity: expect.closeTo(0.5) }, still]);
  expect(frames(0.75)[1]).toBe(still);
});

it("grows a new shape as it fades in", () => {
  expect(tween([], [dot("a")])(0.5)).toMatchObject([{ width: 8, opacity: 0.5 }]);
});

it("fades an old text out before the new one fades in, while both move", () => {
  const frames = tween([text("a", at(0), "old")], [text("a", at(40), "new")]);
  const shown = (share: number) => flattenFrame(frames(share)).filter(({ opacity }) => opacity !== 0);
  expect(shown(0.25)).toMatchObject([{ text: "old", x: 10, opacity: 0.5 }]);
  expect(shown(0.75)).toMatchObject([{ text: "new", x: 30, opacity: 0.5, key: "a" }]);
});

it("fades the shapes that leave as two groups: the texts above the others, and the rest beneath", () => {
  const [a, b, stays, label] = [dot("a"), dot("b"), dot("stays"), text("label", at(0), "gone")];
  const frame = tween([label, a, stays, b], [stays])(0.25);
  expect(frame).toMatchObject([{ shapes: [a, b], opacity: 0.75 }, stays, { shapes: [label], opacity: 0.75 }]);
  expect(new Set(frame.map(({ key }) => key)).size).toBe(3);
});

it("brings a shape back from a group when its fade is interrupted", () => {
  const { frame, duration } = crossFade(fadeTogether("group", [dot("a", 0, 0.8)], 0.5), [dot("a")]);
  expect(frame(duration / 2)).toMatchObject([{ key: "a", width: 10, opacity: 0.7 }]);
});

it.each([
  [0.95, 0.05],
  [0.05, 0.95],
])("turns an arc from %f to %f the short way round", (from, to) => {
  const arc = (start: number): ArcShape => ({
    kind: "arc",
    key: "arc",
    ...at(0),
    radius: 9,
    start,
    sweep: 0.1,
    paint: "line",
  });
  const [halfway] = tween([arc(from)], [arc(to)])(0.5);
  expect(Math.cos(2 * Math.PI * (halfway?.kind === "arc" ? halfway.start : NaN))).toBeCloseTo(1);
});
