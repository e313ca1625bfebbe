// What may happen next in a Bigtable tablet: its background tasks, and Ann's requests.
import {
  type Config,
  crawledPages,
  type Entries,
  merge,
  type Request,
  type State,
  TABLET_FILES_MAX,
  type Task,
  TOMBSTONE,
  watchedPage,
  workloadOf,
} from "./state";

const isMemtableFull = ({ memory }: State, run: Config): boolean =>
  memory.length >= (workloadOf(run).memtable ?? Infinity);

/** Lists the tasks that are possible, the most urgent first. */
export function tabletTasks(state: State, run: Config): readonly Task[] {
  const { status, unlogged, memory, files } = state;
  if (status !== "up") return [status === "down" ? "restart" : "replay"];
  if (unlogged.length > 0) return ["log"];
  const taken = Math.min(run.settings.merged, files.length);
  const mayFlush = isMemtableFull(state, run) && files.length < TABLET_FILES_MAX;
  const mayCompact = files.length > 1 && (memory.length > 0 || taken > 1) && files.length - taken < TABLET_FILES_MAX;
  return [...(mayFlush ? ["flush" as const] : []), ...(mayCompact ? ["compact" as const] : [])];
}

/** `writes` are the batches that the crawler may send next. */
export function tabletRequests(state: State, run: Config, writes: readonly Entries[]): readonly Request[] {
  const tasks = tabletTasks(state, run).map((type) => ({ type }));
  if (state.status !== "up") return tasks;
  const hasRoom = merge(state.memory, state.unlogged).length < (workloadOf(run).memtable ?? Infinity);
  const absent = run.settings.filters ? workloadOf(run).reads : [];
  return [
    ...tasks,
    ...(hasRoom ? writes.map((batch): Request => ({ type: "write", batch })) : []),
    ...[watchedPage, ...absent].map((key): Request => ({ type: "read", key })),
    { type: "crash" },
  ];
}

/** Returns the writes that free play offers: a new crawl of each page, and the deletion of one. */
export function freeWrites({ sent }: State): readonly Entries[] {
  const entry = (key: string, value: string): Entries => [{ key, value, seq: sent + 1 }];
  return [...crawledPages.map((key) => entry(key, `${(sent + 5) % 24}:00`)), entry(watchedPage, TOMBSTONE)];
}
