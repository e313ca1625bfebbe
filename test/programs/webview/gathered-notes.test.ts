// A group's session on a website, with notes that the member wrote on the guide to the same paper.
import { expect, it, onTestFinished, vi } from "vitest";
import { type AddedNote, inverseChange } from "#reading/notes/note-change";
import { browserNotes } from "#programs/webview/site/browser-notes";
import { gatherAnswerDrafts, gatheredNotes } from "#programs/webview/site/gathered-notes";
import { MemoryStorage, openTab, settled } from "./notes/memory-storage";

const citing = (reading: string) => ({ citation: { reading, page: "3", quotation: "terms" } });
const onPassage = { target: { session: "guide", quote: { exact: "terms", prefix: "", suffix: "", start: 0 } } };

function withGuideNote(fields: Partial<AddedNote>, isSubject = true) {
  const storage = new MemoryStorage();
  const notesAt = (path: string) => browserNotes(path, () => {}, storage);
  const guide = notesAt("guide");
  const note = { id: "n-1", kind: "question", done: false, body: "Why?", target: { session: "guide" } } as const;
  guide.change({ kind: "add", note: { ...note, ...fields } });
  const samePaper = [
    {
      path: "guide",
      name: "the guide",
      scope: { session: "", papers: [] },
      papers: [{ from: { reading: "raft", checkSuffix: "" }, to: { reading: "r1", checkSuffix: "" }, isSubject }],
    },
  ];
  return { guide, samePaper, session: gatheredNotes({ id: "s1", path: "s1", samePaper }, notesAt) };
}

it.each<[string, Partial<AddedNote>, boolean, object[]]>([
  ["shows a note on the paper", citing("raft"), false, [citing("r1")]],
  ["shows a note on one of its sections", { answers: "read:raft/5" }, true, [{ answers: "read:r1/5" }]],
  ["shows a question on the guide's text", onPassage, true, [{ body: "Why?", target: { session: "s1" } }]],
  ["hides a bare highlight of that text", { ...onPassage, kind: "highlight", body: "" }, true, []],
  ["hides a note on another paper", citing("paxos"), true, []],
  ["hides a note on another paper's section", { answers: "read:paxos/5" }, true, []],
  ["hides a note from a guide that only cites the paper", {}, false, []],
])("%s", (_, fields, isSubject, shown) => {
  expect(withGuideNote(fields, isSubject).session.all()).toMatchObject(shown);
});

it("edits and deletes a note where it was written, keeping its passage and reading id", () => {
  const { guide, session } = withGuideNote({ ...onPassage, ...citing("raft") });
  session.change({ kind: "edit", id: "n-1", fields: { body: "How?", ...citing("r1") } });
  expect(guide.all()).toMatchObject([{ body: "How?", ...onPassage, ...citing("raft") }]);
  session.change({ kind: "delete", id: "n-1" });
  expect(guide.all()).toEqual([]);
});

it("returns a note to its page and passage when its deletion is undone", () => {
  const { guide, session } = withGuideNote({ ...onPassage, ...citing("raft") });
  const deletion = { kind: "delete", id: "n-1" } as const;
  const undo = inverseChange(deletion, session.all()[0]);
  session.change(deletion);
  expect(session.change(undo)).toMatchObject(citing("r1"));
  expect(guide.all()).toMatchObject([{ ...onPassage, ...citing("raft") }]);
});

it.each([
  [false, [[], ["read:r1/5"]]],
  [true, [["read:raft/5"], []]],
])("moves a half-written answer from the guide, unless storage is full: %s", async (isFull, expected) => {
  const localStorage = new MemoryStorage();
  vi.stubGlobal("window", { localStorage });
  onTestFinished(() => void vi.unstubAllGlobals());
  await openTab(localStorage, { page: "guide" }).put({ type: "answer", key: "read:raft/5", text: "Half", base: "" });
  localStorage.setFull(isFull);
  gatherAnswerDrafts({ path: "s1", samePaper: withGuideNote({}).samePaper }, (path) => path, []);
  await settled();
  const keysOn = (page: string) => openTab(localStorage, { page }).state.drafts.map(({ key }) => key);
  expect(["guide", "s1"].map(keysOn)).toEqual(expected);
});

it("reports a note as unsaved in a browser that denies all storage", () => {
  const note = { id: "n-1", kind: "note", done: false, body: "Why?", target: { session: "" } } as const;
  expect(() => browserNotes("s1", () => {}, undefined).change({ kind: "add", note })).toThrow("not saved");
});
