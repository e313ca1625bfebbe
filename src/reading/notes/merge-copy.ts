// Merges the notes of a conflict copy with the original's, by id. Their common ancestor is unknown, so no text is
// dropped, and a note that only one side has deleted returns.
import { collapseWhitespace } from "../../base/text";
import { isPrivateNote, withOwnTag } from "../publishing/privacy";
import { mergeNoteBodies } from "./merge-bodies";
import { isSummary, type Note, sameCitation } from "./note";
import type { NoteFields } from "./note-change";

interface CopyChanges {
  readonly added: readonly Note[];
  readonly edits: readonly { readonly original: Note; readonly fields: NoteFields }[];
}

/** Returns the changes that give the original everything in the copy. A note that is private in either stays private. */
export function changesFromCopy(originals: readonly Note[], copies: readonly Note[]): CopyChanges {
  const keyOf = (note: Note): string => (isSummary(note) ? "" : note.id);
  const byKey = new Map(originals.map((note) => [keyOf(note), note]));
  const added = copies.filter((copy) => !byKey.has(keyOf(copy))).map(withOwnTag);
  const edits = copies.flatMap((copy) => {
    const original = byKey.get(keyOf(copy));
    const fields = original && fieldsFrom(isPrivateNote(original) ? copy : withOwnTag(copy), original);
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

/** Keeps the paragraphs of both texts. A paragraph that the other side has only extended is not repeated. */
function unionOfBodies(copy: string, original: string): string {
  const paragraphsOf = (text: string): readonly string[] => (text === "" ? [] : text.split("\n\n"));
  const holds = (whole: string, part: string): boolean =>
    ` ${collapseWhitespace(whole)} `.includes(` ${collapseWhitespace(part)} `);
  const own = paragraphsOf(original);
  const theirs = paragraphsOf(copy).map((paragraph) =>
    own.includes(paragraph) ? paragraph : (own.find((each) => holds(each, paragraph)) ?? paragraph),
  );
  const shared = own.filter((paragraph) => theirs.some((each) => holds(each, paragraph)));
  return mergeNoteBodies(shared.join("\n\n"), theirs.join("\n\n"), original);
}
