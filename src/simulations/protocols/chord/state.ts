// Node state, messages and identifier arithmetic (journal version, §IV).
import type { Context, NodeId, Trace } from "../lab-kit";

export interface ChordNode {
  /** Set once the node starts to join. It survives a crash, so that a restarted node stays outside the ring. */
  readonly started: boolean;
  /** Set once a failed node starts to join again. Pointers to its former self count as dead until it has joined. */
  readonly hasReturned?: true;
  /** The node is waiting to learn its successor. */
  readonly joining: boolean;
  /** The successor list. Empty until the node has joined. */
  readonly successors: readonly NodeId[];
  readonly joined: boolean;
  readonly predecessor: NodeId | null;
  readonly fingers: readonly NodeId[];
  /** The successor whose reply the current stabilisation round awaits. */
  readonly waiting: NodeId | null;
  /** The latest key that a client looked up here, and its owner once that is known. */
  readonly lookup: { readonly key: number; readonly found: NodeId | null } | null;
  /** The latest forwarded query, until it is acknowledged, and the nodes tried so far. Absent unless retries are on. */
  readonly forwarded?: (Query & { readonly tried: readonly NodeId[] }) | null;
  readonly lookups: number;
  readonly rounds: number;
  readonly timeouts: number;
  /** A history variable: the node has been on the ring since the run began. */
  readonly isFounder: boolean;
  /** A history variable: the successor that the node's latest join found. Null if the run has no lookups to judge. */
  readonly joinedBefore: NodeId | null;
  /** A history variable: the latest answer that the node sent and that skipped a node of the initial ring. */
  readonly answered: { readonly asker: NodeId; readonly key: number; readonly found: NodeId } | null;
}

export interface Query {
  readonly id: number;
  readonly asker: NodeId;
}

export type Message =
  | ({ readonly type: "FindSuccessor" } & Query)
  | ({ readonly type: "Ack" } & Query)
  | { readonly type: "Successor"; readonly id: number; readonly successors: readonly NodeId[] }
  | { readonly type: "GetPredecessor" | "Notify" }
  /** These stand in for the periodic checks: the sender has failed, or its successor list has changed. */
  | { readonly type: "Failed" | "Changed" }
  | { readonly type: "Predecessor"; readonly predecessor: NodeId | null; readonly successors: readonly NodeId[] };

/** User actions. "check" is a run of `check_predecessor` that concludes that the predecessor has failed. */
export type Request =
  | { readonly type: "join" | "stabilize" | "check" }
  | { readonly type: "lookup"; readonly key: number };
type Settings = {
  readonly joins: number;
  readonly fingers: boolean;
  readonly retries: boolean;
  readonly repair: boolean;
  readonly key: string;
  readonly lookups: number;
  readonly rounds: number;
  readonly timeouts: number;
};
export interface ChordTypes {
  readonly state: ChordNode;
  readonly message: Message;
  readonly request: Request;
  readonly settings: Settings;
  readonly rule: "list" | "first" | "order";
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<ChordTypes>;

export const timers = { successor: "answer", hop: "hop", lookup: "lookup" } as const;

/** The ring of Figure 4, with identifiers from 0 to 63, and the node that joins in Figure 7. */
export const figure4Ring: readonly NodeId[] = ["N1", "N8", "N14", "N21", "N32", "N38", "N42", "N48", "N51", "N56"];
export const joiningNode: NodeId = "N26";
const identifierBits = 6;
export const identifierSpaceSize = 2 ** identifierBits;
/** A lookup for a node's own identifier would be taken for its join, so no key has one. */
export const keys: readonly number[] = Array.from({ length: identifierSpaceSize }, (_, id) => id).filter(
  (id) => ![...figure4Ring, joiningNode].includes(`N${id}`),
);
/** The length of a successor list. */
export const SUCCESSOR_LIST_LENGTH = 2;

export const ringIdOf = (node: NodeId): number => Number(node.slice(1));
export const sortByRingId = (nodes: readonly NodeId[]): readonly NodeId[] =>
  nodes.toSorted((a, b) => ringIdOf(a) - ringIdOf(b));

/** Returns the clockwise distance. From an identifier to itself, that is a full turn. */
export const clockwiseDistance = (from: number, to: number): number =>
  ((to - from + identifierSpaceSize - 1) % identifierSpaceSize) + 1;
/** Returns whether `id` lies in the open interval (`from`, `to`). */
export const isBetween = (from: number, id: number, to: number): boolean =>
  clockwiseDistance(from, id) < clockwiseDistance(from, to);

/** Returns the first node at or after an identifier. */
export const successorOf = (id: number, nodes: readonly NodeId[]): NodeId | undefined =>
  nodes.toSorted((a, b) => clockwiseDistance(id - 1, ringIdOf(a)) - clockwiseDistance(id - 1, ringIdOf(b)))[0];

/** The identifiers that a node owns: those after `after`, up to its own. */
export interface Arc {
  readonly owner: NodeId;
  readonly after: NodeId;
}

/** Divides the ring among these nodes. */
export const arcsOf = (nodes: readonly NodeId[]): readonly Arc[] =>
  sortByRingId(nodes).map((owner, at, all) => ({ owner, after: all.at(at - 1) ?? owner }));

/** Finger i is the first node at or after n + 2^(i - 1). */
export const fingerTable = (self: NodeId, nodes: readonly NodeId[]): readonly NodeId[] =>
  Array.from(
    { length: identifierBits },
    (_, i) => successorOf((ringIdOf(self) + 2 ** i) % identifierSpaceSize, nodes) ?? self,
  );

interface Hop {
  /** The id of the query's envelope. */
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly hasArrived: boolean;
}

export interface Lookup {
  readonly asker: NodeId;
  /** A key, or the identifier of a joining node. */
  readonly key: number;
  readonly isJoin: boolean;
  readonly hops: readonly Hop[];
  /** The nodes that the query has reached, starting with its origin. */
  readonly path: readonly NodeId[];
  /** The answer, once the origin has it. */
  readonly found: NodeId | undefined;
}

/** An answered lookup is returned only until the next request or crash. */
export function latestLookup({ steps, stateOf }: Trace<ChordTypes>): Lookup | undefined {
  const start = steps.findLast(
    ({ request: asked, timer }) => asked?.type === "lookup" || asked?.type === "join" || timer === timers.lookup,
  );
  if (start?.node === undefined) return undefined;
  const asker = start.node;
  const since = steps.slice(start.index);
  const key = start.stateOf(asker).lookup?.key ?? ringIdOf(asker);
  const isJoin = key === ringIdOf(asker);
  const { successors, lookup, joining } = stateOf(asker);
  const found = (isJoin ? successors[0] : lookup?.found) ?? undefined;
  const isOpen = joining || lookup?.found === null;
  if (!isOpen && since.slice(1).some(({ kind }) => kind === "request" || kind === "crash")) return undefined;
  const delivered = new Set(since.map(({ kind, envelope }) => kind === "deliver" && envelope?.id));
  const hops = since
    .flatMap(({ sent }) => sent)
    .filter(({ message }) => message.type === "FindSuccessor" && message.asker === asker && message.id === key)
    .map(({ id, from, to }) => ({ id, from, to, hasArrived: delivered.has(id) }));
  const path = [...new Set([asker, ...hops.flatMap(({ to, hasArrived }) => (hasArrived ? to : []))])];
  return { asker, key, isJoin, hops, path, found };
}
