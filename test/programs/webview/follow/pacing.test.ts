// What a picture makes of its passage's cursor.
import { expect, it } from "vitest";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { type Cursor, newCursor } from "#programs/webview/follow/cursor";
import type { FollowEvent } from "#programs/webview/follow/state";
import { createStore } from "#programs/webview/platform/store";
import { PassagePacing } from "#programs/webview/scenes/passage-pacing";
import { autoplayOf, litPhrase, openingState } from "#programs/webview/stage/paced-picture";
import type { Showing } from "#programs/webview/stage/showing";
import { usePacing } from "#programs/webview/stage/use-pacing";
import { mountHook } from "../mount-hook";
import { openPage } from "../page";
import { blocksOf, passageFrom } from "./blocks";
import { at } from "./followed-text";

function paced(cursor: Partial<Cursor> = {}) {
  const phrases = blocksOf("span span");
  const events: FollowEvent[] = [];
  const pacing = new PassagePacing({ ...passageFrom(phrases[0]!, "a"), phrases }, (event) => events.push(event));
  pacing.draw({ ...newCursor(at(0)), frame: 4, ...cursor });
  return { pacing, phrases, events };
}

const { scene } = passageFrom(blocksOf("p")[0]!, "a");
const showing = (rest: Partial<Showing>): Showing => ({ id: 1, scene, plays: false, isAsking: false, ...rest });
const clip = { from: 1, to: 9, staging: { phrases: [{ state: 3 }, { state: 6 }] } } as unknown as Clip;

it("marks the current and the next phrase only while the picture is on the stage", () => {
  const { pacing, phrases } = paced({ reached: 0, isAdvancing: true });
  const marks = () => phrases.map(({ className, ariaCurrent }) => `${className} ${ariaCurrent}`);
  pacing.light(0);
  expect([...marks(), pacing.isAdvancing.state]).toEqual(["is-staged step", "is-staged is-next null", true]);
  pacing.draw(undefined);
  pacing.light(1);
  expect(marks()).toEqual([" null", " null"]);
  expect(paced().phrases[0]!.className).toBe("is-staged");
});

it("passes on what the picture reports", () => {
  const { pacing, events } = paced();
  pacing.pause();
  pacing.play();
  pacing.reportEnd(true, 9);
  expect(events).toMatchObject([{ kind: "paused", at: "a" }, { kind: "replayed" }, { isAtEnd: true, frame: 9 }]);
});

it("opens a clip at the reader's phrase, or where they paused it", () => {
  const opening = (cursor: Partial<Cursor>, plays = false) =>
    openingState(clip, showing({ pacing: paced(cursor).pacing, plays })).join();
  expect([-1, 0, 1, 2].map((phrase) => opening({ place: { phrase } }))).toEqual(["1,1", "3,3", "6,6", "9,9"]);
  expect([opening({ place: { phrase: 1 } }, true), opening({ mode: "paused" }, true)]).toEqual(["1,1", "4,4"]);
  expect([true, false].map((plays) => openingState(clip, showing({ plays })).join())).toEqual(["1,9", "9,9"]);
});

it("lights the text's phrase, or else the one that names the state", () => {
  expect([{ phrase: 0 }, { phrase: 2 }, undefined].map((place) => litPhrase(clip, 6, place))).toEqual([0, 1, 1]);
  expect(litPhrase(clip, 5, undefined)).toBe(-1);
});

it("moves a chart by its phrases, or plays it unless it waits for the reader", () => {
  const autoplay = (rest: Partial<Showing>, phrase = -1, step = 1) =>
    autoplayOf(showing(rest), { lab: "", step }, { phrase });
  const told = {
    pacing: paced().pacing,
    scene: { ...scene, phrases: ["2", "5"].map((step) => ({ step, text: "", marks: [] })) },
  };
  expect([-1, 0, 1, 2].map((phrase) => autoplay(told, phrase)?.moves)).toEqual([0, 2, 5, 5]);
  expect([autoplay({ plays: true }), autoplay({ plays: true }, 0), autoplay({})].map((each) => each?.pace)).toEqual([
    "playback",
    "result",
    "result",
  ]);
  expect(
    [autoplay({ isAsking: true }), autoplay({}, -1, 0), autoplay({ pacing: paced({ mode: "paused" }).pacing })].filter(
      Boolean,
    ),
  ).toEqual([]);
});

it("plays a clip or a chart without phrases by itself, but not a chart whose question has been answered", () => {
  const { pacing } = paced();
  const plain = { ...clip, staging: {} } as Clip;
  expect(openingState(plain, showing({ pacing, plays: true }))).toEqual([1, 9]);
  const predicted = { ...scene, prediction: { id: "q", question: "", answers: [] } };
  const all = [{ pacing }, { scene: { ...scene, phrases: [] } }, { scene: predicted }];
  expect(all.map((rest) => autoplayOf(showing(rest), { lab: "" }, { phrase: -1 })?.moves)).toEqual([
    Infinity,
    Infinity,
    undefined,
  ]);
});

/** A clip of the nodes S1 and S2, whom the text calls "s1" and "s2". It winds in no time. */
function pacedClip(phrases: readonly object[] | undefined, cursor: Partial<Cursor> = {}) {
  const text = paced(cursor);
  const statusAt = (state: number) => ({ state, isMoving: false, isPlaying: false });
  const status = createStore(statusAt(1), (_, state: number) => statusAt(state));
  const lab = { presenter: { word: (node: string) => node.toLowerCase() } };
  const run = { model: { nodes: ["S1", "S2"] } };
  const playback = { clip: { ...clip, lab, run, staging: { phrases } }, status, windTo: status.dispatch };
  openPage();
  const { after } = mountHook(() => usePacing(playback as never, text.pacing));
  const readTo = (phrase: number, isChosen = false) => after(() => text.pacing.place.dispatch({ phrase, isChosen }));
  return { ...text, status, after, readTo };
}

it("winds a clip to each phrase, lights its marks and reports the end", () => {
  const { readTo, status, phrases, events } = pacedClip([{ state: 3, marks: ["S1"] }, { state: 6 }]);
  expect(readTo(0)).toMatchObject({ isReading: true, isChosen: false, lit: ["S1"], marked: [3, 6] });
  expect([status.state.state, phrases[0]!.ariaCurrent]).toEqual([3, "step"]);
  expect(readTo(1, true)).toMatchObject({ isChosen: true, lit: [] });
  readTo(2);
  expect(events.slice(-2)).toMatchObject([
    { isAtEnd: false, frame: 6 },
    { isAtEnd: true, frame: 9 },
  ]);
});

it("leaves a paused clip to the reader until the next phrase is pressed", () => {
  const { readTo, after, events } = pacedClip([{ state: 3 }, { state: 6 }]);
  readTo(0, true);
  expect(after(({ pause }) => pause())).toMatchObject({ isReading: false, isChosen: false });
  expect([events.at(-1)?.kind, readTo(1).isReading]).toEqual(["paused", true]);
});

it.each([
  ["reading", -1, 1],
  ["reading", Infinity, 1],
  ["reading", 0, 9],
  ["paused", 0, 1],
] as const)("a clip without phrases that is %s at place %d shows state %i", (mode, phrase, state) => {
  expect(pacedClip(undefined, { mode, place: { phrase } }).status.state.state).toBe(state);
});

it("lights the node or the value whose name is under the pointer", () => {
  const { after, pacing } = pacedClip([]);
  const lit = (text: string, isValue = false) => after(() => pacing.word.dispatch({ text, isValue })).lit;
  expect([lit("s2"), lit("red", true), lit("the")]).toEqual([["S2"], ["red"], []]);
});
