// The free play of Fast Paxos: a sentence for any state, and the challenges. The cases are tried in order of
// importance.
import {
  describeObstacles,
  type FirstMoves,
  formatCount,
  type FreePlay,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairAmong,
  repairOf,
  requestMove,
  runningNodes,
  upperFirst,
  type WinReport,
} from "../lab-kit";
import { hasSplit, talliesIn, type Tally, winnerOf } from "./picture";
import { chosenValues, learnedValue, votesInRound } from "./properties";
import { quorumSize } from "./protocol";
import {
  classicQuorum,
  clients,
  coordinator,
  type FastPaxos,
  isFastRound,
  nameOf,
  proposalOf,
  type Request,
} from "./state";

type FastView = PlayView<FastPaxos>;
type Case = Outlook<Request> | undefined;

const propose = (node: NodeId): Move<Request> => requestMove(node, proposalOf(node));

/** Returns the first round in which a value was chosen. */
const decidingTally = (view: FastView): Tally | undefined =>
  talliesIn(view.states).find((tally) => winnerOf(tally, view) !== undefined);

const isSplit = (view: FastView): boolean => talliesIn(view.states).some((tally) => hasSplit(tally, view));

/** Repairs Lead and its links first, then the voters, and the clients last. */
const nextRepair = (view: FastView): Move<Request> | undefined =>
  repairAmong(view, [coordinator, ...view.nodes.filter((id) => view.connected(id, id))]) ??
  repairAmong(view, view.nodes) ??
  repairOf(view);

function decision(view: FastView): Case {
  const [value, other] = chosenValues(Object.values(view.states), view);
  if (value === undefined) return undefined;
  if (other !== undefined)
    return {
      headline: "Both tea and coffee have been chosen.",
      detail: "Each had the votes of a quorum, so agreement is lost.",
      tone: "bad",
      isOver: true,
    };
  const name = upperFirst(nameOf(value));
  const round = decidingTally(view)?.round ?? 1;
  if (learnedValue(view) === null)
    return {
      headline: `${name} is chosen, but Lead does not know it yet.`,
      detail: `A quorum voted for it in round ${round}.`,
      offer: nextRepair(view),
    };
  const votes = `That took ${quorumSize(round, view)} of ${view.nodes.length} votes.`;
  return {
    headline: `${name} was chosen in round ${round}, a ${isFastRound(round, view) ? "fast" : "classic"} round.`,
    detail:
      round > 1 && isFastRound(1, view) ? `${votes} The first round failed, so the shortcut saved nothing.` : votes,
    tone: "good",
    isOver: true,
  };
}

function voting(view: FastView): Outlook<Request> {
  const { nodes, states } = view;
  const { length: reached } = reachableFrom(view, coordinator, nodes);
  const repair = nextRepair(view);
  const obstacle =
    describeObstacles(view, coordinator, [coordinator]).trim() ||
    `Lead needs at least ${classicQuorum(nodes.length)} voters.`;
  const couldElect = nodes.some((id) => reachableFrom(view, id, nodes).length >= classicQuorum(nodes.length));
  if (reached < classicQuorum(nodes.length))
    return {
      headline: view.connected(coordinator, coordinator)
        ? "Lead cannot reach enough voters for any kind of round."
        : "Nobody is counting the votes.",
      detail: couldElect
        ? `${obstacle} A real system could elect another leader, but this simulation does not.`
        : obstacle + describeObstacles(view, coordinator, nodes),
      tone: "warning",
      offer: repair,
    };
  const round = talliesIn(states).at(-1)?.round ?? 1;
  const idle = clients.find((id) => {
    const state = states[id];
    return state?.role === "client" && state.proposed === null && view.connected(id, id);
  });
  const needed = quorumSize(round, view);
  const offer = idle === undefined ? repair : propose(idle);
  if (view.rules.oneVote && isSplit(view))
    return {
      headline: "The vote is split, so it takes another round.",
      detail: `Neither value can get ${quorumSize(1, view)} votes in round 1.`,
      tone: "warning",
      offer,
    };
  if (reached < needed)
    return {
      headline: "Lead can reach enough voters for a classic round, but not for a fast one.",
      detail: `It can reach ${formatCount(reached, "voter")}, and a fast round needs ${needed}.`,
      tone: "warning",
      offer,
    };
  const votes = votesInRound(view, round);
  const [tea, coffee] = clients.map((id) => votes.filter((value) => value === proposalOf(id).value).length);
  return isFastRound(round, view)
    ? {
        headline:
          votes.length === 0
            ? "The fast round is open."
            : `Tea has ${formatCount(tea ?? 0, "vote")}, and coffee has ${coffee || "none"}.`,
        detail: `Clients go straight to the voters, and ${needed} of ${nodes.length} must vote for the same value.`,
        offer,
      }
    : {
        headline: "Lead is running a classic round.",
        detail: `Only Lead may put a value to the vote, and ${needed} of ${nodes.length} votes are enough.`,
        offer,
      };
}

/** Says whether a proposal could still get its answer. Progress needs a majority, and a client that stays up (§3.3). */
function proposalWait(view: FastView): Partial<Outlook<Request>> {
  const { nodes, states, settings } = view;
  const hasProposal = Object.values(states).some((state) => state.role === "client" && state.proposed !== null);
  const isAwaited = runningNodes(view).some(
    ([, state]) => state.role === "client" && state.proposed !== null && !state.isAnswered,
  );
  if (learnedValue(view) === null ? !hasProposal : !settings.retries || !isAwaited) return {};
  const hasMajority = nodes.some((id) => reachableFrom(view, id, nodes).length >= classicQuorum(nodes.length));
  return {
    isUnfinished: true,
    section: "§3.3",
    ...(hasMajority && !settings.retries && { settings: { retries: true } }),
  };
}

