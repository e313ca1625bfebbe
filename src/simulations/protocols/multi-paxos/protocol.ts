// The parliament (Multi-Paxos) of Lamport, "The Part-Time Parliament", TOCS 1998, §3: a sequence of Synod instances
// that share one NextBallot. Steps are numbered as in §2.3. A citizen's decree sets or reads the law, and the olive-day
// decree is a no-op.
// The paper's priests and presidents are servers and leaders here, as in the guides. A decree is a value.
import { type Handlers, majority, type NodeId, type Run } from "../lab-kit";
import { why } from "./reasons";
import {
  type Decree,
  gapFreeLength,
  type Here,
  itemOf,
  leaseDuration,
  listOf,
  nextBallotNumber,
  noOp,
  type Parliament,
  type PassedDecree,
  type Poll,
  type Presidency,
  type Priest,
  sortByNumber,
  type Vote,
} from "./state";

/** Returns whether the server has granted an unexpired lease to someone other than `leader`. */
function isBound({ ledger: { lease } }: Priest, leader: NodeId, here: Here): boolean {
  if (lease === null || lease.president === leader || here.now >= lease.until) return false;
  why.isBound(lease, here);
  return true;
}

/** Promises a ballot, and abandons the server's own ballot if that is lower. */
const promiseBallot = (server: Priest, number: number): Priest => ({
  ...server,
  ledger: { ...server.ledger, nextBal: number },
  reign: server.reign && server.reign.ballot < number ? null : server.reign,
});

function reject(server: Priest, to: NodeId, here: Here): Priest {
  const { nextBal } = server.ledger;
  here.send(to, { type: "HigherBallot", nextBal });
  why.rejects(nextBal, here);
  return server;
}

const maySeekPresidency = (server: Priest, self: NodeId, run: Run<Parliament>): boolean =>
  run.nodes.indexOf(self) < run.settings.presidents && nextBallotNumber(server, self, run) <= run.settings.ballotMax;

/** Opens a ballot, or asks for pre-votes first. Does nothing while another leader's lease lasts. */
function seekPresidency(server: Priest, here: Here): Priest {
  if (isBound(server, here.self, here)) return server;
  if (!here.settings.preVote) return standForPresidency(server, here);
  here.broadcast({ type: "PreVote" });
  why.asksForPreVotes(here);
  return { ...server, backers: [here.self] };
}

/** §3.1, step 1 for all decrees at once: opens a ballot with a single NextBallot. */
function standForPresidency(server: Priest, here: Here): Priest {
  const ballot = nextBallotNumber(server, here.self, here);
  const { votes, passed } = server.ledger;
  // Ask about every decree beyond the gap-free prefix of the ledger.
  const after = here.rules.askAboutGaps ? gapFreeLength(server.ledger) : (passed.at(-1)?.number ?? 0);
  here.broadcast({ type: "NextBallot", ballot, after });
  why.stands(server, after, here);
  const answered = [{ from: here.self, votes, passed }];
  return {
    ...server,
    backers: null,
    ledger: { ...server.ledger, nextBal: ballot, lastTried: ballot },
    reign: { ballot, answered, polls: [], from: 0, since: 0, leaseUntil: 0, untold: [] },
  };
}

/** §3.1: takes office after a majority has promised. Re-proposes whatever may have passed, and fills the gaps. */
function takeOffice(server: Priest, reports: NonNullable<Presidency["answered"]>, here: Here): Priest {
  const informed = recordDecrees(
    server,
    reports.flatMap(({ passed }) => passed),
    here,
  );
  const { ledger, reign } = informed;
  if (!reign) return informed;
  const isOpen = (number: number): boolean => !ledger.passed.some((one) => one.number === number);
  const open = reports.flatMap(({ votes }) => votes).filter(({ number }) => isOpen(number));
  const latest = (number: number): Vote | undefined =>
    open.filter((vote) => vote.number === number).toSorted((a, b) => b.ballot - a.ballot)[0];
  const highest = Math.max(0, ...[...ledger.passed, ...open].map(({ number }) => number));
  const numbers = Array.from({ length: highest }, (_, at) => at + 1).filter(isOpen);
  const reported = numbers.filter((number) => latest(number));
  const gaps = numbers.filter((number) => !latest(number));
  let leader: Priest = { ...informed, reign: { ...reign, answered: null, from: highest, since: here.now } };
  // [gaps] A new leader proposes again in every position that has a reported vote, and fills each gap between them with
  // a no-op. Without the rule, the gaps stay open.
  const toPropose = here.rules.gaps ? [...reported, ...gaps] : reported;
  for (const number of toPropose) {
    // B3: in each position, it proposes the command of the latest reported vote, or a no-op if there is none.
    const command = here.rules.latestVote ? (latest(number)?.decree ?? noOp) : noOp;
    leader = proposeDecree(leader, number, command, here);
  }
  why.takesOffice(reported, gaps, here);
  // Announce the passed decrees that the leader may just have learnt, because other servers may lack them too.
  const passed = ledger.passed.slice(gapFreeLength(server.ledger));
  if (here.settings.takeover && passed.length > 0) here.broadcast({ type: "Success", passed });
  return leader;
}

