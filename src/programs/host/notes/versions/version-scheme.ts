// Registers the read-only file system for versions of notes. Its implementation loads on first access.
import * as vscode from "vscode";

export const versionScheme = "idsrg-elephant";

export type ReadonlyFileSystem = Pick<vscode.FileSystemProvider, "stat" | "readFile">;

export function registerVersionFileSystem(fetch: () => Promise<ReadonlyFileSystem>): vscode.Disposable {
  const refuse = (uri: vscode.Uri): never => {
    throw vscode.FileSystemError.NoPermissions(uri);
  };
  return vscode.workspace.registerFileSystemProvider(
    versionScheme,
    {
      // Versions are immutable, so there is nothing to watch.
      onDidChangeFile: () => new vscode.Disposable(() => {}),
      watch: () => new vscode.Disposable(() => {}),
      stat: async (uri) => (await fetch()).stat(uri),
      readDirectory: refuse,
      readFile: async (uri) => (await fetch()).readFile(uri),
      createDirectory: refuse,
      writeFile: refuse,
      delete: refuse,
      rename: refuse,
    },
    { isReadonly: true, isCaseSensitive: true },
  );
}
