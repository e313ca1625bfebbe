// A note on a word in a table must not move to the same word in the next row.
import { expect, it } from "vitest";
import { repetitionDetector } from "#reading/anchors/repetitions";

const rows = [50, 200].map((count) => `Two-phase commit with ${count} participants: ${count / 4} ms. `);
const table = rows.join("");
const first = table.indexOf("commit");
const second = table.lastIndexOf("commit");

it.each([
  ["whole", 0],
  ["in part", first + 2],
])(
  "repetitionDetector tells a quoted phrase from its repetition when the repetition's context is stored %s",
  (_, from) => {
    const isTwin = repetitionDetector({ exact: "commit with", joined: table.slice(from), at: second - from }, table);
    expect([first, second].map(isTwin)).toEqual([true, false]);
  },
);

it("repetitionDetector does not treat a phrase in an entirely new context as a repetition", () => {
  const isTwin = repetitionDetector({ exact: "commit with", joined: table, at: second }, "They commit with care.");
  expect(isTwin("They ".length)).toBe(false);
});
