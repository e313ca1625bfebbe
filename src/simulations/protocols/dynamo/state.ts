// Versions of one shopping cart with their vector clocks, node state and messages (§4.2 to §4.7).
import {
  type Context as KitContext,
  type Face,
  listPhrase,
  type NodeId,
  type Phrase,
  phrase,
  type Run,
  type Step,
  valueRef,
  type World,
} from "../lab-kit";

/** The number of writes that each node has coordinated. Zero counters are omitted. */
type Clock = Readonly<Record<NodeId, number>>;

export interface Version {
  readonly items: readonly string[];
  readonly clock: Clock;
}

/** Whether the first version equals or supersedes the second. */
export const descends = ({ clock }: Version, { clock: earlier }: Version): boolean =>
  Object.entries(earlier).every(([node, count]) => (clock[node] ?? 0) >= count);

const isSameVersion = (a: Version, b: Version): boolean => descends(a, b) && descends(b, a);

/** Whether a node that holds `held` has nothing to learn from `others`. */
export const subsumesAll = (held: readonly Version[], others: readonly Version[]): boolean =>
  others.every((other) => held.some((one) => descends(one, other)));

const writeCount = ({ clock }: Version): number => Object.values(clock).reduce((sum, count) => sum + count, 0);
const itemsText = ({ items }: Version): string => items.join(", ") || "empty";

/** Whether two replicas hold the same carts. A coordinator that has lost its counter can give two carts one clock. */
export const holdSameCarts = (a: readonly Version[], b: readonly Version[]): boolean =>
  a.length === b.length &&
  a.every((one) => b.some((other) => isSameVersion(one, other) && itemsText(one) === itemsText(other)));

/** The distinct versions that no other supersedes, sorted by number of writes (most first), then alphabetically. */
export function latestVersions(versions: readonly Version[]): readonly Version[] {
  const distinct = versions.filter((one, at) => !versions.slice(0, at).some((earlier) => isSameVersion(earlier, one)));
  return distinct
    .filter((one) => !distinct.some((other) => other !== one && descends(other, one)))
    .toSorted((a, b) => writeCount(b) - writeCount(a) || (itemsText(a) < itemsText(b) ? -1 : 1));
}

/** The clock of a write that `writer` coordinates for a client that has read `context`. */
export const nextClock = (context: readonly Version[], writer: NodeId, nodes: readonly NodeId[]): Clock =>
  Object.fromEntries(
    nodes.flatMap((node) => {
      const count = Math.max(0, ...context.map(({ clock }) => clock[node] ?? 0)) + Number(node === writer);
      return count === 0 ? [] : [[node, count]];
    }),
  );

/** Semantic reconciliation: the union of the carts. */
export const mergedCartItems = (versions: readonly Version[]): readonly string[] => [
  ...new Set(versions.flatMap(({ items }) => items)),
];

export const cartsText = (versions: readonly Version[]): string =>
  versions.length === 0 ? "no cart" : versions.map(itemsText).join(" / ");

/** The short form for labels: "A:2 B:1". */
export const clockLabel = ({ clock }: Version): string =>
  Object.entries(clock)
    .map(([node, count]) => `${node}:${count}`)
    .join(" ");

export const versionTintKey = (version: Version): string => `version ${clockLabel(version)}`;

/** Formats a version's clock: "[A:2, B:1]". */
const clockText = ({ clock }: Version): string =>
  `[${Object.entries(clock)
    .map(([node, count]) => `${node}:${count}`)
    .join(", ")}]`;

/** Formats a cart: "{book, cup}" or "an empty cart". */
export const cartPhrase = (version: Version): Phrase =>
  version.items.length === 0
    ? phrase`an empty cart`
    : phrase`${valueRef(`{${itemsText(version)}}`, versionTintKey(version))}`;

/** Formats versions: "{book, cup} at [A:1, C:1] and an empty cart at [A:1, B:1]". */
export const versionsPhrase = (versions: readonly Version[]): Phrase =>
  listPhrase(versions.map((version) => phrase`${cartPhrase(version)} at ${clockText(version)}`));

/** A client request that this node coordinates. */
export interface Operation {
  readonly kind: "read" | "write";
  /** The node currently asked on behalf of each other replica, in preference-list order: itself, or its stand-in. */
  readonly asked: readonly NodeId[];
  /** The nodes that have replied, including the coordinator. */
  readonly heard: readonly NodeId[];
  /** The version being written, or the versions read so far. */
  readonly found: readonly Version[];
  /** The versions that each node in `heard` is known to hold, for read repair. */
  readonly told: readonly { readonly by: NodeId; readonly versions: readonly Version[] }[];
  /** Whether the client has its response. The coordinator still handles late replies. */
  readonly done: boolean;
}

