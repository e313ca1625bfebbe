// A quoted passage is either found again in an edited text or reported as lost, but never misplaced.
import { describe, expect, it } from "vitest";
import { findQuote, quoteOf } from "#reading/anchors/anchors";
import { searchableText } from "#reading/anchors/searchable-text";
import { pageWords } from "#reading/anchors/page-words";
import { renderPage } from "#reading/page/page";
import { type Aim, edit, placeOf } from "./edited-text";
import { known } from "../session/known-labs";
import { summer } from "../session/shipped-sessions";

const text = "One vote counts. Two votes count. One vote counts. The end of one vote counts.";
const find = (where: string, ...rest: [Parameters<typeof findQuote>[1], Parameters<typeof findQuote>[2]?]) =>
  findQuote(searchableText(where), ...rest);
const pageLength = 6500;
const pages = summer.sessions
  .map(({ session, problems }) => pageWords(renderPage(summer.season, session, problems, known)).text)
  .flatMap((page) => [page.slice(0, pageLength), page.slice(pageLength, 2 * pageLength)]);

describe("findQuote", () => {
  it("finds the original occurrence of a repeated passage", () => {
    const second = text.indexOf("vote counts", 10);
    const span = { start: second, end: second + "vote counts".length };
    expect(find(text, quoteOf(searchableText(text), span))).toEqual({ kind: "found", span });
  });

  it("finds a passage by its context after text is inserted before it", () => {
    const second = text.indexOf("vote counts", 10);
    const quote = quoteOf(searchableText(text), { start: second, end: second + 4 });
    const longer = `A new beginning, which moves everything along. ${text}`;
    expect(find(longer, quote)).toMatchObject({ kind: "found", span: { start: second + longer.length - text.length } });
  });

  it("finds a passage after the text is rewrapped", () => {
    const quote = quoteOf(searchableText(text), { start: 4, end: 33 });
    const broken = `\n${text.replaceAll(" ", "\n  ")}`;
    expect(find(broken, quote)).toMatchObject({ kind: "found", span: { start: broken.indexOf("vote") } });
  });

  it("reports an ambiguous quote without context as lost, with the nearest match as candidate", () => {
    const quote = { exact: "ab", prefix: "", suffix: "", start: 7 };
    expect(find("ab ab ab ab", quote)).toEqual({ kind: "lost", candidate: { start: 6, end: 8 } });
    expect(find("xy xy ab xy", quote)).toEqual({ kind: "found", span: { start: 6, end: 8 } });
  });

  it("reports a deleted passage as lost, even if another sentence has the same words", () => {
    expect(find(text, { exact: "Three nodes", prefix: "", suffix: "", start: 0 })).toEqual({
      kind: "lost",
      candidate: undefined,
    });
    expect(find(text, { exact: " ", prefix: "", suffix: "", start: 0 })).toEqual({
      kind: "lost",
      candidate: undefined,
    });
    const quote = {
      exact: "votes",
      prefix: "nobody at all had ever counted ",
      suffix: " of those who slept in the hall",
      start: 3,
    };
    expect(find(text, quote)).toMatchObject({ kind: "lost", candidate: { start: text.indexOf("votes") } });
  });

  it("extends the candidate for a lost passage to whole words", () => {
    const found = find("Agreement needs no clocks and no single president; it survives.", {
      exact: "Agreement needs clocks and one single president, always",
      prefix: "",
      suffix: "",
      start: 0,
    });
    expect(found).toEqual({
      kind: "lost",
      candidate: { start: 0, end: "Agreement needs no clocks and no single president; it survives".length },
    });
  });

  it("falls back to the start of the section or point as candidate when nothing matches", () => {
    const text = "One thing.\n\n  Why the latest vote decides\nThree conditions.";
    const quote = { exact: "Entirely other words", prefix: "", suffix: "", start: 0 };
    const home = { start: 10, end: text.length };
    const found = findQuote(searchableText(text), quote, () => home);
    expect(found.kind === "lost" && found.candidate && text.slice(found.candidate.start, found.candidate.end)).toBe(
      "Why the latest vote decides",
    );
  });

  it("does not mistake a similar neighbouring sentence for a deleted passage", () => {
    const line = (team: string): string =>
      `Team ${team} reported that the new election cut latency by nine percent in every region.`;
    const both = `The results came in.\n${line("North")}\n${line("South")}\nThen all went home.`;
    const start = both.indexOf("Team North");
    const quote = quoteOf(searchableText(both), { start, end: start + line("North").length });
    expect(find(both.replace(`${line("North")}\n`, ""), quote).kind).toBe("lost");
    expect(find(`Some news. ${both}`, quote)).toMatchObject({ kind: "found", span: { start: start + 11 } });
  });

  it("does not mistake the same word in the next line for a word whose line was deleted", () => {
    const prefix = "Ballot 5 may propose any decree, because nobody in its quorum has voted before.\n";
    const next = "Ballot 27 must propose β. Δ voted for α in ballot 2, but Γ voted for β in";
    const suffix = ` 14 must propose α, because Δ voted for α in ballot 2.\n${next}`;
    expect(find(prefix + next, { exact: "Ballot", prefix, suffix, start: prefix.length }).kind).toBe("lost");
  });

  it("quotes enough to tell a line's opening words from those of the next line", () => {
    const [first, deleted, next] = [
      "Ten blocks get four of parity, and any ten rebuild the rest.\n",
      "Each block of a stripe goes on a different rack.\n",
      "Each block’s XOR with a buddy is kept in a third datacentre.\n",
    ];
    const quote = quoteOf(searchableText(first + deleted + next), { start: first.length, end: first.length + 10 });
    expect(find(first + next, quote).kind).toBe("lost");
  });

  it("does not mistake the words that follow a deleted passage for its remains", () => {
    const [prefix, suffix] = ["left to guess what is true.\n\nThe ", " by section\n§1 Introduction\n\nThis"];
    const quote = { exact: "paper, section", prefix, suffix, start: prefix.length };
    expect(find(`${prefix}nearlytion${suffix}`, quote).kind).toBe("lost");
  });

  it("finds a passage that differs only in whitespace, as between versions of a PDF reader", () => {
    const page = pages[2] as string;
    for (let start = 100; start < 4100; start += 200) {
      const quote = quoteOf(searchableText(page), { start, end: start + 150 });
      const other = {
        ...quote,
        exact: quote.exact.replace(/ /g, (blank, at: number) => (at % 3 === 0 ? "" : at % 3 === 1 ? "\n" : blank)),
      };
      expect(find(page, other), String(start)).toMatchObject({ kind: "found" });
    }
  });

  it("aligns the match for an edited passage to word boundaries", () => {
    const before =
      "Nobody could say why. The FLP result holds for every asynchronous system with one crash. So they went on.";
    const start = before.indexOf("The FLP");
    const after = before.replace("The FLP", "The famous FLP");
    const found = find(after, quoteOf(searchableText(before), { start, end: start + 30 }));
    const marked = found.kind === "found" ? after.slice(found.span.start, found.span.end) : "";
    expect(marked).toMatch(/^(The famous |famous )?FLP result holds for every?$/);
  });

  it("prefers the note's own section when two matches are equally good", () => {
    const twice = `Agreed by all. ${"x".repeat(50)} Agreed by all. ${"y".repeat(50)}`;
    const second = twice.lastIndexOf("Agreed");
    const quote = { ...quoteOf(searchableText("Agreed by all."), { start: 0, end: 14 }), start: 0 };
    expect(find(twice, quote, () => ({ start: second - 1, end: twice.length }))).toMatchObject({
      kind: "found",
      span: { start: second },
    });
  });
});

