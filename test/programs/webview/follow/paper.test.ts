// Which section's note or remark has the pane while a paper is scrolled.
import { describe, expect, test } from "vitest";
import {
  chosen,
  cursorAt,
  followPaper,
  isFigureOnScreen,
  isListed,
  type PaperPassage,
} from "#programs/webview/follow/paper";

const HEIGHT = 560;
const PAGE_DOWN = 490;
const NOTCHES = [130, 130, 130, 130];

const section = (id: string, top: number): PaperPassage => ({ section: id, top, bottom: top });
const remark = (id: string, remarkId: string, top: number, height: number): PaperPassage => ({
  section: id,
  remark: remarkId,
  top,
  bottom: top + height,
});

const paper = [
  section("intro", 0),
  remark("intro", "a", 500, 200),
  remark("intro", "b", 740, 120),
  section("short", 1900),
  section("proof", 2060),
  remark("proof", "c", 2100, 900),
  remark("proof", "d", 3040, 160),
  section("end", 4000),
];

function reader(passages = paper) {
  let moment = { scrollTop: 0, now: 0 };
  let cursor = cursorAt({ section: passages[0]!.section }, moment);
  const view = () => ({ top: moment.scrollTop, bottom: moment.scrollTop + HEIGHT });
  const shown = (): string => cursor.place.remark ?? `§${cursor.place.section}`;
  const scroll = (distance: number, afterMs = 1000): string => {
    moment = { scrollTop: moment.scrollTop + distance, now: moment.now + afterMs };
    cursor = followPaper(cursor, { ...moment, passages, view: view() });
    return shown();
  };
  return {
    scroll,
    view,
    /** Makes several moves without a rest between them. */
    burst: (moves: readonly number[]): string => moves.map((move, at) => scroll(move, at === 0 ? 5000 : 40)).at(-1)!,
    /** Returns everything that has the pane on the way, in order. */
    read: (step: number, count: number) =>
      [shown(), ...Array.from({ length: count }, () => scroll(step))].filter((each, at, all) => each !== all[at - 1]),
    choose: (id: string, remarkId?: string) =>
      void (cursor = chosen(cursor, { section: id, remark: remarkId }, moment)),
    isArrival: () => cursor.isArrival,
  };
}

test.each([40, 60, 120])("a wheel that moves %i pixels gives every note and remark its turn, in order", (step) => {
  const turns = reader().read(step, 4000 / step);
  expect(turns.filter((each) => each !== "§proof")).toEqual(["§intro", "a", "b", "§intro", "§short", "c", "d", "§end"]);
});

test.each([
  ["lie close together", [0, 1, 2, 3].map((at) => remark("intro", `r${at}`, 900 + 36 * at, 32))],
  ["lie within a long one", [remark("intro", "r0", 900, 900), remark("intro", "r1", 1400, 32)]],
])("a wheel skips no remarks that %s", (_, remarks) => {
  for (const step of [40, 100, 120]) {
    const turns = new Set(reader([section("intro", 0), ...remarks]).read(step, 2000 / step));
    expect([...turns]).toEqual(["§intro", ...remarks.map((each) => each.remark)]);
  }
});

test("a quick wheel stays with a short section until it has been seen", () => {
  const { scroll, burst } = reader([section("intro", 0), section("short", 1900), section("long", 2060)]);
  expect([scroll(1420), burst(NOTCHES), burst([130])]).toEqual(["§intro", "§short", "§long"]);
});

test("a remark stays open while the end of its passage is being read, although the next is at the reading line", () => {
  const { scroll, read } = reader();
  scroll(2500);
  expect(read(20, 18)).toEqual(["c"]);
  expect(scroll(20)).toBe("d");
});

test("a remark stays until its passage is a screen behind, and comes back with it", () => {
  const { scroll, read } = reader();
  read(100, 14);
  expect([scroll(10), scroll(20), scroll(-800), scroll(-630)]).toEqual(["b", "§intro", "b", "§intro"]);
});

test("a remark whose passage has gone gives way to one whose passage has come on screen", () => {
  const { scroll } = reader([
    section("intro", 0),
    remark("intro", "gone", 100, 200),
    remark("intro", "next", 990, 300),
  ]);
  expect([0, PAGE_DOWN, -10, -200].map((distance) => scroll(distance))).toEqual(["gone", "next", "next", "gone"]);
});

describe("a stride", () => {
  const long = remark("intro", "long", 100, 900);

  test("stays with a long passage, if the next will have another screen", () => {
    expect(reader([section("intro", 0), long, remark("intro", "next", 1010, 300)]).read(520, 2)).toEqual([
      "§intro",
      "long",
      "next",
    ]);
  });

  test("leaves a remark that has been seen for one that the next stride would pass", () => {
    const passages = [section("intro", 0), remark("intro", "long", 100, 800), remark("intro", "brief", 920, 100)];
    const { scroll } = reader(passages);
    expect([scroll(0), scroll(520)]).toEqual(["long", "brief"]);
  });

  test("opens a remark early, if it would otherwise share the next stop with another", () => {
    const crowd = [remark("intro", "first", 1020, 200), remark("intro", "second", 1240, 200)];
    const { scroll } = reader([section("intro", 0), long, ...crowd]);
    expect([0, 520, 520].map((distance) => scroll(distance))).toEqual(["long", "first", "second"]);
  });

  test("prefers the passage in the middle of the screen to the last lines of another", () => {
    const passages = [section("intro", 0), remark("intro", "tail", 530, 60), remark("intro", "middle", 640, 250)];
    expect(reader(passages).scroll(520)).toBe("middle");
  });

  test("may be made of several notches", () => {
    const passages = [section("intro", 0), remark("intro", "long", 100, 800), remark("intro", "brief", 920, 100)];
    const { scroll, burst } = reader(passages);
    expect([scroll(0), burst(NOTCHES)]).toEqual(["long", "brief"]);
  });
});

