// The operations that the notes UI needs from the page that contains it.
import type { PaperTarget } from "#programs/wire/paper-target";
import type { Note } from "#programs/wire/reader";
import type { FieldHost } from "./note-field";
import type { LocatedNote, NoteLocation, Passage } from "./note-location";

/** Has the reader's questions answered in the pane. */
export interface Asking {
  /** Loads what an answer needs while the question is being typed. */
  readonly prepare: () => void;
  /** Shows a question. Unless `sends` is set, no model is asked. */
  readonly open: (question: Note, sends: boolean) => void;
}

export interface NotesHost {
  readonly asking: Asking;
  /** False while the page shows another text. */
  readonly isShown: () => boolean;
  /** Selects the notes that get a card. By default, all do. */
  readonly withCards?: (notes: readonly LocatedNote[]) => readonly LocatedNote[];
  /** Set if the reader's questions can be sent to a group. */
  readonly askGroup?: ((note: Note) => void) | undefined;
  /** Undefined on a website, whose notes are in no file. */
  readonly openFile: ((id: string) => void) | undefined;
  /** Copies the area that a note is on. Only in a paper. */
  readonly copyPicture?: (note: Note) => void;
  readonly fieldHost: FieldHost | undefined;
  readonly openPaper: (target: PaperTarget) => void;
  readonly selectedPassage: () => Passage | undefined;
  /** Lets the reader draw an area, and passes it to `use` unless they cancel. Only in a paper. */
  readonly selectArea?: (note: Note, use: (area: NoteLocation) => void) => void;
  /** Scrolls near a passage so that it gets rendered. Only for pages that render lazily. */
  readonly scrollNear?: (location: NoteLocation) => void;
  /** Returns the words with which a new note would quote a passage. Only in a paper. */
  readonly quotationOf?: ((passage: Passage) => Promise<string>) | undefined;
}
