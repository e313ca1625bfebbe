// The sidebar shows each paper's progress, so it must not outlive a change to it.
import { readFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { makeRoom } from "#programs/host/panels/session/make-room";
import { nodeId, type SidebarNode } from "#programs/host/trees/session-nodes";
import { stepsOfReading } from "#reading/path/outline";
import { pathNotStarted, withStepDone, withStepOpen, withWork } from "#reading/path/progress";
import { fake } from "#test/support/stand-in/fake";
import { commands, EventEmitter } from "#test/support/stand-in/vscode";
import { uriOf } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { noteSaying, offer, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("refreshes the sessions tree when progress changes", async () => {
  const { services, settle } = await openClub();
  await services.sessionsTree.getChildren();
  await settle();
  const refreshed = vi.fn();
  services.sessionsTree.onDidChangeTreeData(refreshed);
  services.paperProgress.refresh();
  expect(refreshed).toHaveBeenCalled();
});

it("says that an article closes its season, where the sessions have their dates", async () => {
  const closing = "---\nid: end\ntitle: What we learned\nclosing: true\n---\n\nA lot.\n";
  const { services } = await openClub({ files: { [sessionFile]: closing } });
  const entry = (await services.library.session("spring/end"))!;
  const { description, accessibilityInformation } = services.sessionsTree.getTreeItem({ kind: "session", entry });
  expect([description, accessibilityInformation?.label]).toEqual([
    "closing article",
    "What we learned, closing article",
  ]);
});

async function openPaxos() {
  const { services, settle } = await openClub({
    files: { [sessionFile]: readFileSync("sessions/summer-2021/2-part-time-parliament.md", "utf8") },
  });
  const entry = (await services.library.session("spring/s2"))!;
  const node: SidebarNode = { kind: "session", entry };
  const rows = async () => {
    await settle();
    return (await services.sessionsTree.getChildren(node)).map((each) => services.sessionsTree.getTreeItem(each));
  };
  const goTo = (step: string): void => services.sessions.changePath(entry, (before) => withStepOpen(before, step));
  return { ...services, settle, entry, node, rows, goTo, reading: entry.session.readings[0]!.id };
}

it("keeps each part's progress while the reader looks at the others", async () => {
  const { entry, rows, goTo, reading, progress, sessions, notes } = await openPaxos();
  const parts = async () => (await rows()).slice(0, 4).map(({ label, description }) => `${label}: ${description}`);
  const halfLeft = expect.stringMatching(/^Guide: [7-9] min left$/);
  const [first, second] = stepsOfReading(entry.session, pathNotStarted, reading);
  progress.reached(entry.uri, {
    block: 9,
    offset: 0,
    scene: entry.session.scenes[entry.session.scenes.length >> 1]!.id,
  });
  for (const step of ["guide", "discuss", first!.id]) {
    goTo(step);
    expect(await parts()).toEqual([halfLeft, "Paper: not downloaded", "Discussion: 9 points", "Notes: "]);
  }
  sessions.changePath(entry, (before) => withStepDone(before, first!.id));
  goTo(second!.id);
  goTo("ready");
  await notes.addTo(entry, notes.index.destinationOf(entry), [{ ...noteSaying("Tea."), created: "", modified: "" }]);
  expect(await parts()).toEqual([halfLeft, "Paper: at §2", "Discussion: 9 points", "Notes: 1 written"]);
});

it("does not count a glance, and then says how much is left", async () => {
  const { entry, node, goTo, reading, progress, sessionsTree } = await openPaxos();
  const row = () => sessionsTree.getTreeItem(node);
  const reach = (scene: number) =>
    progress.reached(entry.uri, { block: 1, offset: 0, scene: entry.session.scenes.at(scene)!.id });
  reach(1);
  for (const step of ["guide", stepsOfReading(entry.session, pathNotStarted, reading)[0]!.id, "discuss", "ready"]) {
    goTo(step);
    expect(row().contextValue).toBe("session.workspace.runs.new");
  }
  const refreshed = vi.fn();
  sessionsTree.onDidChangeTreeData(refreshed);
  reach(-1);
  expect(refreshed).toHaveBeenCalled();
  expect(row().contextValue).toBe("session.workspace.runs.started");
  expect(row().accessibilityInformation?.label).toContain(" 1 min left");
});

it("offers to detach a PDF only while one is attached", async () => {
  const { entry, rows, reading, paperFiles } = await openPaxos();
  for (const file of [undefined, uriOf(offer), undefined]) {
    await paperFiles.attach(entry, reading, file);
    expect((await rows())[1]?.contextValue).toBe(file ? "reading.attached" : "reading");
    expect((await rows())[1]?.description).toBe(file ? "" : "not downloaded");
  }
});

it("selects the part on screen, but never unfolds a session to do so", async () => {
  const { entry, node, rows, goTo, settle, sessionsTree } = await openPaxos();
  const selected: string[] = [];
  const folded = new EventEmitter<{ element: SidebarNode }>();
  sessionsTree.selection.connect(
    fake({
      visible: true,
      selection: [],
      onDidCollapseElement: folded.event,
      onDidExpandElement: new EventEmitter<{ element: SidebarNode }>().event,
      reveal: async (row: SidebarNode) => void selected.push(nodeId(row).replace(/.*\//, "")),
    }),
  );
  sessionsTree.selection.follow(entry, undefined);
  for (const step of ["guide", "discuss", "ready"]) {
    if (step === "ready") folded.fire({ element: node });
    goTo(step);
    await rows();
    await settle();
  }
  expect(selected).toEqual(["guide", "check"]);
});

it("closes only the secondary side bar, and not again after a restart", async () => {
  const { services } = await openClub();
  const executed = vi.spyOn(commands, "executeCommand");
  await makeRoom(services.context.globalState);
  await makeRoom(services.context.globalState);
  expect(executed.mock.calls.filter(([id]) => id.startsWith("workbench"))).toEqual([
    ["workbench.action.closeAuxiliaryBar"],
  ]);
});

it("continues with the session that was worked on, from the sidebar and the palette alike", async () => {
  const past = (number: string) => sessionText({ id: `s${number}`, number, meeting: "2020-01-01" }, "Oars.");
  const { services, settle } = await openClub({
    files: { [sessionFile]: past("1"), "/club/sessions/spring/2-more.md": past("2") },
  });
  const { library, sessions, sessionsTree } = services;
  const continued = async () => (await sessionsTree.getChildren()).find((node) => node.kind === "continue")?.latest;
  expect(await continued(), "nothing has been started").toBeUndefined();
  const [glanced, worked] = [(await library.session("spring/s1"))!, (await library.session("spring/s2"))!];
  sessions.changePath(worked, (before) => withWork(before, undefined, 1000));
  await services.run("idsrg.open", { session: glanced.uri });
  sessions.changePath(glanced, (before) => withStepOpen(before, "ready"));
  await settle();
  expect((await continued())?.uri).toBe(worked.uri);
  await services.run("idsrg.continueReading", undefined);
  expect(sessions.current?.uri).toBe(worked.uri);
});
