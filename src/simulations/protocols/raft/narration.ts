// One sentence for each step, saying what changed. The handlers supply the reasons.
import {
  type ActionText,
  type Definition,
  type Field,
  formatCount,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
} from "../lab-kit";
import { latestSerial, timers } from "./protocol";
import {
  type Client,
  clientCommand,
  clientId,
  commandName,
  commandPhrase,
  entriesPhrase,
  type Entry,
  entryPhrase,
  isCommand,
  isServer,
  type Message,
  type MessageOf,
  type RaftTypes,
  type Request,
  type Server,
  termPhrase,
  termTint,
} from "./state";

/** A step in which a server or the client receives a message. */
type Delivery<S> = Pick<NodeStep<RaftTypes>, "self" | "sent"> & {
  readonly message: Message;
  readonly from: NodeId;
  readonly before: S;
  readonly after: S;
};
type ServerStep = Delivery<Server>;

const serialName = (serial: number): Phrase => commandPhrase(clientCommand(serial));

const grantsVote = ({ sent }: ServerStep): boolean =>
  sent.some(({ message }) => "granted" in message && message.granted);

/** Names the receiver, and says first that it steps down if the message has deposed it. */
const receiverPhrase = ({ self, before, after }: ServerStep): Phrase =>
  before.role === "leader" && after.role !== "leader" ? phrase`${self} steps down and` : phrase`${self}`;

function learnsTerm({ self, from, before, after }: ServerStep): Phrase {
  const outcome = { leader: "steps down", candidate: "abandons its election", follower: "adopts it" }[before.role];
  return phrase`${self} learns of ${termPhrase(after.currentTerm)} from ${from} and ${outcome}.`;
}

function requestVoteSentence(step: ServerStep, { term }: MessageOf<"RequestVote">): Phrase {
  const { self, from, after } = step;
  if (grantsVote(step)) return phrase`${receiverPhrase(step)} grants its vote to ${from}.`;
  return after.currentTerm < term
    ? phrase`${self} ignores ${from}'s request for a vote and stays in ${termPhrase(after.currentTerm)}.`
    : phrase`${receiverPhrase(step)} refuses to vote for ${from}.`;
}

function voteSentence(step: ServerStep, { granted }: MessageOf<"Vote">): Phrase {
  const { self, from, before, after } = step;
  if (after.currentTerm > before.currentTerm) return learnsTerm(step);
  if (after.role === "leader" && before.role !== "leader")
    return phrase`${self} wins the election and now leads ${termPhrase(after.currentTerm)}.`;
  if (after.votes.length > before.votes.length)
    return phrase`${self} receives ${from}'s vote and now has ${after.votes.length} votes.`;
  return granted && after.role === "leader"
    ? phrase`${self} receives ${from}'s vote, but has already won.`
    : phrase`${self} ignores ${from}'s reply to an earlier election.`;
}

function preVoteReplySentence(step: ServerStep, { granted }: MessageOf<"PreVoteReply">): Phrase {
  const { self, from, before, after } = step;
  if (after.currentTerm > before.currentTerm)
    return granted
      ? phrase`${self} has a majority of pre-votes and starts an election for ${termPhrase(after.currentTerm)}.`
      : learnsTerm(step);
  if (!granted) return phrase`${self} receives ${from}'s refusal and stays in ${termPhrase(after.currentTerm)}.`;
  return before.preVotes === after.preVotes
    ? phrase`${self} no longer needs ${from}'s pre-vote.`
    : phrase`${self} counts ${from}'s pre-vote.`;
}

function appendEntriesSentence(step: ServerStep, { entries }: MessageOf<"AppendEntries">): Phrase {
  const { from, before, after, sent } = step;
  const who = receiverPhrase(step);
  if (sent.some(({ message }) => message.type === "Appended" && !message.success))
    return phrase`${who} rejects ${from}'s ${entries.length === 0 ? "heartbeat" : "entries"}.`;
  const added = after.log.filter((entry, at) => before.log[at] !== entry);
  const removed = before.log.filter((entry, at) => after.log[at] !== entry);
  const committed = after.executed.slice(before.executed.length);
  // A configuration is never applied. It takes effect as soon as it is appended (§6).
  const applied = committed.filter(({ members }) => !members);
  const appliesAdded = applied.length === 1 && added.length === 1 && applied[0] === added[0];
  const applies = applied.length > 0 ? phrase` and applies ${appliesAdded ? "it" : entriesPhrase(applied)}` : [];
  if (removed.length > 0 && added.length > 0)
    return phrase`${who} overwrites ${entriesPhrase(removed)} with ${entriesPhrase(added)}${applies}.`;
  if (removed.length > 0) return phrase`${who} deletes ${entriesPhrase(removed)} from its log.`;
  const configuration = added.findLast(({ members }) => members);
  if (configuration)
    return phrase`${who} appends ${entriesPhrase(added)}${applies}, and uses ${added.length + applied.length > 1 ? entryPhrase(configuration) : "it"} at once.`;
  if (added.length > 0) return phrase`${who} appends ${entriesPhrase(added)} to its log${applies}.`;
  if (applied.length > 0) return phrase`${who} learns from ${from} what is committed${applies}.`;
  if (committed.length > 0) return phrase`${who} learns that ${from} has committed ${entriesPhrase(committed)}.`;
  if (before.role === "candidate") return phrase`${who} learns that ${from} has won, and becomes its follower.`;
  // Only two leaders of one term can give different entries the same index and term.
  if (entries.some(({ command }) => !after.log.some((held) => held.command === command)))
    return phrase`${who} mistakes an entry of its own for ${entriesPhrase(entries)}, and acknowledges it.`;
  return entries.length === 0
    ? phrase`${who} acknowledges ${from}'s heartbeat.`
    : phrase`${who} already has ${entriesPhrase(entries)}, and tells ${from} so.`;
}

