// The scrollable space-time diagram. It renders only the visible columns and follows the playhead.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import { clamp } from "#base/numbers";
import type { CausalCone } from "#simulator/views/causal";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import type { RunIndex } from "#simulator/views/run-index";
import { type DiagramGrid, layOutSpaceTime } from "#simulator/views/space-time/space-time";
import { arrowLabels } from "#simulator/views/space-time/space-time-labels";
import { rowLabelsWidth, RowLabels, SpaceTimeView } from "#simulator/views/space-time/space-time-view.tsx";
import type { SelectionTarget } from "#simulator/views/selection";
import { AxisView, timeTicks } from "#simulator/views/space-time/time-axis.tsx";
import { type ComputedLayer, describePairs } from "#simulator/views/space-time/layers";
import { enabledLayers, LayerSwitches } from "./layer-switches";
import { type PlayerState, recordingOf, type StateProps } from "./state/player-state";
import {
  PLAYHEAD_PADDING,
  type VisibleRange,
  stepWidthFor,
  useFollowPlayhead,
  diagramWidth,
  visibleColumns,
} from "./space-time-window";
import { DiagramLegend, SpaceTimeFooter, TimeAxisSelect } from "./space-time-footer";
import { diagramSpacingOf, visibleTrace } from "./state/selectors";
import { OverdueTimerWarning } from "./overdue-timer-warning";
import { useSize } from "../ui/use-size";
import { breakpoints } from "../ui/breakpoints";
import { useCone } from "./use-cone";

export interface SpaceTimePaneProps extends StateProps {
  readonly index: RunIndex;
  readonly context: RenderContext;
  readonly hovered: SelectionTarget | undefined;
  readonly visibleRange: VisibleRange;
}

export function SpaceTimePane({
  state,
  setState,
  index,
  context,
  hovered,
  visibleRange,
}: SpaceTimePaneProps): JSX.Element {
  const [ref, size] = useSize<HTMLDivElement>({ width: 560, height: 400 });
  const { axis } = state;
  const trace = visibleTrace(state);
  const { nodes } = trace.model;
  const names = rowLabelsWidth(nodes, context.presenter);
  const rowHeight = clamp(Math.floor((size.height - 58) / nodes.length), 28, 120);
  const reach = size.width - names - PLAYHEAD_PADDING;
  const spacing = diagramSpacingOf(recordingOf(state), state.lab.presenter);
  const columns = Math.ceil(spacing.ofState(state.length));
  const stepWidth = stepWidthFor(columns, reach - 2 * PLAYHEAD_PADDING);
  const { offset, onScroll } = useFollowPlayhead(ref, {
    cursor: spacing.ofState(state.cursor),
    length: columns,
    width: size.width,
    names,
    stepWidth,
  });
  const [first, end] = visibleColumns(offset, size.width, columns, stepWidth);
  const from = spacing.stepsBefore(first);
  const to = Math.min(spacing.stepsBefore(end), state.length);
  const grid = useMemo(
    (): DiagramGrid => ({
      stepWidth,
      rowHeight,
      top: 34,
      reach,
      columns: { ...spacing.columns(from, to, state.length), from: first, to: end, length: columns },
    }),
    [spacing, stepWidth, rowHeight, reach, first, end, columns, from, to],
  );
  const selected = state.selected?.kind === "event" ? state.selected.event : undefined;
  const cone = useCone(trace, index, selected, state.length);
  const layers = useMemo(() => enabledLayers(state), [trace, state.setup, state.layers, state.length]);
  const { layout, picture } = usePicture({ state, index, context, from, to, grid, selected, cone, layers });
  const ticks = useMemo(
    () => timeTicks(layout, trace, grid, axis, index, context.presenter),
    [layout, axis, context.presenter],
  );
  const left = offset - PLAYHEAD_PADDING - first * stepWidth;
  useLayoutEffect(() => {
    const stepAt = (x: number): number =>
      Math.min(spacing.stepsBefore((x - PLAYHEAD_PADDING) / stepWidth), state.length);
    visibleRange.dispatch([stepAt(offset), stepAt(offset + size.width - names)]);
  }, [offset, size.width, names, state.length, stepWidth]);
  return (
    <div class="pane space-time-pane">
      <div
        class="space-time-scroll"
        ref={ref}
        tabIndex={0}
        role="region"
        aria-label="Space-time diagram"
        onScroll={onScroll}
      >
        <div
          class="space-time-whole"
          style={{ width: `${diagramWidth(columns, names, stepWidth)}px`, height: `${layout.height}px` }}
        >
          <RowLabels layout={layout} width={names} context={context} />
          <div class="space-time-window" style={{ left: `${names + PLAYHEAD_PADDING + first * stepWidth}px` }}>
            <svg class="space-time time-axis" width={layout.width} height={grid.top} aria-hidden="true">
              <AxisView ticks={ticks} grid={grid} visibleRange={[left, left + size.width - names]} />
            </svg>
            {picture}
          </div>
        </div>
      </div>
      {layers.length > 0 && (
        <p class="visually-hidden">{layers.map((computed) => describePairs(computed, from, to)).join(" ")}</p>
      )}
      {state.axis === "physical" && <OverdueTimerWarning state={state} />}
      <LayerSwitches state={state} setState={setState} />
      {size.width >= breakpoints.medium ? (
        <SpaceTimeFooter
          {...{ state, setState, trace, cone, selected, hovered, index }}
          presenter={context.presenter}
        />
      ) : (
        <div class="space-time-foot is-narrow">
          <DiagramLegend dots={layout.dots} cone={cone} selected={selected} presenter={context.presenter} />
          <TimeAxisSelect {...{ state, setState }} />
        </div>
      )}
    </div>
  );
}

interface PictureProps {
  readonly state: PlayerState;
  readonly index: RunIndex;
  readonly context: RenderContext;
  readonly from: number;
  readonly to: number;
  readonly grid: DiagramGrid;
  readonly selected: number | undefined;
  readonly cone: CausalCone | undefined;
  readonly layers: readonly ComputedLayer[];
}

/** Memoises the diagram in stages: layout per visible range, labels per highlight, and rendering per change. */
function usePicture({ state, index, context, from, to, grid, selected, cone, layers }: PictureProps) {
  const trace = visibleTrace(state);
  const { length, cursor } = state;
  const layout = useMemo(() => layOutSpaceTime(trace, index, from, to, grid), [trace, length, from, to, grid]);
  const highlightKey = context.highlights?.packets.size ? [...context.highlights.packets].join() : "";
  const labels = useMemo(
    () => arrowLabels(layout, context.presenter, context.highlights?.packets ?? new Set(), index),
    [layout, context.presenter, highlightKey],
  );
  const label = `Space-time diagram of ${trace.model.nodes.length} nodes, ${length} steps. Press Left or Right to hear each step.`;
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
        cone={cone}
        layers={layers}
        label={label}
      />
    ),
    [layout, labels, context, cursor, selected, cone, layers],
  );
  return { layout, picture };
}
