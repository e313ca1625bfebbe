// Greets a new user with "Start here". In the sample folder that `npm start` creates, a marker file requests this,
// because an editor's command line cannot run an extension's command.
import * as vscode from "vscode";
import { executeCommand } from "../platform/commands";

const MARKER = ".idsrg-welcome";

export async function shouldShowWelcome(): Promise<boolean> {
  const [folder] = vscode.workspace.workspaceFolders ?? [];
  if (folder === undefined) return false;
  return vscode.workspace.fs.stat(vscode.Uri.joinPath(folder.uri, MARKER)).then(
    () => true,
    () => false,
  );
}

/** Opens "Start here", unless something else is open. */
export const greet = (): Thenable<unknown> => executeCommand("startHere", "if empty");

export async function openWelcome(): Promise<void> {
  await vscode.commands.executeCommand("idsrg.sessions.focus");
  await greet();
}
