// Marking an area, selecting by keyboard, and where the cards and marks of a paper's notes go.
import { describe, expect, it, vi } from "vitest";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { selectArea } from "#programs/webview/pdf/notes/area-tool";
import { type InlineCard, placeInline } from "#programs/webview/pdf/notes/inline-cards";
import { PaperSelection } from "#programs/webview/pdf/notes/paper-selection";
import { SpokenOrder } from "#programs/webview/pdf/notes/spoken-order";
import { usualWhoseNotes, whoseNotesItems } from "#programs/webview/pdf/notes/whose-notes";
import { rows } from "#test/support/papers/pieces";
import { openPage, statusText } from "../page";

describe("the area tool", () => {
  function start(initial?: readonly number[]) {
    const { page, find, fire } = openPage(`<main tabindex="-1"><div class="page"></div></main>`);
    const pages = Object.assign(find("main"), {
      scrollLeft: 5,
      scrollTop: 50,
      getBoundingClientRect: () => new DOMRect(20, 30, 400, 600),
      setPointerCapture() {},
    });
    const areaAt = ({ left, top, right, bottom }: DOMRect) =>
      left >= 0 && { page: 2, area: { left, top, right, bottom } };
    const stop = new AbortController();
    const done = vi.fn();
    selectArea(pages, { map: { areaAt } } as never, initial && new DOMRect(...initial), stop.signal, done);
    const frame = page.children[1] as HTMLElement;
    const press = (key: string, shiftKey = false, target: Element = frame) =>
      fire("keydown", target, { key, shiftKey });
    const drag = ([clientX, clientY, x, y]: readonly number[], target = ".page", button = 0): void => {
      fire("pointerdown", target, { button, clientX, clientY });
      fire("pointermove", pages, { clientX: x, clientY: y });
      fire("pointerup", pages);
    };
    const box = () => (["left", "top", "width", "height"] as const).map((name) => Number.parseFloat(frame.style[name]));
    return { fire, pages, frame, stop, done, press, drag, box };
  }
  const saved = [100, 200, 60, 20];
  const marked = (left: number, top: number, right: number, bottom: number) => [
    [{ kind: "area", page: 2, area: { left, top, right, bottom } }],
  ];

  it("starts with a focused frame in the middle of the pages, and leaves nothing behind", () => {
    const { pages, frame, box, stop, press } = start();
    expect([box(), frame.children.length, pages.className]).toEqual([[120, 230, 200, 150], 0, "selecting-area"]);
    expect(document.activeElement).toBe(frame);
    expect(statusText()).toMatch(/^Drag over/);
    stop.abort();
    expect([frame.isConnected, pages.className, press("Escape", false, pages)]).toEqual([false, "", false]);
    expect(document.activeElement).toBe(pages);
  });

  it.each([
    ["down and right", [10, 20, 50, 80], marked(10, 20, 50, 80)],
    ["up and left", [50, 80, 10, 20], marked(10, 20, 50, 80)],
    ["over eight pixels", [10, 20, 18, 28], marked(10, 20, 18, 28)],
    ["too narrow", [10, 20, 17, 80], []],
    ["too flat", [10, 20, 50, 27], []],
    ["off the page", [10, 20, -50, 80], []],
  ])("marks what a drag encloses, if anything: %s", (_, path, calls) => {
    const { drag, done, fire, pages, frame } = start();
    const atRest = frame.className;
    drag(path);
    fire("pointermove", pages, { clientX: 300, clientY: 300 });
    fire("pointerup", pages);
    expect([done.mock.calls, frame.className]).toEqual([calls, atRest]);
  });

  it("ignores a drag with another button, or from beside the pages", () => {
    const { drag, done } = start();
    drag([10, 20, 50, 80], undefined, 2);
    drag([10, 20, 50, 80], "main");
    expect(done).not.toHaveBeenCalled();
  });

  it.each([
    ["top", marked(100, 190, 160, 220)],
    ["right", marked(100, 200, 110, 220)],
    ["top left", marked(110, 190, 160, 220)],
    ["bottom", marked(100, 190, 160, 200)],
  ])("moves only the edges of the %s handle", (edges, calls) => {
    const { drag, done } = start(saved);
    drag([0, 0, 110, 190], `[data-edges="${edges}"]`);
    expect(done.mock.calls).toEqual(calls);
  });

  it.each([
    ["ArrowLeft", [88, 200, 60, 20], [100, 200, 48, 20]],
    ["ArrowRight", [112, 200, 60, 20], [100, 200, 72, 20]],
    ["ArrowUp", [100, 188, 60, 20], [100, 200, 60, 12]],
    ["ArrowDown", [100, 212, 60, 20], [100, 200, 60, 32]],
  ])("moves the frame with %s, and resizes it with Shift", (key, moved, resized) => {
    const boxes = [false, true].map((hasShift) => {
      const { press, box } = start(saved);
      return press(key, hasShift) && box();
    });
    expect(boxes).toEqual([moved, resized]);
  });

  it("is confirmed by Enter on the frame, and cancelled by Escape anywhere", () => {
    const { press, done, pages } = start(saved);
    expect([press("a"), press("Enter", false, pages), press("ArrowUp", false, pages)]).not.toContain(true);
    press("Enter");
    press("Escape", false, pages);
    expect(done.mock.calls).toEqual([...marked(100, 200, 160, 220), [undefined]]);
  });

  it.each([
    ["moves a saved area with its page", saved, [90, 170, 60, 20]],
    ["leaves a new frame where it is", undefined, [120, 230, 200, 150]],
  ])("%s while the reader scrolls", (_, initial, expected) => {
    const { pages, box, fire } = start(initial);
    fire("scroll", Object.assign(pages, { scrollLeft: 8, scrollTop: 60 }));
    fire("scroll", Object.assign(pages, { scrollLeft: 15, scrollTop: 80 }));
    expect(box()).toEqual(expected);
  });
});

