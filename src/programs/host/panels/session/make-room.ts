// Widens a session's page by closing the secondary side bar, which a new installation opens for Chat.
import * as vscode from "vscode";
import type { StateStore } from "../../library/progress";

const closedKey = "idsrg.hasClosedSecondarySideBar";

/** Acts once in a profile's lifetime, so that the bar stays open for a reader who reopens it. */
export async function makeRoom(profile: StateStore): Promise<void> {
  if (profile.get(closedKey)) return;
  await profile.update(closedKey, true);
  await vscode.commands.executeCommand("workbench.action.closeAuxiliaryBar");
}
