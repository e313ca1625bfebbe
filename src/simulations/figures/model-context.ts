// Which words of a sentence a language model uses to predict the next: an n-gram model the last few, a Transformer all.
import { curvePath } from "#simulator/views/draw/curves";
import { offsetMidpoint } from "#simulator/views/draw/geometry";
import { type Marks, path, rect, text } from "#simulator/views/draw/marks";
import { dashed, label, outline, pen, type StaticFigure, tile } from "./figure";

const sentence = ["The", "keys", "on", "the", "kitchen", "table"];
const subjectIndex = 1;

interface Row {
  readonly title: string;
  readonly prediction: string;
  readonly right: boolean;
  /** Returns how much attention a word gets, or undefined if it is outside the model's context. */
  attention(word: number): "some" | "much" | undefined;
}

const rows: readonly Row[] = [
  {
    title: "n-gram model (n = 3)",
    prediction: "is",
    right: false,
    attention: (word) => (word >= sentence.length - 2 ? "some" : undefined),
  },
  {
    title: "Transformer",
    prediction: "are",
    right: true,
    attention: (word) => (word === subjectIndex ? "much" : "some"),
  },
];

const left = 4;
const pitch = 66;
const boxWidth = 60;
const boxHeight = 28;
const middle = (word: number): number => left + word * pitch + boxWidth / 2;

function drawRow({ title, prediction, right, attention }: Row, top: number): Marks {
  const y = top + 62;
  const seen = sentence.map((_, word) => {
    const level = attention(word);
    const from = { x: middle(word), y };
    const to = { x: middle(sentence.length), y };
    const bend = offsetMidpoint(from, to, -2 * Math.min(46, 14 + (to.x - from.x) / 6));
    return level && path(curvePath({ from, bend, to }), pen("blue", level === "much" ? 5 : 1.25));
  });
  return [
    label({ x: left, y: top }, title, { bold: true }),
    seen,
    sentence.map((word, at) => {
      const isVisible = attention(at) !== undefined;
      return [
        rect(
          { x: left + at * pitch, y, width: boxWidth, height: boxHeight },
          isVisible ? tile("blue") : dashed(outline),
        ),
        text({ x: middle(at), y: y + 15 }, word, { colour: isVisible ? "ink" : "muted", align: "middle" }),
      ];
    }),
    rect({ x: left + sentence.length * pitch, y, width: boxWidth, height: boxHeight }, tile(right ? "purple" : "red")),
    text({ x: middle(sentence.length), y: y + 15 }, prediction, { bold: true, align: "middle" }),
    label({ x: middle(sentence.length), y: y + boxHeight + 12 }, right ? "✓ right" : "✗ wrong", { align: "middle" }),
  ];
}

export const modelContextFigure: StaticFigure = {
  height: 252,
  altText: rows
    .map(({ title, prediction, right, attention }) => {
      const seen = sentence.filter((_, word) => attention(word) !== undefined);
      const emphasis =
        attention(subjectIndex) === "much" ? `, and pays most attention to “${sentence[subjectIndex] ?? ""}”` : "";
      return `${title}: uses ${seen.length} of ${sentence.length} words, ${seen.join(" ")}${emphasis}. It predicts “${prediction}”, which is ${right ? "right" : "wrong"}.`;
    })
    .join(" "),
  draw: () => [
    rows.map((row, at) => drawRow(row, 12 + at * 118)),
    label({ x: left, y: 242 }, "Thick line: much attention. The widths are an illustration.", {
      colour: "muted",
      size: 12,
    }),
  ],
};
