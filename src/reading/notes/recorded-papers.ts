// The papers that a notes file is about, as its anchors record them. A note cites its paper by a reading's id, which
// means nothing once the session has been removed or given another paper.
import { isObject, parseJson, stringOrEmpty } from "#base/json";
import { isSamePaper } from "../papers/identity/resolve-paper";
import { type Reading, readingKinds, readingRoles } from "../model/session";
import { anchoredNoteIds, anchorOf, type AnchorsFile } from "./anchors-file";
import { isSummary, type Note, readingOfNote, summaryStep } from "../model/note";

export interface RecordedPaper extends Pick<
  Reading,
  "id" | "role" | "kind" | "title" | "authors" | "year" | "link" | "pdf" | "sameAs" | "pages"
> {
  /** That of the paper's PDF when the file was last saved. */
  readonly fingerprint?: string;
  /** The ids of the notes on this paper, and “summary”, if the file's later notes may be on another. */
  readonly notes?: readonly string[];
}

/** Keeps the fields that identify each paper, and skips anything invalid. */
export const asRecordedPapers = (papers: readonly unknown[]): readonly RecordedPaper[] =>
  papers
    .filter(isObject)
    .flatMap(({ id, role, kind, title, authors, year, link, pdf, sameAs, pages, fingerprint, notes }) => {
      if (typeof id !== "string" || typeof title !== "string") return [];
      const { first, last } = isObject(pages) ? pages : {};
      return {
        id,
        role: readingRoles.find((each) => each === role) ?? "primary",
        kind: readingKinds.find((each) => each === kind) ?? "paper",
        title,
        authors: Array.isArray(authors) ? authors.map(stringOrEmpty) : [],
        ...(typeof year === "number" && { year }),
        ...(typeof link === "string" && { link }),
        ...(typeof pdf === "string" && { pdf }),
        ...(typeof sameAs === "string" && { sameAs }),
        ...(typeof first === "number" && typeof last === "number" && { pages: { first, last } }),
        ...(typeof fingerprint === "string" && { fingerprint }),
        ...(Array.isArray(notes) && { notes: notes.map(stringOrEmpty) }),
      };
    });

/** Returns the value that we last wrote to one of the file's properties. */
export function writtenProperty({ properties }: AnchorsFile, key: string): unknown {
  return parseJson(stringOrEmpty(isObject(properties) && properties[key]).slice(key.length + 1));
}

/** Without a list, the properties describe the main paper. Its id is `mainReading`, or else its citation key. */
export function recordedPapers(anchors: AnchorsFile, mainReading?: string): readonly RecordedPaper[] {
  const { papers } = anchors;
  if (Array.isArray(papers)) return asRecordedPapers(papers);
  const paper = {
    id: mainReading ?? writtenProperty(anchors, "citekey"),
    title: writtenProperty(anchors, "title"),
    authors: writtenProperty(anchors, "authors"),
    year: writtenProperty(anchors, "year"),
    link: writtenProperty(anchors, "url"),
  };
  return asRecordedPapers([paper]);
}

/** Whether a session still lists a paper under the id by which the notes cite it. */
export const isStillListed = (paper: RecordedPaper, readings: readonly Reading[]): boolean =>
  readings.some((reading) => reading.id === paper.id && (reading.title === paper.title || isSamePaper(reading, paper)));

type CitingNote = Pick<Note, "id" | "citation" | "answers">;

/** A summary's id depends on its file's path. */
const keyOf = (note: CitingNote): string => (isSummary(note) ? summaryStep : note.id);

export const notesOnPaper = <N extends CitingNote>(paper: RecordedPaper, notes: readonly N[]): readonly N[] =>
  notes
    .filter((note) => (isSummary(note) ? paper.role !== "related" : readingOfNote(note) === paper.id))
    .filter((note) => paper.notes?.includes(keyOf(note)) ?? true);

/** Returns the fingerprints of the PDFs on which a file's notes were made. */
export function recordedPdfs(anchors: AnchorsFile): readonly string[] {
  const cited = anchoredNoteIds(anchors).flatMap((id) => anchorOf(anchors, id)?.cited?.version ?? []);
  return [...new Set([...cited, ...recordedPapers(anchors).flatMap(({ fingerprint }) => fingerprint ?? [])])];
}

/**
 * Returns those of a paper's `notes` that belong with a PDF. That is all of them if it is the paper's own, and
 * otherwise only those that were made on it, since it may have been attached by mistake.
 */
export function notesOnPdf(paper: RecordedPaper, notes: readonly Note[], forms: readonly string[]): readonly Note[] {
  const versions = paper.fingerprint ? [paper.fingerprint] : notes.flatMap(({ citation }) => citation?.version ?? []);
  const isOwn = versions.length > 0 && versions.every((version) => forms.includes(version));
  return isOwn ? notes : notes.filter(({ citation }) => forms.includes(citation?.version ?? ""));
}

/** Returns the record of a paper for these notes alone. Empty if none of them is on the paper. */
export function limitedToNotes(paper: RecordedPaper, notes: readonly CitingNote[]): readonly RecordedPaper[] {
  const ids = notesOnPaper(paper, notes).map(keyOf);
  return ids.length === 0 ? [] : [{ ...paper, notes: ids }];
}

/** Returns the records that a file with `notes` must keep, besides those of the session's present readings. */
export function replacedPapers(
  recorded: readonly RecordedPaper[],
  readings: readonly Reading[],
  notes: readonly Note[],
): readonly RecordedPaper[] {
  const assigned = new Set(recorded.flatMap((paper) => paper.notes ?? []));
  const unassigned = notes.filter((note) => isSummary(note) || !assigned.has(note.id));
  return recorded.flatMap((paper) => {
    if (paper.notes) return paper;
    if (isStillListed(paper, readings)) return [];
    if (readings.some(({ id }) => id === paper.id)) return limitedToNotes(paper, unassigned);
    // The id still names only this paper, but a later summary will be about the new one.
    return [{ ...paper, role: "related" as const }, ...limitedToNotes(paper, notes.filter(isSummary))];
  });
}
