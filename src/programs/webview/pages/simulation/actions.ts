// What the simulation page can do, including every call to its host.
import { errorMessage } from "#base/errors";
import type { LinkingSentence } from "#programs/wire/lab";
import { type LabTarget, namesOnlyLab, type SavedLab } from "#programs/wire/run";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import { Queue } from "#programs/wire/queue";
import { debounce } from "../../platform/debounce";
import type { Store } from "../../platform/store";
import { loadNewVersion, reportRuntimeError } from "../../player/code/lab-code";
import { describeProblem, type UserLabPort } from "../../player/code/user-code";
import type { SharePort } from "../../player/share/share";
import { reopenInNewVersion } from "../../player/state/new-version";
import { openTarget } from "../../player/state/opening";
import type { PlayerState } from "../../player/state/player-state";
import type { SimulationHost } from "./host";
import { fallbackScreen, restoredScreen, screenAt } from "./opening";
import type { PageEvent, SimulationScreen, State } from "./state";

export type Actions = ReturnType<typeof createActions>;

/** A long run is expensive to serialise. */
const saveDelayMs = 150;

const warn = (error: unknown): void => console.warn(error);

export function createActions(store: Store<State, PageEvent>, host: SimulationHost) {
  const { dispatch } = store;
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
  const loadLinks = async (): Promise<void> => dispatch({ kind: "linked", ...(await host.links()) });
  // Nothing is shown until the host has said which saved state is newer, so restoring cannot undo a user's action.
  const start = async (): Promise<void> => {
    const { saved, target } = await host.load();
    if (saved) enqueue(() => restoredScreen(saved).then(open));
    // A link may have been followed while the panel was hidden. Restore first, then follow it.
    if (target) show(target);
    else if (!saved) enqueue(() => fallbackScreen().then(open));
    await queue.settled();
    loadLinks().catch(warn);
  };
  const changeCode = async (code: UserLabCode): Promise<void> => {
    // A version that has halted cannot replay its run.
    const before = store.state.userLab?.halted() ? undefined : store.state.userLab;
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
    /** Opens whatever the host names. Resolves once a simulation or an error is shown. */
    start: (): Promise<void> => start().catch(fail),
    /** Replaces the simulation with a newly saved version, staying at the current step. */
    changeCode: (code: UserLabCode): void => enqueue(() => changeCode(code)),
    rejectCode: (problem: string): void => enqueue(() => dispatch({ kind: "codeFailed", problem })),
    reportTrial: (report: Parameters<NonNullable<UserLabPort["ran"]>>[0]): void => {
      const { problem } = report;
      dispatch({ kind: "tried", failure: problem ? describeProblem(problem) : undefined, hasHung: problem?.hasHung });
      host.editor?.reportTrial(report).catch(warn);
    },
  };
}

/** A target that names only the open simulation leaves its run as it is. */
const isShown = ({ screen }: State, target: LabTarget): boolean =>
  "target" in screen && screen.target.lab === target.lab && namesOnlyLab(target);

/** Follows the run on screen, and serialises it only on demand. */
function trackRun(store: Store<State, PageEvent>, host: SimulationHost) {
  let run: { readonly saved: () => SavedLab; readonly linked: () => LabTarget; readonly moveCount: number } | undefined;
  let isDirty = false;
  const save = (): void => {
    if (!run || !isDirty) return;
    const { screen } = store.state;
    const casts = "target" in screen ? screen.target.casts : undefined;
    const state = { ...run.saved(), ...(casts && { casts }), keptAt: Date.now() };
    isDirty = false;
    host.save(state).catch(warn);
  };
  const saveSoon = debounce(save, saveDelayMs);
  return {
    save,
    saved: () => run?.saved(),
    linked: () => run?.linked(),
    changed: (saved: () => SavedLab, linked: () => LabTarget, moveCount = 0): void => {
      // On a busy page the timer may be put off again and again, so a move does not wait for it.
      const hasMoved = run !== undefined && moveCount !== run.moveCount;
      run = { saved, linked, moveCount };
      isDirty = true;
      if (hasMoved) save();
      else saveSoon();
      if (store.state.userLab) reportRuntimeError(store.state.userLab);
    },
  };
}

function hostRequests({ share, exportAs, openSession, openPaper, editor }: SimulationHost) {
  const sharing: SharePort = {
    share,
    exportAs,
    notesHere: async () => (await editor?.notes())?.notes ?? [],
    openNote: ({ session, note }) => void openSession(session, note).catch(warn),
  };
  return {
    sharing,
    programs: editor?.programs,
    openPaper: (place: string): void => void openPaper(place).catch(warn),
    openSource: editor && ((rule: string): void => void editor.openSource(rule).catch(warn)),
    startExercise: editor && ((): void => void editor.startExercise().catch(warn)),
    /** Opens the session that contains `sentence` or, if there is none any more, the simulation's own. */
    read: (sentence: LinkingSentence | undefined, ownSession: string): void => {
      const openOwn = (): Promise<void> => openSession(ownSession);
      (sentence ? openSession(sentence.session, sentence.anchor).catch(openOwn) : openOwn()).catch(warn);
    },
  };
}
