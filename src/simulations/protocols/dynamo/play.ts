// Free play with one cart: what became of the latest request, and how far the replicas agree.
import {
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  runningNodes,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { clientRequests, quorumSize, reconcile } from "./protocol";
import {
  clientAt,
  type Config,
  type DynamoTypes,
  historyInputOf,
  holdSameCarts,
  isStillTrying,
  replicasOf,
  type Request,
  subsumesAll,
} from "./state";

type DynamoView = PlayView<DynamoTypes>;
type Case = Outlook<Request> | undefined;

const usualClients = 3;

/** Gives every replica a client, including one that the user has added, unless a challenge has asked for fewer. */
const withAllClients = ({ nodes, rules, settings }: Config): Config => ({
  nodes,
  rules,
  settings: settings.clients < usualClients ? settings : { ...settings, clients: settings.replicas },
});

const readAt = (node: NodeId): Move<Request> => requestMove(node, { type: "read" });

/** Returns the items that the latest request returned, if it was a read and nothing has been done since. */
function itemsRead({ recent: [move], operations }: DynamoView): readonly string[] | undefined {
  const output = move?.request?.type === "read" ? operations.at(-1)?.output : undefined;
  return typeof output === "string" ? output.split(", ").filter(Boolean) : undefined;
}

/** Returns an item that was read although the last write to concern it, a removal, had completed. */
const resurrected = (view: DynamoView): string | undefined =>
  itemsRead(view)?.find((item) => {
    const removal = historyInputOf({ type: "remove", item });
    const { input, returned = Infinity } =
      view.operations.findLast((one) => one.input === item || one.input === removal) ?? {};
    return input === removal && returned < (view.operations.at(-1)?.invoked ?? 0);
  });

function openRequest(view: DynamoView): Case {
  const [move] = view.recent;
  const lost = move?.kind === "crash" ? move.before[move.node ?? ""]?.operation : undefined;
  if (lost?.done === false)
    return {
      headline: `${move?.node} has crashed, so its client's ${lost.kind} is never answered.`,
      tone: "warning",
      offer: repairOf(view),
    };
  const id = move?.request ? move.node : view.nodes.find((node) => view.stateOf(node).operation?.done === false);
  const operation = id === undefined ? undefined : view.stateOf(id).operation;
  if (id === undefined || operation?.done !== false) return undefined;
  const needed = quorumSize(operation, view);
  const detail = `It has ${operation.heard.length} of the ${needed} replies that it needs, counting its own.`;
  if (reachableFrom(view, id, view.rules.usual ? replicasOf(view) : view.nodes).length < needed)
    return {
      headline: `${id} cannot reach enough nodes for a ${view.rules.usual ? "strict" : "sloppy"} quorum.`,
      detail,
      tone: "warning",
      offer: repairOf(view),
    };
  return isStillTrying(id, view)
    ? { headline: `${id}'s ${operation.kind} is waiting for a quorum.`, detail }
    : {
        headline: `${id}'s ${operation.kind} found no quorum, so its client has to try again.`,
        detail,
        tone: "warning",
        offer: readAt(id),
      };
}

function readResult(view: DynamoView): Case {
  const items = itemsRead(view);
  const node = view.recent[0]?.node;
  const back = resurrected(view);
  if (!items || node === undefined) return undefined;
  if (back !== undefined)
    return {
      headline: `The ${back} was removed, but the read brings it back.`,
      detail: "One version had missed the removal, and still had it.",
      tone: "warning",
    };
  const needed = quorumSize({ kind: "read" }, view);
  const headline = `The read at ${node} returns ${joinList(items.map((item) => `the ${item}`)) || "an empty cart"}.`;
  return view.stateOf(node).seen.length > 1
    ? {
        headline,
        detail: "The versions conflict, so the client merges them.",
        offer: requestMove(node, { type: "merge" }),
      }
    : {
        headline,
        detail: `${node} ${needed === 1 ? "needs only one answer" : `collects the first ${needed} answers`}, counting its own.`,
      };
}

function replicaState(view: DynamoView): Outlook<Request> {
  const { nodes, stateOf } = view;
  const replicas = replicasOf(view);
  const conflicted = replicas.find((id) => view.connected(id, id) && stateOf(id).versions.length > 1);
  if (conflicted !== undefined)
    return {
      headline: "The cart has conflicting versions.",
      detail: `None descends from another, so ${conflicted} keeps them for a client to merge.`,
      offer: readAt(conflicted),
    };
  for (const id of nodes) {
    const [hint] = stateOf(id).hints;
    if (hint)
      return {
        headline: `${id} is keeping ${hint.owner}'s copy until ${hint.owner} confirms that it has it.`,
        detail: "This is hinted handoff.",
        offer: repairOf(view),
      };
  }
  const latest = reconcile(
    replicas.flatMap((id) => stateOf(id).versions),
    view,
  );
  const behind = replicas.filter((id) => !subsumesAll(stateOf(id).versions, latest));
  if (behind[0] !== undefined)
    return {
      headline: `${subjectIs(behind)} missing a write.`,
      detail: "The next read will repair the stale replicas that answer it.",
      offer: repairOf(view) ?? readAt(behind[0]),
    };
  if (replicas.some((id) => !holdSameCarts(stateOf(id).versions, latest)))
    return {
      headline: "The replicas have different carts with the same vector clock.",
      detail: "A coordinator lost track of its counter and used it twice, so only a new write can settle this.",
      tone: "warning",
      offer: repairOf(view) ?? readAt(replicas[0] ?? ""),
    };
  const absent = nodes.filter((id) => reachableFrom(view, id, nodes).length < 2);
  return {
    headline: latest.length === 0 ? "Nobody has written the cart yet." : `${joinList(replicas)} have the same cart.`,
    ...(absent.length > 0 && { detail: `${subjectIs(absent)} out of reach.` }),
    tone: "good",
    offer: nextAddition(view) ?? repairOf(view),
  };
}

/** A request waits for its quorum, and a handoff for as long as its owner is away. */
const isUnfinished = (view: DynamoView): boolean =>
  runningNodes(view).some(([, { operation, hints }]) => operation?.done === false || hints.length > 0);

/** Adds any earlier request whose messages were lost, which nothing in this simulation retries. */
function withAbandonedRequest(outlook: Outlook<Request>, view: DynamoView): Outlook<Request> {
  const [id] =
    runningNodes(view).find(([node, { operation }]) => operation?.done === false && !isStillTrying(node, view)) ?? [];
  if (id === undefined) return outlook;
  const note = `An earlier request at ${id} is still unanswered. In Dynamo it would time out, and the client would try again.`;
  return { ...outlook, detail: `${outlook.detail ?? ""} ${note}`.trim(), offer: repairOf(view) ?? readAt(id) };
}

export const situation = (view: DynamoView): Outlook<Request> => ({
  ...(openRequest(view) ?? withAbandonedRequest(readResult(view) ?? replicaState(view), view)),
  isUnfinished: isUnfinished(view),
  section: "§4.6",
});

const addBook = requestMove("A", { type: "add", item: "book" });

const removeBook = requestMove("A", { type: "remove", item: "book" });

function describeResurrection(view: DynamoView): WinReport {
  const item = resurrected(view);
  const node = view.recent[0]?.node ?? "";
  return {
    title: `The ${item} is back`,
    text: `The removal of the ${item} had completed, but the read at ${node} found a version that still had it.`,
    told: [
      { who: "The client", text: `is told: ${item} removed` },
      { who: `The cart at ${node}`, text: `shows ${joinList(itemsRead(view) ?? [])}`, isWrong: true },
    ],
  };
}

/** Returns whether the latest request has saved an item that a whole read quorum of replicas still lacks. */
function couldBeMissed(view: DynamoView): boolean {
  const request = view.steps.findLast((step) => step.request)?.request;
  if (request?.type !== "add" || view.operations.at(-1)?.returned === undefined) return false;
  const lacks = (id: NodeId): boolean => !view.stateOf(id).versions.some(({ items }) => items.includes(request.item));
  return (
    replicasOf(view).filter((id) => view.connected(id, id) && lacks(id)).length >= quorumSize({ kind: "read" }, view)
  );
}

/** Returns the next addition at the first running replica. */
function nextAddition(view: DynamoView): Move<Request> | undefined {
  const writer = replicasOf(view).find((id) => view.connected(id, id));
  const addition =
    writer && clientRequests(view.stateOf(writer), writer, withAllClients(view)).find(({ type }) => type === "add");
  return writer && addition ? requestMove(writer, addition) : undefined;
}

/** Returns the latest copy that a node has accepted on behalf of a replica. */
function latestStandIn({ played }: DynamoView) {
  const { node, message } =
    played.findLast(
      ({ kind, node, message }) => kind === "deliver" && message?.type === "Store" && message.owner !== node,
    ) ?? {};
  return node !== undefined && message?.type === "Store" ? { node, ...message } : undefined;
}

const isIdle = ({ arriving, operations }: DynamoView): boolean =>
  arriving.length === 0 && operations.every(({ returned }) => returned !== undefined);

const firstMoves: FirstMoves<DynamoTypes> = [
  (view) =>
    isIdle(view) &&
    view.operations.every(({ kind }) => kind === "read") && {
      title: "A cart that must always take an order",
      text: "The cart belongs on A, B and C, the first three nodes after its key on the ring. A write goes to all three, and is saved once two have it.",
      move: addBook,
    },
  (view) => {
    const { versions } = view.stateOf("A");
    const isShared =
      versions.length > 0 && replicasOf(view).every((id) => holdSameCarts(view.stateOf(id).versions, versions));
    return (
      isIdle(view) &&
      isShared &&
      !repairOf(view) && {
        title: "A, B and C have the cart. What if one fails?",
        text: "Among thousands of servers, some are always down, and the shop cannot close for them.",
        move: { kind: "crash", node: "B" },
      }
    );
  },
  (view) => {
    const absent = replicasOf(view).filter((id) => view.down.includes(id));
    const move = nextAddition(view);
    return (
      view.isAtRest &&
      absent.length > 0 &&
      absent.length === view.down.length &&
      !latestStandIn(view) &&
      move && {
        title: `${subjectIs(absent)} down. Who keeps the cart now?`,
        text: `Dynamo still wants three copies of every write. Watch where ${absent[0]}'s copy goes. (Here each customer's buttons use one node. A real client would try another.)`,
        move,
      }
    );
  },
  (view) => {
    const standIn = latestStandIn(view);
    if (!standIn || !isIdle(view) || !view.connected(standIn.node, standIn.node)) return undefined;
    const { node, owner, version } = standIn;
    const handoff = subsumesAll(view.stateOf(owner).versions, [version])
      ? `${owner} now has its copy.`
      : `${node} will hand the copy over once it can reach ${owner}.`;
    return {
      title: "Take the write now, and tidy up later",
      text: `${node} stood in for ${owner}: in a sloppy quorum, a write goes to the first three healthy nodes round the ring, and any of them counts. ${handoff}`,
    };
  },
];

export const play: FreePlay<DynamoTypes> = {
  from: "node-away#0",
  values: { writes: 99, reads: 99, clients: usualClients },
  // A client may give up on a request that has no quorum, and make another.
  requests: (node, run) => clientRequests(run.stateOf(node), node, withAllClients(run)),
  client: clientAt,
  losesMessages: true,
  faults: (_, { settings: { clients, shows } }) => {
    // Two clients are enough for a conflict, which needs no fault.
    if (clients === 2) return ["delay"];
    // Only the ring has room for a link between every two nodes.
    return shows === "ring" ? ["isolate", "cut", "drop", "delay", "crash", "pause"] : ["drop", "delay", "crash"];
  },
  label: (move) => (move.kind === "request" && move.request.type === "read" ? `Read at ${move.node}` : undefined),
  settings: ["replicas", "writeNodes", "readNodes", "nodes", "antiEntropy"],
  remark: (run) => {
    const { replicas } = run.settings;
    const write = quorumSize({ kind: "write" }, run);
    const read = quorumSize({ kind: "read" }, run);
    const sum = `${write} + ${read} ${read + write > replicas ? ">" : "≤"} ${replicas}`;
    return run.rules.overlap ? sum : `With the rule off, R = ${read}: ${sum}`;
  },
  countdown: (timer, node, view) =>
    timer === "answers" && view.arriving.every(({ from, to }) => from !== node && to !== node)
      ? "stops waiting"
      : undefined,
  firstMoves,
  challenges: {
    missed: {
      title: "Make a read miss a saved item",
      hint: "Cut A–B and A–C, let Ann add an item, wait until it is saved, and let Cleo read at C. Or set W and R to 1, and read before the write arrives.",
      opening: [addBook, readAt("C")],
      pausesAt: couldBeMissed,
      reached: ({ violated }) => violated.includes("shown"),
      showMe: [
        { kind: "cut", links: [["A", "B"]] },
        { kind: "cut", links: [["A", "C"]] },
        requestMove("A", { type: "add", item: "lamp" }),
        ({ operations }) => (operations.at(-1)?.returned === undefined ? undefined : readAt("C")),
      ],
    },
    resurrected: {
      title: "Bring a deleted item back",
      hint: "Let Ann remove the book. Ben has not read since, so let him add the pen to his old cart. Then let Ann read.",
      settings: { clients: 2, shows: "tree" },
      opening: [addBook, readAt("B")],
      reached: (view) => resurrected(view) !== undefined,
      won: describeResurrection,
      showMe: [removeBook, requestMove("B", { type: "add", item: "pen" }), readAt("A")],
    },
  },
};
