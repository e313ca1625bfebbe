// What the simulation page can do, including every call to its host.
import { errorMessage } from "../../../base/errors";
import type { labCoreContract, labEditorContract, LinkingSentence } from "../../../wire/lab";
import { type LabTarget, namesOnlyLab, type SavedLab, savedLabSchema } from "../../../wire/run";
import type { UserLabCode } from "../../../wire/user-lab-code";
import { Queue } from "../../../wire/queue";
import type { HostConnection } from "../../platform/connection";
import { debounce } from "../../platform/debounce";
import type { Store } from "../../platform/store";
import { loadNewVersion, reportRuntimeError } from "../../player/code/lab-code";
import { describeProblem, type UserLabPort } from "../../player/code/user-code";
import type { SharePort } from "../../player/share/share";
import { reopenInNewVersion } from "../../player/state/new-version";
import { openTarget } from "../../player/state/opening";
import type { PlayerState } from "../../player/state/player-state";
import { fallbackScreen, restoredScreen, screenAt } from "./opening";
import type { PageEvent, SimulationScreen, State } from "./state";

type Host = HostConnection<typeof labCoreContract, typeof labEditorContract> & {
  /** Set in a session's pane. */
  readonly runId?: number;
};

export type Actions = ReturnType<typeof createActions>;

/** A long run is expensive to serialise. */
const saveDelayMs = 150;

const warn = (error: unknown): void => console.warn(error);

export function createActions(store: Store<State, PageEvent>, host: Host) {
  const { dispatch } = store;
  const { call, editor } = host;
  const run = trackRun(store, host);
  const fail = (error: unknown): void => dispatch({ kind: "failed", reason: errorMessage(error) });
  /** Changes of what is shown take turns, so that the last request wins. */
  const queue = new Queue();
  const enqueue = (task: () => Promise<void> | void): void => {
    // A failure is shown before the next task looks at the screen.
    void queue.run(async () => {
      try {
        await task();
      } catch (error) {
        fail(error);
      }
    });
  };
  const open = (screen: SimulationScreen): void => dispatch({ kind: "opened", screen });
  const show = (target: LabTarget): void =>
    enqueue(() => (isShown(store.state, target) ? undefined : screenAt(target).then(open)));
  const showRun = (restored: PlayerState): void =>
    open({ kind: "player", lab: restored.lab, target: { lab: restored.lab.id }, restored });
  const loadLinks = async (): Promise<void> => {
    const [{ has }, { sentences }] = await Promise.all([call("hasPaper", {}), call("sentences", {})]);
    dispatch({ kind: "linked", hasPaper: has, sentences });
  };
  // Nothing is shown until the host has said which saved state is newer, so restoring cannot undo a user's action.
  const start = async (requested: LabTarget | undefined): Promise<void> => {
    const pageState = savedLabSchema.safeParse(host.savedState).data;
    const ready = await call("ready", { kept: pageState ? (pageState.keptAt ?? 0) : null });
    const target = requested ?? ready.target;
    // The host has one copy for all tabs.
    const isOwnCopy = host.runId === undefined || ready.saved?.runId === host.runId;
    const newer = (isOwnCopy && ready.saved) || pageState;
    if (newer) enqueue(() => restoredScreen(newer).then(open));
    // A link may have been followed while the panel was hidden. Restore first, then follow it.
    if (target) show(target);
    else if (!newer) enqueue(() => fallbackScreen().then(open));
    await queue.settled();
    loadLinks().catch(warn);
  };
  const changeCode = async (code: UserLabCode): Promise<void> => {
    const before = store.state.userLab;
    try {
      const lab = await loadNewVersion(code);
      const saved = before && run.saved();
      showRun(before && saved ? reopenInNewVersion(before, lab, saved) : openTarget(lab, { lab: lab.id }));
    } catch (error) {
      dispatch({ kind: "codeFailed", problem: errorMessage(error) });
    }
  };
  return {
    ...hostRequests(host),
    run,
    show,
    showRun,
    /** Opens `target`, or else whatever the host names. Resolves once a simulation or an error is shown. */
    start: (target?: LabTarget): Promise<void> => start(target).catch(fail),
    /** Replaces the simulation with a newly saved version, staying at the current step. */
    changeCode: (code: UserLabCode): void => enqueue(() => changeCode(code)),
    rejectCode: (problem: string): void => enqueue(() => dispatch({ kind: "codeFailed", problem })),
    reportTrial: (report: Parameters<NonNullable<UserLabPort["ran"]>>[0]): void => {
      dispatch({ kind: "tried", failure: report.problem ? describeProblem(report.problem) : undefined });
      editor?.("ran", report).catch(warn);
    },
  };
}

/** A target that names only the open simulation leaves its run as it is. */
const isShown = ({ screen }: State, target: LabTarget): boolean =>
  "target" in screen && screen.target.lab === target.lab && namesOnlyLab(target);

/** Follows the run on screen, and serialises it only on demand. */
function trackRun(store: Store<State, PageEvent>, { call, saveState, runId }: Host) {
  let run: { readonly saved: () => SavedLab; readonly linked: () => LabTarget } | undefined;
  let isDirty = false;
  // The editor may persist a webview's state seconds late, so the host gets a copy.
  const save = (): void => {
    if (!run || !isDirty) return;
    const { screen } = store.state;
    const casts = "target" in screen ? screen.target.casts : undefined;
    const state = { ...run.saved(), ...(casts && { casts }), runId, keptAt: Date.now() };
    isDirty = false;
    saveState(state);
    call("place", state).catch(warn);
  };
  const saveSoon = debounce(save, saveDelayMs);
  return {
    save,
    saved: () => run?.saved(),
    linked: () => run?.linked(),
    changed: (saved: () => SavedLab, linked: () => LabTarget): void => {
      run = { saved, linked };
      isDirty = true;
      saveSoon();
      if (store.state.userLab) reportRuntimeError(store.state.userLab);
    },
  };
}

function hostRequests({ call, editor }: Host) {
  const openSession = (session: string, anchor?: string): Promise<void> => call("openSession", { session, anchor });
  const sharing: SharePort = {
    share: (request) => call("share", request),
    exportAs: (request) => call("exportAs", request),
    notesHere: async () => (await editor?.("notes", {}))?.notes ?? [],
    openNote: ({ session, note }) => void openSession(session, note).catch(warn),
  };
  return {
    sharing,
    editor,
    codeOf: (lab: string) => call("codeOf", { lab }),
    openPaper: (place: string): void => void call("openPaper", { place }).catch(warn),
    openSource: editor && ((rule: string): void => void editor("openSource", { rule }).catch(warn)),
    startExercise: editor && ((): void => void editor("startExercise", {}).catch(warn)),
    /** Opens the session that contains `sentence` or, if there is none any more, the simulation's own. */
    read: (sentence: LinkingSentence | undefined, ownSession: string): void => {
      const openOwn = (): Promise<void> => openSession(ownSession);
      (sentence ? openSession(sentence.session, sentence.anchor).catch(openOwn) : openOwn()).catch(warn);
    },
  };
}
