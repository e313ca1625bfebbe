// The reader's progress along guided paths. It is stored by paper, so it is the same in every folder. Another window
// may change the stores at any time, so nothing is cached here.
import { errorMessage } from "#base/errors";
import { getOrInsert } from "#base/maps";
import { chapterShare } from "#programs/migrations/chapter-progress";
import { earlierProgressOf, sessionsToMigrate } from "#programs/migrations/editor-progress";
import { answerDraftsIn, migrateProgress } from "#programs/migrations/progress";
import { hashText } from "#reading/hash";
import type { PathProgress } from "#reading/path/progress";
import type { ProgressChange } from "#reading/path/progress-changes";
import type { PaperOnPath, ProgressScope } from "#reading/path/progress-scope";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import {
  aliasAddress,
  aliasRecords,
  changedRecords,
  lastGuideBefore,
  paperAddress,
  storedAlias,
  byLatestWork,
  type ProgressRecord,
  type ProgressSource,
  readProgress,
  type RecordAddress,
} from "#programs/wire/progress-records";
import type { SessionEntry } from "./catalogue";
import type { ListableStore } from "./progress";
import { progressScope } from "#reading/season/session-papers";
import { partOf, pdfKeyOf } from "#reading/path/same-pdf";
import { findReading, type SessionReading } from "./papers/same-paper";

interface ProgressStores {
  readonly person: ListableStore;
  readonly folder: ListableStore;
  /** The editor's global state, which is the `folder` of a window that has none open. Defaults to `person`. */
  readonly profile?: ListableStore;
  /** Identifies the workspace; empty if no folder is open. */
  readonly folderId: string;
}

const knownIdeaPrefix = "idsrg.knownIdea/";
const viewedPrefix = "idsrg.viewed ";
const scopes = new WeakMap<SessionEntry, ProgressScope>();

/** The URI of a built-in session changes with each release, and that of a PDF may differ between folders. */
function nameOf({ origin, uri, season, session, pdf }: SessionEntry): string {
  if (pdf) return `${pdf.roots[0]}/${pdf.id}`;
  return origin === "built-in" ? `${season.id}/${session.id}` : uri;
}

const scopeOf = (entry: SessionEntry): ProgressScope =>
  getOrInsert(scopes, entry, () => {
    const scope = progressScope(nameOf(entry), entry.session);
    return { ...scope, papers: scope.papers.map((paper) => ({ ...paper, aliases: { place: placeOf(paper, entry) } })) };
  });

/** Identifies a paper without its PDF: across a new title if it has a link, and across a renamed session or season. */
function placeOf(
  { id, reading, title }: PaperOnPath,
  { origin, uri, season, session }: SessionEntry,
): string | undefined {
  const listed = session.readings.find((each) => each.id === reading);
  if (origin !== "workspace" || !id.includes(":") || (!listed?.link && !id.startsWith("file:"))) return undefined;
  const group = season.uid || uri.split("/").slice(0, -3).join("/");
  const name = listed?.link ? [listed.link, partOf(listed)] : [title, listed?.book?.title ?? listed?.file];
  return hashText(JSON.stringify([group, season.id, session.id, reading, name]));
}

interface ReadingPdf extends SessionReading {
  /** Undefined if the PDF is unknown, and empty if it is only known to differ from all that have progress. */
  readonly fingerprint: string | undefined;
}

const pdfSlot = ({ uri }: SessionEntry, { id }: PaperOnPath): string => `${uri} ${id}`;

const paperOf = ({ entry, reading }: SessionReading): PaperOnPath | undefined =>
  scopeOf(entry).papers.find((paper) => paper.reading === reading);

const hasTalk = (record: object): boolean => Object.keys(record).some((name) => name.startsWith("talk"));

export class PaperProgress {
  readonly #stores: ProgressStores;
  /** The scopes that have been migrated. */
  readonly #opened = new WeakSet<ProgressScope>();
  readonly #listeners = new Set<() => void>();
  readonly #advanceListeners = new Set<(entry: SessionEntry) => void>();
  /** The keys of the PDFs that this window has found, by `pdfSlot`. */
  readonly #pdfs = new Map<string, string | undefined>();

  constructor(stores: ProgressStores) {
    this.#stores = stores;
  }

