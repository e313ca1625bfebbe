// What the viewer needs from the page that shows it.
import * as z from "zod/mini";
import type { Note } from "#programs/wire/note";
import { paperViewportSchema } from "#programs/wire/paper-viewport";
import type { ReaderHost } from "../platform/connection";
import { historySchema } from "../platform/page-history";
import type { Asking } from "../notes/notes-host";

/** What a tab remembers about a paper while it is hidden, and across reloads. */
export const savedPaperSchema = z.object({
  view: z.optional(paperViewportSchema),
  step: z.optional(z.string()),
  jumps: z.optional(historySchema(paperViewportSchema)),
  pinned: z.optional(z.string()),
  /** Read only by `migrations/page-drafts.ts`. */
  drafts: z.optional(z.unknown()),
});
export type SavedPaper = z.infer<typeof savedPaperSchema>;

export interface PaperHost extends ReaderHost {
  readonly reading: string;
  readonly save: (saved: SavedPaper) => void;
  /** Returns to the screen or the panel from which the reader came. */
  readonly goBeyond: () => void;
  /** Switches a rule of the reader's run. Returns false unless a run with that rule is on screen. */
  readonly switchRule: (rule: { readonly lab: string; readonly id: string }) => boolean;
  /** Returns the means to have a question about a reading answered in the pane. */
  readonly asking: (reading: string) => Asking;
  /** Unfolds the form that sends a question. Undefined if the session has no group. */
  readonly askGroup?: ((question: Note) => void) | undefined;
}