describe("selecting a paper's text by keyboard", () => {
  const paper = buildPaperText([rows(700, ["one two three", "four five six", "seven eight nine"])]);

  /** Returns whether the key was taken, and what is selected afterwards. */
  function press(words: string, keys: string, hasToolbar = true) {
    let start = paper.text.indexOf(words);
    let end = start + words.length;
    const selection = {
      isCollapsed: words === "",
      rangeCount: 1,
      getRangeAt: () => ({ start, end }),
      setBaseAndExtent: (_: unknown, from: number, __: unknown, to: number) => ([start, end] = [from, to]),
      removeAllRanges: () => (end = start),
    };
    const { page } = openPage(`<p class="selection-bar" ${hasToolbar ? "" : "hidden"}><button></button></p>`, {
      getSelection: () => selection,
    });
    const layers = {
      passages: { paper },
      exactSpan: (span: unknown) => span,
      wordsBesides: () => [],
      ranges: (span: { start: number; end: number }) => [
        { startOffset: span.start, endOffset: span.end, endContainer: {} },
      ],
    };
    const event = { key: keys.replace("Shift+", ""), shiftKey: keys.startsWith("Shift+") };
    const isTaken = new PaperSelection({} as never, () => layers as never).handleKey(event as never, () => 1);
    return [isTaken, document.activeElement !== page ? "the toolbar" : paper.text.slice(start, end)];
  }

  it.each([
    ["", "Shift+ArrowRight", "four"],
    ["four five", "ArrowRight", "six"],
    ["five six", "ArrowRight", "seven"],
    ["five six", "ArrowLeft", "four"],
    ["four", "ArrowLeft", "three"],
    ["five", "ArrowDown", "seven"],
    ["eight", "ArrowUp", "four"],
    ["five", "ArrowUp", "one"],
    ["five", "Shift+ArrowRight", "five six"],
    ["four five six", "Shift+ArrowLeft", "four five"],
    ["five", "Shift+ArrowLeft", "five"],
    ["four", "Shift+ArrowDown", "four five six"],
    ["six", "Shift+ArrowDown", "six\nseven eight nine"],
    ["two three\nfour five", "Shift+ArrowUp", "two three"],
    ["five", "Escape", ""],
    ["five", "Enter", "the toolbar"],
    ["five", "Tab", "the toolbar"],
  ])("from %j, %s leads to %j", (words, keys, expected) => expect(press(words, keys)).toEqual([true, expected]));

  it.each([
    ["", "ArrowDown", true],
    ["", "Shift+Tab", true],
    ["five", "Shift+Tab", true],
    ["five", "a", true],
    ["five", "Enter", false],
  ])("from %j, %s is left to the browser", (words, keys, hasToolbar) =>
    expect(press(words, keys, hasToolbar)).toEqual([false, words]),
  );
});

