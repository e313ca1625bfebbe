// Shows in the status bar where a note went. A notification would cover the forward button.
import * as vscode from "vscode";
import type { NoteFolders } from "../library/note-folders";
import { commandId } from "../platform/commands";
import { baseName, contains } from "../platform/files";
import type { NoteStore } from "./note-store";

const displayMs = 60_000;

export function registerSavedNotice(notes: NoteStore, folders: NoteFolders): vscode.Disposable {
  const item = vscode.window.createStatusBarItem("idsrg.home", vscode.StatusBarAlignment.Right);
  item.name = vscode.l10n.t("Where Notes Are Saved");
  item.command = commandId("chooseNotesLocation");
  let timer: number | undefined;
  const show = (saved: vscode.Uri): void => {
    const text = describePlace(saved, folders.home);
    if (text === undefined) return item.hide();
    item.text = text;
    item.tooltip = vscode.l10n.t("Saved in {0}. Click to choose where new notes go.", saved.fsPath);
    item.show();
    clearTimeout(timer);
    timer = setTimeout(() => item.hide(), displayMs);
  };
  return vscode.Disposable.from(item, notes.onDidSave(show), { dispose: () => clearTimeout(timer) });
}

function describePlace(saved: vscode.Uri, home: vscode.Uri): string | undefined {
  if (home.scheme === "file" && contains(home, saved)) {
    const { remoteName } = vscode.env;
    const name = baseName(home);
    if (remoteName === undefined) return vscode.l10n.t("Saved in {0}", name);
    return remoteName === "wsl"
      ? vscode.l10n.t("Saved in {0} in WSL", name)
      : vscode.l10n.t("Saved in {0} on the server", name);
  }
  const folder = vscode.workspace.getWorkspaceFolder(saved);
  return folder && `$(organization) ${vscode.l10n.t("Saved in the folder {0}", folder.name)}`;
}
