// Notices the marks that may be meant for more than the note or remark that holds them. Nothing measures how far.
import { findComments } from "./comments";
import { hasPrivateTag } from "./privacy";

/** Opens or closes a range, as "#private/start", "#/private" and "#endprivate" do. */
export const rangeTag =
  /#private[ \t/:_-]*(?:start|begin|end|stop)(?![a-z\d])|#(?:\/|(?:start|begin|end|stop)[/_-]?)private\b/i;
const headingLine = /^[\s>]*(?:#{1,6}(?:\s|$)|(?:=+|-+)\s*$)/m;

/** Whether a text has an open comment, a range's tag, or a comment about privacy, such as "<!-- BEGIN PRIVATE -->". */
export const opensRange = (text: string): boolean =>
  rangeTag.test(text) ||
  findComments(text).some(({ from, to, isClosed }) => !isClosed || /private/i.test(text.slice(from, to)));

/** Whether a tag is in a heading or in the paragraph below one. Lines must end in "\n". */
export const tagsHeading = (text: string): boolean =>
  text
    .split(/\n\s*\n/)
    .some((paragraph, at, all) => hasPrivateTag(paragraph) && headingLine.test(`${all[at - 1] ?? ""}\n${paragraph}`));
