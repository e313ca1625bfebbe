// The part of a member's question that may reach the group, whether through its folder, a message or the clipboard.
import { withoutHeadingsInNote } from "./heading-links";
import { hasPrivateMarks, hasPrivateTag, type Public } from "./privacy";
import { publicText } from "./private-text";
import type { KnownText } from "./withheld-passages";

export const publicQuestionText = (text: string): string => publicText(text).trim();

export interface QuestionText {
  readonly text: string;
  readonly passage?: string | undefined;
}

/** Omits whatever is private. Throws a message for the member if that is the whole question. */
export function publicQuestion<Question extends QuestionText>(question: Question): Public<Question> {
  const text = publicQuestionText(question.text);
  if (text === "" && hasPrivateTag(question.text))
    throw new Error("This question is tagged #private. Remove the tag to share it with the group.");
  if (text === "" && hasPrivateMarks(question.text))
    throw new Error("This question is all in a comment. Remove the comment's marks to share it with the group.");
  const passage = hasPrivateMarks(question.passage ?? "") && { passage: undefined };
  return { ...question, text, ...passage } as Public<Question>;
}

/** A question in a file is filtered again with its season. One in a message is not, so its links are filtered here. */
export function questionForChat<Question extends QuestionText>(question: Question, known: KnownText): Public<Question> {
  const shown = publicQuestion(question);
  return { ...shown, text: withoutHeadingsInNote(shown.text, known) };
}
