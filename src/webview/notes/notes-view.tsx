// Renders the state of a `NoteService` as cards and editors beside a text, and manages their focus.
import type { NoteFields } from "../../reading/notes/note-change";
import type { TextSpan } from "../../reading/notes/searchable-text";
import type { NoteDraft, Note, NoteTarget } from "../../wire/note";
import type { CitablePaper } from "../../wire/reader";
import { type NoteActions, NoteCard } from "./note-card";
import { type EditorActions, NoteEditor } from "./note-editor";
import { type ChangeWording, describeAttaching } from "./change-messages";
import { draftFromNote, draftKey } from "./note-drafts";
import type { NoteService } from "./note-service";
import { visibleNotes } from "./notes-state";
import { focusAndReveal, scrollToRange } from "./note-focus";
import { setHighlights } from "./note-highlights";
import { type PositionedNote, NotesOnPage, type NoteOrDraft } from "./notes-on-page";
import type { NoteSlots } from "./note-slots";
import type { NotesHost } from "./notes-host";
import { renderSlot } from "./notes-slot";
import { highlightChanges } from "./highlight-changes";
import { type AdjustablePassage, PassageHandles } from "./passage-handles";
import { enableUndoKeys } from "./undo-keys";
import { announce } from "../ui/status";

export class NotesView {
  readonly #service: NoteService;
  readonly #host: NotesHost;
  #page: NotesOnPage | undefined;
  /** The notes on screen. */
  #notes: readonly Note[] = [];
  #papers: readonly CitablePaper[] = [];
  /** The colour that was last chosen on a card, which new highlights take. */
  #colour: Note["colour"];
  readonly #handles = new PassageHandles((id) => this.#adjustablePassage(id));
  readonly #unfolded = new Set<string>();

  constructor(service: NoteService, host: NotesHost) {
    this.#service = service;
    this.#host = host;
    enableUndoKeys(service.undo, host.isShown);
    let drawn = service.state;
    service.subscribe(() => {
      const isOnlyTyping = service.state.notes === drawn.notes && service.state.pending === drawn.pending;
      drawn = service.state;
      if (isOnlyTyping) this.#draw();
      else this.refresh();
    });
  }

  /** Renders the notes into the slots of a newly rendered page. */
  mount(slots: NoteSlots): void {
    this.#page = new NotesOnPage(slots, (slot, items) => this.#drawSlot(slot, items));
    this.refresh();
  }

  unmount(): void {
    this.#page?.dispose();
    this.#page = undefined;
  }

  /** Lays out the notes again after the page's width or content has changed. */
  arrange(): void {
    this.#page?.arrange();
    this.#handles.refresh();
  }

  /** Updates the highlights after the page has rendered other parts of the text. */
  repaint(): void {
    this.#page?.repaint();
    this.#handles.refresh();
  }

  /** Returns the text offset of a target's passage. */
  startOf(target: NoteTarget): number | undefined {
    return this.#page?.position(target).span?.start;
  }

  /** Selects the notes to show again, and renders those that have changed. */
  refresh(): void {
    if (!this.#page) return;
    const notes = visibleNotes(this.#service.state);
    // Preserve the identity of unchanged notes and targets, because positions are cached by identity.
    const before = new Map(this.#notes.map((note) => [note.id, note]));
    this.#notes = (this.#host.present?.(notes) ?? notes).map((note) => sameOrNew(before.get(note.id), note));
    this.#draw();
  }

  /** Sets the papers that notes can cite. */
  setPapers(papers: readonly CitablePaper[]): void {
    if (JSON.stringify(papers) === JSON.stringify(this.#papers)) return;
    this.#papers = papers;
    this.#draw(() => true);
  }

  /** Opens an editor, or focuses the one already open for this target. A highlight is saved without one. */
  compose(kind: Note["kind"], target: NoteTarget): void {
    if (kind !== "highlight") return this.#openEditor({ key: draftKey(target), kind, target, text: "" });
    if (!target.quote) return announce("Select some text first.");
    getSelection()?.removeAllRanges();
    const changes = highlightChanges(target, this.#colour, this.#notes, this.#page);
    if (changes.length > 0) void this.#service.submit(changes);
    else announce("This passage is already highlighted.");
  }

  #openEditor(draft: NoteDraft): void {
    this.#service.open(draft);
    focusAndReveal(`[data-draft="${CSS.escape(draft.key)}"] > textarea`);
  }

  #adjustablePassage(id: string): AdjustablePassage | undefined {
    const note = this.#notes.find((each) => each.id === id && each.author === undefined);
    const [span, text] = [note && this.#page?.spanOf(note.target), this.#page?.text];
    if (!note || !span || !text) return undefined;
    const save = (to: TextSpan) => this.#edit(note, { target: text.target(to) });
    return { id, text, span, save };
  }

  /** Scrolls to a note and focuses it. Returns false if it does not exist. */
  reveal(id: string): boolean {
    const note = this.#notes.find((each) => each.id === id);
    if (!note || !this.#page) return false;
    const { ranges } = this.#page.position(note.target);
    this.#host.scrollNear?.(note.target);
    const [passage] = this.#passage(note);
    if (passage) scrollToRange(passage);
    const card = this.focus(id);
    if (ranges.length === 0) card?.scrollIntoView({ block: "center", behavior: "instant" });
    return true;
  }

  /** Focuses a note without scrolling, and returns its card. */
  focus(id: string): HTMLElement | undefined {
    const note = this.#notes.find((each) => each.id === id);
    const slot = note && this.#page?.position(note.target).slot;
    if (!slot) return undefined;
    this.#unfold(slot);
    const card = slot.querySelector<HTMLElement>(`[data-note="${CSS.escape(id)}"]`) ?? undefined;
    (card?.querySelector<HTMLElement>("[data-edit]") ?? slot).focus({ preventScroll: true });
    return card;
  }

  /** Returns the note whose passage contains a DOM position. */
  noteAt(node: Node, offset: number): Note | undefined {
    return this.#page?.noteAt(node, offset);
  }

  /** By default, drafts are always rendered again, because their error messages may have changed. */
  #draw(forceRender: (item: NoteOrDraft) => boolean = ({ kind }) => kind === "draft"): void {
    const drafts = this.#service.state.editors.map(({ draft }) => ({ kind: "draft", draft }) as const);
    const items = this.#notes.flatMap((note): readonly NoteOrDraft[] => {
      const editors = drafts.filter(({ draft }) => draft.id === note.id);
      return editors.length > 0 ? editors : [{ kind: "note", note }];
    });
    // If a note was deleted elsewhere during editing, its draft remains as a new note.
    this.#page?.show([...items, ...drafts.filter((item) => !items.includes(item))], forceRender);
    this.#handles.refresh();
  }

  /** Returns the ranges of a note's passage, or of the closest match if the passage is gone. */
  #passage(note: Note): readonly StaticRange[] {
    const position = this.#page?.position(note.target);
    return position?.lost?.ranges ?? position?.ranges ?? [];
  }

  #unfold(slot: HTMLElement): void {
    this.#unfolded.add(foldOf(slot));
    this.#page?.renderSlot(slot);
  }

  #drawSlot(slot: HTMLElement, items: readonly PositionedNote[]): void {
    const unfolded = this.#unfolded.has(foldOf(slot));
    renderSlot(slot, items, {
      isShown: ({ id }) => unfolded || this.#service.state.changedIds.has(id),
      unfold: () => this.#unfold(slot),
      add: (target) => this.compose("note", target),
      item: (item) => this.#item(item),
    });
  }

