// Recovers a page's drafts from its journal, and from the two other places in which earlier releases kept them: the
// panel's state, and the journal of a paper that had a tab of its own.
import { releasedPanelDrafts } from "#programs/migrations/page-drafts";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import type { DraftJournal } from "../../platform/draft-journal";

interface Page {
  readonly journal: DraftJournal;
  readonly journalOf: (name: string) => DraftJournal;
  /** Set for a paper: the scope of its drafts. */
  readonly paper: string | undefined;
  /** False on a website. */
  readonly hasHost: boolean;
}

export function recoverAllDrafts(
  { journal, journalOf, paper, hasHost }: Page,
  fromHost: readonly DraftRecord[],
  fromPanel: unknown,
): DraftRecord[] {
  const known = paper !== undefined && hasHost ? journalOf(paper).recover(fromHost) : fromHost;
  return journal.recover(known, releasedPanelDrafts(fromPanel, paper !== undefined, known));
}
