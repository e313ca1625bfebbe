// The pictures that a reader handles in the articles on Stochastic Parrots and Paxos.
import { describe, expect, it } from "vitest";
import { openPicture } from "./drawn-picture";

const after = (target: string, text: string) => openPicture(target, {}, { input: { text } });

describe("the blocklist", () => {
  it.each(["pills", "knife"])("ends no sentence with a lone full stop without “%s”, as the guide suggests", (word) => {
    const { texts, headline } = after("parrots/blocklist", word);
    expect(headline).toMatch(/drops \d+ of/);
    expect(texts).not.toContain(".");
  });

  it("starts with the article's word, and ignores case and punctuation", () => {
    expect(openPicture("parrots/blocklist").headline).toBe("Blocking “love” drops 27 of 41 letters home.");
    expect(after("parrots/blocklist", " LOVE, love!").rows).toEqual(openPicture("parrots/blocklist").rows);
  });

  it("accepts a word that is on no page", () => {
    expect(after("parrots/blocklist", "zeppelin").headline).toBe("Blocking “zeppelin” drops none of these pages.");
  });

  it("leaves the parrot speechless once every page is dropped", () => {
    expect(after("parrots/blocklist", "the a and is").texts).toContain("(it has nothing left to read)");
  });
});

it("marks every sentence that the parrot leaves unfinished", () => {
  const sentences = Array.from({ length: 12 }, (_, endings) => {
    const { picture, data } = after("parrots/stitched", `1${"+".repeat(endings)}`);
    return /“(.*?)”/.exec(picture.describe(data))![1]!;
  });
  expect(sentences.filter((sentence) => !/[.?!…]$/.test(sentence))).toEqual([]);
  expect(sentences.some((sentence) => sentence.endsWith("…"))).toBe(true);
});

describe("two loops dragged to opposite ends", () => {
  const drinks = (moves: string) => after("elections/majorities", moves).rows.map(([, drink]) => drink);

  it("serve only tea if they are majorities", () => {
    expect(drinks("aD")).toEqual(["tea", "tea", "tea", "tea", "tea"]);
  });

  it("serve both drinks if they are smaller", () => {
    expect(drinks("2aD")).toEqual(["tea", "tea", "none", "coffee", "coffee"]);
  });
});
