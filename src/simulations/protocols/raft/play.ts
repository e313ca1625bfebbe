// Free play: questions about the whole cluster, the challenges, and a sentence for any state.
import {
  findAnomaly,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  type Step,
  subjectIs,
  type WinReport,
  type World,
} from "../lab-kit";
import { findRivals, hasLostCommand, isOnMajority, returnsOverwritten } from "./properties";
import { serverRequests, timers } from "./protocol";
import { serverNames } from "./settings";
import {
  clientId,
  commandName,
  configurationOf,
  type Entry,
  isCommand,
  isMember,
  isQuorum,
  isSameEntry,
  isUpToDate,
  lastPosition,
  leadersIn,
  type NamedServer,
  type RaftTypes,
  type RaftWorld,
  type Request,
  type Server,
  serverAt,
  serversIn,
  stableMembers,
} from "./state";

type RaftView = PlayView<RaftTypes>;

const holds = (entries: readonly Entry[], entry: Entry): boolean => entries.some((other) => isSameEntry(other, entry));

/** Returns the servers that are neither down nor paused, latest term first. */
export const running = (view: RaftView): readonly NamedServer[] =>
  serversIn(view)
    .filter(({ id }) => view.connected(id, id))
    .sort((a, b) => b.currentTerm - a.currentTerm);

export const leadersOf = (view: RaftView): readonly NamedServer[] =>
  running(view).filter(({ role }) => role === "leader");

const hasQuorum = (server: NamedServer, view: RaftView): boolean =>
  isQuorum(reachableFrom(view, server.id, view.nodes), server, view);

/** Returns the latest command of a leader's own term that it has not committed. */
const pendingAt = ({ log, executed, currentTerm: term }: Server): Entry | undefined =>
  log.slice(executed.length).findLast((entry) => isCommand(entry) && entry.term === term);

/** Returns a committed command that the server's log lacks. */
export const missingAt = ({ log }: Server, view: RaftWorld): Entry | undefined =>
  serversIn(view)
    .flatMap(({ commits }) => commits.map(({ entry }) => entry))
    .find((entry) => isCommand(entry) && !holds(log, entry));

/** Returns a write of the lowest value that no client has written yet. */
export function nextWrite({ operations }: World<RaftTypes>): Request & { readonly type: "write" } {
  const used = new Set(operations.flatMap(({ kind, input }) => (kind === "write" ? commandName(String(input)) : [])));
  let value = 1;
  while (used.has(commandName(`${value}`))) value++;
  return { type: "write", command: `${value}` };
}

const writeTo = ({ id }: NamedServer, view: RaftView): Move<Request> => requestMove(id, nextWrite(view));

export const isAcknowledged = ({ command }: Entry, { operations }: World<RaftTypes>): boolean =>
  operations.some(({ input, returned }) => input === command && returned !== undefined);

interface Erasure {
  readonly entry: Entry;
  readonly index: number;
  readonly wasCommitted: boolean;
}

/** Returns the command whose last copy the step removed, if any. */
export function erasedBy(step: Step<RaftTypes> | undefined): Erasure | undefined {
  const before = serverAt(step && { states: step.before }, step?.node)?.log;
  if (!step || !before || before === serverAt(step, step.node)?.log) return undefined;
  // A retried command may survive as an entry of another term.
  const survivors = new Set(serversIn(step).flatMap(({ log }) => log.map(({ command }) => command)));
  const entry = before.find((one) => isCommand(one) && !survivors.has(one.command));
  if (!entry) return undefined;
  const servers = serversIn(step.previous);
  const wasApplied = servers.some(({ commits }) => commits.some((one) => isSameEntry(one.entry, entry)));
  const wasOnMajority = servers.some(({ replicas }) =>
    replicas.some((one) => isSameEntry(one.entry, entry) && isOnMajority(one, servers)),
  );
  const wasCommitted = wasApplied || wasOnMajority || isAcknowledged(entry, step);
  return { entry, index: before.indexOf(entry) + 1, wasCommitted };
}

