// Two-phase commit (§3) and Paxos Commit (§4.2), with recovery from lost messages and restarts (§6.4).
import { type Handlers, majority, type NodeId } from "../lab-kit";
import { why } from "./reasons";
import {
  acceptors,
  type CommitTypes,
  type Here,
  initialServer,
  leaderOf,
  type Message,
  type Outcome,
  type Server,
  type StoredVote,
  usesPaxos,
  type Vote,
  type Votes,
} from "./state";

type Of<T extends Message["type"]> = Extract<Message, { readonly type: T }>;

const isCoordinator = (here: Here): boolean => here.self === leaderOf(0, here);

/** Sends a message to each server in `to`. A server handles its own copy immediately, without using the network. */
function multicast(server: Server, to: readonly NodeId[], message: Message, here: Here): Server {
  for (const id of to) if (id !== here.self) here.send(id, message);
  return to.includes(here.self) ? receive(server, message, here.self, here) : server;
}

/** §3.1 and §4.2: sends a participant's vote to the coordinator or, in Paxos Commit, to the acceptors. */
function vote(server: Server, ownVote: Vote, here: Here): Server {
  if (server.participant !== "working") return server;
  const { self, settings } = here;
  // In two-phase commit, the coordinator can still abort after its own yes vote.
  if (ownVote !== "prepared" || usesPaxos(here) || !isCoordinator(here)) why.votes(ownVote, here);
  const voted: Server = { ...server, participant: ownVote };
  // F + 1 of the 2F + 1 acceptors suffice as long as nothing fails.
  const quorum = acceptors(here).slice(0, settings.faults + 1);
  const next = usesPaxos(here)
    ? multicast(voted, quorum, { type: "StoreVotes", ballot: 0, votes: { [self]: ownVote } }, here)
    : multicast(voted, [leaderOf(0, here)], { type: ownVote === "prepared" ? "Prepared" : "Aborted" }, here);
  return awaitDecision(next, here);
}

function awaitDecision(server: Server, here: Here): Server {
  // A prepared participant sets a timer, so that it can ask for a decision that was lost.
  const hasTimeout = here.rules.inquire || server.begun || usesPaxos(here);
  if (server.participant === "prepared" && hasTimeout) here.setTimer("decision", 200, 400);
  return server;
}

/** §3.1: the coordinator, which the paper calls the TM, collects the Prepared messages. */
function countPrepared(server: Server, from: NodeId, here: Here): Server {
  if (server.decision !== null || server.ready.includes(from)) return server;
  const { nodes, rules } = here;
  const ready = nodes.filter((id) => id === from || server.ready.includes(id));
  const counted: Server = { ...server, ready };
  // The coordinator commits only when every participant is prepared (ready). Without the rule, two are enough.
  const needed = rules.all ? allVotes(here) : 2;
  if (ready.length < needed) {
    why.awaitsVotes(ready, needed, here);
    return counted;
  }
  why.commits(ready, here);
  return decide(counted, "commit", here);
}

function allVotes({ nodes, rules }: Here): number {
  // Every participant has a veto. Under the proposal, a majority is enough.
  return rules.unanimous ? nodes.length : majority(nodes);
}

/** Persists the decision and announces it, in one atomic step. */
function decide(server: Server, outcome: Outcome, here: Here): Server {
  return multicast({ ...server, decision: outcome }, here.nodes, { type: "Decision", outcome }, here);
}

function applyDecision(server: Server, outcome: Outcome, here: Here): Server {
  if (server.participant === "committed" || server.participant === "aborted") return server;
  here.clearTimer("decision");
  return { ...server, participant: outcome === "commit" ? "committed" : "aborted" };
}

/** §3.3: a coordinator that times out aborts, whereas a prepared participant blocks. */
function onTimeout(server: Server, here: Here): Server {
  if (server.participant !== "prepared") return server;
  if (usesPaxos(here)) return takeOver(server, here);
  if (server.begun && server.decision === null) {
    // A missing vote counts as a no. Under the proposal, it counts as a yes.
    if (!here.rules.silenceAborts) {
      why.presumesYes(server, here);
      return decide(server, "commit", here);
    }
    why.timesOut(server, here);
    return decide(server, "abort", here);
  }
  const coordinator = leaderOf(0, here);
  // A prepared participant that times out asks for the decision and keeps waiting. Without the rule, it aborts.
  if (!here.rules.wait) {
    why.givesUp(here);
    return { ...server, participant: "aborted" };
  }
  return askForDecision(server, coordinator, here);
}

