// The Sessions view's data provider.
import * as vscode from "vscode";
import { isStarted, type PathProgress } from "#reading/path/progress";
import { allSessions, type Catalogue, type SeasonEntry, type SessionEntry } from "../library/catalogue";
import { featuredSession } from "../library/featured-session";
import type { SessionLibrary } from "../library/library";
import type { PaperProgress } from "../library/paper-progress";
import type { NoteStore } from "../notes/note-store";
import { recentPapers } from "../notes/recent-papers";
import { executeCommand } from "../platform/commands";
import { RowCommands } from "./row-commands";
import { childrenOf, nodeId, paperNodes, rootNodes, type SidebarNode } from "./session-nodes";
import { type RowContext, rowOf, type SessionFacts } from "./session-rows";
import { countNotesInGroup } from "../notes/notes-in-group";
import { countOwnNotes } from "#reading/path/answer-notes";
import type { PaperFiles } from "../library/papers/paper-files";
import type { ReadingProgress } from "../library/progress";
import { GatheredNotes } from "../notes/gathered-notes";
import { PlaceSelection } from "./place-selection";
import { isText } from "#reading/model/reading-kind";
import { isListedByTopic } from "../library/topics";
import { furthestScene } from "../library/reading-state";

interface Dependencies {
  readonly library: SessionLibrary;
  readonly paperProgress: PaperProgress;
  readonly progress: ReadingProgress;
  readonly notes: NoteStore;
  readonly paperFiles: PaperFiles;
}

