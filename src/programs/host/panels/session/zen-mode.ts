// Gives a meeting the whole window. Zen Mode does most of that, and restores the layout when it ends.
import * as vscode from "vscode";
import type { StateStore } from "../../library/progress";
import { Queue } from "#programs/wire/queue";
import { randomId } from "../../platform/random-id";

interface Filled {
  readonly panel: vscode.WebviewPanel;
  /** Whether other editor groups, which may show notes, were hidden. */
  readonly isMaximised: boolean;
}

let filled: Filled | undefined;
const queue = new Queue();

/** Holds the user's own value of `zenMode.showTabs` while ours replaces it, or null if they have none. */
const replacedTabsKey = "meeting.replacedTabs";

/** Changes regularly while any window is leading a meeting. The editor may take seconds to tell the other windows. */
const heartbeatKey = "meeting.heartbeat";
const heartbeatMs = 2000;
const silenceMs = 9000;
let heartbeat: ReturnType<typeof setInterval> | undefined;

/**
 * Runs commands and functions in order. Most of the commands are toggles, so two sequences must not interleave. Never
 * rejects, because a meeting works without Zen Mode.
 */
async function run(...steps: readonly (string | (() => Promise<void>) | false)[]): Promise<void> {
  for (const step of steps)
    if (step) void queue.run(() => (typeof step === "string" ? vscode.commands.executeCommand(step) : step()));
  await queue.settled();
}

const settings = (): vscode.WorkspaceConfiguration => vscode.workspace.getConfiguration("zenMode");
const ownTabs = (): unknown => settings().inspect("showTabs")?.globalValue;

/** The tabs name the presenter's other papers, and only a setting hides them. */
async function hideTabs(profile: StateStore): Promise<void> {
  if (settings().get("showTabs") === "none") return;
  if (ownTabs() !== "none") await profile.update(replacedTabsKey, ownTabs() ?? null);
  await settings().update("showTabs", "none", vscode.ConfigurationTarget.Global);
}

/** Keeps a value that the user has chosen in the meantime. */
async function restoreTabs(profile: StateStore): Promise<void> {
  const replaced = profile.get(replacedTabsKey);
  if (replaced === undefined) return;
  if (ownTabs() === "none")
    await settings().update("showTabs", replaced ?? undefined, vscode.ConfigurationTarget.Global);
  await profile.update(replacedTabsKey, undefined);
}

/** Undoes the change to the user's settings if a crash or a reload has cut a meeting short, but not during one. */
export function restoreSettings(profile: StateStore): vscode.Disposable {
  const lastBeat = profile.get(heartbeatKey);
  const restoreIfSilent = (): void =>
    void (!filled && profile.get(heartbeatKey) === lastBeat && run(() => restoreTabs(profile)));
  const timer = profile.get(replacedTabsKey) === undefined ? undefined : setTimeout(restoreIfSilent, silenceMs);
  return new vscode.Disposable(() => {
    clearTimeout(timer);
    endMeeting();
  });
}

function endMeeting(): void {
  filled = undefined;
  clearInterval(heartbeat);
}

const isSet = (name: string): boolean => settings().get(name) === true;
const hasSeveralGroups = (): boolean => vscode.window.tabGroups.all.length > 1;

export async function fillWindow(panel: vscode.WebviewPanel, profile: StateStore): Promise<void> {
  if (filled?.panel === panel || !panel.visible) return;
  filled = { panel, isMaximised: hasSeveralGroups() };
  clearInterval(heartbeat);
  heartbeat = setInterval(() => void run(async () => profile.update(heartbeatKey, randomId(8))), heartbeatMs);
  panel.reveal();
  await run(
    () => hideTabs(profile),
    // An extension cannot ask whether Zen Mode is on, as it is after a reload.
    "workbench.action.exitZenMode",
    // Leaving Zen Mode would otherwise bring back the list of notes, on a screen that may still be shared.
    "workbench.action.closeSidebar",
    "workbench.action.toggleZenMode",
    isSet("centerLayout") && "workbench.action.toggleCenteredLayout",
    filled.isMaximised && "workbench.action.maximizeEditorHideSidebar",
  );
}

export async function restoreWindow(
  panel: vscode.WebviewPanel,
  profile: StateStore,
  groups?: "other groups stay hidden",
): Promise<void> {
  if (filled?.panel !== panel) return;
  const { isMaximised } = filled;
  endMeeting();
  await run(
    !groups && isMaximised && hasSeveralGroups() && "workbench.action.toggleMaximizeEditorGroup",
    "workbench.action.exitZenMode",
    () => restoreTabs(profile),
  );
}
