// The folders that hold the reader's notes: the personal one (home), those in the workspace, and those of workspaces
// that were open earlier. Notes are read and edited wherever they are. New ones go to the home, unless the reader has
// chosen to share them.
import * as vscode from "vscode";
import * as z from "zod/mini";
import { getOrInsert, uniqueBy } from "#base/maps";
import { hashText } from "#reading/hash";
import { baseName, isWritable, listFolder, parentOf, writableFolders } from "../platform/files";
import { ignoring } from "#programs/wire/failures";
import type { StateKey } from "#programs/wire/stored-keys";
import { builtInSeasons, standaloneSeasonName } from "./built-in-sessions";
import type { SessionEntry } from "./catalogue";
import { homeFolderName } from "#reading/notes/versions";
import { type HomeFolder, parseAuthorName, parseHomeFolder, parseNotesFolder } from "./notes-path";
import type { ListedPaper } from "./papers/paper-list";
import type { StateStore } from "./progress";
import type { NoteAudience } from "#reading/model/note";

/** A folder of notes: a root, which has a subfolder for each season, or one of those subfolders. */
export interface NoteFolder {
  readonly uri: vscode.Uri;
  /** A group may share a folder in the "workspace" or "elsewhere", which is not open in this window. */
  readonly kind: "workspace" | "personal" | "elsewhere";
  /** The name that the reader's own files carry in this folder, or "" for none. */
  readonly member: string;
}

/** New notes go to the first folder, or to the first personal one if they are private. */
export type NoteFolderList = readonly [NoteFolder, ...NoteFolder[]];

/** A root that has been in use, with its workspace folder if that has sessions. Both are URIs. */
const knownRootSchema = z.object({ notes: z.string(), group: z.optional(z.string()), isHome: z.optional(z.boolean()) });
type KnownRoot = z.infer<typeof knownRootSchema>;

/** The reader's choice for a folder. The name outlasts the sharing, because it identifies their files. */
const choiceSchema = z.object({ isShared: z.boolean(), member: z.string() });
type SharingChoice = z.infer<typeof choiceSchema>;

/** `isShared` covers the notes on the folder's own sessions, and on the built-in seasons in `guides`. */
export interface Sharing extends SharingChoice {
  readonly guides: readonly string[];
}

interface FolderSurvey {
  readonly folder: vscode.Uri;
  readonly hasSessions: boolean;
  /** The built-in seasons, and that of standalone papers, on which the folder holds notes. */
  readonly seasons: readonly string[];
}

