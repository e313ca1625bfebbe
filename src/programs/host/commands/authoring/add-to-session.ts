// The Add Question and Add Simulation commands, which edit a session's source beside its page. They are bundled with
// the services, because they need the workspace's simulations.
import * as vscode from "vscode";
import {
  type SessionInsertion,
  questionInsertion as question,
  simulationInsertion as simulation,
  nextPointId,
  questionGroups,
} from "#reading/session/insertions";
import { labHref } from "#reading/model/destination";
import type { Session } from "#reading/model/session";
import { writeRunFence } from "#programs/wire/run-text";
import { resolveSession } from "../command-subject";
import { pickSession, pickLabTarget } from "../picks";
import type { FeatureServices } from "../services";
import { type SessionEntry, isGroupSeason } from "../../library/catalogue";
import { sessionAsWritten } from "../../library/session-file";

export async function addQuestion(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await editableSession(services, subject, vscode.l10n.t("Select a session to add a question to"));
  if (entry === undefined) return;
  const session = await sessionAsWritten(services.library, entry);
  const group = await pickGroup(session);
  if (group === undefined) return;
  await applyAddition(services, entry, (lines) => question(lines, session, group));
  await showPage(services, entry, nextPointId(session, group));
}

export async function addSimulation(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await editableSession(services, subject, vscode.l10n.t("Select a session to add a simulation to"));
  if (entry === undefined) return;
  const cursor = editorOf(entry)?.selection.active.line;
  // List the session's own simulations first, and none that the group lacks.
  const labs = services.library.known.all
    .filter(({ id }) => !services.userLabs.isPersonal(id))
    .toSorted((a, b) => Number(listsLab(entry, b.id)) - Number(listsLab(entry, a.id)));
  const run = await pickLabTarget(labs, vscode.l10n.t("Select a simulation to add"));
  if (run === undefined) return;
  const caption = labs.find(({ id }) => id === run.lab)?.scenarios.find(({ id }) => id === run.scenario)?.title ?? "";
  const fence = writeRunFence(run, caption);
  const session = await sessionAsWritten(services.library, entry);
  await applyAddition(services, entry, (lines) => simulation(lines, session, { fence, caption }, cursor));
  await showPage(services, entry, labHref(run));
}

const listsLab = ({ session }: SessionEntry, lab: string): boolean => session.labs.includes(lab);

/**
 * Returns the session of the command's argument, the active editor or the current page, in that order. If that session
 * is not in the workspace, and so not editable, lets the user pick one that is.
 */
async function editableSession(
  services: FeatureServices,
  subject: unknown,
  title: string,
): Promise<SessionEntry | undefined> {
  const { library, sessions } = services;
  await library.refresh();
  const activeUri = vscode.window.activeTextEditor?.document.uri.toString();
  const entry =
    (await resolveSession(services, subject)) ??
    (activeUri === undefined ? undefined : await library.session(activeUri)) ??
    (sessions.current && (await library.session(sessions.current.uri)));
  if (entry?.origin === "workspace") return entry;
  const workspaceSeasons = (await library.catalogue()).filter(isGroupSeason);
  if (workspaceSeasons.every((season) => season.sessions.length === 0))
    throw new Error(
      vscode.l10n.t("The supplied sessions cannot be changed. Create a session of your own with “Schedule…”."),
    );
  return pickSession(workspaceSeasons, services.progress.session, title);
}

async function pickGroup(session: Session): Promise<string | undefined> {
  const rows = questionGroups(session).map(({ id, title }) => ({ label: title, id }));
  if (rows.length === 1) return rows[0]?.id;
  const title = vscode.l10n.t("Select a group for the question");
  return (await vscode.window.showQuickPick(rows, { title }))?.id;
}

const editorOf = ({ uri }: SessionEntry): vscode.TextEditor | undefined => {
  const { activeTextEditor: editor } = vscode.window;
  return editor?.document.uri.toString() === uri ? editor : undefined;
};

/** Inserts the new text without saving, and selects its placeholder text in the editor. */
async function applyAddition(
  { sessions }: FeatureServices,
  entry: SessionEntry,
  add: (lines: readonly string[]) => SessionInsertion,
): Promise<void> {
  const uri = vscode.Uri.parse(entry.uri, true);
  const document = await vscode.workspace.openTextDocument(uri);
  const { edits, selected } = add(document.getText().split(/\r?\n/));
  const change = new vscode.WorkspaceEdit();
  for (const { line, from, to, text } of edits) change.replace(uri, new vscode.Range(line, from, line, to), text);
  if (!(await vscode.workspace.applyEdit(change)))
    throw new Error(vscode.l10n.t("{0} could not be changed.", vscode.workspace.asRelativePath(uri)));
  const { line, from, to } = selected;
  await vscode.window.showTextDocument(document, {
    viewColumn: textColumn(document, sessions.panelOf(entry.uri)?.viewColumn),
    selection: new vscode.Range(line, from, line, to),
  });
}

/** Returns the column in which the source is already visible, or else one beside the session's page. */
function textColumn(document: vscode.TextDocument, page: vscode.ViewColumn | undefined): vscode.ViewColumn {
  const visibleEditor = vscode.window.visibleTextEditors.find((editor) => editor.document === document)?.viewColumn;
  if (visibleEditor !== undefined && visibleEditor !== page) return visibleEditor;
  if (page === undefined) return vscode.ViewColumn.Active;
  return page === vscode.ViewColumn.One ? vscode.ViewColumn.Two : vscode.ViewColumn.One;
}

/** Shows the page at `anchor`, beside the source, leaving the focus in the editor. */
async function showPage({ library, sessions }: FeatureServices, { uri }: SessionEntry, anchor: string): Promise<void> {
  await library.refresh();
  const entry = await library.session(uri);
  if (entry === undefined) return;
  sessions.open(entry, {
    beside: sessions.panelOf(uri) === undefined,
    preserveFocus: true,
    navigation: { method: "follow", params: { anchor } },
  });
}
