// Runs a random search (`hunt`) or a parameter sweep in several threads. The main thread only reports progress.
import { parentPort, Worker } from "node:worker_threads";
import { runToEnd } from "#base/generators";
import {
  type RandomSearchShard,
  searchShard,
  type RandomSearchPlan,
} from "#simulator/lab-kit/checks/sharded-random-search";
import { type Shard, splitShard } from "#simulator/lab-kit/work-shard";
import { requireProtocolLab } from "./arguments";
import { loadUserFile, loadedUserFile, type UserFile } from "./user-lab";
import { mergeSweeps, type Sweep, runSweep, type SweepPlan } from "#simulator/lab-kit/sweeps/sweep";

type Job =
  | { readonly kind: "hunt"; readonly plan: RandomSearchPlan }
  | { readonly kind: "sweep"; readonly plan: SweepPlan };

/** One thread's part of a job. */
type Task = Job & { readonly shard: Shard; readonly shared: Int32Array };

export interface ThreadTask {
  readonly task: Task;
  /** The user's simulation, if the task needs one. */
  readonly userFile: UserFile | undefined;
  /** The thread's number, counted from 1. */
  readonly thread: number;
}

/** The interval between progress reports, in milliseconds. */
const progressMs = 100;

/** Offsets in the shared memory: the number of runs and, in a hunt, the index of the lowest failing seed so far. */
const offsets = { runs: 0, best: 1 } as const;

/** Divides a hunt's shard among workers. `onProgress` receives the number of runs played. */
export async function randomSearchInThreads(
  plan: RandomSearchPlan,
  shard: Shard,
  workers: number,
  onProgress: (runs: number) => void,
): Promise<RandomSearchShard> {
  const parts = await inThreads<RandomSearchShard>({ kind: "hunt", plan }, splitShard(shard, workers), onProgress);
  const seeds = parts.flatMap(({ seed }) => seed ?? []);
  return { plan, shard, seed: seeds.length > 0 ? Math.min(...seeds) : null };
}

/**
 * Divides a sweep's shard among workers, with the same result as one worker. `onProgress` receives the number of runs
 * played.
 */
export async function sweepInThreads(
  plan: SweepPlan,
  shard: Shard,
  workers: number,
  onProgress: (runs: number) => void,
): Promise<Sweep> {
  const parts = await inThreads<Sweep>({ kind: "sweep", plan }, splitShard(shard, workers), onProgress);
  return { ...mergeSweeps(parts), ...(shard.of > 1 && { shard }) };
}

/** Runs each shard in a thread. If one fails, all are terminated and its error is thrown. */
async function inThreads<T>(job: Job, shards: readonly Shard[], onProgress: (runs: number) => void): Promise<T[]> {
  const shared = new Int32Array(new SharedArrayBuffer(8));
  shared[offsets.best] = 2 ** 31 - 1;
  const threads = shards.map((shard, at) => {
    const workerData: ThreadTask = { task: { ...job, shard, shared }, userFile: loadedUserFile(), thread: at + 1 };
    return new Worker(__filename, { workerData });
  });
  const progressTimer = setInterval(() => onProgress(shared[offsets.runs] as number), progressMs);
  try {
    return await Promise.all(
      threads.map(
        (thread) =>
          new Promise<T>((resolve, reject) => {
            thread.once("message", resolve);
            thread.once("error", reject);
            thread.once("exit", (code) => reject(new Error(`A worker ended with code ${code}.`)));
          }),
      ),
    );
  } finally {
    clearInterval(progressTimer);
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
}

/** The entry point of a worker thread. */
export async function runWorkerTask({ task, userFile, thread }: ThreadTask): Promise<void> {
  if (userFile) await loadUserFile(userFile, thread);
  parentPort?.postMessage(resultOf(task));
}

function resultOf({ kind, plan, shard, shared }: Task): RandomSearchShard | Sweep {
  const lab = requireProtocolLab(plan.lab);
  const countRun = (): void => void Atomics.add(shared, offsets.runs, 1);
  if (kind === "sweep") return runToEnd(runSweep(lab, plan, shard), countRun);
  // Skip the seeds after the lowest failing one that any worker has found.
  const isSkipped = (index: number): boolean => index > Atomics.load(shared, offsets.best);
  const result = runToEnd(searchShard(lab, plan, shard, isSkipped), countRun);
  if (result.seed !== null) atomicMin(shared, offsets.best, result.seed - plan.seeds.first);
  return result;
}

/** Atomically lowers a shared value to `value`. */
function atomicMin(shared: Int32Array, index: number, value: number): void {
  let current = Atomics.load(shared, index);
  while (value < current) {
    const before = Atomics.compareExchange(shared, index, current, value);
    if (before === current) return;
    current = before;
  }
}
