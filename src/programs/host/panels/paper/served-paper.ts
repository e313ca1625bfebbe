// The extension's side of one paper in a page: describes it, follows its file, and downloads it on request.
import * as vscode from "vscode";
import { chapterOf } from "#reading/papers/books/chapter";
import type { PaperIdentity } from "#reading/papers/identity/identity";
import { needsBrowser } from "#reading/papers/identity/pdf-url";
import type { Reading } from "#reading/model/session";
import { rulesStatedIn } from "#programs/site/paper-mentions";
import { ignoring } from "#programs/wire/failures";
import type { PaperDescription, PaperInfo } from "#programs/wire/paper";
import type { readerHostContract, readerPageContract } from "#programs/wire/reader";
import { draftScope } from "../../notes/drafts";
import type { NotesDependencies } from "../../notes/note-handlers";
import type { PageConnection } from "../../platform/page-connection";
import type { SessionEntry } from "../../library/catalogue";
import { executeCommand } from "../../platform/commands";
import { watchFile } from "../../platform/watch-file";
import type { SavedPage, Typesetter } from "../../library/download/articles";
import { downloadReading, sourcesOf } from "../../library/download/download-reading";
import { describeDownloadError } from "../../library/download/download-messages";
import { editorNetwork } from "../../library/download/editor-network";
import { describeCauses } from "../../library/download/fetch-file";
import type { PaperTexts } from "../../library/papers/paper-texts";
import { isLinkable, type PaperFiles } from "../../library/papers/paper-files";
import { fileVersion } from "../../library/papers/read-files";
import { findReading, otherReadingsOf, type SessionReading } from "../../library/papers/same-paper";
import { GatheredNotes } from "../../notes/gathered-notes";
import { userName } from "../../library/note-folders";
import { areUnrelatedTitles } from "#reading/papers/identity/unrelated-titles";
import { describePaper } from "../../library/papers/mentions";
import { type DownloadFailure, isPdf, type PaperIdentityMessage } from "#programs/wire/paper-file";
import { mayExist } from "../../platform/files";
import type { CoreServices } from "../../library/core";
import { joinedReading } from "#reading/articles/article-urls";
import { isArticle, isText } from "#reading/model/reading-kind";
import { withDownloadProgress } from "./own-articles";
import { replaceArticle } from "./replace-article";

export interface PaperDependencies
  extends
    NotesDependencies,
    Pick<CoreServices, "context" | "library" | "progress" | "paperProgress" | "personalStore" | "resources" | "log"> {
  readonly paperFiles: PaperFiles;
  readonly paperTexts: PaperTexts;
  readonly paperDetails: PaperDetails;
}

/** Manages the titles and authors of standalone papers. */
export interface PaperDetails {
  /**
   * Takes the details that were read from `file`, which has therefore opened. `isReplaced` is set if the paper had
   * another PDF until now. Returns the paper's current entry.
   */
  identify(
    entry: SessionEntry,
    identity: PaperIdentity,
    file: vscode.Uri | undefined,
    isReplaced: boolean,
  ): Promise<SessionEntry>;
  /** Closes the tab of `file` in favour of its session's, or else the paper's other tabs if the user asked for it. */
  keepOneTab(
    entry: SessionEntry,
    file: vscode.Uri | undefined,
    options?: { mayOpenSession: boolean },
  ): Promise<unknown>;
  /** Stores the details that the user has entered. Returns the paper's current entry. */
  confirm(entry: SessionEntry, identity: PaperIdentity): Promise<SessionEntry>;
  lookUp(link: string): Promise<PaperIdentityMessage>;
  readBibtex(text: string): Promise<PaperIdentityMessage>;
  /** Reopens a file as a new paper, after it was found to have replaced a different paper of the same name. */
  separate(entry: SessionEntry, file: vscode.Uri | undefined): Promise<void>;
}

/** Distinguishes the tabs that show the same session. */
export interface SessionTab {
  readonly number: number;
  /** Returns the numbers of all the session's open tabs. */
  readonly open: () => readonly number[];
  /** The paper that the tab opens with. */
  readonly reading?: string | undefined;
  /** The file that the user opened, which may be another edition than that reading's own. */
  readonly file?: vscode.Uri | undefined;
}

/** The page in which a paper is shown. */
export interface PaperPage {
  readonly tab: SessionTab;
  readonly entry: () => SessionEntry;
  readonly link: () => PageConnection<typeof readerHostContract, typeof readerPageContract>;
  readonly update: (entry: SessionEntry) => void;
  readonly sendNotes: () => void;
}

