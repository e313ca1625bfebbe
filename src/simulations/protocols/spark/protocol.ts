// The driver and workers of Zaharia et al., “Resilient Distributed Datasets” (NSDI 2012). The driver schedules tasks
// and recovers from failures (§5.1), and a worker computes a partition from its lineage (§4).
import type { Handlers } from "../lab-kit";
import {
  computePartition,
  narrowParent,
  partitionsOf,
  pipelineOf,
  programOf,
  rddOf,
  recordsForPartition,
} from "./lineage";
import { why } from "./reasons";
import { hdfs, type Here, type Records, type SparkTypes, type State } from "./state";

/** Returns the entries for those of `keys` that the record has, in the order of `keys`. */
const pick = <V>(record: Readonly<Record<string, V>>, keys: readonly string[]): Record<string, V> =>
  Object.fromEntries(keys.flatMap((key) => (record[key] === undefined ? [] : [[key, record[key]]])));

const taskTimeout = 500;
const fetchTimeout = 200;

const omitWhere = <T>(all: Readonly<Record<string, T>>, shouldOmit: (key: string, value: T) => boolean) =>
  Object.fromEntries(Object.entries(all).filter(([key, value]) => !shouldOmit(key, value)));

/** §5.1: launches a task for each missing partition whose inputs exist, on the worker that has its parent in memory. */
function scheduleTasks(state: State, here: Here): State {
  if (state.job !== "running") return state;
  const targets = partitionsOf(state.target, here).filter((one) => !(one in state.results));
  if (targets.length === 0) return { ...state, job: "idle" };
  const running = { ...state.running };
  const launch = (partition: string, result: boolean): void => {
    if (Object.values(running).includes(partition)) return;
    const { cached, inputs } = pipelineOf(partition, here, (name) => name in state.where);
    const missing = inputs.filter((one) => !(one in state.where));
    const present = inputs.filter((one) => one in state.where);
    // §4: a task with a wide dependency waits for every partition of its parent, and launches the missing ones first.
    // Without the rule, it starts as soon as one is present.
    const mustWait = missing.length > 0 && (here.rules.allParents || present.length === 0);
    if (mustWait) return missing.forEach((one) => launch(one, false));

    const holder = cached && state.where[cached];
    const candidates = holder ? [holder] : here.peers;
    const worker = candidates.find((w) => !(w in running) && !state.lost.includes(w));
    if (!worker) return;
    running[worker] = partition;
    why.launches(inputs, here);
    const checkpoints = omitWhere(state.checkpoints ?? {}, (name) => !present.includes(name));
    here.send(worker, {
      type: "Task",
      partition,
      result,
      inputs: pick(state.where, present),
      ...(Object.keys(checkpoints).length > 0 && { checkpoints }),
    });
    here.setTimer(worker, taskTimeout);
  };
  for (const target of targets) launch(target, true);
  return { ...state, running };
}

/** Forgets a worker's task and everything that it stored. */
function forgetWorker(state: State, worker: string, here: Here): State {
  const heldData = Object.values(state.where).includes(worker);
  here.clearTimer(worker);
  if (heldData && here.rules.lineage) why.recovers(here);
  const where = omitWhere(state.where, (_, at) => at === worker);
  const running = omitWhere(state.running, (w) => w === worker);
  // [lineage] §5.1: the driver forgets where the lost partitions were, so the scheduler recomputes them from their
  // lineage. Without the rule, losing data fails the job.
  if (heldData && !here.rules.lineage) return { ...state, job: "failed" };
  return { ...state, where, running };
}

/** Gives up on a worker. The last remaining worker loses its data but still gets tasks. */
function declareWorkerLost(state: State, worker: string, here: Here): State {
  if (state.lost.includes(worker)) return scheduleTasks(state, here);
  if (state.losses >= here.settings.losses) return state;
  const lost = state.lost.length + 1 < here.peers.length ? [...state.lost, worker].sort() : state.lost;
  return scheduleTasks({ ...forgetWorker(state, worker, here), lost, losses: state.losses + 1 }, here);
}

/** Starts a task by fetching its shuffle inputs, apart from the `checkpoints` that it reads from HDFS. */
function startTask(state: State, task: NonNullable<State["task"]>, checkpoints: State["fetched"], here: Here): State {
  const { partition, inputs } = task;
  const needed = pipelineOf(partition, here, (name) => name in state.stored).inputs;
  const local = Object.keys(inputs).filter((input) => inputs[input] === here.self);
  // After a restart, the worker may lack what the driver thinks it has.
  if (
    local.some((input) => !(input in state.stored)) ||
    (here.rules.allParents && needed.some((input) => !(input in inputs)))
  )
    return abandonTask({ ...state, task }, here.self, here);
  for (const [input, at] of Object.entries(inputs).sort())
    if (at !== here.self && at !== hdfs) here.send(at, { type: "Fetch", partition, input });
  here.setTimer("fetch", fetchTimeout);
  return executeTask({ ...state, task, fetched: { ...checkpoints, ...pick(state.stored, local) } }, here);
}

