// Compares two versions of a file, such as a conflict copy and its original. A mark in either holds for both.
import { lettersAndDigits } from "#base/text";
import { splitIntoLines } from "../markdown/block-model";
import { findDoubts } from "./gate";
import { withoutPrivateTags } from "./privacy";

/** Returns a text's lines without their markup, punctuation and private tags. */
const wordsByLine = (text: string): ReadonlySet<string> =>
  new Set(splitIntoLines(withoutPrivateTags(text)).map(lettersAndDigits).filter(Boolean));

/** Whether more than half the lines of the shorter text are also in the longer. */
export function sharesMostLines(one: string, other: string): boolean {
  const own = wordsByLine(one);
  const others = wordsByLine(other);
  return 2 * [...own].filter((line) => others.has(line)).length > Math.min(own.size, others.size);
}

function markedLines(text: string): readonly string[] {
  const lines = splitIntoLines(text);
  return findDoubts(text).flatMap(({ line, kind }) =>
    kind === "tag" || kind === "comment" ? (lines[line] ?? "") : [],
  );
}

/** Whether one version has a tag or a comment that the `other` lacks. */
export function hasNewMarks(version: string, other: string): boolean {
  const known = new Set(markedLines(other));
  return markedLines(version).some((line) => !known.has(line));
}
