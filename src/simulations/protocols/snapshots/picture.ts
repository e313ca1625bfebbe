// The run as a space-time diagram, with time running down, and below it the snapshot that results.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  clamp,
  draw,
  type Extent,
  type Mark,
  type NodeId,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import { type GlobalState, matchingPeriod, periodsOf, recordedState } from "./global-states";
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

const { board, callout, cell, column, label, lanes, pin, row, server, space, stroke } = draw;

type SnapshotView = View<SnapshotTypes>;

/** Longer runs scroll. */
const stepsShown = 9;
const liveStepsShown = 7;
/** From a lane's line to its edge, in lanes. */
const HALF_LANE = 0.48;
/** A process's lane is this many times as wide as a column of the real states. */
const PROCESS_LANE = 1.35;

const stateText = (state: string): string => (state.length === 1 ? `state ${state}` : state);
const contentOf = (message: Message): string => (message.type === "Marker" ? "marker" : message.content);
function roleOf(state: string): string {
  if (state === "finished") return "has finished";
  return isConserved(state) ? "has it now" : state.startsWith("no ") ? `has ${state}` : stateText(state);
}

/** The example of §4 is about whether the recorded state ever occurred. */
const hasRealStates = ({ settings, nodes }: SnapshotView): boolean =>
  settings.system === "letters" && nodes.length === 2;

/** Beside the real states, the lanes are narrow, so an empty one keeps the processes apart. */
const laneOf = (node: NodeId, view: SnapshotView): number => view.nodes.indexOf(node) * (hasRealStates(view) ? 2 : 1);
const lastLane = (view: SnapshotView): number => laneOf(view.nodes.at(-1) ?? "", view);

export function picture(_: unknown, view: SnapshotView): Board<Message> {
  const { nodes, stateOf, steps } = view;
  const history = historyOf(view);
  const snapshot = latestSnapshot(view);
  const span = clamp(view.whole.steps.length, 4, view.live ? liveStepsShown : stepsShown);
  const start = Math.max(steps.length - span, 0);
  const flights = history.flights.filter(({ sent }) => sent > start);
  const showsStates = hasRealStates(view);
  const time = [start + (showsStates ? 0 : 0.4), start + span + 0.5] as const;
  const heads = nodes.map((id) => {
    const { state } = stateOf(id);
    return server(id, {
      role: showsStates ? undefined : roleOf(state),
      tint: isConserved(state) ? state : undefined,
      icon: isConserved(state) ? "coin" : undefined,
    });
  });
  const items = [
    ...cutLine(history, view, start),
    ...cameras(history, view, start),
    ...completions(view, start),
    ...(showsStates ? realStates(view, time) : []),
    ...flights.flatMap((flight) => flightEnds(flight, view)),
    pin(start + span, -HALF_LANE, label("time", "time ↓", { align: "start" })),
  ];
  /** A marker leaves and reaches the camera of a process that records its state in that step. */
  const endsOf = (id: number) => {
    const { from = "", to = "", sent, received } = flights.find((flight) => flight.id === id) ?? {};
    const at = (node: NodeId, step: number | undefined, otherwise: string) =>
      step !== undefined && history.recordedAt.get(node) === step ? `${node} camera` : otherwise;
    return { from: at(from, sent, `sent ${id}`), to: at(to, received, `received ${id}`) };
  };
  const delivered = flights.filter(({ received }) => received !== undefined);
  const isOrder = (id: number): boolean => endsOf(id).to.endsWith("camera");
  const names = delivered
    .filter(
      ({ id, message }) =>
        nodes.length === 2 && !showsStates && message.type === "Marker" && (isOrder(id) || !view.live),
    )
    .slice(0, view.live ? 1 : 2)
    .map((flight) => markerName(flight, nodes, isOrder(flight.id)));
  const columns = showsStates
    ? nodes.toSpliced(1, 0, "in flight").map((name) => label(`real ${name}`, name, { short: "sent", tone: "strong" }))
    : [];
  const processes = showsStates ? heads.flatMap((head, at) => (at === 0 ? [head] : [space(), head])) : heads;
  const sizes = [...processes.map(() => PROCESS_LANE), ...columns.map(() => 1)];
  const diagram = lanes("run", [...items, ...names], {
    heads: [...processes, ...columns],
    sizes,
    time,
    down: true,
    height: 320,
  });
  const caught = flights.findLast(({ crossing }) => crossing === "recorded");
  const closesCatch = ({ from, to }: Flight): boolean => from === caught?.from && to === caught.to;
  const arrows = delivered.map((flight): BoardArrow => ({
    id: `flight ${flight.id}`,
    ...endsOf(flight.id),
    tint: contentOf(flight.message),
    ...(flight.message.type === "Message"
      ? { weight: "thick" }
      : !isOrder(flight.id) && !closesCatch(flight) && { weight: "thin", state: "context" }),
  }));
  // The real states name the messages that are still in flight, so even a picture at rest needs them.
  for (const { id, message, received } of flights)
    if (showsStates && message.type === "Message" && received === undefined)
      arrows.push({ id: `flight ${id}`, ...endsOf(id), tint: message.content, state: "pending" });
  if (caught && !showsStates) {
    const from = `received ${caught.id}`;
    const text = `${caught.to} records it too`;
    arrows.push({ id: "caught", from, to: "channels", text, tint: contentOf(caught.message), route: "flow" });
  }
  const recorded = nodes.map((id) => `${id}, ${stateText(snapshot[id]?.recorded ?? "not recorded yet")}`);
  return board(column([diagram, snapshotRow(view, flights), callout(focusOf(caught))]), {
    arrows,
    // A switch's last frame keeps only the messages that are drawn as objects.
    message: (message, _from, _to, id) => ({
      ...endsOf(id),
      ...(view.switched && message.type !== "Marker" && { icon: "coin" }),
    }),
    description: `Now: ${nodes.map((id) => `${id}, ${stateText(stateOf(id).state)}`).join("; ")}. Snapshot: ${recorded.join("; ")}; in flight, ${caughtText(view) || "nothing"}.`,
  });
}