/** Runs the worker's task, once it has all its shuffle inputs. */
function executeTask(state: State, here: Here): State {
  if (!state.task) return state;
  const { partition, result, inputs } = state.task;
  if (Object.keys(inputs).some((input) => !(input in state.fetched))) return state;
  here.clearTimer("fetch");
  const stored = { ...state.stored };
  const kept = new Set<string>();
  const compute = (name: string): Records => {
    const { persist } = rddOf(name, here);
    if (persist) kept.add(name);
    if (persist && stored[name]) return stored[name];
    const narrow = narrowParent(name, here);
    // Transformations are deterministic: a random sample always uses the same seed, so that recomputing it gives the
    // same records. Without the rule, each run chooses a new seed.
    const seed = () => (here.rules.deterministic ? 0 : here.choose([0, 1]));

    const records = computePartition(
      name,
      here,
      (parent) => (parent === narrow ? compute(parent) : (state.fetched[parent] ?? [])),
      seed,
    );
    why.computes(name, narrow !== undefined && narrow in stored, here);
    const own = persist ? [name] : [];
    const parents = narrow && stored[narrow] ? [narrow] : [];
    // §2.1: an RDD is read-only, so a transformation writes only its own partition, and leaves its parent unchanged.
    const written = here.rules.readOnly ? own : [...own, ...parents];
    for (const one of written) stored[one] = records;

    return records;
  };
  const records = compute(partition);
  const { checkpoint } = rddOf(partition, here);
  if (!result && !checkpoint) {
    stored[partition] = records;
    kept.add(partition);
  }
  here.send("Driver", {
    type: "Done",
    partition,
    kept: [...kept].sort(),
    records: result ? records : null,
    ...(checkpoint && { checkpoint: records }),
  });
  return { ...state, stored, task: null, fetched: {} };
}

/** Abandons the worker's task, because data that should be on worker `at` is out of reach. */
function abandonTask(state: State, at: string, here: Here): State {
  here.clearTimer("fetch");
  if (state.task) here.send("Driver", { type: "Failed", partition: state.task.partition, at });
  return { ...state, task: null, fetched: {} };
}

export const handlers: Handlers<SparkTypes> = {
  init: () => ({
    job: "idle",
    actions: 0,
    target: null,
    results: {},
    where: {},
    running: {},
    lost: [],
    losses: 0,
    hasIgnoredLoss: false,
    returned: [],
    stored: {},
    task: null,
    fetched: {},
  }),
  volatile: ["stored", "task", "fetched"],
  onStart: (state, here, restarted) => {
    if (!restarted) return;
    if (here.self !== "Driver") return here.send("Driver", { type: "Restarted" });
    why.driverRestarts(here);
    return { ...state, job: "idle", target: null, results: {}, where: {}, running: {}, lost: [] };
  },
  requests: (state, self, run) =>
    self === "Driver" && state.job === "idle" && state.actions < run.settings.actions
      ? programOf(run).targets.map((rdd) => ({ type: "collect", rdd }))
      : [],
  onRequest: (state, { rdd }, here) =>
    scheduleTasks({ ...state, job: "running", actions: state.actions + 1, target: rdd, results: {} }, here),
  onMessage: {
    Task: (state, { partition, result, inputs, checkpoints = {} }, _, here) =>
      startTask(state, { partition, result, inputs }, checkpoints, here),
    Fetch: (state, { partition, input }, from, here) => {
      const records = state.stored[input];
      if (records)
        here.send(from, { type: "Shuffle", partition, input, records: recordsForPartition(records, partition, here) });
    },
    Shuffle: (state, { partition, input, records }, _, here) =>
      state.task?.partition === partition
        ? executeTask({ ...state, fetched: { ...state.fetched, [input]: records } }, here)
        : state,
    Done: (state, { partition, kept, records, checkpoint }, from, here) => {
      if (state.running[from] !== partition) return;
      here.clearTimer(from);
      const where = { ...state.where, ...Object.fromEntries(kept.map((name) => [name, from])) };
      const results = records ? { ...state.results, [partition]: records } : state.results;
      const next = { ...state, where, results, running: omitWhere(state.running, (w) => w === from) };
      if (!checkpoint) return scheduleTasks(next, here);
      const checkpoints = { ...state.checkpoints, [partition]: checkpoint };
      return scheduleTasks({ ...next, checkpoints, where: { ...where, [partition]: hdfs } }, here);
    },
    Failed: (state, { partition, at }, from, here) => {
      if (state.running[from] !== partition) return;
      here.clearTimer(from);
      return declareWorkerLost({ ...state, running: omitWhere(state.running, (w) => w === from) }, at, here);
    },
    Restarted: (state, _, from, here) =>
      scheduleTasks({ ...forgetWorker(state, from, here), lost: state.lost.filter((w) => w !== from) }, here),
  },
  onTimer: (state, timer, here) => {
    if (timer !== "fetch") return declareWorkerLost(state, timer, here);
    const [, at] =
      Object.entries(state.task?.inputs ?? {})
        .sort()
        .find(([input]) => !(input in state.fetched)) ?? [];
    if (!at) return;
    why.cannotFetch(at, here);
    return abandonTask(state, at, here);
  },
};
