// Recognises a PDF by its content, and finds one that was renamed or moved outside the editor.
import * as vscode from "vscode";
import { ignoring } from "#programs/wire/failures";
import { maxPaperBytes } from "#programs/wire/paper-file";
import { mayExist, listFolder, statIfExists } from "../../platform/files";
import { fingerprintForms } from "../compat/fingerprint-forms";

export const sizeIn = (fingerprint: string): number => parseInt(fingerprint);

/**
 * Returns the forms in which the file's fingerprint may be stored, the preferred one first. Empty if the file
 * cannot be read. Reads the whole file, which makes a cloud drive download it.
 */
export async function fingerprintsOf(file: vscode.Uri): Promise<readonly string[]> {
  if (
    ((await statIfExists(file).catch(ignoring("an unreadable PDF is reported when it is opened")))?.size ?? Infinity) >
    maxPaperBytes
  )
    return [];
  return vscode.workspace.fs.readFile(file).then(fingerprintForms, () => []);
}

/** Chooses the form of a file's fingerprint to store. A stored one stays, because lists of papers are merged by it. */
export const preferStored = (forms: readonly string[], stored: readonly (string | undefined)[]): string | undefined =>
  stored.find((each) => each !== undefined && forms.includes(each)) ?? forms[0];

export const hasFingerprint = async (file: vscode.Uri, fingerprint: string): Promise<boolean> =>
  (await fingerprintsOf(file)).includes(fingerprint);

const searchedMax = 5000;

export const pdfsInWorkspace = async (): Promise<readonly vscode.Uri[]> =>
  vscode.workspace.findFiles("**/*.[pP][dD][fF]", undefined, searchedMax);

/** Looks for a file's content in its former folder and then in the workspace. */
export async function findMovedPdf(
  former: vscode.Uri,
  fingerprint: string | undefined,
): Promise<vscode.Uri | undefined> {
  if (fingerprint === undefined) return findZoteroReplacement(former);
  return (
    (await findAmong(await pdfsBeside(former), fingerprint)) ??
    (await findAmong(await pdfsInWorkspace(), fingerprint)) ??
    findZoteroReplacement(former)
  );
}

async function findAmong(files: readonly vscode.Uri[], fingerprint: string): Promise<vscode.Uri | undefined> {
  const stats = await Promise.all(
    files.map((file) => statIfExists(file).catch(ignoring("an unreadable PDF is reported when it is opened"))),
  );
  for (const file of files.filter((_, index) => stats[index]?.size === sizeIn(fingerprint)))
    if (await hasFingerprint(file, fingerprint)) return file;
  return undefined;
}

/** Zotero gives each attachment a folder of its own, in its storage and in an export. */
const zoteroAttachment = /\/(?:storage\/[A-Z\d]{8}|files\/\d+)\/[^/]+$/;

/** Zotero renames a file when its details change, and drops braces from the paths that it exports. */
export async function findZoteroReplacement(missing: vscode.Uri): Promise<vscode.Uri | undefined> {
  if (!zoteroAttachment.test(missing.path) || (await mayExist(missing))) return undefined;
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
