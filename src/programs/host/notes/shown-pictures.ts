// Reads the local pictures that notes show, for a page or an export. A note that a group can read shows only that
// group's pictures, so that it looks the same to everyone. A personal one may also show an image in the reader's vault.
import * as vscode from "vscode";
import type { Note } from "#reading/model/note";
import { pictureIdIn, pictureNameIn } from "#reading/notes/picture-names";
import { isImagePath } from "#reading/model/destination";
import { ignoring } from "#programs/wire/failures";
import type { SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { contains, exists, isSymbolicLink, parentOf, readImage } from "../platform/files";
import { findSources, type Source } from "./note-sources";
import type { NotePlace } from "./plans/plan";
import type { NoteStore } from "./note-store";
import { resolvePath, vaultAround } from "./vault-files";

interface Services {
  readonly notes: NoteStore;
  readonly library: SessionLibrary;
}

/** Returns the paths of the local pictures that a note's text shows. */
export function picturePathsIn({ renderNote }: SessionEntry, body: string): readonly string[] {
  const paths = new Set<string>();
  if (body.includes("![")) renderNote({ body }, { pictureUrl: (path) => void paths.add(path) });
  return [...paths];
}

/** Returns undefined if the picture does not exist, or if a note in this file may not show it. */
export async function findPicture(
  store: NoteStore,
  { entry, files }: NotePlace,
  path: string,
): Promise<vscode.Uri | undefined> {
  const folder = store.index.pictureFolderOf(entry, files.markdown);
  const ours = vscode.Uri.joinPath(folder, pictureNameIn(path));
  const isOurs = pictureIdIn(pictureNameIn(path)) !== undefined && (await exists(ours));
  // Any member can commit a symbolic link to one of the reader's own files.
  if (store.index.accessOf(entry, files) === "shared")
    return isOurs && !(await isSymbolicLink(ours)) && !(await isSymbolicLink(folder)) ? ours : undefined;
  if (isOurs) return ours;
  const file = await resolvePath(path, files.markdown, parentOf(folder));
  return file && isImagePath(file.path) && contains(await vaultAround(parentOf(folder)), file) ? file : undefined;
}

const sourcesOf = ({ notes, library }: Services, page: SessionEntry): Promise<readonly Source[]> =>
  findSources(notes, library, page, page.session.readings);

async function readFrom(store: NoteStore, sources: readonly Source[], id: string, path: string): Promise<Uint8Array> {
  // An interrupted move may leave a note in two folders.
  for (const source of sources.filter(({ notes }) => notes.some((note) => note.id === id))) {
    const file = await findPicture(store, source, path);
    if (file) return readImage(file);
  }
  throw new Error(vscode.l10n.t("not found in this note's folder"));
}

/** Reads a picture in the note with an id. Rejects with a message for the user. */
export const readShownPicture = async (
  services: Services,
  page: SessionEntry,
  id: string,
  path: string,
): Promise<Uint8Array> => readFrom(services.notes, await sourcesOf(services, page), id, path);

type PicturedNote = Pick<Note, "id" | "body" | "citation">;

/** Reads the pictures in some of a page's notes, and the images of their areas, by path. Omits those that fail. */
export async function readPictures(
  services: Services,
  page: SessionEntry,
  notes: readonly PicturedNote[],
): Promise<ReadonlyMap<string, Uint8Array>> {
  const sources = await sourcesOf(services, page);
  const pictures = new Map<string, Uint8Array>();
  for (const { id, body, citation } of notes) {
    const paths = [citation?.picture ?? [], picturePathsIn(page, body)].flat();
    for (const path of paths.filter((each) => !pictures.has(each))) {
      const bytes = await readFrom(services.notes, sources, id, path).catch(
        ignoring("an export shows a missing picture's description"),
      );
      if (bytes) pictures.set(path, bytes);
    }
  }
  return pictures;
}

/** Returns the result of `readPictures` as data URLs. */
export async function inlinePictures(
  services: Services,
  page: SessionEntry,
  notes: readonly PicturedNote[],
): Promise<ReadonlyMap<string, string>> {
  const pictures = await readPictures(services, page, notes);
  return new Map([...pictures].map(([path, bytes]) => [path, dataUrl(bytes, path)]));
}

/** Browsers detect the format of a bitmap from its content. */
const dataUrl = (bytes: Uint8Array, path: string): string =>
  `data:image/${/\.svg$/i.test(path) ? "svg+xml" : "png"};base64,${btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""))}`;
