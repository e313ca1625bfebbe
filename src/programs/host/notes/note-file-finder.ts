// Decides which files in a notes folder belong to a session: those that carry its id, and those that have its name.
import * as vscode from "vscode";
import { unknownFolder } from "#programs/migrations/note-file-id";
import { uniqueBy } from "#base/maps";
import { type FileId, fileIdIn } from "#reading/notes/file-identity";
import { authorOfNotes } from "#reading/notes/note-author";
import { builtInSeasons, standaloneSeasonName } from "../library/built-in-sessions";
import type { SessionEntry } from "../library/catalogue";
import type { NoteFolder, NoteFolders } from "../library/note-folders";
import { filesAt, type NoteFiles, ownFilesIn, stemOf } from "../library/note-locations";
import { isNamedAfter, paperFileStem } from "../library/notes-path";
import { familyOf, type FileCache } from "../platform/file-cache";
import { baseName, isSameFolder, parentOf, userHome } from "../platform/files";
import { type DescribedFiles, FolderSurvey, keyOf, type NoteHolder, type SurveyedFiles } from "./folder-survey";
import { byOriginality, copyDepth, isConflictCopy } from "#reading/conflict-copies";

export interface FoundFiles extends NoteFiles {
  /** The id that the file has or, at its next save, gets. */
  readonly id: FileId;
  readonly anchorCopies?: SurveyedFiles["anchorCopies"];
  /** Set if only the anchors exist. */
  readonly isMissing: boolean;
}

type Layout = Pick<NoteFolders, "roots" | "usedRoots" | "isApart" | "placeOf">;

export const isPersonalSeasonFolder = (name: string): boolean =>
  name === standaloneSeasonName || builtInSeasons.some(({ folder }) => folder === name) || / \(.+\)$/.test(name);

const foldedPath = ({ path }: vscode.Uri): string => path.normalize().toLowerCase();

export const idIn = ({ uri, member }: NoteFolder, { session }: SessionEntry): FileId => ({
  folder: baseName(uri),
  session: session.id,
  member,
});

