// The content of a note editor: how it starts, when it is worth keeping, and the change that saves it.
import { memoize } from "../../base/maps";
import type { AddedNote, NoteChange } from "../../reading/notes/note-change";
import { idFromBytes } from "../../wire/id-from-bytes";
import type { Note, NoteDraft, NoteTarget } from "../../wire/note";
import {
  areaAt,
  guideLocator,
  type NoteLocation,
  type NoteLocator,
  onPage,
  pageAt,
  pointAt,
  targetAt,
} from "./note-location";

export const newNoteId = (): string => `n-${idFromBytes(crypto.getRandomValues(new Uint8Array(10)))}`;

/** Derives a draft's key from its location, so that a second click on the same place finds the same draft. */
export function draftKey(location: NoteLocation): string {
  if (location.kind === "passage") return `passage ${location.quote.start} ${location.quote.exact.slice(0, 40)}`;
  if (pageAt(location) !== undefined) return `page ${draftTarget(location).section}`;
  return pointAt(location) === undefined ? "session" : `point ${pointAt(location)}`;
}

/** Stored drafts keep a paper's page in `section`, followed by the rectangle of an area: "7 72 480 300 700". */
function draftTarget(location: NoteLocation): NoteTarget {
  const page = pageAt(location);
  const area = areaAt(location);
  const numbers = area ? [page, area.left, area.bottom, area.right, area.top] : [page];
  return { ...targetAt(location), ...(page !== undefined && { section: numbers.join(" ") }) };
}

const parseDraftTarget = memoize((target: NoteTarget): NoteLocation => {
  const { section = "", quote } = target;
  if (!/^\d/.test(section)) return guideLocator.locationOf({ target });
  const [page = 1, left = 0, bottom = 0, right = 0, top] = section.split(" ").map(Number);
  return quote
    ? { kind: "passage", quote, page }
    : onPage(page, top === undefined ? top : { left, bottom, right, top });
});

/** The result keeps its identity while the draft is edited. */
export const draftLocation = ({ target }: NoteDraft): NoteLocation => parseDraftTarget(target);

export const emptyDraft = (kind: Note["kind"], location: NoteLocation): NoteDraft => ({
  key: draftKey(location),
  kind,
  target: draftTarget(location),
  text: "",
});

/** Returns the draft for editing an existing note. */
export function draftFromNote(note: AddedNote, { isPaper, locationOf }: NoteLocator): NoteDraft {
  const { id, kind, body, done, colour } = note;
  const target = draftTarget(locationOf(note));
  // In a paper, only a passage's quotation can be changed.
  const citation = isPaper && !(target.quote && note.citation?.around) ? undefined : note.citation;
  return { key: id, id, kind, target, text: body, done, colour, citation, base: { kind, body, citation } };
}

/** Returns whether there is nothing to save. A highlight needs no text, and a citation counts as content. */
export function isEmptyDraft({ text, kind, target, citation }: NoteDraft): boolean {
  const cites = citation && (citation.page + citation.quotation).trim() !== "" && !(target.quote && citation.around);
  return text.trim() === "" && !cites && !(kind === "highlight" && target.quote);
}

/** Returns whether discarding the draft would lose something that was typed. */
export function hasUnsavedChanges({ text, citation, base }: NoteDraft): boolean {
  return text.trim() !== (base?.body ?? "").trim() || JSON.stringify(citation) !== JSON.stringify(base?.citation);
}

/** Returns whether finishing the draft saves anything, rather than just closing its editor. */
export const needsSaving = (draft: NoteDraft): boolean =>
  !isEmptyDraft(draft) && (draft.kind !== draft.base?.kind || hasUnsavedChanges(draft));

/** Returns whether one of the user's notes already says what the draft says, in the same place. */
export function isAlreadySaved(draft: NoteDraft, notes: readonly Note[]): boolean {
  const summary = ({ kind, citation, target }: Note | NoteDraft, text: string): string =>
    JSON.stringify([kind, text.trim(), citation, target.point, target.section, target.quote?.exact]);
  const wanted = summary(draft, draft.text);
  return notes.some((note) => note.author === undefined && summary(note, note.body) === wanted);
}

/** Returns the change that saves a draft. If its note has been deleted meanwhile, the draft becomes a new note. */
export function changeFromDraft(draft: NoteDraft, notes: readonly Note[], locator: NoteLocator): NoteChange {
  const { id, kind, text: body, citation, done = false, colour, base } = draft;
  const cited = !locator.isPaper ? { citation: citation ?? null } : citation?.quotation.trim() ? { citation } : {};
  if (id !== undefined && notes.some((note) => note.id === id))
    return { kind: "edit", id, fields: { kind, body, ...cited }, base };
  const content = { id: newNoteId(), kind, done, colour, target: { session: "" }, citation, body };
  return { kind: "add", note: { ...content, ...locator.fieldsAt(draftLocation(draft)) } };
}
