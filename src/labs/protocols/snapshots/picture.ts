// The run as a space-time diagram, with time running down, and below it the snapshot that results.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  clamp,
  draw,
  type Mark,
  type NodeId,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import {
  type Flight,
  type History,
  historyOf,
  isConserved,
  isSnapshotComplete,
  latestSnapshot,
  type Message,
  type SnapshotTypes,
} from "./state";

const { board, callout, cell, column, label, lanes, pin, row, server, stroke } = draw;

type SnapshotView = View<SnapshotTypes>;

/** Longer runs scroll. */
const stepsShown = 9;
const liveStepsShown = 7;

const stateText = (state: string): string => (state.length === 1 ? `state ${state}` : state);
const contentOf = (message: Message): string => (message.type === "Marker" ? "marker" : message.content);
function roleOf(state: string): string {
  if (state === "finished") return "has finished";
  return isConserved(state) ? "has it now" : state.startsWith("no ") ? "" : stateText(state);
}

export function picture(_: unknown, view: SnapshotView): Board<Message> {
  const { nodes, stateOf, steps } = view;
  const history = historyOf(view);
  const snapshot = latestSnapshot(view);
  const span = clamp(view.whole.steps.length, 4, view.live ? liveStepsShown : stepsShown);
  const start = Math.max(steps.length - span, 0);
  const flights = history.flights.filter(({ sent }) => sent > start);
  const heads = nodes.map((id) => {
    const { state } = stateOf(id);
    return server(id, {
      role: roleOf(state),
      tint: isConserved(state) ? state : undefined,
      icon: isConserved(state) ? "coin" : undefined,
    });
  });
  const items = [
    ...cutLine(history, view, start),
    ...cameras(history, view, start),
    ...flights.flatMap((flight) => flightEnds(flight, view)),
    pin(start + span, -0.48, label("time", "time ↓", { align: "start" })),
  ];
  /** A marker leaves and reaches the camera of a process that records its state in that step. */
  const endsOf = (id: number) => {
    const { from = "", to = "", sent, received } = flights.find((flight) => flight.id === id) ?? {};
    const at = (node: NodeId, time: number | undefined, otherwise: string) =>
      time !== undefined && history.recordedAt.get(node) === time ? `${node} camera` : otherwise;
    return { from: at(from, sent, `sent ${id}`), to: at(to, received, `received ${id}`) };
  };
  const delivered = flights.filter(({ received }) => received !== undefined);
  const isOrder = (id: number): boolean => endsOf(id).to.endsWith("camera");
  const names = delivered
    .filter(({ id }) => nodes.length === 2 && isOrder(id))
    .slice(0, 1)
    .map((flight) => markerName(flight, nodes));
  const time = [start + 0.7, start + span + 0.5] as const;
  const diagram = lanes("run", [...items, ...names], { heads, time, down: true, height: 320 });
  const arrows = delivered.map(({ id, message }): BoardArrow => ({
    id: `flight ${id}`,
    ...endsOf(id),
    tint: contentOf(message),
    ...(message.type === "Message" ? { weight: "thick" } : !isOrder(id) && { weight: "thin", state: "context" }),
  }));
  const caught = flights.findLast(({ crossing }) => crossing === "recorded");
  if (caught) {
    const from = `received ${caught.id}`;
    const text = `${caught.to} records it too`;
    arrows.push({ id: "caught", from, to: "channels", text, tint: contentOf(caught.message), route: "flow" });
  }
  const recorded = nodes.map((id) => `${id}, ${stateText(snapshot[id]?.recorded ?? "not recorded yet")}`);
  return board(column([diagram, snapshotRow(view, flights), callout(focusOf(caught))]), {
    arrows,
    message: (_message, _from, _to, id) => endsOf(id),
    description: `Now: ${nodes.map((id) => `${id}, ${stateText(stateOf(id).state)}`).join("; ")}. Snapshot: ${recorded.join("; ")}; in flight, ${caughtText(view) || "nothing"}.`,
  });
}

