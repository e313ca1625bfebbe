// Check Guide Against Paper: reports the check's findings as diagnostics, and updates them as the file is edited.
import * as vscode from "vscode";
import { checkGuide, type GuideCheck, summariseCheck } from "#reading/guide-check/check-guide";
import { drawingPathsOf } from "#reading/guide-check/picture-claims";
import { SourcePaper } from "#reading/guide-check/source-paper";
import { ignoring } from "#programs/wire/failures";
import type { SessionEntry } from "../../library/catalogue";
import { readPdfContent } from "../../panels/identify-pdfs";
import { toDiagnostic } from "../../platform/diagnostic";
import { lazy } from "../../platform/lazy";
import { readCurrentText } from "../../panels/planner/workspace-files";
import { resolveOrPickSession } from "../command-subject";
import type { FeatureServices } from "../services";

type Papers = ReadonlyMap<string, SourcePaper>;

export class GuideChecks {
  readonly #services: FeatureServices;
  readonly #diagnostics = vscode.languages.createDiagnosticCollection("idsrg-guides");
  /** The papers of the guides that have been checked in this window, by the session's URI. */
  readonly #papers = new Map<string, Papers>();

  constructor(services: FeatureServices) {
    this.#services = services;
    const { context, library } = services;
    const listener = library.onDidChange(() => {
      for (const [uri, papers] of this.#papers)
        this.#update(uri, papers).catch((error: Error) => library.log.error(error));
    });
    context.subscriptions.push(this.#diagnostics, listener);
  }

  async run(subject: unknown): Promise<void> {
    const file = subject ?? vscode.window.activeTextEditor?.document.uri;
    const edited = file instanceof vscode.Uri ? await this.#services.library.session(file.toString()) : undefined;
    const entry = edited ?? (await resolveOrPickSession(this.#services, subject));
    if (entry?.origin === "pdf") throw new Error(vscode.l10n.t("This paper has no guide to check."));
    const papers = entry && (await this.#readPapers(entry));
    if (!entry || !papers) return;
    this.#papers.set(entry.uri, papers);
    const check = await this.#update(entry.uri, papers);
    if (!check) return;
    if (check.problems.length > 0) await vscode.commands.executeCommand("workbench.panel.markers.view.focus");
    void vscode.window.showInformationMessage(summariseCheck(check), vscode.l10n.t("Close"));
  }

  /** Returns undefined if the user cancels. */
  async #readPapers(entry: SessionEntry): Promise<Papers | undefined> {
    const papers = new Map<string, SourcePaper>();
    for (const { id } of entry.session.readings) {
      const file = await this.#services.paperFiles.find(entry, id);
      if (!file || !/\.pdf$/i.test(file.path)) continue;
      try {
        const content = await readPdfContent(this.#services.resources, file);
        if (!content) return undefined;
        papers.set(id, new SourcePaper(content));
      } catch (error) {
        // The summary names the other readings that were not compared.
        if (id === entry.session.paper) throw error;
      }
    }
    if (papers.size === 0) throw new Error(vscode.l10n.t("Download or attach the paper's PDF first."));
    return papers;
  }

  /** The result includes the parser's problems, which have diagnostics already. Undefined if the session is gone. */
  async #update(name: string, papers: Papers): Promise<GuideCheck | undefined> {
    const { library } = this.#services;
    const uri = vscode.Uri.parse(name, true);
    const [entry, source] = await Promise.all([library.session(name), readCurrentText(uri)]);
    if (!entry || source === undefined) return void this.#diagnostics.delete(uri);
    const drawings = new Map<string, string | undefined>();
    for (const path of drawingPathsOf(entry.session)) {
      const text = readCurrentText(vscode.Uri.joinPath(uri, "..", path));
      drawings.set(path, await text.catch(ignoring("the stage reports an unreadable drawing")));
    }
    const remarks = (await lazy.typesetting()).ownRemarksOf(entry.season, entry.session, library.known);
    const { problems, scope } = checkGuide(source, entry.session, papers, library.known, drawings, remarks);
    for (const path of [undefined, ...remarks.map(({ file }) => file)]) {
      const found = problems.filter(({ file }) => file === path);
      this.#diagnostics.set(path === undefined ? uri : vscode.Uri.joinPath(uri, "..", path), found.map(toDiagnostic));
    }
    return { scope, problems: [...[entry, ...entry.remarksFiles].flatMap((file) => file.problems), ...problems] };
  }
}
