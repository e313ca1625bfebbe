// Drafts in the formats of earlier releases still open. released.json was written by the code of commit 4a5eeb88.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { Drafts } from "#programs/host/notes/drafts";
import { releasedHostDrafts } from "#programs/migrations/host-drafts";
import { recoverAllDrafts } from "#programs/webview/notes/compat/recover-drafts";
import { DraftJournal } from "#programs/webview/platform/draft-journal";
import { MemoryFolder, MemoryStorage, openTab } from "../webview/notes/memory-storage";

const released = JSON.parse(readFileSync(new URL("released.json", import.meta.url), "utf8")) as {
  readonly localStorage: Readonly<Record<string, string>>;
  readonly state: string;
  readonly file: string;
};
const state = JSON.parse(released.state) as Readonly<Record<string, unknown>>;
const session = "file:///raft.md";
const hostWith = (memory: typeof state, file: string | undefined, folder = new MemoryFolder()): Drafts =>
  new Drafts(folder, "w", Promise.resolve(releasedHostDrafts("w", (key) => memory[key], file && JSON.parse(file))));

it("opens a browser's note drafts, minutes and added questions", () => {
  const tab = openTab(new MemoryStorage(released.localStorage));
  expect(tab.all("note").map(({ text }) => text)).toEqual(["Half a note", "Untouched"]);
  expect(tab.all("point")).toMatchObject([{ key: "draft-0", text: "Why five?" }]);
  expect(tab.all("minutes")).toMatchObject([
    { key: "raft.1", text: "First minutes", answered: true },
    { key: "draft-0", text: "Second minutes" },
  ]);
});

it("does not bring back a draft that was changed or discarded, and leaves the original alone", async () => {
  const storage = new MemoryStorage(released.localStorage);
  const tab = openTab(storage);
  for (const draft of tab.all("note")) tab.discard(draft);
  for (const text of ["Rewr", "Rewritten"]) await tab.put({ ...tab.get("minutes", "raft.1")!, text });
  expect([openTab(storage).all("note"), openTab(storage).get("minutes", "raft.1")?.text]).toEqual([[], "Rewritten"]);
  expect({ ...storage }).toMatchObject(released.localStorage);
});

it("reads the entries beside a damaged one", async () => {
  const key = "idsrg /raft.html meeting minutes";
  const storage = new MemoryStorage({ [key]: released.localStorage[key]!.replace('"First minutes"', "7") });
  expect(openTab(storage).all("minutes")).toMatchObject([{ text: "Second minutes" }]);
  expect(await hostWith({}, released.file.replace('"drafts":[', "$&null,").replace('"Hal"', "7")).all()).toHaveLength(
    9,
  );
});

it.each([
  ["state", state, undefined],
  ["file", {}, released.file],
  ["state and file", { ...state, "idsrg.draftsAt": Number.MAX_VALUE }, released.file],
])("opens the drafts and pending changes in the extension's %s", async (_, memory, file) => {
  const draftsOf = async (scope: string) => (await hostWith(memory, file).of(session, scope)).map(({ draft }) => draft);
  expect(await draftsOf("")).toMatchObject([
    { type: "note", text: "Hal" },
    { change: { kind: "add", note: { id: "n-2", body: "Submitted" } }, editor: { text: "Submitted" } },
    { change: { id: "n-1", fields: { body: "After" }, base: { body: "Before" } }, editor: { text: "After" } },
    { change: { fields: { done: true } } },
    { change: { fields: { colour: "pink" } } },
    { change: { fields: { target: { quote: { exact: "terms" } } } } },
    { change: { kind: "delete", seenBody: "Before" } },
  ]);
  expect(await draftsOf("raft")).toMatchObject([
    { change: { note: { id: "n-3", kind: "highlight", citation: { page: "3" } } } },
    { change: { fields: { citation: { page: "3" } } } },
    { type: "note", text: "Uncited" },
  ]);
});

