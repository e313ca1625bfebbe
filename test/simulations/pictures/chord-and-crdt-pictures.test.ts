// The marks and callouts in the Chord and CRDT diagrams appear when the run warrants them, and not before.
import { expect, test } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { restingPicture } from "#simulator/lab-kit/handles/resting-picture";
import { setupFor } from "#simulator/lab-kit/settings";
import { pairOf } from "#simulator/lab-kit/story/pair";
import { chord, crdts } from "#simulations/index";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { drawnBoard, labelLines } from "../drawn-board";
import { scenarioOf, scenarioRun } from "../scenario-run";

function diagramAt(lab: Lab, name: string, step: number | "end") {
  const scenario = scenarioOf(lab, name);
  const run = scenarioRun(lab, scenario);
  const position = { lab, setup: setupFor(lab, scenario, {}), run, cursor: step === "end" ? run.length : step };
  return diagramOfRun(position, { width: 560, height: 520 });
}

const labelsAt = (...at: Parameters<typeof diagramAt>): readonly string[] =>
  diagramShapes(diagramAt(...at)).flatMap((shape) => (shape.kind === "text" ? [shape.text] : []));

test("Chord numbers the hops, and names the key's owner only after the answer", () => {
  expect(labelsAt(chord, "lookup", 2)).toEqual(expect.arrayContaining(["hop 1", "43", "9"]));
  expect(labelsAt(chord, "lookup", 2)).not.toContain("owner");
  expect(labelsAt(chord, "lookup", "end")).toEqual(expect.arrayContaining(["hop 2", "0", "owner"]));
});

test("Chord claims that hops halve the distance only if they did", () => {
  expect(diagramAt(chord, "lookup", "end").description).toContain("halves");
  expect(diagramAt(chord, "no-fingers", "end").description).not.toContain("halves");
});

const chordRun = (scenario: string, moment: string) =>
  runAt(openHandles(chord, { lab: "chord", scenario, moment }, []), []);

test("Chord's lookup dies at a newcomer before the newcomer has learnt its successor", () => {
  const rule = chord.rules.find(({ id }) => id === "order")!;
  const { broken } = pairOf(chordRun("slow-join", "found"), rule)!;
  const position = { ...broken, cursor: broken.to };
  expect(labelLines(position, false)).toContain("dead end: dead end");
  expect(drawnBoard(position).board.arrows).not.toContainEqual(expect.objectContaining({ id: "N26 successor" }));
});

test("Chord draws the reply to a join only until it has arrived", () => {
  const played = chordRun("join", "unknown");
  const reply = { type: "Successor", id: 26, successors: ["N32", "N1"] };
  const isHiddenAt = (cursor: number) =>
    drawnBoard({ ...played, cursor }).board.message?.(reply, "N21", "N26", 2)?.hidden;
  expect([isHiddenAt(played.to - 1), isHiddenAt(played.to)]).toEqual([false, true]);
});

test("Chord puts a grip for every key in the picture, going clockwise", () => {
  const scenario = scenarioOf(chord, "owners");
  const played = {
    lab: chord,
    scenario,
    setup: setupFor(chord, scenario, {}),
    run: scenarioRun(chord, scenario),
    to: 0,
  };
  const { grips } = restingPicture(played, { width: 520, height: 520 });
  const angles = grips.slice(1).map(({ x, y }) => Math.atan2(260 - x, y - 260));
  expect(grips).toHaveLength(53);
  expect(angles.slice(0, -1)).toEqual(angles.slice(0, -1).toSorted((a, b) => a - b));
});

test("CRDT replicas are compared only once they have the same updates", () => {
  const signs = (step: number | "end") => labelsAt(crdts, "observed-remove", step).filter((text) => text === "=");
  expect([signs(6).length, signs("end").length]).toEqual([0, 2]);
  expect(diagramAt(crdts, "plain-set", 6).description).not.toContain("Same updates, different results");
  expect(diagramAt(crdts, "plain-set", 7).description).toContain("Same updates, different results");
  expect(diagramAt(crdts, "observed-remove", 7).description).toContain("Different orders, same result");
});
