// Up to three replicas are the columns of a table, and a few more are cards on a ring. Many are cells on a world map,
// with numbered arrows that trace how the newest value reached the replica that got it last.
import {
  type Board,
  type BoardArrow,
  type BoardClick,
  type BoardFocus,
  type CellMark,
  draw,
  type Envelope,
  formatCount,
  type GridMark,
  type GridRow,
  type Mark,
  type NodeId,
  type Pin,
  type Step,
  type View,
} from "../lab-kit";
import { customerRow } from "./customers";
import {
  type AntiEntropyTypes,
  type Config,
  type Entry,
  formatEntries,
  hostRegions,
  isNewerEntry,
  keyName,
  linksOf,
  type Message,
  peersOf,
  precedenceOf,
  regionOf,
  type Replica,
  tiesIn,
  valueName,
} from "./state";

const { board, callout, cell, column, label, pin, plot, ring, row, server, space, stroke } = draw;

const isShortChain = ({ nodes, settings }: Config): boolean => settings.topology === "line" && nodes.length <= 10;

/** Draws the first half of the replicas up the left side, and the rest down the right. */
function chain(key: string, { nodes, stateOf }: View<AntiEntropyTypes>): Mark {
  const rows = Math.ceil(nodes.length / 2);
  const pins = nodes.flatMap((node, at) => {
    const entry = stateOf(node).entries[key];
    const isLeft = at < rows;
    const y = isLeft ? rows - 1 - at : at - rows;
    const value = cell(
      node,
      entry ? { text: valueName(entry.value), tint: entry.value } : { text: "no value", state: "empty" },
    );
    const isWriter = entry?.by === node;
    const name = label(`${node} name`, isWriter ? `${node} wrote it` : node, {
      short: node,
      tone: isWriter ? "strong" : undefined,
      align: isLeft ? "end" : "start",
    });
    return [
      pin(isLeft ? [0.26, 0.44] : [0.56, 0.74], [y + 0.2, y + 0.8], value),
      pin(isLeft ? 0.24 : 0.76, y + 0.5, name),
    ];
  });
  return plot("chain", pins, { y: [0, rows], height: 320 });
}

type GossipView = View<AntiEntropyTypes>;

function versionCell(node: NodeId, key: string, view: GossipView): CellMark {
  const id = `${node} ${key}`;
  const size = "large";
  const entry = view.stateOf(node).entries[key];
  const offered = Object.values(view.states)
    .flatMap(({ session }) => (session?.peer === node ? (session.named[key] ?? []) : []))
    .find((listed) => isNewerEntry(listed, entry, view));
  if (entry)
    return draw.cell(id, {
      size,
      text: valueName(entry.value),
      detail: `version ${entry.count}`,
      tint: entry.value,
    });
  return offered
    ? draw.cell(id, {
        size,
        text: "missing",
        detail: `needs version ${offered.count}`,
        tint: offered.value,
        state: "pending",
      })
    : draw.cell(id, { size, text: "no value", state: "empty" });
}

function roleOf(node: NodeId, { stateOf, down, connected }: GossipView): string {
  const { session, entries } = stateOf(node);
  const own = Object.values(entries).find(({ by }) => by === node);
  if (down.includes(node)) return "crashed";
  if (!session) return own ? `wrote ${valueName(own.value)}` : "replica";
  return connected(node, session.peer) ? `asks ${session.peer}` : session.guarded ? "waits up to 10 s" : "waits";
}

const STOMPED_SHOWN = 3;

const hasWonTie = (node: NodeId, { steps }: GossipView): boolean =>
  tiesIn(steps).some(({ winner }) => winner.by === node);

const precedenceRow = (view: GossipView): GridRow => ({
  head: draw.label("precedence", view.live ? "Tie-break" : "Precedence ID", {
    short: "ID",
    tone: "strong",
    detail: view.live ? "higher wins" : undefined,
  }),
  cells: view.nodes.map((node) =>
    draw.cell(`${node} precedence`, {
      size: "small",
      text: `${precedenceOf(node, view)}${view.resting && hasWonTie(node, view) ? ", wins" : ""}`,
      state: view.resting && !view.rules.alike ? "discarded" : view.live ? "context" : "selected",
    }),
  ),
});

