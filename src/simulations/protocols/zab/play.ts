// Free play in Zab: who leads, and which payments are safe.
import {
  type FirstMoves,
  formatCount,
  type FreePlay,
  joinList,
  majority,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  runningNodes,
  type Step,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { findBrokenLink, lostAt } from "./properties";
import { takesPayments } from "./protocol";
import {
  euros,
  hasSameZxid,
  type History,
  initialBalance,
  nextZxid,
  paymentAmount,
  type Request,
  type Server,
  type Transaction,
  type ZabTypes,
} from "./state";

type ZabView = PlayView<ZabTypes>;

/** A server that leads no epoch is offered the next epoch's first payment. */
export const nextPayment = ({ leads, promised, history }: Server): Request => ({
  type: "pay",
  amount: paymentAmount(nextZxid(leads?.phase ? leads.epoch : promised + 1, history)),
});
const payAt = (node: NodeId, view: ZabView): Move<Request> => requestMove(node, nextPayment(view.stateOf(node)));
const hasTaker = (view: Pick<ZabView, "nodes" | "down" | "paused" | "rules" | "stateOf">): boolean =>
  view.nodes.some((id) => ![...view.down, ...view.paused].includes(id) && takesPayments(view.stateOf(id), view));
const hasQuorum = (id: NodeId, view: ZabView): boolean =>
  reachableFrom(view, id, view.nodes).length >= majority(view.nodes);
const lacks = (history: History, transaction: Transaction): boolean =>
  !history.some((one) => hasSameZxid(one, transaction));

/** Returns the acting server's history before and after a step. */
const historyChange = ({ node = "", before, states }: Step<ZabTypes>): readonly [History, History] => [
  before[node]?.history ?? [],
  states[node]?.history ?? [],
];

function withoutLeader(view: ZabView, stranded: NodeId | undefined): Outlook<Request> {
  const viable = view.nodes.filter((id) => hasQuorum(id, view));
  const [first, second] = viable;
  if (first === undefined)
    return { headline: "Without a majority, no payment can be committed.", tone: "warning", offer: repairOf(view) };
  const { elections } = view.settings;
  const offer: Move<Request> | undefined = elections
    ? undefined
    : requestMove(second ?? "", { type: "follow", leader: first });
  const candidate = viable.find((id) => view.stateOf(id).leads?.phase);
  const choice = view.recent.findLast(({ node, message }) => node === candidate && message?.type === "ACK-E");
  const [before, after] = choice ? historyChange(choice) : [[], []];
  if (after.some((one) => lacks(before, one)))
    return {
      headline: `${candidate} had missed a payment, and has copied it before leading.`,
      detail: `It asked a majority for their histories${view.rules.epoch && view.rules.whole ? ", and adopted the newest" : ""}.`,
      offer,
    };
  if (candidate !== undefined)
    return {
      headline: `${candidate} is trying to start a new epoch.`,
      detail: "It needs a majority to report their histories, and then to adopt the one that it picks.",
      offer,
    };
  return {
    headline:
      stranded === undefined
        ? "There is no leader, so payments must wait."
        : `${stranded} still thinks it leads, but cannot reach a majority.`,
    detail: elections
      ? "Servers that hear no heartbeats start an election."
      : "Elections are off, so you choose who follows whom.",
    tone: "warning",
    offer,
  };
}

function underLeader(id: NodeId, view: ZabView): Outlook<Request> {
  const { nodes, stateOf } = view;
  const { history, delivered, accepted } = stateOf(id);
  const pending = history.slice(delivered.length).at(-1);
  if (pending)
    return {
      headline: `${id} has proposed a balance of ${euros(pending.balance)}, and waits for a majority.`,
      offer: repairOf(view),
    };
  for (const other of nodes.filter((one) => stateOf(one).accepted < accepted)) {
    const stray = stateOf(other).history.findLast((one) => lacks(history, one));
    if (stray)
      return {
        headline: `${other}'s balance of ${euros(stray.balance)} is not in ${id}'s history.`,
        detail: `${other} will drop it on joining epoch ${accepted}.`,
        offer: repairOf(view),
      };
  }
  const outside = nodes.filter((one) => !view.connected(id, one) || stateOf(one).accepted !== accepted);
  const joining = view.settings.elections
    ? " A server joins once its election timer runs out and it finds the leader."
    : " Elections are off, so you choose who follows whom.";
  const prospect = outside.some((one) => view.connected(id, one)) ? joining : "";
  const isIntact = !lostAt(view) && !findBrokenLink(view);
  return {
    headline: `${id} leads epoch ${accepted}, and ${isIntact ? "the confirmed" : "its own"} balance is ${euros(delivered.at(-1)?.balance ?? initialBalance)}.`,
    detail:
      outside.length > 0
        ? `${subjectIs(outside)} not following it at the moment.${prospect}`
        : "An epoch is one leader's time in office. It computes each balance from the one before.",
    tone: isIntact ? "good" : "warning",
    offer: payAt(id, view),
  };
}

export function situation(view: ZabView): Outlook<Request> {
  const outlook = { ...leadership(view), ...deliveryWait(view) };
  const [move] = view.recent;
  const isRefused = move?.request?.type === "pay" && !takesPayments(move.stateOf(move.node ?? ""), view);
  return isRefused && !hasTaker(view)
    ? {
        ...outlook,
        headline: `${move.node} refused the payment.`,
        detail: `${outlook.headline} ${outlook.detail ?? ""}`.trim(),
      }
    : outlook;
}

/** A server delivers nothing unless it can reach a leader that has a quorum (§V). */
function deliveryWait(view: ZabView): Partial<Outlook<Request>> {
  const { nodes, settings } = view;
  const servers = runningNodes(view);
  if (!settings.elections && servers.length === nodes.length && servers.every(([, { choices }]) => choices === 0))
    return {};
  const [[leader, lead] = []] = servers
    .filter(([id, { leads }]) => leads?.phase === 3 && hasQuorum(id, view))
    .toSorted(([, a], [, b]) => b.accepted - a.accepted);
  const waiters = servers.filter(
    ([, { accepted, delivered }]) => accepted !== lead?.accepted || delivered.length < lead.history.length,
  );
  if (lead && waiters.length === 0) return {};
  const isViable = waiters.some(([id]) => (leader === undefined ? hasQuorum(id, view) : view.connected(id, leader)));
  return {
    isUnfinished: true,
    section: "§V",
    ...(isViable && !settings.elections && { settings: { elections: true } }),
  };
}

function leadership(view: ZabView): Outlook<Request> {
  const { nodes, stateOf } = view;
  const [leader] = nodes
    .filter((id) => stateOf(id).leads?.phase === 3)
    .sort((a, b) => stateOf(b).accepted - stateOf(a).accepted);
  if (leader === undefined || !hasQuorum(leader, view)) return withoutLeader(view, leader);
  return nodes.filter((id) => stateOf(id).promised <= stateOf(leader).accepted).length >= majority(nodes)
    ? underLeader(leader, view)
    : {
        headline: `${leader} still thinks it leads, but too many servers have promised a later epoch.`,
        tone: "warning",
        offer: repairOf(view),
      };
}

const leadersIn = (view: ZabView): readonly NodeId[] =>
  runningNodes(view).flatMap(([id, { leads }]) => (leads?.phase === 3 ? id : []));

const crashLeader: Move<Request> = { kind: "crash", node: "S1" };

const joinsEpoch = ({ node = "", before, states }: Step<ZabTypes>): boolean =>
  before[node]?.accepted !== states[node]?.accepted;

const balanceOf = (history: History): string => euros(history.at(-1)?.balance ?? initialBalance);

function describeCatchUp({ played }: ZabView): WinReport | undefined {
  const step = played.at(-1);
  if (!step) return undefined;
  const [before, after] = historyChange(step);
  const missed = after.filter((one) => lacks(before, one));
  const payments = joinList(missed.map((one) => euros(paymentAmount(one))));
  return {
    title: `${step.node} copies the ${payments} that it missed`,
    text: `${step.node} was elected with a balance of ${balanceOf(before)}. Before leading, it copied ${payments} from its followers' histories, and now has ${balanceOf(after)}.`,
  };
}

function describeTruncation({ played }: ZabView): WinReport | undefined {
  const step = played.at(-1);
  if (step?.node === undefined) return undefined;
  const [before, after] = historyChange(step);
  const dropped = joinList(before.filter((one) => lacks(after, one)).map((one) => euros(paymentAmount(one))));
  return {
    title: `${step.node} drops ${dropped}`,
    text: `${step.node} had ${formatCount(before.length, "payment")}, but adopted a history of ${after.length} on joining epoch ${step.stateOf(step.node).accepted}. That drops ${dropped}.`,
  };
}

const hasPaid = ({ played }: ZabView): boolean => played.some(({ request }) => request?.type === "pay");

const firstMoves: FirstMoves<ZabTypes> = [
  (view) =>
    leadersIn(view).includes("S1") &&
    !hasPaid(view) && {
      title: "One account, on three servers",
      text: "S1, the leader, computes each new balance from the one before, and broadcasts the result. A payment is committed once a majority has logged it.",
      move: repairOf(view) ?? payAt("S1", view),
    },
  (view) => {
    const { history, delivered } = view.stateOf("S1");
    return (
      leadersIn(view).includes("S1") &&
      hasPaid(view) &&
      delivered.length === history.length && {
        title: `The balance is now ${balanceOf(delivered)}`,
        text: "S1 has confirmed the payment, and the next balance will build on it. What if S1 dies first?",
        move: repairOf(view) ?? crashLeader,
      }
    );
  },
  (view) => {
    const leader = leadersIn(view).find((id) => id !== "S1" && hasQuorum(id, view));
    if (leader === undefined || !hasPaid(view)) return undefined;
    const { history, accepted } = view.stateOf(leader);
    return (
      view.stateOf("S1").history.every((one) => !lacks(history, one)) && {
        title: `${leader} leads epoch ${accepted}, and no payment is lost`,
        text: `Before taking any payment, ${leader} got a majority to adopt the newest of their histories. So it carries on from ${balanceOf(history)}, and no balance rests on one that was lost.`,
      }
    );
  },
];

export const play: FreePlay<ZabTypes> = {
  from: "new-epoch",
  requests: (node, run) => {
    const { nodes, settings, stateOf } = run;
    // During an election, the client may try any server, and is refused.
    const mayPay = takesPayments(stateOf(node), run) || (settings.elections && !hasTaker(run));
    const leaders = settings.elections ? [] : nodes.filter((id) => id !== node);
    return [
      ...(mayPay ? [nextPayment(stateOf(node))] : []),
      ...leaders.map((leader): Request => ({ type: "follow", leader })),
    ];
  },
  losesMessages: ({ settings }) => settings.elections,
  settings: ["servers", "elections"],
  isMinor: ({ message }) => ["PING", "PONG", "LOOKING", "STATUS"].includes(message.type),
  countdown: (timer, node, view) => {
    if (timer === "election") return leadersIn(view).some((id) => view.connected(id, node)) ? undefined : "election";
    return timer === "answers" && !hasQuorum(node, view) ? "stops waiting" : undefined;
  },
  firstMoves,
  challenges: {
    behind: {
      title: "Elect a leader that missed a payment",
      hint: "Crash S2 and pay in. Then crash S1 and restart S2, which wins as the lowest-numbered server.",
      reached: ({ played }) =>
        played
          .slice(-1)
          .filter(({ message }) => message?.type === "ACK-E")
          .map(historyChange)
          .some(([before, after]) => after.some((one) => lacks(before, one))),
      won: describeCatchUp,
      showMe: [
        { kind: "crash", node: "S2" },
        (view) => payAt("S1", view),
        ({ stateOf }) => (stateOf("S3").delivered.length > stateOf("S2").delivered.length ? crashLeader : undefined),
        () => ({ kind: "restart", node: "S2" }),
      ],
    },
    longest: {
      title: "Make the longest history lose",
      hint: "Cut both of S1's lines, and pay in before it notices. Once S2 leads, restore the lines.",
      pausesAt: (view) =>
        leadersIn(view).some(
          (id) => !hasQuorum(id, view) && view.stateOf(id).history.length === view.stateOf(id).delivered.length,
        ),
      reached: ({ played }) =>
        played
          .slice(-1)
          .filter(joinsEpoch)
          .map(historyChange)
          .some(([before, after]) => after.length < before.length),
      won: describeTruncation,
      showMe: [
        { kind: "isolate", node: "S1" },
        (view) => payAt("S1", view),
        ({ stateOf }) => (stateOf("S2").leads?.phase === 3 ? { kind: "reconnect", node: "S1" } : undefined),
      ],
    },
  },
};
