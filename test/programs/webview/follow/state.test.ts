// What the stage shows as a reader scrolls, rests and presses.
import { describe, expect, it } from "vitest";
import { anchorsIn, initialState, update } from "#programs/webview/follow/state";
import { FollowedText, type Shape } from "./followed-text";

/** Passages of 500 pixels, with the first one seen. */
const open = (...shapes: Shape[]): FollowedText =>
  new FollowedText(...Array.from({ length: 10 }, (_, at) => ({ height: 500, ...shapes[at] }))).rest(2);

/** The reader has just scrolled "b" to 100, so "c" is legible at 600. */
const atB = (b: Shape = {}, c: Shape = {}): FollowedText => open({}, b, c).scroll(400);

describe("opening", () => {
  it("reads nothing until the picture has been drawn", () => {
    const { layout } = open();
    const loading = update(initialState(0), { kind: "settled" }, layout);
    expect(loading.stage).toEqual({ kind: "loading", at: "a" });
    expect(update(loading, { kind: "ticked", isBusy: false }, layout)).toBe(loading);
  });

  it("plays the first picture only if its cue asks", () => {
    expect([open(), open({ playsOnOpening: true })].map(({ state }) => state.opening.plays)).toEqual([false, true]);
  });

  it("stays until the reader scrolls, even at a restored position", () => {
    expect(open().rest(99).stage).toBe("resting a");
    expect(update(initialState(0), { kind: "settled" }, atB().layout).continues).toBe(false);
  });

  it("copes with a text without passages", () => {
    expect(new FollowedText().scroll(500).send({ kind: "pagedTo", at: "a" }).state.stage).toEqual({ kind: "empty" });
  });
});

describe("scrolling", () => {
  it("plays a picture only when it is reached from above, and has not been seen", () => {
    const texts = [atB(), atB().rest(2).scroll(-400).scroll(400), open().scroll(2000).scroll(-500)];
    expect(texts.map(({ at, state }) => [at, state.opening.plays])).toEqual([
      ["b", true],
      ["b", false],
      ["d", false],
    ]);
  });

  it("stays with a short passage that is still on the reading line, although a question is in view", () => {
    const reach = (): FollowedText => open({}, { height: 300 }, { answers: 400 }).scroll(140).rest(3).scroll(200);
    expect([reach().at, reach().rest(5).at, reach().rest(30).at, reach().scroll(100).at]).toEqual(["b", "b", "c", "c"]);
  });

  it("ignores a rebound, but adds up small movements", () => {
    const text = open().scroll(120);
    expect([text.at, text.scroll(-23).at, text.scroll(-1).at]).toEqual(["b", "b", "a"]);
  });

  it("ignores the page's own movement", () => {
    expect(open().send({ kind: "shifted", distance: 300 }).scroll(300).at).toBe("a");
  });

  it("moves the cursor without drawing the picture afresh", () => {
    const text = atB({ steps: [50, 400] });
    const { opening } = text.state;
    expect(text.scroll(200).cursor.reached).toBe(0);
    expect(text.state.opening).toBe(opening);
  });

  it("waits for a picture that has not been seen", () => {
    expect([atB().scroll(300).at, atB().rest(2).scroll(300).at]).toEqual(["b", "c"]);
  });

  it("leaves a parked or replaced picture before the next passage reaches the line", () => {
    const long = { height: 900 };
    const texts = [
      atB(long),
      atB({ ...long, picture: "handles" }),
      atB(long).send({ kind: "paused", at: "b" }),
      atB(long).act("linked", 1200),
    ];
    expect(texts.map((text) => text.rest(2).scroll(400).at)).toEqual(["b", "c", "c", "c"]);
  });

  it("reads faster for a reader who scrolls faster", () => {
    const text = open({ height: 3000 }).scroll(100).rest(10).scroll(300);
    const { depth } = text.cursor;
    expect(text.rest(1).cursor.depth - depth).toBeCloseTo(39);
  });
});

