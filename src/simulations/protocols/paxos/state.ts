// The state of a priest, and the messages of the Synod.
import { type Context, type NodeId, type PhraseFragment, valueRef } from "../lab-kit";

/** The paper's term for a proposed value. */
export type Decree = string;
export interface Vote {
  readonly ballot: number;
  readonly decree: Decree;
}

/** Stable storage (§2.2). */
interface Ledger {
  readonly outcome: Decree | null;
  /** The last ballot this priest began; 0 if none. */
  readonly lastTried: number;
  /** The ballot (0 if none) and decree of the last vote. */
  readonly prevBal: number;
  readonly prevDec: Decree | null;
  /** The highest ballot promised. The priest will not vote in a lower one. */
  readonly nextBal: number;
}

/** Volatile state: the paper's slip of paper, which is lost when the priest crashes (“leaves the Chamber”, §2.3). */
export interface Slip {
  readonly status: "idle" | "trying" | "polling";
  /** The requested decree, which is proposed if B3 allows a free choice. Null in a takeover, unless citizens retry. */
  readonly wish: Decree | null;
  readonly lastVotes: readonly { readonly priest: NodeId; readonly vote: Vote | null }[];
  /** The priests that were asked to vote, and those that have voted. */
  readonly quorum: readonly NodeId[];
  readonly voters: readonly NodeId[];
  readonly decree: Decree | null;
  /** The highest ballot number reported in a rejection. */
  readonly heardOf: number;
}

/** A ballot that reached a vote, with its phase-1 quorum (`opened`) and its possible phase-2 quorums (`passing`). */
export interface BegunBallot extends Vote {
  readonly opened: readonly NodeId[];
  readonly passing: readonly (readonly NodeId[])[];
}

/** One node's state. A priest is a proposer, an acceptor and a learner. */
export interface Priest {
  readonly ledger: Ledger;
  readonly slip: Slip;
  /** The request that a citizen will repeat if this priest takes over. Absent unless citizens retry. */
  readonly petition?: Decree;
  /**
   * This priest's requests, ballots and votes, for the properties. Handlers append to it, but never act on it. It is
   * not one of the kit's history variables, because the checksums of saved runs cover it.
   */
  readonly chronicle: {
    readonly asked: readonly Decree[];
    readonly begun: readonly BegunBallot[];
    readonly votes: readonly Vote[];
  };
  /** A history variable: the outcomes that have vanished from the ledger. */
  readonly erased: readonly Decree[];
}

export type Message =
  /** `petition` is not part of the protocol: it stands for the citizen, who is not a node. */
  | { readonly type: "NextBallot"; readonly ballot: number; readonly petition?: Decree }
  | { readonly type: "Voted"; readonly ballot: number }
  | { readonly type: "LastVote"; readonly ballot: number; readonly vote: Vote | null }
  | { readonly type: "BeginBallot"; readonly ballot: number; readonly decree: Decree }
  | { readonly type: "Success"; readonly decree: Decree }
  /** The rejection described in §2.4, which the paper does not name. */
  | { readonly type: "HigherBallot"; readonly ballot: number; readonly nextBal: number };

/** A citizen asks a priest to have a decree passed. */
export interface Request {
  readonly decree: Decree;
}

export type QuorumKind = "majority" | "weighted" | "grid" | "flexible" | "figure";

