// Escapes the text that a page writes into a notes file, so that it cannot start a note, end one or hide the next.
import { withFenceClosed } from "../markdown/block-model";
import { findComments } from "../publishing/comments";
import { trimBody } from "./note-body";
import { fencedLinesOf } from "./note-labels";
import { parseNoteLine } from "./note-line";

type EscapeTest = (line: string, inCode: boolean) => boolean;

const startsNote = (line: string): boolean => parseNoteLine(line.replace(/^\\+/, "")) !== undefined;

/** Whether a line, ignoring leading backslashes, would start a note or a major section. */
const endsNote: EscapeTest = (line, inCode) => startsNote(line) || (!inCode && /^\\*#{1,2}([ \t]|$)/.test(line));

/** Puts a backslash before the lines that need one, and closes an open fence. */
function escapeLines(text: string, needsEscape: EscapeTest): string {
  const lines = trimBody(text).split("\n");
  const close = (all: readonly string[]): readonly string[] => withFenceClosed(all.join("\n")).split("\n");
  let written = close(lines);
  // Escaping a heading can change which of the lines below it are code, so this repeats until nothing changes.
  for (let pass = 0; pass <= lines.length; pass++) {
    const fenced = fencedLinesOf(written);
    const escaped = close(lines.map((line, at) => (needsEscape(line, fenced.has(at)) ? `\\${line}` : line)));
    if (escaped.join("\n") === written.join("\n")) break;
    written = escaped;
  }
  return written.join("\n");
}

function unescapeLines(text: string, needsEscape: EscapeTest): string {
  if (!/^\\/m.test(text)) return text;
  const lines = text.split("\n");
  const fenced = fencedLinesOf(lines);
  return lines
    .map((line, at) => (line.startsWith("\\") && needsEscape(line, fenced.has(at)) ? line.slice(1) : line))
    .join("\n");
}

export const hasOpenComment = (text: string): boolean => findComments(text).at(-1)?.isClosed === false;

/** Splits the mark of a comment that is never closed with a backslash, because Obsidian would hide all later notes. */
export function escapeOpenComment(text: string): string {
  const last = findComments(text).at(-1);
  if (!last || last.isClosed) return text;
  return escapeOpenComment(`${text.slice(0, last.from + 1)}\\${text.slice(last.from + 1)}`);
}

function unescapeOpenComment(text: string): string {
  if (!text.includes("\\")) return text;
  const plain = text.replaceAll("%\\%", "%%").replaceAll("<\\!--", "<!--");
  return plain !== text && escapeOpenComment(plain) === text ? plain : text;
}

export const escapeBody = (body: string): string => escapeLines(body, endsNote);
export const unescapeBody = (text: string): string => unescapeLines(unescapeOpenComment(text), endsNote);

/** For text that lies outside the notes, and so may have any heading. */
export const escapeProse = (text: string): string => escapeLines(text, startsNote);
export const unescapeProse = (text: string): string => unescapeLines(text, startsNote);
