// Takes the reader to a place in the session, changing the screen if necessary, and back again.
import { composePage } from "#reading/path/compose-page";
import type { PathPart } from "#reading/path/path";
import { pathNotStarted } from "#reading/path/progress";
import { sceneNearStep } from "#reading/path/guide-scenes";
import { isPathAnchor, parseAnchor, pathAnchor, remarkAt, remarkInReading } from "#reading/model/anchor";
import type { Note, readerPageContract } from "#programs/wire/reader";
import type { RpcParams } from "#programs/wire/rpc";
import { entryAt, runOfEntry, withCasts } from "../../guide/entries";
import { currentReadingPosition } from "../../guide/reading-position";
import { allQuestions } from "../../meeting/draft-questions";
import { composeOnStep } from "../../session/step-note";
import { type HistoryDirection, navigateHistory } from "../../platform/page-history";
import type { Store } from "../../platform/store";
import { announce, announceFailure } from "../../ui/status";
import type { Actions } from "./actions";
import type { GuideView } from "./guide-view";
import { type ScreenEvent, shownReading, type StepOnScreen } from "./screens";
import { hasShownPdf, type PageEvent, type State } from "./state";
import { Excursions } from "./excursion";
import { type LabTarget, namesOnlyLab } from "#programs/wire/run";
import { focusText } from "./focus-text";

interface Navigation {
  /** Returns whether the guide scrolled. `origin` is the URI of the session from which the reader comes. */
  readonly reveal: (anchor: string, origin?: string) => boolean;
  /** Reveals an anchor so that Back can undo it. */
  readonly jumpTo: (anchor: string) => void;
  /** Shows text that was just added to the session's file, unless a meeting is on screen. */
  readonly follow: (anchor: string) => void;
  /** Opens another session, or jumps within this one. */
  readonly openSession: (session: string, anchor: string | undefined) => void;
  /** Shows a part where the reader left it. */
  readonly showPart: (part: PathPart) => void;
  /** Shows a step of the path, or the guide, and focuses its text. */
  readonly showStep: (step: StepOnScreen) => void;
  /** Opens a simulation beside the passage at an anchor, or else beside the text on screen. */
  readonly introduce: (request: RpcParams<typeof readerPageContract, "introduce">) => void;
  /** Returns to the session, the place and the run that `introduce` left. */
  readonly endExcursion: () => void;
  /** Ends the excursion of a page that the reader has left. The focus stays where it is. */
  readonly abandonExcursion: () => void;
  /** Puts the run away and ends any excursion, because the reader has chosen a section to read. */
  readonly turnToText: () => void;
  /** Returns from a simulation's passage, or from a look at another part, to where the reader last worked. */
  readonly returnToBookmark: () => void;
  /** Continues the path where the reader stopped. */
  readonly resume: () => void;
  readonly showNote: (id: string) => void;
  readonly showWords: (block: number, words: readonly string[]) => void;
  readonly compose: (kind: Note["kind"], point: string | undefined) => void;
  /** Returns false if there is no history in that direction. */
  readonly retrace: (direction: HistoryDirection) => boolean;
}