export interface DynamoNode {
  readonly versions: readonly Version[];
  /** Hinted replicas, held for an unreachable owner (§4.6). */
  readonly hints: readonly { readonly owner: NodeId; readonly version: Version }[];
  /** The client's context: the versions that it last read or wrote. */
  readonly seen: readonly Version[];
  readonly operation: Operation | null;
  /** The number of the latest operation, which matches replies to requests. */
  readonly nth: number;
  readonly writes: number;
  readonly reads: number;
}

export type Message =
  /** A hinted write if `owner` is not the receiver. */
  | { readonly type: "Store"; readonly nth: number; readonly version: Version; readonly owner: NodeId }
  | { readonly type: "Stored"; readonly nth: number }
  | { readonly type: "Ask"; readonly nth: number }
  | { readonly type: "Versions"; readonly nth: number; readonly versions: readonly Version[] }
  /** Read repair (§5), hinted handoff and its acknowledgement (§4.6), and anti-entropy and its reply (§4.7). */
  | {
      readonly type: "Repair" | "Handoff" | "HandedOff" | "Sync" | "SyncReply";
      readonly versions: readonly Version[];
    };

/** User actions: read the cart, write back the union of its versions ("merge"), or add or remove an item. */
export type Request = { readonly type: "read" | "merge" } | { readonly type: "add" | "remove"; readonly item: string };
type Settings = {
  readonly first: string;
  readonly replicas: number;
  readonly writeNodes: number;
  readonly readNodes: number;
  readonly antiEntropy: boolean;
  readonly clients: number;
  readonly oneList: boolean;
  readonly shows: "ring" | "row" | "replicas" | "tree";
  readonly writes: number;
  readonly reads: number;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "overlap" | "clocks" | "usual";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals =
  | "persistCarts"
  | "writeTwice"
  | "syncBothWays"
  | "writeQuorum"
  | "readTwice"
  | "keepSiblings"
  | "keepSmaller";
/** The part of a node's state that the properties read. */
export type Projection = Pick<DynamoNode, "versions" | "writes"> & { readonly id: NodeId };

export interface DynamoTypes {
  readonly state: DynamoNode;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: Settings;
  readonly projection: Projection;
}
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<DynamoTypes>;
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = KitContext<DynamoTypes>;

/** All nodes, clockwise from the key (§4.3). */
export function preferenceList({ nodes, settings }: Config): readonly NodeId[] {
  const first = Math.max(nodes.indexOf(settings.first), 0);
  return [...nodes.slice(first), ...nodes.slice(0, first)];
}

export const replicasOf = (config: Config): readonly NodeId[] =>
  preferenceList(config).slice(0, config.settings.replicas);

export const hasClient = (id: NodeId, config: Config): boolean =>
  replicasOf(config).slice(0, config.settings.clients).includes(id);

const clientNames: Readonly<Record<NodeId, string>> = { A: "Ann", B: "Ben", C: "Cleo", D: "Dan", E: "Eve", F: "Fay" };

/** Each client shares an initial with the node that coordinates its requests. */
export const clientAt = (id: NodeId): string => clientNames[id] ?? "Gus";

const clientFaces: Readonly<Record<NodeId, Face>> = { A: "long hair", B: "short hair", C: "curls" };

export const faceAt = (id: NodeId): Face => clientFaces[id] ?? "glasses";

/** Whether a coordinator's request may still get a reply, or turn to another node. */
export const isStillTrying = (id: NodeId, { timers, inFlight }: World<DynamoTypes>): boolean =>
  timers.some(({ node, timer }) => node === id && timer === "answers") ||
  inFlight.some(({ from, to, message }) => "nth" in message && (from === id || to === id));

export const removalPrefix = "remove ";

/** How a write appears in the client history: the item added, "remove" and the item removed, or null for a merge. */
export const historyInputOf = (request: Request): string | null =>
  request.type === "add" ? request.item : request.type === "remove" ? `${removalPrefix}${request.item}` : null;

export interface NamedVersion extends Version {
  readonly name: string;
  /** The step that wrote it. */
  readonly step: number;
}

/** Returns the versions that these steps wrote, oldest first. */
export const versionsWrittenIn = (steps: readonly Step<DynamoTypes>[]): readonly NamedVersion[] =>
  steps
    .flatMap(({ kind, sent: [first], index }) =>
      kind === "request" && first?.message.type === "Store" ? [{ ...first.message.version, step: index }] : [],
    )
    .map((version, at) => ({ ...version, name: `v${at + 1}` }));

/** The last `count` generations, oldest first. The versions of one generation are concurrent. */
export function latestGenerations(
  versions: readonly NamedVersion[],
  count: number,
): readonly (readonly NamedVersion[])[] {
  if (count === 0 || versions.length === 0) return [];
  const latest = versions.filter((one) => !versions.findLast((other) => other.step > one.step && descends(other, one)));
  const earlier = versions.filter((one) => !latest.includes(one));
  return [...latestGenerations(earlier, count - 1), latest];
}
