// The extracted text omits page margins, and keeps only the hyphens and spaces that the authors wrote.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { findQuote, quoteOf } from "#reading/anchors/anchors";
import { searchableText, expandToWords } from "#reading/anchors/searchable-text";
import { followPassage } from "#reading/papers/quotations/follow-passage";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { buildPaperText, type PaperText } from "#reading/papers/text/paper-text";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { textOf } from "#test/support/papers/read-pdf";

const made = (name: string): Promise<PaperText> =>
  textOf(readFileSync(join(import.meta.dirname, `../../support/papers/made/${name}.pdf`)));

/** Builds one page from a list of lines, each a string or a list of text pieces. */
const page = (...lines: readonly (string | readonly string[])[]): readonly TextPiece[] =>
  lines.flatMap((line, row) =>
    [line].flat().map((text, at, all) => ({
      text,
      endsLine: at === all.length - 1,
      x: 72 + 20 * at,
      y: 700 - 14 * row,
      width: 20,
      height: 10,
      font: "body",
    })),
  );

const quoteIn = ({ text }: PaperText, words: string): ReturnType<typeof quoteOf> => {
  const start = text.replaceAll("\n", " ").indexOf(words);
  expect(start, `"${words}" in ${text}`).toBeGreaterThanOrEqual(0);
  return quoteOf(searchableText(text), { start, end: start + words.length });
};

describe("buildPaperText", () => {
  it("omits running footers, so that a sentence is found in an edition without them", async () => {
    const printed = await made("page-break-with-foot");
    const preprint = await made("page-break-preprint");
    const sentence = "They only talk through the ledger, and a correction is an entry of its own";
    expect(findQuote(searchableText(preprint.text), quoteIn(printed, sentence))).toMatchObject({ kind: "found" });
    // A highlight stored when footers were still part of the text is also found, or offered as a candidate.
    const exact = sentence.replace("and", "and 22 Harbour Association Proceedings of the Tenth Lighthouse Conference");
    const prefix = "The keepers never meet. ";
    const suffix = ", which names the one it";
    const old = findQuote(searchableText(printed.text), { exact, prefix, suffix, start: 99 });
    const span = old.kind === "found" ? old.span : old.candidate;
    expect(span && printed.text.slice(span.start, span.end)).toContain("a correction is an entry");
  });

  it("keeps repeated slide titles", () => {
    const slide = (line: string): readonly TextPiece[] =>
      page("Motivation", line).map((piece, row) => ({ ...piece, height: row === 0 ? 24 : 12 }));
    expect(buildPaperText([slide("Disks fail all the time."), slide("Networks do as well.")]).text).toContain(
      "Motivation\nNetworks",
    );
  });

  it("omits margin line numbers", async () => {
    const { text } = await made("line-numbers");
    expect(text.replaceAll(/\s+/g, " ")).toContain("writes the hour into the ledger. If the oil");
  });

  it("keeps the numbers of a short list", () => {
    expect(buildPaperText([page("Steps", ["1", " Ask"], ["2", " Answer"], "Then rest.")]).text).toBe(
      "Steps\n1 Ask\n2 Answer\nThen rest.\n",
    );
  });

  it("keeps a hyphen at a line break only if the word is hyphenated elsewhere", () => {
    const pages = [
      page("a globally-distributed database, in mem-", "ory or on disk: globally-", "distributed is all"),
      page("memory"),
    ];
    expect(buildPaperText(pages).text).toContain("in memory or on disk: globally-distributed is all");
    expect(buildPaperText([page("It infers an Adya-", "style dependency."), page("Adyastyle")]).text).toContain(
      "Adyastyle",
    );
  });

  it.each([
    ["globally\u2010distributed", "globally\u2010", "distributed", true],
    ["a read-only-mode flag", "read-", "only", true],
    ["two log-writers", "log-", "writer", true],
    ["an object and its placement", "object-", "placement", true],
    ["object placement, or objectplacement", "object-", "placement", false],
    ["an approach that is able", "approach-", "able", false],
    ["over the head", "over-", "head", false],
    ["nothing else", "frame-", "work", false],
  ])("after “%s”, keeps the hyphen of %s%s: %s", (elsewhere, first, last, isKept) => {
    const { text } = buildPaperText([page(`several ${first}`, `${last} strategies`, elsewhere)]);
    expect(text).toContain(`several ${isKept ? first : first.slice(0, -1)}${last} strategies`);
  });

  it("still finds a passage that an earlier release quoted without its hyphen", () => {
    const passages = new PassageFinder(
      buildPaperText([page("and several object-", "placement strategies", "an object, a placement")]),
    );
    const quote = { prefix: "and several ", exact: "objectplacement", suffix: " strategies", start: 12 };
    expect(followPassage(passages, quote, 1, true)).toEqual({ kind: "kept", span: { start: 12, end: 28 } });
  });

  it("turns control characters into spaces", () => {
    expect(buildPaperText([page("Figure\u001d1\0two")]).text).toBe("Figure 1 two\n");
  });

  it("joins lines without a space in scripts that have none", () => {
    const { text } = buildPaperText([page("如果油在黎明之前用完，下", "一位看守人会看到一座黑暗的塔和一页空白的纸。")]);
    expect(text).toBe("如果油在黎明之前用完，下一位看守人会看到一座黑暗的塔和一页空白的纸。\n");
    const start = text.indexOf("黑暗的塔");
    expect(expandToWords(text, { start, end: start + 4 }), "what was selected").toEqual({ start, end: start + 4 });
  });
});
