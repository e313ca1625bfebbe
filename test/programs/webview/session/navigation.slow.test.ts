// Where links, commands and Back take the reader within a session, and what their progress then records.
import { expect, it, vi } from "vitest";
import { pathAnchor, remarkAnchor } from "#reading/model/anchor";
import { sceneOfRun } from "#reading/model/scene";
import type { FullPath } from "#reading/path/path";
import { pathNotStarted, type PathProgress } from "#reading/path/progress";
import { createActions } from "#programs/webview/pages/session/actions";
import { storeRestoredWork } from "#programs/webview/pages/session/compat/restored-work";
import type { GuideView } from "#programs/webview/pages/session/guide-view";
import { createNavigation } from "#programs/webview/pages/session/navigation";
import { parseSavedState, type SavedState } from "#programs/webview/pages/session/saved-state";
import { hadPlace, initialState, type SessionContent, update } from "#programs/webview/pages/session/state";
import { createStore } from "#programs/webview/platform/store";
import { openPage } from "../page";

const reading = (id: string, isOption: boolean, depths: readonly string[]) => ({
  id,
  isOption,
  hasWrittenPlan: true,
  article: id === "raft" ? { step: "guide", guide: "lender" } : undefined,
  steps: depths.map((depth, at) => ({
    id: `read:${id}/${at + 1}`,
    number: `${at + 1}`,
    part: "read",
    reading: id,
    depth,
  })),
});
/** Everybody reads Raft, and then either Zab or VR. */
const readings = [
  reading("raft", false, ["skip", "read", "read", "skip", "read"]),
  reading("zab", true, ["read"]),
  reading("vr", true, ["read"]),
];
const fullPath = {
  readings,
  steps: [{ id: "guide", part: "guide" }, ...readings.flatMap(({ steps }) => steps), { id: "check:1", part: "check" }],
  topics: [{ source: "guide", questions: [{ id: "point" }] }],
  scenes: [{ ...sceneOfRun({ target: { lab: "vr" } }), reading: "vr" }],
  casts: { raft: { S1: "Ann" } },
  recap: [],
  objections: [],
  suggestions: [],
  exercises: [],
} as unknown as FullPath;
const agenda = { questions: [{ id: "point", text: "Why?" }], minuted: [] };
const onStep = (at: string, done: readonly string[] = []): PathProgress => ({ at, isOpen: true, done });

const defaults = {
  progress: pathNotStarted,
  saved: undefined as object | undefined,
  inEditor: true,
  isBarePaper: undefined as true | undefined,
};

function session(options: Partial<typeof defaults> = {}) {
  const { progress, saved, inEditor, isBarePaper } = { ...defaults, ...options };
  const { find } = openPage(
    `<p data-block="3" data-box="-10 50" id="own"></p><div class="borrowed"><p data-block="4" data-box="50 90" id="lent"></p></div>`,
    {
      MutationObserver: class {
        disconnect = vi.fn();
      },
      localStorage: undefined,
    },
  );
  const content = { fullPath: { ...fullPath, isBarePaper }, agenda } as unknown as SessionContent;
  const store = createStore({ ...initialState(content, saved as SavedState, 0), id: "s1" }, update);
  const call = vi.fn(async (_name: string, _params: object): Promise<object> => ({}));
  const saveState = vi.fn();
  const actions = createActions(
    store,
    {
      call,
      editor: inEditor ? call : undefined,
      savedState: saved,
      saveState,
    } as never,
    vi.fn(),
  );
  actions.progress.show(progress);
  /** What the guide and the PDF have been asked to do. */
  const asked: unknown[][] = [];
  const record =
    (name: string) =>
    (...given: unknown[]) =>
      asked.push([name, ...given]) > 0 && !JSON.stringify(given).includes("gone");
  const paper = {
    actions: { reach: record("reach") },
    navigation: { show: record("show"), retrace: record("retrace") },
    notes: { compose: record("composeOnPaper") },
  };
  for (const id of ["raft", "zab", "vr", "extra"])
    (actions.papers.loads as never as typeof store).dispatch([id, { paper }] as never);
  const names = ["scrollTo", "showScene", "showWords", "follow", "hold", "compose", "bringIntoView"];
  const guide = {
    ...Object.fromEntries(names.map((name) => [name, record(name)])),
    stage: { refresh: () => {} },
    savePosition: () => {},
    castsAt: () => fullPath.casts,
    isChosen: (anchor: string) => anchor !== "lent",
    pointAt: (place: number | { id: string }) =>
      place === 9 || (place as { id: string }).id === "point" ? "point" : undefined,
  };
  const go = createNavigation(store, actions, guide as unknown as GuideView);
  /** The step on screen, or else the kind of screen. */
  const screen = () => (store.state.screen.kind === "path" ? store.state.progress?.at : store.state.screen.kind);
  const meet = () => store.dispatch({ kind: "meetingOpened", point: "first" });
  const status = () => find(".status")?.textContent;
  return { store, actions, go, asked, call, saveState, screen, meet, status };
}

