// The visual conventions that all simulation diagrams share.
import { expect, it } from "vitest";
import type { Presenter } from "#simulator/views/presenter";
import { RunIndex } from "#simulator/views/run-index";
import type { Board, NodeMark } from "#simulator/views/diagram/board/contract";
import { draw } from "#simulator/views/diagram/board/draw";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import { type Diagram, diagramShapes } from "#simulator/views/diagram/diagram";
import { text } from "#simulator/views/diagram/shapes";
import { composeKeyframe } from "#simulator/views/diagram/keyframe";
import { deliver, nodes, play, presenter as pingPong, serve } from "./ping-pong";
import { defectsOf } from "./diagram-defects";

const presenter = pingPong as Presenter;

function diagramAfter({ recording }: ReturnType<typeof play>, picture?: Board): Diagram {
  const { last: world, schedule } = recording;
  return layOutDiagram({ nodes, world, schedule, picture, presenter }, { width: 336, height: 420 });
}

/** Returns a circle of discs, of which one has these options. */
function circleWith(node: string, options: Partial<NodeMark>): Board {
  const discs = nodes.map((id) => draw.disc(id, id === node ? options : {}));
  return draw.board(draw.ring("circle", discs), { description: "" });
}

const paintsOf = (diagram: Diagram, key: RegExp): readonly string[] =>
  diagramShapes(diagram).flatMap((shape) => (shape.kind !== "text" && key.test(shape.key) ? [shape.paint] : []));

it("dims a crashed leader, crosses it out, removes its rim and describes it as down", () => {
  const picture = circleWith("C", { leads: true, tint: "term 1" });
  const marks = /^C (body|leads|down cross)/;
  expect(paintsOf(diagramAfter(play().go(serve), picture), marks)).toEqual(["solid", "strong"]);
  const crashed = diagramAfter(play().go(serve, { type: "crash", node: "C" }), picture);
  expect(paintsOf(crashed, marks)).toEqual(["absent", "strong", "strong"]);
  expect(diagramAfter(play().go(serve, { type: "crash", node: "C" })).description).toContain("C: down.");
});

function keyframeAfter(played: ReturnType<typeof play>): Diagram {
  const [lead] = played.recording.events.slice(-1);
  return composeKeyframe(
    diagramAfter(played),
    { cast: lead && { lead, events: [lead] }, showsStrays: true, showsLegend: true },
    presenter,
  );
}

it("names a message in flight on a pill, and a delivered one in plain text on its arrow", () => {
  expect(paintsOf(keyframeAfter(play().go(serve)), /^wave 0 (pill|mask)/)).toHaveLength(1);
  const delivered = keyframeAfter(play().go(serve, deliver(0), deliver(2)));
  expect(paintsOf(delivered, /^wave 2 (pill|mask)/)).toEqual(["paper"]);
});

it("keeps the name of a lost message, and crosses it out", () => {
  const keyframe = keyframeAfter(play().go(serve, { type: "drop", packet: 0 }));
  expect(diagramShapes(keyframe).find(({ key }) => key === "wave 0 text")).toMatchObject({ text: "Ping 1" });
  expect(paintsOf(keyframe, /^lost 0 \d/)).toEqual(["strong", "strong"]);
  expect(
    keyframe.dots.map(({ packet }) => packet.id),
    "it can no longer be clicked",
  ).toEqual([1]);
});

it("collapses the messages for a crashed node into one envelope with a count", () => {
  const diagram = diagramAfter(play().go({ type: "crash", node: "B" }, serve, serve));
  const shapes = diagramShapes(diagram);
  expect(shapes.find(({ key }) => key === "B inbox count")).toMatchObject({ text: "2" });
  const drawn = diagram.dots.filter(({ packet }) => shapes.some(({ key }) => key === `message ${packet.id}`));
  expect(drawn.map(({ packet }) => packet.to)).toEqual(["C", "C"]);
});

it("draws one pip for each required vote", () => {
  const diagram = diagramAfter(play(), circleWith("A", { votes: { has: 2, needs: 3 } }));
  expect(paintsOf(diagram, /^A votes \d/)).toEqual(["solid", "solid", "hollow"]);
});

it("gives the first colours to the tints that the presenter declares", () => {
  const { recording } = play().go(serve);
  const { tints } = new RunIndex({ ...presenter, tints: ["α", "β"] }).extend(recording);
  expect([tints.of("β").slot, tints.of("α").slot]).toEqual([1, 0]);
});

it("detects the defects that the layout test looks for", () => {
  const start = diagramAfter(play());
  const label = (key: string, x: number, size = 13) => text(key, { x, y: 210 }, key, { size });
  const ground = [label("one", 168), label("two", 172), label("edge", 2), label("tiny", 120, 8), label("one", NaN)];
  const moved = start.nodes.map((node) => ({ ...node, anchor: { ...node.anchor, y: node.anchor.y + 3 } }));
  expect(defectsOf(start, start)).toEqual([]);
  expect(defectsOf({ ...start, ground, nodes: moved }, start)).toEqual(
    expect.arrayContaining([
      "duplicate key [one]",
      "[one] has a number that is not finite",
      "“one” [one] overlaps “two” [two]",
      "“edge” [edge] is clipped",
      "“tiny” [tiny] is under 12 px",
      "node A has moved since step 0",
    ]),
  );
});
