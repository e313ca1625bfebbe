// Which passage a scroll leads to, and how far a page turn goes, for given positions.
import { expect, it } from "vitest";
import { choosePassage, type Movement } from "#programs/webview/follow/choice";
import type { Passage } from "#programs/webview/follow/layout";
import { distanceBack, forwardMove, isFinished, pageOnward } from "#programs/webview/follow/paging";
import { sampleSpeed, type Speed } from "#programs/webview/follow/speed";
import { at, FollowedText, layoutOf, view } from "./followed-text";

const unseen = { id: "unseen" };
const asks = { answers: 150 };
const solution = { isSolution: true };

const choose = (passages: readonly Passage[], movement: Partial<Movement> = {}): number =>
  choosePassage(passages, view, {
    from: 0,
    distance: 400,
    isParked: false,
    isUnseen: ({ id }) => id === "unseen",
    ...movement,
  });

it.each([
  ["the last passage that has reached the reading line", [at(-500), at(380), at(381)], 1],
  ["the first passage if none has", [at(600), at(900)], 0],
  ["a waiting question instead of its outcome", [at(-90), at(0, { answers: 990 }), at(300)], 1],
  ["a turn while its solution is low in the view", [at(0), at(141, solution)], 0],
  ["a solution near the top", [at(0), at(140, solution)], 1],
  ["a short scene that it would have skipped", [at(-300), at(0, unseen), at(300)], 1],
  ["an unseen scene whose middle is in view", [at(-150, unseen), at(150)], 0],
  ["an unseen scene whose last step is in view", [at(-200, { ...unseen, steps: [0, 200] }), at(100)], 0],
  ["no scene whose steps have left the view", [at(-200, { ...unseen, steps: [199] }), at(100)], 1],
  ["a skipped scene whose last lines are in view", [at(-500), at(-210, unseen), at(90)], 1],
  ["no skipped scene with less than that", [at(-500), at(-211, unseen), at(89)], 2],
  ["no unseen scene below the line", [at(100), at(400, unseen)], 0],
  ["a question as soon as it can be answered", [at(200), at(770, asks)], 1],
  ["no question whose answers are cut off", [at(200), at(771, asks)], 0],
  ["no question in a blurred solution", [at(200), at(500, { ...asks, ...solution })], 0],
  ["that question once it is at the line", [at(80, unseen), at(380, asks)], 1],
  ["an unfinished scene before that question", [at(200, unseen), at(500, asks)], 0],
])("scrolling down shows %s", (_, passages, index) => {
  expect(choose(passages)).toBe(index);
});

it.each([
  ["gives way to a passage that starts high enough", [at(-50), at(800)], 400, 1],
  ["gives way to a passage that is wholly in view", [at(-50), at(900, { height: 100 })], 400, 1],
  ["stays before one that cannot be read yet", [at(-50), at(801)], 400, 0],
  ["stays while its start is in view", [at(0), at(600)], 400, 0],
  ["stays through an adjustment", [at(-50), at(600)], 333, 0],
  ["stays before its solution", [at(-50), at(600, solution)], 400, 0],
])("a parked picture %s", (_, passages, distance, index) => {
  expect(choose(passages, { distance, isParked: true })).toBe(index);
});

it("keeps a passage below the reading line until the reader scrolls up", () => {
  expect([100, 0, -100].map((distance) => choose([at(300, unseen), at(600)], { from: 1, distance }))).toEqual([
    1, 1, 0,
  ]);
});

it("never moves on when the reader scrolls up", () => {
  expect(choose([at(0), at(300)], { distance: -100 })).toBe(0);
});

it("follows a change of layout only if the passage has left the view, or a question has reopened", () => {
  const after = (top: number) => choose([at(top - 300), at(top), at(top + 300)], { from: 1, distance: 0 });
  expect([-300, -299, 1000, 1001].map(after)).toEqual([2, 1, 1, 0]);
  expect(choose([at(0, asks), at(300)], { from: 1, distance: 0 })).toBe(0);
});

it.each([{ from: -1 }, { distance: 1501 }, { from: 2, distance: -1501 }])(
  "starts at a passage at the very top after %o",
  (movement) => {
    expect([-1, 0, 100, 101].map((top) => choose([at(-100, unseen), at(top), at(320)], movement))).toEqual([
      2, 1, 1, 2,
    ]);
    expect(choose([at(-100, asks), at(50)], movement)).toBe(0);
  },
);

it.each([
  ["brings the next passage up, below the end of this one", at(100), true, 280, true],
  ["leaves an unfinished passage that is already high", at(100), false, 280, true],
  ["raises an unfinished passage first", at(600), false, 480, false],
  ["raises a short one only to the reading line", at(600, { height: 100 }), false, 312, false],
  ["leaves a low one that is finished", at(600), true, 780, true],
  ["raises one that is cut off, by at most a page", at(990), true, 800, false],
  ["shows the end of a long one", at(100, { height: 1000 }), true, 500, false],
  ["passes no unseen text", at(100, { height: 3000 }), true, 800, false],
  ["always moves", at(-250), true, 40, true],
])("a page turn %s", (_, passage, isDone, distance, isLeaving) => {
  expect(pageOnward(passage, at(passage.bottom), view, isDone)).toEqual({ distance, isLeaving });
});

it("turns a whole page after the last passage", () => {
  expect(pageOnward(at(0), undefined, view, true)).toEqual({ distance: 800, isLeaving: false });
});

it("pages back by a passage, and at most by a page", () => {
  const back = (top: number) => distanceBack([at(top - 300), at(top), at(top + 3000)], view);
  expect([-180, -3000, 400].map(back)).toEqual([-300, -800, -800]);
});

it("goes forward through the phrases, then the question, and leaves at the end", () => {
  const text = new FollowedText({ height: 1300, steps: [100, 990], answers: 1100 }, {});
  const move = (end = 900) => forwardMove(text.state, text.layout, end);
  expect(move()).toEqual({ kind: "phrase", index: 0 });
  text.act("chosen", 100);
  expect(move().kind).toBe("page");
  text.scroll(50).act("chosen", 990);
  expect(move().kind).toBe("page");
  text.scroll(200);
  expect(move().kind).toBe("skip");
  text.scroll(300).act("answered", 1300);
  expect([move(1000).kind, move().kind]).toEqual(["page", "leave"]);
});

it("pages past a picture that has been seen or replaced, and its phrases", () => {
  const open = () => new FollowedText({ steps: [100] }, {});
  const texts = [open(), open().rest(20), open().act("toggled", 200)];
  expect(texts.map(({ state, layout }) => isFinished(state, layout))).toEqual([false, true, true]);
  expect(texts.map(({ state, layout }) => forwardMove(state, layout, 600).kind)).toEqual(["phrase", "page", "page"]);
});

it("estimates the reader's speed from whole rests, and ignores jumps and looks back", () => {
  let speed: Speed = { pixelsPerMs: 0 };
  const after = (scrollTop: number, seconds: number): number => {
    speed = sampleSpeed(speed, layoutOf({ scrollTop, now: seconds * 1000 }));
    return Math.round(speed.pixelsPerMs * 1000);
  };
  expect([after(0, 0), after(200, 1), after(600, 20)]).toEqual([0, 0, 30]);
  expect([after(9000, 40), after(8000, 60), after(8200, 80)]).toEqual([30, 30, 20]);
});