/** The latest values that each replica has lost in a tie, struck out. */
function stompedRows(view: GossipView): readonly GridRow[] {
  const ties = tiesIn(view.steps);
  const lost = view.nodes.map((node) => ties.filter((tie) => tie.node === node).map((tie) => tie.lost.value));
  const count = view.live ? 1 : Math.min(tiesIn(view.whole.steps).length, STOMPED_SHOWN);
  return Array.from({ length: count }, (_, at) => ({
    head: draw.label(`stomped ${at}`, at === 0 ? "Stomped" : "", {
      short: at === 0 ? "Lost" : "",
      tone: "strong",
      detail: view.live ? "lost in a tie" : undefined,
    }),
    cells: view.nodes.map((node, column) => {
      const value = lost[column]?.slice(-count)[at];
      const look = value ? { text: valueName(value), tint: value } : {};
      return draw.cell(`${node} stomped ${at}`, { ...look, size: "small", state: value ? "discarded" : "unused" });
    }),
  }));
}

/** Returns the value that a step has replaced with an earlier version, if it has. */
function erasedIn({ node = "", before, states }: Step<AntiEntropyTypes>): Entry | undefined {
  const lost = before[node]?.entries["x"];
  return lost && (states[node]?.entries["x"]?.count ?? Infinity) < lost.count ? lost : undefined;
}

/** The latest value that each replica has lost to an earlier version, struck out. */
const erasedRow = ({ nodes, steps }: GossipView): GridRow => ({
  head: draw.label("erased", "Erased", { tone: "strong" }),
  cells: nodes.map((node) => {
    const lost = steps.flatMap((step) => (step.node === node && erasedIn(step)) || []).at(-1);
    const look = lost && { text: valueName(lost.value), detail: `version ${lost.count}`, tint: lost.value };
    return draw.cell(`${node} erased`, { ...look, state: lost ? "discarded" : "unused" });
  }),
});

/** In a turn, each replica has a button to write and one to call each peer, in rows of their own. */
function buttonRows(view: GossipView): readonly GridRow[] {
  const clicksAt = (node: NodeId): readonly BoardClick[] => [
    { label: `Write to ${node}`, prompt: "Write", node, requests: [{ type: "write" }] },
    ...peersOf(node, view).map((peer) => ({
      label: `Call ${peer} from ${node}`,
      prompt: `Call ${peer}`,
      node,
      requests: [{ type: "meet", peer }],
    })),
  ];
  const count = Math.max(...view.nodes.map((node) => clicksAt(node).length));
  return Array.from({ length: count }, (_, at) => ({
    cells: view.nodes.map((node) =>
      draw.cell(`${node} button ${at}`, { size: "small", width: 2.2, state: "unused", click: clicksAt(node)[at] }),
    ),
  }));
}

function versionTable(keys: readonly string[], view: GossipView): GridMark {
  const values = keys.map((key) => ({
    head: draw.label(`key ${key}`, view.settings.own ? keyName(key) : `Key ${key}`, { tone: "strong" }),
    cells: view.nodes.map((node) => versionCell(node, key, view)),
  }));
  const breaksTies = view.rules.alike && (view.live || tiesIn(view.whole.steps).length > 0);
  const hasTies = !view.settings.own && (breaksTies || view.switched === "alike");
  const rows = hasTies ? [precedenceRow(view), ...values, ...stompedRows(view)] : values;
  const hasErasures = !view.live && (view.switched === "later" || view.whole.steps.some(erasedIn));
  // In a turn, the buttons take the customers' room, or the values would be too small to show their versions.
  const customers = view.settings.own || view.live ? [] : [customerRow("x", view)];
  return draw.grid(
    [...rows, ...(hasErasures ? [erasedRow(view)] : []), ...customers, ...(view.live ? buttonRows(view) : [])],
    {
      heads: view.nodes.map((node) => draw.server(node, { role: roleOf(node, view) })),
    },
  );
}

