// The components of a board (a declarative diagram).
import { expect, it } from "vitest";
import type { Presenter } from "#simulator/views/presenter";
import type { Board, CellMark } from "#simulator/views/diagram/board/contract";
import { draw } from "#simulator/views/diagram/board/draw";
import { masked } from "#simulator/views/diagram/board/masking";
import { overlap } from "#simulator/views/draw/rects";
import { rectContains, type Size } from "#simulator/views/draw/geometry";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import { type Diagram, diagramShapes } from "#simulator/views/diagram/diagram";
import type { BoxShape } from "#simulator/views/diagram/shapes";
import { composeKeyframe } from "#simulator/views/diagram/keyframe";
import { samples } from "./board-samples";
import { nodes, play, presenter as pingPong, serve } from "./ping-pong";
import { defectsOf } from "./diagram-defects";

const { board, cell, grid, label, lanes, pin, row, server } = draw;
const presenter = pingPong as Presenter;
const NARROW = { width: 336, height: 480 };
const WIDE = { width: 612, height: 540 };

function keyframeOf(picture: Board | undefined, size: Size = WIDE, { recording } = play().go(serve)): Diagram {
  const { last: world, schedule, events } = recording;
  const lead = events.at(-1);
  const source = { nodes, world, schedule, presenter, picture };
  const direction = { cast: lead && { lead, events: [lead] }, showsStrays: true, showsLegend: false };
  return composeKeyframe(layOutDiagram(source, size), direction, presenter);
}

const textsOf = (diagram: Diagram): readonly string[] =>
  diagramShapes(diagram).flatMap((shape) => (shape.kind === "text" ? shape.text : []));
const boxesOf = (diagram: Diagram, key: RegExp): readonly BoxShape[] =>
  diagramShapes(diagram).filter((shape): shape is BoxShape => shape.kind === "box" && key.test(shape.key));

it.each(Object.entries(samples))("lays out the sample %s legibly, and names its messages", (_, picture) => {
  for (const size of [NARROW, WIDE]) {
    const keyframe = keyframeOf(picture, size);
    expect(defectsOf(keyframe, keyframeOf(picture, size, play()))).toEqual([]);
    expect(textsOf(keyframe)).toContain("Ping 1");
    expect([keyframe.nodes.length, keyframe.links().length, keyframe.dots.length]).toEqual([3, 3, 2]);
  }
});

it("encloses only the members of a quorum, and lights the shared column", () => {
  const keyframe = keyframeOf(samples["ballots"]);
  const capsules = boxesOf(keyframe, /^quorum 4 capsule/);
  const [outsider] = boxesOf(keyframe, /^C card/);
  expect(capsules).toHaveLength(2);
  expect(capsules.some((capsule) => rectContains(capsule, { x: outsider!.x, y: capsule.y }))).toBe(false);
  expect(boxesOf(keyframe, /^quorum 1 capsule/)).toHaveLength(1);
  expect(boxesOf(keyframe, /^[AB] card/).map(({ paint }) => paint)).toEqual(["absent", "plain"]);
});

it("draws a pip for each required vote, and a dashed capsule until all have been cast", () => {
  const paints = (key: RegExp) => boxesOf(keyframeOf(samples["cards"]), key).map(({ paint }) => paint);
  expect(paints(/^A votes/)).toEqual(["dashed", "solid", "solid", "slot"]);
  expect(paints(/^B votes/)).toEqual(["soft", "solid", "solid", "solid"]);
});

it("keeps the heads of a grid in place while its rows fill up", () => {
  const heads = nodes.map((node) => server(node));
  const withCells = (count: number) => {
    const cells = nodes.slice(0, count).map((node) => cell(`${node} vote`, { text: "a long value", size: "large" }));
    const root = grid([{ head: label("round", "Round ".repeat(count)), size: "medium", cells }], { heads });
    return keyframeOf(board(root, { description: "" })).nodes.map(({ anchor }) => anchor);
  };
  expect(withCells(3)).toEqual(withCells(0));
});

it.each([NARROW, WIDE])("keeps a label off a lane's frame, at a width of $width", (size) => {
  for (const lane of [0.5, 0.55, 0.6, 0.65, 0.7]) {
    const heads = nodes.map((node) => server(node));
    const root = lanes("time", [pin(3, lane, label("note", "queued"))], { heads, time: [0, 6], cards: true });
    const keyframe = keyframeOf(board(root, { description: "" }), size, play());
    const { rect } = keyframe.subjects!.get("note")!;
    for (const card of boxesOf(keyframe, / card$/))
      expect([0, Math.round(rect.width * rect.height)]).toContain(Math.round(overlap(card, rect)));
  }
});

