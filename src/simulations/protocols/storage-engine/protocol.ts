// The read and write paths, recovery, and the engine's background work.
import type { Handlers } from "../lab-kit";
import {
  type Config,
  type Entries,
  type File,
  filterPositions,
  findKey,
  frameOf,
  hasWrite,
  isTombstone,
  KEYS_PER_PAGE,
  leafFor,
  leavesOf,
  type Lookup,
  merge,
  POOL_FRAMES,
  RECORDS_PER_CHECKPOINT,
  type Request,
  type State,
  type StorageTypes,
  type Task,
  tasks,
  workloadOf,
} from "./state";
import { tabletRequests, tabletTasks } from "./tablet-requests";

const newFile = (entries: Entries, older: readonly File[]): File => ({
  id: (older[0]?.id ?? 0) + 1,
  entries,
  hashed: 0,
  bits: [],
});

/** Returns the contents of the data file or the checkpoint. An LSM tree's files stay on disk. */
const loadedData = (files: readonly File[], run: Config): Entries =>
  workloadOf(run).memtable ? [] : (files[0]?.entries ?? []);

function initialState(run: Config): State {
  const { data, pages = [] } = workloadOf(run);
  const files = data ? [newFile(data, [])] : [];
  return {
    memory: loadedData(files, run),
    unlogged: [],
    pool: [],
    log: [],
    files,
    pages: pages.map((entries, nth) => ({ low: (nth > 0 && entries[0]?.key) || "", entries })),
    status: "up",
    sent: 0,
    acknowledged: [],
  };
}

/**
 * Applies changes to a key's page in the pool or, without pages, to memory. A miss in a full pool evicts the least
 * recently used page, and writes it back.
 */
function access(state: State, key: string, changes: Entries): State {
  const page = leafFor(state, key);
  if (!page) return { ...state, memory: merge(state.memory, changes) };
  const cached = frameOf(state, page);
  const victim = cached || state.pool.length < POOL_FRAMES ? undefined : state.pool[0];
  const replaced = cached ?? victim;
  const frame = { low: page.low, entries: merge(page.entries, changes), slot: replaced?.slot ?? state.pool.length };
  return {
    ...state,
    pages: state.pages.map((each) => (each.low === victim?.low ? { ...each, entries: victim.entries } : each)),
    pool: [...state.pool.filter((each) => each !== replaced), frame],
  };
}

/** A Bloom filter rules a key out if any of the key's bits is clear. */
export const mayHold = ({ entries, hashed, bits }: File, key: string): boolean =>
  hashed < entries.length || filterPositions(key).every((bit) => bits.includes(bit));

/** Looks in the key's leaf or in memory, and then in each file that may hold the key, newest first. */
export function lookUp(state: State, key: string): Lookup {
  const found = findKey(leafFor(state, key)?.entries ?? state.memory, key);
  if (found) return { found, opened: [] };
  const candidates = state.files.filter((file) => mayHold(file, key));
  const hit = candidates.findIndex(({ entries }) => findKey(entries, key));
  const opened = hit < 0 ? candidates : candidates.slice(0, hit + 1);
  return { found: findKey(opened.at(-1)?.entries ?? [], key), opened };
}

const applyAll = (state: State, changes: Entries): State =>
  changes.reduce((now, change) => access(now, change.key, [change]), state);

const acknowledge = (state: State, writes: Entries): State => ({
  ...state,
  acknowledged: [...state.acknowledged, ...writes.filter((write) => !hasWrite(state.acknowledged, write))],
});

const flushLog = (state: State): State =>
  acknowledge({ ...state, log: [...state.log, ...state.unlogged], unlogged: [] }, state.unlogged);

function hashNextKey(state: State): State | false {
  const [file] = state.files;
  const next = file?.entries[file.hashed];
  if (!file || !next) return false;
  const bits = [...new Set([...file.bits, ...filterPositions(next.key)])];
  return { ...state, files: [{ ...file, bits, hashed: file.hashed + 1 }] };
}

/** Splits a leaf that has overflowed, and writes both halves to disk. */
function splitLeaf(state: State): State | false {
  const full = leavesOf(state).find(({ entries }) => entries.length > KEYS_PER_PAGE);
  if (!full) return false;
  const middle = Math.floor(full.entries.length / 2);
  const left = { low: full.low, entries: full.entries.slice(0, middle) };
  const right = { low: full.entries[middle]?.key ?? "", entries: full.entries.slice(middle) };
  return {
    ...state,
    pool: state.pool.map((frame) => (frame.low === full.low ? { ...frame, ...left } : frame)),
    pages: state.pages.flatMap((page) => (page.low === full.low ? [left, right] : page)),
  };
}

/** Returns the state after a task, or false if the task is not due. */
function perform(task: Task, state: State, run: Config): State | false {
  const { memory, log, files } = state;
  const { design } = run.settings;
  switch (task) {
    case "restart":
      return state.status === "down" && { ...state, memory: loadedData(files, run), status: "recovering" };
    case "replay":
      return state.status === "recovering" && { ...applyAll(state, log), status: "up" };
    case "log":
      return state.unlogged.length > 0 && flushLog(state);
    case "trim": {
      const isCovered = log.slice(-1).some((last) => hasWrite(files[0]?.entries ?? [], last));
      return design === "checkpoint" && isCovered && { ...state, log: [] };
    }
    case "checkpoint": {
      const isDue = design === "checkpoint" && log.length >= RECORDS_PER_CHECKPOINT;
      return isDue && { ...state, files: [newFile(memory, files)] };
    }
    case "compact":
      return files.length > 1 && { ...state, files: [newFile(merge(...files.map(({ entries }) => entries)), files)] };
    case "flush": {
      const isFull = memory.length >= (workloadOf(run).memtable ?? Infinity);
      return isFull && { ...state, files: [newFile(memory, files), ...files], memory: [], log: [] };
    }
    case "hash":
      return design === "bloom" && hashNextKey(state);
    case "split":
      return splitLeaf(state);
  }
}

