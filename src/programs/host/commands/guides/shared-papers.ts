// The editor's access to the folder of shared papers.
import * as vscode from "vscode";
import { ignoring } from "#programs/wire/failures";
import {
  parseSharedPaper,
  type SharedPaper,
  sharedPaperId,
  type SharedPaperRecord,
  sharedPapersFolder,
} from "#programs/wire/shared-paper";
import { listFolder, readText } from "../../platform/files";
import { writeWhole } from "../../platform/group-gate";

export function requireSharedFolder(): vscode.Uri {
  const folder = typeof process === "undefined" ? undefined : sharedPapersFolder(process);
  if (folder === undefined)
    throw new Error(vscode.l10n.t("Sharing a paper with an assistant needs the desktop editor or a remote machine."));
  return vscode.Uri.file(folder);
}

const uriOf = (name: string): vscode.Uri => vscode.Uri.joinPath(requireSharedFolder(), name);

async function listSharedPapers(): Promise<readonly SharedPaper[]> {
  const names = await listFolder(requireSharedFolder());
  const papers = names.map(async (name) =>
    parseSharedPaper(name, await readText(uriOf(name)).catch(ignoring("an unreadable paper counts as not shared", ""))),
  );
  return (await Promise.all(papers)).filter((paper) => paper !== undefined);
}

/** Returns the paper's id. */
export async function sharePaper(record: SharedPaperRecord): Promise<string> {
  const id = sharedPaperId(record, await listSharedPapers());
  await writeWhole(uriOf(`${id}.json`), JSON.stringify(record));
  return id;
}

export async function stopSharingPaper(): Promise<void> {
  const items = (await listSharedPapers()).map(({ id, title, pdf }) => ({ id, label: title, detail: pdf }));
  if (items.length === 0)
    return void vscode.window.showInformationMessage(vscode.l10n.t("No papers are shared with assistants."));
  const picked = await vscode.window.showQuickPick(items, { title: vscode.l10n.t("Select a paper to stop sharing") });
  if (!picked) return;
  await vscode.workspace.fs.delete(uriOf(`${picked.id}.json`));
  void vscode.window.showInformationMessage(
    vscode.l10n.t("The paper is no longer shared. Earlier chats keep what they have already read."),
  );
}
