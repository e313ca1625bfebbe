// The safety properties of Figure 3, and at-most-once execution (§8). Those that span time read history variables,
// because a crash erases a server's role and may erase its state machine.
import type { HistoryVariables, LocalStep, NodeId, Operation } from "../lab-kit";
import { afterCommand } from "./protocol";
import {
  clientCommands,
  clientId,
  type Commit,
  type Config,
  type Entry,
  initialTerm,
  isCommand,
  isQuorumOf,
  isSameEntry,
  isServer,
  possiblyCommittedLogs,
  type RaftNode,
  type RaftTypes,
  type Reign,
  type Replica,
  replicasIn,
  type Server,
  type ServerView,
  wasExecuted,
} from "./state";

const atServer =
  <V>(update: (past: V, before: Server, after: Server, config: Config) => V) =>
  (past: V, step: LocalStep<RaftTypes>): V =>
    isServer(step.before) && isServer(step.after) ? update(past, step.before, step.after, step) : past;

const staysLeader = (before: Server, after: Server): boolean =>
  before.role === "leader" && after.role === "leader" && before.currentTerm === after.currentTerm;

function recordReigns(past: readonly Reign[], before: Server, after: Server): readonly Reign[] {
  if (after.role !== "leader") return past;
  const reign = past.at(-1);
  if (!reign || !staysLeader(before, after)) return [...past, { term: after.currentTerm, log: after.log }];
  const kept = reign.log.findIndex((entry, at) => !isSameEntry(entry, after.log[at]));
  return kept < 0 ? past : [...past.slice(0, -1), { ...reign, log: reign.log.slice(0, kept) }];
}

function recordCommits(
  past: readonly Commit[],
  before: Server,
  { executed, currentTerm: term, role }: Server,
): readonly Commit[] {
  if (executed === before.executed) return past;
  const fresh = executed.flatMap((entry, at): Commit | readonly Commit[] => {
    const commit = { index: at + 1, entry, term };
    const isOwn = role === "leader" && entry.term === term && at >= before.executed.length;
    if (isOwn && entry.serial !== undefined) return { ...commit, isOwn };
    const isKnown = past.some(
      (old) =>
        old.index === commit.index &&
        isSameEntry(old.entry, entry) &&
        old.entry.skipped === entry.skipped &&
        old.term <= term,
    );
    return isKnown ? [] : commit;
  });
  return fresh.length === 0 ? past : [...past, ...fresh];
}

const includesReplica = (replicas: readonly Replica[], index: number, entry: Entry): boolean =>
  replicas.some((one) => one.index === index && isSameEntry(one.entry, entry));

function recordReplicas(
  past: readonly Replica[],
  before: Server,
  { log, currentTerm: term, role }: Server,
  config: Config,
): readonly Replica[] {
  if (log === before.log) return past;
  const fresh = replicasIn(log, config).filter(
    ({ index, entry }) =>
      entry.term === term && (role === "leader" ? index > before.log.length : !includesReplica(past, index, entry)),
  );
  if (fresh.length === 0) return past;
  const created = (one: Replica): Replica => ({ ...one, preceding: log.slice(0, one.index - 1) });
  return [...past, ...(role === "leader" ? fresh.map(created) : fresh)];
}

/**
 * Returns an entry that a leader no longer has, although it had it as the leader of the same term. A server that has
 * lost its disk can win a term again, and then continues that term's log.
 */
function findRetracted(before: Server, after: Server): Entry | undefined {
  const { role, currentTerm: term, log } = after;
  if (role !== "leader") return undefined;
  const ownLogs = staysLeader(before, after)
    ? [before.log]
    : [
        ...before.reigns.flatMap((reign) => (reign.term === term ? [reign.log] : [])),
        ...before.replicas.flatMap(({ entry, preceding }) =>
          preceding && entry.term === term ? [[...preceding, entry]] : [],
        ),
      ];
  return ownLogs.map((own) => own.find((entry, at) => !isSameEntry(entry, log[at]))).find(Boolean);
}

/** The initial logs' commands count as unanswered writes, so the client history cannot show that a read missed one. */
function missesInitialCommand(step: LocalStep<RaftTypes>): boolean {
  const { after, recorded } = step;
  if (!isServer(after) || !recorded.some(({ type, client }) => type === "answer" && client.startsWith("reader")))
    return false;
  const { executed } = after;
  const isLacking = possiblyCommittedLogs(step).some((log) =>
    log.some((entry, at) => isCommand(entry) && !isSameEntry(entry, executed[at])),
  );
  return isLacking && (executed.findLast(wasExecuted)?.term ?? 0) <= initialTerm(step);
}

export const historyVariables: HistoryVariables<RaftTypes> = {
  reigns: atServer(recordReigns),
  commits: atServer(recordCommits),
  replicas: atServer(recordReplicas),
  retracted: atServer((past, before, after) => past ?? findRetracted(before, after) ?? null),
  missedInitial: (past, step) => past || missesInitialCommand(step),
};

