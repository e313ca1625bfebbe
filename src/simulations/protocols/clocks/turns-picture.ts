// Friends who take turns with one resource: their events, the resource beside its holder, and each one's queue.
import { type Board, type BoardArrow, draw, type Extent, type Mark, type MarkList, type Pin } from "../lab-kit";
import type { Stroke } from "../lab-kit";
import { bossView } from "./album";
import { arrowInto, type ClocksView, disc, isCrowded, laneHead, markOf, messageLooks } from "./plotted-events";
import { type PlottedEvent, plotEvents } from "./plotted-events";
import { totalOrderOf } from "./protocol";
import { type Message, type ObservedProcess, processesIn, requestTint, telephone } from "./state";
import { initialTimestamp, precedes, stampText } from "./total-order";

const { board, cell, column, folder, label, lanes, message, pin, row, sign, stroke } = draw;

/** Lists the open requests in the order ⇒, with how many processes each has heard from. */
function requestsInOrder(view: ClocksView) {
  const order = totalOrderOf(view);
  return processesIn(view)
    .flatMap(({ id, own, granted, heard }) => {
      if (!own) return [];
      const silent = view.nodes.filter(
        (other, process) => other !== id && !precedes(order, own, { clock: heard[process] ?? -1, process }),
      );
      const others = view.nodes.length - 1;
      const progress =
        silent.length === 0
          ? "queued"
          : silent.length === others
            ? "no replies yet"
            : silent.length === 1
              ? `waits for ${silent[0]}`
              : `heard from ${others - silent.length} of ${others}`;
      const crashed = silent.find((other) => view.down.includes(other));
      const waiting = crashed ? `no reply from ${crashed}` : progress;
      return [{ own, granted, isBlocked: !granted && crashed !== undefined, status: granted ? "granted" : waiting }];
    })
    .sort((a, b) => Number(precedes(order, b.own, a.own)) - Number(precedes(order, a.own, b.own)));
}

/** The most queues shown, and the most requests shown in each. */
const QUEUES_MAX = 3;

/** Draws each process's own queue. Of many processes, it picks those with the earliest requests. */
function queues(
  requests: ReturnType<typeof requestsInOrder>,
  view: ClocksView,
  screen: (id: string, process: number) => Mark,
): Mark {
  const order = totalOrderOf(view);
  const shown = [...new Set([...requests.map(({ own }) => own.process), ...view.nodes.keys()])].slice(0, QUEUES_MAX);
  const look = { size: "small", width: 1.6 } as const;
  const rows = processesIn(view).flatMap(({ id, queue, granted }, process) => {
    if (!shown.includes(process)) return [];
    const sorted = queue.toSorted((a, b) => Number(precedes(order, b, a)) - Number(precedes(order, a, b)));
    const slots = shown.map((_, at) => {
      const stamp = sorted[at];
      if (!stamp) return cell(`${id} slot ${at}`, { ...look, state: "empty" });
      const isOwn = stamp.process === process;
      return cell(`${isOwn ? "request" : `${id} queues`} ${stampText(stamp)}`, {
        text: `P${stamp.process} at ${stamp.clock === initialTimestamp ? "start" : stamp.clock}`,
        short: stamp.clock === initialTimestamp ? `P${stamp.process}` : stampText(stamp),
        ...look,
        tint: requestTint(stamp),
        state: !isOwn ? "context" : granted ? "final" : "pending",
      });
    });
    const head = label(`${id} queue`, `${id}'s queue`, { short: id, width: 1.05, align: "start" });
    return row([head, ...slots, screen(id, process)], { gap: "tight" });
  });
  return column(rows, { gap: "tight" });
}

/** Thickens a lane while its process holds the resource. */
function holdingBars(
  events: readonly PlottedEvent[],
  processes: readonly ObservedProcess[],
  time: Extent,
): readonly Stroke[] {
  const bar = (id: string, lane: number, from: number, to: number): Stroke =>
    stroke(`holds ${id}`, [[from, lane] as const, [to, lane] as const], { style: "thick", tint: `P${lane}` });
  return processes.flatMap(({ granted }, lane) => {
    const own = events.filter(({ stamp }) => stamp.process === lane);
    if (own.length === 0) return granted ? [bar(`P${lane}`, lane, ...time)] : [];
    return own.flatMap((event, at) =>
      event.holds ? bar(`${event.step}`, lane, event.column, own[at + 1]?.column ?? time[1]) : [],
    );
  });
}

