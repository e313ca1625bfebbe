// One session panel: handles its page's requests and keeps it in sync with the session's file and notes.
import * as vscode from "vscode";
import { prerenderBar, prerenderPage } from "#programs/prerendered/prerender.tsx";
import type { Covers } from "#reading/scenes/cover-key";
import { outlineOf } from "#reading/path/outline";
import type { PathProgress } from "#reading/path/progress";
import { hasMet } from "#reading/schedule/meeting-day";
import type { RenderedPicture } from "#reading/render/printable";
import type { NoteBacklink } from "#programs/wire/note-backlink";
import { type Note, type CitablePaper, readerHostContract, readerPageContract } from "#programs/wire/reader";
import type { PageSettings } from "#programs/wire/settings";
import { readPageSettings } from "../../platform/page-settings";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import type { PaperTarget } from "#programs/wire/paper-target";
import type { RpcHandlers, RpcParams, RpcResult } from "#programs/wire/rpc";
import { writePlaceLink } from "#programs/wire/link-text";
import type { SessionEntry } from "../../library/catalogue";
import { pageDraftsKey } from "../../notes/drafts-file";
import { noteHandlers } from "../../notes/note-handlers";
import { openExternal } from "../../platform/open-external";
import { copyPreferredLink, sessionWebLink } from "../../library/web-links";
import { openSessionSource } from "../../notes/open-source-file";
import { GatheredNotes } from "../../notes/gathered-notes";
import type { UserLabs } from "../../library/simulations/user-labs";
import { PageConnection } from "../../platform/page-connection";
import { LatestOnlyDelivery } from "../../platform/latest-only";
import { type AskDependencies, askHandlers } from "./ask-handlers";
import { meetingHandlers } from "./meeting-handlers";
import { showStartPanel } from "../start-panel";
import { restoreWindow } from "./zen-mode";
import { localFileHandlers } from "./local-files";
import { type NoteLinkDependencies, noteLinkHandlers } from "./note-link-handlers";
import { pathHandlers } from "./path-handlers";
import { relatedHandlers } from "./related-handlers";
import { makeRoom } from "./make-room";
import { type LabHandlerDependencies, paneRunHandlers } from "../simulation/lab-handlers";
import { RealProgramRunner } from "../simulation/real-programs";
import type { ListableStore } from "../../library/progress";
import { winsHandlers } from "../simulation/wins-handlers";
import { tabTitle } from "../../library/session-names";
import { messagePageHtml } from "../../platform/webview-html";
import { PagePapers } from "../paper/page-papers";
import type { PaperDependencies, SessionTab } from "../paper/served-paper";
import { uniqueBy } from "#base/maps";
import type { UserLabProblem } from "#programs/wire/lab";
import { executeCommand } from "../../platform/commands";
import { isText } from "#reading/model/reading-kind";
import { placeAfterMove } from "../../library/reading-state";
import { labScripts } from "../../library/simulations/known-labs";

/** Enough to draw a PDF's pages. */
const pdfFiles = ["pdf-worker-source.js", "pdf-library.js", "paper.css"];

/** How long to wait for a page to become ready. */
const readyTimeoutMs = 20_000;

/** Whether a session is a paper of the reader's own without a guide, which opens on its pages. */
export const opensOnPages = ({ origin, session }: SessionEntry): boolean =>
  origin === "pdf" && outlineOf(session).readings[0]?.hasWrittenPlan === false;

export interface ReaderPanelDependencies extends AskDependencies, PaperDependencies, NoteLinkDependencies {
  /** Returns the notes, from any session, that link to this one. */
  mentionsOf(entry: SessionEntry): Promise<NoteBacklink[]>;
  readonly context: vscode.ExtensionContext;
  readonly progressStore: ListableStore;
  readonly covers: Covers;
  readonly userLabs: UserLabs;
  /** Returns the services for the simulation beside the text. They are created after the sessions'. */
  labServices(): LabHandlerDependencies;
  /** Opens a reading, by default from the session `origin`. */
  openPaper(target: PaperTarget, origin: SessionEntry): Promise<void>;
  openSession(session: string, origin: SessionEntry, anchor: string | undefined): Promise<void>;
}

type NavigationMethod =
  | "reveal"
  | "follow"
  | "compose"
  | "askGroup"
  | "discuss"
  | "introduce"
  | "endExcursion"
  | "abandonExcursion"
  | "returnToBookmark"
  | "showStep"
  | "playBeside"
  | "resumeBeside"
  | "showPaper"
  | "showNote"
  | "showWords";