/** The continents in degrees east and south, simplified from Natural Earth (public domain). */
const outlines = [
  `144,14 153,26 150,38 144,39 137,36 138,34 138,33 136,35 132,32 115,34 114,22 132,11 137,12 136,14 140,18 142,10
  144,13`,
  `170,-69 170,-60 164,-60 163,-56 157,-51 157,-58 164,-62 156,-62 154,-60 155,-59 142,-59 135,-54 142,-53 135,-44
  128,-40 129,-35 126,-34 126,-40 121,-39 122,-40 122,-41 118,-38 122,-37 119,-35 122,-28 116,-23 106,-20 110,-14
  105,-8 100,-14 99,-10 104,-1 98,-8 97,-17 94,-16 92,-23 80,-16 78,-8 72,-22 66,-26 58,-26 48,-30 52,-24 56,-26
  60,-22 56,-17 44,-12 35,-30 34,-28 32,-28 42,-12 51,-10 39,4 41,14 26,34 18,34 12,16 14,10 8,-5 -9,-5 -18,-14
  -14,-26 -6,-36 10,-38 11,-34 19,-30 20,-32 21,-32 34,-31 36,-36 28,-36 26,-40 42,-42 36,-45 39,-48 34,-44 30,-46
  28,-42 29,-41 23,-40 23,-36 12,-46 18,-40 16,-38 9,-44 3,-43 -2,-36 -9,-37 -10,-43 -2,-44 -1,-46 -4,-48 9,-54
  8,-57 10,-58 11,-54 20,-54 24,-59 29,-60 22,-60 24,-66 17,-62 19,-60 16,-56 13,-56 10,-60 6,-58 5,-62 19,-70
  28,-71 40,-68 34,-67 37,-64 44,-66 44,-68 46,-66 60,-70 68,-68 66,-71 70,-72 72,-72 72,-66 75,-68 73,-72 76,-72
  150,-72 170,-70`,
  `-90,-70 -88,-67 -82,-70 -82,-67 -92,-63 -94,-59 -92,-57 -82,-55 -80,-51 -80,-54 -76,-56 -78,-62 -74,-62 -68,-58
  -64,-60 -56,-52 -71,-47 -65,-49 -64,-46 -60,-46 -67,-45 -76,-38 -76,-36 -82,-32 -80,-25 -84,-30 -96,-28 -98,-22
  -96,-19 -87,-22 -89,-16 -83,-15 -84,-12 -82,-9 -77,-8 -72,-12 -72,-9 -69,-12 -62,-10 -53,-6 -50,0 -34,8 -41,22
  -46,24 -54,34 -58,34 -58,38 -65,41 -64,42 -68,51 -75,51 -76,48 -70,22 -82,6 -77,-4 -78,-8 -83,-8 -88,-13
  -104,-18 -115,-32 -110,-24 -112,-24 -124,-40 -123,-49 -140,-61 -140,-54 -140,-72 -136,-69 -128,-70 -114,-68
  -94,-68 -95,-72 -92,-70`,
];
const land = outlines.map((outline, at) => {
  const points = outline.split(/\s+/).map((point) => {
    const [x = 0, y = 0] = point.split(",").map(Number);
    return [x, y] as const;
  });
  return stroke(`land ${at}`, points, { style: "area" });
});

/**
 * Each region's place in degrees east and south, and the side on which its name goes. Crowded regions are a few degrees
 * from their cities, so that their replicas do not overlap.
 */
const places: Readonly<Record<string, readonly [x: number, y: number, name: "above" | "below" | "right"]>> = {
  Oregon: [-120, -48, "above"],
  California: [-118, -35, "below"],
  Canada: [-72, -53, "above"],
  Ohio: [-89, -42, "right"],
  Virginia: [-78, -31, "below"],
  "São Paulo": [-47, 23, "below"],
  Ireland: [-16, -56, "above"],
  London: [4, -55, "right"],
  Paris: [-2, -42, "below"],
  Frankfurt: [18, -44, "right"],
  Mumbai: [73, -19, "below"],
  Seoul: [122, -41, "above"],
  Tokyo: [142, -35, "below"],
  Singapore: [104, -1, "below"],
  Sydney: [150, 34, "below"],
};

/** The width and height of a replica, in degrees. */
const REPLICA_SIZE = { x: 8, y: 5 };

