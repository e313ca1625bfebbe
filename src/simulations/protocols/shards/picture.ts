// A picture for each mode.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type BoardMessage,
  type CellState,
  draw,
  formatCount,
  joinList,
  type MarkList,
  type NodeId,
  type Pin,
  type Stroke,
  sum,
  type View,
} from "../lab-kit";
import {
  clockwise,
  duration,
  fanOuts,
  hashOf,
  hashRange,
  ownerOf,
  positionOf,
  reassignedKeys,
  repliesTo,
  sampleSize,
  slowCount,
  slowMs,
} from "./hashing";
import {
  allKeys,
  capacity,
  firstCount,
  grownCount,
  hotKey,
  type Keys,
  type Message,
  room,
  serverName,
  servers,
  type ShardTypes,
  usualRate,
} from "./state";

type ShardView = View<ShardTypes>;
type Items = MarkList<Pin | Stroke>;

const frame = { x: [0, 500], y: [0, 310], width: 520, height: 310 } as const;
/** The tints of the first two servers, for pictures in which colour does not stand for a server. */
const blue = "S0";
const orange = "S1";
const heading = (id: string, [x, y]: readonly [number, number], text: string, detail = ""): Pin =>
  draw.pin(x, y, draw.label(id, text, { detail, align: x < 10 ? "start" : "middle", width: 2 }));

// Draws where the keys are: stacked inside their servers, or as dots on a hash ring.

const { cell, label, pin, ring, server, stroke } = draw;

/** Returns the server at which a key is drawn. A key that is being moved is still drawn at its sender. */
const holderOf = (key: string, { stateOf, inFlight }: ShardView): NodeId | undefined =>
  servers.find((node) => stateOf(node).keys.includes(key)) ??
  inFlight.find(({ message }) => message.type === "Move" && message.keys.includes(key))?.from;
const keysAt = (node: NodeId, view: ShardView): Keys => allKeys.filter((key) => holderOf(key, view) === node);

/** Returns the key that the router's latest request looked up, if any. */
function soughtKey({ steps }: ShardView): string | undefined {
  const request = steps.findLast((step) => step.request)?.request;
  return request?.type === "find" ? request.key : undefined;
}

function lookupArrows(view: ShardView): readonly BoardArrow[] {
  const key = soughtKey(view);
  if (key === undefined || view.live || view.settings.mode === "ring") return [];
  const owner = ownerOf(key, view.stateOf("Router").count, view.settings.mode);
  return [{ id: "lookup", from: "Router", to: `${owner} shelf`, tint: owner, weight: "thick" }];
}

/** Colours each key by its shard or, to show how many keys move, by the server that it started on. */
function shelfOf(node: NodeId, x: number, width: number, view: ShardView): Items {
  const { mode } = view.settings;
  const isSplit = mode === "split";
  const sought = soughtKey(view);
  const hasGrown = servers.some((one) => view.stateOf(one).count > firstCount(mode));
  const stored = keysAt(node, view);
  const arriving = view.inFlight.flatMap(({ to, message }) =>
    to === node && message.type === "Store" ? message.keys : [],
  );
  const shown = allKeys.filter((key) => stored.includes(key) || (arriving.includes(key) && !holderOf(key, view)));
  const top = isSplit ? 140 : 126;
  const half = (width - 10) / 2;
  const rise = isSplit ? 24.5 : Math.min(34, 140 / Math.ceil(shown.length / 2));
  const staying = !isSplit && hasGrown ? allKeys.filter((key) => !reassignedKeys(mode).includes(key)) : [];
  const chips = shown.map((key, n) => {
    const tint = hasGrown || !isSplit ? ownerOf(key, 4, mode) : undefined;
    const isQuiet = !tint || (sought ? key !== sought : staying.includes(key));
    const overflows = n >= room && !tint;
    const state: CellState = !stored.includes(key) ? "pending" : overflows ? "wrong" : isQuiet ? "context" : "final";
    const y = 268 - (Math.floor(n / 2) + 1) * rise - (n >= room ? 8 : 0);
    return draw.box(
      x + 4 + (n % 2) * (half + 2),
      y,
      half,
      rise - 3,
      cell(key, { text: key, short: key.slice(0, 1), tint, state }),
    );
  });
  const isUsed = servers.indexOf(node) < view.stateOf("Router").count;
  const name = cell(node, { text: serverName(node), tint: node, state: isUsed ? "context" : "unused", faint: !isUsed });
  const shelf = cell(`${node} shelf`, { state: isUsed ? "empty" : "unused" });
  return [draw.box(x, top, width, 271 - top, shelf), draw.box(x, 276, width, 32, name), ...chips];
}

