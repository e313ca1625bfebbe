// Where each partition is, for the pictures: stored, being computed, lost or still needed.
import type { BoardFocus, Run, Trace, View } from "../lab-kit";
import { partitionsOf, pipelineOf } from "./lineage";
import type { SparkTypes } from "./state";

export type Scene = View<SparkTypes>;
export type PlayedRun = Run<SparkTypes> & Trace<SparkTypes>;

/** What is known about the partitions, by name. */
export interface Partitions {
  readonly holders: ReadonlyMap<string, string>;
  readonly computing: ReadonlyMap<string, string>;
  readonly lost: readonly string[];
  readonly needed: ReadonlySet<string>;
  /** The lost partitions that workers are recomputing or have recomputed, with those workers. */
  readonly remade: ReadonlyMap<string, string>;
}

export function classifyPartitions(view: PlayedRun): Partitions {
  const { job, target, results, where, running } = view.stateOf("Driver");
  const pipeline = (partition: string) => pipelineOf(partition, view, (name) => name in where);
  const neededFor = (partition: string): readonly string[] => {
    const { computed, inputs } = pipeline(partition);
    return [...computed, ...inputs.filter((input) => !(input in where)).flatMap(neededFor)];
  };
  const copies = view.nodes.flatMap((worker) =>
    Object.keys(view.stateOf(worker).stored).map((partition) => [partition, worker] as const),
  );
  // Of two copies, the one that the driver knows about comes last, and wins.
  const holders = new Map([...copies, ...copies.filter(([partition, worker]) => where[partition] === worker)]);
  const destroyed = view.steps.flatMap(({ kind, node, previous }) =>
    kind === "crash" && node ? Object.keys(previous.stateOf(node).stored) : [],
  );
  const busy = Object.entries(running).filter(([worker]) => job !== "failed" && !view.down.includes(worker));
  const computing = new Map(
    busy.flatMap(([worker, partition]) => pipeline(partition).computed.map((name) => [name, worker] as const)),
  );
  const lost = [...new Set(destroyed)].filter((partition) => !holders.has(partition)).sort();
  const rebuilding = lost.filter((partition) => computing.has(partition));
  const outstanding = job === "running" ? partitionsOf(target, view).filter((one) => !(one in results)) : [];
  const needed = new Set((rebuilding.length > 0 ? rebuilding : outstanding).flatMap(neededFor));
  const remade = new Map([...holders, ...computing].filter(([partition]) => destroyed.includes(partition)));
  return { holders, computing, lost, needed, remade };
}

export function workerRole(id: string, view: Scene): string {
  if (view.down.includes(id)) return "down";
  if (view.stateOf("Driver").lost.includes(id)) return "presumed dead";
  const isWiped = view.steps.some(({ down }) => down.includes(id)) && Object.keys(view.stateOf(id).stored).length === 0;
  return isWiped ? "crashed earlier" : "";
}

/** `markOf` gives the mark of a stored partition. */
export function focusOf(
  { remade }: Partitions,
  view: Scene,
  markOf: (partition: string) => string,
): BoardFocus | undefined {
  const [partition, worker] = [...remade].at(-1) ?? [];
  if (!partition || !view.rules.lineage) return undefined;
  const text = `Spark kept its recipe (the lineage), so ${worker} just makes it again.`;
  return { on: [markOf(partition)], title: "Only the lost partition is recomputed", text };
}
