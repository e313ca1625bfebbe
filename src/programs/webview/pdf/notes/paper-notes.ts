// Connects the shared notes view to a paper: the same cards and editors as in a guide, on passages, areas and pages.
import { fenceCode } from "#reading/markdown/code-quotation";
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { NoteChange } from "#reading/notes/note-change";
import { expandToWords, type TextSpan } from "#reading/anchors/searchable-text";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { Note } from "#programs/wire/note";
import {
  type LocatedNote,
  type NoteLocation,
  onPage,
  pageAt,
  type Passage,
  areaAt,
  doubtAt,
} from "../../notes/note-location";
import { fieldHostOf } from "../../notes/note-field";
import { NoteService } from "../../notes/note-service";
import { visibleNotes } from "../../notes/notes-state";
import { type PageDrafts, pageDrafts } from "../../notes/page-drafts";
import { NotesView } from "../../notes/notes-view";
import { toLiveRange, selectedRange, trimSpan } from "../../notes/page-text";
import { installSelectionBar } from "../../notes/selection-note";
import { announce, copyText, announceFailure } from "../../ui/status";
import type { PaperState, SearchMatch, WhoseNotes } from "../paper-state";
import type { RenderedPage } from "../viewer";
import { copyPicture, loadAreaPicture, type PictureName, pictureVersionOf, saveAreaPicture } from "./area-picture";
import { ProvisionalHighlights } from "./provisional-highlights";
import type { EmbeddedAnnotation } from "./embedded-annotations";
import { annotationsToNotes, isImported } from "./import-annotations";
import { installInlineCards } from "./inline-cards";
import { PaperNoteSlots, type SlotFrame } from "./paper-slots";
import type { TextLayerMap } from "./text-layer-map";
import { citationAt, citedLocation } from "./citations";
import { installPlainTextCopy } from "./selected-text";
import type { PaperHost } from "../paper-host";
import { type PaperFileContent, PaperVersion } from "./paper-version";
import { PaperSelection } from "./paper-selection";
import { sentenceFrom } from "./next-sentence";
import { containsPhrase } from "./card-text";
import { type PlannedSection, sectionCitations } from "./section-notes";
import { cardsMax, haveSameMarks, isAmong, markedAreas, notesOnPaper, notesWithCards } from "./shown-notes";
import { noFile, type PaperNotesEffect, type PaperNotesEvent, type ReadText, update } from "./state";
import { type Citation, hasCrop, placeName } from "#reading/model/note";

interface PaperNotesDependencies extends SlotFrame {
  readonly host: PaperHost;
  readonly draftScope: string;
  readonly citation: () => string;
  /** Returns the current match of Find, which stands in for a selection. */
  readonly match: () => TextSpan | undefined;
  readonly whose: () => WhoseNotes;
  /** Called when the reader starts a note, which must not be hidden. */
  readonly composing: () => void;
  /** Switches on the area tool, whose result goes to `onAreaSelected`. */
  readonly selectArea: () => void;
  /** Called when a note or a draft has changed. */
  readonly changed: (summary: Pick<PaperState, "notes" | "areas">) => void;
}

/** The share of the viewport left above a passage that is scrolled into view. */
const lead = 0.4;

export class PaperNotes {
  readonly selection: PaperSelection;
  /** Also holds the notes that cite no paper, which have no card beside the pages. */
  readonly service: NoteService;
  readonly view: NotesView;
  readonly #dependencies: PaperNotesDependencies;
  readonly #drafts: PageDrafts;
  readonly #updateSelectionBar: () => void;
  #state = noFile;

