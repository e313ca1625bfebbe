// The entry point of the bundle that renders a member's own notes on a website, once they have any.
import { renderNote } from "#reading/render/note-markdown";
import type { NoteRenderer } from "#reading/notes/note-html";
import type { LabRegistry } from "#reading/model/session";

export { notebookAsHtml } from "#reading/export/export-notebook";

/** A page has no list of simulations, so a link to one is checked only when it is followed. */
const anyLab: LabRegistry = { ids: [], lab: (id) => ({ title: id, scenarios: [], partial: true }) };

/** `paper` is the reading that "§2.3" refers to, unless a note cites another. A browser stores no pictures. */
export const browserNoteRenderer =
  (paper: string | undefined): NoteRenderer =>
  ({ body, citation }, options) =>
    renderNote(body, {
      groups: [],
      registry: anyLab,
      home: (kind, id) => (kind === "session" ? id : undefined),
      defaultPaper: citation?.reading ?? paper,
      ...options,
    });
