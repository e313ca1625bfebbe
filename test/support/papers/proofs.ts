// A paper of one column with a lemma and an equation, a proof that cites both, and a wide table under a wider caption.
import { makePdf } from "./make-pdf";
import { type Font, type Mark, widthOf } from "./set-paper";

const words = (text: string, x: number, y: number, size = 10, font: Font = "Times-Roman"): Mark => ({
  kind: "words",
  x,
  y,
  size,
  font,
  text,
});
const sentence =
  "The keeper lights the lamp at dusk and writes down the hour, and then he climbs down to fetch more of the oil.";
const prose = (y: number, count: number): readonly Mark[] =>
  Array.from({ length: count }, (_, row) => words(sentence, 72, y - 12 * row));
const right = 72 + widthOf(sentence, 10);
const rule = (y: number): Mark => ({ kind: "picture", x: 120, y, width: 350, height: 0.6 });

export const proofs = (): Buffer =>
  makePdf([
    [
      ...prose(720, 20),
      words("Lemma 1.", 72, 470, 10, "Times-Bold"),
      words("No lamp that is filled at dusk burns out.", 122, 470),
      ...prose(450, 5),
      words("a = b + c", 270, 378),
      words("(1)", right - widthOf("(1)", 10), 378),
      ...prose(354, 22),
    ],
    [...prose(720, 25), words("By Lemma 1 and (1), the lamp is still lit at dawn.", 72, 420), ...prose(408, 26)],
    [...prose(720, 25), words("Table 1 lists the hours.", 72, 420), ...prose(408, 26)],
    [
      words(`Table 1: ${sentence.slice(0, -8)}.`, 72, 720),
      rule(706),
      ...[696, 686, 676, 666].flatMap((y) => [124, 240, 340, 440].map((x) => words(`${x + y} h`, x, y, 7))),
      rule(660),
      ...prose(630, 44),
    ],
  ]);

/** A paper whose second page cites the tall listing on its third. */
export const withListing = (): Buffer =>
  makePdf([
    prose(720, 52),
    [...prose(720, 25), words("Figure 1 lists the steps.", 72, 420), ...prose(408, 26)],
    [
      ...Array.from({ length: 32 }, (_, row) =>
        words(`lamp[${row}] = fill(oil, wick, hour) + trim(wick);`, 200, 720 - 12 * row),
      ),
      words("Figure 1: The steps of the keeper's night.", 200, 325),
      ...prose(295, 18),
    ],
  ]);