// Raft's challenges. Each “Show me” looks only at the current state, so it can take over at any point.

type Strategy = (view: RaftView) => Move<Request> | undefined;

/** Returns whether the only fault is that this server is isolated. */
const isOnlyIsolated = (node: string, view: RaftView): boolean =>
  view.nodes.every((id) => reachableFrom(view, id, view.nodes).length === (id === node ? 1 : view.nodes.length - 1));

const isolateLeader: Strategy = (view) => {
  const leader = leadersOf(view).at(-1);
  if (leader && isOnlyIsolated(leader.id, view)) return undefined;
  return repairOf(view) ?? (leader && { kind: "isolate", node: leader.id });
};

const overwriteEntry: Strategy = (view) => {
  const leaders = leadersOf(view);
  const stranded = leaders.find(({ id }) => isOnlyIsolated(id, view));
  if (stranded && !pendingAt(stranded)) return writeTo(stranded, view);
  const leader = leaders.find((one) => hasQuorum(one, view));
  if (!leader) return isolateLeader(view);
  const hasStray = running(view).some(({ log }) => log.some((entry) => isCommand(entry) && !holds(leader.log, entry)));
  if (!hasStray) return stranded ? writeTo(stranded, view) : isolateLeader(view);
  if (leader.log.at(-1)?.term !== leader.currentTerm) return writeTo(leader, view);
  return pendingAt(leader) ? undefined : repairOf(view);
};

const electStaleServer: Strategy = (view) => {
  const leader = leadersOf(view).find((one) => hasQuorum(one, view));
  if (!leader) return repairOf(view);
  if (pendingAt(leader)) return undefined;
  if (missingAt(leader, view)) return repairOf(view) ?? writeTo(leader, view);
  const outsider = running(view).find(({ id }) => isOnlyIsolated(id, view));
  if (outsider && !missingAt(outsider, view)) return writeTo(leader, view);
  if (outsider)
    return outsider.currentTerm > leader.currentTerm || outsider.role === "leader" ? repairOf(view) : undefined;
  const isCalm = running(view).every(({ currentTerm: term }) => term === leader.currentTerm);
  const node = view.nodes.findLast((id) => id !== leader.id) ?? "";
  return repairOf(view) ?? (isCalm ? { kind: "isolate", node } : undefined);
};

/** Returns whether no log holds a write that the client was told is saved. */
const hasLostWrite = (view: RaftView): boolean =>
  view.operations.some(
    ({ kind, input, returned }) =>
      kind === "write" &&
      returned !== undefined &&
      serversIn(view).every(({ log }) => log.every(({ command }) => command !== input)),
  );

/** The client writes once, to show how an entry is saved. */
const writeOnce: Strategy = (view) => {
  const [leader] = leadersOf(view);
  return leader && view.played.length === 0 ? writeTo(leader, view) : undefined;
};

function describeTwoLeaders(view: RaftView): WinReport | undefined {
  const [latest, old] = leadersOf(view);
  if (!latest || !old) return undefined;
  if (latest.currentTerm === old.currentTerm) {
    const text = `${latest.id} and ${old.id} have both won term ${old.currentTerm}.`;
    return { title: "Two leaders in one term", text, on: [old.id] };
  }
  const harm = hasQuorum(old, view) ? "" : ` ${old.id} cannot reach a majority, so it can commit nothing new.`;
  return {
    title: `${old.id} still thinks it leads`,
    text: `${latest.id} has won term ${latest.currentTerm}, while ${old.id} still leads term ${old.currentTerm}.${harm}`,
    on: [old.id],
  };
}

function describeErasure(view: RaftView): WinReport | undefined {
  const step = view.steps.at(-1);
  const erased = erasedBy(step);
  if (!step || !erased) return undefined;
  const { entry, index, wasCommitted } = erased;
  const name = commandName(entry.command ?? "");
  const how = step.envelope ? `${step.envelope.from}'s log replaced it` : "it did not survive the crash";
  const client = { who: "Client", face: "curls" } as const;
  const receipt = isAcknowledged(entry, view)
    ? { ...client, text: `was told: ${name} is saved`, isWrong: true }
    : { ...client, text: `was never told that ${name} is saved`, isWaiting: true };
  return {
    title: `${name} is gone`,
    text: `${step.node} had the last copy of ${name}, as entry ${index}, and ${how}. It ${wasCommitted ? "had been" : "was never"} committed.`,
    told: [receipt],
  };
}