/**
 * How long to wait before reloading a changed file, because a program that regenerates a PDF writes it in several
 * steps.
 */
const reloadDelayMs = 400;
/** Lets the page finish opening its file before it reads the text for the search index. */
const indexDelayMs = 5000;

export class ServedPaper {
  readonly notes: GatheredNotes;
  readonly draftScope: string;
  readonly #page: PaperPage;
  readonly #dependencies: PaperDependencies;
  #openedFile: vscode.Uri | undefined;
  #download: AbortController | undefined;
  #watcher: vscode.Disposable | undefined;
  /** The version of the file that the page has. */
  #version: string | undefined;
  /** The rules that the page has, as JSON. */
  #sentRules: string | undefined;
  /** Set from when the paper gets another PDF until that file's details have been read. */
  #isReplaced = false;
  #isDisposed = false;
  #indexTimer: number | undefined;
  readonly #libraryListener: vscode.Disposable;

  /** `simulations` returns the ids of those in the reader's own commentary. */
  constructor(
    readonly id: string,
    page: PaperPage,
    dependencies: PaperDependencies,
    readonly simulations: () => Promise<readonly string[]>,
  ) {
    this.#page = page;
    this.#dependencies = dependencies;
    this.#openedFile = page.tab.reading === id ? page.tab.file : undefined;
    this.notes = new GatheredNotes(dependencies.notes, dependencies.library, id);
    this.draftScope = draftScope(id, page.tab.number);
    // The paper may have joined My papers.
    this.#libraryListener = dependencies.library.onDidChange(() => this.#entry.pdf && this.#indexSoon());
  }

