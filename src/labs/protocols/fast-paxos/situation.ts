// One sentence for any state of Fast Paxos. The cases are tried in order of importance.
import {
  describeObstacles,
  formatCount,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairAmong,
  repairOf,
  runningNodes,
  upperFirst,
} from "../lab-kit";
import {
  classicQuorum,
  clients,
  coordinator,
  type FastPaxos,
  isFastRound,
  nameOf,
  proposalOf,
  quorumSize,
  type Request,
} from "./state";
import { hasSplit, talliesIn, type Tally, winnerOf } from "./tallies";
import { chosenValues, learnedValue } from "./votes";

type FastView = PlayView<FastPaxos>;
type Case = Outlook<Request> | undefined;

export const propose = (node: NodeId): Move<Request> => ({ kind: "request", node, request: proposalOf(node) });

/** Returns the first round in which a value was chosen. */
export const decidingTally = (view: FastView): Tally | undefined =>
  talliesIn(view.states).find((tally) => winnerOf(tally, view) !== undefined);

export const isSplit = (view: FastView): boolean => talliesIn(view.states).some((tally) => hasSplit(tally, view));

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
  const [name, round] = [upperFirst(nameOf(value)), decidingTally(view)?.round ?? 1];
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
  const [{ length: reached }, repair] = [reachableFrom(view, coordinator, nodes), nextRepair(view)];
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
  const [needed, offer] = [quorumSize(round, view), idle === undefined ? repair : propose(idle)];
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
  return isFastRound(round, view)
    ? {
        headline: "The fast round is open.",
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
  const { nodes, states, settings, down } = view;
  const hasProposal = Object.values(states).some((state) => state.role === "client" && state.proposed !== null);
  const isAwaited = runningNodes(view).some(
    ([, state]) => state.role === "client" && state.proposed !== null && !state.isAnswered,
  );
  if (learnedValue(view) === null ? !hasProposal : !settings.retries || !isAwaited) return {};
  const hasMajority = nodes.some((id) => reachableFrom(view, id, nodes).length >= classicQuorum(nodes.length));
  const blocks = !hasMajority || (settings.retries && !isAwaited && !down.includes(coordinator));
  return { blocks, section: "§3.3", ...(!blocks && !settings.retries && { settings: { retries: true } }) };
}

export const situation = (view: FastView): Outlook<Request> => ({
  ...(decision(view) ?? voting(view)),
  ...proposalWait(view),
});
