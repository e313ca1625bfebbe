// The tape of writes runs along the top. Below it, each follower shows the tree at its playhead, above its client.
import {
  type Board,
  type BoardMessage,
  type CellMark,
  draw,
  type MessageMark,
  type NodeId,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import {
  annsServer,
  bensServer,
  clientOf,
  configurationAt,
  type DataTypes,
  followers,
  hasOldValue,
  isMixture,
  isWatching,
  leader,
  type Reading,
  reconfiguration,
  treeAt,
  type Txn,
  txnText,
} from "./state";
import { type Frame, type Tape, tapeOf, WRITES_SHOWN } from "./tape";

const { board, box, cell, message, plot, server, stroke } = draw;

type Facts = View<DataTypes>;
type Items = readonly (Pin | Stroke)[];
type Bubble = Pick<MessageMark, "text" | "detail" | "sign" | "icon" | "wrong" | "mood">;

/** Both axes run from 0 to 100. */
const PITCH = 100 / (WRITES_SHOWN + 1);
const TAPE_BOTTOM = 19;
const PLAYHEAD_Y = 26;
const LEADER_HEIGHT = 22;
const CARD = { top: 37, width: 33, height: 45 };

/** Successive values of /x alternate between two colours, so that a server that is one write behind stands out. */
const tintOf = (x: number): string => (x % 2 === 0 ? "old" : "new");

const frameLooks: Readonly<Record<Txn["op"], Partial<CellMark>>> = {
  write: {},
  create: { text: "Ben is master", short: "master", tint: "Ben" },
  close: { text: "Ann expires", short: "expiry" },
  "delete ready": { tint: "Ann", short: "− ready" },
  "set a": { tint: "new" },
  "set b": { tint: "new" },
  "create ready": { tint: "Ann", short: "+ ready" },
};

function frameCell({ zxid, txn, isCommitted, copies }: Frame, { live, nodes }: Facts): CellMark {
  const { isError, ...asked } = txn;
  const look = {
    text: txnText(asked),
    tint: txn.value === undefined ? undefined : tintOf(txn.value),
    ...frameLooks[txn.op],
  };
  if (isError) return cell(`zxid ${zxid}`, { ...look, state: "discarded", detail: "refused" });
  return isCommitted
    ? cell(`zxid ${zxid}`, { ...look, detail: `${live ? "update" : "zxid"} ${zxid}` })
    : cell(`zxid ${zxid}`, { ...look, state: "pending", detail: `on ${copies} of ${nodes.length}` });
}

function tapeMarks({ skipped, frames }: Tape, view: Facts): Items {
  const first = cell("start", {
    text: skipped > 0 ? "earlier" : "start",
    detail: skipped > 0 ? "writes" : "no writes",
    state: "context",
  });
  const rest = Array.from({ length: WRITES_SHOWN }, (_, at) => {
    const frame = frames[at];
    return frame ? frameCell(frame, view) : cell(`zxid ${at + 1}`, { state: "empty" });
  });
  return [
    stroke(
      "tape",
      [
        [0, 0],
        [100, 0],
        [100, TAPE_BOTTOM],
        [0, TAPE_BOTTOM],
      ],
      { style: "area" },
    ),
    ...[1.2, TAPE_BOTTOM - 1.2].map((y) =>
      stroke(
        `sprockets ${y}`,
        [
          [0.5, y],
          [99.5, y],
        ],
        { style: "dashed" },
      ),
    ),
    ...[first, ...rest].map((mark, at) => box(at * PITCH + 0.6, 2.6, PITCH - 1.2, TAPE_BOTTOM - 5.2, mark)),
  ];
}

/** Each server has its own third of a frame, so that playheads never cover each other. A cable leads to its tree. */
function playheadMarks({ playheads }: Tape): Items {
  return [annsServer, bensServer, leader].flatMap((node, third) => {
    const x = ((playheads[node] ?? 0) + (third + 0.5) / 3) * PITCH;
    const tint = node === leader ? undefined : clientOf(node);
    const bend = node === annsServer ? 34 : 31.5;
    const socket = node === annsServer ? PITCH / 6 : 100 - PITCH / 2;
    const head = cell(`${node} playhead`, { text: node, tint, size: "small", state: tint ? "final" : "context" });
    return [
      stroke(
        `${node} needle`,
        [
          [x, PLAYHEAD_Y],
          [x, TAPE_BOTTOM - 2.4],
        ],
        { tint, arrow: true },
      ),
      ...(tint
        ? [
            stroke(
              `${node} cable`,
              [
                [x, PLAYHEAD_Y],
                [x, bend],
                [socket, bend],
                [socket, CARD.top],
              ],
              { tint },
            ),
          ]
        : []),
      box(x - PITCH / 6 + 0.1, PLAYHEAD_Y - 3.2, PITCH / 3 - 0.2, 6.4, head),
    ];
  });
}

function znodesOf(node: NodeId, { stateOf, settings, rules }: Facts): readonly CellMark[] {
  const state = stateOf(node);
  if (settings.znodes === "x") {
    const { x, master } = treeAt(state);
    const version = state.log.slice(0, state.zxid).filter(({ op, isError }) => op === "write" && !isError).length;
    const owner = master
      ? ({ detail: master, tint: master, state: "context" } as const)
      : ({ state: "discarded" } as const);
    return [
      cell(`${node} x`, { text: `/x = ${x}`, detail: `version ${version}`, tint: tintOf(x) }),
      cell(`${node} master`, { text: "/master", ...owner }),
    ];
  }
  const { isReady, a, b } = configurationAt(state);
  const icon = rules.watch && isWatching(state.reading) ? "eye" : "flag";
  return [
    cell(`${node} ready`, { text: "ready", ...(isReady ? { icon, tint: "Ann" } : { state: "discarded" }) }),
    cell(`${node} a`, { text: `${a} a`, tint: a }),
    cell(`${node} b`, { text: `${b} b`, tint: b }),
  ];
}

/** Draws znodes as the branches of one root, like files in a folder. */
function tree(node: NodeId, znodes: readonly CellMark[]) {
  const branches = znodes.flatMap((znode, at) => [
    stroke(`${znode.id} branch`, [
      [0.06, -0.05],
      [0.06, at + 0.5],
      [0.2, at + 0.5],
    ]),
    box(0.2, at + 0.06, 0.8, 0.88, znode),
  ]);
  return plot(`${node} tree`, branches, { y: [0, znodes.length], width: 120, height: 90 });
}

/** The leader's card is shorter, to leave room for its links, so it packs the same znodes into two rows. */
function leaderCard(view: Facts) {
  const znodes = znodesOf(leader, view);
  const width = 1 / (znodes.length - 1);
  const cells = znodes.map((znode, at) => {
    const mark = { ...znode, size: "small", detail: undefined } as const;
    return at === 0 ? box(0, 0, 1, 0.94, mark) : box((at - 1) * width + 0.01, 1.06, width - 0.02, 0.94, mark);
  });
  const holds = plot(`${leader} tree`, cells, { y: [0, 2], width: 120, height: 44 });
  return server(leader, { role: "leader", leads: true, icon: "crown", nameAt: "above", holds });
}

/** A cut link has room for one label, so a story shows only the oldest message that waits on it. */
const isQueued = (from: NodeId, to: NodeId, id: number, { live, connected, inFlight }: Facts): boolean =>
  !live && !connected(from, to) && inFlight.some((other) => other.from === from && other.to === to && other.id < id);

/** A last frame keeps no message that ends at "NODE now", so a story's messages end at a port in the same place. */
const endsOf = (from: NodeId, to: NodeId, { live, connected }: Facts): BoardMessage =>
  live || !connected(from, to) ? {} : { from: `${from} port`, to: `${to} port` };

function readingBubble(reading: Reading): Bubble {
  const { a, b, isNotified, hasRestarted } = reading;
  const detail = hasRestarted ? "his watch fired" : undefined;
  if (!a) return { text: "No ready: waits", detail, icon: hasRestarted ? "bell" : "clock" };
  if (!b)
    return isNotified ? { text: "ready has gone", detail: "his watch fires", icon: "bell" } : { text: `${a} a, …` };
  const text = `${a} a, ${b} b`;
  return isMixture(reading)
    ? { text, detail: "a mixture", sign: "failure", wrong: true, mood: "shocked" }
    : { text, detail, sign: "success", mood: "glad" };
}

/** Returns the client's open call, or else its latest result. */
function bubbleOf(node: NodeId, view: Facts): Bubble {
  const { waiting, result, reading, calls, zxid } = view.stateOf(node);
  if (reading) return readingBubble(reading);
  if (view.settings.znodes === "ready" && calls > 0)
    return { text: "Changes a and b", sign: zxid < reconfiguration.length ? "waiting" : "success" };
  if (waiting) {
    const text = { write: "Sets /x", create: "Creates /master", sync: "sync, then read" }[waiting];
    return { text, detail: "waiting", sign: "waiting" };
  }
  if (!result) return { text: `Connected to ${node}` };
  if (result.isError) {
    const text = result.type === "create" ? "/master is taken" : "Session expired";
    return { text, detail: `${result.type} refused`, icon: "shield", mood: "sad" };
  }
  const isUsurped = !view.live && view.violation?.invariant === "final";
  if (result.type === "create") return { text: "Owns /master", icon: "crown", mood: isUsurped ? "shocked" : "glad" };
  if (result.type === "write" && isUsurped)
    return { text: `Wrote /x = ${result.value}`, detail: "no longer master", sign: "failure", wrong: true };
  if (result.type === "write") return { text: `Wrote /x = ${result.value}`, sign: "success", mood: "glad" };
  const text = `Reads /x = ${result.value}`;
  return hasOldValue(view, node) ? { text, detail: "out of date", icon: "clock", wrong: true } : { text, icon: "eye" };
}

function sideMarks(node: NodeId, view: Facts): Items {
  const name = clientOf(node);
  const isAnn = node === annsServer;
  const requests = [
    { type: "write", value: treeAt(view.stateOf(node)).x + 1 },
    ...["create", "read", "sync", "reconfigure", "readA", "readB"].map((type) => ({ type })),
  ];
  const face = isAnn ? "long hair" : "short hair";
  const client = message(name, {
    name,
    face,
    tint: name,
    click: { label: name, node, requests },
    ...bubbleOf(node, view),
  });
  const card = server(node, {
    role: `for ${name}`,
    tint: name,
    nameAt: "above",
    holds: tree(node, znodesOf(node, view)),
  });
  // Links and messages end low on the card's side, which leaves them room to be labelled and clicked.
  const port = [isAnn ? CARD.width : 100 - CARD.width, CARD.top + CARD.height - 3] as const;
  return [
    stroke(`${node} link`, [[50, CARD.top + LEADER_HEIGHT / 2], port], { style: "faint" }),
    box(isAnn ? 0 : 100 - CARD.width, CARD.top, CARD.width, CARD.height, card),
    stroke(`${node} now`, [port]),
    stroke(`${node} port`, [port]),
    box(isAnn ? 0 : 53, 84, 47, 16, client),
  ];
}

export function picture(_: unknown, view: Facts): Board<DataTypes["message"]> {
  const tape = tapeOf(view);
  const marks = [
    ...tapeMarks(tape, view),
    ...playheadMarks(tape),
    box(36, CARD.top, 28, LEADER_HEIGHT, leaderCard(view)),
    ...followers.flatMap((node) => sideMarks(node, view)),
  ];
  const applied = view.nodes.map((node) => `${node} has applied ${view.stateOf(node).zxid}.`);
  const trees = followers.map((node) => {
    const znodes = znodesOf(node, view).filter(({ state }) => state !== "discarded");
    return `${node} has ${znodes.map(({ text, detail }) => (detail ? `${text} (${detail})` : text)).join(", ")}.`;
  });
  const description = [`Writes so far: ${view.stateOf(leader).log.length}.`, ...applied, ...trees].join(" ");
  return board(plot("ensemble", marks, { x: [0, 100], y: [0, 100], width: 600, height: 460 }), {
    description,
    message: ({ type }, from, to, id) => ({
      ...endsOf(from, to, view),
      hidden: isQueued(from, to, id, view),
      ...(type === "Forward" && !view.live && { text: type }),
    }),
  });
}
