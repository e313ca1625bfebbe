// Creates the note store, the version store and the Notes view.
import type * as vscode from "vscode";
import type { Services } from "../commands/services";
import { updateRestoreContextKey } from "../commands/version-commands";
import { VersionFileSystem } from "../notes/versions/version-file-system";
import { VersionStore } from "../notes/versions/version-store";
import { openDrafts } from "../notes/drafts-file";
import { NoteFinder } from "../notes/note-finder";
import { noteLocationsOf } from "../library/note-locations";
import { NoteStore } from "../notes/note-store";
import { type NotesNode, NotesTree } from "../trees/notes-tree";
import { GatheredNotes } from "../notes/gathered-notes";
import { connectNotesView } from "./notes-view";
import { saveUnfinishedNotes } from "../notes/unfinished-notes";
import { registerHomeNotice } from "../notes/home-notice";

type Dependencies = Pick<Services, "context" | "log" | "library" | "memory" | "paperProgress">;

export function registerNotes(
  { context, log, library, memory, paperProgress }: Dependencies,
  view: vscode.TreeView<NotesNode>,
): Pick<Services, "notes" | "drafts" | "versions" | "versionFiles" | "finder" | "notesTree"> {
  const versions = new VersionStore(context.globalStorageUri, log);
  const notes = new NoteStore((entry) => noteLocationsOf(entry, library.noteFolders), log, versions);
  const finder = new NoteFinder(library, notes);
  const notesTree = new NotesTree(library, notes, finder, memory);
  context.subscriptions.push(
    notes,
    registerHomeNotice(notes, library.noteFolders),
    notesTree,
    connectNotesView(view, { library, notes, notesTree }),
    updateRestoreContextKey(),
  );
  const earlierAnswers = paperProgress.migrate((uri) => library.session(uri));
  const drafts = openDrafts(context, (key) => memory.get(key), earlierAnswers);
  void saveUnfinishedNotes(drafts, (reading) => new GatheredNotes(notes, library, reading), library, log);
  return { notes, drafts, versions, versionFiles: new VersionFileSystem(versions), finder, notesTree };
}
