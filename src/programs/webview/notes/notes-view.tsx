// Renders the state of a `NoteService` as cards and editors beside a text, and manages their focus.
import type { NoteFields } from "#reading/notes/note-change";
import { tagsOf } from "#reading/markdown/notes-tags";
import type { TextSpan } from "#reading/anchors/searchable-text";
import type { NoteDraft, Note } from "#programs/wire/note";
import type { CitablePaper } from "#programs/wire/reader";
import { type NoteActions, NoteCard } from "./note-card";
import { type EditorActions, NoteEditor } from "./note-editor";
import { type ChangeWording, describeAttaching, movedOut } from "./change-messages";
import { blankQuestionAt, draftFromNote, draftLocation, emptyDraft, isEmptyDraft } from "./note-drafts";
import { type LocatedNote, type NoteLocation, type Passage, pointAt } from "./note-location";
import type { NoteService } from "./note-service";
import { type OpenEditor, visibleNotes } from "./notes-state";
import { focusAndReveal, scrollToRange } from "./note-focus";
import { setHighlights } from "./note-highlights";
import { type PositionedNote, NotesOnPage, type NoteOrDraft } from "./notes-on-page";
import type { NotePosition, NoteSlots } from "./note-slots";
import type { NotesHost } from "./notes-host";
import { renderSlot } from "./notes-slot";
import { highlightChange } from "./highlight-change";
import { type AdjustablePassage, PassageEnds } from "./passage-ends";
import { enableUndoKeys } from "./undo-keys";
import { unfoldAncestors } from "../ui/folded-parts";
import { announce, announceFailure } from "../ui/status";

export class NotesView {
  readonly #service: NoteService;
  readonly #host: NotesHost;
  #slots: NoteSlots | undefined;
  #page: NotesOnPage | undefined;
  /** The notes on screen. */
  #notes: readonly LocatedNote[] = [];
  #papers: readonly CitablePaper[] = [];
  /** The colour that was last chosen, which new highlights take. */
  #colour: Note["colour"];
  readonly #ends = new PassageEnds((id) => this.#adjustablePassage(id));
  readonly #unfolded = new Set<string>();

  constructor(service: NoteService, host: NotesHost) {
    this.#service = service;
    this.#host = host;
    enableUndoKeys(service.undo, host.isShown);
    let drawn = service.state;
    service.subscribe(() => {
      const isOnlyTyping = service.state.notes === drawn.notes && service.state.pending === drawn.pending;
      const typed = isOnlyTyping && retypedEditor(drawn.editors, service.state.editors);
      drawn = service.state;
      if (typed) this.#page?.retype(typed);
      else if (isOnlyTyping) this.#draw();
      else this.refresh();
    });
  }

  /** Renders the notes into the slots of a newly rendered page. */
  mount(slots: NoteSlots): void {
    this.#slots = slots;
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
    this.#ends.refresh();
  }

  /** Updates the highlights after the page has rendered other parts of the text. */
  repaint(): void {
    this.#page?.repaint();
    this.#ends.refresh();
  }

  /** Returns the text offset of a passage. */
  startOf(passage: Passage): number | undefined {
    return this.#page?.position(passage).span?.start;
  }

  /** Selects the notes to show again, and renders those that have changed. */
  refresh(): void {
    if (!this.#page) return;
    const { locationOf } = this.#service.locator;
    const notes = visibleNotes(this.#service.state).map((note) => ({ note, location: locationOf(note) }));
    // Preserve the identity of unchanged notes and locations, because positions are cached by identity.
    const before = new Map(this.#notes.map((each) => [each.note.id, each]));
    this.#notes = (this.#host.withCards?.(notes) ?? notes).map(({ note, location }) => {
      const old = before.get(note.id);
      return { note: sameOrNew(old?.note, note), location: sameOrNew(old?.location, location) };
    });
    this.#draw();
  }

  /** Sets the papers that notes can cite. */
  setPapers(papers: readonly CitablePaper[]): void {
    if (JSON.stringify(papers) === JSON.stringify(this.#papers)) return;
    this.#papers = papers;
    this.#draw(() => true);
  }

  /** Sets the colour of the next highlights, if one is given. */
  chooseColour(colour: Note["colour"]): void {
    this.#colour = colour ?? this.#colour;
  }

  /** Opens an editor, or focuses the one already open at this location. A highlight is saved without one. */
  compose(kind: Note["kind"], location: NoteLocation): void {
    if (kind !== "highlight") return this.#openEditor(emptyDraft(kind, location));
    const page = this.#page;
    if (location.kind !== "passage" || !page) return announce("Select some text first.");
    getSelection()?.removeAllRanges();
    const change = highlightChange(location, this.#colour, {
      notes: this.#notes,
      spanOf: (other) => page.spanOf(other),
      passageAt: (span) => page.text.passageAt(span),
      fieldsAt: this.#service.locator.fieldsAt,
    });
    if (change) void this.#service.submit(change);
    else announce("This passage is already highlighted.");
  }

  #find(id: string): LocatedNote | undefined {
    return this.#notes.find(({ note }) => note.id === id);
  }

  /** Undefined for a note that has no card. */
  positionOf(id: string): NotePosition | undefined {
    const location = this.#find(id)?.location;
    return location && this.#page?.position(location);
  }

  #openEditor(draft: NoteDraft): void {
    this.#service.open(draft);
    focusEditor(draft.key);
  }

