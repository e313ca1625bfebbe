// Gives a meeting the whole window. Zen Mode does most of that, and restores the layout when it ends.
import * as vscode from "vscode";

interface Filled {
  readonly panel: vscode.WebviewPanel;
  /** Whether other editor groups, which may show notes, were hidden. */
  readonly isMaximised: boolean;
}

let filled: Filled | undefined;
let queue: Promise<unknown> = Promise.resolve();

/** The user's own value of `zenMode.showTabs`, while ours replaces it. */
let replacedTabs: { readonly value: unknown } | undefined;

/** Runs commands and functions in order. Most of the commands are toggles, so two sequences must not interleave. */
async function run(...steps: readonly (string | (() => Promise<void>) | false)[]): Promise<void> {
  for (const step of steps)
    if (step)
      queue = queue
        .then(() => (typeof step === "string" ? vscode.commands.executeCommand(step) : step()))
        .catch(() => undefined);
  await queue;
}

const settings = (): vscode.WorkspaceConfiguration => vscode.workspace.getConfiguration("zenMode");

/** The tabs name the presenter's other papers, and only a setting hides them. */
async function hideTabs(): Promise<void> {
  if (settings().get("showTabs") === "none") return;
  replacedTabs ??= { value: settings().inspect("showTabs")?.globalValue };
  await settings().update("showTabs", "none", vscode.ConfigurationTarget.Global);
}

async function restoreTabs(): Promise<void> {
  if (replacedTabs) await settings().update("showTabs", replacedTabs.value, vscode.ConfigurationTarget.Global);
  replacedTabs = undefined;
}

const isSet = (name: string): boolean => settings().get(name) === true;
const hasSeveralGroups = (): boolean => vscode.window.tabGroups.all.length > 1;

export async function fillWindow(panel: vscode.WebviewPanel): Promise<void> {
  if (filled?.panel === panel || !panel.visible) return;
  filled = { panel, isMaximised: hasSeveralGroups() };
  panel.reveal();
  await run(
    hideTabs,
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
    restoreTabs,
  );
}