describe("a picture that is left midway", () => {
  const watched = (seconds = 2) =>
    atB({ steps: [0, 100] })
      .send({ kind: "reported", at: "b", isAtEnd: false, frame: 3 })
      .rest(seconds);

  it("shows its end first, even to a busy reader", () => {
    const text = watched().scroll(400);
    expect(text.cursor).toMatchObject({ reached: 2, frame: 3 });
    expect([text.rest(1.5).scroll(30).stage, text.rest(0.25, true).stage]).toEqual(["finishing b", "reading c"]);
  });

  it("goes at once if it was not watched, is paused, or is far behind", () => {
    const texts = [
      watched(1).scroll(400),
      watched().send({ kind: "paused", at: "b" }).scroll(400),
      watched().rest(20).scroll(1050),
    ];
    expect(texts.map(({ at }) => at)).toEqual(["c", "c", "d"]);
  });

  it("stays if the reader touches it or scrolls back", () => {
    expect(watched().scroll(400).send({ kind: "touched" }).rest(5).at).toBe("b");
    expect(watched().scroll(400).scroll(-400).rest(5).at).toBe("b");
  });

  it("finishes after one page turn, and goes at the second", () => {
    const text = watched().send({ kind: "hurried" }).send({ kind: "pagedTo", at: "c" });
    expect([text.stage, text.send({ kind: "hurried" }).stage]).toEqual(["finishing b", "reading c"]);
  });
});

describe("reading along", () => {
  it.each([
    ["a last look", {}, {}, 25.25],
    ["time to try a switch", { hasSwitches: true }, {}, 28.25],
    ["less time, if the passage is above the line", { hasSwitches: true, height: 200 }, {}, 6.5],
    ["less time, if a question is waiting", {}, { answers: 100 }, 15.25],
  ])("goes on to the next passage after %s", (_, b, c, seconds) => {
    const text = atB(b, c);
    expect([text.rest(seconds - 0.25).at, text.rest(0.25).at]).toEqual(["b", "c"]);
  });

  it.each([
    ["before text that is out of view", () => atB({ height: 701 })],
    ["at a phrase that is out of view", () => atB({ height: 1200, steps: [1100] })],
    ["at a question", () => atB({ answers: 300 })],
    ["before a solution", () => atB({}, { isSolution: true })],
    ["at handles", () => atB({ picture: "handles" })],
    ["at an invitation to drag", () => atB({ invites: 0 }).rest(2).scroll(200)],
    ["at a turn", () => atB({ picture: "turn" })],
    ["after a pause", () => atB().send({ kind: "paused", at: "b" })],
    ["after a touch", () => atB().send({ kind: "touched" })],
    ["after a look back", () => atB().scroll(-50)],
    ["after the reader's own run", () => atB().cover(true).cover(false)],
    ["after a switch has been put back", () => atB().act("toggled", 600).act("toggled", 600)],
    ["at a passage that was pressed", () => atB().scroll(300).rest(20).act("pressed", 900)],
  ])("stops its clock %s", (_, start) => expect(start().rest(99).stage).toBe("resting b"));

  it("soon leaves a passage that is on its way out, unless its invitation can still be read", () => {
    const after = (b: Shape, seconds: number) => open({}, b).scroll(700).rest(seconds).at;
    expect([after({}, 2), after({}, 2.25), after({ picture: "handles", invites: 169 }, 3)]).toEqual(["b", "c", "c"]);
    expect(after({ invites: 170 }, 99)).toBe("b");
  });

  it("waits for a busy reader, and for the picture's end", () => {
    expect(atB().rest(99, true).cursor.shownMs).toBe(0);
    expect(atB().send({ kind: "reported", at: "b", isAtEnd: false }).rest(99).stage).toBe("reading b");
  });

  it("wakes at a scroll or a replay", () => {
    expect(open().rest(99).scroll(30).rest(1).at).toBe("b");
    const replayed = open().rest(99).send({ kind: "replayed", at: "a" });
    expect([replayed.stage, replayed.cursor.mode]).toEqual(["reading a", "playing"]);
  });
});

