// Serves the stored versions of notes as read-only files, named by their time, so that the editor can compare them.
import * as vscode from "vscode";
import { parseFileNameTimestamp, fileNameTimestamp, type FileVersion, versionAt } from "#reading/notes/versions";
import { type ReadonlyFileSystem, versionScheme } from "./version-scheme";
import type { VersionStore } from "./version-store";

export class VersionFileSystem implements ReadonlyFileSystem {
  readonly #versions: VersionStore;

  constructor(versions: VersionStore) {
    this.#versions = versions;
  }

  async stat(uri: vscode.Uri): Promise<vscode.FileStat> {
    const { time } = (await this.find(uri)).version;
    const { length: size } = await this.readFile(uri);
    return { type: vscode.FileType.File, size, ctime: time, mtime: time, permissions: vscode.FilePermission.Readonly };
  }

  async readFile(uri: vscode.Uri): Promise<Uint8Array> {
    const { folder, version } = await this.find(uri);
    return new TextEncoder().encode(await this.#versions.read(folder, version));
  }

  /** Resolves a URI to its storage folder, and to the version that was current at the time in its name. */
  async find(uri: vscode.Uri): Promise<{ readonly folder: vscode.Uri; readonly version: FileVersion }> {
    const parts = partsOf(uri);
    const folder = vscode.Uri.joinPath(this.#versions.root, ...parts.slice(0, versionsFolderDepth));
    const time = parseFileNameTimestamp(parts[versionsFolderDepth] ?? "");
    const version = time === undefined ? undefined : versionAt(await this.#versions.list(folder), time);
    if (version === undefined) throw vscode.FileSystemError.FileNotFound(uri);
    return { folder, version };
  }
}

/** The number of path segments in a file's versions folder: location hash, notes folder, season and file name. */
const versionsFolderDepth = 4;

/** Splits a path into segments. Rejects path traversal, because the URI may come from an untrusted link. */
function partsOf(uri: vscode.Uri): readonly string[] {
  const parts = uri.path.split("/").filter((part) => part !== "");
  if (
    parts.length > versionsFolderDepth + 1 ||
    parts.some((part) => part === "." || part === ".." || part.includes("\\"))
  )
    throw vscode.FileSystemError.FileNotFound(uri);
  return parts;
}

function fileName({ time: savedAt, name }: FileVersion): string {
  return `${fileNameTimestamp(savedAt)}${/\.\w+$/.exec(name)?.[0] ?? ""}`;
}

/** Returns the URI by which the editor opens a version. `folder` is the storage folder of the file's versions. */
export function versionUri({ root }: VersionStore, folder: vscode.Uri, version: FileVersion): vscode.Uri {
  return vscode.Uri.from({
    scheme: versionScheme,
    path: `${folder.path.slice(root.path.length)}/${fileName(version)}`,
  });
}
