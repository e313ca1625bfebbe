// The label that starts a note in a notes file, and ends in its id. It is a paragraph, "**Highlight** on p. 7 ^n-a", or
// a task, "- [ ] **Question** on p. 7 ^n-b", so that the file's outline is the reader's own. It may also be a heading,
// or any line that the user has made of these, perhaps in a list or a callout.
import { collapseWhitespace } from "#base/text";

const kindWords = "Note|Highlight|Question|To-?do";
const headingPattern = /^#{1,6}[ \t]+(.*?)[ \t]*\^(n-[\w-]+)[ \t]*$/s;
const labelPattern = /^(?:[-*+][ \t]+(?=\[.\][ \t]|\*\*|__)|(?=\*\*|__))(.*\S)\s+\^(n-[\w-]+)[ \t]*$/su;
/** Requires an id as long as a generated one, so that "2 ^n-1" remains text. */
const plainPattern = /^(?!\\)(\S.*?)\s+\^(n-\w{8,})[ \t]*$/s;
/** One of our labels, with words that the user has typed after its id. */
const overrunPattern = /^([^^]*) (\^n-\w{8,}) ([^^]*[^\s^])\s*$/;
const boldKind = new RegExp(String.raw`^(\[.\] )?(\*\*|__)(${kindWords})\2`, "iu");
const plainKind = new RegExp(`^(?:${kindWords})(?= on | \\(|$)`, "i");
const boxPattern = /^\[.\] /u;
const leadPattern = /^([ \t>]*)((?<=>[ \t]*)\[![\w-]+\][+-]?[ \t]+)?((?:[-*+]|\d+[.)])[ \t]+)?/;

/** The markup that precedes a line's text. */
export interface Lead {
  /** Indentation and the markers of block quotes. */
  readonly margin: string;
  /** A callout's type, such as "[!question] ". */
  readonly callout: string;
  /** A list item's marker, with the space after it. */
  readonly bullet: string;
  readonly text: string;
}

export function splitLead(line: string): Lead {
  const { 0: whole = "", 1: margin = "", 2: callout = "", 3: bullet = "" } = leadPattern.exec(line) ?? [];
  return { margin, callout, bullet, text: line.slice(whole.length) };
}

export interface NoteLine {
  /** The line's text and checkbox, without its markup. */
  readonly heading: string;
  readonly id: string;
  /** Whether the line differs from what we write, and so may only mention a note. */
  readonly isPlain: boolean;
}

/** Whether a line starts with a note's kind in bold, as our labels do. */
export const startsLikeLabel = (line: string): boolean => boldKind.test(splitLead(line).text);

/** Returns undefined if the line cannot start a note. */
export function parseNoteLine(line: string): NoteLine | undefined {
  if (!line.includes("^n-")) return undefined;
  const marked = headingPattern.exec(line) ?? labelPattern.exec(line);
  const [, words, id] = marked ?? matchEditedLabel(line) ?? [];
  if (words === undefined || id === undefined) return undefined;
  const heading = line.startsWith("#") ? words : collapseWhitespace(words).replace(boldKind, "$1$3");
  return { heading, id, isPlain: !marked };
}

function matchEditedLabel(line: string): RegExpExecArray | null {
  const { margin, text } = splitLead(line);
  if (boldKind.test(text)) return plainPattern.exec(text.replace(overrunPattern, "$1 $3 $2"));
  // A block quote may just as well quote another file, ids and all.
  return margin.includes(">") ? null : plainPattern.exec(text);
}

/** Returns the line without its ending. A task without a bullet gets one. */
export function formatNoteLine(heading: string, id: string, lead: Omit<Lead, "text"> = splitLead("")): string {
  const box = boxPattern.exec(heading)?.[0] ?? "";
  const words = heading.slice(box.length).replace(plainKind, "**$&**");
  const bullet = lead.bullet || (box && !lead.callout ? "- " : "");
  const text = box || /^(\*\*|__)/.test(words) ? box + words : `**${words}**`;
  return `${lead.margin}${lead.callout}${bullet}${text} ^${id}`;
}
