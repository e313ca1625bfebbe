// The extension's copy of the drafts, which all windows share.
import { expect, it } from "vitest";
import { Drafts, draftScope } from "#programs/host/notes/drafts";
import { saveUnfinishedNotes } from "#programs/host/notes/unfinished-notes";
import type { Draft, DraftRecord } from "#programs/wire/drafts/draft";
import { MemoryFolder } from "../../webview/notes/memory-storage";
import { NotesFiles } from "../../webview/notes/notes-files";
import { harbourEntry } from "../fixtures/harbour-notes";

const note = (key = "session"): Draft => ({ type: "note", key, kind: "note", target: { session: "" }, text: "Half" });
const record = (id: string, replaces: string[] = [], draft = note()): DraftRecord => ({ id, at: 0, replaces, draft });
const windowOn = (folder: MemoryFolder, workspace = "w"): Drafts => new Drafts(folder, workspace, Promise.resolve([]));
const ids = async (records: Promise<readonly DraftRecord[]>): Promise<string[]> => (await records).map(({ id }) => id);

it("keeps the drafts of each session, paper and window apart, in one file each", async () => {
  const folder = new MemoryFolder();
  const one = windowOn(folder);
  const other = windowOn(folder);
  await one.keep("s", "", record("first"));
  await other.keep("s", "", record("theirs"));
  await one.keep("s", "lamport", record("paper"));
  await one.keep("t", "", record("elsewhere"));
  await one.keep("s", "", record("second", ["first"]));
  expect(await ids(windowOn(folder).of("s"))).toEqual(["theirs", "second"]);
  expect(await ids(windowOn(folder).of("s", "lamport"))).toEqual(["paper"]);
  expect(folder.files.size).toBe(4);
});

it("skips and preserves files that it cannot read", async () => {
  const folder = new MemoryFolder();
  folder.files.set("torn.json", '{"id":').set("newer.json", '{"id":"newer","draft":{"type":"sketch"}}');
  await windowOn(folder).keep("s", "", record("good"));
  expect([await ids(windowOn(folder).of("s")), folder.files.size]).toEqual([["good"], 3]);
});

it("keeps the previous version when a write fails, and retries with the next write", async () => {
  const folder = new MemoryFolder();
  const drafts = windowOn(folder);
  await drafts.keep("s", "", record("first"));
  folder.isFull = true;
  await expect(drafts.keep("s", "", record("second", ["first"]))).rejects.toThrow("The disk is full.");
  expect([await ids(windowOn(folder).of("s")), await ids(drafts.of("s"))]).toEqual([["first"], ["second"]]);
  folder.isFull = false;
  await drafts.keep("t", "", record("other"));
  expect(await ids(windowOn(folder).of("s"))).toEqual(["second"]);
});

it("keeps a stored record if writing it a second time fails", async () => {
  const folder = new MemoryFolder();
  await windowOn(folder).keep("s", "", record("first"));
  folder.isFull = true;
  await expect(windowOn(folder).keep("s", "", record("first"))).rejects.toThrow("The disk is full.");
  expect([await ids(windowOn(folder).of("s")), folder.files.size]).toEqual([["first"], 1]);
});

it("shows answers in every workspace, and other drafts only in their own", async () => {
  const folder = new MemoryFolder();
  await windowOn(folder).keep("s", "", record("note"));
  await windowOn(folder).keep("s", "", record("answer", [], { type: "answer", key: "q", text: "Half", base: "" }));
  expect(await ids(windowOn(folder, "another").of("s"))).toEqual(["answer"]);
});

it("gives the drafts of a paper's closed view to the next view that loads, but not those of an open one", async () => {
  const drafts = windowOn(new MemoryFolder());
  const first = draftScope("lamport", 0);
  const second = draftScope("lamport", 1);
  const third = draftScope("lamport", 2);
  await drafts.keep("s", first, record("first", [], note("a")));
  await drafts.keep("s", second, record("same-passage", [], note("a")));
  await drafts.keep("s", second, record("second", [], note("b")));
  await drafts.keep("s", third, record("third", [], note("c")));
  await drafts.keep("s", "lamport-clocks", record("another-paper", [], note("d")));
  expect(await ids(drafts.of("s", first, [first, third]))).toEqual(["first", "second"]);
});

it("moves drafts to the session that is created from their paper", async () => {
  const drafts = windowOn(new MemoryFolder());
  await drafts.keep("another", "", record("theirs"));
  await drafts.keep("paper", "", record("first"));
  await drafts.move("paper", "s");
  expect(await drafts.all()).toMatchObject([{ session: "another" }, { session: "s", draft: note() }]);
});

it("completes interrupted saves without opening their page, and keeps those that fail", async () => {
  const { uri, session } = harbourEntry;
  const drafts = windowOn(new MemoryFolder());
  const files = new NotesFiles(session);
  const changes = [
    { kind: "add", note: { id: "n-1", kind: "todo", done: false, target: { session: "" }, body: "Sent" } },
    { kind: "edit", id: "n-1", fields: { done: true } },
    { kind: "edit", id: "n-gone", fields: { body: "Edited" } },
  ] as const;
  await drafts.keep(uri, "", record("open"));
  for (const [at, change] of changes.entries())
    await drafts.keep(uri, "", record(`change-${at}`, [], { type: "change", key: String(at), change }));
  const warnings: string[] = [];
  const log = { warn: (line: string) => void warnings.push(line) };
  await saveUnfinishedNotes(drafts, () => files, { openable: async () => [harbourEntry] }, log);
  expect(warnings).toEqual([expect.stringContaining("A note could not be written")]);
  expect(files.all()).toMatchObject([{ id: "n-1", body: "Sent", done: true }]);
  expect(await ids(drafts.of(uri))).toEqual(["open", "change-2"]);
});

it("sends an interrupted save to its own session and paper, and keeps one whose session is not open", async () => {
  const drafts = windowOn(new MemoryFolder());
  const pages = [
    ["s", ""],
    ["closed", ""],
    ["t", draftScope("lamport", 12)],
  ] as const;
  for (const [session, scope] of pages)
    await drafts.keep(
      session,
      scope,
      record(session, [], { type: "change", key: "", change: { kind: "delete", id: "n-1" } }),
    );
  const saves: unknown[] = [];
  await saveUnfinishedNotes(
    drafts,
    (reading) => ({ change: async (entry) => void saves.push([entry, reading]) }),
    { openable: async () => ["s", "t"].map((uri) => ({ ...harbourEntry, uri })) },
    { warn: () => {} },
  );
  expect(saves).toMatchObject([
    [{ uri: "s" }, undefined],
    [{ uri: "t" }, "lamport"],
  ]);
  expect(await ids(drafts.all())).toEqual(["closed"]);
});

it("gives a paper's first view the drafts that were stored before views were numbered", async () => {
  const drafts = windowOn(new MemoryFolder());
  await drafts.keep("s", "lamport", record("earlier"));
  await drafts.keep("s", draftScope("lamport", 0), record("later"));
  expect(await ids(drafts.of("s", draftScope("lamport", 0)))).toEqual(["earlier", "later"]);
});
