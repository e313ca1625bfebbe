// Each button, menu item and key of a note's card, from the click to what is stored.
import { describe, expect, it, vi } from "vitest";
import { noteStyles } from "#programs/webview/notes/note-highlights";
import { onPage } from "#programs/webview/notes/note-location";
import { watchForCrashes } from "#programs/webview/platform/broken-page";
import { paintHighlight } from "#programs/webview/platform/paint-highlight";
import { statusText } from "../page";
import { control, controlNames, focusedName, provide, settle } from "../user";
import { openGuide, type TestNote } from "./guide-page";

const on = "lights the lamp";
const quoting = (exact: string, section?: string): TestNote => ({
  target: { session: "", ...(section && { section }), quote: { exact, prefix: "", suffix: "", start: 9 } },
});

describe("a card", () => {
  it("is deleted by its button, and comes back with Undo", async () => {
    const { click, stored, card, painted } = await openGuide([{ on }, { on: "Ships", body: "Other" }]);
    await click("Delete", card());
    expect([stored().length, statusText(), painted().note]).toEqual([1, "Note deleted. Undo", "Ships"]);
    expect(card("n-2").contains(document.activeElement)).toBe(true);
    await click("Undo");
    expect([stored().length, statusText()]).toEqual([2, "Undid deleting a note. Redo"]);
  });

  it.each<[string, TestNote, object, number]>([
    ["Delete", {}, {}, 0],
    ["Backspace", {}, {}, 0],
    ["Delete", {}, { repeat: true }, 1],
    ["Delete", { author: "ada" }, {}, 1],
    ["d", {}, {}, 1],
  ])("after %s on %j with %j leaves %d notes", async (key, note, fields, count) => {
    const { press, stored } = await openGuide([note]);
    control("Open file").focus();
    await press(key, fields);
    expect(stored()).toHaveLength(count);
  });

  it("shortens a long quotation, but not before its formula", async () => {
    const words = "and so on ".repeat(20);
    const { card } = await openGuide([quoting(`${words}[formula] ${words}`)]);
    expect(card().querySelector(".note-quote")?.textContent).toMatch(/\[formula\].{0,40}…”$/);
  });

  it("is not deleted by the second click of a double click", async () => {
    const { fire, stored } = await openGuide([{}]);
    await settle(() => fire("click", control("Delete"), { detail: 2 }));
    expect(stored()).toHaveLength(1);
  });

  it("is ticked and unticked, which the keys undo and redo", async () => {
    const { click, press, stored, painted, card } = await openGuide([{ on, kind: "todo" }]);
    const states = [];
    for (const act of [
      () => click("Done"),
      () => press("Control+z"),
      () => press("Control+Shift+z"),
      () => click("Done"),
    ]) {
      await act();
      states.push([stored()[0]?.done, card().matches(".done"), "done" in painted(), "todo" in painted()].join());
    }
    const done = "true,true,true,false";
    const open = "false,false,false,true";
    expect(states).toEqual([done, open, done, open]);
  });

  it("changes colour, which the next highlight takes too", async () => {
    const { click, view, passage, painted, card } = await openGuide([{ on, kind: "highlight", body: "" }]);
    expect([control("Yellow").checked, control("Green").checked]).toEqual([true, false]);
    await click("Green");
    await settle(() => view.compose("highlight", passage("Ships")));
    expect([painted(), card().className]).toEqual([
      { green: `${on}|Ships` },
      "note kind-highlight marked colour-green",
    ]);
    await settle(() => view.compose("highlight", passage("Ships")));
    expect(statusText()).toBe("This passage is already highlighted.");
    await settle(() => view.compose("highlight", { kind: "session" }));
    expect(statusText()).toBe("Select some text first.");
  });

  it("tints its passage while it has the pointer or the focus, and selects it on a click", async () => {
    const { fire, click, card, painted, scrolledTo, find } = await openGuide([{ on }]);
    const pointed = [
      () => fire("pointerenter", card()),
      () => fire("pointerleave", card()),
      () => control("Edit").focus(),
      () => control("Edit").blur(),
    ].map((act) => (act(), painted()["pointed"]));
    expect(pointed).toEqual([on, undefined, on, undefined]);
    await click(`“${on}”`);
    expect([String(getSelection()), scrolledTo]).toEqual([on, [find('[data-block="1"]')]]);
  });

  it("typesets a formula that the reader has typed into its quotation", async () => {
    await import("#reading/markdown/formula");
    const around = { prefix: "", suffix: "", start: 0, printed: on };
    const citation = { reading: "raft", page: "1", quotation: "lights $x$ and $\\nonsense$", around };
    const { find } = await openGuide([{ on, citation }]);
    await vi.dynamicImportSettled();
    await settle();
    expect(find(".note-quote mi").textContent).toBe("x");
    expect(find(".note-quote").textContent).toMatch(/^“lights .* and \$\\nonsense\$”$/);
  });

  it("gives the browser nothing but ranges to paint, since anything else would interrupt a save", async () => {
    const { click, press, card, view, quoted } = await openGuide([{ on }, quoting("Nothing similar"), {}]);
    // Ranges that other tests have painted outlive their pages.
    for (const name of [...noteStyles, "composing", "candidate", "pointed"]) paintHighlight(`note-${name}`, []);
    const given: unknown[] = [];
    vi.spyOn(CSS.highlights, "set").mockImplementation((_, ranges) => (given.push(...ranges), CSS.highlights));
    await click("Adjust");
    for (const key of ["ArrowRight", "Enter"]) await press(key);
    for (const id of ["n-2", "n-3"]) await click("Delete", card(id));
    view.unmount();
    expect([quoted(), given.filter((each) => !(each instanceof StaticRange))]).toEqual([[`${on} at`], []]);
  });

  it("that is not on the page can still be deleted from a list", async () => {
    const { view, stored } = await openGuide([{}], { host: { withCards: () => [] } });
    await settle(() => view.cardActions.remove(stored()[0]!));
    expect(stored()).toEqual([]);
  });

  it("says that a change has failed, even if its passage is on a page that is no longer drawn", async () => {
    const { click, text, disk } = await openGuide([{ on, kind: "todo" }]);
    const crashed = vi.fn();
    watchForCrashes(crashed, () => {});
    provide(text, { ranges: () => [] });
    disk.setFull(true);
    await click("Done");
    expect([statusText(), crashed.mock.calls]).toEqual([expect.stringContaining("full"), []]);
  });

  it("opens its file, asks the group and opens the page that it cites", async () => {
    const citation = { reading: "raft", page: "3", quotation: "" };
    const notes: TestNote[] = [{ kind: "question", citation }, { citation: { ...citation, quotation: "terms" } }];
    const { click, host, view, card } = await openGuide(notes);
    await settle(() => view.setPapers([{ id: "raft", title: "Raft", own: true }]));
    for (const name of ["Open file", "Ask the group", "Raft, p. 3"]) await click(name, card());
    await click("Raft, p. 3", card("n-2"));
    expect(host.openFile).toHaveBeenCalledExactlyOnceWith("n-1");
    expect(host.askGroup).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ id: "n-1" }));
    expect(vi.mocked(host.openPaper).mock.calls.flat()).toEqual([
      { reading: "raft", place: "p. 3" },
      { reading: "raft", note: "n-2" },
    ]);
  });

  it("offers only the actions that fit its note", async () => {
    const notes: TestNote[] = [
      { kind: "question", done: true, colour: "blue" },
      { kind: "question", coveredBy: "file" },
      { on, author: "ada" },
      { on },
    ];
    const { card } = await openGuide(notes, { host: { copyPicture: () => {} } });
    expect(["n-1", "n-2", "n-3", "n-4"].map((id) => controlNames(card(id)).join(", "))).toEqual([
      "Answered, Edit, Delete, Open file",
      "Answered, Edit, Delete, Open file",
      `“${on}”, Open file`,
      `“${on}”, Edit, Adjust, Delete, Open file`,
    ]);
  });

  it("on an area copies its picture, and is drawn again or kept", async () => {
    const copyPicture = vi.fn();
    const selectArea = vi.fn();
    const { click, service, view, stored } = await openGuide([{}], { host: { copyPicture, selectArea } });
    const area = onPage(2, { left: 0, bottom: 0, right: 9, top: 9 }, { kind: "changed" });
    const citation = { reading: "raft", page: "2", quotation: "" };
    const fieldsAt = vi.fn(() => ({ citation }));
    provide(service, { locator: { isPaper: true, locationOf: () => area, fieldsAt } });
    await settle(() => view.refresh());
    expect(controlNames()).not.toContain("Open file");
    for (const name of ["Copy picture", "Adjust", "Draw it again", "Keep it here"]) await click(name);
    await settle(() => selectArea.mock.calls[0]![1](onPage(5)));
    expect([copyPicture.mock.calls.length, selectArea.mock.calls.length]).toEqual([1, 2]);
    expect([fieldsAt.mock.calls.flat(), stored()[0]?.citation]).toEqual([[area, onPage(5)], citation]);
  });
});

