// The "Start here" panel. It closes when the user opens something else, so it is never out of date.
import * as vscode from "vscode";
import { renderStartHere } from "#reading/page/start-here";
import type { KnownPdfs } from "#reading/path/track";
import { mainReadings } from "#reading/path/steps";
import { showWithCommandLinks } from "../platform/command-links";
import { commandId } from "../platform/commands";
import { readPrerendered } from "../platform/panel-resources";
import { viewTypes } from "../platform/view-types";
import { allSessions, type SessionEntry } from "../library/catalogue";
import type { CoreServices } from "../library/core";
import type { PaperFiles } from "../library/papers/paper-files";
import { featuredSession, homeSeason, startedSessions } from "../library/featured-session";
import { startPage, startPageCommands } from "../library/start-page";
import { GatheredNotes } from "../notes/gathered-notes";
import type { NoteStore } from "../notes/note-store";
import { missingReadings } from "../library/papers/missing-readings";

interface Dependencies extends Pick<CoreServices, "library" | "paperProgress" | "progress" | "resources"> {
  readonly notes: NoteStore;
  readonly paperFiles: PaperFiles;
}

const isEditorEmpty = (): boolean => vscode.window.tabGroups.all.every(({ tabs }) => tabs.length === 0);

const isStartHere = ({ input }: vscode.Tab): boolean =>
  input instanceof vscode.TabInputWebview && input.viewType.endsWith(viewTypes.start);

let open: vscode.WebviewPanel | undefined;

/**
 * A greeting opens only in an editor without tabs, and leaves the focus where it is. After a meeting the screen may
 * still be shared, so the page leaves out the reader's own papers and notes.
 */
export async function showStartPanel(services: Dependencies, occasion?: "greeting" | "after a meeting"): Promise<void> {
  const isGreeting = occasion === "greeting";
  const isUnwanted = (): boolean => isGreeting && (open !== undefined || !isEditorEmpty());
  if (isUnwanted()) return;
  const html = await renderPage(services, occasion === "after a meeting");
  // A tab may have opened meanwhile.
  if (isUnwanted()) return;
  open?.dispose();
  open = createPanel(services, html, isGreeting);
  open.onDidDispose(() => (open = undefined));
}

function createPanel({ resources }: Dependencies, html: string, preserveFocus: boolean): vscode.WebviewPanel {
  const title = vscode.l10n.t("Start here");
  const panel = vscode.window.createWebviewPanel(
    viewTypes.start,
    title,
    { viewColumn: vscode.ViewColumn.Active, preserveFocus },
    resources.options(),
  );
  panel.iconPath = resources.icon("reader");
  const page = { title, html, script: "after paint", hasCommandLinks: true } as const;
  showWithCommandLinks(panel, resources.document(panel.webview, "start", page), startPageCommands.map(commandId));
  const watcher = vscode.window.tabGroups.onDidChangeTabs(({ opened }) => {
    if (!opened.every(isStartHere)) panel.dispose();
  });
  panel.onDidChangeViewState(() => panel.visible || panel.dispose());
  panel.onDidDispose(() => watcher.dispose());
  return panel;
}

/** Looks for no moved files, because the page must neither wait for a search of the workspace nor fail with it. */
async function findPdfs({ paperFiles }: Dependencies, entry: SessionEntry): Promise<KnownPdfs> {
  const found = mainReadings(entry.session).map(
    async ({ id }) => [id, (await paperFiles.existing(entry, id)) !== undefined] as const,
  );
  return Object.fromEntries(await Promise.all(found));
}

async function renderPage(services: Dependencies, isScreenShared: boolean): Promise<string> {
  const { library, notes, paperProgress: progress, resources } = services;
  const [catalogue, still] = await Promise.all([
    isScreenShared ? library.catalogue() : library.annotatable(),
    readPrerendered(resources.extensionUri, "opening.html"),
  ]);
  // Only a group's sessions are pictured by their posters.
  const posters = catalogue.some(({ origin }) => origin === "workspace") ? await resources.posters() : {};
  const now = Date.now();
  const entry = featuredSession(catalogue, progress, now);
  if (!entry) throw new Error(vscode.l10n.t("No sessions found."));
  const home = homeSeason(catalogue, now);
  const written = isScreenShared ? [] : await new GatheredNotes(notes, library).all(entry);
  const pdfs = [entry, ...startedSessions(catalogue, progress)].map(
    async (each) => [each, await findPdfs(services, each)] as const,
  );
  return renderStartHere(
    startPage(entry, {
      catalogue,
      progress,
      places: services.progress,
      posters,
      pdfs: new Map(await Promise.all(pdfs)),
      missingCount: home ? (await missingReadings(home, services.paperFiles)).length : 0,
      noteCount: written.filter(({ author }) => author === undefined).length,
      annotated: isScreenShared ? [] : await notes.index.annotated(allSessions(catalogue)),
      now,
      zone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
      locale: vscode.env.language,
    }),
    still,
  );
}
