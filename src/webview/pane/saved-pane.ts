// The pane as a tab remembers it. A run that was on screen comes back pinned, because the text has yet to be laid out.
import * as z from "zod/mini";
import { labTarget, savedLabSchema } from "../../wire/run";
import { isWide, type PaneState, runOf, showsRun } from "./state";

const text = z.optional(z.string());

export const savedPaneSchema = z.object({
  run: z.object({
    id: z.number(),
    target: labTarget,
    saved: z.optional(savedLabSchema),
    title: text,
    proposal: text,
    from: z.optional(z.object({ id: z.string(), name: text, title: text, vocabulary: text })),
  }),
  isShown: z.boolean(),
  isWide: z.boolean(),
});
type SavedPane = z.infer<typeof savedPaneSchema>;

export function toSavedPane(state: PaneState): SavedPane | undefined {
  const run = runOf(state);
  return run && { run, isShown: showsRun(state), isWide: isWide(state) };
}

export const fromSavedPane = (saved: SavedPane | undefined): PaneState =>
  saved?.isShown ? { kind: "pinned", run: saved.run, isWide: saved.isWide } : { kind: "following", kept: saved?.run };
