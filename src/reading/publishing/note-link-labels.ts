// The labels of links to notes. We label a link by the note's place, but a label in a file may be a copy of the
// note's first words, which may be private.
import { findWikiLinks } from "../markdown/wiki-links";
import type { Note } from "../model/note";

const plainLabel = "note";
export const placeLabel = /^note(?:\s+on\s+p\.\s+[\p{L}\d–-]{1,15})?$/u;

export const noteLinkLabel = ({ citation }: Pick<Note, "citation">): string =>
  citation && !citation.heading ? `${plainLabel} on p. ${citation.page}` : plainLabel;

export const hasNoteLink = (text: string): boolean => text.includes("#^n-");

/** Whether a text has a link to a note whose label may be a copy. */
export const hasCopiedLabel = (text: string): boolean =>
  findWikiLinks(text).some(
    ({ target, bar, label }) => /#\^n-[\w-]+\s*$/.test(target) && bar !== "" && !placeLabel.test(label),
  );