  get #entry(): SessionEntry {
    return this.#page.entry();
  }

  get #paper(): SessionReading {
    return { entry: this.#entry, reading: this.id };
  }

  get #reading(): Reading {
    const reading = findReading(this.#paper);
    if (!reading) throw new Error(vscode.l10n.t("Reading “{0}” not found in this session.", this.id));
    return reading;
  }

  dispose(): void {
    this.#isDisposed = true;
    this.cancelDownload();
    this.#watcher?.dispose();
    this.#libraryListener.dispose();
    clearTimeout(this.#indexTimer);
  }

  /** Returns undefined if the reading is not a text and has no PDF. */
  async info(): Promise<PaperInfo | undefined> {
    const { drafts, library } = this.#dependencies;
    const file = await this.findFile();
    if (file ? await isOtherFile(file) : !isText(this.#reading.kind)) return undefined;
    const open = this.#page.tab.open().map((number) => draftScope(this.id, number));
    return {
      ...(await this.#describe()),
      link: this.#sources[0]?.[0] ?? null,
      needsBrowser: this.#sources.flat().every(needsBrowser),
      view: await this.#lastView(),
      user: library.noteFolders.foldersOf(this.#entry)[0].member || userName(),
      drafts: await drafts.of(this.#entry.uri, this.draftScope, open),
      draftScope: this.draftScope,
    };
  }

  /** A PDF that was read on its own keeps its position when a session or a guide takes it over. */
  async #lastView(): Promise<PaperInfo["view"]> {
    const { library, progress } = this.#dependencies;
    const viewOf = ({ entry, reading }: SessionReading) => progress.paperView(entry.uri, reading);
    const own = viewOf(this.#paper);
    if (own || this.#entry.origin !== "workspace") return own;
    const standalone = (await library.openable()).filter(({ origin }) => origin === "pdf");
    return otherReadingsOf(this.#paper, standalone).map(viewOf).find(Boolean);
  }

  async findFile(): Promise<vscode.Uri | undefined> {
    const file = this.#openedFile;
    return file && (await mayExist(file)) ? file : this.#dependencies.paperFiles.find(this.#entry, this.id);
  }

  /** Finds the file for the page, which is then notified whenever the file changes. */
  async followFile(): Promise<vscode.Uri | undefined> {
    const uri = await this.findFile();
    this.#version = await fileVersion(uri);
    this.#watcher?.dispose();
    this.#watcher = uri && !this.#isDisposed ? this.#reloadOnChange(uri) : undefined;
    this.#indexSoon();
    return uri;
  }

  async chooseFile(): Promise<void> {
    // In a browser, the editor's own dialog reaches the reader's files only in Chromium.
    if (vscode.env.uiKind === vscode.UIKind.Web) {
      const takesSeveral = isArticle(this.#reading.kind);
      return this.#page.link().notify("askForPaper", { reading: this.id, takesSeveral });
    }
    if (await this.#dependencies.paperFiles.choose(this.#entry, this.id)) await this.#showAttached();
  }

  async upload(files: readonly SavedPage[]): Promise<void> {
    const { paperFiles } = this.#dependencies;
    const copy = await paperFiles.storeCopy(files, joinedReading(this.#entry.session, this.id));
    await paperFiles.attach(this.#entry, this.id, copy);
    await this.#showAttached();
  }

  async #showAttached(): Promise<void> {
    this.#isReplaced = true;
    if (!this.#openedFile) return;
    this.#openedFile = undefined;
    await this.reloadIfChanged();
  }

  /** Gives the attached file to another of the session's readings. Returns false if none is attached. */
  async moveTo(reading: string): Promise<boolean> {
    const { paperFiles } = this.#dependencies;
    const file = (await paperFiles.attachedFiles(this.#entry)).get(this.id);
    if (!file) return false;
    await paperFiles.attach(this.#entry, reading, file);
    await paperFiles.attach(this.#entry, this.id, undefined);
    return true;
  }

  async openOnItsOwn(): Promise<void> {
    const { library, paperDetails, paperFiles } = this.#dependencies;
    const file = await this.findFile();
    if (!file) return;
    // The file may have been attached in another session on the same paper.
    for (const { entry, reading } of [this.#paper, ...otherReadingsOf(this.#paper, await library.openable())])
      if (String((await paperFiles.attachedFiles(entry)).get(reading)) === String(file))
        await paperFiles.attach(entry, reading, undefined);
    if (String(await paperFiles.find(this.#entry, this.id)) === String(file))
      throw new Error(vscode.l10n.t("The session's own link or file leads to this PDF. Choose another PDF instead."));
    // A tab that was opened on the file would only be revealed again.
    await (this.#openedFile ? paperDetails.separate(this.#entry, file) : executeCommand("readPdf", file));
  }

  async reloadIfChanged(): Promise<void> {
    const link = this.#page.link();
    if (link.listening && (await fileVersion(await this.findFile())) !== this.#version)
      link.notify("paperChanged", { reading: this.id });
  }

  async sendRulesIfChanged(): Promise<void> {
    const drafted = await this.#draftedLabs();
    const link = this.#page.link();
    const reading = findReading(this.#paper);
    if (!link.listening || !reading || this.#sentRules === undefined) return;
    const { stated } = rulesStatedIn(reading, this.#entry.session, this.#dependencies.library.known.all, drafted);
    const rules = JSON.stringify([stated]);
    if (rules !== this.#sentRules) link.notify("rulesChanged", { reading: this.id, stated });
    this.#sentRules = rules;
  }

  async #describe(): Promise<PaperDescription> {
    const { library } = this.#dependencies;
    const catalogue = await library.catalogue();
    const drafted = await this.#draftedLabs();
    const description = describePaper(this.#entry, this.#reading, catalogue, library.known.all, drafted);
    this.#sentRules = JSON.stringify([description.stated]);
    return description;
  }

  /** Most readers have no simulations but ours, and their papers open without a search for the commentary. */
  async #draftedLabs(): Promise<readonly string[] | undefined> {
    if (this.#dependencies.library.known.workspace.length === 0) return undefined;
    return this.simulations().catch(ignoring("the pane reports a commentary that cannot be read"));
  }

  /** Handles the details that the page has read from the file. */
  async identify(identity: PaperIdentity): Promise<PaperDescription> {
    const { paperFiles, paperDetails } = this.#dependencies;
    const file = await this.findFile();
    // The title of an earlier commit's version says nothing about the working file.
    if (file && isLinkable(file) && (await paperFiles.hasChanged(this.#paper))) {
      if (areUnrelatedTitles(identity.title, this.#reading.title)) {
        await paperDetails.separate(this.#entry, file);
        return this.#describe();
      }
      await paperFiles.acceptChange(this.#paper);
      this.#isReplaced = true;
    }
    const description = await this.#show(await paperDetails.identify(this.#entry, identity, file, this.#isReplaced));
    this.#isReplaced = false;
    await paperFiles.completeLink(this.#paper);
    await paperDetails.keepOneTab(this.#entry, file);
    return description;
  }

  async confirm(identity: PaperIdentity): Promise<PaperDescription> {
    return this.#show(await this.#dependencies.paperDetails.confirm(this.#entry, identity));
  }

  async #show(entry: SessionEntry): Promise<PaperDescription> {
    if (!this.#isDisposed) this.#page.update(entry);
    // The title may have revealed other readings of the paper, and with them more notes.
    this.#page.sendNotes();
    return this.#describe();
  }

  #indexSoon(): void {
    clearTimeout(this.#indexTimer);
    if (this.#isDisposed) return;
    this.#indexTimer = setTimeout(() => {
      this.#index().catch((error: unknown) => this.#dependencies.log.warn(`A PDF was not indexed: ${String(error)}`));
    }, indexDelayMs);
  }

  /** Makes the paper searchable, unless it has only been viewed. A whole book is not read for one chapter. */
  async #index(): Promise<void> {
    const { paperFiles, paperTexts } = this.#dependencies;
    const link = this.#page.link();
    if (!link.listening || this.#entry.pdf?.isInMyPapers === false) return;
    if (!this.#entry.pdf && chapterOf(this.#reading)) return;
    const file = await paperFiles.find(this.#entry, this.id);
    if (!file) return;
    const isShown = String(file) === String(await this.findFile()) && (await fileVersion(file)) === this.#version;
    const shownAs = isShown ? this.id : undefined;
    await paperTexts.extract(file, (bytes) => link.request("extractText", { bytes, shownAs }));
  }

  #reloadOnChange(uri: vscode.Uri): vscode.Disposable {
    const watcher = watchFile(uri);
    let timer: number | undefined;
    const reloadIfPresent = async (): Promise<void> => {
      if (await mayExist(uri)) await this.reloadIfChanged();
    };
    const schedule = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => void reloadIfPresent(), reloadDelayMs);
    };
    return vscode.Disposable.from(watcher, watcher.onDidChange(schedule), watcher.onDidCreate(schedule), {
      dispose: () => clearTimeout(timer),
    });
  }

  get #sources(): readonly (readonly string[])[] {
    return sourcesOf(this.#entry.session, this.#reading);
  }

  /** A hidden page is discarded, so this waits until it is shown again. */
  readonly #typesetter: Typesetter = async (method, params) => {
    const link = this.#page.link();
    await new Promise<void>((resume) => link.whenReady(Symbol(), resume));
    try {
      return await (link.request(method, params) ?? this.#typesetter(method, params));
    } catch (error) {
      if (link.listening || this.#isDisposed) throw error;
      return this.#typesetter(method, params);
    }
  };

  /** `link` is the address that the user saw: the reading's own, or else the one that its copy states. */
  async downloadAgain(link: string): Promise<void> {
    const file = await this.findFile();
    if (!file) return;
    const sources = this.#sources[0]?.[0] === link ? this.#sources : [[link]];
    const article = { kind: "article", title: this.#reading.title } as const;
    await replaceArticle(this.#paper, file, this.#dependencies.paperFiles, () =>
      withDownloadProgress(link, (options) =>
        downloadReading(article, sources, { ...options, typesetter: this.#typesetter }),
      ),
    );
  }

  cancelDownload(): void {
    this.#download?.abort();
  }

  /** Returns undefined on success or cancellation. */
  async download(acceptsPage = false): Promise<DownloadFailure | undefined> {
    if (this.#sources.length === 0) {
      const said = vscode.l10n.t("The session has no link for “{0}”. Choose a PDF instead.", this.#reading.title);
      return { said, remedy: "choose" };
    }
    this.#download?.abort();
    const download = (this.#download = new AbortController());
    try {
      const bytes = await downloadReading(this.#reading, this.#sources, {
        ...editorNetwork(),
        acceptsPage,
        signal: download.signal,
        progress: (got, all) => this.#page.link().notify("downloadProgress", { reading: this.id, got, all }),
        onFailure: (error) => this.#dependencies.log.info(describeCauses(error)),
        typesetter: this.#typesetter,
      });
      await this.#dependencies.paperFiles.storeDownload(this.#entry, this.id, bytes);
      return undefined;
    } catch (error) {
      return download.signal.aborted
        ? undefined
        : describeDownloadError(error, isArticle(this.#reading.kind) ? "article" : "paper");
    } finally {
      if (this.#download === download) this.#download = undefined;
    }
  }
}

/** Users may attach a web page or a text file, which the PDF viewer cannot show. */
export async function isOtherFile(file: vscode.Uri): Promise<boolean> {
  if (/\.pdf$/i.test(file.path)) return false;
  return vscode.workspace.fs.readFile(file).then(
    (bytes) => !isPdf(bytes),
    () => false,
  );
}
