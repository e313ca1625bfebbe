// A planned PDF's path is relative to the group's folder, which need not exist until the season is saved. Until then
// the file is in an open folder or, if it came from elsewhere, in the extension's storage.
import * as vscode from "vscode";
import { attachmentOf, parsePdfPath, type Plan } from "#reading/planner/plan";
import { claimUniqueName, slugify } from "#reading/slug";
import { requirePdf } from "../../library/papers/read-files";
import { baseName, exists, listFolder } from "../../platform/files";
import { writeWhole } from "../../platform/group-gate";

const papersFolder = "papers";

export const stagingFolder = (globalStorage: vscode.Uri): vscode.Uri =>
  vscode.Uri.joinPath(globalStorage, "drafts", "planned-pdfs");

const openFolders = (): readonly vscode.Uri[] => (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri);

/** Returns the path that a PDF will have in the group's folder. A file from elsewhere is copied to `staging`. */
export async function stagePdf(
  pdf: vscode.Uri,
  groupFolder: vscode.Uri | undefined,
  staging: vscode.Uri,
): Promise<string> {
  const bytes = await requirePdf(pdf);
  const root = `${groupFolder?.toString(true)}/`;
  const path = pdf.toString(true).startsWith(root) && parsePdfPath(pdf.toString(true).slice(root.length));
  if (path) return path;
  const folders = [staging, ...(groupFolder ? [groupFolder] : []), ...openFolders()];
  const names = (await Promise.all(folders.map((each) => listFolder(vscode.Uri.joinPath(each, papersFolder))))).flat();
  const taken = new Set(names.map((name) => name.toLowerCase().replace(/\.pdf$/, "")));
  const staged = `${papersFolder}/${claimUniqueName(slugify(baseName(pdf).replace(/\.pdf$/i, "")) || "paper", taken)}.pdf`;
  await writeWhole(vscode.Uri.joinPath(staging, staged), bytes);
  return staged;
}

/** Copies the planned PDFs that the group's folder lacks from `staging` or the first open folder that has them. */
export async function copyPlannedPdfs(
  groupFolder: vscode.Uri,
  { meetings, bookFile }: Plan,
  staging: vscode.Uri,
): Promise<void> {
  const attached = [
    bookFile.replace(/^\.\.\/\.\.\//, ""),
    ...meetings.flatMap(({ papers }) => papers.map(attachmentOf)),
  ];
  for (const path of attached.flatMap((each = "") => parsePdfPath(each) ?? [])) {
    const target = vscode.Uri.joinPath(groupFolder, path);
    for (const folder of [staging, ...openFolders()]) {
      const source = vscode.Uri.joinPath(folder, path);
      if (!(await exists(source)) || (await exists(target))) continue;
      await writeWhole(target, await vscode.workspace.fs.readFile(source));
      if (folder === staging) await vscode.workspace.fs.delete(source);
    }
  }
}