function regionPins(region: string, key: string, { nodes, stateOf }: GossipView): readonly Pin[] {
  const replicas = nodes.filter((node) => regionOf(node) === region);
  const [x, y, side] = places[region] ?? [0, 0, "below"];
  // The first replica stands on the other two.
  const cells = replicas.map((node, at) => {
    const tint = stateOf(node).entries[key]?.value;
    const left = x + (at === 0 ? -0.5 : at - 2) * REPLICA_SIZE.x;
    const top = at === 0 ? y - REPLICA_SIZE.y : y;
    const mark = cell(node, { tint, state: tint ? "final" : "empty" });
    return pin([left + 0.3, left + REPLICA_SIZE.x - 0.3], [top + 0.2, top + REPLICA_SIZE.y - 0.2], mark);
  });
  if (cells.length === 0) return [];
  const id = `${region} name`;
  if (side === "right") return [...cells, pin(x + REPLICA_SIZE.x + 1, y, label(id, region, { align: "start" }))];
  return [...cells, pin(x, y + (side === "above" ? -2 : 2) * REPLICA_SIZE.y, label(id, region))];
}

function worldMap(key: string, view: GossipView): Mark {
  const regions = hostRegions.flatMap((region) => regionPins(region, key, view));
  return plot("map", [...land, ...regions], { x: [-140, 170], y: [-72, 51], height: 320 });
}

/** Plots the times at which replicas received a value, as a running count. */
function spreadCurve(
  times: readonly number[],
  tint: string | undefined,
  { nodes, now, whole }: View<AntiEntropyTypes>,
): Mark {
  const end = Math.max(Math.ceil((whole.steps.at(-1)?.at ?? 0) / 1000), 1);
  const interval = Math.ceil(end / 6);
  const xTicks = Array.from({ length: Math.floor(end / interval) + 1 }, (_, at) => ({
    at: at * interval,
    text: `${at * interval} s`,
  }));
  const points = [
    [0, 0] as const,
    ...times.flatMap((time, at) => [[time / 1000, at] as const, [time / 1000, at + 1] as const]),
    [now / 1000, times.length] as const,
  ];
  const count = label("count", `${times.length} of ${nodes.length} have the newest value`, { tint, width: 2.2 });
  return plot("spread", [stroke("holders", points, { tint }), pin(end * 0.3, nodes.length * 1.25, count)], {
    x: [0, end],
    y: [nodes.length * 1.45, 0],
    xTicks,
    yTicks: [0, nodes.length].map((at) => ({ at, text: `${at}` })),
    height: 95,
  });
}

type States = Readonly<Record<NodeId, Replica>>;

const CARDS_MAX = 6;
const HOPS_SHOWN = 5;

export const picture = (states: States, view: GossipView): Board<Message> =>
  view.nodes.length > CARDS_MAX ? mapPicture(states, view) : cardsPicture(states, view);

/** The mark of a replica's value. On the map, the replica's own mark stands for it. */
export const valueMark = (node: NodeId, key: string, nodes: readonly NodeId[]): string =>
  nodes.length > CARDS_MAX ? node : `${node} ${key}`;

const nameOf = (entry: Entry | undefined): string | undefined => entry && valueName(entry.value);

const carriedBy = (message: Message): readonly (readonly [string, Entry])[] =>
  message.type === "Push" || message.type === "Answer" ? Object.entries(message.entries) : [];

/** Returns the push that has just been ignored, because its receiver holds a later version. */
function stalePush({ step, live, stateOf }: GossipView) {
  if (live || step?.message?.type !== "Push" || !step.envelope) return undefined;
  const { from, to } = step.envelope;
  const stale = carriedBy(step.message).find(([key, { count }]) => count < (stateOf(to).entries[key]?.count ?? 0));
  return stale && { from, to, key: stale[0], entry: stale[1] };
}

