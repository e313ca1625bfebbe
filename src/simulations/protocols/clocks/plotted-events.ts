// Places the recent events on Lamport's space-time diagram, and draws them and the messages between them.
import { type Board, type BoardArrow, type CellMark, draw, type Mark, type Mood, type Pin } from "../lab-kit";
import type { Run, Trace, View } from "../lab-kit";
import { friend } from "./album";
import { type ClocksEvent, type ClocksStep, type ClocksTypes, eventAt, findProcess, type Message } from "./state";
import { requestTint } from "./state";
import { stampText } from "./total-order";

export type ClocksView = View<ClocksTypes>;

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
export function plotEvents(
  { steps, nodes }: Run<ClocksTypes> & Trace<ClocksTypes>,
  isInTimeOrder = false,
): readonly PlottedEvent[] {
  const events: PlottedEvent[] = [];
  for (const step of steps.slice(-LOOKBACK_STEPS)) {
    const event = eventAt(step, nodes);
    if (!event) continue;
    const cause = events.findLast((earlier) => isCause(earlier, event));
    const previous = events.findLast(({ stamp }) => stamp.process === event.stamp.process);
    const earliest = isInTimeOrder ? (events.at(-1)?.column ?? -1) + 1 : (events.at(-1)?.column ?? 0);
    let column = Math.max(earliest, (previous?.column ?? -1) + 1, (cause?.column ?? -1) + 1);
    if (cause && events.some((other) => liesOnArrow(other, cause, event.stamp.process, column))) column++;

    events.push({ ...event, column, cause, previous, holds: findProcess(step, step.node)?.granted === true });
  }
  return events;
}

/** Whether the arrow from an event to a place on another lane would run through a third event. */
function liesOnArrow({ stamp, column }: PlottedEvent, from: PlottedEvent, lane: number, to: number): boolean {
  const share = (stamp.process - from.stamp.process) / (lane - from.stamp.process);
  return share > 0 && share < 1 && Math.abs(from.column + share * (to - from.column) - column) < 0.3;
}

function isCause({ stamp, past, asks }: ClocksEvent, { received }: ClocksEvent): boolean {
  if (!received) return false;
  const { from, message } = received;
  return message.type === "call"
    ? asks && stamp.process === message.request.process && stamp.clock === message.request.clock
    : stamp.process === from && past[from] === message.past.events[from];
}

/** Returns the id of an event's mark. */
export const markOf = ({ step }: ClocksEvent): string => `event ${step}`;

export const nameOf = ({ stamp }: PlottedEvent): string => `P${stamp.process}`;

/** With more processes than this, a lane has no room for a face or for words. */
export const isCrowded = ({ nodes }: ClocksView): boolean => nodes.length > 6;

export const laneHead = (id: string, process: number, view: ClocksView, mood?: Mood): Mark =>
  isCrowded(view) ? draw.cell(id, { text: id, tint: id, size: "small", state: "context" }) : friend(id, process, mood);

/** Draws an event with its timestamp, by default in the colour of its process. */
export function disc(event: PlottedEvent, view: ClocksView, look?: Pick<CellMark, "state" | "tint" | "click">): Pin {
  const { clock, process } = event.stamp;
  const mark = draw.cell(markOf(event), {
    text: `${clock}`,
    shape: clock > 99 ? "pill" : "disc",
    size: isCrowded(view) || clock > 99 ? "small" : undefined,
    ...(look ?? { tint: requestTint(event.stamp) }),
  });
  return draw.pin(event.column, process, mark);
}

const isRequestOfCall = (request: Message, call: Message): boolean =>
  request.type === "request" && call.type === "call" && stampText(request) === stampText(call.request);

export function messageLooks(
  events: readonly PlottedEvent[],
  view: ClocksView,
): NonNullable<Board<Message>["message"]> {
  const { steps } = view;
  const isBusy = view.nodes.length > 2 || view.inFlight.some(({ message }) => message.type === "call");
  const markWhere = (test: (step: ClocksStep) => boolean): string | undefined =>
    events.filter(({ step }) => steps.slice(step, step + 1).some(test)).map(markOf)[0];
  return (message, _from, _to, id) => ({
    from: markWhere(({ sent }) =>
      sent.some((envelope) => envelope.id === id || isRequestOfCall(envelope.message, message)),
    ),
    to: markWhere(({ envelope }) => envelope?.id === id),
    quiet: message.type === "acknowledgment" || message.type === "release" || (isBusy && message.type === "request"),
    ...(message.type === "message" && { icon: "envelope" }),
    ...(message.type === "call" && { icon: "telephone" }),
  });
}

/** Returns the arrow of the message or call that an event receives, if its sender is drawn. */
export function arrowInto(event: PlottedEvent, events: readonly PlottedEvent[]): BoardArrow | undefined {
  const { cause, received } = event;
  if (!cause || !received || !events.includes(cause)) return undefined;
  // Among many processes, old acknowledgments would tangle the arrows of the requests.
  const isTangled = events.some(({ stamp }) => stamp.process > 2);
  if (received.message.type === "acknowledgment" && isTangled && event !== events.at(-1)) return undefined;
  const ends = { id: `message ${event.step}`, from: markOf(cause), to: markOf(event) };
  if (received.message.type === "call") return { ...ends, state: "pending", icon: "telephone", text: "call" };
  const tint = cause.asks ? requestTint(cause.stamp) : undefined;
  if (cause.stamp.clock >= event.stamp.clock) return { ...ends, tint, state: "broken" };
  return { ...ends, tint, state: tint ? undefined : "context" };
}