type Session = ReturnType<typeof session>;
const inGuide = (id: string) => [["scrollTo", { kind: "element", id }]];

it.each([
  ["a heading", "own", "guide", inGuide("own"), true],
  ["a step of the paper", pathAnchor("read:raft/3"), "read:raft/3", [], false],
  ["a discussion point", "point", "discuss", [], false],
  ["the guide's step", pathAnchor("guide"), "guide", [["showScene", undefined]], true],
  ["a lesson that is gone", pathAnchor("watch:vr"), "guide", [["showScene", fullPath.scenes[0]]], true],
])("follows a link to %s, and records a jump only within the guide", (_, anchor, expected, requests, isJump) => {
  const { go, screen, asked, store, status } = session({ progress: onStep("check:1") });
  go.jumpTo(anchor);
  expect([screen(), asked, status()]).toEqual([expected, requests, undefined]);
  expect(store.state.history.back).toEqual(isJump ? [{ block: 3, offset: 10 }] : []);
});

it("says so when a passage or a note no longer exists", () => {
  const { go, status } = session();
  expect([go.reveal("gone"), status()]).toEqual([false, "This passage no longer exists in the session."]);
  go.showNote("gone");
  expect(status()).toBe("This note no longer exists.");
});

it.each([
  [1, 2],
  [3, 3],
  [4, 3],
])("opens a remark on section %i at step %i, because a section to skip is no step", (section, step) => {
  const { go, screen, store } = session();
  go.reveal(remarkAnchor(`read:raft/${section}`, "logs"));
  expect(screen()).toBe(`read:raft/${step}`);
  expect(store.state.citation).toEqual({ reading: "raft", step: `read:raft/${section}`, remark: "logs" });
});

it.each<readonly [string, (it: Session) => unknown, PathProgress, string[] | undefined]>([
  ["a link to its step", ({ go }) => go.reveal(pathAnchor("read:vr/1")), pathNotStarted, ["zab", "vr"]],
  ["a link to its scene", ({ go }) => go.reveal(pathAnchor("watch:vr")), pathNotStarted, ["zab", "vr"]],
  ["adding one that is chosen", ({ actions }) => actions.addReading("zab"), pathNotStarted, undefined],
  ["adding none", ({ actions }) => actions.addReading(undefined), pathNotStarted, undefined],
  ["opening it before beginning", ({ actions }) => actions.showPaper({ reading: "vr" }), pathNotStarted, ["vr"]],
  [
    "opening it after beginning",
    ({ actions }) => actions.showPaper({ reading: "vr" }),
    onStep("check:1"),
    ["zab", "vr"],
  ],
  [
    "opening a second",
    ({ actions }) => actions.showPaper({ reading: "vr" }),
    { ...pathNotStarted, chosen: ["zab"] },
    ["zab", "vr"],
  ],
  ["opening the default", ({ actions }) => actions.showPaper({ reading: "zab" }), pathNotStarted, undefined],
  ["opening a required paper", ({ actions }) => actions.showPaper({ reading: "raft" }), pathNotStarted, undefined],
  ["a citation", ({ actions }) => actions.showPaper({ reading: "vr", place: "§1" }), pathNotStarted, undefined],
])("updates the reader's choice of paper after %s", (_, act, progress, chosen) => {
  const opened = session({ progress });
  act(opened);
  expect(opened.store.state.progress?.chosen).toEqual(chosen);
});

