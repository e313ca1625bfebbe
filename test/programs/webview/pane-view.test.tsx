// The pane on a page: where the focus goes, and what happens to a run that is still loading.
import { expect, test, vi } from "vitest";
import { Pane } from "#programs/webview/pane/pane";
import { PaneView } from "#programs/webview/pane/pane-view.tsx";
import { type PaneRun, picture } from "#programs/webview/pane/state";
import { control, controlNames, focusedName, openUser, settle } from "./user";

async function openPane() {
  const user = openUser("<button>Link</button>", { innerWidth: 1400 });
  const pane = new Pane({ content: picture }, { lastRunOf: () => undefined, casts: () => ({}) });
  const renderRun = vi.fn(({ target }: PaneRun) => target.lab);
  const root = await user.show(<PaneView {...{ pane, renderRun }} ask={undefined} embed={undefined} />);
  control("Link").focus();
  await settle(() => pane.openLink({ lab: "raft" }));
  return { ...user, pane, root, renderRun };
}

test("a run takes the focus, and Escape returns it", async () => {
  const { press } = await openPane();
  expect(focusedName()).toBe("Simulation");
  await press("Escape");
  expect(focusedName()).toBe("Link");
});

test.each<[string, (pane: Pane) => void]>([
  ["set aside", (pane) => pane.setRunAside()],
  ["left by Back", (pane) => pane.store.dispatch({ kind: "returned" })],
])("a run that is %s leaves the focus to the text", async (_, leave) => {
  const { pane } = await openPane();
  await settle(() => leave(pane));
  expect(focusedName()).toBe("");
});

test("a run that is set aside and asked for again before a render takes the focus again", async () => {
  const { pane } = await openPane();
  control("Link").focus();
  await settle(() => [pane.setRunAside(), pane.resume()]);
  expect(focusedName()).toBe("Simulation");
});

test("a run that loads late names “Resume”, and does not replace the run that was opened since", async () => {
  const { pane, root, click } = await openPane();
  const loaded = { kind: "played", id: pane.run!.id, change: { title: "Raft: elections" } } as const;
  await click("Close");
  await settle(() => pane.store.dispatch(loaded));
  expect(controlNames(root)).toEqual(["Resume Raft", "Hide the pane"]);
  await settle(() => [pane.openLink({ lab: "paxos" }), pane.store.dispatch(loaded)]);
  expect([root.querySelector("section")?.textContent, pane.run?.title]).toEqual(["paxos", undefined]);
});

test("reading on does not render the run again", async () => {
  const { pane, renderRun } = await openPane();
  renderRun.mockClear();
  await settle(() => [pane.reach({ id: "later" }), pane.setLowered(true)]);
  expect([renderRun.mock.calls, controlNames().at(-1)]).toEqual([[], "Show the pane"]);
});
