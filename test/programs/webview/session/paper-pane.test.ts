// What the pane beside a paper says of a section, and how long it keeps a picture that the reader has pressed.
import { expect, it, vi } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import type { PaperGeometry } from "#reading/papers/layout/page-geometry";
import type { PathReading, ReadStep } from "#reading/path/path";
import { createStore } from "#programs/webview/platform/store";
import { titleOf } from "#programs/webview/session/paper/section-run";
import { sectionName, stepFacts } from "#programs/webview/session/paper/step-facts";
import { hasLongLines } from "#programs/webview/session/paper/stored-layout";
import { useListCursor } from "#programs/webview/session/paper/use-list-cursor";
import { usePaneLink } from "#programs/webview/session/paper/use-pane-link";
import type { PaperProps } from "#programs/webview/session/step-props";
import { mountHook } from "../mount-hook";
import { openPage } from "../page";

it.each([
  ["a chapter's first step", "3 3.1", 0, {}, "Opening · 5 of 10 min"],
  ["an article's first step", "1 2", 0, { isArticle: true }, "Opening · 5 of 10 min"],
  ["an article's second step", "1 2", 1, { isArticle: true }, "Skim · 5 min"],
  ["an article's only step", "1", 0, { isArticle: true }, "Skim · 5 min"],
  ["a first step without subsections", "3 31", 0, {}, "Skim · 5 min"],
  ["a written plan's first step", "3 3.1", 0, { hasWrittenPlan: true }, "Skim · 5 min"],
  ["a step that takes no time", "1 2", 0, { minutes: 0 }, "Skim"],
])("describes %s", (_, numbers, at, options, expected) => {
  const { isArticle = false, hasWrittenPlan = false, minutes = 5 } = options as Record<string, never>;
  const steps = numbers.split(" ").map((number) => ({ id: number, number, depth: "skim", minutes }) as ReadStep);
  expect(stepFacts(steps[at]!, { steps, hasWrittenPlan } as unknown as PathReading, isArticle)).toBe(expected);
});

it("names a section by its number, or else by its title", () => {
  expect(["2", undefined].map((number) => sectionName({ number, title: "Logs" } as ReadStep))).toEqual(["§2", "Logs"]);
});

it("titles a picture after its scenario or finding, or else its simulation", () => {
  const runs = ["a", "b"].map((id) => ({ id, title: id.toUpperCase() }));
  const labs = [{ scenarios: runs }, { kind: "study", findings: runs }, { scenarios: [], title: "Raft" }, undefined];
  expect(labs.map((lab) => titleOf(lab as unknown as Lab, { lab: "", scenario: "b" }))).toEqual(["B", "B", "Raft", ""]);
});

it("narrows the pane for an article, and for lines of more than 33 ems", () => {
  const sizes = [{ width: 330 }, { width: 331 }, { width: 600, columnWidth: 300 }, { width: 100, isArticle: true }];
  const papers = [...sizes.map((size) => ({ ...size, textSize: 10 }) as unknown as PaperGeometry), undefined];
  expect(papers.map(hasLongLines)).toEqual([false, true, false, true, false]);
});

/** The rule is stated on line 1 and the figure is at line 2, both on page 1. */
function pressing(pressed: object) {
  const lines = [{ page: 1 }, { page: 1 }, { page: 1 }, { page: 2 }];
  const floats = [3, 2].map((at) => ({ name: `Figure ${at}`, line: lines[at] }));
  const rules = [3, 1].map((at) => ({ id: `rule ${at}`, firstLine: lines[at] }));
  const content = { passages: { paper: { lines }, floats } };
  const state = { content, rules, currentPage: 1, pressed: undefined, listed: undefined, runRules: undefined };
  const view = { shown: "first", visible: [0], done: [] as string[] };
  const pane = { store: createStore<object, object>({}, (_, next) => next), close: vi.fn() };
  const set = (change: object): void => void Object.assign(state, change);
  const scroller = new EventTarget();
  const paper = { state, actions: { set }, navigation: { visibleLines: () => view.visible }, elements: { scroller } };
  openPage();
  const { after } = mountHook(() =>
    usePaneLink({ paper, host: { pane }, progress: view } as unknown as PaperProps, view.shown),
  );
  after(() => set({ pressed }));
  const isKept = (change: Partial<typeof view>, currentPage = 1): boolean => {
    after(() => Object.assign(view, change) && set({ currentPage }));
    scroller.dispatchEvent(new Event("scroll"));
    return state.pressed !== undefined;
  };
  return { isKept, after, set, state, pane };
}

it("keeps a pressed rule throughout its section, and afterwards while its sentence is on screen", () => {
  const { isKept } = pressing({ kind: "rule", id: "rule 1" });
  expect([isKept({}), isKept({ shown: "next", visible: [1] }), isKept({ visible: [2] })]).toEqual([true, true, false]);
});

it("keeps a figure's run into the next section while the reader is on its page", () => {
  const { isKept } = pressing({ kind: "run", figure: "Figure 2" });
  expect([isKept({ shown: "next" }), isKept({ visible: [2] }, 2), isKept({ visible: [3] }, 2)]).toEqual([
    true,
    true,
    false,
  ]);
});

it("drops a pressed picture when a step is ticked", () => {
  expect(pressing({ kind: "rule", id: "rule 1" }).isKept({ done: ["first"] })).toBe(false);
});

it("gives the pane to a pressed picture or a list, and tells the paper which rules are running", () => {
  const { after, set, state, pane } = pressing({ kind: "rule", id: "rule 1" });
  after(() => set({ listed: "notes" }));
  expect([pane.close.mock.calls.length, state.listed]).toEqual([2, "notes"]);
  after(() => set({ pressed: { kind: "rule", id: "rule 3" } }));
  after(() => pane.store.dispatch({ protocol: { rules: { off: ["quorum"] } } }));
  expect(state).toMatchObject({ listed: undefined, runRules: { off: ["quorum"] } });
});

it("follows the commentary that stands in for a missing PDF, and returns to a place in it", () => {
  const view = { top: 50, bottom: 450 };
  const scroller = { scrollTop: 0, scrollBy: (_: number, by: number) => (scroller.scrollTop += by) };
  const item = (section: number, top: number, remark?: string) => ({
    dataset: { remark },
    closest: () => ({ getAttribute: () => String(section) }),
    getBoundingClientRect: () => ({ top: 50 + top - scroller.scrollTop, bottom: 150 + top - scroller.scrollTop }),
  });
  const items = [item(0, 500), item(1, 1000), item(1, 1500, "logs")];
  const moved = vi.fn();
  openPage();
  const { after } = mountHook(() => useListCursor(["one", "two"], moved));
  after().text.current = Object.assign(scroller, {
    getBoundingClientRect: () => view,
    querySelectorAll: () => items,
    querySelector: (selector: string) => items[Number(selector.split('"')[1])],
  }) as unknown as HTMLDivElement;
  const placeAt = (scrollTop: number) =>
    after(({ follow }) => Object.assign(scroller, { scrollTop }) && follow()).place;
  expect([520, 990, 1480, 10].map(placeAt)).toEqual([
    { section: "one" },
    { section: "two" },
    { section: "two", remark: "logs" },
    { section: "" },
  ]);
  expect(moved.mock.calls.map(([, offset]) => offset)).toEqual([-20, 10, -480, -10]);
  expect(after(({ goTo }) => goTo({ section: "two" }, 30)).place).toEqual({ section: "two" });
  expect([scroller.scrollTop, placeAt(1500).remark]).toEqual([970, "logs"]);
});
