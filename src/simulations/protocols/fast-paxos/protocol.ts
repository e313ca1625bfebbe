// Lamport, "Fast Paxos", Distributed Computing 19(2), 2006, §2 and §3: clients send a value directly to the acceptors.
// A run starts with phase 1 of round 1 complete and, in a fast round, the "any" message already delivered.
import type { Handlers, Next, NodeId } from "../lab-kit";
import { why } from "./reasons";
import {
  type Acceptor,
  classicQuorum,
  clients,
  type Config,
  coordinator,
  type Coordinator,
  type FastPaxos,
  fastQuorum,
  type Here,
  isFastRound,
  type Message,
  proposalOf,
  type Selection,
  sortByAcceptor,
  type Vote,
  type VoteReport,
} from "./state";

const roundTimeout = 200;

/** Longer than the coordinator's timeout, so that a retry usually finds a classic round open. */
const retryTimeout = 300;

export function quorumSize(round: number, config: Config): number {
  const { nodes, rules } = config;
  // §3.1: a fast round's quorum is three quarters of the acceptors, where a classic round's is a majority.
  if (rules.fastQuorum && isFastRound(round, config)) return fastQuorum(nodes.length);
  return classicQuorum(nodes.length);
}

function sendToAcceptors(message: Message, here: Here): void {
  for (const id of here.nodes) if (id !== here.self) here.send(id, message);
}

function sendProposal(value: string, isDirect: boolean, here: Here): void {
  if (isDirect) sendToAcceptors({ type: "Propose", value }, here);
  else here.send(coordinator, { type: "Propose", value });
  if (here.settings.retries) here.setTimer("retry", retryTimeout);
}

/** Phase 1a: starts a new round. It is a classic one, which needs fewer acceptors (§3.3). */
function startRound(lead: Coordinator, here: Here, hasCollision: boolean): Coordinator {
  const round = isFastRound(lead.round + 1, here) ? lead.round + 2 : lead.round + 1;
  if (round > here.settings.roundMax) return lead;
  sendToAcceptors({ type: "Prepare", round }, here);
  here.setTimer("patience", roundTimeout);
  why.startsRound(hasCollision, here);
  return { ...lead, round, phase: "asking", heard: [] };
}

/**
 * The value-selection rule of phase 2a (§3.1, Figure 2), applied to the last votes of a classic quorum. If the latest
 * round has votes for several values, picks the one that could have reached a quorum with the unreported votes.
 */
function selectValue(reports: readonly VoteReport[], config: Config): Selection | undefined {
  const votes = reports.flatMap(({ vote }) => vote ?? []);
  const latest = Math.max(...votes.map(({ round }) => round));
  const values = [...new Set(votes.filter(({ round }) => round === latest).map((vote) => vote.value))].sort();
  const votesAgainst = (one: string): number =>
    reports.filter(({ vote }) => vote?.round !== latest || vote.value !== one).length;
  // Of the values voted for in the latest round, propose the one that may have been chosen, because too few acceptors
  // are known to be against it. If there is none, any of the values is safe.
  const possible = values.filter((one) => votesAgainst(one) <= config.nodes.length - quorumSize(latest, config));
  const value = config.rules.choice ? (possible[0] ?? values[0]) : values[0];

  return value === undefined ? undefined : { value, latest, values, possible };
}

function askForVotes(round: number, value: string, here: Here): void {
  sendToAcceptors({ type: "Accept", round, value }, here);
  here.setTimer("patience", roundTimeout);
}

/** Phase 2a: proposes the selected value, or waits for a client if no vote was reported. */
function propose(lead: Coordinator, round: number, reports: readonly VoteReport[], here: Here): Coordinator {
  const chosen = selectValue(reports, here);
  if (!chosen) return { ...lead, round, phase: "open", heard: [] };
  askForVotes(round, chosen.value, here);
  why.proposes(reports, chosen, here);
  return { ...lead, round, phase: "voting", heard: [] };
}

