// Typed minutes are never lost, whether to a save in flight, an outside edit, a failure or a reload.
import { expect, it } from "vitest";
import { mayBeMinutes, readMinutes } from "#reading/minutes/minutes";
import { writeMinutes } from "#reading/minutes/write-minutes";
import type { NoteContent } from "#reading/model/note";
import { MinutesStore } from "#programs/webview/meeting/minutes-store";
import { MemoryStorage, openTab, settled } from "../notes/memory-storage";

const question = { id: "s4.members.1", text: "Why?" };

function setUp() {
  const disk = { source: "", isFull: false, journal: new MemoryStorage(), whileSaving: (): void => {} };
  const notes: NoteContent[] = [];
  const shown = () => (mayBeMinutes(disk.source) ? readMinutes(disk.source, [question]) : undefined);
  const open = (): MinutesStore =>
    new MinutesStore(shown() ?? {}, {
      drafts: openTab(disk.journal),
      save: async (changes) => {
        if (disk.isFull) throw new Error("The disk is full.");
        disk.source = changes.reduce(writeMinutes, disk.source);
        disk.whileSaving();
        return shown();
      },
      addNote: (note) => void notes.push(note),
      onChange: () => {},
    });
  return { disk, notes, open, store: open() };
}

it("leaves the field as it was typed after saving it", async () => {
  const { disk, store } = setUp();
  store.edit(question, { text: "# Big\n- a\n" });
  await store.sync();
  expect([store.entry(question.id).text, store.status.kind, Object.keys(disk.journal)]).toEqual([
    "# Big\n- a\n",
    "saved",
    [],
  ]);
});

it("merges an outside edit with what was typed during the save", async () => {
  const { disk, store } = setUp();
  await store.sync();
  store.edit(question, { text: "- a" });
  await store.sync();
  disk.source += "- theirs\n";
  store.edit(question, { text: "- a\n- b" });
  disk.whileSaving = () => store.edit(question, { text: "- a\n- bc" });
  await store.sync();
  disk.whileSaving = () => {};
  await store.sync();
  expect(readMinutes(disk.source, [question])[question.id]?.text).toBe("- a\n- bc\n- theirs");
});

it("reports a failure, and saves the text after a reload", async () => {
  const { disk, store, open } = setUp();
  disk.isFull = true;
  store.edit(question, { text: "- a" });
  await store.sync();
  expect(store.status).toEqual({ kind: "failed", reason: "Not saved. The disk is full." });
  disk.isFull = false;
  await open().sync();
  expect(disk.source).toContain("- a");
});

it("makes a whole note of a draft with a mark, which an earlier release may have left", async () => {
  const { disk, notes, open } = setUp();
  const text = "- a\n- warn the chair %%soon%%";
  const base = { text: "", answered: false };
  await openTab(disk.journal).put({ type: "minutes", key: question.id, question, text, answered: false, base });
  const store = open();
  await store.sync();
  await settled();
  expect(notes.map(({ body }) => body)).toEqual([`${text}\n\nFrom the meeting, on “Why?”\n\n#private`]);
  expect([store.entry(question.id).text, disk.source, Object.keys(disk.journal)]).toEqual(["", "", []]);
});

it("beside stored minutes with a mark, saves and shows only what is typed, until the mark is gone", async () => {
  const { disk, open } = setUp();
  disk.source = `## Minutes\n\n### Why?\n\n- old\n- older #private\n`;
  const store = open();
  for (const text of ["- a slip", "- a", "- a\n- b"]) {
    store.edit(question, { text });
    await store.sync();
  }
  const reloaded = open();
  await reloaded.sync();
  const lines = (text = "") => text.split("\n").toSorted();
  expect([reloaded.entry(question.id).text, reloaded.status.kind]).toEqual(["- a\n- b", "saved"]);
  expect(lines(readMinutes(disk.source, [question])[question.id]?.text)).toEqual([
    "- a",
    "- b",
    "- old",
    "- older #private",
  ]);
  disk.source = disk.source.replace("- older #private\n", "");
  await reloaded.sync();
  await settled();
  expect([lines(reloaded.entry(question.id).text), Object.keys(disk.journal)]).toEqual([["- a", "- b", "- old"], []]);
});

it("stops showing stored minutes once one of their lines is marked", async () => {
  const { disk, store } = setUp();
  store.edit(question, { text: "- a" });
  await store.sync();
  disk.source = disk.source.replace("- a", "- a #private");
  await store.sync();
  expect([store.entry(question.id).text, disk.source.includes("- a #private")]).toEqual(["", true]);
});

it.each([{ answered: false }, { text: "" }])("saves %j alone, even if the page closes first", async (change) => {
  const { disk, store, open } = setUp();
  store.edit(question, { text: "- a", answered: true });
  await store.sync();
  store.edit(question, change);
  open();
  await settled();
  expect(readMinutes(disk.source, [question])[question.id]).toEqual({ text: "- a", answered: true, ...change });
});

it("removes minutes that were erased while they were being saved", async () => {
  const { disk, store } = setUp();
  await store.sync();
  store.edit(question, { text: "- a slip" });
  disk.whileSaving = () => store.edit(question, { text: "" });
  await store.sync();
  disk.whileSaving = () => {};
  await store.sync();
  expect([store.entry(question.id).text, disk.source.includes("slip")]).toEqual(["", false]);
});

it("without a file, says when the draft is not stored", async () => {
  const store = new MinutesStore(
    {},
    { drafts: openTab(undefined), save: undefined, addNote: () => {}, onChange: () => {} },
  );
  store.edit(question, { text: "- a" });
  await settled();
  expect(store.status.kind).toBe("failed");
});
