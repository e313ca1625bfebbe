// Merges the notes of a conflict copy with the original's, by id. Their common ancestor is unknown, so no text is
// dropped, except for a note that one side has deleted and the other has not changed.
import { collapseWhitespace, foldedWords } from "#base/text";
import { hashText } from "../hash";
import { readBlocks, splitIntoLines } from "../markdown/block-model";
import { outsideComments } from "../publishing/comments";
import { isPrivateNote, withCoverAsTag } from "../publishing/privacy";
import { isSummary, type Note, sameCitation } from "../model/note";
import { type AnchorsFile, currentTombstones } from "./anchors-file";
import type { NoteFields } from "./note-change";

interface CopyChanges {
  readonly added: readonly Note[];
  readonly edits: readonly { readonly original: Note; readonly fields: NoteFields }[];
}

/** Stored in a tombstone, so the result must never change. */
export const fingerprintOf = ({ kind, done, body }: Note): string =>
  hashText(JSON.stringify([kind, done, collapseWhitespace(body)]));

/** Returns those of one side's notes that the other side lacks because it deleted them, just as they are here. */
export const deletedElsewhere = (
  notes: readonly Note[],
  others: readonly Note[],
  anchors: readonly AnchorsFile[],
): readonly Note[] =>
  notes.filter(
    (note) =>
      currentTombstones(anchors, note.id).some((fingerprint) => fingerprint === fingerprintOf(note)) &&
      !others.some(({ id }) => id === note.id),
  );

/** Returns the changes that give the original the notes of the copy. A note that is private in either stays so. */
export function changesFromCopy(originals: readonly Note[], copies: readonly Note[]): CopyChanges {
  const keyOf = (note: Note): string => (isSummary(note) ? "" : note.id);
  const byKey = new Map(originals.map((note) => [keyOf(note), note]));
  const added = copies.filter((copy) => !byKey.has(keyOf(copy))).map(withCoverAsTag);
  const edits = copies.flatMap((copy) => {
    const original = byKey.get(keyOf(copy));
    const isPrivate = original && isPrivateNote(original) && original.coveredBy !== "copy";
    const fields = original && fieldsFrom(isPrivate ? copy : withCoverAsTag(copy), original);
    return original && fields && Object.keys(fields).length > 0 ? { original, fields } : [];
  });
  return { added, edits };
}

function fieldsFrom(copy: Note, original: Note): NoteFields {
  const body = unionOfBodies(copy.body, original.body);
  const isNewer = copy.modified > original.modified;
  // A box that was ticked in the file has no time.
  const isTicked = copy.done && copy.modified === original.modified;
  const hasNewQuote = isNewer && copy.target.quote?.exact !== original.target.quote?.exact;
  return {
    ...(body !== original.body && { body }),
    ...(copy.done !== original.done && (isNewer || isTicked) && { done: copy.done }),
    ...(isNewer && copy.kind !== original.kind && { kind: copy.kind }),
    ...(isNewer && copy.colour !== original.colour && { colour: copy.colour ?? "yellow" }),
    ...(isNewer && copy.citation && !sameCitation(copy.citation, original.citation) && { citation: copy.citation }),
    ...(hasNewQuote && { target: copy.target }),
  };
}

/** Splits a text at the blank lines between its blocks, so that a fence, a list or a comment stays whole. */
function blocksOf(text: string): readonly string[] {
  const lines = splitIntoLines(text);
  const afterGaps = readBlocks(text).flatMap(({ start }, at) =>
    at > 0 && lines[start - 1]?.trim() === "" ? start : [],
  );
  const starts = afterGaps.filter(outsideComments(lines));
  return [0, ...starts].map((start, at) => lines.slice(start, starts[at]).join("\n").trimEnd());
}

const extendsText = (whole: string, start: string): boolean =>
  `${collapseWhitespace(whole)} `.startsWith(`${collapseWhitespace(start)} `.trimStart());

/** Keeps the blocks of both texts. A block that the other side has only continued is not repeated. */
function unionOfBodies(copy: string, original: string): string {
  if (extendsText(original, copy)) return original;
  if (extendsText(copy, original)) return copy;
  const theirs = blocksOf(copy);
  const merged = blocksOf(original).map((text) => ({ text, isPaired: theirs.includes(text) }));
  let position = 0;
  for (const block of theirs) {
    const same = merged.findIndex(({ text }) => text === block);
    const continued = merged.findIndex(
      ({ text, isPaired }) => !isPaired && (extendsText(text, block) || extendsText(block, text)),
    );
    const at = same < 0 ? continued : same;
    const own = merged[at]?.text;
    if (own === undefined) merged.splice(position++, 0, { text: block, isPaired: true });
    else {
      merged[at] = { text: extendsText(own, block) ? own : block, isPaired: true };
      position = at + 1;
    }
  }
  return merged.map(({ text }) => text).join("\n\n");
}

/** Returns a copy's lines with words that the merged files lack, such as an edited label or quotation. */
export function unmergedLines(copy: string, merged: readonly string[]): readonly string[] {
  const known = new Set(merged.flatMap(foldedWords));
  return splitIntoLines(copy).filter((line) => foldedWords(line).some((word) => !known.has(word)));
}
