// Version 0.9 wrote reading-progress.json, in which "ch. 1-2" and "ch. 12" share a record.
import { readFileSync } from "node:fs";
import { beforeEach, expect, it } from "vitest";
import { PaperProgress } from "#programs/host/library/paper-progress";
import { parseDocument } from "#programs/host/library/progress-document";
import { MemoryStore } from "../host/fixtures/memory-store";
import { week, weeks } from "./chapter-weeks";

const { records } = parseDocument(readFileSync(new URL("reading-progress.json", import.meta.url), "utf8"))!;
let person: MemoryStore;
let progress: PaperProgress;

beforeEach(async () => {
  person = new MemoryStore();
  for (const [key, record] of Object.entries(records)) await person.update(key, record);
  progress = new PaperProgress({ person, folder: new MemoryStore(), folderId: "club" });
});

const answers = { "check:first": "note-1", "check:second": "note-2" };

it.each([weeks.range, week(1, "Memory, ch. 1-2", "moved")])("leaves the plan with its own week, $uri", (entry) => {
  expect(progress.pathIn(entry)).toMatchObject({
    at: "read:book/2.1",
    done: ["read:book/1", "check:first", "check:second"],
    notes: answers,
    plans: { book: [{}, { number: "1" }, { number: "2.1" }] },
  });
});

it("gives the other week only the answers, and nothing if it was never opened", () => {
  expect(progress.pathIn(weeks.twelve)).toEqual({
    isOpen: false,
    done: ["check:first", "check:second"],
    notes: answers,
  });
  expect(progress.pathIn(week(9, "Memory, ch. 12"))).toEqual({ isOpen: false, done: [] });
});

it("keeps the ticks of a misread range or list, but not its plan", () => {
  expect(progress.pathIn(weeks.spaced)).toEqual({ isOpen: false, at: "read:book/4.2", done: ["read:book/4.1"] });
  expect(progress.pathIn(weeks.list)).toEqual({ isOpen: false, at: "read:book/5.1", done: ["read:book/2.1"] });
});

it("keeps the weeks apart from then on, and the shared record as it was", async () => {
  const before = progress.pathIn(weeks.range);
  await progress.change(weeks.twelve, [
    { field: "done", key: "check:first", value: undefined },
    { field: "done", key: "read:book/12.1", value: true },
  ]);
  expect(progress.pathIn(weeks.twelve).done).toEqual(["check:second", "read:book/12.1"]);
  expect(progress.pathIn(weeks.range)).toEqual(before);
  expect(person.get("idsrg.paper title:memorych12")).toEqual(records["idsrg.paper title:memorych12"]);
});

it("keeps a plan whose sections count from 1 in each chapter", async () => {
  await person.update("idsrg.paper title:memorych7", records["idsrg.paper title:memorych12"]);
  expect(progress.pathIn(week(7, "Memory, ch. 7"))).toEqual(progress.pathIn(weeks.range));
});

it("keeps progress when the folder moves and the season names its book", async () => {
  await progress.change(weeks.unnamed, [{ field: "done", key: "read:book/1.2", value: true }]);
  const moved = week(5, "Chapter 1: Introduction", "moved", "id: book\nbook: Shops");
  expect(progress.pathIn(moved)).toEqual(progress.pathIn(weeks.unnamed));
});

it("keeps two seasons' introductions apart", async () => {
  await progress.change(weeks.unnamed, [{ field: "done", key: "read:book/1.2", value: true }]);
  expect(progress.pathIn(weeks.unnamed).done).toEqual(["read:book/1.1", "read:book/1.2"]);
  expect(progress.pathIn(week(5, "Chapter 1: Introduction", "other", "id: other")).done).not.toContain("read:book/1.2");
});

it("stores a chapter under a key that must not change with the interface's wording", async () => {
  await progress.change(weeks.list, [{ field: "done", key: "read:book/5.1", value: true }]);
  expect(person.keys()).toContain("idsrg.paper title:memorych2and5 Chapters 2 and 5 of memory");
});

it("keeps progress when a chapter's title is wholly reworded", async () => {
  await progress.change(week(8, "Chapter 8: Logs"), [{ field: "done", key: "read:book/8.1", value: true }]);
  expect(progress.pathIn(week(8, "Ch. 8: Write-ahead storage")).done).toEqual(["read:book/8.1"]);
  expect(progress.pathIn(week(8, "Ch. 9: Write-ahead storage")).done).toEqual([]);
});
