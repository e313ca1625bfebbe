// A page whose sentences run past the footnotes of both columns.
import { makePdf } from "./make-pdf";
import type { Mark } from "./set-paper";

const filler = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => `the boat carries bag ${at + 10} across the sound to the other office and`);

/** A line that starts with a tab is indented. */
const block = (x: number, y: number, size: number, lines: readonly string[]): readonly Mark[] =>
  lines.map((text, at) => ({
    kind: "words",
    font: "Times-Roman",
    size,
    text: text.trim(),
    x: x + (text.startsWith("\t") ? 10 : 0),
    y: y - at * (size + 3),
  }));

export const footnoted = makePdf([
  [
    ...block(54, 700, 9, [...filler(19), "every keeper on the island knows that the ferry has not sailed since"]),
    ...block(54, 460, 7, ["1 Joint first keepers"]),
    ...block(54, 440, 7, ["Permission to copy this timetable is granted."]),
    ...block(315, 700, 9, [
      "Tuesday, when a storm closed the harbour for the whole day and so",
      "nothing arrived.",
      "\tBarges are slower than ferries, but they sail in any weather, so",
      ...filler(10),
      "then returns.",
      "\tYachts are the fastest of all, although they need some wind, so",
      ...filler(5),
    ]),
    ...block(315, 450, 7, ["2 Except in winter."]),
  ],
]);
