// Each control and key of a note's editor, and what becomes of a draft that an earlier page left.
import { describe, expect, it, vi } from "vitest";
import { SessionNoteSlots } from "#programs/webview/guide/session-slots";
import { fieldHostOf } from "#programs/webview/notes/note-field.tsx";
import type { NoteSlots } from "#programs/webview/notes/note-slots";
import { watchForCrashes } from "#programs/webview/platform/broken-page";
import { ignoreComposingKeys } from "#programs/webview/platform/shortcuts";
import { RestoredDrafts } from "#programs/webview/session/paper/restored-drafts.tsx";
import type { NoteDraft } from "#programs/wire/note";
import { statusText } from "../page";
import { control, controlNames, focusedName, provide, settle } from "../user";
import { openGuide } from "./guide-page";

const on = "lights the lamp";
const field = () => document.querySelector<HTMLTextAreaElement>(".note-editor > textarea");
const textOf = (selector: string) => document.querySelector(selector)?.textContent;

describe("an editor", () => {
  it.each([
    ["Why?", ["Why?"], { kind: "question", body: "Why?" }],
    ["", [], { kind: "note", body: "Explain this" }],
  ])("asks “%s” on Enter, having saved whatever was typed", async (typed, saved, asked) => {
    const asking = { prepare: vi.fn(), open: vi.fn() };
    const { view, passage, fill, press, stored } = await openGuide([], { host: { asking } });
    ignoreComposingKeys();
    await settle(() => view.compose("question", passage(on)));
    await fill(typed);
    await press("Enter", { isComposing: true });
    expect(asking.open).not.toHaveBeenCalled();
    await press("Enter");
    expect(asking.open.mock.calls).toMatchObject([[{ ...asked, target: { quote: { exact: on } } }, true]]);
    expect(stored().map(({ body }) => body)).toEqual(saved);
  });

  it.each(["Escape", "Control+Enter", "Meta+Enter", "Just save"])(
    "saves a note on %s, and focuses its card",
    async (end) => {
      const { view, passage, fill, press, click, stored, painted } = await openGuide();
      ignoreComposingKeys();
      await settle(() => view.compose("question", passage(on)));
      expect([focusedName(), painted()]).toEqual(["Question on this passage", { composing: on }]);
      await fill("Why?");
      expect([await press("Shift+Enter"), await press(end, { isComposing: true }), field()?.value]).toEqual([
        false,
        false,
        "Why?",
      ]);
      await (end === "Just save" ? click(end) : press(end));
      const target = { section: "section-lamps", quote: { exact: on } };
      expect(stored()).toMatchObject([{ kind: "question", body: "Why?", target, audience: "personal" }]);
      expect([field(), focusedName(), painted()]).toEqual([null, "Edit", { plain: on, question: on, pointed: on }]);
    },
  );

  it("saves when the reader clicks elsewhere, and leaves the focus there", async () => {
    const { click, fill, stored, body } = await openGuide();
    await click("Add note on point fog");
    expect(controlNames()).not.toContain("Add note on point fog");
    await fill("Horns");
    await click(body);
    expect([stored(), focusedName()]).toMatchObject([[{ body: "Horns", target: { point: "fog" } }], ""]);
  });

  it("closes without a note if nothing was typed, and returns to its button", async () => {
    const { click, press, stored } = await openGuide();
    for (const button of ["Add note on point fog", "Add note on this session"]) {
      await click(button);
      await press("Escape");
      expect([stored(), focusedName()]).toEqual([[], button]);
    }
  });

  it("takes the place of its card, changes the note's kind, and removes it", async () => {
    const { click, fill, stored, card } = await openGuide([{ on }]);
    await click("Edit");
    expect([focusedName(), field()?.value, card()]).toEqual(["Edit your note", "Mine", null]);
    await fill("todo", "Kind");
    await click("Done");
    expect(stored()).toMatchObject([{ kind: "todo", body: "Mine" }]);
    for (const name of ["Edit", "Remove this note"]) await click(name);
    expect([stored(), field()]).toEqual([[], null]);
  });

  it("keeps Escape from the rest of the page", async () => {
    const { click, press } = await openGuide();
    const heard = vi.fn();
    document.addEventListener("keydown", heard);
    await click("Add note on point fog");
    await press("Escape");
    expect([field(), heard.mock.calls]).toEqual([null, []]);
  });

  it("takes the focus at once, even far from the view", async () => {
    const { click, find } = await openGuide();
    find("[data-point]").dataset["box"] = "5000 5100";
    await click("Add note on point fog");
    expect(focusedName()).toBe("Note on this point");
  });

  it("can be discarded after its discussion point has gone", async () => {
    const draft: NoteDraft = { key: "gone", kind: "note", target: { session: "", point: "gone" }, text: "Half" };
    const { view } = await openGuide([], { drafts: [draft] });
    await settle(() => view.editorActions.discard(draft));
    expect(field()).toBeNull();
  });

  it.each([
    ["raft", ["raft"]],
    ["gone", ["raft", "gone"]],
  ])("lists each paper once if its note cites %s", async (reading, papers) => {
    const { click, view } = await openGuide([{ citation: { reading, page: "3", quotation: "" } }]);
    await settle(() => view.setPapers([{ id: "raft", title: "Raft", own: true }]));
    await click("Edit");
    expect([...control<HTMLSelectElement>("Paper").options].map(({ value }) => value)).toEqual(papers);
  });

  it("leaves Undo to its field, and Delete too", async () => {
    const { view, passage, click, press, stored } = await openGuide();
    await settle(() => view.compose("highlight", passage(on)));
    await click("Add a note");
    expect([await press("Control+z"), await press("Delete"), stored().length]).toEqual([false, false, 1]);
  });

  it("saves for the chosen readers, unless the text is tagged as private", async () => {
    const { click, fill, stored } = await openGuide([], { group: { website: "internal" } });
    const notices = [];
    for (const text of ["Open", "Mine #private"]) {
      for (const name of ["Add note on this session", "Group"]) await click(name);
      await fill(text, "Note on this session");
      notices.push([textOf(".audience-notice"), control("Group").checked, control("Group").disabled]);
      await click("Done");
    }
    expect(stored().map(({ audience }) => audience)).toEqual(["group", "personal"]);
    expect(notices).toEqual([
      [expect.stringContaining("its internal website"), true, false],
      [expect.stringContaining("it is tagged #private"), false, true],
    ]);
  });

  it("cites a page, and stays open until a quotation has one", async () => {
    const { click, fill, view, stored } = await openGuide();
    view.setPapers([{ id: "raft", title: "Raft", own: true }]);
    await click("Add note on this session");
    expect(controlNames()).not.toContain("Page");
    await click("Cite a page");
    await fill("terms", "Quotation");
    await click("Done");
    expect([textOf(".failure"), focusedName()]).toEqual([
      expect.stringContaining("Enter the page"),
      "Note on this session",
    ]);
    await fill("4", "Page");
    await click("Save");
    expect(stored()).toMatchObject([{ citation: { reading: "raft", page: "4", quotation: "terms" } }]);
  });

  it.each([
    ["no citation", undefined],
    ["a citation that was typed", { reading: "raft", page: "3", quotation: "terms" }],
  ])("with %s can still be saved after the guide's last paper has gone", async (_, citation) => {
    const { click, fill, view, stored } = await openGuide([{ on, citation }]);
    await settle(() => view.setPapers([{ id: "raft", title: "Raft", own: true }]));
    await click("Edit");
    if (!citation) await click("Cite a page");
    await settle(() => view.setPapers([]));
    expect(controlNames()).not.toContain("Quotation");
    await fill("Horns", "Edit your note");
    await click("Done");
    expect(stored().map((note) => [note.body, note.citation])).toEqual([["Horns", citation]]);
  });

  it("corrects a quotation, and keeps the printed words by which the note is found", async () => {
    const around = { prefix: "", suffix: "", start: 0 };
    const { click, fill, stored } = await openGuide([
      { on, citation: { reading: "raft", page: "1", quotation: on, around } },
    ]);
    for (const name of ["Edit", "Correct the quotation"]) await click(name);
    await fill("lights the λ", "Quotation");
    await click("Done");
    expect(stored()[0]?.citation).toMatchObject({ quotation: "lights the λ", around: { ...around, printed: on } });
  });

  it.each([
    ["Save", 1],
    ["Discard", 0],
  ])("returns with the reason if saving fails, and waits for %s", async (button, count) => {
    const { click, fill, disk, stored, body, drafts } = await openGuide();
    await click("Add note on point fog");
    await fill("Horns");
    disk.setFull(true);
    await click("Done");
    expect([textOf(".unsaved-notes .banner"), focusedName()]).toEqual([
      expect.stringContaining("full"),
      "Note on this point",
    ]);
    disk.setFull(false);
    await fill("Horns!");
    await click(body);
    expect([stored(), field()?.value]).toEqual([[], "Horns!"]);
    await click(button);
    expect([stored().length, field(), drafts.state.drafts]).toEqual([count, null, []]);
  });
});