  constructor(dependencies: PaperNotesDependencies) {
    this.#dependencies = dependencies;
    const { host, draftScope, viewer, scroller, column, inline } = dependencies;
    const { call, editor, reading } = host;
    this.selection = new PaperSelection(viewer, () => this.#textLayers);
    this.#drafts = pageDrafts({
      send: editor && ((record) => editor("keepDraft", { ...record, reading })),
      paper: draftScope,
    });
    this.service = new NoteService({
      drafts: this.#drafts.store,
      send: async ({ change, records }) => {
        const result = await call("changeNote", { change: await this.#withPicture(change), records, reading });
        announceFailure(this.#correctQuotation(change));
        return result;
      },
      isShown: () => scroller.isConnected,
      locator: {
        isPaper: true,
        locationOf: (note) => this.locationOf(this.cited(note)),
        fieldsAt: (location) => ({ citation: this.#citation(location) }),
      },
      announce,
    });
    this.view = new NotesView(this.service, {
      isShown: () => scroller.isConnected,
      withCards: (notes) =>
        notesWithCards(notes, {
          ...this.service.state,
          isOnPages: (note) => this.#isOnPages(note),
          currentPage: viewer.view.page,
          revealed: this.#state.revealed,
          pageOf: (location) => this.#pageOf(location),
        }),
      askGroup: host.askGroup,
      asking: host.asking(reading),
      openFile: editor && ((id) => announceFailure(editor("openNote", { id, reading }))),
      copyPicture: (note) => announceFailure(copyPicture(this.pictureOf(note))),
      fieldHost: fieldHostOf(editor, reading),
      openPaper: () => {},
      quotationOf: async (passage) => {
        await this.#state.version?.prepare(passage);
        return this.#citation(passage).quotation;
      },
      selectedPassage: () => this.#selectedPassage(),
      selectArea: (note, use) => {
        this.#dispatch({ kind: "adjusting", adjustment: { note, use } });
        dependencies.selectArea();
      },
      scrollNear: (location) => this.#scrollTo(location),
    });
    let seen = this.service.state;
    this.service.subscribe(() => {
      const before = seen;
      seen = this.service.state;
      if (!haveSameMarks(before, seen)) this.#notify();
    });
    this.#updateSelectionBar = installSelectionBar(
      () => scroller,
      () => ({ span: (range) => this.#textLayers?.span(range) }),
      (kind, colour) => {
        this.view.chooseColour(colour);
        this.compose(kind);
      },
      [{ name: "Copy quote", act: () => announceFailure(this.#copyQuotation()) }],
    );
    installInlineCards(viewer, scroller, inline);
    installPlainTextCopy(scroller, () => this.#textLayers);
    for (const event of ["pointerup", "keyup"])
      scroller.addEventListener(event, () => void this.#state.version?.prepare(this.#passageOf(selectedRange())));
    scroller.addEventListener("click", (event) => {
      const note = this.noteAt(event);
      if (note) this.view.focus(note.id);
    });
    scroller.addEventListener("scroll", () => this.#text?.slots.followScroll(), { passive: true });
    // A card's size and placement depend on the focus.
    for (const event of ["focusin", "focusout"])
      for (const layer of [column, inline])
        layer.addEventListener(event, () => requestAnimationFrame(() => this.arrange()));
  }

  #dispatch(event: PaperNotesEvent): void {
    const [state, ...effects] = update(this.#state, event);
    this.#state = state;
    for (const effect of effects) this.#perform(effect);
  }

  #perform(effect: PaperNotesEffect): void {
    switch (effect.kind) {
      case "removeEarly":
        return effect.early.dispose();
      case "mount":
        for (const page of effect.pages) effect.text.layers.addPage(page);
        this.view.mount(effect.text.slots);
        this.#updateSelectionBar();
        return this.#notify();
      case "compose":
        return this.composeOn(effect.request.kind, this.#selectedPassage() ?? this.#currentPage());
      case "composeDeferred": {
        const { kind, range } = effect.request;
        const location = range ? this.#passageOf(toLiveRange(range)) : this.#currentPage();
        if (location) return this.composeOn(kind, location);
        return announce("The selection was lost while the paper was loading. Select the text again.");
      }
      case "useArea":
        return effect.adjustment ? effect.adjustment.use(effect.area) : this.composeOn("note", effect.area);
      case "announce":
        return announce(effect.message);
    }
  }

  get #text(): ReadText | undefined {
    return this.#state.file.kind === "ready" ? this.#state.file.text : undefined;
  }

  get #textLayers(): TextLayerMap | undefined {
    return this.#text?.layers;
  }

  get #early(): ProvisionalHighlights | undefined {
    return this.#state.file.kind === "opening" ? this.#state.file.early : undefined;
  }

  get #notes(): readonly Note[] {
    return visibleNotes(this.service.state)
      .map((note) => this.cited(note))
      .filter(({ citation }) => citation);
  }

  #isOnPages(note: Note): boolean {
    return isAmong(this.#dependencies.whose(), note) && this.cited(note).citation !== undefined;
  }

  get #shownNotes(): readonly Note[] {
    return this.#notes.filter((note) => this.#isOnPages(note));
  }

  /** Gives a section's note the citation of its heading, for display only. Returns any other note as it is. */
  cited<N extends Partial<Pick<Note, "id" | "answers" | "citation">>>(note: N): N {
    const citation = !note.citation && this.#text?.citeSection?.(note);
    return citation ? { ...note, citation } : note;
  }

  /** Names the heading that an article has above a citation, for display only. The stored one may be out of date. */
  withHeading<N extends Pick<Note, "citation">>(note: N): N {
    const { citation } = note;
    const heading = citation && this.#state.version?.headingOf(citation);
    return heading && heading !== citation.heading ? { ...note, citation: { ...citation, heading } } : note;
  }

  /** Called whenever the reading plan's sections have been found in the text. */
  placeSections(sections: readonly PlannedSection[]): void {
    const { version } = this.#state;
    const text = this.#textLayers;
    if (!version || !text) return;
    const { reading } = this.#dependencies.host;
    this.#dispatch({ kind: "planned", citeSection: sectionCitations(sections, reading, text, version) });
    this.refresh();
  }

  /** Selects and places the notes again. */
  refresh(): void {
    this.#early?.repaint();
    this.view.refresh();
    this.#notify();
  }

  /** Returns a match for each note on the pages whose text contains a phrase. */
  cardsContaining(query: string): readonly SearchMatch[] {
    const text = this.#textLayers;
    return this.#shownNotes
      .filter((note) => containsPhrase(note, query))
      .map((note) => {
        const location = this.locationOf(note);
        const page = pageAt(location) ?? 1;
        const span = location.kind === "passage" ? text?.locate(location.quote, page) : undefined;
        const start = span?.end ?? text?.passages.paper.pages[page - 1] ?? 0;
        return { start, end: start, note: note.id };
      });
  }

  /** Scrolls to the card that has Find's current match, and holds it open until the next call. The focus stays. */
  showFound(id: string | undefined): void {
    if (id !== undefined) this.#keepCard(id);
    this.#text?.slots.showFound(id === undefined ? undefined : this.view.renderCard(id));
  }

  #keepCard(id: string): void {
    this.#dispatch({ kind: "revealed", id });
    this.pageChanged();
  }

  get drafts(): DraftStore {
    return this.#drafts.store;
  }

  /** Returns the note whose passage a click has hit, unless the click ends a selection. */
  noteAt(event: MouseEvent): Note | undefined {
    // A button may have closed its card, and so have moved a passage under the pointer.
    if (event.composedPath().includes(this.#dependencies.inline)) return undefined;
    const { clientX, clientY } = event;
    const caret = selectedRange() ? null : document.caretRangeFromPoint(clientX, clientY);
    return caret ? this.view.noteAt(caret.startContainer, caret.startOffset) : undefined;
  }

  /** Draws a note's area, or the formulas that it quotes, as a data URL. Undefined until the text has been read. */
  async pictureOf({ citation }: Note): Promise<string | undefined> {
    const { version } = this.#state;
    if (!citation || !version) return undefined;
    const location = await version.finalLocationOf(citation);
    const doubt = doubtAt(location);
    if (doubt) return doubt.picture;
    const canvas = (await version.draw(location)) ?? (await loadAreaPicture(citation.picture, this.#dependencies.host));
    return canvas?.toDataURL();
  }

  /** Whether a note is on an area or on formulas that this PDF has. */
  hasCrop({ citation }: Note): boolean {
    return !!citation && !!this.#state.version?.needsPicture(citation) && !doubtAt(this.locationOf({ citation }));
  }

  /** Unlike `pictureOf`, never returns a picture that was saved from another version of the PDF. */
  async drawCrop(note: Note): Promise<HTMLCanvasElement | undefined> {
    return this.#state.version?.draw(this.locationOf(note));
  }

  selectedText(): Passage | undefined {
    return this.#passageOf(selectedRange());
  }

  /** Shows the first notes, and restores the drafts that were open when the paper was closed. */
  start(notes: readonly Note[], drafts: readonly DraftRecord[], fromPanel: unknown): void {
    this.#drafts.open(drafts, fromPanel);
    this.service.start(notesOnPaper(notes, this.#dependencies.host.reading));
  }

  /** Saves an image of the area on which a note is written, or of the formulas that it quotes. */
  async #citationWithPicture(citation: Citation, name: PictureName): Promise<Citation> {
    const { version } = this.#state;
    if (citation.picture || !version?.isSourceOf(citation) || !version.needsPicture(citation)) return citation;
    const draw = () => version.draw(this.locationOf({ citation }));
    return { ...citation, ...(await saveAreaPicture(draw, name, this.#dependencies.host)) };
  }

  async #withPicture(change: NoteChange): Promise<NoteChange> {
    const citation = change.kind === "add" ? change.note.citation : change.kind === "edit" && change.fields.citation;
    if (!citation) return change;
    const name =
      change.kind === "add" ? { id: change.note.id } : { id: change.id, version: pictureVersionOf(citation) };
    const cited = { citation: await this.#citationWithPicture(citation, name) };
    if (change.kind === "add") return { ...change, note: { ...change.note, ...cited } };
    return change.kind === "edit" ? { ...change, fields: { ...change.fields, ...cited } } : change;
  }

  /** Saving never waits for a page's glyphs, so a note that was quicker than they were is corrected afterwards. */
  async #correctQuotation(change: NoteChange): Promise<void> {
    const id = change.kind === "add" ? change.note.id : change.kind === "edit" && change.id;
    const saved = change.kind === "add" ? change.note.citation : change.kind === "edit" && change.fields.citation;
    if (!id || !saved || !this.#state.version) return;
    const citation = await this.#state.version.corrected(saved);
    const isCurrent = this.#notes.some((note) => note.id === id && note.citation?.quotation === saved.quotation);
    const { call, reading } = this.#dependencies.host;
    if (citation === saved || !isCurrent) return;
    const edit = await this.#withPicture({ kind: "edit", id, fields: { citation } });
    await call("changeNote", { change: edit, records: [], reading });
  }

  /** Called when a file has been opened, before its text has been read. */
  onFileOpened(pdf: PDFDocumentProxy): void {
    this.#dispatch({ kind: "opened", early: new ProvisionalHighlights(pdf, () => this.#shownNotes) });
  }

  /** Places the notes in the paper's text. */
  mount(content: PaperFileContent, textProblem: string | undefined): void {
    const { textLayers } = content;
    const version = new PaperVersion(content, this.#dependencies.host, () => this.refresh());
    const slots = new PaperNoteSlots(this.#dependencies, textLayers);
    this.#dispatch({ kind: "read", version, text: { layers: textLayers, slots, problem: textProblem } });
  }

  /** Says what became of the notes that were made on another version of the PDF, once, when the paper is on screen. */
  async announceVersion(): Promise<void> {
    const version = this.#state.version;
    if (!this.#textLayers || !this.#dependencies.scroller.isConnected) return;
    const { message, first } = (await version?.report(this.#notes)) ?? {};
    if (message !== undefined && version === this.#state.version && this.#textLayers)
      announce(message, first && { name: "Show the first", act: () => void this.reveal(first.id) });
  }

  /** Called before the file is replaced. */
  unmount(): void {
    this.view.unmount();
    this.#dispatch({ kind: "closed" });
  }

  show(notes: readonly Note[]): void {
    this.service.receive(notesOnPaper(notes, this.#dependencies.host.reading));
    this.#early?.repaint();
  }

  onPageRendered(page: RenderedPage): void {
    this.#dispatch({ kind: "rendered", page });
    void this.#early?.onPageRendered(page);
    this.#textLayers?.addPage(page);
    this.#text?.slots.followText();
    this.view.repaint();
    this.#updateSelectionBar();
  }

  /** Called when another page becomes the current one. */
  pageChanged(): void {
    if (this.#notes.length > cardsMax) this.view.refresh();
  }

  arrange(): void {
    this.view.arrange();
  }

  locationOf({ citation }: Pick<Note, "citation">): NoteLocation {
    return citation ? (this.#state.version?.locationOf(citation) ?? citedLocation(citation, 1)) : onPage(1);
  }

  /** Returns notes with their locations, once the areas from other versions have been looked for. */
  async locate<N extends Note>(notes: readonly N[]): Promise<readonly (LocatedNote & { readonly note: N })[]> {
    for (const { citation } of notes) if (citation) await this.#state.version?.finalLocationOf(citation);
    return notes.map((note) => ({ note, location: this.locationOf(note) }));
  }

  /** Returns the page on which a location is found, or undefined unless the paper has it unchanged. */
  #pageOf(location: NoteLocation): number | undefined {
    if (location.kind !== "passage") return doubtAt(location) ? undefined : pageAt(location);
    const span = this.#textLayers?.locate(location.quote, location.page ?? 1);
    return span && this.#textLayers?.passages.paper.characterAt(span.start)?.page;
  }

  #notify(): void {
    const saved = this.#textLayers ? this.#shownNotes.filter(({ citation }) => citation?.area) : [];
    const located = saved.map((note) => ({ note, location: this.locationOf(note) }));
    const areas = markedAreas(located, this.service.state.editors);
    this.#dependencies.changed({ notes: this.#notes, areas });
  }

  /** Returns the notes, except those that the PDF already has as annotations. */
  notEmbedded(embedded: readonly EmbeddedAnnotation[]): readonly Note[] {
    const isEmbedded = (note: Note): boolean => {
      const page = this.#pageOf(this.locationOf(note));
      return embedded.some((annotation) => annotation.page === page && isImported(annotation, note));
    };
    return this.#notes.filter((note) => !isEmbedded(note));
  }

  notImported(embedded: readonly EmbeddedAnnotation[]): readonly EmbeddedAnnotation[] {
    return embedded.filter((annotation) => !this.#notes.some((note) => isImported(annotation, note)));
  }

  /** Imports annotations as notes, in a single write. */
  async import(embedded: readonly EmbeddedAnnotation[], user: string): Promise<void> {
    const { host } = this.#dependencies;
    const { notes, repairs } = annotationsToNotes(embedded, user, {
      existing: this.#notes,
      textLayers: this.#textLayers,
      citationAt: (location) => this.#citation(location),
    });
    const corrected = await Promise.all(
      notes.map(async (note) => {
        const citation = note.citation && (await this.#state.version?.corrected(note.citation));
        return citation ? { ...note, citation: await this.#citationWithPicture(citation, { id: note.id }) } : note;
      }),
    );
    if (notes.length > 0) await host.call("addNotes", { notes: corrected, reading: host.reading });
    await Promise.all(repairs.map((change) => this.service.write(change)));
  }

  /** Starts a note on the selection, else on the current search match, else on the current page. */
  compose(kind: Note["kind"]): void {
    const range = selectedRange();
    this.#dispatch({ kind: "requested", request: { kind, range: range && new StaticRange(range) } });
  }

  /** Starts a note on the selection, or else on the first sentence that starts in or after a line. */
  composeAtLine(index: number | undefined): void {
    const text = this.#textLayers;
    const line = text?.passages.paper.lines[index ?? -1];
    if (!text || !line || this.#selectedPassage()) return this.compose("note");
    const { paper } = text.passages;
    const start = paper.offsetOf({ page: line.page, piece: line.pieces[0], offset: 0 });
    const end = paper.offsetOf({ page: line.page, piece: line.pieces[1], offset: Infinity });
    const span = sentenceFrom(paper.text, start) ?? trimSpan(paper.text, { start, end });
    this.composeOn("note", span ? text.passageAt(span) : this.#currentPage());
  }

  #currentPage(): NoteLocation {
    return onPage(this.#dependencies.viewer.view.page);
  }

  /** Brings the area that is about to be adjusted into view, and returns its place in the window. */
  revealAdjustedArea(): DOMRect | undefined {
    const { viewer, scroller } = this.#dependencies;
    const location = this.#state.adjustment && this.locationOf(this.#state.adjustment.note);
    if (location?.kind !== "area" || location.doubt?.kind === "lost") return undefined;
    const { x, y, width, height } = viewer.map.rectangle(location.page, location.area);
    if (y < scroller.scrollTop || y + height > scroller.scrollTop + scroller.clientHeight)
      viewer.goToPage(location.page, location.area);
    const view = scroller.getBoundingClientRect();
    return new DOMRect(view.x + x - scroller.scrollLeft, view.y + y - scroller.scrollTop, width, height);
  }

  /** Called when the area tool closes, with the area if one was drawn. */
  onAreaSelected(area: NoteLocation | undefined): void {
    this.#dispatch({ kind: "areaDrawn", area });
  }

  composeOn(kind: Note["kind"], location: NoteLocation): void {
    const problem = this.#text?.problem;
    if (kind === "highlight" && problem !== undefined) return announce(problem);
    getSelection()?.removeAllRanges();
    this.#dependencies.scroller.focus({ preventScroll: true });
    this.#dependencies.composing();
    this.view.compose(kind, location);
  }

  /** Called when the reader moves on. Without the paper's text, a draft's page is unknown, so it stays a draft. */
  saveOpenNotes(): void {
    if (this.#textLayers) this.service.saveAll();
  }

  /** Scrolls to a note's passage, and leaves the focus where it is. */
  scrollTo(note: Pick<Note, "citation">): void {
    this.#scrollTo(this.locationOf(note));
  }

  /** Returns false if no such note has a card. */
  reveal(id: string): boolean {
    this.#keepCard(id);
    return this.view.reveal(id);
  }

  #selectedPassage(): Passage | undefined {
    const range = selectedRange();
    const match = this.#dependencies.match();
    const text = this.#textLayers;
    return match && text && !range
      ? text.passageAt(expandToWords(text.passages.paper.text, match))
      : this.#passageOf(range);
  }

  #passageOf(range: Range | undefined): Passage | undefined {
    const span = range && this.#textLayers?.span(range);
    return span && this.#textLayers?.passageAt(span);
  }

  /** A website has no link to give. */
  async #copyQuotation(): Promise<void> {
    const passage = this.#selectedPassage();
    if (!passage) return announce("Select some text first.");
    await this.#state.version?.prepare(passage);
    const citation = this.#citation(passage);
    const { quotation, page, heading, around, isCode } = citation;
    const { editor, reading } = this.#dependencies.host;
    const quoted = isCode ? fenceCode(quotation) : `“${quotation}”`;
    if (!editor) return copyText(`${quoted}\n— ${this.#dependencies.citation()}, ${placeName({ page, heading })}`);
    const printed = around?.printed;
    await editor("copyQuotation", { reading, page, heading, quotation, printed, isCode });
    announce(
      hasCrop(citation)
        ? "Copied, with a link. A formula was left out, because text cannot hold it."
        : "Copied, with a link.",
    );
  }

  #citation(location: NoteLocation): NonNullable<Note["citation"]> {
    return this.#state.version?.citationAt(location) ?? citationAt(location, this.#dependencies.host.reading, String);
  }

  /** Scrolls to a passage or an area, whose page may not be rendered yet. */
  #scrollTo(location: NoteLocation): void {
    const { viewer } = this.#dependencies;
    if (doubtAt(location)?.kind === "lost") return;
    if (location.kind !== "passage") return viewer.goToPage(pageAt(location) ?? 1, areaAt(location), lead);
    const paper = this.#textLayers?.passages.paper;
    const start = this.view.startOf(location);
    const position = start === undefined ? undefined : paper?.characterAt(start);
    const piece = position && paper?.pieceOf(position);
    if (position && piece) viewer.goToPage(position.page, { left: piece.x, top: piece.y + piece.height }, lead);
  }
}
