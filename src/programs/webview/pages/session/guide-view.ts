// The written guide. The host renders it as HTML, so this view edits the DOM, and follows the state by watching it.
import { type PageAnchor, parseAnchor, passageAnchor } from "#reading/model/anchor";
import { ignoring } from "#programs/wire/failures";
import type { Note, ReadingPosition } from "#programs/wire/reader";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import { mountFigures } from "../../figures/figures";
import { composePage } from "#reading/path/compose-page";
import { type Casts, castsFor, labOf, type Scene } from "#reading/model/scene";
import { sceneNearStep, stagedScenes } from "#reading/path/guide-scenes";
import { withBrokenRule } from "../../session/notes/broken-rules";
import { loadNewVersion } from "../../player/code/lab-code";
import { type Article, createArticle, findPassageRanges } from "../../guide/article";
import { listenToEntries, markRunningEntry, readingsOf, unfoldVisitedEntry } from "../../guide/entries";
import { FocusMode } from "../../guide/focus-mode";
import { hiddenPointAt, hideDiscussion } from "../../guide/hidden-discussion";
import { pointsOf } from "#reading/path/path";
import { viewNoteOf } from "#reading/path/answer-notes";
import { HoverCards } from "../../guide/hover-cards";
import { showLocalMeetingTime } from "../../guide/local-meeting-time";
import { markCurrentSection } from "../../guide/outline";
import {
  currentLandmarks,
  currentReadingPosition,
  positionForReflow,
  holdScrollPosition,
  keepPositionOnResize,
} from "../../guide/reading-position";
import { revealAnchor, revealElement } from "../../guide/reveal";
import { SessionNoteSlots } from "../../guide/session-slots";
import { enableTabFromViewport } from "../../guide/tab-from-viewport";
import { findRunLink, revealNotesOnClick, revealRanges, revealRunLink, revealWords } from "../../guide/text-navigation";
import { addMeetingButtons } from "../../meeting/meeting-buttons";
import { showBacklinks } from "../../notes/backlinks";
import { enableKeyboardSelection } from "../../notes/keyboard-selection";
import { fieldHostOf } from "../../notes/note-field";
import type { NoteLocation, Passage } from "../../notes/note-location";
import { NotesView } from "../../notes/notes-view";
import { enableSelectionOnLinks } from "../../notes/select-from-links";
import {
  defaultLocation,
  installSelectionBar,
  selectedPassage,
  trackFocusedDiscussionPoint,
} from "../../notes/selection-note";
import { PaperFigureCards } from "../../pdf/previews/guide-figures";
import { PaperFigures } from "../../pdf/previews/paper-figures";
import { debounce } from "../../platform/debounce";
import { loadLocalImages } from "../../platform/local-images";
import { type Store, watch } from "../../platform/store";
import { onFoldedPartsChange, unfoldOnFind } from "../../ui/folded-parts";
import { announce, announceFailure } from "../../ui/status";
import { hasTextSize, setTextSize, steppedTextSize } from "../../ui/text-size";
import { textSizeMenu } from "../../ui/text-tools";
import { stillOfCue } from "../../scenes/draw-stage";
import { setFinding, watchFinding } from "../../scenes/finding";
import { wrapGestures } from "../../scenes/instructions";
import { SceneFollower } from "../../scenes/scene-follower";
import { SceneStills } from "../../scenes/scene-stills";
import { isWide, openQuestionOf, shownRun } from "../../pane/state";
import type { Actions } from "./actions";
import { type Screen, shownReading } from "./screens";
import { type PageEvent, type SessionContent, type State, visitedAnchor } from "./state";
import { deepEqual } from "#simulator/kernel/canonical";
import { addBarTools } from "../../guide/bar-tools";

export function readContent(page: Element): SessionContent {
  const { path, agenda } = page.querySelector<HTMLElement>(".session-header")?.dataset ?? {};
  if (path === undefined || agenda === undefined) throw new Error("The page has no header.");
  return {
    fullPath: JSON.parse(path) as SessionContent["fullPath"],
    agenda: JSON.parse(agenda) as SessionContent["agenda"],
  };
}

/** Returns the ids of the readings on the reader's path as one string, for comparison. Empty until that is known. */
const chosenReadings = ({ fullPath, progress }: State): string =>
  progress && fullPath.readings.some(({ isOption }) => isOption)
    ? JSON.stringify(composePage(fullPath, progress).readings.map(({ id }) => id))
    : "";