describe("an editor among others", () => {
  const leftOn = (point?: string): NoteDraft => ({
    key: point ?? "session",
    kind: "note",
    target: { session: "", ...(point && { point }) },
    text: "Half",
  });

  it("shows the readers of its own note, and removes no other", async () => {
    const { click, card, stored } = await openGuide([{ audience: "group" }, { body: "Second" }], { group: {} });
    await click("Edit", card("n-2"));
    expect([card() !== null, control("Only me").checked]).toEqual([true, true]);
    await click("Remove this note");
    expect(stored()).toMatchObject([{ id: "n-1" }]);
  });

  it("keeps what is typed to itself", async () => {
    const { fill, press, stored, drafts } = await openGuide([{}], { drafts: [leftOn("fog"), leftOn()] });
    await fill("Mine #private", "Note on this session");
    const editors = [...document.querySelectorAll(".note-editor")];
    expect(editors.map((each) => [each.querySelector("textarea")?.value, /Private/.test(each.textContent)])).toEqual([
      ["Half", false],
      ["Mine #private", true],
    ]);
    await press("Escape");
    expect([stored().map(({ body }) => body), drafts.all("note")]).toMatchObject([
      ["Mine", "Mine #private"],
      [leftOn("fog")],
    ]);
  });

  it("is shown at once, even after eight notes and far from the view", async () => {
    const theirs = Array.from({ length: 8 }, () => ({ author: "ada", target: { session: "", point: "fog" } }));
    const { click, find } = await openGuide(theirs);
    find("[data-point]").dataset["box"] = "5000 5100";
    await click("Add note on point fog");
    expect(focusedName()).toBe("Note on this point");
  });

  it("says why it cannot be saved, even beside a card", async () => {
    const draft = { ...leftOn(), citation: { reading: "raft", page: "", quotation: "terms" } };
    const { click } = await openGuide([{}], { drafts: [draft] });
    await click("Done");
    expect(textOf(".failure")).toContain("Enter the page");
  });

  it("does not interrupt typing when it fails, and is not saved again until the reader asks", async () => {
    const { click, fill, disk, body, stored } = await openGuide();
    await click("Add note on point fog");
    await fill("Horns");
    disk.setFull(true);
    await click("Add note on this session");
    expect([textOf(".unsaved-notes .banner"), focusedName()]).toEqual([
      expect.stringContaining("full"),
      "Note on this session",
    ]);
    disk.setFull(false);
    await fill("Horns!", "Note on this point");
    await click(body);
    expect(stored()).toEqual([]);
  });
});

