// The pace at which a picture goes through the phrases of one passage.
import { describe, expect, it } from "vitest";
import {
  type Cursor,
  isSeen,
  moveTo,
  newCursor,
  pause,
  playOutcome,
  read,
  replay,
  resume,
  scroll,
} from "#programs/webview/follow/cursor";
import type { Passage } from "#programs/webview/follow/layout";
import { readAlong } from "#programs/webview/follow/read-along";
import { at, layoutOf, type Shape, view } from "./followed-text";

const usual = { ms: 250, speed: 0, isBehind: false };

/** Returns the cursor after each tick. */
function ticks(passage: Passage, from = newCursor(passage), interval = usual): Cursor[] {
  let cursor = from;
  return [from, ...Array.from({ length: 240 }, () => (cursor = read(cursor, passage, layoutOf(), interval)))];
}

/** Returns the seconds at which the picture steps. The last step ends the passage. */
const stepTimes = (...args: Parameters<typeof ticks>): number[] =>
  ticks(...args).flatMap(({ place }, tick, all) => (tick > 0 && place !== all[tick - 1]!.place ? [tick / 4] : []));

const spread = at(400, { steps: [0, 200] });

describe("reading along", () => {
  it.each([
    ["steps as each phrase is read, with a look at the picture", spread, [1, 11.5, 12.5]],
    ["gives each of close phrases a second", at(400, { steps: [0, 0, 0] }), [1, 2, 3, 4]],
    ["opens within three seconds", at(400, { steps: [200] }), [3, 12]],
    ["waits no longer for a phrase above the reading line", at(0, { steps: [0, 380] }), [1, 4, 21.5]],
    ["leaves a cover until its phrase is read", at(400, { steps: [200], isCover: true }), [11, 12]],
    ["moves a handle more slowly", at(400, { steps: [200, 200], picture: "handles" }), [11, 13.5, 16]],
    ["stops before a phrase below the view", at(900, { steps: [0, 81] }), [1]],
    ["has no step without phrases", at(400), []],
  ])("%s", (_, passage, times) => expect(stepTimes(passage)).toEqual(times));

  it.each([
    ["a slow reader", { speed: 0.001 }, 11.5],
    ["a picture that is behind", { isBehind: true }, 7.25],
    ["a fast reader", { speed: 0.03 }, 6.5],
    ["a very fast reader, at most at skimming speed", { speed: 1 }, 5.25],
  ])("keeps pace for %s", (_, interval, time) => {
    expect(stepTimes(spread, undefined, { ...usual, ...interval })[1]).toBe(time);
  });

  it("stays within the view", () => {
    expect([ticks(at(-200))[1]!.depth, ticks(at(900)).at(-1)!.depth, ticks(at(1100))[9]!.depth]).toEqual([200, 100, 0]);
  });

  it("says whether a step is coming", () => {
    expect([1, 49, 50].map((tick) => ticks(spread)[tick]!.isAdvancing)).toEqual([true, true, false]);
  });

  it("counts a picture as seen after a glance at its end", () => {
    expect(ticks(spread).findIndex(isSeen) / 4).toBe(13);
    expect(ticks(spread, { ...newCursor(spread), isAtEnd: false }).some(isSeen)).toBe(false);
  });

  it("opens a cover complete", () => {
    expect([at(0), at(0, { isCover: true })].map((each) => newCursor(each).place.phrase)).toEqual([-1, Infinity]);
  });
});

