// Replica state, payloads and messages (Shapiro et al., RR-7506, §2).
import type { Context, Face, NodeId, Phrase, View } from "../lab-kit";

/** The updates that the user can make at a replica. */
export type Request =
  /** Adds or removes the set's only element. */
  | { readonly type: "add" | "remove" }
  /** Increments or decrements the counter. */
  | { readonly type: "raise" | "lower" }
  | { readonly type: "write"; readonly value: string };

/** Identifies an update: the `nth` made at replica `by`. */
export interface UpdateId {
  readonly by: NodeId;
  readonly nth: number;
  readonly does: Request["type"];
}

/** Keyed by data type. All set types run side by side, so that they can be compared. */
type ByDataType = Readonly<Record<string, unknown>>;

/** Carries an operation ("Change") or a whole payload ("State"). */
export interface UpdateMessage {
  readonly type: "Change" | "State";
  /** The selected data type. */
  readonly of: string;
  readonly change: UpdateId;
  /** The update's causal past. */
  readonly after: readonly UpdateId[];
  readonly sent: ByDataType;
}

export type Message = UpdateMessage | { readonly type: "Ack"; readonly change: UpdateId };

/** For each author, the number of its latest update in some set of updates. */
export type UpdateCounts = Readonly<Record<NodeId, number>>;

export interface Replica {
  readonly of: string;
  readonly payloads: ByDataType;
  /** The causal history of the payload, in canonical order. */
  readonly known: readonly UpdateId[];
  /** Operations that are buffered until their causal past has been applied. */
  readonly waiting: readonly UpdateMessage[];
  /** History variable: what the replica had applied at each of its own updates. See properties.ts. */
  readonly pasts: readonly UpdateCounts[];
  /** History variable: its own updates, each with what it had applied by then. Empty for a counter. */
  readonly made: readonly { readonly request: Request; readonly past: UpdateCounts }[];
  /** Unacknowledged updates. Absent unless retransmission is on. */
  readonly outbox?: readonly { readonly to: NodeId; readonly update: UpdateMessage }[];
}

