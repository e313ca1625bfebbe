// The message schemas accept what the pages send, and reject malformed messages.
import { describe, expect, it } from "vitest";
import { labHostContract } from "#programs/wire/lab";
import { readerHostContract, readerStateSchema } from "#programs/wire/reader";
import { labTarget, savedLabSchema } from "#programs/wire/run";
import { actionSchema } from "#programs/wire/run-steps";

const saved = {
  version: 1,
  scenario: "one-president",
  cursor: 3,
  tab: "events",
  setup: { lab: "paxos", parameters: { priests: 3, eager: true, words: "old" }, off: ["b3"], seed: 7 },
  title: "The run",
  steps: [
    { action: { type: "deliver", packet: 4 }, at: 12.5, picks: [0, 2] },
    { action: { type: "cut", link: ["A", "B"] }, at: 13 },
    { action: { type: "input", node: "A", input: { kind: "propose", decree: "olives" } }, at: 14 },
  ],
};

describe("savedLabSchema", () => {
  it("round-trips through JSON", () => {
    expect(savedLabSchema.parse(JSON.parse(JSON.stringify(saved)))).toEqual(saved);
  });

  it.each([
    ["another version", { ...saved, version: 2 }],
    ["a cursor between steps", { ...saved, cursor: 1.5 }],
    ["an unknown action", { ...saved, steps: [{ action: { type: "explode" }, at: 0 }] }],
    ["no setup", { ...saved, setup: undefined }],
  ])("rejects %s", (_, value) => expect(savedLabSchema.safeParse(value).success).toBe(false));
});

describe("action schema", () => {
  it("requires the fields of each action type", () => {
    expect(actionSchema.safeParse({ type: "deliver" }).success).toBe(false);
    expect(actionSchema.safeParse({ type: "crash", node: "A" }).success).toBe(true);
    expect(actionSchema.safeParse({ type: "cut", link: ["A"] }).success).toBe(false);
  });
});

describe("labTarget schema", () => {
  it("requires only the simulation id", () => {
    expect(labTarget.parse({ lab: "paxos" })).toEqual({ lab: "paxos" });
    expect(labTarget.safeParse({ scenario: "one-president" }).success).toBe(false);
  });
});

describe("reader page messages", () => {
  it("requires a note to have a known kind and a complete target", () => {
    const accepts = (fields: object): boolean =>
      readerHostContract.changeNote.params.safeParse({
        change: { kind: "add", note: { id: "n-1", done: false, body: "Why?", ...fields } },
        records: [],
      }).success;
    expect(accepts({ kind: "question", target: { session: "s2", point: "s2.log.1" } })).toBe(true);
    expect(accepts({ kind: "riddle", target: { session: "s2" } })).toBe(false);
    expect(accepts({ kind: "note" })).toBe(false);
    expect(accepts({ kind: "note", target: { session: "s2", quote: { exact: "x" } } })).toBe(false);
  });

  it("requires the ids of draft records to be plain file names", () => {
    const accepts = (id: string, replaces: string[]): boolean =>
      readerHostContract.keepDraft.params.safeParse({ id, at: 0, replaces }).success;
    expect([accepts("a", ["b"]), accepts("../a", []), accepts("a", ["../b"])]).toEqual([true, false, false]);
  });

  it("requires a version in the saved state", () => {
    expect(
      readerStateSchema.safeParse({ version: 1, session: "file:///s.md", place: { block: 4, offset: 2.5 } }).success,
    ).toBe(true);
    expect(readerStateSchema.safeParse({ session: "file:///s.md" }).success).toBe(false);
  });
});

describe("simulation page messages", () => {
  it("requires a complete saved state in `place`", () => {
    expect(labHostContract.place.params.safeParse(saved).success).toBe(true);
    expect(labHostContract.place.params.safeParse({ lab: "paxos" }).success).toBe(false);
  });
});
