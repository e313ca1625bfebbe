// The drafts whose session's file has been removed or renamed, and which no page would therefore show again.
import * as vscode from "vscode";
import type { Draft } from "../../wire/drafts/draft";
import type { SessionLibrary } from "../library/library";
import { showReadonlyDocument } from "../platform/readonly-document";
import type { Drafts } from "./drafts";

export interface StrandedDraft {
  readonly id: string;
  readonly replaces: readonly string[];
  readonly text: string;
}

function unsavedTextOf(draft: Draft): string {
  if (draft.type === "change") return draft.editor?.text ?? "";
  return draft.type === "question" && draft.sent ? "" : draft.text;
}

export async function strandedDrafts(drafts: Drafts, library: SessionLibrary): Promise<readonly StrandedDraft[]> {
  const records = await drafts.all();
  if (records.length === 0) return [];
  const sessions = new Set((await library.everywhere()).map(({ uri }) => uri));
  return records
    .filter(({ session }) => !sessions.has(session))
    .map(({ id, replaces, draft }) => ({ id, replaces, text: unsavedTextOf(draft) }))
    .filter(({ text }) => text.trim() !== "");
}

/** Opens a draft's text, and offers to discard it. */
export async function showStrandedDraft(drafts: Drafts, { id, replaces, text }: StrandedDraft): Promise<void> {
  await showReadonlyDocument(`${id}/draft.md`, text);
  const message = vscode.l10n.t("This draft's session has been removed or renamed. Copy what you need from it.");
  if (await vscode.window.showInformationMessage(message, vscode.l10n.t("Discard Draft")))
    await drafts.settle([id, ...replaces]);
}
