// Computes the geometry of one window of the space-time diagram: the messages in flight at its start, and the events
// inside it.
import type { Segment } from "../draw/segments";
import { type NodeStatus, nodeStatus } from "#simulator/kernel/world";
import { clamp } from "#base/numbers";
import type { NetAction, Packet } from "#simulator/kernel/world";
import type { NodeId } from "#simulator/kernel/protocol";
import { type ScheduleState, packetKey } from "#simulator/kernel/timing";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { RunIndex } from "../run-index";
import type { RunTrace } from "../run-trace";

export interface DiagramGrid {
  readonly stepWidth: number;
  readonly rowHeight: number;
  readonly top: number;
  /** The minimum length of the rows in pixels, so that a short run still fills the view. */
  readonly reach?: number;
  /**
   * The x position at which earlier messages start, on their sender's row. Static pictures need this, because a clipped
   * arrow seems to come from another node.
   */
  readonly edge?: number;
  /** Overrides the default of one column per step, for example when two runs share an axis. */
  readonly columns?: ColumnMapping;
}

export interface ColumnMapping {
  /** The half-open range of columns to lay out. */
  readonly from: number;
  readonly to: number;
  /** The total number of columns. */
  readonly length: number;
  ofEvent(event: number): number;
  ofState(state: number): number;
}

export interface EventDot {
  readonly event: number;
  readonly x: number;
  readonly y: number;
  readonly type: NetAction<unknown>["type"];
  /** The y positions of both ends of a link that is cut or healed. */
  readonly span?: readonly [number, number];
}

export interface MessageArrow extends Segment {
  readonly packet: Packet<unknown>;
  /** "under way" means still in flight at the end of the run. */
  readonly end: "delivered" | "lost" | "under way";
  /** A message that a node sends to itself is drawn as a loop. */
  readonly bow: boolean;
}

/** An interval during which a node is running, paused or down. */
interface Span {
  readonly node: NodeId;
  readonly x1: number;
  readonly x2: number;
  readonly y: number;
  readonly status: NodeStatus;
}

export interface SpaceTimeLayout {
  readonly from: number;
  readonly to: number;
  readonly width: number;
  readonly height: number;
  /** The y position of the first row, below the axis. */
  readonly top: number;
  readonly rows: readonly { readonly node: NodeId; readonly y: number }[];
  readonly spans: readonly Span[];
  readonly dots: readonly EventDot[];
  readonly arrows: readonly MessageArrow[];
}

/** The x position of a state, which lies between the steps before and after it. */
export const stateX = ({ stepWidth, columns }: DiagramGrid, from: number, state: number): number =>
  (columns ? columns.ofState(state) - columns.from : state - from) * stepWidth;
export const eventX = ({ stepWidth, columns }: DiagramGrid, from: number, event: number): number =>
  ((columns ? columns.ofEvent(event) - columns.from : event - from) + 0.5) * stepWidth;

/** At the end of the run, the rows extend to fill the available space. */
function widthOf({ stepWidth, reach = 0, columns }: DiagramGrid, from: number, to: number, length: number): number {
  const first = columns ? columns.from : from;
  const end = columns ? columns.to : to;
  const last = columns ? columns.length : length;
  const steps = (end - first) * stepWidth;
  return end < last ? steps : Math.max(steps, reach - first * stepWidth);
}

export function layOutSpaceTime(
  trace: RunTrace,
  index: RunIndex,
  from: number,
  to: number,
  grid: DiagramGrid,
): SpaceTimeLayout {
  const { nodes } = trace.model;
  const rows = nodes.map((node, row) => ({ node, y: grid.top + (row + 0.5) * grid.rowHeight }));
  const yOf = new Map(rows.map(({ node, y }) => [node, y]));
  const placement = new Placement(trace, index, from, grid, yOf);
  const events = trace.events.slice(from, to);
  const packets = [...(trace.worlds[from]?.packets ?? []), ...events.flatMap(({ sent }) => sent)];
  const arrows = packets.map((packet) => placement.arrow(packet));
  const byPacket = new Map(arrows.map((arrow) => [arrow.packet.id, arrow]));
  const width = widthOf(grid, from, to, trace.events.length);
  return {
    from,
    to,
    rows,
    arrows,
    width,
    height: grid.top + nodes.length * grid.rowHeight,
    top: grid.top,
    spans: nodes.flatMap((node) => spansOf(node, trace, events, from, width, grid, yOf.get(node) ?? 0)),
    dots: events.map((event) => placement.dot(event, event.packet && byPacket.get(event.packet.id))),
  };
}

