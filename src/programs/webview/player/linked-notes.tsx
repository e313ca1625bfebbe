// Lists the user's notes that link to this simulation.
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { NoteBacklink } from "#programs/wire/note-backlink";
import { Button } from "../ui/button";

export interface NotesPort {
  readonly notesHere: () => Promise<readonly NoteBacklink[]>;
  readonly openNote: (note: NoteBacklink) => void;
}

/**
 * Renders nothing without notes or a `port`. An embedded player has no port, because its page already shows the notes.
 */
export function LinkedNotes({ port }: { readonly port: Partial<NotesPort> | undefined }): JSX.Element | null {
  const [notes, setNotes] = useState<readonly NoteBacklink[]>([]);
  useEffect(() => {
    port?.notesHere?.().then(setNotes, (error: unknown) => console.warn(error));
  }, [port]);
  if (notes.length === 0) return null;
  return (
    <section>
      <h2>In your notes</h2>
      <ul>
        {notes.map((note) => (
          <li key={note.note}>
            <Button variant="link" onClick={() => port?.openNote?.(note)}>
              “{note.words}”
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
