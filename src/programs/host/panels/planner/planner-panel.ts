// The planner's tabs: one for each season that is being edited, and one for a new season.
import * as vscode from "vscode";
import { minutesAnchorOf } from "#reading/minutes/minutes-section";
import { errorMessage } from "#base/errors";
import { hereAndNow, type ImportSource } from "#reading/importer/season/source";
import type { TableContext } from "#reading/importer/season/table";
import { nextMeetingLines } from "#reading/chat/message-format";
import { meetingToAnnounce } from "#reading/meeting/next-meeting";
import { emptyPlan } from "#reading/planner/plan";
import { libraryPapers, readPlan } from "#reading/planner/read-plan";
import { topicsOf } from "../../library/topics";
import { isTimeZone } from "#reading/dates/instant";
import { findProblem } from "#reading/planner/review-plan";
import { publicSeason } from "#reading/publishing/privacy";
import { publicPlan } from "#reading/planner/public-plan";
import { formatRows } from "#reading/planner/plan-rows";
import {
  type PdfTarget,
  type PlanDraft,
  type PlannerDestination,
  plannerHostContract,
  plannerPageContract,
  type PlannerSetup,
  type StoredSeason,
} from "#programs/wire/planner";
import type { RpcHandlers, RpcParams } from "#programs/wire/rpc";
import { seasonPath, sessionPath } from "#programs/wire/site-links";
import { type SeasonEntry, isGroupSeason } from "../../library/catalogue";
import type { CoreServices } from "../../library/core";
import { identifyPdfs } from "../identify-pdfs";
import { executeCommand } from "../../platform/commands";
import { baseName, writableFolders } from "../../platform/files";
import { PageConnection } from "../../platform/page-connection";
import { randomId } from "../../platform/random-id";
import { viewTypes } from "../../platform/view-types";
import type { ReaderPanels } from "../session/reader-panels";
import { askForGroupFolder, newGroupFolder } from "./group-folder";
import { browseFiles } from "../../platform/own-computer";
import { pickFileToImport, readImportSource } from "./import-source";
import { lookUpDetails } from "./look-up-details";
import { openGroupFolder } from "./open-group-folder";
import { type PlanDraftFile, planDraftFile } from "./plan-draft-file";
import { stagePdf, stagingFolder } from "./planned-pdfs";
import { previewImport, tableContext } from "./planned-import";
import { createSeason, readStoredSeason, type SaveOutcome, saveSeason } from "./planned-season";

type Dependencies = Pick<CoreServices, "context" | "library" | "memory" | "personalStore" | "resources"> & {
  readonly sessions: ReaderPanels;
};

/** By the URI of the season's folder, which is undefined for a new season. */
const panels = new Map<string | undefined, PlannerPanel>();

/** The storage key of the folder that was chosen for a new season. */
const folderKey = "planner.folder";

/** Shows a season's planner. `restored` is a tab that the editor has brought back after a reload. */
export function openPlanner(
  services: Dependencies,
  season: string | undefined,
  restored?: vscode.WebviewPanel,
): PlannerPanel {
  const open = panels.get(season);
  if (open) {
    restored?.dispose();
    open.panel.reveal();
    return open;
  }
  const title = vscode.l10n.t("New season");
  const options = services.resources.panelOptions();
  const panel =
    restored ?? vscode.window.createWebviewPanel(viewTypes.planner, title, vscode.ViewColumn.Active, options);
  const created = new PlannerPanel(services, season, panel);
  panels.set(season, created);
  panel.onDidDispose(() => panels.delete(season));
  return created;
}

/** Shows a season that was just written, opening its group's folder first if necessary. */
async function showWrittenSeason(services: Dependencies, season: vscode.Uri): Promise<void> {
  await services.library.refresh();
  panels.get(undefined)?.panel.dispose();
  const isOpen = (await services.library.catalogue()).some(({ folder }) => folder === season.toString());
  if (isOpen) openPlanner(services, season.toString());
  else await openGroupFolder(services.context.globalState, season);
}

function announcementOf({ season, name }: SeasonEntry): string {
  const next = meetingToAnnounce(publicSeason(season), Date.now(), "en-GB");
  const urlOf = (id: string): string | undefined => season.site && season.site + sessionPath(seasonPath(name), id);
  return next ? nextMeetingLines(next, urlOf).join("\n") : "";
}

