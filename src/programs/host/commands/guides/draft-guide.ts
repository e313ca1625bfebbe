// Asks the user's assistant for remarks or a guide: shares the paper with their consent, and hands them the request.
import * as vscode from "vscode";
import { isObject } from "#base/json";
import { remarkAnchor } from "#reading/model/anchor";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { pathReadings } from "#reading/path/steps";
import { hasArticle } from "#reading/session/guide-folder";
import type { Reading } from "#reading/model/session";
import { allSessions, type Catalogue, type SessionEntry } from "../../library/catalogue";
import { readPdfWithFigures } from "../../panels/identify-pdfs";
import { homeOf, type SessionReading } from "../../library/papers/same-paper";
import { executeCommand } from "../../platform/commands";
import { pickWritableFolder } from "../../platform/files";
import { resolveOrPickSession } from "../command-subject";
import { pickReading } from "../picks";
import type { FeatureServices } from "../services";
import { confirmAssistant } from "./missing-assistant";
import { requireSharedFolder, sharePaper } from "./shared-papers";

export async function annotatePaper(services: FeatureServices, subject: unknown): Promise<void> {
  const id = await shareReading(services, subject, vscode.l10n.t("Select the paper to annotate"));
  if (id === undefined) return;
  void handOver(
    vscode.l10n.t(
      "Annotate a paper: call the IDSRG Reader tool start_remarks with the paper “{0}”, and follow its steps.",
      id,
    ),
  );
}

export async function draftGuide(services: FeatureServices, subject: unknown): Promise<void> {
  const id = await shareReading(services, subject, vscode.l10n.t("Select the paper that needs a guide"));
  if (id === undefined) return;
  void handOver(
    vscode.l10n.t(
      "Draft a reading guide: call the IDSRG Reader tool start_guide with the paper “{0}”, and follow its steps.",
      id,
    ),
  );
}

/** Returns the shared paper's id, or undefined if the user has cancelled. */
async function shareReading(services: FeatureServices, subject: unknown, prompt: string): Promise<string | undefined> {
  // Fail before asking anything, if there is nowhere to share the paper.
  requireSharedFolder();
  if (!vscode.workspace.isTrusted)
    throw new Error(vscode.l10n.t("A paper can be shared with an assistant only in a trusted workspace."));
  const entry = await resolveOrPickSession(services, subject);
  if (!entry) return undefined;
  const reading =
    entry.session.readings.find(({ id }) => isObject(subject) && id === subject["reading"]) ??
    (await pickReading(pathReadings(entry.session), prompt));
  if (!reading) return undefined;
  const pdf = await services.paperFiles.find(entry, reading.id);
  if (!pdf) throw new Error(vscode.l10n.t("Download or attach the paper's PDF first."));
  const home = homeOf({ entry, reading: reading.id }, allSessions(await services.library.catalogue())).entry;
  const session = home.origin === "workspace" ? vscode.Uri.parse(home.uri, true) : undefined;
  const project = session
    ? vscode.Uri.joinPath(vscode.Uri.parse(home.folder, true), "../..")
    : await pickWritableFolder(
        ".",
        vscode.l10n.t("Open a folder first, so that your assistant can save its work there."),
      );
  const { title, authors, year, venue, link } = reading;
  const findsNotes = isSamePaper(reading, { title });
  if (!project || !(await confirmAssistant()) || !(await askConsent(title, findsNotes))) return undefined;
  const copy = await readPdfWithFigures(services.resources, pdf);
  if (!copy) return undefined;
  const paths = { pdf: pdf.fsPath, project: project.fsPath };
  const id = await sharePaper({ title, authors: [...authors], year, venue, link, ...paths, ...copy });
  if (!home.session.drafted) offerDraft(services, entry, reading, pdf);
  return id;
}

