// Two concurrent insertions into a word, addressed by position and by identifier (Shapiro et al., RR-7506, §3.5).
import { type Marks, rect, text } from "#simulator/views/draw/marks";
import { label, outline, type StaticFigure, tile } from "./figure";

const authors: Readonly<Record<string, "blue" | "orange">> = { H: "blue", S: "orange" };

const insertAt = (word: string, index: number, letter: string): string =>
  word.slice(0, index) + letter + word.slice(index);
/** No letter occurs twice, so each serves as its own identifier. */
const insertAfter = (word: string, anchor: string, letter: string): string =>
  insertAt(word, word.indexOf(anchor) + 1, letter);

const rows = [
  { title: "Both start with", word: "CAT" },
  { title: "Ann inserts H", word: insertAt("CAT", 1, "H") },
  { title: "Meanwhile Ben inserts S", word: insertAt("CAT", 3, "S") },
  { title: "Ann gets “S after 3 letters”", word: insertAt("CHAT", 3, "S") },
  { title: "Ann gets “S after this T”", word: insertAfter("CHAT", "T", "S") },
];

function letters(word: string, y: number): Marks {
  return word.split("").map((letter, at) => {
    const x = 236 + 48 * at;
    const hue = authors[letter];
    return [
      rect({ x, y: y - 22, width: 42, height: 44 }, { ...(hue ? tile(hue) : outline), radius: 4 }),
      text({ x: x + 21, y }, letter, { size: 22, bold: true, align: "middle" }),
    ];
  });
}

export const sequenceFigure: StaticFigure = {
  height: 360,
  altText: rows.map(({ title, word }) => `${title}: ${word}.`).join(" "),
  draw: () =>
    rows.map(({ title, word }, at) => {
      const y = 30 + 62 * at + (at > 2 ? 50 : 0);
      return [label({ x: 4, y }, title, { size: 16, bold: at > 2 }), letters(word, y)];
    }),
};
