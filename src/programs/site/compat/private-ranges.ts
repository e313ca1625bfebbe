// Recognises the marks that open and close a private range, such as "<!-- private -->" and "#private/end". Ranges nest.

const named = (words: string): string => String.raw`(?:private[ :/_-]+(?:${words})|(?:${words})[ :_-]+private)`;
const inComment = (text: string): string => String.raw`(?:<!--|%%)\s*(?:${text})\s*(?:-->|%%)`;

/** After a space, the word must end its line or clause, because a tag may precede a sentence such as "End it". */
const asTag = (words: string): string =>
  String.raw`#private(?:[/_-](?:${words})\b|[ \t:]+(?:${words})(?=[\s*_.]*(?:$|:|-->|%%)))`;

const openingComment = inComment(`private|${named("start|begin")}`);
const closingComment = inComment(String.raw`/\s*private|${named("end|stop")}`);
const opening = new RegExp(`${openingComment}|${asTag("start|begin")}`, "i");
const closing = new RegExp(`${closingComment}|${asTag("end|stop")}`, "i");
/** These two capture a mark only if it opens a range. */
const anyMark = new RegExp(`(${opening.source})|${closing.source}`, "gi");
const commentMark = new RegExp(`(${openingComment})|${closingComment}`, "gi");
const openingCommentHere = new RegExp(openingComment, "iy");
const trailingComment = new RegExp(String.raw`[\p{L}\p{N}].*${inComment("private")}\s*$`, "iu");

/** The marks that we write. Markdown's previews hide them, and every release reads them alike. */
export const rangeComments = { opening: "<!-- private -->", closing: "<!-- /private -->" } as const;

export const hasRangeStart = (text: string): boolean => opening.test(text);

export const hasRangeEnd = (text: string): boolean => closing.test(text);

export const hasRangeMark = (text: string): boolean => hasRangeStart(text) || hasRangeEnd(text);

/**
 * Returns the offset after the comment that closes a range, if a comment opens one at `from`. Returns Infinity if there
 * are closing comments below, but too few of them.
 */
export function endOfRangeAt(markdown: string, from: number): number | undefined {
  openingCommentHere.lastIndex = from;
  if (!openingCommentHere.test(markdown)) return undefined;
  let depth = 0;
  let hasEnd = false;
  for (const { 0: mark, 1: opens, index } of markdown.slice(from).matchAll(commentMark)) {
    depth += opens === undefined ? -1 : 1;
    hasEnd ||= opens === undefined;
    if (depth === 0) return from + index + mark.length;
  }
  return hasEnd ? Infinity : undefined;
}

function withoutClosedRanges(text: string): string {
  let rest = "";
  let at = 0;
  for (const { index } of text.matchAll(commentMark)) {
    const end = index < at ? undefined : endOfRangeAt(text, index);
    if (end === undefined || end === Infinity) continue;
    rest += text.slice(at, index);
    at = end;
  }
  return rest + text.slice(at);
}

/** Whether a text has a range's mark that no other pairs with. In a note, it counts as a tag. */
export const hasUnpairedMark = (text: string): boolean => hasRangeMark(text) && hasRangeMark(withoutClosedRanges(text));

/** Whether a text has ranges between marking comments, and nothing outside them. */
export const isOnlyRanges = (text: string): boolean => opening.test(text) && withoutClosedRanges(text).trim() === "";

export const withoutRangeMarks = (text: string): string => text.replace(anyMark, "");

/**
 * Returns the number of ranges that are open after a line without its code. It is negative if the line ends a range
 * that never started. "<!-- private -->" after some text opens none, but counts as a tag.
 */
export function rangeDepthAfter(depth: number, line: string): number {
  if (trailingComment.test(line)) return depth;
  let open = Math.max(depth, 0);
  for (const [, opens] of line.matchAll(anyMark)) if (open >= 0) open += opens === undefined ? -1 : 1;
  return open;
}

/**
 * Returns the 0-based lines in a range, with those of its marks, given a text's lines without their code. A range that
 * is never closed lasts to the end.
 */
export function linesInRanges(prose: readonly string[]): ReadonlySet<number> {
  const enclosed = new Set<number>();
  let depth = 0;
  for (const [at, line] of prose.entries()) {
    const wasOpen = depth > 0;
    depth = rangeDepthAfter(depth, line);
    if (depth >= 0 && (wasOpen || (hasRangeStart(line) && !trailingComment.test(line)))) enclosed.add(at);
  }
  return enclosed;
}
