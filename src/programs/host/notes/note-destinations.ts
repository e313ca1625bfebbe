// Chooses the file for a note, given who may read it. A paper's personal notes go to one file, whichever session or
// tab they are written in. A note on a session's own text stays with that session.
import { parseFiles } from "#reading/notes/notes";
import { writtenProperty } from "#reading/notes/recorded-papers";
import { namingIn } from "#reading/season/session-papers";
import { mayPublish } from "#reading/publishing/audience";
import type { Audience } from "#reading/model/session";
import type { SessionEntry } from "../library/catalogue";
import { homeOf } from "../library/papers/same-paper";
import { contains } from "../platform/files";
import { isAbout, type RelatedSession, type Source } from "./note-sources";
import type { NoteIndex } from "./note-index";
import { isSameFile, type NotePlace } from "./plans/plan";

export interface Destination extends RelatedSession, NotePlace {}

/** Returns the session among `entries` that represents a standalone PDF. Any other page represents itself. */
function sessionFor(page: SessionEntry, entries: readonly SessionEntry[]): RelatedSession {
  const { id } = page.session;
  const { entry, reading } = homeOf({ entry: page, reading: id }, entries);
  if (entry === page) return { entry, papers: [] };
  const paper = { from: namingIn(entry.session, { id: reading }), to: namingIn(page.session, { id }), isSubject: true };
  return { entry, papers: [paper] };
}

/** Returns the personal file of one of a page's papers, which may not exist yet. */
export function personalDestination(
  index: NoteIndex,
  page: SessionEntry,
  reading: string,
  { sources, entries }: { readonly sources: readonly Source[]; readonly entries: readonly SessionEntry[] },
): Destination {
  const isOnReading = ({ entry, papers }: Source): boolean =>
    papers.length === 0
      ? isAbout(entry, reading)
      : papers.some(({ from, to, isSubject }) => isSubject && to.reading === reading && isAbout(entry, from.reading));
  const [existing] = sources
    .filter((source) => isOnReading(source) && takesPersonalNotes(index, source))
    .toSorted((one, other) => rankOf(one).localeCompare(rankOf(other)));
  if (existing) return existing;
  // Unlike a group's session, a built-in guide is always there.
  const guides = entries.filter(({ origin }) => origin === "built-in");
  const session = sessionFor(page, guides);
  return { ...session, files: index.personalFilesOf(session.entry) };
}

/** Whether these are the files, in the present personal folder, to which a session's personal notes go. */
const takesPersonalNotes = (index: NoteIndex, { entry, files }: NotePlace): boolean =>
  isSameFile(index.personalFilesOf(entry), files) && contains(index.home, files.markdown);

/** Does not depend on the page, so that every page chooses the same one of several files. */
function rankOf({ entry, files }: Source): string {
  const lacksKey = writtenProperty(parseFiles(files.texts, entry.session).anchors ?? {}, "citekey") === undefined;
  return [lacksKey, entry.origin !== "built-in", entry.origin !== "pdf"].map(Number).join("") + String(files.markdown);
}

/** Returns the group's file for the notes on a page's paper. Undefined if no open group reads the paper. */
export function groupDestination(
  index: NoteIndex,
  page: SessionEntry,
  entries: readonly SessionEntry[],
): Destination | undefined {
  const shared = page.origin === "pdf" ? entries.filter((entry) => !entry.pdf && index.groupFilesOf(entry)) : [];
  const session = sessionFor(page, shared);
  const files = index.groupFilesOf(session.entry);
  return files && { ...session, files };
}

/** Returns who reads the website on which a session's shared notes appear. One that may be public counts as such. */
export const websiteOf = ({ season }: SessionEntry): Audience | undefined =>
  mayPublish(season, "notes") ? (season.audience ?? "public") : undefined;
