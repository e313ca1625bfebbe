// Egalitarian Paxos (Moraru, Andersen and Kaminsky, SOSP 2013), §4. Each replica leads the commands that it receives,
// and the replicas agree on every command together with its dependencies.
import { type Handlers, majority, type NodeId, type Run } from "../lab-kit";
import { executionOrder } from "./execution";
import { why } from "./reasons";
import { peersByDistance, roundTrip } from "./settings";
import {
  type Answered,
  type Attributes,
  attributesOf,
  type CommandBallot,
  type Entry,
  entryOf,
  type EPaxos,
  fastQuorum,
  type Here,
  isSame,
  type LeaderTask,
  type Message,
  newEntry,
  type Replica,
  type Request,
  sharedKeys,
  sortedUnique,
  uniqueKey,
  unseenEntry,
  withEntry,
  withoutTask,
  withTask,
} from "./state";

/** The timer for automatic commands, and the range of the pause between them in milliseconds. */
export const nextCommandTimer = "next command";

const commandInterval = [20, 200] as const;

/** The range of the recovery timeout, in milliseconds on the replica's own clock. */
const recoveryTimeout = [500, 1000] as const;

/** §4.3: any two fast quorums share a replica. Without the rule, they are one replica smaller. */
const effectiveFastQuorumSize = ({ nodes, settings, rules }: Run<EPaxos>): number =>
  fastQuorum(nodes.length, settings.quorum) - (rules.fastQuorum ? 0 : 1);

/** Sends to just the nearest quorum (thrifty) in ballot 0, and to all peers during recovery. */
function sendToQuorum(message: Message, quorum: number, here: Here): void {
  for (const to of message.ballot === 0 ? peersByDistance(here).slice(0, quorum - 1) : here.peers)
    here.send(to, message);
}

const ownCommands = ({ log }: Replica, self: NodeId): number => log.filter(({ name }) => name.startsWith(self)).length;

/** Starts to lead a client's command. */
function leadCommand(replica: Replica, keyOf: (name: string) => string, here: Here): Replica {
  const name = `${here.self}${ownCommands(replica, here.self) + 1}`;
  const on = keyOf(name);
  const next = startPreAcceptPhase(replica, { name, ballot: 0 }, { on, seq: 1, after: [] }, here);
  setReplyTimer(name, here);
  return next;
}

/** Starts an automatic command. `conflicts` per cent of them write the shared key. */
const leadAutomatic = (replica: Replica, here: Here): Replica =>
  leadCommand(
    replica,
    here.choose([() => sharedKeys[0], uniqueKey], [here.settings.conflicts, 100 - here.settings.conflicts]),
    here,
  );

/** §4.3.1, phase 1: adds this replica's interfering commands to the dependencies, and raises `seq` above theirs. */
function withDependencies(replica: Replica, name: string, { on, seq, after }: Attributes): Attributes {
  const earlier = replica.log.filter((one) => one.name !== name && one.on !== null && one.on === on);
  return {
    on,
    seq: Math.max(seq, ...earlier.map((one) => one.seq + 1)),
    after: sortedUnique([...after, ...earlier.map((one) => one.name)]),
  };
}

/** §4.3.1, phase 1. */
function startPreAcceptPhase(
  replica: Replica,
  round: CommandBallot,
  content: Attributes | Answered,
  here: Here,
): Replica {
  const entry = newEntry(round, withDependencies(replica, round.name, content), "pre-accepted");
  const quorum = round.ballot === 0 ? effectiveFastQuorumSize(here) : majority(here.nodes);
  const next = withTask(withEntry(replica, entry), {
    ...round,
    phase: "pre-accept",
    answers: [{ ...entry, from: here.self }],
  });
  if (quorum < 2) {
    why.commitsAlone(here);
    return commitCommand(next, round, entry, here);
  }
  sendToQuorum({ type: "PreAccept", ...round, ...attributesOf(entry) }, quorum, here);
  why.preAccepts(round, content, here);
  return next;
}

