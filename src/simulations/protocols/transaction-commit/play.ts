// Free play with one transaction: who has voted, who knows the outcome, and who is blocked.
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
  sends,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { acceptors, type CommitTypes, leaderOf, type Request, type Server, usesPaxos } from "./state";

type CommitView = PlayView<CommitTypes>;

export const commit: Move<Request> = requestMove("A", { type: "commit" });
export const crashA: Move<Request> = { kind: "crash", node: "A" };

const inState = ({ nodes, stateOf }: CommitView, ...states: readonly Server["participant"][]): readonly NodeId[] =>
  nodes.filter((id) => states.includes(stateOf(id).participant));
const have = (nodes: readonly NodeId[]): string => `${joinList(nodes)} ${nodes.length === 1 ? "has" : "have"}`;

/** Returns the running servers that are prepared, and to which no decision is on its way. */
export const inDoubt = (view: CommitView): readonly NodeId[] =>
  inState(view, "prepared").filter(
    (id) =>
      view.connected(id, id) && !view.inFlight.some(({ to, message }) => to === id && message.type === "Decision"),
  );

/** Returns the step in which a leader first decided. */
const firstDecision = ({ steps }: CommitView) => steps.find(sends("Decision"));

/** Describes the prepared servers that have lost their coordinator, if any. */
function orphans(view: CommitView): Outlook<Request> | undefined {
  const waiting = inDoubt(view);
  const leader = leaderOf(Math.max(...view.nodes.map((id) => view.stateOf(id).ballot)), view);
  const cutOff = waiting.filter((id) => !view.connected(id, leader));
  const warning = { tone: "warning", offer: repairOf(view) } as const;
  if (!usesPaxos(view)) {
    if (cutOff.length === 0) return undefined;
    const detail = view.rules.wait
      ? "A prepared server holds its locks until it hears the decision, however long that takes."
      : "Here, a prepared server aborts when it times out, whatever was decided.";
    return {
      headline: `${have(cutOff)} voted yes, but cannot reach the coordinator.`,
      detail,
      ...warning,
      isUnfinished: true,
      section: "§3.3",
    };
  }
  const blocked = waiting.filter((id) => reachableFrom(view, id, acceptors(view)).length <= view.settings.faults);
  if (blocked.length > 0)
    return {
      headline: `${subjectIs(blocked)} prepared, but cannot reach a majority of the acceptors.`,
      ...warning,
      isUnfinished: true,
      section: "§4.2",
    };
  if (cutOff.length === 0) return undefined;
  return {
    headline: `The leader, ${leader}, is out of reach.`,
    detail: "A majority of the acceptors is left, so another server can finish the job.",
    isUnfinished: true,
    section: "§4.2",
  };
}

function progress(view: CommitView): Outlook<Request> {
  const { nodes, stateOf, timers, inFlight } = view;
  const undecided = inState(view, "working", "prepared");
  const aborted = inState(view, "aborted");
  const decision =
    inState(view, "committed").length > 0 ? "commit" : nodes.map((id) => stateOf(id).decision).find(Boolean);
  const [idle] =
    timers.length + inFlight.length === 0 ? inState(view, "working").filter((id) => view.connected(id, id)) : [];
  const giveUp: Move<Request> | undefined = idle === undefined ? undefined : requestMove(idle, { type: "refuse" });
  const isNew = stateOf("A").participant === "working";
  const offer = repairOf(view) ?? (isNew ? commit : decision === "commit" ? undefined : giveUp);
  if (decision)
    return {
      headline: `The decision is to ${decision}, but not everyone knows.`,
      detail: `${have(undecided)} yet to hear it.${decision === "abort" && idle !== undefined ? ` The decision is not resent, but ${idle} never voted, so it may abort by itself.` : ""}`,
      offer,
    };
  if (aborted.length > 0)
    return { headline: `${have(aborted)} aborted, and the others do not know the outcome yet.`, offer };
  if (isNew)
    return {
      headline: "Nobody has voted yet, so the transaction could go either way.",
      detail: "It commits only if every participant votes yes.",
      offer,
    };
  const [successor] = nodes
    .filter((id) => stateOf(id).ballot > 0)
    .sort((a, b) => stateOf(b).ballot - stateOf(a).ballot);
  if (successor !== undefined)
    return { headline: `${successor} has started a new ballot, to finish the transaction.`, offer };
  const { length } = inState(view, "prepared");
  return {
    headline: length === nodes.length ? "Everyone has voted yes, but nothing is decided yet." : "The vote has begun.",
    detail: `Counting any that have not arrived, the yes votes stand at ${length} of ${nodes.length}.${length < nodes.length && view.rules.all ? " A single no would still abort the transaction." : ""}`,
    offer,
  };
}

