// Adapts the editor's file system and the real clock for the atomic writes of notes files.
import * as vscode from "vscode";
import { ignoring } from "#programs/wire/failures";
import { baseName } from "./files";
import { lazy } from "./lazy";
import { randomId } from "./random-id";
import { reportEncoding } from "./report-encoding";
import type { Folder, SharedFile } from "./atomic-write";

export const sharedFileAt = (uri: vscode.Uri): SharedFile => ({
  folder: folderAt(vscode.Uri.joinPath(uri, "..")),
  name: baseName(uri),
  sleep: (ms) => new Promise((resume) => void setTimeout(resume, ms)),
  uniqueId: () => randomId(8),
});

/** The schemes of files on this host's disk. A desktop editor gives an extension's storage the second. */
const diskSchemes = ["file", "vscode-userdata"];

export function folderAt(folder: vscode.Uri): Folder {
  const { fs } = vscode.workspace;
  const uriOf = (name: string): vscode.Uri => vscode.Uri.joinPath(folder, name);
  const disk = diskSchemes.includes(folder.scheme) ? lazy.disk : undefined;
  return {
    create: async () => fs.createDirectory(folder),
    list: async () => ((await unlessMissing(fs.readDirectory(folder))) ?? []).map(([name]) => name),
    read: async (name) => {
      const bytes = await unlessMissing(fs.readFile(uriOf(name)));
      if (bytes && /\.md$/i.test(name)) reportEncoding(uriOf(name), bytes);
      return bytes;
    },
    stat: async (name) => {
      const stat = await unlessMissing(fs.stat(uriOf(name)));
      return stat && { mtime: stat.mtime, isLink: (stat.type & vscode.FileType.SymbolicLink) !== 0 };
    },
    write: async (name, bytes, like) => {
      // The API cannot read or set a file's permissions, but copying a file preserves them.
      if (like !== undefined && (await unlessMissing(fs.stat(uriOf(like))))?.type === vscode.FileType.File)
        await unlessMissing(fs.copy(uriOf(like), uriOf(name)));
      await fs.writeFile(uriOf(name), bytes);
    },
    rename: async (from, to) => (await unlessMissing(fs.rename(uriOf(from), uriOf(to)).then(() => true))) ?? false,
    renameOver: disk && (async (from, to) => (await disk()).renameOver(uriOf(from).fsPath, uriOf(to).fsPath)),
    discard: async (name) => fs.delete(uriOf(name)).then(undefined, ignoring("a leftover temporary file is harmless")),
  };
}

export async function unlessMissing<T>(request: Thenable<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof vscode.FileSystemError && error.code === "FileNotFound") return undefined;
    throw error;
  }
}
