// Opens papers. Each is shown in its session's page, and a PDF that belongs to no session gets a session of its own.
import * as vscode from "vscode";
import { isSummary, type Note } from "#reading/model/note";
import { pathReadings } from "#reading/path/steps";
import { isRecording, isText } from "#reading/model/reading-kind";
import type { PaperIdentity } from "#reading/papers/identity/identity";
import { mainReadings } from "#reading/path/steps";
import { ignoring } from "#programs/wire/failures";
import type { PaperRequest } from "#programs/wire/paper";
import { topOfPage } from "#programs/wire/paper-viewport";
import type { PaperTarget } from "#programs/wire/paper-target";
import { Queue } from "#programs/wire/queue";
import { errorMessage } from "#base/errors";
import type { SessionEntry } from "../../library/catalogue";
import { currentEntry } from "../../library/papers/my-papers";
import { isLinkable, type PaperFiles } from "../../library/papers/paper-files";
import { fingerprintsOf, hasFingerprint } from "../../library/papers/fingerprint";
import { readPaperFile } from "../../library/papers/read-files";
import { homeOf, type SessionReading } from "../../library/papers/same-paper";
import type { Drafts } from "../../notes/drafts";
import type { NoteStore } from "../../notes/note-store";
import { baseName, mayExist } from "../../platform/files";
import { showMessageInPanel } from "../../platform/message-panel";
import { openExternal } from "../../platform/open-external";
import { viewTypes } from "../../platform/view-types";
import { watchFile } from "../../platform/watch-file";
import type { ReaderPanels } from "../session/reader-panels";
import { offerToBeDefaultViewer } from "./default-viewer";
import { isOtherFile } from "./served-paper";
import type { CoreServices } from "../../library/core";

interface Dependencies extends Pick<CoreServices, "context" | "library" | "progress" | "resources"> {
  readonly drafts: Pick<Drafts, "all">;
  readonly notes: Pick<NoteStore, "prepare" | "updateDetails">;
  readonly paperFiles: PaperFiles;
}

export class PaperPanels {
  readonly #services: Dependencies;
  readonly #sessions: () => ReaderPanels;
  /** Files are looked up one at a time, so that two with the same name get different ids. */
  readonly #lookupQueue = new Queue();
  /** The URIs of the files that are to join My papers as soon as they have opened. */
  readonly #requested = new Set<string>();

  constructor(services: Dependencies, sessions: () => ReaderPanels) {
    this.#services = services;
    this.#sessions = sessions;
  }

