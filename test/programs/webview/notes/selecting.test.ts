// From a selection to a passage and back, and where a guide puts its notes.
import { describe, expect, it, vi } from "vitest";
import { SessionNoteSlots } from "#programs/webview/guide/session-slots";
import { showBacklinks } from "#programs/webview/notes/backlinks";
import { pageDrafts } from "#programs/webview/notes/page-drafts";
import { toLiveRange } from "#programs/webview/notes/page-text";
import { enableSelectionOnLinks } from "#programs/webview/notes/select-from-links";
import {
  defaultLocation,
  installSelectionBar,
  selectedPassage,
  trackFocusedDiscussionPoint,
} from "#programs/webview/notes/selection-note";
import { control, controlNames, focusedName, openUser, provide, settle } from "../user";
import { openGuide, openText } from "./guide-page";

describe("a page's text", () => {
  const html = `<p data-block="0">Before.</p><h2 id="section-a" data-block="1">A<span class="former" id="section-old"></span></h2>
<p data-block="2">One <em>two</em><span class="side-note">Aside <i>here</i></span> three<span class="notes-slot">A card</span>.</p>
<div class="entry"><h3 id="section-entry">Entry</h3><p data-block="3">Inside.</p></div><p data-block="4">Shown <span hidden>unseen</span> again.</p>
<h2 id="section-b" data-block="5">B</h2><div data-point="why"><p data-block="6">Why so?</p></div><p data-block="7">Last.</p>`;

  it("has its side notes last and no cards, and splits a range where a note could be inserted", () => {
    const { text, spanOf } = openText(html);
    const pieces = (words: string) => text.ranges(spanOf(words)).map((range) => String(toLiveRange(range)));
    expect(text.searched.text).toBe(
      "Before.A\nOne two three.\nEntryInside.Shown unseen again.\nBWhy so?Last.Aside here",
    );
    expect(["ne two thr", "side.Sho", "side her", ""].map(pieces)).toEqual([
      ["ne two", " thr"],
      ["side.", "Sho"],
      ["side her"],
      [],
    ]);
  });

  it.each([
    ["Before", undefined, "Before"],
    ["two three", "section-a", "two three"],
    ["Aside", "section-a", "Aside"],
    ["Inside.", "section-entry", "Inside."],
    ["Shown unseen again", "section-a", "Shown\nagain"],
    ["unseen again", "section-a", "again"],
    ["again.\nB", undefined, "again.\nB"],
    ["Why so?", "why", "Why so?"],
    ["so?Last", "section-b", "so?Last"],
    [" three", "section-a", "three"],
    ["One ", "section-a", "One"],
  ])("places a selection of %j in %s, and quotes %j", async (words, place, exact) => {
    const { select, body, text } = openText(html);
    await select(words);
    const { point, section, quote } = selectedPassage(body, text)!;
    expect([point ?? section, quote.exact]).toEqual([place, exact]);
  });

  it("has no passage for white space, and finds a section by its former name", async () => {
    const { select, body, text, passage } = openText(html);
    await select(" ");
    const around = (place: object) => {
      const span = text.enclosingSpan({ kind: "passage", quote: passage("One").quote, ...place });
      return span && text.searched.text.slice(span.start, span.end);
    };
    expect(selectedPassage(body, text)).toBeUndefined();
    expect([{ section: "section-old" }, { section: "section-b" }, { point: "why" }, {}].map(around)).toEqual([
      "A\nOne two three.\nEntryInside.Shown unseen again.\n",
      "BWhy so?Last.",
      "Why so?",
      undefined,
    ]);
  });

  it("gives a note without a selection the block's first sentence, or its point", () => {
    const { find, text, fire } = openText();
    const focusedPoint = trackFocusedDiscussionPoint();
    const blocks = [0, 1, 3, 9].map((block) => find(`[data-block="${block}"]`) ?? undefined);
    expect(blocks.map((block) => defaultLocation(block, text))).toMatchObject([
      { quote: { exact: "Lamps" } },
      { quote: { exact: "The keeper lights the lamp at dusk." } },
      { kind: "point", point: "fog" },
      undefined,
    ]);
    expect([blocks[2], blocks[1]].map((block) => (fire("focusin", block), focusedPoint()))).toEqual(["fog", undefined]);
  });
});

