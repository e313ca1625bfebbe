// Free play with one sequence number, in which the user plays the liar.
import {
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  upperFirst,
  type WinReport,
} from "../lab-kit";
import { quorumSize, supporters } from "./protocol";
import {
  client,
  honestReplicas,
  isPrepared,
  isSigned,
  type Operation,
  operations,
  type PbftTypes,
  primaryOf,
  type Request,
  requestName,
  resultName,
} from "./state";
import { hasWrongResult, replicasThatExecuted } from "./violations";

type PbftView = PlayView<PbftTypes>;

const propose = (to: NodeId, operation: Operation): Move<Request> =>
  requestMove("R0", { type: "tell", view: 0, to, operation });
const twoStories = [propose("R1", "x"), () => propose("R2", "y")];

const executedRequests = (view: PbftView): readonly Operation[] =>
  operations.filter((one) => replicasThatExecuted(view, one).length > 0);

/** Says how far the first honest, running replica that has executed nothing has got. */
function describeLaggard(view: PbftView): string {
  const laggard = honestReplicas(view).find(({ id, executed }) => !executed && view.connected(id, id));
  if (!laggard) return "";
  const { id, accepted } = laggard;
  if (!accepted) return `${id} has no proposal to vote for.`;
  if (isPrepared(laggard)) return `${id} is still waiting for confirmations.`;
  const { nodes, rules, settings } = view;
  const { length } = supporters(laggard, "Prepare", { nodes, rules, settings, self: id });
  return `${id} has ${formatCount(length, "vote")} for “${requestName(accepted)}”, and needs ${quorumSize(view)}.`;
}

function outcome(view: PbftView): Outlook<Request> | undefined {
  const [executed, rival] = executedRequests(view);
  const deed = (operation: Operation): string =>
    `${joinList(replicasThatExecuted(view, operation))} ${resultName(operation)}`;
  const broken = (headline: string): Outlook<Request> => ({ headline, tone: "bad", isOver: true });
  if (Object.values(view.states).some(hasWrongResult)) return broken("The client has accepted a wrong result.");
  if (!executed) return undefined;
  if (rival) return broken(`${deed(executed)}, but ${deed(rival)}.`);
  if (!isSigned(executed, view)) return broken(`${deed(executed)}, which no client asked for.`);
  if (honestReplicas(view).every((replica) => replica.executed))
    return { headline: `Every honest replica has ${resultName(executed)}.`, tone: "good", isOver: true };
  const offer = repairOf(view);
  return {
    headline: `${deed(executed)}.`,
    detail: describeLaggard(view),
    offer,
    isOver: !offer && view.inFlight.length + view.timers.length === 0,
  };
}

function nextMove(view: PbftView): Move<Request> | undefined {
  const asker = view.states[client];
  const first = view.stateOf("R0");
  if (asker?.role === "client" && !asker.asked) return requestMove(client, { type: "ask" });
  if (first.role !== "liar") return repairOf(view) ?? requestMove("R0", { type: "ask" });
  const untold = honestReplicas(view).find((one) => one.view === 0 && !first.told.some(({ to }) => to === one.id));
  return untold ? propose(untold.id, first.told.length === 1 ? "y" : "x") : repairOf(view);
}

function progress(view: PbftView): Outlook<Request> {
  const honest = honestReplicas(view);
  const needed = quorumSize(view);
  const offer = nextMove(view);
  // The liar's votes are counted without being sent.
  const voters = (id: NodeId): number =>
    reachableFrom(
      view,
      id,
      honest.map((one) => one.id),
    ).length +
    view.nodes.length -
    honest.length;
  if (honest.every(({ id }) => voters(id) < needed))
    return {
      headline: `No ${needed} replicas can reach each other, and every decision needs that many.`,
      tone: "warning",
      offer: repairOf(view),
    };
  const latest = Math.max(...honest.map((one) => one.view));
  const primary = primaryOf(latest, view.nodes);
  const ahead = honest.filter((one) => one.view === latest);
  if (ahead.every(({ active }) => !active)) {
    const isStuck = view.inFlight.length + view.timers.length === 0;
    return {
      headline: `A view change would make ${primary} the primary.`,
      detail: `${joinList(ahead.map(({ id }) => id))} asked for it, and ${primary} needs ${needed} such requests.${isStuck ? " A real replica would resend its request, but these do not." : ""}`,
      offer: repairOf(view),
      isOver: isStuck && !repairOf(view),
    };
  }
  const [accepted, other] = operations.filter((operation) => ahead.some((one) => one.accepted === operation));
  if (other)
    return {
      headline: `${primary} has told two stories.`,
      detail: `Each needs ${needed} votes.`,
      tone: "warning",
      offer,
    };
  const detail = `A request needs ${needed} votes${view.rules.commit ? `, and then ${needed} confirmations` : ""}.`;
  const prepared = ahead.filter(isPrepared).map(({ id }) => id);
  if (accepted && prepared.length > 0)
    return {
      headline: `“${upperFirst(requestName(accepted))}” has enough votes at ${joinList(prepared)}.`,
      detail: `Each replica confirms that to the others, and needs ${needed} confirmations before it pays.`,
      offer,
    };
  if (accepted) return { headline: `${primary} has proposed “${requestName(accepted)}”.`, detail, offer };
  return {
    headline:
      primary === view.settings.liar
        ? `You are ${primary}, the lying primary.`
        : `${primary} is the primary, and has proposed nothing yet.`,
    detail,
    offer,
  };
}

