// Connects the writer to the editor's file systems. Files on this host's disk are written through Node.
import * as vscode from "vscode";
import { decodeText } from "#reading/decode-text";
import { changeFiles, decodeForRewriting, finishInterrupted, type FileWrite } from "#programs/writer/change-files";
import { type Disk, perform, runAsync } from "#programs/writer/disk";
import { lazy } from "./lazy";
import { randomId } from "./random-id";
import { reportEncoding } from "./report-encoding";

/** The schemes of files on this host's disk. A desktop editor gives an extension's storage the second. */
const diskSchemes = ["file", "vscode-userdata"];

export const sleep = (ms: number): Promise<void> => new Promise((resume) => void setTimeout(resume, ms));

/** Returns the disk that holds a file or folder, and its path there. */
export async function locate(uri: vscode.Uri): Promise<{ readonly disk: Disk; readonly path: string }> {
  if (!lazy.disk || !diskSchemes.includes(uri.scheme)) return { disk: editorDisk(uri), path: uri.path };
  const { asyncDisk, toDiskPath } = await lazy.disk();
  return { disk: asyncDisk, path: toDiskPath(uri.fsPath) };
}

/** The file system that `anchor` belongs to, as far as the editor's API exposes it. */
function editorDisk(anchor: vscode.Uri): Disk {
  const { fs } = vscode.workspace;
  const uriOf = (path: string): vscode.Uri => anchor.with({ path });
  const write = async (path: string, bytes: Uint8Array): Promise<void> => fs.writeFile(uriOf(path), bytes);
  return {
    createFolder: async (path) => fs.createDirectory(uriOf(path)),
    list: async (folder) => ((await unlessMissing(fs.readDirectory(uriOf(folder)))) ?? []).map(([name]) => name),
    read: (path) => unlessMissing(fs.readFile(uriOf(path))),
    async stat(path) {
      const stat = await unlessMissing(fs.stat(uriOf(path)));
      if (!stat) return undefined;
      const link = stat.type & vscode.FileType.SymbolicLink ? "symbolic" : undefined;
      return { size: stat.size, mtime: stat.mtime, link };
    },
    resolve: (path) => path,
    create: write,
    overwrite: write,
    flush: () => {},
    rename: async (from, to) => (await unlessMissing(fs.rename(uriOf(from), uriOf(to)).then(() => true))) ?? false,
    canRenameOver: false,
    remove: (path) => unlessMissing(fs.delete(uriOf(path))),
    removeFolder: (path) => unlessMissing(fs.delete(uriOf(path), { recursive: true })),
    sleep,
    uniqueId: () => randomId(8),
    hasEnded: () => false,
  };
}

/** Repeats an idempotent operation for as long as its file may be held only briefly. */
export const patiently = <T>(operation: () => Promise<T>): Promise<T> => runAsync(perform({ sleep }, operation));

async function readBytes(uri: vscode.Uri): Promise<Uint8Array | undefined> {
  const bytes = await patiently(() => unlessMissing(vscode.workspace.fs.readFile(uri)));
  if (bytes && /\.md$/i.test(uri.path)) reportEncoding(uri, bytes);
  return bytes;
}

/** Ignores unsaved edits. Empty if the file does not exist. */
export async function readSavedText(uri: vscode.Uri): Promise<string> {
  const bytes = await readBytes(uri);
  return bytes ? decodeText(bytes) : "";
}

/** Rejects if the file is in another encoding than UTF-8, because rewriting it would destroy characters. */
export async function assertUtf8(uri: vscode.Uri): Promise<void> {
  decodeForRewriting(await readBytes(uri));
}

/** Bypasses the group's gate. To write through it, use `writeWhole`. */
export async function writeUngated(uri: vscode.Uri, after: FileWrite["after"], keepsLinks = false): Promise<void> {
  const { disk, path } = await locate(uri);
  await runAsync(changeFiles(disk, [{ path, after, keepsLinks }]));
}

/** Finishes or rolls back any change to several files that was interrupted in a folder. */
export async function finishInterruptedIn(folder: vscode.Uri): Promise<void> {
  const { disk, path } = await locate(folder);
  await runAsync(finishInterrupted(disk, path));
}

export async function unlessMissing<T>(request: Thenable<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof vscode.FileSystemError && error.code === "FileNotFound") return undefined;
    throw error;
  }
}
