// Adds the rendered HTML to notes. It is cached until the note or its session changes.
import type { Note } from "#programs/wire/reader";
import { decodeLinkedRuns } from "./run-links";
import type { SessionEntry } from "../library/catalogue";

const renderCache = new WeakMap<Note, Note>();

export async function notesWithHtml(entry: SessionEntry, notes: readonly Note[]): Promise<Note[]> {
  const fresh = notes.filter((note) => !renderCache.has(note));
  const runs = await Promise.all(fresh.map(({ body }) => decodeLinkedRuns(body)));
  const set = fresh.map((note, index) =>
    note.body.trim() === "" ? note : { ...note, html: entry.renderNote(note, { runs: runs[index] }) },
  );
  fresh.forEach((note, index) => renderCache.set(note, set[index] ?? note));
  return notes.map((note) => renderCache.get(note) ?? note);
}

export async function noteWithHtml(entry: SessionEntry, note: Note): Promise<Note> {
  return (await notesWithHtml(entry, [note]))[0] ?? note;
}
