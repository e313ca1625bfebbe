// The picture's callouts: one for each violated invariant, and otherwise the point of the latest event.
import type { BoardFocus, View, Violation, ViolationReport } from "../lab-kit";
import { COLUMNS_MIN, markOf, plotEvents, type PlottedEvent } from "./diagram";
import { type ClocksTypes, type EventProperty, findProcess, processesIn, resourceHolders } from "./history-variables";
import { totalOrderOf } from "./protocol";
import { precedes } from "./total-order";

type Marks = Omit<ViolationReport, "sentence">;
type ClocksViolation = Violation<ClocksTypes>;
/** An event's offence, and the earlier event that it is measured against. */
type Offence = readonly [other: PlottedEvent, title: string, text: string] | undefined;

const nameOf = ({ stamp }: PlottedEvent): string => `P${stamp.process}`;

export function focusOf(events: readonly PlottedEvent[], view: View<ClocksTypes>): BoardFocus | undefined {
  const latest = events.at(-1);
  if (!latest || latest.step !== view.step?.index || view.settings.requests > 0) return undefined;
  const [sent, before] = [latest.cause?.stamp.clock ?? -1, latest.previous?.stamp.clock ?? 0];
  if (sent <= before || latest.stamp.clock <= sent) return undefined;
  const text = `${nameOf(latest)} receives ${sent}, so it jumps from ${before} to ${latest.stamp.clock}.`;
  return { on: [markOf(latest)], title: "An effect gets a larger timestamp", text };
}

export function holderMarks(view: ClocksViolation): Marks {
  const on = resourceHolders(view);
  const title = `${on.slice(0, 2).join(" and ")} both hold the resource`;
  return { on, callout: { title, text: "Each thinks that its own request is first." } };
}

export function waiterMarks(view: ClocksViolation): Marks {
  const on = processesIn(view).flatMap(({ id, own }) => (own ? [id] : []));
  const title = `${on[0]} waits for a free resource`;
  return { on, callout: { title, text: "The message that it needs is not on its way." } };
}

function clockOffence(event: PlottedEvent): Offence {
  const { cause, previous, stamp, received } = event;
  if (cause && received?.message.type !== "call" && cause.stamp.clock >= stamp.clock) {
    const when = cause.stamp.clock > stamp.clock ? "before" : "no later than";
    return [cause, `Received ${when} it was sent`, `${nameOf(event)} ignored the message's timestamp.`];
  }
  if (!previous || previous.stamp.clock < stamp.clock) return undefined;
  const text = `${nameOf(event)} did not advance its clock, so their order is lost.`;
  return [previous, "Two events in a row share a timestamp", text];
}

const offences: Readonly<
  Record<EventProperty, (event: PlottedEvent, events: readonly PlottedEvent[], view: ClocksViolation) => Offence>
> = {
  "clock-condition": clockOffence,
  "total-order": (event, events, { rules }) => {
    const { clock } = event.stamp;
    const tied = events.find((other) => other.step < event.step && other.stamp.clock === clock);
    if (!tied || rules["tie-break"]) return clockOffence(event);
    return (
      clockOffence(event) ?? [
        tied,
        "Neither event comes first",
        `Both have timestamp ${clock}, and nothing breaks the tie.`,
      ]
    );
  },
  vectors: (event, _, { steps }) => {
    const [step, past] = [steps[event.step], event.past.join(", ")];
    const vector = step && findProcess(step, nameOf(event))?.vector.join(", ");
    if (!event.cause || vector === past) return undefined;
    return [event.cause, "The vector clock misses a cause", `${nameOf(event)} has (${vector}) instead of (${past}).`];
  },
  order: () => undefined,
  "no-anomaly": (event, _, view) => {
    const { cause, received, stamp } = event;
    if (!cause || received?.message.type !== "call" || precedes(totalOrderOf(view), cause.stamp, stamp))
      return undefined;
    const text = `${nameOf(cause)}'s request caused ${nameOf(event)}'s, but the call carried no timestamp.`;
    return [cause, "The effect is ordered before its cause", text];
  },
};

/** Points at the latest visible event that violates a property. */
export function eventMarks(property: EventProperty, view: ClocksViolation): Marks | undefined {
  const recent = plotEvents(view);
  const events = recent.filter(({ column }) => column > (recent.at(-1)?.column ?? 0) - COLUMNS_MIN);
  for (const event of events.toReversed()) {
    const [other, title = "", text] = offences[property](event, events, view) ?? [];
    if (other)
      return { on: [event, other].filter((one) => events.includes(one)).map(markOf), callout: { title, text } };
  }
  return undefined;
}
