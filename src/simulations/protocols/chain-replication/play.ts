// Free play with a chain: whether it is whole, and how far the latest update has travelled.
import {
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  type WinReport,
} from "../lab-kit";
import { missingUpdates, staleReadsIn } from "./properties";
import { type ChainTypes, master, nextUpdate, queryResult, type Request, updatesText } from "./state";

type ChainView = PlayView<ChainTypes>;
type Case = Outlook<Request> | undefined;

const query = (node: NodeId): Move<Request> => requestMove(node, { type: "read" });
const rejoin = (node: NodeId): Move<Request> => requestMove(node, { type: "rejoin" });

/** Returns a server that has restarted, and has yet to ask to rejoin. */
const outsiderIn = ({ nodes, stateOf, down }: ChainView): NodeId | undefined =>
  nodes.find((id) => {
    const { member, joining } = stateOf(id);
    return !stateOf(master).chain.includes(id) && !down.includes(id) && !member && !joining;
  });

function sendUpdate(view: ChainView): Move<Request> | undefined {
  const { stateOf } = view;
  const [node] = stateOf(master).chain;
  return node === undefined
    ? undefined
    : requestMove(node, { type: "update", update: nextUpdate(stateOf(node), node, view) });
}

/** Restarting a server does not help by itself, because it comes back empty and outside the chain. */
function repair(view: ChainView, ...nodes: readonly NodeId[]): Move<Request> | undefined {
  if (view.down.includes(master)) return { kind: "restart", node: master };
  const [paused] = view.paused;
  if (paused !== undefined) return { kind: "resume", node: paused };
  return view.down.length === 0
    ? repairOf(view)
    : { kind: "heal", links: nodes.flatMap((a) => [master, ...nodes].map((b) => [a, b] as const)) };
}

function readResult(view: ChainView): Case {
  const step = view.steps.at(-1);
  if (step?.request?.type !== "read" || step.node === undefined) return undefined;
  const stale = staleReadsIn(step)[staleReadsIn(step.previous).length];
  return stale
    ? { headline: `The reader misses ${updatesText(stale.missing)} at ${step.node}.`, tone: "bad" }
    : { headline: `The reader sees ${updatesText(queryResult(step.stateOf(step.node)))} at ${step.node}.` };
}

function damage(view: ChainView, chain: readonly NodeId[]): Case {
  const { stateOf, connected } = view;
  const warning = { tone: "warning", offer: repair(view, ...view.nodes), isUnfinished: true, section: "§3.1" } as const;
  if (!chain.some((id) => stateOf(id).member))
    return {
      headline: "No server is left in the chain.",
      detail: "A server can rejoin only by copying the history from another.",
      isUnfinished: true,
      section: "§3",
      tone: "bad",
      isOver: true,
    };
  const dead = chain.filter((id) => !stateOf(id).member && stateOf(id).joining === undefined);
  if (dead.length > 0)
    return {
      headline: `The master has yet to close the gap left by ${joinList(dead)}.`,
      ...(!connected(master, master) && { detail: "The master itself is not running." }),
      ...warning,
    };
  const joining = chain.find((id) => stateOf(id).joining);
  if (joining !== undefined)
    return { headline: `${joining} is rejoining, and needs a copy of the history before it can serve.`, ...warning };
  if (
    chain.some(
      (id, at) => stateOf(id).previous !== (chain[at - 1] ?? null) || stateOf(id).next !== (chain[at + 1] ?? null),
    )
  )
    return { headline: `The master's new chain, ${chain.join(" → ")}, is not linked up yet.`, ...warning };
  const blocked = chain.find((id, at) => !connected(chain[at - 1] ?? id, id));
  if (blocked !== undefined)
    return {
      headline: `Updates cannot get through to ${blocked}.`,
      detail: "The master repairs crashes, but not partitions or pauses.",
      ...warning,
      isUnfinished: chain.some((id) => stateOf(id).sent.length > 0),
      section: "§3, §6",
    };
  const gapped = chain.find((id) => missingUpdates(stateOf(id).history).length > 0);
  if (gapped === undefined) return undefined;
  return {
    headline: `${gapped} has skipped ${updatesText(missingUpdates(stateOf(gapped).history))}.`,
    tone: "bad",
    offer: query(gapped),
  };
}

