// The styles and the final message that the exports of a session and of a notebook share.
import * as vscode from "vscode";
import { baseName, readText } from "../../platform/files";
import { openExported } from "../../platform/open-external";

export async function stylesheet(extensionUri: vscode.Uri, name: "brief" | "export" | "picture"): Promise<string> {
  const uri = vscode.Uri.joinPath(extensionUri, "dist", "webview", `${name}.css`);
  return readText(uri);
}

export async function offerToOpen(target: vscode.Uri, extension: "html" | "md"): Promise<void> {
  const open = vscode.l10n.t("Open");
  const name = baseName(target);
  if ((await vscode.window.showInformationMessage(vscode.l10n.t("Exported to {0}", name), open)) !== open) return;
  if (extension === "html") await openExported(target);
  else await vscode.window.showTextDocument(target);
}