export function createNavigation(store: Store<State, PageEvent>, actions: Actions, guide: GuideView): Navigation {
  const { pane } = actions;
  const excursions = new Excursions(store, actions, guide);
  const visit = (anchor: string, target: LabTarget, isEntry: boolean, origin: string | undefined): void => {
    const run = isEntry || namesOnlyLab(target) ? withCasts(target, guide.castsAt(anchor)) : target;
    const openRun = (): void => (isEntry ? pane.enter(run) : pane.openLink(run));
    excursions.start({ anchor, origin, openRun, ...routeTo(store.state, guide, anchor) });
  };
  const reveal: Navigation["reveal"] = (anchor, origin) => {
    const { screen, agenda, fullPath } = store.state;
    if (screen.kind === "meeting" && allQuestions(agenda, actions.drafts).some(({ id }) => id === anchor)) {
      actions.meeting.turnTo(anchor);
      return false;
    }
    const target = screen.kind === "meeting" ? undefined : runOfEntry(entryAt(anchor), fullPath);
    if (target) {
      // An excursion has its own way back.
      visit(anchor, target, true, origin);
      return false;
    }
    const { arrival, scroll } = routeTo(store.state, guide, anchor);
    store.dispatch(arrival);
    return scroll();
  };
  const showPoint = (id: string): void => store.dispatch({ kind: "questionOpened", id, isLink: true });
  const jumpTo = (anchor: string): void => {
    const from = currentReadingPosition();
    const top = scrollY;
    const usesBrowserHistory = !actions.editor && store.state.screen.kind === "guide";
    if (!reveal(anchor)) return;
    const record = (): void => store.dispatch({ kind: "jumped", from, fromOtherPanel: false });
    if (!usesBrowserHistory) return record();
    announceFailure(actions.call("markPlace", { top }).then(({ isMarked }) => isMarked || record()));
  };
  /** Returns undefined unless the reader is in a paper. */
  const retracePaper = (direction: HistoryDirection): boolean | undefined => {
    // A meeting's screen is shared, so a stray button must not uncover the page below it.
    if (store.state.screen.kind === "meeting") return false;
    const paper = actions.papers.get(shownReading(store.state));
    if (paper) return paper.navigation.retrace(direction);
    if (!actions.editor) return store.state.screen.kind === "guide" ? undefined : false;
    return (direction === "back" && store.state.screen.kind !== "guide" && actions.leavePaper()) || undefined;
  };
  return {
    showStep: (step) => {
      store.dispatch({ kind: "stepChosen", step });
      focusText();
    },
    introduce: ({ target, anchor, isEntry, origin }) => {
      const open = (): void => (isEntry ? pane.enter(withCasts(target, guide.castsAt(anchor))) : pane.open(target));
      // A meeting's screen is shared, so it stays, and its presenter needs the player's keys.
      if (store.state.screen.kind === "meeting") return open();
      if (anchor !== undefined) return visit(anchor, target, isEntry, origin);
      guide.stage.refresh();
      open();
      pane.leaveFocus();
      focusText();
    },
    endExcursion: excursions.goBack,
    abandonExcursion: excursions.restore,
    turnToText: () => {
      pane.setRunAside();
      excursions.readOn();
    },
    returnToBookmark: () => {
      excursions.end();
      store.dispatch({ kind: "workResumed" });
    },
    reveal,
    jumpTo,
    follow: (anchor) => {
      if (store.state.screen.kind === "meeting") return;
      const point = guide.pointAt(parseAnchor(anchor));
      if (point !== undefined) return actions.openQuestion(point);
      actions.showGuide();
      guide.follow(anchor);
    },
    showPart: (part) => store.dispatch({ kind: "partAddressed", part }),
    resume: () => {
      store.dispatch({ kind: "pathResumed" });
      if (store.state.screen.kind === "guide") guide.bringIntoView();
    },
    openSession: (session, anchor) => {
      if (anchor !== undefined && isOnPage(store.state, session, anchor)) jumpTo(anchor);
      else announceFailure(actions.call("openSession", { session, anchor }));
    },
    showNote: (id) => {
      const reading = barePaperOf(store.state);
      if (reading !== undefined) return actions.showPaper({ reading, note: id });
      const point = guide.pointAt({ kind: "note", id });
      if (point !== undefined) return showPoint(point);
      actions.showGuide();
      if (!guide.scrollTo({ kind: "note", id })) announce("This note no longer exists.");
    },
    showWords: (block, words) => {
      const point = guide.pointAt(block);
      if (point !== undefined) return showPoint(point);
      actions.showGuide();
      guide.showWords(block, words);
    },
    compose: (kind, point) => {
      const { screen } = store.state;
      if (screen.kind === "meeting") return announce("The meeting’s screen is shared. Stop leading to write a note.");
      const selected = document.querySelector<HTMLElement>(".think-point[aria-current] [data-slot-point]");
      if (selected && guide.hasSelection) return guide.compose(kind, undefined);
      if (selected && kind !== "highlight") return guide.compose(kind, point ?? selected.dataset["slotPoint"]);
      const onScreen = shownReading(store.state);
      const showsPdf = onScreen !== undefined && hasShownPdf(store.state) !== false;
      if (screen.kind !== "guide" && !showsPdf) return composeOnStep(actions.drafts, kind);
      // The selection at the time of the shortcut is only available synchronously.
      const shown = actions.papers.get(onScreen);
      if (shown) return shown.notes.compose(kind);
      if (onScreen !== undefined)
        return void actions.papers.open(onScreen).then(({ paper }) => paper?.notes.compose(kind));
      guide.compose(kind, point);
    },
    retrace: (direction) =>
      retracePaper(direction) ??
      navigateHistory(
        {
          history: store.state.history,
          setHistory: (history) => store.dispatch({ kind: "retraced", history }),
          here: currentReadingPosition,
          goTo: (position) => (excursions.beganAt(position) ? excursions.goBack() : guide.hold(position)),
          goBeyond: actions.goBeyond,
        },
        direction,
      ),
  };
}

