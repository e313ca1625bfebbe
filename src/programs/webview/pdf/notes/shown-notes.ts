// Which of a paper's notes get a card, and which mark an area.
import type { Note } from "#programs/wire/note";
import { draftLocation } from "../../notes/note-drafts";
import { markerOf } from "../../notes/note-highlights";
import type { LocatedNote, NoteLocation } from "../../notes/note-location";
import type { NotesState } from "../../notes/notes-state";
import type { PaperState, WhoseNotes } from "../paper-state";

/** Beyond this many notes, only those near the current page get a card, which keeps layout fast. */
export const cardsMax = 100;
/** How many pages on either side of the current one always have their cards. */
const nearPages = 3;

/** A note that cites no paper belongs to every one. */
export const notesOnPaper = (notes: readonly Note[], reading: string): readonly Note[] =>
  notes.filter(({ citation }) => !citation || citation.reading === reading);

export const isAmong = (whose: WhoseNotes, { author }: Pick<Note, "author">): boolean =>
  whose === "everyone" || (whose === "mine" && author === undefined);

interface CardChoice extends Pick<NotesState, "editors" | "changedIds"> {
  /** False for a note that is hidden, or has no place in the paper. */
  readonly isOnPages: (note: Note) => boolean;
  readonly currentPage: number;
  readonly revealed: ReadonlySet<string>;
  /** Undefined for a location that the paper does not have unchanged. */
  readonly pageOf: (location: NoteLocation) => number | undefined;
}

export function notesWithCards(notes: readonly LocatedNote[], choice: CardChoice): readonly LocatedNote[] {
  const { currentPage, revealed, changedIds, editors, pageOf, isOnPages } = choice;
  const shown = notes.filter(({ note }) => isOnPages(note));
  if (shown.length <= cardsMax) return shown;
  const retained = new Set([...revealed, ...changedIds, ...editors.map(({ draft }) => draft.id)]);
  return shown.filter(({ note, location }) => {
    const page = pageOf(location);
    return page === undefined || Math.abs(page - currentPage) <= nearPages || retained.has(note.id);
  });
}

/** Returns the areas of the saved notes and of the new ones that are being written, except those that are lost. */
export function markedAreas(saved: readonly LocatedNote[], editors: NotesState["editors"]): PaperState["areas"] {
  const unsaved = editors
    .filter(({ draft }) => draft.id === undefined)
    .map(({ draft }) => ({ note: draft, location: draftLocation(draft) }));
  return [...saved, ...unsaved].flatMap(({ note, location }) =>
    location.kind === "area" && location.doubt?.kind !== "lost"
      ? {
          id: note.id,
          kind: note.kind,
          colour: markerOf(note),
          page: location.page,
          area: location.area,
          isChanged: location.doubt !== undefined,
        }
      : [],
  );
}

/** Whether two states mark the pages alike, as they do while a draft's text is typed. */
export function haveSameMarks(one: NotesState, other: NotesState): boolean {
  const draftMarks = ({ editors }: NotesState): string =>
    JSON.stringify(editors.map(({ draft }) => [draft.kind, draft.colour, draftLocation(draft)]));
  return one.notes === other.notes && one.pending === other.pending && draftMarks(one) === draftMarks(other);
}
