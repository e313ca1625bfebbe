// Finds a season's shared notes as the editor does: by the id in each file, anywhere in the notes folder, or else by
// the file's name. A conflict copy is never published, nor is a personal file that has strayed into the folder.
import { readFile, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { addToGroup, memoize } from "#base/maps";
import { formatCount } from "#base/text";
import { inferFileId } from "#programs/migrations/note-file-id";
import {
  byOriginality,
  copyDepth,
  extendsName,
  groupCopies,
  isConflictCopy,
  originalName,
} from "#reading/conflict-copies";
import { propertyIn } from "#reading/markdown/front-matter";
import { parseAnchorsFile } from "#reading/notes/anchors-file";
import { type FileId, fileIdIn, formatFileId, parseFileId } from "#reading/notes/file-identity";
import { copyKey, isOnPaper, type Note } from "#reading/model/note";
import { authorOfNotes } from "#reading/notes/note-author";
import {
  idInAnchors,
  isCopyOfNotes,
  mayHoldAnchors,
  type MembersFile,
  withAnchorsOfCopies,
  withPrivacyOfCopies,
} from "#reading/notes/note-copies";
import { type NoteFileContents, readNotes } from "#reading/notes/notes";
import { isStillListed, notesOnPaper, type RecordedPaper, recordedPapers } from "#reading/notes/recorded-papers";
import { asShown } from "#reading/notes/shared-notes";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { namingIn } from "#reading/season/session-papers";
import { isPrivateNote } from "#reading/publishing/privacy";
import { withdrawnQuestions } from "#reading/minutes/withdrawn-minutes";
import type { Reading, Season, Session } from "#reading/model/session";
import { isInsideFolder, listFilesUnder, listFolder, readText, readTexts } from "../files";
import { folderName, projectRootOf, type SeasonFolder } from "./read-season-folder";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { areSameGivenPdf } from "#reading/path/same-pdf";

type SessionName = Pick<Session, "id" | "fileName">;

/** What identifies a season and its sessions, the private ones included. */
export interface SeasonNames {
  readonly id: string;
  readonly sessions: readonly SessionName[];
}

interface FoundFile extends NoteFileContents {
  readonly path: string;
  readonly name: string;
  readonly id: FileId;
  readonly isPersonal: boolean;
  readonly isInSeasonFolder: boolean;
}

/** A season's id is its folder's original name, under which its notes stay unless another season claims it. */
async function notesFolderNames(folder: string, id: string): Promise<readonly string[]> {
  const own = folderName(folder);
  if (id === own) return [own];
  for (const name of (await listFolder(join(folder, ".."))).filter((each) => each !== own)) {
    const source = await readText(join(folder, "..", name, "season.md"));
    if (name === id || propertyIn(source ?? "", "id") === id) return [own];
  }
  return [own, id];
}

function ownerByName(name: string, sessions: readonly SessionName[]): Omit<FileId, "folder"> | undefined {
  for (const { id, fileName } of sessions) {
    const member = name === fileName ? "" : authorOfNotes(fileName, name);
    if (member !== undefined) return { session: id, member };
  }
  return undefined;
}

/** Returns the files of each session, by its id. */
async function findFiles(folder: string, season: SeasonNames): Promise<ReadonlyMap<string, readonly FoundFile[]>> {
  const root = join(projectRootOf(folder), "notes");
  const paths = await listFilesUnder(root);
  const folders = paths.length === 0 ? [] : await notesFolderNames(folder, season.id);
  const anchorTexts = await readTexts(paths.filter((path) => mayHoldAnchors(basename(path))));
  const anchorsById = new Map<string, string[]>();
  for (const [, text] of [...anchorTexts].toSorted(([one], [other]) => byOriginality(one, other)))
    addToGroup(anchorsById, idInAnchors(text), text);
  const sessionIds = new Set(season.sessions.map(({ id }) => id));
  const bySession = new Map<string, FoundFile[]>();
  for (const [path, markdown] of await readTexts(paths.filter((each) => /\.md$/i.test(each)))) {
    const name = basename(path);
    const sibling = anchorTexts.get(path.replace(/md$/i, "anchors.json"));
    const written = fileIdIn(markdown) ?? parseFileId(idInAnchors(sibling ?? ""));
    const home = folders.find((each) => join(root, each) === dirname(path));
    const fallback = (): FileId | undefined => {
      if (home === undefined) return undefined;
      const owner = ownerByName(originalName(name), season.sessions);
      if (owner) return { ...owner, folder: home, member: written?.member ?? owner.member };
      return written ? undefined : inferFileId(parseAnchorsFile(sibling ?? "") ?? {}, name.slice(0, -3), home);
    };
    const isOurs = written !== undefined && folders.includes(written.folder);
    const id = isOurs && sessionIds.has(written.session) ? written : (fallback() ?? (isOurs ? written : undefined));
    if (!id) continue;
    const versions = anchorsById.get(formatFileId(written ?? id)) ?? [];
    const anchors = withAnchorsOfCopies({ markdown, anchors: sibling ?? versions[0] ?? "" }, versions);
    // A season's folder among the personal notes ends in its group's name, in brackets.
    const isPersonal = !isOurs && written?.folder.endsWith(")") === true;
    addToGroup(bySession, id.session, {
      path,
      name,
      id,
      markdown,
      anchors,
      isPersonal,
      isInSeasonFolder: home !== undefined,
    });
  }
  return bySession;
}

interface SharedNotes {
  /** By session id. Private notes are among them. */
  readonly bySession: ReadonlyMap<string, readonly Note[]>;
  /** Describes each file that is left out, wholly or in part. */
  readonly skipped: readonly string[];
}

/** `alsoPrivate` returns the ids of the notes on a session's private parts, which the public `season` lacks. */
export async function readSharedNotes(
  folder: string,
  names: SeasonNames,
  season: Season,
  alsoPrivate: (session: string, texts: NoteFileContents) => readonly string[],
): Promise<SharedNotes> {
  const found = await findFiles(folder, names);
  const findPaper = paperFinder(folder, season);
  const bySession = new Map<string, Note[]>();
  // A removed session may have been private, and its notes' cards promise no website.
  const skipped = [...found]
    .flatMap(([id, files]) => (names.sessions.some((session) => session.id === id) ? [] : files))
    .map(({ name }) => `The notes in “${name}”, whose session has been removed`);
  for (const session of season.sessions) {
    const all = found.get(session.id) ?? [];
    const depthOf = (file: FoundFile): number =>
      copyDepth(
        file.path,
        all.filter((each) => haveSameOwner(each, file)).map(({ path }) => path),
      );
    const files = all
      .map((file) => ({
        ...file,
        member: file.id.member,
        notes: notesIn(file, session, alsoPrivate(session.id, file)),
      }))
      .toSorted(
        (one, other) =>
          rankOf(one, session) - rankOf(other, session) ||
          depthOf(one) - depthOf(other) ||
          byOriginality(one.name, other.name),
      );
    const groups = groupCopies(files, isWithheldAsCopy).toSorted((a, b) =>
      a.original.name < b.original.name ? -1 : 1,
    );
    for (const { original, copies } of groups) {
      const objection = objectionTo(original, session);
      skipped.push(
        ...copies.map(({ name }) => `The notes in “${name}”, which is a conflict copy of “${original.name}”`),
      );
      if (objection !== undefined) {
        skipped.push(`The notes in “${original.name}”, which is ${objection}`);
        continue;
      }
      // A note may also have been pasted into an unrelated file, and made private there.
      const others = files.flatMap((file) =>
        file === original ? [] : copies.includes(file) ? file : { ...file, markdown: "" },
      );
      const notes = withPrivacyOfCopies(original.notes, others);
      const rivals = files.filter((other) => mayBeOriginalOf(other, original));
      const lacking = notes.filter((note) => !isPrivateNote(note) && rivals.some((rival) => lacks(rival, note)));
      if (lacking.length > 0)
        skipped.push(
          `${formatCount(lacking.length, "note")} that “${original.name}” has and “${rivals[0]?.name}” lacks, which may mean a withdrawal. Merge the two files.`,
        );
      for (const note of notes.filter((each) => !lacking.includes(each))) {
        const signed = { ...note, author: original.member || "The organiser" };
        const moved = await withItsPaper(signed, original, session, findPaper);
        addToGroup(bySession, moved?.target.session ?? session.id, moved ?? signed);
      }
    }
  }
  return { bySession, skipped };
}

/** Returns a season's shared notes, if any of its minutes depend on one. */
export async function notesBehindMinutes({ folder, season }: SeasonFolder): Promise<readonly Note[]> {
  if (season.sessions.every((session) => withdrawnQuestions(session, []).length === 0)) return [];
  const { bySession } = await readSharedNotes(folder, season, season, () => []);
  return [...bySession.values()].flat();
}

type ParsedFile = FoundFile & MembersFile;

const haveSameOwner = (one: FoundFile, other: FoundFile): boolean =>
  one.id.member === other.id.member && one.isPersonal === other.isPersonal;

/** The editor shows a second file that shares no note with the first, but it may hold only withdrawn notes. */
const isWithheldAsCopy = (file: ParsedFile, original: ParsedFile): boolean =>
  isCopyOfNotes(file, original) || (haveSameOwner(file, original) && extendsName(file.path, original.path));

const mayBeOriginalOf = (other: ParsedFile, file: ParsedFile): boolean =>
  other !== file && haveSameOwner(file, other) && !isConflictCopy(other.name) && !extendsName(other.name, file.name);

const lacks = ({ notes }: ParsedFile, note: Note): boolean => !notes.some((each) => copyKey(each) === copyKey(note));

const notesIn = ({ markdown, anchors }: FoundFile, session: Session, privateIds: readonly string[]): readonly Note[] =>
  readNotes(markdown, anchors, session).notes.map((note) =>
    privateIds.includes(note.id) && !isPrivateNote(note) ? { ...note, coveredBy: "passage" } : note,
  );

const usualName = ({ id: { member } }: FoundFile, { fileName }: Session): string =>
  member === "" ? fileName : fileName.replace(/md$/i, () => `${member}.md`);

const rankOf = (file: FoundFile, session: Session): number =>
  file.isPersonal ? 2 : Number(!file.isInSeasonFolder || file.name !== usualName(file, session));

/** The original of a lone copy may have been deleted in order to withdraw it. */
function objectionTo(file: FoundFile, session: Session): string | undefined {
  if (file.isPersonal) return "from a personal folder";
  const usual = usualName(file, session);
  const isCopy = isConflictCopy(file.name) || extendsName(file.name, usual);
  return isCopy ? `named like a conflict copy. To publish them, rename it to “${usual}”` : undefined;
}

const papersIn = memoize(({ anchors }: FoundFile) => recordedPapers(parseAnchorsFile(anchors) ?? {}));

type PaperFinder = (
  paper: RecordedPaper,
) => Promise<{ readonly session: Session; readonly reading: Reading } | undefined>;

/** Finds a paper among a season's readings, by its title or else by the group's copy of its PDF. */
function paperFinder(folder: string, { sessions }: Season): PaperFinder {
  const all = sessions.flatMap((session) => session.readings.map((reading) => ({ session, reading })));
  const hasPdf = async ({ file }: Reading, fingerprint: string): Promise<boolean> => {
    const path = join(folder, file ?? "");
    if (file === undefined || !(await isInsideFolder(projectRootOf(folder), path))) return false;
    return (
      (await stat(path)).size === parseInt(fingerprint) && fingerprintOfBytes(await readFile(path)) === fingerprint
    );
  };
  return memoize(async (paper: RecordedPaper) => {
    const byTitle = all.find(({ reading }) => isSamePaper(reading, paper));
    if (byTitle || paper.fingerprint === undefined) return byTitle;
    for (const each of all)
      if (areSameGivenPdf(each.reading, paper) && (await hasPdf(each.reading, paper.fingerprint))) return each;
    return undefined;
  });
}

/** Returns a note as another reading shows it, if its paper has moved there from `session`. */
async function withItsPaper(
  note: Note,
  file: FoundFile,
  session: Session,
  findPaper: PaperFinder,
): Promise<Note | undefined> {
  const paper = papersIn(file).find(
    (each) => !isStillListed(each, session.readings) && notesOnPaper(each, [note]).length > 0,
  );
  const found = paper && isOnPaper(note) && (await findPaper(paper));
  if (!paper || !found) return undefined;
  const shared = { from: namingIn(session, paper), to: namingIn(found.session, found.reading), isSubject: false };
  return asShown(note, [shared], found.session.id, undefined);
}
