// A short run as the paper would draw it: processes are vertical lines, and time runs upwards. Each process's queue
// stands at the head of its line. Without a resource, the events are listed in the order ⇒ instead.
import { type Board, type BoardArrow, draw, type Mark, type Pin, type Stroke } from "../lab-kit";
import { type ClocksView, markOf, type PlottedEvent, plotEvents } from "./plotted-events";
import { totalOrderOf } from "./protocol";
import { happenedBefore, type Message, type ObservedProcess, processesIn, requestTint, telephone } from "./state";
import { precedes, type Stamp, stampText } from "./total-order";
import { rule5, sends, watchesOf } from "./watches";

const { board, cell, column, label, pin, plot, row, stroke } = draw;

/** Returns the height of a column of `plotEvents`, from 0 at the top of the plot to 1 at its foot. */
type Level = (column: number) => number;

const STEPS_MAX = 14;

/** Whether the whole run fits the picture, which does not scroll. */
export const fitsPaperPicture = ({ live, nodes, whole }: ClocksView): boolean =>
  !live && nodes.length <= 3 && whole.steps.length <= STEPS_MAX;

function statusOf({ id, ...process }: ObservedProcess & { readonly id: string }, view: ClocksView): string {
  if (process.granted) return `${id} holds it`;
  if (!process.own || view.settings.messagesOnly) return id;
  const { ahead, silent } = rule5(process.own, process, view);
  return ahead ? `${id} is not first` : `${id} awaits ${silent.map((other) => view.nodes[other]).join(", ")}`;
}

function headPins(view: ClocksView): readonly Pin[] {
  const processes = processesIn(view);
  const isShared = processes.filter(({ granted }) => granted).length > 1;
  return processes.flatMap((process, lane) => {
    const { id, granted, queue } = process;
    const state = !granted ? "context" : isShared ? "wrong" : "final";
    const request = (stamp: Stamp, at: number): Pin => {
      const look = { text: stampText(stamp), tint: requestTint(stamp), size: "small", state: "context" } as const;
      const mark = cell(`${stamp.process === lane ? "request" : `${id} queues`} ${stampText(stamp)}`, look);
      return queue.length === 1
        ? pin(lane, 0.17, mark)
        : pin(lane + (at === 0 ? -0.01 : 0.01), 0.17, mark, at === 0 ? "end" : "start");
    };
    return [
      pin(lane, 0.05, cell(id, { text: statusOf(process, view), tint: id, size: "small", shape: "pill", state })),
      ...(view.settings.messagesOnly ? [] : queue.slice(0, 2).map(request)),
    ];
  });
}

function messageText(message: Message, { rules, settings }: ClocksView): string {
  if (settings.messagesOnly && message.type !== "call") return `Tₘ = ${message.clock}`;
  switch (message.type) {
    case "call":
      return rules["by-hand"] ? `call: “${message.request.clock}”` : "call";
    case "request":
      return stampText(message);
    case "message":
      return `Tₘ = ${message.clock}`;
    case "acknowledgment":
      return `ack ${message.clock}`;
    case "release":
      return "release";
  }
}

/** Names a message that the caller sent before the call. The others in such a run go unnamed. */
function outrunText({ step }: PlottedEvent, { type }: Message, { whole }: ClocksView): string | undefined {
  const call = whole.steps.findIndex(({ sent }) => sent.some(({ message }) => message.type === "call"));
  return step < call ? (type === "request" ? "request A" : type) : undefined;
}

/** Draws the message that an event receives. A call is emphasised, or else the requests and the latest message. */
function receivedArrow(event: PlottedEvent, view: ClocksView): BoardArrow | undefined {
  const { cause, received } = event;
  if (!cause || !received) return undefined;
  const { message } = received;
  const arrow = {
    id: `message ${event.step}`,
    from: markOf(cause),
    to: markOf(event),
    text: messageText(message, view),
  };
  if (message.type === "call") return { ...arrow, state: "pending", icon: "telephone" };
  if (telephone in view.states) return { ...arrow, state: "context", text: outrunText(cause, message, view) };
  if (cause.stamp.clock >= event.stamp.clock) return { ...arrow, state: "broken" };
  if (view.settings.messagesOnly && view.settings.requests > 0)
    return cause.stamp.process === 0 ? { ...arrow, tint: "P0" } : { ...arrow, state: "context", text: undefined };
  if (message.type === "request" || message.type === "message") return { ...arrow, tint: requestTint(cause.stamp) };
  return event.step === view.step?.index ? arrow : { ...arrow, state: "context" };
}