/** Names a delivered marker above its arrow, near the sender, because arrows tend to cross in the middle. */
function markerName({ id, from, to, sent, received = sent }: Flight, nodes: readonly NodeId[]): Pin {
  const source = nodes.indexOf(from);
  const target = nodes.indexOf(to);
  const time = sent + (received - sent) * 0.45 - 0.45;
  return pin(time, source + (target - source) * 0.45, label(`name ${id}`, "marker", { tint: "marker" }));
}

/** Marks where a message is sent and received. A marker's ends are invisible, as is a receipt that is still to come. */
function flightEnds(flight: Flight, { nodes, steps, inFlight }: SnapshotView): readonly (Pin | Stroke)[] {
  const { id, from, to, sent, received, message } = flight;
  const end = (name: string, time: number, node: NodeId, verb: string | false) => {
    const lane = nodes.indexOf(node);
    if (message.type === "Marker" || !verb) return stroke(name, [[time, lane]]);
    const text = `${verb} ${message.content}`;
    return pin(time, lane, cell(name, { text, short: verb, tint: message.content, size: "small" }));
  };
  // Messages on one channel are drawn arriving in the order in which they were sent.
  const ahead = inFlight.filter((other) => other.from === from && other.to === to && other.id < id);
  const due = steps.length + 1 + 0.6 * Math.min(ahead.length, 2);
  return [
    end(`sent ${id}`, sent, from, "sends"),
    end(`received ${id}`, received ?? due, to, received !== undefined && "gets"),
  ];
}

/** Joins the moments at which the processes recorded their states, once all of them have. */
function cutLine({ recordedAt }: History, { nodes }: SnapshotView, start: number): readonly Stroke[] {
  const points = nodes.map((id, lane) => [recordedAt.get(id) ?? 0, lane] as const);
  const [first = 0] = points[0] ?? [];
  const [last = 0] = points.at(-1) ?? [];
  if (points.some(([time]) => time <= start)) return [];
  return [stroke("cut", [[first, -0.48], ...points, [last, nodes.length - 0.52]], { style: "dashed" })];
}

function cameras({ recordedAt }: History, { nodes, stateOf }: SnapshotView, start: number): readonly Pin[] {
  return nodes.flatMap((id, lane) => {
    const time = recordedAt.get(id) ?? 0;
    const text = stateText(stateOf(id).recorded ?? "");
    const camera = cell(`${id} camera`, {
      text,
      icon: "camera",
      size: "small",
      state: "selected",
    });
    return time > start ? pin(time, lane, camera) : [];
  });
}

function caughtText(view: SnapshotView): string {
  const caught = Object.values(latestSnapshot(view)).flatMap(({ underWay }) => underWay.map(({ content }) => content));
  return caught.length > 2 ? `${caught.length} sent` : caught.join(", ");
}

function snapshotRow(view: SnapshotView, flights: readonly Flight[]): Mark {
  const copies = Object.entries(latestSnapshot(view)).map(([id, { recorded }]) => {
    const tint = recorded !== null && isConserved(recorded) ? recorded : undefined;
    const state = recorded === null ? "pending" : tint ? "final" : "context";
    return cell(`${id} copy`, {
      text: recorded === null ? "?" : stateText(recorded),
      detail: `at ${id}`,
      tint,
      state,
      width: 1.3,
    });
  });
  const caught = caughtText(view);
  const isDone = isSnapshotComplete(Object.values(view.states));
  const isMissing = isDone && flights.some(({ crossing }) => crossing === "missed");
  const channels = cell("channels", {
    text: caught || (isMissing ? "missed" : isDone ? "nothing" : "?"),
    detail: "in flight",
    sign: caught ? "success" : isMissing ? "failure" : undefined,
    tint: caught === "" ? undefined : caught.split(",")[0],
    state: caught ? "final" : isMissing ? "wrong" : isDone ? "context" : "pending",
    width: 1.3,
  });
  return row(copies.toSpliced(1, 0, channels), { title: isDone ? "The snapshot: complete" : "The snapshot so far" });
}

function focusOf(caught: Flight | undefined): BoardFocus | undefined {
  return (
    caught && {
      on: ["channels"],
      title: "A snapshot includes messages in flight",
      text: `This one had left ${caught.from}, but had not yet reached ${caught.to}.`,
    }
  );
}