function shelfPicture(view: ShardView): Items {
  const { mode } = view.settings;
  const { count } = view.stateOf("Router");
  const shown = servers.slice(0, grownCount(mode));
  const pitch = 506 / shown.length;
  const example = soughtKey(view) ?? (mode === "modulo" ? hotKey : undefined);
  const detail = example && `${example}: ${hashOf(example)} mod ${count} = ${hashOf(example) % count}`;
  const rule = cell("rule", {
    text: count === 1 ? "always Server 0" : `hash(key) mod ${count}`,
    detail,
    state: "context",
  });
  const isScored = mode === "modulo" && view.rules.rebalance && view.stateOf("S0").count > 4;
  return [
    draw.box(mode === "split" ? 150 : 30, 0, 200, 88, server("Router", { holds: rule, nameAt: "above" })),
    ...shown.flatMap((node, at) => shelfOf(node, at * pitch, pitch - 6, view)),
    isScored &&
      heading(
        "score",
        [375, 44],
        `${reassignedKeys(mode).length} of ${allKeys.length} keys move`,
        "coloured by old server",
      ),
  ];
}

const onRing = (position: number, radius: number): readonly [number, number] => [position / hashRange, radius];

/** Draws the walk from a key's hash to the next server clockwise. */
function walkFrom(key: string, count: number): Items {
  const from = hashOf(key);
  const to = from + clockwise(from, positionOf(ownerOf(key, count, "ring")));
  return [
    stroke("walk", [onRing(from, 1.11), onRing(to - 5, 1.11)], { style: "strong", smooth: true, arrow: true }),
    pin(...onRing(from - 16, 1.2), label("sought", key, { tone: "strong" })),
  ];
}

/** Draws the ring, and beside it the number of keys that each server holds. */
function ringPicture(view: ShardView): Items {
  const { count } = view.stateOf("Router");
  const members = servers.slice(0, count).map((tint) => ({ tint, keys: keysAt(tint, view) }));
  const isPlaced = members.some(({ keys }) => keys.length > 0);
  const arcs = members.flatMap(({ tint }): Items => {
    const end = positionOf(tint);
    const length = Math.min(...members.map((other) => clockwise(positionOf(other.tint), end) || hashRange));
    const name = cell(tint, { text: `${servers.indexOf(tint)}`, tint, shape: "disc", width: 0.8 });
    return [
      isPlaced && stroke(`${tint} arc`, [onRing(end - length, 1), onRing(end, 1)], { tint, smooth: true }),
      stroke(`${tint} mark`, [onRing(end, 0.8), onRing(end, 1.09)], { tint, style: "thick" }),
      pin(...onRing(end, 0.73), name),
    ];
  });
  const dots = allKeys.map((key) =>
    pin(...onRing(hashOf(key), 1), cell(key, { shape: "disc", size: "tiny", width: 0.55, tint: holderOf(key, view) })),
  );
  const tallies = members.flatMap(({ tint, keys }, at) => [
    pin(346, 62 + at * 28, label(`${tint} name`, `${at}`, { tint })),
    ...keys.map((key, n) =>
      draw.box(360 + n * 19, 54 + at * 28, 16, 16, cell(`${tint} ${key}`, { shape: "disc", tint })),
    ),
  ]);
  const sought = soughtKey(view);
  const moved = view.stateOf("S4").keys.length;
  const circle = ring("circle", [...arcs, ...dots, ...(sought ? walkFrom(sought, count) : [])], {
    track: true,
    reach: 1.12,
  });
  return [
    draw.box(0, 0, 310, 310, circle),
    heading("Router", [155, 155], "Hash ring", `0 to ${hashRange - 1}`),
    heading("held", [410, 28], "Keys per server"),
    ...tallies,
    moved > 0 &&
      heading(
        "score",
        [405, 250],
        `${moved} of ${allKeys.length} moved`,
        `${reassignedKeys("modulo").length} with modulo`,
      ),
  ];
}

