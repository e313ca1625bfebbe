// File access for imports, through the editor's file systems and including unsaved edits.
import * as vscode from "vscode";
import type { FileAccess } from "#reading/importer/season/file-access";
import { decodeText } from "#reading/decode-text";
import { exists } from "../../platform/files";

/** Returns a file's text including unsaved edits, or undefined if it does not exist. */
export async function readCurrentText(uri: vscode.Uri): Promise<string | undefined> {
  const open = vscode.workspace.textDocuments.find((document) => document.uri.toString() === uri.toString());
  // A saved document may be older than its file.
  if (open?.isDirty) return open.getText();
  try {
    return decodeText(await vscode.workspace.fs.readFile(uri));
  } catch (error) {
    if (error instanceof vscode.FileSystemError && error.code === "FileNotFound") return undefined;
    throw error;
  }
}

export const workspaceFiles: FileAccess<vscode.Uri> = {
  join: (folder, ...segments) => vscode.Uri.joinPath(folder, ...segments),
  pathOf: ({ path }) => path,
  exists,
  read: readCurrentText,
  rootOf: (folder) => vscode.workspace.getWorkspaceFolder(folder)?.uri ?? folder,
};