test.each<readonly [string, readonly number[]]>([
  ["the wheel", NOTCHES],
  ["Page Down", [PAGE_DOWN]],
  ["a trackpad", [30, 50, 20]],
])("%s names every remark of a densely annotated paper, and opens nine in ten", (_, moves) => {
  // Passages of 60 to 400 pixels, with gaps of 20 to 720.
  const remarks: PaperPassage[] = [];
  for (let at = 0; at < 100; at++) {
    const top = (remarks.at(-1)?.bottom ?? 600) + 20 + ((at * 389) % 700);
    remarks.push(remark(`s${Math.floor(at / 4)}`, `r${at}`, top, 60 + ((at * 211) % 340)));
  }
  const headings = remarks.filter((_each, at) => at % 4 === 0).map((each) => section(each.section, each.top - 15));
  const { burst, view } = reader([...headings, ...remarks]);
  const [named, opened] = [new Set<PaperPassage>(), new Set<string>()];
  while (view().top < remarks.at(-1)!.bottom) {
    opened.add(burst(moves));
    for (const each of remarks.filter((passage) => isListed(passage, view()))) named.add(each);
  }
  expect(named.size).toBe(100);
  expect(remarks.filter((each) => opened.has(each.remark!)).length).toBeGreaterThanOrEqual(90);
});

describe("a section's note", () => {
  test("stands above the remark that opens on arrival, for as long as that is open", () => {
    const { scroll, isArrival } = reader();
    scroll(1500);
    const after = (distance: number) => [scroll(distance), isArrival()];
    expect([after(550), after(300), after(PAGE_DOWN)]).toEqual([
      ["c", true],
      ["c", true],
      ["d", false],
    ]);
  });

  test("has a screen to itself if its first remark will have the next, and is not repeated there", () => {
    const { read, isArrival } = reader([section("intro", 0), section("next", 480), remark("next", "a", 1000, 500)]);
    expect([read(PAGE_DOWN, 2), isArrival()]).toEqual([["§intro", "§next", "a"], false]);
  });

  test("does not count as seen while the wheel spins past it", () => {
    const { burst, isArrival } = reader([section("intro", 0), section("next", 300), remark("next", "a", 800, 200)]);
    expect([burst(NOTCHES), isArrival()]).toEqual(["a", true]);
  });
});

test("a jump to a heading shows its section's note, and one into a passage its remark", () => {
  const { scroll, isArrival } = reader();
  expect([scroll(2060), isArrival()]).toEqual(["c", true]);
  expect([2500, 3900, 4000].map((top) => reader().scroll(top))).toEqual(["c", "§end", "§end"]);
  expect(reader().scroll(1900)).toBe("§short");
});

test("a choice outlasts a nudge, but not reading on", () => {
  const { scroll, choose } = reader();
  scroll(2500);
  choose("proof");
  expect([scroll(30), scroll(-50), scroll(140)]).toEqual(["§proof", "§proof", "c"]);
  choose("proof", "d");
  expect([scroll(100), scroll(100), scroll(-300)]).toEqual(["d", "d", "c"]);
});

test("on whole pages, a passage that continues in the next column keeps its remark open", () => {
  const columns = [
    section("intro", -Infinity),
    remark("intro", "split", 700, 200),
    remark("intro", "split", 60, 150),
    remark("intro", "right", 230, 200),
  ];
  const { scroll, choose } = reader(columns);
  scroll(500);
  choose("intro", "split");
  expect([scroll(-500), scroll(100)]).toEqual(["split", "right"]);
});

const tall = { top: 0, bottom: 1000 };

// The next section starts at `top`, and the one after it at `end`.
test.each<readonly [number, "read" | "glanced at", "wheel" | "page", number, number, boolean]>([
  [-100, "read", "page", 600, 2000, true],
  [-100, "read", "page", 601, 2000, false],
  [-100, "read", "page", 900, 1100, true],
  [-100, "read", "page", 900, 1101, false],
  [-100, "read", "wheel", 600, 2000, false],
  [-100, "glanced at", "page", 600, 2000, false],
  [0, "read", "page", 600, 2000, false],
])("from a section at %i, once %s, does the %s lead to one from %i to %i?", (own, look, move, top, end, takes) => {
  const passages = [section("one", own), section("two", top), section("three", end)];
  const moment = { scrollTop: move === "page" ? 400 : 100, now: look === "read" ? 701 : 700 };
  const before = cursorAt({ section: "one" }, { scrollTop: 0, now: 0 });
  expect(followPaper(before, { view: tall, passages, ...moment }).place.section).toBe(takes ? "two" : "one");
});

test("a passage is named once a line of it is in view, and a figure is on screen once nearly all of it is", () => {
  const at = (top: number) => ({ top, bottom: top + 100 });
  expect([-87, -86, 986, 987].map((top) => isListed(at(top), tall))).toEqual([false, true, true, false]);
  expect([-11, -10, 910, 911].map((top) => isFigureOnScreen(at(top), tall))).toEqual([false, true, true, false]);
});