export class SessionsTree implements vscode.TreeDataProvider<SidebarNode>, vscode.Disposable {
  readonly #library: SessionLibrary;
  readonly #progress: PaperProgress;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChangeTreeData = this.#changed.event;
  readonly #commands = new RowCommands();
  readonly #subscriptions: vscode.Disposable;
  readonly #pathIn = (entry: SessionEntry): PathProgress => this.#progress.pathIn(entry);
  readonly selection = new PlaceSelection(this.#pathIn);

  readonly #notes: NoteStore;
  readonly #places: ReadingProgress;
  readonly #paperFiles: PaperFiles;
  /** By the URI of each session that has been unfolded. */
  readonly #facts = new Map<string, SessionFacts>();
  /** By the folder of each season that has been shown. */
  readonly #notesInGroup = new Map<string, number>();
  readonly #rowContext: RowContext = {
    pathIn: this.#pathIn,
    factsOf: ({ uri }) => this.#facts.get(uri),
    sceneIn: ({ uri }) => furthestScene(this.#places.placeIn(uri)),
    isSharing: ({ folder }) =>
      this.#library.noteFolders.sharingIn(vscode.Uri.joinPath(vscode.Uri.parse(folder), "../..")).isShared,
    notesInGroup: ({ folder }) => this.#notesInGroup.get(folder) ?? 0,
  };
  /** The first row of My papers, if the editor has asked for them since the last refresh. */
  #latestPaper: string | undefined;
  /** The session behind Continue. Finding it reads every paper's progress, and no note affects it. */
  #continued: { readonly catalogue: Catalogue; readonly entry: SessionEntry | undefined } | undefined;
  /** The URI of the session that was being read before the window loaded. Its rows start unfolded. */
  readonly #restored: string | undefined;

  constructor({ library, paperProgress, progress, notes, paperFiles }: Dependencies) {
    this.#notes = notes;
    this.#library = library;
    this.#progress = paperProgress;
    this.#places = progress;
    this.#restored = progress.session;
    this.#paperFiles = paperFiles;
    const refresh = (): void => this.#refresh();
    const refreshFacts = async (): Promise<void> => {
      for (const uri of this.#facts.keys()) {
        const entry = await library.session(uri);
        if (entry && (await this.#readFacts(entry))) refresh();
      }
    };
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      this.#commands,
      library.onDidChange(refresh),
      progress.onDidReachScene(refresh),
      library.noteFolders.onDidChange(refresh),
      paperFiles.onDidChange(refreshFacts),
      notes.index.onDidChange(refreshFacts),
      notes.index.onDidChange(async () => {
        for (const season of this.#notesInGroup.size === 0 ? [] : await library.catalogue())
          if (this.#notesInGroup.has(season.folder) && (await this.#recount(season))) refresh();
        if (this.#latestPaper !== undefined && this.#latestPaper !== (await this.#papers())[0]?.uri) refresh();
      }),
    );
    paperProgress.onDidChange(() => {
      this.#continued = undefined;
      refresh();
    });
  }

  #refresh(): void {
    this.#latestPaper = undefined;
    this.selection.clearRows();
    this.#changed.fire();
  }

  /** Returns the session that "Start here" offers, unless the reader has nothing to continue yet. */
  #sessionToContinue(catalogue: Catalogue): SessionEntry | undefined {
    const hasStarted = allSessions(catalogue).some((entry) => isStarted(this.#pathIn(entry)));
    return hasStarted ? featuredSession(catalogue, this.#progress, Date.now()) : undefined;
  }

  async getChildren(node?: SidebarNode): Promise<SidebarNode[]> {
    if (node?.kind === "season" && node.season.origin === "workspace") await this.#recount(node.season);
    if (node?.kind === "session" && !this.#facts.has(node.entry.uri)) await this.#readFacts(node.entry);
    if (node) {
      const children = node.kind === "papers" ? await this.#paperRows() : childrenOf(node);
      this.selection.addRows(node, children);
      return [...children];
    }
    const catalogue = await this.#library.annotatable();
    if (this.#continued?.catalogue !== catalogue)
      this.#continued = { catalogue, entry: this.#sessionToContinue(catalogue) };
    const roots = rootNodes(catalogue, Date.now(), this.#continued.entry);
    this.selection.addRows(undefined, roots);
    return [...roots];
  }

  getParent(node: SidebarNode): SidebarNode | undefined {
    return this.selection.parentOf(node);
  }

  getTreeItem(node: SidebarNode): vscode.TreeItem {
    const { label, icon, description, tooltip, spoken = [label, description], context } = rowOf(node, this.#rowContext);
    const item = new vscode.TreeItem(label, this.#collapsibleState(node));
    item.id = nodeId(node);
    item.contextValue = context ?? "";
    item.description = description ?? "";
    item.tooltip = tooltip || label;
    item.accessibilityInformation = { label: spoken.filter(Boolean).join(", ") };
    if (icon) item.iconPath = icon;
    if (node.kind === "action") {
      const subject = node.season === undefined ? undefined : { season: node.season };
      item.command = this.#commands.bind(item.id, () => executeCommand(node.command, subject));
    } else if (node.kind === "sharing")
      item.command = this.#commands.bind(item.id, () => executeCommand("chooseNotesLocation"));
    else if (node.kind === "library") item.command = this.#commands.bind(item.id, () => executeCommand("openLibrary"));
    else if (node.kind === "allPapers")
      item.command = this.#commands.bind(item.id, () =>
        node.count === 0 ? executeCommand("importPapers") : executeCommand("openLibrary", "mine"),
      );
    else if (node.kind === "continue")
      item.command = this.#commands.bind(item.id, () =>
        executeCommand("open", { session: node.latest?.uri, atBookmark: true }),
      );
    else if (node.kind === "lab")
      item.command = this.#commands.bind(item.id, () => {
        this.selection.keep(node);
        return executeCommand("open", node);
      });
    else if ("entry" in node && node.kind !== "simulations" && node.kind !== "related")
      item.command = this.#commands.bind(item.id, () => executeCommand("open", node));
    return item;
  }

  /** Returns a provider of the "My papers" branch alone, for the Papers view, which is hidden by default. */
  papersOnly(): vscode.TreeDataProvider<SidebarNode> {
    return {
      onDidChangeTreeData: this.onDidChangeTreeData,
      getChildren: (node) => (node ? this.getChildren(node) : this.#paperRows()),
      getTreeItem: (node) => this.getTreeItem(node),
    };
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  /** Returns whether the facts have changed. */
  async #readFacts(entry: SessionEntry): Promise<boolean> {
    const texts = entry.session.readings.filter(({ kind }) => isText(kind)).map(({ id }) => id);
    const files = await Promise.all(texts.map((id) => this.#paperFiles.existing(entry, id)));
    const facts: SessionFacts = {
      missing: texts.filter((_, index) => !files[index]),
      noteCount: countOwnNotes(await new GatheredNotes(this.#notes, this.#library).all(entry)),
      attached: [...(await this.#paperFiles.attachedFiles(entry)).keys()],
    };
    const before = this.#facts.get(entry.uri);
    this.#facts.set(entry.uri, facts);
    return JSON.stringify(facts) !== JSON.stringify(before);
  }

  /** Returns whether the season's sharing row has changed. */
  async #recount(season: SeasonEntry): Promise<boolean> {
    const count = this.#rowContext.isSharing(season) ? 0 : await countNotesInGroup(this.#notes, season.sessions);
    const before = this.#notesInGroup.get(season.folder);
    this.#notesInGroup.set(season.folder, count);
    return count !== before;
  }

  async #paperRows(): Promise<SidebarNode[]> {
    const papers = await this.#papers();
    this.#latestPaper = papers[0]?.uri;
    return [...paperNodes(papers, (await this.#library.standalone()).length)];
  }

  /** Omits the PDFs of papers that have a row already, under a topic or a season. */
  async #papers(): Promise<readonly SessionEntry[]> {
    const papers = await recentPapers(this.#library, this.#notes.index);
    return papers.flatMap(({ entry, home }) => (home === entry ? [entry] : []));
  }

  /** A session that is listed under both its season and a topic unfolds under its season. */
  #leadsToRestored(node: SidebarNode): boolean {
    if (node.kind !== "session")
      return node.kind !== "papers" && childrenOf(node).some((child) => this.#leadsToRestored(child));
    const { uri, origin, seasonName } = node.entry;
    return uri === this.#restored && (!node.paper || isListedByTopic(origin, seasonName));
  }

  #collapsibleState(node: SidebarNode): vscode.TreeItemCollapsibleState {
    const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
    switch (node.kind) {
      case "season":
        return node.isHome || this.#leadsToRestored(node) ? Expanded : Collapsed;
      case "simulations":
      case "related":
      case "papers":
        return Collapsed;
      case "library":
      case "topic":
      case "session":
        return childrenOf(node).length === 0 ? None : this.#leadsToRestored(node) ? Expanded : Collapsed;
      case "continue":
      case "reading":
      case "part":
      case "allPapers":
      case "sharing":
      case "lab":
      case "action":
        return None;
    }
  }
}
