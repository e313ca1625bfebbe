// A caption for each step, in terms of the design that is being shown.
import { type ActionText, joinList, type Narration, type Step, type World } from "../lab-kit";
import { lostWrites } from "./properties";
import { lookUp } from "./protocol";
import {
  type Config,
  engine,
  type Entries,
  formatEntry,
  frameOf,
  isDirty,
  KEYS_PER_PAGE,
  leafFor,
  type Lookup,
  type Page,
  type Request,
  type State,
  type StorageTypes,
  type Task,
  workloadOf,
} from "./state";
import { pageRequestText, tabletCaption } from "./tablet-narration";

export const formatEntries = (entries: Entries): string => joinList(entries.map(formatEntry));

function describePoolAccess({ did, state, key, page, isMiss, victim, isWrittenBack }: Activity): string {
  const wanted = `page ${page && pageNumber(state, page)}`;
  if (!isMiss)
    return did === "read"
      ? `Ann needs ${wanted} again. It is still in the pool, so the disk is not touched.`
      : `Ann updates ${key}, which makes ${wanted} dirty: it now differs from the copy on disk.`;
  const need = did === "read" ? `Ann needs ${wanted}.` : `Ann updates ${wanted}.`;
  if (!victim) return `${need} It is not in memory, so the pool loads it from disk.`;
  return isWrittenBack
    ? `${need} This time page ${pageNumber(state, victim)} must go, and because it is dirty, it is written back first.`
    : `${need} The pool is full, so it evicts page ${pageNumber(state, victim)}, which was used least recently.`;
}

function describeWrite(activity: Activity, { settings, rules }: Config): string {
  const { before, state, batch, key, page } = activity;
  const sets = `Ann sets ${formatEntries(batch)}.`;
  const hasFile = state.files.length > 0;
  switch (settings.design) {
    case "checkpoint": {
      const changes = `Ann makes ${batch.length}${before.sent > 0 ? " more" : ""} changes.`;
      if (hasFile) return `${changes} Only these are newer than the checkpoint.`;
      return before.log.length > 0
        ? `${changes} Recovery would now replay all ${before.log.length + batch.length}.`
        : `${changes} Each is recorded in a log, to be replayed after a crash.`;
    }
    case "lsm":
      if (batch.some((entry) => lookUp(before, entry.key).found))
        return `${sets} The older values stay on disk, but are now hidden.`;
      return `${sets} ${hasFile ? "It waits in the memtable." : "Writes go into the memtable, a sorted buffer in memory."}`;
    case "amplification":
      return `Ann writes ${batch.length} records. To survive a crash, they first go into a log on disk.`;
    case "b-tree":
      return (page?.entries.length ?? 0) > KEYS_PER_PAGE
        ? `Ann inserts ${key}. A page holds only ${KEYS_PER_PAGE} keys, so this one overflows.`
        : `Ann inserts ${key}. Its page has room, and is updated in place.`;
    case "pool":
      return describePoolAccess(activity);
    case "log":
    case "bloom":
    case "tablet":
      return `${sets} The engine updates memory${rules.flush ? ", but does not reply yet" : " and replies “saved” at once"}.`;
  }
}

function describeRead(activity: Activity, run: Config): string {
  const { state, key, found, opened } = activity;
  const { design } = run.settings;
  if (design === "pool") return describePoolAccess(activity);
  if (design === "b-tree")
    return state.pages.length > (workloadOf(run).pages?.length ?? 0)
      ? `The tree has grown wider but no deeper, so finding ${key} still reads two pages.`
      : `Keys are kept sorted, in pages. To find ${key}, the engine follows the root's pointer for that range.`;
  if (design === "bloom") {
    const question = `Is “${key}” in the file?`;
    if (opened.length === 0) return `${question} It hashes to a bit that is 0, so it cannot be.`;
    return found
      ? `${question} Both of its bits are 1, so it may be. Reading the file confirms it.`
      : `${question} Other keys happen to have set both of its bits, so the file is read in vain.`;
  }
  if (!found) return `A read of ${key} finds it neither in the memtable nor in any file.`;
  if (opened.length === 0) return `A read finds ${key} in the memtable, and does not touch the disk.`;
  return opened.length > 1
    ? `A read of ${key} tries the memtable, then each file from newest to oldest.`
    : `A read of ${key} has to check only one file.`;
}

function describeReplay({ state, written }: Activity, { settings }: Config): string {
  const lost = lostWrites(state);
  if (lost.length > 0) return `The engine replays the log, which lacks ${formatEntries(lost)}.`;
  if (state.log.length === 0) return "The log is empty, so there is nothing to replay.";
  return settings.design === "checkpoint"
    ? `The engine catches up by replaying ${state.log.length} of the ${written.length} changes.`
    : "The engine replays the log, which restores every write that it had acknowledged.";
}

function describeRestart({ state }: Activity, { settings }: Config): string {
  if (state.memory.length === 0) return "The engine restarts, with nothing in memory.";
  if (settings.design === "checkpoint") return "On restart, the engine loads the checkpoint.";
  return `On restart, the engine loads the data file${state.log.length > 0 ? ", which is stale" : ""}.`;
}

