// The components of a board (a declarative diagram), and the ready-made components built from them.
import { expect, it } from "vitest";
import type { Presenter } from "../../../src/views/presenter";
import type { Board } from "../../../src/views/scene/board/contract";
import { draw } from "../../../src/views/scene/board/draw";
import { rectContains, type Size } from "../../../src/views/draw/geometry";
import { layOutScene } from "../../../src/views/scene/lay-out-scene";
import { adaptParts } from "../../../src/views/compat/adapt-parts";
import type { Picture } from "../../../src/views/compat/picture";
import { type Scene, sceneShapes } from "../../../src/views/scene/scene";
import type { BoxShape } from "../../../src/views/scene/shapes";
import { composeShot } from "../../../src/views/scene/shot";
import { readyMade, samples } from "./board-samples";
import { nodes, play, presenter as pingPong, serve } from "./ping-pong";
import { defectsOf } from "./scene-defects";

const { board, cell, grid, label, lanes, pin, row, server } = draw;
const presenter = pingPong as Presenter;
const NARROW = { width: 336, height: 480 };
const WIDE = { width: 612, height: 540 };

function shotOf(picture: Picture | Board | undefined, size: Size = WIDE, { recording } = play().go(serve)): Scene {
  const { last: world, schedule, events } = recording;
  const lead = events.at(-1);
  const source = {
    nodes,
    world,
    schedule,
    presenter,
    picture: picture && "parts" in picture ? adaptParts(picture, nodes) : picture,
  };
  const direction = { cast: lead && { lead, events: [lead] }, showsStrays: true, showsLegend: false };
  return composeShot(layOutScene(source, size), direction, presenter);
}

const textsOf = (scene: Scene): readonly string[] =>
  sceneShapes(scene).flatMap((shape) => (shape.kind === "text" ? shape.text : []));
const boxesOf = (scene: Scene, key: RegExp): readonly BoxShape[] =>
  sceneShapes(scene).filter((shape): shape is BoxShape => shape.kind === "box" && key.test(shape.key));

it.each(Object.entries({ ...samples, ...readyMade }))(
  "lays out the sample %s legibly, and names its messages",
  (_, picture) => {
    for (const size of [NARROW, WIDE]) {
      const shot = shotOf(picture, size);
      expect(defectsOf(shot, shotOf(picture, size, play()))).toEqual([]);
      expect(textsOf(shot)).toContain("Ping 1");
      expect([shot.nodes.length, shot.links().length, shot.dots.length]).toEqual([3, 3, 2]);
    }
  },
);

it("keeps the words of the ready-made parts", () => {
  const words = Object.values(readyMade).flatMap((picture) => textsOf(shotOf(picture)));
  expect(words).toEqual(
    expect.arrayContaining([
      "snapshot",
      "lags behind",
      "Entry 3: on 2 of 3 servers, so it commits",
      "key 54",
      "promised",
    ]),
  );
  expect(words).toEqual(expect.arrayContaining(["B is in both quorums", "commit wait", "timestamp 108", "West"]));
});

it("keeps the legend of the logs while they have a tally", () => {
  const tally = { index: 1, nodes: ["A"], text: "on A" };
  const rows = [{ node: "A", cells: [{ text: "x" }] }];
  const shot = shotOf({ parts: [{ kind: "logs", rows, tally, legend: "Batches of one." }] });
  expect(textsOf(shot)).toContain("Entry 1: on A · Batches of one.");
});

it("encloses only the members of a quorum, and lights the shared column", () => {
  const shot = shotOf(samples["ballots"]);
  const capsules = boxesOf(shot, /^quorum 4 capsule/);
  const [outsider] = boxesOf(shot, /^C card/);
  expect(capsules).toHaveLength(2);
  expect(capsules.some((capsule) => rectContains(capsule, { x: outsider!.x, y: capsule.y }))).toBe(false);
  expect(boxesOf(shot, /^quorum 1 capsule/)).toHaveLength(1);
  expect(boxesOf(shot, /^[AB] card/).map(({ paint }) => paint)).toEqual(["absent", "plain"]);
});

it("draws a pip for each required vote, and a dashed capsule until all have been cast", () => {
  const paints = (key: RegExp) => boxesOf(shotOf(samples["cards"]), key).map(({ paint }) => paint);
  expect(paints(/^A votes/)).toEqual(["dashed", "solid", "solid", "slot"]);
  expect(paints(/^B votes/)).toEqual(["soft", "solid", "solid", "solid"]);
});

it("keeps the heads of a grid in place while its rows fill up", () => {
  const heads = nodes.map((node) => server(node));
  const withCells = (count: number) => {
    const cells = nodes.slice(0, count).map((node) => cell(`${node} vote`, { text: "a long value", size: "large" }));
    const root = grid([{ head: label("round", "Round ".repeat(count)), size: "medium", cells }], { heads });
    return shotOf(board(root, { description: "" })).nodes.map(({ anchor }) => anchor);
  };
  expect(withCells(3)).toEqual(withCells(0));
});

it("leaves out pins that have scrolled off the lanes, with their arrows", () => {
  const events = [1, 5].map((time) => pin(time, 0, cell(`event ${time}`, { text: `at ${time}` })));
  const arrows = [{ id: "next", from: "event 1", to: "event 5", text: "then" }];
  const from = (start: number) =>
    textsOf(
      shotOf(
        board(lanes("time", events, { heads: nodes.map((node) => server(node)), time: [start, 6] }), {
          description: "",
          arrows,
        }),
      ),
    );
  expect(from(0)).toEqual(expect.arrayContaining(["at 1", "at 5", "then"]));
  expect(from(2).filter((text) => /^at|then/.test(text))).toEqual(["at 5"]);
});

it("makes a cell a button, and hides a message on request", () => {
  const click = { label: "Serve", node: "A", requests: [{ round: 2 }] };
  const root = row([...nodes.map((node) => server(node)), cell("ball", { click })]);
  const { targets, dots } = shotOf(board(root, { description: "", message: (_, __, to) => ({ hidden: to === "C" }) }));
  expect(targets).toMatchObject([
    { key: "ball", label: "Serve", actions: [{ type: "input", node: "A", input: { round: 2 } }] },
  ]);
  expect(dots.map(({ packet }) => packet.to)).toEqual(["B"]);
});

it("keeps the shapes of a drawing around its nodes, and its buttons", () => {
  const click = { label: "Serve", node: "A", requests: [{ round: 2 }] };
  const placed = Object.fromEntries(nodes.map((node, at) => [node, { x: 50 + 100 * at, y: 100 }]));
  const shapes = [{ kind: "box", id: "rack", x: 150, y: 100, width: 60, height: 80, paint: "wash", click }] as const;
  const shot = shotOf({
    parts: [{ kind: "drawing", width: 300, height: 200, nodes: placed, shapes, description: "" }],
  });
  const [rack] = boxesOf(shot, /rack$/);
  const [node] = boxesOf(shot, /^B body/);
  expect([rack?.paint, rack?.x, rack?.y]).toEqual(["wash", expect.closeTo(node!.x), expect.closeTo(node!.y)]);
  expect(shot.targets.map(({ key }) => key)).toEqual(["rack"]);
});
