// Loads the built-in seasons and the workspace's sessions/<season>/*.md, including unsaved edits. Loads on first use,
// and caches the result until a file or an open document changes.
import * as vscode from "vscode";
import { detailsFile, ignoredFolders, isMembersOnly, membersOnlyFolder } from "#reading/publishing/audience";
import { getOrInsert } from "#base/maps";
import { isExercise } from "#simulations/exercises";
import { describeSaveError } from "#base/save-error";
import { isJournal } from "#programs/writer/journal";
import { finishInterruptedIn } from "../platform/editor-file";
import { listEntries, listFolder, readText } from "../platform/files";
import { reportEncoding } from "../platform/report-encoding";
import { decodeText } from "#reading/decode-text";
import { isQuestionFile, questionsFolder } from "#reading/meeting/question-files";
import { isRemarksFile, remarksFolder } from "#reading/session/remarks-file";
import { guideFileName } from "#reading/session/guide-folder";
import { type PreparsedLookup, preparsedLookup, preparsedPath } from "#reading/session/preparsed";
import type { ParsedSeason } from "#reading/season/read-season";
import type { Season, Session } from "#reading/model/session";
import { isSessionFile, type SessionFile } from "#reading/session/session-file";
import { ignoring } from "#programs/wire/failures";
import { affectsLabList, labsFolder, type UserLabs } from "./simulations/user-labs";
import { paperSeason } from "./papers/paper-seasons";
import type { StandalonePaper, StandalonePapers } from "./papers/standalone-papers";
import type { LabIndex } from "./simulations/known-labs";
import { type SeasonContext, seasonEntry } from "./season-entry";
import { builtInSeasons } from "./built-in-sessions";
import {
  allSessions,
  type Catalogue,
  findSession,
  type SessionOrigin,
  type SeasonEntry,
  type SessionEntry,
  withFormerNames,
} from "./catalogue";
import { IdeaLibrary } from "./ideas";
import { awaitLatest } from "../platform/latest-only";
import { migrateUri } from "#programs/migrations/session-uris";
import { mayBeSession } from "./session-path";
import { lazy } from "../platform/lazy";
import { watchInWorkspace } from "../platform/watch-file";
import type { NoteFolders } from "./note-folders";
import { hashText } from "#reading/hash";

const debounceMs = 150;

export class SessionLibrary implements vscode.Disposable {
  readonly #loaded = new vscode.EventEmitter<Catalogue>();
  readonly #changed = new vscode.EventEmitter<Catalogue>();
  /** Fires after the first load, and after each reload that finds a change. */
  readonly onDidRead = this.#loaded.event;
  /** Like `onDidRead`, but does not fire for the first load. */
  readonly onDidChange = this.#changed.event;
  readonly #ignoredFileRead = new vscode.EventEmitter<{ readonly uri: vscode.Uri; readonly source: string }>();
  /** Fires for each file of a members-only folder, at every load. Git ignores these, so they have no other backup. */
  readonly onDidReadIgnoredFile = this.#ignoredFileRead.event;
  readonly #subscriptions: vscode.Disposable[] = [this.#loaded, this.#changed, this.#ignoredFileRead];
  readonly ideas = new IdeaLibrary(this);
  #latestLoad: Promise<Snapshot> | undefined;
  /** The last published snapshot. It is reused if a reload finds no change, so that derived data stays valid. */
  #published: Snapshot | undefined;
  /** The seasons of folders that are not open. They are loaded on demand, and again after each refresh. */
  #otherGroups: Promise<Catalogue> | undefined;
  #otherSeasons: Seasons["byInput"] = new Map();
  readonly #removedSessions = new Map<string, SessionEntry | undefined>();
  #timer: number | undefined;
  /**
   * Caches built-in files, which need a server request on the web. Only an edit in this window invalidates an entry.
   */
  readonly #builtInTexts = new Map<string, Promise<string>>();

  constructor(
    readonly extensionUri: vscode.Uri,
    readonly log: vscode.LogOutputChannel,
    readonly userLabs: UserLabs,
    readonly standalonePapers: StandalonePapers,
    readonly noteFolders: NoteFolders,
  ) {}

