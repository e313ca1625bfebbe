// Adds the rendered HTML to a member's notes. They show as typed until the renderer has loaded.
import { getOrInsert } from "#base/maps";
import type { NoteRenderer } from "#reading/notes/note-html";
import { ignoring } from "#programs/wire/failures";
import type { Note } from "#programs/wire/note";
import { importWithRetry } from "../platform/import-with-retry";
import type * as Renderer from "./note-renderer";

/** Rejects with a user-facing message. */
export const loadNoteRenderer = (): Promise<typeof Renderer> => importWithRetry(() => import("./note-renderer"));

/** Returns a function that renders a note if it can. `onLoad` is called once it can. */
export function noteRendering(paper: string | undefined, onLoad: () => void): (note: Note) => Note {
  const cache = new Map<string, string>();
  let renderer: NoteRenderer | undefined;
  let loading: Promise<void> | undefined;
  const load = async (): Promise<void> => {
    renderer = (await loadNoteRenderer()).browserNoteRenderer(paper);
    onLoad();
  };
  return (note) => {
    if (note.body.trim() === "") return note;
    loading ??= load().catch(ignoring("the notes are still readable as typed"));
    const render = renderer;
    return render
      ? { ...note, html: getOrInsert(cache, `${note.citation?.reading} ${note.body}`, () => render(note)) }
      : note;
  };
}
