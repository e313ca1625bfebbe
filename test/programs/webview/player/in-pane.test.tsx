// How the pane opens runs, what its bar offers, and what connects a run to its session and host.
import { describe, expect, test, vi } from "vitest";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { paxos } from "#simulations/index";
import { pathNotStarted } from "#reading/path/progress";
import { observeRun } from "#programs/webview/pages/session/observe-run";
import { paneHost } from "#programs/webview/pages/session/pane-host";
import { tabHost, TabState } from "#programs/webview/pages/simulation/host";
import { Pane } from "#programs/webview/pane/pane";
import { PaneView } from "#programs/webview/pane/pane-view.tsx";
import type { PaneRun } from "#programs/webview/pane/state";
import { openPage, openTurn } from "#programs/webview/player/state/opening";
import { type PlayerState, proposalIn } from "#programs/webview/player/state/player-state";
import { toSavedLab } from "#programs/webview/player/state/saved-state";
import { screenOf } from "./screen";

const pictured = { lab: "paxos", scenario: "one-president", step: 3 };
const stored = { id: 7, target: { lab: "f4", step: 9 } };
const lesson = openPage(paxos, { lab: "paxos" });
const saved = { ...toSavedLab(lesson), keptAt: 10, runId: 1 };

function paneAtPicture(): Pane {
  const pane = new Pane(
    { content: { kind: "picture" } },
    { lastRunOf: (lab) => (lab === "f4" ? stored : undefined), casts: () => ({}) },
  );
  pane.reach({ id: "here", title: "Tea" });
  pane.offer({ lab: "paxos", target: () => pictured });
  return pane;
}

describe("the pane", () => {
  test.each([
    ["takes over the pictured simulation", { lab: "paxos" }, { target: pictured, from: { title: "Tea" } }],
    ["resumes a stored run", { lab: "f4" }, stored],
    ["opens another session's simulation", { lab: "raft" }, { from: { id: "here", title: undefined } }],
    ["opens a link", { lab: "paxos", step: 1 }, { target: { step: 1 } }],
  ])("%s", (_, target, run) => {
    const pane = paneAtPicture();
    pane.open(target);
    expect(pane.run).toMatchObject(run);
  });

  test("gives runs different ids, even within a millisecond", () => {
    const pane = paneAtPicture();
    const ids = [1, 2, 3].map(() => {
      pane.touch(pictured);
      return pane.run?.id;
    });
    expect(new Set(ids).size).toBe(3);
  });

  test("ignores the departure of an earlier passage or picture", () => {
    const pane = paneAtPicture();
    const [withdrawOld, withdrawNew] = ["old", "new"].map((lab) => pane.offer({ lab, target: () => pictured }));
    pane.takeControls();
    const standing = () => [pane.state.passage?.id, pane.state.handover?.lab, pane.showsRun];
    withdrawOld!();
    pane.leave("earlier");
    expect(standing()).toEqual(["here", "new", true]);
    withdrawNew!();
    pane.leave("here");
    expect(standing()).toEqual([undefined, undefined, true]);
  });

  test("takes the focus only for a run that the reader has asked for", () => {
    const pane = paneAtPicture();
    const steps = [() => pane.restore(saved), pane.resume, () => pane.leaveFocus(), pane.resume];
    const takesFocus = steps.map((step) => {
      step();
      return pane.state.focusRequest !== undefined;
    });
    expect([takesFocus, pane.run?.id]).toEqual([[false, true, false, true], saved.runId]);
  });

  test("naming the pictured simulation leaves a run of it on screen", () => {
    const pane = paneAtPicture();
    pane.openLink({ lab: "paxos", step: 1 });
    pane.open({ lab: "paxos" });
    expect(pane.run).toMatchObject({ target: { step: 1 } });
  });

  test.each<[string, (pane: Pane) => void, boolean, string]>([
    ["a picture", () => {}, false, "Take the controls, Hide the pane, divider"],
    ["a lowered picture", () => {}, true, "title, Take the controls, Show the pane, divider"],
    [
      "a picture with controls of its own",
      (pane) => pane.offer({ ...pane.state.handover!, isInteractive: true }),
      false,
      "Hide the pane, divider",
    ],
    [
      "a wide run",
      (pane) => [pane.touch(pictured), pane.store.dispatch({ kind: "resized", isWide: true })],
      true,
      "Close, Show the text, Show the pane",
    ],
    [
      "a closed run, beside no passage",
      (pane) => [pane.touch(pictured), pane.close(), pane.leave("here")],
      false,
      "Resume the simulation, Take the controls, Hide the pane",
    ],
    ["nothing", (pane) => pane.leave("here"), false, ""],
  ])("has the right parts for %s", (_, prepare, isLowered, parts) => {
    const pane = paneAtPicture();
    prepare(pane);
    pane.setLowered(isLowered);
    const { html, names } = screenOf(<PaneView pane={pane} renderRun={() => null} ask={undefined} embed={undefined} />);
    const has = (mark: string, part: string) => (html.includes(mark) ? [part] : []);
    expect([...has("pane-title", "title"), ...names(), ...has('role="separator"', "divider")].join(", ")).toBe(parts);
  });

  test("its bar switches between the text and the run", () => {
    const pane = paneAtPicture();
    const renderRun = () => null;
    const screen = () => screenOf(<PaneView {...{ pane, renderRun }} ask={undefined} embed={undefined} />);
    for (const [name, ...offered] of [
      ["Take the controls", "Close", "Use the whole width"],
      ["Use the whole width", "Close", "Show the text"],
      ["Close", "Resume the simulation", "Take the controls"],
      ["Resume the simulation", "Close", "Use the whole width"],
    ]) {
      screen().press(name!);
      expect(screen().names()).toEqual([...offered, "Hide the pane"]);
    }
  });
});

