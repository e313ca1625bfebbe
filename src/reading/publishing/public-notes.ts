// The way out for notes: the website, the exports and a new session take them from here. Each goes whole or not at all.
import type { Note } from "../model/note";
import { hasDoubtfulLink } from "./doubtful-links";
import { passesGate } from "./gate";
import { privacyOf, type Public, withCoverAsTag } from "./privacy";
import {
  isOnGoneText,
  isOnWithheldText,
  type KnownText,
  nothingKnown,
  withoutWithheldContext,
} from "./withheld-passages";

/** Why a note does not go out. Each completes a phrase such as "2 notes". */
export const omissions = {
  private: "marked private, commented or on private text",
  held: "held back by a private mark elsewhere in the file",
  gone: "on text that has changed",
  doubt: "with a label such as “confidential” or a call’s details",
  link: "with a link to a private file, a heading or a private note",
  footnote: "with another note’s footnote",
} as const;

type Omission = keyof typeof omissions;

/** A footnote's text lies at the end of the file, and so in the last note, whichever note cites it. */
function hasForeignFootnote(body: string): boolean {
  const prose = body.split(/^[ \t>]*\[\^[^\]]+\]:/m)[0] ?? "";
  return [...body.matchAll(/^[ \t>]*(\[\^[^\]]+\]):/gm)].some(([, label = ""]) => !prose.includes(label));
}

function omissionOf(note: Note, known: KnownText, publicIds: ReadonlySet<string>): Omission | undefined {
  const cause = privacyOf(note);
  if (cause === "other mark") return "held";
  if (cause !== undefined || isOnWithheldText(note, known.isWithheld)) return "private";
  if (isOnGoneText(note, known)) return "gone";
  if (!passesGate(note.body, known.rules)) return "doubt";
  if (hasDoubtfulLink(note.body, known, publicIds)) return "link";
  return hasForeignFootnote(note.body) ? "footnote" : undefined;
}

function omissionsIn(notes: readonly Note[], known: KnownText): ReadonlyMap<Note, Omission> {
  const ids = new Set(notes.map(({ id }) => id));
  const omitted = new Map(
    notes.flatMap((note) => {
      const omission = omissionOf(note, known, ids);
      return omission ? [[note, omission] as const] : [];
    }),
  );
  // One of the others may link to a note that has just been omitted.
  const rest =
    omitted.size > 0
      ? omissionsIn(
          notes.filter((note) => !omitted.has(note)),
          known,
        )
      : [];
  return new Map([...omitted, ...rest]);
}

/** Returns the notes that `publicNotes` leaves out, by the reason. */
export function omittedNotes(
  notes: readonly Note[],
  known = nothingKnown,
): readonly { readonly omission: Omission; readonly notes: readonly Note[] }[] {
  const omitted = omissionsIn(notes, known);
  return [...new Set(omitted.values())].map((omission) => ({
    omission,
    notes: notes.filter((note) => omitted.get(note) === omission),
  }));
}

/** A note keeps all its text. It loses only the heading above it, and the context of its anchor if that is withheld. */
export function publicNotes(notes: readonly Note[], known = nothingKnown): readonly Public<Note>[] {
  const omitted = omissionsIn(notes, known);
  return notes
    .filter((note) => !omitted.has(note))
    .map(
      ({ underHeading: _, ...note }) => withoutGoneSection(withoutWithheldContext(note, known), known) as Public<Note>,
    );
}

/** For a reader who has expressly chosen to export their private notes too. These stay private wherever they go. */
export const notesWithConsent = (notes: readonly Note[]): readonly Public<Note>[] =>
  notes.map((note) => withCoverAsTag(note) as Public<Note>);

/** A section's anchor spells out its heading. */
function withoutGoneSection(note: Note, { isGone }: KnownText): Note {
  const { section = "", ...target } = note.target;
  return isGone?.(section.replace(/^section-|--\d+$/g, "")) ? { ...note, target } : note;
}
