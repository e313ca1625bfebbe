// f4's volumes, node states, messages and requests. A crash resets `memory` and preserves `disk`. Bytes are hexadecimal
// strings, so that states stay plain data.
import type { Context as KitContext, NodeId, Run, World } from "../lab-kit";
import { xor } from "./reed-solomon";

/** The parameters that the user can change. Each is described under `settings` in the main file, lab.ts. */
type Settings = {
  readonly data: number;
  readonly parity: number;
  readonly failures: number;
  readonly operations: number;
  readonly coming: number;
  /** The number of distinct BLOBs that can be requested. */
  readonly blobs: number;
  /** Whether a read that its own datacentre cannot serve turns to the other two. */
  readonly fallback: boolean;
  readonly repair: boolean;
  readonly eagerRebuild: boolean;
  /** Whether any block can be failed, or only the first and last readable ones. */
  readonly anyBlock: boolean;
  /** The drawing that a run starts with. It changes only for a failure that it cannot show. */
  readonly shows: "photo" | "keys" | "datacentres";
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "distinctRacks" | "anyTen" | "thirdDatacentre" | "keysLikeData" | "onlyTheBytes" | "everyCopy";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "apartFromBuddy" | "lastKeyStore";
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<{ state: object; message: never; settings: Settings; rule: Rules | Proposals }>;

export const nodeIds = {
  router: "Router",
  haystack: "Haystack",
  a: "Cell A",
  b: "Cell B",
  x: "Cell X",
  backoffA: "Backoff A",
  backoffB: "Backoff B",
  backoffX: "Backoff X",
  geo: "Geo-backoff",
  rebuilder: "Rebuilder",
} as const satisfies Readonly<Record<string, NodeId>>;

/** The volume being read, its buddy in another datacentre, and their blockwise XOR. */
export type Volume = "A" | "B" | "A⊕B";

/** Each BLOB is a four-letter word, encrypted with a one-time pad. */
const keys: Readonly<Record<string, string>> = { moon: "c93e07b5", bird: "1f60da82" };
export const blobNames: readonly string[] = Object.keys(keys);
export const blobLength = 4;
export const blockLength = blobLength * blobNames.length;

/** The sizes that a BLOB and a block stand for, as the guide gives them. */
export const blobSize = "40 KB";
export const blockSize = "1 GB";
export const sizeOf = (length: number): string => (length > blobLength ? blockSize : blobSize);

/** Returns how much a read has decoded, as in "10 × 1 GB", if it needed whole blocks instead of the photo's bytes. */
export const excessiveCost = ({ blocks, bytes }: ReadResult): string | undefined =>
  bytes > blocks * blobLength ? `${blocks} × ${blockSize}` : undefined;

/** A byte range within one block. */
export interface ByteRange {
  readonly block: number;
  readonly from: number;
  readonly length: number;
}
export const blobRange = (blob: string): ByteRange => ({
  block: 0,
  from: blobNames.indexOf(blob) * blobLength,
  length: blobLength,
});
export const encryptionKey = (blob: string): string => keys[blob] ?? "";

export const toHex = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
export const bytesOf = (text: string): Uint8Array =>
  Uint8Array.from({ length: text.length / 2 }, (_, at) => Number.parseInt(text.slice(2 * at, 2 * at + 2), 16));
export const sliceBytes = (text: string, { from, length }: Pick<ByteRange, "from" | "length">): string =>
  text.slice(2 * from, 2 * (from + length));
export const xorHex = (a: string, b: string): string => toHex(xor(bytesOf(a), bytesOf(b)));

/** Decrypts a BLOB. The wrong key yields noise. */
export const decrypt = (sealed: string, key: string): string => String.fromCharCode(...bytesOf(xorHex(sealed, key)));

const plaintextOf = (blob: string): string => toHex(Uint8Array.from(blob, (letter) => letter.charCodeAt(0)));

/** Returns a volume's data blocks. Block 0 of volume A holds the BLOBs that can be read; the rest is filler. */
export const dataBlocks = (volume: "A" | "B", { settings }: Pick<Config, "settings">): readonly string[] =>
  Array.from({ length: settings.data }, (_, block) =>
    volume === "A" && block === 0
      ? blobNames.map((blob) => xorHex(plaintextOf(blob), encryptionKey(blob))).join("")
      : toHex(
          Uint8Array.from({ length: blockLength }, (__, at) => 37 * (block + 1) + 101 * at + (volume === "A" ? 0 : 59)),
        ),
  );

/** Returns the data block that a block duplicates when parity is replaced by copies of the last data blocks. */
export const duplicatedBlock = (block: number, { data, parity }: Pick<Settings, "data" | "parity">): number =>
  block < data ? block : (block + data * parity - parity) % data;

export type BlockSlice = readonly [block: number, bytes: string];

/** Returns whether these blocks are enough to decode the whole stripe. */
export const canDecode = (available: readonly number[], { settings, rules }: Config): boolean =>
  (rules.anyTen ? available.length : new Set(available.map((block) => duplicatedBlock(block, settings))).size) >=
  settings.data;

/** Returns whether these blocks include block 0, which holds the photos, or are enough to decode it. */
export const canSupplyPhoto = (available: readonly number[], config: Config): boolean =>
  config.rules.anyTen
    ? available.includes(0) || canDecode(available, config)
    : available.some((block) => duplicatedBlock(block, config.settings) === 0);

/** Names a block for display, counting from 1. */
export const blockName = (block: number): string => `block ${block + 1}`;

export const displayNames: Readonly<Record<NodeId, string>> = {
  [nodeIds.router]: "User",
  [nodeIds.a]: "Datacentre A",
  [nodeIds.b]: "Datacentre B",
  [nodeIds.x]: "Datacentre X",
  [nodeIds.backoffA]: "Decoder A",
  [nodeIds.backoffB]: "Decoder B",
  [nodeIds.backoffX]: "Decoder X",
  [nodeIds.geo]: "XOR node",
  "Keys 1": "Key store 1",
  "Keys 2": "Key store 2",
  "Keys 3": "Key store 3",
};
export const nameOf = (node: NodeId): string => displayNames[node] ?? node;

/** The result of the most recent read. */
export interface ReadResult {
  readonly blob: string;
  /** The decrypted BLOB, or null if the read failed for the reason in `why`. */
  readonly text: string | null;
  readonly why: "" | "no key" | "too few blocks" | "no answer";
  /** The number of blocks and bytes read to serve it. */
  readonly blocks: number;
  readonly bytes: number;
}

export interface PendingRead {
  readonly blob: string;
  /** The node being queried. `around` is set once the router has fallen back on the XOR. */
  readonly at: NodeId;
  readonly around: boolean;
  readonly sealed: string | null;
  readonly key: string | null;
  /** The number of key replicas that have not replied yet. */
  readonly silent: number;
  readonly blocks: number;
  readonly bytes: number;
  /** Whether the read began after the BLOB was deleted. */
  readonly late: boolean;
}

export interface Router {
  readonly role: "router";
  readonly memory: PendingRead | null;
  readonly disk: {
    /** The node that currently serves the volume. */
    readonly home: NodeId;
    readonly nth: number;
    /** The pending deletion, with the key replicas that have not yet confirmed it. */
    readonly deleting: { readonly blob: string; readonly left: readonly NodeId[] } | null;
    readonly deleted: readonly string[];
    readonly last: ReadResult | null;
  };
  /** A history variable: the BLOBs that the user has asked to delete, and one of them that was read afterwards. */
  readonly deletions: { readonly requested: readonly string[]; readonly read: string | null };
}

/** Haystack's handling of one volume: append until full, lock, then migrate. */
export interface Haystack {
  readonly role: "haystack";
  readonly memory: null;
  /** The number of BLOBs that still fit, and of cells that have yet to acknowledge the migration. */
  readonly disk: { readonly coming: number; readonly awaited: number };
}

/** A cell's name node and storage nodes. */
export interface Cell {
  readonly role: "cell";
  /** Whether the cell is running. */
  readonly memory: boolean;
  readonly disk: {
    /** Each volume's blocks; null where the disk has failed. */
    readonly volumes: Readonly<Partial<Record<Volume, readonly (string | null)[]>>>;
    /** Failed hosts (numbered by block) and racks, with the blocks that they make unavailable. */
    readonly away: readonly {
      readonly what: "host" | "rack";
      readonly place: number;
      readonly blocks: readonly number[];
    }[];
    /** Counts the rewrites of the XOR stripe, to detect stale rebuilds. Tracked only if blocks are rebuilt. */
    readonly generation?: number;
  };
}

interface Task {
  readonly nth: number;
  readonly client: NodeId;
  /** The range read from each block, and the range that the client requested. */
  readonly range: ByteRange;
  readonly wanted: ByteRange;
}

/** The reconstruction of a range of one block from the rest of its stripe. */
export interface StripeDecode extends Task {
  readonly volume: Volume;
  readonly got: readonly BlockSlice[];
  readonly lost: readonly number[];
}

/** The reconstruction of a range of one block from its XOR and buddy blocks. */
export interface XorRecovery extends Task {
  readonly xor: string | null;
  readonly buddy: string | null;
  readonly blocks: number;
  readonly moved: number;
}

/** A backoff node or the rebuilder. Like the geo-backoff node, it has no persistent state. */
export interface DecodeWorker {
  readonly role: "worker";
  readonly memory: StripeDecode | null;
  readonly disk: null;
  /** A history variable: the most bytes of a block that it has requested in order to recover one BLOB, if too many. */
  readonly excess: number;
}
export interface GeoBackoffNode {
  readonly role: "geo";
  readonly memory: XorRecovery | null;
  readonly disk: null;
}

/** One replica of the key store. */
export interface KeyStore {
  readonly role: "keys";
  readonly memory: null;
  readonly disk: { readonly keys: Readonly<Record<string, string>>; readonly lost: boolean };
  /** A history variable: the BLOBs whose keys were here when the replica was lost. */
  readonly wiped: readonly string[];
}

export type F4Node = Router | Haystack | Cell | DecodeWorker | GeoBackoffNode | KeyStore;

/** `nth` identifies the read or rebuild that a message belongs to, so that stale replies can be ignored. */
export type Message =
  | { readonly type: "Locate" | "Key"; readonly nth: number; readonly blob: string }
  | { readonly type: "At"; readonly nth: number; readonly range: ByteRange }
  | { readonly type: "Read"; readonly nth: number; readonly volume: Volume; readonly range: ByteRange }
  | {
      readonly type: "Bytes";
      readonly nth: number;
      readonly volume: Volume;
      readonly block: number;
      readonly bytes: string | null;
    }
  | { readonly type: "Decode"; readonly nth: number; readonly volume: Volume; readonly range: ByteRange }
  | {
      readonly type: "Decoded";
      readonly nth: number;
      readonly volume: Volume;
      readonly block: number;
      readonly bytes: string | null;
      readonly blocks: number;
      readonly moved: number;
    }
  | { readonly type: "KeyIs"; readonly nth: number; readonly key: string | null }
  | { readonly type: "Destroy" | "Destroyed"; readonly blob: string }
  | { readonly type: "Write" | "Moved" | "Kept" }
  | { readonly type: "Volume" | "Mirror"; readonly blocks: readonly string[] };

export type MessageOf<T extends Message["type"]> = Message & { readonly type: T };

export type FailureDomain = "disk" | "host" | "rack";
/**
 * User actions: read, delete or upload ("write") a BLOB; fail a disk, host or rack; bring failed hosts and racks back
 * ("return"); or wipe a key replica ("lose").
 */
export type Request =
  | { readonly type: "read" | "delete"; readonly blob: string }
  | { readonly type: "write" | "return" | "lose" }
  | { readonly type: "repair"; readonly block: number }
  | { readonly type: "fail"; readonly what: FailureDomain; readonly block: number };

export interface F4Types {
  readonly state: F4Node;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: Settings;
  readonly projection: NodeView;
  readonly nodeSetting: "copies";
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = KitContext<F4Types>;

/** The parts of a node's state that the invariants depend on. */
export type NodeView =
  | {
      readonly role: "cell";
      readonly self: NodeId;
      readonly failures: number;
      readonly there: Readonly<Partial<Record<Volume, readonly number[]>>>;
      /** The blocks of the XOR stripe, if this cell stores it. */
      readonly xor: readonly (string | null)[];
    }
  | {
      readonly role: "router";
      readonly deletions: Router["deletions"];
      readonly right: boolean;
      readonly around: boolean;
      readonly isMigrated: boolean;
    }
  | { readonly role: "keys"; readonly wiped: readonly string[]; readonly has: readonly string[] }
  | { readonly role: "worker"; readonly self: NodeId; readonly excess: number }
  | { readonly role: "other" };

export function routerIn({ stateOf }: World<F4Types>): Router | undefined {
  const state = stateOf(nodeIds.router);
  return state.role === "router" ? state : undefined;
}

export const volumesOf = ({ disk }: Cell): readonly Volume[] => Object.keys(disk.volumes) as readonly Volume[];

/** Returns a block's bytes, or null if its disk, host or rack has failed. */
export const blockBytes = ({ disk: { volumes, away } }: Cell, volume: Volume, block: number): string | null =>
  away.some(({ blocks }) => blocks.includes(block)) ? null : (volumes[volume]?.[block] ?? null);

/** Returns the readable blocks of a volume. */
export const readableBlocks = (cell: Cell, volume: Volume): readonly number[] =>
  [...(cell.disk.volumes[volume]?.keys() ?? [])].filter((block) => blockBytes(cell, volume, block) !== null);

/** Counts the disks, hosts and racks that are currently failed. */
export const failureCount = ({ disk: { volumes, away } }: Cell): number =>
  away.length + Math.max(0, ...Object.values(volumes).map((blocks) => blocks.filter((bytes) => bytes === null).length));