export const dueTasks = (state: State, run: Config): readonly Task[] =>
  run.settings.design === "tablet" ? tabletTasks(state, run) : tasks.filter((task) => perform(task, state, run));

/** Flushing the log is a step of its own only in the design that is about it. */
const showsLogFlush = ({ settings }: Config): boolean => settings.design === "log";

function write(state: State, batch: Entries, run: Config): State {
  const next = { ...applyAll(state, batch), unlogged: [...state.unlogged, ...batch], sent: state.sent + 1 };
  // [flush] A write is acknowledged only when the log has been flushed to disk, now or in a later step. Without the
  // rule, it is acknowledged at once, from memory.
  if (!run.rules.flush) return acknowledge(next, batch);
  return showsLogFlush(run) ? next : flushLog(next);
}

/** Lists the most urgent task first, then Ann's requests, and then the crash. */
export function requestsOf(state: State, run: Config): readonly Request[] {
  const { writes, reads } = workloadOf(run);
  if (run.settings.design === "tablet") return tabletRequests(state, run, writes.slice(state.sent, state.sent + 1));
  const due = dueTasks(state, run);
  const isServing = due.every((task) => task === "compact" || (task === "log" && showsLogFlush(run)));
  const fromAnn = [
    ...writes.slice(state.sent, state.sent + 1).map((batch): Request => ({ type: "write", batch })),
    ...reads.map((key): Request => ({ type: "read", key })),
  ];
  return [
    ...due.slice(0, 1).map((type) => ({ type })),
    ...(isServing ? fromAnn : []),
    ...(state.status !== "down" && writes.length > 0 ? [{ type: "crash" } as const] : []),
  ];
}

// A Bigtable tablet: the log comes first, a delete is a tombstone, and any server can recover.

/** Writes an SSTable, together with its Bloom filter if the tablet has them. */
function sstable(entries: Entries, { files }: State, { settings }: Config): File {
  const bits = settings.filters ? [...new Set(entries.flatMap(({ key }) => filterPositions(key)))] : [];
  return { id: (files[0]?.id ?? 0) + 1, entries, hashed: settings.filters ? entries.length : 0, bits };
}

/** Rewrites the memtable and the newest `count` SSTables as one. With none of them, this is a minor compaction. */
function compact(state: State, count: number, run: Config): State {
  const others = state.files.slice(count);
  const merged = merge(state.memory, ...state.files.slice(0, count).map(({ entries }) => entries));
  // Only a major compaction, which takes every file, drops a tombstone. Without the rule, every compaction does.
  const keepsTombstones = run.rules.tombstones && others.length > 0;
  const entries = keepsTombstones ? merged : merged.filter((entry) => !isTombstone(entry));
  return { ...state, memory: [], log: [], files: [sstable(entries, state, run), ...others] };
}

/** Appends the waiting writes to the commit log, and only then inserts them into the memtable and replies. */
const commit = (state: State): State => ({
  ...state,
  log: [...state.log, ...state.unlogged],
  memory: merge(state.memory, state.unlogged),
  acknowledged: [...state.acknowledged, ...state.unlogged.filter((write) => !hasWrite(state.acknowledged, write))],
  unlogged: [],
});

function writeToTablet(state: State, batch: Entries, { rules, settings }: Config): State {
  const next = { ...state, unlogged: [...state.unlogged, ...batch], sent: state.sent + 1 };
  if (rules.flush) return settings.groupCommit ? next : commit(next);
  return { ...next, memory: merge(state.memory, batch), acknowledged: [...state.acknowledged, ...batch] };
}

function handleInTablet(state: State, request: Request, run: Config): State {
  switch (request.type) {
    case "write":
      return writeToTablet(state, request.batch, run);
    case "log":
      return commit(state);
    case "flush":
      return compact(state, 0, run);
    case "compact":
      return compact(state, run.settings.merged, run);
    case "crash":
      return { ...state, memory: [], unlogged: [], status: "down" };
    case "restart":
      return { ...state, status: "recovering", server: state.server === "B" ? "A" : "B" };
    case "replay":
      return { ...state, memory: merge(state.log), status: "up" };
    default:
      return state;
  }
}

function handle(state: State, request: Request, run: Config): State {
  if (run.settings.design === "tablet") return handleInTablet(state, request, run);
  if (request.type === "read") return access(state, request.key, []);
  if (request.type === "write") return write(state, request.batch, run);
  if (request.type === "crash") return { ...state, memory: [], unlogged: [], pool: [], status: "down" };
  return perform(request.type, state, run) || state;
}

export const handlers: Handlers<StorageTypes> = {
  init: (_, run) => initialState(run),
  requests: (state, _, run) => requestsOf(state, run),
  onRequest: handle,
  onMessage: {},
};
