// What each step does to a tablet, and each run's outcome.
import { type ActionText, formatCount, type HandleOutcome, type Observation, type Step, type Trace } from "../lab-kit";
import { lostWrites } from "./properties";
import { lookUp, mayHold } from "./protocol";
import {
  engine,
  type Entry,
  type File,
  findKey,
  hasWrite,
  isTombstone,
  type Request,
  type State,
  type StorageTypes,
} from "./state";

export const serverOf = ({ server }: State): string => `Server ${server ?? "A"}`;

/** Returns the word by which the story calls a page: "bee" for com.bee.www, and "shop" for com.bee.shop. */
export function nicknameOf(key: string): string {
  const [, site = "", host = ""] = key.split(".");
  return host === "www" ? site : host;
}

export const describeEntry = (entry: Entry): string =>
  `the ${nicknameOf(entry.key)}'s ${isTombstone(entry) ? "tombstone" : `${entry.value} page`}`;

export interface Read {
  readonly key: string;
  /** Undefined if the row has no page, or a tombstone hides it. */
  readonly page: Entry | undefined;
  /** A read merges every SSTable that its Bloom filter does not rule out. */
  readonly opened: readonly File[];
}

export function readOf(state: State, key: string): Read {
  const { found } = lookUp(state, key);
  const page = found && !isTombstone(found) ? found : undefined;
  return { key, page, opened: state.files.filter((file) => mayHold(file, key)) };
}

/** Names what a compaction has taken besides the memtable. Empty for a minor compaction. */
export function mergedFiles(before: State, after: State): string {
  const taken = before.files.filter(({ id }) => !after.files.some((file) => file.id === id));
  if (taken.length > 1) return taken.length === before.files.length ? "every file" : `${taken.length} files`;
  return taken.map(({ id }) => `SSTable ${id}`).join("");
}

function describeRead(state: State, key: string): string {
  const { page, opened } = readOf(state, key);
  const isAbsent = !lookUp(state, key).found;
  if (opened.length === 0 && state.files.length > 0 && isAbsent)
    return `Every filter has a 0 where ${key} needs a 1, so no file is read.`;
  if (isAbsent && opened.some(({ hashed }) => hashed > 0))
    return `Other keys have set the bits of ${key}, so SSTable ${opened[0]?.id} is read in vain.`;
  const result = page ? `the ${page.value} page` : "no page";
  return `Ann's read of ${key} merges the memtable with ${formatCount(opened.length, "file")}, and gets ${result}.`;
}

function describeWrite(state: State, entry: Entry): string {
  const server = serverOf(state);
  const what = describeEntry(entry);
  if (hasWrite(state.log, entry)) return `${server} appends ${what} to the log, and then inserts it into the memtable.`;
  return hasWrite(state.acknowledged, entry)
    ? `${server} puts ${what} in the memtable, and replies “saved” at once.`
    : `${server} receives ${what}, which waits to be logged. It does not reply yet.`;
}

function describeCompaction(before: State, state: State): string {
  const [file] = state.files;
  const files = mergedFiles(before, state);
  const start = `${serverOf(state)} ${files ? `merges the memtable and ${files} into` : "writes the memtable out as"} SSTable ${file?.id}`;
  if (file?.entries.some(isTombstone)) return `${start}. Of the deleted page, it keeps only the tombstone.`;
  return before.memory.some(isTombstone) ? `${start}, and drops the tombstone.` : `${start}, which will never change.`;
}

export function tabletCaption({ request, previous, stateOf }: Step<StorageTypes>): string | undefined {
  const before = previous.stateOf(engine);
  const state = stateOf(engine);
  const server = serverOf(state);
  switch (request?.type) {
    case "write":
      return request.batch[0] && describeWrite(state, request.batch[0]);
    case "read":
      return describeRead(state, request.key);
    case "log":
      return `${server} appends ${before.unlogged.map(describeEntry).join(" and ")} to the log.`;
    case "flush":
    case "compact":
      return describeCompaction(before, state);
    case "crash":
      return `${server} crashes, and its memtable is gone. The log and the SSTables are still in GFS.`;
    case "restart":
      return `The master gives the tablet to ${state.server}, which opens its files where they are.`;
    case "replay":
      return `${server} replays the log, which puts ${formatCount(state.memory.length, "row")} back in the memtable.`;
    default:
      return undefined;
  }
}

/** Returns the words for a request about a page, or undefined for any other. */
export function pageRequestText(request: Request): ActionText | undefined {
  const [entry] = request.type === "write" ? request.batch : [];
  if (!entry?.key.includes(".")) return undefined;
  return isTombstone(entry)
    ? { command: `Delete ${nicknameOf(entry.key)}`, event: `Ann deletes ${entry.key}.` }
    : { command: `Crawl ${nicknameOf(entry.key)}`, event: `Ann crawls ${entry.key}.` };
}

export function describeLoss(lost: Entry): string {
  return isTombstone(lost)
    ? `Ann was told that ${lost.key} is deleted, but nothing hides its older page any more.`
    : `Ann was told that ${describeEntry(lost)} is saved, but it was only in memory.`;
}

/** Returns what Ann was told about a lost write, or else about her latest, beside what a read of that page gets. */
export function tabletObservations(state: State): readonly Observation[] {
  const lost = lostWrites(state).at(-1);
  const entry = lost ?? state.acknowledged.at(-1);
  if (!entry) return [];
  const { page } = readOf(state, entry.key);
  const promise = isTombstone(entry) ? `${entry.key} is deleted` : `${describeEntry(entry)} is saved`;
  return [
    { who: "Ann", face: "long hair", text: `is told: ${promise}` },
    {
      who: serverOf(state),
      text: `has ${page ? describeEntry(page) : "no such page"}`,
      isWrong: lost !== undefined,
    },
  ];
}

function crashOutcome({ steps, stateOf }: Trace<StorageTypes>): HandleOutcome {
  const state = stateOf(engine);
  const [unlogged] = steps.find(({ request }) => request?.type === "crash")?.previous.stateOf(engine).unlogged ?? [];
  if (!unlogged)
    return { name: "all saved", sentence: "Every write that server A received is in GFS, so B has them all." };
  const sentence = `Server A had not logged ${describeEntry(unlogged)}, so B lacks it. But Ann was never told that it is saved.`;
  return hasWrite(state.acknowledged, unlogged)
    ? { name: "promised, lost", sentence: describeLoss(unlogged) }
    : { name: "unanswered", tone: "plain", sentence };
}

/** Names the outcome of a crash if the run has one, and otherwise that of a deletion. */
export function tabletOutcome(run: Trace<StorageTypes>): HandleOutcome | undefined {
  if (run.steps.some(({ request }) => request?.type === "crash")) return crashOutcome(run);
  const state = run.stateOf(engine);
  const lost = lostWrites(state).at(-1);
  if (lost) return { name: "page is back", sentence: describeLoss(lost) };
  const key = state.acknowledged.findLast(isTombstone)?.key;
  if (key === undefined) return undefined;
  const versions = state.files
    .flatMap(({ entries }) => findKey(entries, key) ?? [])
    .filter((each) => !isTombstone(each));
  if (versions.length === 0)
    return { name: "gone", sentence: "The compaction took every file, so both the page and its tombstone could go." };
  return {
    name: "only hidden",
    tone: "plain",
    sentence: `The tombstone still has to hide ${formatCount(versions.length, "older page")}, and a read opens ${formatCount(state.files.length, "file")}.`,
  };
}