function installSnapshotSentence(step: ServerStep, { term, state }: MessageOf<"InstallSnapshot">): Phrase {
  const { from, before, after } = step;
  const who = receiverPhrase(step);
  if (term < after.currentTerm) return phrase`${who} rejects ${from}'s snapshot.`;
  if (before.log === after.log) return phrase`${who} acknowledges ${from}'s snapshot and keeps its own log.`;
  const removed = before.log.slice(state.length);
  return removed.length > 0
    ? phrase`${who} installs ${from}'s snapshot and deletes ${entriesPhrase(removed)}.`
    : phrase`${who} installs ${from}'s snapshot, which brings it up to index ${state.length}.`;
}

function appendedSentence(step: ServerStep, { term, success, index }: MessageOf<"Appended">): Phrase {
  const { self, from, before, after, sent } = step;
  if (after.currentTerm > before.currentTerm) return learnsTerm(step);
  if (!success && sent.length > 0)
    return phrase`${self} lowers its next index for ${from} to ${index} and tries again.`;
  if (!success || before.role !== "leader" || term < before.currentTerm)
    return phrase`${self} ignores an outdated reply from ${from}.`;
  const committed = after.executed.slice(before.executed.length);
  if (committed.length > 0)
    return phrase`With ${from}'s acknowledgement, ${self} commits ${entriesPhrase(committed)}${after.role === "leader" ? "" : " and steps down"}.`;
  if (after.reads.length < before.reads.length)
    return phrase`${from} confirms that ${self} still leads, so ${self} serves the read.`;
  const match = before.followers.find(({ id }) => id === from)?.matchIndex ?? 0;
  const latest = after.log.slice(match, index).slice(-1);
  if (latest.length === 0) return phrase`${self} receives ${from}'s acknowledgement.`;
  const pending = index > after.executed.length ? ", but cannot commit it yet" : "";
  return phrase`${self} learns that ${from} has ${entriesPhrase(latest)}${pending}.`;
}

function clientRequestSentence(
  { self, from, before, after }: ServerStep,
  { serial }: MessageOf<"ClientRequest">,
): Phrase {
  if (after.log.length > before.log.length)
    return phrase`${self} appends ${from}'s command ${serialName(serial)} at index ${after.log.length}.`;
  if (after.role === "leader")
    return phrase`${self} recognises the retry and replies without executing ${serialName(serial)} again.`;
  return after.leader === undefined
    ? phrase`${self} tells ${from} that it knows of no leader.`
    : phrase`${self} redirects ${from} to ${after.leader}.`;
}

function serverSentence(step: ServerStep): Phrase {
  const { message, self, from } = step;
  switch (message.type) {
    case "RequestVote":
      return requestVoteSentence(step, message);
    case "Vote":
      return voteSentence(step, message);
    case "PreVote":
      return phrase`${self} ${grantsVote(step) ? "grants" : "refuses"} ${from} a pre-vote.`;
    case "PreVoteReply":
      return preVoteReplySentence(step, message);
    case "AppendEntries":
      return appendEntriesSentence(step, message);
    case "InstallSnapshot":
      return installSnapshotSentence(step, message);
    case "Appended":
      return appendedSentence(step, message);
    case "ClientRequest":
      return clientRequestSentence(step, message);
    case "ClientReply":
    case "NotLeader":
      return [];
  }
}

function clientSentence({ self, from, message, before, after, sent }: Delivery<Client>): Phrase {
  const command = serialName(after.serial);
  if (before.waiting && !after.waiting) return phrase`${self} learns from ${from} that ${command} has been executed.`;
  if (sent.length > 0) return phrase`${self} follows ${from}'s redirect.`;
  return message.type === "NotLeader" && after.waiting && from === after.target
    ? phrase`${self} learns that ${from} is not the leader, and waits before retrying.`
    : phrase`${self} ignores a late reply from ${from}.`;
}

