// Find matches whatever can be selected and copied.
import { expect, it } from "vitest";
import { findInPlainText, findText } from "#reading/papers/quotations/find-text";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { rows } from "#test/support/papers/pieces";

const passages = new PassageFinder(
  buildPaperText([
    rows(700, [
      "At last, LAS saves 25%–35% of the keeper’s oil (a.k.a. fuel),",
      "as H¨olzle and Léon found when they meas-",
      "ured the lamps that burn through",
    ]),
    rows(690, ["the night. Every keeper must then acknowl-"]),
    rows(680, ["edge the count.", "Of 3𝑓 +1 keepers, 2 𝑓 + 1 agree on ℓ, and n−f≥2f+1 wait for 𝛿."]),
  ]),
);

it.each([
  ["burn through the night", ["burn through the night"]],
  ["they measured", ["they measured"]],
  ["acknowledge the", ["acknowledge the"]],
  ["25%-35%", ["25%–35%"]],
  ["keeper's oil (a.k.a.", ["keeper’s oil (a.k.a."]],
  ["LAS", ["LAS"]],
  ["las", ["las", "LAS"]],
  ["Hölzle", ["H¨olzle"]],
  ["leon", ["Léon"]],
  ["2f+1", ["2 𝑓 + 1", "2f+1"]],
  ["2f + 1", ["2 𝑓 + 1", "2f+1"]],
  ["2𝑓 + 1", ["2 𝑓 + 1", "2f+1"]],
  ["n - f ≥ 2f", ["n−f≥2f"]],
  ["on l,", ["on ℓ,"]],
  ["for δ.", ["for 𝛿."]],
  ["the rein", []],
  [" ", []],
])("finds %j", (query, expected) =>
  expect(findText(passages, query).map((span) => passages.plainText(span))).toEqual(expected),
);

it.each([
  ["leon's", ["Léon’s"]],
  ["LAS", ["LAS"]],
  ['"last"', ["last"]],
  ["last lamp", ["last\nlamp"]],
  [" ", []],
])("finds %j in a note by the same rules", (query, expected) => {
  const text = "Léon’s last\nlamp lasted, says LAS.";
  expect(findInPlainText(text, query).map(({ start, end }) => text.slice(start, end))).toEqual(expected);
});
