// Finds the notes that link to a session or a simulation, for backlinks.
import { noteAnchor } from "#reading/model/anchor";
import { linkedLabIds, sessionLinksIn } from "#reading/notes/note-links";
import type { NoteBacklink } from "#programs/wire/note-backlink";
import type { Note } from "#programs/wire/reader";
import type { SessionEntry } from "../library/catalogue";
import { notePreview } from "./note-previews";

export function sessionBacklinks(
  { session }: SessionEntry,
  notes: readonly (readonly [SessionEntry, readonly Note[]])[],
): NoteBacklink[] {
  const ownIds = new Set([...session.points.map(({ id }) => id), ...session.readings.map(({ id }) => `reading-${id}`)]);
  return notes.flatMap(([source, all]) =>
    all.flatMap((note) =>
      sessionLinksIn(note.body, source.session.id)
        .filter((link) => (link.session === undefined ? ownIds.has(link.anchor) : link.session === session.id))
        // Omit a note's links to the discussion point that it is already attached to.
        .filter(({ anchor }) => note.target.point !== anchor)
        .map(({ anchor }) => ({
          anchor,
          words: notePreview(note, source),
          session: source.uri,
          note: noteAnchor(note.id),
        })),
    ),
  );
}

export function labBacklinks(
  lab: string,
  notes: readonly (readonly [SessionEntry, readonly Note[]])[],
): NoteBacklink[] {
  return notes.flatMap(([source, all]) =>
    all
      .filter(({ body }) => linkedLabIds(body).includes(lab))
      .map((note) => ({
        anchor: lab,
        words: notePreview(note, source),
        session: source.uri,
        note: noteAnchor(note.id),
      })),
  );
}