/** The client appears as an empty follower, which cannot affect any property. */
export function projectNode(state: RaftNode, id: NodeId): ServerView {
  if (!isServer(state)) {
    const history = { reigns: [], commits: [], replicas: [], retracted: null, missedInitial: false };
    return { id, role: "follower", log: [], executed: [], ...history };
  }
  const { role, log, executed, reigns, commits, replicas, retracted, missedInitial } = state;
  return { id, role, log, executed, reigns, commits, replicas, retracted, missedInitial };
}

/** Returns the first result for an ordered pair of servers. A server is also paired with itself. */
function firstOfPairs<S, R>(all: readonly S[], find: (a: S, b: S) => R | undefined): R | undefined {
  for (const a of all)
    for (const b of all) {
      const found = find(a, b);
      if (found) return found;
    }
  return undefined;
}

/** Election Safety fails if a term has been won twice, even by one server that forgot its first win. */
export const findRivals = <S extends ServerView>(all: readonly S[]) =>
  firstOfPairs(all, (a, b) => {
    const shared = a.reigns.find(({ term }, at) =>
      b.reigns.some((other, otherAt) => other.term === term && (a !== b || at !== otherAt)),
    );
    return shared && { a, b, term: shared.term };
  });

/** Log Matching fails if two logs have the same term at the index `common`, and different entries at `index`. */
export const findLogMismatch = <S extends ServerView>(all: readonly S[]) =>
  firstOfPairs(all, (a, b) => {
    if (a === b) return undefined;
    const common = a.log.findLastIndex(({ term }, at) => term === b.log[at]?.term) + 1;
    const index = a.log.findIndex((entry, at) => at < common && !isSameEntry(entry, b.log[at])) + 1;
    const entryA = a.log[index - 1];
    const entryB = b.log[index - 1];
    return entryA && entryB && { a, b, common, index, entryA, entryB };
  });

const isMissingFrom = ({ reigns }: ServerView, index: number, entry: Entry, committedIn: number): boolean =>
  reigns.some(({ term, log }) => committedIn < term && !isSameEntry(entry, log[index - 1]));

/** §5.3: an entry is committed once the leader that created it has replicated it on a majority, known or not. */
export const isOnMajority = (
  { index, entry, configuration }: Replica,
  all: readonly Pick<ServerView, "id" | "replicas">[],
): boolean =>
  isQuorumOf(
    all.flatMap(({ id, replicas }) => (includesReplica(replicas, index, entry) ? id : [])),
    configuration,
  );

/**
 * Finds a violation of Leader Completeness: a leader that lacked an entry committed in an earlier term. For an entry
 * that no server has applied, `onMajority` is the entry whose replication committed it, which may be a later one.
 */
export const findIncompleteLeader = <S extends ServerView>(
  all: readonly S[],
  counts: (entry: Entry) => boolean = () => true,
) =>
  firstOfPairs(all, (leader, witness) => {
    const lost = witness.commits.find(
      ({ index, entry, term }) => counts(entry) && isMissingFrom(leader, index, entry, term),
    );
    return lost && { leader, witness, ...lost, onMajority: undefined };
  }) ??
  firstOfPairs(all, (leader, witness) => {
    for (const stored of witness.replicas) {
      const { term } = stored.entry;
      const at =
        stored.preceding?.findIndex(
          (entry, before) => counts(entry) && isMissingFrom(leader, before + 1, entry, term),
        ) ?? -1;
      const earlier = stored.preceding?.[at];
      const lost =
        counts(stored.entry) && isMissingFrom(leader, stored.index, stored.entry, term)
          ? { index: stored.index, entry: stored.entry }
          : earlier && { index: at + 1, entry: earlier };
      if (lost && isOnMajority(stored, all)) return { leader, witness, ...lost, term, onMajority: stored.entry };
    }
    return undefined;
  });

/** Whether a leader has lacked a committed command, as opposed to a no-op or a configuration. */
export const hasLostCommand = (all: readonly ServerView[]): boolean =>
  findIncompleteLeader(all, isCommand) !== undefined;

/** Whether a leader has lacked an entry that the typed logs leave in doubt, and no entry known to be committed. */
export function isCompletenessInDoubt(all: readonly ServerView[], config: Config): boolean {
  const isLacking = possiblyCommittedLogs(config).some((log) =>
    log.some((entry, at) => all.some((leader) => isMissingFrom(leader, at + 1, entry, entry.term))),
  );
  return isLacking && !findIncompleteLeader(all);
}

/** State Machine Safety fails if two different entries have been applied at one index, even by the same server. */
export const findDivergence = <S extends ServerView>(all: readonly S[]) =>
  firstOfPairs(all, (a, b) => {
    for (const { index, entry } of a.commits) {
      const other = b.commits.find((commit) => commit.index === index && !isSameEntry(commit.entry, entry));
      if (other) return { a, b, index, entryA: entry, entryB: other.entry };
    }
    return undefined;
  });

