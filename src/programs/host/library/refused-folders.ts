// Tells the reader, once, about a folder that cannot be read, and that would otherwise look empty.
import * as vscode from "vscode";
import { contains, describeRefusal, onDidRefuseFolder } from "../platform/files";
import type { NoteFolders } from "./note-folders";
import type { PersonalFolder } from "./personal-folder";

export function reportRefusals(folders: NoteFolders, personalFolder: PersonalFolder): vscode.Disposable {
  const reported = new Set<string>();
  const report = async (folder: vscode.Uri, error: unknown): Promise<void> => {
    // The personal folder's trouble has a message of its own.
    if (contains(folders.home, folder) && (await personalFolder.check())) return;
    // Other folders are only probed, as when looking for a group above the personal folder.
    const area =
      folders.roots.find(({ uri }) => contains(uri, folder))?.uri ?? vscode.workspace.getWorkspaceFolder(folder)?.uri;
    if (!area || reported.has(String(area))) return;
    reported.add(String(area));
    void vscode.window.showWarningMessage(describeRefusal(folder, error));
  };
  return onDidRefuseFolder((folder, error) => void report(folder, error));
}
