import * as fc from "fast-check";
import { expect, it } from "vitest";
import { textEdits } from "#reading/text-edits";

it("the edits turn one text into the other", async () => {
  const text = fc.array(fc.constantFrom("a", "b", "😀", "\n", "\r\n")).map((parts) => parts.join(""));
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const edited = textEdits(before, after).reduceRight(
        (each, { start, end, text: added }) => each.slice(0, start) + added + each.slice(end),
        before,
      );
      expect(edited).toBe(after);
    }),
  );
});

it("the edits touch neither the lines between two changes nor a last line that is only extended", () => {
  expect(textEdits("old\nkept\nlast", "new\nkept\nlast\nadded\n")).toEqual([
    { start: 0, end: 4, text: "new\n" },
    { start: 13, end: 13, text: "\nadded\n" },
  ]);
});
