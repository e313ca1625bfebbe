// Compares the worked figures of the Raft paper with what the paper says of them, and with values worked by hand.
import { describe, expect, it } from "vitest";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";

const open = (finding: string, at: object = {}) => openPicture(`raft-figures/${finding}`, at);

/** Returns a picture's values for the margin, each on one line. */
function watchesOf(finding: string, at: object = {}): Record<string, string | undefined> {
  const { picture, data } = open(finding, at);
  return Object.fromEntries(
    Object.entries(picture.watches!(data)).map(([name, watch]) => [
      name,
      watch && watch.text.replace("\n", " ") + (watch.tone === "bad" ? ", in red" : ""),
    ]),
  );
}

/** Returns the servers whose row in a picture's table ends in "yes". */
const yeses = (finding: string, at: object): string =>
  open(finding, at)
    .rows.flatMap((row) => (row.at(-1) === "yes" ? row[0] : []))
    .join(" ");

describe("an AppendEntries to follower (e)", () => {
  it("is refused five times, during which matchIndex stays at 0", () => {
    expect(open("append").rows.map((row) => row.join(" "))).toEqual([
      "10 6 false 0 3",
      "9 6 false 0 3",
      "8 6 false 0 3",
      "7 5 false 0 3",
      "6 5 false 0 3",
      "5 4 true 5 5",
    ]);
    expect(watchesOf("append", { next: 7 })).toMatchObject({ nextIndex: "next for (e) is 7", step2: "entry 6 ✗" });
  });

  it("deletes nothing and commits only up to 5 if it is a heartbeat", () => {
    expect(watchesOf("append")).toMatchObject({
      term: "term 8",
      entries: "no entries",
      leaderCommit: "index 9",
      success: "(e): true",
      identical: "same up to index 5",
      step3: "no conflict",
      step5: "min(9, 5) = 5",
    });
  });

  it("deletes both stale entries as soon as it carries one entry", () => {
    expect(watchesOf("append", { sent: 1 })).toMatchObject({
      step3: "deletes 6 and 7",
      step4: "appends 6",
      step5: "min(9, 6) = 6",
      matchIndex: "match for (e) is 6",
    });
  });

  it("commits the stale entries without the minimum", () => {
    expect(open("append", { minimum: false }).headline).toBe(
      "(e) applies entries 6 and 7, which were never committed.",
    );
  });

  it("is accepted at index 7, between logs that differ, if (e) ignores the term", () => {
    const at = { show: "induction", match: false };
    expect(open("append", at).headline).toBe("(e) applies entries 6 and 7, which were never committed.");
    expect(watchesOf("append", at)).toMatchObject({ previous: "index 7, term 5", identical: "logs differ, in red" });
  });
});

it.each([
  ["S1", "leader (a) (b) (e) (f)"],
  ["S2", "(a) (b) (e) (f)"],
  ["S3", "(b) (f)"],
  ["S4", "leader (a) (b) (c) (e) (f)"],
  ["S5", "leader (a) (b) (c) (d) (e) (f)"],
  ["S6", "(b) (e) (f)"],
  ["S7", "(f)"],
])("in Figure 7, %s gets the votes of %s", (candidate, voters) => {
  expect(yeses("votes", { candidate })).toBe(voters);
});

it("elects (f), which lacks committed entries, only if voters ignore its log", () => {
  const at = { candidate: "S7", upToDate: false };
  expect(open("votes", at).headline).toBe("(f) wins, although it lacks the committed entries 4 to 9.");
  expect(open("votes", at).texts.filter((text) => text.startsWith("✓"))).toEqual(Array(6).fill("✓ unchecked"));
  expect([true, false].map((upToDate) => watchesOf("votes", { ...at, upToDate })["votes"])).toEqual([
    "1 of 7 votes",
    "7 of 7 votes, in red",
  ]);
});

it("commits the term-6 entry only with the term-8 entry", () => {
  expect(watchesOf("commit", { copies: 3 })).toMatchObject({
    N: "N = 10",
    ownTerm: "term 6 ≠ 8",
    commitIndex: "commit stays 9",
  });
  expect(watchesOf("commit", { copies: 4 })).toMatchObject({
    N: "N = 11",
    ownTerm: "term 8 = 8",
    commitIndex: "commit now 11",
  });
});

