// The composition root: creates each feature and collects its commands. None of the user's files is read until it is
// needed.
import type * as vscode from "vscode";
import type { Covers } from "#reading/scenes/cover-key";
import { readPrerendered } from "../platform/panel-resources";
import { authoringCommands } from "../commands/authoring/authoring-commands";
import { registerLanguageFeatures } from "../commands/authoring/language-features";
import { type Commands, runCommand } from "../platform/commands";
import { createCoreServices } from "../library/core";
import { showHistory } from "../panels/history-editor";
import { guideCommands } from "../commands/guides/guide-commands";
import { labCommands } from "../commands/lab-commands";
import { registerLabs } from "./register-labs";
import { registerQuestionsPanel } from "../panels/questions-panel";
import { LibraryPanel } from "../panels/library-panel";
import { noteCommands } from "../commands/note-commands";
import { searchNotes } from "../commands/note-search";
import type { NotesNode } from "../trees/notes-tree";
import { registerNotes } from "./register-notes";
import { userLabCommands } from "../commands/new-simulation";
import { paperCommands } from "../commands/paper-commands";
import { registerPapers } from "./register-papers";
import type { FeatureServices, Services } from "../commands/services";
import { copyCommands } from "../commands/copy-commands";
import { restoreSettings } from "../panels/session/zen-mode";
import type { ReaderPanelDependencies } from "../panels/session/reader-panel";
import { registerSessions } from "./register-sessions";
import { sessionCommands } from "../commands/session-commands";
import { startHereCommands } from "../commands/start-here";
import { siteCommands } from "../commands/publish-season";
import { versionCommands } from "../commands/version-commands";
import { makeTextPublicAgain, movePrivateText } from "../commands/move-private-text";
import { watchMembersOnly } from "../library/members-only";
import { makeSelectionPrivate, watchPrivateText } from "../commands/private-text";

export async function createServices(
  context: vscode.ExtensionContext,
  notesView: vscode.TreeView<NotesNode>,
): Promise<Services> {
  context.subscriptions.push(restoreSettings(context.globalState));
  const [coversText = "{}", core] = await Promise.all([
    readPrerendered(context.extensionUri, "covers.json"),
    createCoreServices(context),
  ]);
  const covers = JSON.parse(coversText) as Covers;
  const notes = registerNotes(core, notesView, () => services.paperFiles);
  // These callbacks reach features that are created later. They run only after a user's action.
  const navigation: Pick<ReaderPanelDependencies, "openLab" | "openSession" | "labServices"> = {
    labServices: () => labServices,
    openLab: (target) => services.labs.open(target, { source: { kind: "text" } }),
    openSession: (name, origin, anchor) => services.sessions.follow(name, origin, anchor),
  };
  const papers = registerPapers({ ...core, ...notes }, () => services.sessions);
  const sessions = registerSessions({ ...core, ...notes, ...papers, ...navigation, covers });
  const { labServices, ...labs } = registerLabs({ ...core, ...notes, ...papers, ...sessions });
  const services: FeatureServices = {
    ...core,
    ...notes,
    ...papers,
    ...sessions,
    ...labs,
    showHistory: (uri, panel) => showHistory(uri, panel, core.resources, core.log),
  };
  const libraryPanel = new LibraryPanel({ ...services, search: (query) => searchNotes(services, query) });
  const commands: Commands = {
    ...sessionCommands(services),
    ...startHereCommands(services),
    openLibrary: (subject) => libraryPanel.show(subject),
    ...copyCommands(services),
    ...labCommands(services),
    ...noteCommands(services),
    ...versionCommands(services),
    ...paperCommands(services),
    ...authoringCommands(services),
    ...guideCommands(services),
    addQuestions: registerQuestionsPanel(services),
    makePrivate: () => makeSelectionPrivate(services),
    makePublic: () => makeTextPublicAgain(services),
    movePrivateText: (subject) => movePrivateText(services, subject),
    ...userLabCommands(services),
    ...siteCommands(services),
  };
  context.subscriptions.push(
    registerLanguageFeatures(core.library),
    watchPrivateText(services),
    watchMembersOnly(core.library, core.personalStore),
  );
  return { ...services, commands, run: (id, subject) => runCommand(commands, core.log, id, subject) };
}