describe("a run's session", () => {
  function observed(state: PlayerState, run: Partial<PaneRun> = {}) {
    const page = { state, progress: pathNotStarted, pane: paneAtPicture() };
    observeRun(
      { id: 1, target: pictured, ...run },
      { pane: page.pane, updateProgress: (change) => void (page.progress = change(page.progress)) },
    )({ state, setState: (change) => void (page.state = change(page.state)) });
    return page;
  }

  test("switches only the rules that the run has", () => {
    const page = observed(lesson);
    const { id } = paxos.rules[0]!;
    const rules = [
      { lab: "raft", id },
      { lab: "paxos", id: "none" },
      { lab: "paxos", id },
    ];
    expect([rules.map((rule) => page.pane.switchRule(rule)), page.state.setup.off]).toEqual([
      [false, false, true],
      [id],
    ]);
  });

  test("opens a new run on its proposal and in the text's terms, but leaves a restored one alone", () => {
    const run = { proposal: paxos.proposals[0]!.id, from: { id: "here", vocabulary: "today" } };
    const { state } = observed(lesson, run);
    expect([proposalIn(state)?.id, state.vocabulary]).toEqual([run.proposal, "today"]);
    expect(observed(lesson, { ...run, saved }).state).toBe(lesson);
  });

  test("records a rule that the reader has broken, unless “Show me” did it", () => {
    const shown = demonstrate(startDemonstration(paxos, "twoValues"));
    expect(observed(openTurn(shown)).progress).toBe(pathNotStarted);
    expect(JSON.stringify(observed(openTurn({ ...shown, wasShown: false })).progress)).toContain(
      `paxos/${shown.setup.off[0]}`,
    );
  });
});

describe("a run's host", () => {
  function hosted(answer: object, isPublic = false) {
    const pane = paneAtPicture();
    pane.restore(saved);
    const call = vi.fn().mockResolvedValue(answer);
    return { pane, call, host: paneHost(pane.run!, { pane, call, editor: call }, isPublic) };
  }

  test.each([
    ["its own later copy", { ...saved, keptAt: 20 }, 20],
    ["another tab's run", { ...saved, keptAt: 20, runId: 2 }, 10],
    ["nothing later", null, 10],
  ])("restores the right run when the editor has %s", async (_, later, keptAt) =>
    expect(await hosted({ saved: later }).host.load()).toMatchObject({ saved: { keptAt }, target: { lab: "paxos" } }),
  );

  test("saves in both the pane and the editor, under the run's id", async () => {
    const { pane, call, host } = hosted({});
    await host.save({ ...saved, cursor: 5, runId: undefined });
    expect(call.mock.calls).toEqual([["keepRun", { ...saved, cursor: 5 }]]);
    expect(pane.run?.saved?.cursor).toBe(5);
  });

  test("keeps the reader's notes off a meeting's shared screen", async () => {
    expect(await hosted({ notes: ["mine"] }).host.editor?.notes()).toEqual({ notes: ["mine"] });
    expect(await hosted({ notes: ["mine"] }, true).host.editor?.notes()).toEqual({ notes: [] });
  });

  test.each([
    [saved, null, 10, 10],
    [saved, { ...saved, keptAt: 20 }, 10, 20],
    ["damaged", null, null, undefined],
  ])("in a tab of its own, prefers the later readable copy (%#)", async (savedState, later, kept, keptAt) => {
    const call = vi.fn().mockResolvedValue({ saved: later, target: null });
    const connection = { call, editor: undefined, savedState, saveState: () => {} };
    const loaded = await tabHost(connection, new TabState(connection)).load();
    expect([loaded.saved?.keptAt, call.mock.calls]).toEqual([keptAt, [["ready", { kept }]]]);
  });
});
