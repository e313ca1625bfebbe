// Leading a meeting: moving through its stops, the bottom line, and what is recorded on the way.
import { h, type VNode } from "preact";
import { renderToString } from "preact-render-to-string";
import { describe, expect, it, vi } from "vitest";
import type { Agenda, AgendaQuestion } from "#reading/meeting/agenda";
import type { MinutesEntry } from "#reading/minutes/minutes";
import { guideAuthor } from "#reading/model/point-header";
import type { Talk } from "#reading/path/talk";
import { questionKey } from "#reading/model/question-key";
import { allQuestions } from "#programs/webview/meeting/draft-questions";
import { Line } from "#programs/webview/meeting/line.tsx";
import { bottomLineOf } from "#programs/webview/meeting/line-actions";
import type { ScreenProps } from "#programs/webview/meeting/meeting-model";
import { stopEditFor } from "#programs/webview/meeting/stop-edits";
import { useKeys } from "#programs/webview/meeting/use-keys";
import { type Meeting, useMeeting } from "#programs/webview/meeting/use-meeting";
import { ignoreComposingKeys } from "#programs/webview/platform/shortcuts";
import { createStore } from "#programs/webview/platform/store";
import { DraftStore } from "#programs/wire/drafts/draft-store";
import { mountHook } from "../mount-hook";
import { openPage, statusText } from "../page";

const opening = "meeting.problem";
const recap = "meeting.general";
const questions: readonly AgendaQuestion[] = [
  { id: "mei", text: "Why three?", by: "Mei" },
  { id: "ben", text: "Who votes?", by: "Ben" },
  { id: "guide", text: "What is lost?", by: guideAuthor, answerHtml: "<p>Nothing.</p>" },
];
const agenda = { questions, papers: [], minuted: [], members: ["Ann"], charts: [] } as unknown as Agenda;
const holding = <Value>(value: Value) => createStore(value, (_, next: Value) => next);

/** The stops are the opening, the three questions and the recap. */
function lead(
  point = "",
  { shown = [] as readonly string[], isMinuted = false, isOnWebsite = false, asked = questions } = {},
) {
  const page = openPage(`<textarea id="meeting-line"></textarea>`, {
    getComputedStyle: () => ({ gridTemplateColumns: "1fr 1fr" }),
  });
  const entries: Record<string, MinutesEntry> = {};
  const entry = (id: string): MinutesEntry => entries[id] ?? { text: "", answered: false };
  const notes: string[] = [];
  const drafts = new DraftStore(async () => {});
  const state = { point, askedAt: {}, talk: {} as Talk, proceedings: { shown, isMinuted } };
  const actions: Partial<ScreenProps["actions"]> = {
    drafts,
    isOnWebsite,
    revision: holding(0),
    minutes: { entry, addNote: (text: string) => notes.push(text), status: { kind: "saved" } } as never,
    edit: ({ id }, change) => (entries[id] = { ...entry(id), ...change }),
    turnTo: (id = "") => (state.point = id),
    changeTalk: (change) => (state.talk = change(state.talk)),
    restartClock: () => {},
    setShown: (ids) => (state.proceedings = { ...state.proceedings, shown: ids }),
    fillWindow: vi.fn(),
    ask: ({ text, by }, at) => {
      void drafts.put({ type: "point", key: text, text, by } as never);
      if (at !== undefined) state.askedAt = { ...state.askedAt, [questionKey(text)]: at };
      return text;
    },
  };
  const fixed = {
    agenda: { ...agenda, questions: asked },
    shared: [],
    notes: [],
    guides: { readings: [], scenes: [] },
    papers: { loads: holding(new Map()) },
    actions,
  };
  const { after } = mountHook(() => useMeeting({ ...fixed, ...state } as never));
  const forward = () => after((meeting) => meeting.forward.act());
  const type = (text: string) => bottomLineOf(after((meeting) => bottomLineOf(meeting).setText(text)));
  const enter = (text: string) => after(type(text).act);
  return { page, after, forward, type, enter, state, entries, notes, actions };
}
const placeOf = ({ isOverview, stop, progress }: Meeting): string =>
  isOverview ? `overview at ${stop.id}` : `${stop.id} ${progress.step}`;