/** A message in flight stops short of the event that will receive it. A reply that never matters is left out. */
function unreceived(events: readonly PlottedEvent[], whole: readonly PlottedEvent[], level: Level, view: ClocksView) {
  const hasCall = telephone in view.states;
  return events.flatMap((event) =>
    (view.steps[event.step]?.sent ?? []).flatMap(({ id, to, message }) => {
      const lane = view.nodes.indexOf(to);
      const isFate = ({ envelope }: ClocksView["steps"][number]): boolean => envelope?.id === id;
      const fate = view.steps.find(isFate)?.kind;
      const receipt = whole.find(({ step }) => step === view.whole.steps.find(isFate)?.index);
      if (lane < 0 || fate === "deliver" || (!receipt && (message.type !== "request" || hasCall))) return [];
      const share = 0.62;
      const rise = (receipt?.column ?? event.column + 2) - event.column;
      const x = event.stamp.process + share * (lane - event.stamp.process);
      const tip = stroke(`undelivered ${id} tip`, [[x, level(event.column + share * rise)]]);
      const arrow: BoardArrow = {
        id: `undelivered ${id}`,
        from: markOf(event),
        to: tip.id,
        ...(hasCall
          ? { state: "context", text: outrunText(event, message, view) }
          : {
              text: messageText(message, view),
              tint: event.asks ? requestTint(event.stamp) : undefined,
              state: fate === "drop" ? "lost" : "pending",
            }),
      };
      return { tip, arrow };
    }),
  );
}

function eventName(event: PlottedEvent, events: readonly PlottedEvent[], view: ClocksView): string | undefined {
  const isFirstRequest = event === events.find(({ asks }) => asks);
  if (event.asks) return telephone in view.states ? `request ${isFirstRequest ? "A" : "B"}` : "requests";
  if (sends(event, "release", view)) return "releases";
  return event.holds && !event.previous?.holds && event.previous ? "granted" : undefined;
}

function eventItems(events: readonly PlottedEvent[], level: Level, view: ClocksView): readonly (Pin | Stroke)[] {
  const last = view.nodes.length - 1;
  return events.flatMap((event) => {
    const { clock, process } = event.stamp;
    const y = level(event.column);
    const isStrong = event.asks || view.settings.requests === 0;
    const look = isStrong ? { tint: requestTint(event.stamp) } : ({ state: "context" } as const);
    const name = process === 0 || process === last ? eventName(event, events, view) : undefined;
    const align = process === 0 ? "end" : "start";
    return [
      pin(process, y, cell(markOf(event), { text: `${clock}`, shape: "disc", size: "small", ...look })),
      ...(name
        ? [pin(process + (process === 0 ? -0.11 : 0.11) * last, y, label(`name ${event.step}`, name, { align }))]
        : []),
    ];
  });
}

/** Lists the events by timestamp. Those that come before a cause, or that ⇒ cannot separate, are red. */
function orderRow(events: readonly PlottedEvent[], count: number, view: ClocksView): Mark {
  const order = totalOrderOf(view);
  const sorted = events.toSorted(
    (a, b) => a.stamp.clock - b.stamp.clock || (precedes(order, b.stamp, a.stamp) ? 1 : -1),
  );
  const isMisplaced = (a: PlottedEvent, b: PlottedEvent): boolean =>
    a !== b && !precedes(order, a.stamp, b.stamp) && (happenedBefore(a, b) || !precedes(order, b.stamp, a.stamp));
  const cells = Array.from({ length: count }, (_, at) => {
    const event = sorted[at];
    if (!event) return cell(`history slot ${at}`, { size: "small", state: "empty" });
    const isWrong = events.some((other) => isMisplaced(event, other) || isMisplaced(other, event));
    const look = { size: "small", tint: requestTint(event.stamp), state: isWrong ? "wrong" : "context" } as const;
    return cell(`history ${event.step}`, { text: stampText(event.stamp), ...look });
  });
  return row(cells, { title: "Sorted by timestamp", gap: "tight" });
}

export function paperPicture(view: ClocksView): Board<Message> {
  const { nodes } = view;
  const hasResource = view.settings.requests > 0;
  const events = plotEvents(view);
  const whole = plotEvents({ ...view, steps: view.whole.steps });
  const { messagesOnly } = view.settings;
  const hasQueues = hasResource && !messagesOnly;
  const top = hasQueues ? 0.25 : 0.12;
  const level: Level = (at) => 0.95 - (at / Math.max(whole.at(-1)?.column ?? 0, 3)) * (0.88 - top);
  const inFlight = unreceived(events, whole, level, view);
  const margin = nodes.length > 2 ? 0.75 : 0.55;
  const edge = 0.1 - margin;
  const items = [
    ...nodes.map((id, lane) => stroke(`${id} line`, [[lane, 1] as const, [lane, top] as const], { style: "thin" })),
    stroke("time", [[edge, top + 0.2] as const, [edge, top + 0.08] as const], { style: "thin", arrow: true }),
    pin(edge, top + 0.03, label("time name", "time")),
    hasQueues && pin(-margin, 0.17, label("queue name", "queue", { align: "start" })),
    ...inFlight.map(({ tip }) => tip),
    ...headPins(view),
    ...eventItems(events, level, view),
  ];
  const diagram = plot("diagram", items, { x: [-margin, nodes.length - 1 + margin], width: 580, height: 480 });
  const queues = processesIn(view).map(
    (process) =>
      `${statusOf(process, view)}: clock ${process.clock}${process.queue.map((stamp) => `, ${stampText(stamp)}`).join("")}.`,
  );
  return board(
    column([diagram, !hasResource && !messagesOnly && orderRow(events, whole.length, view)], { gap: "tight" }),
    {
      arrows: [...inFlight.map(({ arrow }) => arrow), ...events.map((event) => receivedArrow(event, view))],
      message: () => ({ hidden: true }),
      omits: telephone in view.states ? [telephone] : [],
      watches: watchesOf(events, view),
      description: queues.join(" "),
    },
  );
}
