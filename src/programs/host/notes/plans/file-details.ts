// Decides which details of its paper a notes file records when it is saved.
import { citationKey } from "#reading/model/citation";
import type { Session } from "#reading/model/session";
import { type NewNote, type NoteFileContents, parseFiles, readNotes, summaryIn } from "#reading/notes/notes";
import type { DetailsOptions } from "#reading/notes/paper-details";
import {
  isStillListed,
  limitedToNotes,
  type RecordedPaper,
  recordedPapers,
  replacedPapers,
  writtenProperty,
} from "#reading/notes/recorded-papers";
import type { SessionEntry } from "../../library/catalogue";
import type { Place } from "./plan";

export type TagChange = Pick<DetailsOptions, "tags" | "formerTags">;

/** What a save brings to a file, besides its notes. */
export interface NewDetails {
  /** Set if the reader has just changed the paper's tags. */
  readonly tagChange?: TagChange | undefined;
  /** The papers of notes that are arriving from another file, if the session no longer lists them. */
  readonly replaced?: readonly RecordedPaper[] | undefined;
}

/** What has been looked up outside the file. */
export interface PaperFacts extends Pick<DetailsOptions, "linkBase" | "id" | "pdf" | "fingerprint"> {
  /** Whether the personal folder has another file on the paper. It matters only for a new file. */
  readonly hasOtherFile: boolean;
}

/** Returns the details for a file whose contents are `before`. */
export function detailsFor(
  { entry, access }: Place,
  before: NoteFileContents,
  { linkBase, id, pdf, fingerprint, hasOtherFile }: PaperFacts,
  { tagChange = { tags: entry.pdf?.tags }, replaced = [] }: NewDetails,
): DetailsOptions {
  const [paper] = entry.origin === "pdf" ? entry.session.readings : [];
  const details = {
    linkBase,
    id,
    fingerprint,
    citekey: paper && citationKey(paper),
    keepsProperties: entry.removed !== undefined,
    isSecondary: before.markdown === "" ? hasOtherFile : lacksCitationKey(before, entry.session),
    replaced: [...replacedPapersIn(before, entry), ...replaced],
  };
  // A group must not learn where the reader keeps their files, or how they tag them.
  return access === "personal" ? { ...details, ...tagChange, pdf } : details;
}

/** Returns the papers that some of a file's notes are on, although the session no longer lists them. */
export const replacedPapersOf = (
  notes: readonly NewNote[],
  source: NoteFileContents,
  entry: SessionEntry,
): readonly RecordedPaper[] => replacedPapersIn(source, entry).flatMap((paper) => limitedToNotes(paper, notes));

function replacedPapersIn(texts: NoteFileContents, { session, origin }: SessionEntry): readonly RecordedPaper[] {
  if (origin === "pdf") return [];
  const recorded = recordedPapers(parseFiles(texts, session).anchors ?? {});
  if (recorded.every((paper) => !paper.notes && isStillListed(paper, session.readings))) return [];
  const summary = summaryIn(texts, session, "");
  const { notes } = readNotes(texts.markdown, texts.anchors, session);
  return replacedPapers(recorded, session.readings, summary ? [summary, ...notes] : notes);
}

/** Whether a file was started without its paper's citation key. */
function lacksCitationKey(texts: NoteFileContents, session: Session): boolean {
  const { anchors = {} } = parseFiles(texts, session);
  return writtenProperty(anchors, "title") !== undefined && writtenProperty(anchors, "citekey") === undefined;
}