/** Collects the replies of a phase, and moves on once there is a quorum. */
function countReply(
  replica: Replica,
  phase: LeaderTask["phase"],
  from: NodeId,
  { name, ballot }: CommandBallot,
  reply: Entry,
  here: Here,
): Replica {
  const task = replica.tasks.find((one) => one.name === name);
  if (!task || task.phase !== phase || task.ballot !== ballot || task.answers.some((one) => one.from === from))
    return replica;
  const [ownAnswer, ...others] = task.answers;
  if (!ownAnswer) return replica;
  // Sort by sender, so that the arrival order does not multiply the states.
  const next: LeaderTask = {
    ...task,
    answers: [ownAnswer, ...[...others, { ...reply, from }].sort((a, b) => (a.from < b.from ? -1 : 1))],
  };
  const quorum =
    phase === "pre-accept" && ballot === 0 && !task.isWidened ? effectiveFastQuorumSize(here) : majority(here.nodes);
  if (next.answers.length < quorum) return withTask(replica, next);
  switch (phase) {
    case "pre-accept":
      return choosePath(replica, next, here);
    case "accept":
      why.isAccepted(here);
      return commitCommand(replica, { name, ballot }, ownAnswer, here);
    case "prepare":
      return chooseRecoveryPhase(replica, next, here);
  }
}

/** §4.3.1, end of phase 1: takes the fast or the slow path once a quorum has replied to PreAccept. */
function choosePath(replica: Replica, task: LeaderTask, here: Here): Replica {
  const { name, ballot, isWidened } = task;
  const [ownAnswer, ...others] = task.answers;
  const [first] = others;
  if (!ownAnswer || !first) return replica;
  const all = [ownAnswer, ...others];
  const union: Attributes = {
    on: ownAnswer.on,
    seq: Math.max(...all.map(({ seq }) => seq)),
    after: sortedUnique(all.flatMap(({ after }) => after)),
  };
  // A command's dependencies are the union of those that the quorum reported. Without the rule, the leader uses only
  // its own answer.
  const dependencies = here.rules.union ? union : ownAnswer;

  if (ballot === 0 && !isWidened && others.every((one) => isSame(one, first))) {
    why.takesFastPath(all.length, here);
    return commitCommand(replica, { name, ballot }, dependencies, here);
  }
  why.takesSlowPath(task, here);
  return startAcceptPhase(replica, { name, ballot }, dependencies, here);
}

/** §4.3.1, phase 2: the Paxos-Accept phase for a command and its attributes. */
function startAcceptPhase(replica: Replica, round: CommandBallot, content: Attributes, here: Here): Replica {
  const entry = newEntry(round, content, "accepted");
  const isWidened = replica.tasks.some((task) => task.name === round.name && task.isWidened);
  sendToQuorum(
    { type: "Accept", ...round, ...attributesOf(content) },
    isWidened ? here.nodes.length : majority(here.nodes),
    here,
  );
  return withTask(withEntry(replica, entry), {
    ...round,
    phase: "accept",
    answers: [{ ...entry, from: here.self }],
    ...(isWidened && { isWidened }),
  });
}

/** §4.3.1, the commit phase. */
function commitCommand(replica: Replica, round: CommandBallot, content: Attributes, here: Here): Replica {
  here.broadcast({ type: "Commit", ...round, ...attributesOf(content) });
  return learnCommit(replica, round, content, here);
}

/** Records a committed command, and executes whatever is now ready. */
function learnCommit(replica: Replica, { name, ballot }: CommandBallot, content: Attributes, here: Here): Replica {
  const entry = entryOf(replica, name);
  if (entry.status === "committed") return replica;
  const next = withEntry(withoutTask(replica, name), {
    ...newEntry({ name, ballot }, content, "committed"),
    ballot: Math.max(entry.ballot, ballot),
  });
  // §4.3.2: a command is executed after the commands that it depends on, which `executionOrder` works out. Without the
  // rule, it joins the executed commands (done) as soon as it is committed.
  const done = here.rules.order ? executionOrder(next) : [...next.done, name];

  const missing = content.after.filter((other) => !done.includes(other));
  why.executes(name, content, replica, done, here);
  if (here.settings.patient) here.clearTimer(name);
  awaitCommits(next, missing, here);
  return { ...next, done };
}