/** A server that has not prepared would time out and abort (§2), and in Paxos Commit a new leader would finish. */
function voteWait(view: CommitView): Partial<Outlook<Request>> {
  const isWaiting = inState(view, "working", "prepared").some((id) => view.connected(id, id));
  return isWaiting && view.nodes.some((id) => view.stateOf(id).begun)
    ? { isUnfinished: true, section: usesPaxos(view) ? "§4.2" : "§2" }
    : {};
}

export function situation(view: CommitView): Outlook<Request> {
  const committed = inState(view, "committed");
  const aborted = inState(view, "aborted");
  if (committed.length > 0 && aborted.length > 0)
    return { headline: `${have(committed)} committed, but ${have(aborted)} aborted.`, tone: "bad", isOver: true };
  if (committed.length + aborted.length < view.nodes.length)
    return orphans(view) ?? { ...progress(view), ...voteWait(view) };
  return {
    headline: `Every server has ${aborted.length > 0 ? "aborted" : "committed"} and released its locks.`,
    tone: "good",
    isOver: true,
  };
}

const describeFreeze = (view: CommitView): WinReport => ({
  title: "Locked, and waiting for A",
  text: `${have(inDoubt(view))} voted yes, and timed out without a decision. With A down, they keep their locks.`,
  on: inDoubt(view),
});

const describeTakeover = (view: CommitView): WinReport => ({
  title: "Committed without A",
  text: `${firstDecision(view)?.node} made the decision while A was down, and ${have(inState(view, "committed"))} committed.`,
});

export const isAboutToDecide = (view: CommitView): boolean =>
  inState(view, "prepared").length === view.nodes.length && view.down.length === 0 && !firstDecision(view);

const firstMoves: FirstMoves<CommitTypes> = [
  (view) =>
    inState(view, "working").length === view.nodes.length &&
    !repairOf(view) && {
      title: "All three commit, or none does",
      text: "A, the coordinator, first collects a vote from every server, and then announces the decision. A single no aborts the transaction.",
      move: commit,
    },
  (view) =>
    isAboutToDecide(view) && {
      title: "The yes votes have not all reached A yet",
      text: "A yes is a promise: B and C must now hold their locks until they hear the decision. What if A dies before making it?",
      move: crashA,
    },
  (view) =>
    view.down.join() === "A" &&
    inDoubt(view).length === 2 &&
    view.recent.some(({ kind }) => kind === "timer") && {
      title: "B and C are healthy, but blocked",
      text: "For all they know, A decided to commit, or to abort, just before it crashed. A timeout cannot tell them which.",
      move: { kind: "restart", node: "A" },
    },
  (view) => {
    const outcome = (["committed", "aborted"] as const).find((one) => inState(view, one).length === view.nodes.length);
    const hasBlocked = view.played.some(({ kind, down }) => kind === "timer" && down.includes("A"));
    return (
      outcome &&
      hasBlocked &&
      !view.down.includes("A") && {
        title: `All three have ${outcome}, once A was back`,
        text: "Two-phase commit never splits the outcome, but one crash can block everybody. Paxos Commit stores the votes at a majority, so that another server can finish.",
      }
    );
  },
];

export const play: FreePlay<CommitTypes> = {
  from: "normal#0",
  values: { ballotMax: 99 },
  losesMessages: true,
  settings: ["protocol", "servers"],
  countdown: (timer, node, view) => (timer === "decision" && inDoubt(view).includes(node) ? "timeout" : undefined),
  firstMoves,
  challenges: {
    freeze: {
      title: "Freeze two healthy servers with one crash",
      hint: "Crash A, the coordinator, after it has asked for votes and before it decides.",
      settings: { protocol: "two-phase" },
      opening: [commit],
      pausesAt: isAboutToDecide,
      reached: (view) =>
        view.down.join() === "A" &&
        inDoubt(view).filter((id) => view.recent.some(({ kind, node }) => kind === "timer" && node === id)).length > 1,
      won: describeFreeze,
      showMe: [crashA],
    },
    split: {
      title: "Commit at one server and abort at another",
      hint: "Cut the line between A and C while the decision is on its way, and wait for C to time out.",
      settings: { protocol: "two-phase" },
      guards: ["wait", "all", "disk"],
      opening: [commit],
      pausesAt: ({ arriving, nodes }) =>
        arriving.filter(({ message }) => message.type === "Decision").length === nodes.length - 1,
      reached: (view) => inState(view, "committed").length > 0 && inState(view, "aborted").length > 0,
      showMe: [{ kind: "cut", links: [["A", "C"]] }],
    },
    survive: {
      title: "Commit without the coordinator",
      hint: "Crash A before it decides, and wait for another server to take over.",
      settings: { protocol: "paxos" },
      opening: [commit],
      pausesAt: isAboutToDecide,
      reached: (view) => inState(view, "committed").length > 1 && firstDecision(view)?.down.includes("A") === true,
      won: describeTakeover,
      showMe: [crashA],
    },
  },
};
