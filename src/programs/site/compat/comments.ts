// Comments as releases up to 0.13 read them: the text between two marking comments is one too.
import type { Block } from "#reading/markdown/block-model";
import {
  type Comment,
  findComments as findPlainComments,
  withoutComments as withoutPlainComments,
} from "#reading/publishing/comments";
import { endOfRangeAt } from "./private-ranges";

export { mayHaveComment, spansOutside, withoutCommentMarks, withoutSyntaxComments } from "#reading/publishing/comments";

export const findComments = (markdown: string, blocks?: readonly Block[]): readonly Comment[] =>
  findPlainComments(markdown, blocks, endOfRangeAt);

export const withoutComments = (markdown: string): string => withoutPlainComments(markdown, endOfRangeAt);
