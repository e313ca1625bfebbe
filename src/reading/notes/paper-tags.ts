// A paper's tags are in two places: the library's index, since a paper may have no notes, and the front matter of its
// notes file. The anchors file records those that were copied from the first to the second, so that either may change.
import { stringOrEmpty } from "#base/json";
import { memoize, uniqueBy } from "#base/maps";
import { type AnchorsFile, parseAnchorsFile } from "./anchors-file";
import { tagsInProperties } from "./front-matter";
import type { NoteFileContents } from "./notes";
import { tagKey } from "../markdown/notes-tags";

export const copiedTags = (anchors: AnchorsFile | undefined): readonly string[] =>
  Array.isArray(anchors?.["tags"]) ? anchors["tags"].map(stringOrEmpty) : [];

/** Cached, because the library lists every paper's tags after each save. */
const writtenIn = memoize(({ markdown }: NoteFileContents) => tagsInProperties(markdown));
const copiedIn = memoize(({ anchors }: NoteFileContents) => copiedTags(parseAnchorsFile(anchors)));

/** Returns a paper's tags, given those that the index lists. */
export function paperTags(listed: readonly string[], files: readonly NoteFileContents[]): readonly string[] {
  const written = files.flatMap(writtenIn);
  const copied = listed.length === 0 ? [] : files.flatMap(copiedIn);
  const has = (tags: readonly string[], tag: string): boolean => tags.map(tagKey).includes(tagKey(tag));
  return uniqueBy([...listed.filter((tag) => has(written, tag) || !has(copied, tag)), ...written], tagKey);
}
