// The notes that a page shows: its session's own, and those on the same papers from every other session and folder.
// Each note is edited in the file where it was written, and moves only when its audience changes.
import { uniqueBy } from "#base/maps";
import {
  copyKey,
  isOnPaper,
  isSummary,
  isSummaryId,
  type Note,
  type NoteAudience,
  readingOfNote,
} from "#reading/model/note";
import { fileIdIn } from "#reading/notes/file-identity";
import type { AddedNote, NoteChange } from "#reading/notes/note-change";
import { withoutKeptEnd } from "#reading/notes/note-extent";
import { isOnPrivatePassage, type NewNote } from "#reading/notes/notes";
import { type OwnedNote, routeChange, storedChange } from "#reading/notes/route-change";
import { asShown, asStored } from "#reading/notes/shared-notes";
import { mainReadings, pathReadings } from "#reading/path/steps";
import { isPrivateNote } from "#reading/publishing/privacy";
import { isOnGoneText } from "#reading/publishing/withheld-passages";
import type { Reading } from "#reading/model/session";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import { sharedAnswers } from "#programs/wire/drafts/shared-answers";
import type { NoteGroup } from "#programs/wire/note";
import type { Drafts } from "./drafts";
import { allSessions, type SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { type NoteFiles, summaryIdOf } from "../library/note-locations";
import { goneTestOf } from "../library/known-text";
import { topicTitleOf } from "../library/topics";
import { contains, parentOf } from "../platform/files";
import { ensureMemberName } from "./member-name";
import { type Destination, groupDestination, personalDestination, websiteOf } from "./note-destinations";
import { changeWithPictureLinks, withoutPicturePaths, withPictureLinks } from "./plans/picture-links";
import { findSources, type RelatedSession, relatedSessions, type Source } from "./note-sources";
import type { NoteIndex } from "./note-index";
import type { NotePlace } from "./plans/plan";
import type { NoteStore } from "./note-store";
import { notesWithHtml } from "./rendered-notes";
import { isSavedAs } from "#reading/notes/note-body";

type NoteEdit = Extract<NoteChange, { kind: "edit" }>;

/** The folder for pictures, and the notes file that links to them. */
interface PicturePlace {
  readonly folder: NoteFiles["markdown"];
  readonly file: NoteFiles["markdown"];
}

/** Says where else a note was written. A PDF keeps its notes with its guide, but the reader sees one paper. */
function originOf(entry: SessionEntry, page: SessionEntry): string | undefined {
  if (entry.origin === "pdf") return "my papers";
  return page.origin === "pdf" || topicTitleOf(entry) ? undefined : entry.season.title;
}

function shownIn(page: SessionEntry, { entry, papers }: RelatedSession, note: Note): Note {
  // A page knows neither its own session's public text nor that of another session.
  const checked = isOnGoneText(note, { isGone: goneTestOf(entry) }) ? { ...note, isOnGoneText: true } : note;
  if (papers.length === 0) return checked;
  // The reader's notes on the paper itself belong to no session.
  const origin = (isOnPaper(note) || isSummary(note)) && note.author === undefined ? undefined : originOf(entry, page);
  return asShown(checked, papers, page.session.id, origin);
}

const notesIn = (sources: readonly Source[]): readonly OwnedNote<Source>[] =>
  sources.flatMap((source) => source.notes.map((note) => ({ source, note })));

const withAudience = (sources: readonly Source[], audience: NoteAudience): readonly Source[] =>
  sources.filter((source) => source.audience === audience);

/** Whether files are in the folder of a page's group. For a page without a group, any open folder counts. */
function isInGroupOf(store: NoteStore, page: SessionEntry, { entry, files }: NotePlace): boolean {
  const folder = store.index.folderOf(entry, files.markdown);
  const own = store.index.groupFilesOf(page);
  return folder?.kind === "workspace" && (!own || contains(parentOf(folder.uri), own.markdown));
}

/** Returns the name that a file of the user's own carries in the group's folder, if it has one. */
const memberOf = ({ files }: Source): string | undefined => fileIdIn(files.texts.markdown)?.member || undefined;

/**
 * Returns a function that says who can read a note. An interrupted move, or Git, may leave a note in both folders. The
 * personal copy is then the one that is shown and edited, but it is not called personal.
 */
function audienceLabeller(store: NoteStore, page: SessionEntry, sources: readonly Source[]): (note: Note) => Note {
  const textOf = ({ id, body }: Note): string => `${id} ${withoutPicturePaths(body)}`;
  const known = new Set(
    sources.filter((source) => isInGroupOf(store, page, source)).flatMap(({ notes }) => notes.map(textOf)),
  );
  const shared = new Map(notesIn(withAudience(sources, "group")).map(({ source, note }) => [copyKey(note), source]));
  return (note) => {
    const source = shared.get(copyKey(note));
    return source
      ? {
          ...note,
          audience: "group",
          website: isSummary(note) ? undefined : websiteOf(source.entry),
          ...(note.kind === "question" && { askedBy: note.author ?? memberOf(source) }),
          ...(!known.has(textOf(note)) && { isUnknownToGroup: true }),
        }
      : { ...note, audience: "personal" };
  };
}

/** Returns the reading that a note belongs to, or undefined if it belongs to the session. */
function paperOf(note: AddedNote, { session }: SessionEntry): string | undefined {
  // Only this session knows that the text or the reading is private.
  if (isOnPrivatePassage(note, session)) return undefined;
  if (isOnPaper(note)) return readingOfNote(note);
  const [only, ...others] = mainReadings(session);
  return isSummary(note) && others.length === 0 ? only?.id : undefined;
}

/** A summary's id comes from its file's path, which may have changed since the page was sent it. */
function withCurrentSummaryId(change: NoteChange, sources: readonly Source[]): NoteChange {
  if (change.kind !== "edit" || !change.base || !isSummaryId(change.id)) return change;
  const summaries = sources.flatMap(({ notes }) => notes.filter(isSummary));
  const [only, ...others] = summaries.filter(({ author }) => author === undefined);
  const isGone = !summaries.some(({ id }) => id === change.id);
  return isGone && only && others.length === 0 ? { ...change, id: only.id } : change;
}

/** Keeps Undo from repeating the text that a deletion has left in the summary. */
function withoutKeptText(change: NoteChange, notes: readonly Note[]): NoteChange {
  if (change.kind !== "add" || isSummary(change.note)) return change;
  return {
    ...change,
    note: { ...change.note, body: withoutKeptEnd(change.note.body, notes.find(isSummary)?.body ?? "") },
  };
}

const goneMessage = "This note no longer exists in the notes file.";

export class GatheredNotes {
  readonly #store: NoteStore;
  readonly #library: SessionLibrary;
  readonly #reading: string | undefined;
  readonly #deleted = new Map<string, OwnedNote<Source>>();

  /** `reading` is set for a page that shows a PDF, and therefore only the notes that cite it. */
  constructor(store: NoteStore, library: SessionLibrary, reading?: string) {
    this.#store = store;
    this.#library = library;
    this.#reading = reading;
  }

  /** Returns the rendered notes, summaries first. A note that was copied from one file to another appears once. */
  async all(page: SessionEntry): Promise<Note[]> {
    const [related, sources] = await Promise.all([this.#related(page), this.#sources(page)]);
    for (const each of new Set([...related, ...sources].map(({ entry }) => entry)))
      void this.#store.troubles.report(each);
    const personal = new Set(notesIn(withAudience(sources, "personal")).map(({ note }) => copyKey(note)));
    const lists = sources.map(async (source) => {
      const shown = source.notes.filter((note) => source.audience === "personal" || !personal.has(copyKey(note)));
      return (await notesWithHtml(source.entry, shown)).map((note) => shownIn(page, source, note));
    });
    // The sections that a shared summary has left behind do not take its place.
    const isLeftBehind = (note: Note): boolean =>
      personal.has(copyKey(note)) && /^(?:#|[-*_]{3}|.*\n[-=]{3})/.test(note.body);
    const rankOf = (note: Note): number =>
      isSummary(note) ? Number(isLeftBehind(note) || note.author !== undefined) : 2;
    const notes = (await Promise.all(lists)).flat().toSorted((one, other) => rankOf(one) - rankOf(other));
    return uniqueBy(
      notes.filter(({ citation }) => this.#reading === undefined || citation?.reading === this.#reading),
      copyKey,
    ).map(audienceLabeller(this.#store, page, sources));
  }

  /** Returns the group with which the page's notes can be shared, if there is one. */
  async group(page: SessionEntry): Promise<NoteGroup | undefined> {
    const destination = groupDestination(this.#store.index, page, allSessions(await this.#library.catalogue()));
    if (!destination) return undefined;
    return {
      defaultAudience: this.#defaultAudience(page),
      website: websiteOf(destination.entry),
      isOnlyForPaper: !this.#store.index.groupFilesOf(page),
    };
  }

  /** Returns the page's drafts, and the half-written answers on its papers from other sessions. */
  async drafts(page: SessionEntry, drafts: Pick<Drafts, "all">): Promise<DraftRecord[]> {
    const [records, related] = await Promise.all([drafts.all(), this.#related(page)]);
    return related.flatMap(({ entry, papers }) => {
      const own = records.filter(({ session, scope }) => session === entry.uri && scope === "");
      return entry === page ? own : sharedAnswers(own, papers);
    });
  }

  /** Returns the note as it was saved, or undefined if it was deleted. Rejects with a message for the user. */
  async change(page: SessionEntry, requested: NoteChange): Promise<Note | undefined> {
    const sources = await this.#sources(page);
    const change = withCurrentSummaryId(requested, sources);
    const saved = await (change.kind === "edit" && change.fields.audience
      ? this.#editAndMove(page, change)
      : this.#apply(page, change, sources));
    return saved && audienceLabeller(this.#store, page, await this.#sources(page))(saved);
  }

  /** Returns how many of the notes were new. Imported notes are personal, since no card has shown their audience. */
  async addAll(shown: SessionEntry, notes: readonly NewNote[]): Promise<number> {
    const existing = new Set(notesIn(await this.#sources(shown)).map(({ note }) => copyKey(note)));
    const fresh = notes.filter((note) => !existing.has(copyKey(note)));
    if (fresh.length === 0) return 0;
    const page = await this.#store.prepare(shown);
    for (const reading of new Set(fresh.map((note) => paperOf(note, page)))) {
      const to = await this.#personalDestination(page, reading);
      const links = this.#store.index.relinking([this.#pastePlace(page)], to);
      const stored = fresh
        .filter((note) => paperOf(note, page) === reading)
        .map((note) => withPictureLinks(asStored(note, to.papers), links));
      await this.#store.addTo(to.entry, to.files, stored);
    }
    return fresh.length;
  }

  /** Without an id, prefers the file to which new notes go. */
  readonly locate: NoteIndex["locate"] = async (page, id) => {
    const sources = await this.#sources(page);
    if (id !== undefined) return this.#store.index.locate(ownerOf(id, sources)?.source.entry ?? page, id);
    const { markdown } = (await this.destination(page)).files;
    const source = sources.find(({ files }) => String(files.markdown) === String(markdown)) ?? sources[0];
    return source && { uri: source.files.markdown, line: 0 };
  };

  /** Returns where a note's pictures are kept. Undefined if the note does not exist. */
  async picturesOf(page: SessionEntry, id: string): Promise<PicturePlace | undefined> {
    const owner = ownerOf(id, await this.#sources(page));
    return owner && this.#picturePlace(owner.source);
  }

  /** Returns where a new picture goes. It reaches a group's folder only with a note that is saved there. */
  async newPictures(page: SessionEntry): Promise<PicturePlace> {
    return this.#picturePlace(this.#pastePlace(await this.#store.prepare(page)));
  }

  /** Returns where a note on the page's main paper goes, unless the reader changes its audience. */
  async destination(page: SessionEntry): Promise<NotePlace> {
    const { paper } = page.session;
    const shared = this.#defaultAudience(page) === "group" ? await this.#groupDestination(page, paper) : undefined;
    return shared ?? this.#personalDestination(page, paper);
  }

  async #apply(page: SessionEntry, change: NoteChange, sources: readonly Source[]): Promise<Note | undefined> {
    const route = routeChange(change, personalFirst(sources), this.#deleted);
    if (!route) {
      if (change.kind === "edit") throw new Error(goneMessage);
      return change.kind === "add" ? this.#add(await this.#store.prepare(page), change.note) : undefined;
    }
    if (change.kind === "delete") this.#deleted.set(change.id, route);
    for (const copy of route.copies) await this.#store.change(copy.source.entry, copy.source.files, copy.change);
    const neighbours = (await this.#store.index.filesOf(route.source.entry)).flatMap(({ notes }) => notes);
    return this.#save(page, route.source, withoutKeptText(route.change, neighbours));
  }

  /** A note for a group that has gone is kept as a personal one. */
  async #add(
    page: SessionEntry,
    { audience = this.#defaultAudience(page), ...note }: AddedNote,
  ): Promise<Note | undefined> {
    const reading = paperOf(note, page);
    const shared =
      audience === "group" && !isPrivateNote(note) ? await this.#groupDestination(page, reading) : undefined;
    const to = shared ?? (await this.#personalDestination(page, reading));
    return this.#save(page, to, storedChange({ kind: "add", note }, to.papers));
  }

  async #save(page: SessionEntry, to: Destination, change: NoteChange): Promise<Note | undefined> {
    const links = this.#store.index.relinking([this.#pastePlace(page)], to);
    const saved = await this.#store.change(to.entry, to.files, changeWithPictureLinks(change, links));
    return saved && shownIn(page, to, saved);
  }

  /** Edits the note while it is personal, so that the group never gets the text of its personal version. */
  async #editAndMove(page: SessionEntry, change: NoteEdit): Promise<Note | undefined> {
    const { audience, ...fields } = change.fields;
    const id = audience === "personal" ? await this.#withdraw(page, change.id) : change.id;
    const edited = await this.#apply(page, { ...change, id, fields }, await this.#sources(page));
    return audience === "group" ? this.#share(page, id, fields.body ?? change.base?.body) : edited;
  }

  /** Takes a note out of every group's folder. Returns its id, which for a summary depends on its file. */
  async #withdraw(page: SessionEntry, id: string): Promise<string> {
    const sources = await this.#sources(page);
    const owner = ownerOf(id, sources);
    const copies = notesIn(withAudience(sources, "group")).filter(
      ({ note }) => owner && note.author === undefined && copyKey(note) === copyKey(owner.note),
    );
    let currentId = id;
    for (const copy of uniqueBy(copies, ({ source }) => String(source.files.markdown))) {
      const { source, note } = copy;
      if (isPrivateNote(note)) {
        // The note may hold the heading that makes others private, so they leave together.
        const leaving = source.files.notes.filter((each) => each === note || each.isExposed);
        await this.#store.moveToPersonalFolder(source.entry, source.files, leaving);
        if (isSummary(note)) currentId = summaryIdOf(this.#store.index.personalFilesOf(source.entry));
      } else {
        const to = owner?.source.audience === "personal" ? owner.source : await this.#personalPlaceOf(page, copy);
        currentId = (await this.#move(page, copy, to)).id;
      }
    }
    return currentId;
  }

  async #personalPlaceOf(page: SessionEntry, owned: OwnedNote<Source>): Promise<Destination> {
    const { source } = owned;
    const reading = paperOf(inPageTerms(page, owned), page);
    if (reading === undefined) return { ...source, files: this.#store.index.personalFilesOf(source.entry) };
    return this.#personalDestination(await this.#store.prepare(page), reading);
  }

  /** Refuses if the note has gained text since the reader saw it as `seenBody`. */
  async #share(page: SessionEntry, id: string, seenBody: string | undefined): Promise<Note> {
    const owner = ownerOf(id, await this.#sources(page));
    if (!owner) throw new Error(goneMessage);
    const { source, note } = owner;
    if (source.audience === "group") return shownIn(page, source, note);
    if (seenBody !== undefined && !isSavedAs(withoutPicturePaths(seenBody), withoutPicturePaths(note.body)))
      throw new Error("This note stays personal, because its text has changed. Check it, then share it again.");
    const reading = paperOf(inPageTerms(page, owner), page);
    // The note of another session may quote text that this group has never seen.
    const to =
      reading !== undefined || source.entry.uri === page.uri ? await this.#groupDestination(page, reading) : undefined;
    if (!to) throw new Error("This note stays personal, because it is not on a session of the open group.");
    return this.#move(page, owner, to);
  }

  async #move(page: SessionEntry, owned: OwnedNote<Source>, to: Destination): Promise<Note> {
    const { citation, answers } = asStored(inPageTerms(page, owned), to.papers);
    return shownIn(page, to, await this.#store.move(owned.source, to, owned.note.id, { citation, answers }));
  }

  async #personalDestination(page: SessionEntry, reading: string | undefined): Promise<Destination> {
    if (reading === undefined) return { entry: page, papers: [], files: this.#store.index.personalFilesOf(page) };
    const [sources, catalogue] = await Promise.all([this.#sources(page), this.#library.catalogue()]);
    return personalDestination(this.#store.index, page, reading, { sources, entries: allSessions(catalogue) });
  }

  async #groupDestination(page: SessionEntry, reading: string | undefined): Promise<Destination | undefined> {
    const entries = reading === undefined ? [] : allSessions(await this.#library.catalogue());
    const unnamed = groupDestination(this.#store.index, page, entries);
    if (unnamed) await ensureMemberName(this.#library.noteFolders, unnamed.files.markdown);
    return groupDestination(this.#store.index, page, entries);
  }

  #defaultAudience(page: SessionEntry): NoteAudience {
    return this.#library.noteFolders.foldersOf(page)[0].kind === "workspace" ? "group" : "personal";
  }

  /** A new picture is linked as if from this file, because its note's file is not known yet. */
  #pastePlace(page: SessionEntry): NotePlace {
    return { entry: page, files: this.#store.index.personalFilesOf(page) };
  }

  #picturePlace({ entry, files: { markdown } }: NotePlace): PicturePlace {
    return { folder: this.#store.index.pictureFolderOf(entry, markdown), file: markdown };
  }

  #readings({ session }: SessionEntry): readonly Reading[] {
    return this.#reading === undefined
      ? pathReadings(session)
      : session.readings.filter(({ id }) => id === this.#reading);
  }

  async #related(page: SessionEntry): Promise<readonly RelatedSession[]> {
    return relatedSessions(page, this.#readings(page), await this.#library.everywhere());
  }

  #sources(page: SessionEntry): Promise<readonly Source[]> {
    return findSources(this.#store, this.#library, page, this.#readings(page));
  }
}

const personalFirst = (sources: readonly Source[]): readonly Source[] => [
  ...withAudience(sources, "personal"),
  ...withAudience(sources, "group"),
];

const ownerOf = (id: string, sources: readonly Source[]): OwnedNote<Source> | undefined =>
  notesIn(personalFirst(sources)).find(({ note }) => note.id === id);

/** Translates a note's reading and step for the page, but keeps its target. */
const inPageTerms = (page: SessionEntry, { source, note }: OwnedNote<Source>): Note => ({
  ...shownIn(page, source, note),
  target: note.target,
});