/** Returns whether no server leads, and one that lacks a committed command could stand, or has just asked for votes. */
function mayStandFirst(view: RaftView): boolean {
  const isAsking = (id: NodeId): boolean =>
    view.arriving.some(({ from, message }) => from === id && message.type === "RequestVote");
  const stale = serversIn(view).filter((one) => missingAt(one, view));
  return leadersOf(view).length === 0 && stale.some(({ id, role }) => role !== "candidate" || isAsking(id));
}

/** Returns the only leader, once every running server hears it and has its log, and no write is pending. */
export function settledLeader(view: RaftView): NamedServer | undefined {
  const [leader, rival] = leadersOf(view);
  if (!leader || rival || !hasQuorum(leader, view) || pendingAt(leader)) return undefined;
  const follows = ({ id, currentTerm, log, executed }: NamedServer): boolean =>
    view.connected(id, leader.id) &&
    currentTerm === leader.currentTerm &&
    log.length === leader.log.length &&
    executed.length === leader.executed.length;
  return running(view).every(follows) ? leader : undefined;
}

export const play: FreePlay<RaftTypes> = {
  values: { termMax: 99, candidates: serverNames.length, retries: 99 },
  requests: (node, run) => {
    const server = serverAt(run, node);
    const settings = { ...run.settings, commands: Infinity, reads: Infinity };
    const requests = server && serverRequests(server, node, { nodes: run.nodes, rules: run.rules, settings });
    return requests && [nextWrite(run), ...requests.filter(({ type }) => type !== "write")];
  },
  losesMessages: true,
  label: (move) =>
    move.kind === "timer" && move.timer === timers.election ? `Let ${move.node} stand for election` : undefined,
  settings: ["servers", "spread", "preVote", "checkQuorum", "noop", "logs"],
  challenges: {
    twoLeaders: {
      title: "Get two leaders at once",
      premise: "A leader steps down only when it hears of a later term. What if it hears nothing at all?",
      hint: "Cut both of the leader's lines, and wait for the others to hold an election.",
      opening: writeOnce,
      reached: (view) => leadersOf(view).length > 1,
      won: describeTwoLeaders,
      showMe: isolateLeader,
    },
    lost: {
      title: "Make Raft lose a saved write",
      premise: "A saved write is on a majority. To lose it, you must elect a leader that lacks it.",
      hint: "Cut a follower off, and write. Then reconnect it as it stands for election. It can win only if voters do not compare logs.",
      guards: ["upToDate", "disk", "oneVote"],
      opening: writeOnce,
      pausesAt: mayStandFirst,
      reached: (view) => hasLostCommand(serversIn(view)) || hasLostWrite(view),
      showMe: electStaleServer,
    },
    erased: {
      title: "Make a stored entry disappear",
      premise:
        "Each write is an *entry* in the log. Stored is not yet saved: until a majority has it, nothing has been promised.",
      hint: "Cut the leader off and write, so that only it stores the entry. Let a new leader write in the same position, and restore the lines.",
      opening: writeOnce,
      reached: ({ recent }) => erasedBy(recent.at(-1)) !== undefined,
      won: describeErasure,
      showMe: overwriteEntry,
    },
  },
};

// One sentence for any state of the cluster. The cases are tried in order of importance.

type Case = Outlook<Request> | undefined;
type Servers = readonly NamedServer[];

export const nameOf = (entry: Entry): string => (isCommand(entry) ? commandName(entry.command) : "an entry");
const idsOf = (servers: Servers): string => joinList(servers.map(({ id }) => id));

/** Some scenarios have no regular heartbeats, so a leader sends only when it has a request. */
const isSending = (id: NodeId, { settings, inFlight }: RaftView): boolean =>
  settings.heartbeats === "regular" || inFlight.some(({ from, to }) => from === id || to === id);

