// A member's question reaches the group whole or not at all, whether through its folder, a message or the clipboard.
import type { DoubtKind } from "../model/doubt";
import { hasDoubtfulLink } from "./doubtful-links";
import { findDoubts, passesGate, publicComment } from "./gate";
import { hasPrivateMarks, hasPrivateTag, type Public } from "./privacy";
import { allPublished } from "./withheld-passages";

export interface QuestionText {
  readonly text: string;
  readonly passage?: string | undefined;
}

function refusal(kind: DoubtKind): string {
  if (kind === "tag") return "This question is tagged #private. Remove the tag to share it with the group.";
  if (kind === "comment")
    return "This question has a comment (%% or <!--). Remove the comment to share it with the group.";
  const guess = kind === "call" ? "seems to have a call's address or a passcode" : "looks private";
  return `This question ${guess}. If it is public, end that line with ${publicComment} to share it.`;
}

/**
 * Throws a message for the member if any of the question may be private. Without `known`, every session's text counts
 * as published. A passage that may be private is left out.
 */
export function publicQuestion<Question extends QuestionText>(
  question: Question,
  known = allPublished,
): Public<Question> {
  const { passage = "" } = question;
  const text = question.text.trim();
  if (hasDoubtfulLink(text, known))
    throw new Error("This question links to a file, heading or note that may be private. Remove the link to share it.");
  // A rule at the top would be read as front matter, and a file of questions holds a listing's tag as plain text.
  const kind = hasPrivateTag(text) ? "tag" : findDoubts(`\n${text}`)[0]?.kind;
  if (kind) throw new Error(refusal(kind));
  const omitted = (hasPrivateMarks(passage) || !passesGate(passage)) && { passage: undefined };
  return { ...question, text, ...omitted } as Public<Question>;
}