/** The page needs the reader's stored position for these, to stay there or to offer the way back. */
const keepsPosition = new Set<NavigationMethod | undefined>([
  "compose",
  "introduce",
  "endExcursion",
  "abandonExcursion",
  "returnToBookmark",
  "showStep",
  "playBeside",
  "resumeBeside",
]);

/** A request to send once the page is ready. */
export type PendingNavigation = {
  readonly [K in NavigationMethod]: { readonly method: K; readonly params: RpcParams<typeof readerPageContract, K> };
}[NavigationMethod];

/** What a new page shows before its script has loaded. `id` is a scene's id, or an entry's anchor. */
export type OpeningPassage =
  | { readonly kind: "scene"; readonly id: string }
  /** `poster` is the HTML of the pane with the entry's run. */
  | { readonly kind: "entry"; readonly id: string; readonly lab: string; readonly poster: string | undefined };

interface PanelOptions extends SessionTab {
  readonly opening?: OpeningPassage | undefined;
  readonly isNew: boolean;
  /** Called when the page shows another paper, or opens or closes its simulation. */
  readonly onShownChanged: () => void;
  /** Shows the session with this URI as the reader left it. */
  readonly goBackTo: (session: string) => Promise<void>;
}

/** A session's page, which listens once its script has started. */
interface LoadedPage {
  readonly kind: "page";
  /** Whether it draws its PDF before it starts to listen. */
  readonly drawsPdfFirst: boolean;
  /** The progress that the document was rendered with. */
  readonly progress: PathProgress;
  /** The latest HTML. */
  readonly html: string;
  /** Whether the webview's document is older, because updates are applied in place. */
  readonly isStale: boolean;
}

/** The webview's content. It is "suspended" while hidden and empty, and "deleted" while it reports a missing file. */
type Content = LoadedPage | { readonly kind: "suspended" | "deleted" };

export class ReaderPanel {
  readonly papers: PagePapers;
  #shownReading: string | undefined;
  readonly #dependencies: ReaderPanelDependencies;
  readonly #link: PageConnection<typeof readerHostContract, typeof readerPageContract>;
  #entry: SessionEntry;
  readonly #notes: GatheredNotes;
  readonly #notesInOrder = new LatestOnlyDelivery();
  #content: Content;
  /** The ids of the workspace simulations whose code the page has requested. */
  readonly #workspaceLabs = new Set<string>();
  #hasSimulation = false;
  #origin: string | undefined;