describe("catching up", () => {
  /** Each scroll leaves most of an unseen passage above the one at the reading line. */
  const long = () => open({}, {}, {}, {}, { steps: [0, 50, 300] }, {}, { steps: [0, 200] });
  const skimmed = (seconds: number) => long().scroll(700).rest(seconds).scroll(1000);

  it("goes to the reading line only if the page moves faster than anyone reads", () => {
    expect([7, 8].map((seconds) => skimmed(seconds).at)).toEqual(["e", "d"]);
    expect(skimmed(1).cursor).toMatchObject({ reached: 1, depth: 80 });
    expect(long().scroll(1200).at).toBe("c");
  });

  it("does not wait for a picture's end", () => {
    const text = skimmed(1).send({ kind: "reported", at: "e", isAtEnd: false }).rest(2);
    expect(text.scroll(500).stage).toBe("reading f");
  });

  it("ends with a rest, a look back, a press, a page turn or a jump", () => {
    const ended = [
      skimmed(0).rest(25, true),
      skimmed(0).scroll(-30),
      skimmed(0).act("chosen", 2000),
      skimmed(0).send({ kind: "pagedTo", at: "e" }),
      long().scroll(1700),
    ];
    expect([skimmed(0), ...ended].map((text) => text.scroll(1000).at).join("")).toBe("gfffff");
    expect(skimmed(0).scroll(1000).rest(25, true).scroll(1000).at).toBe("h");
  });

  it.each([
    ["fills the screen", 800, 300, "c"],
    ["starts lower down", 799, 300, "b"],
    ["has its answers out of view", 800, 721, "b"],
  ])("decides for a question that %s", (_, distance, answers, passage) => {
    expect(open({}, {}, { height: 900, answers }).scroll(distance).at).toBe(passage);
  });
});

describe("a press", () => {
  it("plays another passage's picture unless it has been seen, and leaves the current one alone", () => {
    const text = open().act("pressed", 600);
    expect([text.at, text.state.opening]).toMatchObject(["b", { id: 2, plays: true }]);
    expect(text.act("pressed", 700).state.opening.id).toBe(2);
    expect(text.act("pressed", 100).state.opening).toMatchObject({ id: 3, plays: false });
  });

  it("keeps its picture through a look back, unless it was on a stop", () => {
    expect([atB().act("pressed", 1100), atB().act("chosen", 1100)].map((text) => text.scroll(-50).at)).toEqual([
      "c",
      "b",
    ]);
    expect(atB().act("pressed", 1100).send({ kind: "pagedBack" }).scroll(-50).at).toBe("b");
  });

  it("keeps a passage above the line, although the last scroll had yet to settle", () => {
    const text = open();
    text.scrollTop = 400;
    expect(text.act("linked", 480).scroll(50).stage).toBe("linked a");
  });

  it.each([
    ["through an adjustment", 900, 200, "linked b"],
    ["until it leaves the top", 550, 200, "reading b"],
    ["until the next passage reaches the line", 900, 220, "reading c"],
  ])("on a link lasts %s", (_, link, distance, stage) => {
    expect(atB().act("linked", link).rest(99).scroll(distance).stage).toBe(stage);
  });

  it("on a cue replays its picture", () => {
    const text = open().act("cued", 0);
    expect([text.state.opening, text.cursor.mode]).toMatchObject([{ id: 2, plays: true }, "playing"]);
  });

  it("on a phrase moves the picture, which is drawn afresh only if something has replaced it", () => {
    const text = open({ steps: [100, 200] }).act("chosen", 200);
    expect([text.cursor.place, text.state.opening.id]).toEqual([{ phrase: 1, isChosen: true }, 1]);
    expect([text.act("linked", 50).act("chosen", 100).stage, text.cursor.reached]).toEqual(["reading a", 0]);
  });

  it("on an answer plays its outcome, and reads on", () => {
    const text = open({}, { height: 200, steps: [50] }).act("answered", 500);
    expect([text.at, text.state.opening.plays, text.cursor.reached]).toEqual(["b", true, 0]);
    expect([text.rest(30).at, text.state.hold]).toEqual(["c", undefined]);
  });

  it("is needed to replace a switch, a link, a turn or a paused picture", () => {
    const kept = [
      open().act("toggled", 9),
      open().act("linked", 9),
      open({ picture: "turn" }),
      open().send({ kind: "paused", at: "a" }),
    ];
    expect([open(), ...kept].map((text) => text.act("pointed", 600).at).join("")).toBe("baaaa");
    expect(kept.map((text) => text.act("chosen", 600).at).join("")).toBe("bbbb");
  });
});

