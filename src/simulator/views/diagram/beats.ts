// Divides a run into *beats*, the groups of steps that are animated and captioned as one: a *wave* of messages of one
// kind, a timeout, a request or a fault. Beats keep the order of the run, so every beat starts and ends in a state that
// really occurred.
import { deepEqual } from "#simulator/kernel/canonical";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { Presenter } from "../presenter";
import type { RunTrace } from "../run-trace";

/** The events from index `from` up to, but not including, index `to`. */
export interface Beat {
  readonly from: number;
  readonly to: number;
  /** Present if the events are fast-forwarded, under this caption. */
  readonly summary?: string;
}

/** A beat never has more events than this. */
export const BEAT_EVENTS_MAX = 24;

/** Returns whether the event delivers a message that changes nothing, such as a vote that is no longer needed. */
export function isIdle({ worlds }: RunTrace, { action, index, node = "", sent, recorded }: TraceEvent): boolean {
  if (action.type !== "deliver" || sent.length > 0 || recorded?.length) return false;
  return deepEqual(worlds[index]?.nodes[node], worlds[index + 1]?.nodes[node]);
}

/** Events belong to the same wave only if this returns the same string for them. */
function kindOf({ action, packet, index }: TraceEvent, presenter: Presenter): string {
  // Each request and each timeout has a sentence of its own.
  if (action.type === "input" || action.type === "fire") return `${action.type} ${index}`;
  return packet ? `${action.type} ${presenter.message(packet.message).term}` : action.type;
}

/**
 * Returns the beat that starts at `from` and ends no later than `limit`.
 *
 * A wave takes only messages that were already in flight when it began, so a chain of forwards is several beats. It
 * may pass over other deliveries if they send nothing, because real runs interleave a broadcast with its replies.
 */
export function beatFrom(run: RunTrace, from: number, limit: number, presenter: Presenter): Beat {
  const events = run.events.slice(from, Math.min(limit, from + BEAT_EVENTS_MAX));
  const first = events.find((event) => !isIdle(run, event));
  if (!first) return { from, to: from + Math.max(events.length, 1) };
  const kind = kindOf(first, presenter);
  const firstNewPacket = run.worlds[first.index]?.nextPacket ?? 0;
  let last = first;
  for (const event of events.slice(first.index + 1 - from)) {
    const joins = kindOf(event, presenter) === kind && (event.packet?.id ?? -1) < firstNewPacket;
    if (joins) last = event;
    else if (event.action.type !== "deliver" || event.sent.length > 0) break;
  }
  return { from, to: last.index + 1 };
}

/** The events that a beat is about. The beat's other events are shown faintly and are not narrated. */
export interface BeatRoles {
  /** The event that supplies the caption. */
  readonly lead: TraceEvent;
  /** All events of the same kind as `lead`, in order and including it. */
  readonly events: readonly TraceEvent[];
}

/** Picks the events that a beat is about. If `endsOnKeyStep` is set, the last event supplies the caption. */
export function castOf(run: RunTrace, { from, to }: Beat, endsOnKeyStep: boolean, presenter: Presenter): BeatRoles {
  const all = run.events.slice(from, to);
  const last = endsOnKeyStep ? all.at(-1) : (all.findLast((event) => !isIdle(run, event)) ?? all.at(-1));
  if (!last) throw new Error(`The run has no steps between ${from} and ${to}.`);
  const kind = kindOf(last, presenter);
  const events = all.filter((event) => kindOf(event, presenter) === kind);
  return { lead: endsOnKeyStep ? last : (events.findLast(({ sent }) => sent.length > 0) ?? last), events };
}
