// What the editor says about a conflict copy, and where it keeps one that has been merged.
import * as vscode from "vscode";
import { baseName } from "../platform/files";

export const timestamp = (): string => new Date().toISOString().replaceAll(":", ".");

/** Returns a new hidden folder in the personal one. In a group's, a copy would outlast text that is later withdrawn. */
export const mergedFolderIn = (home: vscode.Uri): vscode.Uri => vscode.Uri.joinPath(home, ".merged", timestamp());

export const copyWhereabouts = (): string => vscode.l10n.t("The copy is kept in “.merged”, in your personal folder.");

/** Resolves to whether the reader wants the copy merged. */
export async function askToMerge(copy: vscode.Uri, original: vscode.Uri): Promise<boolean> {
  const merge = vscode.l10n.t("Merge");
  const compare = vscode.l10n.t("Compare");
  const message = vscode.l10n.t(
    "“{0}” is a conflict copy of “{1}”. What only the copy holds is not shown until you merge them.",
    baseName(copy),
    baseName(original),
  );
  const answer = await vscode.window.showWarningMessage(message, merge, compare);
  if (answer !== compare) return answer === merge;
  await vscode.commands.executeCommand("vscode.diff", copy, original);
  return askToMerge(copy, original);
}

export const noLongerCopyError = (copy: vscode.Uri): Error =>
  new Error(vscode.l10n.t("“{0}” is no longer a copy, so nothing was merged.", baseName(copy)));
