// The commands for opening papers and for managing standalone PDFs.
import * as vscode from "vscode";
import { resolveOrPickReading, resolveSession } from "./command-subject";
import type { FeatureCommands } from "../platform/commands";
import type { FeatureServices } from "./services";
import type { SessionEntry } from "../library/catalogue";
import { createSession } from "./create-session";
import { isArticleFile } from "#programs/wire/article";
import { readableFiles } from "../library/papers/paper-files";
import { saveFromWeb } from "../panels/paper/own-articles";
import { getReadings } from "./get-readings";

export function paperCommands(services: FeatureServices) {
  const withStandalone = (act: (entry: SessionEntry) => Promise<void>) => async (subject: unknown) => {
    const entry = (await resolveSession(services, subject)) ?? services.sessions.current;
    if (entry?.origin === "pdf") await act(entry);
  };
  return {
    openPaper: (subject) => openPaper(services, subject),
    getReadings: (subject) => getReadings(services, subject),
    findInPaper: () => void services.sessions.findInPaper(),
    splitPaper: () => services.sessions.splitPaper(),
    readPdf: (subject) => openPdf(services, subject),
    readArticle: (subject) => openArticle(services, subject),
    addPaper: withStandalone(async (entry) => void (await services.notes.prepare(entry))),
    createSessionFromPaper: withStandalone((entry) => createSession(services, entry)),
    removePaper: withStandalone(async (entry) => {
      services.sessions.close(entry);
      if (entry.pdf)
        await services.standalonePapers.remove(entry.pdf, (await services.notes.index.filesOf(entry)).length > 0);
      await services.library.refreshPapers();
    }),
  } satisfies FeatureCommands;
}

/** Opens the user's copy of a paper, or else its URL. */
async function openPaper(services: FeatureServices, subject: unknown): Promise<void> {
  // Without any subject, the paper that is already on screen would be chosen.
  const selection = await resolveOrPickReading(services, subject ?? {}, vscode.l10n.t("Select a paper to open"));
  if (selection) await services.papers.open(selection.entry, selection.reading.id);
}

async function openPdf({ papers, paperFiles }: FeatureServices, subject: unknown): Promise<void> {
  const title = vscode.l10n.t("Select a file to read");
  const file = subject instanceof vscode.Uri ? subject : await paperFiles.browse({ title, filters: readableFiles() });
  if (file) await papers.openAndAdd(isArticleFile(file.path) ? await paperFiles.typeset([file]) : file);
}

async function openArticle({ papers, paperFiles, resources }: FeatureServices, subject: unknown): Promise<void> {
  const problem = vscode.l10n.t("Enter a web address, such as https://example.org/post.");
  const typed =
    typeof subject === "string"
      ? subject
      : await vscode.window.showInputBox({
          title: vscode.l10n.t("Open a Web Article"),
          prompt: vscode.l10n.t("Its text and pictures are saved, to read here with notes."),
          placeHolder: "https://",
          ignoreFocusOut: true,
          validateInput: (text) => (text === "" || webAddress(text) ? undefined : problem),
        });
  if (!typed) return;
  const url = webAddress(typed);
  if (url === undefined) throw new Error(problem);
  const file = await saveFromWeb(url, paperFiles, resources);
  if (file) await papers.openAndAdd(file);
}

/** Accepts an address without its scheme, as a browser does. */
function webAddress(typed: string): string | undefined {
  const url = typed.trim().replace(/^(?=[\w-]+(?:\.[\w-]+)+(?:[/?#]|$))/, "https://");
  return /^https?:\/\/\S+$/i.test(url) && URL.canParse(url) ? new URL(url).href : undefined;
}