function justCommitted(
  { id, currentTerm: term, executed }: NamedServer,
  { recent: [move] }: RaftView,
): Entry | undefined {
  return executed.slice(serverAt(move, id)?.executed.length).findLast((one) => isCommand(one) && one.term === term);
}

function erasure(view: RaftView): Case {
  const step = view.recent.findLast(erasedBy);
  const erased = erasedBy(step);
  if (!step || !erased) return undefined;
  const { command } = erased.entry;
  if (serversIn(view).some(({ log }) => log.some((entry) => entry.command === command))) return undefined;
  const others = (serverAt(step.previous, step.node)?.log ?? [])
    .filter((entry) => isCommand(entry) && entry.command !== command && isAcknowledged(entry, view))
    .filter((entry) => serversIn(view).every(({ log }) => log.every((one) => one.command !== entry.command)));
  return erased.wasCommitted
    ? {
        headline:
          others.length > 0
            ? `${joinList([erased.entry, ...others].map(nameOf))} were committed, and now they are gone.`
            : `${commandName(command)} was committed, and now it is gone.`,
        detail: `No log holds ${others.length > 0 ? "them" : "it"} any more.`,
        tone: "bad",
      }
    : {
        headline: `${commandName(command)} has disappeared, and no promise was broken.`,
        detail: `${step.node} had stored it, but it was never committed, so the client was never told that it was safe.`,
        tone: "good",
      };
}

function reading(view: RaftView): Case {
  const [move] = view.recent;
  if (move?.request?.type !== "read") return undefined;
  const server = serversIn(view).find(({ id }) => id === move.node);
  const read = view.operations.at(-1);
  if (!server || !read) return undefined;
  if (read.returned === undefined) {
    if (server.reads.length === 0) return undefined;
    const detail = view.rules.stillLeads
      ? "It must hear from a majority first, because a newer leader may have changed the value."
      : "It must first commit an entry of its own term, to find out what is committed.";
    return hasQuorum(server, view)
      ? { headline: `${server.id} holds back the read.`, detail }
      : { headline: `${server.id} cannot answer the read.`, detail, tone: "warning", offer: repairOf(view) };
  }
  const value = read.output === null ? "no value" : commandName(String(read.output));
  const withoutOtherReads = view.operations.filter((one) => one.kind === "write" || one.invoked === read.invoked);
  return findAnomaly(withoutOtherReads, "linearizable").length > 0 || returnsOverwritten(read, withoutOtherReads)
    ? { headline: `The read returns ${value}, which is stale.`, detail: "A newer write had completed.", tone: "bad" }
    : { headline: `The read returns ${value}.`, detail: "No newer write had completed when it began.", tone: "good" };
}

/** A follower names the leader from which it has heard in its term, unless it has restarted since (§8). */
function redirection(view: RaftView): Case {
  const [move] = view.recent;
  const server = move?.request?.type === "write" ? serverAt(move, move.node) : undefined;
  if (!move || !server || server.role === "leader") return undefined;
  const isOutdated = serversIn(view).some(
    ({ id, currentTerm: term }) => term > (serverAt(move, id)?.currentTerm ?? term),
  );
  if (isOutdated) return undefined;
  const contact = view.steps.findLast(
    ({ index, node, kind, message }) =>
      index < move.index &&
      node === move.node &&
      (kind === "restart" ||
        ((message?.type === "AppendEntries" || message?.type === "InstallSnapshot") &&
          message.term === server.currentTerm)),
  );
  const named = serversIn(view).find(({ id }) => id === contact?.envelope?.from);
  if (named)
    return {
      headline: `${move.node} redirects the client to ${named.id}.`,
      detail: `Only the leader accepts commands, and ${named.id} is the last leader that ${move.node} had heard from.`,
      offer: writeTo(named, view),
    };
  return leadersIn(view).length > 0
    ? undefined
    : {
        headline: `${move.node} knows of no leader to redirect the client to.`,
        detail: "The client has to try again later.",
        offer: repairOf(view),
      };
}