export const situation = (view: FastView): Outlook<Request> => ({
  ...(decision(view) ?? voting(view)),
  ...proposalWait(view),
});

/** Returns whether Lead learnt the outcome in a fast round, or undefined until Ann has been told it. */
function wasAnsweredFast(view: PlayView<FastPaxos>): boolean | undefined {
  const ann = view.stateOf("Ann");
  const lead = view.stateOf(coordinator);
  const isAnswered = ann.role === "client" && ann.isAnswered;
  return isAnswered && lead.role === "coordinator" ? isFastRound(lead.round, view) : undefined;
}

/** Returns Ann's proposals that will reach a voter unless the user steps in. */
const teaOnItsWay = ({ arriving }: FastView) => arriving.filter(({ from, to }) => from === "Ann" && to !== coordinator);

function holdTea(view: FastView): Move<Request> | undefined {
  const [next] = teaOnItsWay(view);
  return next && { kind: "hold", id: next.id };
}

function describeSplit(view: FastView): WinReport {
  const round = talliesIn(view.states).find((tally) => hasSplit(tally, view))?.round ?? 1;
  const votes = votesInRound(view, round);
  const countFor = (id: NodeId): number => votes.filter((value) => value === proposalOf(id).value).length;
  return {
    title: "The vote is split",
    text: `Tea has ${formatCount(countFor("Ann"), "vote")} and coffee has ${countFor("Bob")}, so neither can reach the ${quorumSize(round, view)} that round ${round} needs.`,
  };
}

function describeSlowAnswer(view: FastView): WinReport {
  const lead = view.stateOf(coordinator);
  return {
    title: "Ann is answered late",
    text: `The shortcut needs ${quorumSize(1, view)} matching votes. Lead had to go on to round ${lead.role === "coordinator" ? lead.round : 2}, a classic round, before it could answer Ann.`,
    on: ["Ann"],
  };
}

/** Returns whether tea is on course to win the fast round, with some of its votes still to be cast. */
function isTeaWinning(view: FastView): boolean {
  const cast = votesInRound(view, 1).filter((value) => value === proposalOf("Ann").value).length;
  const { length: expected } = teaOnItsWay(view);
  return expected > 0 && cast + expected >= quorumSize(1, view);
}

const hasProposed = (id: NodeId, { stateOf }: FastView): boolean => {
  const state = stateOf(id);
  return state.role === "client" && state.proposed !== null;
};

const firstMoves: FirstMoves<FastPaxos> = [
  (view) =>
    clients.every((id) => !hasProposed(id, view)) &&
    !repairOf(view) && {
      title: "Clients go straight to the voters",
      text: "Lead has opened a fast round, in which each voter votes for the first proposal to reach it. Lead only counts.",
      move: propose("Ann"),
    },
  (view) => {
    const { length } = votesInRound(view, 1);
    const [next] = teaOnItsWay(view);
    return (
      next &&
      length === classicQuorum(view.nodes.length) &&
      !hasProposed("Bob", view) &&
      isTeaWinning(view) && {
        title: "A majority is not enough",
        text: `Tea has ${length} of ${view.nodes.length} votes, which would settle a classic round. But with no leader to pick one value, a fast round needs ${quorumSize(1, view)}.`,
        move: { kind: "deliver", id: next.id },
        label: `Let ${next.to} vote`,
      }
    );
  },
  (view) =>
    wasAnsweredFast(view) === true &&
    learnedValue(view) === proposalOf("Ann").value && {
      title: "One message delay saved, for a larger quorum",
      text: `Tea was chosen without passing through Lead, but that took ${quorumSize(1, view)} matching votes. If two proposals split the voters, Lead has to run another round.`,
    },
];

export const play: FreePlay<FastPaxos> = {
  from: "same-order#0",
  values: { roundMax: 999, waits: true },
  settings: ["acceptors", "first", "recovery", "spread"],
  remark: (run) => `${quorumSize(1, run)} votes for the shortcut`,
  losesMessages: true,
  // A client has nothing to do after it has proposed, so its crash would show nothing.
  faults: (node) => [
    ...(clients.some((id) => id === node) ? [] : (["crash", "pause"] as const)),
    "isolate",
    "cut",
    "drop",
    "delay",
  ],
  countdown: (timer) => (timer === "patience" ? "next round" : undefined),
  firstMoves,
  challenges: {
    split: {
      title: "Split the vote between tea and coffee",
      hint: "Let Bob propose, and hold two of Ann's messages, so that those voters hear of coffee first.",
      opening: [propose("Ann")],
      pausesAt: (view) => votesInRound(view, 1).length >= 2 && isTeaWinning(view),
      reached: isSplit,
      won: describeSplit,
      showMe: [propose("Bob"), holdTea, holdTea],
    },
    slowed: {
      title: "Slow Ann down without stopping her",
      hint: "Crash two voters before they vote, and wait for Lead to start a classic round.",
      from: "two-delays#0",
      opening: [propose("Ann")],
      applies: ({ first }) => first === "fast",
      pausesAt: isTeaWinning,
      reached: (view) => isFastRound(1, view) && wasAnsweredFast(view) === false,
      won: describeSlowAnswer,
      showMe: [{ kind: "crash", node: "D" }, () => ({ kind: "crash", node: "E" })],
    },
  },
};
