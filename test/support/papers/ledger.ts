// A short paper with a byline, cross-references, a figure that interrupts a sentence, and a bibliography.
import { makePdf } from "./make-pdf";
import type { Font, Mark } from "./set-paper";

/** Sets lines downwards from a baseline. */
export function column(x: number, y: number, lines: readonly string[], size = 10, font: Font = "Times-Roman"): Mark[] {
  return lines.map((text, row) => ({ kind: "words", x, y: y - 1.2 * size * row, size, font, text }));
}

const filler = [
  "The keeper lights the lamp at dusk and writes down the hour.",
  "Two entries for one hour contradict each other immediately.",
  "Nothing that was written is ever crossed out by any keeper.",
];

const figure = (y: number): Mark[] => [
  { kind: "picture", x: 340, y, width: 200, height: 80 },
  ...column(350, y - 12, ["lamp room"], 7),
  ...column(320, y - 30, ["Figure 8: The tower seen from the harbour at dusk."], 8),
  ...column(320, y - 55, ["the entry that it corrects and the keeper who was mistaken.", ...filler]),
];

/** In the revised version, a claim is reworded and the figure is further down its column. */
export const ledger = (
  title = "The Ledger of the Lighthouse",
  affiliation = "Harbour University",
  isRevised = false,
): Buffer =>
  makePdf([
    [
      ...column(120, 740, [title], 16, "Times-Bold"),
      ...column(200, 715, ["First Author and Second Author"], 12),
      ...column(240, 700, [affiliation], 12),
      ...column(54, 660, [
        ...filler,
        "Figure 8 shows the tower as the keepers see it from the sea.",
        "[2] argues that the lamp should be lit by a machine, and auto-",
        `matically extinguished at dawn, but ${isRevised ? "one" : "no"} keeper agrees with it.`,
        "A correction is an entry of its own, and it always identifies",
      ]),
      ...figure(isRevised ? 380 : 580),
    ],
    [
      ...column(54, 740, ["References"], 12, "Times-Bold"),
      ...column(54, 720, [
        "[1] Tide tables. Harbour Office.",
        "[2] Lamps without keepers. Trans-",
        "actions on Lighthouses.",
      ]),
    ],
  ]);
