// The images of annotated areas. A note's first is named "ID.png", and one from a later PDF "ID.VERSION.png".
import * as vscode from "vscode";
import type { Note } from "../../reading/notes/note";
import { folderAt } from "../platform/editor-file";
import { baseName, parentOf } from "../platform/files";
import { writeFile } from "../platform/group-gate";
import { movePicture } from "./move-files";

const noteIdIn = (name: string): string | undefined => /^(n-[\w-]+)(?:\.[\w-]+)?\.png$/.exec(name)?.[1];
const nameIn = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/** Returns the image's path, relative to the notes file, which lies somewhere under the parent of `folder`. */
export async function savePicture(
  folder: vscode.Uri,
  notesFile: vscode.Uri,
  { id, version, bytes }: { readonly id: string; readonly version?: string | undefined; readonly bytes: Uint8Array },
): Promise<string> {
  const name = version === undefined ? `${id}.png` : `${id}.${version}.png`;
  await writeFile(vscode.Uri.joinPath(folder, name), bytes);
  const depthOf = (uri: vscode.Uri): number => parentOf(uri).path.split("/").filter(Boolean).length;
  return `${"../".repeat(depthOf(notesFile) - depthOf(folder))}${baseName(folder)}/${name}`;
}

/** Returns undefined if the image is missing. A path comes from a notes file, so only its name is used. */
export async function readPicture(folder: vscode.Uri, path: string): Promise<Uint8Array | undefined> {
  if (noteIdIn(nameIn(path)) === undefined) return undefined;
  return vscode.workspace.fs.readFile(vscode.Uri.joinPath(folder, nameIn(path))).then(
    (bytes) => new Uint8Array(bytes),
    () => undefined,
  );
}

/** Moves the images of a note's area along with the note. An image that the user linked by hand stays where it is. */
export async function movePictures({ id, citation }: Note, source: vscode.Uri, target: vscode.Uri): Promise<void> {
  if (noteIdIn(nameIn(citation?.picture ?? "")) !== id || String(source) === String(target)) return;
  for (const name of (await folderAt(source).list()).filter((each) => noteIdIn(each) === id))
    await movePicture(vscode.Uri.joinPath(source, name), vscode.Uri.joinPath(target, name));
}