/** Handles a proposal that a client has sent to the coordinator. */
function relayProposal(lead: Coordinator, value: string, client: NodeId, here: Here): Next<Coordinator> {
  if (here.settings.retries && lead.learned !== null) return here.send(client, { type: "Chosen", value: lead.learned });
  if (lead.phase !== "open") return lead;
  askForVotes(lead.round, value, here);
  why.relays(here);
  return { ...lead, phase: "voting" };
}

/** Phase 2b: votes, and tells the coordinator. */
function castVote(acceptor: Acceptor, round: number, value: string, here: Here): Acceptor {
  const vote: Vote = { round, value };
  const isShared = here.settings.recovery === "uncoordinated";
  here.send(coordinator, { type: "Vote", ...vote });
  if (isShared) sendToAcceptors({ type: "Vote", ...vote }, here);
  return {
    ...acceptor,
    round,
    open: acceptor.open && round === acceptor.round,
    vote,
    cast: [...acceptor.cast, vote],
    heard: isShared ? [{ from: here.self, vote }] : [],
  };
}

/** Phase 2b of a fast round (§3.1): treats a client's proposal as if it were the coordinator's. */
function considerProposal(acceptor: Acceptor, value: string, here: Here): Acceptor {
  const { round, vote } = acceptor;
  if (!acceptor.open) {
    why.isClosed(acceptor, here);
    return acceptor;
  }
  // An acceptor votes at most once in a round.
  const hasVoted = vote !== null;
  if (hasVoted && here.rules.oneVote) {
    why.hasVoted(round, here);
    return acceptor;
  }
  why.votesFast(vote, here);
  return castVote(acceptor, round, value, here);
}

/** Learns a value once a quorum has voted for it in one round, and recovers from a collision (§3.2). */
function countVote(lead: Coordinator, vote: Vote, from: NodeId, here: Here): Coordinator {
  const { round, value } = vote;
  const earlier = lead.heard.filter((one) => one.vote?.round === round);
  if (lead.learned !== null || round < lead.round || earlier.some((one) => one.from === from)) return lead;
  const reports = sortByAcceptor([...earlier, { from, vote }], here.nodes);
  const voters = reports.filter((one) => one.vote?.value === value).map((one) => one.from);
  const counted: Coordinator = { ...lead, round, heard: reports, phase: "voting" };
  if (here.settings.waits && lead.phase === "open") here.setTimer("patience", roundTimeout);
  if (voters.length >= quorumSize(round, here)) {
    here.clearTimer("patience");
    if (here.settings.announces)
      for (const id of clients.slice(0, here.settings.clients)) here.send(id, { type: "Chosen", value });
    why.learns(round, voters, here);
    return { ...counted, phase: "done", learned: value, heard: [] };
  }
  const { recovery, roundMax } = here.settings;
  if (!hasCollided(reports, round, here) || recovery === "uncoordinated" || round >= roundMax) return counted;
  // §3.2: a vote in this round carries the same information as a phase-1 reply for the next.
  return recovery === "coordinated" ? propose(counted, round + 1, reports, here) : startRound(counted, here, true);
}

/** Returns whether no value can still reach a quorum in this round. */
function hasCollided(reports: readonly VoteReport[], round: number, config: Config): boolean {
  const left = config.nodes.length - reports.length;
  return (
    reports.length >= classicQuorum(config.nodes.length) &&
    reports.every(
      ({ vote }) =>
        reports.filter((other) => other.vote?.value === vote?.value).length + left < quorumSize(round, config),
    )
  );
}

/**
 * Uncoordinated recovery (§3.2): on a collision, each acceptor applies the selection rule to the same quorum's votes
 * and votes in the next round.
 */
