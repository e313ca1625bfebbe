// What the engine keeps in memory and on disk, and the fixed workload that illustrates each idea.
import type { Run } from "../lab-kit";

export const engine = "Engine";

export interface Entry {
  readonly key: string;
  readonly value: string;
  /** Orders the writes from 1. It is 0 for data that was there at the start. */
  readonly seq: number;
}
export type Entries = readonly Entry[];

/** A sorted, immutable file: a data file, a checkpoint, or one of an LSM tree's files. */
export interface File {
  readonly id: number;
  readonly entries: Entries;
  /** The number of keys that have been added to its Bloom filter, which is used only once it has them all. */
  readonly hashed: number;
  /** The filter's bits that are set. */
  readonly bits: readonly number[];
}

/** A B-tree leaf for the keys from `low` on. The root is the list of these bounds. */
export interface Page {
  readonly low: string;
  readonly entries: Entries;
}
/** A page in one of the buffer pool's slots. */
interface Frame extends Page {
  readonly slot: number;
}

export interface State {
  /** In memory: the table, or an LSM tree's memtable. */
  readonly memory: Entries;
  /** In memory: log records that have not been flushed. */
  readonly unlogged: Entries;
  /** In memory, least recently used first. */
  readonly pool: readonly Frame[];
  readonly log: Entries;
  /** On disk, newest first. */
  readonly files: readonly File[];
  /** On disk, in key order. */
  readonly pages: readonly Page[];
  /** "recovering" lasts from a restart until the log has been replayed. */
  readonly status: "up" | "down" | "recovering";
  /** Ann's own record: the number of batches that she has sent. */
  readonly sent: number;
  /** Ann's own record: every write that the engine has acknowledged. */
  readonly acknowledged: Entries;
  /** The server that has a tablet, once that has been reassigned. It begins on A. */
  readonly server?: "A" | "B";
}

/** The engine's background tasks, most urgent first. */
export const tasks = ["restart", "replay", "log", "trim", "checkpoint", "compact", "flush", "hash", "split"] as const;
export type Task = (typeof tasks)[number];

export type Request =
  | { readonly type: "write"; readonly batch: Entries }
  | { readonly type: "read"; readonly key: string }
  | { readonly type: Task | "crash" };

export type Design = "log" | "checkpoint" | "lsm" | "bloom" | "amplification" | "b-tree" | "pool" | "tablet";

export interface StorageTypes {
  state: State;
  message: never;
  request: Request;
  rule: "flush" | "tombstones";
  settings: { design: Design; merged: number; groupCommit: boolean; filters: boolean };
}
export type Config = Run<StorageTypes>;

export const FILTER_BITS = 10;
export const KEYS_PER_PAGE = 3;
export const POOL_FRAMES = 2;
export const RECORDS_PER_CHECKPOINT = 5;
export const TABLET_FILES_MAX = 3;

/** The value of an entry that deletes its key. */
export const TOMBSTONE = "deleted";
export const isTombstone = ({ value }: Entry): boolean => value === TOMBSTONE;

interface Workload {
  /** The initial contents of a data file. */
  readonly data?: Entries;
  /** The initial contents of each page. Selects the B-tree. */
  readonly pages?: readonly Entries[];
  /** The memtable's capacity. Selects the LSM tree. */
  readonly memtable?: number;
  /** Ann's batches of writes, in order. */
  readonly writes: readonly Entries[];
  /** The keys that Ann may read. In a tablet, these are the absent pages that try out its filters. */
  readonly reads: readonly string[];
}

/** Parses a list such as "egg 6, ham 2", in which values are optional. */
const entries = (list: string): Entries =>
  list.split(", ").map((entry) => {
    const [key = "", value = ""] = entry.split(" ");
    return { key, value, seq: 0 };
  });

const batches = (...lists: readonly string[]): readonly Entries[] =>
  lists.map(entries).map((batch, nth, all) => {
    const earlier = all.slice(0, nth).flat().length;
    return batch.map((entry, at) => ({ ...entry, seq: earlier + at + 1 }));
  });