it.each([
  ["at the cited section", "§5", onStep("read:raft/3"), 5, "read:raft/5"],
  ["before a cited section to skip", "§4", pathNotStarted, 3, "read:raft/4"],
  ["at the current step", undefined, onStep("read:raft/5"), 5, undefined],
  ["at the first unfinished step", undefined, onStep("check:1", ["read:raft/2"]), 3, undefined],
  [
    "at its start once it is finished",
    undefined,
    onStep(
      "check:1",
      [2, 3, 5].map((at) => `read:raft/${at}`),
    ),
    2,
    undefined,
  ],
])("opens a paper %s", (_, place, progress, section, cited) => {
  const { actions, screen, store, asked } = session({ progress });
  actions.showPaper({ reading: "raft", place });
  const step = `read:raft/${section}`;
  expect([screen(), store.state.citation?.step]).toEqual([step, cited]);
  expect(asked).toEqual([
    ["reach", { step }],
    ["show", { place, isArrival: true }],
  ]);
});

const starts = {
  guide: () => {},
  "check:1": ({ go }: Session) => go.showStep(onStep("check:1")),
  meeting: ({ meet }: Session) => meet(),
  paper: ({ actions }: Session) => actions.resumePaper("extra"),
};

it.each([
  ["guide", "raft", "read:raft/2"],
  ["check:1", "extra", "paper"],
  ["meeting", "raft", "read:raft/2"],
] as const)("returns to %s from a link into %s, once", (from, id, shown) => {
  const opened = session();
  const { actions, screen, store } = opened;
  starts[from](opened);
  actions.showPaper({ reading: id });
  store.dispatch({ kind: "paperShown", reading: id });
  // A link within the paper is no new departure.
  actions.showPaper({ reading: id });
  expect([screen(), actions.leavePaper(), screen(), actions.leavePaper(), screen()]).toEqual([
    shown,
    true,
    from,
    false,
    from,
  ]);
});

it("has no screen to return to after a link from another panel", () => {
  const { actions } = session();
  actions.showPaper({ reading: "extra" });
  actions.showPaper({ reading: "raft", fromOtherPanel: true });
  expect(actions.leavePaper()).toBe(false);
});

it.each<readonly [string, (it: Session) => unknown, string]>([
  ["the guide", ({ go }) => go.showPart("guide"), "guide"],
  ["the paper", ({ go }) => go.showPart("read"), "read:raft/2"],
  ["a cited paper", ({ actions }) => actions.showPaper({ reading: "raft" }), "read:raft/2"],
  ["a note", ({ go }) => go.showNote("n"), "guide"],
  ["a note on a point", ({ go }) => go.showNote("point"), "discuss"],
  ["words that were searched for", ({ go }) => go.showWords(1, []), "guide"],
  ["words in a point", ({ go }) => go.showWords(9, []), "discuss"],
])("shows %s from any screen", (_, act, expected) => {
  const opened = session();
  const reached = Object.values(starts).map((start) => {
    start(opened);
    act(opened);
    return opened.screen();
  });
  expect(reached).toEqual([expected, expected, expected, expected]);
});

it("keeps a meeting on screen through new text, a simulation, Back and the key for a note", () => {
  const { go, meet, store, asked, actions, status } = session();
  go.jumpTo("own");
  meet();
  go.follow("own");
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: false });
  go.compose("note", undefined);
  expect([go.retrace("back"), go.reveal("point"), actions.pane.showsRun]).toEqual([false, false, true]);
  expect([store.state.screen, asked]).toEqual([{ kind: "meeting", point: "point" }, inGuide("own")]);
  expect(status()).toMatch(/screen is shared/);
});

it("hides the reader's run when a meeting starts, and resumes the meeting at its stop", () => {
  const { actions, store } = session({ progress: onStep("check:1") });
  actions.pane.open({ lab: "raft" });
  actions.discuss("point");
  actions.discuss();
  expect([actions.pane.showsRun, store.state.screen]).toEqual([false, { kind: "meeting", point: "point" }]);
  expect(store.state.progress?.isOpen).toBe(false);
});

it("shows new text in the guide, or selects it in the discussion", () => {
  const { go, screen, asked, store } = session({ progress: onStep("check:1") });
  go.follow("own");
  expect([screen(), asked]).toEqual(["guide", [["follow", "own"]]]);
  go.follow("point");
  go.reveal(pathAnchor("check:1"));
  expect([store.state.selectedPoint, store.state.openQuestion, store.state.citation]).toEqual([
    "point",
    "check:1",
    undefined,
  ]);
});

