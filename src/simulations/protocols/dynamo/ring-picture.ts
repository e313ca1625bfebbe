// The ring, with a cart beside each node that stores one, and a band across the nodes of each quorum.
import {
  type Board,
  type BoardArrow,
  clamp,
  draw,
  ellipse,
  type IllustrationPath,
  joinList,
  type NodeId,
  type Pin,
  receives,
  type View,
} from "../lab-kit";
import { cart } from "./cart-art";
import { CLIENT, clientSheet, quorumHues } from "./client-art";
import { countText, describeHolding, type Holding, holdingOf, latestQuorum, type Quorum } from "./quorums";
import { canvas, type Corner, panel, type Parts, sheet, smallWords, WIDTH } from "./shapes";
import { type DynamoTypes, faceAt, type Message, preferenceList, replicasOf } from "./state";

type Facts = View<DynamoTypes>;

const NODE_RADIUS = 23;
const SHELF = { width: 120, height: 104 };
const names = ["A", "B", "C", "D", "E", "F", "G"];

class Ring {
  readonly share: number;
  readonly radius: number;
  readonly centreY: number;
  readonly height: number;

  /** Where the subject is placement, a node keeps its place when others join, so a ring of five has a gap. */
  constructor({ nodes, settings: { oneList } }: Facts, top: number) {
    this.share = 1 / (oneList ? Math.max(nodes.length, 6) : nodes.length);
    this.radius = oneList ? 146 : 158;
    this.centreY = top + 192;
    this.height = top + (oneList ? 396 : 426);
  }

  turnOf(node: NodeId): number {
    return (names.indexOf(node) - 0.5) * this.share;
  }

  keyTurn(first: NodeId): number {
    return this.turnOf(first) - this.share / 2;
  }

  pointAt(turn: number, radius = this.radius): Corner {
    const angle = 2 * Math.PI * turn;
    return [WIDTH / 2 + radius * Math.sin(angle), this.centreY - radius * Math.cos(angle)];
  }

  /** Returns the path that runs clockwise from one turn to another. */
  arc(from: number, to: number): string {
    const isLong = (to - from + 2) % 1 > 0.5;
    return `M${this.pointAt(from).join(" ")}A${this.radius} ${this.radius} 0 ${Number(isLong)} 1 ${this.pointAt(to).join(" ")}`;
  }
}

function nodeSheets(node: NodeId, holding: Holding, isDown: boolean, ring: Ring): readonly Pin[] {
  const { role, carts, lacks, note } = holding;
  const [x, y] = ring.pointAt(ring.turnOf(node));
  const size = 2 * NODE_RADIUS;
  const isSolid = role !== undefined && !isDown;
  const hue = role === "stand-in" ? "purple" : "blue";
  const body: Parts = [
    ...panel("disc", ellipse(NODE_RADIUS, NODE_RADIUS, NODE_RADIUS), isSolid ? hue : "grey", isSolid ? 1 : 0.1),
    { key: "name", text: node, x: NODE_RADIUS, y: NODE_RADIUS, size: 22, hue: isSolid ? "paper" : "ink" },
  ];
  // Two conflicting versions share the shelf, one above the other.
  const shown = carts.length > 1 ? carts.slice(0, 2) : [carts[0] ?? []];
  const contents = shown.flatMap((items, at) => {
    const place = shown.length > 1 ? { y: 21 + 43 * at, scaleMax: 0.54 } : { y: 43 };
    const look = { x: SHELF.width / 2, room: SHELF.width - 8, missing: lacks, opacity: carts.length > 0 ? 1 : 0.4 };
    return cart(`cart ${at}`, items, { ...look, ...place });
  });
  const noteLook = role === "stand-in" ? ({ size: 15, hue: "purple" } as const) : smallWords;
  const shelf: Parts = [...(role ? contents : []), { key: "note", text: note, x: SHELF.width / 2, y: 96, ...noteLook }];
  const shelfX = clamp(x + (x < WIDTH / 2 - 1 ? -102 : 102) - SHELF.width / 2, 0, WIDTH - SHELF.width);
  const shelfY = y + (y - ring.centreY) * 0.12 - 48;
  return [
    sheet(node, [x - NODE_RADIUS, y - NODE_RADIUS, size, size], body, describeHolding(node, holding)),
    ...(role || note ? [sheet(`${node} cart`, [shelfX, shelfY, SHELF.width, SHELF.height], shelf)] : []),
  ];
}

