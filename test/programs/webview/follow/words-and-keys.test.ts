// The words around a picture, and the words and keys to which the follower responds.
import { expect, it } from "vitest";
import type { Drawing } from "#simulator/views/chart/drawing";
import { headlineOf } from "#programs/webview/chart/study-frame.tsx";
import { findGesture, isInstruction, isInvitation } from "#programs/webview/follow/invitation";
import { isFindKey, isScrollKey, pagingDirection } from "#programs/webview/follow/keys";
import { captionedState, isResultPending } from "#programs/webview/stage/scene-words";

it("withholds a chart's headline from before a long animation until its result", () => {
  const table = { columns: [], rows: [] };
  const still: Drawing = { headline: [], description: "", table, draw: () => [] };
  const run = { isStale: false, share: undefined, latest: undefined, draft: undefined, failed: undefined };
  const computing = (openingMs: number, failed?: string) =>
    isResultPending({ drawing: undefined, run: { ...run, failed } }, openingMs, false);
  expect([computing(6000), computing(1600), computing(6000, "It failed.")]).toEqual([true, false, false]);
  const opening = (durationMs: number, isMoving: boolean) =>
    isResultPending({ drawing: still, run, motion: { key: "", durationMs, isOpening: true } }, durationMs, isMoving);
  expect([opening(6000, true), opening(6000, false), opening(1600, true)]).toEqual([true, false, false]);
  const changing = (interim?: string) =>
    isResultPending(
      { drawing: { ...still, interim }, run, motion: { key: "", durationMs: 4000, isOpening: false } },
      0,
      true,
    );
  expect([changing("Which will finish first?"), changing()]).toEqual([true, false]);
});

it("hides a chart's caption until its motion ends, unless that is brief or has an interim caption", () => {
  const drawing: Drawing = { headline: [], description: "", table: { columns: [], rows: [] }, draw: () => [] };
  const run = { isStale: false, share: undefined, latest: undefined, draft: undefined, failed: undefined };
  const isHidden = (durationMs: number, isMoving: boolean, interim?: string) =>
    headlineOf({ drawing: { ...drawing, interim }, run, motion: { key: "", durationMs, isOpening: false } }, isMoving)
      .isPending;
  expect([isHidden(1500, true), isHidden(1500, false), isHidden(500, true)]).toEqual([true, false, false]);
  expect(isHidden(1500, true, "Which will finish first?")).toBe(false);
});

it("captions an event only once it has been drawn", () => {
  const captioned = (isMoving: boolean, isPlaying: boolean) => captionedState({ state: 5, isMoving, isPlaying }, 4);
  expect([captioned(true, true), captioned(true, false), captioned(false, false)]).toEqual([4, undefined, 5]);
});

it.each([
  ["Drag the time back.", true],
  ["It was a bad number. Slide it up.", true],
  ["Oslo is up, so you can drag the handle.", true],
  ["Write again, and click her cart.", true],
  ["Move the sliders until you win.", true],
  ["Now try dragging the handle.", true],
  ["A slow disk can drag the cell down.", false],
  ["Users then click on an ad.", false],
  ["Ann waits and clicks again.", false],
  ["Move the data instead.", false],
])("“%s” invites a touch: %s", (text, expected) => expect(isInvitation(text, [])).toBe(expected));

it.each([
  ["Reverse the IDs,", true],
  ["Type your own words into the blocklist:", true],
  ["Now lose the whole building.", true],
  ["Which write loses?", false],
  ["Additions win.", false],
  ["Choose.", false],
])("“%s” in bold invites a touch: %s", (bold, expected) => {
  expect([isInvitation(`${bold} See.`, [bold]), isInvitation(`${bold} See.`, [])]).toEqual([expected, false]);
});

const key = (name: string) => ({
  key: name.split("+").at(-1)!,
  ctrlKey: name.includes("Ctrl+"),
  metaKey: name.includes("Meta+"),
  shiftKey: name.includes("Shift+"),
  repeat: name.includes("Held+"),
});

it.each([
  [" ", false, 1, true],
  [" ", true, undefined, false],
  ["Shift+ ", false, -1, true],
  ["PageDown", true, 1, true],
  ["PageUp", false, -1, true],
  ["Shift+PageDown", false, undefined, true],
  ["Held+PageDown", false, undefined, true],
  ["ArrowDown", true, undefined, true],
  ["Enter", false, undefined, false],
])("pages and scrolls for “%s” (on a button: %s)", (name, isOnButton, direction, scrolls) => {
  expect([pagingDirection(key(name), isOnButton), isScrollKey(key(name), isOnButton)]).toEqual([direction, scrolls]);
});

it("knows the keys that open Find", () => {
  const opening = ["Ctrl+f", "Meta+F", "F3"];
  expect([...opening, "f", "Ctrl+c", "Ctrl+Shift+F"].filter((name) => isFindKey(key(name)))).toEqual(opening);
});

it.each([
  ["Drag the loops, and try to pull them apart.", true],
  ["Now lose the whole building.", true],
  ["With a single crash, leave two servers stuck.", true],
  ["Write a Simulation…", false],
  ["Have the servers agreed?", false],
  ["Fast Paxos", false],
])("decides whether the bold words “%s” are an instruction", (bold, expected) => {
  expect(isInstruction(bold)).toBe(expected);
});

it.each([
  ["A bad number. Drag it, and watch.", "Drag it"],
  ["Oslo is up, so you can drag the handle to ", "drag the handle to"],
  ["The replicas drag their feet.", undefined],
])("finds the gesture in “%s”", (text, expected) => {
  const found = findGesture(text);
  expect(found && text.slice(found.start, found.end)).toBe(expected);
});
