// The state and messages of GFS, for the mutations of one chunk or a scan of a whole file.
import type { Context, Face, LeasePeriod, Run, Snapshot, Trace } from "../lab-kit";

/** One slot for each record, which is named by `recordOf`. `null` is padding. */
type Chunk = readonly (string | null)[];
export interface Mutation {
  readonly client: string;
  readonly attempt: number;
}
/** A mutation that the primary has numbered, and sent to a secondary. */
export interface NumberedMutation {
  readonly primary: string;
  readonly serial: number;
  readonly offset: number;
  readonly record: string;
}
/** A client's state for reads. */
export interface Reader {
  /** The number of reads begun, which identifies the latest, and how often that one has been retried. */
  readonly reads: number;
  readonly tries: number;
  readonly waiting: boolean;
  readonly cached: { readonly version: number; readonly replicas: readonly string[] } | null;
  readonly result: { readonly from: string; readonly chunk: Chunk } | null;
}
/** A client's progress through the whole file. */
export interface Scan {
  /** In megabytes. */
  readonly offset: number;
  /** The cached locations of the chunk at that offset, and how many of them have failed to answer. */
  readonly replicas: readonly string[];
  readonly tries: number;
}
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "primaryFirst" | "lastReplica" | "replicasFirst" | "rememberLease";

export interface GfsTypes {
  state: {
    /** The chunk version number: the master's, a replica's, or the one that a client was given. 0 means none. */
    readonly version: number;
    /** The lease holder, as far as the master or a client knows. */
    readonly primary: string | null;
    // The master's fields. `proposed` is the highest version number that it has sent out.
    readonly proposed: number;
    readonly expires: number;
    readonly replicas: readonly string[];
    readonly spares: readonly string[];
    readonly granting: { readonly asked: readonly string[]; readonly answered: readonly string[] } | null;
    readonly waiting: readonly Mutation[];
    // A chunkserver's fields. `open` has the mutations that a primary's secondaries have yet to acknowledge.
    readonly chunk: Chunk;
    readonly serial: number;
    readonly buffer: readonly string[];
    readonly lease: { readonly from: number; readonly until: number; readonly secondaries: readonly string[] } | null;
    readonly open: readonly (Mutation & {
      readonly serial: number;
      readonly offset: number;
      readonly missing: readonly string[];
    })[];
    /** The writes that a secondary holds until an earlier one arrives, in serial number order. Absent if none. */
    readonly held?: readonly NumberedMutation[];
    // A client's fields. `offset` is set once its mutation has succeeded.
    readonly attempt: number;
    readonly offset: number | null;
    /** Absent until the client's first read. */
    readonly reader?: Reader;
    // Present only for the whole file: each chunk's locations at the master, and a chunkserver's chunks.
    readonly table?: readonly (readonly string[])[];
    readonly stores?: readonly number[];
    /** Absent until the client begins to read the whole file. */
    readonly scan?: Scan;
    // History variables: a client's successful mutations, and a chunkserver's latest lease in true time. `expiry` is
    // the reading of its own clock at which that lease ends, or null once it has been revoked.
    readonly succeeded: readonly { readonly record: string; readonly offset: number; readonly attempt: number }[];
    /** A history variable: the last mutation that this chunkserver has ordered as primary, at each offset. */
    readonly ordered: Readonly<Record<number, Mutation & { readonly version: number }>>;
    readonly leased: (LeasePeriod & { readonly expiry: number | null }) | null;
  };
  message:
    | { readonly type: "FindLease" | "Pushed"; readonly attempt: number }
    | {
        readonly type: "Lease";
        readonly attempt: number;
        readonly version: number;
        readonly replicas: readonly string[];
      }
    | ({ readonly type: "Push"; readonly rest: readonly string[] } & Mutation)
    | { readonly type: "Write"; readonly attempt: number; readonly version: number }
    | {
        readonly type: "Apply";
        readonly version: number;
        readonly serial: number;
        readonly offset: number;
        readonly client: string;
        /** Absent for the client's first record. */
        readonly record?: string;
      }
    | { readonly type: "Applied"; readonly version: number; readonly serial: number }
    | { readonly type: "Success"; readonly attempt: number; readonly offset: number }
    | { readonly type: "NewVersion"; readonly version: number; readonly cloneTo: string | null }
    | { readonly type: "Clone"; readonly version: number; readonly chunk: Chunk }
    | { readonly type: "Recorded" | "Report"; readonly version: number }
    | {
        readonly type: "Grant";
        readonly version: number;
        readonly until: number;
        readonly secondaries: readonly string[];
      }
    | { readonly type: "Poll" | "Locate" }
    | { readonly type: "Locations"; readonly version: number; readonly replicas: readonly string[] }
    | { readonly type: "Read"; readonly read: number; readonly version: number }
    | { readonly type: "Data"; readonly read: number; readonly chunk: Chunk }
    | { readonly type: "FindChunk"; readonly index: number }
    | { readonly type: "ChunkAt"; readonly index: number; readonly replicas: readonly string[] }
    | { readonly type: "ReadRange" | "Range"; readonly offset: number };
  /** `from` names one of the cached replicas, to read from it instead of the closest. */
  request: { readonly type: "append" | "write" | "read" | "scan"; readonly from?: string };
  rule: "serialOrder" | "allReplicas" | "staleDetection" | "leaseExpiry" | Proposals;
  settings: {
    mutation: "append" | "write";
    attempts: number;
    reads: number;
    readsChecked: boolean;
    holdsWrites: boolean;
    fastNetwork: boolean;
    wholeFile: boolean;
    readSize: number;
  };
}
/** One node's state. The master, chunkservers and clients share this type, and each uses only some fields. */
export type State = GfsTypes["state"];
export type States = Readonly<Record<string, State>>;
export type Here = Context<GfsTypes>;

