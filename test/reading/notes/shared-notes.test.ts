// Which notes follow a paper from one session to another, and where a change to such a note is stored.
import { describe, expect, it } from "vitest";
import type { Note } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";
import { routeChange } from "#reading/notes/route-change";
import { asShown, isShared, type SharedPaper } from "#reading/notes/shared-notes";
import { standardChecks } from "#reading/path/standard-checks";

const blank = { id: "n-1", kind: "note", done: false, target: { session: "old" }, created: "", modified: "" } as const;
const note = (fields: Partial<Note> = {}): Note => ({ ...blank, body: "A", ...fields });
const citing = (reading: string) => ({ citation: { reading, page: "1", quotation: "" } });
const standard = standardChecks[0]!.id;

const paper = (from: string, to: string, isSubject: boolean): SharedPaper => ({
  from: { reading: from, checkSuffix: `@${from}` },
  to: { reading: to, checkSuffix: "" },
  isSubject,
});
/** Both sessions are about Raft, and both cite Paxos. */
const paxos = paper("paxos", "lamport", false);
const raft = paper("raft", "ongaro", true);
const papers = [paxos, raft];

it.each<[string, Partial<Note>, boolean]>([
  ["a note on the paper", citing("raft"), true],
  ["a note on a paper that both only cite", citing("paxos"), true],
  ["another member's note on the paper", { ...citing("raft"), author: "member" }, true],
  ["a note on another paper", citing("gfs"), false],
  ["the reader's note on the session", {}, true],
  ["another member's note on the session", { author: "member" }, false],
  ["a bare highlight in the session's text", { body: " " }, false],
  ["a note on one of the paper's sections", { answers: "read:raft/5" }, true],
  ["a note on a section of a paper that both only cite", { answers: "read:paxos/2" }, false],
  ["the answer to a standard question on the paper", { answers: `${standard}@raft` }, true],
  ["the answer to that question on another paper", { answers: standard }, false],
])("%s is shown in the other session: $2", (_, fields, isShown) =>
  expect(isShared(note(fields), papers)).toBe(isShown),
);

it("a note is shown under the page's own ids, and without the other session's passage", () => {
  const stored = note({ ...citing("raft"), answers: `${standard}@raft`, target: { session: "old", point: "old.a.1" } });
  expect(asShown(stored, papers, "new", "Autumn")).toEqual(
    note({ ...citing("ongaro"), answers: standard, target: { session: "new" }, origin: "Autumn" }),
  );
});

describe("a change", () => {
  const stored = note(citing("raft"));
  const own = { notes: [note({ id: "n-2" })], papers: [] };
  const other = { notes: [stored], papers: [raft] };
  const shown = asShown(stored, papers, "new", "Autumn");
  const add: NoteChange = { kind: "add", note: shown };
  const remove: NoteChange = { kind: "delete", id: "n-1" };

  it("goes to the session that stores the note, under that session's ids", () => {
    const edit = (reading: string): NoteChange => ({
      kind: "edit",
      id: "n-1",
      fields: citing(reading),
      base: { kind: "note", body: "A", ...citing(reading) },
    });
    expect(routeChange(edit("ongaro"), [own, other], new Map())).toEqual({
      source: other,
      note: stored,
      change: edit("raft"),
      copies: [],
    });
  });

  it("returns a deleted note to its own session and passage, but does not revive it otherwise", () => {
    const deleted = new Map([["n-1", { source: other, note: stored }]]);
    expect(routeChange(add, [own], deleted)).toMatchObject({ source: other, change: { note: stored } });
    expect([routeChange(remove, [own], deleted), routeChange(add, [own], new Map())]).toEqual([undefined, undefined]);
  });

  it.each<[string, NoteChange, Partial<Note>, boolean]>([
    ["a deletion takes an identical copy", remove, { body: "A B" }, true],
    ["a deletion takes an earlier, shorter copy", remove, { body: "A" }, true],
    ["a deletion spares a copy with text of its own", remove, { body: "A B C" }, false],
    ["a deletion spares another member's copy", remove, { author: "member" }, false],
    ["an edit spares every copy", { kind: "edit", id: "n-1", fields: { done: true } }, {}, false],
  ])("%s", (_, change, fields, isTaken) => {
    const [first, second] = [note({ body: "A B" }), note(fields)].map((each) => ({ notes: [each], papers: [] }));
    const copy = { source: second, change: { ...remove, seenBody: second!.notes[0]!.body } };
    expect(routeChange(change, [first!, second!], new Map())?.copies).toEqual(isTaken ? [copy] : []);
  });
});