function noMajority(view: RaftView): Outlook<Request> {
  const configurations = serversIn(view).flatMap((server) => configurationOf(server, view));
  const [size = 0, otherSize] = new Set(configurations.map(({ length }) => length));
  return {
    headline: "Without a majority, nothing can be committed.",
    detail:
      otherSize === undefined
        ? `Raft needs ${(size >> 1) + 1} of the ${size} servers in contact. Until then, it waits.`
        : "No server can reach a majority of the configuration that it uses.",
    tone: "warning",
    isUnfinished: true,
    section: "§2",
    offer: repairOf(view),
  };
}

/** Says how the servers that can reach a majority will get a leader. */
function nextElection(viable: Servers, view: RaftView): Partial<Outlook<Request>> {
  if (view.timers.some(({ node, timer }) => timer === timers.election && viable.some(({ id }) => id === node)))
    return { detail: "A server that hears no heartbeat stands for election when its timer runs out." };
  const offer = requestMove(viable[0]?.id ?? "", { type: "campaign" });
  return view.settings.manual
    ? { detail: "In this scenario, you choose who stands for election.", offer }
    : { detail: "This scenario limits the terms or the candidates, so no election follows.", isOver: true };
}

/** Raft would go on holding elections, unless the user has asked to start them by hand. */
const electionWait = ({ settings }: RaftView): Partial<Outlook<Request>> =>
  settings.manual
    ? {}
    : { isUnfinished: true, section: "§5.2", ...(settings.spread === 0 && { settings: { spread: settings.least } }) };

/** A leader repeats AppendEntries until its followers have every entry. */
const replicationWait = ({ settings }: RaftView): Partial<Outlook<Request>> => ({
  isUnfinished: true,
  section: "§5.3",
  ...(settings.heartbeats !== "regular" && { settings: { heartbeats: "regular" } }),
});

function campaign(candidate: NamedServer, viable: Servers, view: RaftView): Outlook<Request> {
  const { id, currentTerm: term, log } = candidate;
  const leader = viable.find(({ role }) => role === "leader");
  if (leader)
    return {
      headline: `${id} challenges ${leader.id} with a later term.`,
      detail: `${id} has moved on to term ${term}. A leader steps down when a reply carries a later term.`,
      tone: "warning",
    };
  const rivals = viable.filter((other) => other.role === "candidate" && other.currentTerm === term);
  const isCounting = view.inFlight.some(({ message }) => message.type === "RequestVote" || message.type === "Vote");
  const { offer, isOver = false } = isCounting
    ? {}
    : nextElection(
        viable.filter((other) => other.id !== id),
        view,
      );
  const next = { offer, isOver: isOver && !view.timers.some(({ node }) => node === id) };
  if (rivals.length > 1)
    return {
      headline: `${idsOf(rivals)} compete for the same term.`,
      detail:
        view.settings.spread > 0
          ? `If the vote splits, term ${term} ends without a leader.`
          : "Their timeouts are equal, so the vote may split again and again.",
      ...next,
    };
  const voters = serversIn(view)
    .filter((other) => candidate.votes.includes(other.id) || isUpToDate(lastPosition(log), lastPosition(other.log)))
    .map((voter) => voter.id);
  return view.rules.upToDate &&
    !isQuorum(
      voters.filter((voter) => view.connected(id, voter) || candidate.votes.includes(voter)),
      candidate,
      view,
    )
    ? {
        headline: `${id} stands for election, but its log is behind.`,
        detail: "Each voter compares that log with its own.",
        ...next,
      }
    : { headline: `${id} stands for election in term ${term}.`, detail: "It needs the votes of a majority.", ...next };
}

