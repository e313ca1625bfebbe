// The pane as a tab remembers it.
import * as z from "zod/mini";
import { labTarget, savedLabSchema } from "#programs/wire/run";
import { isWide, type PaneState, picture, shownRun } from "./state";

const text = z.optional(z.string());

export const savedRunSchema = z.object({
  id: z.number(),
  target: labTarget,
  saved: z.optional(savedLabSchema),
  firstActivity: text,
  title: text,
  proposal: text,
  from: z.optional(z.object({ id: z.string(), name: text, title: text, vocabulary: text })),
});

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
