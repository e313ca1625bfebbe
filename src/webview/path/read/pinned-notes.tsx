// Keeps the reader's notes on the visible pages readable when there is no room for their cards.
import type { JSX } from "preact";
import type { PinnedNote } from "../../pdf/notes/paper-slots";
import { createStore, type ReadableStore, type Store, useStore } from "../../platform/store";

type Notes = readonly PinnedNote[];

const wordsOf = (notes: Notes): string => JSON.stringify(notes.map(({ text, isQuestion }) => [text, isQuestion]));

/** The cards are placed on every frame of a scroll, but the store changes only with the notes in view. */
export const createPinnedNotes = (): Store<Notes, Notes> =>
  createStore<Notes, Notes>([], (before, next) => (wordsOf(before) === wordsOf(next) ? before : next));

export function PinnedNotes({ store }: { readonly store: ReadableStore<Notes> }): JSX.Element | null {
  const notes = useStore(store).filter(({ text }) => text !== "");
  if (notes.length === 0) return null;
  return (
    <ul class="read-pinned" aria-label="My notes on this page">
      {notes.map(({ text, isQuestion, open }) => (
        <li>
          <button type="button" class={isQuestion ? "asks" : undefined} onClick={open}>
            {text}
          </button>
        </li>
      ))}
    </ul>
  );
}
