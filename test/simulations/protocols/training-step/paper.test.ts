// The transcript searches only the default mode. The figures here are worked out by hand or from a formula.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, advance, outlookOf, settle } from "#simulator/lab-kit/play/turn";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { findLab } from "#simulations/index";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { searchAllStates } from "#test/support/searches";

const lab = findLab("training-step")!;
const begin = (mode: string, request: object = { type: "start" }) =>
  act(startTurn(lab, { parameters: { mode } }), { kind: "request", node: "G1", request });

it.each(["ring", "tensor", "cache"])("every order of messages gives the right result in the %s mode", (mode) => {
  const smallest = modelCheckingSetup(lab);
  const setup = { ...smallest, parameters: { ...smallest.parameters, mode } };
  const { complete, violations } = runToEnd(searchAllStates(lab, setup, defaultSearchBounds));
  expect({ complete, violations }).toEqual({ complete: true, violations: [] });
});

it.each([
  ["data", "weights: 1.6, 0.8, 2.5, 0.7"],
  ["ring", "sums: 16, 8, 20, 12"],
  ["tensor", "output: 7, 5, 8, 13"],
])("the %s mode ends with the %s", (mode, result) => {
  expect(outlookOf(settle(begin(mode))).headline).toBe(`Every GPU has the same ${result}.`);
});

it.each([1, 2, 4, 8])("the bubble of %i microbatches is GPipe's (K − 1) / (M + K − 1)", (microbatches) => {
  const { headline } = outlookOf(settle(begin("pipeline", { type: "batch", microbatches })));
  expect(headline).toContain(`idle for ${Math.round(300 / (microbatches + 3))}%`);
});

it("a crash empties the KV cache, which costs work but does not change the text", () => {
  const crashed = act(advance(advance(begin("cache"))), { kind: "crash", node: "G2" });
  const { nodes } = settle(act(crashed, { kind: "restart", node: "G2" })).run.last;
  expect(nodes["G2"]!.state).toMatchObject({ work: [5, 6, 1, 1], tokens: "to be or not to be or not to".split(" ") });
});

it.each(["data", "tensor"])("the %s table leaves out no number in a narrow panel", (mode) => {
  const shapes = diagramShapes(diagramOfRun(settle(begin(mode)), { width: 336, height: 480 }));
  const numbers = shapes.filter(
    (shape) => shape.kind === "text" && / (same|chunk) /.test(shape.key) && /^[\d.]+$/.test(shape.text),
  );
  expect(numbers).toHaveLength(32);
});
