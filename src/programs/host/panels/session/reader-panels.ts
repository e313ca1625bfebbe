// Opens, reuses and restores the sessions' panels. A session has one, unless it is split or shows two editions.
import { isInGuide } from "#reading/path/steps";
import * as vscode from "vscode";
import type { RenderedPicture } from "#reading/render/printable";
import type { PathProgress } from "#reading/path/progress";
import { readerStateSchema } from "#programs/wire/reader";
import type { SessionEntry } from "../../library/catalogue";
import { findReading, isGuideTo, otherReadingsOf, type SessionReading } from "../../library/papers/same-paper";
import { affectsPageSettings, readPageSettings } from "../../platform/page-settings";
import { showMessageInPanel } from "../../platform/message-panel";
import { viewTypes } from "../../platform/view-types";
import {
  type OpeningPassage,
  opensOnPages,
  type PendingNavigation,
  ReaderPanel,
  type ReaderPanelDependencies,
} from "./reader-panel";
import { tabTitle } from "../../library/session-names";
import { errorMessage } from "#base/errors";
import { progressChanges } from "#reading/path/progress-changes";
import type { Workbench } from "../../library/where-to-open";
import type { SessionTab } from "../paper/served-paper";
import { UnrestoredTabs } from "./unrestored-tabs";

interface OpenOptions {
  readonly beside?: boolean;
  readonly preserveFocus?: boolean;
  readonly navigation?: PendingNavigation;
  readonly opening?: OpeningPassage | undefined;
}

const requestedColumn = ({ beside }: OpenOptions): vscode.ViewColumn | undefined =>
  beside === true ? vscode.ViewColumn.Beside : undefined;

const isLink = ({ navigation }: OpenOptions): boolean =>
  navigation !== undefined && navigation.method !== "showStep" && navigation.method !== "returnToBookmark";

interface AdoptOptions extends Pick<SessionTab, "reading" | "file">, Pick<OpenOptions, "opening"> {
  /** Whether the panel was just created to open the session, rather than restored or split off. */
  readonly isNew?: boolean | undefined;
}

/** How many hidden pages stay loaded. One with a PDF can take 100 MB. */
const hiddenPagesMax = 3;

export class ReaderPanels implements vscode.Disposable, vscode.WebviewPanelSerializer {
  readonly #dependencies: ReaderPanelDependencies;
  readonly #open = new Set<ReaderPanel>();
  readonly #unrestored = new UnrestoredTabs();
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when a panel is opened, closed or activated, or shows another paper, and when the sessions change. */
  readonly onDidChange = this.#changed.event;
  readonly #subscriptions: readonly vscode.Disposable[];
  #last: ReaderPanel | undefined;
  /** The hidden panels that are still loaded, most recently shown first. */
  #hidden: readonly ReaderPanel[] = [];

