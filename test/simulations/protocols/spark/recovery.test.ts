// The work that the pictures and the strip attribute to a query or a crash.
import { expect, it } from "vitest";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { describeOutcome } from "#simulator/lab-kit/handles/outcomes";
import { findLab } from "#simulations/index";
import { drawnBoard, labelLines } from "../../drawn-board";

const lab = findLab("spark")!;

it.each([
  ["cluster", "cached", "Query 1 | has read 12 of 12"],
  ["cluster", "done", "Query 2 | has read 0 of 12"],
  ["narrow", "done", "Query 2 | has read 1 of 3"],
])("%s#%s says “%s blocks”", (scenario, moment, count) => {
  const played = runAt(openHandles(lab, { lab: "spark", scenario, moment }, []), []);
  expect(labelLines({ ...played, cursor: played.to }, false)).toContain(`work: ${count} blocks`);
});

it.each([
  ["long-lineage", 100, "links and ranks0 is recomputed. Recovery starts again"],
  ["long-lineage", 280, "links, ranks0, ranks1 and ranks2 is recomputed. Recovery starts again"],
  ["checkpoint", 100, "links and ranks0 is recomputed. The crash came before the checkpoint"],
  ["checkpoint", 200, "links, ranks0 and ranks1 is recomputed. The crash came before the checkpoint"],
  ["checkpoint", 280, "links is recomputed. The checkpoint spares"],
])("%s with a crash at %d ms", (scenario, time, words) => {
  const handle = { moves: { type: "crash", node: "W2", nth: 1 } } as const;
  const played = runAt(openHandles(lab, { lab: "spark", scenario, moment: "done" }, [handle]), [time]);
  expect(describeOutcome(played)).toContain(`W2's share of ${words}`);
});

it("marks the shuffle input that a hasty task never fetched", () => {
  const handled = openHandles(lab, { lab: "spark", scenario: "one-shuffle", moment: "done" }, []);
  const skipped = (flipped?: string) => {
    const played = runAt(handled, [], flipped);
    const { arrows = [] } = drawnBoard({ ...played, cursor: played.to }).board;
    return arrows.flatMap((arrow) => (arrow && arrow.text === "not read" ? arrow.from : []));
  };
  expect([skipped(), skipped("allParents")]).toEqual([[], ["outlet 1", "outlet 1"]]);
});
