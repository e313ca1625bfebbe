// The images of annotated areas. A note's first is named "ID.png", and one from a later PDF "ID.VERSION.png".
import * as vscode from "vscode";
import { pictureFolder } from "../../reading/notes/citation-block";
import type { Note } from "../../reading/notes/note";
import type { NoteFiles } from "../library/note-locations";
import { listFolder } from "../platform/files";
import { writeFile } from "../platform/group-gate";

const folderOf = (notesFile: vscode.Uri): vscode.Uri => vscode.Uri.joinPath(notesFile, "..", pictureFolder);
const noteIdIn = (name: string): string | undefined => /^(n-[\w-]+)(?:\.[\w-]+)?\.png$/.exec(name)?.[1];

/** Returns the image's path, relative to the notes file. */
export async function savePicture(
  notesFile: vscode.Uri,
  id: string,
  version: string | undefined,
  bytes: Uint8Array,
): Promise<string> {
  const name = version === undefined ? `${id}.png` : `${id}.${version}.png`;
  await writeFile(vscode.Uri.joinPath(folderOf(notesFile), name), bytes);
  return `${pictureFolder}/${name}`;
}

/** Returns undefined if the image is missing. A path comes from a notes file, so any other than ours is ignored. */
export async function readPicture(notesFile: vscode.Uri, path: string): Promise<Uint8Array | undefined> {
  const name = path.slice(pictureFolder.length + 1);
  if (path !== `${pictureFolder}/${name}` || noteIdIn(name) === undefined) return undefined;
  return vscode.workspace.fs.readFile(vscode.Uri.joinPath(folderOf(notesFile), name)).then(
    (bytes) => new Uint8Array(bytes),
    () => undefined,
  );
}

/** Moves the images of a note's area along with the note. An image that the user linked by hand stays where it is. */
export async function movePictures({ id, citation }: Note, from: NoteFiles, to: NoteFiles): Promise<void> {
  const source = folderOf(from.markdown);
  const target = folderOf(to.markdown);
  if (!citation?.picture?.startsWith(`${pictureFolder}/${id}.`) || String(source) === String(target)) return;
  for (const name of (await listFolder(source)).filter((each) => noteIdIn(each) === id)) {
    const picture = vscode.Uri.joinPath(source, name);
    await writeFile(vscode.Uri.joinPath(target, name), await vscode.workspace.fs.readFile(picture));
    await vscode.workspace.fs.delete(picture);
  }
}