/** The parameters that the user can change. Each is described under `settings` in the main file, lab.ts. */
export type Settings = {
  readonly presidents: number;
  readonly names: "paper" | "plain" | "bank";
  /** The pair of servers that the last ballot of a script asks, by their columns in the picture. */
  readonly asks: "left" | "outer" | "right";
  /** "none", or typed ballots (see earlier-ballots.ts). */
  readonly earlier: string;
  readonly quorums: QuorumKind;
  readonly votes: number;
  readonly ballotMax: number;
  readonly travel: "even" | "steady" | "tail" | "islands";
  readonly messengers: "reliable" | "careless" | "hostile";
  readonly takeover: boolean;
  readonly retries: boolean;
  readonly lateVotes: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "B1" | "B2" | "B3" | "promise" | "ledger" | "quorumVoted";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals =
  | "majorityVotes"
  | "prepareFirst"
  | "prepareAlways"
  | "durablePromise"
  | "latestVote"
  | "preempt"
  | "notEarliest"
  | "growingQuorum"
  | "promiseOnReply"
  | "promiseToAll"
  | "durableVote";

/** The part of a priest's state that the properties read. */
export interface PriestView {
  readonly id: NodeId;
  readonly outcome: Decree | null;
  readonly chronicle: Priest["chronicle"];
  readonly erased: readonly Decree[];
}

/** The protocol's types, bundled as one type argument for the lab kit (see `Types` there). */
export interface Synod {
  readonly state: Priest;
  readonly message: Message;
  readonly request: Request;
  readonly settings: Settings;
  readonly rule: Rules | Proposals;
  readonly projection: PriestView;
  readonly nodeSetting: "priests";
}

/** The names of the priests and decrees. The paper's are those of its Figure 1, in Greek alphabetical order. */
export const casts = {
  bank: { priests: ["A", "C", "B", "D", "E", "F", "G"], decrees: ["east", "west"] },
  paper: { priests: ["A", "B", "Γ", "Δ", "E", "Z", "H"], decrees: ["α", "β"] },
  plain: { priests: ["Oslo", "Rome", "Lima", "Doha", "Riga", "Baku", "Kyiv"], decrees: ["tea", "coffee"] },
} as const;

export type Cast = (typeof casts)[Settings["names"]];

/** The quorums of Figure 1 are lists of the paper's priests. */
export const castOf = ({ names, quorums }: Settings): Cast => casts[quorums === "figure" ? "paper" : names];

export const voteOf = ({ ledger: { prevBal, prevDec } }: Priest): Vote | null =>
  prevDec === null ? null : { ballot: prevBal, decree: prevDec };

export const blankSlip: Slip = {
  status: "idle",
  wish: null,
  lastVotes: [],
  quorum: [],
  voters: [],
  decree: null,
  heardOf: 0,
};

export const newPriest: Priest = {
  ledger: { outcome: null, lastTried: 0, prevBal: 0, prevDec: null, nextBal: 0 },
  slip: blankSlip,
  chronicle: { asked: [], begun: [], votes: [] },
  erased: [],
};

/** Formats a ballot number. It has no tint, because colours stand for decrees. */
export const ballotPhrase = (number: number): PhraseFragment => valueRef(number);

export const ballotText = (ballot: number): string => (ballot > 0 ? String(ballot) : "−∞");

export const voteText = (vote: Vote | null): string => (vote ? `${vote.ballot}, ${vote.decree}` : "null");

export type Here = Context<Synod>;

// The five ballots of the paper's Figure 1. The figure names no presidents, so each ballot is led by one of its voters.

/** `wish` is the decree that the president is asked to pass. B3 decides which one it proposes. */
export const figureBallots = [
  { number: 2, president: "Δ", wish: "α", quorum: ["A", "B", "Γ", "Δ"], otherVoters: [] },
  { number: 5, president: "Γ", wish: "β", quorum: ["A", "B", "Γ", "E"], otherVoters: [] },
  { number: 14, president: "E", wish: "β", quorum: ["B", "Δ", "E"], otherVoters: ["B"] },
  { number: 27, president: "A", wish: "α", quorum: ["A", "Γ", "Δ"], otherVoters: ["Γ", "Δ"] },
  { number: 29, president: "B", wish: "α", quorum: ["B", "Γ", "Δ"], otherVoters: [] },
] as const;

/** A president also owns every number that exceeds its first by a multiple of this, which satisfies B1. */
export const figurePeriod = 30;
