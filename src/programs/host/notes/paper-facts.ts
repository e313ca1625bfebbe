// Looks up what a notes file records about its paper. `plans/file-details.ts` decides which of it a file gets.
import type * as vscode from "vscode";
import { formatFileId } from "#reading/notes/file-identity";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { ignoring } from "#programs/wire/failures";
import { standaloneSeasonName } from "../library/built-in-sessions";
import type { SessionEntry } from "../library/catalogue";
import type { ReadingFingerprints } from "../library/papers/reading-fingerprints";
import type { NoteIndex } from "./note-index";
import type { DetailsLookup } from "./pair-writer";
import { detailsFor, type NewDetails } from "./plans/file-details";
import type { NotePlace, Place } from "./plans/plan";

export interface PaperSources {
  readonly index: NoteIndex;
  /** The prefix of links to this extension. */
  readonly linkBase: string;
  /** Returns the PDF of a session's main paper. */
  readonly pdfOf: (entry: SessionEntry) => Promise<vscode.Uri | undefined>;
  readonly fingerprints: ReadingFingerprints;
}

/** Starts the searches at once, so that they overlap with the first reads of a save. */
export function lookUpDetails(
  { index, linkBase, pdfOf, fingerprints }: PaperSources,
  place: Place,
  details: NewDetails & { readonly mayBeNewFile: boolean },
): DetailsLookup {
  const { entry, files, access } = place;
  const reading = entry.session.paper;
  const id = index.fileIdOf(entry, files.markdown);
  const pdf =
    access === "personal" && !entry.removed
      ? pdfOf(entry).catch(ignoring("the notes need no link to their PDF"))
      : undefined;
  const fingerprint =
    reading !== undefined && !entry.removed
      ? fingerprints.of({ entry, reading }).catch(ignoring("the title identifies the paper too"))
      : undefined;
  const hasOtherFile = details.mayBeNewFile && hasOtherPersonalFile(index, place);
  return async (before) => {
    const facts = {
      linkBase,
      id: id && formatFileId(id),
      pdf: (await pdf)?.toString(),
      fingerprint: (await fingerprint)?.[0],
      hasOtherFile: before.markdown === "" && (await hasOtherFile),
    };
    return detailsFor(place, before, facts, details);
  };
}

/** Whether the personal folder has another file on a session's main paper. */
async function hasOtherPersonalFile(index: NoteIndex, { entry, files }: NotePlace): Promise<boolean> {
  const { session, origin } = entry;
  const main = session.readings.find(({ id }) => id === session.paper);
  const home = String(index.home);
  return (await index.allFiles()).some(
    ({ root, markdown, id, papers: [paper] }) =>
      String(root) === home &&
      String(markdown) !== String(files.markdown) &&
      !(origin === "pdf" && id.folder === standaloneSeasonName) &&
      main &&
      paper &&
      isSamePaper(paper, main),
  );
}