  pathIn(entry: SessionEntry): PathProgress {
    return readProgress(this.#sourceOf(entry));
  }

  /** See `byLatestWork`. */
  byRecency(entries: readonly SessionEntry[]): readonly SessionEntry[] {
    return byLatestWork(entries, (entry) => this.#sourceOf(entry));
  }

  /** See `lastGuideBefore`. */
  lastGuideBefore(entry: SessionEntry, entries: readonly SessionEntry[]): SessionEntry | undefined {
    return lastGuideBefore(scopeOf(entry), entries, (each) => this.#sourceOf(each));
  }

  /** Applies changes to the latest stored progress. They can be read at once. Rejects with a message for the user. */
  async change(entry: SessionEntry, changes: readonly ProgressChange[]): Promise<void> {
    const records = changedRecords(this.#sourceOf(entry), changes, Date.now());
    const stored = this.#store(entry, records);
    if (records.length > 0) this.refresh();
    await stored.catch((error: unknown) => {
      throw new Error(`Your progress was not saved: ${errorMessage(error)}`, { cause: error });
    });
    if (records.length > 0) for (const listener of this.#advanceListeners) listener(entry);
  }

  /** Returns the keys of the PDFs that have progress. Each starts with a fingerprint. */
  pdfKeys(): readonly string[] {
    const { person, profile = person } = this.#stores;
    const prefixes = ["idsrg.", viewedPrefix].map((prefix) => prefix + aliasAddress("pdf", "").key);
    return [...person.keys(), ...profile.keys()].flatMap((key) =>
      prefixes.flatMap((prefix) => (key.startsWith(prefix) ? key.slice(prefix.length) : [])),
    );
  }

  /** Whether a paper has progress that records no PDF. */
  lacksPdf(reading: SessionReading): boolean {
    const { id = "" } = paperOf(reading) ?? {};
    return this.#get(paperAddress(id)) !== undefined && storedAlias(id, "pdf", (at) => this.#get(at)) === "";
  }

  /**
   * Says which PDFs some readings have. Only the reader's own work should "replace" the PDF that their progress
   * records, because an organiser who swaps a paper may change its file before its title.
   */
  async setPdfs(pdfs: readonly ReadingPdf[], recorded: "keep" | "replace"): Promise<void> {
    const get: ProgressSource["get"] = (address) => this.#get(address);
    let hasChanged = false;
    const writes = pdfs.flatMap((found) => {
      const { entry, fingerprint } = found;
      const paper = paperOf(found);
      const reading = findReading(found);
      if (!paper || !reading) return [];
      const pdf = fingerprint && pdfKeyOf(reading, fingerprint, entry);
      const before = this.#pdfs.get(pdfSlot(entry, paper));
      this.#pdfs.set(pdfSlot(entry, paper), pdf);
      hasChanged ||=
        before !== pdf &&
        [before ?? storedAlias(paper.id, "pdf", get), pdf].some((key) => key && get(aliasAddress("pdf", key)));
      const isRecorded = recorded === "replace" || this.lacksPdf(found);
      return this.#store(
        entry,
        aliasRecords({ ...paper, aliases: { ...paper.aliases, ...(isRecorded && { pdf }) } }, get),
      );
    });
    if (hasChanged) this.refresh();
    await Promise.all(writes);
  }

  /** Calls the listener after this window has stored a change to a session's progress. */
  onDidAdvance(listener: (entry: SessionEntry) => void): { dispose(): void } {
    this.#advanceListeners.add(listener);
    return { dispose: () => void this.#advanceListeners.delete(listener) };
  }

  /** Returns the ids of the ideas that the reader has marked as known. */
  knownIdeas(): readonly string[] {
    const keys = this.#stores.person.keys().filter((key) => key.startsWith(knownIdeaPrefix));
    return keys.map((key) => key.slice(knownIdeaPrefix.length));
  }

  async knowIdea(id: string, isKnown: boolean): Promise<void> {
    await this.#stores.person.update(`${knownIdeaPrefix}${id}`, isKnown || undefined);
  }

  /**
   * Migrates all the stored progress, in this folder and without one, so that it shows in every folder.
   * Returns the unsaved answers that this folder's progress held.
   */
  async migrate(
    findSession: (name: string) => Promise<SessionEntry | undefined>,
  ): Promise<readonly (DraftRecord & { readonly session: string })[]> {
    const { person, folder, profile = person, folderId } = this.#stores;
    const withoutFolder = folderId === "" ? undefined : new PaperProgress({ person, folder: profile, folderId: "" });
    const names = sessionsToMigrate((key) => folder.get(key), folder.keys());
    const entries = (await Promise.all([...names].map(findSession))).filter((entry) => entry !== undefined);
    const answers = [...new Set(entries)].flatMap((entry) =>
      answerDraftsIn(this.#sourceOf(entry)).map((record) => ({ ...record, session: entry.uri })),
    );
    withoutFolder?.onDidChange(() => this.refresh());
    await withoutFolder?.migrate(findSession);
    if (entries.length > 0) this.refresh();
    return answers;
  }

  onDidChange(listener: () => void): { dispose(): void } {
    this.#listeners.add(listener);
    return { dispose: () => void this.#listeners.delete(listener) };
  }

  /** Notifies listeners so that they read the progress again. */
  refresh(): void {
    for (const listener of this.#listeners) listener();
  }

  /** A PDF that has only been viewed leaves no trace in the personal folder, so its new records go to the profile. */
  #store(entry: SessionEntry, records: readonly ProgressRecord[]): Promise<unknown> {
    const { person, profile = person } = this.#stores;
    const writes = records.map(({ area, key, record }) => {
      const isViewedOnly =
        entry.pdf?.isInMyPapers === false && area === "person" && !person.get(`idsrg.${key}`) && !hasTalk(record);
      if (isViewedOnly) return profile.update(`${viewedPrefix}${key}`, record);
      return this.#stores[area].update(`idsrg.${key}`, record);
    });
    return Promise.all(writes);
  }

  #get({ area, key }: RecordAddress): unknown {
    const { person, profile = person } = this.#stores;
    return this.#stores[area].get(`idsrg.${key}`) ?? profile.get(`${viewedPrefix}${key}`);
  }

  /** Opens a session's records. A restored tab may need them before `migrate` has reached its session. */
  #sourceOf(entry: SessionEntry): ProgressSource {
    const { folder, folderId } = this.#stores;
    const scope = scopeOf(entry);
    const papers = scope.papers.map((paper) => ({
      ...paper,
      aliases: { ...paper.aliases, pdf: this.#pdfs.get(pdfSlot(entry, paper)) },
    }));
    const source: ProgressSource = { scope: { ...scope, papers }, chapterShare, get: (address) => this.#get(address) };
    if (this.#opened.has(scope)) return source;
    this.#opened.add(scope);
    const earlier = earlierProgressOf((key) => folder.get(key), entry.uri, entry.session);
    if (!earlier) return source;
    // If the write fails, the original is still there for the next window.
    this.#store(entry, migrateProgress(source, { ...earlier, id: hashText(`${folderId} ${scope.session}`) })).catch(
      () => {},
    );
    return source;
  }
}