  constructor(dependencies: ReaderPanelDependencies) {
    const { library } = dependencies;
    this.#dependencies = dependencies;
    this.#subscriptions = [
      this.#changed,
      dependencies.paperProgress.onDidChange(() => {
        for (const panel of this.#open) panel.refreshPath();
      }),
      library.onDidChange(async () => this.#update(await library.openable())),
      dependencies.notes.index.onDidChange(() => {
        for (const panel of this.#open) void panel.sendNotes();
      }),
      // Readings of one paper share their file, so a change may concern any of them.
      dependencies.paperFiles.onDidChange(() => {
        for (const { papers } of this.#open) papers.reloadChanged();
      }),
      dependencies.userLabs.onDidChange((code) => {
        for (const panel of this.#open) panel.codeChanged(code);
      }),
      dependencies.userLabs.onDidFail(({ lab, problem }) => {
        for (const panel of this.#open) panel.codeFailed(lab, problem);
      }),
      // Workspace simulations could not be shown before the workspace was trusted.
      vscode.workspace.onDidGrantWorkspaceTrust(() => {
        if (library.known.workspace.length > 0) for (const panel of this.#open) panel.reload();
      }),
      vscode.workspace.onDidChangeConfiguration((event) => this.#applySettings(event)),
    ];
  }

  /** The Markdown preview's font, which includes the default size, comes with a page's HTML. */
  #applySettings(event: vscode.ConfigurationChangeEvent): void {
    const settings = readPageSettings();
    const isSizeReset = event.affectsConfiguration("idsrg.textSize") && settings.textSize === 0;
    if (isSizeReset || event.affectsConfiguration("markdown.preview")) {
      for (const panel of this.#open) panel.reload();
    } else if (affectsPageSettings(event)) {
      for (const panel of this.#open) panel.sendSettings(settings);
    }
  }

  /** The most recently active session that is still open. */
  get current(): SessionEntry | undefined {
    return this.#last?.entry;
  }

  /** The panel of `current`. */
  get currentPanel(): ReaderPanel | undefined {
    return this.#last;
  }

  /** Returns the panels that were opened on this file. */
  panelsOn(file: vscode.Uri): readonly ReaderPanel[] {
    return [...this.#open].filter(({ tab }) => tab.file?.toString() === file.toString());
  }

  /** Returns a paper as a session reads it, if that session's own tab is in this editor group. */
  inSessionTab(paper: SessionReading, column: vscode.ViewColumn | undefined): SessionReading | undefined {
    const entries = [...this.#open]
      .filter(({ tab, panel }) => !tab.file && panel.viewColumn === column)
      .map(({ entry }) => entry);
    if (entries.some(({ uri }) => uri === paper.entry.uri)) return paper;
    return otherReadingsOf(paper, entries).find((other) => findReading(other)?.role !== "related");
  }

  panelOf(uri: string): vscode.WebviewPanel | undefined {
    return this.#readerOf(uri)?.panel;
  }

  /** The active panel, if it shows a paper. */
  get paperPanel(): ReaderPanel | undefined {
    return [...this.#open].find(({ panel, shownReading }) => panel.active && shownReading !== undefined);
  }

  /** Opens Find in the paper that is being read. Returns false if there is none. */
  findInPaper(): boolean {
    const reading = this.paperPanel?.shownReading;
    if (reading !== undefined)
      this.paperPanel?.navigate({ method: "showPaper", params: { reading, query: "" } }, false);
    return reading !== undefined;
  }

  /** Describes what is open, for `whereToOpen`. */
  async workbench(): Promise<Workbench> {
    const { library, paperProgress } = this.#dependencies;
    const catalogue = await library.catalogue();
    const reader = [this.#last, ...this.#open].find((each) => each?.panel.visible);
    return {
      catalogue,
      open: [...this.#open].map(({ entry }) => entry),
      front: reader && {
        entry: reader.entry,
        reading: reader.shownReading,
      },
      pathIn: (entry) => paperProgress.pathIn(entry),
    };
  }

  /** Opens another view of the paper that is being read. */
  splitPaper(): void {
    const reader = this.paperPanel;
    if (!reader) return;
    const options = this.#dependencies.resources.panelOptions(true);
    const panel = vscode.window.createWebviewPanel(
      viewTypes.paper,
      reader.panel.title,
      vscode.ViewColumn.Beside,
      options,
    );
    this.adopt(panel, reader.entry, { reading: reader.shownReading });
  }

  close({ uri }: SessionEntry): void {
    for (const { panel } of this.#panelsOf(uri)) panel.dispose();
  }

  /** Closes the other tabs that show the same paper, in favour of a file's tab. */
  keepOnly(file: vscode.Uri, entry: SessionEntry): void {
    const others = [...this.#panelsOf(entry.uri), ...this.#twinsOf(entry)];
    for (const { tab, panel } of others) if (tab.file?.toString() !== file.toString()) panel.dispose();
  }

  /** Closes a file's tab, and shows the paper in its session's own. */
  moveToSession(file: vscode.Uri, { entry, reading }: SessionReading): void {
    for (const { panel } of this.panelsOn(file)) panel.dispose();
    this.open(entry, { navigation: { method: "showPaper", params: { reading } } });
  }

  /** Returns the panels of a standalone PDF's guide, or of a guide's standalone PDFs. */
  #twinsOf(entry: SessionEntry): readonly ReaderPanel[] {
    return [...this.#open].filter((other) => isGuideTo(entry, other.entry) || isGuideTo(other.entry, entry));
  }

  /**
   * Returns a paper as an open tab knows it, since a standalone PDF's tab and its guide's both show it. Prefers the tab
   * in use, and then one that has the paper on screen.
   */
  inOpenTab(paper: SessionReading): SessionReading {
    const twins = this.#twinsOf(paper.entry).map(({ entry }) => entry);
    const open = [paper, ...otherReadingsOf(paper, twins)].filter(({ entry }) => this.#readerOf(entry.uri));
    return (
      open.find(({ entry }) => entry.uri === this.current?.uri) ??
      open.find(({ entry, reading }) => this.#readerOf(entry.uri)?.shownReading === reading) ??
      open[0] ??
      paper
    );
  }

  #panelsOf(uri: string): readonly ReaderPanel[] {
    return [...this.#open].filter(({ entry }) => entry.uri === uri);
  }

  /** Returns the panel that links and commands lead to: the one in use, or else the oldest. */
  #readerOf(uri: string): ReaderPanel | undefined {
    return this.#last?.entry.uri === uri ? this.#last : this.#panelsOf(uri)[0];
  }

  open(entry: SessionEntry, options: OpenOptions = {}): void {
    if (entry.origin === "pdf" && options.navigation?.method === "showNote") {
      const params = { reading: entry.session.id, note: options.navigation.params.id };
      return this.open(entry, { ...options, navigation: { method: "showPaper", params } });
    }
    if (!isLink(options) && !options.preserveFocus) this.#resumePath(entry);
    const title = tabTitle(entry);
    // Restoring a tab makes it the current one, so the way back is recorded first.
    const { panelHistory } = this.#dependencies;
    const from = panelHistory.current;
    const origin = this.#otherThan(entry);
    if (options.navigation?.method === "introduce" && options.navigation.params.anchor !== undefined)
      this.#leaveVisitedSession(entry);
    const show = (): void => {
      if (from) panelHistory.recordActivity(from);
      this.#show(entry, options, origin);
    };
    const mayBeUnrestored = !options.preserveFocus && ![...this.#open].some((each) => tabTitle(each.entry) === title);
    if (!mayBeUnrestored || !this.#unrestored.restore(title, show)) show();
  }

  /** `origin` is the URI of the other session that was being read. */
  #show(entry: SessionEntry, options: OpenOptions, origin?: string): void {
    const reader = this.#readerOf(entry.uri);
    if (reader) this.#reveal(reader, options, origin);
    else this.#create(entry, options, origin);
  }

  #resumePath(entry: SessionEntry): void {
    const { isOpen, at } = this.#dependencies.paperProgress.pathIn(entry);
    // A standalone paper has no written guide to start from.
    if (entry.origin === "pdf" && !isOpen)
      this.changePath(entry, (path) => ({ ...path, at: isInGuide(at) ? undefined : at, isOpen: true }));
  }

  #reveal(reader: ReaderPanel, options: OpenOptions, origin: string | undefined): void {
    const fromOtherPanel = this.#dependencies.panelHistory.recordNavigation(reader.panel);
    reader.panel.reveal(requestedColumn(options), options.preserveFocus);
    reader.navigate(options.navigation, fromOtherPanel, origin);
  }

  /** Back will skip a session that the reader only visited for a simulation, so nothing else would end that visit. */
  #leaveVisitedSession(next: SessionEntry): void {
    const last = this.#last;
    if (last && last.entry.uri !== next.uri && last.sessionBeingRead !== last.entry.uri)
      last.navigate({ method: "abandonExcursion", params: {} }, false);
  }

  /** Returns the URI of the session that is being read, unless that is `entry`. */
  #otherThan(entry: SessionEntry): string | undefined {
    const uri = this.#last?.sessionBeingRead;
    return uri === entry.uri ? undefined : uri;
  }

  /** Opens the session again if its tab has been closed meanwhile. */
  async #goBack(from: vscode.WebviewPanel, session: string): Promise<void> {
    this.#dependencies.panelHistory.back(from);
    const reader = this.#readerOf(session);
    if (!reader) return this.follow(session, undefined, undefined);
    reader.panel.reveal();
    reader.navigate({ method: "endExcursion", params: {} }, false);
  }

  #create(entry: SessionEntry, options: OpenOptions, origin: string | undefined): void {
    const { resources } = this.#dependencies;
    // A guide and its PDF share their notes and progress, so one takes the other's place. A link closes nothing.
    const replaced = options.beside === true || isLink(options) ? [] : this.#twinsOf(entry);
    // Open with the other sessions, even if a simulation in another column has the focus.
    const neighbour = replaced[0] ?? this.#last;
    const showOptions = {
      viewColumn: requestedColumn(options) ?? neighbour?.panel.viewColumn ?? vscode.ViewColumn.Active,
      preserveFocus: options.preserveFocus ?? false,
    };
    const panel = vscode.window.createWebviewPanel(
      viewTypes.reader,
      tabTitle(entry),
      showOptions,
      resources.panelOptions(true),
    );
    // A new page starts at the bookmark anyway.
    const navigation = options.navigation?.method === "returnToBookmark" ? undefined : options.navigation;
    const showsPaper = opensOnPages(entry) && (navigation?.method ?? "showPaper") === "showPaper";
    this.adopt(panel, entry, {
      ...(showsPaper && { reading: entry.session.id }),
      isNew: true,
      opening: options.opening,
    }).navigate(navigation, this.#dependencies.panelHistory.recordNavigation(panel), origin);
    for (const reader of replaced) reader.panel.dispose();
  }

  /** Changes the progress on a session's guided path, and shows the result if the session is open. */
  changePath(entry: SessionEntry, change: (before: PathProgress) => PathProgress): void {
    const { paperProgress } = this.#dependencies;
    const before = paperProgress.pathIn(entry);
    paperProgress
      .change(entry, progressChanges(before, change(before)))
      .catch((error: unknown) => vscode.window.showErrorMessage(errorMessage(error)));
    this.#readerOf(entry.uri)?.sendPath();
  }

  /** Follows a link to a session, optionally at an anchor. */
  async follow(name: string, origin: SessionEntry | undefined, anchor: string | undefined): Promise<void> {
    const entry = await this.#dependencies.library.session(name, origin);
    if (entry === undefined) throw new Error(vscode.l10n.t("Session “{0}” not found.", name));
    this.open(entry, anchor === undefined ? {} : { navigation: { method: "reveal", params: { anchor } } });
  }

  /** Opens the session's page and returns its figures once it has rendered them. */
  async pictures(entry: SessionEntry): Promise<readonly RenderedPicture[]> {
    this.#show(entry, {});
    return (await this.#readerOf(entry.uri)?.pictures()) ?? [];
  }

  /** Restores a panel. Shows a message if its session is gone, and closes it if the session is already open. */
  async deserializeWebviewPanel(panel: vscode.WebviewPanel, state: unknown): Promise<void> {
    const parsed = readerStateSchema.safeParse(state);
    const entry = parsed.success ? await this.#dependencies.library.session(parsed.data.session) : undefined;
    if (entry === undefined) return this.#showMissing(panel, parsed.success ? parsed.data.session : undefined);
    const panels = [panel, ...this.#panelsOf(entry.uri).map((reader) => reader.panel)];
    if (panels.filter(({ viewType }) => viewType === viewTypes.reader).length > 1) return panel.dispose();
    this.adopt(panel, entry, { reading: parsed.data?.reading });
    if (panel.active) this.#dependencies.panelHistory.recordActivity(panel);
    this.#unrestored.release();
  }

  #showMissing(panel: vscode.WebviewPanel, session: string | undefined): void {
    const file = session?.split("/").slice(-2).join("/");
    showMessageInPanel(panel, this.#dependencies.resources, {
      heading: panel.title,
      sentence:
        file === undefined
          ? vscode.l10n.t("This session was closed before your position could be saved.")
          : vscode.l10n.t("This session is no longer in the workspace. It was at {0}.", decodeURIComponent(file)),
      command: { name: "idsrg.openSession", title: vscode.l10n.t("Open Session…") },
    });
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  /** Shows a session in an existing panel. */
  adopt(panel: vscode.WebviewPanel, entry: SessionEntry, { isNew = false, ...paper }: AdoptOptions): ReaderPanel {
    const open = (): readonly number[] => this.#panelsOf(entry.uri).map(({ tab }) => tab.number);
    let number = 0;
    while (open().includes(number)) number++;
    const onShownChanged = (): void => this.#changed.fire();
    const goBackTo = (session: string): Promise<void> => this.#goBack(panel, session);
    const tab = { ...paper, number, open, isNew, onShownChanged, goBackTo };
    const reader = new ReaderPanel(panel, entry, this.#dependencies, tab);
    this.#open.add(reader);
    this.#last = reader;
    panel.onDidChangeViewState(() => {
      if (panel.active) {
        this.#last = reader;
        this.#dependencies.panelHistory.recordActivity(panel);
      }
      this.#trackHidden(reader);
      this.#changed.fire();
    });
    panel.onDidDispose(() => {
      this.#open.delete(reader);
      this.#hidden = this.#hidden.filter((each) => each !== reader);
      this.#dependencies.panelHistory.closed(panel);
      if (this.#last === reader) this.#last = [...this.#open].at(-1);
      this.#changed.fire();
    });
    this.#changed.fire();
    return reader;
  }

  #trackHidden(reader: ReaderPanel): void {
    // The editor updates all panels before it reports any, so this also drops the one that is being revealed.
    const hidden = [...new Set([reader, ...this.#hidden])].filter(({ panel }) => !panel.visible);
    this.#hidden = hidden.slice(0, hiddenPagesMax);
    for (const each of hidden.slice(hiddenPagesMax)) each.suspend();
  }

  #update(entries: readonly SessionEntry[]): void {
    for (const reader of this.#open) {
      const entry = entries.find(({ uri }) => uri === reader.entry.uri);
      if (entry !== undefined && entry !== reader.entry) reader.update(entry);
      // A standalone paper has no file of its own that could be gone.
      else if (entry === undefined && reader.entry.origin !== "pdf") reader.handleFileDeleted();
      // Another session on the same paper may have come or gone, and with it a group.
      if (entry !== undefined) void reader.sendNotes();
    }
    this.#changed.fire();
  }
}
