// Finds the pictures that a note shows, and rewrites its links to them for another file.
import { isLink, readInlines } from "#reading/markdown/inline-model";
import { replaceSpans, sliceOf, type Span } from "#reading/markdown/spans";
import type { Note } from "#reading/model/note";
import type { NoteChange, NoteFields } from "#reading/notes/note-change";
import { pictureIdIn, pictureNameIn } from "#reading/notes/picture-names";

interface PastedLink extends Span {
  readonly path: string;
}

function pastedLinksIn(body: string): readonly PastedLink[] {
  if (!body.includes(".pasted.png")) return [];
  return readInlines(body).flatMap((inline) => {
    const path = inline.kind === "wiki" ? inline.target : "href" in inline ? inline.href : "";
    const from = isLink(inline) && !inline.isMalformed ? inline.label.to : inline.from;
    return /^n-[\w-]+\.pasted\.png$/.test(pictureNameIn(path)) ? { from, to: inline.to, path } : [];
  });
}

/** Changes the folder in each link to a pasted picture, and keeps the rest of its spelling. */
const withPastedFolders = (body: string, change: (folder: string) => string): string =>
  replaceSpans(body, pastedLinksIn(body), (link) =>
    sliceOf(body, link).replace(link.path, (path) => path.replace(/^.*(?=\/)/, change)),
  );

/** For comparing a note's text across files, from which the paths to its pictures differ. */
export const withoutPicturePaths = (body: string): string => withPastedFolders(body, () => "");

/** The paths to the folder of pictures from the files that a text was written for, and from the one that it goes to. */
export interface Relinking {
  readonly from: readonly string[];
  readonly to: string;
}

/** Makes the links to a note's pasted pictures work in another file. */
const withPastedLinks = <N extends { readonly body?: string | undefined }>(note: N, paths: Relinking): N => {
  const body = note.body && withPastedFolders(note.body, (path) => (paths.from.includes(path) ? paths.to : path));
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

/** Returns the names of the pictures that a note shows. */
export const picturesIn = ({ body = "", citation }: NoteFields): readonly string[] =>
  [...pastedLinksIn(body).map(({ path }) => path), citation?.picture ?? []].flat().map(pictureNameIn);

/** Returns the pictures that none of the texts shows. The images of one area, from several PDFs, count as one. */
export const unusedPictures = (names: readonly string[], texts: readonly string[]): readonly string[] =>
  names.filter((name) => !texts.some((text) => text.includes(`${pictureIdIn(name)}.`)));