  get known(): LabIndex {
    return this.userLabs.known;
  }

  async catalogue(): Promise<Catalogue> {
    return (await this.#snapshot()).seasons.catalogue;
  }

  /** Returns the catalogue, followed by My papers as a season. */
  async annotatable(): Promise<Catalogue> {
    return (await this.#snapshot()).annotatable;
  }

  /** Returns the entries of My papers. */
  async standalone(): Promise<readonly SessionEntry[]> {
    return allSessions((await this.annotatable()).filter(({ origin }) => origin === "pdf"));
  }

  /** Returns the annotatable sessions and the PDFs that have only been viewed. */
  async openable(): Promise<readonly SessionEntry[]> {
    return allSessions((await this.#snapshot()).openable);
  }

  /** Whether a session is one of the catalogue's or of My papers, as they were last loaded. */
  isAnnotatable(uri: string): boolean {
    return this.#published?.annotatable.some(({ sessions }) => sessions.some((entry) => entry.uri === uri)) === true;
  }

  /** Returns the openable sessions, and then those of folders that are not open, which may be on the same papers. */
  async everywhere(): Promise<readonly SessionEntry[]> {
    const here = await this.openable();
    return [...here, ...allSessions(await (this.#otherGroups ??= this.#readOtherGroups()))];
  }

  async session(name: string, origin?: SessionEntry): Promise<SessionEntry | undefined> {
    return findSession((await this.#snapshot()).openable, migrateUri(name, this.extensionUri.toString()), origin);
  }

  /** Returns an entry for a session of which only the notes remain, in the folder `name` of a notes root. */
  async removedSession(session: Session, root: vscode.Uri, name: string): Promise<SessionEntry | undefined> {
    const context = { ...(await this.#snapshot()).seasons.context, guides: [] };
    const folder = vscode.Uri.joinPath(root, name).with({ scheme: "idsrg-removed" }).toString();
    return getOrInsert(this.#removedSessions, JSON.stringify([folder, session]), () => {
      const parsed = context.typesetting.readSeason(undefined, name, [], context.labIndex);
      const uriOf = (): string => `${folder}/${hashText(JSON.stringify(session))}`;
      const location = { folder, name, origin: "workspace", uriOf } as const;
      const [entry] = seasonEntry({ ...parsed, sessions: [{ session, problems: [] }] }, location, context).sessions;
      return entry && { ...entry, removed: { root: root.toString() } };
    });
  }

  /** Reloads all seasons. */
  async refresh(): Promise<void> {
    if (this.#latestLoad === undefined) this.#watch();
    this.#otherGroups = undefined;
    await this.#publish(this.#readSeasons().then((seasons) => this.#withPapers(seasons)));
  }

  /** Catches up with the lists of standalone papers, which are in memory. Reads no session. */
  async refreshPapers(): Promise<void> {
    const before = this.#latestLoad;
    await (before ? this.#publish(before.then(({ seasons }) => this.#withPapers(seasons))) : this.refresh());
  }

  async #snapshot(): Promise<Snapshot> {
    if (this.#latestLoad === undefined) await this.refresh();
    const snapshot = await awaitLatest(() => this.#latestLoad);
    if (!snapshot) throw new Error("The library has not been loaded.");
    return snapshot;
  }

  async #publish(reading: Promise<Snapshot>): Promise<void> {
    this.#latestLoad = reading;
    const snapshot = await reading;
    // A superseded load fires no event. The newer load compares against the last published snapshot, so no change is
    // lost.
    if (this.#latestLoad !== reading || this.#published === snapshot) return;
    const first = this.#published === undefined;
    this.#published = snapshot;
    const { catalogue } = snapshot.seasons;
    this.#loaded.fire(catalogue);
    if (!first) this.#changed.fire(catalogue);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    for (const disposable of this.#subscriptions) disposable.dispose();
  }

  #watch(): void {
    const onDocumentEvent = ({ uri }: vscode.TextDocument): void => {
      this.#builtInTexts.delete(uri.toString());
      if (mayBeSession(uri)) this.#scheduleRefresh();
    };
    const soon = (): void => this.#scheduleRefresh();
    this.#subscriptions.push(
      watchInWorkspace("sessions", soon),
      watchInWorkspace(labsFolder, (uri) => {
        if (affectsLabList(uri)) soon();
      }),
      vscode.workspace.onDidChangeWorkspaceFolders(soon),
      vscode.workspace.onDidChangeConfiguration((event) => event.affectsConfiguration("idsrg.notes") && soon()),
      vscode.workspace.onDidChangeTextDocument(({ document }) => onDocumentEvent(document)),
      vscode.workspace.onDidCloseTextDocument(onDocumentEvent),
      // Observe this window's file operations directly, because a watcher can miss changes in a newly created folder.
      vscode.workspace.onDidSaveTextDocument(onDocumentEvent),
      // No watcher covers the simulations in the personal folder.
      vscode.workspace.onDidSaveTextDocument(({ uri }) => affectsLabList(uri) && soon()),
      vscode.workspace.onDidCreateFiles(soon),
      vscode.workspace.onDidDeleteFiles(soon),
      vscode.workspace.onDidRenameFiles(soon),
      vscode.window.onDidChangeWindowState(({ focused }) => {
        if (focused) this.#scheduleRefresh();
      }),
    );
  }

  #scheduleRefresh(): void {
    clearTimeout(this.#timer);
    const refresh = (): void => void this.refresh().catch(ignoring("the next request for a session reports it"));
    this.#timer = setTimeout(refresh, debounceMs);
  }

  async #readSeasons(): Promise<Seasons> {
    // Load the parsers in parallel with the files.
    const [sources, labIndex, typesetting, preparsedText] = await Promise.all([
      this.#allSources(),
      this.userLabs.read(),
      lazy.typesetting(),
      this.#readPreparsed(),
    ]);
    // The cache key includes the workspace's simulations, because sessions' links are validated against them.
    const texts = sources.map(({ folder, season, files }) =>
      JSON.stringify([labIndex.workspace, folder.uri.toString(), season, files]),
    );
    let published = this.#published?.seasons;
    if (published && texts.join() === [...published.byInput.keys()].join()) return published;
    // Reuse unchanged seasons, so that editing a session reparses only its own season. Those that lend come first.
    const entries: SeasonEntry[] = [];
    const guides: Season[] = [];
    const context = { guides, labIndex, typesetting };
    const preparsed = preparsedFor(labIndex, preparsedText);
    const lenders = texts.filter((_, at) => lendsGuides(sources[at])).join();
    if (lenders !== published?.lenders) published = undefined;
    for (const source of [...sources.filter(lendsGuides), ...sources.filter((each) => !lendsGuides(each))]) {
      const at = sources.indexOf(source);
      const isBuiltIn = source.folder.origin === "built-in";
      const unchanged = (isBuiltIn ? this.#published?.seasons : published)?.byInput.get(texts[at] ?? "");
      const entry = unchanged ?? entryOf(source, parse(source, context, isBuiltIn ? preparsed : undefined), context);
      entries[at] = entry;
      if (lendsGuides(source)) guides.push(entry.season);
    }
    const byInput = new Map(entries.map((entry, at) => [texts[at] ?? "", entry]));
    return { catalogue: withFormerNames(entries), byInput, lenders, context };
  }

  async #withPapers(seasons: Seasons): Promise<Snapshot> {
    const papers = await this.standalonePapers.seasons();
    const published = this.#published;
    if (published?.seasons === seasons && areSamePapers(published.papers.flat(), papers.flat())) return published;
    const all = papers.map((some, rank) => paperSeason(some, rank, seasons.context));
    const mine = all.map((season) => ({ ...season, sessions: season.sessions.filter(({ pdf }) => pdf?.isInMyPapers) }));
    return { seasons, papers, annotatable: [...seasons.catalogue, ...mine], openable: [...seasons.catalogue, ...all] };
  }

  async #readOtherGroups(): Promise<Catalogue> {
    const sources = await this.#sourcesIn(await seasonFoldersIn(this.noteFolders.otherGroups));
    const context = { guides: [], typesetting: await lazy.typesetting(), labIndex: this.known };
    this.#otherSeasons = new Map(
      sources.map((source) => {
        const text = JSON.stringify([source.folder.uri.toString(), source.season, source.files]);
        return [text, this.#otherSeasons.get(text) ?? entryOf(source, parse(source, context), context)];
      }),
    );
    return withFormerNames([...this.#otherSeasons.values()]);
  }

  async #allSources(): Promise<readonly SeasonSource[]> {
    return (await Promise.all([this.#sourcesIn(builtInFolders(this.extensionUri)), this.#ownSources()])).flat();
  }

  async #ownSources(): Promise<readonly SeasonSource[]> {
    const workspace = (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri);
    const seasons = await this.#sourcesIn(await seasonFoldersIn(workspace));
    await this.noteFolders.survey(seasons.map(({ folder }) => folder.uri));
    return seasons;
  }

  async #sourcesIn(folders: readonly SeasonFolder[]): Promise<readonly SeasonSource[]> {
    const sources = await Promise.all(folders.map((folder) => this.#sources(folder)));
    return sources.filter((source) => source !== undefined);
  }

  async #sources(folder: SeasonFolder): Promise<SeasonSource | undefined> {
    // The editor keeps documents for a while after their tabs close, and a saved one may be older than its file.
    const unsaved = vscode.workspace.textDocuments.filter(({ isDirty }) => isDirty);
    const open = new Map(unsaved.map((document) => [document.uri.toString(), document]));
    const readFile = async (name: string): Promise<string | undefined> => {
      const uri = vscode.Uri.joinPath(folder.uri, name);
      try {
        return (
          open.get(uri.toString())?.getText() ??
          (await (folder.origin === "built-in" ? this.#readBuiltIn(uri) : readWorkspaceFile(uri)))
        );
      } catch (error) {
        this.log.warn(`${uri.toString(true)} could not be read: ${String(error)}`);
        return undefined;
      }
    };
    const season = folder.hasSeason ? await readFile("season.md") : undefined;
    const all = await Promise.all(
      folder.names.map(async (fileName) => ({ fileName, source: await readFile(fileName) })),
    );
    const files = all.flatMap(({ fileName, source }) =>
      source !== undefined &&
      (isMembersOnly(fileName) ||
        isQuestionFile({ fileName }) ||
        isRemarksFile({ fileName }) ||
        isSessionFile(fileName, source, folder.hasSeason))
        ? [{ fileName, source }]
        : [],
    );
    for (const { fileName, source } of files)
      if (isMembersOnly(fileName) && !open.has(String(vscode.Uri.joinPath(folder.uri, fileName))))
        this.#ignoredFileRead.fire({ uri: vscode.Uri.joinPath(folder.uri, fileName), source });
    const isEmpty = season === undefined && files.every((file) => isRemarksFile(file) || isMembersOnly(file.fileName));
    return isEmpty ? undefined : { folder, season, files };
  }

  #readPreparsed(): Promise<string | undefined> {
    return this.#readBuiltIn(vscode.Uri.joinPath(this.extensionUri, preparsedPath)).catch(
      ignoring("the sessions can be parsed from their source"),
    );
  }

  #readBuiltIn(uri: vscode.Uri): Promise<string> {
    const name = uri.toString();
    const reading = getOrInsert(this.#builtInTexts, name, () => readText(uri));
    reading.catch(() => this.#builtInTexts.delete(name));
    return reading;
  }
}

async function readWorkspaceFile(uri: vscode.Uri): Promise<string> {
  const bytes = await vscode.workspace.fs.readFile(uri);
  reportEncoding(uri, bytes);
  return decodeText(bytes);
}

/** The build knew no workspace, so a guide that names an exercise is parsed again once that has been started. */
function preparsedFor({ workspace }: LabIndex, text: string | undefined): PreparsedLookup {
  const lookup = preparsedLookup(text);
  const started = workspace.filter(({ id }) => isExercise(id));
  return (file) => (started.some(({ id }) => file.source.includes(id)) ? undefined : lookup(file));
}

const lendsGuides = (source: SeasonSource | undefined): boolean =>
  source?.folder.origin === "built-in" || source?.files.some(({ fileName }) => fileName === guideFileName) === true;

function parse(
  source: SeasonSource,
  { typesetting, labIndex }: SeasonContext,
  preparsed?: PreparsedLookup,
): ParsedSeason {
  const { season, folder, files } = source;
  return typesetting.readSeason(season, folder.name, files, labIndex, preparsed, folder.origin === "built-in");
}

function entryOf({ folder }: SeasonSource, parsed: ParsedSeason, context: SeasonContext): SeasonEntry {
  const { uri, name, origin } = folder;
  const uriOf = (fileName: string): string => vscode.Uri.joinPath(uri, fileName).toString();
  return seasonEntry(parsed, { folder: uri.toString(), name, origin, uriOf }, context);
}

const areSamePapers = (one: readonly StandalonePaper[], other: readonly StandalonePaper[]): boolean =>
  one.length === other.length &&
  one.every(({ session }, at) => session === other[at]?.session) &&
  one.every(({ pdf }, at) => JSON.stringify(pdf) === JSON.stringify(other[at]?.pdf));

/** The built-in seasons and the workspace's. */
interface Seasons {
  readonly catalogue: Catalogue;
  /** Keyed by each season's complete input, so that a reload can detect what changed. */
  readonly byInput: ReadonlyMap<string, SeasonEntry>;
  /** The input of the seasons that lend guides. When it changes, every other season has to borrow again. */
  readonly lenders: string;
  readonly context: SeasonContext;
}

interface Snapshot {
  readonly seasons: Seasons;
  readonly papers: readonly (readonly StandalonePaper[])[];
  readonly annotatable: Catalogue;
  readonly openable: Catalogue;
}

interface SeasonFolder {
  readonly uri: vscode.Uri;
  readonly name: string;
  readonly origin: SessionOrigin;
  readonly names: readonly string[];
  readonly hasSeason: boolean;
}

interface SeasonSource {
  readonly folder: SeasonFolder;
  readonly season: string | undefined;
  readonly files: readonly SessionFile[];
}

function builtInFolders(extensionUri: vscode.Uri): readonly SeasonFolder[] {
  return builtInSeasons.map(({ folder, sessions, remarks = [] }) => ({
    uri: vscode.Uri.joinPath(extensionUri, "sessions", folder),
    name: folder,
    origin: "built-in",
    names: [...sessions, ...remarks.map((name) => `${remarksFolder}/${name}`)],
    hasSeason: true,
  }));
}

async function seasonFoldersIn(projects: readonly vscode.Uri[]): Promise<readonly SeasonFolder[]> {
  const roots = projects.map((uri) => vscode.Uri.joinPath(uri, "sessions"));
  const folders = await Promise.all(
    roots.map(async (root) =>
      (await listEntries(root))
        .filter(([, type]) => (type & vscode.FileType.Directory) !== 0)
        .map(([name]) => ({ name, uri: vscode.Uri.joinPath(root, name) })),
    ),
  );
  return Promise.all(
    folders.flat().map(async ({ name, uri }) => {
      const entries = await listFiles(uri);
      const inner = [
        ...[questionsFolder, remarksFolder].filter((each) => entries.includes(each)).map((each) => `${each}/`),
        ...(entries.includes(membersOnlyFolder) ? ignoredFolders : []),
      ];
      const nested = await Promise.all(
        inner.map(async (path) =>
          (await listFiles(vscode.Uri.joinPath(uri, path.slice(0, -1)))).map((file) => path + file),
        ),
      );
      const names = [...entries, ...nested.flat()].filter((file) => /\.md$/i.test(file) || file === detailsFile);
      const hasSeason = names.includes("season.md");
      const sessions = names.filter((file) => file !== "season.md").toSorted();
      return { uri, name, origin: "workspace" as const, names: sessions, hasSeason };
    }),
  );
}

/** Completes a change that was cut short, as one can be when the window reloads during an import. */
async function listFiles(folder: vscode.Uri): Promise<readonly string[]> {
  const names = await listFolder(folder);
  if (!names.some(isJournal) || !vscode.workspace.isTrusted) return names;
  await finishInterruptedIn(folder).catch(
    (error: unknown) => void vscode.window.showErrorMessage(describeSaveError(error, folder.fsPath, "season")),
  );
  return listFolder(folder);
}
