// The transcript searches only the default mode. The samples are compared with what probability predicts.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { startTurn } from "#simulator/lab-kit/play/start";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { findLab } from "#simulations/index";
import { fanOuts, ownerOf, repliesTo } from "#simulations/protocols/shards/hashing";
import { searchAllStates } from "#test/support/searches";

const lab = findLab("shards")!;
const manyKeys = Array.from({ length: 5000 }, (_, n) => `key ${n}`);

it.each(["modulo", "ring", "hot"])("no key is lost or misplaced in the %s mode", (mode) => {
  const smallest = modelCheckingSetup(lab);
  const setup = { ...smallest, parameters: { ...smallest.parameters, mode, requests: mode === "hot" ? 1 : 2 } };
  const { complete, violations } = runToEnd(searchAllStates(lab, setup, defaultSearchBounds));
  expect({ complete, violations }).toEqual({ complete: true, violations: [] });
});

it("a fifth server moves four fifths of any keys by modulo, but only its own keys on a ring", () => {
  const moved = (mode: "modulo" | "ring") => manyKeys.filter((key) => ownerOf(key, 4, mode) !== ownerOf(key, 5, mode));
  expect(moved("modulo").length / manyKeys.length).toBeCloseTo(0.8, 1);
  expect(new Set(moved("ring").map((key) => ownerOf(key, 5, "ring")))).toEqual(new Set(["S4"]));
});

it.each(fanOuts)("the share of slow requests at a fan-out of %i is 1 − 0.99 to that power", (fanOut) => {
  const slow = repliesTo(fanOut).filter((replies) => replies.some((ms) => ms > 10));
  expect(slow).toHaveLength(Math.round(100 * (1 - 0.99 ** fanOut)));
});

it("each fan-out can be clicked, although its picture has no nodes", () => {
  const diagram = diagramOfRun(
    startTurn(lab, { parameters: { mode: "tail" } }),
    { width: 612, height: 540 },
    { live: true },
  );
  expect(diagram.targets.map(({ label }) => label)).toEqual(["Ask 1 server", "Ask 10 servers", "Ask 100 servers"]);
});
