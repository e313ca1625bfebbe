// Writes a discussion point as the first paragraph of its block in a session file, and reads it back.
import type { DiscussionPoint, Session } from "#reading/model/session";

const blockStart = /^(?:[-*+>#=`~|:<]|\[|\d{1,9}[.)])/;
/** Inline markup that only looks like the start of a block: "[Quill](…)", "*Why?*" or "`fsync`". */
const inlineStart = /^(?:\[[^[\]]*\]\(|\*{1,3}[^\s*]|`[^`])/;

/** Escapes whatever would start a block other than a paragraph. */
export function escapeAsParagraph(text: string): string {
  return blockStart.test(text) && !inlineStart.test(text) ? text.replace(/^\d*/, "$&\\") : text;
}

/** Returns the point's Markdown as the group's page had it, without the material that was added below. */
export function pointMarkdown(
  { body, bodyLine }: Pick<Session, "body" | "bodyLine">,
  { line }: Pick<DiscussionPoint, "line">,
): string {
  const lines = body.split("\n").slice(line - bodyLine + 1);
  const end = lines.findIndex((text) => text.trim() === "" || text.startsWith(":::"));
  const paragraph = (end < 0 ? lines : lines.slice(0, end)).join(" ").trim();
  const plain = paragraph.replace(/^(\d*)\\/, "$1");
  return blockStart.test(plain) ? plain : paragraph;
}