const campaignPredicate = ({ currentTerm: term, preVotes }: Server): Phrase =>
  preVotes
    ? phrase`asks whether it could win, without leaving ${termPhrase(term)}`
    : phrase`starts an election for ${termPhrase(term)}`;

function describeTimeout(timer: string, { self, before, after }: NodeStep<RaftTypes>): Phrase {
  if (!isServer(after)) return phrase`${self} times out waiting for a reply and tries the next server.`;
  if (timer === timers.heartbeat) return phrase`${self}'s heartbeat timer fires.`;
  if (
    timer === timers.election &&
    after.role === "candidate" &&
    isServer(before) &&
    before.currentTerm === after.currentTerm
  )
    return phrase`${self} times out.`;
  if (timer === timers.quorum)
    return after.role === "leader"
      ? phrase`${self} checks that a majority has answered it recently.`
      : phrase`${self} has not heard from a majority for an election timeout, and steps down.`;
  return timer === timers.contact
    ? phrase`${self} has not heard from a leader for the minimum election timeout.`
    : phrase`${self} times out and ${campaignPredicate(after)}.`;
}

function describeRequest(request: Request, { self, after }: NodeStep<RaftTypes>): Phrase {
  if (!isServer(after)) return phrase`${self} issues the command ${serialName(after.serial)}.`;
  switch (request.type) {
    case "write":
      if (after.role !== "leader")
        return phrase`${self} is not the leader, so it rejects the command ${commandPhrase(request.command)}.`;
      return phrase`${self} appends a client's command, ${commandPhrase(request.command)}, at index ${after.log.length}.`;
    case "read":
      return phrase`A client asks ${self} for the current value.`;
    case "grow":
      return phrase`${self} starts a membership change that adds the remaining servers.`;
    case "leave":
      return phrase`${self} starts a membership change that removes it from the cluster.`;
    case "campaign":
      return phrase`${self} ${campaignPredicate(after)}.`;
  }
}

function describeSend(message: Message, from: NodeId, receivers: readonly NodeId[]): Phrase {
  const to = nodeList([...new Set(receivers)]);
  switch (message.type) {
    case "RequestVote":
      return phrase`${from} requests votes from ${to}.`;
    case "PreVote":
      return phrase`${from} requests pre-votes from ${to}.`;
    case "AppendEntries":
      return phrase`${from} sends ${message.entries.length === 0 ? "a heartbeat" : entriesPhrase(message.entries)} to ${to}.`;
    case "InstallSnapshot":
      return phrase`${from} sends its snapshot to ${to}.`;
    case "ClientRequest":
      return phrase`${from} sends ${serialName(message.serial)} to ${to}.`;
    case "ClientReply":
      return phrase`${from} replies to ${to}${receivers.length > 1 ? " once for each copy" : ""}.`;
    case "Vote":
    case "PreVoteReply":
    case "Appended":
    case "NotLeader":
      return [];
  }
}

const narration: Narration<RaftTypes> = {
  delivered: (message, from, { before, after, self, sent }) => {
    const step = { message, from, self, sent };
    if (isServer(before) && isServer(after)) return serverSentence({ ...step, before, after });
    return isServer(before) || isServer(after) ? [] : clientSentence({ ...step, before, after });
  },
  expired: describeTimeout,
  requested: describeRequest,
  sending: describeSend,
};

// State tables, message labels and menu commands for Raft.

function statusOf({ role, currentTerm: term, votes, preVotes }: Server): string {
  switch (role) {
    case "follower":
      if (preVotes) return `has ${formatCount(preVotes.length, "pre-vote")}`;
      return term === 0 ? "follower" : `follower, term ${term}`;
    case "candidate":
      return `has ${formatCount(votes.length, "vote")}`;
    case "leader":
      return `leads term ${term}`;
  }
}

const logText = (log: readonly Entry[]): string =>
  log
    .map((entry) => `${isCommand(entry) ? commandName(entry.command) : entry.command || "no-op"} (${entry.term})`)
    .join(", ") || "empty";

const onDisk = (label: string, value: string | number): Field => ({ label, value });
const inMemory = (label: string, value: string | number): Field => ({ label, value, volatile: true });

function serverFields(server: Server): readonly Field[] {
  const { role, currentTerm: term, votedFor, log, executed, votes, followers, snapshot = 0, leader, active } = server;
  const serial = latestSerial(executed);
  return [
    { ...onDisk("term", term), tint: termTint(term) },
    onDisk("vote", votedFor ?? "none"),
    ...(snapshot > 0 ? [onDisk("snapshot", `up to index ${snapshot}`)] : []),
    onDisk("log", logText(log.slice(snapshot))),
    inMemory("commit index", executed.length),
    ...(serial > 0 ? [inMemory("latest serial number", serial)] : []),
    ...(leader === undefined ? [] : [inMemory("leader", leader)]),
    ...(role === "candidate" ? [inMemory("votes from", votes.join(", "))] : []),
    ...(active ? [inMemory("answered since the last check", active.join(", "))] : []),
    ...followers.map(({ id, nextIndex: next, matchIndex: match }) =>
      inMemory(id, `match index ${match}, next index ${next}`),
    ),
  ];
}

