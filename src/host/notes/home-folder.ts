// Helps the reader to choose a personal notes folder that lasts.
import * as vscode from "vscode";
import { errorMessage } from "../../base/errors";
import { homeSetting, type NoteFolders, seasonsWithNotes } from "../library/note-folders";
import { homeFolderName } from "../library/notes-path";
import { progressFileName } from "../library/progress-file";
import { baseName, isSameFolder, listFolder, browse } from "../platform/files";
import { isInGroupFolder } from "../platform/group-gate";

/** The kinds of remote host whose home directory is lost when they are rebuilt. */
const containers = ["dev-container", "attached-container", "k8s-container", "codespaces"];

export async function chooseHomeFolder({ home }: Pick<NoteFolders, "home">): Promise<void> {
  const folder = await browse({
    title: vscode.l10n.t("Select a folder for your personal notes"),
    openLabel: vscode.l10n.t("Use This Folder"),
    defaultUri: vscode.Uri.joinPath(home, ".."),
    canSelectFiles: false,
    canSelectFolders: true,
  });
  if (!folder) return;
  if (await isInGroupFolder(folder))
    throw new Error(vscode.l10n.t("The group can read that folder. Choose one outside it for your personal notes."));
  const isHome = isSameFolder(folder, home) || baseName(folder) === homeFolderName || (await holdsNotes(folder));
  const { fsPath } = isHome ? folder : vscode.Uri.joinPath(folder, homeFolderName);
  await vscode.workspace.getConfiguration("idsrg.notes").update("home", fsPath, vscode.ConfigurationTarget.Global);
}

/** Looks only into folders with a name of ours, because macOS asks for permission to list some others. */
async function holdsNotes(folder: vscode.Uri): Promise<boolean> {
  const groups = (await listFolder(folder)).filter((name) => / \(.+\)$/.test(name));
  const files = await Promise.all(groups.map((name) => listFolder(vscode.Uri.joinPath(folder, name))));
  return files.flat().some((name) => name.endsWith(".anchors.json")) || (await seasonsWithNotes(folder)).length > 0;
}

/** Points out a personal folder that is not what the reader expects. A note is saved whatever they answer. */
export async function checkHomeFolder(folders: Pick<NoteFolders, "home">): Promise<void> {
  const choose = vscode.l10n.t("Choose a Folder…");
  const problem = await problemWith(folders.home);
  if (problem !== undefined) {
    void vscode.window
      .showWarningMessage(problem, choose)
      .then((answer) => (answer ? chooseOrExplain(folders) : undefined));
    return;
  }
  const isDefault = !vscode.workspace.getConfiguration("idsrg.notes").get("home");
  if (!isDefault || !containers.includes(vscode.env.remoteName ?? "")) return;
  // Progress is saved before the first note.
  if ((await listFolder(folders.home)).some((name) => !name.includes(progressFileName))) return;
  const detail = vscode.l10n.t(
    "Personal notes go to {0}, which is deleted when the container is rebuilt. Choose a mounted folder to keep them.",
    folders.home.fsPath,
  );
  const answer = await vscode.window.showWarningMessage(
    vscode.l10n.t("Where should your notes be kept?"),
    { modal: true, detail },
    { title: choose },
    { title: vscode.l10n.t("Keep Them in the Container"), isCloseAffordance: true },
  );
  if (answer?.title === choose) await chooseOrExplain(folders);
}

const chooseOrExplain = (folders: Pick<NoteFolders, "home">): Promise<void> =>
  chooseHomeFolder(folders).catch((error: unknown) => void vscode.window.showErrorMessage(errorMessage(error)));

async function problemWith(home: vscode.Uri): Promise<string | undefined> {
  const { unknownVariable } = homeSetting();
  if (unknownVariable !== undefined)
    return vscode.l10n.t(
      "{0} in the setting idsrg.notes.home has no value, so your notes are saved in {1}.",
      unknownVariable,
      home.fsPath,
    );
  return (await isInGroupFolder(home))
    ? vscode.l10n.t("The group can read your personal notes, because {0} is inside its folder.", home.fsPath)
    : undefined;
}
