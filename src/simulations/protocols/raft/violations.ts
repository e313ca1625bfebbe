// For each violated property, a sentence with the run's values, and the callout that marks it in the picture.
import {
  type Counterexample,
  joinList,
  type NodeId,
  nodeList,
  phrase,
  type Phrase,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import { clientMark, entryMark, nameOf } from "./marks";
import {
  findDivergence,
  findDoubleExecution,
  findIncompleteLeader,
  findLogMismatch,
  findNewerRead,
  findRivals,
  repeatedCommand,
} from "./properties";
import {
  clientId,
  commandPhrase,
  entriesPhrase,
  type Entry,
  entryPhrase,
  leadersIn,
  type NamedServer,
  type RaftTypes,
  type Rules,
  serverAt,
  serversIn,
  termPhrase,
} from "./state";
import { votersOf } from "./elections";

type View = Violation<RaftTypes>;

const describe =
  <F>(find: (servers: readonly NamedServer[]) => F | undefined, report: (found: F, view: View) => ViolationReport) =>
  (_: unknown, view: View): ViolationReport | undefined => {
    const found = find(serversIn(view));
    return found && report(found, view);
  };

/** Names an entry that differs from one just mentioned. Configuration entries would otherwise sound the same. */
const rivalPhrase = (entry: Entry, mentioned: Entry): Phrase =>
  entry.members && entry.command === mentioned.command ? phrase`a different one` : entryPhrase(entry);

function explainRivals(a: NamedServer, b: NamedServer, term: number, view: View): string {
  const shared = votersOf(a.id, term, view).filter((voter) => votersOf(b.id, term, view).includes(voter));
  if (shared.includes(a.id) && shared.includes(b.id))
    return "Each voted for itself and again for the other, so both have a majority.";
  return shared.length > 0
    ? `${joinList(shared)} voted twice, so both counted a majority.`
    : "Their majorities have no server in common.";
}

export const describeTwoLeaders = describe(findRivals, ({ a, b, term }, view) => {
  if (a === b)
    return {
      sentence: phrase`${a.id} has won ${termPhrase(term)} twice.`,
      callout: { title: "One term, won twice", text: `${a.id} crashed in between, and forgot that it had led.` },
      on: [a.id],
    };
  const bothLead = [a, b].every((server) => server.role === "leader" && server.currentTerm === term);
  return {
    sentence: phrase`${a.id} and ${b.id} ${bothLead ? "both lead" : "have both won"} ${termPhrase(term)}.`,
    callout: {
      title: bothLead ? "One election, two leaders" : `${a.id} and ${b.id} both won term ${term}`,
      text: explainRivals(a, b, term, view),
    },
    on: [a.id, b.id],
  };
});

export const describeRetraction = describe(
  (servers) => servers.flatMap(({ id, retracted }) => (retracted ? { id, retracted } : []))[0],
  ({ id, retracted }) => ({
    sentence: phrase`${id} had ${entryPhrase(retracted)} in its log as the leader, and later led the same term without it.`,
    callout: { title: "A leader changed its own log" },
    on: [id],
  }),
);

export const describeLogMismatch = describe(findLogMismatch, ({ a, b, common, index, entryA, entryB }, view) => ({
  sentence: phrase`${a.id} and ${b.id} have the same term at index ${common}, but ${index < common ? phrase`at index ${index} ` : ""}${a.id} has ${entryPhrase(entryA)} and ${b.id} has ${rivalPhrase(entryB, entryA)}.`,
  callout: { title: "The logs differ", text: index < common ? "Yet a later entry matches." : "Yet the terms match." },
  on: [a, b].map(({ id }) => entryMark(id, index, view)),
  conflict: true,
}));

export const describeIncompleteLeader = describe(
  findIncompleteLeader,
  ({ leader, witness, entry, index, term, onMajority }, view) => ({
    sentence: onMajority
      ? phrase`A majority has stored ${entryPhrase(onMajority)} in ${termPhrase(term)}, which commits ${onMajority === entry ? "it" : phrase`${entryPhrase(entry)} too`}, but ${leader.id} has won a later term without it.`
      : leader.role === "leader"
        ? phrase`The new leader, ${leader.id}, lacks ${entryPhrase(entry)}, which was already committed.`
        : phrase`${leader.id} won a later term without ${entryPhrase(entry)}, which was committed in ${termPhrase(term)}.`,
    callout: {
      title: `${leader.id} won without ${nameOf(entry)}`,
      text: `${onMajority ? `A majority stored ${onMajority === entry ? "it" : "a later entry"} in term ${term}` : `${witness.id} applied it`}, but ${leader.id} has led without it.`,
    },
    on: [...new Set([leader, witness].map(({ id }) => entryMark(id, index, view)))],
  }),
);

export const describeDivergence = describe(findDivergence, ({ a, b, index, entryA, entryB }, view) => ({
  sentence:
    a === b
      ? phrase`At index ${index}, ${a.id} applied first ${entryPhrase(entryA)} and later ${rivalPhrase(entryB, entryA)}.`
      : phrase`At index ${index}, ${a.id} applied ${entryPhrase(entryA)} but ${b.id} applied ${rivalPhrase(entryB, entryA)}.`,
  callout: {
    title: "Two entries are committed in one position",
    text: `${a.id} applied ${nameOf(entryA)}, and ${b.id} ${nameOf(entryB)}.`,
  },
  on: [...new Set([a, b].map(({ id }) => entryMark(id, index, view)))],
}));

export const describeDuplicateExecution = describe(findDoubleExecution, (found, view) => {
  const { entry } = found;
  const repeater = serversIn(view).find((server) => repeatedCommand(server)?.serial === entry.serial);
  const a = repeater ?? found.a;
  const b = repeater ?? found.b;
  return {
    sentence:
      a === b
        ? phrase`The client issued ${entryPhrase(entry)} once, but ${a.id} executed it twice.`
        : phrase`The client issued ${entryPhrase(entry)} once, but ${a.id} executed one copy of it and ${b.id} another.`,
    callout: { title: `${nameOf(entry)} was executed twice`, text: "The client asked only once." },
    on: repeater
      ? repeater.executed.flatMap(({ serial }, at) => (serial === entry.serial ? entryMark(a.id, at + 1, view) : []))
      : [...new Set([a.id, b.id])],
  };
});

/** Describes a read that missed a write that had already completed, while that read is the latest operation. */
export function describeStaleRead(_: unknown, view: View): ViolationReport | undefined {
  const { operations, step } = view;
  const read = operations.findLast(({ kind, returned }) => kind === "read" && returned !== undefined);
  const write = operations.findLast(
    ({ kind, returned = Infinity }) => kind === "write" && read !== undefined && returned < read.invoked,
  );
  if (!read) return undefined;
  const newer = write && write.input !== read.output ? write : findNewerRead(read, operations);
  if (!newer) return undefined;
  const after =
    newer.kind === "write"
      ? phrase`the write of ${commandPhrase(String(newer.input))} had completed`
      : phrase`another read had returned ${commandPhrase(String(newer.output))}`;
  const isOld = step?.previous.operations[operations.indexOf(read)]?.returned !== undefined;
  if (isOld && read !== operations.at(-1)) return undefined;
  return {
    sentence: phrase`A read returned ${read.output === null ? "no value" : commandPhrase(String(read.output))} after ${after}.`,
    callout: { title: "A stale read", text: "A newer value was already committed." },
    on: [clientMark(view)],
  };
}

// Explains each rule's counterexample as cause and effect, with the run's values.

type Run = Counterexample<RaftTypes>;

/** Explains how a follower came to delete entries that it had acknowledged. `trigger` names the late message. */
const lostAcknowledgedEntries =
  (trigger: string) =>
  ({ missed }: Run): Phrase =>
    missed
      .map((step): Phrase => {
        const { node: id = "" } = step;
        const before = serverAt(step.previous, id);
        const after = serverAt(step, id);
        const deleted = before?.log.slice(after?.log.length) ?? [];
        return deleted.length === 0
          ? []
          : phrase`${id} acknowledged ${entriesPhrase(deleted)} as part of a majority. Then a delayed ${trigger} made ${id} truncate its log, so a server without the committed entry could win the election.`;
      })
      .findLast(({ length }) => length > 0) ?? [];

export const causes: Readonly<Record<Rules, (run: Run) => Phrase>> = {
  oneVote: (run) => {
    const voters = [...new Set(run.missed.flatMap((event) => event.node ?? []))].toSorted();
    const [leader] = leadersIn(run);
    return leader && voters.length > 0
      ? phrase`${nodeList(voters)} voted more than once in ${termPhrase(leader.currentTerm)}, so two candidates each collected a majority.`
      : [];
  },
  upToDate: ({ missed }) => {
    const vote = missed.findLast(({ envelope }) => envelope?.message.type === "RequestVote");
    const entry = vote && serverAt(vote.previous, vote.node)?.log.at(-1);
    return vote?.node !== undefined && vote.envelope && entry
      ? phrase`${vote.node} had ${entryPhrase(entry)} in its log but voted for ${vote.envelope.from}, which did not. That vote made ${vote.envelope.from} the leader.`
      : [];
  },
  match: (run) => {
    const { node: follower, envelope } = run.steps.at(-1) ?? {};
    if (follower === undefined || envelope?.message.type !== "AppendEntries") return [];
    const { previous, entries } = envelope.message;
    const preceding = serverAt(run, follower)?.log[previous.index - 1];
    const sent = entries[0];
    return preceding && sent
      ? phrase`In ${envelope.from}'s log, ${entryPhrase(sent)} follows a term-${previous.term} entry. ${follower} skipped the consistency check and appended it after a term-${preceding.term} entry, so ${envelope.from} will wrongly conclude that their logs match.`
      : [];
  },
  ownTerm: (run) => {
    const commit = run.missed.at(-1);
    const entry = commit && serverAt(commit, commit.node)?.executed.at(-1);
    const successor = leadersIn(run).find(({ id }) => id !== commit?.node);
    const later = successor?.log.at(-1);
    return commit?.node !== undefined && successor && entry && later
      ? phrase`${commit.node} committed ${entryPhrase(entry)}, from ${termPhrase(entry.term)}, as soon as a majority had it. But ${successor.id}'s log ended in ${termPhrase(later.term)}, so it counted as more up to date and ${successor.id} could still win an election.`
      : [];
  },
  disk: (run) => {
    const voter = run.steps.findLast(({ kind }) => kind === "restart")?.node;
    const [first, second] = run.steps
      .filter(
        (step) => step.node === voter && serverAt(step, voter)?.votedFor !== serverAt(step.previous, voter)?.votedFor,
      )
      .flatMap((step) => serverAt(step, voter)?.votedFor ?? [])
      .map((id) => (id === voter ? "itself" : id));
    const rivals = findRivals(serversIn(run));
    if (rivals && rivals.a === rivals.b)
      return phrase`${rivals.a.id} won ${termPhrase(rivals.term)}, then crashed and forgot its term. After restarting, it stood for the same term again.`;
    return voter !== undefined && first !== undefined && second !== undefined
      ? phrase`${voter} voted for ${first}, then crashed and forgot its vote. After restarting, it voted for ${second} in the same term.`
      : [];
  },
  stillLeads: (run) => {
    const deposed = run.steps.at(-1)?.node;
    const successor = leadersIn(run).find(({ id }) => id !== deposed);
    return deposed !== undefined && successor
      ? phrase`${deposed} did not know that ${successor.id} had replaced it as leader, and served the read without checking with a majority.`
      : [];
  },
  ownEntry: (run) => {
    const id = run.steps.at(-1)?.node;
    const leader = serverAt(run, id);
    const unapplied = leader?.log[leader.executed.length];
    return id !== undefined && unapplied
      ? phrase`The new leader, ${id}, had ${entryPhrase(unapplied)} in its log but did not yet know that it was committed, so it served the read from a stale state machine.`
      : [];
  },
  joint: (run) => {
    const [one, other] = leadersIn(run);
    const voters = (leader: NodeId): Phrase =>
      nodeList(serversIn(run).flatMap(({ id, votedFor }) => (votedFor === leader ? [id] : [])));
    return one && other
      ? phrase`${one.id} was elected by ${voters(one.id)}, and ${other.id} by ${voters(other.id)}. One is a majority of the old configuration and the other of the new, and they do not overlap.`
      : [];
  },
  conflict: lostAcknowledgedEntries("AppendEntries"),
  lastNew: ({ missed }) => {
    const step = missed.at(-1);
    const request = step?.envelope?.message;
    if (step?.node === undefined || request?.type !== "AppendEntries") return [];
    const last = request.previous.index + request.entries.length;
    const stray = serverAt(step, step.node)?.log[last];
    return stray
      ? phrase`The AppendEntries showed only that the two logs match up to index ${last}. ${step.node} committed beyond that, and so applied ${entryPhrase(stray)}, a leftover from an earlier leader.`
      : [];
  },
  suffix: lostAcknowledgedEntries("InstallSnapshot"),
  serial: (run) => {
    const entry = serversIn(run).map(repeatedCommand).find(Boolean);
    return entry
      ? phrase`${clientId} timed out and resent ${entryPhrase(entry)}, although its first attempt was already in the log. Without checking the serial number, the state machine could not tell the retry from a new command.`
      : [];
  },
};
