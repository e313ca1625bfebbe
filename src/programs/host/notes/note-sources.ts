// Finds the files that hold a page's notes: its session's own, those of other sessions on the same papers, and those
// whose session has since been removed or given another paper. A paper is recognised by its title or its PDF.
import { isOnPaper, isSummary, type NoteAudience } from "#reading/model/note";
import { isStillListed, notesOnPaper, notesOnPdf, type RecordedPaper } from "#reading/notes/recorded-papers";
import type { NoteSource } from "#reading/notes/route-change";
import { isShared, type SharedPaper } from "#reading/notes/shared-notes";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { namingIn, sharedPapers } from "#reading/season/session-papers";
import { mainReadings } from "#reading/path/steps";
import type { Reading } from "#reading/model/session";
import { standaloneSeasonName } from "../library/built-in-sessions";
import type { SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { mayShare } from "../library/papers/same-paper";
import { type OwnedFile, ownedFiles } from "./file-owners";
import type { NotesFile } from "./note-index";
import type { NoteStore } from "./note-store";
import { areSameGivenPdf, isUnnumberedPart } from "#reading/path/same-pdf";
import { sizeIn } from "../library/papers/fingerprint";

/** A session that stores some of the page's notes. For the page's own session, `papers` is empty. */
export interface RelatedSession {
  readonly entry: SessionEntry;
  readonly papers: readonly SharedPaper[];
}

/** One pair of such a session's files, with those of its notes that the page shows. */
export interface Source extends RelatedSession, NoteSource {
  readonly files: NotesFile;
  readonly audience: NoteAudience;
}

export const isAbout = ({ session }: SessionEntry, reading: string): boolean =>
  mainReadings(session).some(({ id }) => id === reading);

/** Returns the page's own session, and then those of `entries` that list any of its `readings`. */
export function relatedSessions(
  page: SessionEntry,
  readings: readonly Reading[],
  entries: readonly SessionEntry[],
): readonly RelatedSession[] {
  const others = entries
    .filter((entry) => mayShare(page, entry))
    .map((entry) => ({ entry, papers: sharedPapers(page.session, entry.session, readings) }));
  return [{ entry: page, papers: [] }, ...others.filter(({ papers }) => papers.length > 0)];
}

export async function findSources(
  store: NoteStore,
  library: SessionLibrary,
  page: SessionEntry,
  readings: readonly Reading[],
): Promise<readonly Source[]> {
  const related = relatedSessions(page, readings, await library.everywhere());
  const lists = related.map(async (session) =>
    (await store.index.filesOf(session.entry)).map((files) => sourceIn(page, session, files)),
  );
  const listed = (await Promise.all(lists)).flat();
  const recorded = await ownedFiles(
    store.index,
    library,
    ({ id, papers }) =>
      !(page.origin === "pdf" && id.folder === standaloneSeasonName) &&
      papers.some((paper) => readings.some((reading) => isSamePaper(paper, reading))),
  );
  // The tab of a session that has been removed may still be open, and reads its own files.
  const unlisted = recorded.filter(
    ({ file }) => !listed.some(({ files }) => String(files.markdown) === String(file.markdown)),
  );
  // A note on a replaced reading may also be among the page's own, where it cites an id that leads nowhere.
  const byTitle = [
    ...recorded.flatMap((owned) => sourcesOnReplacedPapers(page, readings, owned)),
    ...listed,
    ...unlisted.flatMap((owned) => sourcesOnListedPapers(page, readings, owned)),
  ];
  const byPdf = await findSourcesByPdf(store, library, page, readings, byTitle);
  // A note on a replaced reading of the page's own takes precedence here too.
  const own = byPdf.filter(({ entry }) => entry.uri === page.uri);
  return [...own, ...byTitle, ...byPdf.filter((source) => !own.includes(source))].map((source) => ({
    ...source,
    audience: store.index.accessOf(source.entry, source.files) === "shared" ? "group" : "personal",
  }));
}

/** Finds the notes on the page's PDFs that the sources `byTitle` lack. */
async function findSourcesByPdf(
  store: NoteStore,
  library: SessionLibrary,
  page: SessionEntry,
  readings: readonly Reading[],
  byTitle: readonly FileNotes[],
): Promise<readonly FileNotes[]> {
  const sizes = new Set((await store.index.allFiles()).flatMap(({ pdfs }) => pdfs.map(sizeIn)));
  const lists = readings.map(async (reading) => {
    const forms = await store.fingerprints.of({ entry: page, reading: reading.id }, sizes);
    const files = await ownedFiles(store.index, library, ({ pdfs }) => pdfs.some((each) => forms.includes(each)));
    return files.flatMap((owned) => sourcesOnPdf(page, reading, forms, owned));
  });
  const found = new Set(byTitle.flatMap(({ papers, notes }) => (papers.length === 0 ? [] : notes)));
  return (await Promise.all(lists))
    .flat()
    .map((source) => ({ ...source, notes: source.notes.filter((note) => !found.has(note)) }))
    .filter(({ notes }) => notes.length > 0);
}

/**
 * Returns what a page shows of a file because the PDF of its `reading` has one of these fingerprints. New notes do not
 * go to such a file, since a computer without the PDF would not find them there.
 */
export function sourcesOnPdf(
  page: SessionEntry,
  reading: Reading,
  forms: readonly string[],
  { entry, file, papers: recorded }: OwnedFile,
): readonly FileNotes[] {
  const isOwn = entry.uri === page.uri;
  const onFormerPapers = new Set(recorded.flatMap((paper) => paper.notes ?? []));
  return recorded.flatMap((paper) => {
    const listed = entry.session.readings.find((each) => isStillListed(paper, [each]));
    if (isOwn && page.session.readings.some(({ id }) => id === paper.id && (listed || id === reading.id))) return [];
    if (!areSameGivenPdf(listed ?? paper, reading)) return [];
    const shared = { from: namingIn(entry.session, paper), to: namingIn(page.session, reading), isSubject: false };
    const notes =
      listed && !paper.notes
        ? sourceIn(page, { entry, papers: [{ ...shared, isSubject: isAbout(entry, paper.id) }] }, file).notes
        : notesOnPaper(paper, file.notes);
    const candidates = notes.filter(
      (note) => (paper.notes || !onFormerPapers.has(note.id)) && (!isOwn || isOnPaper(note)),
    );
    // What may be another chapter contributes only the marks on the PDF's pages.
    const isPart = isUnnumberedPart(reading, page.season);
    const shown = notesOnPdf(paper, candidates, forms).filter(({ citation }) => citation || !isPart);
    return { entry, files: file, papers: [shared], notes: shown };
  });
}

type FileNotes = Omit<Source, "audience">;

/** Returns what a page shows of another session's file. */
export const sourcesInFile = (
  page: SessionEntry,
  readings: readonly Reading[],
  owned: OwnedFile,
): readonly FileNotes[] => [
  ...sourcesOnReplacedPapers(page, readings, owned),
  ...sourcesOnListedPapers(page, readings, owned),
];

function sourceIn(page: SessionEntry, { entry, papers }: RelatedSession, files: NotesFile): FileNotes {
  if (papers.length === 0) return { entry, papers, files, notes: files.notes };
  // A summary is not about its session's further reading.
  const hasSameSubject = papers.some(({ from, to }) => isAbout(entry, from.reading) && isAbout(page, to.reading));
  const notes = files.notes.filter((note) => (isSummary(note) ? hasSameSubject : isShared(note, papers)));
  return { entry, papers, files, notes };
}

function sourcesOnListedPapers(
  page: SessionEntry,
  readings: readonly Reading[],
  { entry, file }: OwnedFile,
): readonly FileNotes[] {
  const papers = sharedPapers(page.session, entry.session, readings);
  return papers.length === 0 ? [] : [sourceIn(page, { entry, papers }, file)];
}

function sourcesOnReplacedPapers(
  page: SessionEntry,
  readings: readonly Reading[],
  { entry, file, papers }: OwnedFile,
): readonly FileNotes[] {
  // A standalone PDF's title changes when it is corrected, and the paper stays the same.
  if (entry.origin === "pdf") return [];
  const sourceOn = (paper: RecordedPaper, reading: Reading): FileNotes => ({
    entry,
    files: file,
    papers: [{ from: namingIn(entry.session, paper), to: namingIn(page.session, reading), isSubject: false }],
    notes: notesOnPaper(paper, file.notes).filter((note) => entry.uri !== page.uri || isOnPaper(note)),
  });
  return papers
    .filter((paper) => !isStillListed(paper, entry.session.readings))
    .flatMap((paper) => readings.filter((each) => isSamePaper(paper, each)).map((each) => sourceOn(paper, each)));
}
