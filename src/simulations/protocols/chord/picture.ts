// The ring with the arc that each node owns, the hops of a lookup, and the distance that was left after each, as in
// Figures 3, 4 and 7.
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
import { firstLiveSuccessor, members, strandedNodes, successorCycles } from "./properties";
import { type Band, bandsPin, listener, placeOnRing } from "./ring-art";
import {
  arcsOf,
  type ChordTypes,
  clockwiseDistance,
  identifierSpaceSize,
  keys,
  latestLookup,
  type Lookup,
  type Message,
  ringIdOf,
  successorOf,
} from "./state";
import { disagreeing } from "./violations";

const { board, box, callout, cell, column, disc, label, pin, plot, ring, row, stroke } = draw;

type Facts = View<ChordTypes>;
type Rings = readonly (readonly NodeId[])[];

/**
 * Returns an identifier's place, in turns. A few nodes are spaced evenly, and more are spread out just enough not to
 * touch. Keys keep their places between them.
 */
function turnOf(id: number, { nodes }: Facts): number {
  const next = nodes.indexOf(successorOf(id, nodes) ?? "");
  const [from = 0, to = 0] = [nodes.at(next - 1), nodes[next]].map((node) => ringIdOf(node ?? ""));
  const share = clockwiseDistance(from, id) / clockwiseDistance(from, to);
  const isFew = nodes.length < 8;
  const even = (next - 1 + (isFew && share < 1 ? clamp(share, 0.3, 0.7) : share)) / nodes.length;
  const exact = (id > to ? id - identifierSpaceSize : id) / identifierSpaceSize;
  return ((isFew ? even : 0.6 * exact + 0.4 * even) + 1) % 1;
}

/** A label is wider than it is tall, so it stands further out at the ring's sides. */
const outside = (turn: number): number => 1.33 + 0.15 * Math.abs(Math.sin(2 * Math.PI * turn));
const arcHues = ["purple", "teal", "yellow", "green"] as const;

/** Colours the arc that each member owns. Once the ring has split, each part shows only its own arc for the key. */
function bandsOf(key: number | undefined, rings: Rings, view: Facts): readonly Band[] {
  const bandsAmong = (nodes: readonly NodeId[]): readonly Band[] =>
    arcsOf(nodes).map(({ owner, after }) => {
      const at = view.nodes.indexOf(owner);
      // The last node is next to the first, so it must not have the first hue.
      const nth = at === view.nodes.length - 1 ? at % arcHues.length || 1 : at % arcHues.length;
      const hasKey = key !== undefined && successorOf(key, nodes) === owner;
      const ends = { from: turnOf(ringIdOf(after), view), to: turnOf(ringIdOf(owner), view) };
      return { id: owner, ...ends, hasKey, hue: hasKey ? "orange" : (arcHues[nth] ?? "grey"), radii: [0.91, 1.09] };
    });
  if (rings.length < 2) return bandsAmong(members(view.states));
  return rings.slice(0, 2).flatMap((nodes, at) => {
    const look = at === 0 ? ({ hue: "blue", radii: [0.89, 1] } as const) : ({ radii: [1, 1.11] } as const);
    return bandsAmong(nodes).flatMap((band) => (band.hasKey ? { ...band, ...look } : []));
  });
}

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
  const { joined, joining } = view.stateOf(node);
  const isOutside = !joined && !view.down.includes(node);
  const isOwner = lookup?.found === node && !lookup.isJoin;
  const isNew = isNewcomer(node, view);
  const roles = [
    isOutside && (joining ? "joining" : "not joined"),
    isNew && "new node",
    isOwner && !isOutdated(lookup, view) && !ownerPin(lookup, view) && "owner",
  ];
  const look = {
    size: view.nodes.length < 8 ? 1.1 : 0.9,
    role: roles.find((role) => role !== false) ?? "",
    tint: ringTint(node, rings) ?? (isOwner ? "key" : isNew || lookup?.path.includes(node) ? "lookup" : undefined),
    faint: isOutside && !joining,
  };
  return pin(turnOf(ringIdOf(node), view), 1, disc(node, look));
}