/** Explicit prepare (§4.6): opens a higher ballot for a stalled command and asks the others for their entries. */
function startRecovery(replica: Replica, name: string, here: Here): Replica {
  const entry = entryOf(replica, name);
  // Replica i owns ballots i, i + n, i + 2n and so on. Pick its lowest one above the ballot last joined.
  const replicaNumber = here.nodes.indexOf(here.self) + 1;
  const ballot =
    replicaNumber + here.nodes.length * Math.max(0, Math.floor((entry.ballot - replicaNumber) / here.nodes.length) + 1);
  if (entry.status === "committed" || ballot > here.settings.ballotMax) return replica;
  const task: LeaderTask = {
    name,
    ballot,
    phase: "prepare",
    answers: [{ ...reportedEntry(entry, here), from: here.self }],
  };
  here.broadcast({ type: "Prepare", name, ballot });
  setRecoveryTimer(name, here);
  why.startsRecovery(name, here);
  return withTask(withEntry(replica, { ...entry, ballot }), task);
}

/** Returns what a replica reports about a command during recovery. */
function reportedEntry(entry: Entry, { rules }: Run<EPaxos>): Entry {
  // A replica remembers the last ballot that it joined and, separately, the ballot of its last vote. Without the rule,
  // it has one number for both, so it reports an old vote as if it had been cast in the later ballot.
  const { ballot: lastJoined, voted: lastVotedIn } = entry;
  return { ...entry, voted: rules.twoBallots ? lastVotedIn : lastJoined };
}

/** §4.6: picks the next phase from the PrepareOK replies, preserving anything that may have been committed. */
function chooseRecoveryPhase(replica: Replica, { name, ballot, answers }: LeaderTask, here: Here): Replica {
  const round: CommandBallot = { name, ballot };
  const committed = answers.find(({ status }) => status === "committed");
  if (committed) {
    why.findsCommitted(committed, here);
    return commitCommand(replica, round, committed, here);
  }
  const [accepted] = answers.filter(({ status }) => status === "accepted").sort((a, b) => b.voted - a.voted);
  if (accepted) {
    why.findsAccepted(accepted, here);
    return startAcceptPhase(replica, round, accepted, here);
  }
  const preAccepted = answers.filter(({ status }) => status === "pre-accepted");
  const [first] = preAccepted;
  if (!first) {
    why.findsNothing(name, here);
    return startAcceptPhase(replica, round, unseenEntry(name), here);
  }
  const mayBeCommitted =
    preAccepted.length >= Math.floor(here.nodes.length / 2) &&
    preAccepted.every((one) => one.voted === 0 && !name.startsWith(one.from) && isSame(one, first));
  if (mayBeCommitted) {
    why.suspectsFastPath(name, here);
    return startAcceptPhase(replica, round, first, here);
  }
  return startPreAcceptPhase(replica, round, first, here);
}

/** Gives a new command's nearest quorum time for the fast and the slow path, with a margin for jitter. */
function setReplyTimer(name: string, here: Here): void {
  if (!here.settings.patient || !here.settings.widens) return setRecoveryTimer(name, here);
  const farthest = peersByDistance(here)[effectiveFastQuorumSize(here) - 2] ?? here.self;
  here.setTimer(name, 2.5 * roundTrip(here.self, farthest));
}

/**
 * Repeats the current phase of a leader's own command to the replicas that it has not asked. Returns undefined if it
 * has done so already, or if the command has left ballot 0.
 */
function widenQuorum(replica: Replica, name: string, here: Here): Replica | undefined {
  const task = replica.tasks.find((one) => one.name === name);
  if (!here.settings.widens || task?.ballot !== 0 || task.isWidened) return undefined;
  const type = task.phase === "accept" ? "Accept" : "PreAccept";
  const nearest = peersByDistance(here).slice(
    0,
    (type === "Accept" ? majority(here.nodes) : effectiveFastQuorumSize(here)) - 1,
  );
  for (const to of here.peers)
    if (!nearest.includes(to)) here.send(to, { type, name, ballot: 0, ...attributesOf(entryOf(replica, name)) });
  setRecoveryTimer(name, here);
  why.widens(here);
  return withTask(replica, { ...task, isWidened: true });
}

function setRecoveryTimer(name: string, here: Here): void {
  if (here.settings.patient) here.setTimer(name, ...recoveryTimeout);
}

/** Arms a timer for each of these commands that is still uncommitted and that this replica is able to recover. */
function awaitCommits(replica: Replica, names: readonly string[], here: Here): void {
  for (const name of names)
    if (entryOf(replica, name).status !== "committed" && canRecover(name, here.self, here))
      setRecoveryTimer(name, here);
}

