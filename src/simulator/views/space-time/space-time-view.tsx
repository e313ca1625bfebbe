// Renders the space-time diagram, with time running to the right and a row for each node. Steps ahead of the playhead
// are faint. Scrubbing re-renders everything, so it uses few elements and hit-tests against the layout.
import type { ComponentChildren, JSX, SVGAttributes } from "preact";
import { clamp } from "#base/numbers";
import type { NodeId } from "#simulator/kernel/protocol";
import { type CausalCone, type CausalRelation, causalRelations } from "../causal";
import { measureText } from "../draw/text-metrics";
import { memo } from "../memo";
import { stepText } from "../narration";
import type { RenderContext } from "../phrase-view";
import type { RunIndex } from "../run-index";
import { type MessageArrow, type EventDot, eventX, type DiagramGrid, type SpaceTimeLayout, stateX } from "./space-time";
import type { RunTrace } from "../run-trace";
import { LayersView } from "./layer-view";
import type { ComputedLayer } from "./layers";
import { ArrowView } from "./space-time-arrow";
import { hitTest } from "./space-time-hit";
import type { ArrowLabel } from "./space-time-labels";
import type { InteractionHandlers, MenuAnchor, SelectionTarget } from "../selection";
import { eventSymbolPath } from "./event-symbol";

export interface SpaceTimeProps {
  readonly trace: RunTrace;
  readonly layout: SpaceTimeLayout;
  readonly grid: DiagramGrid;
  readonly index: RunIndex;
  readonly context: RenderContext;
  readonly labels: readonly ArrowLabel[];
  readonly cursor: number;
  readonly selected?: number | undefined;
  /** The selected event's causal past and future. */
  readonly cone?: CausalCone | undefined;
  /** The relations to overlay. */
  readonly layers?: readonly ComputedLayer[];
  readonly label: string;
  /** Overrides the playhead's position, for example with that of another run. */
  readonly playhead?: number | undefined;
  /** The axis, if it is drawn in the same SVG. */
  readonly children?: ComponentChildren;
}

export function SpaceTimeView(props: SpaceTimeProps): JSX.Element {
  const { trace, layout, grid, index, context, labels, cursor, selected, cone, label } = props;
  const playX = props.playhead ?? stateX(grid, layout.from, cursor);
  const relation = causalRelations(trace.events, layout.from, layout.to, selected);
  const tintOf = (arrow: MessageArrow): string | undefined => context.presenter.message(arrow.packet.message).tint;
  return (
    <svg
      class={relation ? "space-time has-selection" : "space-time"}
      width={layout.width}
      height={layout.height}
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="img"
      aria-label={label}
      {...pointerHandlers(layout, context.gestures)}
    >
      {props.children}
      {props.layers && <LayersView layers={props.layers} trace={trace} layout={layout} grid={grid} cursor={cursor} />}
      {cone && <ConeView cone={cone} layout={layout} grid={grid} />}
      {layout.spans.map(({ x1, x2, y, status, node }) => (
        <path
          class={["row", status !== "up" && status, status === "up" && context.highlights?.nodes.has(node) && "lit"]
            .filter(Boolean)
            .join(" ")}
          d={`M${x1} ${y}H${x2}`}
        />
      ))}
      {layout.arrows.map((arrow) => {
        const tint = tintOf(arrow);
        return (
          <ArrowView
            arrow={arrow}
            playX={Math.min(Math.max(playX, arrow.x1), arrow.x2)}
            tint={context.tints.of(tint)}
            isHighlighted={isHighlighted(arrow, context, tint)}
            relation={arrowRelation(arrow, index, relation)}
          />
        );
      })}
      {labels.map(({ arrow, text, x, y }) => (
        <text
          class={`arrow-label ${context.tints.of(tintOf(arrow))?.className ?? ""}${Math.min(arrow.x1, x) > playX ? " ahead" : ""}`}
          x={x}
          y={y + 4}
        >
          {text}
        </text>
      ))}
      {playX >= 0 && playX <= layout.width && (
        <path class="playhead" d={`M${playX} ${layout.height}V${grid.top - 1}l-4 -6h8l-4 6`} />
      )}
      {layout.dots.map((dot) => (
        <DotView
          dot={dot}
          trace={trace}
          context={context}
          isFuture={dot.event >= cursor}
          current={dot.event === cursor - 1}
          selected={dot.event === selected}
          relation={relation?.get(dot.event)}
        />
      ))}
    </svg>
  );
}

/** Fills the past and outlines the future, so that they differ by more than colour. */
function ConeView({
  cone,
  layout,
  grid,
}: {
  readonly cone: CausalCone;
  readonly layout: SpaceTimeLayout;
  readonly grid: DiagramGrid;
}): JSX.Element {
  const clip = (x: number): number => clamp(x, -20, layout.width + 20);
  const band = (x1: number, x2: number, y: number): string => (x2 <= x1 ? "" : `M${x1} ${y - 8}H${x2}V${y + 8}H${x1}Z`);
  const xOf = (event: number): number => eventX(grid, layout.from, event);
  const bands = layout.rows.map(({ node, y }) => {
    const line = cone.lines.find((other) => other.node === node);
    return {
      past: line?.past === undefined ? "" : band(-20, clip(xOf(line.past) + 9), y),
      future: line?.future === undefined ? "" : band(clip(xOf(line.future) - 9), layout.width + 20, y),
    };
  });
  return (
    <>
      <path class="cone past" d={bands.map(({ past }) => past).join("")} />
      <path class="cone future" d={bands.map(({ future }) => future).join("")} />
    </>
  );
}

