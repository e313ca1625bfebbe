// The timeline pane. It scrolls and zooms along the time axis, renders only the visible area, and follows the
// selection.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { History, Operation } from "#simulator/histories/history";
import type { Anomaly } from "#simulator/histories/verdict";
import { lanesHeight, timeToX, laneToY } from "#simulator/views/history/history-bars";
import { HistoryBarsView, LaneNames } from "#simulator/views/history/history-bars-view.tsx";
import type { LaneLayout } from "#simulator/views/history/history-lanes";
import type { Palette } from "#simulator/views/tint";
import { Button } from "../../ui/button";
import { adjacentOperation } from "./adjacent-operation";
import { timelinePadding, type Viewport, useTimelineViewport, type TimelineViewport } from "./use-timeline-viewport";

/** What the timeline and the list of operations have in common. */
export interface PaneProps {
  readonly history: History;
  readonly lanes: LaneLayout;
  readonly tints: Palette;
  readonly selected: number | undefined;
  readonly hovered: number | undefined;
  readonly positions: ReadonlyMap<number, number> | undefined;
  readonly hover: (index: number | undefined) => void;
  readonly select: (index: number | undefined) => void;
}

interface PictureProps extends PaneProps {
  readonly moments: ReadonlyMap<number, number> | undefined;
  readonly anomaly: Anomaly | undefined;
  readonly blockedAt: number | undefined;
  readonly start: Viewport | undefined;
  readonly onMove: (viewport: Viewport) => void;
}

export function TimelinePane(props: PictureProps): JSX.Element {
  const { history, lanes, anomaly, selected } = props;
  const view = useTimelineViewport(lanes, props.start, props.onMove);
  const { ref, scale, visibleArea } = view;
  useScrollToSelection(view, props);
  const showAnomaly = useScrollToAnomaly(view, props);
  const label = `${history.length} operations in ${lanes.lanes.length} lanes. The list below describes them.`;
  const picture = useMemo(
    () => <HistoryBarsView {...props} scale={scale} visibleArea={visibleArea} label={label} />,
    [
      history,
      lanes,
      scale.perTime,
      scale.rowHeight,
      visibleArea.left,
      visibleArea.right,
      visibleArea.up,
      visibleArea.down,
      selected,
      props.hovered,
      anomaly,
      props.moments,
      props.positions,
      props.blockedAt,
    ],
  );
  const onKeyDown = (event: KeyboardEvent): void => {
    const zooms: Readonly<Record<string, number>> = {
      "+": 1.5,
      "=": 1.5,
      "-": 1 / 1.5,
      "0": view.fitZoom / scale.perTime,
    };
    const factor = event.ctrlKey || event.metaKey ? undefined : zooms[event.key];
    const next = event.key === "Escape" ? undefined : adjacentOperation(history, lanes, selected, event.key);
    if (factor !== undefined) view.zoom(factor);
    else if (next !== undefined || event.key === "Escape") props.select(next);
    else return;
    event.preventDefault();
  };
  return (
    <section class="picture" aria-label="Timeline">
      <div class="zoom">
        <Button onClick={() => view.zoom(1 / 1.5)} aria-label="Zoom out">
          −
        </Button>
        <Button onClick={() => view.zoom(1.5)} aria-label="Zoom in">
          +
        </Button>
        <Button onClick={() => view.goTo(view.fitZoom, lanes.from, 0)}>Show all</Button>
        {anomaly && <Button onClick={showAnomaly}>Show anomaly</Button>}
        <Legend />
      </div>
      <div
        class="bars-scroll"
        ref={ref}
        tabIndex={0}
        role="application"
        aria-label="Timeline of operations. Use the arrow keys to move, plus and minus to zoom."
        aria-describedby="picked"
        onScroll={view.onScroll}
        onKeyDown={onKeyDown}
      >
        <div
          class="bars-whole"
          style={{ width: `${view.contentWidth}px`, height: `${lanesHeight(lanes, scale) + 10}px` }}
        >
          <LaneNames lanes={lanes} scale={scale} width={view.labelWidth} />
          <div class="bars-window" style={{ left: `${view.labelWidth + timelinePadding + visibleArea.left}px` }}>
            {picture}
          </div>
        </div>
      </div>
    </section>
  );
}

/** The legend for the bar styles. */
const Legend = (): JSX.Element => (
  <span class="bars-key" aria-hidden="true">
    <span class="key-item sets">write</span>
    <span class="key-item finds">read</span>
    <span class="key-item fail">failed</span>
    <span class="key-item info">outcome unknown</span>
  </span>
);

/** Scrolls the selected operation into view, except on the first render. */
function useScrollToSelection(
  { ref, scale, plotWidth }: TimelineViewport,
  { history, lanes, selected }: PictureProps,
): void {
  const first = useRef(true);
  useLayoutEffect(() => {
    const element = ref.current;
    const isFirst = first.current;
    first.current = false;
    if (!element || selected === undefined || isFirst) return;
    const x = timeToX(lanes, scale, (history[selected] as Operation).invoked);
    const y = laneToY(scale, lanes.laneOf[selected] as number);
    if (x < element.scrollLeft || x > element.scrollLeft + plotWidth - 40) element.scrollLeft = x - plotWidth / 3;
    const { rowHeight, top } = scale;
    if (y - rowHeight < element.scrollTop + top || y + rowHeight > element.scrollTop + element.clientHeight) {
      element.scrollTop = y - element.clientHeight / 2;
    }
  }, [selected]);
}

/**
 * Scrolls to each new anomaly, except the first if a saved viewport was restored. Returns a function that scrolls to it
 * again.
 */
function useScrollToAnomaly(view: TimelineViewport, { history, lanes, anomaly, start }: PictureProps): () => void {
  const { ref, scale, plotWidth, legibleZoom: legible } = view;
  const show = (): void => {
    if (anomaly === undefined || !ref.current) return;
    const { from, until } = anomalyInterval(history, anomaly);
    const fitting = (plotWidth * 0.8) / Math.max(until - from, 1e-9);
    const perTime = Math.max(Math.min(fitting, Math.max(scale.perTime, 2 * legible)), view.fitZoom);
    view.goTo(perTime, from, Math.max((plotWidth - (until - from) * perTime) / 2, 24));
    const lane = Math.min(...anomaly.operations.map((index) => laneToY(scale, lanes.laneOf[index] as number)));
    ref.current.scrollTop = lane - 80;
  };
  const shown = useRef<Anomaly | undefined>(undefined);
  useLayoutEffect(() => {
    if (anomaly === undefined || shown.current === anomaly) return;
    const restored = shown.current === undefined && start !== undefined;
    shown.current = anomaly;
    if (!restored) show();
  }, [anomaly]);
  return show;
}

/** Returns the interval from the first call to the last response among an anomaly's operations. */
function anomalyInterval(history: History, { operations }: Anomaly): { readonly from: number; readonly until: number } {
  const of = operations.map((index) => history[index] as Operation);
  return {
    from: Math.min(...of.map(({ invoked }) => invoked)),
    until: Math.max(
      ...of.map(({ invoked, returned, status }) => (status === "info" ? invoked : (returned ?? invoked))),
    ),
  };
}
