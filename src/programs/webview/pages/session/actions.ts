// What a session's page can do, including every call to its host. Moving within the text is in navigation.ts.
import { newQuestionId } from "#reading/meeting/question-id";
import type { PathStep } from "#reading/path/path";
import type { PathProgress } from "#reading/path/progress";
import { type TalkEntry, withEntry } from "#reading/path/talk";
import { pageTalk } from "../../ui/talk-item";
import { ignoring } from "#programs/wire/failures";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { PaperRequest } from "#programs/wire/paper";
import type { PaperTarget } from "#programs/wire/paper-target";
import type {
  Note,
  readerCoreContract,
  readerEditorContract,
  readerPageContract,
  ReadingPosition,
} from "#programs/wire/reader";
import type { LabTarget } from "#programs/wire/run";
import { allQuestions } from "../../meeting/draft-questions";
import { loadMeeting } from "../../meeting/lazy-meeting";
import type { MeetingActions, MeetingLinks, MinutesActions } from "../../meeting/meeting-model";
import { newNoteId } from "../../notes/note-drafts";
import { NoteService } from "../../notes/note-service";
import { pageDrafts } from "../../notes/page-drafts";
import { ProgressSync } from "../../session/progress-sync";
import { askedFromFloor } from "#reading/meeting/floor-questions";
import { questionKey } from "#reading/model/question-key";
import { askKey, type OpenPapers, type PaperLoad } from "../../session/step-props";
import type { HostConnection, ReaderHost } from "../../platform/connection";
import { debounce } from "../../platform/debounce";
import { dataUrl } from "../../platform/local-images";
import { createStore, type Store, watch } from "../../platform/store";
import type { AskedRun } from "../../player/asked-run";
import { announce, announceFailure } from "../../ui/status";
import { parseSavedState } from "./saved-state";
import { shownReading, stepOfPaper } from "./screens";
import { type PageEvent, type State, toSavedState } from "./state";
import { createPapers, type SessionPapers } from "./papers";
import type { RpcParams } from "#programs/wire/rpc";
import { pageGroup } from "../../notes/page-group";
import { castsFor } from "#reading/model/scene";
import { Pane } from "../../pane/pane";
import { fromSavedPane, toSavedPane } from "../../pane/saved-pane";
import type { PaneQuestion, PaneState } from "../../pane/state";
import { storedRuns } from "../../pane/stored-runs";
import { withoutAnswers } from "#reading/model/asked-question";
import type { Asking } from "../../notes/notes-host";
import { composePage } from "#reading/path/compose-page";
import type { PathHost } from "../../session/step-props";
import { PageConversations } from "./page-conversations";
import { loadAsk } from "../../session/ask/load-ask";

export type Actions = ReturnType<typeof createActions>;

const minutesDelayMs = 1000;

