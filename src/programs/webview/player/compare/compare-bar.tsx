// The bar above a comparison: a description of where the two runs diverge, and the comparison's actions.
import type { JSX } from "preact";
import type { RunComparison, ComparisonSide } from "#simulator/views/compare/comparison";
import { type Divergence, divergenceStep } from "#simulator/views/compare/divergence";
import type { Presenter } from "#simulator/views/presenter";
import { StatusIcon } from "#simulator/views/properties-view.tsx";
import { seek } from "../state/moves";
import { pause } from "../state/playback";
import { type StateProps, turnIn } from "../state/player-state";
import { Button, IconButton } from "../../ui/button";
import { endComparison, swapComparedRuns } from "./comparing";

interface BarProps extends StateProps {
  readonly comparison: RunComparison;
  readonly divergence: Divergence;
  readonly wrong: ComparisonSide | undefined;
  readonly presenter: Presenter;
  /**
   * Whether the divergence is hidden by an unanswered question. The buttons that would skip that question are hidden
   * too.
   */
  readonly hidden: boolean;
}

export function CompareBar(props: BarProps): JSX.Element {
  const { state, setState, comparison, presenter, hidden } = props;
  const { shared } = comparison;
  const step = Math.min(divergenceStep(comparison, presenter) + 1, state.length);
  return (
    <div class="notice compare-bar">
      <DivergenceView {...props} />
      {shared < state.length && step >= (turnIn(state)?.from ?? 0) && !hidden && (
        <Button onClick={() => setState((prev) => pause(seek(prev, step)))}>Go to step {step}</Button>
      )}
      <Button title="Switch to the other run (X)" onClick={() => setState(swapComparedRuns)}>
        Swap
      </Button>
      <IconButton name="End comparison" keys="Escape" icon="close" press={() => setState(endComparison)} />
    </div>
  );
}

/** A chip with a run's name. If only one run has a violation, it also shows whether this run is that one. */
export const RunChip = ({ side, wrong }: { readonly side: ComparisonSide } & Pick<BarProps, "wrong">): JSX.Element => (
  <span class={`side ${side}`}>
    {wrong && <StatusIcon status={wrong === side ? "violated" : "holds"} />}{" "}
    {side === "here" ? "This run" : "Other run"}
  </span>
);

/** Describes the divergence: what the runs have in common, then what each does differently. */
const DivergenceView = ({ divergence: { both, here, there, after }, wrong }: BarProps): JSX.Element => (
  <span role="status" class="divergence-words">
    {both}
    {here !== "" && (
      <p>
        <RunChip side="here" wrong={wrong} /> {here}
      </p>
    )}
    {there !== "" && (
      <p>
        <RunChip side="there" wrong={wrong} /> {there}
      </p>
    )}
    {after !== "" && <p>{after}</p>}
  </span>
);