it.each([
  ["s1", "own", true],
  ["s1", undefined, false],
  ["s2", "own", false],
  ["lender", "lent", true],
  ["lender", "own", false],
])("decides whether %s#%s is on this page", (id, anchor, isHere) => {
  const { go, asked, call } = session();
  go.openSession(id, anchor);
  expect([asked, call.mock.calls]).toEqual(
    isHere ? [inGuide(anchor!), []] : [[], [["openSession", { session: id, anchor }]]],
  );
});

it("goes back from a point to the step, within a PDF, and then through the guide's jumps", () => {
  const { go, screen, asked, store } = session();
  go.jumpTo("own");
  go.showStep(onStep("read:raft/2"));
  go.reveal("point");
  expect([go.retrace("forward"), screen(), go.retrace("back"), screen()]).toEqual([
    false,
    "discuss",
    true,
    "read:raft/2",
  ]);
  store.dispatch({ kind: "paperShown", reading: "raft" });
  go.retrace("back");
  go.showPart("guide");
  expect([go.retrace("back"), go.retrace("back")]).toEqual([true, false]);
  expect(asked.slice(1)).toEqual([
    ["retrace", "back"],
    ["hold", { block: 3, offset: 10 }],
  ]);
});

it.each([true, false])("on a website, records a jump itself unless the browser has (%s)", async (isMarked) => {
  const { go, call, store } = session({ inEditor: false });
  call.mockResolvedValue({ isMarked });
  go.jumpTo("own");
  await vi.advanceTimersByTimeAsync(0);
  expect([call.mock.calls, store.state.history.back.length]).toEqual([[["markPlace", { top: 0 }]], isMarked ? 0 : 1]);
  go.showPart("check");
  expect(go.retrace("back")).toBe(false);
});

it("returns from a simulation's passage to the step, the place and the choice of paper from before the first", () => {
  const place = { block: 30, offset: 5 };
  const { go, screen, store, actions, asked } = session({ progress: onStep("check:1"), saved: { place } });
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: false });
  expect([screen(), actions.pane.state.focusRequest !== undefined, store.state.history.back]).toEqual([
    "guide",
    false,
    [place],
  ]);
  expect(actions.pane.run).toMatchObject({ target: { lab: "raft", casts: fullPath.casts } });
  expect(asked.at(-1)).toEqual(["hold", { block: 4, offset: -50 }]);
  go.introduce({ target: { lab: "vr" }, anchor: pathAnchor("watch:vr"), isEntry: false });
  go.returnToBookmark();
  expect([screen(), actions.pane.showsRun, store.state.place]).toEqual(["check:1", false, place]);
  expect([store.state.excursion, store.state.progress?.chosen]).toEqual([undefined, undefined]);
});

it.each([
  ["had not begun", {}, false],
  ["was at the top", { saved: { place: { block: 0, offset: 0 } } }, false],
  ["was in the guide", { saved: { place: { block: 1, offset: 0 } } }, true],
  ["was on a step", { progress: onStep("check:1") }, true],
])("offers a way back from a simulation according to whether the reader %s", (_, options, expected) => {
  const { go, store } = session(options);
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: false });
  expect(hadPlace(store.state.excursion!)).toBe(expected);
});

function scrollBy({ store }: Session, screens: number): void {
  vi.stubGlobal("scrollY", scrollY + screens * innerHeight);
  store.dispatch({ kind: "scrolled", place: { block: 9, offset: scrollY } });
}

const close = ({ actions }: Session): void => actions.pane.close();
const openStep = ({ go }: Session): void => go.showStep(onStep("check:1"));

it.each<readonly [string, string, (it: Session) => unknown, boolean]>([
  ["a little scrolling beside the run", "own", (each) => scrollBy(each, 0.9), true],
  ["reading on beside the run", "own", (each) => scrollBy(each, 1.1), false],
  ["opening a step beside the run", "own", openStep, false],
  ["a little scrolling after Close", "own", (each) => [close(each), scrollBy(each, 0.9)], true],
  ["scrolling before and after Close", "own", (each) => [scrollBy(each, 0.6), close(each), scrollBy(each, 0.6)], false],
  ["a choice in Contents", "own", ({ go }) => go.turnToText(), false],
  ["reading on after Close", "own", (each) => [close(each), scrollBy(each, 1.1)], false],
  ["reading on about a paper that is not chosen", "lent", (each) => [close(each), scrollBy(each, 9)], true],
  ["opening a step after Close", "own", (each) => [close(each), openStep(each)], false],
])("decides whether the way back outlasts %s", (_, anchor, act, isKept) => {
  const opened = session({ progress: onStep("check:1") });
  opened.go.introduce({ target: { lab: "raft" }, anchor, isEntry: true });
  act(opened);
  expect(opened.store.state.excursion !== undefined).toBe(isKept);
});

