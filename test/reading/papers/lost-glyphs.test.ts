import { expect, it } from "vitest";
import { findWithLostLigatures, lostGlyphRepair } from "#reading/papers/text/lost-glyphs";

const repaired = (text: string): string => lostGlyphRepair(text)(text);

it.each([
  ["Parameter e cient, with a di erent trade-o .", "Parameter efficient, with a different trade-off ."],
  ["E cient bu ering: the trade-o is o ine", "Efficient buffering: the trade-off is offline"],
  [
    "A speci c de nition of the rst le, not rstly or special",
    "A specific definition of the first file, not rstly or special",
  ],
  ["di↵erent bu↵ers, su\ufffdcient", "different buffers, sufficient"],
  ["to łmake data easyž Ðand [3ś5] for Paweł and Božena", "to “make data easy” —and [3–5] for Paweł and Božena"],
])("repairs %j", (text, whole) => expect(repaired(text)).toBe(whole));

it.each(["Let x a ect y, in le monde", "The first efficient file, by Paweł Božić and Wiśniewski"])(
  "leaves %j alone",
  (text) => expect(repaired(text)).toBe(text),
);

it.each([
  ["efficient", "E\u000ecient, ine cient and e cient", ["E\u000ecient", "e cient", "e cient"]],
  ["trade-off", "a trade-o\u0000 or a trade-o x", ["trade-o\u0000"]],
  ["offer", "to err, or to o er", ["o er"]],
  ["ff", "a \u0000 b", []],
])("finds %j in %j", (query, text, found) =>
  expect(findWithLostLigatures(query, text).map(({ index, length }) => text.slice(index, index + length))).toEqual(
    found,
  ),
);
