// Chooses the folder that holds a group's seasons, which need not be open yet.
import * as vscode from "vscode";
import { groupFolderName } from "#reading/planner/plan";
import { parseHomeFolder } from "../../library/notes-path";
import { listFolder, pickWritableFolder, writableFolders, browse } from "../../platform/files";

export const pickSessionsFolder = (): Promise<vscode.Uri | undefined> =>
  pickWritableFolder("sessions", vscode.l10n.t("Open a folder first. Sessions are saved in its subfolder “sessions”."));

export async function askForGroupFolder(): Promise<vscode.Uri | undefined> {
  return browse({
    title: vscode.l10n.t("Select a folder for your group"),
    openLabel: vscode.l10n.t("Save Here"),
    canSelectFiles: false,
    canSelectFolders: true,
  });
}

/** Returns a folder in the user's home directory, or asks for one in a browser, which has no such directory. */
export async function newGroupFolder(group: string): Promise<vscode.Uri | undefined> {
  const path = typeof process === "undefined" ? undefined : parseHomeFolder(groupFolderName(group), process).path;
  return path === undefined ? askForGroupFolder() : vscode.Uri.file(path);
}

/** Returns the "sessions" folder for an import, asking for the group's folder if none is open. */
export async function pickImportFolder(): Promise<vscode.Uri | undefined> {
  if (writableFolders().length > 0) return pickSessionsFolder();
  const chosen = await askForGroupFolder();
  const sessions = chosen && vscode.Uri.joinPath(chosen, "sessions");
  // An import merges only with the seasons of an open folder.
  if (sessions && (await listFolder(sessions)).length > 0)
    throw new Error(vscode.l10n.t("That folder already has sessions. Open it, then import the page."));
  return sessions;
}
