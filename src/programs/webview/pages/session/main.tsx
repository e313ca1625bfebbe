// The entry point of a session's page. Creates its parts, and routes the host's messages and clicks on links to them.
import { render } from "preact";
import { passageAnchor } from "#reading/model/anchor";
import { ignoring } from "#programs/wire/failures";
import { readerCoreContract, readerEditorContract, readerPageContract } from "#programs/wire/reader";
import type { RpcHandlers } from "#programs/wire/rpc";
import { entryAt, listenToReadOn, runOfEntry } from "../../guide/entries";
import { installOutlineMenu } from "../../guide/outline";
import { currentReadingPosition } from "../../guide/reading-position";
import { openSideNote } from "../../guide/side-notes";
import { readImagesThrough } from "../../platform/local-images";
import { trackShortcutSelection } from "../../notes/shortcut-selection";
import type { PathHost } from "../../session/step-props";
import { handleClicks } from "../../platform/clicks";
import { connectToHost } from "../../platform/connection";
import { takeOver } from "../../platform/first-paint";
import { htmlElement, pageElement } from "../../platform/html-element";
import { whenIdle } from "../../platform/idle";
import { makeRoom } from "../../platform/make-room";
import { onMouseNavigation } from "../../platform/page-history";
import { createStore, watch } from "../../platform/store";
import { poolWinsThrough } from "../../platform/wins";
import { enableUserLabs, loadLab } from "../../player/code/lab-code";
import { announceFailure, copyText } from "../../ui/status";
import { createActions } from "./actions";
import { storeRestoredWork } from "./compat/restored-work";
import { exportPictures } from "./export/export-pictures";
import { GuideView, readContent } from "./guide-view";
import { loadRunView, SessionPane } from "./session-pane";
import { createNavigation } from "./navigation";
import { reportParts } from "./part-fragment";
import { parseSavedState } from "./saved-state";
import { commentaryChanges } from "../../session/commentary-changes";
import { SessionPage } from "./session-page";
import type { UserLabEvent } from "./run-view";
import { shownReading } from "./screens";
import { hasShownPdf, initialState, update } from "./state";
import { articleHandlers } from "../../article/article-handlers";

const page = pageElement();
const withShortcutSelection = trackShortcutSelection();
/** Wraps the handler of a command that leads somewhere in the text. */
const showingText =
  <Params, Result>(handler: (params: Params) => Result) =>
  (params: Params): Result => {
    actions.pane.store.dispatch({ kind: "resized", isWide: false });
    return handler(params);
  };
