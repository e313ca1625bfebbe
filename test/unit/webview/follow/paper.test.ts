// Which section's note or remark has the pane while a paper is scrolled.
import { expect, test } from "vitest";
import {
  chosen,
  cursorAt,
  followPages,
  followPaper,
  isInView,
  type PaperPassage,
  shownPlace,
} from "../../../../src/webview/follow/paper";

const HEIGHT = 560;
const PAGE_DOWN = 490;

const section = (id: string, top: number): PaperPassage => ({ section: id, top, bottom: top });
const remark = (id: string, remarkId: string, top: number, height: number): PaperPassage => ({
  section: id,
  remark: remarkId,
  top,
  bottom: top + height,
});

const paper = [
  section("intro", 0),
  remark("intro", "a", 400, 200),
  remark("intro", "b", 640, 120),
  section("short", 1900),
  section("proof", 2060),
  remark("proof", "c", 2100, 900),
  remark("proof", "d", 3040, 160),
  section("end", 4000),
];

function reader(passages = paper) {
  let moment = { scrollTop: 0, now: 0 };
  let cursor = cursorAt({ section: "intro" }, moment);
  const shown = (): string => shownPlace(cursor).remark ?? `§${shownPlace(cursor).section}`;
  const scroll = (distance: number, afterMs = 1000): string => {
    moment = { scrollTop: moment.scrollTop + distance, now: moment.now + afterMs };
    cursor = followPaper(cursor, {
      ...moment,
      passages,
      view: { top: moment.scrollTop, bottom: moment.scrollTop + HEIGHT },
    });
    return shown();
  };
  return {
    scroll,
    /** Returns everything that has the pane on the way, in order. */
    read: (step: number, count: number, afterMs?: number) =>
      [shown(), ...Array.from({ length: count }, () => scroll(step, afterMs))].filter(
        (each, at, all) => each !== all[at - 1],
      ),
    choose: (id: string, remarkId?: string) =>
      void (cursor = chosen(cursor, { section: id, remark: remarkId }, moment)),
  };
}

test.each([40, 60, 120])("a wheel that moves %i pixels gives every note and remark one turn, in order", (step) => {
  const expected = ["§intro", "a", "b", "§intro", "§short", "§proof", "c", "d", "§proof", "§end"];
  expect(reader().read(step, 4000 / step)).toEqual(expected);
});

test("a quick wheel stays with a short section until it has been seen", () => {
  const { scroll, read } = reader();
  scroll(1420);
  expect(read(130, 4, 100)).toEqual(["§intro", "§short"]);
});

test("the section's note does not flash between two remarks that are a few lines apart", () => {
  const passages = [section("intro", 0), remark("intro", "a", 300, 200), remark("intro", "b", 760, 200)];
  expect(reader(passages).read(20, 40)).toEqual(["§intro", "a", "b"]);
});

test("a remark keeps the pane only while its passage is on screen", () => {
  const { scroll, read } = reader();
  read(100, 7);
  expect([scroll(20), scroll(20), scroll(-40), scroll(-600)]).toEqual(["b", "§intro", "b", "§intro"]);
});

test("Page Down stays with a long passage, and stops at a short one that the next press would pass", () => {
  const { scroll } = reader();
  expect(scroll(2060)).toBe("§proof");
  expect(scroll(100)).toBe("c");
  expect(scroll(PAGE_DOWN)).toBe("d");
  const other = reader();
  other.scroll(2070);
  expect(other.scroll(PAGE_DOWN)).toBe("c");
});

test("Page Down prefers a remark in the lower half of the screen to a note that has no text there", () => {
  const passages = [section("intro", 0), remark("intro", "a", 900, 400)];
  expect(reader(passages).scroll(PAGE_DOWN)).toBe("a");
});

test("Page Down passes a section's note for a remark that starts just below its heading", () => {
  const { scroll } = reader();
  scroll(1500);
  expect(scroll(PAGE_DOWN + 60)).toBe("c");
});

test("Page Down gives a section's note its turn if its first remark will have the next screen", () => {
  const passages = [section("intro", 0), section("next", 480), remark("next", "a", 780, 500)];
  expect(reader(passages).read(PAGE_DOWN, 2)).toEqual(["§intro", "§next", "a"]);
});

test("a jump to a heading shows its section's note, and one into a passage its remark", () => {
  expect([2060, 1900, 2500, 3500].map((top) => reader().scroll(top))).toEqual(["§proof", "§short", "c", "§proof"]);
});

test("a choice outlasts a nudge, but not reading on", () => {
  const { scroll, choose } = reader();
  scroll(2500);
  choose("proof");
  expect([scroll(30), scroll(-50), scroll(140)]).toEqual(["§proof", "§proof", "c"]);
  choose("proof", "d");
  expect([scroll(100), scroll(100), scroll(-300)]).toEqual(["d", "d", "c"]);
});