it("goes forward through every view to the recap, and names each step before it is taken", () => {
  const { after, forward } = lead();
  const seen = [after(), ...Array.from({ length: 6 }, forward)];
  expect(seen.map((meeting) => [placeOf(meeting), meeting.forward.label])).toEqual([
    [`overview at ${opening}`, "Begin"],
    [`${opening} 0`, "Next question"],
    ["mei 0", "Next question"],
    ["ben 0", "Next question"],
    ["guide 0", "Reveal"],
    ["guide 1", "Next: Recap"],
    [`${recap} 0`, "Copy for the chat"],
  ]);
});

it("goes back within a stop, then through the stops, and ends in the overview", () => {
  const { after, forward } = lead("guide");
  forward();
  const seen = Array.from({ length: 5 }, () => placeOf(after(({ back }) => back())));
  expect(seen).toEqual(["guide 0", "ben 0", "mei 0", `${opening} 0`, `overview at ${opening}`]);
});

it("keeps a revealed answer during a look at the overview, where going back only selects", () => {
  const { after, forward } = lead("guide");
  forward();
  after(({ set }) => set({ isEditing: true, closeUp: 1 }));
  expect(after(({ select }) => select(undefined)).forward.label).toBe("Go to: From the guide");
  expect(forward().progress).toEqual({ stop: "guide", step: 1, isEditing: false, closeUp: 0 });
  after(({ select }) => select(undefined));
  expect(placeOf(after(({ back }) => back()))).toBe("overview at ben");
});

describe("the members' questions that have been shown", () => {
  it("are each recorded once, but not from the overview", () => {
    const { after, state } = lead();
    after(({ select }) => select({ id: "ben" }));
    for (const id of ["mei", "guide", "mei"]) after(({ open }) => open(id));
    expect(state.proceedings.shown).toEqual(["mei"]);
  });

  it.each([
    ["are forgotten when a rehearsed meeting begins again", "", opening, false, []],
    ["are kept when it begins again after minutes were taken", "", opening, true, ["mei"]],
    ["are kept when the overview leads to a later stop", "", "guide", false, ["mei"]],
    ["are kept when the leader steps back to the first stop", "guide", opening, false, ["mei"]],
  ])("%s", (_, point, to, isMinuted, expected) => {
    const { after, state } = lead(point, { shown: ["mei"], isMinuted });
    after(({ open }) => open(to));
    expect(state.proceedings.shown).toEqual(expected);
  });

  it("are filed as answered once left, if minutes are being taken and they have no conclusion", () => {
    const { after, forward, entries, state } = lead("mei");
    forward();
    expect(entries).toEqual({});
    after(() => (state.proceedings = { ...state.proceedings, isMinuted: true }));
    expect(entries).toEqual({ mei: { text: "", answered: true } });
    entries["ben"] = { text: "- Everyone", answered: false };
    forward();
    expect(entries["ben"].answered).toBe(false);
  });

  it("are in the recap, as is a dropped question that has minutes", () => {
    const { after, state, entries } = lead(recap, { shown: ["mei"] });
    const concluded = () =>
      after()
        .recap()
        .concluded.map(({ id }) => id);
    state.talk = { ben: { isIncluded: false }, guide: { isIncluded: false } };
    entries["guide"] = { text: "- Nothing", answered: false };
    state.proceedings = { shown: ["mei", "ben"], isMinuted: false };
    expect(concluded()).toEqual(["mei", "guide"]);
  });
});