const isHighlighted = ({ packet }: MessageArrow, { highlights }: RenderContext, tint: string | undefined): boolean =>
  highlights !== undefined && (highlights.packets.has(packet.id) || (tint !== undefined && highlights.tint === tint));

/** An arrow is in an event's past or future only if both its ends are. */
function arrowRelation(
  { packet, end }: MessageArrow,
  index: RunIndex,
  relation: ReadonlyMap<number, CausalRelation> | undefined,
): CausalRelation | undefined {
  if (!relation) return undefined;
  const sent = index.sentBy(packet.id);
  const ended = end === "delivered" ? index.endedBy(packet.id) : undefined;
  const first = sent === undefined ? undefined : relation.get(sent);
  const second = ended === undefined ? undefined : relation.get(ended);
  if (second === "before" || second === "self") return "before";
  return first === "after" || first === "self" ? "after" : "concurrent";
}

interface DotProps extends Pick<SpaceTimeProps, "trace" | "context"> {
  readonly dot: EventDot;
  readonly isFuture: boolean;
  readonly current: boolean;
  readonly selected: boolean;
  readonly relation: CausalRelation | undefined;
}

const DotView = memo(({ dot, trace, context, isFuture, current, selected, relation }: DotProps): JSX.Element | null => {
  const event = trace.events[dot.event];
  if (!event) return null;
  const message = event.packet?.message ?? event.sent[0]?.message;
  const tint = message === undefined ? undefined : context.tints.of(context.presenter.message(message).tint);
  const isDotHighlighted =
    context.highlights?.events.has(dot.event) || (tint !== undefined && context.highlights?.tint === tint.key);
  const held = event.node === undefined ? undefined : trace.worlds[dot.event + 1]?.nodes[event.node]?.state;
  const stamp =
    event.node !== undefined && held !== undefined ? (context.presenter.stamp?.(held, event.node) ?? "") : "";
  const names = ["dot", dot.type, tint?.className, relation, isFuture && "ahead", selected && "selected"];
  const ring = (name: string, r: number): JSX.Element => <circle class={name} cx={dot.x} cy={dot.y} r={r} />;
  return (
    <>
      {isDotHighlighted && ring("dot-lit", 10)}
      {current && ring("dot-current", 10)}
      {selected && ring("dot-halo", 9.5)}
      {stamp !== "" && (
        <text class={isFuture ? "stamp ahead" : "stamp"} x={dot.x + 12} y={dot.y - 8}>
          {stamp}
        </text>
      )}
      <path class={names.filter(Boolean).join(" ")} d={eventSymbolPath(dot, tint?.shape ?? "circle", relation)}>
        {/* A static diagram has no hover handlers, so give each event a native tooltip. */}
        {!context.gestures && <title>{`${dot.event + 1}. ${stepText(event, trace.worlds, context.presenter)}`}</title>}
      </path>
    </>
  );
});

type Mouse = MouseEvent & { readonly currentTarget: SVGSVGElement };

/** Handles the mouse for the whole diagram. The event list is the keyboard equivalent. */
function pointerHandlers(
  layout: SpaceTimeLayout,
  gestures: InteractionHandlers | undefined,
): SVGAttributes<SVGSVGElement> {
  const at = ({ clientX, clientY, currentTarget }: Mouse): SelectionTarget | undefined => {
    const box = currentTarget.getBoundingClientRect();
    return hitTest(layout, clientX - box.left, clientY - box.top);
  };
  if (!gestures) return {};
  return {
    onMouseMove: (event) => {
      const subject = at(event);
      event.currentTarget.style.cursor = subject ? "pointer" : "";
      gestures.hover?.(subject);
    },
    onMouseLeave: () => gestures.hover?.(undefined),
    onClick: (event) => {
      const subject = at(event);
      if (subject?.kind === "event") gestures.select?.(subject);
      else if (subject) gestures.act?.(subject, anchorAt(event));
    },
  };
}

/** Anchors a menu at the click position. */
const anchorAt = ({ clientX, clientY }: Mouse): MenuAnchor => ({
  getBoundingClientRect: () => new DOMRect(clientX, clientY, 0, 0),
});

/** Returns the width of the row labels, including padding, in pixels. */
export const rowLabelsWidth = (nodes: readonly NodeId[], presenter: RenderContext["presenter"]): number =>
  Math.max(
    32,
    Math.ceil(Math.max(...nodes.map((node) => measureText(presenter.word(node), { size: 13, bold: true })))) + 22,
  );

/** The row labels, which stay fixed while the diagram scrolls. */
export const RowLabels = ({
  layout,
  width,
  context,
}: {
  readonly layout: SpaceTimeLayout;
  readonly width: number;
  readonly context: RenderContext;
}): JSX.Element => (
  <svg class="row-names" width={width} height={layout.height} aria-hidden="true">
    {layout.rows.map(({ node, y }) => (
      <text class={context.highlights?.nodes.has(node) ? "lit" : ""} x={width - 8} y={y + 4}>
        {context.presenter.word(node)}
      </text>
    ))}
  </svg>
);
