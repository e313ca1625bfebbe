// Connects the components of “Your turn” to its state and its clock.
import { useMemo } from "preact/hooks";
import type { Move } from "#simulator/lab-kit/contract/contract";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import type { MoveSource } from "../clicks";
import { isTurn, type PlayerState, type SetState, type TurnState } from "../state/player-state";
import { LiveClock } from "./live-frames";
import { type Dispatch, update } from "./state";

export interface TurnControls {
  readonly state: TurnState;
  /** The turn, with the moves that it offers. */
  readonly source: MoveSource;
  readonly context: RenderContext;
  readonly dispatch: Dispatch;
  /** Makes a move at the clock's current time. */
  readonly take: (move: Move) => void;
  readonly clock: LiveClock;
  readonly speed: number;
}

/** Returns a function that sends events to the turn. It does nothing in another mode. */
export const turnDispatcher =
  (setState: SetState): Dispatch =>
  (event) =>
    setState((prev) => (isTurn(prev) ? update(prev, event) : prev));

export function useLiveClock(state: PlayerState): LiveClock {
  const clock = useMemo(() => new LiveClock(), []);
  if (isTurn(state)) clock.follow(state.mode.turn.run, state.cursor);
  return clock;
}