describe("a question from the floor", () => {
  it("is shown at once, and a stop with more to show resumes after the last of them", () => {
    const { enter, forward } = lead("guide");
    expect(enter("Ann: Is it safe?").stop).toMatchObject({ id: "Is it safe?", label: "Ann asks" });
    expect(enter("Is it live?").forward.label).toBe("Resume: From the guide");
    expect([forward(), forward(), forward()].map(placeOf)).toEqual(["guide 0", "guide 1", `${recap} 0`]);
  });

  it("is followed by the next stop if there was nothing more to show", () => {
    const { enter, forward } = lead("mei");
    enter("Is it safe?");
    expect(placeOf(forward())).toBe("ben 0");
  });

  it("resumes nothing once the leader has gone elsewhere", () => {
    const { enter, after } = lead("guide");
    enter("Is it safe?");
    after(({ open }) => open("mei"));
    expect(after(({ open }) => open("Is it safe?")).forward.label).toBe("Next: Recap");
  });

  it("is only selected if it is typed in the overview", () => {
    const { enter, state } = lead();
    expect([placeOf(enter("Is it safe?")), state.askedAt]).toEqual(["overview at Is it safe?", {}]);
  });

  it("appears once after it has been published, under the id that has its minutes", () => {
    const drafts = new DraftStore(async () => {});
    for (const [key, text] of Object.entries({ d1: "why three?", d2: "New?", ben: "Who voted?" }))
      void drafts.put({ type: "point", key, text, by: "" } as never);
    const ids = () => allQuestions(agenda, drafts).map(({ id }) => id);
    expect(ids()).toEqual(["mei", "ben", "guide", "d2"]);
    void drafts.put({ type: "minutes", key: "d1" } as never);
    expect(ids()).toEqual(["d1", "ben", "guide", "d2"]);
  });
});

describe("the bottom line", () => {
  it.each([
    ["", "", false],
    ["It is safe", "add to the minutes", true],
    ["I doubt it #private", "add to my notes", true],
    ["Is it safe?", "ask the room", true],
    ["Mei: Is it safe?", "Mei asks the room", true],
    [`${guideAuthor}: Is it safe?`, "ask the room", true],
    ["3 4 5", "add to the minutes", true],
    ["fig 2", "No PDF is open", false],
  ])("with %j says %j", (text, hint, canAct) => {
    const line = lead("mei").type(text);
    expect([line.hint, line.act !== undefined]).toEqual([hint, canAct]);
  });

  it("adds minutes to the stop, and from the overview to the general discussion", () => {
    const { enter, after, entries, actions } = lead("mei");
    enter("One");
    enter("Two");
    after(({ select }) => select(undefined));
    enter("Three");
    expect(entries).toMatchObject({ mei: { text: "- One\n- Two" }, [recap]: { text: "- Three" } });
    expect([placeOf(enter("")), actions.drafts?.all("question")]).toEqual(["mei 0", []]);
  });

  it.each([
    "Ann is leaving #private",
    "Is Ann leaving? <!-- ask -->",
    "Fine\nand %% an aside",
    "/Ann (confidential)",
    "Join at https://zoom.us/j/123456789",
  ])("sends %j whole to the notes, and says so", (text) => {
    const { enter, entries, notes, actions } = lead("mei");
    enter(text);
    expect([notes, entries, actions.drafts?.all("point")]).toEqual([[text], {}, []]);
    expect(statusText()).toContain("in your notes instead of the minutes");
  });

  it.each(["fig 2", "Why?", "/words"])(
    "takes %j for a note once one has been started, even if it is emptied",
    (text) => {
      const { after, type, enter, entries, notes } = lead("mei");
      bottomLineOf(after()).startNote();
      for (const each of ["A", ""]) type(each);
      enter(text);
      expect([notes, entries]).toEqual([[text], {}]);
    },
  );

  it("takes three numbers for a count only while a show of hands is open", () => {
    const asked = [{ ...questions[2]!, hands: { lab: "raft", seen: [] } }];
    const { enter, type, after, forward } = lead("guide", { asked });
    expect(enter("3 4 5").progress.hands).toEqual([3, 4, 5]);
    after(({ select }) => select(undefined));
    expect(type("3 4 5").isCounting).toBe(false);
    forward();
    forward();
    expect(type("3 4 5").isCounting).toBe(false);
  });

  it("moves the last minute to the previous stop", () => {
    const { after, entries } = lead("ben");
    entries["mei"] = { text: "- One\n", answered: false };
    entries["ben"] = { text: "- Two\n- Three\n  more", answered: false };
    bottomLineOf(after()).moveBack?.();
    expect(entries).toMatchObject({ mei: { text: "- One\n- Three\n  more" }, ben: { text: "- Two" } });
  });

  it.each([
    ["without minutes", "ben", ""],
    ["at the first stop", opening, "- One"],
    ["before a paragraph", "ben", "- One\nProse"],
  ])("moves nothing back %s", (_, id, text) => {
    const { after, entries } = lead(id);
    entries[id] = { text, answered: false };
    expect(bottomLineOf(after()).moveBack).toBeUndefined();
  });
});

