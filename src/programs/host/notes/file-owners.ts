// Finds the session through which a notes file is read and written. If that session no longer exists, it is
// reconstructed from what the file records, so that its notes can still be shown and edited where they are.
import { addToGroup, uniqueBy } from "#base/maps";
import type { RecordedPaper } from "#reading/notes/recorded-papers";
import { undatedSession } from "#reading/papers/identity/paper-session";
import { guessNote } from "#reading/papers/identity/resolve-paper";
import type { Session } from "#reading/model/session";
import { standaloneSeasonName } from "../library/built-in-sessions";
import type { SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { familyOf } from "../platform/file-cache";
import { baseName } from "../platform/files";
import type { DescribedFiles } from "./folder-survey";
import type { NoteIndex, NotesFile } from "./note-index";

export interface OwnedFile {
  readonly entry: SessionEntry;
  readonly file: NotesFile;
  readonly papers: readonly RecordedPaper[];
  readonly pdfs: DescribedFiles["pdfs"];
}

/** Reads the notes files that pass a test. Omits those that their session does not show, such as conflict copies. */
export async function ownedFiles(
  index: NoteIndex,
  library: SessionLibrary,
  isWanted: (files: DescribedFiles) => boolean,
): Promise<readonly OwnedFile[]> {
  const entries = await library.everywhere();
  const wanted = (await index.allFiles()).filter(isWanted);
  if (wanted.length === 0) return [];
  // A session finds its files by their id or by their name.
  const candidates = new Map<string, SessionEntry[]>();
  for (const entry of entries)
    for (const key of [entry.session.id, familyOf(entry.session.fileName)]) addToGroup(candidates, key, entry);
  const ownerOf = async (files: DescribedFiles): Promise<SessionEntry | undefined> => {
    const { id, markdown, root } = files;
    for (const entry of [id.session, familyOf(baseName(markdown))].flatMap((key) => candidates.get(key) ?? []))
      if (await index.isFileOf(entry, markdown)) return entry;
    // The id comes from the file, and must not lead out of the notes folder.
    return /^\.\.?$|\\/.test(id.folder) ? undefined : library.removedSession(sessionFrom(files), root, id.folder);
  };
  const owned = wanted.map(async (files) => {
    const entry = await ownerOf(files);
    const file =
      entry && (await index.filesOf(entry)).find(({ markdown }) => String(markdown) === String(files.markdown));
    return entry && file ? [{ entry, file, papers: files.papers, pdfs: files.pdfs }] : [];
  });
  return (await Promise.all(owned)).flat();
}

function sessionFrom({ id, markdown, papers }: DescribedFiles): Session {
  const stem = baseName(markdown).replace(/(?:\.[^.]+)?\.md$/i, "");
  const readings = uniqueBy(
    papers.filter(({ notes }) => !notes),
    (paper) => paper.id,
  ).map((paper) => ({ ...paper, ...(id.folder === standaloneSeasonName && { note: guessNote }), line: 0 }));
  const session = undatedSession(id.session, 0, { title: readings[0]?.title ?? stem });
  return { ...session, fileName: `${stem}.md`, readings, paper: readings[0]?.id ?? id.session };
}
