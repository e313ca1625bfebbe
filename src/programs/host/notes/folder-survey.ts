// Finds the notes files in a notes folder by their ids, wherever they are and whatever they are called. The folder may
// be a whole vault, so each file is read once, and the folders are listed again only when a file has gone missing.
import * as vscode from "vscode";
import { addToGroup } from "#base/maps";
import { byOriginality, isNamedAsCopyOf, mayBeCopy, originalName } from "#reading/conflict-copies";
import { mayHoldAnchors } from "#reading/notes/note-copies";
import { stringOrEmpty } from "#base/json";
import { inferFileId } from "#programs/migrations/note-file-id";
import { anchoredNoteIds, parseAnchorsFile } from "#reading/notes/anchors-file";
import { type FileId, fileIdIn, parseFileId } from "#reading/notes/file-identity";
import { mayHaveNotes, noteBlocks, parseNotesFile } from "#reading/notes/notes-file";
import { markdownFor, type NoteFiles, noteFilesFor } from "../library/note-locations";
import { familyOf, type FileCache } from "../platform/file-cache";
import { baseName, contains, filesUnder, isVisibleFolder, parentOf, readText } from "../platform/files";
import { ignoring } from "#programs/wire/failures";
import { Queue } from "#programs/wire/queue";
import { type RecordedPaper, recordedPapers, recordedPdfs } from "#reading/notes/recorded-papers";
import { standaloneSeasonName } from "../library/built-in-sessions";

export interface SurveyedFiles extends NoteFiles {
  readonly id: FileId;
  /** Set if the files record no id, so that it was inferred from the anchors and the folder that they are in. */
  readonly isInferred: boolean;
  /** The conflict copies of the anchors. */
  readonly anchorCopies: readonly vscode.Uri[];
  /** Set if only the anchors exist. */
  readonly isMissing: boolean;
}

/** A notes file as it describes itself, whether or not its session exists. */
export interface DescribedFiles extends NoteFiles {
  readonly root: vscode.Uri;
  readonly id: FileId;
  readonly papers: readonly RecordedPaper[];
  /** The fingerprints of the PDFs that its notes are on. */
  readonly pdfs: readonly string[];
}

export interface NoteHolder {
  readonly file: vscode.Uri;
  readonly ids: readonly string[];
}

/** A Markdown file or an anchors file. */
interface Sighting {
  readonly uri: vscode.Uri;
  /** The other file of its pair, if that has the same name. It need not exist. */
  readonly sibling: vscode.Uri;
  readonly id: FileId | undefined;
  readonly isInferred: boolean;
  /** A Markdown file is parsed only if it has been parted from its anchors. */
  readonly noteIds: () => readonly string[];
  /** Only anchors record these. */
  readonly papers?: readonly RecordedPaper[];
  readonly pdfs?: readonly string[];
}

interface SurveyOptions {
  readonly files: FileCache;
  readonly isSearched: (folder: vscode.Uri) => boolean;
  /** Whether a folder directly in the root has the name of a season's. */
  readonly isSeasonFolder: (name: string) => boolean;
  /** Receives the keys whose files have changed. */
  readonly onChange: (keys: readonly string[]) => void;
}

const concurrentReads = 32;
/** How long a page waits for a large vault's own files to be read. Whatever they hold is added to the page later. */
const patienceMs = 300;
const impatience = (): Promise<true> => new Promise((resolve) => void setTimeout(() => resolve(true), patienceMs));
const anchorsEnd = ".anchors.json";

/** Is equal for the files of all members on one session. */
export const keyOf = ({ folder, session }: Omit<FileId, "member">): string => `${folder}/${session}`;

const isSurveyed = (name: string): boolean => !name.startsWith(".") && (/\.md$/i.test(name) || mayHoldAnchors(name));
const isAnchors = ({ uri }: Pick<Sighting, "uri">): boolean => mayHoldAnchors(baseName(uri));

export class FolderSurvey {
  readonly #root: vscode.Uri;
  readonly #options: SurveyOptions;
  /** By URI. */
  readonly #sightings = new Map<string, Sighting>();
  #byKey = new Map<string, SurveyedFiles[]>();
  /** The files in seasons' folders that have notes but neither an id nor anchors, so that only their names count. */
  #unidentified: readonly SurveyedFiles[] = [];
  /** In lower case, since some file systems ignore it. */
  #paths = new Set<string>();
  #hasSearched = false;
  /** Resolves when a first search that takes long has read all but the vault's own files. */
  readonly #usable = Promise.withResolvers<void>();
  readonly #queue = new Queue();
  /** A search that is queued and has not started, which further requests can share. */
  #nextSearch: Promise<void> | undefined;