/** Names the requests and releases on the outer lanes, where no arrow can cross the words. */
function turnNames(events: readonly PlottedEvent[], { nodes, steps }: ClocksView): readonly Pin[] {
  return events.flatMap(({ column: at, stamp, step, asks }) => {
    const offset = [-0.36, ...nodes.slice(2).map(() => 0), 0.36][stamp.process];
    const releases = steps[step]?.sent.some((envelope) => envelope.message.type === "release");
    if (!offset || !(asks || releases)) return [];
    const name = label(`name ${step}`, asks ? "asks" : "releases", {
      tint: asks ? requestTint(stamp) : undefined,
      align: asks ? "start" : "end",
    });
    return pin(at + (asks ? -0.3 : 0.4), stamp.process + offset, name);
  });
}

/** Draws the resource, a photo album, at the end of its holder's lane, or between the lanes while it is free. */
function albumPins(holders: readonly number[], [, end]: Extent, idleText: string): MarkList<Pin> {
  const photo = { of: "hills", state: holders.length > 1 ? "wrong" : undefined } as const;
  const album = (lane: number, nth: number): Pin =>
    pin(end, lane, folder(`album ${nth}`, { name: "Album", photo, width: 76, height: 58 }), "end");
  return holders.length > 0
    ? holders.map(album)
    : [album(0.42, 0), pin(end, 0.86, label("idle", idleText, { align: "end" }))];
}

/** Draws the message that an event receives. A reply is dotted, in the colour of the request that it answers. */
function turnArrow(event: PlottedEvent, events: readonly PlottedEvent[], { live }: ClocksView): BoardArrow | undefined {
  const isReply = ({ received }: PlottedEvent): boolean => received?.message.type === "acknowledgment";
  const arrow = arrowInto(event, events);
  if (!arrow || !isReply(event)) return arrow;
  const text = !live && event === events.findLast(isReply) ? "reply" : undefined;
  // Among many replies, the requests must still stand out.
  const weight = events.filter(isReply).length > 4 ? "thin" : undefined;
  return { ...arrow, state: "pending", tint: requestTint(event.stamp), text, weight };
}

/** A message that no event has received, and the point that its arrow reaches. */
interface Undelivered {
  readonly id: number;
  readonly tip: Stroke;
  readonly arrow: BoardArrow;
}

/** The columns that a telephone call takes to arrive, and that a message in the same story takes, which is slower. */
const CALL_LEAN = 0.6;
const SLOW_LEAN = 2.2;

/** Returns how many columns to the right of its sender an undelivered message ends. */
function leanOf(lanesCrossed: number, { nodes, states }: ClocksView): number {
  if (nodes.length === 2 && telephone in states) return SLOW_LEAN;
  // An arrow to the next lane leans further, to keep clear of one that crosses that lane.
  return nodes.length > 2 && lanesCrossed === 1 ? 1.4 : 0.6;
}

/** A message on its way stops short of its receiver's lane. One that is lost, or whose receiver is down, is crossed. */
function undeliveredMessages(
  events: readonly PlottedEvent[],
  [, end]: Extent,
  view: ClocksView,
): readonly Undelivered[] {
  const { nodes, steps, down } = view;
  const fateOf = (id: number) => steps.find(({ kind, envelope }) => kind !== "duplicate" && envelope?.id === id)?.kind;
  return events.flatMap((event) =>
    (steps[event.step]?.sent ?? []).flatMap(({ id, to }) => {
      const lane = nodes.indexOf(to);
      if (lane < 0 || fateOf(id) === "deliver") return [];
      const isLost = fateOf(id) === "drop" || down.includes(to);
      const shortBy = isLost ? 0 : 0.3 * Math.sign(lane - event.stamp.process);
      const lean = leanOf(Math.abs(lane - event.stamp.process), view);
      const tip = stroke(`undelivered ${id} tip`, [[Math.min(event.column + lean, end), lane - shortBy]]);
      const state = isLost ? "lost" : "context";
      const tint = event.asks ? requestTint(event.stamp) : undefined;
      return { id, tip, arrow: { id: `undelivered ${id}`, from: markOf(event), to: tip.id, state, tint } };
    }),
  );
}

const firstHolder = (events: readonly PlottedEvent[]) => events.find(({ holds }) => holds)?.stamp.process;

