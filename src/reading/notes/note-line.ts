// The line that starts a note in a notes file, and ends in its id. It is a paragraph, "**Highlight** on p. 7 ^n-a", or
// a task, "- [ ] **Question** on p. 7 ^n-b", so that the file's outline is the reader's own. It may also be a heading,
// which is what earlier releases wrote, or any line that the user has made of these.
import { collapseWhitespace } from "../../base/text";

const kindWords = "Note|Highlight|Question|To-?do";
const headingPattern = /^#{1,6}[ \t]+(.*?)[ \t]*\^(n-[\w-]+)[ \t]*$/;
const labelPattern = /^(?:[-*+][ \t]+(?=\[.\][ \t]|\*\*|__)|(?=\*\*|__))([^]*\S)\s+\^(n-[\w-]+)[ \t]*$/;
/** Requires an id as long as a generated one, so that "2 ^n-1" remains text. */
const plainPattern = /^(?!\\|\s*>)\s*(?:(?:[-*+]|\d+[.)])\s+)?(\S.*?)\s+\^(n-\w{8,})[ \t]*$/;
/** One of our labels, with words that the user has typed after its id. */
const overrunPattern = new RegExp(
  String.raw`^((?:- \[.\] )?\*\*(?:${kindWords})\*\*[^^]*) (\^n-\w{8,}) ([^^]*[^\s^])\s*$`,
);
const boldKind = new RegExp(String.raw`^(\[.\] )?(\*\*|__)(${kindWords})\2`, "i");
const plainKind = new RegExp(`^(?:${kindWords})(?= on | \\(|$)`, "i");

/** A formatter may wrap a long label. Text that merely starts like one may end in a power, "2 ^n-1". */
const wrappedLabel = String.raw`(?:- \[.\] )?\*\*(?:${kindWords})\*\* on(?:[^\n^]*\n(?= *[^\s>#*~\x60\\-])){1,3}[^\n^]*(?<=\s)\^n-(?!\d+\b)[\w-]+[ \t]*(?:\r?\n|$)`;
const linePattern = new RegExp(String.raw`${wrappedLabel}|[^\n]*\n|[^\n]+$`, "g");

/** Splits a file into lines, which keep their endings. A wrapped label counts as one. */
export const splitLines = (text: string): readonly string[] => text.match(linePattern) ?? [];

export interface NoteLine {
  /** The line's text and checkbox, without its markup. */
  readonly heading: string;
  readonly id: string;
  /** Whether the line differs from what we write, and so may only mention a note. */
  readonly isPlain: boolean;
}

/** Returns undefined if the line cannot start a note. */
export function parseNoteLine(line: string): NoteLine | undefined {
  if (!line.includes("^n-")) return undefined;
  const marked = headingPattern.exec(line) ?? labelPattern.exec(line);
  const [, words, id] = marked ?? plainPattern.exec(line.replace(overrunPattern, "$1 $3 $2")) ?? [];
  if (words === undefined || id === undefined) return undefined;
  const heading = line.startsWith("#") ? words : collapseWhitespace(words).replace(boldKind, "$1$3");
  return { heading, id, isPlain: !marked };
}

/** Returns the line without its ending. */
export function formatNoteLine(heading: string, id: string): string {
  const box = /^\[.\] /.exec(heading)?.[0] ?? "";
  const words = heading.slice(box.length).replace(plainKind, "**$&**");
  return `${box ? `- ${box}${words}` : /^(\*\*|__)/.test(words) ? words : `**${words}**`} ^${id}`;
}
