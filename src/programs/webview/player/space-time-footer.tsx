// The footer of the space-time diagram: a description of the hovered item or a legend for the selected event, and the
// choice of time axis.
import type { JSX } from "preact";
import { formatCount } from "#base/text";
import { type CausalCone, describeRelation } from "#simulator/views/causal";
import { packetTitle, stepText } from "#simulator/views/narration";
import type { Presenter } from "#simulator/views/presenter";
import type { RunIndex } from "#simulator/views/run-index";
import type { RunTrace } from "#simulator/views/run-trace";
import type { SelectionTarget } from "#simulator/views/selection";
import { eventSymbolPath } from "#simulator/views/space-time/event-symbol";
import type { EventDot } from "#simulator/views/space-time/space-time";
import { timeAxes } from "#simulator/views/space-time/time-axis.tsx";
import { Select } from "../ui/select";
import { layerHelp } from "./layer-switches";
import type { StateProps } from "./state/player-state";

interface FootProps extends StateProps {
  readonly trace: RunTrace;
  readonly cone: CausalCone | undefined;
  readonly selected: number | undefined;
  readonly hovered: SelectionTarget | undefined;
  readonly index: RunIndex;
  readonly presenter: Presenter;
}

export function SpaceTimeFooter(props: FootProps): JSX.Element {
  return (
    <div class="space-time-foot">
      <Caption {...props} />
      <TimeAxisSelect {...props} />
    </div>
  );
}

export const TimeAxisSelect = ({ state, setState }: StateProps): JSX.Element => (
  <label class="axis-choice">
    <span class="visually-hidden">Time axis </span>
    <Select value={state.axis} options={timeAxes} choose={(axis) => setState((prev) => ({ ...prev, axis }))} />
  </label>
);

function Caption({ state, trace, cone, selected, hovered, index, presenter }: FootProps): JSX.Element {
  const hoverText = describeHovered(trace, hovered, selected, index, presenter);
  if (hoverText !== undefined)
    return (
      <p class="legend" aria-hidden="true" title={hoverText}>
        {hoverText}
      </p>
    );
  if (selected === undefined)
    return (
      <p class="legend" role="status">
        {layerHelp(state) ?? SELECT_HINT}
      </p>
    );
  return <ConeLegend selected={selected} cone={cone} />;
}

interface LegendProps extends Pick<FootProps, "cone" | "selected" | "presenter"> {
  readonly dots: readonly EventDot[];
}

/** The legend in a narrow panel. It explains the event symbols or, once an event is selected, the causal bands. */
export function DiagramLegend({ dots, cone, selected, presenter }: LegendProps): JSX.Element {
  if (selected !== undefined && cone)
    return (
      <p class="legend">
        <span class="key before">{`${cone.before} before`}</span>
        <span class="key after">{`${cone.after} after`}</span>
        <span class="key concurrent">{`${cone.concurrent} concurrent`}</span>
      </p>
    );
  const types = [...new Set(dots.map(({ type }) => type))];
  return (
    <p class="legend">
      {types.map((type) => {
        const isTall = type === "input" || type === "fire";
        const height = isTall ? 24 : 14;
        const y = isTall ? 18 : 7;
        return (
          <span key={type}>
            <svg class="space-time sign" width="14" height={height} aria-hidden="true">
              <path class={`dot ${type}`} d={eventSymbolPath({ event: 0, type, x: 7, y }, "circle", undefined)} />
            </svg>
            {symbolNames[type]}
          </span>
        );
      })}
      {presenter.stampTitle !== undefined && (
        <span>
          <b>1</b> {presenter.stampTitle}
        </span>
      )}
    </p>
  );
}

const symbolNames: Readonly<Record<EventDot["type"], string>> = {
  deliver: "received",
  input: "started here",
  fire: "timeout",
  suspect: "timeout",
  crash: "crash",
  restart: "restart",
  pause: "pause",
  resume: "end of a pause",
  drop: "message lost",
  duplicate: "message duplicated",
  delay: "message delayed",
  cut: "link cut",
  heal: "link repaired",
  skew: "clock set",
  drift: "clock speed changed",
};

function ConeLegend({ selected, cone }: { readonly selected: number } & Pick<FootProps, "cone">): JSX.Element {
  if (!cone)
    return (
      <p class="legend">{`Step ${selected + 1} happened in the network, not at a node, so it is not part of the event order.`}</p>
    );
  return (
    <p class="legend">
      <span class="key self">{`Step ${selected + 1}:`}</span>
      <span class="key before">{`${formatCount(cone.before, "event")} before it`}</span>
      <span class="key after">{`${formatCount(cone.after, "event")} after it`}</span>
      <span class="key concurrent">{`${formatCount(cone.concurrent, "event")} concurrent with it`}</span>
    </p>
  );
}

const SELECT_HINT = "Select an event (or press E) to see what came before and after it.";

function describeHovered(
  trace: RunTrace,
  hovered: SelectionTarget | undefined,
  selected: number | undefined,
  index: RunIndex,
  presenter: Presenter,
): string | undefined {
  if (hovered?.kind === "event") {
    const event = trace.events[hovered.event];
    if (!event) return undefined;
    const chosen = trace.events[selected ?? -1];
    const what = `${event.index + 1}. ${stepText(event, trace.worlds, presenter)}`;
    return [what, chosen && describeRelation(event, chosen)].filter(Boolean).join(" ");
  }
  if (hovered?.kind !== "packet") return undefined;
  const sender = trace.events[index.sentBy(hovered.packet) ?? -1];
  const packet = sender?.sent.find(({ id }) => id === hovered.packet);
  return packet && packetTitle(packet, presenter);
}
