// Names the files of a session's notes within a notes folder.
import * as vscode from "vscode";
import { hashText } from "#reading/hash";
import { summaryPrefix } from "#reading/model/note";
import { baseName } from "../platform/files";
import type { SessionEntry } from "./catalogue";
import type { NoteFolder } from "./note-folders";

/** The two files of a session's notes. */
export interface NoteFiles {
  readonly markdown: vscode.Uri;
  readonly anchors: vscode.Uri;
}

export const stemOf = ({ session }: SessionEntry): string => session.fileName.replace(/\.md$/i, "");

/** Returns the files to which the reader's new notes on a session go, if they go to this folder. */
export const ownFilesIn = ({ uri, member }: NoteFolder, entry: SessionEntry): NoteFiles =>
  filesAt(uri, member === "" ? stemOf(entry) : `${stemOf(entry)}.${member}`);

/** Returns a Markdown file together with its anchors file. */
export const noteFilesFor = (markdown: vscode.Uri): NoteFiles =>
  filesAt(vscode.Uri.joinPath(markdown, ".."), baseName(markdown).replace(/\.md$/i, ""));

/** Returns the Markdown file that has the name of an anchors file. */
export const markdownFor = (anchors: vscode.Uri): vscode.Uri =>
  anchors.with({ path: anchors.path.replace(/anchors\.json$/, "md") });

export const filesAt = (folder: vscode.Uri, stem: string): NoteFiles => ({
  markdown: vscode.Uri.joinPath(folder, `${stem}.md`),
  anchors: vscode.Uri.joinPath(folder, `${stem}.anchors.json`),
});

/** A summary has no id in its file, so it is named after the file. */
export const summaryIdOf = ({ markdown }: NoteFiles): string => summaryPrefix + hashText(markdown.toString());