/** Names a delivered marker above or below its arrow, away from the middle, where arrows tend to cross. */
function markerName({ id, from, to, sent, received = sent }: Flight, nodes: readonly NodeId[], isAbove: boolean): Pin {
  const source = nodes.indexOf(from);
  const target = nodes.indexOf(to);
  const share = !isAbove && target < source ? 0.7 : 0.45;
  const time = sent + (received - sent) * share + (isAbove ? -0.45 : 0.55);
  return pin(time, source + (target - source) * share, label(`name ${id}`, "marker", { tint: "marker" }));
}

/** Marks where a message is sent and received. A marker's ends are invisible, as is a receipt that is still to come. */
function flightEnds(flight: Flight, view: SnapshotView): readonly (Pin | Stroke)[] {
  const { steps, inFlight } = view;
  const { id, from, to, sent, received, message } = flight;
  const end = (name: string, time: number, node: NodeId, verb: string | false) => {
    const lane = laneOf(node, view);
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

/** Joins the moments at which the processes recorded their states, once all have, and shades what came before. */
function cutLine({ recordedAt }: History, view: SnapshotView, start: number): readonly Stroke[] {
  const points = view.nodes.map((id) => [recordedAt.get(id) ?? 0, laneOf(id, view)] as const);
  const [first = 0] = points[0] ?? [];
  const [last = 0] = points.at(-1) ?? [];
  if (points.some(([time]) => time <= start)) return [];
  const right = lastLane(view) + HALF_LANE;
  const cut: Stroke["points"] = [[first, -HALF_LANE], ...points, [last, right]];
  return [
    stroke("before the cut", [[start, -HALF_LANE], ...cut, [start, right]], { style: "area", tint: "marker" }),
    stroke("cut", cut, { style: "dashed" }),
  ];
}

/** Marks where a process finishes its task, which sends no message. */
const completions = ({ steps, nodes }: SnapshotView, start: number): readonly Pin[] =>
  steps
    .slice(start)
    .flatMap(({ request, node = "", index }) =>
      request?.type === "finish"
        ? pin(
            index + 1,
            nodes.indexOf(node),
            cell(`${node} finishes`, { text: "finishes", tint: "task", size: "small" }),
          )
        : [],
    );

/** Returns a global state's texts, in the order of the snapshot's boxes. */
const partsOf = ({ processes, messages }: GlobalState): readonly string[] =>
  processes.toSpliced(1, 0, messages.length > 1 ? `${messages.length} sent` : (messages[0] ?? "none"));

/**
 * Draws the real global states like the frames of a film, each beside the time for which it lasted. Once the snapshot
 * is complete, the parts that differ from it are red, unless some frame matches: that one gets a level cut.
 */
function realStates(view: SnapshotView, [start, end]: Extent): readonly (Pin | Stroke)[] {
  const recorded = recordedState(view);
  const match = matchingPeriod(view);
  const firstLane = lastLane(view) + 1;
  const gap = 0.06;
  return periodsOf(view).flatMap((period) => {
    const from = Math.max(period.from, start);
    const to = period.to ?? Math.min(view.steps.length + 1, end);
    if (to <= from) return [];
    const isMatch = period.from === match?.from;
    const frame = partsOf(period).map((text, at) => {
      const differs = recorded && !match && text !== partsOf(recorded)[at];
      const state = isMatch ? "selected" : differs ? "wrong" : "empty";
      const lane = firstLane + at;
      return pin(
        [from + gap, to - gap],
        [lane - HALF_LANE, lane + HALF_LANE],
        cell(`real ${period.from} ${at}`, { text, state, size: "small" }),
      );
    });
    const middle = (from + to) / 2;
    return isMatch
      ? [
          ...frame,
          stroke(
            "level cut",
            [
              [middle, -HALF_LANE],
              [middle, firstLane],
            ],
            { style: "strong" },
          ),
        ]
      : frame;
  });
}

function cameras({ recordedAt }: History, view: SnapshotView, start: number): readonly Pin[] {
  return view.nodes.flatMap((id) => {
    const time = recordedAt.get(id) ?? 0;
    const text = stateText(view.stateOf(id).recorded ?? "");
    const camera = cell(`${id} camera`, {
      text,
      icon: "camera",
      size: "small",
      state: "selected",
    });
    return time > start ? pin(time, laneOf(id, view), camera) : [];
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