const handlers: RpcHandlers<typeof readerPageContract> = {
  show: ({ html }) => {
    const reading = shownReading(store.state);
    guide.show(html);
    // The step may be gone, as when a PDF is recognised and gets its guide's plan.
    if (reading !== undefined) actions.resumePaper(reading);
  },
  showPaper: showingText((request) => actions.showPaper(request)),
  paperChanged: ({ reading }) => void actions.papers.reload(reading),
  commentaryChanged: () => commentaryChanges.dispatch(),
  rulesChanged: ({ reading, stated }) => actions.papers.get(reading)?.setRules(stated),
  askForPaper: ({ reading, takesSeveral }) => actions.papers.askFor(reading, takesSeveral),
  downloadProgress: ({ reading, ...bytes }) =>
    actions.papers.get(reading)?.store.dispatch({ kind: "downloaded", ...bytes }),
  playBeside: (target) => {
    // The run belongs to the passage that is on screen now, even if scrolling has only just stopped.
    guide.stage.refresh();
    actions.pane.open(target);
    announceFailure(makeRoom(connection));
  },
  introduce: showingText(async (request) => {
    await started;
    navigation.introduce(request);
    announceFailure(makeRoom(connection));
  }),
  returnToBookmark: showingText(() => started.then(navigation.returnToBookmark)),
  endExcursion: () => started.then(navigation.endExcursion),
  abandonExcursion: () => started.then(navigation.abandonExcursion),
  lowerPane: () => actions.pane.setLowered(true),
  showStep: showingText((step) => started.then(() => navigation.showStep(step))),
  resumeBeside: (run) => actions.pane.restore(run),
  showRun: ({ run }) => {
    if (run) actions.pane.openLink(run);
    // Closing would raise a phone's sheet even if there were no run.
    else if (actions.pane.showsRun) {
      actions.pane.closeRun();
      actions.pane.leaveFocus();
    }
  },
  ...articleHandlers,
  replyGrew: (grown) => ({ isWanted: actions.conversations.receive(grown) }),
  modelsChanged: () => actions.conversations.reportModelChange(),
  extractText: ({ bytes, shownAs }) => actions.papers.extractText(bytes, shownAs),
  identify: ({ bytes }) => actions.papers.identify(bytes),
  codeChanged: (code) => {
    userLabEvents.dispatch({ kind: "changed", lab: code.lab, code });
    announceFailure(guide.reloadLab(code));
  },
  codeFailed: ({ lab, reason, place }) =>
    userLabEvents.dispatch({ kind: "failed", lab, problem: { reason, ...(place && { place }) } }),
  notes: (data) => actions.receiveNotes(data),
  path: showingText((progress) => {
    actions.progress.show(progress);
    store.dispatch({ kind: "stepChosen", step: store.state.progress ?? progress });
  }),
  showPart: ({ part }) => navigation.showPart(part),
  stopLeading: () => {
    const wasLeading = store.state.screen.kind === "meeting";
    if (wasLeading) actions.meeting.leave();
    return { wasLeading };
  },
  resumePath: () => navigation.resume(),
  askGroup: showingText(() => actions.askGroup()),
  refreshPath: (progress) => actions.progress.refresh(progress),
  leave: ({ fromOtherPanel }) => store.dispatch({ kind: "jumped", from: currentReadingPosition(), fromOtherPanel }),
  reveal: showingText(({ anchor, origin }) => navigation.reveal(anchor, origin)),
  follow: ({ anchor }) => navigation.follow(anchor),
  compose: showingText(({ kind, point }) =>
    started.then(() => withShortcutSelection(kind, () => navigation.compose(kind, point))),
  ),
  showNote: showingText(({ id }) => navigation.showNote(id)),
  showWords: showingText(({ block, words }) => navigation.showWords(block, words)),
  travel: ({ direction }) => ({ moved: navigation.retrace(direction) }),
  pictures: async () => ({ pictures: await exportPictures(page, store.state.fullPath) }),
  settings: (settings) => store.dispatch({ kind: "received", data: { settings } }),
  discuss: ({ point }) => actions.discuss(point),
  toggleFocus: () => store.dispatch({ kind: "focusModeToggled" }),
};
const connection = connectToHost(readerPageContract, handlers, readerCoreContract, readerEditorContract);
const { call, editor } = connection;
const restored = initialState(readContent(page), parseSavedState(connection.savedState), Date.now());
// Such a page is at its passage already. It needs the stored place only for the way back.
const arrivingAt = connection.savedState === undefined ? document.body.dataset["opensAt"] : undefined;
const firstRun = runOfEntry(entryAt(arrivingAt), restored.fullPath);
// The run's code is fetched while the text is being decorated.
const runLoaded = firstRun && Promise.allSettled([loadRunView(), loadLab(firstRun.lab)]);
// A website's bar already has the logo.
const store = createStore(
  { ...restored, arrivingAt, logo: document.querySelector<HTMLImageElement>(".site-bar img")?.src },
  update,
);
const actions = createActions(store, connection, () => pathHost);
if (firstRun) {
  actions.pane.enter(firstRun);
  actions.pane.leaveFocus();
}
if (editor) prefetchPlayer();
const userLabEvents = createStore<UserLabEvent | undefined, UserLabEvent>(undefined, (_, event) => event);
makeRoomForPapers();
if (!editor) reportParts(store, (fragment) => announceFailure(call("partShown", { fragment })));
// Start first, so that the host loads the notes while the text is being decorated.
const started: Promise<unknown> = actions
  .start()
  .then((place) => place && (arrivingAt ? store.dispatch({ kind: "scrolled", place }) : guide.restore(place)))
  .then(() => storeRestoredWork(store.state, actions, parseSavedState(connection.savedState)))
  .then(() => window.firstPage && actions.papers.open(window.firstPage.reading));
