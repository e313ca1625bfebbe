// The state and messages of Spark's driver and workers.
import type { Context } from "../lab-kit";

/** The contents of one partition. */
export type Records = readonly number[];
type ByPartition<T> = Readonly<Record<string, T>>;

export interface Task {
  readonly partition: string;
  /** Whether the output goes to the driver. Otherwise it stays on the worker, for a shuffle. */
  readonly result: boolean;
  /** The worker from which to fetch each shuffle input. */
  readonly inputs: ByPartition<string>;
}

/** The location of a checkpointed partition. */
export const hdfs = "HDFS";

export interface SparkTypes {
  state: {
    // The driver's fields. `target` is the RDD of the latest action, and `where` locates every stored partition.
    readonly job: "idle" | "running" | "failed";
    readonly actions: number;
    readonly target: string | null;
    readonly results: ByPartition<Records>;
    readonly where: ByPartition<string>;
    /** The partition that each busy worker is computing. */
    readonly running: Readonly<Record<string, string>>;
    readonly lost: readonly string[];
    readonly losses: number;
    /** A history variable: whether the bound on losses has ever kept the driver from giving up on a worker. */
    readonly hasIgnoredLoss: boolean;
    /** A history variable: the distinct results that actions have returned, if they can differ between executions. */
    readonly returned: readonly ByPartition<Records>[];
    /** The checkpoints in HDFS, which is not a node of its own. Absent until the first is written. */
    readonly checkpoints?: ByPartition<Records>;
    // A worker's fields. `stored` has its persistent partitions and its shuffle output.
    readonly stored: ByPartition<Records>;
    readonly task: Task | null;
    readonly fetched: ByPartition<Records>;
  };
  message:
    | ({ readonly type: "Task"; readonly checkpoints?: ByPartition<Records> } & Task)
    | { readonly type: "Fetch"; readonly partition: string; readonly input: string }
    | { readonly type: "Shuffle"; readonly partition: string; readonly input: string; readonly records: Records }
    | {
        readonly type: "Done";
        readonly partition: string;
        readonly kept: readonly string[];
        readonly records: Records | null;
        readonly checkpoint?: Records;
      }
    | { readonly type: "Failed"; readonly partition: string; readonly at: string }
    | { readonly type: "Restarted" };
  request: { readonly type: "collect"; readonly rdd: string };
  rule: "lineage" | "allParents" | "deterministic" | "readOnly";
  settings: {
    program: "logs" | "cluster" | "stages" | "shuffle" | "pagerank";
    storage: "memory" | "checkpoint" | "hdfs";
    actions: number;
    losses: number;
  };
}
/** One node's state. The driver and the workers share this type, and each uses only some fields. */
export type State = SparkTypes["state"];

export type Here = Context<SparkTypes>;
