// A member's question reaches the group whole or not at all, whether through its folder, a message or the clipboard.
// This module needs no parser, so a website's form can send a question at once.
import { hasDoubtfulLink } from "./doubtful-links";
import { hasCommentMark, hasPrivateMarks, hasPrivateTag, type Public } from "./privacy";
import type { KnownText } from "./withheld-passages";

export interface QuestionText {
  readonly text: string;
  readonly passage?: string | undefined;
}

const codeSpan = /(?<![^\s(])`[^`\n]+`(?!`)/g;

/**
 * Throws a message for the member if any of the question may be private. Without `known`, every session's text counts
 * as published. A marked passage is left out.
 */
export function publicQuestion<Question extends QuestionText>(
  question: Question,
  known: KnownText = { isWithheld: () => false, isPublished: () => true },
): Public<Question> {
  const text = question.text.trim();
  if (hasPrivateTag(text))
    throw new Error("This question is tagged #private. Remove the tag to share it with the group.");
  if (hasCommentMark(text.replace(codeSpan, "")))
    throw new Error("This question has a comment (%% or <!--). Remove the comment to share it with the group.");
  if (hasDoubtfulLink(text, known))
    throw new Error("This question links to a file, heading or note that may be private. Remove the link to share it.");
  const passage = hasPrivateMarks(question.passage ?? "") && { passage: undefined };
  return { ...question, text, ...passage } as Public<Question>;
}