describe("the selection's toolbar", () => {
  async function openBar() {
    const page = openText();
    const compose = vi.fn();
    installSelectionBar(
      () => page.body,
      () => page.text,
      compose,
      [{ name: "Copy", act: () => compose("copy") }],
    );
    await page.select("keeper");
    return { ...page, compose, isOpen: () => controlNames().includes("Note") };
  }

  it("has a button for each kind and colour, which closes it", async () => {
    const { click, select, compose, isOpen } = await openBar();
    for (const name of ["Highlight", "Green", "Note", "Ask", "Copy"]) {
      await select("keeper");
      await click(name);
      expect(isOpen()).toBe(false);
    }
    expect(compose.mock.calls).toEqual([["highlight"], ["highlight", "green"], ["note"], ["question"], ["copy"]]);
  });

  it("highlights with a digit, but only while it is open", async () => {
    const { press, compose } = await openBar();
    const taken = [];
    for (const key of ["Control+2", "Meta+2", "Alt+2", "9", "2", "2"]) taken.push(await press(key));
    expect([taken.indexOf(true), compose.mock.calls]).toEqual([4, [["highlight", "green"]]]);
  });

  it("is one stop for Tab, with arrows that wrap around", async () => {
    const { press } = await openBar();
    const stops = () => [...document.querySelectorAll('.selection-bar [tabindex="0"]')];
    expect(stops()).toEqual([control("Highlight")]);
    control("Highlight").focus();
    const focused = [];
    for (const key of ["ArrowLeft", "ArrowRight", "ArrowRight", "a"])
      focused.push([await press(key), focusedName()].join());
    expect([focused, stops()]).toEqual([
      ["true,Copy", "true,Highlight", "true,Yellow", "false,Yellow"],
      [control("Yellow")],
    ]);
  });

  it("waits for the end of a drag, ignores Find's selection, and closes on Escape", async () => {
    const { fire, body, press, select, isOpen } = await openBar();
    const states = [];
    for (const act of [
      () => (fire("pointerdown", body), select("lamp")),
      () => fire("pointerup", body),
      () => press("Escape"),
      () => (provide(document, { hasFocus: () => false }), select("dusk")),
    ]) {
      await act();
      states.push([isOpen(), JSON.parse(document.body.dataset["vscodeContext"]!).idsrgSelected].join());
    }
    expect(states).toEqual(["false,false", "true,true", "false,true", "false,false"]);
  });
});

it.each([
  ["a drag", { button: 0, pointerType: "mouse" }, "one", true],
  ["a click", { button: 0, pointerType: "mouse" }, undefined, false],
])("a link can start a selection, and is not followed after one: %s", async (_, fields, words, isCancelled) => {
  const { fire, select, body } = openText('<a href="#x">one two</a>');
  const link = control("one two");
  enableSelectionOnLinks(body);
  for (const other of [{ button: 2 }, { pointerType: "touch" }]) fire("pointerdown", link, { ...fields, ...other });
  const hrefs = [link.getAttribute("href")];
  fire("pointerdown", link, fields);
  hrefs.push(link.getAttribute("href"));
  if (words) await select(words);
  fire("pointerup", link);
  expect([...hrefs, link.getAttribute("href"), document.activeElement === link]).toEqual([
    "#x",
    null,
    "#x",
    !isCancelled,
  ]);
  expect([fire("click", link), fire("click", link)]).toEqual([isCancelled, false]);
});

