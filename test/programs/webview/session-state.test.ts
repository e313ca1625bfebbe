import { expect, it } from "vitest";
import { parseSavedState } from "#programs/webview/pages/session/saved-state";
import { shownReading } from "#programs/webview/pages/session/screens";
import {
  initialState,
  type PageEvent,
  type SessionContent,
  toSavedState,
  update,
} from "#programs/webview/pages/session/state";

const content = {
  fullPath: {
    readings: [],
    steps: [],
    topics: [],
    scenes: [],
    recap: [],
    objections: [],
    suggestions: [],
    exercises: [],
  },
} as unknown as SessionContent;
const after = (...events: readonly PageEvent[]) => events.reduce(update, initialState(content, undefined, 0));
const path = (isOpen: boolean): PageEvent => ({ kind: "progressed", progress: { isOpen, done: [] } });
const meeting: PageEvent = { kind: "meetingOpened", point: "quorums" };
const begin = (now: number): PageEvent => ({ kind: "meetingBegan", now });
const closed: PageEvent = { kind: "meetingClosed" };
const pdf: PageEvent = { kind: "paperShown", reading: "raft" };

it.each([
  ["opening the path", "path", [path(true)]],
  ["progress that arrives during further reading", "paper", [{ kind: "paperResumed", reading: "zab" }, path(true)]],
  ["leaving the path", "guide", [path(true), path(false)]],
  ["progress that arrives during a meeting", "meeting", [meeting, path(true)]],
  ["closing a meeting", "guide", [meeting, closed]],
  ["a PDF that loads after the path has closed", "guide", [path(true), path(false), pdf]],
] as const)("%s shows the %s", (_, screen, events) => expect(after(...events).screen.kind).toBe(screen));

it("sends commands to a PDF only while the path shows it", () => {
  expect(shownReading(after(path(true), pdf, path(true)))).toBe("raft");
  expect(shownReading(after(path(true), pdf, meeting, closed))).toBeUndefined();
  expect(shownReading(after(path(true), pdf, path(false), path(true)))).toBeUndefined();
});

it("keeps the meeting's clock across a look at the guide and a reload", () => {
  const saved = parseSavedState(toSavedState(after(meeting, begin(5), closed, meeting, begin(9))));
  expect(initialState(content, saved, 20)).toMatchObject({
    screen: { kind: "meeting", point: "quorums" },
    meetingStartedAt: 5,
  });
});

it.each([
  ["that was being prepared", [meeting], 20],
  ["that was rehearsed the day before", [meeting, begin(5)], 20 * 60 * 60_000],
])("reopens a meeting %s at its preparation", (_, events, now) => {
  expect(initialState(content, parseSavedState(toSavedState(after(...events))), now)).toMatchObject({
    screen: { kind: "meeting", point: "" },
    meetingStartedAt: undefined,
    proceedings: { isPreparing: true },
  });
});

it("starts the clock anew in a tab that has stayed open since a rehearsal", () => {
  const nextDay = 20 * 60 * 60_000;
  expect(after(meeting, begin(5), closed, meeting, begin(nextDay)).meetingStartedAt).toBe(nextDay);
});

it("starts the clock for a meeting that an earlier release saved without one", () => {
  const saved = parseSavedState({ version: 1, session: "s", discussion: { point: "quorums" } });
  expect(initialState(content, saved, 20).meetingStartedAt).toBe(20);
});

it("forgets what a meeting has shown once it closes, but not its questions from the floor", () => {
  const during: readonly PageEvent[] = [
    meeting,
    begin(1),
    ...["why", "how"].map((key): PageEvent => ({ kind: "askedFromFloor", key, at: "a" })),
    { kind: "proceeded", change: { shown: ["a"] } },
    { kind: "proceeded", change: { isMinuted: true } },
    { kind: "clockRestarted", now: 7 },
  ];
  const kept = { askedAt: { why: "a", how: "a" }, meetingStartedAt: 7 };
  const reloaded = initialState(content, parseSavedState(toSavedState(after(...during))), 20);
  expect(reloaded).toMatchObject({ ...kept, proceedings: { shown: ["a"], isMinuted: true } });
  expect(after(...during, closed)).toMatchObject({ ...kept, proceedings: { shown: [], isMinuted: false } });
});

it("restores the guide's place, its history and focus mode after a reload, and starts no meeting", () => {
  const [from, place] = [1, 8].map((block) => ({ block, offset: 4 }));
  const state = after(
    { kind: "jumped", from: from!, fromOtherPanel: true },
    { kind: "scrolled", place: place! },
    { kind: "focusModeToggled" },
  );
  expect(initialState(content, parseSavedState(toSavedState(state)), 20)).toMatchObject({
    place,
    history: { back: [{ ...from, fromOtherPanel: true }], forward: [] },
    isFocusMode: true,
    screen: { kind: "guide" },
    meetingStartedAt: undefined,
  });
});
