// The content of a note editor: how it starts, when it is worth keeping, and the change that saves it.
import { memoize } from "#base/maps";
import type { AddedNote, NoteChange, NoteFields } from "#reading/notes/note-change";
import { idFromBytes } from "#programs/wire/id-from-bytes";
import type { Note, NoteDraft, NoteTarget } from "#programs/wire/note";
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
import { isSummary, type NoteAudience } from "#reading/model/note";
import { withHeadingsDemoted } from "#reading/notes/note-body";
import { type PrivacyCause, privacyOf } from "#reading/publishing/privacy";
import { defaultAudience } from "./page-group";
import { blankQuestion } from "#reading/model/asked-question";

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
  audience: defaultAudience(),
});

/** Returns the note for a question that was left empty. It is a plain note, so that it never waits for the meeting. */
export const blankQuestionAt = (location: NoteLocation, { fieldsAt }: NoteLocator): Note => ({
  id: newNoteId(),
  kind: "note",
  done: false,
  body: blankQuestion,
  target: { session: "" },
  ...fieldsAt(location),
  created: "",
  modified: "",
});

/** Returns the draft for editing an existing note. */
export function draftFromNote(note: AddedNote, { isPaper, locationOf }: NoteLocator): NoteDraft {
  const { id, kind, body, done, colour, audience } = note;
  const target = draftTarget(locationOf(note));
  // In a paper, only a passage's quotation can be changed.
  const citation = isPaper && !(target.quote && note.citation?.around) ? undefined : note.citation;
  const base = { kind, body, citation };
  return { key: id, id, kind, target, text: body, done, colour, citation, base, audience, baseAudience: audience };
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
  !isEmptyDraft(draft) &&
  (draft.kind !== draft.base?.kind || draft.audience !== draft.baseAudience || hasUnsavedChanges(draft));

/** Returns whether one of the user's notes already says what the draft says, in the same place. */
export function isAlreadySaved(draft: NoteDraft, notes: readonly Note[]): boolean {
  const summary = ({ kind, citation, target }: Note | NoteDraft, text: string): string =>
    JSON.stringify([kind, text.trim(), citation, target.point, target.section, target.quote?.exact]);
  const wanted = summary(draft, draft.text);
  return notes.some((note) => note.author === undefined && summary(note, note.body) === wanted);
}

/**
 * Returns the audience that a draft's editor shows. "Group" holds only if the reader chose it for this draft, or if the
 * note is still the group's, so that a draft never shares a note again that was withdrawn elsewhere.
 */
export function audienceOfDraft(
  { audience, baseAudience }: Pick<NoteDraft, "audience" | "baseAudience">,
  note: Note | undefined,
): NoteAudience {
  const isInherited = audience === undefined || (audience === "group" && baseAudience === "group");
  return isInherited ? (note?.audience ?? "personal") : audience;
}

/** An edit always insists on "Only me", but asks for "Group" only to move a note there. */
export const audienceField = (audience: NoteAudience, note: Note): Pick<NoteFields, "audience"> =>
  audience === "group" && note.audience === "group" ? {} : { audience };

/** Returns what makes a draft private. Such a draft is personal, whichever audience was chosen. */
export const privacyOfDraft = (
  { text, target, citation }: NoteDraft,
  note: Note | undefined,
): PrivacyCause | undefined => privacyOf({ body: text, target, citation, coveredBy: note?.coveredBy });

/** Returns the change that saves a draft. If its note has been deleted meanwhile, the draft becomes a new note. */
export function changeFromDraft(draft: NoteDraft, notes: readonly Note[], locator: NoteLocator): NoteChange {
  const { id, kind, text, citation, done = false, colour, base } = draft;
  const note = notes.find((each) => each.id === id);
  const body = note && isSummary(note) ? text : withHeadingsDemoted(text);
  const audience = privacyOfDraft(draft, note) ? "personal" : audienceOfDraft(draft, note);
  const cited = !locator.isPaper ? { citation: citation ?? null } : citation?.quotation.trim() ? { citation } : {};
  if (note)
    return { kind: "edit", id: note.id, fields: { kind, body, ...cited, ...audienceField(audience, note) }, base };
  const content = { id: newNoteId(), kind, done, colour, target: { session: "" }, citation, body, audience };
  return { kind: "add", note: { ...content, ...locator.fieldsAt(draftLocation(draft)) } };
}
