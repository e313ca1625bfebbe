// The state of a priest, and the messages of the parliament (§3).
import {
  type Context,
  type LeasePeriod,
  listPhrase,
  type NodeId,
  type Operation,
  type Phrase,
  phrase,
  type PhraseFragment,
  type Run,
  valueRef,
} from "../lab-kit";

/** `set` is the new law, or null to leave it unchanged. `for` identifies the request to answer after execution. */
export interface Decree {
  readonly set: string | null;
  readonly for: string | null;
}
export const noOp: Decree = { set: null, for: null };
export interface Vote {
  readonly number: number;
  readonly ballot: number;
  readonly decree: Decree;
}
export interface PassedDecree {
  readonly number: number;
  readonly decree: Decree;
}

export interface Lease {
  readonly president: NodeId;
  readonly ballot: number;
  readonly until: number;
}
export type Poll = PassedDecree & { readonly voters: readonly NodeId[]; readonly at: number };

interface Ledger {
  /** The highest ballot promised, which covers all decrees, and the last ballot opened. */
  readonly nextBal: number;
  readonly lastTried: number;
  /** The last vote on each undecided decree, and the passed decrees. Both are sorted by number. */
  readonly votes: readonly Vote[];
  readonly passed: readonly PassedDecree[];
  /** The lease granted to a president, or held as one. `until` is measured by this priest's clock. */
  readonly lease: Lease | null;
}

/** The volatile state of a candidate or president. */
export interface Presidency {
  readonly ballot: number;
  /** The promises so far. Null once a majority has promised. */
  readonly answered:
    | readonly { readonly from: NodeId; readonly votes: readonly Vote[]; readonly passed: readonly PassedDecree[] }[]
    | null;
  /** The decrees being voted on, with their voters and the time of the proposal. */
  readonly polls: readonly Poll[];
  /** The highest number inherited from earlier presidents. Reads must wait until it has been executed. */
  readonly from: number;
  /** When the president took office and when its lease expires, by its own clock. */
  readonly since: number;
  readonly leaseUntil: number;
  /** Passed decrees to piggyback on the next BeginBallot. */
  readonly untold: readonly PassedDecree[];
}

/** One node's state. A priest is a replica, and the president is the leader. */
export interface Priest {
  readonly ledger: Ledger;
  readonly reign: Presidency | null;
  /** The executed decrees, in order. */
  readonly done: readonly Decree[];
  readonly asked: number;
  /** Pre-Vote only: the priests that have granted a pre-vote, and when this priest last heard from a president. */
  readonly backers: readonly NodeId[] | null;
  readonly heardAt: number | null;
  /** The ballot of the latest president or candidate that is known to have left. Absent until one has. */
  readonly vacated?: number;
  // History variables. The last two are in true time, and are recorded only if leases are in use.
  /** Every vote that this priest has cast, sorted by number and then by ballot. */
  readonly cast: readonly Vote[];
  /** The numbers of the decrees in `done`, which tell no-ops apart. */
  readonly executed: readonly number[];
  /** The first number that this priest left empty on taking office, and the next one that it used. */
  readonly gap: { readonly empty: number; readonly later: number } | null;
  /**
   * The lease of its latest ballot, and those of earlier ballots that were still running when it began. `expiry` is the
   * reading of its own clock at which a lease ends.
   */
  readonly leased: readonly (LeasePeriod & { readonly ballot: number; readonly expiry: number })[];
  readonly tookOffice: { readonly ballot: number; readonly at: number } | null;
}

export type Message =
  /** `after`: the president has every decree up to this number, and asks only about later ones. */
  | { readonly type: "NextBallot"; readonly ballot: number; readonly after: number }
  /** `lacks`: the numbers of decrees that the president has and this priest is missing. */
  | {
      readonly type: "LastVotes";
      readonly ballot: number;
      readonly votes: readonly Vote[];
      readonly passed: readonly PassedDecree[];
      readonly lacks: readonly number[];
    }
  | {
      readonly type: "BeginBallot";
      readonly ballot: number;
      readonly number: number;
      readonly decree: Decree;
      readonly passed: readonly PassedDecree[];
    }
  | { readonly type: "Voted"; readonly ballot: number; readonly number: number }
  | { readonly type: "Success"; readonly passed: readonly PassedDecree[] }
  /** Replaces Success under two of the proposals. */
  | { readonly type: "Passed"; readonly number: number }
  | { readonly type: "HigherBallot"; readonly nextBal: number }
  /** The failure detector's report that the sender has left while holding this ballot. */
  | { readonly type: "Absent"; readonly ballot: number }
  /** Not in the paper: see `preVote` in the lab's settings. */
  | { readonly type: "PreVote" | "PreVoteOK" };
/** User actions: make a priest stand for president ("preside"), read the law, or pass a new one. */
export type Request = { readonly type: "preside" | "read" } | { readonly type: "pass"; readonly law: string };