function askForDecision(server: Server, coordinator: NodeId, here: Here): Server {
  const asksPeers = !here.rules.askCoordinator || !here.rules.coordinatorDecides;
  if (asksPeers) for (const id of here.peers) here.resend(id, { type: "Inquire" });
  else here.resend(coordinator, { type: "Inquire" });
  if (!asksPeers) why.blocks(here);
  return awaitDecision(server, here);
}

function answerInquiry(server: Server, from: NodeId, here: Here): Server {
  if (server.decision === null) {
    why.stopsWaiting(from, here);
    return decide(server, "abort", here);
  }
  here.resend(from, { type: "Decision", outcome: server.decision });
  return server;
}

/** Answers another participant's inquiry, which only two of the proposals send. */
function answerPeer(before: Server, from: NodeId, here: Here): Server {
  const server = vote(before, "aborted", here);
  const isInDoubt = server.participant === "prepared";
  if (!isInDoubt)
    here.resend(from, { type: "Decision", outcome: server.participant === "committed" ? "commit" : "abort" });
  // Only the coordinator decides, so a participant that is itself in doubt has nothing to report.
  if (isInDoubt && !here.rules.coordinatorDecides) here.resend(from, { type: "Prepared" });
  return server;
}

/** Commits once every participant other than the coordinator is known to be prepared. */
function countPreparedPeer(server: Server, from: NodeId, here: Here): Server {
  if (server.participant !== "prepared") return server;
  const ready = here.nodes.filter((id) => id === from || id === here.self || server.ready.includes(id));
  if (ready.length < here.nodes.length - 1) return { ...server, ready };
  why.countsPeers(ready, here);
  return applyDecision(server, "commit", here);
}

/** A restarted coordinator repeats its decision. In two-phase commit, it aborts if it has none. */
function onRestart(before: Server, here: Here): Server {
  const server = usesPaxos(here) ? before : forgetUnlogged(before, here);
  const { begun, decision } = server;
  if (!begun || (usesPaxos(here) && decision === null)) return awaitDecision(server, here);
  if (decision !== null) return multicast(server, here.nodes, { type: "Decision", outcome: decision }, here);
  why.findsNoDecision(here);
  // Presumed abort: without a commit record, no node can have committed.
  return decide(server, here.rules.logCommit ? "abort" : "commit", here);
}

/** Erases the records that a proposal does not persist. */
function forgetUnlogged(server: Server, here: Here): Server {
  // A participant persists its yes vote before sending it.
  if (!here.rules.logVote && !isCoordinator(here) && server.participant === "prepared") {
    why.forgetsVote(here);
    return { ...server, participant: "working" };
  }
  // The coordinator persists its decision, whichever it is.
  const isLogged = server.decision === "abort" ? here.rules.logAbort : here.rules.logCommit;
  return isLogged ? server : { ...server, decision: null };
}

/** Paxos Commit (§4.2), phase 1a: starts this server's next ballot, unless that exceeds the highest allowed. */
function takeOver(server: Server, here: Here): Server {
  const { nodes, self, settings } = here;
  const ownIndex = nodes.indexOf(self);
  const rounds = Math.floor((Math.max(server.promised, server.ballot) - ownIndex) / nodes.length) + 1;
  const ballot = ownIndex + nodes.length * Math.max(rounds, ownIndex === 0 ? 1 : 0);
  if (ballot > settings.ballotMax) return server;
  const leader: Server = { ...server, begun: true, ballot, reports: [], storedAt: [] };
  why.takesOver(here);
  return awaitDecision(multicast(leader, acceptors(here), { type: "AskVotes", ballot }, here), here);
}

/** Phase 1b. */
function promise(server: Server, { ballot }: Of<"AskVotes">, from: NodeId, here: Here): Server {
  if (ballot <= server.promised) return server;
  return multicast({ ...server, promised: ballot }, [from], { type: "Report", ballot, votes: server.votes }, here);
}

