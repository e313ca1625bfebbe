// Registers the session panels, the Sessions view, the status bar item and the diagnostics.
import * as vscode from "vscode";
import { sessionBacklinks } from "../notes/backlinks";
import type { Services } from "../commands/services";
import { allSessions, isGroupSeason } from "../library/catalogue";
import { registerSessionDiagnostics } from "../library/diagnostics";
import { registerIdeaDiagnostics } from "../library/ideas";
import type { ReaderPanelDependencies } from "../panels/session/reader-panel";
import { ReaderPanels } from "../panels/session/reader-panels";
import { mayBeSession } from "../library/session-path";
import { viewTypes } from "../platform/view-types";
import { SessionsTree } from "../trees/sessions-tree";
import { createSessionStatusItem } from "../panels/session/status-bar";

type Dependencies = Pick<Services, "context" | "notesTree" | "papers" | "serializers"> &
  Omit<ReaderPanelDependencies, "openPaper" | "mentionsOf">;

export function registerSessions(services: Dependencies): Pick<Services, "sessions" | "sessionsTree"> {
  const { context, library, notes, papers } = services;
  const sessions = new ReaderPanels({
    ...services,
    openPaper: (target, origin) => papers.follow(target, origin),
    mentionsOf: async (entry) => {
      const season = allSessions(await library.catalogue()).filter(({ folder }) => folder === entry.folder);
      return sessionBacklinks(
        entry,
        await Promise.all(season.map(async (each) => [each, await notes.index.notesOf(each)] as const)),
      );
    },
  });
  services.serializers.set(viewTypes.reader, sessions).set(viewTypes.paper, sessions);
  const sessionsTree = new SessionsTree(services);
  context.subscriptions.push(
    sessions,
    sessionsTree,
    library.onDidRead(async (catalogue) => {
      const hasSeason = catalogue.some(isGroupSeason);
      void vscode.commands.executeCommand("setContext", "idsrg.hasSeason", hasSeason);
      void vscode.commands.executeCommand("setContext", "idsrg.hasPapers", (await library.standalone()).length > 0);
    }),
    sessions.onDidChange(() => services.notesTree.follow(sessions.current)),
    sessions.onDidChange(() => sessionsTree.selection.follow(sessions.current, sessions.currentPanel?.shownReading)),
    createSessionStatusItem(sessions),
    registerSessionDiagnostics(library),
    registerIdeaDiagnostics(library.ideas),
    updateContextKeys(sessions),
  );
  return { sessions, sessionsTree };
}

/** Tells the menus whether a session is open, and whether the current one, as page or source, is in the workspace. */
function updateContextKeys(sessions: ReaderPanels): vscode.Disposable {
  const updateContextKey = (): void => {
    const text = vscode.window.activeTextEditor?.document.uri;
    const isEditable =
      text === undefined
        ? sessions.current?.origin === "workspace"
        : mayBeSession(text) && vscode.workspace.getWorkspaceFolder(text) !== undefined;
    void vscode.commands.executeCommand("setContext", "idsrg.ownSession", isEditable);
    void vscode.commands.executeCommand("setContext", "idsrg.sessionOpen", sessions.current !== undefined);
    void vscode.commands.executeCommand("setContext", "idsrg.paperInFront", sessions.paperPanel !== undefined);
    void vscode.commands.executeCommand("setContext", "idsrg.simulationBeside", sessions.currentPanel?.hasSimulation);
    const isStandalone = sessions.current?.origin === "pdf" && sessions.currentPanel?.panel.active;
    void vscode.commands.executeCommand("setContext", "idsrg.standalonePaperInFront", isStandalone);
    const isUnlisted = isStandalone && sessions.current.pdf?.isInMyPapers === false;
    void vscode.commands.executeCommand("setContext", "idsrg.viewedPaperInFront", isUnlisted);
  };
  updateContextKey();
  return vscode.Disposable.from(
    sessions.onDidChange(updateContextKey),
    vscode.window.onDidChangeActiveTextEditor(updateContextKey),
  );
}
