// The pane as a tab remembers it.
import * as z from "zod/mini";
import { savedRunSchema } from "./pane-run";
import { isWide, type PaneState, picture, shownRun } from "./state";

export const savedPaneSchema = z.object({
  run: savedRunSchema,
  /** The run that is kept while `run` is shown. */
  displaced: z.optional(savedRunSchema),
  isShown: z.boolean(),
  isWide: z.boolean(),
});
type SavedPane = z.infer<typeof savedPaneSchema>;

export function toSavedPane(state: PaneState): SavedPane | undefined {
  const run = shownRun(state);
  const latest = run ?? state.closed;
  return latest && { run: latest, displaced: run && state.closed, isShown: run !== undefined, isWide: isWide(state) };
}

export const fromSavedPane = (saved: SavedPane | undefined): PaneState =>
  saved?.isShown
    ? { content: { kind: "run", run: saved.run, isWide: saved.isWide, covers: picture }, closed: saved.displaced }
    : { content: picture, closed: saved?.run };
