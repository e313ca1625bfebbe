// The zoom and scroll state of the timeline. Zooming keeps one point in time fixed on the screen.
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { clamp } from "#base/numbers";
import { measureText } from "#simulator/views/draw/text-metrics";
import { type LaneScale, type VisibleArea, timeToX } from "#simulator/views/history/history-bars";
import { type LaneLayout, laneTitle } from "#simulator/views/history/history-lanes";
import { useSize } from "../../ui/use-size";

/** The zoom level in pixels per time unit, and the time at the left edge. */
export interface Viewport {
  readonly perTime: number;
  readonly left: number;
}

const barHeight = 20;
const top = 34;
const rowMin = 38;
const rowMax = 68;
export const timelinePadding = 14;
/** The rendered area moves in steps of this many pixels, so that scrolling rarely re-renders it. */
const blockSize = 320;
/** Browsers cannot scroll elements that are much wider than this. */
const widthMax = 8_000_000;
/** The initial number of pixels per event, for a history that is too long to fit. */
const eventWidth = 26;

export interface TimelineViewport {
  readonly ref: { current: HTMLDivElement | null };
  readonly scale: LaneScale;
  readonly visibleArea: VisibleArea;
  /** Widths in pixels: the lane labels, the visible plot area, and the full scrollable content. */
  readonly labelWidth: number;
  readonly plotWidth: number;
  readonly contentWidth: number;
  /**
   * Zoom levels in pixels per time unit: the one at which everything fits, and one at which a long history is legible.
   */
  readonly fitZoom: number;
  readonly legibleZoom: number;
  readonly onScroll: () => void;
  /** Zooms by `factor`, keeping pixel `at` of the plot area fixed. */
  readonly zoom: (factor: number, at?: number) => void;
  /** Sets the zoom level and scrolls `time` to pixel `at` of the plot area. */
  readonly goTo: (perTime: number, time: number, at: number) => void;
}

export function useTimelineViewport(
  lanes: LaneLayout,
  start: Viewport | undefined,
  onMove: (viewport: Viewport) => void,
): TimelineViewport {
  const [ref, size] = useSize<HTMLDivElement>({ width: 900, height: 300 });
  const [scroll, setScroll] = useState({ left: 0, top: 0 });
  const [requestedZoom, setRequestedZoom] = useState(start?.perTime);
  const widest = Math.max(
    48,
    ...lanes.lanes.slice(0, 60).map((lane) => measureText(laneTitle(lane), { size: 14, bold: true }) + 22),
  );
  const names = Math.min(widest, 130);
  const plotWidth = Math.max(size.width - names - 2 * timelinePadding, 100);
  const span = Math.max(lanes.to - lanes.from, 1e-9);
  const operations = lanes.lanes.reduce((sum, lane) => sum + lane.operations.length, 0);
  const minZoom = plotWidth / span;
  const legible = (2 * operations * eventWidth) / span;
  const clampZoom = (perTime: number): number => clamp(perTime, minZoom, widthMax / span);
  const perTime = clampZoom(requestedZoom ?? legible);
  const rowHeight = clamp(Math.floor((size.height - top - 14) / lanes.lanes.length), rowMin, rowMax);
  const scale: LaneScale = { perTime, rowHeight, barHeight, top };
  const scrolled = useCallback((): void => {
    if (ref.current) setScroll({ left: ref.current.scrollLeft, top: ref.current.scrollTop });
  }, []);

  // The pending scroll target, applied once the new zoom level has been laid out.
  const anchor = useRef<{ readonly time: number; readonly at: number } | undefined>(
    start && { time: start.left, at: 0 },
  );
  useLayoutEffect(() => {
    if (!anchor.current || !ref.current) return;
    const { time, at } = anchor.current;
    anchor.current = undefined;
    ref.current.scrollLeft = timeToX(lanes, scale, time) - at;
    scrolled();
  });
  const goTo = (to: number, time: number, at: number): void => {
    anchor.current = { time, at };
    setRequestedZoom(clampZoom(to));
    setScroll((prev) => ({ ...prev }));
  };
  const zoom = (factor: number, at = plotWidth / 2): void =>
    goTo(perTime * factor, lanes.from + ((ref.current?.scrollLeft ?? 0) + at) / perTime, at);
  useWheel(ref, names, zoom);
  useEffect(() => {
    const timer = setTimeout(() => onMove({ perTime, left: lanes.from + scroll.left / perTime }), 200);
    return () => clearTimeout(timer);
  }, [perTime, scroll.left, lanes]);

  const right = Math.ceil((scroll.left + size.width) / blockSize + 1) * blockSize;
  const visibleArea = {
    left: Math.max(Math.floor(scroll.left / blockSize - 1) * blockSize, -timelinePadding),
    right: Math.min(right, Math.ceil(span * perTime) + timelinePadding),
    up: Math.floor(scroll.top / blockSize - 0.5) * blockSize,
    down: Math.ceil((scroll.top + size.height) / blockSize + 0.5) * blockSize,
  };
  return {
    ref,
    scale,
    visibleArea,
    labelWidth: names,
    plotWidth,
    fitZoom: minZoom,
    legibleZoom: legible,
    onScroll: scrolled,
    zoom,
    goTo,
    contentWidth: names + span * perTime + 2 * timelinePadding,
  };
}

/** Zooms at the pointer on Ctrl/Cmd + wheel, and on pinch gestures. */
function useWheel(
  ref: { readonly current: HTMLElement | null },
  names: number,
  zoom: (factor: number, at: number) => void,
): void {
  const latest = useRef(zoom);
  latest.current = zoom;
  useEffect(() => {
    const element = ref.current;
    if (!element) return undefined;
    const onWheel = (event: WheelEvent): void => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      latest.current(
        Math.exp(-event.deltaY / 240),
        event.clientX - element.getBoundingClientRect().left - names - timelinePadding,
      );
    };
    element.addEventListener("wheel", onWheel, { passive: false });
    return () => element.removeEventListener("wheel", onWheel);
  }, [ref, names]);
}
