// A static space-time diagram of a run up to a step, with its text alternative, for figures, print and export.
import type { JSX } from "preact";
import type { NodeId } from "#simulator/kernel/protocol";
import { stepText } from "./narration";
import type { RenderContext } from "./phrase-view";
import type { Presenter } from "./presenter";
import { RunIndex } from "./run-index";
import { type DiagramGrid, layOutSpaceTime } from "./space-time/space-time";
import { StepSpacing } from "./space-time/spacing";
import type { RunTrace } from "./run-trace";
import { SpaceTimePicture } from "./space-time/space-time-picture";
import { rowLabelsWidth, RowLabels } from "./space-time/space-time-view";

interface StillProps {
  readonly trace: RunTrace;
  readonly presenter: Presenter;
  /** The state to show: after this many steps. */
  readonly state: number;
  readonly width: number;
  /** The event to mark. */
  readonly selected?: number | undefined;
}

/** The minimum and maximum width of a step. A short run is stretched to fill the width, making room for labels. */
const STEP_WIDTH_MIN = 46;
const STEP_WIDTH_MAX = 80;
/** How far in-flight messages extend beyond the last event, in steps. */
const TAIL_STEPS = 0.8;
const ROW_HEIGHT = 52;
/** With more rows than this, idle nodes are omitted. */
const ROWS_MAX = 7;
/** The right margin. */
const MARGIN = 10;

/** Shows the last steps that fit the width, or earlier ones if the selected event would be out of view. */
export function StaticSpaceTime({ trace, presenter, state: requestedState, width, selected }: StillProps): JSX.Element {
  const names = rowLabelsWidth(trace.model.nodes, presenter);
  const fitting = Math.max((width - names - MARGIN) / STEP_WIDTH_MIN, 4);
  // A step can take up to 1.5 columns, so count on fitting only two steps for every three columns.
  const state =
    selected === undefined
      ? requestedState
      : Math.min(requestedState, selected + Math.max(Math.floor(fitting / 1.5) - 1, 1));
  const upTo: RunTrace = {
    model: trace.model,
    events: trace.events.slice(0, state),
    worlds: trace.worlds.slice(0, state + 1),
    schedules: trace.schedules.slice(0, state + 1),
  };
  const index = new RunIndex(presenter).extend(upTo);
  const spacing = new StepSpacing(trace.model.nodes).extend(upTo.events, index);
  const hasMessagesInFlight = (upTo.worlds.at(-1)?.packets.length ?? 0) > 0;
  const end = spacing.ofState(state) + (hasMessagesInFlight ? TAIL_STEPS : 0);
  const left = end - fitting;
  const first = spacing.stepsBefore(left);
  // A window starts halfway before its first step.
  const from = spacing.ofState(first) < left ? first + 1 : first;
  const columns = spacing.columns(from, state, state);
  const grid: DiagramGrid = {
    stepWidth: Math.min(Math.floor((fitting * STEP_WIDTH_MIN) / (end - columns.from)), STEP_WIDTH_MAX),
    rowHeight: ROW_HEIGHT,
    top: 30,
    edge: 0,
    columns: { ...columns, to: end, length: end, ofState: (at) => (at === state ? end : columns.ofState(at)) },
  };
  const fullLayout = layOutSpaceTime({ ...upTo, model: { nodes: nodesToShow(upTo, from) } }, index, from, state, grid);
  const layout = { ...fullLayout, width: fullLayout.width + MARGIN };
  const context: RenderContext = { presenter, tints: index.tints };
  return (
    <>
      <div class="still">
        <RowLabels layout={layout} width={names} context={context} />
        <SpaceTimePicture
          trace={upTo}
          layout={layout}
          grid={grid}
          index={index}
          context={context}
          cursor={state}
          // Hide the playhead, which would always be at the end.
          playhead={Infinity}
          selected={selected}
          label={spaceTimeAltText(trace, presenter, state, from)}
        />
      </div>
      <p class="still-key">
        Not to scale.
        {selected !== undefined && " Circled: the step described."}
        {hasMessagesInFlight && " Dashed: still in flight."}
      </p>
    </>
  );
}

/** Returns all nodes if there are few, and otherwise only those that are involved or down. */
function nodesToShow({ model: { nodes }, worlds, events }: RunTrace, from: number): readonly NodeId[] {
  if (nodes.length <= ROWS_MAX) return nodes;
  const visibleEvents = events.slice(from);
  const packets = [...(worlds[from]?.packets ?? []), ...visibleEvents.flatMap(({ sent }) => sent)];
  const shown = new Set([
    ...packets.flatMap((packet) => [packet.from, packet.to]),
    ...visibleEvents.flatMap(({ node, action }) => ("link" in action ? action.link : node === undefined ? [] : [node])),
  ]);
  return nodes.filter((node) => shown.has(node) || worlds.slice(from).some((world) => world.nodes[node]?.up === false));
}

/** Narrates the steps shown, as the picture's text alternative. */
export function spaceTimeAltText(trace: RunTrace, presenter: Presenter, state: number, from = 0): string {
  const sentences = trace.events
    .slice(from, state)
    .map((event) => `${event.index + 1}. ${stepText(event, trace.worlds, presenter)}`);
  return sentences.length === 0 ? "No events yet." : sentences.join(" ");
}
