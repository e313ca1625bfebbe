// Moves one session's progress from versions 0.2 and 0.3 into today's records, once. The original is left as it is.
import { isObject, type JsonObject } from "#base/json";
import { hashText } from "#reading/hash";
import { progressEntries } from "#reading/path/progress-changes";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import {
  type ProgressRecord,
  type ProgressSource,
  recordsWithDefaults,
  sessionAddress,
} from "#programs/wire/progress-records";
import type { EarlierProgress } from "./progress-formats";

export interface EarlierSession {
  /** Identifies where the progress was stored. */
  readonly id: string;
  readonly progress: EarlierProgress;
  /** Orders the sessions by when they were last used, starting at 1. These versions stored no times. */
  readonly rank?: number;
}

const draftPrefix = "drafts ";

/**
 * Returns the records to store. The session's own record in each area notes the import, so that a tick that the reader
 * removes does not come back, and a paper that later replaces the session's own inherits nothing.
 */
export function migrateProgress(
  source: ProgressSource,
  { id, progress, rank }: EarlierSession,
): readonly ProgressRecord[] {
  const marker = `imported ${id}`;
  // Version 0.3 asked the standard questions once for all of a session's papers.
  const done = progress.done.flatMap((step) => [
    step,
    ...source.scope.papers.flatMap(({ steps }) => steps.filter((each) => each.startsWith(`${step}@`))),
  ]);
  const entries = progressEntries({ ...progress, done });
  const drafts = Object.entries(progress.drafts ?? {}).map(([step, text]) => [draftPrefix + step, text] as const);
  if (entries.length === 0 && drafts.length === 0) return [];
  return recordsWithDefaults(source, entries)
    .filter(({ area }) => !sessionRecord(source, area)[marker])
    .map(({ area, key, record }) => {
      const own = key === sessionAddress(source.scope, area).key && {
        ...(area === "folder" && Object.fromEntries(drafts)),
        [marker]: true,
      };
      return { area, key, record: { ...(rank !== undefined && { movedAt: rank }), ...own, ...record } };
    });
}

export const hasAnswerDrafts = (record: unknown): boolean =>
  isObject(record) && Object.keys(record).some((name) => name.startsWith(draftPrefix));

/** Returns the unsaved answers that versions 0.3 and 0.4 kept in the progress. Call it after `migrateProgress`. */
export const answerDraftsIn = (source: ProgressSource): DraftRecord[] =>
  Object.entries(sessionRecord(source, "folder")).flatMap(([name, text]) => {
    if (!name.startsWith(draftPrefix) || typeof text !== "string") return [];
    // With an empty base, saving the draft adds to a newer note instead of replacing it.
    const draft = { type: "answer", key: name.slice(draftPrefix.length), text, base: "" } as const;
    return { id: `answer-${hashText(`${source.scope.session} ${name} ${text}`)}`, at: 0, replaces: [], draft };
  });

function sessionRecord({ scope, get }: ProgressSource, area: ProgressRecord["area"]): JsonObject {
  const stored = get(sessionAddress(scope, area));
  return isObject(stored) ? stored : {};
}