export function createActions(
  store: Store<State, PageEvent>,
  { call, editor, savedState, saveState }: HostConnection<typeof readerCoreContract, typeof readerEditorContract>,
  pathHost: () => PathHost,
) {
  const { dispatch } = store;
  const drafts = pageDrafts({ send: editor && ((record) => editor("keepDraft", record)) });
  const notes = new NoteService({ drafts: drafts.store, send: (request) => call("changeNote", request), announce });
  const progress = new ProgressSync(
    (changes) => call("changeProgress", { changes }),
    (latest) => dispatch({ kind: "progressed", progress: latest }),
  );
  const updateProgress = (change: (before: PathProgress) => PathProgress): void =>
    announceFailure(progress.update(change));
  // This comes before any other listener, which might change the progress again.
  watch(
    store,
    (state) => state.progress,
    (latest) => latest && updateProgress(() => latest),
  );
  const meeting = meetingActions(store, { call, editor }, drafts.store, notes, updateProgress);
  const change = (id: string, entry: TalkEntry): void => meeting.changeTalk((talk) => withEntry(talk, id, entry));
  watch(
    store,
    (state) => state.progress,
    (latest) => pageTalk.dispatch({ talk: latest?.talk ?? {}, change, open: () => meeting.turnTo() }),
  );
  const { askAbout, ...waysIn } = pathActions(store, drafts.store);
  const goBeyond = (): void => announceFailure(call("goBeyond", {}));
  const savedPane = parseSavedState(savedState)?.pane;
  // On a website, the URL says whether a run is shown.
  const pane = createPane(store, fromSavedPane(editor || !savedPane ? savedPane : { ...savedPane, isShown: false }));
  const conversations = new PageConversations();
  const ask = (question: PaneQuestion): void => {
    pane.store.dispatch({ kind: "asked", question });
    const { fullPath, progress: record } = store.state;
    void loadAsk().then(
      ({ openQuestion }) =>
        record && openQuestion(conversations.questions, pathHost(), composePage(fullPath, record), question),
      ignoring("the pane reports it"),
    );
  };
  const asking = (paper: string | undefined): Asking => ({
    prepare: () =>
      void loadAsk()
        .then(({ prepare }) => prepare({ call }, paper))
        .catch(ignoring("asking reports it")),
    open: (note, sends) => ask({ note, paper, sends }),
  });
  const papers: SessionPapers = createPapers(store, {
    call,
    editor,
    askGroup: askAbout,
    asking,
    switchRule: (rule) => pane.switchRule(rule),
    // On a website, the screen before the paper has an entry in the browser's history.
    goBeyond: () => void ((editor && screens.leavePaper()) || goBeyond()),
  });
  const screens = paperActions(store, papers, !editor);
  const save = (): void => {
    if (store.state.session !== "") saveState({ ...toSavedState(store.state), pane: toSavedPane(pane.state) });
  };
  store.subscribe(save);
  for (const part of ["content", "closed"] as const) watch(pane.store, (state) => state[part], save);
  return {
    call,
    editor,
    goBeyond,
    pane,
    conversations,
    ask,
    asking,
    askAboutRun: (run: Omit<AskedRun, "lab">): void =>
      announceFailure(loadAsk().then(({ askAboutRun }) => askAboutRun(pathHost(), shownReading(store.state), run))),
    openLab: (target: LabTarget): void => {
      const { casts } = store.state.fullPath;
      announceFailure(call("openLab", Object.hasOwn(casts, target.lab) ? { ...target, casts } : target));
    },
    openPaper: (target: PaperTarget) => announceFailure(call("openPaper", target)),
    group: () => call("group", {}),
    ...screens,
    papers,
    ...waysIn,
    drafts: drafts.store,
    notes,
    progress,
    meeting,
    updateProgress,
    /** Loads the reader's data. Returns the reading position that the host has, if it is newer than the page's. */
    start: async (): Promise<ReadingPosition | undefined> => {
      const { drafts: records, path, place, reading, group, ...data } = await call("ready", {});
      pageGroup.dispatch(group);
      dispatch({ kind: "received", data });
      const saved = parseSavedState(savedState);
      drafts.open(records, saved?.drafts);
      notes.start(data.notes);
      progress.show(path);
      // The tab of a PDF may have moved on to another screen before the window was reloaded.
      if (reading !== undefined && (!saved || saved.reading !== undefined)) screens.resumePaper(reading);
      return place && (place.at ?? 0) > (store.state.place?.at ?? -1) ? place : undefined;
    },
    receiveNotes: ({ group, ...data }: RpcParams<typeof readerPageContract, "notes">): void => {
      pageGroup.dispatch(group);
      dispatch({ kind: "received", data });
      notes.receive(data.notes);
    },
    showGuide: (): void => dispatch({ kind: "guideOpened" }),
    discuss: meeting.turnTo,
  };
}

function createPane(store: Store<State, PageEvent>, state: PaneState): Pane {
  const pane: Pane = new Pane(state, {
    lastRunOf: (lab) =>
      store.state.progress && storedRuns(store.state.progress).find(({ target }) => target.lab === lab),
    casts: () => castsFor(store.state.fullPath, pane.state.passage?.reading ?? shownReading(store.state)),
  });
  // A meeting's screen is shared, so it opens without the reader's run.
  watch(
    store,
    ({ screen }) => screen.kind === "meeting",
    (isMeeting) => isMeeting && pane.close(),
  );
  watch(store, ({ partChanges }) => partChanges, pane.setRunAside);
  // In a narrow window, every screen but the guide needs the room for its text, and so does each paper that is opened.
  const isOffGuide = ({ screen }: State): boolean => screen.kind !== "guide";
  const fitSheet = (): void => pane.setLowered(isOffGuide(store.state) && !pane.isCovered);
  watch(store, isOffGuide, fitSheet);
  watch(store, shownReading, (reading) => reading !== undefined && !pane.isCovered && fitSheet());
  fitSheet();
  return pane;
}