it("continues at the step that the reader went on to read, with the simulation's run one click away", () => {
  const { go, screen, actions } = session({ progress: onStep("read:raft/2") });
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: true });
  for (const at of ["read:raft/3", "read:raft/5"]) go.showStep(onStep(at));
  go.returnToBookmark();
  expect([screen(), actions.pane.store.state.closed?.target.lab]).toEqual(["read:raft/5", "raft"]);
});

const pressPart = (progress: Partial<PathProgress>) => (each: Session) =>
  each.actions.updateProgress((before) => ({ ...before, ...progress }));

it.each<readonly [string, (it: Session) => unknown, boolean]>([
  ["the bar leads to the guide", pressPart({ isOpen: false }), false],
  ["the bar leads to the discussion", pressPart({ at: "check:1" }), false],
  ["the sidebar leads to the discussion", openStep, false],
  ["a command opens another paper", ({ actions }) => actions.showPaper({ reading: "extra" }), false],
  ["a search leads to a note", ({ go }) => go.showNote("n"), false],
  ["the reader goes on to the next section", pressPart({ at: "read:raft/3" }), true],
  ["another window finishes a step", ({ actions }) => actions.progress.refresh(onStep("check:1", ["guide"])), true],
  [
    "the reader looks up a citation, and returns",
    ({ actions }) => [actions.showPaper({ reading: "extra", place: "§2" }), actions.leavePaper()],
    true,
  ],
  ["a website's URL names the run and a part", ({ go }) => go.showPart("check"), true],
])("decides whether a run stays beside the paper when %s", (_, act, stays) => {
  const opened = session({ progress: onStep("read:raft/2") });
  const { pane } = opened.actions;
  playAtEntry(opened, "vr");
  opened.go.endExcursion();
  pane.open({ lab: "raft" });
  act(opened);
  expect(pane.showsRun).toBe(stays);
  // Resume prefers the run that the reader has played to one that they only opened.
  if (!stays) pane.resume();
  expect(pane.run?.target.lab).toBe(stays ? "raft" : "vr");
});

it("lowers a narrow window's sheet on leaving the guide, and raises it for a run", () => {
  const opened = session();
  const { pane } = opened.actions;
  const acts = [() => pane.open({ lab: "raft" }), openStep, pane.resume, pressPart({ isOpen: false })];
  const isLowered = acts.map((act) => {
    act(opened);
    return pane.store.state.isLowered === true;
  });
  expect(isLowered).toEqual([false, true, false, false]);
});

it.each<readonly [string, (it: Session) => unknown, boolean]>([
  ["the bar's Back", ({ go }) => go.endExcursion(), true],
  ["the key for Back", ({ go }) => go.retrace("back"), true],
  ["this session's row in the sidebar", ({ go }) => go.returnToBookmark(), false],
])("decides whether %s returns to the session from which a simulation was opened", (_, act, leaves) => {
  const opened = session();
  const { go, store, call } = opened;
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: true, origin: "paxos.md" });
  go.introduce({ target: { lab: "vr" }, anchor: "own", isEntry: true });
  expect(hadPlace(store.state.excursion!)).toBe(true);
  act(opened);
  expect([store.state.excursion, call.mock.calls.filter(([name]) => name.startsWith("go"))]).toEqual([
    undefined,
    leaves ? [["goBackTo", { session: "paxos.md" }]] : [],
  ]);
});

it("tells the host where Back leads, even if the excursion began before a reload", () => {
  const excursion = { place: { block: 0, offset: 0 }, step: { isOpen: false }, anchor: "own", origin: "paxos.md" };
  const { go, call } = session({ saved: { excursion } });
  go.returnToBookmark();
  const reports = call.mock.calls.filter(([name]) => name === "originChanged");
  expect(reports.map(([, params]) => params)).toEqual([{ origin: "paxos.md" }, { origin: undefined }]);
});

