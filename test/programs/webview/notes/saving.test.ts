// What becomes of typed notes and answers when they are saved, cancelled or undone, and when that fails.
import { describe, expect, it } from "vitest";
import { summaryStep } from "#reading/model/note";
import type { NoteChange, NoteFields } from "#reading/notes/note-change";
import { describeChange } from "#programs/webview/notes/change-messages";
import {
  changeFromDraft,
  draftFromNote,
  draftLocation,
  emptyDraft,
  needsSaving,
} from "#programs/webview/notes/note-drafts";
import { guideLocator, type NoteLocation } from "#programs/webview/notes/note-location";
import { NoteService } from "#programs/webview/notes/note-service";
import { noNotes, updateNotes, visibleNotes } from "#programs/webview/notes/notes-state";
import { WrittenAnswer } from "#programs/webview/session/written-answer";
import { browserNotes } from "#programs/webview/site/browser-notes";
import type { Note, NoteDraft } from "#programs/wire/note";
import { MemoryStorage, openTab, settled } from "./memory-storage";

const blank: NoteDraft = { key: "session", kind: "note", target: { session: "" }, text: "" };
const quote = { exact: "terms", prefix: "", suffix: "", start: 0 };
const citation = { reading: "raft", page: "7", quotation: "" };
const note: Note = {
  id: "n-1",
  kind: "note",
  done: false,
  target: { session: "" },
  body: "Why?\n\nOld",
  created: "",
  modified: "",
};

function setUp(...notes: readonly Note[]) {
  const storage = new MemoryStorage();
  const disk = new MemoryStorage({ "idsrg page notes": JSON.stringify(notes) });
  const saved = browserNotes("page", () => {}, disk);
  const open = () => {
    const drafts = openTab(storage);
    const said: string[] = [];
    const sent: NoteChange[] = [];
    const service = new NoteService({
      drafts,
      announce: (text) => void said.push(text),
      send: async ({ change }) => {
        sent.push(change);
        return { note: saved.change(change) };
      },
    });
    service.start(saved.all());
    const type = (text: string, draft = blank): string => {
      service.open(draft);
      service.edit(draft.key, { text });
      return draft.key;
    };
    const answerTo = (ask = "Why?", linkedNote?: string) =>
      new WrittenAnswer(service, drafts, { session: "", step: "q1", ask, linkedNote });
    return { service, said, sent, type, answerTo, editors: () => service.state.editors.map(({ draft }) => draft.text) };
  };
  return { storage, disk, saved, open, bodies: () => saved.all().map(({ body }) => body), ...open() };
}

