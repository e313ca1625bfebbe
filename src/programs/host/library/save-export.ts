// Saves an export: chooses the folder that the dialog proposes, and checks every file before it writes any.
import * as vscode from "vscode";
import { describeSaveError } from "#base/save-error";
import { joinList } from "#base/text";
import { exists } from "../platform/files";
import { isInGroupFolder, type Outgoing, passGate, writeWhole } from "../platform/group-gate";
import type { SessionEntry } from "./catalogue";
import { homeSetting } from "./note-folders";

export interface ExportFile {
  readonly uri: vscode.Uri;
  readonly content: Outgoing["content"];
}

interface Export {
  readonly title?: string;
  /** The proposed name of the file. */
  readonly name: string;
  readonly filters: Record<string, string[]>;
  /** Whether it holds the reader's notes, their copy of a paper, or anything else that the group must not get. */
  readonly isPersonal: boolean;
  /** Skips the dialog, for a task or a keybinding that names the file. */
  readonly to?: vscode.Uri | undefined;
  /** Returns the files for the chosen location, the main one first. */
  readonly render: (target: vscode.Uri) => readonly ExportFile[] | Promise<readonly ExportFile[]>;
}

/** Returns the main file, or undefined if the user cancels. Rejects with a message for the user. */
export async function saveExport({
  title,
  name,
  filters,
  isPersonal,
  to,
  render,
}: Export): Promise<vscode.Uri | undefined> {
  const folder = await defaultExportFolder(isPersonal);
  const options = {
    filters,
    ...(title && { title }),
    ...(folder && { defaultUri: vscode.Uri.joinPath(folder, name) }),
  };
  const target = to ?? (await vscode.window.showSaveDialog(options));
  if (!target) return undefined;
  const files = await render(target);
  for (const { uri, content } of files) await passGate(uri, { content, isPersonal });
  if (!(await mayReplace(files.map(({ uri }) => uri).filter((uri) => String(uri) !== String(target)))))
    return undefined;
  // The main file comes last, so that it never refers to a figure that is missing.
  for (const { uri, content } of files.toReversed())
    await writeWhole(uri, content, { keepsLinks: true }).catch((cause: unknown) => {
      throw new Error(describeSaveError(cause, uri.fsPath), { cause });
    });
  return files[0]?.uri;
}

/** Proposes the personal folder for a personal export, or its parent until it exists, and else the open folder. */
async function defaultExportFolder(isPersonal: boolean): Promise<vscode.Uri | undefined> {
  const open = vscode.workspace.workspaceFolders?.[0]?.uri;
  if (!isPersonal) return open;
  const { path } = homeSetting();
  const home = path === undefined ? [] : [vscode.Uri.file(path), vscode.Uri.joinPath(vscode.Uri.file(path), "..")];
  // A browser has no personal folder that a dialog could show.
  for (const folder of [...home, ...(open ? [open] : [])])
    if ((await exists(folder)) && !(await isInGroupFolder(folder))) return folder;
  return undefined;
}

/** The dialog asks only about the file that was chosen in it. */
async function mayReplace(others: readonly vscode.Uri[]): Promise<boolean> {
  const found = await Promise.all(others.map(exists));
  const names = others.filter((_, at) => found[at]).map((uri) => vscode.workspace.asRelativePath(uri));
  if (names.length === 0) return true;
  const question = vscode.l10n.t("Replace {0}?", joinList(names));
  return (await vscode.window.showWarningMessage(question, { modal: true }, vscode.l10n.t("Replace"))) !== undefined;
}

export function refuseIfPrivate({ session }: SessionEntry): void {
  if (session.isPrivate)
    throw new Error(
      vscode.l10n.t("This whole session is private. To export it, remove the tag from its title or its tags."),
    );
}
