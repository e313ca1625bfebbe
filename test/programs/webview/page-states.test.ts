// The state and the actions of the small pages: the library, the history view, the questions dialog and a simulation.
import { describe, expect, it, vi } from "vitest";
import { createActions as historyActions } from "#programs/webview/pages/history/actions";
import { adjacentOperation } from "#programs/webview/pages/history/adjacent-operation";
import * as history from "#programs/webview/pages/history/state";
import { createActions as libraryActions } from "#programs/webview/pages/library/actions";
import * as library from "#programs/webview/pages/library/state";
import * as questions from "#programs/webview/pages/questions/state";
import * as simulation from "#programs/webview/pages/simulation/state";
import { createStore } from "#programs/webview/platform/store";
import { settled } from "./notes/memory-storage";
import { openPage } from "./page";

describe("the library", () => {
  function open() {
    const store = createStore(library.initialState(undefined), library.update);
    const call = vi.fn(async (method: string, _: unknown): Promise<unknown> => method);
    return { store, call, actions: libraryActions(store, { call } as never) };
  }

  it("restores a saved view, and clears only its filters when a tab is opened", () => {
    const first = library.initialState({ tab: "unknown" }).view;
    const view = { ...first, query: "raft", tags: ["a"], status: "done", order: "year", isReversed: true };
    const restored = library.initialState(view);
    expect([first.tab, first.isReversed, restored.view]).toEqual(["papers", false, view]);
    const reset = library.update(restored, { kind: "reset", tab: "other" as never });
    expect(reset.view).toEqual({ ...first, tab: "other", order: "year", isReversed: true });
  });

  it("shows why tags were not saved, until it has loaded again", async () => {
    const { store, call, actions } = open();
    expect(await actions.setTags("s1", ["a"])).toBe(true);
    call.mockRejectedValueOnce(new Error("The disk is full."));
    expect([await actions.setTags("s1", []), store.state.failure]).toEqual([false, "The disk is full."]);
    actions.start();
    await settled();
    expect([store.state.content, store.state.failure]).toEqual(["ready", undefined]);
  });

  it("asks for each poster once, and searches for what has been typed", async () => {
    const { call, actions } = open();
    for (const lab of ["raft", "paxos", "raft"]) await actions.poster(lab);
    actions.view({ query: "quorum" });
    actions.searchText();
    expect(call.mock.calls.map(([, params]) => params)).toEqual([
      { lab: "raft" },
      { lab: "paxos" },
      { query: "quorum" },
    ]);
  });
});

describe("the history view", () => {
  const operations = [0, 10, 20, 4, 16, 24].map((invoked) => ({ invoked }));
  const lanes = [[], [0, 1, 2], [3, 4, 5]].map((each) => ({ operations: each }));

  it.each([
    [undefined, "End", 0],
    [undefined, "a", undefined],
    [1, "ArrowLeft", 0],
    [3, "ArrowLeft", 3],
    [1, "ArrowRight", 2],
    [2, "ArrowRight", 2],
    [5, "Home", 3],
    [3, "End", 5],
    [2, "ArrowDown", 4],
    [4, "ArrowUp", 2],
    [1, "ArrowUp", 1],
    [4, "ArrowDown", 4],
  ])("from operation %s, %s selects %s", (selected, key, expected) => {
    const layout = { lanes, laneOf: [1, 1, 1, 2, 2, 2] };
    expect(adjacentOperation(operations as never, layout as never, selected, key)).toBe(expected);
  });

  it("restores the reader's choices, and saves them once in a frame", async () => {
    const frames: ((() => void) | undefined)[] = [];
    openPage("", {
      requestAnimationFrame: (work: () => void) => frames.push(work),
      cancelAnimationFrame: (handle: number) => handle > 0 && (frames[handle - 1] = undefined),
    });
    const store = createStore(history.initialState, history.update);
    const saveState = vi.fn();
    const savedState = { version: 1, model: "sequential" };
    const actions = historyActions(store, { call: async () => "file", savedState, saveState } as never);
    actions.start();
    await settled();
    for (const key of ["x", "y"]) actions.change({ key });
    for (const work of frames) work?.();
    expect(store.state.screen).toEqual({ kind: "history", file: "file" });
    expect(saveState.mock.calls).toEqual([[{ ...savedState, key: "y" }]]);
  });
});

it("the questions dialog keeps the pasted text and its corrections through a reload", () => {
  const paste = { pasted: "Why?", changes: { a: { by: "Mei", isTicked: false } } };
  const changed = questions.update(questions.initialState(undefined), { kind: "changed", paste });
  const failed = questions.update(changed, { kind: "failed", reason: "The disk is full." });
  expect(failed.failure).toBe("The disk is full.");
  expect(questions.initialState(questions.stateToSave(failed))).toEqual({ ...paste, sessions: [] });
});

describe("the simulation page", () => {
  const [raft, paxos] = [{ id: "raft" }, { id: "paxos" }];
  const opened = (lab: object, restored?: object) =>
    ({ kind: "opened", screen: { kind: "player", lab, restored } }) as simulation.PageEvent;
  const after = (...events: simulation.PageEvent[]) => events.reduce(simulation.update, simulation.initialState);

  it("starts a new player only for a restored run or another simulation", () => {
    const events = [opened(raft), opened(raft), opened(raft, {}), opened(paxos)];
    expect(events.map((_, at) => after(...events.slice(0, at + 1)).restorations)).toEqual([0, 0, 1, 2]);
  });

  it("shows a version's problem until the next one opens, and of its errors only the trial's", () => {
    const broken = { kind: "codeFailed", problem: "Syntax" } as const;
    const tried = (failure: string) => ({ kind: "tried", failure }) as const;
    expect(after(opened(raft), broken)).toMatchObject({ problem: "Syntax", screen: { lab: raft } });
    const { problem, failure, userLab } = after(broken, tried("Early"), opened(raft), tried("Late"));
    expect([problem, failure, userLab]).toEqual([undefined, "Early", undefined]);
  });
});
