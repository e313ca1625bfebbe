// A timeline each for A, the master and B, as in Figure 2. A message slants by as long as it spends in the network.
import {
  type Area,
  type Board,
  type BoardArrow,
  type BoardFocus,
  type BoardSpan,
  clamp,
  draw,
  type Envelope,
  type Mark,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import { clientLane, isDisputed, leaseEnd, masterLane, visibleTime } from "./leases";
import { type ChubbyTypes, clients, dayOf, formatSeconds } from "./state";

const { bands, board, box, callout, cell, column, columns, label, pin, plot, server, stroke } = draw;

type Facts = View<ChubbyTypes>;
/** Converts a time to an x. */
type Scale = (time: number) => number;

const page = { x: 0, y: 0, width: 100, height: 100 };
const rows = bands(page, { now: 5, A: 15, callsOfA: 21, Master: 15, callsOfB: 21, B: 15, axis: 8 });
/** The file server and the master stand side by side between the clients, so that no two links cross. */
const { shelf, master, track } = columns(page, { shelf: 16, master: 19, track: 63, margin: 1 }, 1);
const { fileServer } = bands(shelf, { above: 28, fileServer: 41, below: 31 });
const clientHeads = { x: shelf.x, width: master.x + master.width };
const lanes = ["A", "Master", "B"] as const;
/** A grant that takes longer than this many milliseconds has its delay spelt out. */
const slowMs = 2000;
/** Messages that leave within this many milliseconds of each other overlap on the axis. */
const crowdedMs = 1000;
/** An arrow's label would cover any other arrow that leaves within this many milliseconds. */
const labelMs = 7000;

/** The axis grows with the leases, so that the first messages are far enough apart to follow. */
const timeSoFar = (view: Facts) => visibleTime(Math.max(0, ...view.steps.map(({ states }) => leaseEnd(states))), view);

const bottomOf = ({ y, height }: Area): number => y + height;
const laneOf = (node: string): Area => rows[lanes.find((lane) => lane === node) ?? "Master"];
/** Returns the y of the edge of a lane that faces another. */
const edgeOf = (node: string, other: string): number =>
  laneOf(node).y < laneOf(other).y ? bottomOf(laneOf(node)) : laneOf(node).y;

function roleOf(node: string, { stateOf, down, live }: Facts): string {
  const { phase, epoch, wrote, generation } = stateOf(node);
  if (down.includes(node)) return "down";
  if (phase === "master") return epoch > 1 ? `epoch ${epoch}` : "";
  if (phase === "holding" && wrote && !live) return `writes “${dayOf(generation)}”`;
  return phase === "holding" ? "has the lock" : phase;
}

function lane(node: string, spans: readonly BoardSpan[], x: Scale, view: Facts): (Pin | Stroke)[] {
  const { y, height } = laneOf(node);
  const heads = node === "Master" ? master : clientHeads;
  const head = server(node, { role: roleOf(node, view), tint: clients.includes(node) ? node : undefined });
  const line = [track.x, track.x + track.width].map((end) => [end, y + height / 2] as const);
  return [
    box(heads.x, y, heads.width, height, head),
    stroke(`${node} line`, line, { style: "faint" }),
    ...spans.map(({ id, from, to, ...look }) => {
      const width = Math.max(1, x(to) - x(from));
      const words =
        width > track.width / 8
          ? look
          : {
              state: look.state,
              tint: look.tint,
              text: width > track.width / 14 ? look.short : undefined,
            };
      return box(x(from), y, width, height, cell(id, words));
    }),
  ];
}

interface Journey extends Envelope<ChubbyTypes> {
  readonly left: number;
  readonly arrived: number | undefined;
  /** A request for the lock that the master has left unanswered. */
  readonly isRefused: boolean;
  /** A call from an earlier epoch, or the master's rejection of one. */
  readonly isStale: boolean;
}

const journeysOf = ({ steps }: Facts): Journey[] =>
  steps.flatMap(({ at: left, sent }) =>
    sent
      .filter(({ to }) => to !== "Files")
      .map((one) => {
        const arrival = steps.find(({ envelope, message }) => message && envelope?.id === one.id);
        return {
          ...one,
          left,
          arrived: arrival?.at,
          isRefused: one.message.type === "TryAcquire" && arrival?.sent.length === 0,
          isStale: [one, ...(arrival?.sent ?? [])].some(({ message }) => message.type === "WrongEpoch"),
        };
      }),
  );

function wordsOf({ message, left }: Journey, journeys: readonly Journey[]): string | undefined {
  if (message.type === "Granted") return "granted";
  if (message.type === "Release") return "released";
  const precedesRelease = journeys.some(
    (next) => next.message.type === "Release" && left < next.left && next.left - left < labelMs,
  );
  return message.type === "Extended" && !precedesRelease ? "renewed" : undefined;
}

/** Once a story has a second client or a second master, it is no longer about KeepAlive calls. */
function isRoutine({ message, isStale }: Journey, { live, stateOf }: Facts): boolean {
  const hasMovedOn = stateOf("Master").epoch > 1 || clients.every((id) => stateOf(id).session > 0);
  return !live && (isStale || (message.type === "KeepAlive" && hasMovedOn));
}

/** Frames the time for which both clients rely on the lock. */
function dispute(x: Scale, view: Facts): (Pin | Stroke)[] {
  const spans = isDisputed(view) ? clients.flatMap((id) => clientLane(id, view).slice(-1)) : [];
  if (spans.length < 2) return [];
  const left = x(Math.max(...spans.map(({ from }) => from)));
  const right = x(Math.min(...spans.map(({ to }) => to)));
  const [top, bottom] = [rows.A.y - 1, bottomOf(rows.B) + 1];
  const corners = [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
    [left, top],
  ] as const;
  const words = label("dispute label", "both hold it", { tone: "bad", align: "start", short: "both" });
  return [
    stroke("dispute", corners, { style: "area" }),
    stroke("dispute outline", corners, { style: "wrong" }),
    pin(right + 1, rows.callsOfA.y + rows.callsOfA.height / 2, words),
  ];
}

/** Returns whether a message led straight up to a refusal, whose bar it would seem to pass through. */
const precedesRefusal = ({ from, to, left, isRefused }: Journey, journeys: readonly Journey[]): boolean =>
  !isRefused &&
  journeys.some(
    (next) => next.isRefused && [from, to].includes(next.from) && left < next.left && next.left - left < crowdedMs,
  );

const endsOf = (id: number) => ({ from: `departure ${id}`, to: `arrival ${id}`, route: "straight" }) as const;

/** Shades the part of a local lease that had run out before its grant arrived. */
function lostInTransit({ id, to, message, left, arrived = left }: Journey, x: Scale, view: Facts): (Pin | Stroke)[] {
  if (message.type !== "Granted" || !view.rules.conservative || arrived - left <= slowMs) return [];
  const words = label(`transit ${id}`, `${formatSeconds(arrived - message.sent)} already gone`, { tint: to });
  const edge = edgeOf(to, "Master");
  const shade = stroke(
    `round trip ${id}`,
    [
      [x(message.sent), edge],
      [x(left), edgeOf("Master", to)],
      [x(arrived), edge],
    ],
    { style: "area", tint: to },
  );
  return to === "A" ? [shade, pin((x(message.sent) + x(arrived)) / 2, rows.now.height / 3, words)] : [shade];
}

function axis(x: Scale, view: Facts): (Pin | Stroke)[] {
  const [from, to] = timeSoFar(view);
  const pitch = to - from > 30_000 ? 10_000 : 5000;
  const first = Math.ceil(from / pitch);
  const ticks = Array.from({ length: Math.ceil(to / pitch) - first }, (_, nth) => (first + nth) * pitch);
  const present = [rows.A.y, bottomOf(rows.B)].map((y) => [x(view.now), y] as const);
  return [
    stroke("now", present, { style: "dashed" }),
    pin(x(view.now), rows.now.height / 3, label("now label", "now", { tone: "strong" })),
    ...ticks.map((time) =>
      pin(x(time), rows.axis.y + rows.axis.height / 2, label(`tick ${time}`, formatSeconds(time))),
    ),
  ];
}

export function timelines(files: Mark, focus: BoardFocus | undefined, view: Facts): Board<ChubbyTypes["message"]> {
  const [start, end] = timeSoFar(view);
  const x: Scale = (time) => track.x + track.width * clamp((time - start) / (end - start), 0, 1);
  const journeys = journeysOf(view);
  const items = [
    ...lane(
      "Master",
      masterLane(view).filter(({ from, to }) => from < to),
      x,
      view,
    ),
    ...clients.flatMap((client) =>
      lane(
        client,
        clientLane(client, view).map((span) => ({
          ...span,
          detail: span.state === "pending" ? "stops work" : `until ${formatSeconds(span.to)}`,
        })),
        x,
        view,
      ),
    ),
    ...journeys.flatMap(({ id, from, to, left, arrived = view.now }) => [
      stroke(endsOf(id).from, [[x(left), edgeOf(from, to)]]),
      stroke(endsOf(id).to, [[x(arrived), edgeOf(to, from)]]),
    ]),
    ...axis(x, view),
    ...dispute(x, view),
    ...journeys.flatMap((journey) => lostInTransit(journey, x, view)),
    box(fileServer.x, fileServer.y, fileServer.width, fileServer.height, files),
  ];
  const arrows = journeys
    .filter(({ left, arrived }) => arrived !== undefined && left >= start)
    .filter((journey) => !precedesRefusal(journey, journeys) && !isRoutine(journey, view))
    .map((journey): BoardArrow => {
      if (journey.isRefused)
        return { id: `call ${journey.id}`, ...endsOf(journey.id), state: "refused", text: "lock?", tint: journey.from };
      const text = view.live ? undefined : wordsOf(journey, journeys);
      const tint = journey.from === "Master" ? journey.to : journey.from;
      const isRenewal = journey.message.type === "Extended" && !view.live;
      return {
        id: `call ${journey.id}`,
        ...endsOf(journey.id),
        ...(text || isRenewal ? { text, tint } : { weight: "thin" }),
      };
    });
  const diagram = plot("timelines", items, { x: [0, page.width], y: [0, page.height], width: 520, height: 440 });
  const { holder, until } = view.stateOf("Master");
  const granted = holder
    ? `The master has leased the lock to ${holder.client} until ${formatSeconds(until)}.`
    : "The lock is free.";
  return board(column([diagram, callout(focus)], { gap: "tight" }), {
    description: [
      view.down.includes("Master") ? "The master is down." : granted,
      ...clients.map((id) => `${id}: ${roleOf(id, view)}.`),
    ].join(" "),
    arrows,
    // In free play, messages travel along the links, where the reader can hold them.
    message: ({ type }, _from, _to, id) =>
      type === "Write" || view.live ? { route: "around" } : { ...endsOf(id), keepsEnds: true },
  });
}