export class GuideView {
  readonly cards: HoverCards;
  readonly stage: SceneFollower;
  readonly stills: SceneStills;
  readonly #page: HTMLElement;
  readonly #store: Store<State, PageEvent>;
  readonly #actions: Actions;
  readonly #focusMode = new FocusMode(() => this.#article.body);
  readonly #lastPoint = trackFocusedDiscussionPoint();
  readonly #recordPosition = keepPositionOnResize((distance) => this.stage.followShift(distance));
  readonly #notes: NotesView;
  #article: Article;
  #hasScrolled = false;
  #figures: ReturnType<typeof mountFigures> | undefined;

  constructor(page: HTMLElement, store: Store<State, PageEvent>, actions: Actions) {
    this.#page = page;
    this.#store = store;
    this.#actions = actions;
    wrapGestures(page);
    this.#article = createArticle(page);
    const { editor } = actions;
    const figures = new PaperFigures(actions.call, (reading) => actions.papers.get(reading)?.previews);
    this.stills = new SceneStills(page, figures, editor && ((file) => editor("image", file)));
    this.stage = new SceneFollower(page, {
      stills: this.stills,
      story: () => ({ ...store.state.fullPath, scenes: stagedScenes(store.state.fullPath) }),
      isCovered: () => store.state.screen.kind !== "guide",
      progress: () => store.state.progress,
      update: actions.updateProgress,
      reach: (event) => void (visitedAnchor(store.state) === undefined && actions.reachInGuide(event)),
      pane: actions.pane,
      failed: (rule) => actions.updateProgress((before) => withBrokenRule(before, rule)),
    });
    const withoutPdf = editor
      ? "Open the paper and download it to preview its figures here."
      : "Click to open the paper.";
    this.cards = new HoverCards(
      new PaperFigureCards(figures, withoutPdf),
      (link) => this.stage.plays(link) || link.matches(".control-name"),
    );
    this.#notes = new NotesView(actions.notes, {
      isShown: () => shownReading(store.state) === undefined,
      // The reader's view on a point has a field of its own in the discussion.
      withCards: (all) => {
        const answers = all.map(({ note }) => note).filter((note) => note.answers);
        const views = pointsOf(store.state.fullPath).map((point) => viewNoteOf(answers, point));
        return all.filter(({ note }) => !views.includes(note));
      },
      asking: actions.asking(undefined),
      openFile: editor && ((id) => announceFailure(editor("openNote", { id }))),
      fieldHost: fieldHostOf(editor),
      openPaper: actions.openPaper,
      selectedPassage: () => this.#selected(),
    });
    this.#decorate();
    this.#listen();
    this.#followState();
    if (store.state.place) this.hold(store.state.place);
  }

  /** Replaces the text after the session's file has changed. */
  show(html: string): void {
    const before = this.#article;
    const position = currentReadingPosition();
    this.#notes.unmount();
    this.#figures?.unmount();
    this.stage.rest();
    this.stills.clear();
    this.cards.hide();
    before.release();
    this.#page.innerHTML = html;
    wrapGestures(this.#page);
    this.#article = createArticle(this.#page);
    this.#store.dispatch({ kind: "received", data: readContent(this.#page) });
    this.#decorate();
    this.hold(position);
  }

  /** Updates the pictures of a simulation whose file was saved, provided that the new version runs. */
  async reloadLab(code: UserLabCode): Promise<void> {
    const id = CSS.escape(code.lab);
    const isStaged = stagedScenes(this.#store.state.fullPath).some(({ cue }) => labOf(cue) === code.lab);
    if (!this.#page.querySelector(`[data-lab="${id}"], [data-rule-lab="${id}"]`) && !isStaged) return;
    await loadNewVersion(code);
    this.#figures?.reload(code.lab);
    this.stage.reload();
  }

  readonly resizeText = (by: number): void => {
    const px = steppedTextSize(this.#page, by);
    this.#resize(px);
    announceFailure(this.#actions.call("textSize", { px }));
  };

  #resize(px: number): void {
    if (px === 0 || hasTextSize(px)) return;
    const at = currentReadingPosition();
    setTextSize(px);
    this.hold(at);
  }

  compose(kind: Note["kind"], point: string | undefined): void {
    const { text } = this.#article;
    this.#beginJump();
    const selected = point === undefined ? this.#selected() : undefined;
    const at = point ?? this.#lastPoint();
    const atHand =
      at === undefined && kind !== "highlight" ? defaultLocation(this.#focusMode.currentBlock(), text) : undefined;
    const location: NoteLocation =
      selected ?? atHand ?? (at === undefined ? { kind: "session" } : { kind: "point", point: at });
    getSelection()?.removeAllRanges();
    this.#notes.compose(kind, location);
  }

  showWords(block: number, words: readonly string[]): void {
    this.#beginJump();
    revealWords(this.#article.body, block, words);
    this.stage.locate();
  }

  /** Scrolls to text that was just edited, leaving the focus in the editor. */
  follow(anchor: string): void {
    const at = parseAnchor(anchor);
    const link = at.kind === "run" ? findRunLink(this.#article.body, at.href) : document.getElementById(anchor);
    this.#beginJump();
    link?.scrollIntoView({ block: "center", behavior: "instant" });
  }

  /** Returns false if the text has no such place. */
  scrollTo(anchor: PageAnchor): boolean {
    this.#beginJump();
    this.cards.hide();
    const isFound = this.#reveal(anchor);
    this.#recordPosition();
    // The place may be in the article on another paper, which is now shown.
    this.stage.locate();
    const note = anchor.kind === "note" ? this.#notes.positionOf(anchor.id) : undefined;
    if (note) this.stage.showPassageOf(note.ranges[0]?.startContainer.parentElement ?? note.slot);
    markCurrentSection();
    return isFound;
  }

  get notesView(): NotesView {
    return this.#notes;
  }

  /** If a place or a numbered block is on the Discussion screen, returns the id of its point, or of its note there. */
  pointAt(place: PageAnchor | number): string | undefined {
    const { body } = this.#article;
    const { fullPath, notes } = this.#store.state;
    if (typeof place === "number") return hiddenPointAt(body.querySelector(`[data-block="${place}"]`));
    switch (place.kind) {
      case "element":
        return pointsOf(fullPath).some(({ id }) => id === place.id)
          ? place.id
          : hiddenPointAt(document.getElementById(place.id) ?? document.getElementById(`section-${place.id}`));
      case "note": {
        const inSlot = this.#notes.positionOf(place.id)?.slot.dataset["slotPoint"];
        if (pointsOf(fullPath).some(({ id }) => id === inSlot)) return place.id;
        return pointsOf(fullPath).find((point) => viewNoteOf(notes, point)?.id === place.id)?.id;
      }
      case "passage":
        return hiddenPointAt(findPassageRanges(this.#article, place.words)[0]?.startContainer.parentElement);
      case "run":
        return hiddenPointAt(findRunLink(body, place.href));
    }
  }

  #reveal(anchor: PageAnchor): boolean {
    switch (anchor.kind) {
      case "element":
        return revealAnchor(anchor.id);
      case "note":
        return this.#notes.reveal(anchor.id);
      case "passage": {
        const ranges = findPassageRanges(this.#article, anchor.words);
        if (ranges.length > 0) revealRanges(ranges);
        return ranges.length > 0;
      }
      case "run":
        return revealRunLink(this.#article.body, anchor.href);
    }
  }

  /** Scrolls to a scene's passage, or else to the top of the guide. */
  showScene(scene: Scene | undefined): boolean {
    this.#beginJump();
    return revealElement((scene && this.stage.startOf(scene)) ?? document.getElementById("guide"));
  }

  /** Returns the names that the text at an anchor gives to nodes and values. */
  castsAt(anchor: string | undefined): Casts {
    const { fullPath } = this.#store.state;
    return castsFor(fullPath, anchor === undefined ? shownReading(this.#store.state) : this.#readingsAt(anchor)[0]);
  }

  /** False if an anchor is in the article on a paper that the reader has not chosen. */
  isChosen(anchor: string): boolean {
    return this.#isChosen(this.#readingsAt(anchor));
  }

  #readingsAt(anchor: string): readonly string[] {
    const element = document.getElementById(anchor);
    if (element) return readingsOf(element);
    const { reading } = sceneNearStep(this.#store.state.fullPath.scenes, anchor) ?? {};
    return reading === undefined ? [] : [reading];
  }

  #isChosen(readings: readonly string[]): boolean {
    const chosen = chosenReadings(this.#store.state);
    if (chosen === "" || readings.length === 0) return true;
    return (JSON.parse(chosen) as readonly string[]).some((id) => readings.includes(id));
  }

  /** Scrolls to the guide, on a website's page that also has the meeting's details, or its minutes. */
  bringIntoView(): void {
    const guide = document.querySelector<HTMLElement>(".site-record .borrowed") ?? document.getElementById("guide");
    const { top = 0, bottom = innerHeight } = guide?.getBoundingClientRect() ?? {};
    if (top <= innerHeight / 4 && bottom >= innerHeight / 2) return;
    this.#beginJump();
    revealElement(guide);
  }

  /** Returns to the position that the host has stored. */
  restore(place: ReadingPosition): void {
    this.#store.dispatch({ kind: "scrolled", place });
    this.hold(place);
  }

  /** Holds a scroll position while the layout settles. */
  hold(position: ReadingPosition): void {
    this.#beginJump();
    this.#article = { ...this.#article, release: holdScrollPosition(position, this.#page) };
  }

  /** Lets go of any held position. Wherever the page goes next, the reader has not read their way there. */
  #beginJump(): void {
    this.#article.release();
    this.stage.expectJump();
  }

  #followState(): void {
    const store = this.#store;
    this.#focusMode.set(store.state.isFocusMode);
    this.#showScreen(store.state.screen);
    const partsOnPage = [chosenReadings, visitedAnchor];
    for (const select of partsOnPage) watch(store, select, () => this.#showParts());
    // The text must be back at the reader's place before the stage is refreshed, or the visit would count as reading.
    watch(
      store,
      (state) => state.excursion,
      (excursion, ended) => !excursion && ended && ended.place === store.state.place && this.hold(ended.place),
    );
    for (const select of partsOnPage) watch(store, select, () => this.stage.locate());
    watch(
      store,
      (state) => state.screen,
      (screen, before) => this.#showScreen(screen, before),
    );
    this.#followPane();
    watch(
      store,
      (state) => state.progress,
      // A covered guide catches up when it is shown again.
      () => store.state.screen.kind === "guide" && this.stage.refresh(),
    );
    watch(
      store,
      (state) => state.isFocusMode,
      (isOn) => this.#focusMode.set(isOn),
    );
    watch(
      store,
      (state) => state.settings.textSize,
      (px) => this.#resize(px),
    );
    watch(
      store,
      (state) => state.papers,
      (papers) => this.#notes.setPapers(papers),
    );
    watch(
      store,
      (state) => state.mentions,
      () => this.#showMentions(),
    );
  }

  /** Makes room for the pane without waiting for a render, and keeps the text in place if that reflows it. */
  #followPane(): void {
    const { pane } = this.#actions;
    const { classList } = document.body;
    const arrange = (): void => {
      const hasQuestion = openQuestionOf(pane.state) !== undefined;
      const position =
        classList.contains("with-run") === pane.showsRun && classList.contains("with-answer") === hasQuestion
          ? undefined
          : positionForReflow();
      const top = position ? scrollY : 0;
      classList.toggle("with-pane", pane.isCovered || pane.state.passage !== undefined);
      classList.toggle("with-run", pane.showsRun);
      classList.toggle("with-closed-run", pane.state.closed !== undefined);
      classList.toggle("with-answer", hasQuestion);
      classList.toggle("with-wide-run", isWide(pane.state));
      classList.toggle("pane-lowered", pane.state.isLowered === true);
      if (!position) return;
      if (!deepEqual(position, positionForReflow())) this.hold(position);
      this.stage.followPane(scrollY - top);
    };
    arrange();
    // The run's article goes first, so that the position is measured in the text that remains.
    watch(pane.store, shownRun, () => markRunningEntry(this.#page, pane));
    pane.store.subscribe(arrange);
  }

  /** Hides the guide behind another screen. This does not wait for a render, so that an action can focus the text. */
  #showScreen({ kind }: Screen, before?: Screen): void {
    if (kind === before?.kind) return;
    if (before?.kind === "guide")
      document.body.style.setProperty("--scroll-bar", `${innerWidth - document.documentElement.clientWidth}px`);
    document.body.classList.toggle("on-path", kind === "path" || kind === "paper");
    document.body.classList.toggle("in-meeting", kind === "meeting");
    this.cards.hide();
    // The selection's toolbar would otherwise float above the next screen.
    if (before?.kind === "guide" && this.#page.contains(getSelection()?.anchorNode ?? null))
      getSelection()?.removeAllRanges();
    if (before?.kind === "meeting") this.scrollTo({ kind: "element", id: before.point });
    if (before?.kind !== "guide") this.stills.clear();
    if (kind === "guide") this.stage.refresh();
    else this.stage.leave();
  }

  /** Shows the articles on the papers that the reader has chosen, and the passage that they are visiting. */
  #showParts(): void {
    const anchor = visitedAnchor(this.#store.state);
    const visited = anchor === undefined ? [] : this.#readingsAt(anchor);
    const isKnown = chosenReadings(this.#store.state) !== "";
    for (const part of this.#page.querySelectorAll<HTMLElement>("[data-readings]")) {
      const readings = readingsOf(part);
      if (readings.some((id) => visited.includes(id))) part.hidden = false;
      else if (isKnown) part.hidden = !this.#isChosen(readings);
    }
    unfoldVisitedEntry(this.#page, anchor);
  }

  #listen(): void {
    new ResizeObserver(() => this.#notes.arrange()).observe(this.#page);
    this.#followScrolling();
    installSelectionBar(
      () => this.#visibleText(),
      () => this.#article.text,
      (kind, colour) => {
        this.#notes.chooseColour(colour);
        this.compose(kind, undefined);
      },
      [{ name: "Copy link", act: () => this.#copyLink() }],
    );
    enableKeyboardSelection(() => this.#focusMode.currentBlock());
    enableTabFromViewport(() => this.#article.body);
    revealNotesOnClick(() => this.#article.body, this.#notes);
    enableSelectionOnLinks(this.#page);
    listenToEntries(this.#page, this.#actions.pane, () => this.#store.state.fullPath);
    unfoldOnFind();
    watchFinding(this.#page);
    onFoldedPartsChange(
      (anchors) =>
        void this.#actions.call("unfolded", { anchors: [...anchors] }).catch(ignoring("only the folds' state is lost")),
    );
  }

  /** Adds figures, notes and marks to the static text. */
  #decorate(): void {
    const { editor, discuss, askGroup, meeting } = this.#actions;
    const { agenda } = this.#store.state;
    this.#figures = mountFigures(this.#page, (figure) => stillOfCue(figure, this.#store.state.fullPath), !editor);
    hideDiscussion(
      this.#article.body,
      pointsOf(this.#store.state.fullPath).map(({ id }) => id),
    );
    this.#showParts();
    markRunningEntry(this.#page, this.#actions.pane);
    this.stage.mount();
    showLocalMeetingTime();
    loadLocalImages(this.#page);
    void this.stills.fillText(this.#store.state.fullPath.scenes);
    if (!this.#store.state.fullPath.isBarePaper)
      this.#notes.mount(new SessionNoteSlots(this.#article.body, this.#article.text));
    addBarTools(this.#page, {
      find:
        editor &&
        (() => {
          setFinding(this.#page, true);
          announceFailure(editor("run", { command: "findInSession" }));
        }),
      size: textSizeMenu(this.resizeText),
      writeNote: () => this.compose("note", undefined),
      more: editor
        ? []
        : [
            { title: "Lead the meeting", choose: () => discuss() },
            { title: "Print", choose: () => print() },
          ],
    });
    markCurrentSection();
    this.#showMentions();
    addMeetingButtons(this.#page, agenda, {
      open: discuss,
      ask: editor && askGroup,
      paste: meeting.pasteQuestions,
    });
    this.#focusMode.follow();
  }

  #copyLink(): void {
    const exact = this.#selected()?.quote?.exact;
    if (exact === undefined) return;
    announceFailure(
      this.#actions.call("copyLink", { anchor: passageAnchor(exact) }).then(() => announce("Link copied.")),
    );
  }

  #selected(): Passage | undefined {
    return selectedPassage(this.#visibleText(), this.#article.text);
  }

  get hasSelection(): boolean {
    return this.#selected() !== undefined;
  }

  /** The Discussion screen shows some of the session's text in place of the guide. */
  #visibleText(): Element {
    return document.getElementsByClassName("discussion")[0] ?? this.#article.body;
  }

  #showMentions(): void {
    const blockOf = (words: string): Element | undefined =>
      findPassageRanges(this.#article, words)[0]?.startContainer.parentElement?.closest("[data-block]") ?? undefined;
    showBacklinks(this.#article.body, this.#store.state.mentions, blockOf);
  }

  /** Saves the position now, if the text has scrolled since it was last saved. */
  savePosition(): void {
    if (!this.#hasScrolled) return;
    this.#hasScrolled = false;
    if (this.#store.state.arrivingAt !== undefined) return;
    const place = { ...currentReadingPosition(), at: Date.now() };
    this.#store.dispatch({ kind: "scrolled", place });
    if (this.#store.state.excursion) return;
    this.#actions
      .call("place", { ...place, ...currentLandmarks() })
      .catch(ignoring("only the reading position is lost"));
  }

  /** Saves the position once scrolling pauses, and updates the stage, the outline and focus mode on every frame. */
  #followScrolling(): void {
    const savePositionSoon = debounce(() => this.savePosition());
    let frame = 0;
    const followed = (): void => {
      // A covered guide scrolls only because the window has changed its size.
      this.#hasScrolled ||= this.#store.state.screen.kind === "guide";
      savePositionSoon();
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => {
        this.stage.follow();
        markCurrentSection();
        this.#focusMode.follow();
      });
    };
    window.addEventListener("scroll", followed, { passive: true });
  }
}
