// The Synod (single-decree Paxos) of Lamport, "The Part-Time Parliament", TOCS 1998, §2. The paper's priest is a
// server, its president a leader and its decree a value. The six steps of §2.3 come first, and the variants last.
import { type Handlers, type NodeId, oncePerRun, type Run } from "../lab-kit";
import { initialPriest } from "./earlier-ballots";
import { type QuorumSystem, quorumSystem, subsets } from "./quorums";
import { why } from "./reasons";
import {
  blankSlip,
  castOf,
  type Decree,
  figureBallots,
  figurePeriod,
  type Here,
  type Message,
  type Priest,
  type Slip,
  type Synod,
  type Vote,
  voteOf,
} from "./state";

type Of<T extends Message["type"]> = Extract<Message, { readonly type: T }>;

// ————— §2.3: The six steps —————

/** Step 1: picks a new ballot number and asks every server for its last vote. `wish` may be null in a takeover. */
function tryBallot(server: Priest, wish: Decree | null, here: Here): Priest {
  const ballot = nextNumber(server, here.self, here);
  if (ballot > here.settings.ballotMax) return server;
  // The leader answers its own NextBallot immediately, with the same promise as any other server.
  const ledger = { ...server.ledger, lastTried: ballot, ...(makesPromises(here) && { nextBal: ballot }) };
  const slip: Slip = { ...blankSlip, status: "trying", wish, lastVotes: [{ priest: here.self, vote: voteOf(server) }] };
  const petition = petitionFor(wish, here);
  if (!skipsPhaseOne(ballot, here)) {
    here.broadcast({ type: "NextBallot", ballot, ...petition });
    here.setTimer("patience", patience);
    why.opens(here);
  }
  return beginBallot({ ...server, ledger, slip, ...petition }, here);
}

/**
 * Step 2: promises not to vote in a lower ballot, and reports the last vote. Like the appendix, and unlike §2.3, it
 * answers a repeated NextBallot again, which is harmless.
 */
function onNextBallot(server: Priest, { ballot, petition }: Of<"NextBallot">, leader: NodeId, here: Here): Priest {
  if (ballot < server.ledger.nextBal) return refuse(server, leader, ballot, here);
  if (finishesBallotFirst(server, ballot, here)) return server;
  const vote = voteOf(server);
  here.send(leader, { type: "LastVote", ballot, vote });
  awaitOutcome(server, here);
  why.promises(vote, leader, here);
  const informed = withPetition(server, petition);
  return makesPromises(here) ? { ...informed, ledger: { ...server.ledger, nextBal: ballot } } : informed;
}

/** Step 3: collects the promises. */
function onLastVote(server: Priest, { ballot, vote }: Of<"LastVote">, from: NodeId, here: Here): Priest {
  const { ledger, slip } = server;
  const isAwaited = slip.status === "trying" && ballot === ledger.lastTried;
  if (!isAwaited || slip.lastVotes.some((reply) => reply.priest === from)) return server;
  const replies = [...slip.lastVotes, { priest: from, vote }];
  const lastVotes = here.nodes.flatMap((id) => replies.filter((reply) => reply.priest === id));
  return beginBallot({ ...server, slip: { ...slip, lastVotes } }, here);
}

/** Step 3, continued: once a quorum has promised, asks it to vote for a decree. */
function beginBallot(server: Priest, here: Here): Priest {
  const { ledger, slip } = server;
  const ballot = ledger.lastTried;
  const opened = promisers(server, here);
  if (!quorumsOf(here).opens(opened)) return server;
  const quorum = quorumsOf(here).asksEveryone ? here.nodes : opened;
  const decree = decreeFor(slip, here) ?? null;
  if (decree === null) {
    here.clearTimer("patience");
    return { ...server, slip: blankSlip };
  }
  for (const id of quorum) if (id !== here.self) here.send(id, { type: "BeginBallot", ballot, decree });
  here.setTimer("patience", patience);
  why.proposes(ballot, decree, skipsPhaseOne(ballot, here) ? undefined : slip.lastVotes, here);
  const polling: Priest = {
    ...server,
    chronicle: withBallot(server, decree, opened, here),
    slip: { ...slip, status: "polling", lastVotes: [], quorum, decree },
  };
  return mayVote(server, ballot, here) ? countVote(castVote(polling, ballot, decree, here), here.self, here) : polling;
}

