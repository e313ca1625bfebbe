// The only module that moves notes files and their pictures. Like a save, each step waits for a file that is in use,
// and the anchors go first, so that a move which stops at any step leaves every note with its anchor.
import * as vscode from "vscode";
import { mergeMissingAnchors, withAnchorsFields } from "#reading/notes/anchors-file";
import { withFileId } from "#reading/notes/front-matter";
import { parseNotesFile } from "#reading/notes/notes-file";
import type { NoteFiles } from "../library/note-locations";
import { patiently, readSavedText, unlessMissing } from "../platform/editor-file";
import type { FileCache } from "../platform/file-cache";
import { baseName, exists, isSymbolicLink, statIfExists } from "../platform/files";
import { writeWhole } from "../platform/group-gate";
import { randomId } from "../platform/random-id";
import { errorWithRemedy } from "#base/save-error";

const isSame = (one: vscode.Uri, other: vscode.Uri): boolean => String(one) === String(other);
const remove = (file: vscode.Uri): Promise<void> => patiently(() => unlessMissing(vscode.workspace.fs.delete(file)));

/**
 * Moves a pair of files, and assigns them to the session that `id` names. Either file may keep its place. Rejects
 * rather than replace another Markdown file.
 */
export async function moveNoteFiles(files: FileCache, from: NoteFiles, to: NoteFiles, id: string): Promise<void> {
  const movesMarkdown = !isSame(from.markdown, to.markdown);
  const movesAnchors = !isSame(from.anchors, to.anchors);
  const writeAnchors = async (): Promise<void> => {
    const anchors = await readSavedText(from.anchors);
    if (anchors !== "")
      await files.change(to.anchors, (text) => withAnchorsFields(mergeMissingAnchors(anchors, text), { id }));
  };
  if (movesMarkdown && (await readSavedText(to.markdown)) !== "")
    throw errorWithRemedy(vscode.l10n.t("“{0}” already exists.", baseName(to.markdown)));
  const createsAnchors = movesAnchors && (await readSavedText(to.anchors)) === "";
  if (movesAnchors) await writeAnchors();
  try {
    if (movesMarkdown) await moveFile(files, from.markdown, to.markdown);
  } catch (error) {
    // Anchors without their Markdown would be reported as a missing file.
    if (createsAnchors && (await readSavedText(to.markdown)) === "") await remove(to.anchors);
    await files.update(to.anchors);
    throw error;
  }
  await files.change(to.markdown, (text) => text && withFileId(text, id, parseNotesFile(text).eol));
  // This also carries over an anchor that another window has saved in the meantime.
  await writeAnchors();
  if (movesAnchors) await remove(from.anchors);
  await files.update(from.anchors);
}

/** Moves one file, and replaces only an empty one. Does nothing if the file no longer exists. */
export async function moveFile(files: FileCache, from: vscode.Uri, to: vscode.Uri): Promise<void> {
  const overwrite = (await statIfExists(to))?.size === 0;
  await patiently(() => unlessMissing(vscode.workspace.fs.rename(from, to, { overwrite })));
  await Promise.all([files.update(from), files.update(to)]);
}

const copyWhole = async (from: vscode.Uri, to: vscode.Uri): Promise<void> =>
  writeWhole(to, await patiently(async () => vscode.workspace.fs.readFile(from)));

/** Copies before it deletes, because the two folders may be on different disks. */
export async function movePicture(from: vscode.Uri, to: vscode.Uri): Promise<void> {
  await copyWhole(from, to);
  await remove(from);
}

/** Replaces nothing, and never leaves half a picture under its name. */
export async function copyPicture(from: vscode.Uri, to: vscode.Uri): Promise<void> {
  if (await exists(to)) return;
  await copyWhole(from, to);
}

export async function haveSameContent(one: vscode.Uri, other: vscode.Uri): Promise<boolean> {
  const [own, others] = await Promise.all([vscode.workspace.fs.readFile(one), vscode.workspace.fs.readFile(other)]);
  return own.length === others.length && own.every((byte, at) => byte === others[at]);
}

/** Keeps a picture unless `copy`, which must be in another folder, is a file with the same content. */
export async function removeIfCopied(picture: vscode.Uri, copy: vscode.Uri): Promise<void> {
  if (!(await isSymbolicLink(copy)) && (await haveSameContent(picture, copy))) await remove(picture);
}

/**
 * Whether two paths lead to one folder, through a link or a mount. The editor's API resolves neither, so this writes a
 * temporary file in `other` and looks for it in `one`.
 */
export async function isOneFolder(one: vscode.Uri, other: vscode.Uri): Promise<boolean> {
  if (!(await exists(other))) return false;
  const name = `.${randomId(8)}.tmp`;
  await writeWhole(vscode.Uri.joinPath(other, name), "");
  try {
    return (await unlessMissing(vscode.workspace.fs.stat(vscode.Uri.joinPath(one, name)))) !== undefined;
  } finally {
    await remove(vscode.Uri.joinPath(other, name));
  }
}
