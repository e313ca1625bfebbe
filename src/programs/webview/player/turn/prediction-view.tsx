// A question that a lesson has passed: its options, and the verdict on the one that was picked.
import type { JSX } from "preact";

interface AnswersProps {
  readonly options: readonly string[];
  readonly prediction: string;
  /** Undefined until the run has given one. A choice that predicts nothing never has one. */
  readonly answer: string | undefined;
}

export function PastAnswers({ options, prediction, answer }: AnswersProps): JSX.Element {
  const toneOf = (option: string): string =>
    option === answer ? "right" : option !== prediction ? "" : answer === undefined ? "chosen" : "wrong";
  return (
    <div class="lesson-answers">
      {options.map((option) => (
        <span class={`answer-choice ${toneOf(option)}`} aria-disabled="true" aria-hidden={option !== prediction}>
          {option}
        </span>
      ))}
    </div>
  );
}

export const VerdictLine = ({ isWrong, text }: { readonly isWrong: boolean; readonly text: string }): JSX.Element => (
  <span>
    <b class={isWrong ? "is-wrong" : "is-right"}>{text}</b>
  </span>
);
