// A warning that a run's times are not meaningful, because a timer is overdue.
import type { JSX } from "preact";
import { hasOverdueTimer } from "./state/overdue";
import type { PlayerState } from "./state/player-state";

/** Renders nothing for a scripted scenario, whose author chose the order of steps deliberately. */
export function OverdueTimerWarning({ state }: { readonly state: PlayerState }): JSX.Element | null {
  const { scenario } = state;
  const isScript = scenario.script !== undefined && state.title === scenario.title;
  return isScript || !hasOverdueTimer(state) ? null : (
    <p class="times-note">A timer is overdue, so only the order of events is meaningful here, not their times.</p>
  );
}