  #adjustablePassage(id: string): AdjustablePassage | undefined {
    const found = this.#find(id);
    const span = found && this.#page?.spanOf(found.location);
    const text = this.#page?.text;
    if (!found || found.note.author !== undefined || !span || !text) return undefined;
    const save = (to: TextSpan) => this.#edit(found.note, this.#service.locator.fieldsAt(text.passageAt(to)));
    return { id, text, span, save };
  }

  /** Scrolls to a note, or to the draft with this key, and focuses it. Returns false if it does not exist. */
  reveal(id: string): boolean {
    const position = this.positionOf(id);
    if (!position) return this.#revealDraft(id);
    unfoldAncestors(position.slot);
    this.#scrollToPassage(id);
    const card = this.focus(id);
    // The card is below its paragraph, which may run on beyond the window.
    card?.scrollIntoView({ block: position.ranges.length === 0 ? "center" : "nearest", behavior: "instant" });
    return true;
  }

  #revealDraft(key: string): boolean {
    const editor = this.#service.state.editors.find(({ draft, list }) => draft.key === key && list === undefined);
    if (!editor) return false;
    this.#host.scrollNear?.(draftLocation(editor.draft));
    focusEditor(key);
    return true;
  }

  /** Returns the passage's ranges, which may have had to be rendered first. */
  #scrollToPassage(id: string): readonly StaticRange[] {
    const location = this.#find(id)?.location;
    if (location) this.#host.scrollNear?.(location);
    const ranges = this.#passage(id);
    if (ranges[0]) scrollToRange(ranges[0]);
    return ranges;
  }

  /** Renders a note's card now, however late it comes in its slot, and returns that slot. */
  renderCard(id: string): HTMLElement | undefined {
    const slot = this.positionOf(id)?.slot;
    if (slot) this.#unfold(slot);
    return slot;
  }

  /** Focuses a note without scrolling, and returns its card. */
  focus(id: string): HTMLElement | undefined {
    const slot = this.renderCard(id);
    if (!slot) return undefined;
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
    const drafts = this.#service.state.editors
      .filter(({ list }) => list === undefined)
      .map((editor) => ({ kind: "draft", location: draftLocation(editor.draft), ...editor }) as const);
    const items = this.#notes.flatMap(({ note, location }): readonly NoteOrDraft[] => {
      const editors = drafts.filter(({ draft }) => draft.id === note.id);
      return editors.length > 0 ? editors : [{ kind: "note", note, location }];
    });
    // If a note was deleted elsewhere during editing, its draft remains as a new note.
    this.#page?.show([...items, ...drafts.filter((item) => !items.includes(item))], forceRender);
    this.#ends.refresh();
  }

  /** Returns the ranges of a note's passage, or of the closest match if the passage is gone. */
  #passage(id: string): readonly StaticRange[] {
    const position = this.positionOf(id);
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
      add: (location) => this.compose("note", location),
      item: (item) => this.#item(item),
    });
  }

  #item(item: PositionedNote) {
    if (item.kind === "note") {
      const {
        note,
        location,
        position: { lost, moved },
      } = item;
      return (
        <NoteCard key={note.id} {...{ note, location, lost, moved }} papers={this.#papers} actions={this.cardActions} />
      );
    }
    const { draft, problem, failure } = item;
    return (
      <NoteEditor
        key={`draft ${draft.key}`}
        {...{ draft, problem, failure }}
        note={this.#service.state.notes.find(({ id }) => id === draft.id)}
        papers={this.#papers}
        actions={this.editorActions}
      />
    );
  }

  get cardActions(): NoteActions {
    const { askGroup, openFile, copyPicture, asking } = this.#host;
    return { ...this.#cardActions, askGroup, openFile, copyPicture, ask: asking.open };
  }

  get editorActions(): EditorActions {
    const tags = () => this.#service.state.notes.flatMap(({ body }) => tagsOf(body));
    const { fieldHost, asking, quotationOf } = this.#host;
    return { ...this.#editorActions, fieldHost, prepareToAsk: asking.prepare, quotationOf, tags };
  }

  /** Saves the question first, so that it is kept whatever becomes of its answer. */
  #ask(key: string): void {
    const service = this.#service;
    // The rendered draft lags behind the typing.
    const draft = service.state.editors.find((each) => each.draft.key === key)?.draft;
    if (!draft) return;
    const id = service.finish(key);
    const note = isEmptyDraft(draft)
      ? blankQuestionAt(draftLocation(draft), service.locator)
      : visibleNotes(service.state).find((each) => each.id === id);
    if (note) this.#host.asking.open(note, true);
  }

  readonly #cardActions: Omit<NoteActions, "ask"> = {
    edit: (note) => this.#openEditor(draftFromNote(note, this.#service.locator)),
    adjust: ({ id }) => this.#ends.adjust(id),
    setColour: (note, colour) => {
      this.chooseColour(colour);
      this.#edit(note, { colour });
    },
    remove: (note) => {
      const slot = this.positionOf(note.id)?.slot;
      void this.#service.submit({ kind: "delete", id: note.id, seenBody: note.body });
      // A card that is removed gets no event when the pointer leaves it.
      setHighlights({ pointed: [] });
      slot?.querySelector<HTMLElement>("button")?.focus();
    },
    openPaper: (target) => this.#host.openPaper(target),
    setDone: (note, done) => this.#edit(note, { done }),
    setAudience: (note, audience) => this.#service.setAudience(note, audience),
    // The host moves a private note before it applies any change to it.
    moveOut: ({ id }) =>
      announceFailure(this.#service.write({ kind: "edit", id, fields: {} }).then(() => announce(movedOut))),
    attach: (note, location = this.#host.selectedPassage()) => {
      if (!location) return announce("Select some text first.");
      getSelection()?.removeAllRanges();
      this.#edit(note, this.#service.locator.fieldsAt(location), describeAttaching(note));
      this.reveal(note.id);
    },
    keep: (note) => {
      const span = this.positionOf(note.id)?.span;
      this.#cardActions.attach(note, span ? this.#page?.text.passageAt(span) : this.#find(note.id)?.location);
    },
    redraw: (note) => this.#host.selectArea?.(note, (area) => this.#cardActions.attach(note, area)),
    showPassage: (note) => {
      const passage = this.#scrollToPassage(note.id);
      const first = passage[0];
      const last = passage.at(-1);
      if (!first || !last) return;
      getSelection()?.setBaseAndExtent(first.startContainer, first.startOffset, last.endContainer, last.endOffset);
    },
    highlight: (note) => {
      setHighlights({ pointed: note ? this.#passage(note.id) : [] });
    },
  };

  readonly #editorActions: Omit<EditorActions, "tags" | "prepareToAsk"> = {
    ask: ({ key }) => this.#ask(key),
    change: ({ key }, change) => this.#service.edit(key, change),
    finish: (draft) => {
      const text = this.#slots?.focusAfterEditing();
      const id = this.#service.finish(draft.key);
      if (text && id !== undefined) text.focus({ preventScroll: true });
      else this.#focusAfter(draft, id);
    },
    remove: (draft, note) => {
      this.#service.cancel(draft.key);
      this.#cardActions.remove(note);
    },
    leave: ({ key }) => void this.#service.finish(key),
    discard: (draft) => {
      this.#service.cancel(draft.key);
      this.#focusAfter(draft, draft.id);
    },
  };

  /** Moves the focus from a closed editor to its note or, if there is none, to the button that opened it. */
  #focusAfter(draft: NoteDraft, id: string | undefined): void {
    const location = draftLocation(draft);
    if (id !== undefined) focusCard(id);
    else if (location.kind !== "passage") focusAndReveal(`[data-compose="${CSS.escape(pointAt(location) ?? "")}"]`);
  }

  #edit({ id }: Note, fields: NoteFields, wording?: ChangeWording): void {
    void this.#service.submit({ kind: "edit", id, fields }, wording);
  }
}

/** Returns the editor whose text has changed, if nothing else has. */
function retypedEditor(before: readonly OpenEditor[], now: readonly OpenEditor[]): OpenEditor | undefined {
  const withoutText = (editors: readonly OpenEditor[]): string =>
    JSON.stringify(editors.map((editor) => ({ ...editor, draft: { ...editor.draft, text: "" } })));
  return withoutText(before) === withoutText(now) ? now.find((editor, at) => editor !== before[at]) : undefined;
}

const focusEditor = (key: string): void => focusAndReveal(`[data-draft="${CSS.escape(key)}"] > textarea`);
const focusCard = (id: string): void => focusAndReveal(`[data-note="${CSS.escape(id)}"] [data-edit]`);

const sameOrNew = <T,>(before: T | undefined, now: T): T =>
  before !== undefined && (before === now || JSON.stringify(before) === JSON.stringify(now)) ? before : now;

function foldOf({ dataset }: HTMLElement): string {
  return `${dataset["slotPoint"] ?? ""} ${dataset["slotBlock"] ?? ""} ${dataset["slotLost"] === undefined ? "" : "lost"}`;
}
