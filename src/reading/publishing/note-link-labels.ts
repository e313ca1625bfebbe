// The labels of links to notes. We label a link by the note's place, but a label in a file may be a copy of the
// note's first words, which may be private.
import { replaceSpans } from "../markdown/spans";
import { findWikiLinks, writeWikiLink } from "../markdown/wiki-links";
import type { Note } from "../model/note";

const plainLabel = "note";
export const placeLabel = /^note(?:\s+on\s+p\.\s+[\p{L}\d–-]{1,15})?$/u;

export const noteLinkLabel = ({ citation }: Pick<Note, "citation">): string =>
  citation && !citation.heading ? `${plainLabel} on p. ${citation.page}` : plainLabel;

export const hasNoteLink = (text: string): boolean => text.includes("#^n-");

/** Replaces each label that may be a copy. */
export const withoutCopiedLabels = (text: string): string =>
  replaceSpans(text, findWikiLinks(text), (link) => {
    const isKept = !/#\^n-[\w-]+\s*$/.test(link.target) || link.bar === "" || placeLabel.test(link.label);
    return isKept ? undefined : writeWikiLink({ ...link, label: plainLabel });
  });