it.each<readonly [string, (it: Session) => unknown]>([
  ["a citation", ({ actions }) => actions.showPaper({ reading: "vr", place: "§1" })],
  ["a link to a remark", ({ go }) => go.reveal(remarkAnchor("read:raft/3", "logs"))],
  ["a link to a point", ({ go }) => go.reveal("point")],
  ["a link to a scene", ({ go }) => go.reveal(pathAnchor("watch:vr"))],
  ["a simulation", ({ go }) => go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: true })],
  ["a meeting", ({ actions }) => actions.discuss("point")],
])("follows %s in one change of state, with at most one call to store the progress", (_, act) => {
  const opened = session({ progress: onStep("check:1") });
  const states = new Set<unknown>();
  opened.store.subscribe(() => states.add(opened.store.state));
  act(opened);
  expect(states.size).toBe(1);
  expect(opened.call.mock.calls.filter(([name]) => name === "changeProgress").length).toBeLessThanOrEqual(1);
});

it("keeps the way back when the simulation's passage is itself in another part", () => {
  const { go, screen } = session({ progress: onStep("check:1") });
  go.introduce({ target: { lab: "raft" }, anchor: "point", isEntry: false });
  const visited = screen();
  go.endExcursion();
  expect([visited, screen()]).toEqual(["discuss", "check:1"]);
});

/** Goes to a simulation's entry, and makes a move in its run. */
function playAtEntry({ go, actions: { pane } }: Session, lab: string): void {
  go.introduce({ target: { lab }, anchor: "own", isEntry: true });
  const saved = { version: 1, setup: { lab }, turn: { from: 0, moves: [[0, 1]] } } as never;
  pane.store.dispatch({ kind: "played", id: pane.run!.id, change: { saved } });
}

it.each([
  ["closed", true, [undefined, "vr"]],
  ["showing", false, ["vr", "raft"]],
])("brings back a run that was %s before the visit to an entry", (_, isClosed, expected) => {
  const opened = session();
  playAtEntry(opened, "vr");
  openStep(opened);
  if (!isClosed) opened.actions.pane.resume();
  playAtEntry(opened, "raft");
  opened.go.endExcursion();
  const {
    run,
    state: { closed },
  } = opened.actions.pane;
  expect([run?.target.lab, closed?.target.lab]).toEqual(expected);
});

it.each([
  ["in the guide", { block: 30, offset: 5 }],
  ["on a step, without a place in the guide", undefined],
])("ends the visit to an entry when the history goes back to a reader's place %s", (_, place) => {
  const { go, screen, store, actions } = session({ progress: onStep("check:1"), saved: { place } });
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: true });
  go.jumpTo("lent");
  const stateAfterBack = () => [go.retrace("back"), screen(), actions.pane.showsRun, Boolean(store.state.excursion)];
  expect(stateAfterBack(), "a jump within the visit").toEqual([true, "guide", true, true]);
  expect(stateAfterBack()).toEqual([true, "check:1", false, false]);
});

it("returns from a simulation's passage to a paper that is not on the path", () => {
  const { go, store, actions } = session();
  actions.showPaper({ reading: "extra" });
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: true });
  const visited = store.state.screen;
  go.endExcursion();
  expect([visited, store.state.screen]).toEqual([{ kind: "guide" }, { kind: "paper", reading: "extra" }]);
});

it("opens a simulation without a passage beside the current step, and returns there from the discussion", () => {
  const { go, screen, actions } = session({ progress: onStep("check:1") });
  go.introduce({ target: { lab: "raft" }, anchor: undefined, isEntry: false });
  expect([screen(), actions.pane.showsRun, actions.pane.state.focusRequest !== undefined]).toEqual([
    "check:1",
    true,
    false,
  ]);
  go.reveal("point");
  go.returnToBookmark();
  expect(screen()).toBe("check:1");
});

it.each([
  ["scrolled", {}, "guide", []],
  ["scrolled", { at: "watch:raft" }, "guide", []],
  ["scrolled", { at: "check:1" }, "check:1", []],
  ["pressed", { at: "check:1" }, "guide", []],
  ["ended", { at: "check:1" }, "check:1", ["guide"]],
  ["ended", { at: "check:1", isOpen: true }, "check:1", []],
  ["pressed", { at: "check:1", done: ["guide"] }, "check:1", ["guide"]],
] as const)("records the guide as %s, from %j", (event, before, at, done) => {
  const { actions, store } = session({ progress: { ...pathNotStarted, ...before } });
  actions.reachInGuide(event);
  expect(store.state.progress).toMatchObject({ at, done });
});