/** Whether the client awaits its result, or a backup a request that too few have executed. */
function isUnfinished(view: PbftView): boolean {
  const { connected } = view;
  const asker = view.states[client];
  const honest = honestReplicas(view);
  if (asker?.role === "client" && asker.asked && asker.result === null && connected(client, client)) return true;
  const isAwaited = honest.some(
    ({ id, executed, accepted, active }) => connected(id, id) && !executed && (accepted || !active),
  );
  return isAwaited && honest.filter(({ executed }) => executed).length < 2;
}

export const situation = (view: PbftView): Outlook<Request> => ({
  ...(outcome(view) ?? progress(view)),
  isUnfinished: isUnfinished(view),
  // Progress needs 2f + 1 correct replicas that can reach each other and whoever is waiting.
  section: "§3",
});

/** Returns whether R0 proposed both requests before any later view had begun. */
const hasLiedAsPrimary = ({ steps }: PbftView): boolean =>
  steps.some(({ stateOf, states }) => {
    const liar = stateOf("R0");
    return (
      liar.role === "liar" &&
      new Set(liar.told.map(({ operation }) => operation)).size > 1 &&
      !Object.values(states).some((one) => one.role === "replica" && one.view > 0 && one.active)
    );
  });

/** Proposes the same payment to every honest replica but the last. */
function leaveOneOut(view: PbftView): Move<Request> | undefined {
  const next = honestReplicas(view).slice(0, -1)[view.played.filter(({ request }) => request).length];
  return next && propose(next.id, "x");
}

const hasDisagreement = (view: PbftView): boolean => executedRequests(view).length > 1;

function describeReplacement(view: PbftView): WinReport {
  const latest = Math.max(...honestReplicas(view).map((one) => one.view));
  const deeds = executedRequests(view).map((one) => `${joinList(replicasThatExecuted(view, one))} ${resultName(one)}`);
  return {
    title: "The liar is replaced",
    text: `You told two stories as R0, and the others moved on to view ${latest}, whose primary is ${primaryOf(latest, view.nodes)}. ${deeds.join(", but ")}.`,
    on: ["R0"],
  };
}

/** Returns whether a backup has yet to hear from the liar, and only its timeout is left to happen. */
function isAboutToTimeOut(view: PbftView): boolean {
  const liar = view.stateOf("R0");
  const honest = honestReplicas(view);
  if (liar.role !== "liar" || view.inFlight.length > 0 || honest.some((one) => one.view > 0)) return false;
  const stories = new Set(liar.told.map(({ operation }) => operation));
  return stories.size === 1 && liar.told.length < honest.length;
}

export const play: FreePlay<PbftTypes> = {
  from: "silent-replica#0",
  // The liar's votes are never sent, so no fault could stop them.
  faults: (node, { settings }) =>
    node === settings.liar ? ["drop", "delay"] : ["crash", "isolate", "pause", "cut", "drop", "delay"],
  settings: ["replicas", "liar", "clients"],
  button: (request) =>
    request.type === "tell" ? { under: request.to, text: requestName(request.operation) } : undefined,
  countdown: (timer, _, view) => (timer === "view" && view.arriving.length === 0 ? "view change" : undefined),
  challenges: {
    split: {
      title: "Make honest replicas pay different people",
      hint: "R1 and R2 have paid Ann, so propose “pay Bob” to R3.",
      from: "one-winner#0",
      settings: { replicas: 4 },
      guards: ["quorum", "once"],
      opening: leaveOneOut,
      pausesAt: isAboutToTimeOut,
      reached: hasDisagreement,
      showMe: [propose("R3", "y")],
    },
    three: {
      title: "Split a cluster of only three replicas",
      hint: "Propose “pay Bob” to R2. Two votes must be enough here, and one of them is yours.",
      from: "one-winner#0",
      settings: { replicas: 3 },
      opening: leaveOneOut,
      pausesAt: isAboutToTimeOut,
      reached: hasDisagreement,
      showMe: [propose("R2", "y")],
    },
    replaced: {
      title: "Lie, and get yourself replaced",
      hint: "You are R0. Propose different payments to two backups.",
      from: "one-winner#0",
      settings: { replicas: 4 },
      pausesAt: isAboutToTimeOut,
      reached: (view) => hasLiedAsPrimary(view) && honestReplicas(view).every((one) => one.executed && one.view > 0),
      won: describeReplacement,
      showMe: twoStories,
    },
  },
};