describe("cards in one column", () => {
  function card(id: string, from: number | undefined, { isFirst = false, isTypedIn = false, height = 400 } = {}) {
    const style: Record<string, unknown> = { top: "9000px" };
    style["setProperty"] = (name: string, value: string) => (style[name] = value);
    const body = { scrollHeight: height, toggleAttribute: (_: string, isOn: boolean) => (style["isFolded"] = isOn) };
    const slot = { style, offsetHeight: 40, querySelectorAll: () => [body], querySelector: () => isTypedIn };
    const start = from === undefined ? undefined : { page: 1, left: 0, top: from };
    return { slot, id, under: { page: 1 }, start, isFirst } as unknown as InlineCard;
  }
  /** Each card's gap opens at the height that its id names. */
  function place(...cards: readonly InlineCard[]) {
    openPage("", { innerHeight: 500 });
    const map = {
      position: (_: number, __: number, top = 0) => ({ left: 100, right: 600, top }),
      gapTop: (_: number, id: string) => Number(id),
    };
    const setGaps = vi.fn();
    placeInline({ map, view: { page: 1, left: 0, top: 0 }, setGaps } as never, cards);
    return { gaps: setGaps.mock.calls[0]![0].get(1), styles: cards.map(({ slot }) => slot.style) };
  }

  it("each get a gap, with a new note's first, and fold if they are long", () => {
    const { gaps, styles } = place(card("200", 100), card("150", undefined, { isFirst: true, height: 401 }));
    expect(gaps).toMatchObject([
      { id: "150", pixels: 50 },
      { id: "200", pixels: 50 },
    ]);
    expect(styles).toMatchObject([
      { left: "110px", width: "480px", top: "205px", "--lead-height": "93px", isFolded: false },
      { top: "155px", "--lead-height": "0px", isFolded: true },
    ]);
  });

  it("have their lines side by side while these would overlap", () => {
    const { styles } = place(...[200, 250, 300, 350, 400, 450].map((top) => card(`${top}`, 100)), card("600", 443));
    expect(styles).toMatchObject([0, 4, 8, 12, 0, 4, 0].map((lane) => ({ "--lead-lane": `${lane}px` })));
  });

  it("wait to move only if they are two screens below a note that is being typed", () => {
    const { styles } = place(card("200", 100, { isTypedIn: true }), card("1300", 1233), card("1400", 1234));
    expect(styles.map(({ top }) => top)).toEqual(["205px", "1305px", "9000px"]);
  });
});

it("a screen reader meets each card after its paragraph, and after the PDF's own annotations", () => {
  const { find } = openPage(`<span aria-owns="link"></span><span></span>`);
  const [one, other] = [find("span"), find("span + span")];
  const order = new SpokenOrder();
  const owned = (owners: Record<string, Element>) => {
    order.set(new Map(Object.entries(owners)) as never);
    return [one.getAttribute("aria-owns"), other.getAttribute("aria-owns"), other.role];
  };
  expect(owned({ a: one, b: one, c: other })).toEqual(["link a b", "c", null]);
  expect(owned({ a: one, c: one })).toEqual(["link a c", null, "presentation"]);
  expect(owned({ c: other })).toEqual(["link", "c", null]);
});

describe("the menu of whose notes are shown", () => {
  function menu(authors: readonly (string | undefined)[], whoseNotes: string, choice?: string) {
    const set = vi.fn();
    const state = { notes: authors.map((author) => ({ author })), whoseNotes };
    const items = whoseNotesItems({ state, actions: { set } } as never);
    items.find(({ title }) => title === choice)?.choose?.();
    const titles = items.map(({ title, isCurrent }) => (isCurrent ? `[${title}]` : title)).join(" ");
    return { titles, chosen: set.mock.calls[0]?.[0].whoseNotes };
  }

  it.each([
    [[], "mine", ""],
    [[undefined], "everyone", "[Mine] None"],
    [[undefined], "none", "Mine [None]"],
    [[undefined, "mei"], "mine", "Everyone’s [Mine] None"],
  ])("for the authors %j and the choice %j offers %j", (authors, whose, titles) =>
    expect(menu(authors, whose).titles).toBe(titles),
  );

  it("remembers any choice but None, and hides nobody by a choice on a paper without others' notes", () => {
    openPage();
    expect(menu([undefined], "none", "Mine").chosen).toBe("everyone");
    expect([menu(["mei"], "everyone", "Mine").chosen, usualWhoseNotes()]).toEqual(["mine", "mine"]);
    expect([menu(["mei"], "mine", "None").chosen, usualWhoseNotes()]).toEqual(["none", "mine"]);
  });
});
