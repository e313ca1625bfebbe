// The line that starts a note in a notes file, and ends in its id. It is a paragraph, "**Highlight** on p. 7 ^n-a", or
// a task, "- [ ] **Question** on p. 7 ^n-b", so that the file's outline is the reader's own. It may also be a heading,
// which is what earlier releases wrote.
import { collapseWhitespace } from "../../base/text";

const kindWords = "Note|Highlight|Question|To-do";
const headingPattern = /^#{1,6}[ \t]+(.*?)[ \t]*\^(n-[\w-]+)[ \t]*$/;
const labelPattern = /^(?:[-*+][ \t]+(?=\[.\][ \t]|\*\*|__)|(?=\*\*|__))([^]*\S)\s+\^(n-[\w-]+)[ \t]*$/;
const boldKind = new RegExp(String.raw`^(\[.\] )?(\*\*|__)(${kindWords})\2`);
const plainKind = new RegExp(`^(?:${kindWords})(?= on | \\(|$)`);

/** A formatter may wrap a long label. */
const wrappedLabel = String.raw`(?:- \[.\] )?\*\*(?:${kindWords})\*\* on(?:[^\n^]*\n(?= *[^\s>#*~\x60-])){1,3}[^\n^]*(?<=\s)\^n-[\w-]+[ \t]*(?:\r?\n|$)`;
const linePattern = new RegExp(String.raw`${wrappedLabel}|[^\n]*\n|[^\n]+$`, "g");

/** Splits a file into lines, which keep their endings. A wrapped label counts as one. */
export const splitLines = (text: string): readonly string[] => text.match(linePattern) ?? [];

/** `heading` is the line's text and checkbox, without its markup. Undefined if the line starts no note. */
export function parseNoteLine(line: string): { readonly heading: string; readonly id: string } | undefined {
  if (!line.includes("^n-")) return undefined;
  const [, heading, id] = headingPattern.exec(line) ?? labelPattern.exec(line) ?? [];
  if (heading === undefined || id === undefined) return undefined;
  return { heading: line.startsWith("#") ? heading : collapseWhitespace(heading).replace(boldKind, "$1$3"), id };
}

/** Returns the line without its ending. */
export function formatNoteLine(heading: string, id: string): string {
  const box = /^\[.\] /.exec(heading)?.[0] ?? "";
  const words = heading.slice(box.length).replace(plainKind, "**$&**");
  return `${box ? `- ${box}${words}` : /^(\*\*|__)/.test(words) ? words : `**${words}**`} ^${id}`;
}
