// The example programs as lineage graphs, and how a partition is derived from its parents.
import { memoize, oncePerRun, type Run } from "../lab-kit";
import type { Records, SparkTypes } from "./state";

export interface Rdd {
  readonly partitions: number;
  /** Several narrow parents are laid end to end, as in a union. An RDD without parents is a file in HDFS. */
  readonly narrow?: readonly string[];
  readonly wide?: string;
  readonly persist?: true;
  /** Its partitions are written to HDFS as they are computed (§5.4). */
  readonly checkpoint?: true;
  /** The transformation that defines it. */
  readonly via?: "sample" | "filter" | "map" | "union" | "groupBy" | "join";
  /** Its centre in Figure 5, as shares of the width and height. */
  readonly at?: readonly [x: number, y: number];
}
interface Program {
  /** Parents come before their children. */
  readonly rdds: Readonly<Record<string, Rdd>>;
  /** The RDDs that the user may collect. */
  readonly targets: readonly string[];
}

/** Figure 1, with one block of the log for each worker. */
const logMining = (partitions: number): Program => ({
  rdds: {
    lines: { partitions },
    errors: { partitions, narrow: ["lines"], persist: true, via: "filter" },
    matches: { partitions, narrow: ["errors"], via: "filter" },
    times: { partitions, narrow: ["matches"], via: "map" },
  },
  targets: ["errors", "times"],
});

/** Figure 5. */
const stagesProgram: Program = {
  rdds: {
    A: { partitions: 3, at: [0.23, 0.17] },
    B: { partitions: 3, wide: "A", persist: true, via: "groupBy", at: [0.23, 0.46] },
    C: { partitions: 2, at: [0.6, 0.13] },
    D: { partitions: 2, narrow: ["C"], via: "map", at: [0.6, 0.3] },
    E: { partitions: 2, at: [0.88, 0.3] },
    F: { partitions: 4, narrow: ["D", "E"], via: "union", at: [0.74, 0.49] },
    G: { partitions: 3, narrow: ["B"], wide: "F", via: "join", at: [0.5, 0.72] },
  },
  targets: ["B", "G"],
};

/** The smallest program with a shuffle. */
const shuffleProgram: Program = {
  rdds: {
    lines: { partitions: 2 },
    sampled: { partitions: 2, narrow: ["lines"], via: "sample" },
    groups: { partitions: 2, wide: "sampled", via: "groupBy" },
  },
  targets: ["groups"],
};

/** Three iterations of PageRank (Figure 3). Each joins the same links with the previous ranks. */
function pageRank(storage: SparkTypes["settings"]["storage"]): Program {
  const ranks = [0, 1, 2, 3].map((i): [string, Rdd] => [
    `ranks${i}`,
    {
      partitions: 2,
      narrow: ["links"],
      ...(i > 0 && { wide: `ranks${i - 1}` }),
      ...((storage === "hdfs" || (storage === "checkpoint" && i === 2)) && { checkpoint: true }),
      via: i === 0 ? "map" : "join",
    },
  ]);
  return {
    rdds: {
      input: { partitions: 2 },
      links: {
        partitions: 2,
        narrow: ["input"],
        ...(storage !== "hdfs" && { persist: true }),
        via: "map",
      },
      ...Object.fromEntries(ranks),
    },
    targets: ["ranks3"],
  };
}
const pageRanks = { memory: pageRank("memory"), checkpoint: pageRank("checkpoint"), hdfs: pageRank("hdfs") };

export const isCluster = ({ settings }: Run<SparkTypes>): boolean => settings.program === "cluster";
export const isLogMining = (run: Run<SparkTypes>): boolean => run.settings.program === "logs" || isCluster(run);

export const programOf = oncePerRun((run: Run<SparkTypes>): Program => {
  const { program, storage } = run.settings;
  if (program === "pagerank") return pageRanks[storage];
  if (isLogMining(run)) return logMining(run.nodes.length - 1);
  return program === "stages" ? stagesProgram : shuffleProgram;
});

/** Map adds this to a record. */
export const mapOffset = 30;

