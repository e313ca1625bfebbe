// What a reader of §4.1.2 sees after switching off Start or Commit Wait and writing as Ann and Ben.
import { expect, it } from "vitest";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { findLab } from "#simulations/index";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { labelLines } from "../../drawn-board";
import { spanner } from "../../play";
import type { Claim } from "../../play/claims";
import { turnProblems } from "../../play/problems";
import { randomSession } from "../../play/random-session";

const lab = findLab("spanner")!;
const writeAt = (node: string): Move => ({ kind: "request", node, request: { type: "write", groups: node[0] } });
const without = (rule: string, from?: string, machines?: number): Turn =>
  settle(startTurn(lab, { off: [rule], parameters: { extensions: 0, ...(machines && { machines }) } }, from));
const afterAnn = (rule: string, machines = 1): Turn =>
  settle(act(without(rule, "telephone#0", machines), writeAt("A1"), 100));
const labelsOf = (turn: Turn): string => labelLines(turn, true).join("\n");

it.each([
  ["wait", 1, "B1's clock has not passed 108 yet.", "It got 100, although Ann's write had already committed at 108."],
  ["wait", 3, "B1's clock has not passed 108 yet.", "It got 103, although Ann's write had already committed at 108."],
  [
    "start",
    1,
    "The start of B1's interval has not passed 100 yet.",
    "It got 93, although Ann's write had already committed at 100.",
  ],
])("without %s and with %i replicas, Ben's write is offered, and is ordered first", (rule, machines, told, result) => {
  const turn = afterAnn(rule, machines);
  const { detail, offer } = outlookOf(turn);
  expect(detail).toBe(told);
  expect(offer).toEqual(writeAt("B1"));
  const end = settle(act(turn, offer!));
  expect(outlookOf(end)).toMatchObject({ tone: "bad", detail: result });
  if (rule === "wait") expect(labelsOf(end)).not.toMatch(/: waits|commit wait: /);
});

it.each([
  [undefined, [100, 101]],
  [2, [1, 1]],
])("without Start, a run with defaults %s gets the timestamps %j", (defaults, expected) => {
  const run = { lab: "spanner", scenario: "telephone", off: ["start"], ...(defaults && { defaults }) };
  const replies = replayRun(lab, run).recording.events.flatMap(({ recorded = [] }) => recorded);
  expect(replies.flatMap((event) => (event.type === "answer" ? event.output : []))).toEqual(expected);
});

it("credits the group, not the clocks, when Ben's write follows Ann's in the same log", () => {
  const turn = without("wait", "two-groups#applied");
  expect(outlookOf(turn).detail).toContain("both groups have this write");
  expect(outlookOf(turn).offer).toEqual(writeAt("A1"));
  const labels = labelsOf(settle(act(turn, writeAt("B1"))));
  expect(labels).toContain("Both wrote to group B, whose timestamps only increase.");
  expect(labels).toContain("row B version 0: 108\nrow B version 1: 109");
  expect(labels).not.toContain("waits");
});

it("credits the clocks when Ben writes late enough", () => {
  const turn = act(afterAnn("wait", 3), writeAt("B1"), 112);
  expect(labelsOf(turn)).toContain("the top of B1's interval was already past 108");
});

it.each([1, 3])("with %i replicas, no label beside the paper is smaller than 12 px", (machines) => {
  const { size, scale } = fitDiagram({ width: 760, height: 340 });
  const shapes = diagramShapes(diagramOfRun(afterAnn("wait", machines), size, { live: true }));
  const sizes = shapes.flatMap((shape) => (shape.kind === "text" ? shape.size * scale : []));
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(12);
});

it.each([0, 117.5, 120.04])("at time %d, a write takes the end of the interval that was on show", (now) => {
  const start = startChallenge(lab, "undercut");
  const labels = labelsOf(act(act(start, writeAt("A1"), now), writeAt("B1"), now));
  for (const group of ["A", "B"]) {
    const [, end] = new RegExp(`interval ${group}: [\\d.]+ to ([\\d.]+)`).exec(labels)!;
    const [, timestamp] = new RegExp(`stamp ${group}1.\\d: \\w+ gets (\\d+)`).exec(labels)!;
    // A timestamp is a whole number, and an interval is shown to a tenth.
    expect(Number(timestamp) - Number(end)).toSatisfy((excess: number) => excess >= 0 && excess <= 1);
  }
});

it.each([
  ["a write's reply, after a later transaction has taken its timeline", 33],
  ["a read that saw too much, after later writes", 42],
])("points at no missing mark for %s", (_, seed) => {
  expect(turnProblems(randomSession(lab, seed), spanner as unknown as readonly Claim<never>[])).toEqual([]);
});
