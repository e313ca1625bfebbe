// The name that a member's files carry in a group's folder.
import * as vscode from "vscode";
import { isAuthorName } from "#reading/notes/note-author";
import type { NoteFolders } from "../library/note-folders";

export async function askMemberName(current: string): Promise<string | undefined> {
  const name = await vscode.window.showInputBox({
    title: vscode.l10n.t("Your name in this group"),
    prompt: vscode.l10n.t("Your notes get files of their own, so they never conflict with another member's."),
    value: current,
    ignoreFocusOut: true,
    validateInput: (text) =>
      isAuthorName(text.trim())
        ? undefined
        : vscode.l10n.t("Use up to 40 letters, digits, spaces, hyphens and apostrophes."),
  });
  return name?.trim();
}

/** Asks for a name before a reader's first shared note goes to `file`. Their other notes stay personal. */
export async function ensureMemberName(folders: NoteFolders, file: vscode.Uri): Promise<void> {
  const folder = vscode.workspace.getWorkspaceFolder(file)?.uri;
  if (!folder) return;
  const { isShared, member } = folders.sharingIn(folder);
  if (isShared || member !== "") return;
  const name = await askMemberName("");
  if (name === undefined) throw new Error(vscode.l10n.t("The note was not shared, because the group needs your name."));
  await folders.setSharing(folder, { isShared, member: name });
}
