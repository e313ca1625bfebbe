// Compares a note's text as it was typed with the same text as its file returns it.

/** Removes surrounding blank lines. The first line keeps its indentation, which may mark code. */
export function trimBlankLines(text: string): string {
  return text.replace(/^(?:[^\S\n]*\n)+/, "").trimEnd();
}

export const trimBody = (body: string): string => trimBlankLines(body.replace(/\r\n?/g, "\n"));

/** Returns `typed` trimmed or, if saving it only added the line that closes a code fence, `saved` trimmed. */
export function asSaved(typed: string, saved: string): string {
  const before = trimBody(typed);
  const after = trimBody(saved);
  const isOnlyClosed = after.startsWith(before) && /^\n(?:`{3,}|~{3,})$/.test(after.slice(before.length));
  return isOnlyClosed ? after : before;
}

export const isSavedAs = (typed: string, saved: string): boolean => asSaved(typed, saved) === trimBody(saved);

/** Skips fenced code, and captures a heading's marks. Pages have no parser, so indented lines are all left alone. */
const headingPattern = /(?<=^|\n)(?:[ \t>*+\d.)-]*(`{3,}(?![^\n]*`)|~{3,})[^]*?(?:\n[ \t>]*\1|$)|(#{1,6})(?=[ \t]))/g;

/** Shifts a note's headings to level 3 and below, because it lies under a level-2 heading in its file or an export. */
export function withHeadingsDemoted(body: string): string {
  const levels = [...body.matchAll(headingPattern)].flatMap(({ 2: marks }) => marks?.length ?? []);
  const shift = 3 - Math.min(3, ...levels);
  return body.replaceAll(headingPattern, (whole, _fence, marks?: string) =>
    marks === undefined ? whole : whole + "#".repeat(Math.min(shift, 6 - marks.length)),
  );
}
