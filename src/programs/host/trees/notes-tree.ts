// The Notes view: unattached notes first, then the others by session in the library's order, then the files that match
// no session or paper. Sessions with no notes that pass the filter are omitted.
import * as vscode from "vscode";
import { type Facet, facetsOf, matchesFilter, parseStoredFilter } from "#reading/notes/notes-filter";
import { tabTitle } from "../library/session-names";
import type { Note } from "#programs/wire/reader";
import { commandId } from "../platform/commands";
import type { SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import type { StateStore } from "../library/progress";
import type { LostNote, NoteFinder } from "../notes/note-finder";
import { notePreview, describeNoteTarget, truncatePreview } from "../notes/note-previews";
import { type AnnotatedSession, compareDescending, lastWritten } from "../notes/note-index";
import type { NoteStore } from "../notes/note-store";
import { formatCount } from "#base/text";
import { areSameNotes, type LibraryNotes, libraryNotes, type UnmatchedFile } from "../notes/library-notes";
import { ignoring } from "#programs/wire/failures";
import type { Drafts } from "../notes/drafts";
import { showStrandedDraft, type StrandedDraft, strandedDrafts } from "../notes/stranded-drafts";

interface NoteNode {
  readonly kind: "note";
  readonly entry: SessionEntry;
  readonly note: Note;
  readonly lost?: LostNote | undefined;
}

interface SessionNotesNode extends AnnotatedSession {
  readonly kind: "notes";
  readonly isExpanded: boolean;
}

export type NotesNode =
  | SessionNotesNode
  | { readonly kind: "lost"; readonly notes: readonly NoteNode[] }
  | { readonly kind: "earlier"; readonly sessions: readonly AnnotatedSession[]; readonly isFiltered: boolean }
  | { readonly kind: "unmatched"; readonly children: readonly NotesNode[] }
  | { readonly kind: "draft"; readonly draft: StrandedDraft }
  | { readonly kind: "file"; readonly file: UnmatchedFile }
  | NoteNode;

interface Contents extends LibraryNotes {
  readonly drafts: readonly StrandedDraft[];
}

/** Further sessions are folded into one row, which also keeps the cost of a refresh constant. */
const recentMax = 12;
const filterKey = "notes.filter";

export class NotesTree implements vscode.TreeDataProvider<NotesNode>, vscode.Disposable {
  readonly #library: SessionLibrary;
  readonly #notes: NoteStore;
  readonly #finder: NoteFinder;
  readonly #memory: StateStore;
  readonly #drafts: Drafts;
  /** Read again only when the library changes, since typing strands no draft. */
  #stranded: Promise<readonly StrandedDraft[]> | undefined;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChangeTreeData = this.#changed.event;
  readonly #subscriptions: vscode.Disposable;
  /** What the rows were built from. Undefined from a refresh until the editor asks for them, as it does if visible. */
  #shown: Promise<Contents> | undefined;
  /** The URI of the session that is being read. */
  #current: string | undefined;

  constructor(library: SessionLibrary, notes: NoteStore, finder: NoteFinder, memory: StateStore, drafts: Drafts) {
    this.#drafts = drafts;
    this.#library = library;
    this.#notes = notes;
    this.#finder = finder;
    this.#memory = memory;
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      library.onDidChange(() => this.#reloadDrafts()),
      notes.index.onDidChange(() => this.#refreshIfChanged()),
    );
  }

  get filter(): readonly Facet[] {
    return parseStoredFilter(this.#memory.get(filterKey));
  }

  async setFilter(filter: readonly Facet[]): Promise<void> {
    await this.#memory.update(filterKey, filter.length === 0 ? undefined : filter);
    this.refresh();
  }

  /** Expands the notes of the session that is being read, and folds the others. */
  follow(entry: SessionEntry | undefined): void {
    if (entry === undefined || entry.uri === this.#current) return;
    this.#current = entry.uri;
    if (this.#shown) this.#changed.fire();
  }

  refresh(): void {
    this.#shown = undefined;
    this.#changed.fire();
  }

  /** A refresh makes an open context menu lose its row. */
  async #refreshIfChanged(): Promise<void> {
    if (!this.#shown) return;
    const [shown, current] = await Promise.all([this.#shown, this.#annotated()]);
    const hasSameNotes = areSame(shown.sessions, current.sessions) && areSame(shown.unmatched, current.unmatched);
    if (!hasSameNotes || JSON.stringify(shown.drafts) !== JSON.stringify(current.drafts)) this.refresh();
  }

  async #annotated(): Promise<Contents> {
    this.#stranded ??= strandedDrafts(this.#drafts, this.#library).catch(ignoring("the notes are listed anyway", []));
    const [notes, drafts] = await Promise.all([libraryNotes(this.#notes, this.#library), this.#stranded]);
    return { ...notes, drafts };
  }

  #reloadDrafts(): Promise<void> {
    this.#stranded = undefined;
    return this.#refreshIfChanged();
  }

  async showDraft(id: unknown): Promise<void> {
    const draft = (await this.#annotated()).drafts.find((each) => each.id === id);
    if (draft) await showStrandedDraft(this.#drafts, draft);
    await this.#reloadDrafts();
  }

  async getChildren(node?: NotesNode): Promise<NotesNode[]> {
    switch (node?.kind) {
      case "note":
      case "file":
      case "draft":
        return [];
      case "unmatched":
        return [...node.children];
      case "lost":
        return [...node.notes];
      case "earlier":
        return node.sessions.map((each) => sessionNode(each, node.isFiltered));
      case "notes":
        return node.notes.map((note) => ({ kind: "note", entry: node.entry, note }));
      case undefined:
        return this.#roots();
    }
  }

  async #roots(): Promise<NotesNode[]> {
    const { filter } = this;
    this.#shown ??= this.#annotated();
    const shown = await this.#shown;
    const visible = filtered(shown.sessions, filter);
    const unmatched: readonly NotesNode[] = [
      ...filtered(shown.unmatched, filter).map((file) => ({ kind: "file" as const, file })),
      ...(filter.length > 0 ? [] : shown.drafts).map((draft) => ({ kind: "draft" as const, draft })),
    ];
    const lost: NoteNode[] = [];
    const attached: AnnotatedSession[] = [];
    for (const session of visible) {
      const { entry, notes } = session;
      // A standalone paper has no guide whose text could change.
      if (entry.origin === "pdf") {
        attached.push(session);
        continue;
      }
      const found = await this.#finder.lostNotes(entry, notes);
      const rest = found.size > 0 ? notes.filter(({ id }) => !found.has(id)) : notes;
      for (const note of notes)
        if (found.has(note.id)) lost.push({ kind: "note", entry, note, lost: found.get(note.id) });
      if (rest.length > 0) attached.push({ entry, notes: rest });
    }
    const byRecency = attached.toSorted((one, other) =>
      compareDescending(lastWritten(one.notes), lastWritten(other.notes)),
    );
    const open = attached.find(({ entry }) => entry.uri === this.#current) ?? byRecency[0];
    const recent = new Set([open, ...byRecency.slice(0, recentMax)]);
    const earlier = attached.filter((each) => !recent.has(each));
    const isFiltered = filter.length > 0;
    return [
      ...(lost.length === 0 ? [] : [{ kind: "lost" as const, notes: lost }]),
      ...attached.filter((each) => recent.has(each)).map((each) => sessionNode(each, each === open || isFiltered)),
      ...(earlier.length === 0 ? [] : [{ kind: "earlier" as const, sessions: earlier, isFiltered }]),
      ...(unmatched.length === 0 ? [] : [{ kind: "unmatched" as const, children: unmatched }]),
    ];
  }

  getTreeItem(node: NotesNode): vscode.TreeItem {
    switch (node.kind) {
      case "lost":
        return lostItem(node.notes.length);
      case "notes":
        return sessionItem(node);
      case "earlier":
        return earlierItem(node.sessions.length);
      case "unmatched":
        return unmatchedItem();
      case "draft":
        return draftItem(node.draft);
      case "file":
        return fileItem(node.file);
      case "note":
        return noteItem(node);
    }
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }
}

const sessionNode = (session: AnnotatedSession, isExpanded: boolean): SessionNotesNode => ({
  ...session,
  kind: "notes",
  isExpanded,
});

const areSame = (one: readonly AnnotatedSession[], other: readonly AnnotatedSession[]): boolean =>
  one.length === other.length &&
  one.every(
    ({ entry, notes }, at) => entry.session === other[at]?.entry.session && areSameNotes(notes, other[at].notes),
  );

function filtered<T extends AnnotatedSession>(sessions: readonly T[], filter: readonly Facet[]): readonly T[] {
  if (filter.length === 0) return sessions;
  return sessions
    .map((each) => ({
      ...each,
      notes: each.notes.filter((note) => matchesFilter(facetsOf(note, each.entry.uri), filter)),
    }))
    .filter(({ notes }) => notes.length > 0);
}

function lostItem(count: number): vscode.TreeItem {
  const item = new vscode.TreeItem(vscode.l10n.t("Unattached notes"), vscode.TreeItemCollapsibleState.Expanded);
  item.id = "lost";
  item.iconPath = new vscode.ThemeIcon("debug-disconnect");
  item.description = String(count);
  item.contextValue = "lost";
  item.tooltip = vscode.l10n.t("The passages of these notes have changed. Attach each note to a new passage.");
  item.accessibilityInformation = { label: vscode.l10n.t("Unattached notes: {0}", count) };
  return item;
}

function earlierItem(count: number): vscode.TreeItem {
  const item = new vscode.TreeItem(vscode.l10n.t("Earlier"), vscode.TreeItemCollapsibleState.Collapsed);
  item.id = "earlier";
  item.iconPath = new vscode.ThemeIcon("history");
  item.description = String(count);
  item.accessibilityInformation = { label: vscode.l10n.t("Earlier sessions and papers: {0}", count) };
  return item;
}

function unmatchedItem(): vscode.TreeItem {
  const item = new vscode.TreeItem(vscode.l10n.t("Other notes"), vscode.TreeItemCollapsibleState.Expanded);
  item.id = "unmatched";
  item.iconPath = new vscode.ThemeIcon("archive");
  item.tooltip = vscode.l10n.t(
    "The session or paper of these notes has been removed, or is in a folder that is not open.",
  );
  return item;
}

function fileItem({ entry, file: { markdown }, notes }: UnmatchedFile): vscode.TreeItem {
  const item = new vscode.TreeItem(entry.session.title);
  item.id = markdown.toString();
  item.iconPath = new vscode.ThemeIcon("markdown");
  item.description = formatCount(notes.length, "note");
  item.tooltip = markdown.fsPath;
  item.command = { command: "vscode.open", title: vscode.l10n.t("Open"), arguments: [markdown] };
  return item;
}

function draftItem({ id, text }: StrandedDraft): vscode.TreeItem {
  const item = new vscode.TreeItem(truncatePreview(text));
  item.id = `draft ${id}`;
  item.iconPath = new vscode.ThemeIcon("edit");
  item.description = vscode.l10n.t("draft");
  item.command = { command: commandId("openNote"), title: vscode.l10n.t("Open"), arguments: [{ draft: id }] };
  return item;
}

function sessionItem({ entry, notes, isExpanded }: SessionNotesNode): vscode.TreeItem {
  const { uri, session, origin } = entry;
  const { Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
  const count = notes.length;
  const isPaper = origin === "pdf";
  const label = isPaper ? session.title : tabTitle(entry);
  const item = new vscode.TreeItem(label, isExpanded ? Expanded : Collapsed);
  item.tooltip = session.title;
  // The editor remembers by id whether a row is folded.
  item.id = isExpanded ? `${uri}#expanded` : uri;
  item.iconPath = new vscode.ThemeIcon(isPaper ? "file-pdf" : "book");
  item.description = formatCount(count, "note");
  item.contextValue = "notes";
  item.accessibilityInformation = {
    label:
      label === (session.short ?? session.title) || isPaper
        ? vscode.l10n.t("{0}, notes: {1}", session.title, count)
        : vscode.l10n.t("Session {0}: {1}, notes: {2}", session.number, session.title, count),
  };
  return item;
}

function noteItem(node: NoteNode): vscode.TreeItem {
  const { note, entry, lost } = node;
  const nearest = lost?.candidate && describeNoteTarget({ ...note, target: lost.candidate }, entry);
  const preview = notePreview(note, entry);
  const targetText = describeNoteTarget(note, entry);
  // A plain highlight already has its passage as its label.
  const description = nearest
    ? vscode.l10n.t("closest passage: {0}", nearest)
    : targetText === `“${preview}”`
      ? ""
      : targetText;
  const item = new vscode.TreeItem(preview);
  item.id = `${entry.uri}?${lost ? "lost/" : ""}${note.id}`;
  item.iconPath = noteIcon(note);
  const byline = [note.author ?? "", description].filter((part) => part !== "").join(" · ");
  item.description = byline;
  item.tooltip = [targetText, lost ? description : "", note.body].filter((part) => part !== "").join("\n\n");
  const contextValue = lost ? (lost.candidate ? "note.lost.candidate" : "note.lost") : "note";
  // Another member's note has no menu, because only its author changes it.
  item.contextValue = note.author === undefined ? contextValue : "sharedNote";
  const states = vscode.TreeItemCheckboxState;
  if (note.kind === "todo" && note.author === undefined) {
    const label = vscode.l10n.t("Done: {0}", preview);
    item.checkboxState = {
      state: note.done ? states.Checked : states.Unchecked,
      tooltip: label,
      accessibilityInformation: { label },
    };
  }
  item.accessibilityInformation = { label: [preview, byline].filter((part) => part !== "").join(", ") };
  item.command = { command: commandId("open"), title: vscode.l10n.t("Open"), arguments: [node] };
  return item;
}

const icons: Readonly<Record<Note["kind"], string>> = {
  note: "note",
  highlight: "paintcan",
  question: "question",
  todo: "tasklist",
};

function noteIcon({ kind, done }: Pick<Note, "kind" | "done">): vscode.ThemeIcon {
  return new vscode.ThemeIcon(done ? "pass" : icons[kind]);
}
