// Selects the recent events that the picture shows, and relates them to one of them by happened-before.
import type { Run, Trace } from "../lab-kit";
import { type ClocksEvent, eventAt, happenedBefore } from "./events";
import { type ClocksTypes, findProcess } from "./history-variables";

export interface PlottedEvent extends ClocksEvent {
  /** Effects lie to the right of their causes, and no event lies to the left of one that was earlier in real time. */
  readonly column: number;
  /** The event that sent the message received here, or the request that the telephone call was about. */
  readonly cause: PlottedEvent | undefined;
  /** The preceding event of the same process. */
  readonly previous: PlottedEvent | undefined;
  readonly holds: boolean;
}

/** The picture shows at least this many of the latest columns. */
export const COLUMNS_MIN = 6;
/** The number of steps read, which bounds the cost for long runs. */
const LOOKBACK_STEPS = 60;

/** Returns the recent events up to the cursor. */
export function plotEvents({ steps, nodes }: Run<ClocksTypes> & Trace<ClocksTypes>): readonly PlottedEvent[] {
  const events: PlottedEvent[] = [];
  for (const step of steps.slice(-LOOKBACK_STEPS)) {
    const event = eventAt(step, nodes);
    if (!event) continue;
    const cause = events.findLast((earlier) => isCause(earlier, event));
    const previous = events.findLast(({ stamp }) => stamp.process === event.stamp.process);
    const column = Math.max(events.at(-1)?.column ?? 0, (previous?.column ?? -1) + 1, (cause?.column ?? -1) + 1);

    events.push({ ...event, column, cause, previous, holds: findProcess(step, step.node)?.granted === true });
  }
  return events;
}

function isCause({ stamp, past, asks }: ClocksEvent, { received }: ClocksEvent): boolean {
  if (!received) return false;
  const { from, message } = received;
  return message.type === "call"
    ? asks && stamp.process === message.request.process && stamp.clock === message.request.clock
    : stamp.process === from && past[from] === message.past.events[from];
}

export type CausalRelation = "before" | "after" | "concurrent" | "selected";

export const causalRelation = (event: ClocksEvent, selected: ClocksEvent): CausalRelation =>
  event === selected
    ? "selected"
    : happenedBefore(event, selected)
      ? "before"
      : happenedBefore(selected, event)
        ? "after"
        : "concurrent";

/** Returns the id of an event's mark. */
export const markOf = ({ step }: ClocksEvent): string => `event ${step}`;
