// What the progress file holds after a change, a Git conflict or a move.
import { expect, it } from "vitest";
import {
  applyPatch,
  formatDocument,
  importDocument,
  moveDocument,
  parseDocument,
  patchBetween,
  type ProgressDocument,
} from "#programs/host/library/progress-document";

const holding = (records: ProgressDocument["records"], imported: string[] = []): ProgressDocument => ({
  records,
  imported,
});

it("a patch turns any value into any other, and leaves the other records alone", () => {
  const values = [undefined, true, "text", [1], {}, { a: 1, b: 2 }, { b: 3, c: 4 }];
  for (const before of values)
    for (const after of values) {
      const patch = JSON.parse(JSON.stringify(patchBetween("key", before, after)));
      const document = applyPatch(holding({ key: before, other: 1 }), patch);
      expect(document.records).toStrictEqual({ other: 1, ...(after !== undefined && { key: after }) });
    }
});

it("a patch keeps the entries that another window has written meanwhile", () => {
  const patch = patchBetween("key", { kept: 1, removed: 1 }, { kept: 1, added: 1 });
  expect(applyPatch(holding({ key: { kept: 2, removed: 1, theirs: 1 } }), patch).records).toEqual({
    key: { kept: 2, added: 1, theirs: 1 },
  });
});

const conflict = (ours: string, theirs: string): string => `<<<<<<< ours\n${ours}=======\n${theirs}>>>>>>> theirs\n`;

it.each([
  [{}, "ours"],
  [{ movedAt: 1 }, "ours"],
  [{ movedAt: 2 }, "ours"],
  [{ movedAt: "3" }, "ours"],
  [{ movedAt: 3 }, "theirs"],
])("a Git conflict yields both sides' progress, and with %j the step is %s", (time, at) => {
  const ours = holding({ raft: { a: true, at: "ours", movedAt: 2 }, idea: true }, ["x"]);
  const theirs = holding({ raft: { b: true, at: "theirs", ...time }, paxos: { c: true } }, ["x", "y"]);
  expect(parseDocument(conflict(formatDocument(ours), formatDocument(theirs)))).toMatchObject(
    holding({ raft: { a: true, b: true, at }, idea: true, paxos: { c: true } }, ["x", "y"]),
  );
});

it("a damaged text, or a conflict with a damaged side, is not taken for an empty file", () => {
  const sound = formatDocument(holding({}));
  const damaged = ["{ torn\n", "[]\n", '{ "records": {} }\n'];
  const texts = damaged.flatMap((text) => [text, conflict(text, sound), conflict(sound, text)]);
  expect([texts.filter(parseDocument), parseDocument(" \n")]).toEqual([[], holding({})]);
});

it("a move does not bring back a tick that was imported from the same record and then removed", () => {
  const former = holding({ raft: { a: true, b: true } });
  const unticked = applyPatch(
    importDocument(holding({}), former),
    patchBetween("raft", former.records["raft"], { a: true }),
  );
  expect(moveDocument(unticked, holding({ ...former.records, paxos: { c: true } })).records).toEqual({
    raft: { a: true },
    paxos: { c: true },
  });
});

it("a record in which the reader has moved wins over one without a time", () => {
  const merged = importDocument(holding({ raft: { at: "ours" } }), holding({ raft: { at: "theirs", movedAt: 1 } }));
  expect(merged.records).toEqual({ raft: { at: "theirs", movedAt: 1 } });
});

it("a move back to a former folder brings the changes made since, and only once", () => {
  const first = holding({ raft: { a: true }, paxos: { c: true } });
  const second = applyPatch(moveDocument(holding({}), first), { key: "raft", value: { b: true } });
  const back = moveDocument(first, second);
  const reverted = applyPatch(back, { key: "raft", value: { a: true } });
  expect([back.records, moveDocument(reverted, second).records]).toEqual([
    { raft: { b: true }, paxos: { c: true } },
    first.records,
  ]);
});

it("a move from a folder without progress leaves nothing to write", () => {
  expect(moveDocument(holding({}), holding({}))).toEqual(holding({}));
});
