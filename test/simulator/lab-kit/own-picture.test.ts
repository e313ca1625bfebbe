// The `picture` function of a user's simulation.
import { expect, it } from "vitest";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { labFrom } from "#test/support/own-lab";

/** Two nodes, of which A counts to 1. The picture is on line 3. */
const labWith = (picture?: string): UserLab =>
  labFrom({
    "count.lab.ts": `import { draw, protocol, request } from "./lab-kit";
export default protocol({
  ${picture === undefined ? "" : `picture: (states, view) => ${picture},`}
  title: "Count", nodes: ["A", "B"], init: () => ({ n: 0 }), requests: ({ n }) => (n < 1 ? [{ type: "count" }] : []),
  onRequest: ({ n }) => ({ n: n + 1 }), onMessage: {}, invariants: {},
  scenarios: { one: { title: "One", schedule: [request(0, "A", { type: "count" })] } },
});`,
  });

function labelsAtEnd(lab: UserLab): readonly string[] {
  return lab.scenarios.flatMap((scenario) => {
    const setup = setupFor(lab, scenario);
    const run = openScenario(lab, scenario, setup);
    run.run(1);
    const diagram = diagramOfRun({ lab, setup, run, cursor: 1 }, { width: 560, height: 420 });
    return diagramShapes(diagram).flatMap((shape) => (shape.kind === "text" ? [shape.text] : []));
  });
}

const defaultLabels = ["A", "B", "n: 1", "n: 0"];

it("draws the nodes' fields if there is no picture", () => {
  expect(labelsAtEnd(labWith())).toEqual(["A", "B", "n", "1", "0"]);
});

const comparing = (fields: string): string =>
  `draw.board(draw.row(["A", "B", "C"].map((id) => draw.server(id))), { description: "", comparisons: [{ id: "c", ${fields} }] })`;
const withCard = (fields: string): string =>
  withMarks(`draw.logs([{ head: draw.disc("d"), cells: [] }], { cards: [{ id: "m", ${fields} }] })`);
const withMarks = (marks: string): string =>
  `draw.board(draw.row([draw.server("A"), draw.server("B"), ${marks}]), { description: "" })`;

it("draws a board", () => {
  const lab = labWith(withMarks('draw.cell("count", { text: `${states.A.n} of ${view.whole.steps.length}` })'));
  expect(labelsAtEnd(lab)).toEqual(["A", "B", "1 of 1"]);
});

it("draws props", () => {
  const phone = 'draw.phone("phone", { name: "Ann", face: "bun", screen: { text: `Count: ${states.A.n}` } })';
  expect(labelsAtEnd(labWith(withMarks(phone)))).toEqual(["A", "B", "Ann", "Count: 1"]);
});

it.each([
  [withMarks('draw.phone("p", {})'), "In “p”, “screen” must be an object, but it is undefined."],
  [withMarks('draw.phone("p", { screen: { messages: [{ text: 1 }] } })'), "“screen.messages[0].text” must be a string"],
  [withMarks('draw.phone("p", { screen: { messages: [], photos: undefined } })'), "“screen” may have only one of"],
  [
    withMarks('draw.photo("p", { of: { width: 1, height: 1, bytes: Uint8Array.of(2), palette: [0, 1] } })'),
    "“of.palette” must have a colour for every byte",
  ],
  [
    withMarks('draw.illustration("i", { across: 1, down: 1, description: "", parts: [{ d: "", colour: "#12345" }] })'),
    "“parts[0].colour” must be a colour",
  ],
  [withMarks('draw.folder("f", { name: "", photo: { of: "cat" } })'), "“photo.of” must be one of party, hills"],
  [withMarks('draw.message("m", { text: "", height: 0 / 0 })'), "In “m”, a position or size is NaN"],
  ["{}", "picture() must return a board"],
  ["({})", "picture() must return a board"],
  ['"A"', "picture() must return a board"],
  ['draw.row([draw.server("A"), draw.server("B")])', "picture() must return a board"],
  ["({ nodes: {}, parts: [] })", "picture() must return a board: draw.board("],
  [withMarks('draw.callout({ on: ["A"], title: "", violation: "fault" })'), "“violation” has been removed. Return the"],
  [withMarks('draw.cell("A")'), "The board has two marks with the id “A”."],
  [withMarks('draw.cell("c", { icon: "cat" })'), "“icon” must be one of person, server,"],
  [withMarks('draw.cell("c", { state: "done" })'), "In “c”, “state” must be one of final,"],
  [withMarks('draw.cell("c", { text: 7 })'), "In “c”, “text” must be a string, but it is 7."],
  [withMarks('draw.row(draw.cell("c"), draw.cell("d"))'), "draw.row takes an array: draw.row([a, b])."],
  [withMarks('draw.ring("r", draw.cell("c"))'), "draw.ring takes an array: draw.ring(id, [a, b])."],
  [withMarks('draw.plot("p", [draw.stroke("s", 0, 1)])'), "draw.stroke takes an array"],
  [withMarks('draw.store("s", { holds: [draw.cell("c")] })'), "Wrap the array in draw.row or draw.column."],
  [withMarks('draw.quorum("q", { needs: 1e9, votes: [] })'), "“q” must need between 0 and 100 votes"],
  [withMarks('draw.plot("p", [draw.pin(0 / 0, 0, draw.cell("c"))])'), "In “p”, a position or size is NaN"],
  [withMarks('draw.callout({ on: ["x"], title: "" })'), "The board refers to “x”, but no mark has that id."],
  [withMarks('draw.cell("c", { replaced: 3 })'), "In “c”, “replaced” must be a string or { text, tint }, but it is 3."],
  [withMarks('draw.logs([{ head: draw.cell("c"), cells: [] }])'), "In draw.logs, the head of a row must be a disc"],
  [withCard('from: "d", to: ["x"], state: "sent"'), "In “m”, “from” must be the head of a row, and “to” a list"],
  [withCard('from: "d", to: ["d"]'), "In “m”, “state” must be one of sent, blocked, delivered, superseded"],
  [comparing('between: ["A"], sign: "agrees"'), "In “c”, “between” must list the ids of two different marks."],
  [comparing('between: ["A", "B"]'), "In “c”, “sign” must be one of agrees, disagrees, success, failure"],
  [comparing('between: ["A", "x"], sign: "agrees"'), "The board refers to “x”, but no mark has that id."],
  ['draw.board(draw.server("A"), { description: "" })', "needs a person, a server or a store for the node “B”"],
])("reports %s, and falls back to the default cluster", (picture, message) => {
  const lab = labWith(picture);
  expect(smokeTest(lab)?.reason).toContain(message);
  expect(labelsAtEnd(lab)).toEqual(defaultLabels);
});

it("reports the line of an error that the picture throws at a later step", () => {
  const lab = labWith(`(states.A.n === 0 ? ${withMarks("")} : states.C.picture)`);
  expect(smokeTest(lab)).toMatchObject({ place: { path: "count.lab.ts", line: 3 } });
});