/** The ways into the guided path from outside it. */
function pathActions({ dispatch }: Store<State, PageEvent>, drafts: DraftStore) {
  const openQuestion = (id: string): void => dispatch({ kind: "questionOpened", id });
  return {
    openQuestion,
    /** Adds a paper to those that the reader has chosen, if the session offers it as a choice. */
    addReading: (reading: string | undefined): void => dispatch({ kind: "readingAdded", reading }),
    /** Follows a link to a step. If the step is on a paper that the reader has not chosen, adds that paper. */
    openStep: (step: PathStep): void => dispatch({ kind: "stepOpened", step }),
    askAbout: ({ id, body }: Note): void => {
      if (!drafts.get("question", askKey(id)))
        void drafts.put({ type: "question", key: askKey(id), text: withoutAnswers(body).trim() });
      dispatch({ kind: "notesOpened" });
    },
    reachInGuide: (how: "scrolled" | "pressed" | "ended"): void => dispatch({ kind: "guideRead", how }),
    askGroup: (): void =>
      void drafts.opened.then(() => {
        if (!drafts.get("question", askKey())) void drafts.put({ type: "question", key: askKey(), text: "" });
        return openQuestion(askKey());
      }),
  };
}

/** The ways from any screen to a paper, and back. */
function paperActions(store: Store<State, PageEvent>, papers: OpenPapers, isOnWebsite: boolean) {
  /** With `isArrival`, Back in the paper leads out of it. */
  const scrollTo = ({ reading, ...destination }: Omit<PaperRequest, "fromOtherPanel">, isArrival: boolean): void => {
    const step = stepOfPaper(store.state, reading, destination.place)?.id;
    const show = ({ paper }: PaperLoad): void => {
      // The paper must not also scroll to the start of the step.
      paper?.actions.reach({ step });
      paper?.navigation.show({ ...destination, isArrival });
    };
    const opened = papers.loads.state.get(reading);
    if (opened) show(opened);
    else void papers.open(reading).then(show);
  };
  return {
    /** Shows a paper so that Back returns to the current screen. */
    showPaper: (request: PaperRequest): void => {
      const { fromOtherPanel = false, ...destination } = request;
      const isArrival = fromOtherPanel || shownReading(store.state) !== request.reading;
      // On a website, the URL says whether a run is shown.
      store.dispatch({ kind: "paperOpened", request, keepsRun: isOnWebsite || request.place !== undefined });
      scrollTo(destination, isArrival);
    },
    /** Shows a paper where the reader left it, without adding to the history. */
    resumePaper: (reading: string): void => {
      store.dispatch({ kind: "paperResumed", reading });
      scrollTo({ reading }, false);
    },
    /** Returns to the screen from which a link led here. Returns false if there is none. */
    leavePaper: (): boolean => {
      const hasWayBack = store.state.beforeLink !== undefined;
      store.dispatch({ kind: "linkRetraced" });
      return hasWayBack;
    },
  };
}