  constructor(root: vscode.Uri, options: SurveyOptions) {
    this.#root = root;
    this.#options = options;
    void this.search();
  }

  /** Resolves once the survey has caught up with every change that it has been told of. */
  get settled(): Promise<void> {
    const settled = this.#queue.settled();
    return this.#hasSearched ? settled : Promise.race([settled, this.#usable.promise]);
  }

  /** Whether any anchors list notes whose file is gone. */
  get hasMissingFiles(): boolean {
    const hasNotes = ({ anchors }: NoteFiles): boolean =>
      (this.#sightings.get(String(anchors))?.noteIds().length ?? 0) > 0;
    return [...this.#byKey.values()].flat().some((files) => files.isMissing && hasNotes(files));
  }

  get all(): readonly DescribedFiles[] {
    return [...this.#byKey.values(), this.#unidentified]
      .flat()
      .filter(({ isMissing }) => !isMissing)
      .map(({ markdown, anchors, id }) => {
        const { papers = [], pdfs = [] } = this.#sightings.get(String(anchors)) ?? {};
        return { root: this.#root, markdown, anchors, id, papers, pdfs };
      });
  }

  filesWith(key: string): readonly SurveyedFiles[] {
    return this.#byKey.get(key) ?? [];
  }

  has(file: vscode.Uri): boolean {
    return this.#sightings.has(file.toString());
  }

  idOf(file: vscode.Uri): FileId | undefined {
    return this.#sightings.get(file.toString())?.id;
  }

  /** Like `has`, but ignores case. */
  isTaken(file: vscode.Uri): boolean {
    return this.#paths.has(file.path.toLowerCase());
  }

  /** Whether a file lies where the survey looks. */
  covers(file: vscode.Uri): boolean {
    if (file.scheme !== this.#root.scheme || !contains(this.#root, file) || !isSurveyed(baseName(file))) return false;
    const names = file.path.slice(this.#root.path.length).split("/").filter(Boolean).slice(0, -1);
    return names.every((_, at) => this.#isEntered(vscode.Uri.joinPath(this.#root, ...names.slice(0, at + 1))));
  }

  /** Lists the folders again, and reads the files that are new. */
  search(): Promise<void> {
    return (this.#nextSearch ??= this.#queue.run(() => {
      this.#nextSearch = undefined;
      return this.#searchNow();
    }));
  }

  /** Reads every Markdown file again, since most are not watched. Nothing else waits for this. */
  async filesWithNotes(wanted: readonly string[]): Promise<readonly NoteHolder[]> {
    const files = (await this.#list()).filter((uri) => !isAnchors({ uri }));
    const holders: NoteHolder[] = [];
    await inBatches(files, async (file) => {
      const text = await readText(file).catch(ignoring("an unreadable file holds no notes to list", ""));
      const written = wanted.some((id) => text.includes(id)) ? readMarkdown(file, text).noteIds() : [];
      const ids = wanted.filter((id) => written.includes(id));
      if (ids.length > 0) holders.push({ file, ids });
    });
    return holders;
  }

  /** Catches up with a file that has appeared, changed or gone. */
  update(file: vscode.Uri): void {
    if (!this.covers(file)) return;
    void this.#queue.run(async () => {
      const before = this.#sightings.get(file.toString());
      this.#record(file, await this.#options.files.read(file));
      const after = this.#sightings.get(file.toString());
      const hasAnchors = isAnchors({ uri: file }) || this.has(noteFilesFor(file).anchors);
      const mayBeNotes = (each: Sighting | undefined): boolean =>
        each !== undefined && (hasAnchors || each.id !== undefined || each.noteIds().length > 0);
      if (!mayBeNotes(before) && !mayBeNotes(after)) return void (after && this.#paths.add(file.path.toLowerCase()));
      // A file that has gone may have been moved to a folder that is not watched.
      if (!after) await this.#searchNow();
      else if (!before || this.#pairedId(before) !== this.#pairedId(after)) this.#pair();
    });
  }

  /** Serialises the id by which a file is paired. One without an id goes by its anchors' id, or else by its notes. */
  #pairedId(file: Sighting): string {
    const anchors = file.id || isAnchors(file) ? undefined : this.#sightings.get(String(file.sibling));
    const { id, isInferred } = anchors ?? file;
    return JSON.stringify(id ? { id, isInferred } : file.noteIds());
  }

  async #searchNow(): Promise<void> {
    const listed = new Map((await this.#list()).map((uri) => [uri.toString(), uri]));
    for (const key of this.#sightings.keys()) if (!listed.has(key)) this.#sightings.delete(key);
    const fresh = [...listed.values()].filter((uri) => !this.has(uri));
    // The cache keeps whatever it reads, so it gets only the files that are known to be ours.
    const isOurs = (uri: vscode.Uri): boolean => isAnchors({ uri }) || listed.has(String(noteFilesFor(uri).anchors));
    const read = async (uri: vscode.Uri): Promise<string> => {
      const { files } = this.#options;
      // One that cannot be read may exist only as a temp file, which the cache adopts.
      const text = isOurs(uri)
        ? undefined
        : await readText(uri).catch(ignoring("an unreadable file holds no notes to list"));
      // The cache may have listed the file's folder before the file arrived.
      if (this.#hasSearched && (text === undefined || fileIdIn(text) || mayHaveNotes(text))) await files.update(uri);
      return text ?? files.read(uri);
    };
    const readAll = (files: readonly vscode.Uri[]): Promise<void> =>
      inBatches(files, async (uri) => this.#record(uri, await read(uri)));
    await readAll(fresh.filter(isOurs));
    const others = readAll(fresh.filter((uri) => !isOurs(uri)));
    const isSlow = await Promise.race([others, this.#hasSearched ? others : impatience()]);
    if (isSlow) {
      this.#pair();
      this.#usable.resolve();
      await others;
    }
    this.#hasSearched = true;
    this.#pair();
  }

  #isEntered(folder: vscode.Uri): boolean {
    return isVisibleFolder(folder) && this.#options.isSearched(folder);
  }

  /** Returns the Markdown and anchors files. */
  async #list(): Promise<readonly vscode.Uri[]> {
    const files = await filesUnder(this.#root, (folder) => this.#isEntered(folder));
    return files.filter((file) => isSurveyed(baseName(file)));
  }

  #record(uri: vscode.Uri, text: string): void {
    if (text === "") this.#sightings.delete(uri.toString());
    else
      this.#sightings.set(uri.toString(), isAnchors({ uri }) ? this.#readAnchors(uri, text) : readMarkdown(uri, text));
  }

  #readAnchors(uri: vscode.Uri, text: string): Sighting {
    const file = parseAnchorsFile(text) ?? {};
    const written = parseFileId(stringOrEmpty(file["id"]));
    const noteIds = anchoredNoteIds(file);
    const sibling = markdownFor(uri);
    const stem = baseName(uri).slice(0, -anchorsEnd.length);
    const id = written ?? inferFileId(file, stem, this.#seasonFolderOf(uri));
    const papers = recordedPapers(file, id?.folder === standaloneSeasonName ? id.session : undefined);
    return { uri, sibling, id, isInferred: !written, noteIds: () => noteIds, papers, pdfs: recordedPdfs(file) };
  }

  /** Returns the name of the season's folder that a file is directly in, if any. */
  #seasonFolderOf(file: vscode.Uri): string | undefined {
    const parent = parentOf(file);
    const name = baseName(parent);
    return String(parentOf(parent)) === String(this.#root) && this.#options.isSeasonFolder(name) ? name : undefined;
  }

  /** Maps each anchors file to its copies: those with its id, or else its name, and no Markdown file of their own. */
  #groupAnchors(all: readonly Sighting[]): ReadonlyMap<Sighting, readonly vscode.Uri[]> {
    const hasUsualEnding = ({ uri }: Sighting): boolean => uri.path.endsWith(anchorsEnd);
    const isPaired = (each: Sighting): boolean => hasUsualEnding(each) && this.has(each.sibling);
    const groups = new Map<Sighting, vscode.Uri[]>(all.filter(isPaired).map((each) => [each, []]));
    const others = all
      .filter((each) => !groups.has(each))
      .toSorted((a, b) => byOriginality(baseName(a.uri), baseName(b.uri)));
    for (const file of others) {
      // Anchors that an interrupted move has left behind have an ordinary name, and may yet be claimed.
      const isCandidate = !hasUsualEnding(file) || mayBeCopy(baseName(file.uri));
      const original = isCandidate ? [...groups.keys()].find((each) => isCopyOfAnchors(file, each)) : undefined;
      if (original) addToGroup(groups, original, file.uri);
      else if (hasUsualEnding(file)) groups.set(file, []);
    }
    return groups;
  }

  /** Pairs each Markdown file with its anchors, which stay behind when a vault's editor renames it. */
  #pair(): void {
    const all = [...this.#sightings.values()];
    const markdownFiles = all.filter((each) => !isAnchors(each));
    const anchorCopies = this.#groupAnchors(all.filter(isAnchors));
    const anchorsFiles = [...anchorCopies.keys()];
    const strays = new Set(anchorsFiles.filter(({ sibling }) => !this.has(sibling)));
    const unclaimed = new Set(strays);
    let anchorsById: ReadonlyMap<string, Sighting> | undefined;
    const anchorsFor = ({ uri, sibling, id, noteIds }: Sighting): Sighting | undefined => {
      const own = this.#sightings.get(String(sibling)) ?? this.#sightings.get(String(anchorsOfOriginal(uri)));
      if (own) return own;
      anchorsById ??= new Map([...anchorsFiles, ...strays].map((each) => [JSON.stringify(each.id), each]));
      // A file that is given to another session gets its new id before its anchors do.
      const identified = id && anchorsById.get(JSON.stringify(id));
      if (identified) return identified;
      const written = strays.size === 0 ? [] : noteIds();
      return written.length === 0 ? undefined : [...strays].find((stray) => holdsMostOf(written, stray.noteIds()));
    };
    const byKey = new Map<string, SurveyedFiles[]>();
    const unidentified: SurveyedFiles[] = [];
    for (const markdown of markdownFiles) {
      const anchors = anchorsFor(markdown);
      const { id, isInferred } = markdown.id || !anchors ? markdown : anchors;
      if (anchors) unclaimed.delete(anchors);
      const files = {
        markdown: markdown.uri,
        anchors: anchors?.uri ?? markdown.sibling,
        anchorCopies: (anchors && anchorCopies.get(anchors)) ?? [],
        isInferred,
        isMissing: false,
      };
      if (id) addToGroup(byKey, keyOf(id), { ...files, id });
      const folder = id ? undefined : this.#seasonFolderOf(markdown.uri);
      if (folder !== undefined && markdown.noteIds().length > 0)
        unidentified.push({ ...files, id: { folder, session: familyOf(baseName(markdown.uri)), member: "" } });
    }
    for (const { uri, sibling, id, isInferred } of this.#hasSearched ? unclaimed : [])
      if (id)
        addToGroup(byKey, keyOf(id), {
          markdown: sibling,
          anchors: uri,
          anchorCopies: [],
          id,
          isInferred,
          isMissing: true,
        });
    const before = this.#byKey;
    this.#byKey = byKey;
    this.#unidentified = unidentified;
    this.#paths = new Set(all.map(({ uri }) => uri.path.toLowerCase()));
    const keys = new Set([...before.keys(), ...byKey.keys()]);
    this.#options.onChange([...keys].filter((key) => describe(before.get(key)) !== describe(byKey.get(key))));
  }
}

async function inBatches(files: readonly vscode.Uri[], read: (file: vscode.Uri) => Promise<void>): Promise<void> {
  for (let at = 0; at < files.length; at += concurrentReads)
    await Promise.all(files.slice(at, at + concurrentReads).map(read));
}

function readMarkdown(uri: vscode.Uri, text: string): Sighting {
  const id = fileIdIn(text);
  const unpaired = mayHaveNotes(text) ? text : "";
  let found: readonly string[] | undefined;
  const noteIds = (): readonly string[] => (found ??= noteBlocks(parseNotesFile(unpaired)).map((block) => block.id));
  return { uri, sibling: noteFilesFor(uri).anchors, id, isInferred: false, noteIds };
}

/** Returns the anchors of the file that this one is a sync program's copy of. */
const anchorsOfOriginal = (copy: vscode.Uri): vscode.Uri =>
  noteFilesFor(vscode.Uri.joinPath(copy, "..", originalName(baseName(copy)))).anchors;

const isCopyOfAnchors = (file: Sighting, original: Sighting): boolean =>
  file.isInferred || original.isInferred
    ? isNamedAsCopyOf(file.uri.path, original.uri.path)
    : JSON.stringify(file.id) === JSON.stringify(original.id);

/** An essay into which a note or two were pasted is not their file. */
const holdsMostOf = (written: readonly string[], anchored: readonly string[]): boolean =>
  anchored.filter((id) => written.includes(id)).length * 2 > anchored.length;

const describe = (files: readonly SurveyedFiles[] = []): string =>
  files
    .map(({ markdown, anchors, anchorCopies, id, isMissing }) =>
      [markdown.path, anchors.path, anchorCopies, id.member, isMissing].join(),
    )
    .join();
