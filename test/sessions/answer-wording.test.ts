// Checks that the form of a prediction's answers does not give the right one away.
import { expect, it } from "vitest";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const sessions = shippedSeasons.flatMap(({ season }) => season.sessions);

it.each(sessions)(
  "guide $id gives feedback on each answer, and hides the right ones among the others",
  ({ scenes }) => {
    const predictions = scenes.flatMap(({ prediction }) => (prediction ? [prediction.answers] : []));
    expect(predictions.flat().filter(({ feedback }) => feedback === "")).toEqual([]);
    if (predictions.length < 3) return;
    const positions = predictions.map((answers) => answers.findIndex(({ isRight }) => isRight));
    const longest = predictions.map((answers) => answers.toSorted((a, b) => b.text.length - a.text.length)[0]?.isRight);
    expect(new Set(positions).size, "positions of the right answer").toBeGreaterThan(1);
    expect(longest, "whether the longest answer is right").toContain(false);
  },
);

it("rewards no rule of thumb about position or length, across all guides", () => {
  type Answers = readonly { readonly text: string; readonly isRight: boolean }[];
  const questions: readonly Answers[] = sessions.flatMap(({ scenes }) =>
    scenes.flatMap(({ prediction }) => (prediction ? [prediction.answers] : [])),
  );
  const byLength = (answers: Answers): Answers => answers.toSorted((a, b) => a.text.length - b.text.length);
  const scoreOf = (order: (answers: Answers) => Answers, at: number): number =>
    questions.filter((answers) => order(answers)[at]?.isRight).length / questions.length;
  for (const at of [0, 1, 2]) {
    expect(scoreOf((answers) => answers, at)).toBeLessThan(0.4);
    expect(scoreOf(byLength, at)).toBeLessThan(0.5);
  }
});