class Placement {
  constructor(
    readonly track: RunTrace,
    readonly index: RunIndex,
    readonly from: number,
    readonly grid: DiagramGrid,
    readonly yOf: ReadonlyMap<NodeId, number>,
  ) {}

  arrow(packet: Packet<unknown>): MessageArrow {
    const { track, index, grid, from } = this;
    const sent = index.sentBy(packet.id);
    const ended = index.endedBy(packet.id);
    const y1 = this.yOf.get(packet.from) ?? 0;
    const goal = this.yOf.get(packet.to) ?? 0;
    const x1 = Math.max(sent === undefined ? stateX(grid, from, 0) : eventX(grid, from, sent), grid.edge ?? -Infinity);
    const ending = ended === undefined ? undefined : track.events[ended];
    const bow = packet.from === packet.to;
    if (ending?.action.type === "deliver") {
      return { packet, x1, y1, x2: eventX(grid, from, ending.index), y2: goal, end: "delivered", bow };
    }
    const last = ending?.index ?? track.events.length;
    const progress = clamp(this.#progress(packet, last), 0.2, 0.8);
    const x2 = ending ? eventX(grid, from, last) : stateX(grid, from, last);
    return { packet, x1, y1, x2, y2: y1 + (goal - y1) * progress, end: ending ? "lost" : "under way", bow };
  }

  dot(event: TraceEvent, arrow: MessageArrow | undefined): EventDot {
    const { action, index, node } = event;
    const x = eventX(this.grid, this.from, index);
    const base = { event: index, x, type: action.type };
    if (action.type === "cut" || action.type === "heal") {
      const a = this.yOf.get(action.link[0]) ?? 0;
      const b = this.yOf.get(action.link[1]) ?? 0;
      const upper = Math.min(a, b);
      // Place the marker between two rows, so that it cannot be mistaken for a node's event.
      return { ...base, y: upper + this.grid.rowHeight / 2, span: [upper, Math.max(a, b)] };
    }
    if (node !== undefined) return { ...base, y: this.yOf.get(node) ?? 0 };
    if (!arrow) return { ...base, y: this.grid.top };
    const fraction = arrow.x2 === arrow.x1 ? 1 : (x - arrow.x1) / (arrow.x2 - arrow.x1);
    return { ...base, y: arrow.y1 + (arrow.y2 - arrow.y1) * clamp(fraction, 0, 1) };
  }

  /** Returns the fraction of its latency that a message had covered in `state`. */
  #progress(packet: Packet<unknown>, state: number): number {
    const schedule = this.track.schedules[state];
    return schedule ? messageProgress(schedule, packet.id, schedule.now) : 0.5;
  }
}

/** Returns a message's progress at a time, from 0 when sent to 1 when due. */
function messageProgress(schedule: ScheduleState<unknown>, packet: number, now: number): number {
  const appointment = schedule.due.get(packetKey(packet));
  if (!appointment) return 0.5;
  const { from, due } = appointment;
  return due <= from ? 1 : clamp((now - from) / (due - from), 0, 1);
}

function spansOf(
  node: NodeId,
  trace: RunTrace,
  events: readonly TraceEvent[],
  from: number,
  width: number,
  grid: DiagramGrid,
  y: number,
): readonly Span[] {
  const spans: Span[] = [];
  let status = nodeStatus(trace.worlds[from], node);
  let x1 = 0;
  for (const { action, index } of events) {
    const next = "node" in action && action.node === node ? nodeStatus(trace.worlds[index + 1], node) : status;
    if (next === status) continue;
    const x2 = eventX(grid, from, index);
    spans.push({ node, x1, x2, y, status });
    status = next;
    x1 = x2;
  }
  return [...spans, { node, x1, x2: width, y, status }];
}