it.each([
  ["a", "S3 S4 S5"],
  ["c", "S2 S3 S4 S5"],
  ["e", "S4 S5"],
])("after Figure 8(%s), S5 can get the votes of %s", (stage, voters) => {
  expect(yeses("figure-8", { stage })).toBe(voters);
});

it("shows the election of Figure 8(b) as its caption tells it", () => {
  expect(yeses("figure-8", { stage: "b" })).toBe("S3 S4 S5");
  expect(open("figure-8", { stage: "b" }).texts).toEqual(expect.arrayContaining(["crashed", "✗ ends in term 2"]));
});

it("answers the term-2 entry's client before Figure 8(e) only if S1 counts its copies", () => {
  const answeredIn = (ownTerm: boolean): string =>
    [..."abcde"].filter((stage) => open("figure-8", { stage, ownTerm }).texts.join().includes("told “done”")).join("");
  expect([true, false].map(answeredIn)).toEqual(["e", "cde"]);
  expect(open("figure-8", { stage: "d", ownTerm: false }).headline).toContain("an entry that S1 had committed");
});

it("gives the first server to time out every vote, and splits the vote if the timeouts are equal", () => {
  const votesWith = (timeouts: string): string =>
    open("timeouts", { timeouts })
      .rows.map((row) => row.at(-1))
      .join(" ");
  expect(["random", "equal"].map(votesWith)).toEqual(["S2 S2 S2 S2 S2", "S1 S2 S3 S4 S5"]);
});

it("elects the two leaders of Figure 10 only without joint consensus", () => {
  expect([1, 2, 3, 4].map((moment) => open("joint", { moment }).measure("leaders"))).toEqual([1, 0, 1, 1]);
  expect(open("joint", { joint: false }).headline).toBe("S1 and S3 both win term 2, with no voter in common.");
});

it.each([
  ["earlier", { vote: "S3 refuses" }],
  ["shorter", { vote: "S3 refuses" }],
  ["longer", { vote: "S3 votes for S5", length: "length 4 ≥ 3", step6: "S5 has ★" }],
  [
    "later",
    {
      vote: "S3 votes for S5",
      laterTerm: "S5 ends in term 3",
      voterTerm: "S3 ends in term 2",
      author: "leader S2",
      step7: "S5 has ★",
    },
  ],
])("the safety argument disposes of a log whose ending is %s", (ending, expected) => {
  expect(watchesOf("proof", { ending })).toMatchObject(expected);
});

it.each([
  [1, "1 of 3 old 3 of 5 new", "S1 S2 S4 S5"],
  [2, "2 of 3 old 4 of 5 new", "S2 S4 S5"],
  [3, "2 of 5 new", "S2 S4 S5"],
  [4, "3 of 5 new", "S4 S5"],
])("at moment %i of the membership change (%s), %s can take over", (moment, copies, winners) => {
  expect(watchesOf("joint", { moment })["majorities"]).toBe(copies);
  expect(yeses("joint", { moment })).toBe(winners);
});

const variants: readonly (readonly [string, string, readonly unknown[]])[] = [
  ["append", "next", [6, 7, 8, 9, 10, 11]],
  ["append", "sent", [0, 1, 2, 3, 4]],
  ["append", "show", ["induction"]],
  ["votes", "candidate", ["S1", "S5", "S7"]],
  ["commit", "copies", [1, 4]],
  ["figure-8", "stage", [..."abcde"]],
  ["proof", "ending", ["unknown", "earlier", "shorter", "longer", "later"]],
  ["joint", "moment", [1, 2, 3, 4]],
  ["joint", "joint", [false]],
  ["append", "match", [false]],
  ["timeouts", "timeouts", ["equal", "random"]],
  ["guarantees", "guarantee", ["safety"]],
];

it.each(variants)("%s is legible beside the paper for each value of %s", (finding, setting, values) => {
  const sizes = [
    { width: 328, height: 320 },
    { width: 400, height: 290 },
    { width: 470, height: 340 },
  ];
  const problems = values.flatMap((value) => {
    const { picture, data } = open(finding, { show: setting === "next" ? "indexes" : "commit", [setting]: value });
    return sizes.flatMap((size) =>
      findTextProblems(picture.draw(data, { ...size, progress: 1 }), size).map(
        (problem) => `${String(value)} at ${size.width}: ${problem}`,
      ),
    );
  });
  expect(problems).toEqual([]);
});
