// Gives a meeting the whole window. Zen Mode does most of that, and restores the layout when it ends.
import * as vscode from "vscode";

interface Filled {
  readonly panel: vscode.WebviewPanel;
  /** Whether other editor groups, which may show notes, were hidden. */
  readonly isMaximised: boolean;
}

let filled: Filled | undefined;
let queue: Promise<unknown> = Promise.resolve();

/** Most of the commands are toggles, so two sequences must not interleave. */
async function run(...commands: readonly (string | false)[]): Promise<void> {
  for (const command of commands)
    if (command) queue = queue.then(() => vscode.commands.executeCommand(command)).catch(() => undefined);
  await queue;
}

const isSet = (name: string): boolean => vscode.workspace.getConfiguration("zenMode").get(name) === true;
const hasSeveralGroups = (): boolean => vscode.window.tabGroups.all.length > 1;

export async function fillWindow(panel: vscode.WebviewPanel): Promise<void> {
  if (filled?.panel === panel || !panel.visible) return;
  filled = { panel, isMaximised: hasSeveralGroups() };
  panel.reveal();
  await run(
    // An extension cannot ask whether Zen Mode is on, as it is after a reload.
    "workbench.action.exitZenMode",
    "workbench.action.toggleZenMode",
    isSet("centerLayout") && "workbench.action.toggleCenteredLayout",
    filled.isMaximised && "workbench.action.maximizeEditorHideSidebar",
  );
}

export async function restoreWindow(panel: vscode.WebviewPanel): Promise<void> {
  if (filled?.panel !== panel) return;
  const { isMaximised } = filled;
  filled = undefined;
  await run(
    isMaximised && hasSeveralGroups() && "workbench.action.toggleMaximizeEditorGroup",
    "workbench.action.exitZenMode",
  );
}