/** Returns the distance from each node on a path to the key's predecessor, which is what Theorem IV.2 halves. */
function distancesLeft(key: number, path: readonly NodeId[], { states }: Facts): readonly number[] {
  const toKey = (node: NodeId): number => clockwiseDistance(ringIdOf(node), key);
  const lastGap = Math.min(...[...members(states), ...path].map(toKey));
  return path.map((node) => toKey(node) - lastGap);
}

/** Draws a bar for the distance that was left at each of the last four nodes on the path. */
function distanceBars(key: number, path: readonly NodeId[], view: Facts) {
  const shown = path.slice(-4);
  const distances = distancesLeft(key, shown, view);
  const bars = shown.flatMap((node, at) => {
    const left = distances[at] ?? 0;
    return [
      left > 0 && box(at + 0.2, 0, 0.6, left, cell(`${node} bar`, { tint: "key", state: "context" })),
      pin(at + 0.5, left + 4, label(`${node} to go`, `${left}`, { tint: "key" })),
      pin(at + 0.5, -4, label(`${node} stage`, node, { tint: "lookup" })),
    ];
  });
  const title =
    path.length > 0 && pin(2, -12, label("distance title", "still to go", { detail: "to the predecessor" }));
  return plot("distances", [...bars, title], { x: [0, 4], y: [identifierSpaceSize + 8, -16], width: 170, height: 400 });
}

/** Puts the listener beside the node that she asked, and clear of the key. */
function listenerPin({ asker, key, found }: Pick<Lookup, "asker" | "key" | "found">, view: Facts): Pin {
  const own = turnOf(ringIdOf(asker), view);
  const lead = ((turnOf(key, view) - own + 1.5) % 1) - 0.5;
  const turn = Math.abs(lead) < 0.08 ? own + lead - 0.085 * Math.sign(lead) : own;
  const description = `A client at ${asker} wants key ${key}.`;
  const answered = isOutdated({ key, found }, view) ? "sad" : "glad";
  const unanswered = view.violation ? "sad" : "calm";
  return pin(turn, outside(turn), listener(found === undefined ? unanswered : answered, description));
}

const keyPin = (key: number, turn: number): Pin =>
  pin(turn, outside(turn), cell("key", { text: `key ${key}`, tint: "key", shape: "pill", size: "small" }));

/** The two answers lean towards each other, so that the line between them passes outside the ring. */
function answerPin(node: NodeId, isFirst: boolean, rings: Rings, view: Facts): Pin {
  const { lookup } = view.stateOf(node);
  const words = { text: `${lookup?.key} is on ${lookup?.found}`, detail: `says ${node}` };
  return pin(
    turnOf(ringIdOf(node), view) + (isFirst ? 0.01 : -0.075),
    1.42,
    cell(`${node} answer`, { ...words, tint: ringTint(node, rings) }),
  );
}

/** Returns the last running node to which the query was sent, if that node has no successor left to try. */
function deadEndOf(lookup: Lookup | undefined, view: Facts): NodeId | undefined {
  if (!lookup || lookup.found || lookup.isJoin) return undefined;
  const hop = lookup.hops.findLast(({ to }) => !view.down.includes(to));
  if (!hop) return undefined;
  const node = hop.to;
  const { successors, forwarded } = view.stateOf(hop.to);
  const hasGivenUp = hop.hasArrived && !forwarded && strandedNodes(view.states).includes(node);
  return successors.length === 0 || hasGivenUp ? node : undefined;
}

const deadEndPin = (node: NodeId, view: Facts): Pin =>
  pin(
    turnOf(ringIdOf(node), view),
    0.42,
    cell("dead end", { text: "dead end", shape: "pill", size: "small", state: view.violation && "wrong" }),
  );

/** Draws the pointer of a node that is its own successor, as a loop inside the ring. */
function loopOf(node: NodeId, rings: Rings, view: Facts): readonly (Pin | Stroke)[] {
  if (view.stateOf(node).successors[0] !== node) return [];
  const turn = turnOf(ringIdOf(node), view);
  const points = Array.from({ length: 21 }, (_, at) => {
    const angle = 2 * Math.PI * (0.08 + (0.84 * at) / 20);
    const [along, across] = [0.7 + 0.18 * Math.cos(angle), 0.18 * Math.sin(angle)];
    return [turn + Math.atan2(across, along) / (2 * Math.PI), Math.hypot(along, across)] as const;
  });
  const tint = ringTint(node, rings);
  return [
    stroke(`${node} loop`, points, { arrow: true, tint }),
    pin(turn, 0.2, label(`${node} alone`, `${node} points to itself`, { tint, short: "" })),
  ];
}

