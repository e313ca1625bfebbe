// Opening, hiding and restoring the panels of sessions, simulations and saved runs. Invalid input gives a message.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type * as vscode from "vscode";
import { ReaderPanel } from "#programs/host/panels/session/reader-panel";
import { createSessionStatusItem } from "#programs/host/panels/session/status-bar";
import { LabPanel } from "#programs/host/panels/simulation/lab-panel";
import { writeRunFile } from "#programs/wire/run-text";
import { TabInputWebview, window, world } from "#test/support/stand-in/vscode";
import { openPdf, uriOf } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { boats, offer, offerDetails, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const session = `file://${sessionFile}`;

const emptyPanel = (viewType: string): vscode.WebviewPanel =>
  world.createPanel(viewType, "Restored", undefined) as vscode.WebviewPanel;

/** Expects an error and its remedy, and no script except the bootstrap, which retries failed files. */
function expectMessage({ webview: { html } }: vscode.WebviewPanel, command: string, text = 'role="alert"'): void {
  expect(html).toContain(text);
  expect(html).toContain(`command:${command}`);
  expect(html.match(/<script/g)).toHaveLength(1);
}

describe("a session's panel", () => {
  it("opens once, with its text in the document and under a strict policy, and is current until closed", async () => {
    const { services, screen } = await openClub();
    for (const _ of [1, 2]) await services.run("idsrg.open", { session });
    await services.papers.open(services.sessions.current!, "boats", { place: "§2" });
    expect(screen.tabs).toMatchObject([{ title: expect.stringContaining("Boats") }]);
    const { html, options } = services.sessions.panelOf(session)!.webview;
    expect(html).toContain("Words.");
    // A page must satisfy every policy that it declares, and this one allows no inline code without the nonce.
    expect(/"default-src 'none'[^"]*"/.exec(html)?.[0]).toMatch(/^(?!.*('unsafe-|connect-src)).*'nonce-/);
    expect(options.localResourceRoots?.map(({ path }) => path)).toEqual([expect.stringMatching(/\/dist\/webview$/)]);

    screen.tabs[0]!.dispose();
    expect(services.sessions.current).toBeUndefined();
    await services.run("idsrg.continueReading", undefined);
    expect(services.sessions.current?.uri).toBe(session);
  });

  it.each(["idsrg.open", "idsrg.startRoute"])("draws a reader's own PDF first when %s resumes it", async (command) => {
    const { services, settle } = await openClub();
    const { panel } = await openPdf(services, offer, offerDetails);
    const { uri } = services.sessions.current!;
    panel.dispose();
    await settle();
    await services.run(command, { session: uri, atBookmark: true });
    expect(services.sessions.panelOf(uri)!.webview.html.includes("first-page.js")).toBe(true);
  });

  it("is unloaded once three others have been hidden after it, and loads again when it is shown", async () => {
    const numbers = [2, 3, 4];
    const files = numbers.map((number) => [
      `/club/sessions/spring/${number}-more.md`,
      sessionText({ id: `s${number}`, number: String(number) }, ""),
    ]);
    const { services, screen } = await openClub({ files: Object.fromEntries(files) });
    const loaded = () => screen.tabs.map(({ webview }) => webview.html.includes("reader.js"));
    for (const number of [1, ...numbers]) {
      await services.run("idsrg.open", { session: `spring/s${number}` });
      screen.tabs.at(-1)!.hide();
    }
    expect(loaded()).toEqual([false, true, true, true]);
    screen.tabs[0]!.show();
    expect(loaded()).toEqual([true, true, true, true]);
  });

  it("says that its file is gone, and shows the session again when the same file returns", async () => {
    const text = sessionText({ id: "s2", number: "2" }, "Oars.");
    const path = "/club/sessions/spring/2-more.md";
    const { services, screen, disk, settle } = await openClub({ files: { [path]: text } });
    await services.run("idsrg.open", { session: "spring/s2" });
    const { webview } = screen.tabs[0]!;
    disk.remove(path);
    await settle();
    expect(webview.html).toContain("This session no longer exists");
    disk.put(path, text);
    await settle();
    expect(webview.html).toContain("Oars.");
  });

  it("is restored from its saved state, and explains a state that names no session", async () => {
    const { sessions } = (await openClub()).services;
    const invalid = [undefined, null, 7, "s1", { version: 1 }, { version: 1, session: "file:///gone.md" }];
    for (const state of [...invalid, { version: 2, session }]) {
      const panel = emptyPanel("idsrg.reader");
      await sessions.deserializeWebviewPanel(panel, state);
      expectMessage(panel, "idsrg.openSession");
    }
    const panel = emptyPanel("idsrg.reader");
    await sessions.deserializeWebviewPanel(panel, { version: 1, session, place: { block: 3, offset: 0 } });
    expect([sessions.panelOf(session) === panel, panel.webview.html.includes("Words.")]).toEqual([true, true]);
  });

  it("is the hidden tab that a reload left unrestored, rather than a second one", async () => {
    const { services, screen } = await openClub();
    await services.run("idsrg.open", { session });
    const label = screen.tabs[0]!.title;
    screen.tabs[0]!.dispose();
    const input = new TabInputWebview("mainThreadWebview-idsrg.reader");
    const tabs = [
      { label: "Another session", input },
      { label, input: {} },
      { label, input },
    ];
    Object.assign(window.tabGroups, { all: [{ tabs, isActive: true }] });
    onTestFinished(() => void Object.assign(window.tabGroups, { all: [] }));
    const runCommand = vi.spyOn(world, "runCommand").mockResolvedValue(undefined);
    onTestFinished(() => runCommand.mockRestore());
    await services.run("idsrg.open", { session });
    expect(runCommand).toHaveBeenCalledWith("workbench.action.openEditorAtIndex", 2);
    expect(services.sessions.current).toBeUndefined();
    const panel = emptyPanel("idsrg.reader");
    const reveal = vi.spyOn(panel, "reveal");
    await services.sessions.deserializeWebviewPanel(panel, { version: 1, session });
    expect(services.sessions.panelOf(session)).toBe(panel);
    expect(reveal).toHaveBeenCalledOnce();
  });

  it("leads back to the session that was being read, although its own tab had to be restored first", async () => {
    const files = { "/club/sessions/spring/2-more.md": sessionText({ id: "s2", number: "2" }, "") };
    const { services, screen } = await openClub({ files });
    await services.run("idsrg.open", { session });
    const entry = services.sessions.current!;
    const tabs = [{ label: screen.tabs[0]!.title, input: new TabInputWebview("mainThreadWebview-idsrg.reader") }];
    screen.tabs[0]!.dispose();
    await services.run("idsrg.open", { session: "spring/s2" });
    const origin = services.sessions.current!.uri;
    Object.assign(window.tabGroups, { all: [{ tabs, isActive: true }] });
    onTestFinished(() => void Object.assign(window.tabGroups, { all: [] }));
    const runCommand = vi.spyOn(world, "runCommand").mockResolvedValue(undefined);
    const navigate = vi.spyOn(ReaderPanel.prototype, "navigate");
    onTestFinished(() => [runCommand, navigate].forEach((spy) => spy.mockRestore()));
    const navigation = { method: "reveal", params: { anchor: "guide" } } as const;
    services.sessions.open(entry, { navigation });
    const panel = Object.assign(emptyPanel("idsrg.reader"), { active: true });
    await services.sessions.deserializeWebviewPanel(panel, { version: 1, session });
    expect(navigate.mock.calls).toEqual([[navigation, true, origin]]);
  });

  it("is shown by a click in the status bar, which offers the other sessions once it is in view", async () => {
    const item = { command: undefined as unknown, show: () => {}, dispose: () => {} };
    const create = vi.spyOn(window, "createStatusBarItem").mockReturnValue(item);
    onTestFinished(() => create.mockRestore());
    const { services, screen } = await openClub();
    const status = createSessionStatusItem(services.sessions);
    onTestFinished(() => void status.dispose());
    await services.run("idsrg.open", { session });
    expect(item.command).toBe("idsrg.openSession");
    screen.tabs[0]!.hide();
    expect(item.command).toMatchObject({ command: "idsrg.open", arguments: [{ session }] });
  });

  it("is marked as read from the palette, but not from the row of a session that is gone", async () => {
    const { services } = await openClub();
    await services.run("idsrg.open", { session });
    const isRead = () => services.paperProgress.pathIn(services.sessions.current!).done.length > 0;
    await services.run("idsrg.markRead", undefined);
    await vi.waitFor(() => expect(isRead()).toBe(true));
    const changePath = vi.spyOn(services.sessions, "changePath");
    await services.run("idsrg.markUnread", { session: "file:///gone.md" });
    expect(changePath).not.toHaveBeenCalled();
  });

  it("is not opened by commands with invalid arguments", async () => {
    const { services, screen } = await openClub();
    await services.run("idsrg.openNote", { kind: "note" });
    await services.run("idsrg.deleteNote", 42);
    expect(screen.tabs).toEqual([]);
  });
});

describe("a simulation's panel", () => {
  it("opens once, and not for an unknown simulation", async () => {
    const { services, screen } = await openClub();
    await services.run("idsrg.runSimulation.paxos", "tab");
    await services.labs.open({ lab: "paxos", scenario: "two-presidents", moment: "second-ballot" });
    await services.labs.open({ lab: "phlogiston" });
    expect(screen.tabs.map(({ viewType }) => viewType)).toEqual(["idsrg.lab"]);
  });

  it("opens without a prompt if a key binding passes its id", async () => {
    const { services } = await openClub();
    await services.run("idsrg.runSimulation", "ledger");
    expect(
      services.labs.panelOf("ledger") ?? services.sessions.current?.labs.find(({ id }) => id === "ledger"),
    ).toBeDefined();
  });

  it("has a pre-rendered screen until it is hidden, and none for a link into a run", async () => {
    const { services, screen, settle } = await openClub();
    const prerendered = () => screen.tabs.map(({ webview }) => webview.html.includes('id="first-paint"'));
    await services.labs.open({ lab: "raft" }, { source: { kind: "tab" } });
    await services.labs.open(
      { lab: "paxos", scenario: "two-presidents", moment: "second-ballot" },
      { source: { kind: "tab" } },
    );
    await settle();
    expect(prerendered()).toEqual([true, false]);
    screen.tabs[0]!.hide();
    expect(prerendered()).toEqual([false, false]);
  });

  it("explains an invalid state, and falls back on the host's last run if the page saved none", async () => {
    const { labs, progress } = (await openClub()).services;
    for (const state of [undefined, {}, { version: 1, setup: { lab: "paxos" } }]) {
      const panel = emptyPanel("idsrg.lab");
      await labs.deserializeWebviewPanel(panel, state);
      expectMessage(panel, "idsrg.runSimulation");
    }
    const setup = { lab: "paxos", parameters: {}, off: [], seed: 1 };
    const run = { setup, title: "The run", steps: [] };
    progress.ran({ version: 1, scenario: "b3-bites", cursor: 0, tab: "", keptAt: 1000, ...run });
    const panel = emptyPanel("idsrg.lab");
    await labs.deserializeWebviewPanel(panel, undefined);
    expect(labs.panelOf("paxos")).toBe(panel);
  });
});

it("a restored planner is closed if it stored no state, instead of showing a new season", async () => {
  const { services } = await openClub();
  for (const state of [undefined, {}]) {
    const panel = emptyPanel("idsrg.planner");
    const closed = vi.fn();
    panel.onDidDispose(closed);
    await services.serializers.get("idsrg.planner")!.deserializeWebviewPanel(panel, state);
    expect(closed).toHaveBeenCalledTimes(state ? 0 : 1);
  }
});

it("a file with several runs offers each of them", async () => {
  const path = "/club/mine.labrun.json";
  const crash = { action: { type: "crash", node: "A" }, at: 0 };
  const branches = [
    { id: 0, parent: null, at: 0, title: "Calm" },
    { id: 1, parent: 0, at: 0, title: "Crash A", steps: [crash] },
  ];
  const file = JSON.stringify({ format: "idsrg-run", version: 1, lab: "paxos", steps: [], shown: 0, branches });
  const offered: (readonly string[])[] = [];
  const user = ({ choices }: { readonly choices: readonly string[] }) =>
    offered.push(choices) <= 2 ? choices.at(-1) : undefined;
  const { services, settle } = await openClub({ files: { [path]: file }, user });
  const show = vi.spyOn(LabPanel.prototype, "show");
  onTestFinished(() => show.mockRestore());
  await services.runs.show(uriOf(path), emptyPanel("idsrg.run"));
  await settle();
  expect(offered).toEqual([["Choose a Run…"], ["1. Calm", "2. Crash A"], ["Choose a Run…"]]);
  expect(show.mock.calls).toMatchObject([[{ lab: "paxos", steps: [crash] }]]);
});

it("a saved run's panel follows its file, and says why one is invalid", async () => {
  const path = "/club/mine.labrun.json";
  const valid = writeRunFile({ lab: "paxos", scenario: "b3-bites" }, "1.0.0");
  const { services, disk, settle, screen } = await openClub({ files: { [path]: valid } });
  const panel = emptyPanel("idsrg.run");
  await services.runs.show(uriOf(path), panel);
  expect(panel.webview.html).toContain("lab.js");
  for (const [text, sentence] of [
    ["", "This file is empty."],
    ["no", "it is not JSON."],
    ["{}", "it does not say"],
    [valid.replace("paxos", "phlogiston"), "phlogiston"],
    [valid.replace('"version": 1', '"version": 2'), "Update the extension to open it."],
    ["[".repeat(5000), "it is not JSON."],
  ] as const) {
    disk.put(path, text);
    await settle();
    expectMessage(panel, "idsrg.openRunAsText", sentence);
  }
  await services.run("idsrg.openRunAsText", `file://${path}`);
  expect(screen.commands).toEqual([`vscode.openWith file://${path} default`]);
  disk.put(path, valid);
  await settle();
  expect(panel.webview.html).toContain("lab.js");
});

it("Copy Citation and Copy BibTeX put a session's reading on the clipboard", async () => {
  const { run, library } = (await openClub()).services;
  const row = { kind: "session", entry: await library.session(session) };
  await run("idsrg.copyCitation", row);
  expect(world.clipboard).toMatch(new RegExp(`^[^@]*${boats}`));
  await run("idsrg.copyBibtex", row);
  expect(world.clipboard.match(/^@/gm)).toHaveLength(1);
});
