// The services that the extension's features provide. A command may use any of them.
import type * as vscode from "vscode";
import type { Commands } from "../platform/commands";
import type { CoreServices } from "../library/core";
import type { LabPanels } from "../panels/simulation/lab-panels";
import type { LinkHandler } from "../panels/link-handler";
import type { RunEditors } from "../panels/simulation/run-editors";
import type { RunSharing } from "../panels/simulation/run-sharing";
import type { Drafts } from "../notes/drafts";
import type { NoteFinder } from "../notes/note-finder";
import type { NoteStore } from "../notes/note-store";
import type { NotesTree } from "../trees/notes-tree";
import type { PaperFiles } from "../library/papers/paper-files";
import type { PaperTexts } from "../library/papers/paper-texts";
import type { PaperPanels } from "../panels/paper/paper-panels";
import type { ReaderPanels } from "../panels/session/reader-panels";
import type { SessionsTree } from "../trees/sessions-tree";
import type { VersionFileSystem } from "../notes/versions/version-file-system";
import type { VersionStore } from "../notes/versions/version-store";

export interface FeatureServices extends CoreServices {
  readonly notes: NoteStore;
  readonly drafts: Drafts;
  readonly versions: VersionStore;
  readonly versionFiles: VersionFileSystem;
  readonly finder: NoteFinder;
  readonly notesTree: NotesTree;
  readonly paperFiles: PaperFiles;
  readonly paperTexts: PaperTexts;
  readonly papers: PaperPanels;
  readonly sessions: ReaderPanels;
  readonly sessionsTree: SessionsTree;
  readonly labs: LabPanels;
  readonly runs: RunEditors;
  readonly sharing: RunSharing;
  readonly links: LinkHandler;
  showHistory(uri: vscode.Uri, panel: vscode.WebviewPanel): void;
}

export interface Services extends FeatureServices {
  readonly commands: Commands;
  /** Runs a command from the manifest, and shows any failure to the user. */
  run(command: string, subject: unknown): Promise<void>;
}
