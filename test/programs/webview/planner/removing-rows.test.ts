// The organiser removes rows from a pasted sheet, while the host is still merging.
import { expect, it, vi } from "vitest";
import { createActions } from "#programs/webview/pages/planner/actions";
import { initialState, type Planning, update } from "#programs/webview/pages/planner/state";
import { createStore } from "#programs/webview/platform/store";
import type { PendingImport, PlanDraft, PlannerSetup } from "#programs/wire/planner";
import { paste, rowsOf, savedPlan } from "#test/reading/importer/table-folder";
import { today, winter } from "#test/reading/planner/season-folder";

vi.mock("#programs/webview/pages/planner/draft-keeper", () => ({
  createDraftKeeper: () => ({ keep: async () => undefined }),
}));

const sheet = (...titles: readonly string[]): string =>
  ["Date\tPaper", ...titles.map((title, at) => `2027-03-1${at}\t${title}`)].join("\n");

async function pasted(text: string) {
  const stored = { plan: savedPlan(winter) };
  const store = createStore(initialState, update);
  store.dispatch({ kind: "loaded", setup: { stored, season: "winter", today } as PlannerSetup });
  const saves: PlanDraft[] = [];
  const call = async (method: string, request: PendingImport & PlanDraft): Promise<unknown> => {
    if (method === "save") return saves.push(request) && { outcome: "cancelled", stored };
    const { source, interpretation = { file: "sheet", corrections: { columns: {}, lines: {} } } } = request;
    const { imported, keys } = await paste(winter, source.text, interpretation);
    return { source, interpretation, plan: imported, keys };
  };
  const actions = createActions(store, { call } as Parameters<typeof createActions>[1]);
  actions.importSource({ file: "", text });
  await actions.settled();
  const state = (): Planning => store.state as Planning;
  return { actions, saves, state, keys: state().pending!.keys };
}

it("saves without every row that was removed just before", async () => {
  const { actions, saves, keys } = await pasted(sheet("Spaner", "Borg", "Chubby"));
  actions.remove(keys[0]!);
  actions.remove(keys[1]!);
  actions.save();
  await vi.waitFor(() => expect(saves).toHaveLength(1));
  expect(rowsOf(saves[0]!.plan).slice(4)).toEqual(["2027-03-12 | Chubby | "]);
});

it("keeps an edit with its row when an earlier row of the same title is removed", async () => {
  const { actions, state, keys } = await pasted(sheet("Borg", "Borg", "Borg"));
  keys.forEach((key, at) => actions.edit({ kind: "presenters", key, names: [`Member ${at}`] }));
  actions.remove(keys[0]!);
  await actions.settled();
  expect(rowsOf(state().plan).slice(4)).toEqual(["2027-03-11 | Borg | Member 1", "2027-03-12 | Borg | Member 2"]);
  expect(state().warning).toBeUndefined();
});

it("does not report the usual time as a dropped edit", async () => {
  const { actions, state } = await pasted(sheet("Borg", "Chubby"));
  actions.importSource({ file: "", text: sheet("Borg", "Kafka") });
  await actions.settled();
  expect([state().warning, state().plan.meetings.at(-1)?.time]).toEqual([undefined, "18:00"]);
});
