// An open paper: its store, its actions, and the parts that edit the DOM, which follow the store. It lives as long as
// the page, and is attached to the screen whenever "The paper" shows it.
import { render } from "preact";
import { errorMessage } from "#base/errors";
import type { PaperInfo } from "#programs/wire/paper";
import type { PaperFile } from "#programs/wire/paper-file";
import type { Note } from "#programs/wire/reader";
import { batched } from "../platform/batched";
import { debounce } from "../platform/debounce";
import { createStore, type Store, watch } from "../platform/store";
import { localStorageIfAllowed } from "../platform/stored";
import { announce, announceFailure } from "../ui/status";
import { GlossaryWords } from "./glossary-words";
import { selectArea } from "./notes/area-tool";
import { PaperNotes } from "./notes/paper-notes";
import { usualWhoseNotes } from "./notes/whose-notes";
import { type FirstPage, openPaper } from "./open-paper";
import { PageHighlights } from "./page-highlights";
import { createPaperActions, type OpenPaper, type PaperActions } from "./paper-actions";
import { createPaperElements, type PaperElements } from "./paper-elements";
import { PaperFind } from "./paper-find";
import type { PaperHost, SavedPaper } from "./paper-host";
import { PaperIdeas } from "./paper-ideas";
import { enablePaperKeys } from "./paper-keys";
import { PaperMarks } from "./paper-marks";
import { PaperNavigation } from "./paper-navigation";
import { currentRules, initialState, type PaperEvent, type PaperState, update } from "./paper-state";
import { paintCiting } from "./previews/paint-citing";
import { PaperPreviews } from "./previews/paper-previews";
import { ReadingOrder } from "./reading-order";
import { RemarkPhrases } from "./remarks/remark-phrases";
import { locateRules, paintRules } from "./rules/located-rules";
import { selectByClicks } from "./select-by-clicks";
import { PaperViewer } from "./viewer";

interface PaperStart {
  readonly info: PaperInfo;
  readonly saved: SavedPaper | undefined;
  /** All of the session's notes. */
  readonly notes: readonly Note[];
  /** The request for the file, which was sent while the viewer was loading. */
  readonly file: Promise<{ readonly file?: PaperFile | undefined }>;
  /** Its viewer is taken over. So is its document, unless the answer has a newer file. */
  readonly first: FirstPage | undefined;
}

/** The screen that shows the paper. */
interface PaperScreen {
  readonly pages: HTMLElement;
  readonly notes: HTMLElement;
  /** Returns the window's y coordinate below which the margin is free for notes; undefined without a margin. */
  readonly marginTop: () => number | undefined;
  /** Called when the reader has moved through the paper, but not when its size has changed. */
  readonly scrolled: () => void;
}

const darkPagesKey = "idsrg.darkPages";

export class PaperController implements OpenPaper {
  readonly store: Store<PaperState, PaperEvent>;
  readonly elements: PaperElements;
  readonly viewer: PaperViewer;
  readonly order: ReadingOrder;
  readonly notes: PaperNotes;
  readonly previews: PaperPreviews;
  readonly words: GlossaryWords;
  readonly ideas: PaperIdeas;
  readonly navigation: PaperNavigation = new PaperNavigation(this);
  readonly find: PaperFind = new PaperFind(this, this.navigation);
  readonly actions: PaperActions;
  readonly #phrases: RemarkPhrases;
  #screen: PaperScreen | undefined;
  /** Aborts all work on the file that is shown or being opened. */
  #opening = new AbortController();
  #areaTool: AbortController | undefined;

  constructor(
    readonly host: PaperHost,
    { info, saved, notes, file, first }: PaperStart,
  ) {
    const isDark = localStorageIfAllowed()?.getItem(darkPagesKey) === "true";
    this.store = createStore(initialState(info, saved, { isDark, whoseNotes: usualWhoseNotes() }), update);
    this.elements = first?.elements ?? createPaperElements();
    const { dispatch } = this.store;
    const { scroller } = this.elements;
    this.words = new GlossaryWords(scroller);
    this.#phrases = new RemarkPhrases(this);
    this.ideas = new PaperIdeas(this);
    selectByClicks(this);
    this.viewer = first?.viewer ?? new PaperViewer(scroller, saved?.view ?? info.view);
    const highlights = new PageHighlights(scroller, this.viewer.map);
    this.viewer.events = {
      moved: (currentPage) => {
        dispatch({ kind: "moved", data: { currentPage } });
        this.#saveSoon();
      },
      scrolled: () => this.#screen?.scrolled(),
      aimed: (point) => this.order.aim(point),
      linked: (target) => this.navigation.follow(target),
      filled: () =>
        announce("The column already fills its space.", {
          name: "Zoom in on whole pages",
          act: () => this.viewer.magnifyPages(),
        }),
      laidOut: () => {
        this.elements.marks.style.blockSize = `${scroller.firstElementChild?.clientHeight ?? 0}px`;
        this.#drawMarks();
        this.notes.arrange();
        highlights.refresh();
      },
      drawn: (page) => {
        this.notes.onPageRendered(page);
        this.#paintText();
      },
    };
    this.order = new ReadingOrder(scroller, this.viewer);
    this.notes = new PaperNotes({
      host,
      draftScope: info.draftScope ?? host.reading,
      citation: () => this.state.citation,
      match: () => this.find.match,
      whose: () => this.state.whoseNotes,
      composing: () => {
        if (this.state.whoseNotes === "none") this.actions.set({ whoseNotes: usualWhoseNotes() });
      },
      viewer: this.viewer,
      scroller,
      column: this.elements.notes,
      inline: this.elements.inline,
      marginTop: () => this.#screen?.marginTop(),
      selectArea: () => this.actions.set({ isSelectingArea: true }),
      changed: (data) => dispatch({ kind: "annotated", data }),
    });
    this.previews = new PaperPreviews(scroller, {
      host,
      pinned: (pinned) => this.actions.set({ pinned }),
      goTo: (place) => this.navigation.show({ place }),
      links: () => this.state.links,
    });
    this.actions = createPaperActions(this);
    enablePaperKeys(this);
    this.#followState();
    this.notes.start(notes, info.drafts, saved?.drafts);
    void this.load(file, first);
  }

