// Stores the pictures in notes, and keeps them with their notes as those move between folders.
import * as vscode from "vscode";
import { pictureIdIn, pictureNameIn } from "#reading/notes/picture-names";
import { baseName, exists, filesUnder, listFolder, parentOf, readText } from "../platform/files";
import { writeWhole } from "../platform/group-gate";
import { randomId } from "../platform/random-id";
import { movePicture } from "./move-files";
import { unusedPictures } from "./plans/picture-links";

/** Returns the image's path, relative to the notes file, which lies somewhere under the parent of `folder`. */
export async function savePicture(
  folder: vscode.Uri,
  notesFile: vscode.Uri,
  { id, version, bytes }: { readonly id: string; readonly version?: string | undefined; readonly bytes: Uint8Array },
): Promise<string> {
  const name = version === undefined ? `${id}.png` : `${id}.${version}.png`;
  await writeWhole(vscode.Uri.joinPath(folder, name), bytes);
  return `${pathToPictures(folder, notesFile)}/${name}`;
}

/** Returns the relative path from a notes file to its folder of pictures. */
export function pathToPictures(folder: vscode.Uri, notesFile: vscode.Uri): string {
  const depthOf = (uri: vscode.Uri): number => parentOf(uri).path.split("/").filter(Boolean).length;
  return "../".repeat(Math.max(0, depthOf(notesFile) - depthOf(folder))) + baseName(folder);
}

/** Returns undefined if the image is missing. */
export async function readPicture(folder: vscode.Uri, path: string): Promise<Uint8Array | undefined> {
  if (pictureIdIn(pictureNameIn(path)) === undefined) return undefined;
  return vscode.workspace.fs.readFile(vscode.Uri.joinPath(folder, pictureNameIn(path))).then(
    (bytes) => new Uint8Array(bytes),
    () => undefined,
  );
}

/** A pasted picture gets an id of its own, because its note may not have one yet. */
export const pastedPictureName = (): { readonly id: string; readonly version: string } => ({
  id: `n-${randomId(10)}`,
  version: "pasted",
});

/** A picture starts in the personal folder, and is copied to a group's only with a note that the group may read. */
export async function copyPictures(names: readonly string[], source: vscode.Uri, target: vscode.Uri): Promise<void> {
  for (const name of names) {
    const copy = vscode.Uri.joinPath(target, name);
    const bytes = (await exists(copy)) ? undefined : await readPicture(source, name);
    if (bytes) await writeWhole(copy, bytes);
  }
}

interface Withdrawal {
  /** The two folders of pictures. */
  readonly shared: vscode.Uri;
  readonly personal: vscode.Uri;
  /** The reader's shared file as it was before the change. */
  readonly before: string;
  /** Texts that the group is known to have. They spare most changes a search of its notes folder. */
  readonly known: () => Promise<readonly string[]>;
  /** Whether a picture is for a note that is still being saved. */
  readonly isAwaited: (name: string) => boolean;
}

/**
 * Moves the reader's pictures that no shared text mentions to the personal folder. A picture is theirs if their file
 * had it or their own folder has it; any other may have been synced ahead of another member's note.
 */
export async function withdrawUnusedPictures({
  shared,
  personal,
  before,
  known,
  isAwaited,
}: Withdrawal): Promise<void> {
  const names = (await listFolder(shared)).filter((name) => pictureIdIn(name) !== undefined);
  if (names.length === 0 || String(shared) === String(personal)) return;
  const kept = new Set(await listFolder(personal));
  const own = names.filter((name) => kept.has(name) || before.includes(pictureIdIn(name) ?? name));
  const candidates = unusedPictures(own, await known());
  if (candidates.length === 0) return;
  const texts: string[] = [];
  for (const file of await filesUnder(parentOf(shared))) if (/\.md$/i.test(file.path)) texts.push(await readText(file));
  for (const name of unusedPictures(candidates, texts))
    if (!isAwaited(name)) await movePicture(vscode.Uri.joinPath(shared, name), vscode.Uri.joinPath(personal, name));
}