// Draws what the requests experience: each server's load against its capacity, or the latencies of a fan-out.

const heightOf = (rate: number): number => rate * 1.25;
const levelOf = (rate: number): number => 256 - heightOf(rate);

/** Draws each server's load as a stack with one block for each key. */
function loadPicture({ stateOf, inFlight }: ShardView): Items {
  const stacks = servers.flatMap((node, at): Items => {
    const [arriving] = inFlight.flatMap(({ to, message }) =>
      to === node && message.type === "Traffic" ? message : [],
    );
    const { queued } = stateOf(node);
    const { load } = arriving ?? stateOf(node);
    const x = 2 + at * 101;
    const rates = load.map(({ rate }) => rate);
    const blocks = load.map(({ key, rate }, n) => {
      const look = rate > usualRate ? { text: key, detail: `${rate}`, tint: orange } : { tint: blue };
      return draw.box(x, levelOf(sum(rates.slice(0, n + 1))), 92, heightOf(rate) - 2, cell(`${node} ${key}`, look));
    });
    const isUsed = at < stateOf("Router").count;
    const detail = queued > 0 ? `${queued / capacity} s wait` : stateOf(node).load.length > 0 ? "no wait" : "";
    const state = !isUsed ? "unused" : queued > 0 ? "wrong" : "context";
    return [
      ...blocks,
      load.length > 0 && heading(`${node} total`, [x + 46, levelOf(sum(rates)) - 12], `${sum(rates)}`),
      draw.box(x, 262, 92, 46, cell(node, { text: serverName(node), detail, state, faint: !isUsed })),
    ];
  });
  const limit = [0, 500].map((x) => [x, levelOf(capacity)] as const);
  return [
    stroke("capacity", limit, { style: "wrong" }),
    heading("limit", [2, levelOf(capacity) - 14], `Capacity: ${capacity}`),
    heading("Router", [2, 24], "Requests a second", "One block for each key"),
    ...stacks,
  ];
}

/** Draws the calls of the sample's median request, with any slow one in orange. */
function callsOf(fanOut: number, middle: number): Items {
  const typical = repliesTo(fanOut).toSorted((a, b) => slowCount(a) - slowCount(b))[sampleSize / 2] ?? [];
  const columns = Math.min(fanOut, 25);
  const pitch = Math.min(140 / columns, 13);
  return typical.flatMap((ms, n): Items => {
    const x = middle + pitch * ((n % columns) - (columns - 1) / 2);
    const y = 84 + Math.floor(n / columns) * pitch;
    const isSlow = ms === slowMs;
    const tint = isSlow ? orange : blue;
    const size = isSlow ? 11 : pitch * 0.8;
    const style = isSlow ? "thick" : "thin";
    return [
      (n < columns || ms === slowMs) &&
        stroke(
          `${fanOut} call ${n}`,
          [
            [middle, 30],
            [x, y],
          ],
          { tint, style },
        ),
      draw.box(x - size / 2, y - size / 2, size, size, cell(`${fanOut} leaf ${n}`, { tint })),
    ];
  });
}

