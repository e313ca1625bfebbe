// The command that decides where new notes go: to the reader's personal folder, or to a folder that a group shares.
import * as vscode from "vscode";
import { isAuthorName } from "../../reading/notes/note-author";
import type { NoteFolders } from "../library/note-folders";
import { chooseHomeFolder } from "../notes/home-folder";
import { baseName } from "../platform/files";
import type { Services } from "./services";

interface Choice extends vscode.QuickPickItem {
  readonly apply?: () => Promise<void>;
}

export async function chooseNotesLocation({ library }: Pick<Services, "library">): Promise<void> {
  await library.catalogue(); // Loading finds the folders that are used for reading.
  const { noteFolders: folders } = library;
  const groups = folders.readingFolders;
  if (groups.length === 0) return chooseHomeFolder(folders);
  const choices = groups.flatMap((folder) => choicesFor(folder, folders));
  if (folders.home.scheme === "file")
    choices.push(
      { label: "", kind: vscode.QuickPickItemKind.Separator },
      {
        label: `$(folder) ${vscode.l10n.t("Choose another personal folder…")}`,
        apply: () => chooseHomeFolder(folders),
      },
    );
  const picked = await vscode.window.showQuickPick(choices, {
    title: vscode.l10n.t("Where should new notes go?"),
    placeHolder: vscode.l10n.t("The notes that you have already written stay where they are"),
  });
  await picked?.apply?.();
  await library.refreshPapers();
}

function choicesFor(folder: vscode.Uri, folders: NoteFolders): readonly Choice[] {
  const { isShared, member } = folders.sharingIn(folder);
  const current = vscode.l10n.t("current");
  return [
    { label: baseName(folder), kind: vscode.QuickPickItemKind.Separator },
    {
      label: `$(lock) ${vscode.l10n.t("Keep my notes personal")}`,
      description: isShared ? "" : current,
      detail: vscode.l10n.t("They go to {0}, outside this folder.", baseName(folders.home)),
      apply: () => folders.setSharing(folder, { isShared: false, member }),
    },
    {
      label: `$(organization) ${vscode.l10n.t("Share my notes with the group")}`,
      description: isShared ? current : "",
      detail: vscode.l10n.t("Anyone with this folder can read them, including answers and #private notes."),
      apply: async () => {
        const name = await askName(member);
        if (name !== undefined) await folders.setSharing(folder, { isShared: true, member: name });
      },
    },
  ];
}

async function askName(current: string): Promise<string | undefined> {
  const name = await vscode.window.showInputBox({
    title: vscode.l10n.t("Your name in this group"),
    prompt: vscode.l10n.t("Your notes get files of their own, so they never conflict with another member's."),
    value: current,
    validateInput: (text) =>
      isAuthorName(text.trim()) ? undefined : vscode.l10n.t("Use up to 40 letters, digits, spaces and hyphens."),
  });
  return name?.trim();
}
