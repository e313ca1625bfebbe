// Recognises a PDF by its content, and finds one that was renamed or moved outside the editor.
import * as vscode from "vscode";
import { hashText } from "../../../reading/hash";
import { maxPaperBytes } from "../../../wire/paper-file";
import { exists, listFolder, statIfExists } from "../../platform/files";

/** How many bytes at each end of a file are hashed. A PDF ends with its id and the offsets of all its objects. */
const sampleBytes = 65_536;

/** Returns the size and a hash, as "SIZE-HASH". */
export const fingerprintOfBytes = (bytes: Uint8Array): string =>
  `${bytes.length}-${hashText([bytes.subarray(0, sampleBytes), bytes.subarray(-sampleBytes)].join())}`;

export const sizeIn = (fingerprint: string): number => parseInt(fingerprint);

/** Reads the whole file, which makes a cloud drive download it. Undefined if it cannot be read. */
export async function fingerprintOf(file: vscode.Uri): Promise<string | undefined> {
  if (((await statIfExists(file))?.size ?? Infinity) > maxPaperBytes) return undefined;
  return vscode.workspace.fs.readFile(file).then(fingerprintOfBytes, () => undefined);
}

const searchedMax = 5000;

/** Looks for a file's content in its former folder and then in the workspace. */
export async function findMovedPdf(
  former: vscode.Uri,
  fingerprint: string | undefined,
): Promise<vscode.Uri | undefined> {
  if (fingerprint === undefined) return findZoteroReplacement(former);
  return (
    (await findAmong(await pdfsBeside(former), fingerprint)) ??
    (await findAmong(await vscode.workspace.findFiles("**/*.[pP][dD][fF]", undefined, searchedMax), fingerprint)) ??
    findZoteroReplacement(former)
  );
}

async function findAmong(files: readonly vscode.Uri[], fingerprint: string): Promise<vscode.Uri | undefined> {
  const stats = await Promise.all(files.map(statIfExists));
  for (const file of files.filter((_, index) => stats[index]?.size === sizeIn(fingerprint)))
    if ((await fingerprintOf(file)) === fingerprint) return file;
  return undefined;
}

/** Zotero gives each attachment a folder of its own, in its storage and in an export. */
const zoteroAttachment = /\/(?:storage\/[A-Z\d]{8}|files\/\d+)\/[^/]+$/;

/** Zotero renames a file when its details change, and drops braces from the paths that it exports. */
export async function findZoteroReplacement(missing: vscode.Uri): Promise<vscode.Uri | undefined> {
  if (!zoteroAttachment.test(missing.path) || (await exists(missing))) return undefined;
  const found = await pdfsBeside(missing);
  return found.length === 1 ? found[0] : undefined;
}

/** Returns the end of a file's path that stays the same when its library is moved, or Zotero renames the file. */
export const lastingPathOf = ({ path }: vscode.Uri): string =>
  path
    .split("/")
    .slice(-2, zoteroAttachment.test(path) ? -1 : undefined)
    .join("/");

async function pdfsBeside(file: vscode.Uri): Promise<readonly vscode.Uri[]> {
  const folder = vscode.Uri.joinPath(file, "..");
  const names = (await listFolder(folder)).filter((name) => /^[^.].*\.pdf$/i.test(name));
  return names.map((name) => vscode.Uri.joinPath(folder, name));
}
