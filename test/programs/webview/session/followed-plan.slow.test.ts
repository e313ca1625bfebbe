// Which section or remark has the pane while the reader scrolls a PDF, and where the PDF goes when the step changes.
import { useState } from "preact/hooks";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { PaperLine } from "#reading/papers/text/lines";
import type { PathReading, ReadStep } from "#reading/path/path";
import type { PaperController } from "#programs/webview/pdf/paper-controller.tsx";
import type { NumberedRemark } from "#programs/webview/pdf/remarks/shown-remarks";
import { useFollowedPlan } from "#programs/webview/session/paper/use-followed-plan";
import { mountHook } from "../mount-hook";
import { openPage } from "../page";

const headings: Readonly<Record<number, string>> = {
  0: "Boats",
  25: "1 Introduction",
  60: "2 Design",
  80: "2.1 Logs",
  110: "3 Proofs",
  150: "4 Results",
  190: "5 Outlook",
  230: "References",
};
/** A line is 20 pixels high. A page has 50 of them, and the window shows 20. */
const lines = Array.from({ length: 280 }, (_, at): PaperLine => {
  const text = headings[at] ?? "A line of ordinary prose";
  const box = { page: Math.floor(at / 50) + 1, top: 1000 - 20 * (at % 50), left: 0, right: 400, height: 20 };
  return { ...box, text, font: "", pieces: [0, 0], ...(at in headings && { heading: at === 80 ? 2 : 1 }) };
});
/** This copy lacks the errata. */
const steps = ["Introduction", "Design", "Proofs", "Results", "Outlook", "Errata"].map(
  (title) => ({ id: title, title, depth: /Proofs|Outlook/.test(title) ? "skip" : "read" }) as ReadStep,
);
const remarkOn = (id: string, step: string, start: number, end: number) =>
  ({ remark: { id, step }, lines: { start, end } }) as NumberedRemark;
const boxOn = (page: number, { top, bottom }: { top: number; bottom: number }) => ({
  top: 1000 * page - top,
  bottom: 1000 * page - bottom,
});

const defaults = {
  step: "Introduction",
  line: 0,
  isStream: true,
  hasWrittenPlan: true,
  hasText: true,
  placed: [] as readonly NumberedRemark[],
  /** What the paper remembers from an earlier visit. */
  state: {},
};

function open(options: Partial<typeof defaults> = {}) {
  const { step, line, isStream, hasWrittenPlan, hasText, placed, state: known } = { ...defaults, ...options };
  const scroller = Object.assign(new EventTarget(), { scrollTop: 20 * line, clientHeight: 400 });
  const topLine = () => scroller.scrollTop / 20;
  const visibleLines = () => Array.from({ length: 20 }, (_, at) => topLine() + at);
  const content = { passages: { paper: { lines } } };
  const state = { content: hasText ? content : undefined, step: undefined, extent: undefined, ...known };
  vi.stubGlobal(
    "ResizeObserver",
    class {
      observe = vi.fn();
      disconnect = vi.fn();
    },
  );
  const [focus, saveOpenNotes] = [vi.fn(), vi.fn()];
  const map = {
    isStream,
    get visible() {
      return { top: scroller.scrollTop, height: scroller.clientHeight };
    },
    pagesBetween: (top: number, bottom: number) =>
      [1, 2, 3, 4, 5, 6].filter((page) => 1000 * page > top && 1000 * (page - 1) < bottom),
    rectangle: boxOn,
    rectangles: (...box: Parameters<typeof boxOn>) => [boxOn(...box)],
    position: () => ({}),
  };
  const paper = {
    state,
    elements: { scroller },
    viewer: { map, view: { page: lines[line]!.page } },
    notes: { saveOpenNotes },
    actions: { focus, reach: (change: object) => void Object.assign(state, change) },
    navigation: {
      visibleLines,
      proseInView: () => ({ visible: visibleLines() }),
      scrollToLine: (to: number) => (scroller.scrollTop = 20 * to),
    },
  } as unknown as PaperController;
  openPage(`<button></button><p class="notes-slot note"><textarea></textarea></p>`);
  const hasFocus = vi.spyOn(document, "hasFocus").mockReturnValue(true);
  onTestFinished(() => hasFocus.mockRestore());
  const { after } = mountHook(() => {
    const [at, goTo] = useState(step);
    const current = steps.find(({ id }) => id === at)!;
    return {
      ...useFollowedPlan(paper, { steps, hasWrittenPlan } as unknown as PathReading, current, goTo, placed),
      at,
      goTo,
    };
  });
  const scrollTo = (to: number) =>
    after(({ scrolled }) => {
      scroller.scrollTop = 20 * to;
      scrolled();
    });
  const findText = () => after(() => (state.content = content));
  return { after, scrollTo, topLine, findText, scroller, state, focus, saveOpenNotes };
}