describe("the reader's requests", () => {
  const low = at(1100, { steps: [0, 50, 100] });
  const paused = pause(ticks(spread)[8]!);

  it("a pause outlasts time, scrolling and an absence", () => {
    const above = at(-250, { steps: [0, 200] });
    for (const cursor of [ticks(spread, paused).at(-1)!, scroll(paused, above, view, 650), resume(paused, above, view)])
      expect(cursor).toMatchObject({ mode: "paused", reached: 0, isAdvancing: false });
    expect(isSeen(paused)).toBe(true);
  });

  it("a chosen phrase is announced once, and reading goes on from it after a long look", () => {
    const chosen = moveTo(paused, spread, { phrase: 0, isPhrase: true, position: 410 });
    expect([chosen, resume(chosen, spread, view)].map(({ place }) => place.isChosen)).toEqual([true, false]);
    expect(stepTimes(spread, chosen)).toEqual([12.5, 13.5]);
  });

  it("another stop shows what was read before it", () => {
    const before = (phrase: number) => moveTo(paused, spread, { phrase, isPhrase: false, position: 0 }).place;
    expect([0, 1].map(before)).toEqual([0, 2].map((phrase) => ({ phrase, isChosen: false })));
  });

  it("a replay plays every phrase, wherever it is, until the picture leaves", () => {
    const replayed = replay(ticks(spread).at(-1)!, low);
    expect([isSeen(replayed), replayed.isAdvancing]).toEqual([false, true]);
    expect(stepTimes(low, replayed)).toEqual([2.5, 5, 7.5, 10]);
    expect(stepTimes(low, resume(replayed, low, view))).toEqual([]);
  });

  it("an outcome plays its first paragraph below the view, unless it has handles", () => {
    expect(ticks(low, playOutcome(paused, low)).at(-1)!.reached).toBe(1);
    const outcomes: Passage[] = [low, { ...low, picture: "handles" }, at(0)];
    expect(outcomes.map((each) => playOutcome(paused, each).reached)).toEqual([0, -1, -1]);
  });
});

describe("scrolling within a passage", () => {
  const above = at(-100, { steps: [0, 99, 100] });

  it("passes the phrases that have left the view, and never goes back", () => {
    const fresh = newCursor(above);
    const cursors = [
      resume(fresh, above, view),
      scroll(fresh, above, view, 50),
      scroll({ ...fresh, reached: 2 }, above, view, 50),
    ];
    expect(cursors.map(({ reached }) => reached)).toEqual([1, 1, 2]);
  });

  it("counts the text above the line as read, if there was time to skim it", () => {
    expect([8, 40, 100].map((tick) => scroll(ticks(at(400))[tick]!, at(0), view, 400).depth)).toEqual([100, 380, 490]);
  });

  it("starts again after an overshoot, but not after a look back", () => {
    const skipped = ticks(spread, resume(newCursor(above), above, view));
    expect([5, 6].map((tick) => scroll(skipped[tick]!, spread, view, -500).reached)).toEqual([-1, 1]);
  });
});

const seen = { reached: 0, endMs: 5000, stepMs: 600 };
const reader = { speed: 0, continues: true };

it.each<readonly [string, number, Shape, Shape, boolean]>([
  ["its passage spans the reading line", 0, { height: 381 }, {}, false],
  ["its passage has passed the reading line", 0, { height: 380 }, {}, true],
  ["it has been seen, and its passage is leaving", -1, { height: 900 }, {}, true],
  ["its question can be answered", 0, { height: 900, answers: 700 }, {}, true],
  ["the next passage's question can be answered", 0, { height: 600 }, { answers: 100 }, true],
])("decides whether a picture hurries when %s", (_, top, shape, next, hurries) => {
  const passage = at(top, { id: "a", ...shape });
  const layout = layoutOf({ passages: [passage, at(passage.bottom, { id: "b", ...next })] });
  const { cursor } = readAlong({ ...newCursor(passage), ...seen, depth: 10 }, passage, layout, reader);
  expect(cursor.depth).toBe(hurries ? 18.5 : 15);
});

it.each<readonly [string, Partial<Cursor>, Shape, boolean]>([
  ["has been seen and read", {}, {}, true],
  ["has yet to reach its end", { isAtEnd: false }, {}, false],
  ["has a step in view to take", { stepMs: 0 }, { steps: [0, 400] }, false],
  ["has its next step below the view", {}, { steps: [0, 1200] }, true],
])("decides whether the clock may stop for a last picture that %s", (_, cursor, shape, isIdle) => {
  const passage = at(0, { height: 1500, ...shape });
  const before = { ...newCursor(passage), ...seen, depth: 1000, ...cursor };
  expect(readAlong(before, passage, layoutOf({ passages: [passage] }), reader).isIdle).toBe(isIdle);
});