describe("a card's menu of readers", () => {
  it("shares the note and takes it back, and does nothing for the current choice", async () => {
    const { click, press, stored } = await openGuide([{}], { group: { website: "public" } });
    const audiences = [];
    for (const item of ["Only me", "Group, and its public website", "Only me"]) {
      await click("Who can read this");
      await click(item);
      audiences.push(`${stored()[0]?.audience}: ${statusText().slice(0, 11)}`);
    }
    expect(audiences).toEqual(["undefined: ", "group: Note shared", "personal: Moved to yo"]);
    await press("Control+z");
    expect(stored()[0]?.audience).toBe("group");
  });

  it("is worked by keys, and gives the focus back", async () => {
    const { click, press } = await openGuide([{}], { group: {} });
    await click("Who can read this");
    const focused = [];
    for (const key of ["ArrowDown", "ArrowDown", "ArrowUp", "Home", "End", "Escape"]) {
      await press(key);
      focused.push(focusedName());
    }
    expect(focused).toEqual(["Group", "Only me", "Group", "Only me", "Group", "Who can read this: Only me"]);
  });

  it("offers no Group for a note with a comment", async () => {
    await openGuide([{ body: "Fine %%dull%%" }], { group: {} });
    expect(controlNames().filter((name) => name.startsWith("Who can read this"))).toEqual([]);
  });

  it("has no Group for a note on text that the group lacks", async () => {
    const { click } = await openGuide([{}], { group: { isOnlyForPaper: true } });
    await click("Who can read this");
    expect([controlNames().includes("Only me"), controlNames().includes("Group")]).toEqual([true, false]);
  });

  it("gives way to a warning, which moves a private note out of the group's file", async () => {
    const { click, service } = await openGuide([{ body: "#private", audience: "group", isExposed: true }], {
      group: {},
    });
    const write = vi.spyOn(service, "write");
    await click("Move to my folder");
    expect(write).toHaveBeenCalledExactlyOnceWith({ kind: "edit", id: "n-1", fields: {} });
    expect(statusText()).toContain("private notes to your own folder");
  });
});

