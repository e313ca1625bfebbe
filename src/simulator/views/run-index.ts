// Indexes a growing run, so that the cost of drawing part of it does not depend on its length: where each message was
// sent and delivered or dropped, each node's events, and Lamport times. It also assigns colours (*tints*) to values in
// order of appearance.
import { addToGroup } from "#base/maps";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { Presenter } from "./presenter";
import { Palette } from "./tint";
import type { RunTrace } from "./run-trace";

export class RunIndex {
  readonly #sent: (number | undefined)[] = [];
  readonly #endedAt: (number | undefined)[] = [];
  readonly #at = new Map<NodeId, number[]>();
  readonly #logical: number[] = [];
  #indexedCount = 0;

  /** Pass the same `tints` for every fork of a run, so that a value keeps its colour when the user switches. */
  constructor(
    readonly presenter: Presenter,
    readonly tints = presenter.palette ?? new Palette(),
  ) {}

  /** Indexes the events added since the last call. The run may only have grown. */
  extend({ events, worlds }: Pick<RunTrace, "events" | "worlds">): this {
    if (this.#indexedCount === 0 && worlds[0]) this.#begin(worlds[0]);
    for (; this.#indexedCount < events.length; this.#indexedCount++) {
      const event = events[this.#indexedCount];
      if (!event) break;
      this.#add(event);
    }
    return this;
  }

  /** Returns the event that sent a packet, or undefined if it was in flight initially. */
  sentBy(packet: number): number | undefined {
    return this.#sent[packet];
  }

  /** Returns the event that delivered or dropped a packet, or undefined while it is in flight. */
  endedBy(packet: number): number | undefined {
    return this.#endedAt[packet];
  }

  /** Returns the indices of a node's events, in order. */
  eventsAt(node: NodeId): readonly number[] {
    return this.#at.get(node) ?? [];
  }

  /** Returns an event's Lamport time, or undefined for a network event. */
  logicalTime(event: number): number | undefined {
    return this.#logical[event] || undefined;
  }

  /** Assigns the first tints to the presenter's declared keys and then to those in the initial state. */
  #begin({ nodes, packets }: RunTrace["worlds"][number]): void {
    const summaries = Object.entries(nodes).map(([node, { state }]) => this.presenter.node(state, node));
    for (const key of this.presenter.tints ?? []) this.tints.of(key);
    for (const { tint } of summaries) this.tints.of(tint);
    for (const { message } of packets) this.tints.of(this.presenter.message(message).tint);
  }

  #add(event: TraceEvent): void {
    // A duplicate counts as sent by the event that sent the original.
    const origin = event.action.type === "duplicate" ? this.#sent[event.action.packet] : event.index;
    for (const packet of event.sent) {
      this.#sent[packet.id] = origin;
      this.tints.of(this.presenter.message(packet.message).tint);
    }
    if (event.action.type === "deliver" || event.action.type === "drop")
      this.#endedAt[event.action.packet] = event.index;
    if (event.node === undefined) {
      this.#logical.push(0);
      return;
    }
    this.#logical.push(1 + event.causes.reduce((latest, cause) => Math.max(latest, this.#logical[cause] ?? 0), 0));
    addToGroup(this.#at, event.node, event.index);
  }
}
