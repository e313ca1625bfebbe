// Raft's state, messages and settings (Ongaro and Ousterhout, extended version, Figure 2). Optional fields are absent
// while their feature is off. Messages keep their fields' names, because the checksums of saved runs cover them.
import {
  clamp,
  type Context,
  listPhrase,
  type NodeId,
  oncePerRun,
  type Phrase,
  phrase,
  type PhraseFragment,
  type Run,
  type Snapshot,
  valueRef,
  type Operation,
} from "../lab-kit";

/** The voting members: one set, or the old and the new set during joint consensus. */
type Configuration = readonly (readonly NodeId[])[];

export interface Entry {
  readonly term: number;
  /** Empty in a no-op (§8). */
  readonly command: string;
  /** Present in a configuration entry (§6). */
  readonly members?: Configuration;
  /** The client's serial number for the command (§8). */
  readonly serial?: number;
}

export interface AppliedEntry extends Entry {
  /** The state machine recognised the serial number and did not execute the command again. */
  readonly skipped?: true;
}

/** What a leader knows of one follower's log. */
export interface FollowerProgress {
  readonly id: NodeId;
  readonly nextIndex: number;
  readonly matchIndex: number;
}

/** A read that is waiting for its reply, and the servers that have confirmed the leader since it arrived. */
interface PendingRead {
  readonly nth: number;
  readonly confirmed: readonly NodeId[];
}

/** An election that a server won, with the part of its log that it kept from then until it stepped down. */
export interface Reign {
  readonly term: number;
  readonly log: readonly Entry[];
}

/** An entry that a server applied, with the earliest term in which it did so. */
export interface Commit {
  readonly index: number;
  readonly entry: AppliedEntry;
  readonly term: number;
  /** The server applied a client's command as the leader that had appended it, so this was not a replay. */
  readonly isOwn?: true;
}

/** An entry that a server stored during the entry's own term, and the configuration in force at its index. */
export interface Replica {
  readonly index: number;
  readonly entry: Entry;
  readonly configuration: Configuration;
  /** At the leader that created the entry: the entries before it, which are committed with it (§5.3). */
  readonly preceding?: readonly Entry[];
}

/** A server's history variables (properties.ts). */
interface ServerHistory {
  readonly reigns: readonly Reign[];
  readonly commits: readonly Commit[];
  readonly replicas: readonly Replica[];
  /** The first entry that the server removed from its own log while it led. */
  readonly retracted: Entry | null;
  /** Whether the server has answered a read without a command that may have been committed before the run. */
  readonly missedInitial: boolean;
}

export interface Server extends ServerHistory {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  /** The contents of the snapshot, if there is one, followed by the remaining entries. */
  readonly log: readonly Entry[];
  /** The state machine: the entries applied so far. */
  readonly executed: readonly AppliedEntry[];
  readonly role: "follower" | "candidate" | "leader";
  /** The votes that a candidate has collected. */
  readonly votes: readonly NodeId[];
  /** Empty unless the server is a leader. */
  readonly followers: readonly FollowerProgress[];
  readonly reads: readonly PendingRead[];
  /** The number of reads that this server has received. */
  readonly asked: number;
  /** The last index that the snapshot covers. Entries up to it can no longer be sent individually (§7). */
  readonly snapshot?: number | undefined;
  /** The leader from which a follower has recently heard. */
  readonly leader?: NodeId | undefined;
  /** The pre-votes collected so far, during a Pre-Vote round. */
  readonly preVotes?: readonly NodeId[] | undefined;
  /** With CheckQuorum, the servers that have answered a leader since its last check. */
  readonly active?: readonly NodeId[] | undefined;
  /**
   * When a run begins with preloaded logs (`settings.logs`), one server records their commands as client writes, so
   * that the linearizability check lets reads return them. It then clears this flag, so a restart does not repeat them.
   */
  readonly recordsInitialWrites?: true;
}

/** A client that sends one command at a time and retries until it gets a reply (§8). */
export interface Client {
  readonly role: "client";
  /** The serial number of its latest command. */
  readonly serial: number;
  readonly waiting: boolean;
  /** The server that it believes to be the leader. */
  readonly target: NodeId;
  /** How often it has retried the latest command. */
  readonly retries: number;
}

/** A server applies an entry in the step in which it learns of the commit, so this is also its lastApplied. */
export const commitIndex = ({ executed }: Pick<Server, "executed">): number => executed.length;

export type RaftNode = Server | Client;

export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

