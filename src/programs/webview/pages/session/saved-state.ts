// The state that a reader panel persists across reloads: its position, its history, its pane and the meeting.
import * as z from "zod/mini";
import { migratePanelState } from "#programs/migrations/panel-state";
import { readingPositionSchema, readerStateSchema } from "#programs/wire/reader";
import { savedRunSchema } from "../../pane/pane-run";
import { savedPaneSchema } from "../../pane/saved-pane";
import { historySchema } from "../../platform/page-history";
import { savedPaperSchema } from "../../pdf/paper-host";
import { labTarget } from "#programs/wire/run";

const stopIds = z.readonly(z.array(z.string()));

const savedStateSchema = z.extend(readerStateSchema, {
  /** Read only by `migrations/page-drafts.ts`. */
  drafts: z.optional(z.unknown()),
  jumps: z.optional(historySchema(readingPositionSchema)),
  papers: z.optional(z.record(z.string(), savedPaperSchema)),
  selectedPoint: z.optional(z.string()),
  focus: z.optional(z.boolean()),
  /** Read only by `compat/restored-work.ts`. */
  arrangement: z.optional(z.object({ order: stopIds, dropped: stopIds, added: stopIds })),
  /** A run that can no longer be read must not cost the reader their position. */
  pane: z.catch(z.optional(savedPaneSchema), undefined),
  /** Kept so that a simulation's passage does not become the reader's place after a reload. */
  excursion: z.catch(
    z.optional(
      z.object({
        place: readingPositionSchema,
        step: z.object({ at: z.optional(z.string()), isOpen: z.boolean() }),
        reading: z.optional(z.string()),
        run: z.optional(savedRunSchema),
        closed: z.optional(savedRunSchema),
        origin: z.optional(z.string()),
        anchor: z.string(),
      }),
    ),
    undefined,
  ),
  /** Read only by `compat/restored-work.ts`. */
  marginTurns: z.catch(z.optional(z.array(labTarget)), undefined),
  /** Set during a meeting. */
  discussion: z.optional(
    z.object({
      point: z.string(),
      startedAt: z.optional(z.number()),
      askedAt: z.optional(z.record(z.string(), z.string())),
      proceedings: z.optional(
        z.object({ shown: stopIds, isMinuted: z.boolean(), isPreparing: z.optional(z.boolean()) }),
      ),
    }),
  ),
});
export type SavedState = z.infer<typeof savedStateSchema>;

/** Returns undefined if the state is invalid, for example because another version of the page wrote it. */
export const parseSavedState = (state: unknown): SavedState | undefined =>
  savedStateSchema.safeParse(migratePanelState(state)).data;