it.each([
  [pathNotStarted, "guide", [["bringIntoView"]]],
  [{ isOpen: false, done: ["guide", "read:raft/2"] }, "read:raft/3", []],
])("continues from %j", (progress, expected, requests) => {
  const { go, screen, asked } = session({ progress });
  go.resume();
  expect([screen(), asked]).toEqual([expected, requests]);
});

it("writes a note in the guide or on the PDF, but cannot highlight a plan without its PDF", () => {
  const { go, asked, store, status } = session();
  go.compose("note", "point");
  go.showPart("read");
  store.dispatch({ kind: "paperShown", reading: "raft" });
  go.compose("question", undefined);
  store.dispatch({ kind: "paperChecked", reading: "raft", hasPdf: false });
  go.compose("highlight", undefined);
  expect(asked).toEqual([
    ["compose", "note", "point"],
    ["composeOnPaper", "question"],
  ]);
  expect(status()).toMatch(/^To highlight/);
});

it("shows a note on the PDF if the session has no text of its own", () => {
  const { go, asked, store } = session({ isBarePaper: true });
  expect(store.state.screen.kind).toBe("path");
  go.showNote("n");
  expect(asked.at(-1)).toMatchObject(["show", { note: "n" }]);
});

const savedAt = (at: number) => ({ version: 1, session: "s", place: { block: 1, offset: 0, at } });

it.each([
  ["a new tab", undefined, "read:raft/2", true],
  ["a tab that had left the PDF", savedAt(4), "guide", true],
  ["a tab that was on the PDF, and saved last", { ...savedAt(5), reading: "raft" }, "read:raft/2", false],
])("starts %s on its screen, at the later of two places", async (_, saved, expected, usesHost) => {
  const { actions, call, screen, saveState } = session({ saved });
  const place = { block: 7, offset: 0, at: 5 };
  expect(saveState).toHaveBeenCalledTimes(saved ? 1 : 0);
  call.mockResolvedValueOnce({ session: "s", drafts: [], notes: [], path: pathNotStarted, place, reading: "raft" });
  expect([await actions.start(), screen()]).toEqual([usesHost ? place : undefined, expected]);
  actions.pane.open({ lab: "raft" });
  expect(saveState.mock.lastCall).toMatchObject([{ session: "s", pane: { isShown: true } }]);
});

it("stores the turn that an earlier release left in a paper's margin", () => {
  const { store, actions } = session({ progress: pathNotStarted });
  const turn = { lab: "raft", scenario: "retry", turn: { from: 3, moves: [[3, 4]] } };
  storeRestoredWork(
    store.state,
    actions,
    parseSavedState({ version: 1, session: "s", papers: { raft: { playing: { turn } } } }),
  );
  expect(Object.values(store.state.progress?.runs ?? {})).toEqual([expect.stringContaining("retry")]);
});

it("brings back the run that a simulation's passage displaced, if the reader had made a move in it", () => {
  const { go, actions, store } = session();
  actions.pane.restore({ setup: { lab: "vr" }, turn: { moves: ["crash"] } } as never);
  actions.pane.open({ lab: "vr" });
  go.introduce({ target: { lab: "raft" }, anchor: "own", isEntry: false });
  go.returnToBookmark();
  expect([actions.pane.run, store.state.excursion]).toMatchObject([{ target: { lab: "vr" } }, undefined]);
});

it("drafts a question from the floor once, and remembers the stop at which it was asked", () => {
  const { actions, store } = session();
  const ids = ["Why?", "How?", "How?"].map((text) => actions.meeting.ask({ text, by: "" }, "first"));
  expect(ids).toEqual(["point", ids[1], ids[1]]);
  expect([actions.drafts.all("point").map(({ text }) => text), Object.values(store.state.askedAt)]).toEqual([
    ["How?"],
    ["first"],
  ]);
});

it("tells the editor which paper is on screen, and sends a link to a run with the guide's cast", () => {
  const { actions, call } = session();
  actions.resumePaper("extra");
  for (const lab of ["raft", "vr"]) actions.openLab({ lab });
  expect(call.mock.calls).toEqual([
    ["paperShown", { reading: "extra" }],
    ["openLab", { lab: "raft", casts: fullPath.casts }],
    ["openLab", { lab: "vr" }],
  ]);
});
