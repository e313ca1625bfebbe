// The ring, the hops of a lookup, and the distance that was left after each, as in Figures 3, 4 and 7.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  clamp,
  draw,
  formatCount,
  joinList,
  type MarkList,
  type NodeId,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import { firstLiveSuccessor, strandedNodes, successorCycles } from "./properties";
import {
  type ChordTypes,
  clockwiseDistance,
  identifierSpaceSize,
  isBetween,
  latestLookup,
  type Lookup,
  type Message,
  ringIdOf,
  successorOf,
} from "./state";
import { disagreeing } from "./violations";

const { board, callout, cell, column, disc, label, pin, plot, ring, stroke } = draw;

type Facts = View<ChordTypes>;
type Rings = readonly (readonly NodeId[])[];

/** Returns an identifier's place, in turns. A few nodes are spaced evenly, and keys keep their places between them. */
function turnOf(id: number, { nodes }: Facts): number {
  if (nodes.length >= 8) return id / identifierSpaceSize;
  const next = nodes.indexOf(successorOf(id, nodes) ?? "");
  const [from = 0, to = 0] = [nodes.at(next - 1), nodes[next]].map((node) => ringIdOf(node ?? ""));
  const share = clockwiseDistance(from, id) / clockwiseDistance(from, to);
  return ((next - 1 + (share < 1 ? clamp(share, 0.3, 0.7) : 1)) / nodes.length + 1) % 1;
}

/** Labels below the ring must sit side by side, because the distance bars leave no room to stack them. */
const isAtBottom = (turn: number): boolean => Math.abs(turn - 0.5) < 0.06;

function ringTint(node: NodeId, rings: Rings): string | undefined {
  const at = rings.length > 1 ? rings.findIndex((one) => one.includes(node)) : -1;
  return at < 0 ? undefined : (["lookup", "key"][at] ?? `ring ${at}`);
}

/** Whether a node has joined during the run, and is not yet any node's successor. */
const isNewcomer = (node: NodeId, { nodes, stateOf, steps }: Facts): boolean =>
  stateOf(node).joined &&
  nodes.every((other) => stateOf(other).successors[0] !== node) &&
  steps.some((step) => step.node === node && step.request?.type === "join");

function nodePin(node: NodeId, lookup: Lookup | undefined, rings: Rings, view: Facts): Pin {
  const { joined, joining, successors } = view.stateOf(node);
  const isOutside = !joined && !view.down.includes(node);
  const isOwner = lookup?.found === node && !lookup.isJoin;
  const isNew = isNewcomer(node, view);
  const roles = [
    isOutside && (joining ? "joining" : "not joined"),
    successors[0] === node && "points to itself",
    isNew && "new node",
  ];
  const look = {
    size: view.nodes.length < 8 ? 1.1 : 0.9,
    role: roles.find((role) => role !== false) ?? "",
    tint: ringTint(node, rings) ?? (isOwner ? "key" : isNew || lookup?.path.includes(node) ? "lookup" : undefined),
    faint: isOutside && !joining,
  };
  return pin(turnOf(ringIdOf(node), view), 1, disc(node, look));
}

/** Draws a bar for the distance that was left at each of the last three nodes on the path. */
function distanceBars(key: number, path: readonly NodeId[]) {
  const bars = path.slice(-3).flatMap((node, at) => {
    const left = clockwiseDistance(ringIdOf(node), key);
    const hop = path.indexOf(node);
    const points = [0, left].map((x) => [x, at] as const);
    return [
      pin(-11, at, label(`${node} stage`, hop === 0 ? "start" : `hop ${hop}`, { tint: "lookup" })),
      stroke(`${node} bar`, points, { style: "thick", tint: "key" }),
      pin(left + 11, at, label(`${node} to go`, `${left} to go`, { tint: "key" })),
    ];
  });
  return plot("distances", bars, { x: [-24, identifierSpaceSize + 20], y: [-0.5, 2.5], width: 520, height: 90 });
}