function flow(view: ChainView, chain: readonly NodeId[]): Outlook<Request> {
  const { nodes, stateOf } = view;
  const offer = sendUpdate(view);
  const head = chain[0] ?? "";
  const tail = chain.at(-1) ?? "";
  const pending = stateOf(head).history.filter((update) => !stateOf(tail).history.includes(update));
  if (pending.length > 0)
    return {
      headline: `The tail, ${tail}, has not received ${updatesText(pending)}.`,
      detail: `It has got as far as ${chain.findLast((id) => stateOf(id).history.includes(pending[0] ?? 0))}.`,
      offer: query(tail),
      // At rest, an update can be missing only if a link has lost it, which the paper rules out.
      isUnfinished: true,
      section: "§3",
    };
  const unanswered = view.operations.findLast(({ kind }) => kind === "write");
  const isOrphaned = unanswered?.returned === undefined && unanswered?.input === stateOf(tail).history.join(", ");
  if (isOrphaned)
    return {
      headline: `The new tail, ${tail}, has the latest update, but the writer has had no reply.`,
      detail: `${tail} cannot know whether the old tail replied. A real client would time out, and query before retrying.`,
      tone: "warning",
      offer: query(tail),
    };
  const removed = nodes.find((id) => stateOf(id).member && !chain.includes(id));
  if (removed !== undefined)
    return {
      headline: `${removed} was removed, but still thinks it is ${stateOf(removed).next === null ? "the tail" : "in the chain"}.`,
      tone: "warning",
      offer: stateOf(removed).history.length < stateOf(tail).history.length ? query(removed) : offer,
    };
  const back = outsiderIn(view);
  const detail = back
    ? `${back} has restarted empty, and can rejoin at the tail.`
    : `The tail has ${updatesText(stateOf(tail).history)}.`;
  if (stateOf(head).history.length === 0 && head !== tail && !back)
    return {
      headline: `Updates enter at the head, ${head}, and queries go to the tail, ${tail}.`,
      tone: "good",
      offer,
    };
  const headline =
    head === tail
      ? `${head} is both head and tail, and holds the only copy.`
      : `${joinList(chain)} have the same updates, so any one survivor would be enough.`;
  return {
    headline,
    detail,
    tone: "good",
    offer: back ? rejoin(back) : offer,
  };
}

export function situation(view: ChainView): Outlook<Request> {
  const { chain } = view.stateOf(master);
  const read = readResult(view);
  const outlook = damage(view, chain) ?? flow(view, chain);
  return read && !(view.isAtRest && outlook.isUnfinished) ? { ...read, offer: outlook.offer } : outlook;
}

/** Returns whether the last step delivers a resent update to a server whose predecessor has been replaced. */
function hasResentUpdate({ played }: ChainView): boolean {
  const { message, envelope } = played.at(-1) ?? {};
  if (message?.type !== "Update") return false;
  return played.some((step) => step.message?.type === "NewSuccessor" && step.sent[0]?.id === envelope?.id);
}

/** Returns the updates that two servers once held together, but that have yet to reach a tail. */
function exposedUpdates({ nodes, played }: ChainView): readonly number[] {
  const shared = played.flatMap(({ stateOf }) =>
    nodes.flatMap((id) => stateOf(id).history).filter((update, at, all) => all.indexOf(update) < at),
  );
  const complete = played.flatMap(({ stateOf }) =>
    nodes.flatMap((id) => (stateOf(id).next === null ? stateOf(id).history : [])),
  );
  return shared.filter((update) => !complete.includes(update));
}

function lostSharedUpdates(view: ChainView): readonly number[] {
  const { nodes, stateOf, inFlight } = view;
  const surviving = [
    ...nodes.flatMap((id) => stateOf(id).history),
    ...inFlight.flatMap(({ message }) => (message.type === "Update" ? message.updates : [])),
  ];
  const lost = new Set(exposedUpdates(view).filter((update) => !surviving.includes(update)));
  return nodes.some((id) => stateOf(id).member) ? [...lost] : [];
}

function describeRescue({ played }: ChainView): WinReport | undefined {
  const { message, envelope } = played.at(-1) ?? {};
  if (message?.type !== "Update" || !envelope) return undefined;
  const updates = updatesText(message.updates);
  return {
    title: `${envelope.from} resends ${updates}`,
    text: `The chain lost a server before ${updates} got past it. ${envelope.from} had kept its own copy, and has resent it to its new successor, ${envelope.to}.`,
  };
}

