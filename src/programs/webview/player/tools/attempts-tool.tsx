// “Compare runs”: the previous run, and a button that compares it with this one.
import type { JSX } from "preact";
import { titleByDifference, toggleComparison } from "../compare/comparing";
import type { StateProps } from "../state/player-state";
import { Button } from "../../ui/button";

export function AttemptsTool({ state, setState }: StateProps): JSX.Element {
  const before = state.compared ?? state.replaced;
  if (!before)
    return <p class="hint">Act, undo a move or change a setting, and the previous run is kept here for comparison.</p>;
  return (
    <div class="run-before">
      <span>Previous run, {titleByDifference(before, state)}</span>
      <Button
        class="compare"
        aria-pressed={state.compared !== undefined}
        aria-label="Compare with the previous run"
        onClick={() => setState(toggleComparison)}
      >
        Compare
      </Button>
    </div>
  );
}