/** Step 4: votes, unless that would break a promise. */
function onBeginBallot(server: Priest, { ballot, decree }: Of<"BeginBallot">, leader: NodeId, here: Here): Priest {
  const promised = promiseFor(server, here);
  // [promise] A server (acceptor) that has answered a ballot (a numbered proposal) has promised not to vote in a lower
  // one. Without the rule, it votes for the value (decree) anyway.
  if (here.rules.promise && ballot < promised) return refuse(server, leader, ballot, here);
  return voteIn(server, ballot, decree, leader, here);
}

function voteIn(server: Priest, ballot: number, decree: Decree, leader: NodeId, here: Here): Priest {
  if (!mayVote(server, ballot, here)) {
    why.abstains(server, ballot, here);
    return server;
  }
  here.send(leader, { type: "Voted", ballot });
  why.votes(here);
  return castVote(server, ballot, decree, here);
}

function castVote(server: Priest, ballot: number, decree: Decree, { rules }: Here): Priest {
  const { ledger, chronicle } = server;
  return {
    ...server,
    chronicle: { ...chronicle, votes: [...chronicle.votes, { ballot, decree }] },
    ledger: {
      ...ledger,
      ...(ballot > ledger.prevBal && { prevBal: ballot, prevDec: decree }),
      ...(ballot > ledger.nextBal && rules.promise && { nextBal: ballot }),
    },
  };
}

/** Step 5: collects the votes. */
function onVoted(server: Priest, { ballot }: Of<"Voted">, from: NodeId, here: Here): Priest {
  const { ledger, slip } = server;
  const isAwaited = slip.status === "polling" && ballot === ledger.lastTried && slip.quorum.includes(from);
  return isAwaited && !slip.voters.includes(from) ? countVote(server, from, here) : server;
}

/** Step 5, continued: once a quorum has voted, records the decree and announces it. */
function countVote(server: Priest, voter: NodeId, here: Here): Priest {
  const { ledger, slip } = server;
  const { decree } = slip;
  const voters = here.nodes.filter((id) => id === voter || slip.voters.includes(id));
  // A value (decree) is recorded as chosen only once a whole quorum has voted for it. Without the rule, one vote from
  // another server is enough.
  const isChosen = here.rules.quorumVoted
    ? hasQuorumVoted(server, voters, here)
    : voters.some((id) => id !== here.self);
  if (!isChosen || decree === null) return { ...server, slip: { ...slip, voters } };
  here.broadcast({ type: "Success", decree });
  why.passes(ledger.lastTried, decree, voters, here);
  return recordOutcome(server, decree, here);
}

/** Step 6: records the decree. A recorded outcome is never overwritten. */
function onSuccess(server: Priest, { decree }: Of<"Success">, from: NodeId, here: Here): Priest {
  if (server.ledger.outcome !== null) return server;
  why.learns(from, here);
  return recordOutcome(server, decree, here);
}

function recordOutcome(server: Priest, decree: Decree, here: Here): Priest {
  here.clearTimer("patience");
  here.clearTimer("takeover");
  return { ...server, ledger: { ...server.ledger, outcome: decree }, slip: blankSlip };
}

// ————— §2.1: The three conditions —————

function nextNumber({ ledger, slip }: Priest, self: NodeId, run: Run<Synod>): number {
  const highestSeen = Math.max(ledger.lastTried, ledger.nextBal, slip.heardOf);
  // B1: every ballot has a unique number, because each server counts in its own series, such as 1, 4, 7 or 2, 5, 8.
  return run.rules.B1 ? nextInOwnSeries(highestSeen, self, run) : highestSeen + 1;
}

export function quorumSize(servers: number, rules: { readonly B2: boolean }): number {
  // B2: a quorum is a majority, so any two quorums have a server in common. Without the rule, they need not overlap.
  const half = Math.floor(servers / 2);
  return rules.B2 ? half + 1 : Math.max(1, half);
}

function decreeFor({ lastVotes, wish }: Slip, here: Here): Decree | null | undefined {
  const latestValue = latestVote(lastVotes, here)?.decree;
  // B3: if any server in the quorum has voted, the leader must propose the value of the latest such vote. Only if there
  // is none may it propose the value that it was asked for, its wish.
  if (here.rules.B3) return latestValue ?? wish;
  return wish ?? latestValue;
}

// ————— §2.4: Progress —————

/** §2.4: a leader that makes no progress for this many minutes opens a new ballot. */
const patience = 22;