it.each([
  ["mei", "ArrowRight", true, "ben mei guide", "mei", "“Mei asks” is now stop 3."],
  ["ben", "ArrowLeft", true, "ben mei guide", "ben", "“Ben asks” is now stop 2."],
  ["guide", "ArrowRight", true, "mei ben guide", "guide", ""],
  ["mei", "ArrowRight", false, "mei ben guide", "mei", ""],
  ["mei", "Delete", false, "ben guide", "ben", "“Mei asks” is now a spare, after the recap."],
  [recap, "Delete", false, "mei ben guide", recap, ""],
])("at %s, %s (Shift: %s) leaves the order %j", (point, key, hasShift, order, selected, said) => {
  const { after } = lead(point);
  const { stops, stop } = after((meeting) => stopEditFor(meeting, key, hasShift)?.());
  const ids = stops.slice(1, -1).map(({ id }) => id);
  expect([ids.join(" "), stop.id, statusText()]).toEqual([order, selected, said]);
});

it.each([
  [false, [[false], [true]]],
  [true, [[true], [true]]],
])("full screen is toggled in the editor, and always requested on a website (%s)", (isOnWebsite, calls) => {
  const { after, actions } = lead("", { isOnWebsite });
  for (const _ of calls) after(({ toggleFullScreen }) => toggleFullScreen());
  expect(vi.mocked(actions.fillWindow)?.mock.calls).toEqual(calls);
});

it.each([
  ["ben", "", "PageDown", "guide 0", ""],
  ["ben", "", "PageUp", "mei 0", ""],
  ["ben", "", "ArrowRight", "guide 0", ""],
  ["ben", "", "ArrowLeft", "mei 0", ""],
  ["ben", "", "ArrowUp", "ben 0, editing", ""],
  ["ben", "", "ArrowUp Escape", "ben 0", ""],
  ["ben", "", "Escape", "overview at ben", ""],
  ["ben", "", "Escape Escape", "ben 0", ""],
  ["ben", "", "Escape ArrowRight", "overview at guide", ""],
  ["ben", "", "Escape ArrowUp", `overview at ${opening}`, ""],
  ["mei", "", "Escape ArrowDown", "overview at guide", ""],
  ["ben", "", "Escape Home", `overview at ${opening}`, ""],
  ["ben", "", "Escape End", `overview at ${recap}`, ""],
  ["ben", "", "Escape Delete", "overview at guide", ""],
  ["ben", "", "Ctrl+f", "ben 0, typing /", ""],
  ["ben", "", "Ctrl+PageDown", "ben 0", ""],
  ["ben", "", "Ctrl+Shift+f", "ben 0", ""],
  ["ben", "Safe", "ArrowRight", "ben 0, typing Safe", ""],
  ["ben", "Safe", "Enter", "ben 0", "ben: - Safe"],
  ["ben", "Safe", "PageDown", "guide 0", "ben: - Safe"],
  ["ben", "Safe", "Enter Shift+PageUp", "ben 0", "mei: - Safe"],
  ["ben", "Safe", "Enter ArrowUp Shift+PageUp", "ben 0, editing", "ben: - Safe"],
  ["ben", "Safe?", "Enter", "Safe? 0", ""],
  ["ben", "Safe?", "Shift+Enter", "ben 0", "ben: - Safe?"],
  ["ben", "Safe", "Ctrl+Enter Enter", "ben 0", "note: Safe"],
  ["ben", "Safe", "Ctrl+Enter Ctrl+Enter", "ben 0", "note: Safe"],
  ["ben", "Safe", "Ctrl+Enter Escape", "ben 0", "note: Safe"],
  ["ben", "Safe", "Ctrl+Enter PageDown", "guide 0", "note: Safe"],
  ["ben", "Safe", "Ctrl+Enter Ctrl+f Escape", "ben 0", "note: Safe"],
  ["ben", "", "Ctrl+Enter Escape Escape", "overview at ben", ""],
  ["ben", "fig 2", "Enter", "ben 0, typing fig 2", ""],
  ["ben", "fig 2", "PageDown", "guide 0", ""],
  ["ben", "/tmp is full", "PageDown", "guide 0", "ben: - /tmp is full"],
  ["ben", "/", "PageDown", "guide 0", ""],
  ["ben", "/quorum", "Escape", "ben 0", ""],
])("at %s with %j in the line, %s leads to %j and the minutes %j", (point, text, keys, expected, minutes) => {
  const { page, after, type, entries, notes } = lead(point);
  type(text);
  let meeting = after();
  const line = mountHook(() => Line({ meeting }));
  const target = Object.assign(page.find("textarea"), { value: text });
  const { ref } = line.after().props.children.find((child?: VNode) => child?.type === "textarea");
  ref.current = target;
  for (const chord of keys.split(" ")) {
    const event = { key: chord.split("+").at(-1), shiftKey: chord.includes("Shift"), ctrlKey: chord.includes("Ctrl") };
    meeting = after(() => page.fire("keydown", target, event));
    target.value = bottomLineOf(meeting).text;
    line.after();
  }
  const seen = [placeOf(meeting), meeting.progress.isEditing && "editing", target.value && `typing ${target.value}`];
  const written = Object.entries(entries).flatMap(([id, entry]) => (entry.text ? `${id}: ${entry.text}` : []));
  expect([seen.filter(Boolean).join(", "), [...written, ...notes.map((note) => `note: ${note}`)].join()]).toEqual([
    expected,
    minutes,
  ]);
});