/** Describes a cluster in which no leader can reach a majority. */
function leaderless(viable: Servers, view: RaftView): Outlook<Request> {
  const [leader] = leadersIn(view).toSorted((a, b) => b.currentTerm - a.currentTerm);
  const common = { ...nextElection(viable, view), tone: "warning" } as const;
  if (!leader) return { headline: "There is no leader, so commands must wait.", ...common };
  const { id } = leader;
  const stuck = pendingAt(leader);
  if (view.paused.includes(id))
    return { headline: `${id} is paused, which looks like a crash to the others.`, ...common };
  return {
    headline: stuck
      ? `${id} has stored ${nameOf(stuck)}, but cannot reach a majority.`
      : `${id} still thinks it leads, but cannot reach a majority.`,
    ...common,
  };
}

/** Describes a leader that cannot reach a majority, but whose heartbeats keep any other server from winning one. */
function deafLeader(view: RaftView): Case {
  const { heartbeats, sticky, preVote, checkQuorum } = view.settings;
  const servers = running(view);
  const leader = servers.find(({ role }) => role === "leader");
  if (!leader || hasQuorum(leader, view) || heartbeats !== "regular") return undefined;
  const loyal = servers.filter(
    ({ id, currentTerm: term }) => term <= leader.currentTerm && view.reaches(leader.id, id),
  );
  // A server that hears the leader never stands. With stickiness or Pre-Vote, it does not support anyone else either.
  const supports = (id: NodeId): boolean => !(sticky || preVote) || !loyal.some((one) => one.id === id);
  const canWin = (one: NamedServer): boolean =>
    !loyal.includes(one) && isQuorum(reachableFrom(view, one.id, view.nodes).filter(supports), one, view);
  const isHeardByAll =
    loyal.length === servers.length &&
    isQuorum(
      servers.map(({ id }) => id),
      leader,
      view,
    );
  if (!isHeardByAll && (servers.some(canWin) || !servers.some((one) => hasQuorum(one, view)))) return undefined;
  return {
    headline: `${leader.id} can send, but cannot hear from a majority.`,
    detail: checkQuorum
      ? "It cannot commit anything, and CheckQuorum will make it step down."
      : "It cannot commit anything, yet its heartbeats keep the others from electing a new leader.",
    tone: "warning",
    isUnfinished: true,
    section: isHeardByAll ? "§5.2" : "§6",
    offer: repairOf(view),
  };
}

function otherLeader(leader: NamedServer, view: RaftView): Case {
  const [old, another] = leadersIn(view).filter(
    ({ id, currentTerm: term }) => id !== leader.id && term <= leader.currentTerm,
  );
  if (!old) return undefined;
  if (old.currentTerm === leader.currentTerm)
    return { headline: `${leader.id} and ${old.id} both lead term ${old.currentTerm}.`, tone: "bad" };
  if (
    hasQuorum(old, view) ||
    running(view).some(({ id, currentTerm: term }) => term > old.currentTerm && view.connected(id, old.id))
  )
    return {
      headline: `${old.id} has yet to learn that it was replaced.`,
      detail: "It will step down as soon as it hears of the later term.",
      offer: isSending(old.id, view) ? undefined : writeTo(old, view),
    };
  const stuck = pendingAt(old);
  const committed = justCommitted(leader, view);
  const isPaused = view.paused.includes(old.id);
  return {
    headline: committed
      ? `${leader.id} commits ${nameOf(committed)}, and ${old.id} has no idea.`
      : `${another ? "Several" : "Two"} leaders, but only ${leader.id} can commit.`,
    detail: `${old.id} still thinks it leads, but ${isPaused ? "is paused" : "cannot reach a majority"}${stuck ? `, so its client is still waiting for ${nameOf(stuck)}` : ""}.`,
    tone: "warning",
    offer: isPaused ? { kind: "resume", node: old.id } : repairOf(view),
  };
}

/** Says what will become of a committed entry that the leader lacks. */
function fateOf(missing: Entry, { id, log, currentTerm: term }: NamedServer, view: RaftView): string {
  if (!serversIn(view).some((server) => holds(server.log, missing))) return "No log holds it any more.";
  if (log.some((entry) => entry.term === term)) return `${id}'s own entries are replacing it.`;
  return missing.term < term
    ? `Followers copy their leader's log, so ${id}'s next write will erase ${nameOf(missing)} from each one that it reaches.`
    : "Nothing stops it from putting another command in that position.";
}

