// The mark `draw.logs`: where its cards rest, and what it keeps in a small picture.
import { expect, it } from "vitest";
import type { Board, LogsMark, MessageCard } from "#simulator/views/diagram/board/contract";
import { draw } from "#simulator/views/diagram/board/draw";
import { masked } from "#simulator/views/diagram/board/masking";
import { overlap } from "#simulator/views/draw/rects";
import { type Diagram, diagramShapes } from "#simulator/views/diagram/diagram";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import { fitDiagram } from "#simulator/views/diagram/scale";
import type { BoxShape } from "#simulator/views/diagram/shapes";
import type { Size } from "#simulator/views/draw/geometry";
import type { Presenter } from "#simulator/views/presenter";
import { defectsOf } from "./diagram-defects";
import { nodes, play, presenter } from "./ping-pong";

const { cell, disc, label } = draw;
const SIZES = [fitDiagram({ width: 360, height: 260 }).size, { width: 500, height: 430 }, { width: 640, height: 520 }];

const card = (id: string, from: string, to: string, state: MessageCard["state"]): MessageCard => ({
  id,
  text: "Append",
  from,
  to: [to],
  state,
  cells: [false, cell(`${id} 2`, { text: "tea" })],
  verdict: label(`${id} verdict`, "refused: term 1 is not term 2", { short: "refused", tone: "bad" }),
});

function logsOf(count: number, cards: LogsMark["cards"] = []): Board {
  const rows = Array.from("ABCDEFG".slice(0, count), (id) => ({
    head: disc(id, { role: "follower" }),
    note: label(`${id} term`, "term 1"),
    cells: [1, 2, 3].map((index) => cell(`${id} ${index}`, { text: `x=${index}`, detail: "term 1" })),
    status: label(`${id} vote`, "voted for B", { detail: "in term 1" }),
  }));
  const heads = [1, 2, 3].map((index) => label(`index ${index}`, `${index}`));
  return draw.board(draw.logs(rows, { heads, cards }), { description: "" });
}

function layOut(picture: Board, size: Size = { width: 640, height: 520 }): Diagram {
  const { last: world, schedule } = play().recording;
  return layOutDiagram({ nodes, world, schedule, presenter: presenter as Presenter, picture }, size);
}

const boxOf = (diagram: Diagram, key: string): BoxShape | undefined =>
  diagramShapes(diagram).find((shape): shape is BoxShape => shape.kind === "box" && shape.key === key);

it.each([3, 5, 7].flatMap((count) => SIZES.map((size) => [count, size] as const)))(
  "rests a card between %i logs, in line with its column and on no row, at %o",
  (count, size) => {
    const diagram = layOut(logsOf(count, [card("m", "C", "A", "delivered")]), size);
    expect(defectsOf(diagram, layOut(logsOf(count), size))).toEqual([]);
    const [own, above, below] = ["m card", "A row", "B row"].map((key) => boxOf(diagram, key)!);
    expect([above, below].map((row) => [Math.sign(row!.y - own!.y), overlap(row!, own!)])).toEqual([
      [-1, 0],
      [1, 0],
    ]);
    expect(boxOf(diagram, "m 2 box")?.x).toBe(boxOf(diagram, "A 2 box")?.x);
  },
);

it("keeps a card beside its sender until it is delivered, or blocked on its way to a distant row", () => {
  const nearestRow = (state: MessageCard["state"]): string | undefined => {
    const diagram = layOut(logsOf(3, [card("m", "C", "A", state)]));
    const away = (id: string): number => Math.abs(boxOf(diagram, `${id} row`)!.y - boxOf(diagram, "m card")!.y);
    return nodes.toSorted((a, b) => away(a) - away(b))[0];
  };
  expect((["sent", "blocked", "delivered", "superseded"] as const).map(nearestRow)).toEqual(["C", "A", "A", "A"]);
});

it("leaves out the last cards of a gap that is full", () => {
  const ids = ["first", "second", "third"];
  const cards = ids.map((id) => card(id, "B", "A", "delivered"));
  const drawnAmong = (count: number) => ids.filter((id) => boxOf(layOut(logsOf(count, cards)), `${id} card`));
  expect([3, 5].map(drawnAmong)).toEqual([["first", "second"], ["first"]]);
});

it("covers a hidden node's log, and removes its cards", () => {
  const whole = logsOf(3, [card("to A", "C", "A", "delivered"), card("to B", "C", "B", "delivered")]);
  const diagram = layOut(masked(whole, { hidesId: (id) => id === "A", hidesText: () => false }));
  const textOf = (id: string) =>
    diagramShapes(diagram).flatMap((shape) => (shape.kind === "text" && shape.key.startsWith(id) ? shape.text : []));
  expect(["A 1", "A vote", "to A", "B 1", "to B"].map(textOf)).toEqual([
    ["?"],
    [],
    [],
    ["x=1", "term 1"],
    ["Append", "tea"],
  ]);
});
