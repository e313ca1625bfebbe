// One of the two diagrams in a comparison: its visible columns, with their labels, layers, bands and marks.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { RunComparison, ComparisonSide } from "#simulator/views/compare/comparison";
import { divergencePath, affectedRowsPath } from "#simulator/views/compare/divergence-path";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import type { RunIndex } from "#simulator/views/run-index";
import { type DiagramGrid, layOutSpaceTime } from "#simulator/views/space-time/space-time";
import { arrowLabels } from "#simulator/views/space-time/space-time-labels";
import { RowLabels, SpaceTimeView } from "#simulator/views/space-time/space-time-view.tsx";
import { type AxisId, AxisView, timeTicks } from "#simulator/views/space-time/time-axis.tsx";
import type { RunTrace } from "#simulator/views/run-trace";
import { enabledLayers } from "../layer-switches";
import { PLAYHEAD_PADDING } from "../space-time-window";
import type { PlayerState } from "../state/player-state";
import { useCone } from "../use-cone";

interface SharedLayout {
  readonly comparison: RunComparison;
  /** The range of columns to render. */
  readonly from: number;
  readonly to: number;
  readonly names: number;
  readonly stepWidth: number;
  /** The width in pixels to which the rows are drawn, even past the end of the runs. */
  readonly reach: number;
  readonly rowHeight: number;
  readonly top: number;
  /** The column of the playhead. */
  readonly playhead: number;
  readonly axis: AxisId;
  /** Whether the differences are hidden because a question is unanswered. */
  readonly hidden: boolean;
}

interface OnePictureProps {
  readonly side: ComparisonSide;
  /** The player's state, with this run as the current one. */
  readonly state: PlayerState;
  readonly trace: RunTrace;
  readonly index: RunIndex;
  readonly context: RenderContext;
  readonly cursor: number;
  readonly selected: number | undefined;
  readonly shape: SharedLayout;
}

export function ComparisonDiagram({
  side,
  state,
  trace,
  index,
  context,
  cursor,
  selected,
  shape,
}: OnePictureProps): JSX.Element {
  const { comparison, from, to, names, stepWidth, reach, rowHeight, top, playhead, axis, hidden } = shape;
  const length = trace.events.length;
  // The grid depends on this, because extending one run shifts the later columns of the other.
  const columns = comparison.length;
  const grid = useMemo(
    (): DiagramGrid => ({
      stepWidth,
      rowHeight,
      top,
      reach,
      columns: {
        from,
        to,
        length: columns,
        ofEvent: (event) => comparison.columnOf(side, event),
        ofState: (at) => comparison.stateAt(side, at),
      },
    }),
    [comparison, side, from, to, columns, rowHeight, top, stepWidth, reach],
  );
  const first = comparison.stepsBefore(side, from);
  const end = Math.min(comparison.stepsBefore(side, to), length);
  const layout = useMemo(
    () => layOutSpaceTime(trace, index, Math.min(first, end), end, grid),
    [trace, index, grid, first, end, length],
  );
  const highlightKey = context.highlights?.packets.size ? [...context.highlights.packets].join() : "";
  const labels = useMemo(
    () => arrowLabels(layout, context.presenter, context.highlights?.packets ?? new Set(), index),
    [layout, context.presenter, highlightKey],
  );
  const layers = useMemo(() => enabledLayers(state), [trace, state.setup, state.layers, length]);
  const cone = useCone(trace, index, selected, length);
  const ticks = useMemo(
    () => timeTicks(layout, trace, grid, axis, index, context.presenter),
    [layout, axis, context.presenter],
  );
  const label = `Space-time diagram of ${side === "here" ? "this run" : "the other run"}, ${length} steps.`;
  const picture = useMemo(
    () => (
      <SpaceTimeView
        trace={trace}
        layout={layout}
        grid={grid}
        index={index}
        context={context}
        labels={labels}
        cursor={cursor}
        selected={selected}
        playhead={(playhead - from) * stepWidth}
        cone={cone}
        layers={layers}
        label={label}
      >
        <>
          <path class={`telling ${side}`} d={hidden ? "" : affectedRowsPath(side, comparison, layout, grid)} />
          <path class="divergence" d={divergencePath(comparison, layout, grid)} />
          <AxisView ticks={ticks} grid={grid} />
        </>
      </SpaceTimeView>
    ),
    [layout, labels, context, cursor, selected, cone, layers, ticks, playhead, hidden],
  );
  return (
    <div class="one-picture" style={{ height: `${layout.height}px` }}>
      <RowLabels layout={layout} width={names} context={context} />
      <div class="space-time-window" style={{ left: `${names + PLAYHEAD_PADDING + from * stepWidth}px` }}>
        {picture}
      </div>
    </div>
  );
}
