// Turns a note's comments into text, for an export that the reader has asked to include them.
import { findComments, withoutCommentMarks } from "../publishing/comments";

export const withCommentsShown = (markdown: string): string =>
  findComments(markdown).reduceRight(
    (text, { from, to }) => text.slice(0, from) + withoutCommentMarks(text.slice(from, to)).trim() + text.slice(to),
    markdown,
  );