function meetingActions(
  store: Store<State, PageEvent>,
  { call, editor }: ReaderHost,
  drafts: DraftStore,
  notes: NoteService,
  updateProgress: (change: (before: PathProgress) => PathProgress) => void,
): MeetingActions {
  const { dispatch } = store;
  const revision = createStore<number, void>(0, (count) => count + 1);
  const save = store.state.agenda.file && editor;
  let opened: MinutesActions | undefined;
  let lastAdded = 0;
  // The store needs the Markdown parser, so it comes with the meeting's bundle.
  const openMinutes = async (): Promise<MinutesActions> => {
    const { MinutesStore } = await loadMeeting();
    if (opened) return opened;
    const minutes = new MinutesStore(store.state.agenda.minutes, {
      drafts,
      save: save && (async (changes) => (await save("syncMinutes", { changes })).minutes),
      addNote: (content) => {
        const note = { ...content, id: newNoteId(), target: { session: store.state.fullPath.session } };
        void notes.submit({ kind: "add", note });
      },
      onChange: revision.dispatch,
    });
    const saveSoon = debounce(() => void minutes.sync(), minutesDelayMs);
    const edit: MinutesActions["edit"] = (question, change) => {
      minutes.edit(question, change);
      if (!store.state.proceedings.isMinuted) dispatch({ kind: "proceeded", change: { isMinuted: true } });
      saveSoon();
    };
    return (opened = { minutes, edit });
  };
  // Opening the store saves the minutes that an earlier window left as drafts.
  drafts.opened
    .then(() => (save && drafts.all("minutes").length > 0 ? openMinutes() : undefined))
    .catch(ignoring("the minutes report it when they are opened"));
  const refresh = (): void => {
    const { questions, minuted } = store.state.agenda;
    for (const { id } of [...questions, ...minuted]) drafts.discard({ type: "point", key: id });
    openMinutes()
      .then(({ minutes }) => minutes.sync())
      .catch(ignoring("the minutes report it when they are opened"));
    loadLogo(store, editor).catch(ignoring("a meeting needs no logo"));
  };
  // Refresh on entering, on leaving, and when the session's file changes in between.
  watch(store, ({ screen, agenda }) => screen.kind === "meeting" && agenda, refresh);
  if (store.state.screen.kind === "meeting") refresh();
  const idOnAgenda = (question: string): string | undefined =>
    allQuestions(store.state.agenda, drafts).find(({ text }) => questionKey(text) === questionKey(question))?.id;
  return {
    openMinutes,
    drafts,
    revision,
    typedLinks: createStore<MeetingLinks, MeetingLinks>({}, (_, links) => links),
    turnTo: (point) => {
      const { screen } = store.state;
      dispatch({ kind: "meetingOpened", point: point ?? (screen.kind === "meeting" ? screen.point : "") });
    },
    // A website is on its way to another page, and must not uncover this one in the meantime.
    leave: () => announceFailure(call("leaveMeeting", {}).then(() => editor && dispatch({ kind: "meetingClosed" }))),
    restartClock: () => dispatch({ kind: "clockRestarted", now: Date.now() }),
    add: (question) => {
      const { file } = store.state.agenda;
      // Questions are sorted by the second in their ids, so those of one paste need a second each.
      const now = Math.max(Date.now(), lastAdded + 1000);
      lastAdded = now;
      const known = idOnAgenda(question.text);
      if (known !== undefined) return known;
      // The page derives the id that the file will have, so that minutes need not wait for that file.
      const id = file ? newQuestionId(file.pointPrefix, question, now) : askedFromFloor(question).question.id;
      void drafts.put({ ...question, type: "point", key: id });
      if (file) announceFailure(editor?.("addPoints", { questions: [question], now }));
      return id;
    },
    ask: (question, at) => {
      const known = idOnAgenda(question.text);
      if (known !== undefined) return known;
      const change = askedFromFloor(question);
      if (at !== undefined) dispatch({ kind: "askedFromFloor", key: questionKey(question.text), at });
      void drafts.put({ ...question, type: "point", key: change.question.id });
      announceFailure(save?.("syncMinutes", { changes: [change] }));
      return change.question.id;
    },
    movePrivateText: () => announceFailure(editor?.("movePrivateText", {})),
    fillWindow: (isOn) =>
      void (editor ? editor("fillWindow", { isOn }) : setFullScreen(isOn)).catch(
        ignoring("the meeting works in a window of any size"),
      ),
    choosePaper: (reading) => announceFailure(call("choosePaper", { reading })),
    openLink: (href) => announceFailure(call("openExternal", { href })),
    isOnWebsite: !editor,
    pasteQuestions: () => announceFailure(editor?.("run", { command: "addQuestions" })),
    changeTalk: (change) => updateProgress((before) => ({ ...before, talk: change(before.talk ?? {}) })),
    setLength: (talkMinutes) => updateProgress((before) => ({ ...before, talkMinutes })),
    begin: () => dispatch({ kind: "meetingBegan", now: Date.now() }),
    close: () => dispatch({ kind: "meetingClosed" }),
    setShown: (shown) => dispatch({ kind: "proceeded", change: { shown } }),
    finish: async (links) => (await editor?.("finishMeeting", links))?.outcome ?? "",
  };
}

async function setFullScreen(isOn: boolean): Promise<void> {
  await (isOn ? document.documentElement.requestFullscreen() : document.exitFullscreen());
}

async function loadLogo({ state, dispatch }: Store<State, PageEvent>, editor: ReaderHost["editor"]): Promise<void> {
  const path = state.agenda.logo;
  if (path === undefined || state.logo !== undefined || !editor) return;
  dispatch({ kind: "received", data: { logo: await dataUrl((await editor("image", { path })).bytes, path) } });
}