// An error in drawing would interrupt the service between a failed save and the editor's return.
describe("an edit that cannot be saved returns with its text and the reason", () => {
  async function failToSave({ click, fill, disk, card, drafts }: Awaited<ReturnType<typeof openGuide>>) {
    await click("Edit", card());
    await fill("Horns");
    disk.setFull(true);
    await click("Done");
    const reasons = [...document.querySelectorAll(".banner")].map(({ textContent }) => textContent);
    return { reasons, shown: field()?.value, kept: drafts.all("note").map(({ text }) => text) };
  }
  const returned = { reasons: [expect.stringContaining("full")], shown: "Horns", kept: ["Horns"] };

  it.each([
    ["reworded", "At dusk, lamps are lit by their keepers."],
    ["removed", "Nothing similar"],
  ])("if its passage has been %s", async (_, exact) => {
    const target = { session: "", section: "section-lamps", quote: { exact, prefix: "", suffix: "", start: 9 } };
    expect(await failToSave(await openGuide([{ target }]))).toEqual(returned);
  });

  it("on a page that, like a paper, places its own slots and announces no moves", async () => {
    const arrange: NoteSlots["arrange"] = function (this: NoteSlots, passageOf) {
      for (const slot of this.all()) passageOf(slot);
    };
    provide(SessionNoteSlots.prototype, { arrange, announceMoved: undefined });
    expect(await failToSave(await openGuide([{}, { body: "Second" }]))).toEqual(returned);
  });

  it("after the view has lost its text, as while a PDF is being replaced", async () => {
    const draft: NoteDraft = { key: "session", kind: "note", target: { session: "" }, text: "Half" };
    const { view, service, show, click, fill, disk, passage, body } = await openGuide([{ on }], { drafts: [draft] });
    const crashed = vi.fn();
    watchForCrashes(crashed, () => {});
    view.unmount();
    view.arrange();
    view.repaint();
    expect([view.positionOf("n-1"), view.startOf(passage(on)), view.noteAt(body, 0)].filter(Boolean)).toEqual([]);
    await show(<RestoredDrafts {...{ service, view }} query="" />);
    await click("Continue writing");
    await fill("Horns");
    disk.setFull(true);
    await click("Done");
    expect(service.state.editors).toMatchObject([
      { draft: { text: "Horns" }, failure: expect.stringContaining("full") },
    ]);
    expect(crashed).not.toHaveBeenCalled();
  });
});