const withVote = (votes: readonly Vote[], vote: Vote): readonly Vote[] =>
  sortByNumber([...votes.filter(({ number }) => number !== vote.number), vote]);

/** Step 3: proposes a decree in the current ballot, and casts the leader's own vote. */
function proposeDecree(server: Priest, number: number, decree: Decree, here: Here): Priest {
  const { ledger, reign } = server;
  if (!reign) return server;
  here.broadcast({ type: "BeginBallot", ballot: reign.ballot, number, decree, passed: reign.untold });
  return {
    ...server,
    ledger: { ...ledger, votes: withVote(ledger.votes, { number, ballot: reign.ballot, decree }) },
    reign: { ...reign, polls: [...reign.polls, { number, decree, voters: [here.self], at: here.now }], untold: [] },
  };
}

/** Step 5: once a majority has voted, records the decree, announces it and renews the lease. */
function passDecree(server: Priest, poll: Poll, here: Here): Priest {
  const { reign } = server;
  if (!reign) return server;
  const { number, decree, at: requestedAt } = poll;
  // The leader counts its lease from when it requested the votes, so it stops trusting the lease before the voters stop
  // honouring it. Without the rule, it counts from now.
  const leaseStart = here.rules.lease ? requestedAt : here.now;
  const leaseEnd = leaseStart + leaseDuration;

  const leaseUntil = here.settings.reading === "lease" ? Math.max(reign.leaseUntil, leaseEnd) : 0;
  const decrees = [{ number, decree }];
  const leader: Priest = {
    ...server,
    ledger:
      leaseUntil === 0
        ? server.ledger
        : { ...server.ledger, lease: { president: here.self, ballot: reign.ballot, until: leaseUntil } },
    reign: {
      ...reign,
      leaseUntil,
      polls: reign.polls.filter((one) => one.number !== number),
      untold: here.settings.riding ? [...reign.untold, ...decrees] : [],
    },
  };
  const next = recordDecrees(leader, decrees, here);
  if (!here.settings.riding) announce(poll, here);
  why.passes(poll, here);
  if (leaseUntil > 0) why.holdsLease(leaseUntil, here);
  return next;
}

function announce({ number, decree, voters }: Poll, here: Here): void {
  for (const to of here.peers) {
    // Success carries the decree itself, to voters and non-voters alike.
    const hasValue = here.rules.valueToAll && (here.rules.valueToVoters || !voters.includes(to));
    here.send(to, hasValue ? { type: "Success", passed: [{ number, decree }] } : { type: "Passed", number });
  }
}

/** Step 6: records passed decrees, and executes the gap-free prefix of the ledger. */
function recordDecrees(server: Priest, decrees: readonly PassedDecree[], here: Here): Priest {
  const { ledger, reign } = server;
  // Several servers may report the same decree.
  const fresh = decrees.filter(
    ({ number }, at) => ![...ledger.passed, ...decrees.slice(0, at)].some((known) => known.number === number),
  );
  if (fresh.length === 0) return server;
  const passed = sortByNumber([...ledger.passed, ...fresh]);
  const justPassed = fresh.map(({ decree }) => decree);
  // §3.3.2: an entry (decree) is executed only after all lower-numbered ones, so execution stops at the first gap in
  // the log. Without the rule, it is executed as soon as it has passed.
  const upToFirstGap = passed.filter(({ number }, at) => number === at + 1).map(({ decree }) => decree);
  const done = here.rules.order ? upToFirstGap : [...server.done, ...justPassed];
  why.executes(passed, fresh, here);
  // Only the leader that received a request replies to it, and only while in office.
  for (const [at, decree] of done.entries())
    if (reign && at >= server.done.length && decree.for?.startsWith(`${here.self}.`))
      here.respond(decree.set === null ? listOf(done.slice(0, at + 1)) : null, decree.for);
  const votes = ledger.votes.filter(({ number }) => !fresh.some((one) => one.number === number));
  return { ...server, ledger: { ...ledger, passed, votes }, done };
}