export class NoteFolders implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when the folders of any session may have changed. */
  readonly onDidChange = this.#changed.event;
  /** The folder in the extension's storage. It is always searched for notes, and is the last resort for new ones. */
  readonly #storage: NoteFolder;
  readonly #state: StateStore;
  readonly #subscriptions: vscode.Disposable;
  #surveys: readonly FolderSurvey[] = [];
  /** Everything besides the settings that determined `#lists`. */
  #inputs = "";
  #usedRoots: ReadonlySet<string> | undefined;
  #groups: ReadonlySet<string> | undefined;
  readonly #places = new Map<string, vscode.Uri>();
  readonly #lists = new Map<string, NoteFolderList>();
  #listsByEntry = new WeakMap<SessionEntry, NoteFolderList>();

  constructor(globalStorage: vscode.Uri, globalState: StateStore) {
    this.#storage = personal(vscode.Uri.joinPath(globalStorage, "notes"));
    this.#state = globalState;
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      vscode.workspace.onDidChangeConfiguration((event) => event.affectsConfiguration("idsrg.notes") && this.#reset()),
    );
  }

  /** In a browser, which has no home directory, this is in the extension's storage. */
  get home(): vscode.Uri {
    const { path } = homeSetting();
    return path === undefined ? this.#storage.uri : vscode.Uri.file(path);
  }

  /** The present personal folder and the former ones, except any that is also a group's notes folder. */
  get homes(): readonly vscode.Uri[] {
    const former = this.#known.flatMap(({ notes, isHome }) => (isHome ? vscode.Uri.parse(notes) : []));
    const shared = new Set(this.#known.flatMap(({ notes, group }) => (group === undefined ? [] : notes)));
    return uniqueBy([this.home, ...former], String).filter((home) => !shared.has(String(home)));
  }

  /** The folders with sessions that are not open in this window. */
  get otherGroups(): readonly vscode.Uri[] {
    return [...new Set(this.#known.flatMap(({ group }) => group ?? []))]
      .filter((group) => !writableFolders().some((folder) => folder.toString() === group))
      .map((group) => vscode.Uri.parse(group));
  }

  /** The workspace folders that have sessions or notes. */
  get readingFolders(): readonly vscode.Uri[] {
    return this.#surveys.filter(isInUse).map(({ folder }) => folder);
  }

  /** The URIs of the roots that hold notes or are meant to. Other workspace folders merely could. */
  get usedRoots(): ReadonlySet<string> {
    const roots = () => [this.home, this.#storage.uri, ...this.readingFolders.map(notesRoot)].map(String);
    return (this.#usedRoots ??= new Set([...roots(), ...this.#known.map(({ notes }) => notes)]));
  }

  /** Whether a folder is another root or a group's, and so is no part of a root that it lies in. */
  isApart(folder: vscode.Uri): boolean {
    this.#groups ??= new Set(this.#known.flatMap(({ group }) => group ?? []));
    return this.usedRoots.has(folder.toString()) || this.#groups.has(folder.toString());
  }

  /** Returns where a season's folder is, which for My papers is wherever its index was last found. */
  placeOf(folder: vscode.Uri): vscode.Uri {
    return this.#places.get(folder.toString()) ?? folder;
  }

  setPlace(folder: vscode.Uri, place: vscode.Uri): void {
    this.#places.set(folder.toString(), place);
  }

  /** Finds out which workspace folders are used for reading, and records their roots for other windows. */
  async survey(seasonFolders: readonly vscode.Uri[]): Promise<void> {
    this.#surveys = await Promise.all(
      writableFolders().map(async (folder) => ({
        folder,
        hasSessions: seasonFolders.some((season) => isSame(vscode.Uri.joinPath(season, "../.."), folder)),
        seasons: await seasonsWithNotes(notesRoot(folder)),
      })),
    );
    const inUse = this.#surveys.filter(isInUse).map(({ folder, hasSessions }) => ({
      notes: notesRoot(folder).toString(),
      group: hasSessions ? folder.toString() : undefined,
    }));
    const current: readonly KnownRoot[] = [{ notes: this.home.toString(), isHome: true }, ...inUse];
    const added = current.filter(
      ({ notes, group, isHome }) =>
        !this.#known.some((known) => known.notes === notes && known.group === group && known.isHome === isHome),
    );
    // Loading does not wait for the write. If it fails or another window overwrites it, the next survey repeats it.
    if (added.length > 0)
      this.#state
        .update(rootsKey(), [...this.#stored, ...added])
        .then(undefined, ignoring("the next survey repeats the write"));
    const choices = this.#surveys.map(({ folder, ...survey }) => [String(folder), survey, this.sharingIn(folder)]);
    const inputs = JSON.stringify([choices, this.#known]);
    if (inputs !== this.#inputs) this.#reset();
    this.#inputs = inputs;
  }

  /** Returns which new notes go into a folder. Only the reader's own choice shares any, and no setting does. */
  sharingIn(folder: vscode.Uri, choice = this.#choiceFor(notesRoot(folder))): Sharing {
    const { seasons = [] } = this.#surveys.find((each) => isSame(each.folder, folder)) ?? {};
    const isShared = choice?.isShared ?? false;
    const guides = isShared ? seasons.filter((season) => season !== standaloneSeasonName) : [];
    return { isShared, member: choice?.member || userName(), guides };
  }

  /** Records the choice in the reader's profile, where it cannot be committed and so made for other members. */
  setSharing(folder: vscode.Uri, choice: SharingChoice): Promise<void> {
    return this.setSharingOfRoot(notesRoot(folder), choice);
  }

  async setSharingOfRoot(root: vscode.Uri, choice: SharingChoice): Promise<void> {
    await this.#state.update(sharingKey(root), choice);
    this.#reset();
  }

  /** The workspace roots that have been in use, and for which the reader has made no choice. */
  get undecidedRoots(): readonly vscode.Uri[] {
    const roots = this.#known.flatMap(({ notes, isHome }) => (isHome ? [] : vscode.Uri.parse(notes)));
    return uniqueBy(roots, String).filter((root) => !this.#choiceFor(root));
  }

  /** Returns the folders that may hold a session's notes. The result keeps its identity until `onDidChange`. */
  foldersOf(entry: SessionEntry): NoteFolderList {
    return getOrInsert(this.#listsByEntry, entry, () => this.#listFor(entry));
  }

  /** Returns who can read a season's folder. Among those that are not open are the reader's former personal folders. */
  audienceOf({ uri, kind }: NoteFolder): NoteAudience {
    if (kind !== "elsewhere") return kind === "personal" ? "personal" : "group";
    const root = parentOf(uri);
    const uses = this.#known.filter(({ notes }) => notes === root.toString());
    const wasHome = baseName(root) === homeFolderName || uses.some(({ isHome }) => isHome);
    return wasHome && uses.every(({ group }) => group === undefined) ? "personal" : "group";
  }

  /** Returns the open folder that takes a session's shared notes. A guide has one only if it is shared. */
  groupFolderOf(entry: SessionEntry): NoteFolder | undefined {
    const folders = this.foldersOf(entry);
    return (entry.origin === "workspace" ? folders : [folders[0]]).find(({ kind }) => kind === "workspace");
  }

  /** Sessions with the same folders share one list. */
  #listFor(entry: SessionEntry): NoteFolderList {
    const { origin, folder, seasonName, formerSeasonName, season, pdf } = entry;
    const key = [folder, seasonName, formerSeasonName, season.uid, pdf?.roots, pdf?.foreignRoots].join("\n");
    return getOrInsert(this.#lists, key, () => {
      if (entry.removed) return this.#foldersOfRemoved(entry.removed.root, seasonName);
      if (origin === "workspace") return this.#groupFolders(entry);
      const first = pdf ? this.rootForPaper(pdf) : this.#rootForGuide(seasonName);
      const roots = [first, personal(this.home), ...this.roots].filter(
        ({ uri }) => !pdf?.foreignRoots.includes(uri.toString()),
      );
      return listOf(
        roots.map((root) => inside(root, seasonName)),
        inside(first, seasonName),
      );
    });
  }

  /** All roots that may hold notes on built-in guides and PDFs, oldest first, which is the same in every window. */
  get roots(): readonly NoteFolder[] {
    const known = this.#known.map(({ notes }) => notes);
    const all = [
      personal(this.home),
      ...writableFolders().map((folder) => this.#shared(notesRoot(folder), "workspace")),
      this.#storage,
      ...known.map((notes) => this.#shared(vscode.Uri.parse(notes), "elsewhere")),
    ];
    const order = [this.#storage.uri.toString(), ...known];
    const age = ({ uri }: NoteFolder): number => [...order, uri.toString()].indexOf(uri.toString());
    return uniqueBy(all, ({ uri }) => uri.toString()).toSorted((one, other) => age(one) - age(other));
  }

  /** Returns the root for a standalone paper's new notes, which are always personal. */
  rootForPaper({ foreignRoots }: Pick<ListedPaper, "foreignRoots">): NoteFolder {
    return foreignRoots.includes(this.home.toString()) ? this.#storage : personal(this.home);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #reset(): void {
    this.#usedRoots = undefined;
    this.#groups = undefined;
    this.#lists.clear();
    this.#listsByEntry = new WeakMap();
    this.#changed.fire();
  }

  #rootForGuide(season: string): NoteFolder {
    const survey = this.#surveys.find(({ folder }) => this.sharingIn(folder).guides.includes(season));
    return survey ? this.#shared(notesRoot(survey.folder), "workspace") : personal(this.home);
  }

  /** A season is in <folder>/sessions/. Its shared notes are in that folder, open or not. */
  #groupFolders({ folder: seasonFolder, seasonName, formerSeasonName, season }: SessionEntry): NoteFolderList {
    const folder = vscode.Uri.joinPath(vscode.Uri.parse(seasonFolder, true), "../..");
    const names = [seasonName, ...(formerSeasonName === undefined ? [] : [formerSeasonName])];
    const isOpen = writableFolders().some((each) => isSame(each, folder));
    const known = isOpen ? undefined : this.#known.findLast(({ group }) => group === folder.toString());
    const root = this.#shared(
      known ? vscode.Uri.parse(known.notes) : notesRoot(folder),
      isOpen ? "workspace" : "elsewhere",
    );
    const shared = isWritable(folder) ? names.map((name) => inside(root, name)) : [];
    // Two groups may both have a "spring". A uid also identifies the season in a clone with another name.
    const groups = [...(season.uid ? [hashText(season.uid).slice(0, 6)] : []), groupNameOf(folder)];
    const own = uniqueBy([personal(this.home), ...this.roots], (each) => each.uri.toString())
      .filter((each) => each.kind !== "workspace")
      .flatMap((each) =>
        groups.flatMap((group) => names.map((name) => inside({ ...each, member: "" }, `${name} (${group})`))),
      );
    const all = this.sharingIn(folder).isShared ? [...shared, ...own] : [...own, ...shared];
    return listOf([...all, ...names.map((name) => inside(this.#storage, name))], this.#storage);
  }

  /** Notes in a group's folder need a personal one to move to. */
  #foldersOfRemoved(rootUri: string, name: string): NoteFolderList {
    const root = this.roots.find(({ uri }) => uri.toString() === rootUri) ?? personal(this.home);
    if (root.kind === "personal") return [inside(root, name)];
    return [inside(root, name), inside(personal(this.home), `${name} (${groupNameOf(parentOf(root.uri))})`)];
  }

  #shared(uri: vscode.Uri, kind: "workspace" | "elsewhere"): NoteFolder {
    return { uri, kind, member: this.#choiceFor(uri)?.member || userName() };
  }

  #choiceFor(root: vscode.Uri): SharingChoice | undefined {
    const { data } = choiceSchema.safeParse(this.#state.get(sharingKey(root)));
    return data && { ...data, member: parseAuthorName(data.member) };
  }

  get #stored(): readonly unknown[] {
    const stored = this.#state.get(rootsKey());
    return Array.isArray(stored) ? stored : [];
  }

  get #known(): readonly KnownRoot[] {
    return this.#stored.flatMap((entry) => knownRootSchema.safeParse(entry).data ?? []);
  }
}

/** The global state is shared by all remote hosts, whose paths mean different things. */
const rootsKey = (): StateKey => `idsrg.noteFolders ${vscode.env.remoteName ?? "local"}`;
const sharingKey = (root: vscode.Uri): StateKey =>
  `idsrg.noteSharing ${vscode.env.remoteName ?? "local"} ${String(root)}`;

const groupNameOf = (folder: vscode.Uri): string => baseName(folder).replaceAll(":", "") || "group";

const personal = (uri: vscode.Uri): NoteFolder => ({ uri, kind: "personal", member: "" });
const inside = (root: NoteFolder, name: string): NoteFolder => ({ ...root, uri: vscode.Uri.joinPath(root.uri, name) });

function listOf(folders: readonly NoteFolder[], ifEmpty: NoteFolder): NoteFolderList {
  const [first = ifEmpty, ...others] = uniqueBy(folders, ({ uri }) => uri.toString());
  return [first, ...others];
}

/** Empty unless the user has set a name. */
export const userName = (): string => parseAuthorName(settings().get("name"));

export const homeSetting = (): HomeFolder =>
  typeof process === "undefined" ? { path: undefined } : parseHomeFolder(settings().get("home"), process);

const isInUse = ({ hasSessions, seasons }: FolderSurvey): boolean => hasSessions || seasons.length > 0;

/** Recognises the files by name, because an unrelated project may have a notes/pdfs of its own. */
export async function seasonsWithNotes(root: vscode.Uri): Promise<readonly string[]> {
  const names = await listFolder(root);
  const found = [...builtInSeasons, { folder: standaloneSeasonName, sessions: [] }]
    .filter(({ folder }) => names.includes(folder))
    .map(async ({ folder, sessions }) => {
      const isOurs = (name: string): boolean =>
        ["papers.json", ...sessions].includes(name) || name.endsWith(".anchors.json");
      return (await listFolder(vscode.Uri.joinPath(root, folder))).some(isOurs) ? [folder] : [];
    });
  return (await Promise.all(found)).flat();
}

const settings = (folder?: vscode.Uri): vscode.WorkspaceConfiguration =>
  vscode.workspace.getConfiguration("idsrg.notes", folder);

const notesRoot = (folder: vscode.Uri): vscode.Uri =>
  vscode.Uri.joinPath(folder, ...parseNotesFolder(settings(folder).get("folder")));

/** Returns the setting that moves the folder of a notes file or index, for error messages. */
export const settingFor = (file: vscode.Uri): string =>
  vscode.workspace.getWorkspaceFolder(file) ? "idsrg.notes.folder" : "idsrg.notes.home";

const isSame = (one: vscode.Uri, other: vscode.Uri): boolean =>
  one.toString().replace(/\/$/, "") === other.toString().replace(/\/$/, "");
