// Chooses the files in a season's notes folder whose notes may be published. A file's name alone is no consent: a sync
// program or a file manager may have given it to a copy of a member's private notes.
import { basename, join } from "node:path";
import { fileIdIn, originalName } from "../reading/notes/file-identity";
import type { Note } from "../reading/notes/note";
import { authorOfNotes } from "../reading/notes/note-author";
import { readNotes } from "../reading/notes/notes";
import { isPrivateNote } from "../reading/publishing/privacy";
import { isPrivateFile } from "../reading/publishing/private-text";
import type { Session } from "../reading/session/session";
import { listFolder, readText } from "./files";

export interface NotesFolder {
  readonly path: string;
  /** The text of each Markdown file, by its name. */
  readonly texts: ReadonlyMap<string, string>;
}

export async function readNotesFolder(path: string): Promise<NotesFolder> {
  const names = (await listFolder(path)).filter((name) => /\.md$/i.test(name));
  const texts = names.map(async (name) => [name, (await readText(join(path, name))) ?? ""] as const);
  return { path, texts: new Map(await Promise.all(texts)) };
}

const memberIn = ({ fileName }: Session, name: string): string | undefined =>
  name === fileName ? "" : authorOfNotes(fileName, name);

/** Whether a file's id, if it has one, agrees with its name. A personal folder's name ends in its group's. */
function isAsNamed({ path }: NotesFolder, markdown: string, member: string): boolean {
  const id = fileIdIn(markdown);
  return !id || (id.member === member && (id.folder === basename(path) || !id.folder.endsWith(")")));
}

interface SessionNotes {
  /** Private notes are among them. */
  readonly notes: readonly Note[];
  /** The names of the session's other files, which have been renamed or copied. */
  readonly skipped: readonly string[];
}

/** A note that is private in any copy of its file is private in the original too. */
export async function notesOn(folder: NotesFolder, session: Session): Promise<SessionNotes> {
  const files = [...folder.texts].flatMap(([name, markdown]) => {
    const named = memberIn(session, name);
    if (named !== undefined && isAsNamed(folder, markdown, named))
      return { name, markdown, member: named, isOriginal: true };
    const id = fileIdIn(markdown);
    const member = id?.session === session.id ? id.member : memberIn(session, originalName(name));
    return member === undefined ? [] : { name, markdown, member, isOriginal: false };
  });
  const copies = files.filter(({ isOriginal }) => !isOriginal);
  const privateIds = new Set(
    copies.flatMap(({ markdown }) =>
      readNotes(markdown, "", session)
        .notes.filter(isPrivateNote)
        .map(({ id }) => id),
    ),
  );
  const lists = files
    .filter(({ isOriginal }) => isOriginal)
    .map(async ({ name, markdown, member }) => {
      const anchors = (await readText(join(folder.path, name.replace(/\.md$/i, ".anchors.json")))) ?? "";
      const hasPrivateCopy = copies.some((copy) => copy.member === member && isPrivateFile(copy.markdown));
      return readNotes(markdown, anchors, session).notes.map((note): Note => {
        const isCovered = hasPrivateCopy || privateIds.has(note.id);
        return { ...note, author: member || "The organiser", ...(isCovered && { coveredBy: "file" }) };
      });
    });
  return { notes: (await Promise.all(lists)).flat(), skipped: copies.map(({ name }) => name) };
}
