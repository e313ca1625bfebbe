// The master, the workers and GFS of Dean and Ghemawat, “MapReduce: Simplified Data Processing on Large Clusters”
// (OSDI 2004), §3.
import type { Handlers, Run } from "../lab-kit";
import { why } from "./reasons";
import {
  countWords,
  type Here,
  idleTask,
  inputSplits,
  isStraggler,
  type MapReduceTypes,
  mapTime,
  pingInterval,
  range,
  type ReduceAttempt,
  reduceTime,
  type RegionLocation,
  splitOf,
  type State,
  type Task,
  workersOf,
} from "./state";

/** How long the straggler takes to run Reduce. */
const slowReduce = 2500;

/** The partitioning function, hash(key) mod R. */
export function partitionOf(word: string, { settings, rules }: Run<MapReduceTypes>): number {
  // Keys are spread over the R reduce tasks. The proposal sends them all to the first.
  return rules.spreadKeys ? (word.toLowerCase().charCodeAt(0) - 97) % settings.R : 0;
}

/** Runs Map on one split. A nondeterministic Map has a second outcome, in which it emits capitals. */
function runMap(map: number, run: Run<MapReduceTypes>, capitals: boolean): string[][] {
  // Only the first splits have that outcome, because the invariants try every combination.
  const words = splitOf(map).map((word) => (capitals && map < inputSplits.length ? word.toUpperCase() : word));
  return range(run.settings.R).map((r) => words.filter((word) => partitionOf(word, run) === r));
}

/** Steps 3 and 4: a worker runs Map, writes R regions to its local disk, and tells the master. */
function finishMap(state: State, map: number, here: Here): State {
  // Map is deterministic: every execution emits the same pairs. Without the rule, each picks its spelling at random.
  const capitals = here.rules.deterministic ? false : here.choose([false, true]);
  const pairs = runMap(map, here, capitals);

  why.maps(here);
  here.send("Master", { type: "MapDone", map });
  return { ...state, disk: { ...state.disk, [map]: pairs } };
}

/** Assigns idle tasks, or backups (§3.6) once a phase has none. Each worker has a map slot and a reduce slot. */
function scheduleTasks(state: State, here: Here, backups = false): State {
  const { M, R } = here.settings;
  const maps = range(M);
  const reduces = range(R).map((r) => M + r);
  if (maps.every((t) => state.tasks[t]?.completed)) return schedulePhase(state, reduces, here, backups);
  const next = schedulePhase(state, maps, here, backups);
  return here.settings.earlyShuffle && state.locations.length > 0 ? schedulePhase(next, reduces, here, false) : next;
}

function schedulePhase(state: State, phase: readonly number[], here: Here, backups: boolean): State {
  const { M } = here.settings;
  const tasks = [...state.tasks];
  const taskAt = (t: number): Task => tasks[t] ?? idleTask;
  for (const worker of workersOf(here)) {
    if (state.failed.includes(worker) || phase.some((t) => taskAt(t).on.includes(worker))) continue;
    const open = phase.filter((t) => !taskAt(t).completed);
    const late = backups ? open.find((t) => state.tasks[t]?.on.length === 1 && taskAt(t).on.length === 1) : undefined;
    const t = open.find((t) => taskAt(t).on.length === 0) ?? late;
    if (t === undefined) continue;
    if (t === late) why.backsUp(worker, here);
    tasks[t] = { completed: false, on: [...taskAt(t).on, worker].sort() };
    here.send(worker, t < M ? { type: "Map", map: t } : { type: "Reduce", reduce: t - M, locations: state.locations });
  }
  return { ...state, tasks };
}

const renameToFinalFile = (state: State, reduce: number, text: string): State => ({
  ...state,
  output: { ...state.output, [reduce]: text },
});

function appendToFinalFile(state: State, reduce: number, text: string): State {
  const existing = state.output[reduce];
  return { ...state, output: { ...state.output, [reduce]: existing ? `${existing} ${text}` : text } };
}

/** A reduce task reads one region of each map task, wherever that task ran. */
const hasReadRegion = ({ read }: ReduceAttempt, { map, at }: RegionLocation, here: Here) =>
  read.some((one) => one.map === map && (here.rules.firstCompletion || one.at === at));

/** With an early shuffle, a reduce task may not yet have heard of every map task. */
const hasAllInput = (task: ReduceAttempt, here: Here): boolean =>
  task.read.length >= here.settings.M &&
  new Set(task.wanted.map(({ map }) => map)).size === here.settings.M &&
  task.wanted.every((location) => hasReadRegion(task, location, here));

