// A website's address names the part of the session that is on screen.
import { expect, it } from "vitest";
import { reportParts } from "#programs/webview/pages/session/part-fragment";
import { initialState, type PageEvent, type SessionContent, update } from "#programs/webview/pages/session/state";
import { createStore } from "#programs/webview/platform/store";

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
const progressed: PageEvent = { kind: "progressed", progress: { isOpen: false, done: [] } };
const meeting: PageEvent = { kind: "meetingOpened", point: "quorums" };

it.each<[string, readonly PageEvent[]]>([
  ["", [progressed]],
  ["/meeting", [progressed, meeting]],
  ["/read/zab", [progressed, meeting, { kind: "meetingClosed" }, { kind: "paperResumed", reading: "zab" }]],
])("reports only the part at which an action ends: “%s”", async (fragment, events) => {
  const store = createStore(initialState(content, undefined, 0), update);
  const reported: string[] = [];
  reportParts(store, (each) => reported.push(each));
  for (const event of events) store.dispatch(event);
  await Promise.resolve();
  expect(reported).toEqual([fragment]);
});