function recoverUncoordinated(acceptor: Acceptor, here: Here): Acceptor {
  const next = acceptor.round + 1;
  const recoveryQuorum = here.nodes.slice(0, quorumSize(next, here));
  const reports = recoveryQuorum.flatMap((id) => acceptor.heard.find(({ from }) => from === id) ?? []);
  const mayRecover =
    reports.length === recoveryQuorum.length &&
    isFastRound(next, here) &&
    next <= here.settings.roundMax &&
    hasCollided(acceptor.heard, acceptor.round, here);
  const chosen = mayRecover ? selectValue(reports, here) : undefined;
  if (!chosen) return acceptor;
  why.recovers(recoveryQuorum, chosen, here);
  return castVote(acceptor, next, chosen.value, here);
}

export const handlers: Handlers<FastPaxos> = {
  init: (self, { settings }) => {
    if (self === coordinator) return { role: "coordinator", round: 1, phase: "open", heard: [], learned: null };
    if (clients.some((id) => id === self)) return { role: "client", proposed: null, told: [] };
    return { role: "acceptor", round: 1, open: settings.first === "fast", vote: null, heard: [], cast: [] };
  },
  requests: (state, self) => (state.role === "client" && state.proposed === null ? [proposalOf(self)] : []),
  onStart: (state, here) => {
    if (state.role === "coordinator" && !(here.settings.waits && state.phase === "open"))
      here.setTimer("patience", roundTimeout);
    const isWaiting = state.role === "client" && state.proposed !== null && !state.isAnswered;
    if (here.settings.retries && isWaiting) here.setTimer("retry", retryTimeout);
  },
  onRequest: (state, { value }, here) => {
    if (state.role !== "client") return state;
    const { apart, first } = here.settings;
    if (here.self === clients[0] || apart === 0) sendProposal(value, first === "fast", here);
    else here.setTimer("propose", apart);
    return { ...state, proposed: value };
  },
  onTimer: (state, timer, here) => {
    if (state.role === "client" && state.proposed !== null)
      return sendProposal(state.proposed, timer === "propose" && here.settings.first === "fast", here);
    const isUndecided = state.role === "coordinator" && state.learned === null;
    return isUndecided ? startRound(state, here, false) : state;
  },
  onMessage: {
    Chosen: (state, _message, _from, here) => {
      if (state.role !== "client") return state;
      here.clearTimer("retry");
      return { ...state, isAnswered: true };
    },
    Propose: (state, { value }, from, here) => {
      if (state.role === "coordinator") return relayProposal(state, value, from, here);
      return state.role === "acceptor" ? considerProposal(state, value, here) : state;
    },
    /** Phase 1b: joins a higher round, and reports the last vote. */
    Prepare: (state, { round }, from, here) => {
      if (state.role !== "acceptor" || round <= state.round) return state;
      const { vote } = state;
      here.send(from, { type: "Promise", round, vote });
      why.promises(vote, here);
      return { ...state, round, open: false, heard: [] };
    },
    Promise: (state, { round, vote }, from, here) => {
      const isAwaited = state.role === "coordinator" && state.phase === "asking" && round === state.round;
      if (!isAwaited || state.heard.some((one) => one.from === from)) return state;
      const reports = sortByAcceptor([...state.heard, { from, vote }], here.nodes);
      return reports.length < classicQuorum(here.nodes.length)
        ? { ...state, heard: reports }
        : propose(state, round, reports, here);
    },
    /** Phase 2b of a classic round. */
    Accept: (state, { round, value }, _, here) => {
      if (state.role !== "acceptor" || round < state.round || state.vote?.round === round) return state;
      why.accepts(here);
      return castVote(state, round, value, here);
    },
    Vote: (state, { round, value }, from, here) => {
      const vote = { round, value };
      if (state.role === "coordinator") return countVote(state, vote, from, here);
      if (state.role !== "acceptor" || round !== state.round || state.heard.some((one) => one.from === from))
        return state;
      return recoverUncoordinated({ ...state, heard: [...state.heard, { from, vote }] }, here);
    },
  },
};