  #item(item: PositionedNote) {
    if (item.kind === "note") {
      const {
        note,
        position: { lost, moved },
      } = item;
      return (
        <NoteCard
          key={note.id}
          {...{ note, lost, moved }}
          papers={this.#papers}
          actions={{ ...this.#cardActions, askGroup: this.#host.askGroup }}
        />
      );
    }
    const { draft } = item;
    return (
      <NoteEditor
        key={`draft ${draft.key}`}
        draft={draft}
        papers={this.#papers}
        failure={this.#service.state.editors.find((editor) => editor.draft === draft)?.failure}
        actions={this.#editorActions}
      />
    );
  }

  readonly #cardActions: NoteActions = {
    edit: (note) => this.#openEditor(draftFromNote(note)),
    adjust: () => this.#handles.focus(),
    setColour: (note, colour) => {
      this.#colour = colour ?? "yellow";
      this.#edit(note, { colour: this.#colour });
    },
    remove: (note) => {
      const slot = this.#page?.position(note.target).slot;
      void this.#service.submit([{ kind: "delete", id: note.id, seenBody: note.body }]);
      slot?.querySelector<HTMLElement>("button")?.focus();
    },
    openFile: (note) => this.#host.openFile(note.id),
    openPaper: (target) => this.#host.openPaper(target),
    openLab: (target) => this.#host.openLab(target),
    setDone: (note, done) => this.#edit(note, { done }),
    attach: (note, target = this.#host.selectionTarget()) => {
      if (!target?.quote) return announce("Select some text first.");
      getSelection()?.removeAllRanges();
      this.#edit(note, { target }, describeAttaching(note));
      this.reveal(note.id);
    },
    showPassage: (note) => {
      this.#host.scrollNear?.(note.target);
      const passage = this.#passage(note);
      const [first, last] = [passage[0], passage.at(-1)];
      if (!first || !last) return;
      scrollToRange(first);
      getSelection()?.setBaseAndExtent(first.startContainer, first.startOffset, last.endContainer, last.endOffset);
    },
    highlight: (note) => {
      setHighlights({ pointed: note ? this.#passage(note) : [] });
    },
  };

  readonly #editorActions: EditorActions = {
    change: ({ key }, change) => this.#service.edit(key, change),
    finish: (draft) => this.#focusAfter(draft, this.#service.finish(draft.key)),
    leave: ({ key }) => void this.#service.finish(key),
    discard: (draft) => {
      this.#service.cancel(draft.key);
      this.#focusAfter(draft, draft.id);
    },
  };

  /** Moves the focus from a closed editor to its note or, if there is none, to the button that opened it. */
  #focusAfter({ target }: NoteDraft, id: string | undefined): void {
    if (id !== undefined) focusCard(id);
    else if (!target.quote) focusAndReveal(`[data-compose="${CSS.escape(target.point ?? "")}"]`);
  }

  #edit({ id }: Note, fields: NoteFields, wording?: ChangeWording): void {
    void this.#service.submit([{ kind: "edit", id, fields }], wording);
  }
}

const focusCard = (id: string): void => focusAndReveal(`[data-note="${CSS.escape(id)}"] [data-edit]`);

function sameOrNew(before: Note | undefined, now: Note): Note {
  if (!before || before === now) return now;
  if (JSON.stringify(before) === JSON.stringify(now)) return before;
  const target = JSON.stringify(before.target) === JSON.stringify(now.target) ? before.target : now.target;
  return { ...now, target };
}

function foldOf({ dataset }: HTMLElement): string {
  return `${dataset["slotPoint"] ?? ""} ${dataset["slotBlock"] ?? ""} ${dataset["slotLost"] === undefined ? "" : "lost"}`;
}