it("findQuote looks for a quote without context in its own section first, and matches whole words only", () => {
  const said = "the time until all replicas agree";
  const text = `Other words: ${said}. Therefore it is ${said}, and ${said} again.`;
  const own = text.indexOf("Therefore");
  const inOwn = (exact: string) =>
    find(text, { exact, prefix: "", suffix: "", start: 0 }, () => ({ start: own, end: text.length }));
  const start = text.indexOf(said, own);
  expect(inOwn(said)).toEqual({ kind: "found", span: { start, end: start + said.length } });
  expect(inOwn("the")).toMatchObject({ kind: "found", span: { start } });
  expect(inOwn("Other words").kind, "in another section alone").toBe("found");
  expect(inOwn("There").kind, "a part of a word").toBe("lost");
});

describe("re-anchoring passages in randomly edited sessions", () => {
  const originals = pages.map(searchableText);
  const cases = (aim: Aim, count: number) =>
    Array.from({ length: count }, (_, seed) => {
      const original = originals[seed % pages.length]!;
      const before = original.text;
      const edited = edit(before, seed, aim);
      const found = findQuote(searchableText(edited.text), quoteOf(original, edited.passage));
      const exact = before.slice(edited.passage.start, edited.passage.end);
      const place = found.kind === "lost" ? "lost" : placeOf(edited, found.span);
      return {
        seed,
        aim,
        exact,
        place,
        left: edited.left / exact.length,
        at: found.kind === "found" ? edited.text.slice(found.span.start, found.span.end) : "",
      };
    });
  const runs = Number(process.env["FUZZ_RUNS"] ?? 3000); // smaller samples are too noisy

  it("finds 95% of the passages of which at least half survives, and misplaces none", () => {
    const all = (["stays", "moved", "edited"] as const).flatMap((aim) => cases(aim, Math.ceil(runs / 3)));
    expect(all.filter(({ place }) => place === "wrong")).toEqual([]);
    const left = all.filter((each) => each.left >= 0.5);
    const right = left.filter(({ place }) => place === "right").length;
    expect(right / left.length).toBeGreaterThanOrEqual(0.95);
  });

  it("reports every deleted passage as lost", () => {
    expect(cases("goes", runs / 4).filter(({ place, left }) => left === 0 && place !== "lost")).toEqual([]);
  });
});