/** The keys that have colours of their own. */
export const groceries = ["egg", "ham", "jam", "oil", "tea"] as const;

/** A tablet's row keys, in order. */
export const crawledPages = ["com.ant.www", "com.bee.shop", "com.bee.www", "org.cat.www"] as const;
/** The one that Ann reads and deletes. */
export const watchedPage = "com.bee.www";

const workloads: Readonly<Record<Design, Workload>> = {
  log: { data: entries("egg 0, ham 0, jam 0"), writes: batches("egg 6", "jam 3", "ham 2"), reads: [] },
  checkpoint: { writes: batches("egg 6, ham 2, jam 3", "egg 5, ham 4", "ham 1, jam 8"), reads: [] },
  lsm: {
    memtable: 3,
    writes: batches("oil 3, egg 6, ham 2", "jam 5, egg 4, oil 7", "tea 9"),
    reads: ["egg", "ham", "tea"],
  },
  bloom: { memtable: 3, data: entries("cherry, date, pear"), writes: [], reads: ["fig", "date", "lime"] },
  amplification: { memtable: 2, writes: batches("egg, tea", "ham, oil", "jam, pie", "bun, nut"), reads: [] },
  "b-tree": {
    pages: ["12, 31", "40, 52, 67", "75, 90"].map(entries),
    writes: batches("25", "58"),
    reads: ["52", "67"],
  },
  pool: {
    pages: ["egg 6", "ham 2", "jam 3", "oil 7", "tea 4"].map(entries),
    writes: batches("ham 9"),
    reads: groceries,
  },
  tablet: {
    memtable: 3,
    writes: batches(
      "org.cat.www 5:00",
      "com.bee.www 6:00",
      "com.ant.www 7:00",
      "com.bee.shop 8:00",
      "com.bee.www 9:00",
      "org.cat.www 9:30",
      "com.ant.www 10:00",
      `com.bee.www ${TOMBSTONE}`,
      "org.cat.www 11:00",
      "com.bee.shop 12:00",
    ),
    reads: ["fr.owl.www", "com.fox.www"],
  },
};

export const workloadOf = ({ settings }: Config): Workload => workloads[settings.design];

export const formatEntry = ({ key, value }: Entry): string => (value ? `${key} = ${value}` : key);
export const findKey = (list: Entries, key: string): Entry | undefined => list.find((entry) => entry.key === key);
export const hasWrite = (list: Entries, { seq }: Entry): boolean => list.some((entry) => entry.seq === seq);

/** Sorts by key, and keeps only each key's newest entry. */
export const merge = (...lists: readonly Entries[]): Entries =>
  lists
    .flat()
    .toSorted((a, b) => (a.key === b.key ? b.seq - a.seq : a.key < b.key ? -1 : 1))
    .filter(({ key }, at, all) => key !== all[at - 1]?.key);

// Queries on pages, files and filters.

/** Returns a key's two positions in a Bloom filter, taken from its 32-bit FNV-1a hash. */
export function filterPositions(key: string): readonly number[] {
  const hash = [...key].reduce((sum, letter) => Math.imul(sum ^ letter.charCodeAt(0), 16777619) >>> 0, 2166136261);
  return [hash % FILTER_BITS, (hash >>> 16) % FILTER_BITS];
}

export const frameOf = ({ pool }: State, { low }: Page): Frame | undefined => pool.find((frame) => frame.low === low);

/** Returns the current version of every leaf, which is the pool's if it has one. */
export const leavesOf = (state: State): readonly Page[] => state.pages.map((page) => frameOf(state, page) ?? page);

export const leafFor = (state: State, key: string): Page | undefined =>
  leavesOf(state).findLast(({ low }) => low <= key);

export function isDirty({ pages }: State, { low, entries }: Page): boolean {
  const stored = pages.find((page) => page.low === low)?.entries ?? [];
  return entries.some((entry) => !hasWrite(stored, entry));
}

export interface Lookup {
  readonly found: Entry | undefined;
  /** The files that had to be read. */
  readonly opened: readonly File[];
}
