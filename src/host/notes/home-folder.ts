// Helps the reader to choose a personal notes folder that lasts.
import * as vscode from "vscode";
import { homeSetting, type NoteFolders } from "../library/note-folders";
import { exists } from "../platform/files";

/** The kinds of remote host whose home directory is lost when they are rebuilt. */
const containers = ["dev-container", "attached-container", "k8s-container", "codespaces"];

export async function chooseHomeFolder({ home }: Pick<NoteFolders, "home">): Promise<void> {
  const [folder] =
    (await vscode.window.showOpenDialog({
      title: vscode.l10n.t("Select a folder for your personal notes"),
      openLabel: vscode.l10n.t("Use This Folder"),
      defaultUri: vscode.Uri.joinPath(home, ".."),
      canSelectFiles: false,
      canSelectFolders: true,
    })) ?? [];
  if (folder)
    await vscode.workspace
      .getConfiguration("idsrg.notes")
      .update("home", folder.fsPath, vscode.ConfigurationTarget.Global);
}

/** Points out a personal folder that is not what the reader expects. A note is saved whatever they answer. */
export async function checkHomeFolder(folders: Pick<NoteFolders, "home">): Promise<void> {
  const choose = vscode.l10n.t("Choose a Folder…");
  const { unknownVariable } = homeSetting();
  if (unknownVariable !== undefined) {
    const message = vscode.l10n.t(
      "{0} in the setting idsrg.notes.home has no value, so your notes are saved in {1}.",
      unknownVariable,
      folders.home.fsPath,
    );
    void vscode.window.showWarningMessage(message, choose).then(async (answer) => {
      if (answer) await chooseHomeFolder(folders);
    });
    return;
  }
  const isDefault = !vscode.workspace.getConfiguration("idsrg.notes").get("home");
  if (!isDefault || !containers.includes(vscode.env.remoteName ?? "") || (await exists(folders.home))) return;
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
  if (answer?.title === choose) await chooseHomeFolder(folders);
}