export function caption(activity: Activity, run: Config): string | undefined {
  const { did, before, state } = activity;
  const [file] = state.files;
  const isLsm = run.settings.design === "lsm";
  switch (did) {
    case undefined:
      return undefined;
    case "write":
      return describeWrite(activity, run);
    case "read":
      return describeRead(activity, run);
    case "log":
      return before.log.length > 0
        ? `The log gains ${formatEntries(before.unlogged)} at its end. The data on disk can be updated later.`
        : `The engine appends the change to a log and flushes it to disk${run.rules.flush ? " before it replies" : ""}.`;
    case "crash":
      return `A power cut wipes the memory${before.unlogged.length > 0 ? ` before ${formatEntries(before.unlogged)} can be logged` : ""}.`;
    case "restart":
      return describeRestart(activity, run);
    case "replay":
      return describeReplay(activity, run);
    case "checkpoint":
      return "To shorten recovery, the engine takes a checkpoint: it saves the current state to disk.";
    case "trim":
      return `The checkpoint already reflects these ${before.log.length} records, so they can be discarded.`;
    case "flush":
      return isLsm
        ? `The memtable is full, so it is flushed as File ${file?.id}, which will never be modified.`
        : "When memory fills up, it is flushed: the same records are written again, as a sorted file.";
    case "compact":
      return isLsm
        ? "Compaction merges the files into one, and drops the outdated values."
        : `Compaction merges the files to keep reads fast, which rewrites all ${file?.entries.length} records.`;
    case "hash":
      return file?.hashed === 1
        ? "Each key in the file hashes to two bits of the filter, and sets them to 1."
        : `The next key, “${file?.entries[file.hashed - 1]?.key}”, sets its two bits.`;
    case "split":
      return "The page splits in two, and the root gains a separator key and a pointer to the new half.";
  }
}

const actions: Readonly<Record<Task | "crash", ActionText>> = {
  crash: { command: "Cut the power", event: "A power cut wipes the memory." },
  restart: { command: "Restart the engine", event: "The engine restarts." },
  replay: { command: "Replay the log", event: "The engine replays the log." },
  log: { command: "Flush the log", event: "The engine flushes the log." },
  trim: { command: "Discard the old records", event: "The engine discards the old log records." },
  checkpoint: { command: "Take a checkpoint", event: "The engine takes a checkpoint." },
  compact: { command: "Compact the files", event: "The engine compacts its files." },
  flush: { command: "Flush the memtable", event: "The engine flushes the memtable." },
  hash: { command: "Add the next key to the filter", event: "The engine adds a key to the filter." },
  split: { command: "Split the page", event: "The engine splits a page." },
};

function requestText(request: Request): ActionText {
  if (request.type === "read") return { command: `Read ${request.key}`, event: `Ann reads ${request.key}.` };
  if (request.type !== "write") return actions[request.type];
  const batch = formatEntries(request.batch);
  return { command: `Write ${batch}`, event: `Ann writes ${batch}.` };
}

export const narration: Narration<StorageTypes> = {
  request: (request) => pageRequestText(request) ?? requestText(request),
  summary: (step, run) => {
    const sentence = run.settings.design === "tablet" ? tabletCaption(step) : caption(activityOf(step, step, run), run);
    return sentence === undefined ? undefined : { sentence };
  },
};

// What one step did, for the captions and the pictures.

export interface Activity extends Lookup {
  readonly did: Request["type"] | undefined;
  readonly before: State;
  readonly state: State;
  readonly isDown: boolean;
  /** The key that was read, or the first that was written. Empty in other steps. */
  readonly key: string;
  /** The writes of this step. */
  readonly batch: Entries;
  /** All of Ann's writes so far. */
  readonly written: Entries;
  /** The key's page. */
  readonly page: Page | undefined;
  /** True if that page had to be loaded into the pool. */
  readonly isMiss: boolean;
  /** The page that was evicted to make room. */
  readonly victim: Page | undefined;
  readonly isWrittenBack: boolean;
}

/** `step` is the one that led to `world`, and is undefined at the start. */
export function activityOf(step: Step<StorageTypes> | undefined, world: World<StorageTypes>, run: Config): Activity {
  const before = (step?.previous ?? world).stateOf(engine);
  const state = world.stateOf(engine);
  const request = step?.request;
  const batch = request?.type === "write" ? request.batch : [];
  const key = request?.type === "read" ? request.key : (batch[0]?.key ?? "");
  const page = key ? leafFor(state, key) : undefined;
  const victim = page && before.pool.find((frame) => !frameOf(state, frame));
  return {
    ...lookUp(state, key),
    did: request?.type,
    before,
    state,
    isDown: state.status === "down",
    key,
    batch,
    written: workloadOf(run).writes.slice(0, state.sent).flat(),
    page,
    isMiss: page !== undefined && !frameOf(before, page),
    victim,
    isWrittenBack: victim !== undefined && isDirty(before, victim),
  };
}

/** Describes each of these steps that used a page. */
export const pageAccessesIn = (steps: readonly Step<StorageTypes>[], run: Config): readonly Activity[] =>
  steps.map((step) => activityOf(step, step, run)).filter(({ page }) => page);

/** Numbers the pages from 1. */
export const pageNumber = ({ pages }: State, { low }: Page): number => pages.findIndex((page) => page.low === low) + 1;