describe("the field", () => {
  async function openField() {
    const completeLink = vi.fn(async (query: string) =>
      ["Raft", "Rabia", "Ramp"]
        .filter((name) => name.startsWith(query))
        .map((label) => ({ link: `[[${label}]]`, label, detail: "" })),
    );
    const storePicture = vi.fn(async () => "a.png");
    const page = await openGuide([{ body: "#lease #leader" }], { host: { fieldHost: { completeLink, storePicture } } });
    // Only text that is inserted by this command can be undone.
    const inserted: string[] = [];
    const execCommand = (_command: string, _ui: boolean, text: string): boolean => (inserted.push(text), false);
    provide(document, { execCommand });
    await page.click("Add note on point fog");
    const choices = () => [...document.querySelectorAll("[role=option]")].map(({ textContent }) => textContent.trim());
    return { ...page, inserted, choices, completeLink, storePicture };
  }

  it.each([
    ["See [[Ra", "Enter", "See [[Raft]]"],
    ["[[Ra", "ArrowDown Tab", "[[Rabia]]"],
    ["[[Ra", "ArrowUp Enter", "[[Ramp]]"],
    ["[[Ra", "ArrowUp ArrowDown Shift Enter", "[[Raft]]"],
    ["- #lea", "ArrowDown Enter", "- #lease"],
    ["[[Ra", "Escape Tab", "[[Ra"],
    ["[[Ra", "ArrowLeft Tab", "[[Ra"],
  ])("completes %j with %s to %j, as if it had been typed", async (typed, keys, text) => {
    const { fill, press, choices, inserted, drafts } = await openField();
    await fill(typed);
    for (const key of keys.split(" ")) await press(key);
    expect([drafts.all("note")[0]?.text, choices(), inserted.length]).toEqual([text, [], typed === text ? 0 : 1]);
  });

  it("names the active choice, takes a click, and uses the brackets that are there", async () => {
    const { fire, click, choices } = await openField();
    Object.assign(field()!, { value: "[[Rab]] too", selectionStart: 5, selectionEnd: 5 });
    await settle(() => fire("input", field()!));
    const active = document.getElementById(field()!.getAttribute("aria-activedescendant")!)!;
    expect([choices(), active.ariaSelected, active.parentElement?.ariaLabel]).toEqual([["Rabia"], "true", "Link to"]);
    expect(fire("mousedown", active)).toBe(true);
    await click(active);
    expect(field()?.value).toBe("[[Rabia]] too");
  });

  it.each([
    ["[[Rab", " too", "[[Rabia]] too"],
    ["#leas", "]] too", "#lease]] too"],
  ])("completes %j and keeps the %j after it", async (typed, rest, text) => {
    const { fire, press } = await openField();
    Object.assign(field()!, { value: typed + rest, selectionStart: typed.length, selectionEnd: typed.length });
    await settle(() => fire("input", field()!));
    await press("Enter");
    expect(field()?.value).toBe(text);
  });

  it("tells the page of text that it inserts, as typing would", async () => {
    const { press } = await openField();
    const heard = vi.fn();
    document.addEventListener("input", heard);
    await press("Control+b");
    expect(heard).toHaveBeenCalledOnce();
  });

  it("asks the editor for links, and to store a picture with its paper", async () => {
    const choices = [{ link: "[[Raft]]", label: "Raft", detail: "" }];
    const editor = vi.fn().mockResolvedValueOnce({ choices }).mockResolvedValueOnce({ path: "a.png" });
    const host = fieldHostOf(editor, "raft")!;
    const bytes = Uint8Array.of(1);
    expect([await host.completeLink("Ra"), await host.storePicture(bytes)]).toEqual([choices, "a.png"]);
    expect(editor.mock.calls).toEqual([
      ["completeLink", { query: "Ra" }],
      ["pastePicture", { bytes, reading: "raft" }],
    ]);
  });

  it("offers nothing inside a word or after the focus has left, and leaves Ctrl+Enter to the editor", async () => {
    const { fire, fill, press, choices, stored } = await openField();
    Object.assign(field()!, { value: "#leaf", selectionStart: 4, selectionEnd: 4 });
    await settle(() => fire("input", field()!));
    expect(choices()).toEqual([]);
    await fill("#lea");
    await settle(() => field()?.blur());
    expect(choices()).toEqual([]);
    await fill("#le", "Note on this point");
    await press("Control+Enter");
    expect(stored().at(-1)?.body).toBe("#le");
  });

  it.each([
    ["the tag has ended", "#lea "],
    ["the editor cannot suggest a link", "#lea [[Ra"],
  ])("withdraws its suggestions if %s", async (_, text) => {
    const { fill, choices, completeLink } = await openField();
    completeLink.mockRejectedValue(new Error("Busy"));
    await fill("#lea");
    expect(choices()).toEqual(["#leader", "#lease"]);
    await fill(text);
    expect(choices()).toEqual([]);
  });

  it("drops suggestions that arrive after the link has changed, or after the focus has left", async () => {
    const { fill, choices, completeLink } = await openField();
    const replies: (() => void)[] = [];
    const raft = { link: "[[Raft]]", label: "Raft", detail: "" };
    completeLink.mockImplementation(() => new Promise((reply) => replies.push(() => reply([raft]))));
    for (const text of ["[[R", "[[Ra"]) await fill(text);
    await settle(replies[0]);
    expect(choices()).toEqual([]);
    await settle(() => field()?.blur());
    await settle(replies[1]);
    expect(choices()).toEqual([]);
  });

  it("says if a pasted picture has no note left to go into", async () => {
    const { fire, press, storePicture } = await openField();
    vi.stubGlobal("createImageBitmap", async () => ({ width: 1, height: 1 }));
    provide(document.defaultView!.HTMLCanvasElement.prototype, {
      getContext: () => ({ drawImage() {} }),
      toBlob: (done: (blob: object) => void) => done({ arrayBuffer: async () => [] }),
    });
    let finishStoring = (): void => {};
    storePicture.mockReturnValue(new Promise((resolve) => (finishStoring = () => resolve("a.png"))));
    fire("paste", field()!, { clipboardData: { getData: () => "", files: [{ type: "image/png" }] } });
    await press("Escape");
    await settle(finishStoring);
    expect(statusText()).toBe("The note was closed before its picture was saved. Paste it again.");
  });

  it("says on a website that it cannot hold a picture", async () => {
    const { click, fire } = await openGuide([], { host: { fieldHost: fieldHostOf(undefined) } });
    await click("Add note on point fog");
    fire("paste", field()!, { clipboardData: { getData: () => "", files: [{ type: "image/png" }] } });
    expect(statusText()).toBe("Notes on a website cannot hold pictures.");
  });

  it("has the keys for bold and lists", async () => {
    const { fill, press } = await openField();
    await fill("- a");
    for (const key of ["Enter", "Control+b"]) expect(await press(key)).toBe(true);
    expect(field()?.value).toBe("- a\n- ****");
  });

  it("stores a pasted picture as a PNG, and says when it cannot", async () => {
    const { fire, storePicture } = await openField();
    const paste = (files: readonly object[]) =>
      settle(() => fire("paste", field()!, { clipboardData: { getData: () => "", files } }));
    const drawImage = vi.fn();
    const image = { width: 3, height: 2 };
    vi.stubGlobal("createImageBitmap", vi.fn().mockResolvedValueOnce(image).mockRejectedValue(new Error("Damaged")));
    provide(document.defaultView!.HTMLCanvasElement.prototype, {
      getContext: () => ({ drawImage }),
      toBlob(this: HTMLCanvasElement, done: (blob: object) => void) {
        done({ arrayBuffer: async () => [this.width, this.height] });
      },
    });
    expect([await paste([]), await paste([{ type: "image/jpeg" }])]).toEqual([false, true]);
    expect([field()?.value, storePicture.mock.calls]).toEqual(["![Picture](a.png)", [[Uint8Array.of(3, 2)]]]);
    expect(drawImage).toHaveBeenCalledExactlyOnceWith(image, 0, 0);
    await paste([{ type: "image/jpeg" }]);
    expect(statusText()).toBe("This picture could not be read.");
  });

  it("previews each formula, or says what is wrong with it", async () => {
    await import("#reading/markdown/formula");
    const { fill } = await openField();
    expect(textOf(".formula-preview")).toBeUndefined();
    await fill("$x$ and $\\nonsense$");
    await vi.dynamicImportSettled();
    await settle();
    expect([textOf(".formula-preview mi"), textOf(".formula-preview small")]).toEqual([
      "x",
      expect.stringContaining("nonsense"),
    ]);
  });
});