describe.each([
  ["as one column", true],
  ["as whole pages", false],
])("a paper shown %s", (_, isStream) => {
  it("follows the reader through its sections, and back to the first", () => {
    const { scrollTo, topLine, saveOpenNotes } = open({ isStream });
    expect([30, 65, 155, 65, 30].map((line) => `${scrollTo(line).at} ${topLine()}`)).toEqual([
      "Introduction 30",
      "Design 65",
      "Results 155",
      "Design 65",
      "Introduction 30",
    ]);
    expect(saveOpenNotes).not.toHaveBeenCalled();
  });

  it("keeps its section while the reader looks at the references or the title", () => {
    const { scrollTo } = open({ isStream, step: "Design" });
    expect([250, 0].map((line) => scrollTo(line).shown.id)).toEqual(["Design", "Design"]);
  });

  it("stays on a section that this copy lacks", () => {
    const { scrollTo, topLine } = open({ isStream, step: "Errata", line: 10 });
    expect(topLine()).toBe(10);
    expect(scrollTo(65).at).toBe("Errata");
    expect(scrollTo(0).isAhead).toBe(false);
  });

  it("shows a remark until its passage is a screen behind, and then the section's note", () => {
    const { scrollTo } = open({ isStream, step: "Design", placed: [remarkOn("logs", "Design", 84, 88)] });
    expect(scrollTo(60)).toMatchObject({ remark: undefined, remarksInView: [] });
    expect(scrollTo(81)).toMatchObject({ at: "Design", remark: "logs", remarksInView: ["logs"] });
    expect(scrollTo(89)).toMatchObject({ at: "Design", remark: "logs", remarksInView: [] });
    expect(scrollTo(81).remark).toBe("logs");
    expect(scrollTo(250)).toMatchObject({ at: "Design", remark: undefined, remarksInView: [] });
  });

  it("shows a remark outside the plan's sections, and reads on from one whose section is missing", () => {
    const placed = [remarkOn("typo", "Errata", 254, 258)];
    const { scrollTo } = open({ isStream, step: "Results", placed });
    expect(scrollTo(251)).toMatchObject({ at: "Errata", remark: "typo" });
    expect(scrollTo(65)).toMatchObject({ at: "Design", remark: undefined });
  });

  it("keeps a chosen remark until the page has moved by three lines", () => {
    const { after, scrollTo } = open({ isStream, step: "Design", placed: [remarkOn("far", "Results", 160, 164)] });
    const chosen = { at: "Results", remark: "far" };
    expect(after(({ choose }) => choose({ section: "Results", remark: "far" }))).toMatchObject(chosen);
    expect(scrollTo(62)).toMatchObject(chosen);
    expect(scrollTo(63)).toMatchObject({ at: "Design", remark: undefined });
  });
});

