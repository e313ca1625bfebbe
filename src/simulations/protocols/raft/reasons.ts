// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, nodeList, phrase, type Phrase, ruleRef, type Sentence } from "../lab-kit";
import {
  commandPhrase,
  configurationOf,
  type Entry,
  entryPhrase,
  hasUncommittedConfiguration,
  type Here,
  isMember,
  lastPosition,
  type LogPosition,
  type MessageOf,
  type Rules,
  type Server,
  termAt,
  termPhrase,
} from "./state";

export const preVoteSection = "dissertation §9.6";
const checkQuorumSection = "dissertation §6.2";

/** Compares the logs afresh instead of trusting the vote's condition, so that an edited copy is narrated truthfully. */
function compareLogs({ log }: Server, last: LogPosition, candidate: NodeId, here: Here, isGranted: boolean): Phrase {
  const { self, rules } = here;
  const ownLast = lastPosition(log);
  if (!rules.termFirst && rules.upToDate)
    return phrase`${candidate}'s log is ${last.index < ownLast.index ? "shorter than" : "at least as long as"} ${self}'s.`;
  const isBehind = last.term === ownLast.term ? last.index < ownLast.index : last.term < ownLast.term;
  if (!isBehind)
    return phrase`${candidate}'s log is at least as up to date as ${self}'s${isGranted ? "" : phrase`, but ${self} refuses anyway`}.`;
  if (isGranted)
    return phrase`${self}'s log is more up to date, but ${rules.upToDate ? "it votes anyway" : off("upToDate")}.`;
  if (last.index === 0) return phrase`${candidate}'s log is empty, so ${self}'s is more up to date.`;
  return last.term < ownLast.term
    ? phrase`${self}'s log is more up to date: it ends in ${termPhrase(ownLast.term)}, and ${candidate}'s in ${termPhrase(last.term)}.`
    : phrase`${self}'s log is more up to date: both logs end in ${termPhrase(ownLast.term)}, and ${candidate}'s is shorter.`;
}

const off = (rule: Rules): Phrase => phrase`${ruleRef(rule)} is off`;
const voted = ({ votedFor, currentTerm: term }: Server, { self }: Here): Phrase =>
  phrase`${self} has already voted for ${votedFor === self ? "itself" : (votedFor ?? "")} in ${termPhrase(term)}`;

/** Returns a reason that never varies. */
const fixed =
  (sentence: string, section: string) =>
  (here: Here): void =>
    here.explain(sentence, { section });

