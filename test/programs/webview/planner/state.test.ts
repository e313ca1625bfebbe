import { expect, it } from "vitest";
import { emptyPlan } from "#reading/planner/plan";
import { initialState, type PageEvent, update } from "#programs/webview/pages/planner/state";
import type { PlannerSetup } from "#programs/wire/planner";

const plan = emptyPlan("2027-01-04", "UTC");
const loaded: PageEvent = { kind: "loaded", setup: { stored: { plan } } as PlannerSetup };
const renamed = { ...plan, title: "Winter" };
const after = (...events: readonly PageEvent[]) => [loaded, ...events].reduce(update, initialState);

it("Undo puts back the text that an edit took from the box", () => {
  const added: PageEvent = { kind: "changed", plan: renamed, pasted: "" };
  expect(after({ kind: "typed", pasted: "Raft" }, added, { kind: "undone" })).toMatchObject({ plan, pasted: "Raft" });
});

it("Undo keeps text that was typed into the box after the edit", () => {
  const typed: PageEvent = { kind: "typed", pasted: "Dynamo" };
  expect(after({ kind: "changed", plan: renamed }, typed, { kind: "undone" })).toMatchObject({
    plan,
    pasted: "Dynamo",
  });
});
