// Shows the player on the run that a link names, with all of the simulation's scenarios to choose from.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import { isAtRest, movesOf } from "#simulator/lab-kit/play/turn";
import { openingScenario } from "#simulator/lab-kit/settings";
import type { LinkingSentence } from "#programs/wire/lab";
import type { LabTarget, SavedLab } from "#programs/wire/run";
import type { AskedRun } from "./asked-run";
import { sessionLinkLabel } from "./header";
import { useFollowTarget } from "./player-hooks";
import { PlayerView } from "./player-view";
import { sentenceAtCursor } from "./sentence-at-cursor";
import { runForLink, type SharePort } from "./share/share";
import { animationOf } from "./state/animation";
import { openPage } from "./state/opening";
import { isPlaying, pause } from "./state/playback";
import { isInspecting, isTurn, type PlayerState, type SetState, type StateProps } from "./state/player-state";
import { toSavedLab } from "./state/saved-state";
import { headlineOf } from "./story/headline";
import { awaitsGoal, yourTurn } from "./turn/entering";
import type { GuessStore } from "./proposals/guesses";

export interface PlayerProps {
  readonly lab: Lab;
  /** The initial target. The player follows it when it changes. */
  readonly target: LabTarget;
  /** The initial state, overriding `target`. */
  readonly restored?: PlayerState | undefined;
  /** Called after every change with getters for the state to persist and for the run that a link would open. */
  readonly onChange?: (saved: () => SavedLab, linked: () => LabTarget, moveCount: number) => void;
  /** Opens the simulation's session, at the sentence about the current step if there is one. */
  readonly onRead?: (sentence: LinkingSentence | undefined) => void;
  /** The sessions' links into this simulation. */
  readonly sentences?: readonly LinkingSentence[];
  /** Opens the simulation's paper at a location such as "§2.3"; undefined if there is no paper. */
  readonly openPaper?: ((location: string) => void) | undefined;
  /** Shares runs and saves exports. */
  readonly port?: SharePort;
  /** Opens the question box for the run on screen. */
  readonly ask?: ((run: AskedRun) => void) | undefined;
  /** Called with every state, by a page that follows or changes the run. */
  readonly observe?: (player: StateProps) => void;
  /** See `PlayerViewProps`. */
  readonly guesses?: GuessStore;
  /** See `HeaderParts`. */
  readonly isBesideText?: boolean | undefined;
}

export function Player(props: PlayerProps): JSX.Element {
  const { lab, target, restored, onChange, onRead, sentences = [], openPaper, port } = props;
  const [state, setState] = useState(() => restored ?? openPage(lab, target));
  useFollowTarget(target, setState);
  useReportChanges(state, onChange);
  useHandover(state, setState);
  useLayoutEffect(() => props.observe?.({ state, setState }), [state]);
  const link =
    onRead &&
    (() => {
      const sentence = sentenceAtCursor(state, sentences);
      return { label: sessionLinkLabel(sentence), follow: () => onRead(sentence) };
    });
  const ask = (): void => {
    setState(pause);
    props.ask?.({ lab, target: runForLink(state), vocabulary: state.vocabulary });
  };
  return (
    <PlayerView
      {...{ state, setState, link, openPaper, port }}
      isBesideText={props.isBesideText}
      guesses={props.guesses}
      ask={props.ask && ask}
      fit="page"
    />
  );
}

/**
 * Starts “Your turn” at a scenario's goal, and when the opening story has played to its end, if free play starts there.
 * Later stories often end on a state that is meant to be studied, and that would not last if the run went on.
 */
function useHandover(state: PlayerState, setState: SetState): void {
  const wasPlaying = useRef(false);
  useLayoutEffect(() => {
    if (isTurn(state)) return void (wasPlaying.current = false);
    const { lab, scenario } = state;
    const isMoving = isPlaying(state) || animationOf(state)?.isPaced === true;
    const hasStopped = wasPlaying.current && !isMoving;
    wasPlaying.current = isMoving;
    if (awaitsGoal(state) && !state.compared)
      return setState((prev) => ({ ...yourTurn(prev), view: prev.view, notice: prev.notice, replaced: prev.replaced }));
    const startsAtEnd = lab.play.from === undefined && lab.play.challenges.length > 0;
    if (!hasStopped || scenario !== openingScenario(lab) || !startsAtEnd || isInspecting(state)) return;
    if (headlineOf(state, lab.presenter).kind === "conclusion") setState(yourTurn);
  }, [state]);
}

/** Reports every change, except the routine steps of a running turn, which would follow again after a reload. */
function useReportChanges(state: PlayerState, onChange: PlayerProps["onChange"]): void {
  const latest = useRef(state);
  latest.current = state;
  const isRunning = isTurn(state) && isPlaying(state) && !isAtRest(state.mode.turn);
  // A replay's journal is complete from its start, so only this count shows that it has passed a move.
  const moveCount = isTurn(state) ? movesOf(state.mode.turn).length : 0;
  useEffect(
    () =>
      onChange?.(
        () => toSavedLab(latest.current),
        () => runForLink(latest.current),
        moveCount,
      ),
    [isRunning ? state.mode.turn.journal.at(-1) : state, state.view, state.compared, moveCount],
  );
}
