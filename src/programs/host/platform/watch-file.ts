// Watches files and folders.
import * as vscode from "vscode";
import type { SubfolderWatcher } from "../node/watching/watch-subfolders";
import { baseName, contains } from "./files";
import { lazy } from "./lazy";

/** VS Code treats a name as a glob, in which "[1]" would match "1". */
const escapeGlob = (name: string): string => name.replace(/[[\]{}*?]/g, "[$&]");

export function watchFile(uri: vscode.Uri): vscode.FileSystemWatcher {
  const pattern = new vscode.RelativePattern(vscode.Uri.joinPath(uri, ".."), escapeGlob(baseName(uri)));
  return vscode.workspace.createFileSystemWatcher(pattern);
}

type Listener = (changed: vscode.Uri) => void;

export type FolderWatch = (folder: vscode.Uri, onChange: Listener) => vscode.Disposable;

export const listenTo = (watcher: vscode.FileSystemWatcher, onEvent: Listener): vscode.Disposable =>
  vscode.Disposable.from(
    watcher,
    watcher.onDidCreate(onEvent),
    watcher.onDidChange(onEvent),
    watcher.onDidDelete(onEvent),
  );

/** Reports changes to a folder, which need not exist yet, and to the files directly in it. */
export function watchFilesIn(folder: vscode.Uri, onChange: Listener): vscode.Disposable {
  const start = (): vscode.Disposable =>
    listenTo(vscode.workspace.createFileSystemWatcher(new vscode.RelativePattern(folder, "*")), onChange);
  let files = start();
  const itself = watchFile(folder);
  return vscode.Disposable.from(
    // The editor takes a while to notice that a watched folder has appeared.
    itself.onDidCreate(() => {
      files.dispose();
      files = start();
    }),
    listenTo(itself, onChange),
    new vscode.Disposable(() => files.dispose()),
  );
}

/**
 * Reports whatever is created, changed or deleted under a folder of the workspace, which need not exist yet. A change
 * may be reported twice, and the files of a new folder may be reported only as that folder or one of its parents.
 */
export function watchFolder(folder: vscode.Uri, onChange: Listener): vscode.Disposable {
  let subfolders: SubfolderWatcher | undefined;
  let isDisposed = false;
  if (folder.scheme === "file")
    void lazy.watching?.().then(({ watchSubfolders }) => {
      if (!isDisposed) subfolders = watchSubfolders(folder.fsPath, (path) => onChange(vscode.Uri.file(path)));
    });

  const onEvent = (uri: vscode.Uri): void => {
    const isFolderOrParent = contains(uri, folder);
    if (isFolderOrParent) subfolders?.restart();
    if (isFolderOrParent || contains(folder, uri)) onChange(uri);
  };
  return vscode.Disposable.from(
    listenTo(vscode.workspace.createFileSystemWatcher(patternAround(folder)), onEvent),
    new vscode.Disposable(() => {
      isDisposed = true;
      subfolders?.dispose();
    }),
  );
}

/** Matches everything under the top-level folder that contains `folder`, because a checkout may replace any parent. */
function patternAround(folder: vscode.Uri): vscode.RelativePattern {
  const root = vscode.workspace.getWorkspaceFolder(folder)?.uri ?? folder;
  const outermost = folder.path.slice(root.path.length).split("/").find(Boolean);
  return new vscode.RelativePattern(root, outermost === undefined ? "**" : `${escapeGlob(outermost)}/**`);
}

/** Watches the folder `name` in every workspace folder, including those that are added later. */
export function watchInWorkspace(name: string, onChange: Listener): vscode.Disposable {
  const start = (): vscode.Disposable =>
    vscode.Disposable.from(
      ...(vscode.workspace.workspaceFolders ?? []).map(({ uri }) =>
        watchFolder(vscode.Uri.joinPath(uri, name), onChange),
      ),
    );
  let watchers = start();
  return vscode.Disposable.from(
    vscode.workspace.onDidChangeWorkspaceFolders(() => {
      watchers.dispose();
      watchers = start();
    }),
    new vscode.Disposable(() => watchers.dispose()),
  );
}