/** Arms the takeover timer of a server that knows of a ballot but not of its outcome. */
function awaitOutcome({ ledger }: Priest, here: Here): void {
  // The timeout is randomised, so that servers rarely take over at the same time.
  if (here.settings.takeover && ledger.outcome === null) here.setTimer("takeover", 100, 200);
}

/** Tells the leader of a pre-empted ballot which number it has to beat. */
function refuse(server: Priest, leader: NodeId, ballot: number, here: Here): Priest {
  const { nextBal } = server.ledger;
  here.send(leader, { type: "HigherBallot", ballot, nextBal });
  why.refuses(nextBal, leader, here);
  return server;
}

/** Notes the higher ballot, so that the leader can outbid it after its timeout. */
function onHigherBallot(server: Priest, { ballot, nextBal }: Of<"HigherBallot">, _: NodeId, here: Here): Priest {
  const { ledger, slip } = server;
  if (slip.status === "idle" || ballot !== ledger.lastTried || nextBal <= slip.heardOf) return server;
  why.isOutbid(nextBal, here);
  return { ...server, slip: { ...slip, heardOf: nextBal } };
}

export const handlers: Handlers<Synod> = {
  init: initialPriest,
  // §2.3: a crash erases only the volatile notes on the slip. Promises and votes are in the ledger, on stable storage.
  // Without the rule, the ledger is lost too.
  volatile: ({ rules }) => (rules.ledger ? ["slip"] : ["slip", "ledger"]),
  requests: (server, self, run) => {
    const isFree =
      run.nodes.indexOf(self) < run.settings.presidents &&
      server.ledger.outcome === null &&
      server.slip.status === "idle";
    return isFree && nextNumber(server, self, run) <= run.settings.ballotMax
      ? castOf(run.settings).decrees.map((decree) => ({ decree }))
      : [];
  },
  onStart: (server, here) => {
    if (server.ledger.nextBal > 0) awaitOutcome(server, here);
    why.starts(server, here);
    // The last vote (prevBal and prevDec) is in the ledger, so it survives a crash.
    const ledger = here.rules.durableVote ? server.ledger : { ...server.ledger, prevBal: 0, prevDec: null };
    // The promise (nextBal) is in the ledger, so it survives a crash.
    return { ...server, ledger: here.rules.durablePromise ? ledger : { ...ledger, nextBal: ledger.prevBal } };
  },
  onRequest: (server, { decree }, here) => {
    const asked = [...new Set([...server.chronicle.asked, decree])].sort();
    return tryBallot({ ...server, chronicle: { ...server.chronicle, asked } }, decree, here);
  },
  onTimer: (server, timer, here) => {
    const { ledger, slip } = server;
    const shouldOpen =
      timer === "takeover" ? slip.status === "idle" && ledger.outcome === null : slip.status !== "idle";
    return shouldOpen ? tryBallot(server, slip.wish ?? server.petition ?? null, here) : server;
  },
  onMessage: {
    NextBallot: onNextBallot,
    LastVote: onLastVote,
    BeginBallot: onBeginBallot,
    Voted: onVoted,
    Success: onSuccess,
    HigherBallot: onHigherBallot,
  },
};

// ————— Variants: other quorum systems, citizens who retry, and the proposals —————

export const quorumsOf = oncePerRun((run: Run<Synod>): QuorumSystem => {
  const { nodes, settings, rules } = run;
  // A quorum grows with the cluster. Under the proposal, two servers are always enough.
  const sizeMax = rules.growingQuorum ? Infinity : 2;
  const size = (total: number): number => Math.min(quorumSize(total, rules), sizeMax);
  const system = quorumSystem({ kind: settings.quorums, priests: nodes, votes: settings.votes, meet: rules.B2, size });
  // The whole quorum must vote. Under the proposal, half of all servers will do, as every majority includes one.
  if (rules.majorityVotes || settings.quorums !== "majority") return system;
  // Without B2, the whole quorum may be smaller than half.
  return { ...system, passing: (opened) => subsets(opened, Math.min(opened.length, Math.ceil(nodes.length / 2))) };
});

/** Numbers start at 1 and belong to the servers in rotation (§2.2 leaves this open), except in Figure 1. */
function nextInOwnSeries(above: number, self: NodeId, { nodes, settings }: Run<Synod>): number {
  const isFigure = settings.quorums === "figure" && nodes.length === figureBallots.length;
  const printed = isFigure ? figureBallots.find(({ president: leader }) => leader === self) : undefined;
  const first = printed ? printed.number : nodes.indexOf(self) + 1;
  const period = printed ? figurePeriod : nodes.length;
  return first + period * Math.max(0, Math.floor((above - first) / period) + 1);
}

