// Opens the Markdown source of a session or note in a text editor.
import * as vscode from "vscode";
import type { NoteIndex } from "./note-index";
import type { SessionEntry } from "../library/catalogue";

/** Opens a session's file at a 0-based line, in `column` or else the active column. */
export async function openSessionSource({ uri }: SessionEntry, line = 0, column?: vscode.ViewColumn): Promise<void> {
  await showText(vscode.Uri.parse(uri, true), line, column);
}

/** Opens the notes file at the given note, in `column` or else the active column. */
export async function openNoteSource(
  notes: Pick<NoteIndex, "locate">,
  entry: SessionEntry,
  id: string | undefined,
  column?: vscode.ViewColumn,
): Promise<void> {
  const location = await notes.locate(entry, id);
  if (location === undefined) throw new Error(vscode.l10n.t("This note no longer exists in the notes file."));
  await showText(location.uri, location.line, column);
}

async function showText(
  uri: vscode.Uri,
  line: number,
  column: vscode.ViewColumn = vscode.ViewColumn.Active,
): Promise<void> {
  await vscode.window.showTextDocument(uri, { selection: new vscode.Range(line, 0, line, 0), viewColumn: column });
}