  constructor(
    readonly panel: vscode.WebviewPanel,
    entry: SessionEntry,
    dependencies: ReaderPanelDependencies,
    readonly tab: PanelOptions,
  ) {
    this.#entry = entry;
    this.#dependencies = dependencies;
    this.#notes = new GatheredNotes(dependencies.notes, dependencies.library);
    this.#shownReading = tab.reading;
    this.papers = new PagePapers(
      {
        tab,
        entry: () => this.#entry,
        link: () => this.#link,
        update: (identified) => {
          this.update(identified);
          this.refreshPath();
        },
        sendNotes: () => void this.sendNotes(),
      },
      dependencies,
    );
    panel.onDidDispose(() => this.papers.dispose());
    const log = (line: string): void => dependencies.log.warn(`${entry.uri}: ${line}`);
    this.#link = new PageConnection(panel, {
      serves: readerHostContract,
      handlers: this.#handlers(),
      calls: readerPageContract,
      log,
    });
    panel.webview.options = dependencies.resources.options();
    panel.iconPath = dependencies.resources.icon("reader");
    panel.onDidChangeViewState(() => {
      // A restored panel keeps the options that it was created with, so it may not stay loaded while it is hidden.
      if (!panel.visible && !panel.options.retainContextWhenHidden) this.suspend();
      if (panel.visible && this.#content.kind === "suspended") this.#content = this.#load("first");
      if (panel.active) dependencies.progress.opened(this.#entry.uri);
    });
    this.#content = this.#load(tab.isNew ? "after paint" : "first");
    dependencies.progress.opened(entry.uri);
  }

  get entry(): SessionEntry {
    return this.#entry;
  }

  /** The URI of the session that is being read: this one, unless a simulation has brought the reader from another. */
  get sessionBeingRead(): string {
    return this.#origin ?? this.#entry.uri;
  }

  /** The id of the paper that is on screen. */
  get shownReading(): string | undefined {
    return this.#shownReading;
  }

  /**
   * Navigates now or once the page is ready. With `fromOtherPanel`, Back returns to the previous panel. `origin` is the
   * URI of the other session that was being read.
   */
  navigate(navigation: PendingNavigation | undefined, fromOtherPanel: boolean, origin?: string): void {
    const link = this.#link;
    const method = navigation?.method;
    const moves = method === "reveal" || method === "showNote" || method === "showWords";
    const isExcursion = navigation?.method === "introduce" && navigation.params.anchor !== undefined;
    const recordsItself = method === "showPaper" || (isExcursion && origin !== undefined);
    // A page that is opened only for this navigation has no earlier position for Back to return to.
    if ((fromOtherPanel && !recordsItself) || (moves && link.listening))
      link.whenReady("leave", () => link.notify("leave", { fromOtherPanel }));
    if (!navigation) return;
    const params =
      navigation.method === "showPaper"
        ? { ...navigation.params, fromOtherPanel }
        : (navigation.method === "introduce" || navigation.method === "reveal") && origin !== undefined
          ? { ...navigation.params, origin }
          : navigation.params;
    link.whenReady(keepsPosition.has(method) ? navigation.method : "navigate", () =>
      link.notify(navigation.method, params),
    );
  }

  /** Applies a newly parsed session. A live page is updated in place, so that drafts are not lost. */
  update(entry: SessionEntry): void {
    const filesOf = ({ session }: SessionEntry): string => session.readings.map(({ file }) => file).join();
    const hasOtherFiles = filesOf(entry) !== filesOf(this.#entry);
    this.#entry = entry;
    if (hasOtherFiles) this.papers.reloadChanged();
    this.papers.sendChangedRules();
    const content = this.#content;
    if (content.kind !== "page") return this.reload();
    const html = this.#page(content.progress);
    if (html === content.html) return;
    // A page that is still drawing its PDF gets the change with `ready`.
    if (!this.#link.listening && !content.drawsPdfFirst) return this.reload();
    this.#content = { ...content, html, isStale: true };
    this.panel.title = tabTitle(entry);
    this.#link.notify("show", { html });
  }

  /** Sends the guided path's progress to the page, after a command has changed it. */
  sendPath(): void {
    // A hidden page must come back at the new step, not at its paper.
    if (!this.#link.listening) this.#shownReading = undefined;
    this.#link.notify("path", this.#dependencies.paperProgress.pathIn(this.#entry));
  }

  refreshPath(): void {
    this.#link.notify("refreshPath", this.#dependencies.paperProgress.pathIn(this.#entry));
  }

  codeChanged(code: UserLabCode): void {
    if (this.#workspaceLabs.has(code.lab)) this.#link.notify("codeChanged", code);
  }

  codeFailed(lab: string, { reason, place }: UserLabProblem): void {
    if (this.#workspaceLabs.has(lab)) this.#link.notify("codeFailed", { lab, reason, ...(place && { place }) });
  }

  /** Whether a simulation is open beside the text. */
  get hasSimulation(): boolean {
    return this.#hasSimulation;
  }

  sendSettings(settings: PageSettings): void {
    if (this.#content.kind !== "page" || !this.#link.listening) return this.reload();
    this.#content = { ...this.#content, isStale: true };
    this.#link.notify("settings", settings);
  }

  #page(path: PathProgress): string {
    const { progress, covers } = this.#dependencies;
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    const { opening } = this.tab;
    const prerendered = prerenderPage(path, covers, timeZone);
    const isPast = hasMet(this.#entry.session, Date.now());
    const scene = opening?.kind === "scene" ? opening.id : undefined;
    return this.#entry.page(progress.unfoldedIn(this.#entry.uri), { ...prerendered, isPast, scene });
  }

  /** Frees a hidden page's memory. It is reloaded when it is next shown. */
  suspend(): void {
    this.#unload("suspended", "");
  }

  /** Reloads the document, unless it is suspended. */
  reload(): void {
    if (this.#content.kind === "suspended") this.panel.title = tabTitle(this.#entry);
    else this.#content = this.#load("first");
  }

  /** The page restores its saved state, before the first paint if possible. */
  #load(script: "first" | "after paint"): LoadedPage {
    this.panel.title = tabTitle(this.#entry);
    this.#link.disconnect();
    const progress = this.#dependencies.paperProgress.pathIn(this.#entry);
    const opening = script === "after paint" ? this.tab.opening : undefined;
    const run = opening?.kind === "entry" ? opening : undefined;
    const isOpen = (progress.isOpen && !opening) || this.#shownReading !== undefined;
    const html = this.#page(progress);
    const isOnPdf = this.#entry.pdf !== undefined && this.#shownReading !== undefined;
    const drawsPdfFirst = this.#shownReading !== undefined && opensOnPages(this.#entry);
    this.panel.webview.html = this.#dependencies.resources.document(this.panel.webview, "reader", {
      title: tabTitle(this.#entry),
      html,
      firstPaint: isOnPdf
        ? '<div class="path open first-page"></div>'
        : prerenderBar(this.#entry.session, { ...progress, isOpen }) + (run?.poster ?? ""),
      isPageHidden: isOnPdf,
      text: pageDraftsKey(this.#entry),
      script: isOpen ? "first" : script,
      opening: opening && { id: opening.id, hasRun: run !== undefined },
      preloads: run ? ["run-view.js", ...labScripts(run.lab)] : [],
      ...(this.#shownReading !== undefined && { preloads: [...pdfFiles, "paper.js", "read-it.js"] }),
      ...(drawsPdfFirst && { entry: "first-page", preloads: pdfFiles }),
    });
    return { kind: "page", drawsPdfFirst, progress, html, isStale: false };
  }

  /** Handles the deletion of the session's file. A visible page stays readable until it is hidden. */
  handleFileDeleted(): void {
    if (this.panel.visible && this.#link.listening) return;
    this.#unload("deleted", messagePageHtml(vscode.l10n.t("This session no longer exists at {0}.", this.#entry.uri)));
  }

  /** Replaces the page with a document that has no script. */
  #unload(kind: "suspended" | "deleted", html: string): void {
    this.#content = { kind };
    this.#link.disconnect();
    this.panel.webview.html = this.#dependencies.resources.document(this.panel.webview, "reader", {
      title: tabTitle(this.#entry),
      html,
      script: "none",
    });
  }

  async sendNotes(): Promise<void> {
    if (!this.#link.listening) return;
    const { mentionsOf } = this.#dependencies;
    const read = () =>
      Promise.all([this.#allNotes(), this.#papers(), mentionsOf(this.#entry), this.#notes.group(this.#entry)]);
    await this.#notesInOrder.deliver(read, ([notes, papers, mentions, group]) =>
      this.#link.notify("notes", { notes, papers, mentions, group }),
    );
  }

  async #allNotes(): Promise<Note[]> {
    const lists = await Promise.all([this.#notes.all(this.#entry), this.papers.furtherNotes()]);
    return uniqueBy(lists.flat(), ({ id }) => id);
  }

  toggleFocus(): void {
    this.#link.notify("toggleFocus", {});
  }

  /** Returns false if there is no history in that direction, or if the page is not listening. */
  async navigateHistory(direction: "back" | "forward"): Promise<boolean> {
    return (await this.#link.request("travel", { direction }))?.moved ?? false;
  }

  async pictures(): Promise<readonly RenderedPicture[]> {
    await this.#whenReady();
    return (await this.#link.request("pictures", {}))?.pictures ?? [];
  }

  /** Resolves once the page is ready, and rejects on timeout. */
  #whenReady(): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new Error(vscode.l10n.t("This session is not responding. Close and reopen it, then try again."))),
        readyTimeoutMs,
      );
      this.#link.whenReady(Symbol(), () => {
        clearTimeout(timer);
        resolve();
      });
    });
  }

  /** Returns the session's papers, and whether the user has a file for each. */
  async #papers(): Promise<CitablePaper[]> {
    const files = await this.#dependencies.paperFiles.all([this.#entry]);
    const { readings, paper } = this.#entry.session;
    const papers = readings.filter(({ kind }) => isText(kind));
    // The paper that "§2" refers to comes first, because notes use it as their default too.
    return papers
      .toSorted((one, other) => Number(other.id === paper) - Number(one.id === paper))
      .map(({ id, title }) => ({ id, title, own: files.some(({ reading }) => reading === id) }));
  }

  /** Returns the page's initial data. */
  async #ready(): Promise<RpcResult<typeof readerHostContract, "ready">> {
    const { drafts, progress, mentionsOf } = this.#dependencies;
    const { uri, session } = this.#entry;
    // Moving a tab to another window reloads it from its document.
    if (this.#content.kind === "page" && this.#content.isStale) this.#link.notify("show", { html: this.#content.html });
    const position = this.#link.isWaiting("navigate") ? undefined : progress.placeIn(uri);
    const [notes, papers, mentions, records, group] = await Promise.all([
      this.#allNotes(),
      this.#papers(),
      mentionsOf(this.#entry),
      this.#notes.drafts(this.#entry, drafts),
      this.#notes.group(this.#entry),
    ]);
    return {
      settings: readPageSettings(),
      session: uri,
      id: session.id,
      notes,
      group,
      papers,
      mentions,
      place: position ?? null,
      path: this.#dependencies.paperProgress.pathIn(this.#entry),
      drafts: records,
      reading: this.#shownReading,
    };
  }

  #handlers(): RpcHandlers<typeof readerHostContract> {
    const { userLabs, progress, openPaper, openSession, panelHistory, linkBase } = this.#dependencies;
    const programs = new RealProgramRunner();
    this.panel.onDidDispose(() => programs.close());
    return {
      ...noteHandlers(
        {
          ...this.#dependencies,
          textOf: (reading) =>
            reading === undefined ? { notes: this.#notes, draftScope: "" } : this.papers.get(reading),
          deliveries: this.#notesInOrder,
        },
        () => this.#entry,
        this.panel,
      ),
      ...noteLinkHandlers(
        this.#dependencies,
        this.#notes,
        () => this.#entry,
        (bytes) => this.#link.request("identify", { bytes }),
      ),
      ...this.papers.handlers(),
      paperShown: ({ reading }) => {
        this.#shownReading = reading;
        this.tab.onShownChanged();
      },
      ...pathHandlers(this.#dependencies, () => this.#entry),
      ...relatedHandlers(this.#dependencies, () => this.#entry),
      ...winsHandlers(this.#dependencies.progressStore),
      makeRoom: async () => {
        // A preview beside its source leaves the layout alone.
        if (this.panel.active) await makeRoom(this.#dependencies.context.globalState);
      },
      ...paneRunHandlers(
        { panel: this.panel, programs, hasWorkspaceCode: () => this.#workspaceLabs.size > 0 },
        this.#dependencies.labServices(),
      ),
      simulationShown: ({ lab, run }) => {
        if (!run) progress.closedLab(lab);
        this.#hasSimulation = run !== undefined;
        this.tab.onShownChanged();
      },
      ...meetingHandlers(this.#dependencies, () => this.#entry, this.panel),
      ...askHandlers(this.#dependencies, () => this.#entry),
      ...localFileHandlers(this.#dependencies, () => this.#entry),
      ready: () => this.#ready(),
      // Does not wait, because most commands prompt the user.
      run: ({ command, ...subject }) => void executeCommand(command, { ...subject, session: this.#entry.uri }),
      codeOf: ({ lab }) => {
        this.#workspaceLabs.add(lab);
        return userLabs.codeOf(lab);
      },
      partShown: () => {},
      embedRun: () => {},
      markPlace: () => ({ isMarked: false }),
      leaveMeeting: async () => {
        await showStartPanel(this.#dependencies, "after a meeting");
        await restoreWindow(this.panel, this.#dependencies.context.globalState, "other groups stay hidden");
      },
      goBeyond: () => panelHistory.back(this.panel)?.reveal(),
      originChanged: ({ origin }) => void (this.#origin = origin),
      goBackTo: ({ session }) => this.tab.goBackTo(session),
      openExternal: ({ href }) => openExternal(href),
      openSession: async ({ session, anchor }) => {
        panelHistory.recordActivity(this.panel);
        await openSession(session, this.#entry, anchor);
      },
      openPaper: async (target) => {
        panelHistory.recordActivity(this.panel);
        await openPaper(target, this.#entry);
      },
      copyLink: async ({ anchor }) => {
        const { session, seasonName } = this.#entry;
        await copyPreferredLink(
          writePlaceLink(linkBase, { kind: "session", id: session.id, season: seasonName, at: anchor }),
          sessionWebLink(this.#entry, anchor),
        );
      },
      textSize: ({ px }) =>
        vscode.workspace.getConfiguration("idsrg").update("textSize", px, vscode.ConfigurationTarget.Global),
      showLine: ({ line }) => openSessionSource(this.#entry, line, this.panel.viewColumn),
      unfolded: ({ anchors }) => {
        progress.unfolded(this.#entry.uri, anchors);
        if (this.#content.kind === "page")
          this.#content = { ...this.#content, html: this.#page(this.#content.progress), isStale: true };
      },
      place: (at) => {
        const { uri, session } = this.#entry;
        const path = this.#dependencies.paperProgress.pathIn(this.#entry);
        progress.reached(uri, placeAfterMove(session, path, progress.placeIn(uri), at));
      },
    };
  }
}
