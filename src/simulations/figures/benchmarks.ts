// Measurements of MapReduce (§5.3 to §5.5), Spark (§6.1) and Bigtable (Figure 6), before and after a prediction.
import { rect } from "#simulator/views/draw/marks";
import { label, type StaticFigure, tile } from "./figure";

interface Result {
  readonly name: string;
  readonly value: number;
  /** The reader is asked to predict it. */
  readonly isAsked?: true;
  readonly aside?: string;
}

const LONGEST_BAR = 470;

function barsFigure(measure: string, unit: string, results: readonly Result[], isAnswered: boolean): StaticFigure {
  const scale = LONGEST_BAR / Math.max(...results.map(({ value }) => value));
  const bars = results.map(({ name, value, isAsked, aside }) => {
    const isShown = isAnswered || !isAsked;
    const result = `${value.toLocaleString("en-GB")}${unit}${aside ? `, ${aside}` : ""}`;
    return { isAsked, width: isShown ? value * scale : 0, words: `${name}: ${isShown ? result : "?"}` };
  });
  return {
    height: 44 + 84 * bars.length,
    altText: `${measure}, as bars. ${bars.map(({ words }) => words).join(". ")}.`,
    draw: () => [
      label({ x: 4, y: 12 }, measure, { colour: "muted", size: 15 }),
      bars.map(({ isAsked, width, words }, row) => [
        label({ x: 4, y: 54 + 84 * row }, words, { bold: true, size: 15 }),
        width > 0 ? rect({ x: 4, y: 70 + 84 * row, width, height: 36 }, tile(isAsked ? "orange" : "blue")) : [],
      ]),
    ],
  };
}

const sortFigure = (isAnswered: boolean): StaticFigure =>
  barsFigure(
    "Time to sort a terabyte",
    " s",
    [
      { name: "Nothing goes wrong", value: 891 },
      { name: "200 workers killed", value: 933, isAsked: true, aside: "5% longer" },
      { name: "No backup tasks", value: 1283, isAsked: true, aside: "44% longer" },
    ],
    isAnswered,
  );

const iterationFigure = (isAnswered: boolean): StaticFigure =>
  barsFigure(
    "Time for each iteration after the first",
    " s",
    [
      { name: "Hadoop", value: 76 },
      { name: "Hadoop, with its data in memory", value: 62, isAsked: true },
      { name: "Spark", value: 3 },
    ],
    isAnswered,
  );

export const sortQuestionFigure = sortFigure(false);
export const sortAnswerFigure = sortFigure(true);
export const iterationQuestionFigure = iterationFigure(false);
export const iterationAnswerFigure = iterationFigure(true);

export const tabletRatesFigure = barsFigure(
  "Values a second, with one tablet server",
  "",
  [
    { name: "Random writes", value: 8850, isAsked: true },
    { name: "Random reads", value: 1212, isAsked: true },
    { name: "Random reads from memory", value: 10_811 },
    { name: "Scans", value: 15_385 },
  ],
  true,
);
