// Finding the sentence in which a paper defines a selected term.
import { expect, it } from "vitest";
import { findDefinition } from "#reading/search/definitions";
import { buildPaperText } from "#reading/papers/text/paper-text";
import type { TextPiece } from "#reading/papers/text/text-piece";

/** Words between asterisks are in another font. */
const paper = buildPaperText([
  [
    "Every morning the boat takes a satchel and a tally across the sound.",
    "The keepers would rather not row when the weather is rough.",
    "Letters travel in *satchels*, which hold the post for one island.",
    "One keeper stays behind to tend the lamp until the boat is back.",
    "This keeper is called the watch.",
    "A tally is a list of the letters that have not yet been answered.",
    "No boat leaves after the last safe tide (LST) of the afternoon.",
  ].flatMap((line, row) => {
    const parts = line.split("*");
    return parts.map((text, at): TextPiece => ({
      text,
      endsLine: at === parts.length - 1,
      x: 50 + 5 * parts.slice(0, at).join("").length,
      y: 700 - 12 * row,
      width: 5 * text.length,
      height: 10,
      font: at % 2 === 1 ? "italic" : "roman",
    }));
  }),
]);

it.each([
  ["satchel", /^Letters travel in satchels/],
  ["Tallies,", /^A tally is a list/],
  ["LST", /^No boat leaves/],
  ["watch", /^One keeper stays behind .* is called the watch\.$/],
])("finds the definition of “%s”", (term, text) => {
  expect(findDefinition(paper, term)).toMatchObject({ text: expect.stringMatching(text) as string, isMarked: true });
});

it("falls back on the first use of a word that the paper does not define", () => {
  expect(findDefinition(paper, "boat")).toMatchObject({ line: 0, isMarked: false });
});

it.each(["harbour", "(", "", "the boat takes a satchel and a tally"])("finds nothing for “%s”", (selection) => {
  expect(findDefinition(paper, selection)).toBeUndefined();
});
