// A passage highlighted in one edition of a paper is found in another, and never in the wrong place.
import { expect, it } from "vitest";
import { findQuote, quoteOf } from "#reading/anchors/anchors";
import { searchableText, expandToWords } from "#reading/anchors/searchable-text";
import type { PaperText } from "#reading/papers/text/paper-text";
import { parseMarkdown } from "#reading/render/markdown";
import { plainText } from "#reading/markdown/blocks-plugin";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { textOf } from "#test/support/papers/read-pdf";
import { type Block, journal, preprint, setPaper } from "#test/support/papers/set-paper";
import { known } from "../session/known-labs";
import { summer } from "../session/shipped-sessions";

/** Returns the paragraphs of a shipped guide, as realistic prose to typeset as a paper. */
const prose = (at: number): readonly Block[] => {
  const { tokens } = parseMarkdown(summer.sessions[at]?.session.body ?? "", {
    groups: [],
    registry: known,
    home: () => undefined,
  });
  return tokens
    .filter(({ type }) => type === "inline")
    .map(({ children }) => ({ kind: "text", text: plainText(children ?? []).replaceAll(/[^ -~]/g, "'") }));
};

const lettersOf = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, "");

/** Yields whole-word selections of 20 to 320 characters, spread across the paper. */
function* selections(from: PaperText, count: number) {
  for (let index = 0; index < count; index++) {
    const length = 20 + ((index * 37) % 300);
    const start = Math.floor((((index * 7919) % 10_007) / 10_007) * (from.text.length - length - 1));
    const span = expandToWords(from.text, { start, end: start + length });
    yield span;
  }
}

it.each([
  ["a paper with many similar sentences", island],
  ["prose", [...prose(1), ...prose(3)]],
])("finds 95% of highlights in another edition and misplaces none, in %s", async (_, blocks) => {
  const [one, other] = await Promise.all([
    textOf(makePdf(setPaper(blocks, journal))),
    textOf(makePdf(setPaper(blocks, preprint), preprint)),
  ]);
  for (const [from, to] of [[one, other]] as const) {
    const page = searchableText(from.text);
    const target = searchableText(to.text);
    const outcomes = { right: 0, wrong: [] as string[], lost: [] as string[] };
    for (const span of selections(from, 150)) {
      const quote = quoteOf(page, span);
      const found = findQuote(target, quote);
      const words = found.kind === "found" ? to.text.slice(found.span.start, found.span.end) : "";
      const around =
        found.kind === "found" ? lettersOf(to.text.slice(Math.max(0, found.span.start - 40), found.span.start)) : "";
      const before = lettersOf(quote.prefix).slice(-8);
      if (found.kind === "lost") outcomes.lost.push(quote.exact);
      else if (lettersOf(words) === lettersOf(quote.exact) && around.endsWith(before)) outcomes.right++;
      else outcomes.wrong.push(`${quote.exact} | ${words}`);
    }
    expect(outcomes.wrong).toEqual([]);
    expect(outcomes.right / (outcomes.right + outcomes.lost.length)).toBeGreaterThanOrEqual(0.95);
  }
});
