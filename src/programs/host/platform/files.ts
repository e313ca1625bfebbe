// Basic file operations on the editor's file system.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { memoize } from "#base/maps";
import { decodeText } from "#reading/decode-text";

/** Returns the last segment of a URI's path. */
export const baseName = (uri: vscode.Uri): string => uri.path.slice(uri.path.lastIndexOf("/") + 1);

/** Cached because the result is often a key, and each new URI has to be encoded again. */
export const parentOf = memoize((uri: vscode.Uri): vscode.Uri => vscode.Uri.joinPath(uri, ".."));

/** Only "not found" means absent. A path that leads through a file is not found either. */
const isAbsence = (error: unknown): boolean =>
  error instanceof vscode.FileSystemError && ["FileNotFound", "FileNotADirectory"].includes(error.code);

/** Resolves to undefined if the file or folder is absent, and rejects on any other failure. */
export async function unlessAbsent<T>(request: Thenable<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (isAbsence(error)) return undefined;
    throw error;
  }
}

/** Explains to the user why a file or folder that may well exist cannot be read. */
export function describeRefusal(uri: vscode.Uri, error: unknown): string {
  const cause = errorMessage(error).replace(/\.$/, "");
  const isMac = typeof process !== "undefined" && process.platform === "darwin";
  const remedy = /UNC host/.test(cause)
    ? vscode.l10n.t("Add its host to the setting security.allowedUNCHosts.")
    : isMac && cause.includes("EPERM")
      ? vscode.l10n.t("Allow the editor to use it in System Settings → Privacy & Security → Files and Folders.")
      : vscode.l10n.t("Check that it is connected, and that you have permission to read it.");
  return vscode.l10n.t("{0} cannot be read. {1} ({2})", uri.fsPath, remedy, cause);
}

export const statIfExists = (uri: vscode.Uri): Promise<vscode.FileStat | undefined> =>
  unlessAbsent(vscode.workspace.fs.stat(uri));

export const exists = async (uri: vscode.Uri): Promise<boolean> => (await statIfExists(uri)) !== undefined;

/** Also true if the system refuses to say, so that the attempt to read the file reports why. */
export const mayExist = (uri: vscode.Uri): Promise<boolean> => exists(uri).catch(() => true);

export const isSymbolicLink = async (uri: vscode.Uri): Promise<boolean> =>
  (((await statIfExists(uri))?.type ?? 0) & vscode.FileType.SymbolicLink) !== 0;

/** Reads a text file from disk, ignoring unsaved edits. */
export const readText = async (uri: vscode.Uri): Promise<string> => decodeText(await vscode.workspace.fs.readFile(uri));

const imageMegabytesMax = 25;

/** Reads a picture for a page. Rejects with a message for the user if it is too large. */
export async function readImage(uri: vscode.Uri): Promise<Uint8Array> {
  if ((await vscode.workspace.fs.stat(uri)).size > imageMegabytesMax * 1e6)
    throw new Error(vscode.l10n.t("“{0}” is larger than {1} MB.", baseName(uri), imageMegabytesMax));
  return new Uint8Array(await vscode.workspace.fs.readFile(uri));
}

/** Undefined in a browser. */
export function userHome(): vscode.Uri | undefined {
  const path = typeof process === "undefined" ? "" : process.env[process.platform === "win32" ? "USERPROFILE" : "HOME"];
  return path ? vscode.Uri.file(path.replace(/(?<=.)[/\\]$/, "")) : undefined;
}

/** Ignores case, because Windows and macOS may spell a drive or a folder in several ways. */
export const contains = (folder: vscode.Uri, { path }: vscode.Uri): boolean =>
  `${path}/`.toLowerCase().startsWith(`${folder.path.replace(/\/$/, "")}/`.toLowerCase());

export const isSameFolder = (one: vscode.Uri, other: vscode.Uri): boolean =>
  contains(one, other) && contains(other, one);

const refusalListeners = new Set<(folder: vscode.Uri, error: unknown) => void>();

/** Calls the listener whenever a folder cannot be listed, although it is not absent. */
export function onDidRefuseFolder(listener: (folder: vscode.Uri, error: unknown) => void): vscode.Disposable {
  refusalListeners.add(listener);
  return new vscode.Disposable(() => refusalListeners.delete(listener));
}

/** Lists a folder. One that cannot be read is reported and gives no entries, so that the others are still shown. */
export async function listEntries(folder: vscode.Uri): Promise<readonly [string, vscode.FileType][]> {
  try {
    return (await unlessAbsent(vscode.workspace.fs.readDirectory(folder))) ?? [];
  } catch (error) {
    for (const listener of refusalListeners) listener(folder, error);
    return [];
  }
}

export const listFolder = async (folder: vscode.Uri): Promise<readonly string[]> =>
  (await listEntries(folder)).map(([name]) => name);

/** A personal folder may be a whole vault, or even a home directory. */
const foldersMax = 2000;

export const isVisibleFolder = (folder: vscode.Uri): boolean => !/^\.|^node_modules$/.test(baseName(folder));

/** Lists the files under a folder, nearest first, up to a limit. */
export async function filesUnder(root: vscode.Uri, isEntered = isVisibleFolder): Promise<readonly vscode.Uri[]> {
  const files: vscode.Uri[] = [];
  let folders = [root];
  for (let count = 1; folders.length > 0; count += folders.length) {
    const listings = folders.map(async (folder) => ({ folder, entries: await listEntries(folder) }));
    const inside: vscode.Uri[] = [];
    for (const { folder, entries } of await Promise.all(listings))
      for (const [name, type] of entries) {
        // A link deeper down may lead back up.
        const isFollowed = folder === root || !(type & vscode.FileType.SymbolicLink);
        if (!(type & vscode.FileType.Directory)) files.push(vscode.Uri.joinPath(folder, name));
        else if (isFollowed) inside.push(vscode.Uri.joinPath(folder, name));
      }
    folders = inside.filter((folder) => isEntered(folder)).slice(0, Math.max(0, foldersMax - count));
  }
  return files;
}

export const isWritable = ({ scheme }: vscode.Uri): boolean =>
  vscode.workspace.fs.isWritableFileSystem(scheme) !== false;

export const writableFolders = (): readonly vscode.Uri[] =>
  (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri).filter(isWritable);

/** Asks for one file or folder. Returns undefined if the user cancels. */
export const browse = async (options: vscode.OpenDialogOptions): Promise<vscode.Uri | undefined> =>
  (await vscode.window.showOpenDialog(options))?.[0];

/** Returns a subfolder of a writable workspace folder, prompting if there are several and throwing if none. */
export async function pickWritableFolder(name: string, ifNone: string): Promise<vscode.Uri | undefined> {
  const folders = writableFolders();
  if (folders.length === 0) throw new Error(ifNone);
  const folder = folders.length === 1 ? folders[0] : (await vscode.window.showWorkspaceFolderPick())?.uri;
  return folder && vscode.Uri.joinPath(folder, name);
}
