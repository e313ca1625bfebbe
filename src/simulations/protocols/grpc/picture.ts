// Ada's phone and her bank statement, above the call as it passes between the client and the server.
import { type Board, clamp, draw, type Extent, formatCount, type Step, type Tick, type View } from "../lab-kit";
import { dataLabel } from "./narration";
import { ABOVE_SHOP, busy, type Frame, frame, type Items, outcome, paymentProps, price, serverEvent } from "./payment";
import {
  answeredStream,
  callsIn,
  callSpans,
  chargesIn,
  client,
  clientsIn,
  type GrpcTypes,
  responseMessageCount,
} from "./state";
import { type Message, server, serversIn, statusOf, workSpans } from "./state";

const { board, cell, column, label, lanes, pin, stroke } = draw;

type GrpcStep = Step<GrpcTypes>;
type GrpcView = View<GrpcTypes>;

const failure = { label: "Fail the call", prompt: "Fail the call", node: server, requests: [{ type: "fail" }] };

const laneOf = (node: string | undefined): number => (node === client ? 0 : 1);

const isCharge = ({ states, before }: GrpcStep): boolean => chargesIn(states) > chargesIn(before);

/** The ID is left out of a scenario that sends only one request, where it plays no part. */
const showsId = ({ rules, live, whole }: GrpcView): boolean =>
  rules.number && (live || whole.steps.some(({ sent }) => sent.some(({ message }) => message.stream > 1)));

/** Names one frame. Returns undefined for those that go without saying, such as headers. */
function frameOf(message: Message, from: string, view: GrpcView): Frame | undefined {
  switch (message.type) {
    case "HEADERS":
      if (message.says === "request" || message.says === "answer") return undefined;
      if (message.says === "UNAVAILABLE") return { kind: "error", text: message.says };
      if (message.says !== "OK") return { kind: "response", text: message.says };
      // In play, the account and the goals call a response the reply.
      return { kind: "response", text: view.live ? "reply" : "receipt" };
    case "DATA":
      if (message.text.startsWith("pay "))
        return { kind: "request", text: showsId(view) ? `pay, ID ${message.text.slice(4)}` : `pay ${price}` };
      if (message.text === "paid") return undefined;
      return { kind: from === client ? "request" : "response", text: dataLabel(message.text) };
    case "RST_STREAM":
      return { kind: "control", text: "cancel" };
    case "SETTINGS":
      return undefined;
    case "WINDOW_UPDATE":
      return { kind: "control", text: "window" };
    case "GOAWAY":
      return { kind: "control", text: "GOAWAY" };
  }
}

/** Frames of one kind that leave together share an arrow, which the last of them carries. */
function burstName(sent: GrpcStep["sent"], at: number, view: GrpcView): Frame | undefined {
  const names = sent.map(({ message, from }) => frameOf(message, from, view));
  const own = names[at];
  const isAlike = (nth: number): boolean =>
    names[nth]?.kind === own?.kind && sent[nth]?.message.stream === sent[at]?.message.stream;
  if (!own || names.some((_, nth) => nth > at && isAlike(nth))) return undefined;
  const texts = new Set(names.flatMap((name, nth) => (name && isAlike(nth) ? name.text : [])));
  return { ...own, text: [...texts].join(", ").replaceAll(", part", ",") };
}

/** Returns a request's label with the time that it has, in a story about one retried call that runs out of time. */
function timeLeftAt(step: GrpcStep, { live, rules, settings, whole }: GrpcView): string | undefined {
  const [call, other] = callSpans(whole.steps);
  const isRetried = whole.steps.some(({ message }) => message?.type === "HEADERS" && message.says === "UNAVAILABLE");
  if (live || !call || other || !isRetried) return undefined;
  if ((call.last?.at ?? Infinity) < call.first.at + settings.deadline) return undefined;
  const start = rules.oneDeadline ? call.first.at : step.at;
  return `pay, ${Math.round(start + settings.deadline - step.at)} ms left`;
}

interface Axis {
  readonly time: Extent;
  readonly ticks: readonly Tick[];
  /** How far ahead a message is drawn to land, while its arrival is unknown. */
  readonly transit: number;
  /** Returns the position of a step, or of the present. */
  place(step?: GrpcStep): number;
}

/** Streams, throttled retries and a change of connection send many frames within a few milliseconds. */
const isDense = ({ settings }: GrpcView): boolean =>
  settings.kind !== "unary" || settings.leaves || settings.tokens > 0;