// A partition is named after its RDD and its index, as in “B.0”.
const dotIn = (name: string): number => (name.includes(".") ? name.indexOf(".") : name.length);
export const rddNameOf = (partition: string) => partition.slice(0, dotIn(partition));
export const partitionIndex = (partition: string) => parseInt(partition.slice(dotIn(partition) + 1), 10);
/** Returns the RDD of a partition, or the RDD with this name. */
export function rddOf(partition: string, run: Run<SparkTypes>) {
  const rdd = programOf(run).rdds[rddNameOf(partition)];
  if (!rdd) throw new Error(`The program has no RDD for “${partition}”.`);
  return rdd;
}
export const partitionsOf = (name: string | null | undefined, run: Run<SparkTypes>) =>
  name ? [...Array(rddOf(name, run).partitions).keys()].map((i) => `${name}.${i}`) : [];
export function narrowParent(partition: string, run: Run<SparkTypes>): string | undefined {
  let index = partitionIndex(partition);
  for (const name of rddOf(partition, run).narrow ?? []) {
    const { partitions } = rddOf(name, run);
    if (index < partitions) return `${name}.${index}`;
    index -= partitions;
  }
  return undefined;
}
export const wideParents = (partition: string, run: Run<SparkTypes>) => partitionsOf(rddOf(partition, run).wide, run);

/** The records that the hash partitioner sends to a partition. */
export function recordsForPartition(records: Records, partition: string, run: Run<SparkTypes>): Records {
  const { partitions } = rddOf(partition, run);
  const index = partitionIndex(partition);
  return records.filter((record) => record % partitions === index);
}

/** Computes a partition from its parents. A sample keeps the first or the second half, depending on its seed. */
export function computePartition(
  partition: string,
  run: Run<SparkTypes>,
  parent: (name: string) => Records,
  seed: () => number,
): Records {
  const { via } = rddOf(partition, run);
  const narrow = narrowParent(partition, run);
  const blockSize = isCluster(run) ? 16 : 4;
  if (!via) return Array.from({ length: blockSize }, (_, i) => blockSize * partitionIndex(partition) + i);
  const shuffled = recordsForPartition(wideParents(partition, run).flatMap(parent), partition, run);
  const records = [...(narrow ? parent(narrow) : []), ...shuffled];
  if (via === "sample") return seed() === 0 ? records.slice(0, 2) : records.slice(2);
  if (via === "filter") return records.filter((_, i) => i % 2 === 0);
  return via === "map" ? records.map((record) => record + mapOffset) : records;
}

/** Wide dependencies reach a partition along many paths, and every state of a run is compared with the same records. */
const failureFreePartitions = oncePerRun(({ nodes, settings, rules }: Run<SparkTypes>) => {
  const recordsOf = memoize((partition: string, seeds: number): Records =>
    computePartition(
      partition,
      { nodes, settings, rules },
      (name) => recordsOf(name, seeds),
      () => (seeds >> partitionIndex(partition)) & 1,
    ),
  );
  return recordsOf;
});

/** Returns a partition's records in a failure-free run. Bit i of `seeds` is the seed of partition i of a sample. */
export const failureFreeRecords = (partition: string, run: Run<SparkTypes>, seeds: number): Records =>
  failureFreePartitions(run)(partition, seeds);

/** The work of one task. */
interface Pipeline {
  /** The partitions that it computes, without storing any but the persistent ones. */
  readonly computed: readonly string[];
  /** The partition in memory from which it starts, if any. */
  readonly cached?: string;
  /** The shuffle output that it fetches. */
  readonly inputs: readonly string[];
}

/** Follows narrow dependencies back to a partition in memory or to a file. */
export function pipelineOf(partition: string, run: Run<SparkTypes>, isStored: (name: string) => boolean): Pipeline {
  if (rddOf(partition, run).persist && isStored(partition)) return { computed: [], cached: partition, inputs: [] };
  const narrow = narrowParent(partition, run);
  const before = narrow ? pipelineOf(narrow, run, isStored) : { computed: [], inputs: [] };
  return {
    ...before,
    computed: [...before.computed, partition],
    inputs: [...before.inputs, ...wideParents(partition, run)],
  };
}
