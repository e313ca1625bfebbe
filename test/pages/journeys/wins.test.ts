// Won goals and finished designs in an editor that gives each kind of tab its own browser storage, as the desktop does.
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, simulationBeside } from "#test/e2e/panels";
import type { EditorWindow } from "../joined";
import { labIn, openWorkspace } from "./workspace";

/** Closes the only tab. The next one starts with empty storage, as a tab of another kind would. */
async function closeWithStorage(window: EditorWindow): Promise<void> {
  await window.page.evaluate(() => localStorage.clear());
  await window.act(() => window.activeTab.panel.dispose());
}

async function openRaft(window: EditorWindow, where?: "tab"): Promise<Frame> {
  await window.inHost(() => window.execute("idsrg.runSimulation.raft", where));
  return labIn(window);
}

const listGoals = (lab: Frame): Promise<void> => lab.locator(".goals-toggle").click();

const wonGoals = (lab: Frame): Promise<string[]> =>
  lab.getByRole("list", { name: "Goals" }).locator(".is-won").allTextContents();

test("what was won in a simulation's own tab, also in version 0.8, is ticked beside the text", async () => {
  const { editor, window } = await openWorkspace();
  const own = await openRaft(window, "tab");
  await own.evaluate(() => {
    localStorage.setItem("idsrg goals raft", '[["twoLeaders",2]]');
    localStorage.setItem("idsrg invention raft", '{"design":[],"beaten":[]}');
  });
  await editor.settled();
  await window.reload();
  await labIn(window);
  await editor.settled();
  await closeWithStorage(window);

  await window.openSession("s2");
  const beside = await openRaft(window);
  await simulationBeside(beside).getByRole("button", { name: "Break it" }).click();
  await eventually(() => wonGoals(beside)).toEqual(["Get two leaders at onceIt took 2 moves."]);
  expect(await beside.getByRole("button", { name: "Invent it (done)" }).count()).toBe(1);
});

test("a goal that is won beside the text is ticked in the simulation's own tab", async () => {
  const { editor, window } = await openWorkspace();
  await window.openSession("s2");
  const beside = await openRaft(window);
  await beside.getByRole("button", { name: "Break it" }).click();
  for (const link of ["Link S1–S2", "Link S1–S3"]) await beside.getByRole("button", { name: link }).press("Enter");
  await beside.getByRole("button", { name: "Next goal" }).click();
  await eventually(() => wonGoals(beside)).toHaveLength(1);
  const won = await wonGoals(beside);
  await editor.settled();
  await closeWithStorage(window);

  const own = await openRaft(window, "tab");
  await own.getByRole("button", { name: "Break it" }).click();
  await listGoals(own);
  await eventually(() => wonGoals(own)).toEqual(won);
});

test("an open simulation ticks a goal that was won in another tab, once the user returns to it", async () => {
  const { window } = await openWorkspace();
  const lab = await openRaft(window, "tab");
  await lab.getByRole("button", { name: "Break it" }).click();
  await listGoals(lab);
  await lab.getByRole("list", { name: "Goals" }).waitFor();
  await lab.evaluate(() => {
    localStorage.setItem("idsrg goals raft", '[["twoLeaders",2]]');
    dispatchEvent(new Event("focus"));
  });
  await eventually(() => wonGoals(lab)).toHaveLength(1);
});