const clientStatus = ({ serial, waiting }: Client): string =>
  waiting ? `client, awaits “${commandName(clientCommand(serial))}”` : "client";
const clientFields = ({ serial, target, retries }: Client): readonly Field[] => [
  onDisk("serial number", serial),
  onDisk("presumed leader", target),
  onDisk("retries", retries),
];

function entriesLabel(entries: readonly Entry[]): string {
  if (entries.length > 3) return `${entries.length} entries`;
  return entries
    .map(({ command, members }) => (members ? `${command} config` : command ? `“${commandName(command)}”` : "no-op"))
    .join(", ");
}

/** Scenes and the space-time diagram use the same label, unless the diagram's arrow needs more `detail`. */
const look = (says: string, detail = says): MessageLook => ({ says, detail });

function labelOf(message: Message): MessageLook {
  switch (message.type) {
    case "RequestVote":
      return look("vote for me?", `term ${message.term}`);
    case "Vote":
      return message.granted ? look("yes", "granted") : look("no", `now term ${message.term}`);
    case "PreVote":
      return look("could I win?", `term ${message.term}`);
    case "PreVoteReply":
      return message.granted ? look("granted") : look("refused");
    case "AppendEntries": {
      const { entries, previous } = message;
      const names = entriesLabel(entries);
      return entries.length === 0
        ? look("heartbeat")
        : look(`append ${names}`, `${names} at index ${previous.index + 1}`);
    }
    case "InstallSnapshot":
      return look(`snapshot to index ${message.state.length}`, `to index ${message.state.length}`);
    case "Appended":
      if (message.success) return look(message.index === 0 ? "OK" : `OK to index ${message.index}`);
      return look(message.index === 0 ? `now term ${message.term}` : `no match at ${message.index}`);
    case "ClientRequest":
      return look(`“${commandName(clientCommand(message.serial))}”, serial ${message.serial}`);
    case "ClientReply":
      return look(`“${commandName(clientCommand(message.serial))}” done`);
    case "NotLeader":
      return look(message.leader === null ? "no leader" : `try ${message.leader}`);
  }
}

const action = (event: Phrase, command: Phrase): ActionText => ({ event, command });

function requestText(request: Request, self: NodeId): ActionText {
  switch (request.type) {
    case "read":
      return action(phrase`A client reads from ${self}.`, phrase`Read from ${self}`);
    case "grow":
      return action(phrase`${self} is asked to add the remaining servers.`, phrase`Let ${self} add the other servers`);
    case "leave":
      return action(phrase`${self} is asked to leave the cluster.`, phrase`Remove ${self} from the cluster`);
    case "campaign":
      return action(phrase`${self} stands for election.`, phrase`Let ${self} stand for election`);
    case "write": {
      const command = commandPhrase(request.command);
      return self === clientId
        ? action(phrase`${self} issues the command ${command}.`, phrase`Let ${self} issue the command ${command}`)
        : action(
            phrase`A client sends the command ${command} to ${self}.`,
            phrase`Send the command ${command} to ${self}`,
          );
    }
  }
}

function timeoutText(timer: string, self: NodeId): ActionText {
  if (timer === timers.heartbeat)
    return action(phrase`${self}'s heartbeat timer fires.`, phrase`Let ${self} send heartbeats`);
  if (timer === timers.quorum) return action(phrase`${self} checks its quorum.`, phrase`Let ${self} check its quorum`);
  if (timer === timers.retry) return action(phrase`${self} times out and retries.`, phrase`Let ${self} retry`);
  return timer === timers.contact
    ? action(phrase`${self} loses contact with its leader.`, phrase`Let ${self} lose contact with its leader`)
    : action(phrase`${self}'s election timeout expires.`, phrase`Let ${self}'s election timeout expire`);
}

export const presenter: Pick<Definition<RaftTypes>, "status" | "inspect" | "label" | "narration"> = {
  status: (state) =>
    isServer(state)
      ? { text: statusOf(state), tint: state.role === "follower" ? undefined : termTint(state.currentTerm) }
      : clientStatus(state),
  inspect: (state) => (isServer(state) ? serverFields(state) : clientFields(state)),
  label: (message) => ({ tint: "term" in message ? termTint(message.term) : undefined, ...labelOf(message) }),
  narration: { ...narration, request: requestText, timeout: timeoutText },
};