/** In the story of the call, P0's next turn makes the album private, and P1's adds the photo. */
function albumAfterCall(events: readonly PlottedEvent[]): Mark {
  const first = firstHolder(events);
  if (first === undefined) return bossView("public");
  return first === 0 ? bossView("private", "P0 went first") : bossView("exposed", "P1 went first");
}

/** A longer story scrolls. This many columns hold three requests and all of their replies. */
const STORY_COLUMNS_MAX = 12;

export function turnsPicture(view: ClocksView): Board<Message> {
  const { live, nodes, states } = view;
  const recent = plotEvents(view);
  const last = recent.at(-1)?.column ?? 0;
  const whole = plotEvents({ ...view, steps: view.whole.steps });
  const hasCall = telephone in states;
  const showsBoss = hasCall && nodes.length === 2;
  const columns = live ? 8 : Math.min(Math.max(whole.at(-1)?.column ?? 0, 3) + 1, STORY_COLUMNS_MAX);
  const first = Math.max(last - columns + 1, 0);
  // The album stands at the end of the lanes, beyond the links that can be cut in a turn.
  const albumRoom = live ? 2 : 0.8;
  const time = [first - 0.1, first + columns + (showsBoss ? -0.3 : albumRoom)] as const;
  const events = recent.filter((event) => event.column >= first);
  const processes = processesIn(view);
  const requests = requestsInOrder(view);
  const holders = processes.flatMap(({ granted }, process) => (granted ? process : []));
  const isStuck = (process: number): boolean =>
    requests.some(({ own, isBlocked }) => own.process === process && isBlocked);
  const heads = nodes.map((id, process) => {
    if (holders.includes(process)) return laneHead(id, process, view, holders.length > 1 ? "shocked" : "glad");
    return laneHead(id, process, view, isStuck(process) ? "sad" : "calm");
  });
  const isRinging = view.inFlight.some((envelope) => envelope.message.type === "call");
  // The telephone is a node, so it keeps its place while the events scroll.
  const phoneAt = first + Math.min(whole.find(({ asks }) => asks)?.column ?? 0, 3) + CALL_LEAN;
  const undelivered = undeliveredMessages(events, time, view);
  const looks = messageLooks(events, view);
  const items = [
    ...undelivered.map(({ tip }) => tip),
    ...holdingBars(events, processes, time),
    ...events.map((event) => disc(event, view, event.asks ? undefined : { state: "context" })),
    ...(isCrowded(view) ? [] : turnNames(events, view)),
    ...(showsBoss ? [] : albumPins(holders, time, live ? "free resource" : "lies idle")),
    stroke("latest event", [[last, (events.at(-1)?.stamp.process ?? 0) - 0.15]]),
    hasCall && pin(phoneAt, 0.85, sign(telephone, { icon: isRinging ? "telephone" : undefined })),
  ];
  const diagram = lanes("diagram", items, { heads, time, now: last + 1, width: 440, height: 320 });
  const screen = (id: string, process: number): Mark => {
    const request = requests.find(({ own }) => own.process === process);
    const size = { width: 190, height: 30, tint: id };
    if (!request) return sign(`${id} status`, size);
    if (!request.granted)
      return message(`${id} status`, {
        ...size,
        sign: "waiting",
        text: request.status,
        short: request.isBlocked ? "no reply" : "waits",
        wrong: request.isBlocked,
      });
    const wrong = holders.length > 1 || (showsBoss && process !== 0 && firstHolder(recent) === process);
    return message(`${id} status`, {
      ...size,
      sign: "success",
      text: "“The resource is yours”",
      short: "“It is yours”",
      wrong,
    });
  };
  const top = showsBoss ? row([diagram, albumAfterCall(recent)], { gap: "tight" }) : diagram;
  return board(column([top, queues(requests, view, screen)], { gap: "tight" }), {
    arrows: [...undelivered.map(({ arrow }) => arrow), ...events.map((event) => turnArrow(event, events, view))],
    message: (sent, from, to, id) => {
      const look = looks(sent, from, to, id);
      const end = look?.to ?? undelivered.find((one) => one.id === id)?.tip.id;
      return { ...look, to: end, ...(!live && sent.type === "acknowledgment" && { text: "reply" }) };
    },
    description: [
      ...processes.map(({ id, clock }) => `${id}'s clock is ${clock}.`),
      ...requests.map(({ own, status }) => `Request ${stampText(own)}: ${status}.`),
    ].join(" "),
  });
}