async function askConsent(title: string, findsNotes: boolean): Promise<boolean> {
  const terms = vscode.l10n.t(
    "Assistants that use IDSRG Reader's tools will be able to read this paper's text and see its figures, and may send them to their provider. Your notes, highlights and answers are not shared.\n\nTo withdraw the paper, run “Stop Sharing a Paper…”.",
  );
  const caveat = vscode.l10n.t(
    "This title is too short to connect the draft to your notes. To keep them together, cancel, and first correct the paper's details.",
  );
  const detail = findsNotes ? terms : `${terms}\n\n${caveat}`;
  const question = vscode.l10n.t("Share “{0}” with your assistant?", title);
  return (
    (await vscode.window.showInformationMessage(question, { modal: true, detail }, vscode.l10n.t("Share Paper"))) !==
    undefined
  );
}

/** The editor's command for the chat would replace an unsent message, so the reader carries the request there. */
async function handOver(request: string): Promise<void> {
  const message = vscode.l10n.t("The paper is shared. Send this request to your assistant: {0}", request);
  const copyRequest = vscode.l10n.t("Copy Request");
  const copyConfiguration = vscode.l10n.t("Copy MCP Configuration");
  let choice = await vscode.window.showInformationMessage(message, copyRequest, copyConfiguration);
  if (choice === copyConfiguration) {
    await executeCommand("copyMcpConfiguration");
    choice = await vscode.window.showInformationMessage(vscode.l10n.t("Then send it the request."), copyRequest);
  }
  if (choice === copyRequest) await vscode.env.clipboard.writeText(request);
}

/** The listeners that wait for a draft, by PDF. */
const awaited = new Map<string, vscode.Disposable>();

/** Opens a paper at its first remark, in the session where the reader asked for remarks if that shows them. */
async function openRemarks(
  { library, papers, sessions }: FeatureServices,
  asked: SessionReading,
  draft: SessionReading,
): Promise<void> {
  // A standalone PDF borrows no remarks, and a session may have its own.
  for (const { entry, reading } of asked.entry.origin === "pdf" ? [draft] : [asked, draft]) {
    const latest = await library.session(entry.uri);
    const first = latest?.remarks(reading).remarks.find(({ isDrafted }) => isDrafted);
    if (!latest || !first) continue;
    const anchor = remarkAnchor(first.step, first.id);
    return sessions.open(latest, { navigation: { method: "reveal", params: { anchor } } });
  }
  await papers.open((await library.session(draft.entry.uri)) ?? draft.entry, draft.reading);
}

/** Waits for the assistant to save the guide, and then offers to open it on the reader's PDF. */
function offerDraft(services: FeatureServices, entry: SessionEntry, paper: Reading, pdf: vscode.Uri): void {
  const { library, paperFiles, sessions } = services;
  const readingIn = ({ session }: SessionEntry): Reading | undefined =>
    session.drafted && session.readings.find((each) => each.title === paper.title || isSamePaper(each, paper));
  const onChange = async (catalogue: Catalogue): Promise<void> => {
    const draft = allSessions(catalogue).find(readingIn);
    const reading = draft && readingIn(draft);
    if (!draft || !reading) return;
    awaited.get(pdf.toString())?.dispose();
    if (!(await paperFiles.find(draft, reading.id))) await paperFiles.attach(draft, reading.id, pdf);
    const isGuide = hasArticle(draft.session) || !reading.remarks;
    const message = isGuide
      ? vscode.l10n.t("Your assistant has saved a draft of the guide.")
      : vscode.l10n.t("Your assistant is saving its remarks. They appear beside the paper as they are written.");
    const open = isGuide ? vscode.l10n.t("Open Guide") : vscode.l10n.t("Open Remarks");
    if (!(await vscode.window.showInformationMessage(message, open))) return;
    if (isGuide) sessions.open((await library.session(draft.uri)) ?? draft);
    else await openRemarks(services, { entry, reading: paper.id }, { entry: draft, reading: reading.id });
  };
  awaited.get(pdf.toString())?.dispose();
  awaited.set(
    pdf.toString(),
    library.onDidChange((catalogue) => onChange(catalogue).catch((error: Error) => library.log.error(error))),
  );
}
