// The axis of the space-time diagram, labelled with physical time, Lamport times or vector clocks.
import type { JSX } from "preact";
import type { TraceEvent } from "#simulator/kernel/trace";
import { tickLabels } from "../draw/axis";
import { textBox } from "../draw/marks";
import type { Presenter } from "../presenter";
import type { RunIndex } from "../run-index";
import { eventX, type DiagramGrid, type SpaceTimeLayout } from "./space-time";
import type { RunTrace } from "../run-trace";

export const timeAxes = [
  { id: "physical", title: "Physical time" },
  { id: "logical", title: "Logical clock" },
  { id: "vector", title: "Vector clock" },
] as const;
export type AxisId = (typeof timeAxes)[number]["id"];

const FONT_SIZE = 11;

interface Tick {
  readonly x: number;
  readonly text: string;
  /** Half the label's width. */
  readonly half: number;
}

/** Returns an event's label, or "" if it has no value on this axis. */
function axisText(axis: AxisId, event: TraceEvent, index: RunIndex, presenter: Presenter): string {
  switch (axis) {
    case "physical":
      return presenter.time(event.at);
    case "logical":
      return String(index.logicalTime(event.index) ?? "");
    case "vector":
      return event.vector.length === 0 ? "" : `⟨${event.vector.join(" ")}⟩`;
  }
}

/** Returns a tick for each step whose label fits. Simultaneous steps share one on the physical axis. */
export function timeTicks(
  layout: SpaceTimeLayout,
  trace: RunTrace,
  grid: DiagramGrid,
  axis: AxisId,
  index: RunIndex,
  presenter: Presenter,
): readonly Tick[] {
  const ticks = trace.events.slice(layout.from, layout.to).map((event) => ({
    at: eventX(grid, layout.from, event.index),
    text: axisText(axis, event, index, presenter),
  }));
  const labels = tickLabels({ side: "top", edge: grid.top, ticks, size: FONT_SIZE, distinct: axis === "physical" });
  return labels.map((label) => ({ x: label.x, text: label.text, half: textBox(label).width / 2 }));
}

interface AxisProps {
  readonly ticks: readonly Tick[];
  readonly grid: DiagramGrid;
  /** The visible range. Labels that would be clipped are omitted. */
  readonly visibleRange?: readonly [left: number, right: number];
}

export const AxisView = ({
  ticks,
  grid,
  visibleRange: [left, right] = [-Infinity, Infinity],
}: AxisProps): JSX.Element => (
  <g class="axis">
    {ticks.map(({ x, text, half }) => (
      <>
        <path d={`M${x} ${grid.top - 5}v4`} />
        {x - half >= left && x + half <= right && (
          <text x={x} y={grid.top - 16}>
            {text}
          </text>
        )}
      </>
    ))}
  </g>
);