describe("a note", () => {
  it("remains a draft until it is cancelled, even if its editor is opened again", () => {
    const { service, type, editors, open } = setUp();
    type("Half");
    service.open(blank);
    expect([editors(), open().editors()]).toEqual([["Half"], ["Half"]]);
    service.cancel(blank.key);
    expect(open().editors()).toEqual([]);
  });

  it("leaves no draft if what was typed is erased again", () => {
    const { type, open } = setUp();
    type("Half");
    type("");
    expect(open().editors()).toEqual([]);
  });

  it("is saved if only its audience or its kind has changed, and not if nothing has", () => {
    const draft = draftFromNote({ ...note, audience: "group" }, guideLocator);
    const edits = [{ audience: "personal" }, { kind: "question" }, { text: `${note.body}\n` }] as const;
    expect(edits.map((edit) => needsSaving({ ...draft, ...edit }))).toEqual([true, true, false]);
  });

  it.each([
    [undefined, /^#{3,} Aside/],
    [summaryStep, /^# Aside/],
  ])("that answers %s has a typed heading saved as %s, so that it cannot end the note", (answers, body) => {
    const edited = { ...note, answers };
    const draft = { ...draftFromNote(edited, guideLocator), text: "# Aside\n\nMore" };
    expect(changeFromDraft(draft, [edited], guideLocator)).toMatchObject({
      fields: { body: expect.stringMatching(body) },
    });
  });

  it("remains a draft if only a quotation was typed, and is not saved without its page", () => {
    const { service, type, open } = setUp();
    service.edit(type(""), { citation: { reading: "raft", page: "", quotation: "terms" } });
    expect(open().editors()).toEqual([""]);
    expect(service.save(type("Half"))).toBeUndefined();
  });

  it.each([{ reading: "paxos" }, { page: "4" }, { quotation: "votes" }])(
    "is saved if only %o of its citation was edited",
    async (change) => {
      const citation = { reading: "raft", page: "3", quotation: "terms" };
      const { service, saved } = setUp({ ...note, citation });
      service.open(draftFromNote({ ...note, citation }, service.locator));
      service.edit(note.id, { citation: { ...citation, ...change } });
      service.finish(note.id);
      await settled();
      expect(saved.all()[0]?.citation).toEqual({ ...citation, ...change });
    },
  );

  it("is stored as a change until it is saved", async () => {
    const { service, type, storage, bodies } = setUp();
    service.save(type("Whole"));
    expect(openTab(storage).state.drafts).toMatchObject([{ change: { note: { body: "Whole" } } }]);
    await settled();
    expect([bodies(), storage.length]).toEqual([["Whole"], 0]);
  });

  it("reopens with the reason if saving fails, beside a newer draft in the same place", async () => {
    const { service, type, disk, open } = setUp();
    disk.setFull(true);
    service.save(type("First"));
    type("Second");
    await settled();
    expect(service.state.editors[1]).toMatchObject({
      draft: { text: "First" },
      failure: expect.stringContaining("full"),
    });
    expect(open().editors()).toEqual(["Second", "First"]);
  });

  it("that had no editor gets one if saving fails, and can be saved from there", async () => {
    const { service, disk, saved, open } = setUp();
    const highlight = { kind: "highlight", colour: "pink", body: "", target: { session: "", quote } } as const;
    disk.setFull(true);
    await service.submit({ kind: "add", note: { ...note, ...highlight } });
    expect(service.state.editors).toMatchObject([{ failure: expect.stringContaining("full") }]);
    disk.setFull(false);
    open().service.saveAll();
    await settled();
    expect(saved.all()).toMatchObject([highlight]);
  });

  it.each([
    ["leaves the reason to its editor", {}, "Not saved."],
    ["says why, if its editor is out of sight", { isShown: () => false }, "The disk is full."],
  ])("that cannot be saved %s", async (_, page, status) => {
    const said: string[] = [];
    const service = new NoteService({
      drafts: openTab(new MemoryStorage()),
      announce: (text) => void said.push(text),
      send: () => Promise.reject(new Error("The disk is full.")),
      ...page,
    });
    await service.submit({ kind: "add", note });
    expect(said).toEqual([status]);
  });

  it("leaves no draft once it has been saved and ticked", async () => {
    const { service, type, storage } = setUp();
    const id = service.save(type("Whole"))!;
    await service.submit({ kind: "edit", id, fields: { done: true } });
    expect(storage.length).toBe(0);
  });

  it("becomes a new note if it was deleted during editing", async () => {
    const { service, type, bodies } = setUp();
    service.save(type("Edited", draftFromNote(note, service.locator)));
    await settled();
    expect(bodies()).toEqual(["Edited"]);
  });

  it.each<[string, Partial<Note>, number]>([
    ["is dropped if it has been saved", {}, 0],
    ["is dropped if it has been saved with other white space around it", { body: `${note.body}\n` }, 0],
    ["stays if the saved text differs", { body: "Other" }, 1],
    ["stays if the same text is saved elsewhere", { target: { session: "", point: "p" } }, 1],
    ["stays if the same text is saved in a section", { target: { session: "", section: "s" } }, 1],
    ["stays if the same text is saved on a passage", { target: { session: "", quote } }, 1],
    ["stays if the saved note is of another kind", { kind: "todo" }, 1],
    ["stays if the saved note cites something else", { citation }, 1],
    ["stays if another member wrote the same", { author: "member" }, 1],
  ])("that is restored %s", (_, fields, count) => {
    const { type, open } = setUp({ ...note, ...fields });
    type(note.body);
    expect(open().editors()).toHaveLength(count);
  });

  it("that has gone is reported as such, and the change cannot be undone", async () => {
    const { service, said } = setUp(note);
    await service.submit({ kind: "edit", id: "n-gone", fields: { done: true } });
    expect([said, service.undo.can("Undo")]).toEqual([["This note no longer exists."], false]);
  });

  it("can still be restored after an undo has failed, and a new change clears Redo", async () => {
    const { service, disk, bodies } = setUp(note);
    await service.submit({ kind: "delete", id: note.id });
    for (const isFull of [true, false]) {
      disk.setFull(isFull);
      await service.undo.step("Undo");
    }
    expect([bodies(), service.undo.can("Redo")]).toEqual([[note.body], true]);
    await service.submit({ kind: "edit", id: note.id, fields: { done: true } });
    expect(service.undo.can("Redo")).toBe(false);
  });
});

describe("one of several editors", () => {
  const places: readonly NoteLocation[] = [
    { kind: "session" },
    { kind: "point", point: "p" },
    { kind: "passage", quote, section: "section-a" },
    { kind: "page", page: 7 },
  ];

  it.each([
    ["cancel", []],
    ["finish", ["point"]],
  ] as const)("leaves the text and the place of the others alone on %s", async (end, expected) => {
    const { service, type, open, bodies } = setUp();
    const keys = places.map((place) => type(place.kind, emptyDraft("note", place)));
    service[end](keys[1]!);
    await settled();
    expect(bodies()).toEqual(expected);
    for (const { state } of [service, open().service])
      expect(state.editors.map(({ draft }) => [draft.text, draftLocation(draft)])).toEqual(
        places.toSpliced(1, 1).map((place) => [place.kind, place]),
      );
  });

  it("ignores whatever arrives after it has closed", async () => {
    const { service, type, editors, sent } = setUp();
    type("Half");
    service.edit("closed", { text: "Late" });
    service.leaveList("list", "closed");
    expect([service.save("closed"), service.finish("closed")]).toEqual([undefined, undefined]);
    await settled();
    expect([editors(), sent]).toEqual([["Half"], []]);
  });

  it.each([
    ["is saved when the list that shows it goes", "second", ["Half"], []],
    ["stays open when a list that it has left goes", "first", [], ["Half"]],
  ])("%s", async (_, gone, notes, open) => {
    const { service, editors, bodies } = setUp();
    service.open(blank, "first");
    service.edit(blank.key, { text: "Half" });
    service.open(blank, "second");
    service.leaveList(gone, blank.key);
    await settled();
    expect([bodies(), editors()]).toEqual([notes, open]);
  });
});

describe("a change", () => {
  const { id } = note;
  const base = { kind: "note", body: "Why?" } as const;

  it.each<[NoteChange, string | undefined, string]>([
    [{ kind: "add", note: { ...note, id: "n-2", kind: "question" } }, "Question saved.", "adding a question"],
    [{ kind: "edit", id, fields: { body: "New" } }, "Note saved.", "editing a note"],
    [{ kind: "edit", id, fields: { body: "How?" }, base }, "Both changes have been kept.", "editing a note"],
    [{ kind: "edit", id, fields: { done: true } }, undefined, "ticking a note"],
    [{ kind: "edit", id, fields: { colour: "pink" } }, "Colour changed.", "recolouring a note"],
    [{ kind: "delete", id }, "Note deleted.", "deleting a note"],
  ])("%j is reported as it was stored, and can be undone and redone", async (change, status, name) => {
    const { service, said, saved, storage } = setUp({ ...note, colour: "blue" });
    const contents = (notes: readonly Note[]) => notes.map(({ body, done, colour }) => ({ body, done, colour }));
    const before = contents(saved.all());
    await service.submit(change);
    const after = contents(saved.all());
    for (const [direction, expected] of [
      ["Undo", before],
      ["Redo", after],
    ] as const) {
      await service.undo.step(direction);
      expect([contents(saved.all()), contents(visibleNotes(service.state))]).toEqual([expected, expected]);
    }
    expect(said).toEqual([...(status ? [expect.stringContaining(status)] : []), `Undid ${name}.`, `Redid ${name}.`]);
    await settled();
    expect(storage.length).toBe(0);
  });

  it("that fails is taken back, and leaves nothing to resend", async () => {
    const { service, disk, storage } = setUp(note);
    disk.setFull(true);
    const saving = service.submit({ kind: "delete", id });
    expect(visibleNotes(service.state)).toEqual([]);
    await saving;
    expect([visibleNotes(service.state).length, storage.length]).toEqual([1, 0]);
  });

  it.each([
    ["is saved", () => Promise.resolve({ note: undefined })],
    ["fails", () => Promise.reject(new Error("Refused"))],
  ])("that %s leaves the other unconfirmed changes on view", async (_, reply) => {
    const service = new NoteService({
      drafts: openTab(new MemoryStorage()),
      announce: () => {},
      send: ({ change }) => (change.kind === "add" ? new Promise(() => {}) : reply()),
    });
    void service.write({ kind: "add", note });
    await service.submit({ kind: "delete", id: "n-2" });
    expect(visibleNotes(service.state)).toMatchObject([{ id }]);
  });

  it("that an earlier page left unconfirmed is saved by the next page", async () => {
    const { storage, open, bodies } = setUp();
    await openTab(storage).put({ type: "change", key: "left", change: { kind: "add", note } });
    open();
    await settled();
    expect([bodies(), storage.length]).toEqual([[note.body], 0]);
  });

  it("that was made before the notes had loaded is sent only once", async () => {
    const { service, sent } = setUp();
    const saving = service.submit({ kind: "add", note });
    service.start([]);
    await saving;
    await settled();
    expect(sent).toHaveLength(1);
  });

  it("that has been saved does not hide a later one from elsewhere", async () => {
    const { service } = setUp(note);
    await service.submit({ kind: "edit", id, fields: { body: "Mine" } });
    service.receive([{ ...note, body: "Later" }]);
    expect(visibleNotes(service.state)).toMatchObject([{ body: "Later" }]);
  });

  it.each<[string, NoteFields, Partial<Note>]>([
    ["keeps the rendering of text that it leaves alone", { done: true }, { done: true }],
    ["shows no body for blank text", { body: " ", citation }, { body: " ", citation, html: undefined }],
    ["is not shown if it will be refused", { body: "" }, {}],
  ])("that awaits confirmation %s", (_, fields, shown) => {
    const rendered = { ...note, html: "<p>Why?</p>", modified: "2024-05-01T09:00:00Z" };
    const state = { ...noNotes, notes: [rendered], pending: [{ kind: "edit", id, fields } as const] };
    expect(visibleNotes(state)).toEqual([{ ...rendered, ...shown }]);
  });

  it("that adds a summary shows it once, even if the host has already sent it under its own id", () => {
    const stored = { ...note, id: "n-summary-1", answers: summaryStep };
    const event = { kind: "saved", change: { kind: "add", note }, note: stored } as const;
    expect(updateNotes({ ...noNotes, notes: [stored] }, event).notes).toEqual([stored]);
  });

  it("waits for the previous change to the same note", async () => {
    const saved = browserNotes("page", () => {}, new MemoryStorage());
    const service = new NoteService({
      drafts: openTab(new MemoryStorage()),
      announce: () => {},
      send: async ({ change }) => {
        if (change.kind === "add") await settled();
        return { note: saved.change(change) };
      },
    });
    await Promise.all([
      service.submit({ kind: "add", note }),
      service.submit({ kind: "edit", id, fields: { done: true } }),
    ]);
    expect(saved.all()).toMatchObject([{ done: true }]);
  });

  it("is shown as text until it has been rendered, and so is stored HTML on the website", () => {
    const { service, saved } = setUp({ ...note, html: "<img>" });
    void service.submit({ kind: "edit", id, fields: { body: "<b>&amp;" } });
    expect([visibleNotes(service.state)[0]?.html, saved.all()[0]?.html]).toEqual([
      expect.stringContaining("&lt;b>&amp;amp;"),
      expect.not.stringContaining("<img"),
    ]);
  });
});

describe("sharing", () => {
  const { id } = note;
  const share = { kind: "edit", id, fields: { audience: "group" } } as const;
  const summary: Note = { ...note, answers: summaryStep, body: "First\n\nSecond", audience: "personal" };

  it("a new note is undone without deleting its text", async () => {
    const { service, saved } = setUp();
    await service.submit({ kind: "add", note: { ...note, audience: "group" } });
    await service.undo.step("Undo");
    expect(saved.all()).toMatchObject([{ body: note.body, audience: "personal" }]);
  });

  it("is never left to the host's default: a new note that names no audience is personal", async () => {
    const { service, sent } = setUp();
    await service.write({ kind: "add", note });
    expect(sent).toEqual([{ kind: "add", note: { ...note, audience: "personal" } }]);
  });

  it("names the text that the reader saw, so that the host can tell if it has changed", async () => {
    const { service, sent } = setUp(note);
    service.setAudience(note, "group");
    await settled();
    expect(sent).toEqual([{ ...share, base: { kind: "note", body: note.body } }]);
  });

  it("is withdrawn without a question, even from a note with a hidden comment", async () => {
    const shared: Note = { ...note, body: "Fine %%dull%%", audience: "group" };
    const { service, saved } = setUp(shared);
    service.setAudience(shared, "personal");
    await settled();
    expect(saved.all()).toMatchObject([{ audience: "personal" }]);
  });

  it.each<[string, Note, NoteChange, readonly string[]]>([
    ["alone", note, share, ["personal: Old"]],
    [
      "with an edit",
      note,
      { ...share, fields: { body: "New", audience: "group" } },
      ["personal: New", "personal: Old"],
    ],
    [
      "with an edit to a summary",
      summary,
      { ...share, fields: { body: "New", audience: "group" } },
      ["personal: New", "personal: Old"],
    ],
    [
      "of a new summary",
      { ...note, id: "n-other" },
      { kind: "add", note: { ...summary, body: "New", audience: "group" } },
      ["personal: New"],
    ],
  ])("%s is the first thing to be undone, and takes no text with it", async (_, before, change, expected) => {
    const { service, saved } = setUp({ ...before, body: "Old", audience: "personal" });
    await service.submit(change);
    const states = [];
    while (service.undo.can("Undo")) {
      await service.undo.step("Undo");
      const { audience, body } = saved.all().at(-1)!;
      states.push(`${audience}: ${body}`);
    }
    expect(states).toEqual(expected);
  });

  it("a question says that it is on the agenda", () => {
    const after = { ...note, kind: "question", audience: "group" } as const;
    expect(describeChange({ change: share, before: note, after }).status).toBe(
      "Question shared with the group. It is on the agenda.",
    );
  });

  it.each([
    ["a note that is now the group's", { ...note, audience: "group" }, "Note shared with the group."],
    ["a summary that is now the group's", { ...summary, audience: "group" }, "Note shared with the group."],
    ["a note that is still personal", note, "Note adjusted."],
  ] as const)("is reported for %s, even if the page had not received it", (_, after, status) => {
    expect(describeChange({ change: share, before: undefined, after }).status).toBe(status);
  });

  it("is left alone when an edit to a shared note is undone", async () => {
    const { service, saved } = setUp({ ...note, audience: "group" });
    await service.submit({ kind: "edit", id, fields: { body: "New" } });
    await service.undo.step("Undo");
    expect(saved.all()).toMatchObject([{ body: note.body, audience: "group" }]);
  });

  it.each([
    ["a summary", summary, "First section shared with the group. The others stay personal."],
    ["any other note", { ...summary, answers: undefined }, "Note shared with the group."],
  ])("%s whose end has changed says how much the group can read", (_, before, status) => {
    const after = { ...before, body: "First", audience: "group" } as const;
    expect(describeChange({ change: share, before, after }).status).toBe(status);
  });

  it("a summary is undone and redone with the id and text that it has after each move", async () => {
    const shared: Note = { ...summary, id: "n-shared", body: "First", audience: "group" };
    const sent: NoteChange[] = [];
    const service = new NoteService({
      drafts: openTab(new MemoryStorage()),
      announce: () => {},
      send: async ({ change }) => ({ note: sent.push(change) === 2 ? summary : shared }),
    });
    service.start([summary]);
    await service.submit(share);
    for (const direction of ["Undo", "Redo"] as const) await service.undo.step(direction);
    expect(sent.slice(1)).toMatchObject([
      { id: shared.id, fields: { audience: "personal" }, base: { body: shared.body } },
      { id, fields: { audience: "group" }, base: { body: summary.body } },
    ]);
  });

  it("a summary after editing it is undone and redone in two steps, each based on the text as it stands", async () => {
    const edited = { ...summary, body: "New\n\nSecond" };
    const shared: Note = { ...summary, id: "n-shared", body: "New", audience: "group" };
    const sent: NoteChange[] = [];
    const service = new NoteService({
      drafts: openTab(new MemoryStorage()),
      announce: () => {},
      send: async ({ change }) => ({ note: [edited, shared, edited, summary, edited, shared][sent.push(change) - 1] }),
    });
    service.start([summary]);
    await service.submit({ kind: "edit", id, fields: { body: edited.body } });
    await service.submit(share);
    for (const direction of ["Undo", "Undo", "Redo", "Redo"] as const) await service.undo.step(direction);
    expect(sent.slice(2)).toMatchObject([
      { id: shared.id, fields: { audience: "personal" }, base: { body: shared.body } },
      { id, fields: { body: summary.body }, base: { body: edited.body } },
      { id, fields: { body: edited.body }, base: { body: summary.body } },
      { id, fields: { audience: "group" }, base: { body: edited.body } },
    ]);
  });
});

describe("an editor that is finished", () => {
  it.each<[string, Partial<NoteDraft>, object]>([
    ["closes without saving if nothing has changed", {}, { modified: "" }],
    ["keeps its note if it was emptied", { text: " " }, { body: note.body }],
    ["saves a new kind", { kind: "todo" }, { kind: "todo" }],
    ["saves a new citation", { citation: { reading: "raft", page: "7", quotation: "" } }, { citation: { page: "7" } }],
  ])("%s", async (_, fields, expected) => {
    const { service, saved, editors, storage } = setUp(note);
    service.open(draftFromNote(note, service.locator));
    service.edit(note.id, fields);
    service.saveAll();
    await settled();
    expect([saved.all(), editors(), storage.length]).toMatchObject([[expected], [], 0]);
  });

  it.each<[string, Partial<Note>]>([
    ["a highlight", { kind: "highlight", target: { session: "", quote } }],
    ["a cited page", { citation }],
  ])("removes the text from %s, which needs none", async (_, fields) => {
    const { service, type, bodies } = setUp({ ...note, ...fields });
    service.finish(type("", draftFromNote({ ...note, ...fields }, service.locator)));
    await settled();
    expect(bodies()).toEqual([""]);
  });

  it("stays open if it holds only a quotation, and asks for the page", () => {
    for (const page of ["", " "]) {
      const { service, type, open } = setUp();
      service.edit(type(""), { citation: { ...citation, page, quotation: "terms" } });
      service.finish(blank.key);
      expect([service.state.editors[0]?.problem, open().editors()]).toEqual([expect.stringContaining("page"), [""]]);
    }
  });

  it.each<Partial<Note>>([
    { kind: "todo" },
    { citation: { ...citation, page: "8" } },
    { done: true },
    { colour: "pink" },
  ])("keeps the change %j that was made elsewhere while it was open", async (fields) => {
    const opened: Note = { ...note, kind: "question", colour: "blue", citation };
    const { service, type, saved } = setUp({ ...opened, ...fields });
    service.finish(type("New", draftFromNote(opened, service.locator)));
    await settled();
    expect(saved.all()).toMatchObject([{ body: "New", ...fields }]);
  });

  it("keeps the tick and colour of a note that was deleted meanwhile", async () => {
    const { service, type, saved } = setUp();
    service.finish(type("New", draftFromNote({ ...note, kind: "todo", done: true, colour: "pink" }, service.locator)));
    await settled();
    expect(saved.all()).toMatchObject([{ body: "New", kind: "todo", done: true, colour: "pink" }]);
  });
});

describe("Undo", () => {
  const { id } = note;

  it("does nothing before the first change, and neither does Redo", async () => {
    const { service, said, sent } = setUp(note);
    for (const direction of ["Undo", "Redo"] as const) {
      expect(service.undo.can(direction)).toBe(false);
      await service.undo.step(direction);
    }
    expect([said, sent]).toEqual([[], []]);
  });

  it("brings a note back after its deletion has been redone", async () => {
    const { service, bodies } = setUp(note);
    await service.submit({ kind: "delete", id });
    for (const direction of ["Undo", "Redo", "Undo"] as const) await service.undo.step(direction);
    expect(bodies()).toEqual([note.body]);
  });

  it("takes back a new summary, and Redo restores it", async () => {
    const { service, bodies } = setUp();
    await service.submit({ kind: "add", note: { ...note, answers: summaryStep } });
    await service.undo.step("Undo");
    expect(bodies()).toEqual([]);
    await service.undo.step("Redo");
    expect(bodies()).toEqual([note.body]);
  });

  it("says why it has failed, and still reaches an earlier deletion", async () => {
    const { service, saved, said, bodies } = setUp(note, { ...note, id: "n-2", body: "Other" });
    await service.submit({ kind: "delete", id });
    await service.submit({ kind: "edit", id: "n-2", fields: { done: true } });
    saved.change({ kind: "delete", id: "n-2" });
    await service.undo.step("Undo");
    expect(said.at(-1)).toBe("Could not undo ticking a note. This note no longer exists.");
    await service.undo.step("Undo");
    expect(bodies()).toEqual([note.body]);
  });
});

describe("Undo, pressed while saves are in flight", () => {
  const highlight = (id: string) => ({ kind: "add", note: { ...note, id, kind: "highlight", body: id } }) as const;

  /** Saves a note, and then holds back each further save until the test lets it succeed or fail. */
  async function withSlowHost() {
    const saved = browserNotes("page", () => {}, new MemoryStorage());
    const held = new Map<string, Promise<void>>();
    const service = new NoteService({
      drafts: openTab(new MemoryStorage()),
      announce: () => {},
      send: async ({ change }) => {
        if (change.kind === "add") await held.get(change.note.id);
        return { note: saved.change(change) };
      },
    });
    await service.submit({ kind: "add", note: { ...note, body: "typed" } });
    const begin = (id: string) => {
      const gate = { resolve: () => {}, reject: (_: Error) => {} };
      held.set(id, new Promise((resolve, reject) => Object.assign(gate, { resolve, reject })));
      void service.submit(highlight(id));
      return gate;
    };
    return { undo: service.undo, begin, bodies: () => saved.all().map(({ body }) => body) };
  }

  it("undoes the last action, even if its save finishes first", async () => {
    const { undo, begin, bodies } = await withSlowHost();
    const first = begin("n-first");
    const second = begin("n-second");
    const undone = undo.step("Undo");
    second.resolve();
    await settled();
    first.resolve();
    await undone;
    expect(bodies()).toEqual(["typed", "n-first"]);
  });

  it("is offered in place of Redo", async () => {
    const { undo, begin } = await withSlowHost();
    await undo.step("Undo");
    begin("n-first");
    expect([undo.can("Undo"), undo.can("Redo")]).toEqual([true, false]);
  });

  it("spares an action that has just been saved if the last one then fails, even after a stray Redo", async () => {
    const { undo, begin, bodies } = await withSlowHost();
    const first = begin("n-first");
    const second = begin("n-second");
    first.resolve();
    await settled();
    const steps = [undo.step("Redo"), undo.step("Undo")];
    second.reject(new Error("The disk is full."));
    await Promise.all(steps);
    expect(bodies()).toEqual(["typed", "n-first"]);
  });

  it("undoes nothing if the last action then fails", async () => {
    const { undo, begin, bodies } = await withSlowHost();
    const gate = begin("n-first");
    const undone = undo.step("Undo");
    gate.reject(new Error("The disk is full."));
    await undone;
    expect(bodies()).toEqual(["typed"]);
  });
});

describe("an answer", () => {
  it("becomes one note, which is found without any progress even after the question is reworded", async () => {
    const { answerTo, open, bodies, storage } = setUp();
    const answer = answerTo();
    await Promise.all([answer.edit("Because"), answer.save(), answer.save()]);
    const reworded = open().answerTo("How come?");
    expect([reworded.text, storage.length]).toEqual(["Because", 0]);
    await Promise.all([reworded.edit("Since"), reworded.save()]);
    expect(bodies()).toEqual(["Why?\n\nSince"]);
  });

  it("is found by an earlier release's link, and is never another member's", async () => {
    const { answerTo, open } = setUp(note, { ...note, id: "n-2", body: "Theirs", answers: "q1", author: "member" });
    await answerTo("Why?", note.id).markUnsure(true);
    expect(open().answerTo().note).toMatchObject({ id: note.id, kind: "question", body: note.body });
  });

  it("stays a draft if it was only restored, and becomes no note if it is blank", async () => {
    const { answerTo, open, bodies } = setUp();
    await answerTo().edit("Because");
    const restored = open().answerTo();
    await restored.saveIfTyped();
    expect([bodies(), restored.text]).toEqual([[], "Because"]);
    await restored.edit(" ");
    await restored.saveIfTyped();
    expect([bodies(), restored.isDraft]).toEqual([[], false]);
  });

  it.each([
    ["", []],
    ["Because", ["Why?\n\nBecause"]],
  ])("%j is deleted with its mark only if it says nothing", async (text, left) => {
    const { answerTo, bodies } = setUp();
    const answer = answerTo();
    await Promise.all([answer.edit(text), answer.save(), answer.markUnsure(true), answer.markUnsure(false)]);
    expect(bodies()).toEqual(left);
  });

  it("can be emptied, and its earlier text does not come back", async () => {
    const { answerTo, bodies } = setUp({ ...note, answers: "q1" });
    const answer = answerTo();
    await answer.edit("");
    expect(answer.text).toBe("");
    await answer.saveIfTyped();
    expect(bodies()).toEqual(["Why?"]);
  });

  it("remains a draft if saving fails", async () => {
    const { answerTo, open, disk } = setUp();
    disk.setFull(true);
    await answerTo().edit("Because");
    await expect(answerTo().save()).rejects.toThrow("full");
    expect(open().answerTo().text).toBe("Because");
  });

  it("keeps what is typed during a save", async () => {
    const { answerTo, service, bodies } = setUp();
    const answer = answerTo();
    await answer.edit("Be");
    const stop = service.subscribe(() => void answer.edit("Because"));
    await answer.save();
    stop();
    await answer.save();
    expect(bodies()).toEqual(["Why?\n\nBecause"]);
  });

  it("keeps an answer that another tab has saved meanwhile", async () => {
    const { answerTo, service, saved, bodies } = setUp();
    await answerTo().edit("Mi");
    saved.change({ kind: "add", note: { ...note, answers: "q1" } });
    service.receive(saved.all());
    await answerTo().edit("Mine");
    await answerTo().save();
    expect(bodies()).toEqual(["Why?\n\nMine\n\nOld"]);
  });
});
