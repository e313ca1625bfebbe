// The state, messages and quorum sizes of EPaxos (§4).
import { type Context, listPhrase, type NodeId, type Phrase, type PhraseFragment, valueRef } from "../lab-kit";

/** The attributes that the replicas agree on for each command. */
export interface Attributes {
  /** The key written, or null for a no-op. */
  readonly on: string | null;
  /** The sequence number, which exceeds those of the known dependencies and breaks cycles. */
  readonly seq: number;
  /** The dependencies: the names of interfering commands, sorted. */
  readonly after: readonly string[];
}
type CommandStatus = "unseen" | "pre-accepted" | "accepted" | "committed";
export interface Entry extends Attributes {
  /** The leader's name followed by an instance number: A1. */
  readonly name: string;
  readonly status: CommandStatus;
  /** The highest ballot joined for this command, and the ballot of the last vote. */
  readonly ballot: number;
  readonly voted: number;
}

export interface Answered extends Entry {
  readonly from: NodeId;
}
/** A command that this replica is leading or recovering, with the replies so far. Its own entry comes first. */
export interface LeaderTask {
  readonly name: string;
  readonly ballot: number;
  readonly phase: "pre-accept" | "accept" | "prepare";
  readonly answers: readonly Answered[];
  /** Set once the nearest quorum has timed out and the others have been asked too, which rules out the fast path. */
  readonly isWidened?: true;
}

export interface Replica {
  /** Sorted by name. */
  readonly log: readonly Entry[];
  readonly tasks: readonly LeaderTask[];
  /** The names of the executed commands, in order. */
  readonly done: readonly string[];
  /** A history variable: each command that it has committed, once for every set of attributes, sorted by name. */
  readonly commits: readonly (Attributes & { readonly name: string })[];
  /** A history variable: the key of each command that its clients have sent. */
  readonly asked: readonly (string | null)[];
}

export interface CommandBallot {
  readonly name: string;
  readonly ballot: number;
}
export type Message =
  | (CommandBallot & Attributes & { readonly type: "PreAccept" | "PreAcceptOK" | "Accept" | "Commit" })
  | (CommandBallot & { readonly type: "AcceptOK" | "Prepare" })
  | (CommandBallot & { readonly type: "PrepareOK"; readonly found: Entry });
/** User actions: write the key `on`, or start recovery of the command `name` ("finish"). */
export type Request =
  | { readonly type: "write"; readonly on: string }
  | { readonly type: "finish"; readonly name: string };

type Settings = {
  readonly quorum: "small" | "large";
  readonly things: number;
  readonly leaders: number;
  readonly commands: number;
  readonly ballotMax: number;
  readonly patient: boolean;
  readonly widens: boolean;
  readonly unasked: number;
  readonly conflicts: number;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "fastQuorum" | "union" | "order" | "twoBallots";

/** The part of a replica's state that the properties read. */
export interface ReplicaView {
  /** The commands that this replica has accepted or committed, with the ballot of each. */
  readonly fixed: readonly (Attributes & CommandBallot & { readonly isCommitted: boolean })[];
  /** Every command that this replica has ever committed, and the keys that its clients have asked it to write. */
  readonly commits: Replica["commits"];
  readonly asked: Replica["asked"];
  /** The execution order for each shared key. */
  readonly done: readonly (readonly string[])[];
  /** Whether it has executed a client's command, on any key. */
  readonly hasExecuted: boolean;
}

/** The protocol's types, bundled as one type argument for the lab kit (see `Types` there). */
export interface EPaxos {
  readonly state: Replica;
  readonly message: Message;
  readonly request: Request;
  readonly settings: Settings;
  readonly rule: Rules;
  readonly projection: ReplicaView;
  readonly nodeSetting: "replicas";
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<EPaxos>;

export const leaderOf = (name: string): NodeId => name.charAt(0);
/** Names a command for the user: A1 is “A's write”, and A2 is “A's write #2”. */
export const titleOf = (name: string): string =>
  `${leaderOf(name)}'s write${name.slice(1) === "1" ? "" : ` #${name.slice(1)}`}`;

export const sharedKeys = ["x", "y", "z"] as const;
/** Returns a key that no other command writes. */
export const uniqueKey = (name: string): string => name.toLowerCase();

/** §4.3 and §4.4: all replicas but one, or F + ⌊(F + 1) / 2⌋ of 2F + 1. Both include the command's leader. */
export function fastQuorum(replicas: number, kind: Settings["quorum"]): number {
  const failures = Math.floor((replicas - 1) / 2);
  return kind === "small"
    ? Math.max(Math.floor(replicas / 2) + 1, failures + Math.floor((failures + 1) / 2))
    : replicas - 1;
}

export const unseenEntry = (name: string): Entry => ({
  name,
  on: null,
  seq: 0,
  after: [],
  status: "unseen",
  ballot: 0,
  voted: 0,
});
export const entryOf = ({ log }: Pick<Replica, "log">, name: string): Entry =>
  log.find((entry) => entry.name === name) ?? unseenEntry(name);

export const commandPhrase = (name: string): PhraseFragment => valueRef(titleOf(name));

export const commandList = (names: readonly string[]): Phrase => listPhrase(names.map(commandPhrase));

export const sortedUnique = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();

export const attributesOf = ({ on, seq, after }: Attributes): Attributes => ({ on, seq, after });

export const isSame = (one: Attributes, other: Attributes): boolean =>
  one.on === other.on && one.seq === other.seq && one.after.join() === other.after.join();

/** Returns the log entry for a vote in a ballot. */
export const newEntry = ({ name, ballot }: CommandBallot, content: Attributes, status: CommandStatus): Entry => ({
  name,
  ...attributesOf(content),
  status,
  ballot,
  voted: ballot,
});

export const withEntry = (replica: Replica, one: Entry): Replica => ({
  ...replica,
  log: [...replica.log.filter(({ name }) => name !== one.name), one].sort((a, b) => (a.name < b.name ? -1 : 1)),
});

export const withoutTask = (replica: Replica, name: string): Replica => ({
  ...replica,
  tasks: replica.tasks.filter((task) => task.name !== name),
});

export const withTask = (replica: Replica, task: LeaderTask): Replica => ({
  ...replica,
  tasks: [...withoutTask(replica, task.name).tasks, task],
});
