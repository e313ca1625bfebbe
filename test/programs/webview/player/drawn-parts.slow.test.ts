// The SVG of an animation's frames, and what one frame reuses of the last.
import { expect, it } from "vitest";
import { fadeShape, fadeTogether, type Frame } from "#simulator/views/diagram/frame";
import { disc, line } from "#simulator/views/diagram/shapes";
import { Palette } from "#simulator/views/tint";
import { drawParts } from "#programs/webview/player/drawn-parts";
import { raft } from "#simulations/index";
import { openTarget } from "#programs/webview/player/state/opening";
import { filmOf } from "#test/pages/player/film";

const tints = new Palette();
const dot = (key: string, x = 0) => disc(key, { x, y: 0 }, 5, { paint: "solid", tint: "value" });
const nodesOf = (drawn: ReturnType<typeof drawParts>) => drawn.map(({ svg }) => svg.node);

function drawTwice(first: Frame, second: Frame, secondTints = tints) {
  const before = drawParts(first, tints, []);
  return [before, drawParts(second, secondTints, before)] as const;
}

it("matches parts by key, skips invisible ones, and keeps the SVG of those that are equal", () => {
  const [before, after] = drawTwice([dot("a"), dot("b")], [dot("b"), fadeShape(dot("c"), 0), dot("d"), dot("a", 9)]);
  expect(after.map((part) => part.previousIndex)).toEqual([1, undefined, 0]);
  expect(nodesOf(after)[0]).toBe(nodesOf(before)[1]);
  expect(nodesOf(after)[2]?.attributes["x"]).toBe(4);
});

it.each([1, 0.5])("recolours an unchanged shape for another palette, at an opacity of %f", (opacity) => {
  const frame = fadeTogether("group", [dot("a")], opacity);
  const drawn = drawTwice(frame, frame, new Palette(new Map([["value", 2]])));
  expect(drawn.map((parts) => /--draw-(\w+)/.exec(JSON.stringify(nodesOf(parts)))?.[1])).toEqual(["blue", "purple"]);
});

it("fades a group without drawing its shapes again", () => {
  const shapes = [dot("a"), dot("b")];
  const [before, after] = drawTwice(fadeTogether("both", shapes, 0.8), fadeTogether("both", shapes, 0.3)).map(nodesOf);
  expect(after).toMatchObject([{ tag: "g", attributes: { opacity: 0.3 }, children: [{}, {}] }]);
  expect(after?.[0]?.children).toBe(before?.[0]?.children);
});

it("fades a bare stroke by its own opacity, under a group that has its colour", () => {
  const stroke = line("a", { x: 0, y: 0 }, { x: 9, y: 9 }, { paint: "failed" });
  const [, after] = drawTwice([stroke], [fadeShape(stroke, 0.5)]);
  expect(nodesOf(after)).toMatchObject([
    { attributes: { stroke: "var(--draw-red)" }, children: [{ tag: "path", attributes: { "stroke-opacity": 0.5 } }] },
  ]);
});

it("draws each frame of a run as it would without the frame before", () => {
  const start = openTarget(raft, { lab: "raft", scenario: "first-election", step: 0 });
  const frames = filmOf(start, { width: 612, height: 540 }, 6)
    .flatMap(({ motion }) => motion ?? [])
    .flatMap(({ frame, duration }) => Array.from({ length: 21 }, (_, at) => frame((duration * at) / 20)));
  expect(frames.length).toBeGreaterThan(60);
  let drawn: ReturnType<typeof drawParts> = [];
  for (const frame of frames) {
    drawn = drawParts(frame, tints, drawn);
    expect(nodesOf(drawn)).toEqual(nodesOf(drawParts(frame, tints, [])));
  }
});
