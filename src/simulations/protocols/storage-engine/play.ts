// Free play: the user sends Ann's requests, runs the background tasks and cuts the power.
import {
  formatCount,
  type FreePlay,
  type Move,
  type Outlook,
  type PlayView,
  requestMove,
  type Strategy,
  type WinReport,
} from "../lab-kit";
import { formatEntries, pageAccessesIn, pageNumber } from "./narration";
import { lostWrites } from "./properties";
import { dueTasks, requestsOf } from "./protocol";
import {
  engine,
  findKey,
  isDirty,
  type Request,
  type State,
  type StorageTypes,
  type Task,
  watchedPage,
  workloadOf,
} from "./state";
import { freeWrites, tabletRequests } from "./tablet-requests";
import { readOf } from "./tablet-narration";

const send = (request: Request): Move<Request> => requestMove(engine, request);
const read = (key: string): Move<Request> => send({ type: "read", key });

function describeTask(task: Task, state: State): string {
  switch (task) {
    case "restart":
      return "The power is off, and only the disk has kept its contents.";
    case "replay":
      return `Recovery has ${formatCount(state.log.length, "log record")} to replay.`;
    case "log":
      return `The log on disk still lacks ${formatEntries(state.unlogged)}.`;
    case "trim":
      return "The checkpoint covers the whole log.";
    case "checkpoint":
      return `The log has grown to ${state.log.length} records.`;
    case "compact":
      return `A read may have to check ${state.files.length} files.`;
    case "flush":
      return "The memtable is full.";
    case "hash":
      return "The filter does not cover every key yet.";
    case "split":
      return "A page has overflowed.";
  }
}

function describeRest(state: State): string {
  const dirty = state.pool.find((frame) => isDirty(state, frame));
  if (dirty) return `Page ${pageNumber(state, dirty)} is dirty, but its change is in the log.`;
  const count = state.acknowledged.length;
  return count > 0 ? `The engine has saved ${formatCount(count, "write")}.` : "The engine is ready.";
}

export function situation(view: PlayView<StorageTypes>): Outlook<Request> {
  const state = view.stateOf(engine);
  const [task] = dueTasks(state, view);
  const [next] =
    view.settings.design === "tablet" ? tabletRequests(state, view, freeWrites(state)) : requestsOf(state, view);
  const lost = lostWrites(state);
  const offer = next && send(next);
  if (lost.length > 0)
    return { headline: `The engine acknowledged ${formatEntries(lost)}, which a crash then lost.`, tone: "bad", offer };
  const { length } = workloadOf(view).writes;
  const limit = length > 0 &&
    view.settings.design !== "tablet" &&
    state.sent === length && { detail: "Ann has no writes left in this workload. Start over to make them again." };
  return { headline: task ? describeTask(task, state) : describeRest(state), ...limit, offer };
}

const nextStep: Strategy<StorageTypes> = (view) => situation(view).offer;

const loseAWrite: Strategy<StorageTypes> = (view) =>
  view.stateOf(engine).unlogged.length > 0 ? send({ type: "crash" }) : situation(view).offer;

function isThrashing(view: PlayView<StorageTypes>): boolean {
  const recent = pageAccessesIn(view.played, view).slice(-6);
  return recent.filter(({ isMiss }) => isMiss).length === 6 && new Set(recent.map(({ key }) => key)).size === 3;
}

function describeMisses(view: PlayView<StorageTypes>): string | false {
  const accesses = pageAccessesIn(view.played, view);
  const misses = accesses.length - 1 - accesses.findLastIndex(({ isMiss }) => !isMiss);
  return misses > 0 && misses < 6 && `Misses in a row so far: ${misses} of 6.`;
}

function describeThrashing(view: PlayView<StorageTypes>): WinReport {
  const keys = pageAccessesIn(view.played, view)
    .slice(-6)
    .map(({ key }) => key);
  return {
    title: "Six misses in a row",
    text: `You asked for ${keys.join(", ")}. None of those pages was in memory when it was needed.`,
  };
}

function filesJustRead({ played, stateOf }: PlayView<StorageTypes>): number {
  const request = played.at(-1)?.request;
  return request?.type === "read" ? readOf(stateOf(engine), request.key).opened.length : 0;
}

const pileUpFiles: Strategy<StorageTypes> = (view) => {
  const state = view.stateOf(engine);
  const task = dueTasks(state, view).find((each) => each !== "compact");
  if (task) return send({ type: task });
  if (state.files.length === 3) return read(watchedPage);
  const batch = freeWrites(state).find(([entry]) => entry && !findKey(state.memory, entry.key));
  return batch && send({ type: "write", batch });
};

export const play: FreePlay<StorageTypes> = {
  from: "write-ahead-log#0",
  settings: ["design"],
  faults: [],
  requests: (_, run) => {
    const state = run.stateOf(engine);
    return run.settings.design === "tablet" ? tabletRequests(state, run, freeWrites(state)) : undefined;
  },
  challenges: {
    "lose-a-write": {
      title: "Lose a saved write in a power cut",
      hint: "Let Ann write, and cut the power before you flush the log. Then restart, and replay the log.",
      guards: ["flush"],
      opening: [nextStep, nextStep],
      applies: ({ design }) => design !== "bloom" && design !== "pool" && design !== "tablet",
      reached: ({ violated }) => violated.includes("durable"),
      showMe: loseAWrite,
    },
    thrash: {
      title: "Make three pages cause six misses in a row",
      hint: "Always ask for the page that was evicted last.",
      from: "buffer-pool#0",
      applies: ({ design }) => design === "b-tree" || design === "pool",
      status: describeMisses,
      reached: isThrashing,
      won: describeThrashing,
      showMe: ["egg", "ham", "jam", "egg", "ham", "jam"].map(read),
    },
    "three-files": {
      title: "Make one read open three files",
      hint: "The memtable is full once it holds three different rows.",
      from: "tablet#read",
      applies: ({ design }) => design === "tablet",
      status: (view) => filesJustRead(view) > 0 && `Files opened by that read: ${filesJustRead(view)}. You need 3.`,
      reached: (view) => filesJustRead(view) === 3,
      won: () => ({
        title: "Three files",
        text: "Each full memtable becomes another file, and a read has to merge them all until a compaction does.",
        on: ["Ann"],
      }),
      showMe: pileUpFiles,
    },
  },
};
