// The pictures in notes. The image of a note's area is named "ID.png", and one from a later PDF "ID.VERSION.png". A
// picture that was pasted into a note is named "OTHER-ID.pasted.png".
import * as vscode from "vscode";
import type { Note } from "../../reading/notes/note";
import type { NoteChange, NoteFields } from "../../reading/notes/note-change";
import { folderAt } from "../platform/editor-file";
import { baseName, exists, parentOf } from "../platform/files";
import { writeFile } from "../platform/group-gate";
import { randomId } from "../platform/random-id";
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
  return `${pathToPictures(folder, notesFile)}/${name}`;
}

/** Returns the relative path from a notes file to its folder of pictures. */
export function pathToPictures(folder: vscode.Uri, notesFile: vscode.Uri): string {
  const depthOf = (uri: vscode.Uri): number => parentOf(uri).path.split("/").filter(Boolean).length;
  return "../".repeat(Math.max(0, depthOf(notesFile) - depthOf(folder))) + baseName(folder);
}

/** Returns undefined if the image is missing. A path comes from a notes file, so only its name is used. */
export async function readPicture(folder: vscode.Uri, path: string): Promise<Uint8Array | undefined> {
  if (noteIdIn(nameIn(path)) === undefined) return undefined;
  return vscode.workspace.fs.readFile(vscode.Uri.joinPath(folder, nameIn(path))).then(
    (bytes) => new Uint8Array(bytes),
    () => undefined,
  );
}

/** A pasted picture gets an id of its own, because its note may not have one yet. */
export const pastedPictureName = (): { readonly id: string; readonly version: string } => ({
  id: `n-${randomId(10)}`,
  version: "pasted",
});

const pastedIn = (body: string): readonly string[] => body.match(/\bn-[\w-]+\.pasted\.png/g) ?? [];

const pastedFolder = /(?<=\]\()[^\s()]+(?=\/n-[\w-]+\.pasted\.png\))/g;

/** For comparing a note's text across files, from which the paths to its pictures differ. */
export const withoutPicturePaths = (body: string): string => body.replaceAll(pastedFolder, "");

/** The paths to the folder of pictures from the files that a text was written for, and from the one that it goes to. */
export interface Relinking {
  readonly from: readonly string[];
  readonly to: string;
}

/** Makes the links to a note's pasted pictures work in another file. */
const withPastedLinks = <N extends { readonly body?: string | undefined }>(note: N, paths: Relinking): N => {
  const body = note.body?.replaceAll(pastedFolder, (path) => (paths.from.includes(path) ? paths.to : path));
  return body === note.body ? note : { ...note, body };
};

/** Makes all of a note's pictures work in another file, including the image of its area. */
export function withPictureLinks<N extends Pick<Note, "body" | "citation">>(note: N, paths: Relinking): N {
  const { citation } = note;
  const picture = citation?.picture?.replace(/^.*(?=\/)/, (path) => (paths.from.includes(path) ? paths.to : path));
  return withPastedLinks(picture === citation?.picture ? note : { ...note, citation: { ...citation, picture } }, paths);
}

export function changeWithPictureLinks(change: NoteChange, paths: Relinking): NoteChange {
  if (change.kind === "delete") return change;
  if (change.kind === "add") return { ...change, note: withPictureLinks(change.note, paths) };
  const base = change.base && withPastedLinks(change.base, paths);
  return { ...change, fields: withPastedLinks(change.fields, paths), base };
}

/** Moves a note's pasted pictures and the images of its area. An image that the user linked by hand stays. */
export async function movePictures(
  { id, citation, body }: Note,
  source: vscode.Uri,
  target: vscode.Uri,
): Promise<void> {
  const hasArea = noteIdIn(nameIn(citation?.picture ?? "")) === id;
  const pasted = pastedIn(body);
  if ((!hasArea && pasted.length === 0) || String(source) === String(target)) return;
  for (const name of await folderAt(source).list())
    if (pasted.includes(name) || (hasArea && noteIdIn(name) === id))
      await movePicture(vscode.Uri.joinPath(source, name), vscode.Uri.joinPath(target, name));
}

/** A picture starts in the personal folder, and is copied to a group's only with a note that the group may read. */
export async function copyPictures(
  { body = "", citation }: NoteFields,
  source: vscode.Uri,
  target: vscode.Uri,
): Promise<void> {
  const area = citation?.picture === undefined ? [] : [nameIn(citation.picture)];
  for (const name of [...pastedIn(body), ...area]) {
    const copy = vscode.Uri.joinPath(target, name);
    const bytes = (await exists(copy)) ? undefined : await readPicture(source, name);
    if (bytes) await writeFile(copy, bytes);
  }
}
