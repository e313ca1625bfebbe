// Counts a session's words, separately for the visible guide, the folded parts and the discussion.
import { plainText } from "#reading/markdown/blocks-plugin";
import { parseMarkdown } from "#reading/render/markdown";
import type { Session } from "#reading/model/session";

interface WordCount {
  readonly open: number;
  readonly folded: number;
  readonly discussion: number;
}

/** A typical speed for careful reading. */
const wordsPerMinute = 200;

export function wordCount(session: Session): WordCount {
  const { tokens } = parseMarkdown(session.body, {
    groups: session.groups,
    registry: { lab: () => undefined, ids: [] },
    home: () => undefined,
  });
  const count = { open: 0, folded: 0, discussion: 0 };
  let inDiscussion = false;
  let depth = 0;
  tokens.forEach((token, at) => {
    if (token.type === "heading_open" && token.tag === "h2")
      inDiscussion = plainText(tokens[at + 1]?.children ?? []) === "Discussion";
    if (token.type.startsWith("folded_")) depth += token.nesting;
    const wordTotal =
      token.type === "inline"
        ? (plainText(token.children ?? []).match(/[\p{L}\p{N}][\p{L}\p{N}’'.,-]*/gu) ?? []).length
        : 0;
    count[inDiscussion ? "discussion" : depth > 0 ? "folded" : "open"] += wordTotal;
  });
  return count;
}

export function minutesToRead(count: number): number {
  return Math.max(1, Math.round(count / wordsPerMinute));
}
