// Selects and loads what to import: a page, the data file behind it, or a folder of PDFs.
import * as vscode from "vscode";
import { encodingWarning } from "#reading/decode-text";
import { baseName, statIfExists } from "../../platform/files";
import { browseFiles } from "../../platform/own-computer";
import { bytesMax, fileTooLarge } from "#reading/importer/limits";
import { readGroupPage } from "#reading/importer/read-page";
import { type ImportSource, importSource, withDataFile } from "#reading/importer/season/source";
import type { PanelResources } from "../../platform/panel-resources";
import { scheduleFromPdfs } from "./from-papers";
import { readCurrentText, workspaceFiles } from "./workspace-files";

export async function readImportSource(resources: PanelResources, uri: vscode.Uri): Promise<ImportSource<vscode.Uri>> {
  // An untitled document has no file.
  const { type = 0, size = 0 } = (await statIfExists(uri)) ?? {};
  if ((type & vscode.FileType.Directory) !== 0)
    return importSource(uri, baseName(uri), await scheduleFromPdfs(resources, uri));
  if (size > bytesMax) throw new Error(fileTooLarge);
  const text = await readCurrentText(uri);
  if (text === undefined) throw new Error(vscode.l10n.t("File not found: {0}", uri.toString(true)));
  const warning = size > 0 ? encodingWarning(await vscode.workspace.fs.readFile(uri)) : undefined;
  if (warning !== undefined) void vscode.window.showWarningMessage(`${baseName(uri)}: ${warning}`);
  return withDataFile(workspaceFiles, importSource(vscode.Uri.joinPath(uri, ".."), baseName(uri), text));
}

export async function pickFileToImport(): Promise<vscode.Uri | undefined> {
  const open = vscode.window.activeTextEditor?.document;
  const here =
    open !== undefined && open.uri.scheme !== "idsrg-text" && readGroupPage(open.getText(), "").sessions.length > 0
      ? open.uri
      : undefined;
  if (here !== undefined) {
    const other = vscode.l10n.t("Choose a File…");
    const chosen = await vscode.window.showQuickPick([vscode.workspace.asRelativePath(here), other], {
      title: vscode.l10n.t("Select a page to import"),
    });
    if (chosen !== other) return chosen === undefined ? undefined : here;
  }
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const [found] = await browseFiles({
    // Otherwise the dialog opens at the last file viewed, which may be inside this extension.
    ...(folder === undefined ? {} : { defaultUri: folder }),
    title: vscode.l10n.t("Import a Schedule"),
    openLabel: vscode.l10n.t("Import"),
    canSelectMany: false,
    filters: {
      [vscode.l10n.t("Schedules, bibliographies and PDFs")]:
        "md markdown txt html htm wiki yml yaml csv tsv ics json bib ris pdf".split(" "),
      [vscode.l10n.t("All files")]: ["*"],
    },
  });
  // A file dialog cannot offer both files and folders on every platform, so choosing a PDF selects its folder.
  return found && /\.pdf$/i.test(found.path) ? vscode.Uri.joinPath(found, "..") : found;
}
