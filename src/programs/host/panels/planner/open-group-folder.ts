// Opening a folder restarts the extension, so the season to show afterwards is handed over in the global state.
import * as vscode from "vscode";
import type { StateStore } from "../../library/progress";
import { executeCommand } from "../../platform/commands";

const seasonKey = "planner.resume";

/** Opens the folder that contains a season, and then the season's planner. */
export async function openGroupFolder(profile: StateStore, season: vscode.Uri): Promise<void> {
  await profile.update(seasonKey, season.toString());
  const options = vscode.workspace.workspaceFolders?.length ? { forceNewWindow: true } : { forceReuseWindow: true };
  await vscode.commands.executeCommand("vscode.openFolder", vscode.Uri.joinPath(season, "..", ".."), options);
}

export async function resumePlanner(profile: StateStore): Promise<void> {
  const season = profile.get(seasonKey);
  if (typeof season !== "string" || !vscode.workspace.getWorkspaceFolder(vscode.Uri.parse(season))) return;
  await profile.update(seasonKey, undefined);
  await executeCommand("moveSeason", { season });
  // This comes last, because the view opens "Start here" if no tab is open.
  await vscode.commands.executeCommand("idsrg.sessions.focus", { preserveFocus: true });
}
