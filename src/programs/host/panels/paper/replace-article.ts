// Replaces a saved article with today's page. Its notes are found again by their words, as in any new version of a PDF.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import type { PaperFiles } from "../../library/papers/paper-files";
import type { SessionReading } from "../../library/papers/same-paper";
import { baseName } from "../../platform/files";

/** `download` resolves to undefined if it is cancelled. The old copy stays unless it succeeds. */
export async function replaceArticle(
  paper: SessionReading,
  file: vscode.Uri,
  paperFiles: PaperFiles,
  download: () => Promise<Uint8Array | undefined>,
): Promise<void> {
  if (!paperFiles.isStored(file)) {
    const question = vscode.l10n.t("Replace {0} with today's page, for everyone who uses that file?", baseName(file));
    if (!(await vscode.window.showWarningMessage(question, { modal: true }, vscode.l10n.t("Replace")))) return;
  }
  const bytes = await download();
  if (!bytes) return;
  const previous = await vscode.workspace.fs.readFile(file);
  await paperFiles.replace(paper, file, bytes);
  // The page may have been cut, or have changed hands.
  const offerUndo = async (): Promise<void> => {
    const message = vscode.l10n.t("The article was saved again, and your notes were kept.");
    if (await vscode.window.showInformationMessage(message, vscode.l10n.t("Undo")))
      await paperFiles.replace(paper, file, previous);
  };
  offerUndo().catch((error: unknown) => vscode.window.showErrorMessage(errorMessage(error)));
}