/** §3.3.4: passes a law or answers a read. Each request comes from a citizen of its own. */
function serveCitizen(server: Priest, law: string | null, here: Here): Priest {
  const { ledger, reign } = server;
  const citizen = `${here.self}.${server.asked + 1}`;
  const counted = { ...server, asked: server.asked + 1 };
  here.invoke(law === null ? "read" : "append", law && itemOf(law), "", citizen);
  const hasLease = here.settings.reading === "lease" && reign !== null && here.now < reign.leaseUntil;
  // Being in office does not entitle a leader to answer a read from its own ledger.
  const trustsOffice = !here.rules.electedReads && reign?.answered === null;
  if (law === null && trustsOffice) {
    here.respond(listOf(server.done), citizen);
    why.readsUnchecked(here);
    return counted;
  }
  if (law === null && (hasLease || here.settings.reading === "any")) {
    here.respond(listOf(server.done), citizen);
    why.readsLedger(hasLease ? reign.leaseUntil : undefined, here);
    return counted;
  }
  if (law === null) why.readsByDecree(here);
  const used = [...ledger.passed, ...(reign?.polls ?? [])].map(({ number }) => number);
  return proposeDecree(counted, 1 + Math.max(reign?.from ?? 0, ...used), { set: law, for: citizen }, here);
}

const hasUnfinishedWork = ({ ledger, reign, vacated = -1 }: Priest): boolean =>
  vacated >= ledger.nextBal ||
  ledger.votes.length > 0 ||
  gapFreeLength(ledger) < ledger.passed.length ||
  Boolean(reign?.answered);

/** §2.4: restarts the takeover timer if the leader is missing or a decree is unfinished, and stops it otherwise. */
function resetTakeoverTimer(server: Priest, here: Here): Priest {
  if (!here.settings.takeover) return server;
  // The timeout is randomised, and longer than both a lease and a round trip between any two cities.
  if (hasUnfinishedWork(server) && maySeekPresidency(server, here.self, here)) here.setTimer("takeover", 400, 800);
  else here.clearTimer("takeover");
  return server;
}

type MessageHandler<M> = (server: Priest, message: M, from: NodeId, here: Here) => Priest;

const withTakeoverTimer =
  <M>(handle: MessageHandler<M>): MessageHandler<M> =>
  (server, message, from, here) =>
    resetTakeoverTimer(handle(server, message, from, here), here);

