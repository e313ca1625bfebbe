// Zab's state, messages and settings (Junqueira, Reed and Serafini, §IV and Figure 5).
import {
  type Context,
  listPhrase,
  type NodeId,
  type Phrase,
  phrase,
  type PhraseFragment,
  type Run,
  valueRef,
} from "../lab-kit";

/** Sets the account's balance. Its epoch and counter form the zxid. */
export interface Transaction {
  readonly epoch: number;
  readonly counter: number;
  readonly balance: number;
}
export type History = readonly Transaction[];

/** The contents of ACK-E: the last epoch whose leader the follower accepted, and its history. */
export interface EpochAck {
  readonly accepted: number;
  readonly history: History;
}

/** A leader's record of one follower. */
export interface Follower {
  readonly id: NodeId;
  readonly report: EpochAck | null;
  /** The length of the history that the follower has acknowledged; null until it has accepted the leader. */
  readonly has: number | null;
}

/** The state that only a leader or prospective leader has. */
export interface Leadership {
  /** In phase 0, the latest epoch that any follower has reported. */
  readonly epoch: number;
  /** 1 to 3 are discovery, synchronisation and broadcast. 0 means waiting for a quorum of followers. */
  readonly phase: 0 | 1 | 2 | 3;
  readonly followers: readonly Follower[];
}

/** A proposed transaction, and the one whose balance the leader added the payment to. */
interface Proposal {
  readonly transaction: Transaction;
  readonly basis: Transaction | null;
}

export interface Server {
  /** f.p: the last epoch that it has promised to follow. */
  readonly promised: number;
  /** f.a: the last epoch whose leader it has accepted. */
  readonly accepted: number;
  readonly history: History;
  /** The transactions delivered so far, in order. */
  readonly delivered: History;
  readonly leads: Leadership | null;
  /** The number of leaders chosen since the last restart. */
  readonly choices: number;
  /** Absent unless elections are automatic. */
  readonly monitor?: Monitor;
  /** History variables: the epochs that it has begun as leader, with their initial histories, and its proposals. */
  readonly epochs: readonly { readonly epoch: number; readonly history: History }[];
  readonly proposals: readonly Proposal[];
  /** A history variable: each transaction delivered, and the epoch that the server was in at the time. */
  readonly deliveries: readonly { readonly transaction: Transaction; readonly epoch: number }[];
}

/** A server's view of who is alive. It is reset on a restart. */
export interface Monitor {
  /** At a leader, the followers that have not answered the last heartbeat. */
  readonly silent: readonly NodeId[];
  /** During an election, the servers that have answered, each with the epoch that it leads, or 0. */
  readonly answers: readonly { readonly id: NodeId; readonly leads: number }[] | null;
}

export type Message =
  | { readonly type: "CEPOCH"; readonly epoch: number }
  | { readonly type: "NEWEPOCH"; readonly epoch: number }
  | ({ readonly type: "ACK-E"; readonly epoch: number } & EpochAck)
  | { readonly type: "NEWLEADER"; readonly epoch: number; readonly history: History }
  /** `length` is the number of transactions accepted or committed. */
  | { readonly type: "ACK-LD" | "COMMIT-LD"; readonly epoch: number; readonly length: number }
  | { readonly type: "PROPOSE" | "ACK" | "COMMIT"; readonly epoch: number; readonly transaction: Transaction }
  /** A heartbeat and its reply (§V), with the lengths of the sender's history and of its delivered prefix. */
  | { readonly type: "PING" | "PONG"; readonly epoch: number; readonly length: number; readonly delivered: number }
  /** An election's question and answer. In STATUS, `epoch` is the one that the sender leads, or 0. */
  | { readonly type: "LOOKING" | "STATUS"; readonly epoch: number };

/** User actions: make a server follow `leader`, or pay `amount` into the account. */
export type Request =
  | { readonly type: "follow"; readonly leader: NodeId }
  | { readonly type: "pay"; readonly amount: number };

type Settings = {
  readonly leaders: number;
  readonly choices: number;
  readonly payments: number;
  readonly histories: "empty" | "figure 1";
  readonly elections: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "epoch" | "whole" | "promise" | "sync";
export interface ZabTypes {
  state: Server;
  message: Message;
  request: Request;
  rule: Rules;
  settings: Settings;
  nodeSetting: "servers";
}
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<ZabTypes>;
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<ZabTypes>;

export const euros = (amount: number): string => `€${amount}`;
export const eurosRef = (amount: number): PhraseFragment => valueRef(euros(amount));

export const initialBalance = 100;
const amounts = [10, 20, 50, 100, 200, 500];

/** Returns the amount of a transaction's payment, which its zxid determines. */
export const paymentAmount = ({ epoch, counter }: Omit<Transaction, "balance">): number =>
  amounts[(2 * (epoch - 1) + counter - 1) % amounts.length] ?? 0;
/** Returns the balance from which the leader computed this transaction. */
export const balanceBefore = (transaction: Transaction): number => transaction.balance - paymentAmount(transaction);

export const nextZxid = (epoch: number, history: History): Omit<Transaction, "balance"> => {
  const last = history.at(-1);
  return { epoch, counter: last?.epoch === epoch ? last.counter + 1 : 1 };
};

export const hasSameZxid = (a: Transaction | undefined, b: Transaction | undefined): boolean =>
  a?.epoch === b?.epoch && a?.counter === b?.counter;

/** Figure 1, before the third leader: only S1 has transactions A and B, and all the others have C. */
const figure1: readonly History[] = [
  [
    { epoch: 1, counter: 1, balance: 110 },
    { epoch: 1, counter: 2, balance: 130 },
  ],
  [{ epoch: 2, counter: 1, balance: 150 }],
];

export function newServer(self: NodeId, { nodes, settings }: Config): Server {
  const at = Math.min(nodes.indexOf(self), 1);
  const history = settings.histories === "figure 1" ? (figure1[at] ?? []) : [];
  const epoch = history.at(-1)?.epoch ?? 0;
  // The leader of epoch 2 has delivered its transaction, but has not yet sent COMMIT.
  const delivered = nodes.indexOf(self) === 1 ? history : [];
  return {
    promised: epoch,
    accepted: epoch,
    history,
    delivered,
    leads: null,
    choices: 0,
    epochs: [],
    proposals: history.map((transaction, index) => ({ transaction, basis: history[index - 1] ?? null })),
    deliveries: delivered.map((transaction) => ({ transaction, epoch })),
  };
}

export const formatZxid = ({ epoch, counter }: Transaction): string => `${epoch}.${counter}`;

export const epochTint = (epoch: number): string | undefined => (epoch > 0 ? `epoch ${epoch}` : undefined);

export type NamedEpochAck = EpochAck & { readonly id: NodeId };

/** Formats a history: "the balance €150", "the balances €110 and €130" or "an empty history". */
export const balancesPhrase = (history: History): Phrase =>
  history.length === 0
    ? phrase`an empty history`
    : phrase`the ${history.length === 1 ? "balance" : "balances"} ${listPhrase(history.map(({ balance }) => eurosRef(balance)))}`;