/** A replica can always recover its own commands, but those of others only with the larger fast quorum. */
export const canRecover = (name: string, self: NodeId, { nodes, settings }: Run<EPaxos>): boolean =>
  name.startsWith(self) || fastQuorum(nodes.length, settings.quorum) === fastQuorum(nodes.length, "large");

/** Timers do not survive a crash, so a restarted replica re-arms them for every command that it is waiting for. */
function resumeWaiting(replica: Replica, here: Here): void {
  const awaited = replica.log.flatMap(({ name, status, after }) =>
    status === "committed" ? after : name.startsWith(here.self) ? [name] : [],
  );
  awaitCommits(replica, sortedUnique(awaited), here);
}

function scheduleNextCommand(replica: Replica, here: Here): Replica {
  if (ownCommands(replica, here.self) < here.settings.unasked) here.setTimer(nextCommandTimer, ...commandInterval);
  return replica;
}

export const handlers: Handlers<EPaxos> = {
  init: () => ({ log: [], tasks: [], done: [], commits: [], asked: [] }),
  requests: (replica, self, config) => {
    const { settings, nodes } = config;
    const mayAsk = nodes.indexOf(self) < settings.leaders && ownCommands(replica, self) < settings.commands;
    const open = sortedUnique(replica.log.flatMap(({ name, after }) => [name, ...after])).filter(
      (name) =>
        settings.ballotMax > 0 &&
        !name.startsWith(self) &&
        canRecover(name, self, config) &&
        entryOf(replica, name).status !== "committed",
    );
    return [
      ...(mayAsk ? sharedKeys.slice(0, settings.things).map((on): Request => ({ type: "write", on })) : []),
      ...open.map((name): Request => ({ type: "finish", name })),
    ];
  },
  onStart: (replica, here) => resumeWaiting(scheduleNextCommand(replica, here), here),
  onRequest: (replica, request, here) =>
    request.type === "finish"
      ? startRecovery(replica, request.name, here)
      : leadCommand(replica, () => request.on, here),
  onTimer: (replica, name, here) =>
    name === nextCommandTimer
      ? scheduleNextCommand(leadAutomatic(replica, here), here)
      : (widenQuorum(replica, name, here) ?? startRecovery(replica, name, here)),
  onMessage: {
    /** Phase 1: adds the interfering commands in this replica's log to the attributes. */
    PreAccept: (replica, message, from, here) => {
      const { name, ballot } = message;
      const entry = entryOf(replica, name);
      if (
        ballot < entry.ballot ||
        entry.status === "committed" ||
        (entry.status === "accepted" && ballot === entry.ballot)
      )
        return replica;
      const content = withDependencies(replica, name, message);
      here.send(from, { type: "PreAcceptOK", name, ballot, ...content });
      why.reportsConflicts(content, here);
      return withEntry(withoutTask(replica, name), newEntry(message, content, "pre-accepted"));
    },
    PreAcceptOK: (replica, message, from, here) =>
      countReply(
        replica,
        "pre-accept",
        from,
        message,
        { ...unseenEntry(message.name), ...attributesOf(message), status: "pre-accepted" },
        here,
      ),
    Accept: (replica, message, from, here) => {
      const { name, ballot } = message;
      const entry = entryOf(replica, name);
      if (ballot < entry.ballot || entry.status === "committed") return replica;
      here.send(from, { type: "AcceptOK", name, ballot });
      return withEntry(withoutTask(replica, name), newEntry(message, message, "accepted"));
    },
    AcceptOK: (replica, message, from, here) =>
      countReply(replica, "accept", from, message, unseenEntry(message.name), here),
    Commit: (replica, message, _, here) => learnCommit(replica, message, message, here),
    /** §4.6: joins a higher ballot for the command, and reports its entry. */
    Prepare: (replica, { name, ballot }, from, here) => {
      const entry = entryOf(replica, name);
      if (ballot <= entry.ballot) return replica;
      here.send(from, { type: "PrepareOK", name, ballot, found: reportedEntry(entry, here) });
      return withEntry(withoutTask(replica, name), { ...entry, ballot });
    },
    PrepareOK: (replica, message, from, here) => countReply(replica, "prepare", from, message, message.found, here),
  },
};
