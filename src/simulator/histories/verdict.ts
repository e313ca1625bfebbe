// The result of checking a history: a witness, an anomaly, or the reason why the check is undecided.

/** The models for registers and keys. */
export const consistencyModels = [
  "linearizable",
  "sequential",
  "causal",
  "pram",
  "read-your-writes",
  "monotonic-reads",
  "monotonic-writes",
  "writes-follow-reads",
] as const;
export type ConsistencyModel = (typeof consistencyModels)[number];

/** The models for transactions, weakest first. Violating one violates all later ones. */
export const isolationLevels = [
  "read-uncommitted",
  "read-committed",
  "snapshot-isolation",
  "serializable",
  "strict-serializable",
] as const;
export type IsolationLevel = (typeof isolationLevels)[number];

/** The models for collections and other objects. */
export const collectionModels = [
  "set",
  "queue",
  "at-least-once-queue",
  "counter",
  "monotonic-counter",
  "eventual-counter",
  "bank",
  "overdraft-bank",
  "unique-ids",
  "log",
] as const;
export type CollectionModel = (typeof collectionModels)[number];

export type HistoryModel = ConsistencyModel | IsolationLevel | CollectionModel;

/** Why one operation precedes another. */
type Reason =
  | "real-time" // The first had returned before the second was called.
  | "program-order" // The same process called one after the other.
  | "reads-from" // The second returned what the first wrote.
  | "same-value" // Both write or read the same version, which is current only once.
  | "overwritten-before" // The first's value was gone before the second wrote what `read` returned.
  | "read-before" // The first read what was there before the second overwrote it.
  | "read-then-write" // The first was found by `read`, whose process then wrote the second.
  | "overwrites" // The second replaced what the first wrote, or added to it.
  | "session"; // The guarantee asked for: `read` had to see the first, and saw the second.

/** An ordering constraint between two history indices. */
export interface OrderingEdge {
  readonly from: number;
  readonly to: number;
  readonly reason: Reason;
  /** The read that forces this order, if any. */
  readonly read?: number;
  /** For transactions, the key that causes the dependency. */
  readonly key?: string;
  /** For transactions, the write that `from` read, if only real time shows that `to` overwrote it. */
  readonly write?: number;
}

/**
 * Explains an impossible read. Nothing could have restored its value between `from`, the invocation of the overwriting
 * operation, and `until`, the read's response.
 */
export interface StaleReadGap {
  /** The writes of the value read, and the operation that overwrote it. */
  readonly writes: readonly number[];
  readonly replacedBy: number;
  readonly from: number;
  readonly until: number;
  readonly says: string;
  /** The operations that the explanation in `says` mentions. */
  readonly operations: readonly number[];
}

/** Evidence that a history violates a model. */
export interface Anomaly {
  /**
   * "read-from-nowhere": the value read was never written. "cycle": each operation must precede the next. "no-order":
   * no order is legal, but no single cycle shows it. "wrong-content": a result is invalid in any order, such as a set
   * with a lost element.
   */
  readonly type: "read-from-nowhere" | "cycle" | "no-order" | "wrong-content";
  /** The operations involved. */
  readonly operations: readonly number[];
  /** The edges of the cycle, in order. Empty unless `type` is "cycle". */
  readonly cycle: readonly OrderingEdge[];
  /** Other known edges among these operations. */
  readonly edges: readonly OrderingEdge[];
  readonly says: string;
  readonly gap?: StaleReadGap;
}

/** The longest linearizable prefix. Operations pending at its end keep the results that they later returned. */
interface Prefix {
  /** An order of everything that had to take effect before `blocked` returned. */
  readonly order: readonly number[];
  /** The operation whose response no order explains. */
  readonly blocked: number;
}

/** A legal order of all writes and one process's own operations. */
export interface ProcessView {
  readonly process: string;
  readonly order: readonly number[];
}

/** Evidence that a history satisfies a model. */
export type Witness =
  | { readonly type: "order"; readonly order: readonly number[] }
  | { readonly type: "views"; readonly views: readonly ProcessView[] }
  /** The number of reads that were checked and, for serializable transactions, a serial order. */
  | { readonly type: "reads"; readonly compared: number; readonly order?: readonly number[] };

/** The verdict on every isolation level. */
export type LevelSummary = Readonly<Record<"violated" | "holds" | "undecided", readonly IsolationLevel[]>>;

export type Verdict = { readonly levels?: LevelSummary } & (
  | {
      readonly type: "holds";
      readonly model: HistoryModel;
      readonly witness: Witness;
      readonly ruledOut?: readonly IsolationLevel[];
      /** The anomaly that rules out the levels in `ruledOut`. */
      readonly ruledOutBy?: Anomaly;
    }
  | {
      readonly type: "violated";
      readonly model: HistoryModel;
      readonly anomaly: Anomaly;
      /** For transactions, the isolation levels that the history violates. */
      readonly ruledOut?: readonly IsolationLevel[];
      /** For linearizability only. */
      readonly prefix?: Prefix;
    }
  | {
      readonly type: "undecided";
      readonly model: HistoryModel;
      /** "initial" and "model" name what the user must state to get a verdict. */
      readonly because:
        | "initial"
        | "model"
        | "budget"
        | "ambiguous"
        | "omission"
        | "unsupported"
        | "malformed"
        | "untested"
        | "unconfirmed";
      readonly says: string;
      /** A weaker model that is known to hold. */
      readonly explained?: ConsistencyModel;
    }
);

export interface CheckProgress {
  /** The number of configurations visited so far. */
  readonly statesChecked: number;
}
