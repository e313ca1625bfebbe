// Server state and messages for one transaction (Gray and Lamport, §3 and §4.2). Every server is a participant. The
// first is also the coordinator, and in Paxos Commit the first 2F + 1 are acceptors.
import type { Context, NodeId, Run } from "../lab-kit";

export type Vote = "prepared" | "aborted";
export type Outcome = "commit" | "abort";
export type Votes = Readonly<Record<NodeId, Vote>>;

/** The latest vote that an acceptor has accepted for participant `by`. */
export interface StoredVote {
  readonly by: NodeId;
  readonly vote: Vote;
  readonly ballot: number;
}

export interface Server {
  readonly participant: "working" | "prepared" | "committed" | "aborted";
  /** Whether this server has acted as coordinator or leader. */
  readonly begun: boolean;
  readonly decision: Outcome | null;
  /** Two-phase commit: the participants that the coordinator knows to be prepared. */
  readonly ready: readonly NodeId[];
  /** Acceptor state: the highest ballot joined, and the accepted votes. */
  readonly promised: number;
  readonly votes: readonly StoredVote[];
  /** Leader state: its ballot, the phase 1b replies, and the senders of phase 2b replies. */
  readonly ballot: number;
  readonly reports: readonly { readonly from: NodeId; readonly votes: readonly StoredVote[] }[];
  readonly storedAt: readonly NodeId[];
  /** A history variable: the states that the participant has been in since "working", in order. */
  readonly passed: readonly Server["participant"][];
}

export type Message =
  | { readonly type: "Prepare" | "Prepared" | "Aborted" }
  | { readonly type: "Decision"; readonly outcome: Outcome }
  /** A prepared participant asks the coordinator for the outcome (§6.4). */
  | { readonly type: "Inquire" }
  /** Paxos phases 1a and 1b. */
  | { readonly type: "AskVotes"; readonly ballot: number }
  | { readonly type: "Report"; readonly ballot: number; readonly votes: readonly StoredVote[] }
  /** Paxos phases 2a and 2b. One 2b message covers every participant's instance. */
  | { readonly type: "StoreVotes"; readonly ballot: number; readonly votes: Votes }
  | { readonly type: "StoredVotes"; readonly ballot: number; readonly votes: Votes };

/** User actions: ask the coordinator to commit, or make a participant abort ("refuse"). */
export type Request = { readonly type: "commit" | "refuse" };
type Settings = {
  readonly protocol: "two-phase" | "paxos";
  readonly faults: number;
  readonly ballotMax: number;
  readonly perSender: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "all" | "wait" | "disk" | "keep";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals =
  | "logAbort"
  | "logCommit"
  | "logVote"
  | "askCoordinator"
  | "coordinatorDecides"
  | "inquire"
  | "unanimous"
  | "silenceAborts";
export interface CommitTypes {
  state: Server;
  message: Message;
  request: Request;
  rule: Rules | Proposals;
  settings: Settings;
  nodeSetting: "servers";
}
type Config = Run<CommitTypes>;
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<CommitTypes>;

export const initialServer: Server = {
  participant: "working",
  begun: false,
  decision: null,
  ready: [],
  promised: 0,
  votes: [],
  ballot: 0,
  reports: [],
  storedAt: [],
  passed: [],
};

export const usesPaxos = ({ settings }: Config): boolean => settings.protocol === "paxos";
export const acceptors = ({ nodes, settings }: Config): readonly NodeId[] => nodes.slice(0, 2 * settings.faults + 1);
/** Ballots are assigned round-robin. The leader of ballot 0 is the coordinator. */
export const leaderOf = (ballot: number, { nodes }: Config): NodeId => nodes[ballot % nodes.length] ?? "";

/** Returns whether two-phase commit's coordinator writes this decision to its disk. */
export const isLogged = (decision: Server["decision"], rules: Run<CommitTypes>["rules"]): boolean =>
  rules.disk && (decision === "abort" ? rules.logAbort : decision === null || rules.logCommit);