/** In a story, shows the successor list that a node had when its successor crashed. */
function listPin(node: NodeId, hasListener: boolean, view: Facts): Pin | undefined {
  const list = view.steps.findLast(({ kind }) => kind === "crash")?.stateOf(node).successors ?? [];
  if (view.live || !view.down.includes(list[0] ?? "")) return undefined;
  const turn = turnOf(ringIdOf(node), view);
  const isCurrent = list.join() === view.stateOf(node).successors.join();
  return pin(
    turn + (hasListener ? 0.07 : -0.03),
    outside(turn),
    label(`${node} list`, list.join(", "), { detail: isCurrent ? `${node}'s list` : `${node}'s old list` }),
  );
}

/** Returns the pointer that the latest step of a story has swung from one running node to another. */
function swingOf({ step, down, live }: Facts): { readonly from: NodeId; readonly old: NodeId } | undefined {
  if (live || step?.node === undefined || step.message?.type !== "Predecessor") return undefined;
  const [old] = step.previous.stateOf(step.node).successors;
  const hasSwung =
    old !== undefined && old !== step.node && !down.includes(old) && old !== step.stateOf(step.node).successors[0];
  return hasSwung ? { from: step.node, old } : undefined;
}

/** In a story, points past a dead successor to the next on the list, unless a lookup's answer does so. */
const spareArrows = (lookup: Lookup | undefined, { nodes, stateOf, down, live }: Facts): MarkList<BoardArrow> =>
  nodes.map((from) => {
    const [first = "", to = from] = stateOf(from).successors;
    const isNeeded = down.includes(first) && to !== from && !down.includes(to);
    const isBusy = lookup && (!lookup.found || lookup.path.includes(from));
    return isNeeded && !live && !isBusy && { id: `${from} spare`, from, to, text: "spare" };
  });

