// When each task ran, and on which worker, in a run whose tasks take time.
import type { Run, Step, Trace } from "../lab-kit";
import { mapTime, type MapReduceTypes, type ReduceAttempt, reduceTime } from "./state";

type PlayedRun = Run<MapReduceTypes> & Trace<MapReduceTypes>;
type Event = Step<MapReduceTypes>;

/** One execution of a task. */
export interface Bar {
  /** Such as "m3" or "r0", which is also the name of its timer. */
  readonly task: string;
  readonly worker: string;
  /** When it starts to compute or, for a backup, when the master assigns it. */
  readonly from: number;
  /**
   * While it is running, the time at which it is due to finish, although a map task stops with the job. A finished
   * reduce task lasts until the master hears of it.
   */
  readonly to: number;
  /** A finished map task is "lost" if its worker crashes later. A crash during a task leaves it "cut short". */
  readonly fate: "running" | "finished" | "lost" | "cut short";
  /** The master has also given this task to another worker, earlier. */
  readonly isRepeat: boolean;
}

export const isMap = ({ task }: Pick<Bar, "task">): boolean => task.startsWith("m");

/** Returns the task on which a step starts to compute, and how long it will take. */
function taskStartedBy(step: Event, run: PlayedRun): { readonly task: string; readonly duration: number } | undefined {
  const { node = "", message, before, states } = step;
  if (message?.type === "Map") return { task: `m${message.map}`, duration: mapTime };
  if (message?.type !== "Reduce" && message?.type !== "Region") return undefined;
  const hasInput = (attempt: ReduceAttempt | undefined): boolean =>
    attempt?.finished === false &&
    attempt.read.length >= run.settings.M &&
    new Set(attempt.read.map(({ map }) => map)).size === run.settings.M;
  const attempt = states[node]?.reducing[message.reduce];
  if (!attempt || !hasInput(attempt) || hasInput(before[node]?.reducing[message.reduce])) return undefined;
  return { task: `r${message.reduce}`, duration: reduceTime(attempt, node, run) };
}

/** Returns the worker to which each task went first. */
function firstWorkers({ steps }: PlayedRun): ReadonlyMap<string, string> {
  const workers = new Map<string, string>();
  for (const { sent } of steps)
    for (const { to, message } of sent) {
      if (message.type !== "Map" && message.type !== "Reduce") continue;
      const task = message.type === "Reduce" ? `r${message.reduce}` : `m${message.map}`;
      if (!workers.has(task)) workers.set(task, to);
    }
  return workers;
}

/** Returns the step in which the master assigned the backup reduce task on which `start` begins to compute. */
function backupAssignment(start: Event, task: string, { steps, settings }: PlayedRun): Event | undefined {
  const assigns = ({ sent, stateOf }: Event): boolean =>
    sent.some(({ to, message }) => {
      if (to !== start.node || message.type !== "Reduce") return false;
      return task === `r${message.reduce}` && stateOf("Master").tasks[settings.M + message.reduce]?.on.length === 2;
    });
  return steps.findLast((step) => step.timer === "ping" && step.index < start.index && assigns(step));
}

/** Returns the step in which the master hears of the reduce task that finished at `end`, unless a crash comes first. */
function reportOf(end: Event, { steps }: PlayedRun): Event | undefined {
  const next = steps.find(({ index, kind, node, message, envelope }) => {
    if (index < end.index) return false;
    if (kind === "crash") return node === end.node;
    return message?.type === "ReduceDone" && envelope?.from === end.node && end.timer === `r${message.reduce}`;
  });
  return next?.kind === "crash" ? undefined : next;
}

export function barsOf(run: PlayedRun): readonly Bar[] {
  const first = firstWorkers(run);
  const finishedAt = finishOf(run)?.at ?? Infinity;
  const endings = run.steps.filter(({ kind, timer }) => kind === "crash" || timer !== undefined);
  return run.steps.flatMap((step): Bar[] => {
    const started = taskStartedBy(step, run);
    const { node: worker, at, index } = step;
    if (!started || worker === undefined) return [];
    const { task, duration } = started;
    const later = endings.filter((one) => one.index > index && one.node === worker);
    const end = later.find(({ kind, timer }) => kind === "crash" || timer === task);
    const from = isMap(started) ? at : (backupAssignment(step, task, run)?.at ?? at);
    const bar = { task, worker, from, isRepeat: first.get(task) !== worker };
    const limit = isMap(bar) && at < finishedAt ? finishedAt : Infinity;
    if (!end) return [{ to: Math.min(at + duration, limit), fate: "running", ...bar }];
    if (end.kind === "crash") return [{ to: end.at, fate: "cut short", ...bar }];
    const isLost = isMap(bar) && later.some(({ kind }) => kind === "crash");
    return [{ to: isMap(bar) ? end.at : (reportOf(end, run) ?? end).at, fate: isLost ? "lost" : "finished", ...bar }];
  });
}

/** Returns the step in which the master declared the job complete. */
export const finishOf = ({ steps }: Trace<MapReduceTypes>): Event | undefined =>
  steps.find((step) => step.node === "Master" && step.stateOf("Master").job === "done");
