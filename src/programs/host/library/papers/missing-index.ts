// Tells the reader if the index of My papers has left their personal folder, where it would have been found.
import * as vscode from "vscode";
import { paperDetailsIn, parsePapers, withMissingPapers } from "#reading/notes/paper-index";
import { baseName, browse, readText } from "../../platform/files";
import type { PaperIndexes } from "./paper-indexes";
import { indexIn } from "./standalone-papers";

/** A sync program may replace the file in two steps. */
const graceMs = 1500;

/** Rejects with a message for the user. */
export async function reportMissingIndex(indexes: PaperIndexes, home: vscode.Uri): Promise<void> {
  const index = indexIn(home);
  if (!(await indexes.isMissing(index))) return;
  await new Promise<void>((resume) => void setTimeout(resume, graceMs));
  if (!(await indexes.isMissing(index))) return;
  const locate = vscode.l10n.t("Locate…");
  const message = vscode.l10n.t("The list of My papers, “{0}”, is no longer in {1}.", baseName(index), home.fsPath);
  if (!(await vscode.window.showWarningMessage(message, locate))) return;
  const title = vscode.l10n.t("Locate the list of My papers");
  const file = await browse({ title, defaultUri: home, filters: { JSON: ["json"] } });
  if (!file) return;
  const located = parsePapers(await readText(file));
  if (!located || paperDetailsIn(located).size === 0)
    throw new Error(
      vscode.l10n.t("“{0}” lists no papers. Look for it in the folder that was called “pdfs”.", baseName(file)),
    );
  await indexes.change(index, (papers) => withMissingPapers(papers, located));
}
