// The pane as a tab remembers it.
import * as z from "zod/mini";
import { labTarget, savedLabSchema } from "#programs/wire/run";
import type { PaneState } from "./state";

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

export function toSavedPane({ run, closed, isWide = false }: PaneState): SavedPane | undefined {
  const latest = run ?? closed;
  return latest && { run: latest, displaced: run && closed, isShown: run !== undefined, isWide };
}

export const fromSavedPane = (saved: SavedPane | undefined): PaneState =>
  saved?.isShown ? { run: saved.run, closed: saved.displaced, isWide: saved.isWide } : { closed: saved?.run };
