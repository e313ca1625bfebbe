// The commands for opening, navigating, marking and exporting sessions.
import * as vscode from "vscode";
import { isObject } from "#base/json";
import type { SessionEntry } from "../library/catalogue";
import { withPathResumed } from "#reading/path/progress";
import { withAllSteps, outlineOf, outlineSteps } from "#reading/path/outline";
import { treeNodeOf, pointIdOf, readingIdOf, resolveOrPickSession, resolveSession } from "./command-subject";
import type { FeatureCommands } from "../platform/commands";
import { meetingToLead } from "../library/agenda-sessions";
import { lazy } from "../platform/lazy";
import { pickSessionOrPaper } from "./picks";
import type { FeatureServices } from "./services";
import { openSessionSource } from "../notes/open-source-file";
import { featuredSession } from "../library/featured-session";
import { type TextRequest, whereToOpen } from "../library/where-to-open";
import { progressChanges } from "#reading/path/progress-changes";
import { withOptionChosen } from "../library/reading-state";

export function sessionCommands(services: FeatureServices) {
  return {
    openSession: () => openPicked(services),
    open: (subject) => open(services, subject, false),
    openToSide: (subject) => open(services, subject, true),
    openGuide: (subject) => openGuide(services, subject),
    continueReading: () => continueReading(services),
    startRoute: (subject) => startPath(services, subject),
    discuss: (subject) => discuss(services, subject),
    askGroup: (subject) => askGroup(services, subject),
    goBack: () => navigateHistory(services, "back"),
    goForward: () => navigateHistory(services, "forward"),
    findInSession: () =>
      services.sessions.findInPaper() || vscode.commands.executeCommand("editor.action.webvieweditor.showFind"),
    toggleFocus: () => services.sessions.currentPanel?.toggleFocus(),
    markRead: (subject) => markRead(services, subject, true),
    markUnread: (subject) => markRead(services, subject, false),
    exportSession: async (subject) => {
      const entry = await resolveOrPickSession(services, subject);
      if (!entry) return;
      const { exportSession } = await lazy.feature("export-session", () => import("./export-session"));
      await exportSession(services, entry);
    },
    showSource: () => services.sessions.current && openSessionSource(services.sessions.current),
    openGlossary: () => openGlossary(services),
    refresh: async () => {
      await services.files.revalidate();
      await services.library.refresh();
    },
  } satisfies FeatureCommands;
}

async function openPicked(services: FeatureServices): Promise<void> {
  const selection = await pickSessionOrPaper(await services.library.catalogue(), services.progress.session);
  if (selection?.reading) await services.papers.open(selection.entry, selection.reading.id);
  else if (selection) await openText(services, { kind: "session", entry: selection.entry });
}

async function open(services: FeatureServices, subject: unknown, beside: boolean): Promise<void> {
  const node = treeNodeOf(subject);
  if (node?.kind === "note" && (node.note.citation || !beside)) return services.papers.reveal(node.entry, node.note);
  const entry = await resolveSession(services, subject);
  if (entry === undefined) return openPicked(services);
  const reading = readingIdOf(subject);
  if (node?.kind === "lab")
    return services.labs.open(
      { lab: node.lab.id },
      { source: beside ? { kind: "tab" } : { kind: "row", entry }, beside },
    );
  if (node?.kind === "note")
    return services.sessions.open(entry, { beside, navigation: { method: "showNote", params: { id: node.note.id } } });
  if (node?.kind === "part") return openText(services, { kind: "part", entry, part: node.part, reading }, beside);
  if (node?.kind === "reading") return openText(services, { kind: "reading", entry, reading: node.reading.id }, beside);
  if (isObject(subject) && subject["atBookmark"] === true) return resumePath(services, entry);
  return openText(services, { kind: "session", entry, reading }, beside);
}

/** Only the page knows which place a simulation has taken the reader from, and its tab may have yet to be restored. */
function resumePath({ sessions }: FeatureServices, entry: SessionEntry, reading?: string): void {
  sessions.changePath(entry, (before) => {
    const path = withOptionChosen(entry.session, before, reading);
    return withPathResumed(path, outlineSteps(entry.session, path));
  });
  sessions.open(entry, { navigation: { method: "returnToBookmark", params: {} } });
}

