// Every version of the cart under those that it supersedes, as in the paper's Figure 3. Beside them are the replicas,
// with the versions that each holds and that its client has seen.
import {
  type Board,
  type BoardMessage,
  draw,
  type IllustrationHue,
  type NodeId,
  type Pin,
  roundedRect,
  sum,
  type View,
} from "../lab-kit";
import { cart } from "./cart-art";
import { type Descendant, includesVersion, lineageOf } from "./lineage";
import { latestQuorum } from "./quorums";
import { canvas, panel, type Parts, sheet, smallWords, WIDTH } from "./shapes";
import {
  clientAt,
  clockLabel,
  descends,
  type DynamoTypes,
  faceAt,
  hasClient,
  type Message,
  preferenceList,
  replicasOf,
  type Version,
  versionsWrittenIn,
} from "./state";

type Facts = View<DynamoTypes>;
type Placed = Descendant & { readonly row: number; readonly x: number; readonly y: number; readonly zoom: number };

const HEIGHT = 508;
const CARD = { width: 220, height: 108, pitch: 130 };
const TREE_MIDDLE = 226;
const REPLICA = { width: 126, height: 48 };

const returnedItem = ({ request, removed, items }: Descendant): string | undefined =>
  removed.find((item) => request?.type === "merge" && items.includes(item));

function statusOf(version: Descendant): readonly [text: string, hue: IllustrationHue] {
  const back = returnedItem(version);
  if (back !== undefined) return [`the ${back} is back`, "red"];
  switch (version.fate) {
    case "current":
      return ["", "blue"];
    case "conflicting":
      return [`ahead on ${version.aheadOn.join(", ")}`, "orange"];
    case "outdated":
      return [`still at ${version.holders.join(", ")}`, "grey"];
    case "superseded":
      return ["superseded", "grey"];
    case "discarded":
      return ["discarded", "red"];
  }
}

/** The counter that the write incremented is filled in. */
function clockParts({ clock, writer }: Descendant, hue: IllustrationHue, replicas: readonly NodeId[]): Parts {
  const pitch = (CARD.height - 12) / replicas.length;
  return replicas.flatMap((id, at): Parts => {
    const count = clock[id] ?? 0;
    const isSolid = id === writer && hue !== "grey";
    const fill = isSolid ? { hue } : ({ hue: "grey", share: count > 0 ? 0.24 : 0.08 } as const);
    const ink = count > 0 ? "ink" : "muted";
    const words = { x: 189, y: 6 + (at + 0.5) * pitch, size: 18, light: count === 0 };
    return [
      { key: `${id} box`, d: roundedRect(165, 7.5 + at * pitch, 48, pitch - 3, 8), ...fill },
      { key: id, text: `${id}:${count}`, ...words, hue: isSolid ? "paper" : ink },
    ];
  });
}

function versionSheet(version: Placed, replicas: readonly NodeId[]): Pin {
  const { name, writer, request, items, removed, fate, zoom } = version;
  const [status, hue] = statusOf(version);
  const deed = request && "item" in request ? `${request.type}s the ${request.item}` : "merges both";
  const look = { x: 82, y: 64, room: 148, scaleMax: 0.82, missing: removed, opacity: fate === "discarded" ? 0.4 : 1 };
  const tag = { x: CARD.width / 2 - 14, y: CARD.height };
  const half = status.length * 5 + 6;
  return sheet(
    name,
    [version.x - (CARD.width * zoom) / 2, version.y, CARD.width, CARD.height + 9],
    [
      ...panel("card", roundedRect(0, 0, CARD.width, CARD.height, 10), hue, hue === "blue" ? 0 : 0.05),
      { key: "name", text: name, x: 8, y: 17, size: 17, align: "start" },
      { key: "face", face: faceAt(writer), x: 43, y: 17, size: 22 },
      {
        key: "deed",
        text: deed.replace("removes the", "removes"),
        short: "",
        x: 57,
        y: 17,
        ...smallWords,
        align: "start",
      },
      ...cart("cart", items, look),
      ...clockParts(version, hue, replicas),
      status !== "" && { key: "tag", d: roundedRect(-half, -9, 2 * half, 18, 9), ...tag, hue: "paper" },
      { key: "status", text: status, ...tag, ...(hue === "grey" ? smallWords : { size: 15, hue }) },
    ],
    `${name}, at ${clockLabel(version)}: ${clientAt(writer)} ${deed}, leaving ${items.join(", ") || "nothing"}${status && `; ${status}`}.`,
    zoom,
  );
}

function arrowPath(parent: Placed, child: Placed): string {
  const side = Math.sign(child.x - parent.x);
  const half = CARD.width / 2;
  const head = "m-5-6l5 6 5-6";
  if (side === 0)
    return `M${parent.x + 79 * parent.zoom} ${parent.y + CARD.height * parent.zoom}V${child.y - 3}${head}`;
  if (parent.x === TREE_MIDDLE)
    return `M${parent.x + side * half} ${parent.y + 60}q${side * 56} 0 ${side * 56} 56V${child.y - 3}${head}`;
  const x = parent.x - side * 84;
  const y = child.y + 50;
  return `M${x} ${parent.y + CARD.height}Q${x} ${y} ${child.x - side * (half + 3)} ${y}m${-side * 6}-5l${side * 6} 5 ${-side * 6} 5`;
}

function namesOf(versions: readonly Version[], { steps }: Facts): string {
  const names = versionsWrittenIn(steps).flatMap((one) => (includesVersion(versions, one) ? [one.name] : []));
  return names.length > 2 ? `${names.length} carts` : names.join(", ");
}