/** Phase 2a. A reported vote may have been chosen and must be kept; an unreported one cannot have been chosen. */
function proposeVotes(server: Server, { ballot, votes }: Of<"Report">, from: NodeId, here: Here): Server {
  const { nodes, rules, settings } = here;
  if (ballot !== server.ballot || server.reports.length > settings.faults) return server;
  if (settings.perSender && server.reports.some((one) => one.from === from)) return server;
  const reports = [...server.reports, { from, votes }].toSorted((a, b) => (a.from < b.from ? -1 : 1));
  const leader: Server = { ...server, reports };
  if (reports.length <= settings.faults) return leader;
  const reported = reports.flatMap((one) => one.votes).toSorted((a, b) => a.ballot - b.ballot);
  const reportedVote = (id: NodeId): Vote | undefined => reported.findLast(({ by }) => by === id)?.vote;
  // A new leader keeps each participant's vote if an acceptor reports one, and otherwise proposes Aborted.
  const voteFor = (id: NodeId): Vote => (rules.keep ? (reportedVote(id) ?? "aborted") : "aborted");

  const proposal: Votes = Object.fromEntries(nodes.map((id) => [id, voteFor(id)]));
  const missing = nodes.filter((id) => !reported.some(({ by }) => by === id));
  why.proposes(missing, here);
  return multicast(leader, acceptors(here), { type: "StoreVotes", ballot, votes: proposal }, here);
}

/** Phase 2b. An acceptor replies to the leader only once it holds every participant's vote in this ballot. */
function storeVotes(server: Server, { ballot, votes }: Of<"StoreVotes">, here: Here): Server {
  if (ballot < server.promised) {
    why.rejectsBallot(server, here);
    return server;
  }
  const received = Object.entries(votes).map(([by, one]): StoredVote => ({ by, vote: one, ballot }));
  const merged = [...server.votes.filter(({ by }) => !(by in votes)), ...received].toSorted((a, b) =>
    a.by < b.by ? -1 : 1,
  );
  const next: Server = { ...server, promised: ballot, votes: merged };
  const inBallot = merged.filter((one) => one.ballot === ballot);
  if (inBallot.length < here.nodes.length) return next;
  const stored = Object.fromEntries(inBallot.map((one) => [one.by, one.vote]));
  return multicast(next, [leaderOf(ballot, here)], { type: "StoredVotes", ballot, votes: stored }, here);
}

/** Phase 3: the leader decides once F + 1 acceptors have stored the votes. */
function countStored(server: Server, { ballot, votes }: Of<"StoredVotes">, from: NodeId, here: Here): Server {
  if (ballot !== server.ballot || server.decision !== null || server.storedAt.includes(from)) return server;
  const storedAt = here.nodes.filter((id) => id === from || server.storedAt.includes(id));
  const next: Server = { ...server, storedAt };
  if (storedAt.length <= here.settings.faults) return next;
  const abortVoters = Object.keys(votes).filter((id) => votes[id] === "aborted");
  why.learnsVotes(abortVoters, here);
  return decide(next, abortVoters.length === 0 ? "commit" : "abort", here);
}

function receive(server: Server, message: Message, from: NodeId, here: Here): Server {
  switch (message.type) {
    case "Prepare":
      return vote(server, "prepared", here);
    case "Prepared":
      return isCoordinator(here) ? countPrepared(server, from, here) : countPreparedPeer(server, from, here);
    case "Aborted":
      if (server.decision !== null) return server;
      why.hearsAbort(from, here);
      return decide(server, "abort", here);
    case "Decision":
      return applyDecision(server, message.outcome, here);
    case "Inquire":
      return isCoordinator(here) ? answerInquiry(server, from, here) : answerPeer(server, from, here);
    case "AskVotes":
      return promise(server, message, from, here);
    case "Report":
      return proposeVotes(server, message, from, here);
    case "StoreVotes":
      return storeVotes(server, message, here);
    case "StoredVotes":
      return countStored(server, message, from, here);
  }
}

const inMemory = ["ready", "reports", "storedAt"] as const;

export const handlers: Handlers<CommitTypes> = {
  init: () => initialServer,
  // A crash erases the volatile fields. The coordinator's decision is not among them, because it is on stable storage.
  volatile: ({ rules }) => (rules.disk ? inMemory : [...inMemory, "decision"]),
  requests: ({ participant, begun }, self, { nodes }) =>
    participant !== "working"
      ? []
      : [...(self === nodes[0] && !begun ? [{ type: "commit" } as const] : []), { type: "refuse" }],
  onRequest: (server, { type }, here) =>
    type === "commit"
      ? multicast({ ...server, begun: true }, here.nodes, { type: "Prepare" }, here)
      : vote(server, "aborted", here),
  onStart: onRestart,
  onTimer: (server, _, here) => onTimeout(server, here),
  onMessage: {
    Prepare: receive,
    Prepared: receive,
    Aborted: receive,
    Decision: receive,
    Inquire: receive,
    AskVotes: receive,
    Report: receive,
    StoreVotes: receive,
    StoredVotes: receive,
  },
};