/** The walk from the key to the last replica. */
function walk(view: Facts, ring: Ring): Parts {
  const { first } = view.settings;
  const key = ring.keyTurn(view.live && !view.nodes.includes(first) ? "A" : first);
  const [x, y] = ring.pointAt(key);
  const replicas = replicasOf(view);
  const arrows = replicas.slice(1).map((node) => {
    const turn = ring.turnOf(node) - ring.share / 2;
    const tails = [-9, 9].map((offset) => ring.pointAt(turn - 0.008, ring.radius + offset).join(" "));
    return `M${tails[0]}L${ring.pointAt(turn + 0.004).join(" ")}L${tails[1]}`;
  });
  const circle = { key: "ring", d: ellipse(WIDTH / 2, ring.centreY, ring.radius), hue: "grey" } as const;
  const route = ring.arc(key, ring.turnOf(replicas.at(-1) ?? "")) + arrows.join("");
  // In free play, the lines between the nodes are links that can be cut, so nothing else may look like one.
  const lines: Parts = view.live
    ? [{ ...circle, weight: 14, opacity: 0.1 }]
    : [
        { ...circle, share: 0.4, weight: 4 },
        { key: "walk", d: route, hue: "blue", weight: 4 },
      ];
  return [
    ...lines,
    // The ring would otherwise show through a node that has crashed.
    ...view.nodes.map(
      (node) => ({ key: node, d: ellipse(...ring.pointAt(ring.turnOf(node)), NODE_RADIUS), hue: "paper" }) as const,
    ),
    { key: "key disc", d: ellipse(0, 0, 15), x, y, hue: "ink" },
    { key: "key", d: `${ellipse(-5, 0, 4)}M-1 0h10v4M5 0v3`, x, y, hue: "paper", weight: 2 },
  ];
}

/** The household and its preference list, and the range of keys that a sixth node takes over. */
function placement(view: Facts, ring: Ring): Parts {
  const order = preferenceList(view);
  const x = WIDTH / 2;
  const y = ring.centreY;
  const listed = order.flatMap((node, rank): Parts => {
    const isReplica = rank < view.settings.replicas;
    const place = { x: x + (rank - (order.length - 1) / 2) * 32, y: y + 52 };
    return [
      {
        key: `${node} listed`,
        d: ellipse(0, 0, 14),
        ...place,
        hue: isReplica ? "blue" : "grey",
        share: isReplica ? 1 : 0.18,
      },
      { key: `${node} rank`, text: node, ...place, size: 15, hue: isReplica ? "paper" : "muted" },
    ];
  });
  const taken = { key: "taken", d: ring.arc(ring.turnOf("E"), ring.turnOf("F")), weight: 22, opacity: 0.3 };
  const note = { key: "taken note", text: "keys that now start at F", short: "F's keys", x, y: y + 86, size: 14 };
  return [
    ...(order.includes("F") ? [taken, note].map((part) => ({ ...part, hue: "orange" }) as const) : []),
    ...["B", "C", "A"].map((node, at) => {
      const offset = [-52, 52, 0][at] ?? 0;
      return {
        key: `${node} face`,
        face: faceAt(node),
        mood: "glad",
        x: x + offset,
        y: y - 50,
        size: offset ? 44 : 56,
      } as const;
    }),
    { key: "household", text: "one household, one cart", short: "one cart", x, y: y - 8, size: 15 },
    { key: "list", text: "preference list", x, y: y + 24, ...smallWords },
    ...listed,
  ];
}

function band({ kind, coordinator, members }: Quorum, ring: Ring): IllustrationPath {
  const pointOf = (node: NodeId): string => ring.pointAt(ring.turnOf(node)).join(" ");
  const d = members.map((node) => `M${pointOf(coordinator)}L${pointOf(node)}l.1 0`).join("");
  return { key: kind, d, hue: quorumHues[kind], weight: 2 * NODE_RADIUS + (kind === "write" ? 16 : 24), opacity: 0.2 };
}

export function ringPicture(view: Facts): Board<Message> {
  const isPlacement = view.settings.oneList && view.settings.clients === 1 && !view.live;
  const top = isPlacement ? 0 : CLIENT.height + 6;
  const ring = new Ring(view, top);
  const write = latestQuorum(view, "write");
  const read = latestQuorum(view, "read");
  const clients = isPlacement ? [] : [write, read].filter((quorum) => quorum !== undefined);
  const since = Math.max(0, ...clients.map(({ start }) => start.index));
  const handoffs = view.steps.slice(since).filter(receives("Handoff"));
  // A band says where a write was when it completed, which a handoff or a later write makes obsolete.
  const banded = handoffs.length > 0 ? [] : clients.filter(({ start }) => start.index >= (write?.start.index ?? 0));
  const handed = new Map(handoffs.flatMap(({ envelope }) => (envelope ? [[envelope.from, envelope.to]] : [])));
  const arrows = [...handed].map(([from, to]): BoardArrow => ({
    id: `${from} handoff`,
    from,
    to,
    text: `${to}'s copy`,
  }));
  const grips = isPlacement
    ? names.slice(0, 6).map((value) => ({ setting: "first", value, text: "key", on: `key ${value}` }))
    : [];
  const backdrop: Parts = [
    ...banded.map((quorum) => band(quorum, ring)),
    ...(isPlacement ? placement(view, ring) : []),
    ...walk(view, ring),
  ];
  const pins = [
    ...view.nodes.flatMap((node) =>
      nodeSheets(node, holdingOf(node, view, write, read), view.down.includes(node), ring),
    ),
    ...clients.map((quorum) => {
      const isMirrored = quorum === read;
      const legend = banded.includes(quorum) ? countText(quorum, view) : "earlier";
      return clientSheet(quorum, { x: isMirrored ? WIDTH - CLIENT.width : 0, y: 0, isMirrored, legend });
    }),
    ...grips.map(({ on, value }) => draw.stroke(on, [ring.pointAt(ring.keyTurn(value))])),
  ];
  return draw.board(canvas(ring.height, backdrop, pins), {
    grips,
    arrows: view.live ? [] : arrows,
    description: `Clockwise from the key come ${joinList(preferenceList(view))}.`,
  });
}