export type Message =
  | { readonly type: "RequestVote"; readonly term: number; readonly last: LogPosition }
  | { readonly type: "Vote"; readonly term: number; readonly granted: boolean }
  /** `term` is the term that the sender would start. */
  | { readonly type: "PreVote"; readonly term: number; readonly last: LogPosition }
  /** `term` is the proposed term if the pre-vote is granted, and otherwise the voter's own. */
  | { readonly type: "PreVoteReply"; readonly term: number; readonly granted: boolean }
  /** A heartbeat if `entries` is empty. `read` is the latest pending read, which the reply confirms. */
  | {
      readonly type: "AppendEntries";
      readonly term: number;
      readonly previous: LogPosition;
      readonly entries: readonly Entry[];
      readonly commit: number;
      readonly read: number;
    }
  /** `state` is the state machine, represented by the entries that produced it. */
  | { readonly type: "InstallSnapshot"; readonly term: number; readonly state: readonly Entry[]; readonly read: number }
  /**
   * The reply to both of the above. `index` is the last matching index on success, the index that failed the
   * consistency check on failure, and 0 if the request's term was stale.
   */
  | {
      readonly type: "Appended";
      readonly term: number;
      readonly success: boolean;
      readonly index: number;
      readonly read: number;
    }
  | { readonly type: "ClientRequest"; readonly serial: number }
  | { readonly type: "ClientReply"; readonly serial: number }
  | { readonly type: "NotLeader"; readonly serial: number; readonly leader: NodeId | null };

export type MessageOf<T extends Message["type"]> = Extract<Message, { readonly type: T }>;
export type LeaderMessage = MessageOf<"AppendEntries" | "InstallSnapshot">;

/**
 * User actions, as opposed to the message `ClientRequest`. "grow" adds every non-member to the cluster, "leave" removes
 * the leader from it, and "campaign" triggers an election timeout.
 */
export type Request =
  | { readonly type: "read" | "grow" | "leave" | "campaign" }
  | { readonly type: "write"; readonly command: string };

/** The parameters that the user can change. Each is described in settings.ts. */
type Settings = {
  readonly candidates: number;
  readonly termMax: number;
  readonly members: number;
  readonly commands: number;
  readonly reads: number;
  readonly heartbeats: "regular" | "first" | "none";
  /** "empty", a figure such as "figure 7", or typed logs (`parseLogs`). */
  readonly logs: string;
  readonly least: number;
  readonly spread: number;
  readonly manual: boolean;
  readonly noop: boolean;
  readonly clientCommands: number;
  readonly retries: number;
  readonly preVote: boolean;
  readonly sticky: boolean;
  readonly checkQuorum: boolean;
  readonly compactAfter: number;
  readonly replay: boolean;
  readonly removal: boolean;
  readonly partial: boolean;
};

/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules =
  | "oneVote"
  | "upToDate"
  | "match"
  | "ownTerm"
  | "disk"
  | "ownEntry"
  | "stillLeads"
  | "joint"
  | "conflict"
  | "lastNew"
  | "serial"
  | "suffix";

/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals =
  | "termFirst"
  | "keepVote"
  | "durableVote"
  | "ownTermAlways"
  | "keepCandidacy"
  | "freshTerm"
  | "scanPast"
  | "lengthToo"
  | "durableLog"
  | "ownEntryStored";

/** The part of a server's state that the properties read. */
export type ServerView = Pick<Server, "role" | "log" | "executed" | keyof ServerHistory> & { readonly id: NodeId };

export interface RaftTypes {
  readonly state: RaftNode;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: Settings;
  readonly projection: ServerView;
  readonly nodeSetting: "servers";
}
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<RaftTypes>;
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<RaftTypes>;

export const clientId: NodeId = "C";

export const isServer = (node: RaftNode): node is Server => node.role !== "client";

/** Returns the other servers. `nodes` lists only servers, whereas `here.peers` also includes the client. */
export const otherServers = ({ nodes, self }: Here): readonly NodeId[] => nodes.filter((id) => id !== self);

/** Adds a server to a set, keeping the cluster's order so that equal sets are equal states. */
export const withServer = (ids: readonly NodeId[], added: NodeId, { nodes }: Config): readonly NodeId[] =>
  nodes.filter((id) => id === added || ids.includes(id));

// Queries on logs, and the names of entries and terms in sentences.

export const lastPosition = (log: readonly Entry[]): LogPosition => ({
  index: log.length,
  term: log.at(-1)?.term ?? 0,
});

export const termAt = (log: readonly Entry[], index: number): number => log[index - 1]?.term ?? 0;