describe("a draft that an earlier page left", () => {
  const quote = { exact: "by ferry", prefix: "Oil arrives ", suffix: " on every", start: 78 };
  const draft: NoteDraft = { key: "passage", kind: "note", target: { session: "", quote }, text: "Half a thou" };

  async function openList(query: string) {
    const page = await openGuide([], { drafts: [draft] });
    return { ...page, list: await page.show(<RestoredDrafts service={page.service} view={page.view} query={query} />) };
  }

  it("opens the fold that would hide it, changes no file, and is finished from the list", async () => {
    const { list, click, fill, press, stored, find } = await openList("");
    expect([find("details").hasAttribute("open"), field()?.value, stored()]).toEqual([true, draft.text, []]);
    expect(list.textContent).toMatch(/Draft.*by ferry.*Half a thou/);
    await click("Continue writing");
    expect([document.querySelectorAll(".note-editor").length, list.contains(document.activeElement)]).toEqual([
      1,
      true,
    ]);
    await fill("Half a thought");
    await press("Escape");
    expect([stored(), list.textContent]).toMatchObject([[{ body: "Half a thought", target: { quote } }], ""]);
  });

  it.each([
    ["half", 1],
    ["ferry", 1],
    ["whole", 0],
  ])("is listed under the filter %j %d times, unlike one that is being typed", async (query, count) => {
    const { list, click, fill } = await openList(query);
    await click("Add note on point fog");
    await fill(query);
    expect(list.querySelectorAll("li")).toHaveLength(count);
  });
});
