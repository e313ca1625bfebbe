// “Compare runs”: the tree of branches with their lengths, and buttons to show or compare them.
import type { JSX } from "preact";
import { formatCount } from "../../../base/text";
import { branchSteps, switchBranch } from "../state/branching";
import { compareWithReplacedRun, compareWith, endComparison, titleByDifference } from "../compare/comparing";
import type { Branch, StateProps } from "../state/player-state";
import { Button } from "../../ui/button";

export function AttemptsTool({ state, setState }: StateProps): JSX.Element {
  const { branches, current, compared, replaced } = state;
  const childrenOf = (id: number | null): readonly Branch[] => branches.filter(({ parent }) => parent === id);
  const row = ({ id, title }: Branch): JSX.Element => (
    <li key={id}>
      <div class="branch">
        <button
          type="button"
          class="row-button"
          aria-current={id === current ? "true" : undefined}
          onClick={() => setState((prev) => switchBranch(prev, id))}
        >
          <span>{title}</span>
          <span class="quiet-text">
            {formatCount(branchSteps(state, id).length, "step")}
            {id === current ? ", shown" : ""}
          </span>
        </button>
        {id !== current && (
          <CompareButton
            of={title}
            pressed={compared?.kind === "branch" && compared.id === id}
            press={(on) => setState((prev) => (on ? compareWith(prev, id) : endComparison(prev)))}
          />
        )}
      </div>
      {childrenOf(id).length > 0 && <ul>{childrenOf(id).map(row)}</ul>}
    </li>
  );
  const before = compared?.kind === "before" ? compared.run : replaced;
  return (
    <>
      <ul class="branch-tree">{childrenOf(null).map(row)}</ul>
      {before && (
        <div class="branch run-before">
          <span class="quiet-text">Previous run, {titleByDifference(before, state)}</span>
          <CompareButton
            of="the previous run"
            pressed={compared?.kind === "before"}
            press={(on) => setState((prev) => (on ? compareWithReplacedRun(prev) : endComparison(prev)))}
          />
        </div>
      )}
      {branches.length === 1 && !before && (
        <p class="hint branch-hint">
          Act, undo a move or change a setting, and the previous run is kept here for comparison.
        </p>
      )}
    </>
  );
}

interface CompareButtonProps {
  readonly of: string;
  readonly pressed: boolean;
  readonly press: (on: boolean) => void;
}

const CompareButton = ({ of, pressed, press }: CompareButtonProps): JSX.Element => (
  <Button class="compare" aria-pressed={pressed} aria-label={`Compare with ${of}`} onClick={() => press(!pressed)}>
    Compare
  </Button>
);
