// One call or one exchange between two processes, as the paper would draw it: real time runs upwards, and each event
// shows its clock's reading in milliseconds.
import { type Board, type BoardArrow, draw, type Pin, type Step, type View, type Watches } from "../lab-kit";
import { maxDriftRate, type Message, type PhysicalTypes } from "./state";

const { board, cell, label, pin, plot, stroke } = draw;

type ClocksStep = Step<PhysicalTypes>;
type ClocksView = View<PhysicalTypes>;

interface ClockEvent {
  readonly id: string;
  readonly node: string;
  readonly at: number;
  /** The clock's reading before and after any reset. */
  readonly before: number;
  readonly reading: number;
  /** The other process's reading at the same moment. */
  readonly peer: number;
  readonly sends: Message["type"] | undefined;
  readonly received: Message | undefined;
}

export const fitsPaperPicture = ({ live, nodes, settings }: ClocksView): boolean =>
  !live && nodes.length === 2 && settings.messages === 1;

const tenths = (ms: number): string => `${Math.round(ms * 10) / 10}`;
const compared = (a: number, b: number): string => `${tenths(a)} ${a > b ? ">" : "<"} ${tenths(b)}`;

const eventsIn = (steps: readonly ClocksStep[]): readonly ClockEvent[] =>
  steps.flatMap(({ index, node, at, clocks, before, states, request, message, sent }) => {
    const sendsTime = sent.some((envelope) => envelope.message.type === "time");
    if (node === undefined || !(request || message || sendsTime)) return [];
    const readingOf = (id: string, all = states): number => (clocks[id] ?? at) + (all[id]?.ahead ?? 0);
    return {
      id: `event ${index}`,
      node,
      at,
      before: readingOf(node, before),
      reading: readingOf(node),
      peer: readingOf(Object.keys(states).find((id) => id !== node) ?? node),
      sends: sendsTime ? "time" : request?.type === "call" ? "call" : undefined,
      received: message,
    };
  });

const causeOf = ({ node, received }: ClockEvent, events: readonly ClockEvent[]): ClockEvent | undefined =>
  received && events.find((other) => other.node !== node && other.sends === received.type);

/** Evaluates the paper's inequalities for the call, and IR2′ for the latest clock message. */
function watchesOf(events: readonly ClockEvent[], { settings }: ClocksView): Watches {
  const check = (text: string, holds: boolean) => ({ text, tone: holds ? "good" : "bad" }) as const;
  const answer = events.find(({ received }) => received?.type === "call");
  const call = answer && causeOf(answer, events);
  const receipt = events.findLast(({ received }) => received?.type === "time");
  const send = receipt && causeOf(receipt, events);
  const rate = 1 - maxDriftRate(settings);
  const ofCall = (from: ClockEvent, to: ClockEvent): Watches => {
    const mu = to.at - from.at;
    const gain = to.reading - from.peer;
    const least = settings.apart / rate;
    return {
      goal: check(compared(to.reading - from.reading, 0), to.reading > from.reading),
      gain: check(compared(gain, rate * mu), gain > rate * mu),
      lag: { text: `ε = ${settings.apart}` },
      inequality: check(`${tenths(least)} ${least <= mu ? "≤" : ">"} ${tenths(mu)}`, least <= mu),
    };
  };
  const ofMessage = (from: ClockEvent, to: ClockEvent): Watches => ({
    total: { text: `νₘ = ${tenths(to.at - from.at)}` },
    unpredictable: { text: `ξₘ = ${tenths(to.at - from.at - settings.least)}` },
    stamp: { text: `Tₘ = ${tenths(from.reading)}` },
    maximum: check(
      `${tenths(to.before)} or ${tenths(from.reading + settings.least)}:\ntakes ${tenths(to.reading)}`,
      tenths(to.reading) === tenths(Math.max(to.before, from.reading + settings.least)),
    ),
  });
  return {
    minimum: { text: `μₘ = ${settings.least}` },
    ...(call && ofCall(call, answer)),
    ...(send && ofMessage(send, receipt)),
  };
}