describe("a guide's notes", () => {
  it("stand at their passage, their point or the end, and leave no empty slot behind", async () => {
    const notes = [{ on: "Ships", author: "ada" }, { on: "ferry" }, { target: { session: "", point: "fog" } }, {}];
    const { card, click, find, painted } = await openGuide(notes);
    const slots = ["n-1", "n-2", "n-3", "n-4"].map((id) => card(id).parentElement!);
    expect(
      slots.map(({ dataset, classList }) => [Object.entries(dataset).join(), classList.contains("theirs")]),
    ).toEqual([
      ["slotBlock,1", true],
      ["slotBlock,2", false],
      ["slotPoint,fog", false],
      ["slotSession,", false],
    ]);
    expect([...document.querySelectorAll(".notes-slot h2")].map(({ textContent }) => textContent)).toEqual([
      "Notes on this session",
    ]);
    await click("Delete", card("n-2"));
    expect([find('[data-slot-block="2"]'), painted()]).toEqual([null, { theirs: "Ships" }]);
  });

  it("are folded after the eighth, unless one is asked for", async () => {
    const many = (count: number, point?: string) =>
      Array.from({ length: count }, () => ({ author: "ada", target: { session: "", ...(point && { point }) } }));
    const { click, view, card, scrolledTo } = await openGuide([...many(9), ...many(10, "fog")]);
    const count = () => document.querySelectorAll("article").length;
    expect([count(), view.reveal("n-none"), await settle(() => view.reveal("n-9")), count()]).toEqual([
      16,
      false,
      true,
      17,
    ]);
    expect(scrolledTo).toEqual([card("n-9")]);
    await click("Show 2 more");
    expect(count()).toBe(19);
  });

  it("far from the view are drawn in idle time, and all are removed with the page", async () => {
    const { service, stored, view, card, idle, painted, find } = await openGuide([{ on: "Ships" }, { on: "in fog" }]);
    find("[data-point]").dataset["box"] = "5000 5100";
    const changed = stored().map((note) => ({ ...note, html: "<p>New</p>" }));
    const bodies = () => ["n-1", "n-2"].map((id) => card(id).querySelector(".note-body")?.textContent);
    await settle(() => service.receive(changed));
    expect(bodies()).toEqual(["New", "Mine"]);
    await idle();
    expect(bodies()).toEqual(["New", "New"]);
    view.unmount();
    expect([card(), painted()]).toEqual([null, {}]);
  });

  it("far from the view stay painted while an editor opens", async () => {
    const { click, painted, find } = await openGuide([{ on: "in fog" }]);
    find("[data-point]").dataset["box"] = "5000 5100";
    await click("Add note on this session");
    expect(painted()["note"]).toBe("in fog");
  });

  it("are shown, with their drafts, if the browser denies access to its storage", async () => {
    const { view, service, body, text, card } = await openGuide([{ on: "Ships" }]);
    service.open({ key: "session", kind: "note", target: { session: "" }, text: "Half" });
    view.unmount();
    vi.stubGlobal("localStorage", undefined);
    await settle(() => view.mount(new SessionNoteSlots(body, text)));
    expect([card() !== null, control("Note on this session").value]).toEqual([true, "Half"]);
  });

  it("are drawn a slot at a time on a page that is never idle", async () => {
    const { service, stored, card, idle, find } = await openGuide([{ on: "in fog" }]);
    vi.stubGlobal("requestIdleCallback", (work: (deadline: IdleDeadline) => void) =>
      setTimeout(() => work({ didTimeout: true, timeRemaining: () => 0 }), 5),
    );
    vi.stubGlobal("cancelIdleCallback", clearTimeout);
    find("[data-point]").dataset["box"] = "5000 5100";
    await settle(() => service.receive(stored().map((note) => ({ ...note, html: "<p>New</p>" }))));
    await idle();
    expect(card().querySelector(".note-body")?.textContent).toBe("New");
  });

  it("give each slot its first passage, and none to a slot that has just been made", async () => {
    const { view, passage, find } = await openGuide([{ on: "Ships" }, { on: "keeper" }]);
    const arrange = vi.fn<NonNullable<SessionNoteSlots["arrange"]>>();
    provide(SessionNoteSlots.prototype, { arrange });
    view.startOf(passage("ferry"));
    view.arrange();
    const ranges = [1, 2].map((block) => arrange.mock.calls[0]![0](find(`[data-slot-block="${block}"]`)));
    expect(ranges.map((range) => range && String(toLiveRange(range)))).toEqual(["keeper", undefined]);
  });

  it("are neither focused nor tinted once they have gone", async () => {
    const { view, stored, click, painted } = await openGuide([{ on: "Ships" }]);
    const note = stored()[0]!;
    await click("Delete");
    view.cardActions.highlight(note);
    expect([view.focus(note.id), painted()]).toEqual([undefined, {}]);
  });

  it("are found by a click in their passage, the innermost first", async () => {
    const { view, find, passage } = await openGuide([{ on: "lights" }, { on: "keeper lights the lamp" }]);
    const node = find('[data-block="1"]').firstChild!;
    expect([0, 6, 13].map((offset) => view.noteAt(node, offset)?.id)).toEqual([undefined, "n-2", "n-1"]);
    expect(view.startOf(passage("keeper"))).toBe("Lamps\nThe ".length);
  });

  it("are named once under each place that they link to", async () => {
    const { body, find } = await openGuide();
    find("[data-point]").id = "point-fog";
    const anchors = ["section-lamps", "point-fog", "section-lamps", "section-gone"];
    const mentions = anchors.map((anchor, at) => ({ anchor, words: `w${at}`, session: "s1", note: `n-${at}` }));
    for (const _ of [1, 2]) showBacklinks(body, mentions, () => undefined);
    expect(
      [...document.querySelectorAll(".mentions")].map((line) => [
        line.previousElementSibling?.textContent,
        line.textContent,
      ]),
    ).toEqual([
      ["Lamps", "Mentioned in “w0” “w2”"],
      ["What happens in fog?", "Mentioned in “w1”"],
    ]);
    expect({ ...control("“w1”").dataset }).toEqual({ session: "s1", anchor: "n-1" });
  });
});

describe("a page's drafts", () => {
  const draft = { type: "answer", key: "q1", text: "Half", base: "" } as const;
  const opened = (options: Parameters<typeof pageDrafts>[0]) => {
    const { store, open } = pageDrafts(options);
    open([]);
    return store;
  };

  it("on a website reach the other tabs of the same page, and not its paper's", async () => {
    const { fire } = openUser();
    const [one, other, paper] = [{}, {}, { paper: "raft" }].map((fields) => opened({ send: undefined, ...fields }));
    await one!.put(draft);
    fire("storage", "body", { key: localStorage.key(0) });
    expect([other!.all("answer"), paper!.all("answer"), fire("beforeunload")]).toEqual([[draft], [], false]);
  });

  it.each([
    ["Try again", 2],
    ["Dismiss", 1],
  ])("that cannot be stored raise a warning, which %s removes", async (button, tries) => {
    const { click, find } = openUser();
    const send = vi.fn().mockRejectedValueOnce(new Error("The disk is full.")).mockResolvedValue(undefined);
    await opened({ send }).put(draft);
    await settle();
    expect(find("[role=alert]").textContent).toContain("Your draft is not stored");
    await click(button);
    expect([find("[role=alert]"), send.mock.calls.length]).toEqual([null, tries]);
  });
});