it.each([
  ["personal", [`${on}: group`, "lamp at dusk: personal"]],
  ["group", [`${on} at dusk: group`]],
] as const)("a %s highlight that overlaps a shared one leaves %j", async (defaultAudience, highlights) => {
  const shared: TestNote = { on, kind: "highlight", audience: "group" };
  const { view, passage, stored } = await openGuide([shared], { group: { defaultAudience } });
  await settle(() => view.compose("highlight", passage("lamp at dusk")));
  expect(stored().map(({ target, audience }) => `${target.quote?.exact}: ${audience}`)).toEqual(highlights);
});

describe("a note whose passage has changed", () => {
  const reworded = "At dusk, lamps are lit by their keepers.";
  const sentence = "The keeper lights the lamp at dusk.";

  it("says so once, and can be kept where it is", async () => {
    const { click, quoted, card } = await openGuide([quoting(reworded, "section-lamps"), { on: "Ships" }]);
    expect([statusText(), card().textContent]).toEqual([
      expect.stringContaining("One note now appears"),
      expect.stringContaining("has been reworded"),
    ]);
    await click("Keep it here");
    expect([quoted()[0], statusText(), focusedName()]).toEqual([sentence, "Attached. Undo", "Edit"]);
  });

  it("keeps its card and the focus when the notes arrive again", async () => {
    const { service, stored, card } = await openGuide([quoting(reworded, "section-lamps")]);
    control("Edit").focus();
    await settle(() => service.receive(structuredClone(stored())));
    expect(card()?.contains(document.activeElement)).toBe(true);
  });

  it("is listed as unattached, until it is attached to a selection", async () => {
    const { click, select, quoted, find, card } = await openGuide([quoting("Nothing similar")]);
    expect(find(".lost-notes h2").textContent).toBe("Unattached notes (1)");
    await click("Attach to selection");
    expect(statusText()).toBe("Select some text first.");
    await select("second Tuesday");
    await click("Attach to selection");
    expect([quoted(), find(".lost-notes").textContent, String(getSelection())]).toEqual([["second Tuesday"], "", ""]);
    expect(card().closest("details")?.open).toBe(true);
  });

  it("offers the closest passage, which is painted", async () => {
    const quote = { exact: "by ferry", prefix: "Bread and salt come ", suffix: " or not at all, they say", start: 900 };
    const { click, painted, stored } = await openGuide([{ target: { session: "", quote } }]);
    expect(painted()).toEqual({ candidate: "by ferry" });
    await click("Attach to this passage");
    expect(stored()[0]?.target.quote?.prefix).toContain("Oil arrives");
  });
});