function successorArrows(rings: Rings, view: Facts): readonly BoardArrow[] {
  const stranded = strandedNodes(view.states);
  return view.nodes.flatMap((from, at) => {
    const [to] = view.stateOf(from).successors;
    const tint = ringTint(from, rings);
    if (to === undefined || to === from) return [];
    const next = view.nodes[(at + 1) % view.nodes.length] ?? to;
    // The label would give away the answer that the node is about to be asked for.
    const text = isNewcomer(next, view) && nextAsker(view) !== from ? `skips ${next}` : undefined;
    const route = to === next ? "rim" : "bow";
    if (swingOf(view)?.from === from)
      return { id: `${from} successor`, from, to, route, tint: "lookup", weight: "thick" };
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

/** Returns the node at which the next step starts a lookup. */
function nextAsker({ steps, whole }: Facts): NodeId | undefined {
  const next = whole.steps[steps.length];
  return next?.request?.type === "lookup" ? next.node : undefined;
}

const firstAsker = (view: Facts): NodeId | undefined => (view.steps.length === 0 ? nextAsker(view) : undefined);

/** Shows the fingers of the node under the pointer, or else of the node that must choose the next hop. */
function fingerArrows(lookup: Lookup | undefined, view: Facts): readonly BoardArrow[] {
  const asker = firstAsker(view);
  const next = lookup?.found ? undefined : lookup?.hops.at(-1);
  const from =
    view.focus ??
    asker ??
    (next && !next.hasArrived && view.down.length === 0 && !lookup?.isJoin ? next.to : undefined);
  if (from === undefined) return [];
  return [...new Set(view.stateOf(from).fingers)]
    .filter((to) => to !== from && !lookup?.hops.some((hop) => hop.from === from && hop.to === to))
    .map((to, at, all) => {
      const { fingers } = view.stateOf(from);
      const reach = to === fingers[0] ? undefined : `+${2 ** fingers.lastIndexOf(to)}`;
      const text = from === asker ? reach : at > 0 && at === all.length - 1 ? `${from}'s fingers` : undefined;
      return { id: `${from} finger ${to}`, from, to, text, tint: "lookup", state: "context" };
    });
}

/** Names the first asker's fingers that land on its successor. Their arrow is too short to carry a label. */
function nearFingersPin(view: Facts): Pin | undefined {
  const asker = firstAsker(view);
  if (asker === undefined || (view.focus ?? asker) !== asker) return undefined;
  const { fingers } = view.stateOf(asker);
  const [nearest] = fingers;
  if (nearest === undefined) return undefined;
  const reaches = fingers.flatMap((to, at) => (to === nearest ? `+${2 ** at}` : []));
  const turn = turnOf(ringIdOf(nearest), view);
  return pin(turn, outside(turn), label("near fingers", reaches.join(", "), { tone: "strong" }));
}

function hopArrows(lookup: Lookup, view: Facts): MarkList<BoardArrow> {
  const { asker, hops, path, found } = lookup;
  const deadEnd = deadEndOf(lookup, view);
  const last = path.at(-1) ?? asker;
  // An arrow along the rim would run through a node that the answer skips, such as one that has just joined.
  const isNeighbour = view.nodes[(view.nodes.indexOf(last) + 1) % view.nodes.length] === found;
  return [
    // Once the lookup is over, the crosses of its lost queries would only hide its route.
    ...hops
      .filter(({ from, hasArrived }) => hasArrived || (!found && (deadEnd ?? from) === from))
      .map(({ id, from, to, hasArrived }): BoardArrow => {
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
        text: view.down.includes(view.stateOf(last).successors[0] ?? "") ? "spare" : undefined,
      },
  ];
}

/** Returns whether a lookup has been answered with a node that no longer owns the key. */
const isOutdated = ({ key, found }: Pick<Lookup, "key" | "found">, view: Facts): boolean =>
  found !== undefined && found !== successorOf(key, members(view.states));

/** Names the pointer that ends a route of fingers. Its arrow is too short to carry a label. */
function successorName({ path, found }: Lookup, view: Facts): Pin | undefined {
  if (found === undefined || path.length < 3 || !view.settings.fingers || view.live) return undefined;
  return pin(turnOf(ringIdOf(found), view) - 0.03, 0.56, label("last pointer", `next: ${found}`, { tint: "key" }));
}

/** Says inside the ring, clear of its coloured arcs, that a query has timed out and been sent elsewhere. */
function timeoutPin({ hops, found }: Lookup, view: Facts): Pin | undefined {
  const lost = hops.findLast(
    ({ id, from, hasArrived }) => !hasArrived && hops.some((other) => other.from === from && other.id > id),
  );
  if (!lost || found !== undefined) return undefined;
  return pin(turnOf(ringIdOf(lost.to), view) - 0.03, 0.45, label("timeout", "timeout", { tone: "strong" }));
}

/** On a crowded ring, names the owner on its far side from the key, whose line would otherwise cut the word. */
function ownerPin(lookup: Lookup, view: Facts): Pin | undefined {
  const { key, found, path } = lookup;
  if (found === undefined || found === path[0] || view.nodes.length < 8) return undefined;
  if (isOutdated(lookup, view) || clockwiseDistance(key, ringIdOf(found)) < 2) return undefined;
  const turn = turnOf(ringIdOf(found), view) + 0.02;
  return pin(turn, outside(turn) - 0.08, label("owner", "owner", { tint: "key" }));
}

function oldAnswerPin(found: NodeId, view: Facts): Pin {
  const turn = turnOf(ringIdOf(found), view);
  return pin(turn, outside(turn), label("owner", "old answer", { tone: "bad" }));
}

/** Sums up a lookup that has been answered. */
function costOf({ key, path, found, isJoin }: Lookup, view: Facts): BoardFocus | undefined {
  if (found === undefined || isJoin || path.length < 3 || (view.live && view.down.length > 0)) return undefined;
  const left = distancesLeft(key, path, view);
  const halves = left.slice(1).every((distance, at) => 2 * distance <= (left[at] ?? 0));
  const text = "So a few shortcuts cross even a huge ring.";
  if (halves && view.settings.fingers) return { on: [], title: "Each hop at least halves the distance", text };
  const title = `Key ${key} took ${formatCount(path.length - 1, "hop")}`;
  return {
    on: [],
    title,
    text: view.settings.fingers ? undefined : "Without fingers, it visits every node on the way.",
  };
}

/** Whether a message is the reply that has just completed a join. Its trail would pass for a successor pointer. */
const hasJoinedBy = (message: Message, node: NodeId, { step, stateOf }: Facts): boolean =>
  message.type === "Successor" &&
  message.id === ringIdOf(node) &&
  stateOf(node).joined &&
  step?.previous.stateOf(node).joined === false;

export function picture(_: unknown, view: Facts): Board<Message> {
  const rings = successorCycles(view.states);
  const answers = disagreeing(rings, view);
  const latest = latestLookup(view);
  // Once a node has joined, its hops would only hide the pointers.
  const lookup = answers.length > 0 || (latest?.isJoin && latest.found !== undefined) ? undefined : latest;
  const hasLookup = view.whole.steps.some((step) => step.request?.type === "lookup");
  const hasKey = (hasLookup || view.whole.steps.length === 0) && view.settings.lookups > 0;
  const key = Number(view.settings.key);
  const search = lookup?.isJoin ? undefined : lookup;
  const asker = search?.asker ?? nextAsker(view);
  const deadEnd = deadEndOf(lookup, view);
  const bands = bandsOf(hasKey ? key : undefined, rings, view);
  const owners = bands.flatMap((band) => (band.hasKey ? band.id : []));
  const marks = [
    bandsPin(
      bands,
      hasKey ? turnOf(key, view) : undefined,
      owners.length > 0 ? `Key ${key} lies on the arc of ${joinList(owners)}.` : "",
    ),
    ...view.nodes.map((node) => nodePin(node, lookup, rings, view)),
    search?.found !== undefined && isOutdated(search, view) && oldAnswerPin(search.found, view),
    ...view.nodes.flatMap((node) => [...loopOf(node, rings, view), listPin(node, node === asker, view)]),
    nearFingersPin(view),
    search && successorName(search, view),
    search && deadEnd === undefined && timeoutPin(search, view),
    search && ownerPin(search, view),
    deadEnd !== undefined && deadEndPin(deadEnd, view),
    ...answers.map((node, at) => answerPin(node, at === 0, rings, view)),
    hasKey && keyPin(key, turnOf(key, view)),
    asker !== undefined && !view.live && listenerPin({ asker, key, found: search?.found }, view),
  ];
  const focus = lookup && costOf(lookup, view);
  const circle = ring("ring", marks, { track: true, reach: view.live ? 1.2 : 1.42, width: 560, height: 500 });
  const isLongWay = view.settings.fingers && view.nodes.length >= 8 && view.whole.down.length === 0;
  const swing = swingOf(view);
  const bars = hasLookup && isLongWay && !view.live && distanceBars(key, search?.path ?? [], view);
  return board(column([row([circle, bars], { gap: "tight" }), callout(focus)], { gap: "tight" }), {
    grips: keys.map((value) => ({
      setting: "key",
      value: `${value}`,
      text: `key ${value}`,
      on: "ring",
      at: placeOnRing(turnOf(value, view), outside(turnOf(value, view))),
    })),
    description: [
      ...rings.map((one) => `Successor pointers form a ring of ${joinList(one)}.`),
      ...(rings.length === 0 ? ["The successor pointers form no ring."] : []),
      ...(lookup ? [`The lookup for ${lookup.key} has visited ${joinList(lookup.path)}.`] : []),
    ].join(" "),
    arrows: [
      ...successorArrows(rings, view),
      ...(deadEnd === undefined ? missingArrows(view) : []),
      ...spareArrows(lookup, view),
      swing && {
        id: "news",
        from: swing.old,
        to: swing.from,
        text: `${view.stateOf(swing.from).successors[0]} precedes me`,
      },
      ...fingerArrows(lookup, view),
      ...(lookup ? hopArrows(lookup, view) : []),
    ],
    message: (message, _from, to) => ({
      quiet: (message.type !== "FindSuccessor" && message.type !== "Successor") || view.down.includes(to),
      hidden: (!view.live && hasJoinedBy(message, to, view)) || (swing !== undefined && message.type === "Notify"),
    }),
  });
}
