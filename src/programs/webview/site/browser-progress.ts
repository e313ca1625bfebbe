// A member's progress, which stays in their browser and is shared by all of a site's pages on one paper.
import * as z from "zod/mini";
import { chapterShare } from "#programs/migrations/chapter-progress";
import { answerDraftsIn, migrateProgress } from "#programs/migrations/progress";
import { earlierPageProgress } from "#programs/migrations/website-progress";
import type { PathProgress } from "#reading/path/progress";
import type { ProgressChange } from "#reading/path/progress-changes";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import {
  aliasRecords,
  changedRecords,
  lastGuideBefore,
  type ProgressRecord,
  type ProgressSource,
  readProgress,
  type RecordAddress,
  storedScope,
} from "#programs/wire/progress-records";
import type { SessionData } from "#programs/wire/site";
import type { RecordKey, RetiredPageValue } from "#programs/wire/stored-keys";
import { storedNames, storedValue } from "../platform/stored";

export interface BrowserProgress {
  readonly path: () => PathProgress;
  /** The unsaved answers that the migration found in the progress. */
  readonly migratedAnswers: readonly DraftRecord[];
  /** Throws if the changes could not be stored. */
  readonly change: (changes: readonly ProgressChange[]) => void;
  /** Returns the path of the other page in whose guide the member has worked last, and their progress there. */
  readonly lastGuide: () => { readonly session: string; readonly progress: PathProgress } | undefined;
  /** Like `change`, for a page that `lastGuide` has returned. */
  readonly changeIn: (session: string, changes: readonly ProgressChange[]) => void;
}

/** `nameOf` returns the storage name of a page, given its path from the site's root. */
export function browserProgress(
  data: Pick<SessionData, "path" | "scope" | "migration" | "samePaper">,
  nameOf: (path: string) => string,
): BrowserProgress {
  const valueAt = (page: string, name: RecordKey | RetiredPageValue) =>
    storedValue(`${nameOf(page)} ${name}`, z.unknown());
  const get = ({ key }: RecordAddress): unknown => valueAt("./", key).get();
  const store = (records: readonly ProgressRecord[]): boolean =>
    records.every(({ key, record }) => valueAt("./", key).set(record));
  // If this fails, the next visit tries again.
  for (const { scope, ...earlier } of earlierPageProgress(data, (page, name) => valueAt(page, name).get()))
    store(migrateProgress({ scope, get, chapterShare }, earlier));
  const source: ProgressSource = { scope: data.scope, get, chapterShare };
  // If this fails, the next change tries again.
  const storeAliases = (): void => data.scope.papers.forEach((paper) => store(aliasRecords(paper, get)));
  storeAliases();
  const change = (changed: ProgressSource, changes: readonly ProgressChange[]): void => {
    if (!store(changedRecords(changed, changes, Date.now())))
      throw new Error("Your progress was not saved, because this browser's storage is disabled or full.");
  };
  const storedSource = (session: string): ProgressSource | undefined => {
    const scope = storedScope(session, get);
    return scope && { ...source, scope };
  };
  return {
    path: () => readProgress(source),
    migratedAnswers: answerDraftsIn(source),
    change: (changes) => {
      change(source, changes);
      storeAliases();
    },
    lastGuide: () => {
      const visited = storedNames(`${nameOf("./")} session `).flatMap((session) => storedSource(session) ?? []);
      const last = lastGuideBefore(data.scope, visited, (each) => each);
      return last && { session: last.scope.session, progress: readProgress(last) };
    },
    changeIn: (session, changes) => {
      const earlier = storedSource(session);
      if (earlier) change(earlier, changes);
    },
  };
}