/** The election restriction (§5.4.1): the later last term wins, and length breaks a tie. */
export const isUpToDate = (candidate: LogPosition, voter: LogPosition): boolean =>
  candidate.term > voter.term || (candidate.term === voter.term && candidate.index >= voter.index);

export const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a?.term === b?.term &&
  a?.command === b?.command &&
  (a?.members === b?.members || a?.members?.join("/") === b?.members?.join("/"));

export const isCommand = ({ command, members }: Entry): boolean => command !== "" && members === undefined;

export const wasExecuted = (entry: AppliedEntry): boolean => isCommand(entry) && !entry.skipped;

/** Returns the replicated value, which is the last command executed. */
export const replicatedValue = ({ executed }: Pick<Server, "executed">): string | null =>
  executed.findLast(wasExecuted)?.command ?? null;

/** Counts the commands that were submitted directly to the leader of a term. */
export const commandCount = (term: number, log: readonly Entry[]): number =>
  log.filter((entry) => entry.term === term && isCommand(entry) && entry.serial === undefined).length;

const letters = "abcdefghijklmnopqrstuvwxyz";

/** The commands of term 1 are a, a2, a3 and so on; those of term 2 are b, b2, b3. */
export function nextCommand(term: number, log: readonly Entry[]): string {
  const nth = commandCount(term, log) + 1;
  return `${letters[(term - 1) % letters.length]}${nth === 1 ? "" : nth}`;
}

/** The retrying client's commands, in the order of their serial numbers. */
export const clientCommands = ["X", "Y", "Z"] as const;
export const clientCommand = (serial: number): string => clientCommands[serial - 1] ?? "";

export const termTint = (term: number): string => `term ${term}`;
export const termPhrase = (term: number): PhraseFragment => valueRef(`term ${term}`, termTint(term));

/**
 * Returns the name under which readers see a stored command: an assignment whose value no other command has. The first
 * command of term 2 is x=2, and its second x=102. The retrying client's are x=50, x=60 and x=70. In free play,
 * a command is its own value.
 */
export function commandName(command: string): string {
  if (/^\d+$/.test(command)) return `x=${command}`;
  const serial = clientCommands.findIndex((one) => one === command);
  const letter = letters.indexOf(command.charAt(0));
  const nth = Number(command.slice(1) || 1);
  return `x=${serial >= 0 ? 50 + 10 * serial : 100 * (nth - 1) + letter + 1}`;
}

export const commandPhrase = (command: string): Phrase => phrase`“${valueRef(commandName(command))}”`;

export function entryPhrase(entry: Entry): Phrase {
  if (entry.members) return phrase`the ${entry.members.length > 1 ? "joint" : "new"} configuration`;
  return isCommand(entry) ? commandPhrase(entry.command) : phrase`the term-${entry.term} no-op`;
}

export function entriesPhrase(entries: readonly Entry[]): Phrase {
  if (entries.length > 3) return phrase`${entries.length} entries`;
  return listPhrase(
    entries.flatMap((entry) => {
      const copies = entries.filter(
        (other) => other === entry || (isCommand(entry) && other.command === entry.command),
      );
      if (copies[0] !== entry) return [];
      return [
        copies.length > 1
          ? phrase`${copies.length === 2 ? "two" : "three"} copies of ${entryPhrase(entry)}`
          : entryPhrase(entry),
      ];
    }),
  );
}

// Looks up servers in a world, which may also contain the client.

export type RaftWorld = Pick<Snapshot<RaftTypes>, "states">;
export type NamedServer = Server & { readonly id: NodeId };

export function serverAt(world: RaftWorld | undefined, id: NodeId | undefined): Server | undefined {
  const state = world?.states[id ?? ""];
  return state && isServer(state) ? state : undefined;
}

/** Returns every server, including those that are down. */
export const serversIn = ({ states }: RaftWorld): readonly NamedServer[] =>
  Object.entries(states).flatMap(([id, state]) => (isServer(state) ? [{ id, ...state }] : []));

/** Callers ask this of every step of a run, so it copies only the leaders' states. */
export const leadersIn = ({ states }: RaftWorld): readonly NamedServer[] =>
  Object.keys(states).flatMap((id) => {
    const state = states[id];
    return state && isServer(state) && state.role === "leader" ? { id, ...state } : [];
  });

// Cluster membership (§6). A server uses the latest configuration in its log, whether or not it is committed.

type HasLog = Pick<Server, "log">;

export const configurationOf = ({ log }: HasLog, { nodes, settings }: Config): Configuration =>
  log.findLast(({ members }) => members !== undefined)?.members ?? [nodes.slice(0, settings.members)];

