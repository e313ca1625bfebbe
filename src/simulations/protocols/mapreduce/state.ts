// The state and messages of MapReduce, and the word count that it runs.
import type { Context, Run } from "../lab-kit";

export interface Task {
  /** The workers that are executing it: none while it is idle, and two while it has a backup. */
  readonly on: readonly string[];
  readonly completed: boolean;
}
export interface RegionLocation {
  readonly map: number;
  readonly at: string;
}
/** One execution of a reduce task. */
export interface ReduceAttempt {
  readonly wanted: readonly RegionLocation[];
  readonly read: readonly (RegionLocation & { readonly words: readonly string[] })[];
  readonly finished: boolean;
}
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "redoLate" | "keepFirst" | "renameFirst" | "spreadKeys";

export interface MapReduceTypes {
  state: {
    // The master's fields. `tasks` has the M map tasks first, then the R reduce tasks.
    readonly job: "none" | "running" | "done";
    readonly tasks: readonly Task[];
    readonly locations: readonly RegionLocation[];
    /** The workers that have yet to answer the latest ping. */
    readonly silent: readonly string[];
    readonly failed: readonly string[];
    readonly rounds: number;
    /** A history variable: the locations that the master has kept although their worker has since restarted. */
    readonly outdated: readonly RegionLocation[];
    /** A history variable: the workers that have told the master of a restart. */
    readonly restarted: readonly string[];
    // A worker: the R regions of each map task that it has executed, and its reduce tasks.
    readonly disk: Readonly<Record<number, readonly (readonly string[])[]>>;
    readonly reducing: Readonly<Record<number, ReduceAttempt>>;
    // GFS: the final output files.
    readonly output: Readonly<Record<number, string>>;
  };
  message:
    | { readonly type: "Map" | "MapDone"; readonly map: number }
    | { readonly type: "Reduce"; readonly reduce: number; readonly locations: readonly RegionLocation[] }
    | { readonly type: "Read"; readonly map: number; readonly reduce: number }
    | { readonly type: "Region"; readonly map: number; readonly reduce: number; readonly words: readonly string[] }
    | { readonly type: "Rename"; readonly reduce: number; readonly text: string }
    | { readonly type: "Renamed" | "ReduceDone"; readonly reduce: number }
    | { readonly type: "Ping" | "Pong" | "Restarted" };
  request: { readonly type: "submit" };
  rule: "redoMaps" | "firstCompletion" | "atomicRename" | "deterministic" | Proposals;
  settings: {
    timed: boolean;
    slowdown: number;
    M: number;
    R: number;
    backups: boolean;
    straggler: boolean;
    earlyShuffle: boolean;
    rounds: number;
  };
}
/** One node's state. The master, the workers and GFS share this type, and each uses only some fields. */
export type State = MapReduceTypes["state"];
export type Here = Context<MapReduceTypes>;

export const inputSplits = [
  ["ant", "bee"],
  ["ant", "cat"],
  ["bee", "dog"],
  ["cat", "dog"],
  ["ant", "dog"],
];
/** A larger input repeats these splits. */
export const splitOf = (map: number): readonly string[] => inputSplits[map % inputSplits.length] ?? [];
export const pingInterval = 500;

// How long tasks take with the setting `timed`, in milliseconds.
export const mapTime = 600;
const timePerPair = 120;
export const reduceTime = ({ read }: ReduceAttempt, worker: string, run: Run<MapReduceTypes>): number =>
  read.reduce((pairs, { words }) => pairs + words.length, 0) *
  timePerPair *
  (isStraggler(worker, run) ? run.settings.slowdown : 1);

export const range = (n: number) => [...Array<number>(n).keys()];
export const workersOf = (run: Run<MapReduceTypes>) => run.nodes.slice(2);
export const isStraggler = (worker: string, run: Run<MapReduceTypes>) => run.settings.straggler && worker === "W2";
export const idleTask: Task = { on: [], completed: false };

/** The id of a map task's mark in the picture, or of one of its pairs. */
export const pairId = (worker: string, map: number, word = "") => `${worker} m${map} ${word.toLowerCase()}`;

/** Runs Reduce on every key. */
export const countWords = (words: readonly string[]) =>
  [...new Set(words)]
    .sort()
    .map((word) => `${word}:${words.filter((other) => other === word).length}`)
    .join(" ");