export const handlers: Handlers<Parliament> = {
  init: () => ({
    ledger: { nextBal: 0, lastTried: 0, votes: [], passed: [], lease: null },
    reign: null,
    done: [],
    asked: 0,
    backers: null,
    heardAt: null,
    cast: [],
    executed: [],
    gap: null,
    leased: [],
    tookOffice: null,
  }),
  // §2.3: a crash erases the volatile state (the paper's “slip of paper”), and with it the presidency.
  volatile: ["reign", "backers", "heardAt"],
  requests: (server, self, run) => {
    const { settings } = run;
    const { reign, asked, done } = server;
    const presides = reign !== null && reign.answered === null;
    const mayRead = settings.reads > 0 && (settings.reading === "any" || (presides && done.length >= reign.from));
    return [
      ...(!presides && maySeekPresidency(server, self, run) ? [{ type: "preside" } as const] : []),
      ...(presides && asked < settings.writes ? [{ type: "pass", law: `${self}${asked + 1}` } as const] : []),
      ...(mayRead && asked < settings.writes + settings.reads ? [{ type: "read" } as const] : []),
    ];
  },
  onCrash: ({ reign }, self, { nodes, settings }) =>
    settings.detection && reign
      ? nodes.filter((id) => id !== self).map((to) => ({ to, message: { type: "Absent", ballot: reign.ballot } }))
      : [],
  onStart: resetTakeoverTimer,
  onRequest: (server, request, here) =>
    resetTakeoverTimer(
      request.type === "preside"
        ? seekPresidency(server, here)
        : serveCitizen(server, request.type === "pass" ? request.law : null, here),
      here,
    ),
  onTimer: (server, _, here) => resetTakeoverTimer(seekPresidency(server, here), here),
  onMessage: {
    /** Step 2 (§3.1): promises the ballot for all decrees, and reports its votes and the decrees that it lacks. */
    NextBallot: withTakeoverTimer((server, { ballot, after }, from, here) => {
      const { nextBal, votes, passed } = server.ledger;
      if (ballot < nextBal) return reject(server, from, here);
      if (isBound(server, from, here)) return server;
      const isRequested = ({ number }: PassedDecree): boolean => number > after;
      const lacks = Array.from({ length: after }, (_, at) => at + 1).filter(
        (number) => !passed.some((one) => one.number === number),
      );
      here.send(from, {
        type: "LastVotes",
        ballot,
        votes: votes.filter(isRequested),
        passed: passed.filter(isRequested),
        lacks,
      });
      if (lacks.length > 0) why.asksForMissed(lacks, here);
      return promiseBallot(server, ballot);
    }),
    /** §3.1: sends the server the decrees that it lacks, and takes office once a majority has promised. */
    LastVotes: withTakeoverTimer((server, { ballot, votes, passed, lacks }, from, here) => {
      const { reign, ledger } = server;
      if (reign?.ballot !== ballot) return server;
      const missed = ledger.passed.filter((one) => lacks.includes(one.number));
      if (missed.length > 0) here.send(from, { type: "Success", passed: missed });
      if (!reign.answered || reign.answered.some((one) => one.from === from)) return server;
      const answered = [...reign.answered, { from, votes, passed }];
      return answered.length < majority(here.nodes)
        ? { ...server, reign: { ...reign, answered } }
        : takeOffice(server, answered, here);
    }),
    /** Step 4: votes, unless a higher ballot was promised. */
    BeginBallot: withTakeoverTimer((server, { ballot, number, decree, passed }, from, here) => {
      const informed = recordDecrees(server, passed, here);
      const { ledger } = informed;
      if (ballot < ledger.nextBal) return reject(informed, from, here);
      here.send(from, { type: "Voted", ballot, number });
      const hasPassed = ledger.passed.some((one) => one.number === number);
      const votes = hasPassed ? ledger.votes : withVote(ledger.votes, { number, ballot, decree });
      const lease =
        here.settings.reading === "lease" ? { president: from, ballot, until: here.now + leaseDuration } : null;
      const heardAt = here.settings.preVote ? here.now : null;
      return promiseBallot({ ...informed, heardAt, ledger: { ...ledger, lease, votes } }, ballot);
    }),
    Voted: withTakeoverTimer((server, { ballot, number }, from, here) => {
      const { reign } = server;
      const poll = reign?.polls.find((one) => one.number === number);
      if (!reign || !poll || reign.ballot !== ballot || poll.voters.includes(from)) return server;
      const counted = { ...poll, voters: here.nodes.filter((id) => id === from || poll.voters.includes(id)) };
      return counted.voters.length >= majority(here.nodes)
        ? passDecree(server, counted, here)
        : { ...server, reign: { ...reign, polls: reign.polls.map((one) => (one.number === number ? counted : one)) } };
    }),
    Success: withTakeoverTimer((server, { passed }, _, here) => recordDecrees(server, passed, here)),
    Passed: withTakeoverTimer((server, { number }, _, here) =>
      recordDecrees(
        server,
        server.ledger.votes.flatMap((vote) => (vote.number === number ? { number, decree: vote.decree } : [])),
        here,
      ),
    ),
    /** §2.4: the failure detector reports that a leader has left. */
    Absent: withTakeoverTimer((server, { ballot }, _, here) => {
      why.seesVacancy(here);
      return { ...server, vacated: Math.max(ballot, server.vacated ?? 0) };
    }),
    /** Pre-Vote is not in the paper. A server that still hears from a leader refuses to help depose it. */
    PreVote: ({ reign, heardAt }, _, from, here) => {
      const hasPresident = reign !== null || (heardAt !== null && here.now < heardAt + leaseDuration);
      if (!hasPresident) return here.send(from, { type: "PreVoteOK" });
      why.deniesPreVote(reign, here);
    },
    PreVoteOK: withTakeoverTimer((server, _, from, here) => {
      if (server.backers === null || server.backers.includes(from)) return server;
      const backers = here.nodes.filter((id) => id === from || server.backers?.includes(id));
      return backers.length < majority(here.nodes) ? { ...server, backers } : standForPresidency(server, here);
    }),
    HigherBallot: withTakeoverTimer((server, { nextBal }, _, here) => {
      const { reign, ledger } = server;
      if (reign === null || nextBal <= reign.ballot) return server;
      why.isOutbid(nextBal, here);
      return { ...server, reign: null, ledger: { ...ledger, lastTried: Math.max(ledger.lastTried, nextBal) } };
    }),
  },
};
