// A status bar item that names the current session, if one is open. A click reveals the session or, if it is in view
// already, lists the others.
import * as vscode from "vscode";
import { tabTitle } from "../../library/session-names";
import { escapeIcons } from "../../library/session-picks";
import { commandId } from "../../platform/commands";
import type { ReaderPanels } from "./reader-panels";

export function createSessionStatusItem(panels: ReaderPanels): vscode.Disposable {
  let item: vscode.StatusBarItem | undefined;
  const show = (): void => {
    const entry = panels.current;
    if (entry === undefined || entry.origin === "pdf") {
      item?.dispose();
      item = undefined;
      return;
    }
    item ??= vscode.window.createStatusBarItem("idsrg.session", vscode.StatusBarAlignment.Right, 90);
    item.name = vscode.l10n.t("Open Session");
    item.text = `$(book) ${escapeIcons(tabTitle(entry))}`;
    const { title } = entry.session;
    const isInView = panels.currentPanel?.panel.visible === true;
    const label = isInView ? vscode.l10n.t("{0} (click to open another session)", title) : title;
    item.tooltip = label;
    item.accessibilityInformation = { label };
    item.command = isInView
      ? commandId("openSession")
      : { command: commandId("open"), title: vscode.l10n.t("Open"), arguments: [{ session: entry.uri }] };
    item.show();
  };
  return vscode.Disposable.from(panels.onDidChange(show), { dispose: () => item?.dispose() });
}
