// Tells the reader what a group can still see after a save that otherwise succeeded.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { baseName } from "../platform/files";

export function warnOfConflictCopy(file: vscode.Uri): void {
  void vscode.window.showWarningMessage(
    vscode.l10n.t("The group can still read another version of this note, in the conflict copy “{0}”.", baseName(file)),
  );
}

export function warnOfSharedPicture(folder: vscode.Uri, error: unknown): void {
  void vscode.window.showWarningMessage(
    vscode.l10n.t(
      "A picture of yours could not be removed from {0}, where the group can see it: {1}",
      vscode.workspace.asRelativePath(folder),
      errorMessage(error),
    ),
  );
}