  /**
   * Opens a reading, optionally at a location such as "§2.3" or at a note. Readings that are not texts open in the
   * browser.
   */
  async open(entry: SessionEntry, id: string, at: Omit<PaperRequest, "reading"> = {}): Promise<void> {
    const reading = entry.session.readings.find((each) => each.id === id);
    if (reading === undefined) throw new Error(vscode.l10n.t("Reading “{0}” not found in this session.", id));
    const file = await this.#services.paperFiles.find(entry, id);
    if (file !== undefined && (await isOtherFile(file))) {
      await vscode.commands.executeCommand("vscode.open", file);
      return;
    }
    const takesNotes = isRecording(reading.kind) && pathReadings(entry.session).includes(reading);
    if (!isText(reading.kind) && !takesNotes && file === undefined) {
      if (reading.link === undefined)
        throw new Error(vscode.l10n.t("The session has no link for “{0}”. Attach a PDF instead.", reading.title));
      return openExternal(reading.link);
    }
    const shown = this.#sessions().inOpenTab({ entry, reading: id });
    this.#sessions().open(shown.entry, {
      navigation: { method: "showPaper", params: { ...at, reading: shown.reading } },
    });
  }

  /**
   * Opens the PDF of a guide's paper, or of the paper that a note is on, if the reader has it. Otherwise opens the
   * session's own text.
   */
  async reveal(entry: SessionEntry, note?: Note): Promise<void> {
    for (const reading of papersBehind(entry, note)) {
      const file = await this.#services.paperFiles.find(entry, reading);
      if (entry.origin === "pdf" || (file && (await mayExist(file)) && !(await isOtherFile(file))))
        return this.open(entry, reading, note && { note: note.id });
    }
    this.#sessions().open(entry, note && { navigation: { method: "showNote", params: { id: note.id } } });
  }

  /** Records a PDF as viewed, without opening it. Rejects if the file is no PDF. */
  async recognise(file: vscode.Uri, identity: PaperIdentity): Promise<void> {
    const { library } = this.#services;
    const { pdf } = (await this.#lookupQueue.run(() => this.#readingOf(file))).entry;
    if (pdf && (await library.standalonePapers.identify(pdf, identity))) await library.refreshPapers();
  }

  /** Follows a link. A link that names no session refers to `origin`. */
  async follow({ reading, session, place, note }: PaperTarget, origin?: SessionEntry): Promise<void> {
    const entry = session === undefined ? origin : await this.#services.library.session(session, origin);
    if (entry === undefined) throw new Error(vscode.l10n.t("Session “{0}” not found.", session ?? ""));
    await this.open(entry, reading, { place, note });
  }

  /**
   * Shows any PDF in a custom editor: as the reading that it belongs to, or else as a standalone paper. Never rejects,
   * because the editor would replace the reason with "an unexpected error".
   */
  async showFile(link: vscode.Uri, panel: vscode.WebviewPanel): Promise<void> {
    const file = link.fragment ? link.with({ fragment: "" }) : link;
    let isClosed = false;
    panel.onDidDispose(() => (isClosed = true));
    const found = await this.#lookupQueue.run(() => this.#readingOf(file)).catch(errorMessage);
    if (isClosed) return;
    if (typeof found === "string") return this.#showProblem(file, panel, found);
    // A requested file must first join My papers, for which its page has to read it.
    const isRequested = this.#requested.has(file.toString());
    const session = isRequested ? undefined : await this.#openSessionShowing(file, found, panel.viewColumn);
    if (isClosed) return;
    const { entry, reading } = session ?? found;
    const page = Number(/(?:^|&)page=(\d{1,6})/.exec(link.fragment)?.[1]) || undefined;
    if (page) this.#services.progress.reachedInPaper(entry.uri, reading, topOfPage(page));
    const navigation = { method: "showPaper", params: { reading, page } } as const;
    if (session) {
      // The editor goes on using the panel until this method has returned.
      setTimeout(() => {
        panel.dispose();
        this.#sessions().open(entry, { navigation });
      }, 0);
      return;
    }
    const reader = this.#sessions().adopt(panel, entry, { reading, file });
    if (page) reader.navigate(navigation, false);
    offerToBeDefaultViewer(this.#services.context.globalState).catch(
      (error: unknown) => void vscode.window.showErrorMessage(errorMessage(error)),
    );
  }

  /** Returns the reading of a session that is open in this editor group, and can take the place of a file's tab. */
  async #openSessionShowing(
    file: vscode.Uri,
    paper: SessionReading,
    column: vscode.ViewColumn | undefined,
  ): Promise<SessionReading | undefined> {
    const session = this.#sessions().inSessionTab(paper, column);
    if (!session || !(await this.#shows(session, file))) return undefined;
    if (session.entry.uri === paper.entry.uri) return session;
    if (await this.#hidesDrafts(session, paper)) return undefined;
    // A changed file may hold another paper.
    return (await this.#services.paperFiles.hasChanged(paper)) ? undefined : session;
  }

  /** Whether a file has unfinished notes that a session's page would not show. */
  async #hidesDrafts(session: SessionReading, paper: SessionReading): Promise<boolean> {
    if (session.entry.uri === paper.entry.uri) return false;
    return (await this.#services.drafts.all()).some((draft) => draft.session === paper.entry.uri);
  }

  /**
   * Opens a PDF as its paper's only tab, and adds it to My papers once it has proved readable. If the file is already
   * known as a session's paper, that is the session's tab.
   */
  async openAndAdd(file: vscode.Uri): Promise<void> {
    this.#requested.add(file.toString());
    const identified = await this.#identifiedEntry(file);
    if (identified) {
      await this.addIfRequested(identified, file);
      if (await this.keepOneTab(identified, file, { mayOpenSession: true })) return;
    }
    await vscode.commands.executeCommand("vscode.openWith", file, viewTypes.paper, { preview: false });
  }

  /** Returns the entry of a file whose page will not report its title: a session's paper, or one that is open. */
  async #identifiedEntry(file: vscode.Uri): Promise<SessionEntry | undefined> {
    const shown = this.#sessions().panelsOn(file)[0]?.entry;
    if (shown?.pdf?.details?.authors) return shown;
    const { library, paperFiles } = this.#services;
    // The tab reports a file that cannot be read.
    const fingerprints = await fingerprintsOf(file).catch(ignoring("the viewer reports an unreadable PDF"));
    const known = fingerprints && (await paperFiles.readingOf(file, fingerprints, await library.openable()));
    return known && known.entry.origin !== "pdf" ? known.entry : undefined;
  }

  /** Call this when a file has opened as `entry`. A failure is shown, and leaves the PDF readable. */
  async addIfRequested(entry: SessionEntry, file: vscode.Uri | undefined): Promise<void> {
    if (!file || !this.#requested.has(file.toString())) return;
    await this.#services.notes
      .prepare(entry)
      .catch((error: unknown) => void vscode.window.showErrorMessage(errorMessage(error)));
  }

  /**
   * Call this once a file's title is known. Returns whether a session's tab has replaced the file's. By default no
   * session is opened for that, because the user may have begun to read.
   */
  async keepOneTab(
    entry: SessionEntry,
    file: vscode.Uri | undefined,
    { mayOpenSession = false } = {},
  ): Promise<boolean> {
    if (!file) return false;
    const isRequested = this.#requested.delete(file.toString());
    const [tab, secondView] = this.#sessions().panelsOn(file);
    if (!isRequested && (!tab?.panel.active || secondView)) return false;
    const paper = entry.origin === "pdf" ? { entry, reading: entry.session.id } : await this.#readingOf(file);
    const home = await (mayOpenSession
      ? this.#sessionReading(file, paper)
      : this.#openSessionShowing(file, paper, tab?.panel.viewColumn));
    if (home) this.#sessions().moveToSession(file, home);
    else if (isRequested) this.#sessions().keepOnly(file, entry);
    return home !== undefined;
  }

  /** Returns the session's reading that would show this PDF, if there is one. */
  async #sessionReading(file: vscode.Uri, paper: SessionReading): Promise<SessionReading | undefined> {
    const home = homeOf(paper, await this.#services.library.openable());
    if (home.entry.origin === "pdf" || (await this.#hidesDrafts(home, paper))) return undefined;
    return (await this.#shows(home, file)) ? home : undefined;
  }

  /** Whether a reading's PDF is this file or a copy of it. A commit's version keeps its own tab. */
  async #shows({ entry, reading }: SessionReading, file: vscode.Uri): Promise<boolean> {
    const shown = await this.#services.paperFiles.find(entry, reading);
    if (String(shown) === String(file)) return true;
    if (!shown || !isLinkable(file)) return false;
    const [fingerprint] = await fingerprintsOf(file);
    return fingerprint !== undefined && hasFingerprint(shown, fingerprint);
  }

  /** Tries again when the file changes, since the program that writes it may not have finished. */
  #showProblem(file: vscode.Uri, panel: vscode.WebviewPanel, sentence: string): void {
    showMessageInPanel(panel, this.#services.resources, {
      heading: baseName(file),
      sentence,
      command: { name: "workbench.action.reopenWithEditor", title: vscode.l10n.t("Open With…") },
    });
    const watcher = watchFile(file);
    const retry = (): void => {
      watcher.dispose();
      void this.showFile(file, panel);
    };
    watcher.onDidChange(retry);
    watcher.onDidCreate(retry);
    panel.onDidDispose(() => watcher.dispose());
  }

  /** Reopens a file as a standalone paper, after it was found to have replaced a different paper of the same name. */
  async separate(entry: SessionEntry, file: vscode.Uri | undefined): Promise<void> {
    const viewColumn = this.#sessions().panelOf(entry.uri)?.viewColumn;
    if (entry.pdf) await this.#services.library.standalonePapers.unlink(entry.pdf);
    // Disposing of a panel cannot be awaited, and the editor would only reveal a tab that is still closing.
    await vscode.window.tabGroups.close(
      vscode.window.tabGroups.all
        .flatMap(({ tabs }) => tabs)
        .filter(({ input }) => input instanceof vscode.TabInputCustom && input.uri.toString() === file?.toString()),
    );
    this.#sessions().close(entry);
    if (entry.pdf?.isInMyPapers)
      void vscode.window.showInformationMessage(
        vscode.l10n.t(
          "This file no longer holds “{0}”. That paper and its notes are still under My papers.",
          entry.session.title,
        ),
      );
    await vscode.commands.executeCommand("vscode.openWith", file, viewTypes.paper, { viewColumn, preview: false });
  }

  /** Creates files only in the extension's storage. Rejects with a message for the user if the file is no PDF. */
  async #readingOf(opened: vscode.Uri): Promise<SessionReading> {
    const file = (await workingFileOf(opened)) ?? opened;
    const [entries, fingerprints] = await Promise.all([this.#services.library.openable(), fingerprintsOf(file)]);
    const known = await this.#services.paperFiles.readingOf(file, fingerprints, entries);
    if (known) return known;
    const content = await readPaperFile(opened);
    if (content.kind === "problem") throw new Error(content.sentence);
    const paper = await this.#services.library.standalonePapers.view(file, fingerprints);
    const entry = await currentEntry(this.#services.library, paper);
    // A listed paper that had lost its file has just been linked to this one.
    if (entry.pdf?.isInMyPapers)
      await this.#services.notes.updateDetails(entry).catch(ignoring("the next save records the PDF's path"));
    return { entry, reading: paper.id };
  }
}

/** Returns the ids of the readings whose PDF may stand in for the session, or for its note. */
function papersBehind({ origin, session }: SessionEntry, note: Note | undefined): readonly string[] {
  const main = mainReadings(session).map(({ id }) => id);
  if (origin === "pdf") return [session.id];
  if (!note) return origin === "built-in" ? main : [];
  if (note.target.quote) return [];
  if (note.citation) return [note.citation.reading];
  return main.filter((id) => isSummary(note) || note.answers?.startsWith(`read:${id}/`));
}

/** Returns the file of which a read-only URI, such as Git's for a commit, is another edition. */
async function workingFileOf(uri: vscode.Uri): Promise<vscode.Uri | undefined> {
  if (isLinkable(uri)) return undefined;
  const base = vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file("/");
  const file = base.with({ path: uri.path });
  return (await mayExist(file)) ? file : undefined;
}