function replication(leader: NamedServer, view: RaftView): Case {
  const { id, currentTerm: term } = leader;
  const missing = missingAt(leader, view);
  const pending = pendingAt(leader);
  const committed = justCommitted(leader, view);
  const copies = (entry: Entry): string => {
    const members = serversIn(view).filter((server) => isMember(server.id, leader, view));
    const { length } = members.filter((server) => holds(server.log, entry));
    return `It is on ${length === members.length ? "all" : `${length} of`} ${members.length} servers`;
  };
  const rivals = missing && findRivals(serversIn(view));
  const isWonTwice = rivals?.term === term && rivals.a.id === id && rivals.b.id === id;
  if (missing && missing.term <= term)
    return {
      headline: `${id} leads without ${nameOf(missing)}, which was committed.`,
      detail: isWonTwice
        ? `It has forgotten its term too, and has won term ${term} for the second time.`
        : fateOf(missing, leader, view),
      tone: "bad",
      offer: pending ? undefined : writeTo(leader, view),
    };
  if (pending)
    return {
      headline: `${id} has yet to commit ${nameOf(pending)}.`,
      detail: `${copies(pending)}. ${id} replies once it has heard from a majority.`,
      ...replicationWait(view),
      offer: isSending(id, view) ? undefined : writeTo(leader, view),
    };
  return (
    committed && {
      headline: `${nameOf(committed)} is committed.`,
      detail: `${copies(committed)}, ${isAcknowledged(committed, view) ? "and the client has its reply" : "but the client does not know yet"}.`,
      tone: "good",
      offer: repairOf(view) ?? { kind: "crash", node: id },
    }
  );
}

function unevenLogs(leader: NamedServer, view: RaftView): Case {
  const { id, log } = leader;
  const followers = serversIn(view).filter((other) => view.connected(id, other.id) && isMember(other.id, leader, view));
  const behind = followers.filter((follower) => log.some((entry) => !holds(follower.log, entry)));
  if (behind.length > 0) {
    const headline = `${subjectIs(behind.map((one) => one.id))} missing part of ${id}'s log.`;
    return isSending(id, view) && view.rules.match
      ? { headline, detail: "The leader finds the last entry that they share, and sends the rest." }
      : { headline, offer: writeTo(leader, view) };
  }
  for (const follower of followers) {
    const stray = follower.log.find((entry) => !holds(log, entry));
    if (stray)
      return {
        headline: `${follower.id} holds ${nameOf(stray)}, which its leader lacks.`,
        detail: `${id}'s next entry will take its place.`,
        offer: writeTo(leader, view),
      };
  }
  return undefined;
}

function unfinishedWork(leader: NamedServer, view: RaftView): Case {
  const { id, log, executed, currentTerm: term } = leader;
  const client = view.states[clientId];
  const hasOwnEntry = log.at(-1)?.term === term;
  if (!stableMembers(leader, view))
    return {
      headline: `${id} has yet to commit the membership change.`,
      ...replicationWait(view),
      offer: hasOwnEntry ? undefined : writeTo(leader, view),
    };
  if (client?.role === "client" && client.waiting && !view.down.includes(clientId))
    return {
      headline: `The client is waiting for a reply from the leader, ${id}.`,
      tone: "warning",
      isUnfinished: true,
      section: "§8",
      offer: repairOf(view),
    };
  const inherited = log.slice(executed.length).findLast(isCommand);
  if (!inherited || hasOwnEntry || !view.rules.ownTerm || isAcknowledged(inherited, view)) return undefined;
  return {
    headline: `${id} has inherited ${nameOf(inherited)} from an earlier term.`,
    detail:
      "A leader commits such an entry only together with one from its own term, so the paper's leader appends a no-op.",
    isUnfinished: true,
    section: "§8",
    offer: writeTo(leader, view),
  };
}

