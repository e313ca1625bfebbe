// Lists how two compared runs differ at the current step, and which properties hold in each.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Recording } from "#simulator/kernel/recording";
import type { RunComparison } from "#simulator/views/compare/comparison";
import { diffWorlds, summarizeDifferences } from "#simulator/views/compare/differences";
import { DifferencesView, PropertyComparisonTable } from "#simulator/views/compare/differences-view.tsx";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import { propertyReports } from "#simulator/views/property-reports";
import { type PlayerState, recordingOf } from "../state/player-state";
import { useDeferred } from "../use-deferred";
import type { ComparedRun } from "./comparing";

interface DifferencesPaneProps {
  readonly state: PlayerState;
  readonly other: ComparedRun;
  readonly comparison: RunComparison;
  readonly context: RenderContext;
}

/** While the user scrubs, the diagrams update every frame and this pane updates in idle time. */
export function DifferencesPane({ state, other, comparison, context }: DifferencesPaneProps): JSX.Element | null {
  const deferred = useDeferred(state, onlyMoved);
  return useMemo(
    () => <DifferencesAt state={deferred} other={other} comparison={comparison} context={context} />,
    [deferred, other.recording, comparison, context.presenter],
  );
}

const onlyMoved = (from: PlayerState, to: PlayerState): boolean =>
  from.cursor !== to.cursor && from.recording === to.recording && from.compared === to.compared;

function DifferencesAt({ state, other, comparison, context }: DifferencesPaneProps): JSX.Element | null {
  const here = recordingOf(state);
  const { cursor } = state;
  const there = comparison.correspondingState("here", cursor);
  const hereWorld = here.worlds[cursor];
  const thereWorld = other.recording.worlds[there];
  if (!hereWorld || !thereWorld) return null;
  const nodes = [...new Set([...here.model.nodes, ...other.recording.model.nodes])];
  const differences = diffWorlds(hereWorld, thereWorld, nodes, context.presenter);
  const reports = (recording: Recording, at: number) =>
    propertyReports(recording, recording.verdicts(), at, context.presenter);
  return (
    <div class="pane differences-pane" tabIndex={0} role="region" aria-label="Differences">
      <DifferencesView
        differences={differences}
        context={context}
        here={describeStep(cursor, here.length)}
        there={describeStep(there, other.recording.length)}
      />
      <PropertyComparisonTable here={reports(here, cursor)} there={reports(other.recording, there)} />
      <p
        class="visually-hidden"
        aria-live="polite"
      >{`There: ${describeStep(there, other.recording.length)}. ${summarizeDifferences(differences)}`}</p>
    </div>
  );
}

const describeStep = (step: number, length: number): string =>
  step === 0 ? "at the start" : `after step ${step.toLocaleString("en")} of ${length.toLocaleString("en")}`;