/** Marks the key, where its lookup began, and the way that is left. */
function keyMarks(key: number, path: readonly NodeId[], isFound: boolean, view: Facts): readonly (Pin | Stroke)[] {
  const turn = turnOf(key, view);
  const origins = path
    .slice(0, 1)
    .map((node) => pin(turnOf(ringIdOf(node), view) + 0.005, 1.3, label("start", "start", { tone: "strong" })));
  const arcs = (isFound ? [] : path.slice(-1)).map((node) => {
    const start = turnOf(ringIdOf(node), view);
    const points = [start, turn < start ? turn + 1 : turn].map((at) => [at, 1.17] as const);
    return stroke("distance", points, { smooth: true, style: "thick", tint: "key" });
  });
  return [
    stroke(
      "key place",
      [
        [turn, 1.04],
        [turn, 1.3],
      ],
      { tint: "key" },
    ),
    pin(
      turn + (isAtBottom(turn) ? -0.02 : 0.008),
      1.36,
      cell("key", { text: `key ${key}`, tint: "key", shape: "pill", size: "small" }),
    ),
    ...arcs,
    ...origins,
  ];
}

function answerPin(node: NodeId, rings: Rings, view: Facts): Pin {
  const { lookup } = view.stateOf(node);
  const words = { text: `${lookup?.key} is on ${lookup?.found}`, detail: `says ${node}` };
  return pin(
    turnOf(ringIdOf(node), view) - 0.065,
    1.42,
    cell(`${node} answer`, { ...words, tint: ringTint(node, rings) }),
  );
}

/** Marks the last running node to which the query was sent, if that node has no successor left to try. */
function deadEndPins(lookup: Lookup | undefined, view: Facts): readonly Pin[] {
  if (!lookup || lookup.found || lookup.isJoin) return [];
  const hop = lookup.hops.findLast(({ to }) => !view.down.includes(to));
  if (!hop) return [];
  const node = hop.to;
  const { successors, forwarded } = view.stateOf(hop.to);
  const hasGivenUp = hop.hasArrived && !forwarded && strandedNodes(view.states).includes(node);
  if (successors.length > 0 && !hasGivenUp) return [];
  return [pin(turnOf(ringIdOf(node), view), 0.5, cell("dead end", { text: "dead end", shape: "pill", size: "small" }))];
}

function successorArrows(rings: Rings, view: Facts): readonly BoardArrow[] {
  const stranded = strandedNodes(view.states);
  return view.nodes.flatMap((from, at) => {
    const [to] = view.stateOf(from).successors;
    const tint = ringTint(from, rings);
    if (to === undefined || to === from) return [];
    const next = view.nodes[(at + 1) % view.nodes.length] ?? to;
    const text = isNewcomer(next, view) ? `skips ${next}` : undefined;
    const route = to === next ? "rim" : "bow";
    const state = stranded.includes(from) ? "broken" : undefined;
    return {
      id: `${from} successor`,
      from,
      to,
      route,
      tint,
      state,
      text,
      weight: tint || state || text ? undefined : "thin",
    };
  });
}

/** Shows the pointer that a stranded node lacks. */
const missingArrows = (view: Facts): MarkList<BoardArrow> =>
  strandedNodes(view.states).map((from) => {
    const to =
      successorOf(
        ringIdOf(from) + 1,
        view.nodes.filter((node) => view.stateOf(node).joined),
      ) ?? from;
    const isMissing = to !== from && firstLiveSuccessor(view.states, from) === undefined;
    return isMissing && { id: `${from} backup`, from, to, state: "pending", icon: "cross", text: "no spare" };
  });

/** Shows the fingers of the node under the pointer, or else those that the lookup's first or latest hop can take. */
function fingerArrows(lookup: Lookup | undefined, view: Facts): readonly BoardArrow[] {
  const [first] = view.whole.steps;
  const asker = view.steps.length === 0 && first?.request?.type === "lookup" ? first.node : undefined;
  const from = view.focus ?? asker ?? (lookup?.found ? undefined : lookup?.hops.at(-1)?.from);
  if (from === undefined) return [];
  const isUseful = (to: NodeId) => view.focus || !lookup || isBetween(ringIdOf(from), ringIdOf(to), lookup.key);
  return [...new Set(view.stateOf(from).fingers)]
    .filter((to) => to !== from && isUseful(to) && !lookup?.hops.some((hop) => hop.from === from && hop.to === to))
    .map((to, at, all) => {
      const reach = `${2 ** view.stateOf(from).fingers.lastIndexOf(to)}+ ahead`;
      const text = from === asker ? reach : at > 0 && at === all.length - 1 ? `${from}'s fingers` : undefined;
      return { id: `${from} finger ${to}`, from, to, text, tint: "lookup", state: "context" };
    });
}

