// The reader opens PDFs only through our own rows, links and commands, until the user makes it their default viewer.
import * as vscode from "vscode";
import type { StateStore } from "../../library/progress";
import { viewTypes } from "../../platform/view-types";

const offeredKey = "idsrg.hasOfferedPdfViewer";
const setting = "editorAssociations";
const pattern = "*.pdf";

/** Opens a PDF in the reader, and any other file as the Explorer would. */
export const openBeside = (file: vscode.Uri): Thenable<unknown> =>
  /\.pdf$/i.test(file.path)
    ? vscode.commands.executeCommand("vscode.openWith", file, viewTypes.paper, vscode.ViewColumn.Beside)
    : vscode.commands.executeCommand("vscode.open", file, vscode.ViewColumn.Beside);

/** Offers this once, and never to a user who has already chosen a viewer. */
export async function offerToBeDefaultViewer(state: StateStore): Promise<void> {
  const workbench = (): vscode.WorkspaceConfiguration => vscode.workspace.getConfiguration("workbench");
  const associations = () => workbench().inspect<Readonly<Record<string, string>>>(setting);
  if (state.get(offeredKey) || (associations()?.globalValue?.[pattern] ?? associations()?.workspaceValue?.[pattern]))
    return;
  await state.update(offeredKey, true);
  const question = vscode.l10n.t("Make IDSRG Reader your default viewer for PDFs?");
  if (!(await vscode.window.showInformationMessage(question, vscode.l10n.t("Make Default")))) return;
  const chosen = { ...associations()?.globalValue, [pattern]: viewTypes.paper };
  await workbench().update(setting, chosen, vscode.ConfigurationTarget.Global);
}