const isShown = (node: NodeId, view: Facts): boolean =>
  replicasOf(view).includes(node) || view.whole.steps.some(({ sent }) => sent.some(({ to }) => to === node));

/** Messages name their versions as the tree does. A story leaves out the questions of a read that is already over. */
function journeyOf(message: Message, from: NodeId, to: NodeId, id: number, view: Facts): BoardMessage {
  const route = "side";
  if (view.live) return { route };
  if (message.type === "Store") {
    const text = `store ${namesOf([message.version], view)}`;
    const order = [...columnOf(view).keys()].filter((node) => isShown(node, view));
    // A fork of the tree leaves no room at the side, so a write to the node above goes straight up.
    return order.indexOf(from) - order.indexOf(to) === 1
      ? { text, route: "straight", from: `${from} edge`, to: `${to} edge` }
      : { text, route };
  }
  if (message.type === "Versions") return { route, text: `I have ${namesOf(message.versions, view) || "none"}` };
  const { nth, operation } = view.stateOf(from);
  const isOver = message.type === "Ask" && (nth !== message.nth || operation?.done !== false);
  return { route, hidden: isOver && view.inFlight.some((one) => one.id === id) };
}

function replicaSheets(node: NodeId, y: number, view: Facts): readonly Pin[] {
  const { versions, hints, seen, operation } = view.stateOf(node);
  const held = namesOf([...versions, ...hints.map(({ version }) => version)], view);
  const { width, height } = REPLICA;
  const server = sheet(
    node,
    [WIDTH - width, y, width, height],
    [
      ...panel("card", roundedRect(0, 0, width, height, 10), "grey", 0.14),
      { key: "name", text: node, x: 18, y: height / 2, size: 21 },
      { key: "verb", text: "keeps", short: "", x: 76, y: 13, ...smallWords },
      { key: "held", text: held || "nothing", x: 76, y: 33, size: 17, hue: versions.length > 1 ? "orange" : "blue" },
    ],
    `${node} keeps ${held || "nothing"}.`,
  );
  const edge = sheet(`${node} edge`, [WIDTH - 26, y, 12, height], [], "");
  if (!hasClient(node, view)) return [server, edge];
  const read = latestQuorum(view, "read");
  const [missed] = read?.coordinator === node ? read.missed : [];
  const known = seen.length > 0 ? `has ${namesOf(seen, view)}` : "no cart";
  const text = operation?.done === false ? "waits" : known;
  const words = { x: 42, align: "start" } as const;
  const client = sheet(
    read?.coordinator === node ? "reader" : `client ${node}`,
    [WIDTH - width, y + height + 4, width, 44],
    [
      { key: "face", face: faceAt(node), mood: missed ? "shocked" : "calm", x: 19, y: 22, size: 36 },
      { key: "name", text: clientAt(node), ...words, y: 10, size: 15 },
      {
        key: "seen",
        ...words,
        y: 34,
        ...(missed
          ? { text: `No ${missed}!`, short: `${missed}?`, size: 15, hue: "red" }
          : { text, short: text.replace("has ", ""), ...smallWords }),
      },
    ],
    `${clientAt(node)} ${text}.`,
  );
  return [server, edge, client];
}

/**
 * Returns the top of each node's card. Stand-ins have their places between the replicas, so that no card moves when one
 * of them appears.
 */
function columnOf(view: Facts): ReadonlyMap<NodeId, number> {
  const replicas = replicasOf(view);
  const standIns = preferenceList(view).slice(replicas.length);
  const gaps = replicas.length - 1;
  const order = replicas.flatMap((replica, at) => [replica, ...standIns.filter((_, nth) => nth % gaps === at)]);
  // A replica has room for its client below it.
  const heights = order.map((node) => REPLICA.height * (replicas.includes(node) ? 2 : 1));
  const spacing = (HEIGHT - 12 - sum(heights)) / (order.length - 1);
  return new Map(order.map((node, at) => [node, 4 + sum(heights.slice(0, at)) + at * spacing]));
}

export function treePicture(view: Facts): Board<Message> {
  const generations = lineageOf(view);
  const replicas = replicasOf(view);
  // A short history without a fork has room to be drawn larger.
  const zoom = generations.length <= 2 && generations.every(({ length }) => length === 1) ? 1.6 : 1;
  const top = (HEIGHT - (generations.length * CARD.pitch - 14) * zoom) / 2;
  const placed = generations.flatMap((versions, row) =>
    versions.map((version, at): Placed => {
      const x = TREE_MIDDLE + (at - (versions.length - 1) / 2) * (CARD.width + 12);
      return { ...version, row, zoom, x, y: top + row * CARD.pitch * zoom };
    }),
  );
  const arrows: Parts = placed.flatMap((child) =>
    placed
      .filter((parent) => parent.row === child.row - 1 && descends(child, parent))
      .map((parent) => ({ key: `${parent.name} ${child.name}`, d: arrowPath(parent, child), hue: "muted", weight: 2 })),
  );
  const nodes = preferenceList(view).filter((node) => isShown(node, view));
  const tops = columnOf(view);
  const pins = [
    ...placed.map((version) => versionSheet(version, replicas)),
    ...nodes.flatMap((node) => replicaSheets(node, tops.get(node) ?? 0, view)),
  ];
  return draw.board(canvas(HEIGHT, arrows, pins), {
    omits: view.nodes.filter((node) => !nodes.includes(node)),
    message: (message, from, to, id) => journeyOf(message, from, to, id, view),
    description: "The versions of the cart, each below those that it supersedes.",
  });
}
