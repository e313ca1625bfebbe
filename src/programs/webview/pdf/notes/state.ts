// How far a paper's notes have come with its file, and the transitions. A file is shown before its text has been read,
// and may be replaced at any time. The notes themselves are in `notes/notes-state.ts`.
import type { Note } from "#programs/wire/note";
import type { NoteLocation } from "../../notes/note-location";
import type { RenderedPage } from "../viewer";
import type { PaperNoteSlots } from "./paper-slots";
import type { PaperVersion } from "./paper-version";
import type { ProvisionalHighlights } from "./provisional-highlights";
import type { CiteSection } from "./section-notes";
import type { TextLayerMap } from "./text-layer-map";

/** A note that the reader has asked for, with their selection at that moment. */
interface NoteRequest {
  readonly kind: Note["kind"];
  readonly range: StaticRange | undefined;
}

export interface ReadText {
  readonly layers: TextLayerMap;
  readonly slots: PaperNoteSlots;
  /** Why the text cannot be highlighted, as in a scan. */
  readonly problem: string | undefined;
  /** Set once the reading plan's sections have been found in the text. */
  readonly citeSection?: CiteSection;
}

type NotesFile =
  /** The `deferred` notes open once there is a text to place them in. */
  | { readonly kind: "closed"; readonly deferred: readonly NoteRequest[] }
  | { readonly kind: "opening"; readonly deferred: readonly NoteRequest[]; readonly early: ProvisionalHighlights }
  | { readonly kind: "ready"; readonly text: ReadText };

/** An existing note whose area the reader is drawing again. */
interface Adjustment {
  readonly note: Note;
  readonly use: (area: NoteLocation) => void;
}

export interface PaperNotesState {
  readonly file: NotesFile;
  /** The file's rendered pages, by number. */
  readonly pages: ReadonlyMap<number, RenderedPage>;
  /** The last file to be opened, and the last to be read. A save may still cite them after they have closed. */
  readonly version?: PaperVersion;
  readonly adjustment?: Adjustment | undefined;
  /** The ids of notes that keep their card wherever the reader scrolls, because the focus may need it. */
  readonly revealed: ReadonlySet<string>;
}

export type PaperNotesEvent =
  | { readonly kind: "opened"; readonly early: ProvisionalHighlights }
  | { readonly kind: "read"; readonly text: ReadText; readonly version: PaperVersion }
  | { readonly kind: "planned"; readonly citeSection: CiteSection }
  | { readonly kind: "closed" }
  | { readonly kind: "rendered"; readonly page: RenderedPage }
  | { readonly kind: "requested"; readonly request: NoteRequest }
  | { readonly kind: "adjusting"; readonly adjustment: Adjustment }
  /** The area tool has closed, with the area if one was drawn. */
  | { readonly kind: "areaDrawn"; readonly area: NoteLocation | undefined }
  | { readonly kind: "revealed"; readonly id: string };

export type PaperNotesEffect =
  | { readonly kind: "removeEarly"; readonly early: ProvisionalHighlights }
  | { readonly kind: "mount"; readonly text: ReadText; readonly pages: readonly RenderedPage[] }
  | { readonly kind: "compose" | "composeDeferred"; readonly request: NoteRequest }
  | { readonly kind: "useArea"; readonly area: NoteLocation; readonly adjustment: Adjustment | undefined }
  | { readonly kind: "announce"; readonly message: string };

export const noFile: PaperNotesState = {
  file: { kind: "closed", deferred: [] },
  pages: new Map(),
  revealed: new Set(),
};

/** Returns the next state, followed by what the page has to do, in order. */
export function update(
  state: PaperNotesState,
  event: PaperNotesEvent,
): readonly [PaperNotesState, ...PaperNotesEffect[]] {
  const { file, pages, adjustment } = state;
  const deferred = file.kind === "ready" ? [] : file.deferred;
  const cleanUp = file.kind === "opening" ? [{ kind: "removeEarly", early: file.early } as const] : [];
  switch (event.kind) {
    case "opened":
      return [{ ...state, file: { kind: "opening", deferred, early: event.early } }, ...cleanUp];
    case "read":
      return [
        { ...state, version: event.version, file: { kind: "ready", text: event.text } },
        ...cleanUp,
        { kind: "mount", text: event.text, pages: [...pages.values()] },
        ...deferred.map((request) => ({ kind: "composeDeferred", request }) as const),
      ];
    case "planned":
      if (file.kind !== "ready") return [state];
      return [{ ...state, file: { ...file, text: { ...file.text, citeSection: event.citeSection } } }];
    case "closed":
      return [{ ...state, file: { kind: "closed", deferred }, pages: new Map() }, ...cleanUp];
    case "rendered":
      return [{ ...state, pages: new Map(pages).set(event.page.number, event.page) }];
    case "requested": {
      const { request } = event;
      if (file.kind === "ready") return [state, { kind: "compose", request }];
      const message = `Your ${request.range ? "selection will be used" : "note will open"} as soon as the paper has loaded.`;
      return [
        { ...state, file: { ...file, deferred: [...deferred, request] } },
        { kind: "announce", message },
      ];
    }
    case "adjusting":
      return [{ ...state, adjustment: event.adjustment }];
    case "areaDrawn": {
      const next = { ...state, adjustment: undefined };
      return event.area ? [next, { kind: "useArea", area: event.area, adjustment }] : [next];
    }
    case "revealed":
      return [{ ...state, revealed: new Set(state.revealed).add(event.id) }];
  }
}
