// What a simulation shows without a `picture` or narration of its own, and the boards for equal replicas.
import { expect, it } from "vitest";
import { formatSteps } from "#programs/cli/run";
import type { Scenario } from "#simulator/lab-kit/lab";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { setupFor } from "#simulator/lab-kit/settings";
import { scenarioRun } from "#test/simulations/scenario-run";
import { labFrom } from "#test/support/own-lab";
import { defectsOfRun } from "../views/diagram-defects";

/** A appends x to its log and replicates it, and then B crashes. */
function replicated(members = "") {
  const lab = labFrom({
    "a.lab.ts": `import { crash, draw, protocol, request } from "./lab-kit";
export default protocol({
  title: "Log", nodes: ["A", "B", "C"], init: () => ({ view: 0, log: [] }), invariants: {}, volatile: ["log"],
  requests: (s, self) => (self === "A" && s.log.length === 0 ? [{ type: "write" }] : []),
  onRequest: (s, _, here) => { here.broadcast({ type: "Add" }); return { ...s, log: ["x"] }; },
  onMessage: { Add: (s) => ({ ...s, log: ["x"] }) },
  scenarios: { a: { title: "A", schedule: [request(0, "A", { type: "write" }), crash(500, "B")] } },
  ${members}
});`,
  });
  const scenario = lab.scenarios[0] as Scenario;
  const position = { lab, setup: setupFor(lab, scenario), run: scenarioRun(lab, scenario) };
  const shapesAt = (cursor: number) => diagramOfRun({ ...position, cursor }, { width: 800, height: 600 }).bodies;
  return { ...position, position, shapesAt };
}

it("draws each node's fields, and highlights what the step changed", () => {
  const { lab, setup, run, position } = replicated();
  const context = { run, cursor: 1, event: run.events[0], now: 0, clocks: {}, focus: undefined, live: false };
  const board = JSON.stringify(lab.picture?.(run.worlds[1]!, context, setup));
  expect(board.match(/"tint":"changed"[^}]*"id":"[^"]+"/g)).toEqual([expect.stringContaining('"A log 0"')]);
  expect(board).toContain("A: view 0, log x. B: view 0, log –.");
  expect(defectsOfRun(position)).toEqual([]);
});

it("says which fields a crash erased", () => {
  const { lab, run } = replicated();
  expect(formatSteps(lab, run).at(-1)).toMatch(/B crashes\. It loses its log\.$/);
});

it.each([
  "draw.replicas(nodes.map((id) => ({ id, log: states[id].log })), { slots: 4 })",
  `((cards) => draw.column([cards[0], draw.space(3), draw.row([cards[1], draw.space(3), cards[2]])]))(
    nodes.map((id) => draw.server(id, { holds: draw.row([1, 2].map((at) => draw.cell(id + " " + at))) })))`,
])("gives equal replicas cells of one width: %s", (root) => {
  const { shapesAt, position } = replicated(`picture: (states, { nodes }) => draw.board(${root}, { description: "" })`);
  const widths = shapesAt(1).flatMap((shape) =>
    /^[ABC] 1( |$)/.test(shape.key) && shape.kind === "box" ? shape.width : [],
  );
  expect(widths).toHaveLength(3);
  expect(Math.max(...widths) - Math.min(...widths)).toBeLessThan(1);
  expect(defectsOfRun(position)).toEqual([]);
});
