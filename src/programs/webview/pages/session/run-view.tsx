// The reader's run in the pane. It is a separate bundle, which the page loads when a run is first shown.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { PathProgress } from "#reading/path/progress";
import { runStopId } from "#reading/path/talk";
import type { LabTarget } from "#programs/wire/run";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import { countMoves, isWide, type PaneRun } from "../../pane/state";
import { withStoredRun } from "../../pane/stored-runs";
import { guessStore } from "../../session/discussion/guesses";
import { createStore, type ReadableStore, useSelected, useStore } from "../../platform/store";
import { describeProblem } from "../../player/code/user-code";
import { ExtraRunOptions } from "../../player/frame/options-menu";
import { TextColumn } from "../../player/frame/text-column";
import { breakpoints } from "../../ui/breakpoints";
import { useMediaQuery } from "../../ui/use-media-query";
import { announceFailure } from "../../ui/status";
import { addToTalk, addToTalkLabel } from "../../ui/talk-item";
import { type Actions, createActions } from "../simulation/actions";
import { type PageProps, SimulationPage } from "../simulation/simulation-page";
import { initialState, update } from "../simulation/state";
import { UserLabBar } from "../simulation/user-lab-bar";
import type { Actions as SessionActions } from "./actions";
import { observeRun } from "./observe-run";
import { paneHost } from "./pane-host";

/** A workspace simulation was saved, and has compiled or failed to, or the page has tried its code. */
export type UserLabEvent =
  | { readonly kind: "changed"; readonly lab: string; readonly code: UserLabCode }
  | { readonly kind: "failed"; readonly lab: string; readonly problem: Parameters<typeof describeProblem>[0] }
  | { readonly kind: "tried"; readonly lab: string; readonly report: Parameters<Actions["reportTrial"]>[0] };

export interface RunProps {
  readonly run: PaneRun;
  readonly session: Pick<SessionActions, "call" | "editor" | "pane" | "updateProgress" | "askAboutRun">;
  readonly progress: PathProgress;
  readonly userLabEvents: ReadableStore<UserLabEvent | undefined>;
  /** Whether the guide is the part on screen, so that the run may write into its entry. */
  readonly isBesideGuide?: boolean;
  /** See `paneHost`. */
  readonly isPublic: boolean;
  /** Scrolls to a place such as "§2.3". Undefined unless the simulation's paper is on screen. */
  readonly showCited: ((place: string) => void) | undefined;
}

/** Key it by the run's id. */
export function RunView(props: RunProps): JSX.Element {
  const { pane } = props.session;
  const column = useSelected(pane.store, (state) => state.column);
  const hidesText = useSelected(pane.store, isWide);
  const hasText = useMediaQuery(`(width >= ${breakpoints.medium}px)`) && props.isBesideGuide && !hidesText;
  return (
    <TextColumn.Provider value={hasText ? column : undefined}>
      <Run {...props} />
    </TextColumn.Provider>
  );
}

function Run(props: RunProps): JSX.Element {
  const { run, session, progress, userLabEvents, showCited } = props;
  const { pane, updateProgress } = session;
  const { lab, casts } = run.target;
  const latest = useRef(run);
  latest.current = run;
  const report = (shown: LabTarget | undefined): void =>
    announceFailure(session.call("simulationShown", { lab, run: shown }));
  const page = useMemo(() => createPage(props), []);
  const observe = useMemo(() => observeRun(run, session), []);
  const { actions } = page;
  const { screen } = useStore(page.store);
  const store = (): void => {
    const link = actions.run.linked();
    if (link && countMoves(link) > 0)
      updateProgress((before) => withStoredRun(before, latest.current, { ...link, casts }));
  };
  // A tab may be closed without warning, so each move is stored at once.
  useLayoutEffect(store, [countMoves(run.saved)]);
  useLayoutEffect(() => {
    addEventListener("pagehide", actions.run.save);
    void actions.start();
    const unsubscribe = userLabEvents.subscribe(() => {
      if (userLabEvents.state?.lab === lab) handleUserLabEvent(actions, userLabEvents.state);
    });
    return () => {
      unsubscribe();
      removeEventListener("pagehide", actions.run.save);
      actions.run.save();
      pane.report({ protocol: undefined });
      report(undefined);
      store();
    };
  }, []);
  // Only a website's URL follows the run.
  useLayoutEffect(() => report(actions.run.linked() ?? run.target), [!session.editor && run.saved]);
  const title = "lab" in screen ? screen.lab.title : run.title;
  useLayoutEffect(() => pane.store.dispatch({ kind: "played", id: run.id, change: { title } }), [title]);
  const body = useRef<HTMLDivElement>(null);
  // The pane holds the focus until its player has loaded.
  useEffect(() => {
    if (document.activeElement === body.current?.parentElement)
      body.current.querySelector<HTMLElement>(".player")?.focus({ preventScroll: true });
  });
  const addRun = (): void => {
    const link = actions.run.linked();
    const shown = link && { ...link, casts };
    const name = [title, actions.run.saved()?.title].filter(Boolean).join(": ");
    if (shown) addToTalk(runStopId(shown), { run: shown, title: name });
  };
  const guesses = guessStore(progress, updateProgress);
  return (
    <>
      <h2 class="visually-hidden">{title ?? "Simulation"}</h2>
      <div class="user-lab-bar">
        <UserLabBar {...page} />
      </div>
      <div class="simulation-body" ref={body}>
        <ExtraRunOptions.Provider value={props.isPublic ? [] : [{ title: addToTalkLabel, choose: addRun }]}>
          <SimulationPage
            {...page}
            ask={props.isPublic ? undefined : session.askAboutRun}
            inPane={{ observe, guesses, ...(showCited && { openPaper: showCited }) }}
          />
        </ExtraRunOptions.Provider>
      </div>
    </>
  );
}

function handleUserLabEvent(actions: Actions, event: UserLabEvent): void {
  switch (event.kind) {
    case "changed":
      return actions.changeCode(event.code);
    case "failed":
      return actions.rejectCode(describeProblem(event.problem));
    case "tried":
      return actions.reportTrial(event.report);
  }
}

function createPage({ run, session, isPublic }: RunProps): PageProps {
  const store = createStore(initialState, update);
  return { store, actions: createActions(store, paneHost(run, session, isPublic)) };
}