/** Pairs each entry of a log with the configuration whose majority commits it. */
export const replicasIn = (log: readonly Entry[], config: Config): readonly Replica[] =>
  log.map((entry, at) => ({
    index: at + 1,
    entry,
    configuration: configurationOf({ log: log.slice(0, at + 1) }, config),
  }));

export const isMember = (id: NodeId, server: HasLog, config: Config): boolean =>
  configurationOf(server, config).some((members) => members.includes(id));

/** During joint consensus, a quorum needs a majority of both the old and the new members. */
export const isQuorumOf = (ids: readonly NodeId[], configuration: Configuration): boolean =>
  configuration.every((members) => 2 * members.filter((id) => ids.includes(id)).length > members.length);

export const isQuorum = (ids: readonly NodeId[], server: HasLog, config: Config): boolean =>
  isQuorumOf(ids, configurationOf(server, config));

export const hasUncommittedConfiguration = ({ log, executed }: Server): boolean =>
  log.findLastIndex(({ members }) => members !== undefined) >= executed.length;

/** Returns the members, or undefined while a membership change is in progress. */
export function stableMembers(server: Server, config: Config): readonly NodeId[] | undefined {
  const [members, joint] = configurationOf(server, config);
  return joint || hasUncommittedConfiguration(server) ? undefined : members;
}

/** Returns the entry for the joint configuration, which spans the server's current members and the new ones. */
export const jointEntry = (
  members: readonly NodeId[],
  server: Pick<Server, "currentTerm" | "log">,
  config: Config,
): Entry => ({ term: server.currentTerm, command: "joint", members: [...configurationOf(server, config), members] });
export const membersEntry = (members: readonly NodeId[], term: number): Entry => ({
  term,
  command: "new",
  members: [members],
});

/** Returns the entry that completes a change, once the joint configuration has been committed. */
export function finalConfiguration(server: Server, config: Config): Entry | undefined {
  const [, members] = configurationOf(server, config);
  return members && !hasUncommittedConfiguration(server) ? membersEntry(members, server.currentTerm) : undefined;
}

// Initial logs that the user types, as the terms of their entries: "1 1 2 / 1 1 / 1 3", or "[1,1,2] [1,1] [1,3]".

const limits = { logs: 7, entries: 16, term: 26 };

const wordsOf = (text: string): readonly (readonly string[])[] =>
  text.split(/\][\s,]*\[|[/;|\n]/).map((log) => log.split(/[\s,[\]]+/).filter((word) => word !== ""));

const parseLogs = (text: string): readonly (readonly number[])[] => wordsOf(text).map((log) => log.map(Number));

/** Returns the size of the cluster that typed logs describe. */
export const typedServerCount = (text: string): number => clamp(parseLogs(text).length, 3, limits.logs);

/** Refuses text that is not a list of logs, and logs that break the order of terms or Log Matching (§5.3). */
export function problemWithLogs(text: string): string | undefined {
  const stray = wordsOf(text)
    .flat()
    .find((word) => !/^\d+$/.test(word) || Number(word) < 1 || Number(word) > limits.term);
  if (stray !== undefined) return `“${stray.slice(0, 20)}” is not a term from 1 to ${limits.term}.`;
  const logs = parseLogs(text);
  if (logs.every(({ length }) => length === 0)) return "Type at least one entry.";
  if (logs.findLastIndex(({ length }) => length > 0) >= limits.logs) return `There can be at most ${limits.logs} logs.`;
  for (const [at, log] of logs.entries()) {
    if (log.length > limits.entries) return `S${at + 1}'s log has more than ${limits.entries} entries.`;
    const fall = log.findIndex((term, index) => term < (log[index - 1] ?? 0));
    if (fall >= 0) return `S${at + 1}'s terms fall at index ${fall + 1}, but terms never decrease along a log.`;
    for (const [before, other] of logs.slice(0, at).entries()) {
      const shared = log.findLastIndex((term, index) => term === other[index]);
      const differs = log.findIndex((term, index) => term !== other[index]);
      if (differs >= 0 && differs < shared)
        return `S${before + 1} and S${at + 1} agree at index ${shared + 1} but differ at index ${differs + 1}, which Log Matching rules out (§5.3).`;
      const moved = log.find((term) => other.includes(term) && other.indexOf(term) !== log.indexOf(term));
      if (moved !== undefined)
        return `Term ${moved} begins at different indices on S${before + 1} and S${at + 1}, although one leader wrote all its entries.`;
    }
  }
  return undefined;
}

