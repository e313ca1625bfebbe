// Completes the changes that were pending when a window closed, whether or not their page is open. They are idempotent,
// so it does not matter if the page resends them too.
import type * as vscode from "vscode";
import type { SessionLibrary } from "../library/library";
import { type Drafts, readingOf } from "./drafts";
import type { GatheredNotes } from "./gathered-notes";

/** A change that fails stays a draft, and its page reports the failure. */
export async function saveUnfinishedNotes(
  drafts: Drafts,
  notesOn: (reading: string | undefined) => Pick<GatheredNotes, "change">,
  library: Pick<SessionLibrary, "openable">,
  log: Pick<vscode.LogOutputChannel, "warn">,
): Promise<void> {
  for (const { id, replaces, session, scope, draft } of await drafts.all()) {
    if (draft.type !== "change") continue;
    const entry = (await library.openable()).find(({ uri }) => uri === session);
    if (entry === undefined) continue;
    await notesOn(readingOf(scope) || undefined)
      .change(entry, draft.change)
      .then(
        () => drafts.settle([id, ...replaces]),
        (error: unknown) => log.warn(`A note could not be written: ${String(error)}`),
      );
  }
}
