// Recognises the marks that open and close a private range, such as "<!-- private -->" and "#private/end".

const named = (words: string): string => String.raw`(?:private[ :/_-]+(?:${words})|(?:${words})[ :_-]+private)`;
const inComment = (text: string): string => String.raw`(?:<!--|%%)\s*(?:${text})\s*(?:-->|%%)`;

/** After a space, the word must end its line or clause, because a tag may precede a sentence such as "End it". */
const asTag = (words: string): string =>
  String.raw`#private(?:[/_-](?:${words})\b|[ \t:]+(?:${words})(?=[\s*_.]*(?:$|:|-->|%%)))`;

const openingComment = inComment(`private|${named("start|begin")}`);
const closingComment = inComment(String.raw`/\s*private|${named("end|stop")}`);
const closedRange = new RegExp(`${openingComment}[^]*?${closingComment}`, "iy");
const opening = new RegExp(`${openingComment}|${asTag("start|begin")}`, "i");
const closing = new RegExp(`${closingComment}|${asTag("end|stop")}`, "i");
const remark = new RegExp(String.raw`[\p{L}\p{N}].*${inComment("private")}\s*$`, "iu");

export const hasRangeMark = (text: string): boolean => opening.test(text) || closing.test(text);

/** Whether a line says nothing but that a range ends. */
export const isRangeEnd = (line: string): boolean =>
  closing.test(line) && !opening.test(line) && !/[\p{L}\p{N}]/u.test(line.replace(closing, ""));

/** Returns the offset after the comment that closes a range, if a comment opens one at `from`. */
export function endOfRangeAt(markdown: string, from: number): number | undefined {
  closedRange.lastIndex = from;
  return closedRange.test(markdown) ? closedRange.lastIndex : undefined;
}

/** A range that is never closed lasts to the end, but "<!-- private -->" after some text marks only that line. */
export function linesInRanges(lines: readonly string[], code: ReadonlySet<number>): readonly number[] {
  let isOpen = false;
  return lines.flatMap((line, at) => {
    const text = code.has(at) ? "" : line.replace(/`[^`]*`/g, "");
    const isInside = isOpen || opening.test(text);
    if (hasRangeMark(text) && !remark.test(text)) isOpen = !closing.test(text.split(opening).at(-1) ?? "");
    return isInside && line.trim() !== "" ? at : [];
  });
}