/** A story's axis is in milliseconds. For dense frames, and in free play, it shortens long waits instead. */
function axisOf(view: GrpcView): Axis {
  const { live, steps, whole, settings, now } = view;
  if (!live && !isDense(view)) {
    const last = Math.max(whole.steps.at(-1)?.at ?? 0, settings.deadline < 500 ? settings.deadline + 30 : 0, 100);
    const pitch = last > 1000 ? 500 : 100;
    const times = Array.from({ length: Math.floor(last / pitch) + 1 }, (_, nth) => nth * pitch);
    const ticks = times.map((at) => ({ at, text: `${at} ms` }));
    return { place: (step) => step?.at ?? now, transit: 30, time: [0, last * 1.13], ticks };
  }
  const positions = positionsOf(whole.steps);
  const present = positions[steps.length - 1] ?? 0;
  const place = (step?: GrpcStep): number => (step ? (positions[step.index] ?? present) : present);
  const end = live ? Math.max(present + 6.5, 16) : Math.min((positions.at(-1) ?? 0) + 1, Math.max(present + 5, 23));
  return { place, transit: 1.6, time: [Math.max(end - 24, live ? 0 : -1), end], ticks: [] };
}

/** In play, a deadline lies ahead of the present, and beyond the messages that will beat it. */
const deadlineAhead = (due: number, { now, settings }: GrpcView): number =>
  1.8 + (1.5 * (due - now)) / settings.deadline;

/** Returns how far ahead to land a message that will miss the open call's deadline, or undefined for any other. */
function lateTransit(id: number, view: GrpcView): number | undefined {
  const { steps, settings, inFlight, dueAt } = view;
  const call = callSpans(steps).at(-1);
  if (!call || call.last) return undefined;
  const due = call.first.at + settings.deadline;
  // A frame cannot overtake an earlier one.
  const sender = inFlight.find((one) => one.id === id)?.from;
  const isLate = inFlight.some((one) => one.from === sender && one.id <= id && (dueAt?.(one.id) ?? 0) > due);
  return isLate ? deadlineAhead(due, view) + 1.4 : undefined;
}

/** Draws a deadline on the shop's lane alone, and in red any wait beyond it. */
const overrunItems = (due: number, end: number): Items => [
  stroke("deadline line", [[due, -0.2] as const, [due, 0.15] as const], { style: "dashed" }),
  pin(due, -9, cell("deadline", { text: `deadline, ${due} ms`, icon: "clock", size: "small", state: "pending" })),
  end > due && stroke("overrun", [[due, 0] as const, [end, 0] as const], { style: "wrong" }),
  end > due && pin(end, 0.25, label("overrun text", `${Math.round(end - due)} ms late`, { tone: "bad" })),
];

/** Draws the latest call's deadline, unless the call has ended at it or is one of several in a story. */
function deadlineItems(view: GrpcView, { place, time }: Axis): Items {
  const { live, now, settings, steps } = view;
  const calls = callSpans(steps);
  const call = calls.at(-1);
  if (!call) return [];
  const due = call.first.at + settings.deadline;
  if (view.switched === "oneDeadline") return overrunItems(due, call.last?.at ?? now);
  if (call.last && (live || calls.length > 1 || call.last.at === due)) return [];
  const at = live ? place() + deadlineAhead(due, view) : due;
  const text = live ? `deadline in ${Math.round(due - now)} ms` : "deadline";
  if (at > time[1]) return [];
  return [
    stroke("deadline line", [[at, -0.2] as const, [at, 1] as const], { style: "dashed" }),
    pin(at, live ? ABOVE_SHOP : -9, cell("deadline", { text, icon: "clock", size: "small", state: "pending" })),
  ];
}

/** Draws a barrier between the two timelines, from the moment when the connection was cut. */
function cutItems({ steps }: GrpcView, { place, time: [, end] }: Axis): Items {
  const start = place(steps.findLast(({ kind }) => kind === "cut"));
  return [
    stroke("cut", [[start, 0.5] as const, [end, 0.5] as const], { style: "wrong" }),
    pin(end, 0.7, label("cut text", "connection cut", { align: "end", width: 1.5 })),
  ];
}

function eventItems(step: GrpcStep, at: number, when: string, isNamed: boolean, view: GrpcView): Items {
  const status = statusOf(step);
  const id = `answer ${step.index}`;
  // In play, only the last two statuses have room for their names, and a row of equal ones is named at its end.
  const later = view.live ? view.steps.slice(step.index + 1).flatMap((one) => statusOf(one) ?? []) : [];
  const isRepeated = later[0] === status || later.length > 1 || (status === "OK" && later.length > 0);
  if (status)
    return outcome(`told ${step.index}`, status, at, timeLeftAt(step, view) !== undefined, isRepeated ? "" : status);
  if (step.request?.type === "fail") return serverEvent(id, isNamed ? "stumbles" : "", at, false);
  if (step.request?.type === "leave") return serverEvent(id, "closes", at, false);
  if (answeredStream(step) === undefined) return [];
  return serverEvent(id, isCharge(step) ? `charges ${price}${when}` : "finds the ID: no charge", at, isCharge(step));
}