function hopArrows({ asker, hops, path, found }: Lookup, view: Facts): MarkList<BoardArrow> {
  const last = path.at(-1) ?? asker;
  // An arrow along the rim would run through a node that the answer skips, such as one that has just joined.
  const isNeighbour = view.nodes[(view.nodes.indexOf(last) + 1) % view.nodes.length] === found;
  return [
    ...hops.map(({ id, from, to, hasArrived }): BoardArrow => {
      const hop = { id: `hop ${id}`, from, to, tint: "lookup" };
      const text = view.settings.fingers ? `hop ${path.indexOf(to)}` : undefined;
      if (hasArrived) return { ...hop, weight: "thick", text };
      const isLost = view.down.includes(to) || !view.inFlight.some((envelope) => envelope.id === id);
      return { ...hop, state: isLost ? "lost" : "pending" };
    }),
    found !== undefined &&
      last !== found && {
        id: "answer",
        from: last,
        to: found,
        tint: "key",
        route: isNeighbour ? "rim" : "bow",
        text: "next",
      },
  ];
}

const ownerLabel = ({ key, found }: Lookup, { nodes, stateOf }: Facts) =>
  found ===
  successorOf(
    key,
    nodes.filter((node) => stateOf(node).joined),
  )
    ? label("owner", "has the key", { tone: "good" })
    : label("owner", "old answer", { tone: "bad" });

function ownerPin(owner: NodeId, lookup: Lookup, view: Facts): Pin {
  const turn = turnOf(ringIdOf(owner), view);
  return pin(turn + (isAtBottom(turn) ? 0.035 : 0.02), 1.27, ownerLabel(lookup, view));
}

/** Sums up a lookup that has been answered. */
function costOf({ key, path, found, isJoin }: Lookup, view: Facts): BoardFocus | undefined {
  if (found === undefined || isJoin || path.length < 3 || (view.live && view.down.length > 0)) return undefined;
  const left = path.map((node) => clockwiseDistance(ringIdOf(node), key));
  const halves = left.slice(1).every((distance, at) => 2 * distance <= (left[at] ?? 0));
  const text = "So a few shortcuts cross even a huge ring.";
  if (halves && view.settings.fingers)
    return { on: [], title: "Each hop at least halves the distance to the key", text };
  const title = `Key ${key} took ${formatCount(path.length - 1, "hop")}`;
  return {
    on: [],
    title,
    text: view.settings.fingers ? undefined : "Without fingers, it visits every node on the way.",
  };
}

export function picture(_: unknown, view: Facts): Board<Message> {
  const rings = successorCycles(view.states);
  const answers = disagreeing(rings, view);
  const latest = latestLookup(view);
  // Once a node has joined, its hops would only hide the pointers.
  const lookup = answers.length > 0 || (latest?.isJoin && latest.found !== undefined) ? undefined : latest;
  const hasLookup = view.whole.steps.some((step) => step.request?.type === "lookup");
  const hasKey = hasLookup || view.whole.steps.length === 0;
  const path = lookup && !lookup.isJoin ? lookup.path : [];
  const marks = [
    ...view.nodes.map((node) => nodePin(node, lookup, rings, view)),
    lookup?.found !== undefined && !lookup.isJoin && ownerPin(lookup.found, lookup, view),
    ...deadEndPins(lookup, view),
    ...answers.map((node) => answerPin(node, rings, view)),
    ...(hasKey && view.settings.lookups > 0
      ? keyMarks(Number(view.settings.key), path, lookup?.found !== undefined, view)
      : []),
  ];
  const focus = lookup && costOf(lookup, view);
  const circle = ring("ring", marks, { track: true, reach: 1.3, width: 600, height: 460 });
  const isLongWay = view.settings.fingers && view.nodes.length >= 8;
  const bars = hasLookup && isLongWay && !view.live && distanceBars(lookup?.key ?? 0, path);
  return board(column([circle, bars, callout(focus)], { gap: "tight" }), {
    description: [
      ...rings.map((one) => `Successor pointers form a ring of ${joinList(one)}.`),
      ...(rings.length === 0 ? ["The successor pointers form no ring."] : []),
      ...(lookup ? [`The lookup for ${lookup.key} has visited ${joinList(lookup.path)}.`] : []),
    ].join(" "),
    arrows: [
      ...successorArrows(rings, view),
      ...missingArrows(view),
      ...fingerArrows(lookup, view),
      ...(lookup ? hopArrows(lookup, view) : []),
    ],
    message: ({ type }, _from, to) => ({
      quiet: (type !== "FindSuccessor" && type !== "Successor") || view.down.includes(to),
    }),
  });
}
