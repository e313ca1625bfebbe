// Offers the other runs of a file or a tab that holds several.
import * as vscode from "vscode";
import type { LabTarget } from "#programs/wire/run";
import { listRuns } from "#programs/wire/run-text";

/** Keeps offering until the user dismisses the notification. Does nothing for a single run. */
export async function offerOtherRuns(
  name: string,
  opened: Pick<LabTarget, "more">,
  show: (run: LabTarget) => void,
): Promise<void> {
  const runs = listRuns(opened).map(({ title, read }, at) => ({ label: `${at + 1}. ${title}`, read }));
  if (runs.length < 2) return;
  const message = vscode.l10n.t("“{0}” holds {1} runs.", name, runs.length);
  while (await vscode.window.showInformationMessage(message, vscode.l10n.t("Choose a Run…"))) {
    const chosen = await vscode.window.showQuickPick(runs, { title: vscode.l10n.t("Select a run to open") });
    const result = chosen?.read();
    if (result?.kind === "run") show(result.run);
    else if (result) void vscode.window.showErrorMessage(result.sentence);
  }
}
