// Where each partition is, and what work a run has spent on it: stored, being computed, lost, needed or repeated.
import type { Run, Step, Trace } from "../lab-kit";
import { partitionIndex, partitionsOf, pipelineOf, rddOf } from "./lineage";
import type { Records, SparkTypes, State } from "./state";

type PlayedRun = Run<SparkTypes> & Trace<SparkTypes>;

/** A task that a worker has finished. */
interface Execution {
  readonly worker: string;
  readonly partition: string;
  /** The partitions that streamed through it, from the first that was not in memory. */
  readonly computed: readonly string[];
  /** The shuffle output that it fetched. */
  readonly inputs: readonly string[];
  /** What the worker had in memory beforehand. */
  readonly stored: State["stored"];
  readonly result: Records | null;
  /** The number of the action that was running. */
  readonly action: number;
}

const executionsOf = (run: PlayedRun): readonly Execution[] =>
  run.steps.flatMap(({ previous, sent, stateOf, message: received }) =>
    sent.flatMap(({ from: worker, message }) => {
      if (message.type !== "Done") return [];
      const { partition, records: result } = message;
      const { stored, task } = previous.stateOf(worker);
      const inputs = Object.keys((received?.type === "Task" ? received : task)?.inputs ?? {});
      const { computed } = pipelineOf(partition, run, (name) => name in stored);
      return { worker, partition, computed, inputs, stored, result, action: stateOf("Driver").actions };
    }),
  );

/** What is known about the partitions, by name. */
export interface Partitions {
  readonly holders: ReadonlyMap<string, string>;
  readonly computing: ReadonlyMap<string, string>;
  readonly lost: readonly string[];
  readonly needed: ReadonlySet<string>;
  /** The lost partitions that workers are recomputing or have recomputed, with those workers. */
  readonly remade: ReadonlyMap<string, string>;
  /** The task of the latest action that each partition last streamed through. */
  readonly streamed: ReadonlyMap<string, Execution>;
  /** The partitions that the latest action has computed a second time since they, or their children, were lost. */
  readonly repeated: ReadonlySet<string>;
}

export function classifyPartitions(run: PlayedRun): Partitions {
  const { job, target, results, where, running, actions } = run.stateOf("Driver");
  const pipeline = (partition: string) => pipelineOf(partition, run, (name) => name in where);
  const neededFor = (partition: string): readonly string[] => {
    const { computed, inputs } = pipeline(partition);
    return [...computed, ...inputs.filter((input) => !(input in where)).flatMap(neededFor)];
  };
  const copies = run.nodes.flatMap((worker) =>
    Object.keys(run.stateOf(worker).stored).map((partition) => [partition, worker] as const),
  );
  // Of two copies, the one that the driver knows about comes last, and wins.
  const holders = new Map([...copies, ...copies.filter(([partition, worker]) => where[partition] === worker)]);
  const destroyed = run.steps.flatMap(({ kind, node, previous }) =>
    kind === "crash" && node ? Object.keys(previous.stateOf(node).stored) : [],
  );
  const busy = Object.entries(running).filter(([worker]) => job !== "failed" && !run.down.includes(worker));
  const computing = new Map(
    busy.flatMap(([worker, partition]) => pipeline(partition).computed.map((name) => [name, worker] as const)),
  );
  const lost = [...new Set(destroyed)].filter((partition) => !holders.has(partition)).sort();
  const rebuilding = lost.filter((partition) => computing.has(partition));
  const outstanding = job === "running" ? partitionsOf(target, run).filter((one) => !(one in results)) : [];
  const needed = new Set((rebuilding.length > 0 ? rebuilding : outstanding).flatMap(neededFor));
  const remade = new Map([...holders, ...computing].filter(([partition]) => destroyed.includes(partition)));
  const latest = executionsOf(run).filter(({ action }) => action === actions);
  const streamed = new Map(latest.flatMap((one) => one.computed.map((name) => [name, one] as const)));
  const repeated = new Set(
    [...streamed].flatMap(([name, { worker, computed }]) => {
      const isRecovery = computed.slice(computed.indexOf(name)).some((one) => remade.get(one) === worker);
      return isRecovery ? name : [];
    }),
  );
  return { holders, computing, lost, needed, remade, streamed, repeated };
}

/** A sample that a crash destroyed, and that has since been drawn again. */
export interface LostDraw {
  readonly worker: string;
  readonly records: Records;
  /** The finished partitions that were computed from it. */
  readonly readers: readonly string[];
}

export function lostDrawOf(partition: string, { holders }: Partitions, run: PlayedRun): LostDraw | undefined {
  const holder = holders.get(partition);
  if (run.settings.program !== "shuffle" || !holder) return undefined;
  const crash = run.steps.findLast(
    ({ kind, node, previous }) => kind === "crash" && node && partition in previous.stateOf(node).stored,
  );
  const worker = crash?.node;
  const records = worker && crash.previous.stateOf(worker).stored[partition];
  if (!worker || !records) return undefined;
  const lastServed = (reader: string): number =>
    run.steps.findLastIndex(({ sent }) =>
      sent.some(
        ({ message }) => message.type === "Shuffle" && message.input === partition && message.partition === reader,
      ),
    );
  const readers = Object.keys(run.stateOf("Driver").results).filter(
    (reader) => lastServed(reader) >= 0 && lastServed(reader) < run.steps.indexOf(crash),
  );
  return { worker, records, readers };
}

/** Returns the blocks of input that the latest action has read. */
export const blocksRead = ({ streamed }: Partitions, run: Run<SparkTypes>): readonly string[] =>
  [...streamed.keys()].filter((name) => !rddOf(name, run).via);

/** Every task of PageRank needs a partition of the links, and reads a block unless its worker has that in memory. */
export function hdfsTraffic(steps: readonly Step<SparkTypes>[]): { readonly reads: number; readonly writes: number } {
  const tasks = steps.flatMap(({ previous, sent }) =>
    sent.flatMap(({ from, message }) =>
      message.type === "Done" ? [{ ...message, stored: previous.stateOf(from).stored }] : [],
    ),
  );
  return {
    reads: tasks.filter(({ partition, stored }) => !(`links.${partitionIndex(partition)}` in stored)).length,
    writes: tasks.filter(({ checkpoint }) => checkpoint).length,
  };
}
