// The rules by which a change keeps or discards a note's text, in the notes files and on the website alike.
import { describe, expect, it } from "vitest";
import { allSessions } from "#programs/host/library/catalogue";
import { inverseChange, type NoteChange } from "#reading/notes/note-change";
import { readAnnotations, writeAnnotations } from "#reading/notes/notes-annotations";
import { publicNotes } from "#reading/publishing/public-notes";
import { noNotes, visibleNotes } from "#programs/webview/notes/notes-state";
import { addNotes, browserNotes } from "#programs/webview/site/browser-notes";
import type { Note, NoteTarget } from "#programs/wire/note";
import { shippedCatalogue } from "../../host/fixtures/shipped-catalogue";
import { MemoryStorage } from "./memory-storage";
import { NotesFiles } from "./notes-files";

const entry = allSessions(shippedCatalogue())[0]!;
const id = "n-1";
const target = { session: entry.session.id };
const passage = (start: number, end: number): NoteTarget => ({
  ...target,
  quote: { exact: "abcdefghij".slice(start, end), prefix: "", suffix: "", start },
});
const note: Note = {
  id,
  kind: "todo",
  done: false,
  colour: "green",
  target: passage(4, 8),
  body: "A",
  answers: "check:why",
  created: "",
  modified: "",
};
const add: NoteChange = { kind: "add", note };
const edit = (body: string, base = "A"): NoteChange => ({
  kind: "edit",
  id,
  fields: { body },
  base: { kind: "todo", body: base },
});
const remove: NoteChange = { kind: "delete", id, seenBody: "A" };
const content = (notes: readonly Note[]) => notes.map(({ html: _, created: __, modified: ___, ...rest }) => rest);

interface Home {
  readonly all: () => readonly Note[];
  readonly change: (change: NoteChange) => Promise<unknown>;
}

function inFiles(): Home {
  const files = new NotesFiles(entry.session);
  return { all: () => files.all(), change: (change) => files.change(entry, change) };
}

/** Each change comes from a tab of its own. */
function onWebsite(storage = new MemoryStorage()): Home {
  const tab = () => browserNotes("page", () => {}, storage);
  return { all: tab().all, change: async (change) => tab().change(change) };
}

describe.each([
  ["the notes files", inFiles],
  ["the website", onWebsite],
])("in %s", (_, open) => {
  it.each([
    ["concurrent additions are merged", [edit("A\n\nC"), edit("A\n\nB")], "A\n\nB\n\nC"],
    ["concurrent rewordings are both kept", [edit("C"), edit("B")], "B\n\nC"],
    ["an edit that changes nothing keeps a later one", [edit("B"), edit("A")], "B"],
    ["a resent addition keeps a later edit", [edit("B"), add], "B"],
    ["undoing an edit keeps later text", [edit("B"), edit("B\n\nC", "B"), inverseChange(edit("B"), note)], "A\n\nC"],
  ])("%s", async (__, changes, body) => {
    const home = open();
    for (const change of [add, ...changes]) await home.change(change);
    expect(home.all()).toMatchObject([{ body, answers: "check:why" }]);
  });

  it.each([
    ["deleting text that the user has not seen", remove, "changed elsewhere"],
    ["undoing an addition that has been edited since", inverseChange(add, undefined), "changed elsewhere"],
    ["emptying a note", edit("", "B"), "empty"],
    ["editing a note that is gone", { ...edit("C"), id: "n-gone" }, "no longer exists"],
  ])("%s is refused", async (__, change, reason) => {
    const home = open();
    for (const each of [add, edit("B")]) await home.change(each);
    await expect(home.change(change)).rejects.toThrow(reason);
    expect(home.all()).toMatchObject([{ body: "B" }]);
  });

  it.each<[string, NoteChange]>([
    ["a new note", { kind: "add", note: { ...note, id: "n-2" } }],
    ["an edit", edit("B")],
    ["a tick", { kind: "edit", id, fields: { done: true } }],
    ["a colour", { kind: "edit", id, fields: { colour: "pink" } }],
    ["a reattachment", { kind: "edit", id, fields: { target: passage(0, 3) } }],
    ["a deletion", remove],
  ])("%s is shown as it will be saved, can be resent, and can be undone", async (__, change) => {
    const home = open();
    await home.change(add);
    const shown = content(visibleNotes({ ...noNotes, notes: home.all(), pending: [change] }));
    expect(shown).not.toEqual(content([note]));
    for (const each of [change, change]) await home.change(each);
    expect(content(home.all())).toEqual(shown);
    await home.change(inverseChange(change, note));
    expect(content(home.all())).toEqual(content([note]));
  });
});

it.each(['[null,{"id":"n-9","kind":"sketch"}]', '[{"body":"a torn sketch'])(
  "the website preserves %s beside new notes",
  async (text) => {
    const storage = new MemoryStorage({ "idsrg page notes": text });
    await onWebsite(storage).change(add);
    expect([onWebsite(storage).all().length, storage.getItem("idsrg page notes")]).toEqual([
      1,
      expect.stringContaining("sketch"),
    ]);
  },
);

it("the website imports all of the notes or none, and each only once", () => {
  const store = browserNotes("page", () => {}, new MemoryStorage());
  const empty = { ...note, id: "n-2", body: "" };
  expect(() => addNotes(store, [note, empty])).toThrow("empty");
  expect(store.all()).toEqual([]);
  expect([addNotes(store, [note]), addNotes(store, [note, { ...empty, body: "B" }])]).toEqual([1, 1]);
  expect(store.all().map(({ body }) => body)).toEqual(["A", "B"]);
});

it("an exported answer still names its question", () => {
  const exported = writeAnnotations(entry.session, publicNotes([note]), { season: entry.season.id, member: "" });
  expect(JSON.stringify(readAnnotations(exported, ""))).toContain('"answers":"check:why"');
});
