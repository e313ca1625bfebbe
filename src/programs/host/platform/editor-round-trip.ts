// The editor receives the host's updates asynchronously, and acknowledges none of them.
import * as vscode from "vscode";

/** Resolves once the editor has received every update that the host has made in the current task. */
export async function editorRoundTrip(): Promise<void> {
  // Replies and a quick pick's changes are sent only after the task that makes them.
  await new Promise<void>((resume) => setTimeout(resume, 0));
  await vscode.commands.executeCommand("noop");
}