export class NoteFileFinder implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<readonly string[]>();
  /** Fires with the ids of the sessions whose files have appeared, moved or gone. */
  readonly onDidChange = this.#changed.event;
  readonly #files: FileCache;
  readonly #layout: Layout;
  /** By root. */
  readonly #surveys = new Map<string, FolderSurvey>();
  readonly #subscriptions: vscode.Disposable;

  constructor(files: FileCache, layout: Layout) {
    this.#files = files;
    this.#layout = layout;
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      files.onDidChange(({ uri }) => this.#surveys.forEach((survey) => survey.update(uri))),
      // The file may have been put back, into a folder that is not watched.
      vscode.window.onDidChangeWindowState(({ focused }) =>
        this.#surveys.forEach((survey) => void (focused && survey.hasMissingFiles && survey.search())),
      ),
    );
  }

  /** Returns a session's files in a folder. Each member's main file comes before its copies. */
  async filesIn(folder: NoteFolder, entry: SessionEntry): Promise<readonly FoundFiles[]> {
    const survey = this.#surveyOf(folder);
    const [listing] = await Promise.all([this.#files.list(folder.uri), survey?.settled]);
    const stem = stemOf(entry);
    const names = listing.get(familyOf(stem)) ?? [];
    const own = listing.size === 0 || names.length > 0 ? [folder.member, ""] : [];
    const members = names.flatMap((name) => authorOfNotes(entry.session.fileName, name) ?? []);
    const surveyed = this.#surveyed(folder, entry);
    const named = [...new Set([...own, ...members])].map((member) => ({
      ...ownFilesIn({ ...folder, member }, entry),
      id: { ...idIn(folder, entry), member },
      isMissing: false,
    }));
    // On a file system that ignores case or decomposes accents, two spellings are one file.
    const isSurveyed = ({ markdown }: NoteFiles): boolean =>
      surveyed.some((each) =>
        survey?.has(markdown)
          ? String(each.markdown) === String(markdown)
          : foldedPath(each.markdown) === foldedPath(markdown),
      );
    const others = named.filter((files) => !isSurveyed(files));
    const texts = await Promise.all(others.map(({ markdown }) => this.#files.read(markdown)));
    const present = others.filter((_, at) => texts[at] && !isOtherSessions(fileIdIn(texts[at]), folder, entry));
    return ranked([...surveyed, ...present], folder, entry);
  }

  /** Returns the notes files in every root that is in use. */
  async all(): Promise<readonly DescribedFiles[]> {
    const surveys = this.#layout.roots.flatMap(
      (root) => this.#surveyOf({ ...root, uri: vscode.Uri.joinPath(root.uri, standaloneSeasonName) }) ?? [],
    );
    await Promise.all(surveys.map(({ settled }) => settled));
    return surveys.flatMap(({ all }) => all);
  }

  /** Returns the files for the reader's new notes in a folder, which may not exist yet. */
  destinationIn(folder: NoteFolder, entry: SessionEntry): FoundFiles {
    const survey = this.#surveyOf(folder);
    const named = { ...ownFilesIn(folder, entry), id: idIn(folder, entry), isMissing: false };
    const own = this.#surveyed(folder, entry).filter(({ id }) => id.member === folder.member);
    const [main] = ranked(own, folder, entry);
    if (main && !main.isMissing) return main;
    const isNamedTaken = isOtherSessions(survey?.idOf(named.markdown), folder, entry);
    if (!survey || (survey.has(named.markdown) && !isNamedTaken)) return named;
    if (main) return main;
    const [paper] = entry.origin === "pdf" && folder.kind === "personal" ? entry.session.readings : [];
    if (!paper && !isNamedTaken) return named;
    const stem = (paper && paperFileStem(paper)) || stemOf(entry);
    for (let count = 1; ; count++) {
      const files = filesAt(this.#layout.placeOf(folder.uri), count === 1 ? stem : `${stem} ${count}`);
      if (!survey.isTaken(files.markdown) && !survey.isTaken(files.anchors)) return { ...named, ...files };
    }
  }

  /** Returns the id of a session's file that was found by it. */
  idOf(folder: NoteFolder, entry: SessionEntry, file: vscode.Uri): FileId | undefined {
    return this.#surveyed(folder, entry).find(({ markdown }) => String(markdown) === String(file))?.id;
  }

  /** Returns the conflict copies of the anchors of one of a session's files. */
  anchorCopiesOf(folder: NoteFolder, entry: SessionEntry, file: vscode.Uri): readonly vscode.Uri[] {
    return this.#surveyed(folder, entry).find(({ markdown }) => String(markdown) === String(file))?.anchorCopies ?? [];
  }

  /** Whether a file lies where it would be found by its id. */
  covers(folder: NoteFolder, file: vscode.Uri): boolean {
    return this.#surveyOf(folder)?.covers(file) ?? false;
  }

  /** Returns the Markdown files, anywhere in the folder's root, that have any of these notes. */
  async filesWithNotes(folder: NoteFolder, ids: readonly string[]): Promise<readonly NoteHolder[]> {
    return (await this.#surveyOf(folder)?.filesWithNotes(ids)) ?? [];
  }

  /** Looks through the whole folder again. */
  async search(folder: NoteFolder): Promise<void> {
    await this.#surveyOf(folder)?.search();
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #surveyed(folder: NoteFolder, entry: SessionEntry): readonly FoundFiles[] {
    const survey = this.#surveyOf(folder);
    const id = idIn(folder, entry);
    const stem = stemOf(entry);
    const hasOwnName = ({ anchors }: NoteFiles): boolean => isNamedAfter(baseName(anchors), stem);
    // A file with an inferred id belongs to the session whose name it has, if there is one.
    const isOwn = (files: SurveyedFiles): boolean =>
      !files.isInferred ||
      hasOwnName(files) ||
      !entry.season.sessions.some(({ fileName }) =>
        isNamedAfter(baseName(files.anchors), fileName.replace(/\.md$/i, "")),
      );
    // Ids such as "s1" recur in every season, so a file without its season also needs its name.
    const moved =
      entry.origin === "workspace" ? [] : (survey?.filesWith(keyOf({ ...id, folder: unknownFolder })) ?? []);
    const isReadersOwn = ({ markdown, id: { member } }: SurveyedFiles): boolean =>
      member === folder.member || String(markdown) === String(ownFilesIn(folder, entry).markdown);
    return uniqueBy(
      [...(survey?.filesWith(keyOf(id)) ?? []).filter(isOwn), ...moved.filter((each) => entry.pdf || hasOwnName(each))],
      ({ markdown }) => String(markdown),
    ).map((files) => ({
      markdown: files.markdown,
      anchors: files.anchors,
      anchorCopies: files.anchorCopies,
      isMissing: files.isMissing,
      id: isReadersOwn(files) ? id : { ...id, member: files.id.member },
    }));
  }

  /** A workspace's folder is left alone unless it is used for reading. */
  #surveyOf({ uri, kind }: NoteFolder): FolderSurvey | undefined {
    const root = parentOf(uri);
    const known = this.#surveys.get(root.toString());
    if (known || !this.#layout.usedRoots.has(root.toString())) return known;
    const home = userHome();
    // macOS asks for permission to list some of the folders in a home directory.
    const isHomeDirectory = home !== undefined && isSameFolder(root, home);
    const survey = new FolderSurvey(root, {
      files: this.#files,
      isSearched: (folder) =>
        !this.#layout.isApart(folder) && (!isHomeDirectory || isPersonalSeasonFolder(baseName(folder))),
      isSeasonFolder: (name) => kind !== "personal" || isPersonalSeasonFolder(name) || name === baseName(uri),
      onChange: (keys) => this.#changed.fire(keys.map((key) => key.slice(key.indexOf("/") + 1))),
    });
    this.#surveys.set(root.toString(), survey);
    return survey;
  }
}

/** Whether a file that has a session's name carries the id of another in its season. */
const isOtherSessions = (id: FileId | undefined, folder: NoteFolder, { session, season }: SessionEntry): boolean =>
  id?.folder === baseName(folder.uri) &&
  id.session !== session.id &&
  (id.folder === standaloneSeasonName || season.sessions.some((other) => other.id === id.session));

/** Puts first the file that is the likeliest to be the original, and the reader's own before other members'. */
function ranked(all: readonly FoundFiles[], folder: NoteFolder, entry: SessionEntry): readonly FoundFiles[] {
  const pathsOf = (member: string): readonly string[] =>
    all.filter(({ id, isMissing }) => id.member === member && !isMissing).map(({ markdown }) => markdown.path);
  const drawbacks = ({ markdown, anchors, id, isMissing }: FoundFiles): string =>
    [
      id.member !== folder.member,
      isMissing,
      isConflictCopy(baseName(markdown)),
      String(markdown) !== String(ownFilesIn({ ...folder, member: id.member }, entry).markdown),
      copyDepth(markdown.path, pathsOf(id.member)),
      anchors.path !== markdown.path.replace(/md$/i, "anchors.json"),
    ]
      .map(Number)
      .join("");
  return all.toSorted(
    (one, other) =>
      drawbacks(one).localeCompare(drawbacks(other)) || byOriginality(baseName(one.markdown), baseName(other.markdown)),
  );
}