it.each([
  ["", "", "Overview Note to myself Begin PgDn"],
  ["mei", "", "2 of 5 Note to myself Edit ↑ Move to previous stop Next question PgDn"],
  ["mei", "Safe", "2 of 5 Enter add to the minutes Next question PgDn"],
  ["ben", "", "3 of 5 Note to myself Next question PgDn"],
  ["ben", "fig 2", "3 of 5 No PDF is open Next question PgDn"],
  [recap, "", "Overview Note to myself Copy for the chat PgDn"],
])("at %j with %j in the line, the bar offers only what applies", (point, text, expected) => {
  const { after, type, entries } = lead(point);
  entries["mei"] = { text: "- One", answered: false };
  type(text);
  const html = renderToString(h(Line, { meeting: after() }));
  const words = html
    .replace(/<textarea.*<\/textarea>|<button[^>]* hidden>.*?<\/button>|<[^>]*>/g, " ")
    .replace(/ +/g, " ");
  expect([words.trim(), html.includes('aria-label="Back')]).toEqual([expected, point !== ""]);
});

describe("a key", () => {
  it.each([
    ["is taken in the empty line", {}, "empty"],
    ["does not find the line empty with Ctrl", { ctrlKey: true }, "other"],
    ["does not find the line empty with Cmd", { metaKey: true }, "other"],
    ["does not find the line empty if it has text", { text: "a" }, "other"],
    ["does not mistake another field for the line", { target: "#minutes" }, "other"],
    ["is left alone with Alt", { altKey: true }, undefined],
    ["is left to an input method", { isComposing: true }, undefined],
    ["is left to an input method in Safari", { keyCode: 229 }, undefined],
    ["is not handled twice", { defaultPrevented: true }, undefined],
    ["is left to a simulation beside the meeting", { target: ".simulation-beside" }, undefined],
  ])(
    "%s",
    (
      _,
      { target = "#meeting-line", text = "", ...event }: { target?: string; text?: string; [field: string]: unknown },
      expected,
    ) => {
      const { fire } = openPage(
        `<textarea id="meeting-line">${text}</textarea><textarea id="minutes"></textarea><div class="simulation-beside"></div>`,
      );
      ignoreComposingKeys();
      let seen: string | undefined;
      mountHook(() => useKeys((__, isLineEmpty) => () => (seen = isLineEmpty ? "empty" : "other")));
      expect([fire("keydown", target, event), seen]).toEqual([expected !== undefined, expected]);
    },
  );
});
