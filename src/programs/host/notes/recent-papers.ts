// Orders My papers by when the reader last worked on them.
import { getOrInsert, memoize } from "#base/maps";
import type { Note } from "#reading/model/note";
import { paperTags } from "#reading/notes/paper-tags";
import { allSessions, type Catalogue, type SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { homeOf, type SessionReading } from "../library/papers/same-paper";
import { compareDescending, lastWritten, type NoteIndex } from "./note-index";

/** Keyed by the paper's session, because viewing a new PDF renews the entries of all the others. */
const homesIn = memoize((_: Catalogue) => new WeakMap<SessionEntry["session"], SessionReading | "itself">());

function cachedHomeOf(entry: SessionEntry, catalogue: Catalogue): SessionReading {
  const paper = { entry, reading: entry.session.id };
  const home = getOrInsert(homesIn(catalogue), entry.session, () => {
    const found = homeOf(paper, allSessions(catalogue));
    return found === paper ? "itself" : found;
  });
  return home === "itself" ? paper : home;
}

interface RecentPaper {
  readonly entry: SessionEntry;
  /** The guide or session that has the paper's notes, or else `entry`. */
  readonly home: SessionEntry;
  readonly notes: readonly Note[];
}

/**
 * Returns My papers, each with the reader's own notes, including those filed under the paper's guide or session. The
 * latest note or addition comes first. Opening a paper does not count, so that a click moves no row.
 */
export async function recentPapers(
  library: Pick<SessionLibrary, "catalogue" | "standalone">,
  index: Pick<NoteIndex, "notesOfEach">,
): Promise<readonly RecentPaper[]> {
  const [catalogue, papers] = await Promise.all([library.catalogue(), library.standalone()]);
  const home = (entry: SessionEntry): SessionReading => cachedHomeOf(entry, catalogue);
  const homes = papers.map(home);
  const [own, filed] = await Promise.all([
    index.notesOfEach(papers),
    index.notesOfEach(homes.map(({ entry }) => entry)),
  ]);
  return papers
    .map((entry, at) => recentPaper(entry, homes[at] ?? home(entry), own[at] ?? [], filed[at] ?? []))
    .toSorted((one, other) => compareDescending(one.time, other.time));
}

/** Returns a paper's tags: those that the library lists, as changed in the front matter of its personal notes. */
export async function tagsOfPaper(
  index: Pick<NoteIndex, "filesOf" | "accessOf">,
  { entry, home }: Pick<RecentPaper, "entry" | "home">,
): Promise<readonly string[]> {
  const texts = [...new Set([entry, home])].map(async (each) =>
    (await index.filesOf(each)).filter((file) => index.accessOf(each, file) === "personal").map((file) => file.texts),
  );
  return paperTags(entry.pdf?.tags ?? [], (await Promise.all(texts)).flat());
}

/** Cached, because every saved note reorders all papers, and `lastWritten` is cached by the list's identity. */
const withoutOthers = memoize((notes: readonly Note[]) => notes.filter(({ author }) => author === undefined));

function recentPaper(entry: SessionEntry, home: SessionReading, own: readonly Note[], filed: readonly Note[]) {
  const notes = withoutOthers(
    home.entry === entry ? own : [...own, ...filed.filter(({ citation }) => citation?.reading === home.reading)],
  );
  const added = entry.pdf?.added ?? "";
  const noted = lastWritten(notes);
  return { entry, home: home.entry, notes, time: noted > added ? noted : added };
}