/** Draws a panel for each fan-out that has been tried: one request above a square for each request of the sample. */
function tailPicture({ stateOf, steps }: ShardView): Items {
  const tried = steps.flatMap(({ request }) => (request?.type === "fan out" ? request.fanOut : []));
  return fanOuts.flatMap((fanOut, at): Items => {
    const left = 8 + at * 172;
    const middle = 78 + at * 172;
    const short = formatCount(fanOut, "server");
    const requests = [{ type: "fan out", fanOut }];
    const click = { label: `Ask ${short}`, node: "Router", requests };
    const title = draw.box(
      left,
      0,
      140,
      28,
      cell(`title ${fanOut}`, { text: click.label, short, state: "context", click }),
    );
    if (!tried.includes(fanOut)) return [title];
    const { latencies = [] } = stateOf("Router").samples.find((one) => one.fanOut === fanOut) ?? {};
    const sorted = latencies.toSorted((a, b) => b - a);
    const squares = Array.from({ length: sampleSize }, (_, n) => {
      const state = sorted[n] === slowMs ? "final" : sorted[n] ? "context" : "empty";
      const square = cell(`${fanOut} request ${n}`, { tint: state === "final" ? orange : blue, state });
      return draw.box(left + (n % 10) * 14, 246 - Math.floor(n / 10) * 14, 12.5, 12.5, square);
    });
    const slow = `${slowCount(sorted)}% slow`;
    const median = `median ${duration(sorted[sampleSize / 2] ?? 0)}`;
    const score = sorted.length > 0 && heading(`score ${fanOut}`, [middle, 286], slow, median);
    return [title, ...callsOf(fanOut, middle), ...squares, score];
  });
}

const drawings = { split: shelfPicture, modulo: shelfPicture, ring: ringPicture, hot: loadPicture, tail: tailPicture };

function describe({ stateOf, settings: { mode } }: ShardView): string {
  const { count, samples } = stateOf("Router");
  const slow = samples.map(({ fanOut, latencies }) => `${slowCount(latencies)}% at a fan-out of ${fanOut}`);
  if (mode === "tail") return slow.length > 0 ? `Slow requests: ${joinList(slow)}.` : "No request has been sampled.";
  const facts = servers.slice(0, count).map((node) => {
    const { keys, queued } = stateOf(node);
    return `${mode === "hot" ? queued : keys.length} at ${serverName(node)}`;
  });
  return `${mode === "hot" ? "Queued requests" : "Keys"}: ${joinList(facts)}.`;
}

const hasShelves = ({ settings: { mode } }: ShardView): boolean => drawings[mode] === shelfPicture;

/** Only free play draws messages, and only the two that race: a lookup, and the move of the example's key. */
function lookOf(message: Message, to: NodeId, view: ShardView): BoardMessage {
  if (!view.live || !hasShelves(view)) return { hidden: true };
  if (message.type === "Get") return { to: `${to} shelf` };
  return message.type === "Move" && message.keys.includes(hotKey)
    ? { from: hotKey, to: `${to} shelf`, route: "straight" }
    : { hidden: true };
}

function missedLookup(view: ShardView): BoardFocus | undefined {
  const { message, node = "" } = view.step ?? {};
  return view.live && hasShelves(view) && message?.type === "Get" && !view.stateOf(node).lookup?.isFound
    ? { on: [`${node} shelf`], title: `${message.key} is not here` }
    : undefined;
}

export function picture(_: unknown, view: ShardView): Board<Message> {
  const { mode } = view.settings;
  const drawn = mode === "ring" ? view.stateOf("Router").count : grownCount(mode);
  return draw.board(draw.plot(mode, drawings[mode](view), frame), {
    description: describe(view),
    omits: mode === "tail" ? view.nodes : servers.slice(drawn),
    arrows: lookupArrows(view),
    message: (message, _from, to) => lookOf(message, to, view),
    focus: missedLookup(view),
  });
}