/** The lease duration in milliseconds, scaled down from the paper's 60 seconds. */
export const leaseTime = 1000;

// Sizes in megabytes. A scan reads one range with each request.
export const chunkSize = 64;
export const fileSize = 6 * chunkSize;
export const rangeSize = 16;
export const chunkIndexOf = (offset: number): number => Math.floor(offset / chunkSize);
export const chunkTint = (index: number): string => `chunk ${index + 1}`;

export interface ScanTraffic {
  /** The chunks about which the master has been asked, in order. */
  readonly lookups: readonly number[];
  /** The ranges that the client has accepted. */
  readonly ranges: readonly { readonly index: number; readonly from: string }[];
}

export const scanTrafficOf = ({ steps }: Trace<GfsTypes>): ScanTraffic => ({
  lookups: steps.flatMap(({ message }) => (message?.type === "FindChunk" ? message.index : [])),
  ranges: steps.flatMap(({ message, envelope, before }) =>
    message?.type === "Range" && envelope && before[envelope.to]?.scan?.offset === message.offset
      ? { index: chunkIndexOf(message.offset), from: envelope.from }
      : [],
  ),
});

export const hasScanned = ({ stateOf, settings }: Run<GfsTypes> & Snapshot<GfsTypes>): boolean =>
  settings.wholeFile && (stateOf("Bob").scan?.offset ?? 0) >= settings.readSize;

export const isChunkserver = (node: string) => node.startsWith("S");
export const chunkserversOf = ({ nodes }: Run<GfsTypes>) => nodes.filter(isChunkserver);
export const clientsOf = ({ nodes }: Run<GfsTypes>) =>
  nodes.filter((node) => node !== "Master" && !isChunkserver(node));
export const faceOf = (client: string): Face => (client === "Ann" ? "long hair" : "short hair");
export const initialReplicas = (run: Run<GfsTypes>) => chunkserversOf(run).slice(0, 3);
export const addToSet = (set: readonly string[], one: string) => [...new Set([...set, one])].sort();

/** A client numbers the attempts at its first mutation from 1, those at its second from 1001, and so on. */
export const attemptsPerMutation = 1000;
export const triesOf = (attempt: number) => attempt % attemptsPerMutation;
export const isMutating = ({ attempt, offset }: State) => attempt > 0 && offset === null;

/** Identifies the record that an attempt writes: “Ann”, then “Ann 2”. */
export const recordOf = (client: string, attempt: number) =>
  attempt < attemptsPerMutation ? client : `${client} ${Math.ceil(attempt / attemptsPerMutation)}`;
export const writerOf = (record: string) => record.replace(/ .*/, "");
const fruit = ["apples", "pears", "plums", "figs", "limes"];
const staples = ["bread", "rice", "milk", "eggs", "tea"];
/** Returns a record's display text. */
export function recordName(record: string): string {
  const [client, nth = "1"] = record.split(" ");
  const names = client === "Ann" ? fruit : staples;
  return names[Number(nth) - 1] ?? `${names[0]} ${nth}`;
}
export const formatRecords = (chunk: Chunk) =>
  chunk.map((record) => (record ? recordName(record) : "padding")).join(", ");
export const withRecordAt = (chunk: Chunk, offset: number, record: string): Chunk =>
  Array.from({ length: Math.max(chunk.length, offset + 1) }, (_, i) => (i === offset ? record : (chunk[i] ?? null)));

/** The replicas to which the master would send a reader, but which lack this client's latest record at this offset. */
export const replicasMissingRecord = ({ stateOf }: Snapshot<GfsTypes>, client: string, offset: number) =>
  stateOf("Master").replicas.filter(
    (replica) => stateOf(replica).chunk[offset] !== recordOf(client, stateOf(client).attempt),
  );

export const idleReader: Reader = { reads: 0, tries: 0, waiting: false, cached: null, result: null };

export const recordsOf = ({ chunk }: State) => formatRecords(chunk);

/** A client can read while it mutates, so the history lists its reads under a name of their own. */
export const readerName = (client: string): string => `${client}'s reader`;
export const recordsIn = (chunk: Chunk) => chunk.map((record) => record && recordName(record));