export const why = {
  starts(here: Here) {
    const { self, rules, settings } = here;
    const section = "§5, Figure 2";
    here.cite("disk");
    if (!rules.disk)
      here.explain(phrase`${self} has lost its term, vote and log, because ${off("disk")}.`, { rule: "disk" });
    else if (!rules.durableLog) here.explain(`${self} has lost its log.`, { section, rule: "durableLog" });
    else if (!rules.durableVote)
      here.explain(`${self} does not remember whether it has voted.`, { section, rule: "durableVote" });
    else if (settings.replay)
      here.explain(
        `The commit index is volatile, so ${self} rebuilds its state machine as the leader tells it what is committed.`,
        { section },
      );
  },

  // AppendEntries
  staleTerm: ({ currentTerm: term }: Server, here: Here) =>
    here.explain(() => phrase`The request is stale: ${here.self} has already moved on to ${termPhrase(term)}.`, {
      section: "§5.1",
    }),
  clearsVote: (here: Here) => here.explain(() => `${here.self} clears its vote.`, { rule: "keepVote" }),
  failsCheck({ log }: Server, { index, term }: LogPosition, leader: NodeId, here: Here) {
    const sentence = (): Phrase =>
      index > log.length
        ? phrase`The consistency check fails: ${here.self} has no entry at index ${index}.`
        : phrase`The consistency check fails: at index ${index}, ${here.self} has ${termPhrase(termAt(log, index))} and ${leader} has ${termPhrase(term)}.`;
    here.explain(sentence, { rule: "match" });
  },
  stores(before: Server, after: Server, { previous, entries }: MessageOf<"AppendEntries">, here: Here) {
    const explain = (rule: Rules, sentence: Sentence): void => here.explain(sentence, { section: "§5.3", rule });
    const last = previous.index + entries.length;
    const conflict = before.log.findIndex((entry, at) => at < last && after.log[at] !== entry);
    if (termAt(before.log, previous.index) !== previous.term)
      explain("match", phrase`The preceding entries differ, but ${off("match")}.`);
    else if (conflict >= 0)
      explain("match", `The logs conflict at index ${conflict + 1}, and the leader's log always wins.`);
    else if (after.log.length < before.log.length)
      explain("conflict", phrase`Nothing conflicts with the leader's log, but ${off("conflict")}.`);
    else if (after.log.length > last)
      explain("conflict", `${here.self} keeps its later entries, because nothing in the request conflicts with them.`);
    else if (after.log.length > before.log.length && previous.index > 0)
      explain(
        "match",
        phrase`The consistency check passes: both logs have ${termPhrase(previous.term)} at index ${previous.index}.`,
      );
  },
  commitsUnchecked: (here: Here) =>
    here.explain(
      phrase`${here.self} commits entries that it has not compared with the leader's${here.rules.lastNew ? "" : phrase`, because ${off("lastNew")}`}.`,
      { section: "§5.3", rule: "lastNew" },
    ),

  // RequestVote
  hasLeader({ leader }: Server, section: string, here: Here) {
    const sentence = () =>
      leader === undefined
        ? `${here.self} is the leader, so it sees no need for an election.`
        : `${here.self} has heard from ${leader} within the minimum election timeout.`;
    here.explain(sentence, { section });
  },
  hasVoted: (server: Server, here: Here) => here.explain(() => phrase`${voted(server, here)}.`, { rule: "oneVote" }),
  isBehind: (server: Server, last: LogPosition, candidate: NodeId, here: Here) =>
    here.explain(() => compareLogs(server, last, candidate, here, false), { rule: "upToDate" }),
  votes(server: Server, last: LogPosition, candidate: NodeId, withdraws: boolean, here: Here) {
    const wasFree = server.votedFor === null || server.votedFor === candidate;
    const sentence = (): Sentence => {
      if (withdraws) return `${here.self} withdraws in favour of ${candidate}.`;
      if (wasFree) return compareLogs(server, last, candidate, here, true);
      return phrase`${voted(server, here)}, but ${here.rules.oneVote ? "votes again" : off("oneVote")}.`;
    };
    here.cite("disk");
    here.cite("oneVote");
    here.explain(sentence, { section: "§5.2", rule: wasFree || withdraws ? "upToDate" : "oneVote" });
  },

  // Terms and elections
  stepsDown: fixed("A leader steps down as soon as it sees a later term.", "§5.1"),
  keepsWaiting: ({ currentTerm: term }: Server, here: Here) =>
    here.explain(() => phrase`${here.self} keeps waiting for votes in ${termPhrase(term)}.`, { rule: "freshTerm" }),
  stands: fixed("A candidate votes for itself and needs a majority to win.", "§5.2"),
  lacksMajority: (votes: readonly NodeId[], here: Here) =>
    here.explain(() => phrase`${nodeList(votes)} are not yet a majority.`, { section: "§5.2" }),
  wins(server: Server, votes: readonly NodeId[], here: Here) {
    const { self, rules } = here;
    const others = () => nodeList(votes.filter((id) => id !== self));
    here.explain(() => phrase`Together with ${others()}, ${self} has a majority.`, { section: "§5.2" });
    if (!rules.joint && hasUncommittedConfiguration(server))
      here.explain(phrase`Only the new configuration counts, because ${off("joint")}.`, { rule: "joint" });
  },

  // Leaders
  isNotLeader: fixed(
    "Only the leader accepts commands. Any other server redirects the client, if it knows where to.",
    "§8",
  ),
  awaitsMajority: fixed("The leader does not reply until a majority has stored the entry.", "§5.3"),
  backsUp: (here: Here) =>
    here.explain("The leader backs up one entry at a time until the two logs match.", { rule: "match" }),
  stopsAt: (entry: Entry, here: Here) =>
    here.explain(
      () => phrase`${here.self} stops at ${entryPhrase(entry)}, because that entry is from an earlier term.`,
      { rule: "scanPast" },
    ),
  countsReplicas(
    leader: Server,
    entry: Entry,
    holders: () => readonly NodeId[],
    { mayCommit, isEverywhere }: { readonly mayCommit: boolean; readonly isEverywhere: boolean },
    here: Here,
  ) {
    const [old = [], next] = configurationOf(leader, here);
    const sentence = (): Sentence => {
      const share = (group: readonly NodeId[]): string =>
        `${group.filter((id) => holders().includes(id)).length} of the ${group.length}`;
      if (next && entry.term === leader.currentTerm)
        return `The entry is on ${share(old)} old servers and ${share(next)} new ones, so it has both majorities.`;
      const members = holders().filter((id) => isMember(id, leader, here));
      const stored = phrase`A majority (${nodeList(members)}) has stored ${entryPhrase(entry)}`;
      if (entry.term === leader.currentTerm) return phrase`${stored}, which is from the current term.`;
      if (isEverywhere) return phrase`Every server has stored ${entryPhrase(entry)}, which is from an earlier term.`;
      return mayCommit
        ? phrase`${stored}. The entry is from an earlier term, but ${here.rules.ownTerm ? phrase`${here.self} commits it anyway` : off("ownTerm")}.`
        : phrase`${stored}, but it is from ${termPhrase(entry.term)}, and a leader counts replicas only for its own term.`;
    };
    here.explain(sentence, { section: next ? "§5.4.2, §6" : "§5.4.2", rule: "ownTerm" });
    if (next) here.cite("joint");
  },

  // §6 and §7
  changesMembers: (here: Here) =>
    here.explain(
      here.rules.joint
        ? "Under joint consensus, every decision needs a majority of both the old and the new configuration."
        : phrase`The new configuration takes effect in a single step, because ${off("joint")}.`,
      { rule: "joint" },
    ),
  leaves: fixed("A leader that has been removed steps down once the new configuration is committed.", "§6"),
  compacts: (index: number, here: Here) =>
    here.explain(`${here.self} takes a snapshot and discards its log up to index ${index}.`, { section: "§7" }),
  installs(hasLastEntry: boolean, leader: NodeId, here: Here) {
    const sentence = (): Sentence =>
      hasLastEntry
        ? phrase`${here.self}'s log already contains the snapshot's last entry, ${here.rules.suffix ? "so any later entries are still valid" : phrase`but ${off("suffix")}`}.`
        : `${here.self} needs entries that ${leader} has already compacted.`;
    here.explain(sentence, { section: "§7", ...(hasLastEntry && { rule: "suffix" }) });
  },

  // §8
  readWaits(needsNoOp: boolean, here: Here) {
    const { self, rules } = here;
    const sentence = (): Sentence => {
      if (needsNoOp) return `${self} must first commit a no-op, to find out which entries are committed.`;
      const check = rules.stillLeads
        ? phrase`${self} must first confirm with a majority that it is still the leader.`
        : phrase`${self} does not check that it is still the leader, because ${off("stillLeads")}.`;
      return rules.ownEntry
        ? check
        : phrase`${check} The read does not wait for an entry from the current term, because ${off("ownEntry")}.`;
    };
    here.explain(sentence, { rule: rules.ownEntry ? "stillLeads" : "ownEntry" });
    if (needsNoOp) here.cite("ownEntry");
  },
  readReturns(result: string | null, here: Here) {
    here.cite("stillLeads");
    here.explain(() => phrase`The read returns ${result === null ? "no value" : commandPhrase(result)}.`, {
      section: "§8",
    });
  },
  hasExecuted(serial: number, here: Here) {
    const exception = here.rules.serial ? "" : phrase`, but ${off("serial")}`;
    here.explain(phrase`${here.self}'s state machine has already executed serial number ${serial}${exception}.`, {
      rule: "serial",
    });
  },
  repeats: (entry: Entry, here: Here) =>
    here.explain(
      here.rules.serial
        ? phrase`${here.self} skips ${entryPhrase(entry)}, having already executed that serial number.`
        : phrase`${here.self} executes ${entryPhrase(entry)} a second time, because ${off("serial")}.`,
      { rule: "serial" },
    ),
  numbersCommand: (serial: number, here: Here) =>
    here.explain(`The command carries serial number ${serial}, so that the servers can recognise a retry.`, {
      section: "§8",
    }),
  retries: fixed("The client cannot tell whether its command was executed, so it reuses the serial number.", "§8"),

  // The dissertation
  asksFirst: fixed("A server increments its term only after a majority has said that it could win.", preVoteSection),
  grantsPreVote: (here: Here) =>
    here.explain(`${here.self} has not heard from a leader recently either.`, { section: preVoteSection }),
  keepsQuorum(active: readonly NodeId[], here: Here) {
    const sentence = (): Phrase =>
      phrase`${nodeList(active.filter((id) => id !== here.self))} answered earlier in this period, so ${here.self} stays leader for now.`;
    here.explain(sentence, { section: checkQuorumSection });
  },
  losesQuorum: (here: Here) =>
    here.explain(`${here.self} cannot commit anything, so its clients should look elsewhere.`, {
      section: checkQuorumSection,
    }),
};
