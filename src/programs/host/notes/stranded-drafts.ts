// Finds drafts outside their pages: for the search, and when their session's file has been removed or renamed, so that
// no page would show them again.
import * as vscode from "vscode";
import type { Draft } from "#programs/wire/drafts/draft";
import type { SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { showReadonlyDocument } from "../platform/readonly-document";
import { type Drafts, readingOf } from "./drafts";

export interface StrandedDraft {
  readonly id: string;
  readonly replaces: readonly string[];
  readonly text: string;
}

function unsavedTextOf(draft: Draft): string {
  if (draft.type === "change") return draft.editor?.text ?? "";
  return draft.type === "question" && draft.sent ? "" : draft.text;
}

export interface FoundDraft extends StrandedDraft {
  readonly draft: Draft;
  /** Undefined if the draft is stranded. */
  readonly entry: SessionEntry | undefined;
  /** Empty unless the draft was written on a paper. */
  readonly reading: string;
}

/** Returns the drafts that hold any text. */
export async function findDrafts(drafts: Drafts, library: SessionLibrary): Promise<readonly FoundDraft[]> {
  const records = await drafts.all();
  if (records.length === 0) return [];
  const entries = new Map((await library.everywhere()).map((entry) => [entry.uri, entry]));
  return records
    .map(({ id, replaces, draft, session, scope }) => ({
      id,
      replaces,
      draft,
      text: unsavedTextOf(draft),
      entry: entries.get(session),
      reading: readingOf(scope),
    }))
    .filter(({ text }) => text.trim() !== "");
}

export const strandedDrafts = async (drafts: Drafts, library: SessionLibrary): Promise<readonly StrandedDraft[]> =>
  (await findDrafts(drafts, library)).filter(({ entry }) => !entry);

/** Opens a draft's text, and offers to discard it. */
export async function showStrandedDraft(drafts: Drafts, { id, replaces, text }: StrandedDraft): Promise<void> {
  await showReadonlyDocument(`${id}/draft.md`, text);
  const message = vscode.l10n.t("This draft's session has been removed or renamed. Copy what you need from it.");
  if (await vscode.window.showInformationMessage(message, vscode.l10n.t("Discard Draft")))
    await drafts.settle([id, ...replaces]);
}