it.each<readonly [string, Partial<typeof defaults>, string, number]>([
  ["at its title, for the introduction", {}, "Introduction", 0],
  ["at the introduction, if it was left on a later page", { line: 155 }, "Introduction", 25],
  ["at the heading of a later step", { step: "Design" }, "Design", 60],
  ["where it was left within the step", { step: "Design", line: 90 }, "Design", 90],
  [
    "at the heading, if it was last on another step",
    { step: "Design", line: 90, state: { step: "Results" } },
    "Design",
    60,
  ],
  ["where a link has put it", { step: "Design", line: 155, state: { step: "Design" } }, "Results", 155],
  ["where it was left, if it has no guide", { hasWrittenPlan: false, line: 155 }, "Results", 155],
  [
    "where it was left, if it has no guide and was read before",
    { hasWrittenPlan: false, step: "Design", line: 155, state: { details: {} } },
    "Results",
    155,
  ],
  ["at a step that was asked for, although it has no guide", { hasWrittenPlan: false, step: "Design" }, "Design", 60],
])("opens a paper %s", (_, options, step, line) => {
  const { after, topLine, state } = open(options);
  expect([after().at, state.step, topLine()]).toEqual([step, step, line]);
});

it.each([
  [["wheel", "scroll"], "Results", 155],
  [["scroll"], "Design", 60],
  [["wheel"], "Design", 60],
])("after %j while the sections are being found, shows %s", (events, step, line) => {
  const { scroller, findText, topLine } = open({ step: "Design", line: 155, hasText: false });
  for (const type of events) scroller.dispatchEvent(new Event(type));
  expect([findText().at, topLine()]).toEqual([step, line]);
});

it("goes to a step that the reader asks for, saves their open notes and drops the remark", () => {
  const placed = [remarkOn("logs", "Design", 84, 88)];
  const { after, scrollTo, topLine, state, saveOpenNotes } = open({ step: "Design", placed });
  scrollTo(81);
  expect(saveOpenNotes).not.toHaveBeenCalled();
  expect(after(({ goTo }) => goTo("Errata")).remark).toBeUndefined();
  after(({ goTo }) => goTo("Results"));
  expect([topLine(), state.extent, saveOpenNotes.mock.calls.length]).toEqual([150, { start: 150, end: 190 }, 2]);
});

it.each([
  ["a button", "button", true, 1],
  ["a note", "textarea", true, 0],
  ["another window", "button", false, 0],
])("at a new step, gives the pages the focus from %s only if nothing is lost", (_, element, hasFocus, count) => {
  const { after, focus } = open();
  expect(focus).toHaveBeenCalledOnce();
  document.querySelector<HTMLElement>(element)!.focus();
  vi.mocked(document.hasFocus).mockReturnValue(hasFocus);
  after(({ goTo }) => goTo("Design"));
  expect(focus).toHaveBeenCalledTimes(1 + count);
});

it("shows the note of a section to skip without changing the step, and offers the way back from a distant one", () => {
  const { after, scrollTo, topLine, state, focus } = open({ step: "Design" });
  expect(scrollTo(115)).toMatchObject({ at: "Design", shown: { id: "Proofs" }, isAway: false });
  expect(scrollTo(195)).toMatchObject({ at: "Design", shown: { id: "Outlook" }, isAway: true });
  expect(state).toMatchObject({ step: "Design", extent: { start: 190 } });
  focus.mockClear();
  expect(after(({ resume }) => resume())).toMatchObject({ shown: { id: "Design" }, isAway: false });
  expect([topLine(), focus.mock.calls.length]).toEqual([60, 1]);
});

it("names a subsection from the line before its heading, but not the section itself or the next", () => {
  const { scrollTo } = open({ step: "Design", isStream: false });
  expect([65, 78, 79, 109].map((line) => scrollTo(line).subsection?.title)).toEqual([
    undefined,
    undefined,
    "Logs",
    undefined,
  ]);
});

it("says that the plan lies ahead until its first heading is on screen", () => {
  const { scrollTo } = open();
  expect([5, 6].map((line) => scrollTo(line).isAhead)).toEqual([true, false]);
});

it("shows the remarks on screen as soon as they have been found, without a scroll", () => {
  const { after } = open({ step: "Design", line: 81, placed: [remarkOn("logs", "Design", 84, 88)] });
  expect(after()).toMatchObject({ remark: "logs", remarksInView: ["logs"] });
});