function cardsPicture(states: States, view: GossipView): Board<Message> {
  const { nodes, settings } = view;
  const isDense = settings.own && nodes.length > 3;
  const written = nodes.filter((node) => view.whole.stateOf(node).written > 0);
  const keys = !settings.own ? ["x"] : isDense || view.live || written.length === 0 ? nodes : written;
  const tintOf = (entry: Entry | undefined): string | undefined => (isDense ? entry?.by : entry?.value);
  const keyCell = (node: NodeId, key: string): Mark => {
    const entry = view.stateOf(node).entries[key];
    const look = { tint: tintOf(entry), state: entry ? "final" : "empty" } as const;
    if (isDense) return cell(`${node} ${key}`, { ...look, size: "tiny", width: 1.4, text: entry && `${entry.count}` });
    return cell(`${node} ${key}`, {
      ...look,
      width: 2.7,
      text: nameOf(entry) ?? "no value",
      detail: entry && `version ${entry.count}`,
    });
  };
  const cardAt = (node: NodeId, at: number) => {
    const cells = keys.map((key) => keyCell(node, key));
    const lines = isDense ? [cells.slice(0, 3), cells.slice(3)].map((line) => row(line, { gap: "tight" })) : cells;
    const card = server(node, { nameAt: "above", holds: column(lines, { gap: "tight" }) });
    // Of six cards, the top and bottom ones move outwards to clear their neighbours.
    const radius = nodes.length === CARDS_MAX && at % 3 === 0 ? 1.25 : 1;
    return pin(at / nodes.length, radius, card);
  };
  const isTable = nodes.length <= 3;
  const replicas = isTable
    ? [space(view.live ? 1 : 1.5), versionTable(keys, view)]
    : [ring("replicas", nodes.map(cardAt), { height: 420 })];
  const cellOf = (node: NodeId, key: string): string => valueMark(node, key, nodes);
  const lost = view.step?.kind === "drop" ? view.step.envelope : undefined;
  const favourites = settings.strategy === "uniform" || isTable ? [] : favouriteArrows(view);
  const stale = isTable ? stalePush(view) : undefined;
  return board(column([...replicas, callout(exchangeOf(view))]), {
    comparisons: [
      // A red outline would make a switch's good side look faulty.
      stale &&
        !view.resting && {
          id: "versions",
          between: [cellOf(stale.from, stale.key), cellOf(stale.to, stale.key)],
          sign: "outranked",
          text: `version ${stale.entry.count} is older`,
        },
    ],
    arrows: [
      stale && {
        id: "stale push",
        from: stale.from,
        to: stale.to,
        state: "refused",
        text: `${nameOf(stale.entry)}, too late`,
        tint: tintOf(stale.entry),
      },
      ...(isTable ? [] : linkArrows(view)),
      ...favourites,
      lost && { id: "lost", from: lost.from, to: lost.to, state: "lost", text: "lost" },
    ],
    message: (message, from, to) => {
      const [first, ...others] = carriedBy(message);
      if (!first) return { quiet: settings.pause > 0, hidden: stale?.to === from };
      const [key, entry] = first;
      if (others.length > 0 || isDense) return { quiet: settings.pause > 0 };
      return {
        ...(!isTable && { from: cellOf(from, key), to: cellOf(to, key) }),
        tint: tintOf(entry),
      };
    },
    description: Object.entries(states)
      .map(([node, { entries }]) => `${node} has ${formatEntries(entries) || "no value"}.`)
      .join(" "),
  });
}

/** Explains the latest value to travel between two replicas whose sessions the user starts. */
function exchangeOf(view: GossipView): BoardFocus | undefined {
  if (view.live || view.settings.pause > 0) return undefined;
  const last = view.steps.findLast(
    ({ request, sent }) => request?.type === "write" || sent.some(({ message }) => carriedBy(message).length > 0),
  );
  const [envelope] = last?.sent ?? [];
  const [carried] = envelope ? carriedBy(envelope.message) : [];
  if (!envelope || !carried) return undefined;
  const [key, entry] = carried;
  const { from, to } = envelope;
  const held = view.stateOf(to).entries[key];
  const isOnItsWay = view.inFlight.some(({ id }) => id === envelope.id) && isNewerEntry(entry, held, view);
  if (!isOnItsWay && held?.value !== entry.value) return undefined;
  const ties = tiesIn(view.steps).filter(({ node }) => node === to);
  const tie = ties.find(({ winner }) => winner.value === entry.value);
  const rival = isOnItsWay && held?.count === entry.count ? held : tie?.lost;
  if (rival)
    return {
      on: [to],
      title: !tie
        ? "The versions tie"
        : ties.length > 1
          ? `${to} has lost ${ties.length} ties out of ${tiesIn(view.steps).length}`
          : `“${nameOf(rival)}” is stomped`,
      text: `${entry.by}'s ID, ${precedenceOf(entry.by, view)}, beats ${rival.by}'s ID, ${precedenceOf(rival.by, view)}.`,
    };
  return {
    on: [to],
    title: "Only missing values are sent",
    text: `${to} ${isOnItsWay ? "lacks" : "lacked"} “${nameOf(entry)}”, so ${from} ${isOnItsWay ? "sends" : "sent"} it.`,
  };
}