// Initial states, with logs taken from the paper's figures or typed by the user.

/** The entries' terms in Figure 7: the leader of term 8, then followers (a) to (f). */
const figure7: readonly (readonly number[])[] = [
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6],
  [1, 1, 1, 4],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/** Figure 8 (b): the term-2 entry has reached only a minority, and the last server has led term 3. */
const figure8 = (servers: number): readonly (readonly number[])[] =>
  Array.from({ length: servers }, (_, at) => (at === servers - 1 ? [1, 3] : at < (servers - 1) / 2 ? [1, 2] : [1]));

const logOf = (terms: readonly number[]): readonly Entry[] =>
  terms.reduce<readonly Entry[]>((log, term) => [...log, { term, command: nextCommand(term, log) }], []);

export const hasTypedLogs = ({ settings: { logs } }: Config): boolean => logs !== "empty" && !logs.startsWith("figure");

function initialLogs(config: Config): readonly (readonly Entry[])[] {
  const { nodes, settings } = config;
  switch (settings.logs) {
    case "figure 7":
      return figure7.slice(0, nodes.length).map(logOf);
    case "figure 8":
      return figure8(nodes.length).map(logOf);
    // The last of the old members led term 1, and is the only server that knows of the membership change.
    case "figure 10":
      return nodes.map((_, at) =>
        at === settings.members - 1
          ? [config.rules.joint ? jointEntry(nodes, { currentTerm: 1, log: [] }, config) : membersEntry(nodes, 1)]
          : [],
      );
    case "empty":
      return [];
    default: {
      const typed = parseLogs(settings.logs);
      return nodes.map((_, at) => logOf(typed[at] ?? []));
    }
  }
}

/** The length of the prefix that all initial logs share. It was committed before the run, and no leader can lack it. */
export function initialCommitIndex(config: Config): number {
  const [first = [], ...others] = initialLogs(config);
  return first.findLastIndex((entry, at) => others.every((log) => isSameEntry(entry, log[at]))) + 1;
}

/**
 * Returns the prefixes of the initial logs that may have been committed before the run: a majority has the last entry.
 * Typed logs do not say when it was stored, so it is ruled out if a log from a later term lacks it.
 */
export const possiblyCommittedLogs = oncePerRun((config: Config): readonly (readonly Entry[])[] => {
  const logs = initialLogs(config);
  return logs.map((log) => {
    const last = replicasIn(log, config).findLastIndex(({ entry, configuration }, at) => {
      const holders = config.nodes.filter((_, server) => isSameEntry(entry, logs[server]?.[at]));
      const isOutranked = logs.some((other) => !isSameEntry(entry, other[at]) && lastPosition(other).term > entry.term);
      return isQuorumOf(holders, configuration) && !(hasTypedLogs(config) && isOutranked);
    });
    return log.slice(0, last + 1);
  });
});

export const initialTerm = (config: Config): number =>
  Math.max(0, ...initialLogs(config).flatMap((log) => log.map(({ term }) => term)));

const initialWriterName = (command: string): string => `earlier client ${command}`;

/** Whether an operation only stands for a command in the initial logs. */
export const isInitialWrite = ({ process, input }: Operation): boolean => process === initialWriterName(String(input));

/** Records the initial logs' commands as writes without a reply, so that a read may legally return them. */
export function recordInitialWrites(here: Here): void {
  const commands = new Set(initialLogs(here).flatMap((log) => log.filter(isCommand).map(({ command }) => command)));
  for (const command of commands) here.invoke("write", command, "", initialWriterName(command));
}

export function newServer(self: NodeId, config: Config): Server {
  const logs = initialLogs(config);
  const position = config.nodes.indexOf(self);
  const log = logs[position] ?? [];
  const term = initialTerm(config);
  // We take the figures' entries as stored during their own terms, so those on a majority are committed. Typed logs do
  // not say when an entry was stored, and a majority alone proves nothing (Figure 8), except in the latest term:
  // its entries cannot have been stored any later, and they commit those before them.
  const isKnown = !hasTypedLogs(config) || log.at(-1)?.term === term;
  const storedInTerm = isKnown ? log : log.slice(0, initialCommitIndex(config));
  return {
    currentTerm: term,
    votedFor: null,
    log,
    executed: [],
    role: "follower",
    votes: [],
    followers: [],
    reads: [],
    asked: 0,
    reigns: [],
    commits: [],
    replicas: replicasIn(storedInTerm, config),
    retracted: null,
    missedInitial: false,
    ...(position === 0 && { recordsInitialWrites: true }),
  };
}