/** Two columns: "left" and "low" are in the first, and "right" is beside "left". */
const columns = [
  remark("intro", "left", 300, 100),
  remark("intro", "low", 700, 100),
  remark("proof", "right", 320, 200),
];

function onPages(scrollTop: number, shown: string | undefined, being = "intro", missing: readonly string[] = []) {
  const moment = { scrollTop, now: 0 };
  const view = { top: scrollTop, bottom: scrollTop + HEIGHT };
  const before = cursorAt({ section: being, remark: shown }, moment);
  const { place } = followPages(before, { ...moment, view, passages: columns, section: being, missing });
  return place.remark ?? `§${place.section}`;
}

test("on whole pages, the first remark of the section being read takes the pane, or else the section's note", () => {
  expect([onPages(0, undefined), onPages(0, undefined, "proof"), onPages(0, undefined, "end")]).toEqual([
    "left",
    "right",
    "§end",
  ]);
  expect(onPages(900, "low")).toBe("§intro");
});

test("on whole pages, a remark stays until it is leaving, and longer if no other is in view", () => {
  expect([onPages(280, "left"), onPages(280, "low"), onPages(320, "left")]).toEqual(["left", "low", "low"]);
  expect(onPages(740, "low")).toBe("low");
});

test("on whole pages, a remark of a section that the copy lacks is shown where it is found", () => {
  expect(onPages(0, undefined, "end", ["proof"])).toBe("right");
});

const tall = { top: 0, bottom: 1000 };
const owners = {
  "a remark that has left": remark("one", "own", -200, 200),
  "a remark that is leaving": remark("one", "own", -100, 400),
  "a remark at the top": remark("one", "own", 0, 300),
  "a section that began above": section("one", -100),
  "a section at the top": section("one", 0),
};

// The next passage is a remark from one position to another, or a section that starts at one.
test.each<readonly [keyof typeof owners, "read" | "glanced at", "wheel" | "page", number[], boolean]>([
  ["a remark that has left", "read", "wheel", [550, 1200], true],
  ["a remark that has left", "read", "wheel", [551, 900], false],
  ["a remark that has left", "read", "page", [900, 1100], true],
  ["a remark that has left", "read", "page", [900, 1101], false],
  ["a remark that has left", "read", "page", [800, 1300], true],
  ["a remark that has left", "read", "page", [700], false],
  ["a section that began above", "glanced at", "page", [700, 1100], true],
  ["a section that began above", "glanced at", "page", [700, 1200], false],
  ["a section that began above", "read", "page", [700, 1200], true],
  ["a section that began above", "read", "page", [900, 1200], false],
  ["a section that began above", "read", "page", [550], true],
  ["a section that began above", "read", "page", [700], false],
  ["a section at the top", "read", "page", [700, 1200], false],
  ["a section at the top", "glanced at", "page", [380, 1200], true],
  ["a remark that is leaving", "read", "page", [550, 1200], true],
  ["a remark that is leaving", "read", "page", [600, 1200], false],
  ["a remark that is leaving", "read", "wheel", [550, 900], false],
  ["a remark that is leaving", "glanced at", "page", [550, 900], false],
  ["a remark at the top", "read", "page", [550, 900], false],
])(
  "%s, once %s, and a move by the %s: does a passage at %j take the pane?",
  (name, look, move, [top = 0, bottom], takes) => {
    const own = owners[name];
    const next = bottom === undefined ? section("two", top) : remark("two", "next", top, bottom - top);
    const moment = { scrollTop: move === "page" ? 400 : 100, now: look === "read" ? 701 : 700 };
    const { place } = followPaper(cursorAt(own, { scrollTop: 0, now: 0 }), {
      view: tall,
      passages: [own, next],
      ...moment,
    });
    expect(place.section).toBe(takes ? "two" : "one");
  },
);

test("a sliver of a passage at either edge does not count as in view", () => {
  expect([-65, -64, 964, 965].map((top) => isInView({ top, bottom: top + 100 }, tall))).toEqual([
    false,
    true,
    true,
    false,
  ]);
});

test.each([
  [-1, 199, "next"],
  [0, 199, "own"],
  [-1, 200, "own"],
])("on whole pages, a remark from %i to %i leaves the pane to %s", (top, bottom, expected) => {
  const passages = [remark("one", "own", top, bottom - top), remark("one", "next", 500, 100)];
  const layout = { view: tall, passages, section: "one", missing: [], scrollTop: 0, now: 0 };
  expect(followPages(cursorAt(passages[0]!, layout), layout).place.remark).toBe(expected);
});