/** Draws the record that the server consults before it charges. */
function receiptItems({ rules, steps }: GrpcView, { place, time }: Axis): Items {
  const charge = steps.find(isCharge);
  const rows = [1.65, 2.4] as const;
  const blank = cell("no receipts", { text: rules.number ? "none" : "no IDs to look up", state: "empty" });
  if (!rules.number || !charge) return [pin(time, rows, blank)];
  const receipt = cell("receipt", { text: `ID 1: paid ${price}`, tint: "Ada", state: "context" });
  return [pin([time[0], place(charge)], rows, blank), pin([place(charge), time[1]], rows, receipt)];
}

export function picture(states: GrpcView["states"], view: GrpcView): Board<Message> {
  const { live, now, settings, steps, whole } = view;
  const axis = axisOf(view);
  const { place, transit, time, ticks } = axis;
  const isShown = (step: GrpcStep | undefined): boolean => place(step) >= time[0];
  const spans = callSpans(steps);
  const calls = callsIn(Object.values(states));
  const call = calls.at(-1);
  const latest = spans.at(-1);
  const waited = latest ? (latest.last?.at ?? now) - latest.first.at : 0;
  const paid = serversIn(Object.values(states))[0]?.paid ?? [];

  // Ada places an order, but it is the shop that tries again.
  const isRetrying = call?.told.length === 0 && calls.at(-2)?.payment === call.payment;
  const isShopsTurn = isRetrying || (call?.told[0] ?? "OK") !== "OK";
  const click = (name: string, prompt: string, type: string) => ({
    label: name,
    prompt,
    node: client,
    requests: [{ type }],
  });
  const props = paymentProps({
    told: call?.told,
    receipt: responseMessageCount(settings) > 1 ? call?.answers : undefined,
    waited,
    charges: Array.from({ length: (call?.payment ?? -1) + 1 }, (_, order) => paid[order] ?? 0),
    isOverdue: !live && waited > settings.deadline + 1,
    switched: view.switched,
    click: live && !isShopsTurn ? click("Ada", "Pay", "call") : undefined,
  });

  const nameOf = (step: GrpcStep, at: number): Frame | undefined => {
    const name = burstName(step.sent, at, view);
    const left = name?.kind === "request" && timeLeftAt(step, view);
    return left ? { ...name, text: left } : name;
  };
  const isCut = live && !view.connected(client, server);
  const flights = steps.flatMap((step) =>
    step.sent.map(({ id, from, message }, at) => {
      const arrival = whole.steps.find((later) => later.message && later.envelope?.id === id);
      const isPast = arrival !== undefined && arrival.index < steps.length;
      const ahead = (live && !isPast && !isCut && lateTransit(id, view)) || transit;
      const lands = arrival && (isPast || !live) ? place(arrival) : place(isCut ? step : undefined) + ahead;
      return { id, step, lane: laneOf(from), message, isPast, lands, name: nameOf(step, at) };
    }),
  );
  // The server answers at once if it recognises a retry.
  const isRecognised = ({ stream }: Message): boolean =>
    whole.steps.some((step) => answeredStream(step) === stream && !isCharge(step));
  // A story with dense frames names only the latest response, and only the latest arrow with a name that repeats.
  const textOf = (id: number, { kind, text }: Frame): string => {
    const isRepeat = flights.some((one) => one.id < id && one.name?.text === text);
    if (live && kind !== "error")
      return isRepeat && text.startsWith("pay,") ? `${text.replace("pay, ", "")} again` : text;
    if (!isDense(view)) return text;
    const last = flights.findLast(
      ({ isPast, name }) => isPast && (kind === "response" ? name?.kind === kind : name?.text === text),
    );
    // The name of a failed call's status takes the error's place. In a story, so does that of any status.
    const isReplaced = kind === "error" && call?.told.some((status) => !live || status !== "OK");
    return last?.id === id && !isReplaced ? text : "";
  };
  const arrows = flights.flatMap(({ name, ...flight }) =>
    name && isShown(flight.step)
      ? {
          ...flight,
          ...name,
          text: flight.isPast ? textOf(flight.id, name) : "",
          left: place(flight.step),
          arrived: flight.lands,
        }
      : [],
  );
  // In play, a late response may cross any other arrow, so the board finds room for their names.
  const isFree = ({ kind }: Frame): boolean => live && kind !== "error";
  const arrowOf = (id: number): Items => {
    const arrow = arrows.find((one) => one.id === id);
    if (!arrow?.isPast || isFree(arrow)) return [];
    const look = { ...arrow, isCentred: live && call?.told.length === 0 };
    return frame(`frame ${id}`, look, [arrow.left, arrow.arrived], isRecognised(arrow.message));
  };
  const travels = flights.flatMap(({ id, step, lane, lands }): Items => [
    stroke(`frame ${id} start`, [[place(step), lane]]),
    stroke(`frame ${id} end`, [[lands, 1 - lane]]),
    ...arrowOf(id),
  ]);
  // The wait beyond a deadline has a stroke of its own.
  const patience = view.switched === "oneDeadline" ? (latest?.first.at ?? 0) + settings.deadline : Infinity;
  const bars = [spans, workSpans(steps)].flatMap((own, lane) =>
    own.map(({ stream, first, last }) =>
      busy(
        `${lane === 0 ? "wait" : "work"} ${stream}`,
        [place(first), Math.min(place(last), lane === 0 ? patience : Infinity)],
        lane,
      ),
    ),
  );
  const isSingle = !live && callSpans(whole.steps).length === 1;
  const lastFailure = steps.findLast(({ request }) => request?.type === "fail");
  const events = steps
    .filter(isShown)
    .flatMap((step) =>
      eventItems(
        step,
        place(step),
        isSingle ? ` at ${Math.round(step.at)} ms` : "",
        !isDense(view) || (step === lastFailure && !(live && steps.some(isCharge))),
        view,
      ),
    );
  const showsReceipts = !live && whole.steps.some(({ request }) => request?.type === "again");
  const tokens = clientsIn(Object.values(states))[0]?.tokens;
  const heads = [
    draw.server(client, {
      icon: "shop",
      role: typeof tokens === "number" ? formatCount(tokens, "token") : undefined,
      click: live ? click("Retry the payment", "Retry the payment", "again") : undefined,
    }),
    draw.server(server, { click: live ? failure : undefined }),
    ...(showsReceipts ? [label("receipts", "Receipts", { detail: "on the server", width: 0.9 })] : []),
  ];
  const items = [
    ...bars,
    ...events,
    ...travels,
    ...(isCut ? cutItems(view, axis) : []),
    ...(live || !isDense(view) ? deadlineItems(view, axis) : []),
    ...(showsReceipts ? receiptItems(view, axis) : []),
  ];
  const timeline = lanes("call", items, { heads, sizes: [1, 1, 0.38], time, ticks, height: 235 });
  return board(column([props, draw.space(0.1), timeline], { gap: "tight" }), {
    arrows: arrows
      .filter((one) => one.isPast && isFree(one))
      .map(({ id, kind, text }) => ({
        id: `frame ${id}`,
        from: `frame ${id} start`,
        to: `frame ${id} end`,
        text: text || undefined,
        ...(kind === "control" ? ({ weight: "thin" } as const) : { tint: "Ada" }),
      })),
    message: (message, from, _, id) => {
      const own = flights.find((flight) => flight.id === id);
      const burst = flights.filter(({ step, message: other }) => step === own?.step && other.stream === message.stream);
      // In play, a response is drawn as its first frame, so that holding it holds the rest too.
      const drawn = live && from === server ? burst.find(({ isPast }) => !isPast) : burst.at(-1);
      return {
        from: `frame ${id} start`,
        to: `frame ${id} end`,
        keepsEnds: live,
        // A frame that has arrived is already part of the timeline.
        hidden: own?.isPast === true || (burst.length > 1 && drawn?.id !== id),
        text: live ? undefined : burst.findLast(({ name }) => name !== undefined)?.name?.text,
        tint: "Ada",
      };
    },
    description: `The client has been told ${call?.told.join(", then ") || "nothing yet"}.`,
  });
}

/** The width of a note beside a lane, in the units of `positionsOf`. */
const NOTE_WIDTH = 2.4;

/** Places each step on the time axis, which follows the clock but shortens long waits and leaves room for notes. */
function positionsOf(steps: readonly GrpcStep[]): readonly number[] {
  const noteEnds = new Map<string | undefined, number>();
  let position = 0;
  return steps.map((step, index) => {
    const previous = steps[index - 1];
    const isSameBurst =
      step.kind === "deliver" && previous?.kind === "deliver" && previous.node === step.node && previous.at === step.at;
    if (previous && !isSameBurst) position += clamp((step.at - previous.at) / 50, 1, 2.5);
    if (step.kind === "request" || statusOf(step) !== undefined || answeredStream(step) !== undefined) {
      position = Math.max(position, noteEnds.get(step.node) ?? 0);
      noteEnds.set(step.node, position + NOTE_WIDTH);
    }
    return position;
  });
}
