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
