// The picture for a guide that tells the story of Ann's album: six events that are counted and sorted, or up to three
// friends who take turns to edit. Any other run keeps the usual picture.
import {
  type Board,
  type BoardArrow,
  draw,
  type Extent,
  type Mark,
  type MarkList,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import { bossView, eventName, eventNames, friend, shortNames } from "./album";
import { arrowInto, markOf, messageLooks, type PlottedEvent, plotEvents, queues, requestsInOrder } from "./picture";
import { holdingBars } from "./picture";
import { totalOrderOf } from "./protocol";
import { type ClocksTypes, happenedBefore, type Message, processesIn, requestTint, telephone } from "./state";
import { precedes } from "./total-order";

const { board, cell, column, folder, label, lanes, message, pin, row, sign, stroke } = draw;

type ClocksView = View<ClocksTypes>;

export function albumPicture(view: ClocksView): Board<Message> | undefined {
  const { nodes, settings, whole } = view;
  if (nodes.length > 3) return undefined;
  if (settings.requests > 0) return turnsPicture(view);
  const requests = whole.steps.flatMap(({ node, request }) => (request ? `${node} ${request.type}` : []));
  const isStory = requests.every((one, nth) => one === ["P0 act", "P0 write", "P2 act", "P1 write"][nth]);
  return isStory && !view.live ? countingPicture(view) : undefined;
}

const disc = (event: PlottedEvent, isPlain = false): Pin => {
  const look = isPlain ? ({ state: "context" } as const) : { tint: requestTint(event.stamp) };
  return pin(
    event.column,
    event.stamp.process,
    cell(markOf(event), { text: `${event.stamp.clock}`, shape: "disc", ...look }),
  );
};

const nthOf = ({ previous }: PlottedEvent): number => (previous ? 1 : 0);

const EVENT_COUNT = eventNames.flat().length;
const nameOf = (event: PlottedEvent): string => shortNames[event.stamp.process]?.[nthOf(event)] ?? "";
const describeHistory = (history: readonly PlottedEvent[]): string =>
  history.map((event) => `${nameOf(event)}, ${event.stamp.clock}`).join("; ") || "nothing yet";

/** Draws a sorted history, in which the `misplaced` events are red. */
function historyRow(
  id: string,
  title: string,
  history: readonly PlottedEvent[],
  misplaced: readonly PlottedEvent[],
): Mark {
  const cells = Array.from({ length: EVENT_COUNT }, (_, at) => {
    const event = history[at];
    if (!event) return cell(`${id} slot ${at}`, { state: "empty" });
    return cell(`${id} ${event.step}`, {
      text: `${event.stamp.clock}`,
      detail: nameOf(event),
      tint: requestTint(event.stamp),
      state: misplaced.includes(event) ? "wrong" : "context",
    });
  });
  return row(cells, { title, gap: "tight" });
}

/** Draws the one history that the timestamps allow, and says whether it puts causes first. */
function agreedHistory(sorted: readonly PlottedEvent[]): readonly Mark[] {
  const pairs = sorted.flatMap((early, at) => sorted.slice(at + 1).map((late) => [early, late] as const));
  const reversed = pairs.find(([early, late]) => happenedBefore(late, early));
  const history = historyRow("history", "The album’s history, sorted by timestamp", sorted, reversed ?? []);
  const size = { height: 36 };
  if (reversed) {
    const [effect, cause] = reversed.map((event) => `“${eventNames[event.stamp.process]?.[nthOf(event)]}”`);
    const text = `It lists ${effect} before its cause, ${cause}.`;
    return [history, message("verdict", { ...size, sign: "failure", wrong: true, text })];
  }
  if (sorted.length < EVENT_COUNT) return [history, sign("verdict", size)];
  const text = "Any laptop that learns of these events sorts them like this.";
  return [history, message("verdict", { ...size, sign: "success", text })];
}

/** Draws two histories that the same timestamps allow. */
function rivalHistories(one: readonly PlottedEvent[], other: readonly PlottedEvent[]): readonly Mark[] {
  const misplaced = one.filter((event, at) => event !== other[at]);
  return [
    historyRow("history", "One laptop may sort the history like this", one, misplaced),
    historyRow("other history", "And another like this", other, misplaced),
  ];
}

function countingPicture(view: ClocksView): Board<Message> {
  const events = plotEvents(view);
  const order = totalOrderOf(view);
  const isBefore = (a: PlottedEvent, b: PlottedEvent): boolean => precedes(order, a.stamp, b.stamp);
  const byTimestamp = (a: PlottedEvent, b: PlottedEvent): number => Number(isBefore(b, a)) - Number(isBefore(a, b));
  const sorted = events.toSorted(byTimestamp);
  // The sort is stable, so this settles every tie the other way.
  const resorted = events.toReversed().toSorted(byTimestamp);
  const mayTie = !view.rules.IR1 || !view.rules["tie-break"];
  const heads = view.nodes.map((id, process) => friend(id, process));
  const items = events.flatMap((event) => [
    disc(event),
    eventName(event.stamp.process, nthOf(event), event.column, 0.6),
  ]);
  const diagram = lanes("diagram", items, {
    heads,
    time: [-0.3, 4.4],
    now: (events.at(-1)?.column ?? 0) + 1,
    width: 440,
    height: 300,
  });
  const root = column([diagram, ...(mayTie ? rivalHistories(sorted, resorted) : agreedHistory(sorted))], {
    gap: "tight",
  });
  return board(root, {
    arrows: events.map((event) => {
      const arrow = arrowInto(event, events, undefined, true);
      return arrow?.state === "context"
        ? { ...arrow, state: undefined, tint: event.cause && requestTint(event.cause.stamp) }
        : arrow;
    }),
    message: messageLooks(events, view),
    description: `Sorted by timestamp: ${describeHistory(sorted)}.${mayTie ? ` Or else: ${describeHistory(resorted)}.` : ""}`,
  });
}

/** Names the requests and releases on the outer lanes, where no arrow can cross the words. */
function turnNames(events: readonly PlottedEvent[], { nodes, steps }: ClocksView): readonly Pin[] {
  return events.flatMap(({ column: at, stamp, step, asks }) => {
    const offset = [-0.36, ...(nodes.length > 2 ? [0] : []), 0.36][stamp.process];
    const releases = steps[step]?.sent.some((envelope) => envelope.message.type === "release");
    if (!offset || !(asks || releases)) return [];
    const name = label(`name ${step}`, asks ? "asks" : "releases", {
      tint: asks ? requestTint(stamp) : undefined,
      align: asks ? "start" : "end",
    });
    return pin(at + (asks ? -0.3 : 0.4), stamp.process + offset, name);
  });
}

/** Draws the album at the end of its holder's lane, or between the lanes while nobody has it. */
function albumPins(holders: readonly number[], [, end]: Extent): MarkList<Pin> {
  const photo = { of: "hills", state: holders.length > 1 ? "wrong" : undefined } as const;
  const album = (lane: number, nth: number): Pin =>
    pin(end, lane, folder(`album ${nth}`, { name: "Album", photo, width: 76, height: 58 }), "end");
  return holders.length > 0
    ? holders.map(album)
    : [album(0.42, 0), pin(end, 0.86, label("idle", "lies idle", { align: "end" }))];
}

/** Draws the message that an event receives. A reply is dotted, in the colour of the request that it answers. */
function turnArrow(event: PlottedEvent, events: readonly PlottedEvent[]): BoardArrow | undefined {
  const isReply = ({ received }: PlottedEvent): boolean => received?.message.type === "acknowledgment";
  const arrow = arrowInto(event, events, undefined, false);
  if (!arrow || !isReply(event)) return arrow;
  const text = event === events.findLast(isReply) ? "reply" : undefined;
  return { ...arrow, state: "pending", tint: requestTint(event.stamp), text };
}

/** A message that no event has received, and the point that its arrow reaches. */
interface Undelivered {
  readonly id: number;
  readonly tip: Stroke;
  readonly arrow: BoardArrow;
}

/** A message on its way stops short of its receiver's lane. One that is lost, or whose receiver is down, is crossed. */
function undeliveredMessages(events: readonly PlottedEvent[], view: ClocksView): readonly Undelivered[] {
  const { nodes, steps, down } = view;
  const fateOf = (id: number) => steps.find(({ kind, envelope }) => kind !== "duplicate" && envelope?.id === id)?.kind;
  return events.flatMap((event) =>
    (steps[event.step]?.sent ?? []).flatMap(({ id, to }) => {
      const lane = nodes.indexOf(to);
      if (lane < 0 || fateOf(id) === "deliver") return [];
      const isLost = fateOf(id) === "drop" || down.includes(to);
      const shortBy = isLost ? 0 : 0.3 * Math.sign(lane - event.stamp.process);
      // An arrow to the next lane leans further, to keep clear of one that crosses that lane.
      const lean = nodes.length > 2 && Math.abs(lane - event.stamp.process) === 1 ? 1.4 : 0.6;
      const tip = stroke(`undelivered ${id} tip`, [[event.column + lean, lane - shortBy]]);
      const state = isLost ? "lost" : "context";
      const tint = event.asks ? requestTint(event.stamp) : undefined;
      return { id, tip, arrow: { id: `undelivered ${id}`, from: markOf(event), to: tip.id, state, tint } };
    }),
  );
}

/** In the story of the call, Ann's next turn makes the album private, and Ben's adds the photo. */
function albumAfterCall(events: readonly PlottedEvent[]): Mark {
  const first = events.find(({ holds }) => holds)?.stamp.process;
  if (first === undefined) return bossView("public");
  return first === 0 ? bossView("private", "Ann went first") : bossView("exposed", "Ben went first");
}

function turnsPicture(view: ClocksView): Board<Message> {
  const { live, nodes, states } = view;
  const recent = plotEvents(view);
  const last = recent.at(-1)?.column ?? 0;
  const hasCall = telephone in states;
  const showsBoss = hasCall && nodes.length === 2;
  const columns = live
    ? 8
    : Math.min(Math.max(plotEvents({ ...view, steps: view.whole.steps }).at(-1)?.column ?? 0, 3) + 1, 8);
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
    if (holders.includes(process)) return friend(id, process, holders.length > 1 ? "shocked" : "glad");
    return friend(id, process, isStuck(process) ? "sad" : "calm");
  });
  const isRinging = view.inFlight.some((envelope) => envelope.message.type === "call");
  const caller = events.find(({ asks }) => asks);
  const undelivered = undeliveredMessages(events, view);
  const looks = messageLooks(events, view);
  const items = [
    ...undelivered.map(({ tip }) => tip),
    ...holdingBars(events, processes, time),
    ...events.map((event) => disc(event, !event.asks)),
    ...turnNames(events, view),
    ...(showsBoss ? [] : albumPins(holders, time)),
    stroke("latest event", [[last, (events.at(-1)?.stamp.process ?? 0) - 0.15]]),
    hasCall && pin((caller?.column ?? 0) + 1.6, 0.72, sign(telephone, { icon: isRinging ? "telephone" : undefined })),
  ];
  const diagram = lanes("diagram", items, { heads, time, now: last + 1, width: 440, height: 320 });
  const screen = (id: string, process: number): Mark => {
    const request = requests.find(({ own }) => own.process === process);
    const size = { width: 190, height: 30, tint: id };
    if (!request) return sign(`${id} status`, size);
    if (!request.granted)
      return message(`${id} status`, { ...size, sign: "waiting", text: request.status, wrong: request.isBlocked });
    const wrong = holders.length > 1;
    return message(`${id} status`, {
      ...size,
      sign: wrong ? "failure" : "success",
      text: "“The album is yours”",
      wrong,
    });
  };
  const top = showsBoss ? row([diagram, albumAfterCall(recent)], { gap: "tight" }) : diagram;
  return board(column([top, queues(requests, view, screen)], { gap: "tight" }), {
    arrows: [...undelivered.map(({ arrow }) => arrow), ...events.map((event) => turnArrow(event, events))],
    message: (sent, from, to, id) => {
      const look = looks(sent, from, to, id);
      const end = look?.to ?? undelivered.find((one) => one.id === id)?.tip.id;
      return { ...look, to: end, ...(sent.type === "acknowledgment" && { text: "reply" }) };
    },
    description: processes.map(({ id, clock }) => `${id}'s clock is ${clock}.`).join(" "),
  });
}