  get state(): PaperState {
    return this.store.state;
  }

  /** Shows the paper on a screen. Returns the function that removes it again. */
  attach(screen: PaperScreen): () => void {
    const { scroller, notes } = this.elements;
    this.#screen = screen;
    screen.notes.append(notes);
    this.viewer.moveInto(screen.pages);
    this.#paintText();
    announceFailure(this.navigation.resume());
    announceFailure(this.notes.announceVersion());
    return () => {
      this.notes.saveOpenNotes();
      this.find.search("");
      this.#screen = undefined;
      this.actions.set({
        pressed: undefined,
        openIdea: undefined,
        find: undefined,
        listed: undefined,
        isSelectingArea: false,
      });
      scroller.remove();
      notes.remove();
      this.previews.setPinned(undefined);
    };
  }

  /** Requests the file from the host and shows it, replacing the current one. */
  async load(
    request: PaperStart["file"] = this.host.call("paperFile", { reading: this.host.reading }),
    first?: FirstPage,
  ): Promise<void> {
    const { dispatch } = this.store;
    const before = this.#opening;
    const opening = new AbortController();
    // Responses may arrive out of order, so aborting this request must abort all earlier ones too.
    opening.signal.addEventListener("abort", () => before.abort());
    if (first) opening.signal.addEventListener("abort", first.close);
    this.#opening = opening;
    const fail = (sentence: string): void => dispatch({ kind: "fileChanged", file: { kind: "missing", sentence } });
    try {
      const { file = first ?? { kind: "none" } } = await request;
      if (opening !== this.#opening) return;
      this.notes.unmount();
      this.previews.setPaper(undefined);
      this.words.setPaper(undefined, []);
      before.abort();
      dispatch({ kind: "closed" });
      if (file.kind === "none" || file.kind === "problem") return fail(file.kind === "none" ? "" : file.sentence);
      if (this.state.file.kind !== "shown") dispatch({ kind: "fileChanged", file: { kind: "loading" } });
      await openPaper(file.kind === "drawn" ? file.pdf : file.bytes, opening.signal, this);
    } catch (error) {
      // Work on a file that has been replaced is expected to fail.
      if (opening.signal.aborted) return;
      opening.abort();
      fail(errorMessage(error));
    }
  }

  /** Replaces the paper's switches. A file that is still being read finds them by itself. */
  setRules(stated: PaperInfo["stated"]): void {
    const { content, pressed } = this.state;
    if (pressed?.kind === "rule") this.actions.release();
    this.store.dispatch({ kind: "extracted", data: { stated, ...(content && locateRules(content.passages, stated)) } });
  }

  #followState(): void {
    const { store } = this;
    // Reaching a passage changes the state several times, and each drawing would lay out the screen.
    store.subscribe(batched(() => this.#drawMarks()));
    store.subscribe(() => this.#paintWords());
    store.subscribe(this.#saveSoon);
    watch(
      store,
      ({ currentPage }) => currentPage,
      () => this.notes.pageChanged(),
    );
    watch(
      store,
      ({ whoseNotes }) => whoseNotes,
      () => this.notes.refresh(),
    );
    watch(
      store,
      ({ isSelectingArea }) => isSelectingArea,
      (isOn) => this.#showAreaTool(isOn),
    );
    watch(
      store,
      ({ isDark }) => isDark,
      (isDark) => localStorageIfAllowed()?.setItem(darkPagesKey, String(isDark)),
    );
  }

  #showAreaTool(isOn: boolean): void {
    this.#areaTool?.abort();
    if (!isOn) return this.notes.onAreaSelected(undefined);
    this.#areaTool = new AbortController();
    selectArea(this.elements.scroller, this.viewer, this.notes.revealAdjustedArea(), this.#areaTool.signal, (area) => {
      this.notes.onAreaSelected(area);
      this.actions.set({ isSelectingArea: false });
    });
  }

  /** Marks the words of pages whose text has just arrived, or arrived while the paper was off screen. */
  #paintText(): void {
    if (this.#screen) this.words.repaint();
    this.#paintWords();
  }

  #paintWords(): void {
    // The highlights belong to the document, which may hold several papers.
    if (!this.#screen) return;
    paintRules(this.state, currentRules(this.state));
    this.#phrases.paint();
    paintCiting(this.state);
    this.ideas.paint();
    this.find.paint();
  }

  #drawMarks(): void {
    this.elements.scroller.classList.toggle("dark-paper", this.state.isDark);
    this.viewer.setMargins({ "with-rules": (this.state.stated?.rules.length ?? 0) > 0 });
    render(<PaperMarks paper={this} />, this.elements.marks);
  }

  readonly #saveSoon = debounce(() => {
    const { step, pinned, history, pages } = this.state;
    const { view } = this.viewer;
    const jumps = { back: [...history.back], forward: [...history.forward] };
    this.viewer.rememberLayout();
    if (pages > 0) this.host.save({ view, step, pinned, jumps });
  });
}