function eventName({ sends, received, before, reading }: ClockEvent): string {
  if (sends) return sends === "call" ? "calls" : "sends";
  if (received?.type !== "time") return received ? "answers" : "";
  return tenths(before) === tenths(reading) ? "unchanged" : `was ${tenths(before)}`;
}

export function paperPicture(view: ClocksView): Board<Message> {
  const { nodes, settings } = view;
  const events = eventsIn(view.steps);
  const whole = eventsIn(view.whole.steps);
  const start = whole[0]?.at ?? 0;
  const span = Math.max((whole.at(-1)?.at ?? 0) - start, settings.least, 1);
  const level = (time: number): number => 0.93 - (0.73 * (time - start)) / span;
  const laneOf = ({ node }: ClockEvent): number => nodes.indexOf(node);
  const isWrong = (event: ClockEvent): boolean =>
    event.reading < event.before || event.reading < (causeOf(event, events)?.reading ?? -Infinity);
  const eventPins = (event: ClockEvent): readonly Pin[] => {
    const lane = laneOf(event);
    const look = { tint: event.node, size: "small", shape: "pill", state: isWrong(event) ? "wrong" : "final" } as const;
    const name = label(`${event.id} name`, eventName(event), { align: lane === 0 ? "end" : "start" });
    return [
      pin(lane, level(event.at), cell(event.id, { text: tenths(event.reading), ...look })),
      pin(lane + (lane === 0 ? -0.17 : 0.17), level(event.at), name),
    ];
  };
  const arrowInto = (event: ClockEvent): BoardArrow | undefined => {
    const cause = causeOf(event, events);
    if (!cause) return undefined;
    const ends = { id: `message ${event.id}`, from: cause.id, to: event.id };
    const state = isWrong(event) ? "broken" : undefined;
    return cause.sends === "call"
      ? { ...ends, state, icon: "telephone", text: `takes ${tenths(event.at - cause.at)}` }
      : { ...ends, state, tint: cause.node, text: `${tenths(cause.reading)} + ${settings.least}` };
  };
  // The call finds the receiver's clock this far behind.
  const call = events.find(({ sends }) => sends === "call");
  const lagging = call && [
    pin(
      1,
      level(call.at),
      cell("lagging", { text: tenths(call.peer), size: "small", shape: "pill", tint: nodes[1], state: "context" }),
    ),
    pin(1.17, level(call.at), label("lag", `${tenths(call.reading - call.peer)} behind`, { align: "start" })),
  ];
  // The call's tick line ends where the receiver's clock, at its present rate, reaches the caller's timestamp.
  const answer = events.find(({ received }) => received?.type === "call");
  const passes =
    call && answer && call.at + ((answer.at - call.at) * (call.reading - call.peer)) / (answer.reading - call.peer);
  const tickLine = call &&
    passes !== undefined &&
    passes <= start + span && [
      stroke("tick line", [[0, level(call.at)] as const, [1, level(passes)] as const], { style: "dashed" }),
      pin(1.05, level(passes), label("tick", `passes ${tenths(call.reading)}`, { align: "start" })),
    ];
  const items = [
    ...(tickLine || []),
    ...nodes.flatMap((id, lane) => [
      stroke(`${id} line`, [[lane, 1] as const, [lane, 0.1] as const], { style: "thin" }),
      pin(
        lane,
        0.05,
        cell(id, { text: `${id}'s clock, ms`, tint: id, size: "small", shape: "pill", state: "context" }),
      ),
    ]),
    stroke("time", [[-0.62, 0.165] as const, [-0.62, 0.085] as const], { style: "thin", arrow: true }),
    pin(-0.62, 0.05, label("time name", "time")),
    ...(lagging ?? []),
    ...events.flatMap(eventPins),
  ];
  return board(plot("chart", items, { x: [-0.75, 1.75], width: 580, height: 480 }), {
    arrows: events.map(arrowInto),
    message: () => ({ hidden: true }),
    watches: watchesOf(events, view),
    description:
      events.map((event) => `${event.node} reads ${tenths(event.reading)} (${eventName(event)}).`).join(" ") ||
      `${nodes[0]}'s clock is ${settings.apart} ms ahead.`,
  });
}
