// Keeps a PDF open in our editor when it is renamed. VS Code would reopen it with the user's default editor.
import * as vscode from "vscode";
import { viewTypes } from "../../platform/view-types";

/** Returns where a file is after these renames, if it or one of its folders is among them. */
export function renamedFile(file: vscode.Uri, renames: vscode.FileRenameEvent["files"]): vscode.Uri | undefined {
  const rename = renames.find(({ oldUri }) => `${file.toString()}/`.startsWith(`${oldUri.toString()}/`));
  return rename && vscode.Uri.joinPath(rename.newUri, file.path.slice(rename.oldUri.path.length));
}

const allTabs = (): readonly vscode.Tab[] => vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs);

/** `relink` runs first, so that the file is recognised under its new name. */
export function followOpenFiles(
  relink: (renames: vscode.FileRenameEvent["files"]) => Promise<void>,
): vscode.Disposable {
  let moving: readonly { readonly file: vscode.Uri; readonly viewColumn: vscode.ViewColumn }[] = [];
  return vscode.Disposable.from(
    vscode.workspace.onWillRenameFiles(({ files }) => {
      moving = allTabs().flatMap(({ input, group: { viewColumn } }) => {
        const isPaper = input instanceof vscode.TabInputCustom && input.viewType === viewTypes.paper;
        const file = isPaper ? renamedFile(input.uri, files) : undefined;
        return file ? [{ file, viewColumn }] : [];
      });
    }),
    vscode.workspace.onDidRenameFiles(async ({ files }) => {
      const moved = moving;
      moving = [];
      await relink(files);
      for (const { file, viewColumn } of moved) {
        await vscode.commands.executeCommand("vscode.openWith", file, viewTypes.paper, { viewColumn, preview: false });
        await vscode.window.tabGroups.close(
          allTabs().filter(
            ({ input }) => input instanceof vscode.TabInputText && input.uri.toString() === file.toString(),
          ),
        );
      }
    }),
  );
}
