// Which session stores a note, when a group's session and a standalone PDF are on the same paper.
import { expect, it } from "vitest";
import type { SeasonEntry, SessionEntry, SessionOrigin } from "../../../src/host/library/catalogue";
import { Drafts, draftScope } from "../../../src/host/notes/drafts";
import { GatheredNotes } from "../../../src/host/notes/gathered-notes";
import { saveUnfinishedNotes } from "../../../src/host/notes/unfinished-notes";
import type { Note } from "../../../src/reading/notes/note";
import { type AddedNote, changedNoteId, inverseChange } from "../../../src/reading/notes/note-change";
import { MemoryFolder } from "../drafts/memory-storage";
import { parse, sessionText } from "../reading/session/session-text";

function entryOf(id: string, origin: SessionOrigin): SessionEntry {
  const readings = `[{ id: ${id}, role: primary, kind: paper, title: The Part-Time Parliament }]`;
  const { session } = parse(sessionText({ id, readings }, ""));
  return { uri: id, origin, session, season: { title: "Spring" }, renderNote: ({ body }) => body } as SessionEntry;
}

const group = entryOf("group", "workspace");
const pdf = entryOf("pdf", "pdf");
const sessions: readonly SessionEntry[] = [group, pdf];
const library = {
  everywhere: async () => sessions,
  openable: async () => sessions,
  annotatable: async () => [{ sessions } as SeasonEntry],
};
const note: AddedNote = {
  id: "n-1",
  kind: "note",
  done: false,
  body: "Mine",
  target: { session: "pdf", section: "section-notes" },
  citation: { reading: "pdf", page: "1", quotation: "" },
};

/** Each session has one file. */
function memoryNotes() {
  const stored = new Map(sessions.map((entry) => [entry, new Map<string, Note>()]));
  const notesOf = async (entry: SessionEntry): Promise<Note[]> => [...stored.get(entry)!.values()];
  const store: ConstructorParameters<typeof GatheredNotes>[0] = {
    filesOf: async (entry) => [{ notes: await notesOf(entry) } as never],
    destinationOf: () => ({}) as never,
    personalFilesOf: () => ({}) as never,
    prepare: async (entry) => entry,
    change: async (entry, _files, change) => {
      if (change.kind === "add") stored.get(entry)!.set(change.note.id, { ...change.note, created: "", modified: "" });
      if (change.kind === "delete") stored.get(entry)!.delete(change.id);
      return stored.get(entry)!.get(changedNoteId(change));
    },
    reportTroubles: async () => {},
    pictureFolderOf: () => expect.unreachable(),
    addAll: () => expect.unreachable(),
    locate: () => expect.unreachable(),
  };
  const add = (entry: SessionEntry, added: AddedNote) => store.change(entry, {} as never, { kind: "add", note: added });
  return { ...store, notesOf, add };
}

it("keeps a personal note out of the group's files when its deletion is undone there", async () => {
  const store = memoryNotes();
  await store.add(pdf, note);
  const gathered = new GatheredNotes(store, library);
  const deletion = { kind: "delete", id: note.id } as const;
  const undo = inverseChange(deletion, (await gathered.all(group))[0]);
  await gathered.change(group, deletion);
  expect(await store.notesOf(pdf)).toEqual([]);
  await gathered.change(group, undo);
  expect(await store.notesOf(group)).toEqual([]);
  expect(await store.notesOf(pdf)).toMatchObject([note]);
});

it("does not store a PDF's note twice when it is resent after a restart", async () => {
  const store = memoryNotes();
  const notesOn = (reading: string | undefined) => new GatheredNotes(store, library, reading);
  const drafts = new Drafts(new MemoryFolder(), "", Promise.resolve([]));
  const draft = { type: "change", key: "k", change: { kind: "add", note } } as const;
  await drafts.keep(pdf.uri, draftScope("pdf", 1), { id: "r", at: 0, replaces: [], draft });
  await notesOn("pdf").change(pdf, draft.change);
  await saveUnfinishedNotes(drafts, notesOn, library, { warn: expect.unreachable });
  expect(await Promise.all(sessions.map(store.notesOf))).toMatchObject([[{ id: note.id }], []]);
});

it.each([
  ["an identical copy", "Mine", []],
  ["no copy that says something else", "Mine, and more", ["Mine, and more"]],
])("deleting a note deletes %s", async (_, body, left) => {
  const store = memoryNotes();
  await store.add(pdf, { ...note, body });
  await store.add(group, note);
  const gathered = new GatheredNotes(store, library);
  await gathered.change(group, { kind: "delete", id: note.id, seenBody: note.body });
  expect((await gathered.all(group)).map((each) => each.body)).toEqual(left);
});

it("deletes no copy if the note has changed since the reader saw it", async () => {
  const store = memoryNotes();
  await store.add(pdf, note);
  await store.add(group, { ...note, body: "Mine, and more" });
  await new GatheredNotes(store, library).change(group, { kind: "delete", id: note.id, seenBody: note.body });
  expect(await store.notesOf(pdf)).toHaveLength(1);
});

it("keeps a note whose copy cannot be deleted", async () => {
  const store = memoryNotes();
  for (const entry of sessions) await store.add(entry, note);
  const change: typeof store.change = (entry, ...rest) =>
    entry === pdf ? Promise.reject(new Error("read-only")) : store.change(entry, ...rest);
  const deletion = new GatheredNotes({ ...store, change }, library).change(group, { kind: "delete", id: note.id });
  await expect(deletion).rejects.toThrow("read-only");
  expect(await store.notesOf(group)).toHaveLength(1);
});

it("says where a gathered note was written", async () => {
  const store = memoryNotes();
  await store.add(pdf, note);
  const origins = sessions.map(async (page) => (await new GatheredNotes(store, library).all(page))[0]?.origin);
  expect(await Promise.all(origins)).toEqual(["my papers", undefined]);
});

it("continues a half-written answer in any session on its paper", async () => {
  const drafts = new Drafts(new MemoryFolder(), "", Promise.resolve([]));
  const draft = { type: "answer", key: "read:pdf/2", text: "Half", base: "" } as const;
  await drafts.keep(pdf.uri, "", { id: "a", at: 0, replaces: [], draft });
  await drafts.keep(pdf.uri, "", {
    id: "b",
    at: 0,
    replaces: [],
    draft: { type: "question", key: "ask ", text: "Why" },
  });
  expect(await new GatheredNotes(memoryNotes(), library).drafts(group, drafts)).toMatchObject([
    { id: "a", draft: { key: "read:group/2", text: "Half" } },
  ]);
});