it.each([NARROW, WIDE])("puts a dotted arrow's pill beside it, at a width of $width", (size) => {
  const events = [1, 5].map((time) => pin(time, 1, cell(`event ${time}`, { text: `${time}`, size: "small" })));
  const root = lanes("time", events, { heads: nodes.map((node) => server(node)), time: [0, 6] });
  const arrows = [{ id: "next", from: "event 1", to: "event 5", text: "reply", state: "pending" } as const];
  const keyframe = keyframeOf(board(root, { description: "", arrows }), size, play());
  const [pill] = boxesOf(keyframe, /^arrow next pill/);
  expect(Math.abs(pill!.y - keyframe.subjects!.get("event 1")!.rect.y)).toBeGreaterThan(pill!.height / 2);
});

it("leaves out pins that have scrolled off the lanes, with their arrows", () => {
  const events = [1, 5].map((time) => pin(time, 0, cell(`event ${time}`, { text: `at ${time}` })));
  const arrows = [{ id: "next", from: "event 1", to: "event 5", text: "then" }];
  const from = (start: number) =>
    textsOf(
      keyframeOf(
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
  const { targets, dots } = keyframeOf(
    board(root, { description: "", message: (_, __, to) => ({ hidden: to === "C" }) }),
  );
  expect(targets).toMatchObject([
    { key: "ball", label: "Serve", actions: [{ type: "input", node: "A", input: { round: 2 } }] },
  ]);
  expect(dots.map(({ packet }) => packet.to)).toEqual(["B"]);
});

const registers = (replaced?: CellMark["replaced"], comparisons: Board["comparisons"] = []): Board => {
  const cards = nodes.map((node) =>
    server(node, {
      holds: row([cell(`${node} value`, { text: "tea", replaced: node === "B" ? replaced : undefined })]),
    }),
  );
  return board(draw.column(cards), { description: "", comparisons });
};

it.each([NARROW, WIDE])("strikes out a replaced value at the edge of its cell, and moves nothing (%o)", (size) => {
  const before = keyframeOf(registers(), size);
  const after = keyframeOf(registers({ text: "coffee", tint: "coffee" }), size);
  expect(defectsOf(after, before)).toEqual([]);
  expect(boxesOf(after, /value box$/)).toEqual(boxesOf(before, /value box$/));
  expect(textsOf(after)).toContain("coffee");
  const [own, tag] = [/^B value box/, /^B value replaced box/].map((key) => boxesOf(after, key)[0]!);
  expect(overlap(own!, tag!)).toBeGreaterThan(0);
  expect(diagramShapes(after).map(({ key }) => key)).toContain("B value replaced strike");
});

it.each([
  ["agrees", "B", "success"],
  ["disagrees", "C", "failed"],
] as const)("outlines two compared marks, with the sign “%s” between them", (sign, other, paint) => {
  for (const size of [NARROW, WIDE]) {
    const comparison = { id: "check", between: ["A value", `${other} value`], sign, text: "the same drink" } as const;
    const keyframe = keyframeOf(registers(undefined, [comparison]), size);
    expect(defectsOf(keyframe, keyframeOf(registers(), size))).toEqual([]);
    const values = boxesOf(keyframe, new RegExp(`^[A${other}] value box`));
    expect(boxesOf(keyframe, /^check outline/)).toMatchObject(values.map(({ x, y }) => ({ x, y, paint })));
    const [badge] = boxesOf(keyframe, /^check disc/);
    expect(values.map(({ y }) => Math.sign(y - badge!.y))).toEqual([-1, 1]);
    expect(textsOf(keyframe)).toContain("the same drink");
  }
});

it("hides comparisons, and a replaced value that is asked about, while a question is open", () => {
  const whole = registers("coffee", [{ id: "check", between: ["A value", "B value"], sign: "agrees", text: "same" }]);
  const evidence = (picture: Board) => textsOf(keyframeOf(picture)).filter((text) => /coffee|same/.test(text));
  const hiding = (word: string) => masked(whole, { hidesId: () => false, hidesText: (text) => text === word });
  expect([whole, hiding("milk"), hiding("coffee")].map(evidence)).toEqual([["coffee", "same"], ["coffee"], []]);
});

it("puts no value in the margin while a question is open", () => {
  const whole = { ...registers("coffee", []), watches: { drink: { text: "coffee" }, agreed: { text: "no" } } };
  expect(masked(whole, { hidesId: (id) => id === "A", hidesText: () => false }).watches).toBeUndefined();
});

it("merges the equal labels of arrows that lie together, and not those of arrows that lie apart", () => {
  const cancel = (id: string, to: string) => ({ id, from: "a", to, text: "cancel" });
  const root = draw.column([
    row([cell("a"), draw.space(2), cell("b")]),
    draw.space(2),
    row([cell("c"), draw.space(3)]),
  ]);
  const arrows = [cancel("1", "b"), cancel("2", "b"), cancel("3", "b"), cancel("4", "c")].map((one) => ({
    ...one,
    route: "straight" as const,
  }));
  const labels = textsOf(keyframeOf(board(root, { arrows, description: "" }))).filter((words) =>
    words.startsWith("cancel"),
  );
  expect(labels).toEqual(["cancel ×3", "cancel"]);
});