announceFailure(Promise.allSettled([started, runLoaded]).then(takeOver));
announceFailure(started.then(makeRoomForStage));
poolWinsThrough(editor);
if (editor) readImagesThrough((file) => editor("image", file));
enableUserLabs({
  codeOf: (lab) => call("codeOf", { lab }),
  ...(editor && { compile: (lab, text) => editor("compileDraft", { lab, text }) }),
  ran(report) {
    // The host must learn of a hang on the stage too, where no player passes the report on.
    if (editor && report.problem?.hasHung) announceFailure(editor("ran", report));
    userLabEvents.dispatch({ kind: "tried", lab: report.lab, report });
  },
});
const guide = new GuideView(page, store, actions);
const navigation = createNavigation(store, actions, guide);

const pathHost: PathHost = {
  ...actions,
  guideForward: guide.stage.forward,
  resizeText: guide.resizeText,
  planPositions: new Map(),
  stills: guide.stills,
  remarks: (reading) => call("remarks", { reading }),
  notesView: guide.notesView,
  reveal: navigation.reveal,
  showNote: ({ id, citation, quoted }) => {
    if (citation) actions.openPaper({ reading: citation.reading, note: id });
    else if (quoted === undefined || !navigation.reveal(passageAnchor(quoted))) navigation.showNote(id);
  },
  setShownPaper: (reading) => store.dispatch({ kind: "paperShown", reading }),
};
const root = htmlElement("div", { id: "screen" });
page.after(root);
document.documentElement.classList.add("with-path-bar");
render(
  <>
    <SessionPage store={store} actions={actions} host={pathHost} endExcursion={navigation.endExcursion} />
    <SessionPane {...{ store, actions, userLabEvents }} />
  </>,
  root,
);

onMouseNavigation((direction) => {
  if (!navigation.retrace(direction) && !editor) history[direction]();
});
installOutlineMenu(navigation.turnToText);
listenToReadOn(page, navigation.turnToText);
handleClicks({
  openLab: (target) => {
    guide.cards.hide(); // the simulation shows the same content
    actions.openLab(target);
  },
  openPaper: actions.openPaper,
  openSession: navigation.openSession,
  openExternal: (href) => announceFailure(call("openExternal", { href })),
  openFile: (path, guide) => announceFailure(editor?.("openFile", { path, guide })),
  followNoteLink: (href, from) => announceFailure(editor?.("followNoteLink", { href, from })),
  showTag: (tag) => announceFailure(editor?.("showTag", { tag })),
  showLine: (line) => announceFailure(editor?.("showLine", { line })),
  reveal: navigation.jumpTo,
  followMark: (mark) => {
    guide.cards.hide();
    openSideNote(mark);
  },
  showCard: (link) => guide.cards.show(link),
  copy: copyText,
});

/** The PDF with which a tab is restored leaves the layout as the reader had it. */
function makeRoomForPapers(): void {
  let isRestoring = parseSavedState(connection.savedState)?.reading !== undefined;
  watch(store, hasShownPdf, (hasPdf) => {
    if (hasPdf && !isRestoring) announceFailure(makeRoom(connection));
    isRestoring = false;
  });
}

/** Between the sidebar and Chat, a laptop has no room for the stage beside the text. A restored tab stays as it was. */
async function makeRoomForStage(): Promise<void> {
  if (document.querySelector(".guide-stage") && connection.savedState === undefined) await makeRoom(connection);
}

/**
 * Fetches the player once the pane is in use, by when its pictures have usually loaded most of the code. A website
 * does not do this, because a browser may remember a failed fetch until the page is reloaded.
 */
function prefetchPlayer(): void {
  const stop = actions.pane.store.subscribe(() => {
    if (!actions.pane.state.passage) return;
    stop();
    whenIdle(() => void loadRunView().catch(ignoring("the pane reports it when it shows a run")), 1000);
  });
}