it.each([
  [1, "From the file"],
  [Number.MAX_VALUE, "Hal"],
])("takes the newer of state and file, if the state was written at %d", async (at, text) => {
  const host = hostWith({ ...state, "idsrg.draftsAt": at }, released.file.replace("Hal", "From the file"));
  expect(openTab(undefined, {}, await host.of(session)).all("note")).toMatchObject([{ text }]);
});

it("does not bring back a change that the extension has saved", async () => {
  const folder = new MemoryFolder();
  const host = hostWith(state, released.file, folder);
  await host.settle((await host.all()).map(({ id }) => id));
  expect(await hostWith(state, released.file, folder).all()).toEqual([]);
});

it("keeps hidden the drafts that version 0.4 had replaced, even once their tombstones are gone", async () => {
  const folder = new MemoryFolder();
  const [first, ...others] = await hostWith(state, undefined).all();
  const tombstone = { ...first, replaces: [first!.id], draft: undefined };
  await folder.write(`${first!.id}.json`, JSON.stringify(tombstone));
  await hostWith(state, undefined, folder).settle([first!.id]);
  expect(folder.files.has(`${first!.id}.json`)).toBe(false);
  expect(await hostWith(state, undefined, folder).all()).toEqual(others);
});

it("shows the drafts while storage is full, and migrates them when there is room", async () => {
  const folder = new MemoryFolder();
  const storage = new MemoryStorage(released.localStorage);
  const counts = [];
  for (const isFull of [true, false]) {
    folder.isFull = isFull;
    storage.setFull(isFull);
    counts.push([(await hostWith(state, undefined, folder).all()).length, openTab(storage).state.drafts.length]);
  }
  expect(counts[0]).toEqual(counts[1]);
  expect(await hostWith({}, undefined, folder).all()).toHaveLength(counts[0]![0]!);
});

it("prefers a page's journal to the extension's copy, and keeps the journal's draft on the next visit", async () => {
  const host = hostWith(state, undefined);
  const [{ draft } = expect.fail()] = await host.of(session);
  const storage = new MemoryStorage({ "idsrg.drafts p 1": JSON.stringify({ drafts: [{ ...draft, text: "Half" }] }) });
  const send = (record: Parameters<Drafts["keep"]>[2]) => host.keep(session, "", record);
  for (let visit = 0; visit < 2; visit++) {
    new DraftJournal({ storage, page: "p", isOnPaper: false, send }).recover(await host.of(session));
    expect(openTab(undefined, {}, await host.of(session)).all("note")).toMatchObject([{ text: "Half" }]);
  }
});

it.each([
  [undefined, "a note on the text", { target: { session: "", point: "p1" } }],
  ["tides", "a draft, because it has no citation yet", undefined],
])("on the paper %s, a panel's unfinished save returns as %s", (paper, _, note) => {
  const storage = new MemoryStorage();
  const journalOf = (page: string) => new DraftJournal({ storage, page, isOnPaper: !!paper, send: undefined });
  const saving = { key: "k", kind: "note", text: "Half", target: { session: "", point: "p1" }, saving: "n-1" };
  const records = recoverAllDrafts({ journal: journalOf("page"), journalOf, paper, hasHost: true }, [], [saving]);
  expect(records).toMatchObject([{ draft: note ? { change: { kind: "add", note } } : { type: "note", text: "Half" } }]);
});

it("a paper's page takes over the journal of the tab that the paper once had", async () => {
  const storage = new MemoryStorage();
  const journalOf = (page: string) => new DraftJournal({ storage, page, isOnPaper: true, send: undefined });
  await openTab(storage, { page: "tides" }).put({ type: "answer", key: "q1", text: "Half", base: "" });
  const recovered = (paper?: string) =>
    recoverAllDrafts({ journal: journalOf("page"), journalOf, paper, hasHost: true }, [], undefined);
  expect([recovered("tides"), recovered()]).toMatchObject([[{ draft: { text: "Half" } }], []]);
});