/** Stores a reduce task, and runs it once it has read a region of every map task. */
function advanceReduce(state: State, reduce: number, task: ReduceAttempt, here: Here): State {
  const read = [...task.read].sort((a, b) => a.map - b.map);
  const next = { ...state, reducing: { ...state.reducing, [reduce]: { ...task, read } } };
  if (here.settings.timed) {
    const old = state.reducing[reduce];
    // News of a repeated map task does not restart a reduce task that already has its input.
    const isRunning = old !== undefined && hasAllInput(old, here);
    if (hasAllInput(task, here) && !isRunning) here.setTimer(`r${reduce}`, reduceTime(task, here.self, here));
    return next;
  }
  if (!isStraggler(here.self, here)) return commitReduceOutput(next, reduce, here);
  if (hasAllInput(task, here)) here.setTimer(`${reduce}`, slowReduce);
  return next;
}

function commitReduceOutput(state: State, reduce: number, here: Here): State {
  const task = state.reducing[reduce];
  if (!task || task.finished || !hasAllInput(task, here)) return state;
  here.send("GFS", { type: "Rename", reduce, text: countWords(task.read.flatMap(({ words }) => words)) });
  // Under the proposal, a worker reports its task without waiting for the rename.
  if (!here.rules.renameFirst) here.send("Master", { type: "ReduceDone", reduce });
  return { ...state, reducing: { ...state.reducing, [reduce]: { ...task, wanted: [], finished: true } } };
}

/** §3.3: resets the tasks in progress on a worker, and the map tasks that it has completed. */
function resetWorkerTasks(state: State, worker: string, here: Here): State {
  const isReducing = state.tasks.slice(here.settings.M).some(({ on, completed }) => completed || on.length > 0);
  const redoes = here.rules.redoLate || !isReducing;
  const elsewhere = redoes ? state.locations.filter(({ at }) => at !== worker) : state.locations;
  // A failed worker's map output is on its own disk. The master keeps only the locations of output that lies elsewhere,
  // so even the worker's completed map tasks become idle and run again. Without the rule, it keeps them all.
  const locations = here.rules.redoMaps ? elsewhere : state.locations;

  if (locations.some(({ at }) => at === worker)) why.keepsMaps(worker, here);
  if (locations.length < state.locations.length) why.redoesMaps(worker, here);
  const tasks = state.tasks.map(({ on, completed }, t) => ({
    on: on.filter((other) => other !== worker),
    completed: t < here.settings.M ? locations.some(({ map }) => map === t) : completed,
  }));
  return { ...state, tasks, locations };
}

