// The commands of the "Start here" page.
import * as vscode from "vscode";
import { featuredSession } from "../library/featured-session";
import { showStartPanel } from "../panels/start-panel";
import { executeCommand, type FeatureCommands } from "../platform/commands";
import { baseName, exists, browse } from "../platform/files";
import type { FeatureServices } from "./services";

/** The argument "if empty" makes the page a greeting. "forward" acts as its forward button, for a keybinding. */
export function startHereCommands(services: FeatureServices) {
  return {
    startHere: (subject) =>
      subject === "forward"
        ? goForward(services)
        : showStartPanel(services, subject === "if empty" ? "greeting" : undefined),
    openGroup,
  } satisfies FeatureCommands;
}

/** Opens the folder of a group that the reader has joined, or explains why the chosen folder is not one. */
async function openGroup(): Promise<void> {
  const title = vscode.l10n.t("Select your copy of the group's folder");
  const chosen = await browse({ title, canSelectFiles: false, canSelectFolders: true });
  if (!chosen) return;
  // The reader may have gone on into sessions/, or into a season.
  for (const path of [".", "..", "../.."]) {
    const folder = vscode.Uri.joinPath(chosen, path);
    if (!(await exists(vscode.Uri.joinPath(folder, "sessions")))) continue;
    const forceNewWindow = (vscode.workspace.workspaceFolders?.length ?? 0) > 0;
    return vscode.commands.executeCommand("vscode.openFolder", folder, { forceNewWindow });
  }
  throw new Error(
    vscode.l10n.t(
      "{0} has no “sessions” folder. Ask your organiser for the group's repository, clone it and open that.",
      baseName(chosen),
    ),
  );
}

async function goForward({ library, paperProgress }: FeatureServices): Promise<void> {
  const entry = featuredSession(await library.annotatable(), paperProgress, Date.now());
  if (entry) await executeCommand("startRoute", { session: entry.uri });
}
