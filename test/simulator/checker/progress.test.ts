// Liveness verdicts for well-known systems. SPIN gives the same verdicts (`npm run bench progress`).
import { describe, expect, it } from "vitest";
import { packModel } from "#simulator/checker/encoding/pack-model";
import { searchLiveness, type LivenessResult } from "#simulator/checker/liveness/search-liveness";
import { type SearchBounds, defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { Property } from "#simulator/kernel/model";
import { progressModels } from "#test/simulations/oracles/progress-models";

function progressIn(title: string, bounds: Partial<SearchBounds> = {}): LivenessResult<{ readonly action: string }> {
  const found = progressModels.find((each) => each.title === title);
  if (!found) throw new Error(`There is no model "${title}".`);
  const search = searchLiveness(packModel(found.model), { ...defaultSearchBounds, bytesMax: 2 ** 24, ...bounds });
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}
const actions = (path: readonly { readonly action: string }[] = []): readonly string[] =>
  path.map(({ action }) => action);

/** Checks the goal "the light is on", where the light is on in state 1. */
function lightGoal(recurrence: Property<number>["recurrence"], next: (state: number) => number) {
  const on: Property<number> = {
    id: "on",
    title: "On",
    kind: "reachable",
    holds: (state) => state === 1,
    ...(recurrence && { recurrence }),
  };
  const packed = packModel({ init: 0, enabled: () => ["tick"], next, properties: [on] });
  const search = searchLiveness(packed, { ...defaultSearchBounds, bytesMax: 2 ** 16 }, { stopAtGoals: true });
  for (;;) {
    const step = search.next();
    if (step.done) return step.value.goals[0]!;
  }
}

describe("liveness checker", () => {
  it.each(progressModels.map(({ title, verdict }) => [title, verdict]))("classifies %s as: %s", (title, verdict) => {
    const { complete, goals } = progressIn(title);
    expect(complete).toBe(true);
    expect(goals).toHaveLength(1);
    const said = goals.map(({ noWayOut, endless }) => (noWayOut ? "no way out" : endless ? "endless" : "reached"));
    expect(said).toEqual([verdict]);
  });

  it("finds that two-phase commit blocks if the coordinator fails after one manager has prepared", () => {
    const { goals, deadlock } = progressIn("two-phase commit whose coordinator can be gone");
    expect(goals[0]?.goals).toEqual(["goal0", "goal1"]);
    expect(actions(goals[0]?.noWayOut).toSorted()).toEqual(["leave", "vote0"]);
    expect(actions(deadlock).toSorted()).toEqual(["leave", "vote0", "vote1"]);
  });

  it("finds the duelling-proposers livelock in Paxos", () => {
    const endless = progressIn("Paxos with two proposers").goals[0]?.endless;
    expect(actions(endless?.loop)).toEqual(expect.arrayContaining(["begin0", "begin1"]));
  });

  it.each([
    [undefined, false],
    ["infinitely often", false],
    ["eventually always", true],
  ] as const)("checks a blinking light against the recurrence %s", (recurrence, fails) => {
    const goal = lightGoal(recurrence, (state) => (state + 1) % 2);
    expect(goal.endless !== undefined).toBe(fails);
    expect(goal.noWayOut).toBeUndefined();
  });

  it("finds a dead end after a goal that must recur has held once", () => {
    const burnOut = (state: number): number => Math.min(state + 1, 2);
    expect(lightGoal(undefined, burnOut).noWayOut).toBeUndefined();
    expect(lightGoal("infinitely often", burnOut).noWayOut).toHaveLength(2);
    expect(lightGoal("eventually always", () => 1)).toEqual({ goals: ["on"] });
  });

  it("reports no violation, only the bound that it reached, when the search is cut short", () => {
    const { complete, end, goals } = progressIn("Paxos with two proposers, one of them elected", { statesMax: 40 });
    expect({ complete, end }).toEqual({ complete: false, end: "states" });
    expect(goals).toEqual([{ goals: ["goal0"] }]);
    expect(progressIn("Paxos with two proposers", { bytesMax: 2 ** 12 }).end).toBe("bytes");
  });
});