export const handlers: Handlers<MapReduceTypes> = {
  init: () => ({
    job: "none",
    tasks: [],
    locations: [],
    silent: [],
    failed: [],
    rounds: 0,
    outdated: [],
    restarted: [],
    disk: {},
    reducing: {},
    output: {},
  }),
  // A master that crashes forgets the job, and the client may submit it again. A worker loses its map output (§5.5).
  volatile: ["job", "tasks", "locations", "silent", "failed", "disk", "reducing"],
  onStart: (_, here, restarted) => {
    if (restarted && here.self !== "Master") here.send("Master", { type: "Restarted" });
  },
  requests: (state, self) => (self === "Master" && state.job === "none" ? [{ type: "submit" }] : []),
  /** §3.1, steps 1 and 2: the master splits the job into M map tasks and R reduce tasks, and assigns them. */
  onRequest: (state, _, here) => {
    if (state.rounds < here.settings.rounds) here.setTimer("ping", pingInterval);
    return scheduleTasks(
      { ...state, job: "running", tasks: range(here.settings.M + here.settings.R).map(() => idleTask) },
      here,
    );
  },
  onMessage: {
    Map: (state, { map }, _, here) =>
      here.settings.timed ? here.setTimer(`m${map}`, mapTime) : finishMap(state, map, here),
    /** Step 4: the master forwards the locations to the reduce workers. */
    MapDone: (state, { map }, from, here) => {
      if (state.job !== "running" || state.failed.includes(from)) return;
      const task = state.tasks[map] ?? idleTask;
      // The task may have been reset in the meantime.
      if (!task.completed && !task.on.includes(from)) return;
      const isSecondCompletion = task.completed && here.rules.keepFirst;
      // [firstCompletion] The master ignores a second completion of a map task. Without the rule, it goes on to record
      // both.
      if (here.rules.firstCompletion && isSecondCompletion) {
        why.ignoresCompletion(here);
        return;
      }

      // Under the proposal, a later completion replaces the earlier location.
      const kept = here.rules.keepFirst ? state.locations : state.locations.filter((one) => one.map !== map);
      const locations = [...kept, { map, at: from }].sort((a, b) => a.map - b.map);
      const tasks = state.tasks.map((task, t) => (t === map ? { on: [], completed: true } : task));
      // Reduce tasks in progress are told of the new location.
      if (here.settings.earlyShuffle || tasks.slice(0, here.settings.M).every((task) => task.completed))
        tasks
          .slice(here.settings.M)
          .forEach(({ on }, reduce) => on.forEach((w) => here.send(w, { type: "Reduce", reduce, locations })));
      return scheduleTasks({ ...state, tasks, locations }, here);
    },
    /** Step 5: a reduce worker reads its region from every map worker. */
    Reduce: (state, { reduce, locations }, _, here) => {
      const old = state.reducing[reduce];
      // An update that was overtaken must not erase the locations of later map tasks.
      const later = (old?.wanted ?? []).filter(({ map }) => !locations.some((one) => one.map === map));
      let task: ReduceAttempt = {
        wanted: [...locations, ...later],
        read: old && !old.finished ? old.read : [],
        finished: false,
      };
      // During an early shuffle, an update repeats locations whose regions have already been requested.
      const requested = old && (old.wanted.length < here.settings.M || later.length > 0) ? old.wanted : [];
      for (const location of locations) {
        const isRequested = requested.some(({ map, at }) => map === location.map && at === location.at);
        if (isRequested || hasReadRegion(task, location, here)) continue;
        const words = state.disk[location.map]?.[reduce];
        if (location.at !== here.self) here.send(location.at, { type: "Read", map: location.map, reduce });
        else if (words) task = { ...task, read: [...task.read, { ...location, words }] };
      }
      return advanceReduce(state, reduce, task, here);
    },
    Read: (state, { map, reduce }, from, here) => {
      const words = state.disk[map]?.[reduce];
      if (words) here.send(from, { type: "Region", map, reduce, words });
    },
    Region: (state, { map, reduce, words }, at, here) => {
      const task = state.reducing[reduce];
      if (!task || task.finished || hasReadRegion(task, { map, at }, here)) return;
      return advanceReduce(state, reduce, { ...task, read: [...task.read, { map, at, words }] }, here);
    },
    /** Step 6 and §3.3: the output is committed by an atomic rename in GFS. */
    Rename: (state, { reduce, text: privateFile }, from, here) => {
      here.send(from, { type: "Renamed", reduce });
      why.renames(here);
      // A reduce task writes a private file, and then renames it, which replaces any final file in one atomic step.
      // Without the rule, every execution appends to the final file.
      if (here.rules.atomicRename) return renameToFinalFile(state, reduce, privateFile);
      return appendToFinalFile(state, reduce, privateFile);
    },
    Renamed: (_, { reduce }, __, here) => {
      // A reduce task is reported only once its output file is in place.
      if (here.rules.renameFirst) here.send("Master", { type: "ReduceDone", reduce });
    },
    /** Step 7: once every task has completed, the master wakes up the user program. */
    ReduceDone: (state, { reduce }, _, here) => {
      if (state.job !== "running") return;
      const tasks = state.tasks.map((task, t) => (t === here.settings.M + reduce ? { on: [], completed: true } : task));
      if (!tasks.slice(here.settings.M).every((task) => task.completed))
        return scheduleTasks({ ...state, tasks }, here);
      here.clearTimer("ping");
      why.finishes(here);
      return { ...state, job: "done", tasks, silent: [] };
    },
    /** §3.3: the master pings every worker, and marks as failed those that do not answer in time. */
    Ping: (_, __, from, here) => here.send(from, { type: "Pong" }),
    Pong: (state, _, from) => ({ ...state, silent: state.silent.filter((w) => w !== from) }),
    Restarted: (state, _, from, here) => {
      if (state.job !== "running") return;
      const others = (workers: readonly string[]) => workers.filter((w) => w !== from);
      return scheduleTasks(
        { ...resetWorkerTasks(state, from, here), silent: others(state.silent), failed: others(state.failed) },
        here,
      );
    },
  },
  onTimer: (state, timer, here) => {
    if (timer.startsWith("m")) return finishMap(state, Number(timer.slice(1)), here);
    if (timer !== "ping") return commitReduceOutput(state, Number(timer.replace("r", "")), here);
    const failed = [...state.failed, ...state.silent].sort();
    const next = state.silent.reduce((state, worker) => resetWorkerTasks(state, worker, here), state);
    const hasNextRound = state.rounds + 1 < here.settings.rounds;
    const silent = hasNextRound ? workersOf(here).filter((w) => !failed.includes(w)) : [];
    for (const worker of silent) here.send(worker, { type: "Ping" });
    if (hasNextRound) here.setTimer("ping", pingInterval);
    return scheduleTasks({ ...next, failed, silent, rounds: state.rounds + 1 }, here, here.settings.backups);
  },
};