function describeLoss(view: ChainView): WinReport {
  const updates = updatesText(lostSharedUpdates(view));
  return {
    title: `No copy of ${updates} is left`,
    text: `More than one server had stored ${updates}, but each crashed before the tail had it.`,
    told: [{ who: "The chain", text: `has lost ${updates}`, isWrong: true }],
  };
}

/** Returns whether the head's successor has an update that it has yet to forward. */
function isHalfway({ stateOf }: ChainView): boolean {
  const [, second] = stateOf(master).chain;
  return second !== undefined && stateOf(second).waiting.length > 0;
}

const firstMoves: FirstMoves<ChainTypes> = [
  (view) =>
    !repairOf(view) &&
    view.stateOf(master).chain.join() === "A,B,C" &&
    view.stateOf("A").history.length === 0 && {
      title: "Three servers, in a line",
      text: "An update enters at the head, A, and passes down the chain. Only the tail, C, replies to writers and answers queries.",
      move: sendUpdate(view),
    },
  (view) =>
    !repairOf(view) &&
    isHalfway(view) &&
    view.stateOf("B").waiting.length > 0 && {
      title: `B has yet to pass on ${updatesText(view.stateOf("B").waiting)}`,
      text: "The writer is still waiting, and A keeps the update in its Sent list until the tail acknowledges it. What if B dies now?",
      move: { kind: "crash", node: "B" },
    },
  ({ played, stateOf, down }) => {
    const resent = played.find(({ message }) => message?.type === "NewSuccessor")?.sent[0]?.message;
    return (
      down.join() === "B" &&
      resent?.type === "Update" &&
      resent.updates.length > 0 &&
      resent.updates.every((update) => stateOf("C").history.includes(update)) && {
        title: "The chain closes the gap",
        text: `The master linked A to C, and A resent ${updatesText(resent.updates)}. Each server has everything that its successor has, so a repair needs no vote, and a query needs only the tail.`,
      }
    );
  },
];

export const play: FreePlay<ChainTypes> = {
  from: "one-update#0",
  values: { updates: 99, reads: 99, rejoins: 9 },
  // The paper assumes reliable links, so no message is ever dropped.
  faults: ["crash", "isolate", "cut", "pause", "delay"],
  settings: ["servers"],
  firstMoves,
  challenges: {
    missed: {
      title: "Make a read miss a confirmed update",
      hint: "Press Update, and then Query before the update has reached C.",
      guards: ["tailReplies", "tailReads", "missing"],
      pausesAt: isHalfway,
      reached: ({ violated }) => violated.includes("oneCopy"),
      showMe: [sendUpdate, (view) => (isHalfway(view) ? query("C") : undefined)],
    },
    resent: {
      title: "Make the chain rescue a stranded update",
      hint: "Send an update, and crash B before it forwards it.",
      pausesAt: isHalfway,
      reached: hasResentUpdate,
      won: describeRescue,
      showMe: [
        sendUpdate,
        ({ stateOf }) => (stateOf("B").waiting.length > 0 ? { kind: "crash", node: "B" } : undefined),
      ],
    },
    lost: {
      title: "Lose an update that two servers stored",
      hint: "Send an update. When it has reached B but not C, crash both A and B.",
      pausesAt: (view) => exposedUpdates(view).length > 0,
      reached: (view) => lostSharedUpdates(view).length > 0,
      won: describeLoss,
      showMe: [
        sendUpdate,
        ({ stateOf }) => (stateOf("B").waiting.length > 0 ? { kind: "crash", node: "B" } : undefined),
        () => ({ kind: "crash", node: "A" }),
      ],
    },
    stale: {
      title: "Read from a server that was written off",
      hint: "Let the master remove C, and press Update. Then query C, which still thinks that it is the tail.",
      without: ["crashed"],
      opening: [sendUpdate],
      reached: ({ violated, played }) =>
        violated.includes("oneCopy") && played.some(({ request }) => request?.type === "remove"),
      showMe: [
        requestMove(master, { type: "remove", server: "C" }),
        (view, isAtRest) => (isAtRest ? sendUpdate(view) : undefined),
        query("C"),
      ],
    },
  },
};