/** Returns the paper's id, if the page has no text of its own on which notes could stand. */
const barePaperOf = ({ fullPath }: State): string | undefined => fullPath.isBarePaper && fullPath.readings[0]?.id;

/** Returns undefined unless the anchor names a remark. A section to skip is no step, so the one before it is opened. */
function arrivalAtRemark({ fullPath, progress = pathNotStarted }: State, anchor: string): ScreenEvent | undefined {
  for (const { id: reading, steps } of fullPath.readings) {
    const at = steps.findIndex(({ id }) => remarkAt(anchor, id) !== undefined);
    const toRead = steps.filter(({ depth }) => depth !== "skip");
    const opened = toRead.findLast((step) => steps.indexOf(step) <= at) ?? toRead[0];
    const step = steps[at]?.id;
    if (opened && step !== undefined)
      return { kind: "stepOpened", step: opened, citation: { reading, step, remark: remarkAt(anchor, step) } };
  }
  // A plan that comes from the PDF may lack the remark's section, or not have been made yet.
  for (const { id: reading, steps, hasWrittenPlan } of composePage(fullPath, progress).readings) {
    const remark = remarkInReading(anchor, reading);
    const opened = steps.find(({ depth }) => depth !== "skip");
    if (!hasWrittenPlan && remark !== undefined && opened)
      return { kind: "stepOpened", step: opened, citation: { reading, step: opened.id, remark } };
  }
  return undefined;
}

interface Route {
  /** Leads to the screen that holds an anchor. */
  readonly arrival: ScreenEvent;
  /** Scrolls to the anchor once that screen is shown. Returns whether the guide scrolled. */
  readonly scroll: () => boolean;
}

function routeTo(state: State, guide: GuideView, anchor: string): Route {
  const { fullPath, excursion } = state;
  const outsideGuide = (arrival: ScreenEvent): Route => ({ arrival, scroll: () => false });
  const atRemark = arrivalAtRemark(state, anchor);
  if (atRemark) return outsideGuide(atRemark);
  const step = fullPath.steps.find(({ id }) => pathAnchor(id) === anchor);
  if (step && step.part !== "guide") return outsideGuide({ kind: "stepOpened", step });
  const point = guide.pointAt(parseAnchor(anchor));
  if (point !== undefined) return outsideGuide({ kind: "questionOpened", id: point, isLink: true });
  // A step that is gone leads to the nearest scene, or else to the start of the guide.
  if (isPathAnchor(anchor) && (step || !document.getElementById(anchor))) {
    const scene = sceneNearStep(fullPath.scenes, anchor);
    const reading = excursion ? undefined : scene?.reading;
    return { arrival: { kind: "guideOpened", reading }, scroll: () => guide.showScene(scene) };
  }
  const scroll = (): boolean => {
    const isFound = guide.scrollTo(parseAnchor(anchor));
    if (!isFound) announce("This passage no longer exists in the session.");
    return isFound;
  };
  return { arrival: { kind: "guideOpened" }, scroll };
}

/** Whether a place in a session is on this page: in its own text, or in a guide that it borrows. */
function isOnPage({ id, session: uri, fullPath }: State, session: string, anchor: string): boolean {
  const isBorrowed = fullPath.readings.some(({ article }) => article?.guide === session);
  return isBorrowed ? Boolean(document.getElementById(anchor)?.closest(".borrowed")) : [id, uri].includes(session);
}