async function openText({ papers, sessions }: FeatureServices, request: TextRequest, beside = false): Promise<void> {
  const { entry } = request;
  const workbench = await sessions.workbench();
  const place = whereToOpen(request, workbench);
  if (place.kind === "paper") return papers.open(entry, place.reading);
  const { at, isOpen } = place.path;
  if (progressChanges(workbench.pathIn(entry), place.path).length > 0) sessions.changePath(entry, () => place.path);
  sessions.open(entry, {
    beside,
    ...(request.kind !== "session" && { navigation: { method: "showStep", params: { at, isOpen } } }),
  });
}

/** Opens the written guide: the built-in one that the session borrows, or else its own text. */
async function openGuide(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await resolveOrPickSession(services, subject);
  if (entry === undefined) return;
  const borrowed = outlineOf(entry.session).readings.find(({ guide }) => guide && !guide.isRelated)?.guide;
  await services.sessions.follow(borrowed?.session ?? entry.uri, entry, "guide");
}

/** Opens the session that "Start here" offers at its saved position, with its simulation if it was open last. */
async function continueReading(services: FeatureServices): Promise<void> {
  const { session: last, lab } = services.progress;
  const entry = featuredSession(await services.library.annotatable(), services.paperProgress, Date.now());
  if (entry === undefined) throw new Error(vscode.l10n.t("No sessions found."));
  const wasOpen = services.sessions.panelOf(entry.uri) !== undefined;
  resumePath(services, entry);
  const known = lab && services.userLabs.known.find(lab.setup.lab);
  if (wasOpen || !known || entry.uri !== last || services.labs.panelOf(known.id)) return;
  // The last run may belong to another session.
  const place = whereToOpen(
    { kind: "simulation", lab: known, source: { kind: "name" } },
    { ...(await services.sessions.workbench()), front: { entry } },
  );
  if (place.kind === "beside" && place.entry === entry)
    services.sessions.open(entry, { navigation: { method: "resumeBeside", params: lab } });
}

/** Starts a session's guided path, or resumes it where the reader stopped. */
async function startPath(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await resolveOrPickSession(services, subject);
  if (entry) resumePath(services, entry, readingIdOf(subject));
}

/** Opens the meeting view on the subject, on the group's session or the PDF in front, or else on the next meeting. */
async function discuss(services: FeatureServices, subject: unknown): Promise<void> {
  const { library, sessions } = services;
  const inFront =
    sessions.currentPanel?.panel.visible && sessions.current?.origin !== "built-in" ? sessions.current : undefined;
  const next = meetingToLead(await library.catalogue());
  const entry =
    (await resolveSession(services, subject)) ?? inFront ?? next ?? (await resolveOrPickSession(services, subject));
  if (entry)
    services.sessions.open(entry, { navigation: { method: "discuss", params: { point: pointIdOf(subject) } } });
}

async function askGroup(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await resolveOrPickSession(services, subject);
  if (entry) services.sessions.open(entry, { navigation: { method: "askGroup", params: {} } });
}

/** Uses the page's own history first, then the history of jumps between panels, and finally the editor's. */
async function navigateHistory(
  { labs, sessions, panelHistory }: FeatureServices,
  direction: "back" | "forward",
): Promise<void> {
  const page = labs.focused ? undefined : sessions.currentPanel;
  if (await page?.navigateHistory(direction)) return;
  const panel = labs.focused ?? page?.panel;
  const to = panel && (direction === "back" ? panelHistory.back(panel) : panelHistory.forward(panel));
  if (to) return to.reveal();
  await vscode.commands.executeCommand(
    direction === "back" ? "workbench.action.navigateBack" : "workbench.action.navigateForward",
  );
}

async function markRead(services: FeatureServices, subject: unknown, isRead: boolean): Promise<void> {
  // A row whose session is gone must not change the progress of the one that is open.
  const entry = subject === undefined ? services.sessions.current : await resolveSession(services, subject);
  if (!entry) return;
  if (!isRead) services.progress.forgetFurthest(entry.uri);
  services.sessions.changePath(entry, (before) => withAllSteps(before, entry.session, isRead));
}

/** Opens the current season's glossary in the Markdown preview. */
async function openGlossary(services: FeatureServices): Promise<void> {
  const seasons = (await services.library.catalogue()).filter(({ season }) => season.glossary?.length);
  const found = seasons.find(({ folder }) => folder === services.sessions.current?.folder) ?? seasons[0];
  if (!found)
    throw new Error(vscode.l10n.t("No season has a glossary. Add a table below “<!-- key -->” to season.md."));
  await vscode.commands.executeCommand("markdown.showPreview", vscode.Uri.parse(`${found.uri}#glossary`));
}
