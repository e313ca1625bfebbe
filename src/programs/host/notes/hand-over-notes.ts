// Gives a standalone paper's notes to the session that has been made from it.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { formatFileId } from "#reading/notes/file-identity";
import { copyKey } from "#reading/model/note";
import { authorOfNotes } from "#reading/notes/note-author";
import type { SessionEntry } from "../library/catalogue";
import type { CoreServices } from "../library/core";
import type { NoteFolder } from "../library/note-folders";
import { type NoteFiles, ownFilesIn, stemOf } from "../library/note-locations";
import { paperFileStem } from "../library/notes-path";
import { baseName, isSameFolder, parentOf } from "../platform/files";
import { moveNoteFiles } from "./move-files";
import { idIn } from "./note-file-finder";
import type { NoteStore } from "./note-store";

interface Services extends Pick<CoreServices, "files" | "library" | "log"> {
  readonly notes: NoteStore;
}

/**
 * Moves whole files, other members' included, so that text written between the notes moves too. The notes of a file
 * that cannot be moved, or that is in a folder that is not open, are copied to the personal folder.
 */
export async function handOverNotes(services: Services, paper: SessionEntry, entry: SessionEntry): Promise<void> {
  const { notes, files, library, log } = services;
  const before = await notes.index.notesOf(paper);
  const failures: string[] = [];
  for (const from of await notes.index.filesOf(paper)) {
    const folder = notes.index.folderOf(paper, from.markdown);
    const own = library.noteFolders.foldersOf(entry).find(({ kind }) => kind === folder?.kind);
    if (!folder || !own || folder.kind === "elsewhere") continue;
    const target = { ...own, member: authorOfNotes(paper.session.fileName, baseName(from.markdown)) ?? "" };
    const to = keepsItsPlace(from, folder, paper) ? from : ownFilesIn(target, entry);
    if (folder.kind === "workspace" && !isSameFolder(parentOf(from.markdown), folder.uri)) continue;
    await moveNoteFiles(files, from, to, formatFileId(idIn(target, entry))).catch((error: unknown) => {
      log.error(`${from.markdown.toString(true)} could not be moved: ${errorMessage(error)}`);
      failures.push(errorMessage(error));
    });
  }
  await files.revalidate();
  await notes.updateDetails(entry);
  const moved = new Set((await notes.index.notesOf(entry)).map(copyKey));
  const unmoved = before.filter((note) => !moved.has(copyKey(note)));
  await notes.copyToPersonalFolder(entry, unmoved);
  if (unmoved.length > 0 && failures[0] !== undefined)
    void vscode.window.showWarningMessage(
      vscode.l10n.t("Your notes were copied to the session, because their file could not be moved: {0}", failures[0]),
    );
}

/** A personal file that the reader has renamed or moved keeps its path, because their vault may link to it. */
function keepsItsPlace({ markdown }: NoteFiles, folder: NoteFolder, paper: SessionEntry): boolean {
  const defaultNames = [stemOf(paper), ...paper.session.readings.map(paperFileStem)].map((stem) => `${stem}.md`);
  const isAsCreated = isSameFolder(parentOf(markdown), folder.uri) && defaultNames.includes(baseName(markdown));
  return folder.kind === "personal" && !isAsCreated;
}
