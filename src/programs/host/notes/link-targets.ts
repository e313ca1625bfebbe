// What a wiki link in a note can name: a paper or session, one of its notes, a PDF in the open folder, or another
// Markdown file in the reader's personal folder.
import * as vscode from "vscode";
import { getOrInsert, memoize, uniqueBy } from "#base/maps";
import { matchesWords } from "#base/text";
import { isSummary } from "#reading/model/note";
import { formatWikiLink, nameKey, wikiLinksIn } from "#reading/model/personal-links";
import { citationKey, mainTitle, sourceName } from "#reading/model/citation";
import { uniquePaperId } from "#reading/papers/identity/paper-session";
import { noteLinkLabel } from "#reading/publishing/note-link-labels";
import type { Session } from "#reading/model/session";
import { ignoring } from "#programs/wire/failures";
import type { NoteLink } from "#programs/wire/note";
import { allSessions, type SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { pdfsInWorkspace } from "../library/papers/fingerprint";
import type { PaperFiles } from "../library/papers/paper-files";
import { homeOf } from "../library/papers/same-paper";
import { baseName, filesUnder } from "../platform/files";
import type { NoteStore } from "./note-store";
import { notePreview } from "./note-previews";
import { recentPapers } from "./recent-papers";
import { resolvePath, vaultAround } from "./vault-files";
import { GatheredNotes } from "./gathered-notes";

const choicesMax = 6;
/** How long a search for files is reused, so that it is not repeated for each letter. */
const searchLastsMs = 5000;

/** How many unopened PDFs may be read for one query. */
const recognisedMax = 3;

/** A PDF that has never been opened. `id` is the one that it will get. */
interface UnopenedPdf {
  readonly file: vscode.Uri;
  readonly id: string;
  readonly name: string;
}

const mainPapers = ({ readings }: Session) => readings.filter(({ role }) => role !== "related");

const namesOf = memoize((session: Session): ReadonlySet<string> => {
  const papers = mainPapers(session).flatMap((paper) => [paper.id, paper.title, citationKey(paper)]);
  const names = [session.fileName, session.title, session.short ?? "", ...papers];
  return new Set(names.flatMap((name) => [nameKey(name), nameKey(mainTitle(name))]).filter((key) => key !== ""));
});

const labelOf = ({ session }: SessionEntry): string => session.short ?? mainTitle(session.title);

const stemOf = (markdown: vscode.Uri): string => baseName(markdown).replace(/\.md$/i, "");

export class LinkTargets {
  readonly #library: SessionLibrary;
  readonly #notes: NoteStore;
  readonly #paperFiles: PaperFiles;
  #pdfs: { readonly at: number; readonly found: Promise<readonly UnopenedPdf[]> } | undefined;
  #ownFiles: { readonly at: number; readonly found: Promise<readonly vscode.Uri[]> } | undefined;
  readonly #recognise: (pdf: vscode.Uri) => Promise<void>;
  /** The attempts to recognise a PDF, by its URI. */
  readonly #attempts = new Map<string, Promise<void>>();

  /** `recognise` reads an unopened PDF's title, and adds it to the library as if it had been viewed. */
  constructor(
    library: SessionLibrary,
    notes: NoteStore,
    paperFiles: PaperFiles,
    recognise: (pdf: vscode.Uri) => Promise<void>,
  ) {
    this.#recognise = recognise;
    this.#paperFiles = paperFiles;
    this.#library = library;
    this.#notes = notes;
  }

  /** Returns the session with this name. A paper that the reader has on its own comes before its guide. */
  async session(name: string): Promise<SessionEntry | undefined> {
    const papers = await recentPapers(this.#library, this.#notes.index);
    const isNamed = (entry: SessionEntry): boolean => this.#isNamed(entry, name);
    const own = papers.find(({ entry, home }) => isNamed(entry) || (home.origin === "built-in" && isNamed(home)));
    return own?.entry ?? (await this.#library.openable()).find(isNamed);
  }

  /** Returns the PDF in the open folder that has this name and has never been opened. */
  async pdf(name: string): Promise<vscode.Uri | undefined> {
    const key = nameKey(name.replace(/\.pdf$/i, ""));
    return (await this.#findUnopened()).find((pdf) => [pdf.id, pdf.name].map(nameKey).includes(key))?.file;
  }

  /** Returns the file at a path, or the session whose notes that file holds. `source` is the file with the link. */
  async atPath(
    path: string,
    source: vscode.Uri | undefined,
  ): Promise<{ file: vscode.Uri; session: SessionEntry | undefined } | undefined> {
    const file = await resolvePath(path, source, this.#library.noteFolders.home);
    const named = file && (await this.session(stemOf(file)));
    return file && { file, session: this.#notes.index.isNotesFile(file) ? named : undefined };
  }

  /** Offers the reader's papers, the open folder's other PDFs, the guides, their other files, and then single notes. */
  async complete(query: string, from: SessionEntry): Promise<NoteLink[]> {
    if (query.trim() !== "") await this.#recogniseMatching(query);
    const own = await recentPapers(this.#library, this.#notes.index);
    const entries = allSessions(await this.#library.annotatable());
    const others = entries.filter(({ origin }) => origin !== "pdf").map((entry) => ({ entry, home: entry }));
    const opened = (await this.#library.openable())
      .filter(({ pdf }) => pdf?.isInMyPapers === false)
      .map((entry) => ({ entry, home: homeOf({ entry, reading: entry.session.id }, entries).entry }));
    const matching = (all: typeof others): Promise<NoteLink>[] =>
      all
        .filter(({ entry, home }) => entry.uri !== from.uri && home.uri !== from.uri)
        .filter(({ entry: { session, pdf }, home }) =>
          matchesWords(query, [
            labelOf(home),
            session.title,
            pdf?.id,
            ...mainPapers(session).flatMap((p) => [p.title, ...p.authors]),
          ]),
        )
        .slice(0, choicesMax)
        .map(({ entry, home }) => this.#paperChoice(entry, home));
    const papers = uniqueBy(
      await Promise.all([...matching([...own, ...opened]), ...matching(others)]),
      ({ link }) => link,
    ).slice(0, choicesMax);
    if (query.trim() === "" || papers.length === choicesMax) return papers;
    const annotated = await this.#notes.index.annotated(entries);
    if (!this.#ownFiles || Date.now() - this.#ownFiles.at > searchLastsMs)
      this.#ownFiles = { at: Date.now(), found: this.#findOwnFiles() };
    const files = (await this.#ownFiles.found)
      .map(({ path }) => /([^/]*)\.md$/i.exec(path)?.[1] ?? "")
      .filter((name) => matchesWords(query, [name]))
      .map((name) => ({ link: formatWikiLink(name, ""), label: name, detail: vscode.l10n.t("File") }));
    const notes = annotated
      .flatMap(({ entry, notes: all }) => all.map((note) => ({ entry, note })))
      .filter(({ note }) => note.author === undefined && !isSummary(note))
      .filter(({ note }) => matchesWords(query, [note.body, note.citation?.quotation]))
      .slice(0, choicesMax)
      .map(async ({ entry, note }) => {
        const file = (await this.#notes.index.locate(entry, note.id))?.uri;
        const link = formatWikiLink(`${file ? stemOf(file) : this.#stemOf(entry)}#^${note.id}`, noteLinkLabel(note));
        return { link, label: notePreview(note, entry), detail: vscode.l10n.t("Note on {0}", labelOf(entry)) };
      });
    return [...papers, ...files, ...(await Promise.all(notes))].slice(0, choicesMax);
  }

  /** Returns the other papers on which the reader has written a link to this one. */
  async linkingTo(page: SessionEntry): Promise<NoteLink[]> {
    const entries = allSessions(await this.#library.annotatable());
    const home = homeOf({ entry: page, reading: page.session.id }, entries).entry;
    const isNamed = ({ name }: { readonly name: string }): boolean =>
      [page, home].some((entry) => this.#isNamed(entry, name) || this.#isNamed(entry, name.replace(/.*\//, "")));
    const choices = (
      await this.#notes.index.annotated(entries.filter(({ uri }) => uri !== page.uri && uri !== home.uri))
    )
      .filter(({ notes }) => notes.some(({ author, body }) => author === undefined && wikiLinksIn(body).some(isNamed)))
      .map(({ entry }) => this.#paperChoice(entry));
    return Promise.all(choices);
  }

  /** Returns the name of the file that takes the reader's notes, which may end in their own. */
  #stemOf(entry: SessionEntry): string {
    return stemOf(this.#notes.index.destinationOf(entry).markdown);
  }

  #isNamed(entry: SessionEntry, name: string): boolean {
    return namesOf(entry.session).has(nameKey(name)) || nameKey(this.#stemOf(entry)) === nameKey(name);
  }

  /** The link names the file that takes the paper's notes, which may be another session's. */
  async #paperChoice(entry: SessionEntry, home = entry): Promise<NoteLink> {
    const [paper] = mainPapers(home.session);
    const label = labelOf(home);
    const { files } = await new GatheredNotes(this.#notes, this.#library).destination(entry);
    return {
      link: formatWikiLink(stemOf(files.markdown), label),
      label,
      detail: paper?.authors.length ? sourceName(paper) : "",
    };
  }

  /** A link must name the notes file, and only a PDF's title tells which that will be. An unreadable PDF gets none. */
  async #recogniseMatching(query: string): Promise<void> {
    if (!this.#pdfs || Date.now() - this.#pdfs.at > searchLastsMs)
      this.#pdfs = { at: Date.now(), found: this.#findUnopened() };
    const matches = (await this.#pdfs.found).filter(({ name }) => matchesWords(query, [name]));
    for (const { file } of matches.slice(0, recognisedMax))
      await getOrInsert(this.#attempts, file.toString(), () =>
        this.#recognise(file).catch(ignoring("a link to an unrecognised PDF opens it as a file")),
      );
  }

  async #findUnopened(): Promise<readonly UnopenedPdf[]> {
    const entries = await this.#library.openable();
    const [files, linked] = await Promise.all([pdfsInWorkspace(), this.#paperFiles.all(entries)]);
    const known = new Set(linked.map(({ file }) => file.toString()));
    const usedIds = new Set(entries.flatMap(({ pdf }) => pdf?.id ?? []));
    return files
      .filter((file) => !known.has(file.toString()))
      .map((file) => ({ file, name: baseName(file).replace(/\.pdf$/i, "") }))
      .map(({ file, name }) => ({
        file,
        id: uniquePaperId(name, usedIds),
        name: name.includes(" ") ? name : name.replaceAll(/[-_]+/g, " "),
      }))
      .toSorted((one, other) => one.name.localeCompare(other.name));
  }

  /** Lists the vault's Markdown files, nearest first, except the notes files. */
  async #findOwnFiles(): Promise<readonly vscode.Uri[]> {
    const files = await filesUnder(await vaultAround(this.#library.noteFolders.home));
    return files.filter((file) => /^[^.].*\.md$/i.test(baseName(file)) && !this.#notes.index.isNotesFile(file));
  }
}
