// The rules by which a page's drafts are kept, combined and discarded.
import { expect, it } from "vitest";
import { DraftJournal } from "#programs/webview/platform/draft-journal";
import { type Draft, type DraftRecord, liveRecords, mergeDrafts } from "#programs/wire/drafts/draft";
import { DraftStore } from "#programs/wire/drafts/draft-store";
import { MemoryStorage, openTab, settled } from "./memory-storage";

const answer = (text: string, key = "q1") => ({ type: "answer", key, text, base: "" }) as const;
const note = (text: string) => ({ type: "note", key: "session", kind: "note", target: { session: "" }, text }) as const;
const texts = ({ state }: DraftStore): string[] =>
  state.drafts.flatMap((draft) => ("text" in draft ? draft.text : [])).toSorted();
const never = (): Promise<never> => new Promise(() => {});

it("stores one entry per draft, and none once it is discarded", async () => {
  const storage = new MemoryStorage();
  const tab = openTab(storage);
  for (const draft of [answer("H"), answer("Half"), answer("Other", "q2")]) await tab.put(draft);
  expect([storage.length, texts(openTab(storage))]).toEqual([2, ["Half", "Other"]]);
  storage.setFull(true);
  for (const draft of tab.state.drafts) tab.discard(draft);
  expect(storage.length).toBe(0);
});

it("joins two tabs' drafts of one answer, and gives their drafts of one note an editor each", async () => {
  const storage = new MemoryStorage();
  const one = openTab(storage);
  const other = openTab(storage);
  await Promise.all([one.put(answer("A")), other.put(answer("B")), one.put(note("C")), other.put(note("D"))]);
  expect(texts(openTab(storage))).toEqual(["A\n\nB", "C", "D"]);
});

const minutes = (text: string, answered: boolean): Draft => ({
  type: "minutes",
  key: "p",
  text,
  answered,
  question: { id: "p", text: "Why?" },
  base: { text: "", answered: false },
});
const deletion = (id: string): Draft => ({ type: "change", key: "k", change: { kind: "delete", id } });
const point = (by: string): Draft => ({ type: "point", key: "k", text: `Why, asks ${by}?`, by });

it.each<[string, Draft, Draft, Draft | undefined]>([
  [
    "answers are joined by paragraph",
    answer("A\n\nB"),
    { ...answer("A\n\nC"), base: "A" },
    { ...answer("A\n\nB\n\nC"), base: "A" },
  ],
  ["minutes are joined by line", minutes("a\nb", false), minutes("a\nc", true), minutes("a\nb\nc", true)],
  ["equal notes are one", note("A"), note("A"), note("A")],
  ["different notes stay apart", note("A"), note("B"), undefined],
  ["equal changes are one", deletion("n-1"), deletion("n-1"), deletion("n-1")],
  ["different changes stay apart", deletion("n-1"), deletion("n-2"), undefined],
  ["a point on the agenda takes its newer form", point("A"), point("B"), point("B")],
])("of two concurrent drafts, %s", (_, older, newer, merged) => expect(mergeDrafts(older, newer)).toEqual(merged));

it("orders concurrent drafts by their time, but lets only a replacement remove one", () => {
  const record = (id: string, at: number, ...replaces: string[]) => ({ id, at, replaces, draft: answer(id) });
  const records = [record("late", 2), record("replaced", 9), record("early", 1, "replaced")];
  expect(liveRecords(records).map(({ id }) => id)).toEqual(["early", "late"]);
});

it("discards only the text that the tab has seen", async () => {
  const storage = new MemoryStorage();
  const one = openTab(storage);
  await one.put(answer("Half"));
  const other = openTab(storage);
  await one.put(answer("Half and more"));
  other.discard(answer("Half"));
  one.discardIfUnchanged(answer("Half"));
  expect(texts(openTab(storage))).toEqual(["Half and more"]);
});

it("follows another tab's answers, but keeps its own editors and unstored text", async () => {
  const storage = new MemoryStorage();
  const one = openTab(storage);
  const other = openTab(storage);
  await Promise.all([one.put(note("My note")), other.put(note("Their note")), other.put(answer("Their answer"))]);
  storage.setFull(true);
  await one.put(answer("Unstored", "q2"));
  one.refresh(new DraftJournal({ storage, page: "/raft.html", isOnPaper: false, send: undefined }).recover([]));
  expect(texts(one)).toEqual(["My note", "Their answer", "Unstored"]);
});

it("keeps what was typed before the stored drafts arrived", async () => {
  const store = new DraftStore(async () => {});
  await store.put(answer("Early"));
  store.open([{ id: "a", at: 0, replaces: [], draft: answer("Stored") }]);
  expect(texts(store)).toEqual(["Stored\n\nEarly"]);
});

it("skips and preserves entries that it cannot read", async () => {
  const unreadable = { 'idsrg.draft "/raft.html" a': "{", 'idsrg.draft "/raft.html" b': '{"draft":{"type":"sketch"}}' };
  const storage = new MemoryStorage(unreadable);
  await openTab(storage).put(answer("Half"));
  expect(texts(openTab(storage))).toEqual(["Half"]);
  expect({ ...storage }).toMatchObject(unreadable);
});

it("shows a failed write, keeps the previous version, and retries with the next write", async () => {
  const storage = new MemoryStorage();
  const tab = openTab(storage);
  await tab.put(answer("H"));
  storage.setFull(true);
  expect([await tab.put(answer("Ha")), await tab.put(answer("Half"))]).toEqual([false, false]);
  expect([tab.state.failure, texts(tab), texts(openTab(storage))]).toEqual([
    expect.stringContaining("full"),
    ["Half"],
    ["H"],
  ]);
  storage.setFull(false);
  await tab.put(answer("Other", "q2"));
  expect([tab.state.failure, texts(openTab(storage))]).toEqual([undefined, ["Half", "Other"]]);
});

it("fails without the browser's storage, unless a host stores the draft", async () => {
  expect(await openTab(undefined).put(answer("Half"))).toBe(false);
  expect(await openTab(undefined, { send: async () => {} }).put(answer("Half"))).toBe(true);
});

it("journals what the host has not confirmed, and the next page sends it", async () => {
  const storage = new MemoryStorage();
  const onHost: DraftRecord[] = [{ id: "a", at: 0, replaces: [], draft: note("Cancelled") }];
  const closing = openTab(storage, { send: never }, onHost);
  void closing.put(answer("Half"));
  closing.discard(note("Cancelled"));
  expect(texts(openTab(storage, { send: async (record) => onHost.push(record) }, [...onHost]))).toEqual(["Half"]);
  await settled();
  expect([storage.length, texts(openTab(undefined, { send: never }, onHost))]).toEqual([0, ["Half"]]);
});

it("keeps a journalled draft for as long as the host refuses it", async () => {
  const storage = new MemoryStorage();
  const send = () => Promise.reject(new Error("The disk is full."));
  expect(await openTab(storage, { send }).put(answer("Half"))).toBe(false);
  for (let reload = 0; reload < 2; reload++) {
    expect(texts(openTab(storage, { send }))).toEqual(["Half"]);
    await settled();
  }
});