/**
 * Whether the client history may hide a stale read. Without serial numbers, it cannot show whether a direct write or a
 * copy of the retrying client's command was executed last.
 */
export function isLatestValueInDoubt(all: readonly ServerView[], { rules }: Config): boolean {
  if (all.some(({ missedInitial }) => missedInitial)) return true;
  if (rules.serial) return false;
  const commands = all.flatMap(({ commits }) => commits.map(({ entry }) => entry)).filter(isCommand);
  return new Set(commands.map(({ serial }) => serial === undefined)).size > 1;
}

export const repeatedCommand = ({ executed }: ServerView): Entry | undefined =>
  executed
    .filter((entry) => entry.serial !== undefined && wasExecuted(entry))
    .find((entry, at, all) => all.findIndex(({ serial }) => serial === entry.serial) < at);

const areSeparateExecutions = (a: Commit, b: Commit): boolean =>
  a.entry.serial === b.entry.serial &&
  wasExecuted(a.entry) &&
  wasExecuted(b.entry) &&
  (a.index !== b.index || a.entry.term !== b.entry.term || (a.isOwn === true && b.isOwn === true));

/**
 * Finds two copies of a client's command that were both executed, even if no state machine still reflects the first.
 * Replicating or replaying one entry is a single execution.
 */
export const findDoubleExecution = <S extends ServerView>(all: readonly S[]) =>
  firstOfPairs(
    all.flatMap((server) => server.commits.flatMap((commit) => (commit.entry.serial ? { server, commit } : []))),
    (a, b) =>
      a !== b && areSeparateExecutions(a.commit, b.commit)
        ? { a: a.server, b: b.server, entry: a.commit.entry }
        : undefined,
  );

/**
 * Whether an executed command has been appended twice at one index in one term, and no double execution is known.
 * Such copies look alike, so executing both cannot always be told from replicating one.
 */
export function isExecutionInDoubt(all: readonly ServerView[]): boolean {
  const created = all.flatMap(({ replicas }) => replicas.filter(({ entry, preceding }) => preceding && entry.serial));
  const twins = created.filter(({ index, entry }, at) => includesReplica(created.slice(0, at), index, entry));
  const isExecuted = ({ index, entry }: Commit): boolean => wasExecuted(entry) && includesReplica(twins, index, entry);
  return twins.length > 0 && all.some(({ commits }) => commits.some(isExecuted)) && !findDoubleExecution(all);
}

// Stale reads that a linearizability check accepts. It lets a write without a reply take effect at any later time, but
// in Raft a command's place is fixed once it is in a log.

/**
 * Whether `write` is known to come before `other` in the log. A leader appends a direct write at once, whereas the
 * retrying client's command may wait, so the two kinds are ordered by the direct writer's name (see `writerOf`).
 */
function precedes(write: Operation, other: Operation): boolean {
  const isRetried = write.process === clientId;
  if (isRetried === (other.process === clientId)) return write.invoked < other.invoked;
  const [retried, direct] = isRetried ? [write, other] : [other, write];
  const sinceRetried = clientCommands.slice(clientCommands.findIndex((command) => command === retried.input));
  const follows = (isFinal: boolean): boolean =>
    sinceRetried.some((command) => direct.process.endsWith(afterCommand(command, isFinal)));
  return isRetried ? follows(true) : !follows(true) && !follows(false);
}

/** Whether a read returned a command, although a later one had been confirmed or read before it began. */
export function returnsOverwritten(read: Operation, operations: readonly Operation[]): boolean {
  if (read.kind !== "read" || read.returned === undefined) return false;
  const { invoked, returned } = read;
  // Several writes can have the same value, and a read may have seen any of them.
  const sourcesOf = ({ output }: Operation): readonly Operation[] =>
    operations.filter((one) => one.kind === "write" && one.input === output && one.invoked < returned);
  const sources = sourcesOf(read);
  const overwrites = (write: Operation): boolean => sources.every((source) => precedes(source, write));
  const since = sources[0]?.invoked ?? Infinity;
  return operations.some((earlier) => {
    const { kind, output, returned: finished = Infinity } = earlier;
    if (finished < since || finished > invoked) return false;
    if (kind === "write") return overwrites(earlier);
    return output !== null && output !== read.output && sourcesOf(earlier).every(overwrites);
  });
}

/** Returns an earlier read that shows this one to be stale. */
export function findNewerRead(read: Operation, operations: readonly Operation[]): Operation | undefined {
  const writes = operations.filter(({ kind }) => kind === "write");
  return operations.findLast(
    (earlier) =>
      earlier.kind === "read" &&
      earlier.output !== read.output &&
      earlier.output !== null &&
      (earlier.returned ?? Infinity) < read.invoked &&
      returnsOverwritten(read, [...writes, earlier]),
  );
}