/** Draws the links of a network that is not a full mesh. */
const linkArrows = (config: Config): readonly BoardArrow[] =>
  (linksOf(config) ?? []).map(([from, to]) => ({
    id: `link ${from} ${to}`,
    from,
    to,
    headless: true,
    ...(!isShortChain(config) && { state: "context", weight: "thin" }),
    route: "straight",
  }));

/** Shows how often one replica has called each peer: the one that the user points at, or else the second. */
function favouriteArrows(view: GossipView): readonly BoardArrow[] {
  const from = view.focus ?? view.nodes[1] ?? "";
  const { called } = view.stateOf(from);
  return peersOf(from, view).flatMap((to, arm): readonly BoardArrow[] => {
    const times = called[arm] ?? 0;
    const weight = times === Math.max(...called) ? "thick" : "thin";
    return times === 0
      ? []
      : [{ id: `calls ${to}`, from, to, text: formatCount(times, "session"), tint: from, weight, route: "straight" }];
  });
}

function mapPicture(states: States, view: GossipView): Board<Message> {
  const { nodes, settings } = view;
  const writer = [view.focus ?? "", ...nodes].find((node) => states[node]?.entries[node]);
  const key = settings.own ? (writer ?? "") : "x";
  const newest = nodes
    .flatMap((node) => states[node]?.entries[key] ?? [])
    .reduce<Entry | undefined>((best, entry) => (isNewerEntry(entry, best, view) ? entry : best), undefined);
  const tint = newest?.value;
  const arrivals = view.steps.filter(
    ({ node = "", states: after, before }) =>
      newest && after[node]?.entries[key]?.value === tint && before[node]?.entries[key]?.value !== tint,
  );
  const routeTo = (node: NodeId | undefined, until: number): readonly Envelope<AntiEntropyTypes>[] => {
    const arrival = arrivals.find((step) => step.node === node && step.index < until);
    return arrival?.envelope ? [...routeTo(arrival.envelope.from, arrival.index), arrival.envelope] : [];
  };
  const last = arrivals.at(-1)?.node;
  const hops = routeTo(last, Infinity).map(({ from, to }): BoardArrow => ({
    id: `hop ${from} ${to}`,
    from,
    to,
    tint,
    route: "bow",
  }));
  const focus =
    last !== undefined && hops.length > 1 && arrivals.length < nodes.length
      ? {
          on: [last],
          title: "Whoever has the write passes it on",
          text: `This copy took ${formatCount(hops.length, "hop")}.`,
        }
      : undefined;
  const curve = spreadCurve(
    arrivals.map(({ at }) => at),
    tint,
    view,
  );
  const isChain = isShortChain(view);
  return board(column([callout(focus), isChain ? chain(key, view) : worldMap(key, view), curve], { gap: "tight" }), {
    arrows: [...linkArrows(view), ...(isChain ? [] : hops.slice(-HOPS_SHOWN))],
    message: (message) => {
      const [, entry] = carriedBy(message).find(([carried]) => carried === key) ?? [];
      return {
        hidden: !entry && settings.pause > 0,
        quiet: true,
        route: "bow",
        text: nameOf(entry),
        tint: entry?.value,
      };
    },
    description: newest
      ? `${arrivals.length} of ${nodes.length} replicas have the newest value of ${keyName(key)}, “${nameOf(newest)}”.`
      : "Nothing has been written yet.",
  });
}
