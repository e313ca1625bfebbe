// The parts of an open paper, on which its navigation and its actions work.
import type { Store } from "../platform/store";
import type { GlossaryWords } from "./glossary-words";
import type { PaperNotes } from "./notes/paper-notes";
import type { PaperElements } from "./paper-elements";
import type { PaperHost } from "./paper-host";
import type { PaperEvent, PaperState } from "./paper-state";
import type { PaperPreviews } from "./previews/paper-previews";
import type { ReadingOrder } from "./reading-order";
import type { PaperViewer } from "./viewer";

export interface PaperParts {
  readonly host: PaperHost;
  readonly store: Store<PaperState, PaperEvent>;
  /** The store's current state. */
  readonly state: PaperState;
  readonly elements: PaperElements;
  readonly viewer: PaperViewer;
  readonly order: ReadingOrder;
  readonly notes: PaperNotes;
  readonly previews: PaperPreviews;
  readonly words: GlossaryWords;
}