/**
 * A server votes only in the ballot that it last promised. With flexible and grid quorums, which are not in the paper,
 * it may also join a higher ballot by voting.
 */
const mayVote = ({ ledger: { nextBal, prevBal } }: Priest, ballot: number, here: Here): boolean =>
  (here.rules.promise || !here.settings.lateVotes ? ballot > prevBal : ballot !== prevBal) &&
  (!makesPromises(here) ||
    ballot === nextBal ||
    (ballot < nextBal && !here.rules.promiseToAll) ||
    (ballot > nextBal && (quorumsOf(here).asksEveryone || skipsPhaseOne(ballot, here))));

/** Returns the ballot below which a server refuses to vote. */
function promiseFor({ ledger }: Priest, { rules }: Here): number {
  // A promise covers every lower ballot. Under the proposal, it spares those that are already asking for votes.
  return rules.promiseToAll ? ledger.nextBal : ledger.prevBal;
}

function makesPromises({ rules }: Here): boolean {
  // Answering a ballot is a promise. Under the proposal, only a vote shuts out lower ballots.
  return rules.promiseOnReply && rules.promise;
}

/** Under two of the proposals, ballot 1 or each server's first ballot goes straight to the vote. */
const skipsPhaseOne = (ballot: number, { rules, nodes }: Here): boolean =>
  (!rules.prepareFirst && ballot === 1) || (!rules.prepareAlways && ballot <= nodes.length);

/** Returns the phase-2 quorums of a ballot. Without phase 1, any majority will do. */
const passingSets = (ballot: number, asked: readonly NodeId[], here: Here): readonly (readonly NodeId[])[] =>
  skipsPhaseOne(ballot, here)
    ? subsets(here.nodes, Math.floor(here.nodes.length / 2) + 1)
    : quorumsOf(here).passing(asked);

const hasQuorumVoted = ({ ledger, slip }: Priest, voters: readonly NodeId[], here: Here): boolean =>
  passingSets(ledger.lastTried, slip.quorum, here).some((set) => set.every((id) => voters.includes(id)));

/** Returns the servers that have promised. A ballot that skips phase 1 proceeds as if all had, and reported no vote. */
const promisers = ({ ledger, slip }: Priest, here: Here): readonly NodeId[] =>
  skipsPhaseOne(ledger.lastTried, here) ? here.nodes : slip.lastVotes.map(({ priest: server }) => server);

/** Adds the leader's current ballot to its chronicle, for the properties. */
function withBallot(
  { chronicle, ledger }: Priest,
  decree: Decree,
  opened: readonly NodeId[],
  here: Here,
): Priest["chronicle"] {
  const ballot = ledger.lastTried;
  return {
    ...chronicle,
    begun: [...chronicle.begun, { ballot, decree, opened, passing: passingSets(ballot, opened, here) }],
  };
}

/** Returns the latest of the reported votes or, under two of the proposals, the earliest or the most frequent. */
function latestVote(replies: Slip["lastVotes"], { rules }: Here): Vote | null {
  const votes = replies.flatMap(({ vote }) => vote ?? []);
  // It is the latest vote that binds, not the earliest.
  if (!rules.notEarliest) return votes.toSorted((a, b) => a.ballot - b.ballot)[0] ?? null;
  // It is the latest vote that binds, not the most frequent.
  const count = ({ decree }: Vote): number => (rules.latestVote ? 0 : votes.filter((v) => v.decree === decree).length);
  return votes.toSorted((a, b) => count(b) - count(a) || b.ballot - a.ballot)[0] ?? null;
}

/** Under one proposal, a server ignores higher ballots until it has voted in the one that it promised. */
function finishesBallotFirst({ ledger: { nextBal, prevBal } }: Priest, ballot: number, here: Here): boolean {
  const waits = !here.rules.preempt && ballot > nextBal && nextBal > prevBal;
  if (waits) why.stillWaits(nextBal, here);
  return waits;
}

/** If citizens retry, the request travels with NextBallot, so that the next leader has it. */
const petitionFor = (wish: Decree | null, { settings }: Here): Pick<Priest, "petition"> | false =>
  settings.retries && wish !== null && { petition: wish };

const withPetition = (server: Priest, petition: Decree | undefined): Priest =>
  petition === undefined ? server : { petition, ...server };
