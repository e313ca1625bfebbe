// The states, messages and quorum sizes of Fast Paxos.
import { type Context, type NodeId, type PhraseFragment, type Run, valueRef } from "../lab-kit";

export interface Vote {
  readonly round: number;
  readonly value: string;
}
export interface VoteReport {
  readonly from: NodeId;
  readonly vote: Vote | null;
}

/** The outcome of the value-selection rule. */
export interface Selection {
  readonly value: string;
  /** The latest round with a reported vote, the values that got votes in it, and those that may have been chosen. */
  readonly latest: number;
  readonly values: readonly string[];
  readonly possible: readonly string[];
}

export interface Acceptor {
  readonly role: "acceptor";
  /** The highest round joined. `open` means that clients may propose in it directly. */
  readonly round: number;
  readonly open: boolean;
  readonly vote: Vote | null;
  /** The votes seen in the current round, for uncoordinated recovery. */
  readonly heard: readonly VoteReport[];
  /** Every vote cast, for the properties. Saved runs cover it, so it is not one of the kit's history variables. */
  readonly cast: readonly Vote[];
}
/** Starts rounds and learns what is chosen. */
export interface Coordinator {
  readonly role: "coordinator";
  readonly round: number;
  readonly phase: "open" | "asking" | "voting" | "done";
  /** The replies in the current round: last votes in phase 1, and votes in phase 2. */
  readonly heard: readonly VoteReport[];
  readonly learned: string | null;
}
interface Client {
  readonly role: "client";
  readonly proposed: string | null;
  /** Set once the coordinator has reported the outcome. */
  readonly isAnswered?: true;
  /** A history variable: the values that it has been told were chosen. */
  readonly told: readonly string[];
}
export type FastPaxosNode = Acceptor | Coordinator | Client;

export type Message =
  | { readonly type: "Propose" | "Chosen"; readonly value: string }
  /** The paper's messages 1a, 1b, 2a and 2b. */
  | { readonly type: "Prepare"; readonly round: number }
  | { readonly type: "Promise"; readonly round: number; readonly vote: Vote | null }
  | { readonly type: "Accept" | "Vote"; readonly round: number; readonly value: string };
/** The only user action: make a client propose a value. */
export type Request = { readonly type: "propose"; readonly value: string };

type Settings = {
  readonly first: "fast" | "classic";
  readonly recovery: "coordinated" | "uncoordinated" | "restart";
  readonly clients: number;
  readonly roundMax: number;
  readonly apart: number;
  readonly spread: number;
  readonly retries: boolean;
  readonly announces: boolean;
  readonly waits: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "fastQuorum" | "oneVote" | "choice";

/** The protocol's types, bundled as one type argument for the lab kit (see `Types` there). */
export interface FastPaxos {
  readonly state: FastPaxosNode;
  readonly message: Message;
  readonly request: Request;
  readonly settings: Settings;
  readonly rule: Rules;
  readonly nodeSetting: "acceptors";
}
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<FastPaxos>;

export const coordinator = "Lead";
export const clients = ["Ann", "Bob"] as const;

export const proposalOf = (client: NodeId): Request => ({ type: "propose", value: client === clients[0] ? "α" : "β" });

/** Names a value for the user. Runs store the two values as α and β. */
export const nameOf = (value: string): string => ({ α: "tea", β: "coffee" })[value] ?? value;
export const valuePhrase = (value: string): PhraseFragment => valueRef(nameOf(value), value);

/** §2.2 and §3.1: any two classic quorums intersect, as does any classic quorum with any two fast ones. */
export const classicQuorum = (acceptors: number): number => Math.floor(acceptors / 2) + 1;
export const fastQuorum = (acceptors: number): number => acceptors - Math.floor(acceptors / 4);

/** If round 1 is fast, so is the round of uncoordinated recovery that follows it. */
export const isFastRound = (round: number, { settings }: Config): boolean =>
  settings.first === "fast" && round <= (settings.recovery === "uncoordinated" ? 2 : 1);

/** Sorts replies by acceptor, so that their arrival order does not multiply the states. */
export const sortByAcceptor = (reports: readonly VoteReport[], nodes: readonly NodeId[]): readonly VoteReport[] =>
  nodes.flatMap((id) => reports.find(({ from }) => from === id) ?? []);

/** Acceptors are interchangeable, except in uncoordinated recovery, which picks its quorum by name. */
export const interchangeableAcceptors = ({ nodes, settings }: Config): readonly NodeId[] =>
  settings.recovery === "uncoordinated" ? [] : nodes;

export function renameAcceptors(
  state: FastPaxosNode,
  rename: (node: NodeId) => NodeId,
  { nodes }: Config,
): FastPaxosNode {
  if (state.role !== "coordinator") return state;
  const heard = state.heard.map(({ from, vote }) => ({ from: rename(from), vote }));
  return { ...state, heard: sortByAcceptor(heard, nodes) };
}

export type Here = Context<FastPaxos>;

export const acceptors = ["A", "B", "C", "D", "E", "F", "G"] as const;

export const roundOf = (round: number): PhraseFragment => valueRef(`round ${round}`);
