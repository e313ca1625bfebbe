// The work on a long line is counted in pattern matches, which do not depend on the machine's speed.
import { expect, it, vi } from "vitest";
import { mentionedRanges } from "#reading/importer/books/chapter-mentions";
import { readGroupPage } from "#reading/importer/read-page";
import { formatRanges } from "#reading/papers/books/section-ranges";
import { chapterOf } from "#reading/papers/books/chapter";

const chapters = (count: number): string => Array.from({ length: count }, (_, at) => `ch. ${at + 1}`).join(", ");

function countMatches(run: () => unknown): number {
  const exec = vi.spyOn(RegExp.prototype, "exec");
  run();
  const { length } = exec.mock.calls;
  exec.mockRestore();
  return length;
}

it.each([
  ["a text", (list: string): unknown => mentionedRanges(list)],
  ["a title", (list: string): unknown => chapterOf({ title: `Chapter 1: Logs, ${list}` })],
])("reads a list of chapters in %s with linear work", (_, read) => {
  expect(countMatches(() => read(chapters(80)))).toBeLessThan(2.5 * countMatches(() => read(chapters(40))));
});

it("finds a chapter that is mentioned in brackets within a list", () => {
  expect(formatRanges(mentionedRanges("ch. 1 (see ch. 7), ch. 3, ch. 3.2"))).toBe("1, 3.2 and 7");
});

it("locates the first of many errors in a line of YAML", () => {
  expect(readGroupPage(`title: Club\nsessions: ${"[a] ".repeat(50)}`, "page").cause).toMatch(
    /^The file is not valid YAML or JSON\. .* at line 2, column 15\.$/,
  );
});
