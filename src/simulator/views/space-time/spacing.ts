// Spaces the events along the time axis. With even spacing, a broadcast's arrow could pass through another node's event
// and look like a relay. So gaps reflect elapsed time, and are widened until each delivered message clears other nodes'
// events.
import { bisect } from "#base/binary-search";
import { clamp } from "#base/numbers";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { RunIndex } from "../run-index";
import type { ColumnMapping } from "./space-time";

/** The smallest and largest gap between events, in columns. */
const MIN_GAP = 0.75;
const MAX_GAP = 1.5;
/** The clearance between an arrow and an unrelated event, in columns. It is about twice a marker's radius. */
const CLEARANCE = 0.2;
const NUDGE_STEP = 0.07;
const MAX_NUDGES = 120;
/** A long-lived message is only checked against this many of the latest events. */
const LOOKED_AT = 300;

export class StepSpacing {
  readonly #rows: ReadonlyMap<NodeId, number>;
  /** The centre of each event, in columns, in ascending order. */
  readonly #centres: number[] = [];
  #typicalGap: number | undefined;

  constructor(nodes: readonly NodeId[]) {
    this.#rows = new Map(nodes.map((node, row) => [node, row]));
  }

  /** Places the events added since the last call. `index` must already cover them. */
  extend(events: readonly TraceEvent[], index: RunIndex): this {
    // Fix the typical gap on first use, so that nothing moves as the run grows.
    this.#typicalGap ??=
      events.length < 2 ? undefined : ((events.at(-1)?.at ?? 0) - (events[0]?.at ?? 0)) / (events.length - 1);
    for (let at = this.#centres.length; at < events.length; at++) {
      const event = events[at];
      const last = events[at - 1];
      if (!event) break;
      const gap = this.#typicalGap
        ? clamp((event.at - (last?.at ?? event.at)) / this.#typicalGap, MIN_GAP, MAX_GAP)
        : 1;
      this.#centres.push(
        this.#placeClearOfEvents(event, events, index, at === 0 ? 0.5 : (this.#centres[at - 1] ?? 0) + gap),
      );
    }
    return this;
  }

  /** Returns the columns for the events in [`from`, `to`), in a diagram of `length` steps. */
  columns(from: number, to: number, length: number): ColumnMapping {
    return {
      from: this.ofState(from),
      to: this.ofState(to),
      length: this.ofState(length),
      ofEvent: (event) => (this.#centres[event] ?? event + 0.5) - 0.5,
      ofState: (state) => this.ofState(state),
    };
  }

  /** Returns a state's position, halfway between the adjacent events. */
  ofState(state: number): number {
    const before = this.#centres[state - 1];
    const after = this.#centres[state];
    return before === undefined ? 0 : after === undefined ? before + 0.5 : (before + after) / 2;
  }

  /** Counts the events before a column. */
  stepsBefore(column: number): number {
    return bisect(0, this.#centres.length, (at) => (this.#centres[at] ?? 0) >= column);
  }

  /** Moves a delivery to the right until its arrow clears other nodes' events, or returns the best position tried. */
  #placeClearOfEvents(event: TraceEvent, events: readonly TraceEvent[], index: RunIndex, first: number): number {
    const { packet, action, node } = event;
    // A message that was in flight initially counts as sent before the first event.
    const sent = action.type === "deliver" && packet ? (index.sentBy(packet.id) ?? -1) : undefined;
    const from = this.#rows.get(packet?.from ?? "");
    const to = this.#rows.get(node ?? "");
    if (sent === undefined || from === undefined || to === undefined || Math.abs(from - to) < 2) return first;
    const start = this.#centres[sent] ?? 0;
    const between = events.slice(Math.max(sent + 1, event.index - LOOKED_AT), event.index).flatMap((other) => {
      const row = this.#rows.get(other.node ?? "");
      const share = row === undefined ? 0 : (row - from) / (to - from);
      return share > 0 && share < 1 ? [{ share, place: this.#centres[other.index] ?? 0 }] : [];
    });
    const room = (end: number): number =>
      Math.min(...between.map(({ share, place }) => Math.abs(start + (end - start) * share - place)), CLEARANCE);
    let best = first;
    for (let tried = 0; tried < MAX_NUDGES && room(best) < CLEARANCE; tried++) {
      const next = first + tried * NUDGE_STEP;
      if (room(next) > room(best)) best = next;
    }
    return best;
  }
}
