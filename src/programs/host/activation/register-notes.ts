// Creates the note store, the version store and the Notes view.
import * as vscode from "vscode";
import type { Services } from "../commands/services";
import { updateRestoreContextKey } from "../commands/version-commands";
import { VersionFileSystem } from "../notes/versions/version-file-system";
import { VersionStore } from "../notes/versions/version-store";
import { openDrafts } from "../notes/drafts-file";
import { NoteFinder } from "../notes/note-finder";
import type { SessionEntry } from "../library/catalogue";
import { joinMyPapers } from "../library/papers/my-papers";
import { checkHomeFolder, offerMoveOnHomeChange, reportHomeTroubles } from "../notes/home-folder";
import { NoteStore } from "../notes/note-store";
import { type NotesNode, NotesTree } from "../trees/notes-tree";
import { GatheredNotes } from "../notes/gathered-notes";
import { connectNotesView } from "./notes-view";
import { saveUnfinishedNotes } from "../notes/unfinished-notes";
import { registerSavedNotice } from "../notes/saved-notice";
import { reportSeasonCopies } from "../notes/season-copies";
import { backUpStoredNotes } from "../notes/back-up-stored-notes";
import { withdrawOnSave } from "../notes/withdraw-on-save";
import { ReadingFingerprints } from "../library/papers/reading-fingerprints";

type Dependencies = Pick<
  Services,
  | "context"
  | "files"
  | "log"
  | "library"
  | "linkBase"
  | "memory"
  | "paperIndexes"
  | "paperProgress"
  | "personalFolder"
  | "personalStore"
>;

export function registerNotes(
  {
    context,
    files,
    log,
    library,
    linkBase,
    memory,
    paperIndexes,
    paperProgress,
    personalFolder,
    personalStore,
  }: Dependencies,
  view: vscode.TreeView<NotesNode>,
  paperFiles: () => Services["paperFiles"],
): Pick<Services, "notes" | "drafts" | "versions" | "versionFiles" | "finder" | "notesTree"> {
  const versions = new VersionStore(personalStore, log);
  const { noteFolders: layout } = library;
  let homeChecked: Promise<void> | undefined;
  const prepare = async (entry: SessionEntry): Promise<SessionEntry> => {
    if (layout.foldersOf(entry)[0].kind === "personal")
      await (homeChecked ??= checkHomeFolder(homeServices).then(
        (isSettled) => void (isSettled || (homeChecked = undefined)),
        (error: unknown) => log.warn(String(error)),
      ));
    return joinMyPapers(library, entry);
  };
  const pdfOf = async (entry: SessionEntry): Promise<vscode.Uri | undefined> =>
    entry.session.paper === undefined ? undefined : paperFiles().existing(entry, entry.session.paper);
  const fingerprints = new ReadingFingerprints(({ entry, reading }) => paperFiles().existing(entry, reading));
  const notes: NoteStore = new NoteStore({ files, layout, versions, log, linkBase, prepare, pdfOf, fingerprints });
  const homeServices = { files, library, paperIndexes, notes, versions, personalFolder, personalStore };
  const finder = new NoteFinder(library, notes);
  const migratedAnswers = paperProgress.migrate((uri) => library.session(uri));
  const drafts = openDrafts(personalStore, context.extensionUri, (key) => memory.get(key), migratedAnswers);
  const notesTree = new NotesTree(library, notes, finder, memory, drafts);
  context.subscriptions.push(
    notes,
    registerSavedNotice(notes, library.noteFolders),
    reportSeasonCopies(library, files),
    reportHomeTroubles(homeServices),
    vscode.workspace.onDidChangeConfiguration((event) => void offerMoveOnHomeChange(homeServices, event)),
    withdrawOnSave(notes, library, files),
    backUpStoredNotes({ files, library, log, personalStore }, notes),
    notesTree,
    connectNotesView(view, { library, notes, notesTree }),
    updateRestoreContextKey(),
  );
  const gather = (): void => void personalStore.gather().catch((error: unknown) => log.warn(String(error)));
  context.subscriptions.push(personalFolder.onDidChange(gather));
  gather();
  void saveUnfinishedNotes(drafts, (reading) => new GatheredNotes(notes, library, reading), library, log);
  return { notes, drafts, versions, versionFiles: new VersionFileSystem(versions), finder, notesTree };
}