export interface CrdtTypes {
  readonly state: Replica;
  readonly message: Message;
  readonly request: Request;
  readonly settings: {
    readonly type: string;
    readonly changes: number;
    readonly retransmit: boolean;
    readonly shows: "updates" | "lattice";
  };
  readonly rule: "tags" | "causal" | "tombstones" | "own" | "merge";
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<CrdtTypes>;

export const isSameUpdate = (a: UpdateId, b: UpdateId): boolean => a.by === b.by && a.nth === b.nth;
export const includesUpdate = (updates: readonly UpdateId[], change: UpdateId): boolean =>
  updates.some((one) => isSameUpdate(one, change));
export const haveSameUpdates = (a: Replica, b: Replica): boolean =>
  a.known.length === b.known.length && a.known.every((change) => includesUpdate(b.known, change));
export const unionOfUpdates = (updates: readonly UpdateId[], others: readonly UpdateId[]): readonly UpdateId[] =>
  [...updates, ...others.filter((change) => !includesUpdate(updates, change))].toSorted((a, b) =>
    a.by === b.by ? a.nth - b.nth : a.by < b.by ? -1 : 1,
  );

/** Each replica goes by the name of the person who uses it. */
export const displayNames: Readonly<Record<NodeId, string>> = { R1: "Ann", R2: "Ben", R3: "Cleo", R4: "Dev" };
export const nameOf = (node: NodeId): string => displayNames[node] ?? node;
const faces: Readonly<Record<NodeId, Face>> = { R1: "long hair", R2: "short hair", R3: "curls", R4: "glasses" };
export const faceOf = (node: NodeId): Face | undefined => faces[node];

export interface DataTypeSpec<P, S = P> {
  readonly title: string;
  readonly section: string;
  /** Returns the rule that an update applies at its source, or at a replica that receives it. */
  ruleFor?(update: UpdateId, at: "source" | "downstream"): CrdtTypes["rule"] | undefined;
  readonly empty: P;
  /** Returns the updates allowed at a replica that has already made `updateCount` of them. */
  allowedUpdates(payload: P, self: NodeId, updateCount: number): readonly Request[];
  /** Formats the value that clients see. */
  formatValue(payload: P): string;
  /** Formats the payload, including its metadata, in a few characters. */
  formatPayload(payload: P): string;
  /** Formats an operation together with its metadata, if it has any. */
  tagged?(sent: S): string;
  /** Explains the effect of a remote update. */
  explain(before: P, after: P, change: UpdateId, here: Here): Phrase;
}

/** `P` is the payload, and `S` the content of a message. */
export interface DataType<P, S> extends DataTypeSpec<P, S> {
  /** Whether replicas send their whole payload rather than operations. */
  readonly sendsState: boolean;
  /** Applies an update at its source. Returns the new payload and the content to broadcast. */
  change(payload: P, request: Request, updateId: UpdateId, here: Here): readonly [P, S];
  receive(payload: P, sent: S, here: Here): P;
}

export type Explanation<P> = DataType<P, P>["explain"];

export type CountVector = Readonly<Record<NodeId, number>>;

export const total = (numbers: CountVector): number => Object.values(numbers).reduce((sum, each) => sum + each, 0);

export const combinePointwise = (a: CountVector, b: CountVector, each: (a: number, b: number) => number): CountVector =>
  Object.fromEntries(
    [...new Set([...Object.keys(a), ...Object.keys(b)])].sort().map((id) => [id, each(a[id] ?? 0, b[id] ?? 0)]),
  );

export interface Counter {
  readonly up: CountVector;
  readonly down: CountVector;
}
/** Returns how many increments and decrements a payload includes. */
export const countedUpdates = ({ up, down }: Counter) => ({ raise: total(up), lower: total(down) });

/** `time` is a logical clock, and `by` breaks ties. */
export type TimestampedValue<T> = {
  readonly value: T;
  readonly time: number;
  readonly by: NodeId;
};

export const formatStamp = ({ time, by }: TimestampedValue<unknown>): string =>
  time === 0 ? "0" : `${time}.${nameOf(by)}`;

/** A book in a cart, with the version vector of the write that put it there. */
export interface Versioned {
  readonly book: string;
  readonly version: CountVector;
}

/** The element that the paper calls a. */
export const exampleElement = "milk";
export const formatSet = (contains: boolean): string => (contains ? `{${exampleElement}}` : "{}");

const LETTERS = "αβγδε";

/** Returns an update's tag: its replica's letter from Figure 14, numbered from the second update on. */
export const tagOfUpdate = ({ by, nth }: UpdateId): string => {
  const letter = LETTERS[Number(by.slice(1)) - 1] ?? by;
  return nth === 1 ? letter : `${letter}${nth}`;
};

/** All of a replica's updates share a colour, which is named after its letter. */
export const authorTint = (update: UpdateId): string => tagOfUpdate(update).charAt(0);

/** Names a tag after the replica that made it: "Ann's" for α, and "Ann's no. 2" for α2. */
export const tagName = (tag: string): string =>
  `${nameOf(`R${LETTERS.indexOf(tag.charAt(0)) + 1}`)}'s${tag.length > 1 ? ` no. ${tag.slice(1)}` : ""}`;

/** Formats a number with a typographic minus sign. */
export function formatSigned(count: number): string {
  return count < 0 ? `−${-count}` : String(count);
}

export type TwoPhaseSet = { readonly added: boolean; readonly removed: boolean };

export interface Update extends UpdateId {
  readonly tag: string;
  readonly request: Request;
  /** The author's state before and after it made the update. */
  readonly before: Replica;
  readonly after: Replica;
}

/** One replica's row in the picture, with the updates in the order in which it applied them. */
export interface Row {
  readonly node: NodeId;
  readonly replica: Replica;
  readonly applied: readonly Update[];
  /** The updates that are in flight, lost or buffered. */
  readonly missing: readonly Update[];
}

export function rowsOf({ steps, nodes, stateOf }: View<CrdtTypes>): readonly Row[] {
  const updates = steps.flatMap((step): readonly Update[] => {
    const change = step.sent[0]?.message.change;
    if (!step.request || !change) return [];
    const before = step.previous.stateOf(change.by);
    const after = step.stateOf(change.by);
    return [{ ...change, tag: tagOfUpdate(change), request: step.request, before, after }];
  });
  return nodes.map((node) => {
    const applied: Update[] = [];
    let missing = updates;
    // Updates that take effect in one step are listed as they were made, which is a causal order.
    for (const step of steps) {
      if (step.node !== node) continue;
      const { known } = step.stateOf(node);
      if (known.length === applied.length) continue;
      applied.push(...missing.filter((update) => includesUpdate(known, update)));
      missing = missing.filter((update) => !includesUpdate(known, update));
    }
    return { node, replica: stateOf(node), applied, missing };
  });
}