class PlannerPanel {
  readonly #services: Dependencies;
  readonly #season: string | undefined;
  readonly #draft: PlanDraftFile;
  /** The time zone of the organiser's browser. */
  #zone: string | undefined;
  readonly #page: PageConnection<typeof plannerHostContract, typeof plannerPageContract>;

  constructor(
    services: Dependencies,
    season: string | undefined,
    readonly panel: vscode.WebviewPanel,
  ) {
    const { library, resources } = services;
    this.#services = services;
    this.#season = season;
    this.#draft = planDraftFile(services.personalStore, season ?? `new in ${writableFolders().join()}`);
    const log = (problem: unknown): void => library.log.warn(errorMessage(problem));
    const contracts = { serves: plannerHostContract, calls: plannerPageContract, handlers: this.#handlers() };
    this.#page = new PageConnection(panel, { ...contracts, log });
    const watcher = library.onDidChange(() => {
      if (season !== undefined && this.#page.listening)
        this.#read().then((stored) => this.#page.notify("filesChanged", stored), log);
    });
    panel.onDidDispose(() => watcher.dispose());
    resources.fill(panel, "planner");
  }

  /** Delivers a request once the page has loaded. */
  send<Method extends "addPapers" | "editMeeting" | "importSource">(
    method: Method,
    params: RpcParams<typeof plannerPageContract, Method>,
  ): void {
    this.#page.whenReady(Symbol(method), () => this.#page.notify(method, params));
  }

  import({ file, written, folder }: ImportSource<vscode.Uri>): void {
    this.panel.reveal();
    this.send("importSource", { file, text: written, folder: folder.toString() });
  }

  #handlers(): RpcHandlers<typeof plannerHostContract> {
    const { library, memory, sessions } = this.#services;
    return {
      ready: ({ zone }) => {
        this.#zone = zone !== undefined && isTimeZone(zone) ? zone : undefined;
        return this.#setup();
      },
      keepDraft: ({ draft }) => this.#draft.write(draft),
      save: async (draft) => {
        const problem = findProblem(draft.plan, this.#season === undefined);
        if (problem !== undefined) throw new Error(problem);
        const outcome = await (this.#season === undefined ? this.#create(draft) : this.#save(draft));
        return { outcome, stored: await this.#read() };
      },
      chooseFolder: async () => {
        const chosen = await askForGroupFolder();
        if (chosen) await memory.update(folderKey, chosen.toString());
        return { folder: this.#groupFolder && baseName(this.#groupFolder) };
      },
      choosePdfs: ({ paths, target }) => this.#choosePdfs(paths, target),
      previewImport: async (request) => previewImport(await this.#importContext(), request),
      chooseSource: async () => {
        const uri = await pickFileToImport();
        if (uri) this.import(await readImportSource(this.#services.resources, uri));
      },
      lookUp: async ({ link }) => ({ ...(await lookUpDetails(link)), link }),
      openSession: async ({ key, atMinutes }) => {
        const entry = (await this.#entry()).sessions.find(({ session }) => session.fileName === key);
        if (entry) await sessions.follow(entry.uri, entry, atMinutes ? minutesAnchorOf(entry.session) : undefined);
      },
      announcement: async () => ({ text: announcementOf(await this.#entry()) }),
      rows: async ({ plan, noteColumns }) => {
        const entry = this.#season === undefined ? undefined : await this.#entry();
        return { text: formatRows(publicPlan(plan, entry?.season), noteColumns) };
      },
      goTo: ({ destination }) =>
        void this.#goTo(destination).then(undefined, (why) => library.log.warn(errorMessage(why))),
    };
  }

  async #choosePdfs(paths: readonly string[], target: PdfTarget | undefined): Promise<void> {
    const group =
      this.#season === undefined ? this.#groupFolder : vscode.Uri.joinPath(vscode.Uri.parse(this.#season), "../..");
    const pdfs =
      paths.length > 0
        ? paths.map((path) => (path.startsWith("file:") ? vscode.Uri.parse(path) : vscode.Uri.file(path)))
        : await browseFiles({
            ...(group && { defaultUri: group }),
            openLabel: vscode.l10n.t("Add"),
            canSelectMany: target === undefined,
            filters: { PDF: ["pdf"] },
          });
    if (pdfs.length === 0) return;
    // A paper that is planned already has its title.
    const identities =
      target !== "book" && target?.index === undefined ? await identifyPdfs(this.#services.resources, pdfs) : undefined;
    if (identities && identities.length < pdfs.length) return;
    const files: string[] = [];
    for (const pdf of pdfs) files.push(await stagePdf(pdf, group, this.#staging));
    const papers = files.map((file, at) => {
      const { title = "", authors } = identities?.[at] ?? {};
      return { title, authors, link: "", file };
    });
    this.panel.reveal();
    this.send("addPapers", { papers, target });
  }

  get #staging(): vscode.Uri {
    return stagingFolder(this.#services.context.globalStorageUri);
  }

  async #goTo(destination: PlannerDestination): Promise<unknown> {
    switch (destination) {
      case "folder":
        return vscode.commands.executeCommand("vscode.openFolder");
      case "another":
        return executeCommand("newSession", { isNew: true });
      case "publish":
        return executeCommand("updateSite", { season: this.#season });
    }
  }

  get #groupFolder(): vscode.Uri | undefined {
    const chosen = this.#services.memory.get(folderKey);
    return typeof chosen === "string" ? vscode.Uri.parse(chosen) : writableFolders()[0];
  }

  async #setup(): Promise<PlannerSetup> {
    const topics = topicsOf(await this.#services.library.catalogue());
    return {
      season: this.#season,
      stored: await this.#read(),
      draft: await this.#draft.read(),
      draftName: this.#draft.name,
      library: libraryPapers(topics),
      today: hereAndNow().today,
      folder: this.#groupFolder && baseName(this.#groupFolder),
    };
  }

  async #ownSeasons(): Promise<readonly SeasonEntry[]> {
    return (await this.#services.library.catalogue()).filter(isGroupSeason);
  }

  async #entry(): Promise<SeasonEntry> {
    const entry = (await this.#ownSeasons()).find(({ folder }) => folder === this.#season);
    if (!entry) throw new Error(vscode.l10n.t("This season’s folder has been moved or deleted."));
    return entry;
  }

  async #read(): Promise<StoredSeason> {
    if (this.#season === undefined) return this.#blankSeason();
    const entry = await this.#entry();
    if (panels.get(this.#season) === this) this.panel.title = vscode.l10n.t("Schedule: {0}", entry.season.title);
    return readStoredSeason(entry);
  }

  /** A group's next season starts with its name, place and time filled in. */
  async #blankSeason(): Promise<StoredSeason> {
    const { today, place } = hereAndNow();
    const blank = emptyPlan(today, this.#zone ?? place);
    const previous = (await this.#ownSeasons()).findLast(({ season }) => season.group !== "");
    const last = previous ? (await readStoredSeason(previous)).plan : blank;
    const { call, zone, time, rhythm, audience } = last;
    const { group, where, ask, site } = previous ? readPlan(publicSeason(previous.season), [zone], 0) : blank;
    return {
      plan: { ...blank, group, where, call, ask, site, zone, time, rhythm, audience: audience ?? "public" },
      sessions: [],
    };
  }

  /** A new season's folder is not settled until it is saved, so its import is previewed in one that does not exist. */
  async #importContext(): Promise<TableContext<vscode.Uri>> {
    const { plan } = await this.#read();
    if (this.#season !== undefined)
      return tableContext(vscode.Uri.parse(this.#season, true), plan, (await this.#entry()).season);
    return tableContext(vscode.Uri.joinPath(this.#groupFolder ?? this.#staging, "sessions", randomId(16)), plan);
  }

  async #save(draft: PlanDraft): Promise<SaveOutcome> {
    const { library } = this.#services;
    await library.refresh();
    return saveSeason(await this.#entry(), draft, this.#staging).finally(() => library.refresh());
  }

  async #create(draft: PlanDraft): Promise<SaveOutcome> {
    const groupFolder = this.#groupFolder ?? (await newGroupFolder(draft.plan.group));
    if (!groupFolder) throw new Error(vscode.l10n.t("Choose a folder for the season."));
    const season = await createSeason(groupFolder, draft, this.#staging);
    await this.#draft.write(undefined);
    await this.#services.memory.update(folderKey, undefined);
    await showWrittenSeason(this.#services, season);
    return "saved";
  }
}