type Settings = {
  readonly presidents: number;
  readonly names: "paper" | "plain";
  readonly ballotMax: number;
  readonly writes: number;
  readonly reads: number;
  readonly reading: "decree" | "lease" | "any";
  readonly riding: boolean;
  readonly preVote: boolean;
  readonly site: string;
  readonly takeover: boolean;
  readonly detection: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "latestVote" | "gaps" | "order" | "lease";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "electedReads" | "valueToVoters" | "askAboutGaps" | "valueToAll";

/** The part of a priest's state that the properties read. */
export interface PriestView extends Pick<Priest, "done" | "cast" | "executed" | "gap" | "leased" | "tookOffice"> {
  readonly passed: readonly PassedDecree[];
}

/** The protocol's types, bundled as one type argument for the lab kit (see `Types` there). */
export interface Parliament {
  readonly state: Priest;
  readonly message: Message;
  readonly request: Request;
  readonly settings: Settings;
  readonly rule: Rules | Proposals;
  readonly projection: PriestView;
  readonly nodeSetting: "priests";
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<Parliament>;

/** The duration of the lease that a vote grants, in milliseconds. */
export const leaseDuration = 100;

export const ballotPhrase = (number: number): PhraseFragment => valueRef(number, `ballot ${number}`);
/** The items that each priest adds to the shopping list, in order. */
const itemsByPriest: Readonly<Record<NodeId, readonly string[]>> = {
  A: ["milk", "eggs", "bread", "butter", "apples", "pasta", "cheese", "onions", "flour"],
  B: ["rice", "figs", "salt", "pears", "sugar", "limes", "tofu"],
  Γ: ["soap", "fish", "honey", "grapes", "basil", "yeast", "olives"],
  Δ: ["jam", "nuts", "beans"],
  E: ["tea", "oats", "oil"],
  C: ["corn", "peas", "ham", "cream", "dates", "melon", "cocoa"],
  D: ["kale", "plums", "leeks"],
};

/** Names a law for the user. It is stored as its president and a count, so "A2" is eggs. */
export function lawName(law: string): string {
  const items = itemsByPriest[law.charAt(0)] ?? [];
  const index = Number(law.slice(1)) - 1;
  const item = items[index % items.length];
  const round = Math.floor(index / items.length) + 1;
  return item === undefined ? law : `${item}${round > 1 ? ` ${round}` : ""}`;
}
export const lawPhrase = (law: string): Phrase => phrase`${valueRef(lawName(law))}`;

export const decreeText = ({ set, for: citizen }: Decree): string =>
  set !== null ? lawName(set) : citizen === null ? "no-op" : "read";
export const wordFor = (decree: Decree): string => decreeText(decree).replace("no-op", "blank");
/** Names a decree within a sentence. */
export const decreePhrase = ({ set, for: citizen }: Decree): Phrase =>
  set !== null ? lawPhrase(set) : citizen === null ? phrase`a no-op` : phrase`a read`;
/** One piece of text, so that a cast can renumber the entry. */
export const entryText = (number: number): string => `entry ${number}`;
export const decreeNumbersPhrase = (numbers: readonly number[]): Phrase =>
  numbers.length > 1 ? phrase`entries ${listPhrase(numbers.map(String))}` : listPhrase(numbers.map(entryText));

export const isSameDecree = (a: Decree, b: Decree): boolean => a.set === b.set && a.for === b.for;
export const currentLaw = (done: readonly Decree[]): string | null =>
  done.findLast(({ set }) => set !== null)?.set ?? null;
export const sortByNumber = <T extends PassedDecree>(all: readonly T[]): readonly T[] =>
  all.toSorted((a, b) => a.number - b.number);

/** Returns the length of the ledger's gap-free prefix. */
export function gapFreeLength({ passed }: Ledger): number {
  const gap = passed.findIndex(({ number }, at) => number !== at + 1);
  return gap < 0 ? passed.length : gap;
}

/** Returns the priest's next ballot number. Numbers belong to the priests in rotation, which ensures B1. */
export function nextBallotNumber({ ledger }: Priest, self: NodeId, { nodes }: Run<Parliament>): number {
  const above = Math.max(ledger.nextBal, ledger.lastTried);
  const priestNumber = nodes.indexOf(self) + 1;
  return priestNumber + nodes.length * Math.max(0, Math.floor((above - priestNumber) / nodes.length) + 1);
}

// The client history treats the law as a list. A write appends to it, and a read returns every law that its priest has
// executed, of which the citizen is shown the last. If the history had only the last, a read that missed the later of
// two overlapping writes would still be linearizable.

/** Lists are strings, because those are checked without a search. The terminator keeps A1 from matching A10. */
export const itemOf = (law: string): string => `${law};`;
/** Returns the laws among these decrees, or the initial value, null, if there are none. */
export const listOf = (done: readonly Decree[]): string | null =>
  done.map(({ set }) => (set ? itemOf(set) : "")).join("") || null;

function lawsIn({ kind, input, output }: Operation): readonly string[] {
  const list = kind === "read" ? output : input;
  return typeof list === "string" ? list.split(";").slice(0, -1) : [];
}

/** Returns the law that an operation wrote, or the latest one that it read. */
export const lawOf = (operation: Operation | undefined): string | undefined => operation && lawsIn(operation).at(-1);

/** Returns a law that a completed read lacks, although a citizen had been told about it before the read began. */
export function missedLaw(read: Operation, operations: readonly Operation[]): string | undefined {
  if (read.kind !== "read" || read.returned === undefined) return undefined;
  const seen = new Set(lawsIn(read));
  return operations
    .filter(({ returned = Infinity }) => returned < read.invoked)
    .flatMap(lawsIn)
    .findLast((law) => !seen.has(law));
}
