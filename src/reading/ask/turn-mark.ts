// Finds one of a note's questions again, because the reader may edit the note while a model is answering.
import { turnsIn } from "../model/asked-question";

export interface TurnMark {
  /** All of the note's questions at the time. */
  readonly questions: readonly string[];
  readonly index: number;
}

/** Once the answers above a follow-up are deleted, it is read as the end of the first question, label included. */
const questionsIn = (body: string): readonly string[] =>
  turnsIn(body).map(({ question }) => question.split(/^\*\*Follow-up:\*\* /m).at(-1) ?? question);

/** Marks the question at `index` of `turnsIn`. By default, that is the last. */
export function markTurn(body: string, index?: number): TurnMark {
  const questions = questionsIn(body);
  return { questions, index: index ?? questions.length - 1 };
}

/** Returns the marked question's index in `turnsIn`, or -1 if it is gone or cannot be told from another. */
export function findTurn(body: string, { questions, index }: TurnMark): number {
  const now = questionsIn(body);
  const indicesIn = (texts: readonly string[]): readonly number[] =>
    texts.flatMap((text, at) => (text === questions[index] ? at : []));
  const before = indicesIn(questions);
  const after = indicesIn(now);
  if (after.length === before.length) return after[before.indexOf(index)] ?? -1;
  const isReworded = now.length === questions.length && now.every((text, at) => at === index || text === questions[at]);
  return isReworded ? index : -1;
}