function steadyState(leader: NamedServer, view: RaftView): Outlook<Request> {
  const { id, currentTerm: term, log } = leader;
  const absent = serversIn(view).filter((other) => isMember(other.id, leader, view) && !view.connected(id, other.id));
  const before = serverAt(view.recent[0], id);
  const latest = log.findLast(isCommand);
  const isInherited = log.length > leader.executed.length && log.at(-1)?.term !== term;
  const offer =
    latest && !isInherited ? (repairOf(view) ?? ({ kind: "crash", node: id } as const)) : writeTo(leader, view);
  // The paper's leader would append a no-op to commit what it has inherited.
  const wait = isInherited && { isUnfinished: true, section: "§8" };
  const good = (headline: string, detail: string): Outlook<Request> => ({
    headline,
    detail,
    tone: "good",
    offer,
    ...wait,
  });
  if (before?.role !== "leader" || before.currentTerm !== term)
    return good(
      latest ? `${id} took over, and ${nameOf(latest)} survived.` : `${id} has won term ${term}.`,
      `A majority elected ${id} in term ${term}.`,
    );
  if (absent.length === 0)
    return good(
      `${id} leads, and its followers' logs match its own.`,
      "It commits each command once a majority has it.",
    );
  const campaigner = absent.find((other) => other.role === "candidate" && view.connected(other.id, other.id));
  return good(
    `${id} carries on without ${idsOf(absent)}.`,
    `It still has a majority.${campaigner ? ` ${campaigner.id} hears no heartbeat, and has called an election.` : ""}`,
  );
}

/** Describes two servers that cannot hear each other, once the leadership has passed between them and back. */
function leadershipLoop(view: RaftView): Case {
  if (view.settings.preVote || repairOf(view) === undefined) return undefined;
  const since = view.steps.findLastIndex(({ kind }) => !["deliver", "timer", "drop", "request"].includes(kind));
  const leaders = view.steps
    .slice(Math.max(since, 0))
    .flatMap(
      (step) =>
        serversIn(step)
          .filter(({ role }) => role === "leader")
          .sort((a, b) => b.currentTerm - a.currentTerm)[0]?.id ?? [],
    )
    .filter((id, at, all) => id !== all[at - 1]);
  const [first, second, third] = leaders.slice(-3);
  const rivals = running(view).filter((one) => [first, second].includes(one.id) && hasQuorum(one, view));
  const [one, other] = rivals.toSorted((a, b) => a.id.localeCompare(b.id));
  if (first !== third || !one || !other || view.connected(one.id, other.id)) return undefined;
  // A server whose log has fallen behind can still disrupt, but no longer win.
  if (one.log.length !== other.log.length) return undefined;
  return {
    headline: `${one.id} and ${other.id} keep deposing each other.`,
    detail:
      "Neither hears the other's heartbeats, so each in turn times out and wins a later term. The Pre-Vote setting ends this: a voter that still hears its leader says no.",
    tone: "warning",
  };
}

export function situation(view: RaftView): Outlook<Request> {
  const event = erasure(view) ?? reading(view) ?? redirection(view) ?? leadershipLoop(view);
  if (event) return event;
  const deaf = deafLeader(view);
  if (deaf) return deaf;
  const viable = running(view).filter((server) => hasQuorum(server, view));
  if (viable.length === 0) return noMajority(view);
  const leader = viable.find(({ role }) => role === "leader");
  const candidate = viable.find(
    ({ role, currentTerm: term }) => role === "candidate" && term > (leader?.currentTerm ?? 0),
  );
  if (candidate) return { ...campaign(candidate, viable, view), ...electionWait(view) };
  if (!leader) return { ...leaderless(viable, view), ...electionWait(view) };
  const ahead = running(view).find(
    ({ id, currentTerm: term }) =>
      term > leader.currentTerm && view.connected(id, leader.id) && isMember(id, leader, view),
  );
  if (ahead) return { headline: `${leader.id} leads, but ${ahead.id} is already in a later term.`, tone: "warning" };
  return (
    otherLeader(leader, view) ??
    replication(leader, view) ??
    unevenLogs(leader, view) ??
    unfinishedWork(leader, view) ??
    steadyState(leader, view)
  );
}