describe("Adjust", () => {
  it.each([
    ["ArrowRight Enter", `${on} at`],
    ["ArrowLeft Enter", "lights the"],
    ["ArrowLeft ArrowLeft ArrowLeft ArrowRight Enter", "lights the"],
    ["start ArrowLeft Enter", `keeper ${on}`],
    ["start ArrowRight Enter", "the lamp"],
    ["ArrowRight Escape", on],
    ["ArrowRight ArrowLeft Enter", on],
  ])("with %s leaves the note on “%s”", async (keys, words) => {
    const { click, press, quoted, service } = await openGuide([{ on }]);
    await click("Adjust");
    expect([focusedName(), statusText()]).toEqual(["End of the passage", expect.stringContaining("arrow keys")]);
    for (const key of keys.split(" "))
      if (key === "start") control("Start of the passage").focus();
      else expect(await press(key)).toBe(true);
    expect([quoted(), focusedName(), service.undo.can("Undo")]).toEqual([[words], "Adjust", words !== on]);
  });

  it("shows and says each step, leaves other keys alone, and saves when the focus moves on", async () => {
    const { click, press, quoted, painted, scrolledTo } = await openGuide([{ on }]);
    const places = () => ["Start", "End"].map((end) => control(`${end} of the passage`).getAttribute("style"));
    await click("Adjust");
    await press("ArrowRight");
    expect([painted()["pointed"], statusText(), scrolledTo.length]).toEqual([`${on} at`, "Ends with “at”.", 1]);
    expect(control("End of the passage").closest("aside")?.ariaLabel).toBe("Ends of the passage");
    expect(places()).toEqual(["left: 11px; top: 100px; height: 20px;", "left: 29px; top: 100px; height: 20px;"]);
    expect([document.querySelector(".out-of-view"), await press("a")]).toEqual([null, false]);
    await settle(() => control("End of the passage").blur());
    expect([quoted(), controlNames().includes("End of the passage")]).toEqual([[`${on} at`], false]);
  });

  it.each([
    ["End", 32, `${on} at dusk`],
    ["Start", 5, `keeper ${on}`],
  ])("by dragging the %s to %d leaves the note on “%s”", async (end, clientX, words) => {
    const { click, fire, find, quoted } = await openGuide([{ on }]);
    const caretRangeFromPoint = vi.fn((x: number) => {
      const range = document.createRange();
      range.setStart(find('[data-block="1"]').firstChild!, x);
      return range;
    });
    provide(document, { caretRangeFromPoint });
    await click("Adjust");
    const handle = control(`${end} of the passage`);
    handle.dataset["box"] = "100 120";
    fire("pointermove", handle, { clientX: 20, clientY: 0 });
    fire("pointerdown", handle, { clientY: 125 });
    expect(document.body.className).toBe("adjusting-passage");
    fire("pointermove", handle, { clientX, clientY: 130 });
    await settle(() => fire("lostpointercapture", handle));
    expect([quoted(), caretRangeFromPoint.mock.calls, document.body.className]).toEqual([
      [words],
      [[clientX, 115]],
      "",
    ]);
  });

  it("shows no handle until it is pressed, so that a drag from the first letter selects", async () => {
    const { click, press } = await openGuide([{ on }]);
    const hasHandles = (): boolean => controlNames().includes("Start of the passage");
    control("Edit").focus();
    const seen = [hasHandles()];
    await click("Adjust");
    seen.push(hasHandles());
    await press("Escape");
    expect([...seen, hasHandles()]).toEqual([false, true, false]);
  });

  it("has no handles for another member's highlight, which a new one does not extend", async () => {
    const { view, passage, quoted } = await openGuide([{ on, kind: "highlight", author: "ada" }]);
    control("Open file").focus();
    expect(controlNames()).not.toContain("End of the passage");
    await settle(() => view.compose("highlight", passage("lamp at dusk")));
    expect(quoted()).toEqual([on, "lamp at dusk"]);
  });
});