describe("a switch", () => {
  const flipped = () => atB({ steps: [0, 50] }).act("toggled", 580);

  it("flips, and flips back to the end of the picture", () => {
    const text = flipped().rest(99);
    expect([text.stage, text.state.opening.plays]).toEqual(["flipped b", true]);
    text.act("toggled", 580);
    expect([text.stage, text.state.opening.plays, text.cursor.reached]).toEqual(["reading b", false, 2]);
  });

  it("gives way to another in its passage", () => {
    expect(flipped().act("toggled", 700).state.stage).toEqual({ kind: "flipped", at: "b", by: 1 });
  });

  it("leaves the stage once it is scrolled past, and returns without playing", () => {
    const text = flipped();
    expect([text.scroll(200).stage, text.scroll(-50).stage, text.state.opening.plays]).toEqual([
      "reading b",
      "flipped b",
      false,
    ]);
  });

  it("stays flipped while another passage is pressed", () => {
    const text = flipped().act("pressed", 450).send({ kind: "pagedTo", at: "b" });
    expect([text.stage, text.state.opening.plays]).toEqual(["flipped b", false]);
  });

  it("keeps its anchor in use, as do a press and a link", () => {
    expect(anchorsIn(flipped().act("pressed", 450).state)).toEqual([1, 0]);
    expect(anchorsIn(open().act("linked", 9).send({ kind: "pagedBack" }).state)).toEqual([0]);
  });

  it("returns after the reader's run", () => {
    const text = flipped();
    expect([text.cover(true).stage, text.cover(false).stage]).toEqual(["covered b", "flipped b"]);
  });
});

describe("the rest of the page", () => {
  it("a covered stage follows the line without waiting, and ignores a click on the text", () => {
    expect(open({}, { height: 200 }).cover(true).scroll(400).act("pressed", 600).stage).toBe("covered c");
  });

  it("nothing is drawn behind another screen, and the picture returns as it was left", () => {
    const text = atB({ steps: [100, 200] })
      .act("chosen", 700)
      .send({ kind: "closed" });
    expect(text.send({ kind: "paneChanged" }).stage).toBe("empty b");
    expect([text.scroll(0).stage, text.cursor.reached]).toEqual(["reading b", 1]);
  });

  it("a question that is answered elsewhere redraws its picture", () => {
    const text = open({ isAsking: true }).scroll(0);
    expect(text.state.opening).toMatchObject({ id: 1, isAsking: true });
    text.shapes[0] = { height: 500 };
    expect(text.scroll(0).state.opening).toMatchObject({ id: 2, isAsking: false });
  });

  it("an edit forgets only the passages that it changed", () => {
    const edited = (kept: string) =>
      atB()
        .act("toggled", 600)
        .send({ kind: "edited", kept: [kept] });
    expect([edited("b").stage, [...edited("b").state.cursors.keys()]]).toEqual(["flipped b", ["b"]]);
    expect([edited("a").at, edited("a").scroll(0).stage]).toEqual([undefined, "reading b"]);
  });
});
