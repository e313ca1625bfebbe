// A user's sentence is tokenised in the same way as the simulation's table, without losing any text.
import { describe, expect, it } from "vitest";
import tokenCostStudy from "#simulations/charts/tokens/lab";
import { splitIntoTokens } from "#programs/webview/chart/tokenizer";

const count = (text: string): number => splitIntoTokens(text).reduce((sum, { tokens }) => sum + tokens, 0);

describe("splitIntoTokens", () => {
  it("counts as many tokens as the simulation reports for the same sentence", () => {
    const article =
      "All human beings are born free and equal in dignity and rights. They are endowed with reason and conscience and should act " +
      "towards one another in a spirit of brotherhood.";
    const measure = tokenCostStudy.measures.find(({ id }) => id === "tokens");
    expect(count(article)).toBe(measure?.exact && measure.of({ language: "English", tokenizer: "gpt2" }));
  });

  it.each(["", "a cat", "ein Satz", "လူတိုင်း", "🦜 said", "<|endoftext|>"])(
    "returns pieces that concatenate back to %j",
    (text) => {
      expect(
        splitIntoTokens(text)
          .map((piece) => piece.text)
          .join(""),
      ).toBe(text);
    },
  );

  it("counts several tokens for one multi-byte character", () => {
    expect(splitIntoTokens("လ")).toEqual([{ text: "လ", tokens: 3 }]);
  });
});
