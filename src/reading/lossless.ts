// Keeps a rewrite of a user's file from changing anything that it was not meant to.
import { diffIndices } from "node-diff3";

/** Throws unless the parts into which a file was parsed restore it exactly. Call this before writing any of them. */
export function assertJoinsUp(parts: readonly string[], text: string): void {
  const joined = parts.join("");
  if (joined === text) return;
  let offset = 0;
  while (joined[offset] === text[offset]) offset++;
  const line = text.slice(0, offset).split("\n").length;
  throw new Error(`Line ${line} could not be read without losing some of its text, so the file was left as it is.`);
}

/** Only CR and LF end a line of Markdown. A pattern's "." and "^" would also stop at U+2028 and U+2029. */
const linesOf = (text: string): readonly string[] => text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? [];

export const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, "\n");

/**
 * Applies an edit that expects every line to end in "\n". The lines that it leaves alone keep their own endings, and
 * new lines get the ending that most of the file has.
 */
export function keepingLineEndings(text: string, edit: (text: string) => string): string {
  if (!text.includes("\r")) return edit(text);
  const lines = linesOf(text);
  const before = lines.map(withLineFeeds);
  const eol = 2 * lines.filter((line) => line.endsWith("\r\n")).length >= lines.length ? "\r\n" : "\n";
  const edited = diffIndices(before, [...linesOf(edit(before.join("")))]).reduceRight(
    (all, { buffer1: [start, count], buffer2Content: added }) =>
      all.toSpliced(start, count, ...added.map((line) => line.replace("\n", eol))),
    lines,
  );
  // After a lone CR, a blank line's LF would become part of that ending.
  return edited.map((line, at) => (line === "\n" && edited[at - 1]?.endsWith("\r") ? "\r\n" : line)).join("");
}

/** Adds the line breaks that a text needs to end in a blank line. */
export const endingInBlankLine = (text: string): string =>
  text === "" || text.endsWith("\n\n") ? text : text + (text.endsWith("\n") ? "\n" : "\n\n");
