// Notes that were cut out of their file and pasted into another, as Obsidian's Note composer does. Their anchors stay
// behind, and so may a link to the other file.
import { isObject } from "#base/json";
import { anchoredNoteIds, type AnchorsFile } from "./anchors-file";
import { type NotesFile, rawTextOf, splitLines } from "./notes-file";

/** Marks the anchor of a note that the reader has chosen to leave in another file. */
const movedField = "moved";

/** Returns the ids that have an anchor but no note, except those that the reader has left elsewhere. */
export function absentNoteIds(anchors: AnchorsFile, present: ReadonlySet<string>): readonly string[] {
  const entries = isObject(anchors["notes"]) ? anchors["notes"] : {};
  const isLeft = (entry: unknown): boolean => isObject(entry) && entry[movedField] === true;
  return anchoredNoteIds(anchors).filter((id) => !present.has(id) && !isLeft(entries[id]));
}

export function withNotesLeftElsewhere(anchors: AnchorsFile, ids: readonly string[]): AnchorsFile {
  const entries = Object.entries(isObject(anchors["notes"]) ? anchors["notes"] : {}).map(([id, entry]) => [
    id,
    ids.includes(id) && isObject(entry) ? { ...entry, [movedField]: true } : entry,
  ]);
  return { ...anchors, notes: Object.fromEntries(entries) };
}

/** Whether a line is nothing but a wiki link to, or an embed of, the Markdown file with this name. */
function isLinkTo(line: string, fileName: string): boolean {
  const target = /^!?\[\[(?:[^\]|#]*\/)?([^\]|#/]+)[^\]]*\]\]\s*$/.exec(line)?.[1];
  return target === fileName || `${target}.md` === fileName;
}

/**
 * Puts a rule above a link to the file that ends a note, so that the link is no longer read as that note's text.
 * Returns the whole text.
 */
export function withLinkSetApart({ parts, eol }: NotesFile, fileName: string): string {
  const texts = parts.map((part) => {
    if (part.kind !== "note" || part.nesting) return rawTextOf(part);
    const lines = splitLines(part.rest);
    const last = lines.findLastIndex((line) => line.trim() !== "");
    if (!isLinkTo(lines[last] ?? "", fileName)) return rawTextOf(part);
    const gap = lines[last - 1]?.trim() === "" ? "" : eol;
    return rawTextOf({ ...part, rest: lines.toSpliced(last, 0, `${gap}---${eol}${eol}`).join("") });
  });
  return texts.join("");
}
