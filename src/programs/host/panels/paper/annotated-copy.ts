import * as vscode from "vscode";
import { saveExport } from "../../library/save-export";
import { baseName } from "../../platform/files";

/** Prompts for a location and saves an annotated copy of `source`. Returns a status message; empty if cancelled. */
export async function saveAnnotatedCopy(
  content: Uint8Array,
  source: vscode.Uri | undefined,
  id: string,
): Promise<string> {
  const saved = await saveExport({
    title: vscode.l10n.t("Export PDF with Notes"),
    name: `${(source ? baseName(source) : id).replace(/\.pdf$/i, "")}-annotated.pdf`,
    filters: { PDF: ["pdf"] },
    isPersonal: true,
    render: (uri) => {
      if (uri.toString() === source?.toString())
        throw new Error(vscode.l10n.t("The export would overwrite the original. Export again under another name."));
      return [{ uri, content }];
    },
  });
  return saved ? vscode.l10n.t("Exported to {0}.", vscode.workspace.asRelativePath(saved)) : "";
}
